# 集群画面。

and = ；
epoch = 纪元
stage = 集群画面
stage-nodes = 集群的节点
violation = Slotscope 出错了：集群的规则不该被打破。{ $what }
lid = 停止服务（cluster_state:fail）
see-again = 再看一遍
leader = 领头哨兵
half-sentinel = 哨兵 Sentinel
half-cluster = 集群 Cluster
all-keys = 全部的键 · { $port }
application-of = 应用，写 { $slot } 号槽
your-program = 你的程序
your-servers = 你的服务器
done-by = 执行的命令
process = 进程
process-dead = 进程停了
operating-system = 操作系统
answer-lines = （整张表）
slot-map-of-it = 它的槽位映射表
id-of = ‹{ $port } 的 ID›
ms = 毫秒
bytes = 字节
bus-port = 总线
closed = 不通
keys-unit =
    { $n ->
       *[other] 个键
    }
version = 版本
suspects = 怀疑 { $ports }
gave-up = 认定 { $ports } 已下线
heard-of = 听说过
deaf = 听不见其他节点
to-all = 全部
rule-off = 实验：这里改了一条规则
rule-as-valkey = 实验：按真实 Valkey 9.1 的做法
test-cluster = 测试集群，不影响你的集群
cut-one-way = 已断：{ $from } → { $to }
in-full = 在 Slotscope 里打开
files-diagram = 节点之间说了什么
list = 、
like-beside = 并排对比
twins = 同一个集群，两个版本。你的每个操作，两边都会执行。
watch-for = 看点：
wall-summary = 故障持续了 { $seconds } 秒，丢失写入 { $lost } 次。
silence-nobody = 它的端口上没有程序在监听。
silence-late = 它没有回音：可能被冻结，也可能网络不通。

eyes-god = 上帝视角
eyes-together = 综合各节点的说法
eyes-title = 换一个节点的视角（E）

seen-not = 不认识
seen-running = 以为它还在运行，其实停了
seen-down = 以为它停了，其实没停
seen-master = 以为它是主节点
seen-replica = 以为它是副本
seen-ago = { $seconds } 秒前有消息
seen-suspected = 怀疑它停了，其实没停

banner-uncovered = { $n } 个槽没有节点负责
banner-all = 所有节点都停止服务（cluster_state:fail）
banner-minority = 在运行的主节点不过半，所有节点都停止服务
banner-some = { $of } 个在运行的节点里，{ $n } 个停止服务（cluster_state:fail）

node-master = { $shard } { $port }：主节点
node-replica = { $shard } { $port }：{ $master } 的副本
node-replica-lost = { $port }：副本，不知道主节点是谁
node-empty = { $port }：主节点，没有槽，不能投票
node-epoch = 当前纪元 { $epoch }
node-link-up = 复制链路正常，偏移量 { $offset }，落后 { $gap } 字节

caption-stopped = 停了
caption-frozen = 卡住
caption-lid = 拒绝读写
caption-pfail = 疑似下线 PFAIL：{ $of } 个主节点里 { $n } 个怀疑，要 { $needed } 个
caption-fail = 已下线 FAIL，{ $n } 个节点知道
caption-outside = 不在集群里
caption-empty = 没有槽
caption-silent = 没有回答

move-copies = 正在复制
move-hides = 键先藏着
move-pauses = 写入全部暂停
move-granted = 已同意交槽

app-errors = { $n ->
   *[other] 错误 { $n }
  }
app-lost = 丢失 { $n }
app-slowest = 最慢 { $ms } 毫秒
app-slowest-seconds = 最慢 { $seconds } 秒

machine-of = { $port } 的机器
machine-on = 机器还开着
machine-off = 断电了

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
drawn-less = 地方不够，省略了 { $servers } 个节点和 { $moments } 个次要事件。
drawn-master = 主节点

compare-end = 结束对比
compare-same = 到目前为止，两边一样。
compare-counts = 中断 { $seconds } 秒，出错 { $errors } 次，丢失 { $lost } 次
compare-two = 两个集群，从各自第一台服务器停掉的时刻对齐。
compare-both = 从第 { $seconds } 秒起两边不同。一边：{ $a }；另一边：{ $b }。
compare-one = 从第 { $seconds } 秒起两边不同，只有一边：{ $what }。
compare-since = 从第 { $seconds } 秒起两边不同。
compare-rule = 有规则时，{ $what }。
compare-no-rule = 去掉以后，{ $what }。
compare-answer = 在 { $port } 上执行 { $command }，返回 { $text }

purpose-no-vote-rights = 为什么：如果副本也能投票，和多数主节点断开的一小群节点，就可能自己选出新的主节点。
purpose-no-vote-epoch = 为什么：否则，错过了两次选举的副本，凭过时的信息也能当选。
purpose-no-last-vote-epoch = 为什么：一个主节点要是能投两次，两个副本就可能都拿到过半的票，同时接替。
purpose-no-vote-replica = 为什么：刚被接替的主节点，可能还不知道槽已经归了别人，不能让它靠投票再要回去。
purpose-no-vote-master-known = 为什么：不认识这个主节点，就不知道它是不是真的下线，也不知道它负责哪些槽。
purpose-no-vote-master-failed = 为什么：主节点还能工作，就不该被接替。出错可以重试，只有它才有的写入却会丢。
purpose-no-vote-pause = 为什么：第一个副本刚接替，消息还没传开。马上再换一次，只会更乱。
purpose-no-vote-claims = 为什么：副本不知道有的槽已经搬走。让它当选，它会带着旧数据把槽抢回来。
purpose-no-quorum = 为什么：如果一票就够，网络断开时，两边可能各有一个主节点负责同样的槽。
purpose-no-count-rights = 为什么：谁有投票权，投票的和计票的要看法一致。没有槽的主节点没有投票权。
purpose-no-count-epoch = 为什么：迟到的票是投给上一次选举的。把它算进来，票数没过半的副本也能当选。
purpose-no-election-epoch = 为什么：纪元用来区分每一次选举。沿用旧的，主节点会认为自己已经投过票了。
purpose-no-barrier = 为什么：刚投完票就停掉的节点，重启后不能忘了这一票，又投一次。
purpose-no-claim-epoch = 为什么：旧的主节点回来时，信息已经过时，不能让它从接替者那里把槽拿回去。
purpose-no-claim-importing = 为什么：这个槽的一部分键已经搬到这里。槽要是这时归了别人，这些键就找不到了。
purpose-no-claim-given-up = 为什么：否则，别人不要的槽，配置纪元更小的节点永远接不过来。
purpose-no-follow = 为什么：这样旧的主节点还有用：它复制新的主节点，下次可以接替它。
purpose-no-grandmaster = 为什么：副本只能接替自己复制的主节点，所以要复制一个有槽的。
purpose-no-clean-slots = 为什么：否则，这个槽以后再搬回来，旧的值又会冒出来，好像中间什么都没发生过。
purpose-no-update = 为什么：断开过的主节点如果不知道槽已经归了别人，会继续接受写入，而这些写入都会丢。
purpose-no-update-epoch = 为什么：消息可能迟到。相信了旧消息，就会忘掉槽现在归谁。
purpose-no-epoch-adopted = 为什么：副本请求投票时，用的是已知最大纪元的下一个。要是漏掉了几个，就没有人投票给它。
purpose-no-config-epoch-adopted = 为什么：不记住这个编号，以后就分不清哪个说法在后。
purpose-no-collision = 为什么：编号一样大，就说不清槽归谁，节点之间永远不会一致。
purpose-no-collision-order = 为什么：如果两个都换，新的编号可能又一样。
purpose-no-bump-once = 为什么：编号只用来分出新旧。已经是最大的了，再接多少槽也够用。

attach-title = 这个页面也能显示真正在运行的集群。
attach-how = 在终端里输入这条命令，把地址换成集群里任意一个节点的。页面会重新打开，显示这个集群。这里只看，不会改动它。
attach-of = { $at } 所在的集群
attach-lost = { $seconds } 秒没有新消息了。这是最后的画面。
attach-again = 页面会继续尝试连接。如果程序已经退出，请重新运行：
attach-missing = { $port } 没有回答，它的槽还没有节点接管。
attach-nobody = 没有节点回答。
attach-silent = { $port } 已经 { $seconds } 秒没有回答。
attach-never = 从这里联系不上 { $port }。
attach-ago = { $seconds } 秒前
attach-by-hand = 这里只看不改。想看故障转移，请到实验台里试：
attach-copy = 在实验台照样搭一个

live-joined = { $who } 加入了集群。
live-silent = { $who } 不再回答。
live-suspected = { $by } 怀疑 { $who }（疑似下线 PFAIL）。
live-failed = 过半的主节点认定 { $who } 已下线（FAIL）。
live-closed = 集群停止服务。
live-took = { $who } 接管了 { $of } 的槽，配置纪元是 { $n }。
live-slots = { $who } 现在有 { $n } 个槽。
live-move-began = { $who } 开始把 { $n } 个槽一次迁给 { $of }。
live-move-done = { $who } 已经把 { $n } 个槽一次迁给了 { $of }。
live-move-failed = 从 { $who } 到 { $of } 的迁移失败了。在 { $who } 上执行 CLUSTER GETSLOTMIGRATIONS 可以看到原因。
live-move-cancelled = 从 { $who } 到 { $of } 的迁移取消了。
live-opened = 集群恢复服务。
live-answers = { $who } 又开始回答了。
live-follows = { $who } 现在是 { $of } 的副本。
live-forgiven = 没有节点再认为 { $who } 已下线。
live-left = { $who } 离开了集群。
