# 实验室。

lab = 实验台
share = 复制链接
cancel = 取消
time = 时间
time-stands = 已暂停，点这里继续
seed = 种子
eyes-of = { $port } 的视角
clients = 应用
application-n = 应用 { $n }
application = 应用
outage-is = 已中断 { $seconds } 秒
outage-was = 中断 { $seconds } 秒
tools = 可以做的事
choose-node = 先选一台服务器
free-disk = 腾出磁盘空间
kill = 杀掉 { $port }
restart = 重启 { $port }
restart-all = 全部重启
freeze = 冻结
thaw = 解冻
heal = 恢复网络
undo = 撤销
redo = 重做
same-as = 刚才的操作，对应的命令是：
timeline = 时间
to-start = 回到起点
step-back = 后退一步
step = 前进一步
next-interesting = 下一个关键时刻
speed = 速度
speed-auto = 自动
strip = 每台服务器一行，斜线是带来变化的消息
inspector = 查看
why-gone = 你改了前面的操作，这个判断不会再出现。
pong-age = { $seconds } 秒前有回音
back-to-lesson = 回到第 { $n } 课
go-on = 继续
another-case = 换个情况再猜
all-tools = 显示全部工具
chosen-is = 已选中 { $port }
hand-over = 让副本接替
follow = 改为副本
join = 加一台服务器
leave = 移走一台
leave-open = 先跳过
switch-off = 关机
move = 迁移槽
balance = 均分槽
size = 新建集群
slow = 增加延迟
lossy = 丢包
one-way = 单向不通
machine = 一台机器停机
program = 加一个应用
program-ends = 停止应用
do-it = 执行
own = 粘贴 CLUSTER NODES
own-assumed = 这段文字里看不出你的配置。实验台用的是 5 秒的节点超时和 appendonly yes。
setting-now = { $value } · 默认 { $usual }
setting-about = { $what }，默认 { $usual }
lanes = 每台服务器一行
zoom-in = 放大
zoom-out = 缩小
futures = 这次运行的几种走向
compare = 对比
news = 发生了什么
slots-range = { $from } 到 { $to } 号槽
slots-count = { $n } 个槽
versions = 版本
versions-all = 真实服务器之间有哪些不同
my-servers = 我的服务器是
my-servers-about = 选好以后，因版本而异的地方都会标出你的服务器是哪种情况，新建的集群也按这个版本运行。浏览器会记住你的选择。这里的 Redis 8 指 8.8，Valkey 9 指 9.1。
plays-like = 画面上的集群：{ $rules }。
click-on = 接下来
create = 组成集群
press-play = 播放，看看会怎样
unit-s = 秒
signs = 时间线上的符号

node-lone = { $port }：主节点，存着全部的键
node-watcher = { $port }：哨兵，不存数据
node-link-syncing = 正在同步
node-link-down = 复制链路断开 { $seconds } 秒
node-stopped = 进程停了。磁盘上还有 nodes.conf，做过快照的话，快照也在。
node-stopped-keeps = 进程停了，但数据都在磁盘上（appendonly yes）。只要还没有副本接替，重启后就能读回来。
node-stopped-copy = 进程停了。重启后，它会从主节点补上缺的数据。
node-stopped-replaced = 进程停了，槽已由 { $new } 接管。重启后，它会成为 { $new } 的副本，改用那边的数据；只有 { $port } 才有的写入会丢失。

ledger-sent = 已发送 { $n }
ledger-acked = 已确认 { $n }
ledger-errors = 错误 { $n }
ledger-lost = 丢失 { $n }
ledger-moved = MOVED { $n }

wall = 隔开
wall-help = 点选要隔开的服务器，再点一次取消。
wall-apply = 确定隔开

link = 剪断链路
link-join = 剪断或接通链路
link-help = 再点要和 { $port } 断开（或连上）的那台服务器。

tempo-decisive = 关键消息正在路上：{ $speed }×
tempo-election = 副本还在等：{ $speed }×
tempo-agreement = 有节点怀疑它，还没达成一致：{ $speed }×
tempo-timeout = 节点超时 { $seconds } 秒：{ $speed }×
tempo-program = 集群管理命令执行中

tab-why = 为什么
tab-node = 现在
tab-matrix = 矩阵
tab-log = 日志
tab-console = 命令
tab-writes = 写入

fact-link-up = 正常
fact-offset = 偏移量
fact-keys = 键
fact-link = 与主节点的链路

matrix-caption = 每个节点（行）怎么看其他节点（列）
matrix-ok = 没有怀疑
matrix-handshake = 握手中
matrix-unknown = 不认识，或者这一行的节点停了

log-filter = 谁的日志
log-all = 全部
log-empty = 还没有日志。

by-hand = 用真实的服务器试一试
by-hand-about = 在一个空文件夹里执行下面的命令，需要装有 slotscope 程序和 Redis。没有 Redis，或者用的是 Windows，请运行 slotscope sheet，它会按你的机器给出同样的步骤。命令下面只列出一部分输出；结果还没出来，就稍等片刻再执行一次。
by-version = 因版本而异。

run-text = 种子和操作都相同，结果就完全相同。摘要是此刻状态的编号。
run-digest = 摘要
run-records = 记录
run-actions = 操作
run-nodes = 节点
run-latency = 单程延迟
run-again = 重新开始
run-open = 打开保存的运行

files = 存成文件
files-picture = 集群的画面
files-picture-about = 此刻的样子。SVG 格式，可以放进幻灯片和文档。
files-diagram-about = 第 { $from } 秒到第 { $to } 秒，每个节点一条线。黑白打印，正好一页。
files-logs = 各节点的日志
files-logs-about = 每个节点一个文件，写法和 redis-server 一样，打包成一个 ZIP。

key-play = 播放、暂停
key-step = 前进、后退一步
key-next = 下一个、上一个关键时刻
key-speed = 更慢、更快
key-ends = 到开头、到最新的时刻
key-nodes = 逐个节点移动
key-nth = 第 n 个节点
key-inspect = 打开该节点
key-why = 为什么；再按：为什么没有
key-eyes = 换一个节点的视角；上帝视角
key-matrix = 矩阵
key-console = 控制台
key-faults = 杀掉、重启、冻结该节点
key-walls = 隔开节点、剪断链路
key-undo = 撤销上一个操作
key-share = 复制链接
key-escape = 关闭、取消选择
key-zoom = 放大、缩小；每台服务器一行
key-clicker = 投影时：继续、后退

take-over = 接替主节点
take-up = 现在完成它
take-out = 去掉一条规则

set-timeout = 节点超时
set-coverage = 必须覆盖全部槽
set-reads = 停止服务时可读
set-barrier = 至少留下的副本
set-validity = 副本数据时效
set-no-failover = 不参与接替

group-server = 服务器
group-cluster = 集群
group-network = 网络
group-programs = 应用
group-settings = 配置
group-rules = 规则

form-move = 把 { $a } 个槽从 { $b } 迁到 { $c }。
form-move-how = 把 { $a } 个槽从 { $b } 迁到 { $c }，{ $d }。
form-hand-over = 让 { $a } 接替它的主节点，{ $b }。
form-join = 启动 { $a }，{ $b }。
form-leave = 把 { $a } 移出集群，它的槽交给 { $b }。
form-follow = 让 { $a } 成为 { $b } 的副本。
form-size = 新建集群：{ $a } 个主节点，每个配 { $b } 个副本。在现在这个集群上做过的操作会保留，点一下就能回来。
form-own = 粘贴这条命令的输出。内容只留在这个页面里。
form-slow = { $a } 和 { $b } 之间，每条消息要走 { $c } 毫秒。
form-lossy = { $a } 和 { $b } 之间，每 100 个包丢 { $c } 个。
form-one-way = { $a } 发往 { $b } 的消息不通，反方向正常。
form-machine = { $a } 和 { $b } 在同一台机器上，机器停机。
form-own-machine = 机器 { $a } 停机，这个地址上的服务器同时停止。
form-program = 加一个应用，每 { $a } 毫秒写一次，写 { $b }，{ $c }。
form-setting = 改成 { $a }，应用到 { $b }。
form-rule = 同样的过程再来一遍，但去掉这条规则：{ $a }

choice-with-master = 等数据同步完再换
choice-force = 不等主节点，只要其他主节点投票同意（FORCE）
choice-takeover = 不经投票，直接接替（TAKEOVER）
choice-at-once = 一次迁完
choice-key-by-key = 逐个迁键
choice-as-replica = 作为副本加入
choice-as-master = 作为没有槽的主节点加入
choice-as-stranger = 先不加入集群
choice-many-keys = 100 个键
choice-one-slot = 同一个槽里的 100 个键
choice-one-key = 1 个键
choice-no-wait = 主节点返回 OK 就算成功
choice-wait-1 = 等一个副本也存下（WAIT 1）
choice-all-servers = 所有服务器
choice-this-server = 选中的这台

future-plain = 第 { $seconds } 秒以后没有操作
future-untouched = 还没有操作
future-without = 没有：{ $what }
future-since = { $what }，从第 { $seconds } 秒起不同
future-size = { $n } 个主节点
future-no-rule = 去掉「{ $rule }」
future-rules = 保留全部规则
future-first = 原来的过程

now-master = { $port } 负责 { $slots }，有 { $n } 个副本：{ $copies }。
now-master-alone = { $port } 负责 { $slots }，没有副本在运行。
now-dead = { $port } 停了，它有 { $n } 个副本：{ $copies }。
now-dead-all = { $port } 停了，它的副本也都停了。
now-dead-replica = { $port } 停了。它是副本，没有槽。
now-disk-full = { $ports } 的磁盘满了。集群信息一变，它记不下来，就会停掉。
now-dead-alone = { $port } 停了，数据没有副本。
now-off = { $port } 停了，它名下已经没有槽。
now-replica = { $port } 是 { $master } 的副本。
now-lost = { $port } 是副本，但不知道主节点是谁。
now-stranger = { $port } 在运行，还不认识其他节点。
now-empty = { $port } 在集群里，但名下没有槽，所以没有投票权。
now-nobody = 没有服务器在运行。
now-no-slots = 槽还没有分配，集群暂时不能存键。
now-minority = { $of } 个主节点只剩 { $up } 个，票数不过半，副本无法当选。
now-uncovered = { $n } 个槽没有节点负责。按现在的配置，缺一个槽，所有节点都停止服务。
now-closed = 现在所有服务器都停止服务。
now-some-closed = { $n } 台服务器停止服务。
now-missing = { $port } 停了，它的槽还没有节点接管。
now-whole = { $masters } 个主节点分管全部槽，另有 { $replicas } 个副本。
now-master-closed = { $port } 在运行，负责 { $slots }，但停止服务。
now-closed-lost = { $port } 停了，没有副本能接管它的槽。重启 { $port } 之前，所有服务器都停止服务。
now-missing-lost = { $port } 停了，没有副本能接管它的槽。其他主节点照常工作，因为这个集群允许缺槽。
now-missing-soon = { $port } 停了，也没有副本。其他节点一认定它已下线，所有服务器都会停止服务。
now-closed-dead = { $port } 停了。在它的槽由新的主节点接管之前，所有服务器都停止服务。
now-replaced = { $port } 停了，它的槽已由 { $new } 接管。

writes-none = 还没有应用在写入。点「应用」，再点「加一个应用」。
writes-sum = 已发送 { $sent }，OK { $acked }，错误 { $errors }，丢失 { $lost }
writes-when = 应用再次读到这个键时，才会发现写入丢了。

write-sent = 发送
write-key = 键
write-fate = 结果

fate-sent = { $port } 还没返回
fate-confirmed = { $port } 返回 OK，副本还没有
fate-copied = { $port } 返回 OK，{ $copy } 也有了
fate-lost = 返回过 OK，后来丢了。为什么？

loss-title = { $key } = { $write } 为什么丢了？
loss-sent = { $port } 收到写入
loss-ok = 应用收到 OK
loss-copied = { $port } 有一份
loss-not-copied = 没有副本来得及存下它
loss-ended = { $port } 停了，只有它有这次写入
loss-replaced = { $new } 接替了它，但没有这次写入
loss-too-late = { $new } 早已接替，{ $port } 还不知道
loss-seen = 应用再读这个键，已经没有了
loss-empty = { $port } 重启后没有数据，副本也跟着清空

like = 模拟的版本
like-sign = 模拟 { $version }
like-about = 集群会从头再跑一遍，你做过的操作都照做。这里模拟的差别有：遗忘节点、投票、故障转移、关闭和日志的写法。
like-own = 接近 Redis 7.0
like-own-about = 以前的链接、大多数课程和场景按 Slotscope 自己的规则运行，叫「接近 Redis 7.0」。它和 Redis 7.0 只有几处不同，比如刚交接出去的节点不用等，就能再次接替。

aim-kill = 要杀掉哪台服务器？点它。
aim-freeze = 要冻结哪台服务器？点它。
aim-link = 依次点链路两头的服务器。

promise-broken = 没做到：{ $what }
promise-kept = 目前没有违反：{ $what }
promise-open = 还要等等看：{ $what }

sign-action = 有人对集群做了操作
sign-pfail = 怀疑某个节点下线（PFAIL）
sign-fail = 过半的主节点认定它已下线（FAIL）
sign-election = 副本请求投票
sign-elected = 副本当选，接替主节点
sign-demoted = 某个节点变成了副本
sign-serving = 节点开始或停止提供服务
sign-epoch = 某个节点得知槽改归别的节点
sign-client = 应用遇到错误，或恢复正常
sign-lost = 返回过 OK 的写入丢了
sign-broken = 有一条承诺被违反

rescue-title = { $key } = { $write } 还能救回来吗？
rescue-saved = 救回来了：它的槽归 { $port } 负责，{ $port } 和一个副本都有它。
rescue-missing = 还没有：它的槽现在归 { $port } 负责，{ $port } 没有它。
rescue-nobody = 还没有：现在没有节点负责它的槽。
rescue-lost = 这样还不够：这一次它还是丢了。
rescue-hint = 点一台服务器，可以重新启动它，也可以接好断开的链路。然后让时间继续。
rescue-alone = 目前只有 { $port } 有它。如果来接替的节点没收到它，它就丢了。
