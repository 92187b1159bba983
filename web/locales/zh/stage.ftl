# 集群画面。

and = ；
epoch = 纪元
stage = 集群画面
stage-nodes = 集群的节点
violation = 集群的一项保证被破坏了，这是 Slotscope 的缺陷：{ $what }
lid = 停止服务（cluster_state:fail）
see-again = 再看一遍
leader = 领头哨兵
half-sentinel = 哨兵 Sentinel
half-cluster = 集群 Cluster
all-keys = 全部的键 · { $port }
application-of = 应用，写 { $slot } 号槽
your-program = 你的程序
your-servers = 你的服务器
process = 进程
process-dead = 已崩溃
operating-system = 操作系统
answer-lines = （多行结果）
slot-map-of-it = 它的槽位映射表
id-of = ‹{ $port } 的 ID›
ms = 毫秒
bus-port = 总线端口
closed = 不通
keys-unit =
    { $n ->
       *[other] 个键
    }
version = 版本
suspects = 怀疑 { $ports }
gave-up = 判定 { $ports } 已下线
deaf = 收不到消息
to-all = 全部
rule-off = 实验：这里改了一条规则
rule-as-valkey = 与真实的 Valkey 9.1 一致
test-cluster = 测试集群，不影响你的集群
cut-one-way = 已断：{ $from } → { $to }
in-full = 在 Slotscope 里打开
files-diagram = 消息时序图
list = 、
like-beside = 对比的版本
twins = 同一个集群，两个版本。你的每个操作，两边都会执行。细小的差别可能只是时序不同造成的。
watch-for = 看点：
wall-summary = 故障持续了 { $seconds } 秒，丢失写入 { $lost } 次。
silence-nobody = 它的端口上没有程序在监听。
silence-late = 该节点没有响应：可能是进程挂起，也可能是网络不通。

eyes-god = 全局
eyes-together = 综合各节点的视图
eyes-title = 换一个节点的视角（E）

seen-not = 未知节点
seen-running = 误判为在线
seen-down = 误判为已下线
seen-master = 误认为是主节点
seen-replica = 误认为是从节点
seen-ago = { $seconds } 秒前有响应
seen-suspected = 疑似下线，实际在线

stage-partition = 网络分区
stage-majority-side = 多数派
stage-minority-side = 少数派
stage-no-majority = 未过半
stage-side-votes = { $of } 票中的 { $n } 票
stage-inside-outline = 红线以内：
stage-outside-outline = 红线以外：
stage-side = 分区 { $n }
stage-new-master = 新主节点
stage-old-master = 旧主节点
stage-owns-slot = 持有该槽
stage-election-delay = 选举延迟
stage-slots-seen-by = 图中的槽和节点都是 { $port } 的视角
stage-seen-by = 全图为 { $port } 的视角
stage-earlier-run = 回到之前的例子
stage-offset = 偏移量
stage-node-stale = { $port }：旧主节点，还不知道槽已被接管

node-master = { $shard } { $port }：主节点
node-replica = { $shard } { $port }：{ $master } 的从节点
node-replica-lost = { $port }：从节点，不知道主节点是谁
node-empty = { $port }：主节点，没有槽，不能投票
node-epoch = 当前纪元 { $epoch }
node-link-up = 复制链路正常，偏移量 { $offset }，落后 { $gap } 字节

caption-stopped = 宕机
caption-frozen = 已挂起
caption-lid = 拒绝读写
caption-pfail = 疑似下线（PFAIL）：{ $of } 个主节点中有 { $n } 个报告，需要 { $needed } 个
caption-fail = 已下线 FAIL，{ $n } 个节点知道
caption-outside = 不在集群里
caption-empty = 没有槽
caption-silent = 无响应

move-copies = 正在发送键
move-hides = 正在导入键
move-pauses = 写入暂停
move-granted = 已同意移交

app-errors = { $n ->
   *[other] 错误 { $n }
  }
app-ticks = 每条竖线是一次写入
app-ticks-failed = 长线：报错
app-ticks-lost = 红色断线：丢失
figures-scroll = 滚动查看其他图解
figures-show-figure = 图解
figures-show-servers = 节点
named-app-running = 应用
named-app-paused = 已暂停
named-app-stopped = 已退出
app-lost = 丢失 { $n }
app-slowest = 最慢 { $ms } 毫秒
app-slowest-seconds = 最慢 { $seconds } 秒

machine-of = { $port } 的机器
machine-on = 机器仍在运行
machine-off = 已断电

knows-port = 只知道 { $port }
knows = 认识 { $ports }
knows-not = 不认识 { $port }

drawn-about = 第 { $from } 秒到第 { $to } 秒。时间从上往下走，不按比例。用 Slotscope 制作。
drawn-copies = 复制 { $port }
drawn-owns = 有槽
drawn-owns-none = 没有槽
drawn-later = { $seconds } 秒后
drawn-takes = 接管 { $slots } 个槽，纪元 { $epoch }
drawn-others = （其他节点也一样）
drawn-yes = 同意
drawn-no = 不同意
drawn-idle = 没有画出：{ $n } 条与此无关的心跳。
drawn-less = 篇幅所限，省略了 { $servers } 个节点和 { $moments } 个次要事件。
drawn-master = 主节点

compare-end = 结束对比
compare-same = 到目前为止，两边一样。
compare-counts = 上次中断 { $seconds } 秒；共出错 { $errors } 次，丢失 { $lost } 次
compare-two = 两个集群，从各自第一台服务器宕机的时刻对齐。
compare-both = 从第 { $seconds } 秒起两边不同。一边：{ $a }；另一边：{ $b }。
compare-one = 从第 { $seconds } 秒起两边不同，只有一边：{ $what }。
compare-since = 从第 { $seconds } 秒起两边不同。
compare-rule = 有规则时，{ $what }。
compare-no-rule = 去掉以后，{ $what }。
compare-answer = 在 { $port } 上执行 { $command }，返回 { $text }

purpose-no-vote-rights = 原因：如果从节点也能投票，和多数主节点断开的一小群节点，就可能自己选出新的主节点。
purpose-no-vote-epoch = 原因：否则，错过了两次选举的从节点，凭过时的信息也能当选。
purpose-no-last-vote-epoch = 原因：一个主节点要是能投两次，两个从节点就可能都拿到过半的票，同时接管。
purpose-no-vote-replica = 原因：刚被取代的主节点，可能还不知道槽已经归了别人，不能让它靠投票再要回去。
purpose-no-vote-master-known = 原因：不认识这个主节点，就不知道它是不是真的下线，也不知道它负责哪些槽。
purpose-no-vote-master-failed = 原因：主节点还能工作，就不该被取代。出错可以重试，只有它才有的写入却会丢。
purpose-no-vote-pause = 原因：第一个从节点刚完成接管，还有节点不知道，此时不需要再做一次故障转移。
purpose-no-vote-claims = 原因：从节点不知道有的槽已经迁走。让它当选，它会带着旧数据把槽抢回来。
purpose-no-quorum = 原因：如果一票就能当选，网络分区的两侧可能各选出一个主节点，负责同样的槽。
purpose-no-count-rights = 原因：谁有投票权，投票的和计票的要看法一致。没有槽的主节点没有投票权。
purpose-no-count-epoch = 原因：迟到的票是投给上一次选举的。把它算进来，票数没过半的从节点也能当选。
purpose-no-election-epoch = 原因：纪元用来区分每一次选举。沿用旧的，主节点会认为自己已经投过票了。
purpose-no-barrier = 原因：刚投完票就宕机的节点，重启后不能忘了这一票，又投一次。
purpose-no-claim-epoch = 原因：旧的主节点回来时，信息已经过时，不能让它从新主节点那里把槽拿回去。
purpose-no-claim-importing = 原因：这个槽的一部分键已经迁到这里。槽要是这时归了别人，这些键就找不到了。
purpose-no-claim-given-up = 原因：否则，别人不要的槽，配置纪元更小的节点永远接不过来。
purpose-no-follow = 原因：旧主节点成为新主节点的从节点后，下次故障转移时就可以由它接管。
purpose-no-grandmaster = 原因：从节点只能接管自己的主节点的槽，所以它的主节点必须持有槽。
purpose-no-clean-slots = 原因：如果这个槽以后迁回本节点，客户端会读到过时的值。
purpose-no-update = 原因：断开过的主节点如果不知道槽已经归了别人，会继续接受写入，而这些写入都会丢。
purpose-no-update-epoch = 原因：消息可能迟到。相信了旧消息，就会忘掉槽现在归谁。
purpose-no-epoch-adopted = 原因：从节点请求投票时，用的是已知最大纪元的下一个。要是漏掉了几个，就没有人投票给它。
purpose-no-config-epoch-adopted = 原因：节点要记住槽的持有者的配置纪元，才能判断其他节点的声明是否更新。
purpose-no-collision = 原因：两个主节点用相同的配置纪元声明同一个槽时，各节点无法就槽的归属达成一致。
purpose-no-collision-order = 原因：如果两个主节点都增大配置纪元，新的值可能再次相同。
purpose-no-bump-once = 原因：配置纪元只用来比较声明的新旧。它已经是最大值时，无需再增大。

attach-title = 这个页面也能显示真正在运行的集群。
attach-how = 在终端里输入这条命令，把地址换成集群里任意一个节点的。页面会重新打开，显示这个集群。这里只看，不会改动它。
attach-of = { $at } 所在的集群
attach-lost = 已有 { $seconds } 秒没有更新，显示的是最后已知的状态。
attach-again = 页面会继续尝试连接。如果程序已经退出，请重新运行：
attach-missing = { $port } 没有响应，它的槽还没有节点接管。
attach-nobody = 没有节点响应。
attach-silent = { $port } 已经 { $seconds } 秒没有响应。
attach-never = 从这里联系不上 { $port }。
attach-ago = { $seconds } 秒前
attach-by-hand = 本页面不会改动你的集群。要尝试故障转移，请使用模拟集群：
attach-copy = 在实验台中模拟此集群

live-joined = { $who } 加入了集群。
live-silent = { $who } 不再响应。
live-suspected = { $by } 怀疑 { $who }（疑似下线 PFAIL）。
live-failed = 过半的主节点判定 { $who } 已下线（FAIL）。
live-closed = 集群停止服务。
live-took = { $who } 接管了 { $of } 的槽，配置纪元是 { $n }。
live-slots = { $who } 现在有 { $n } 个槽。
live-move-began = { $who } 开始向 { $of } 原子迁移 { $n } 个槽。
live-move-done = { $who } 已将 { $n } 个槽原子迁移到 { $of }。
live-move-failed = 从 { $who } 到 { $of } 的迁移失败了。在 { $who } 上执行 CLUSTER GETSLOTMIGRATIONS 可以看到原因。
live-move-cancelled = 从 { $who } 到 { $of } 的迁移取消了。
live-opened = 集群恢复服务。
live-answers = { $who } 恢复响应。
live-follows = { $who } 现在是 { $of } 的从节点。
live-forgiven = 没有节点再认为 { $who } 已下线。
live-left = { $who } 离开了集群。
