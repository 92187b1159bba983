### The debrief and the post-mortem.

only-time = 你的命令都没有造成损失。写入失败是因为故障没有及时修复。
gamble = 这个结果有运气成分。换一批节点 ID 和时序，把同样的命令重放 { $runs } 次，只有 { $won } 次同样顺利。最坏的一次丢了 { $n } 条已确认的写入。
gamble-causes = 按告警背后的原因分开看：{ $odds }。
gamble-this-cause = 你遇到的原因，{ $runs } 次里 { $won } 次顺利
gamble-other-cause = 另一种原因，{ $runs } 次里 { $won } 次顺利
with-hints = 你问了同事 { $n } 次。
with-stage = 你看过集群的画面。
you = 你
you-since = 你（从告警算起）
good-run = 示范做法
doing-nothing = 什么都不做
second-fault = 再注入一次故障，检验你的修复
no-errors = 没有写入失败
n-errors = { $n } 次写入失败
errors-in = { $seconds } 秒里 { $errors }
errors-go-on = 已有 { $errors }，还在继续
none-lost = 没有丢失
n-lost = 丢失 { $n } 条写入
n-stale = { $n } 次读到过时的值
stays-down = 写入一直失败
but-alerts-again = 但告警还会触发
errors-more = 多了 { $n } 次错误
errors-fewer = 避免了 { $n } 次错误
lost-more = 丢了 { $n } 条写入
lost-fewer = 保住 { $n } 条写入
wiped = 毁掉了 { $n } 条已丢写入的最后一份数据
caused = 后果：{ $what }
spared = 若不执行：{ $what }
no-effect = 没有影响
effect-shared-with =
    { $n ->
        [1] 和 { $times } 的命令可以互相替代，合在一起算
       *[other] 和 { $times } 的几条命令可以互相替代，合在一起算
    }
pair = { $name }：{ $what }
head-time = 时间线
head-felt = 对用户的影响
head-cause = 原因
head-repair = 修复方法
head-procedures = 在真实服务器上动手之前
read-procedure = { $title }：`slotscope repairs { $id }`
procedures-how = 下面的操作步骤写明了要先检查什么，以及可能丢失什么。
head-prices = 每条命令的作用
prices-how = 去掉一条命令后重放演练，结果的差别就是它的作用。互相依赖的命令，每条都显示共同的作用。可以互相替代的命令，会一起去掉再比较。
waited = 等了 { $n } 秒
asked = 问了同事
looked = 看了画面
closed = 关闭告警

# Between phrases.
phrase-separator = ，
# Between names or numbers.
name-separator = 、
