line = { $versions }：{ $text }
version-list = { $list }、{ $next }
versions-all = { $program } 各版本
versions-before = { $program } { $to } 之前
versions-since = { $program } { $from } 起
versions-between = { $program } { $from } 起、{ $to } 之前

forget = 移除节点
    .redis = 一分钟内没有在每个节点上都执行 CLUSTER FORGET，Gossip 消息就会把移除的节点加回来
    .redis-7-2 = 只在一个节点上执行 CLUSTER FORGET 就够了，心跳会通知其他节点

one-vote = 主节点多久投一次票
    .redis = 在两倍节点超时之内（默认 30 秒），针对同一个宕机的主节点，每个主节点只投一次票
    .valkey-8-1 = 主节点每个纪元投一次票；针对同一个宕机的主节点，两次投票之间不用等

shutdown-failover = 关闭前的故障转移
    .redis = 主节点关闭前不会自动切换主从，要先在它的从节点上执行 CLUSTER FAILOVER
    .valkey-9 = SHUTDOWN FAILOVER 会先切换主从；配置了 shutdown-on-sigterm failover，收到 SIGTERM 时也一样

second-failover = 短时间内再次接管
    .redis = 一个节点发起选举后，要过四倍节点超时（默认一分钟）才能再次发起。在这之前手动让它接管，会被撤销，写入还会暂停五秒
    .valkey-8 = 刚降为从节点的节点可以立即再次接管

failover-back = 故障转移后切回
    .redis = 刚接管的主节点还不知道自己的从节点是谁：这时手动切回原主节点，几秒内不会生效
    .redis-8-6 = 可以立即手动切回原主节点

refused-vote = 拒绝投票
    .redis = 主节点拒绝投票时不作响应
    .valkey-8 = 主节点拒绝投票时不作响应；从 8.0.5 起，它会把新的纪元告诉纪元太旧的从节点，以便对方重新发起选举

equal-replicas = 偏移量相同的从节点
    .redis = 偏移量相同的从节点名次也相同，谁先请求投票由随机延迟决定
    .valkey-8 = 偏移量相同时，节点 ID 较小的从节点先请求投票

election-delay = 选举前的延迟
    .redis = 从节点先等半秒到一秒，再请求投票；每有一个从节点的数据比它全，就多等一秒
    .valkey-8-1 = 从节点先等半秒到一秒，每有一个从节点的数据比它全，就再多等一会儿；几个主节点都宕机时，它们的从节点轮流请求投票
    .valkey-9 = 从节点轮流请求投票，节点超时不到 15 秒时，间隔也跟着缩短。从 9.1 起，所有从节点都报告主节点宕机以后，数据最全的从节点完全不用等

manual-timeout = 手动故障转移的超时
    .redis = 手动故障转移五秒内没完成就放弃
    .valkey-8-1 = 手动故障转移的超时由 cluster-manual-failover-timeout 决定（默认五秒）

who-reports = 哪些下线报告有效
    .redis = 所有主节点的下线报告都会记录，但过半所需的票数只按持有槽的主节点计算
    .valkey-8 = 只有持有槽的主节点发出的下线报告才会记录

move-slots = 槽迁移的方式
    .redis = 键逐个或分批迁移，期间客户端会收到 ASK 和 TRYAGAIN
    .redis-8-4 = 还支持原子迁移整段槽，没有 ASK 和 TRYAGAIN：在目标节点上执行 CLUSTER MIGRATION IMPORT
    .valkey-9 = 还支持原子迁移整段槽，没有 ASK 和 TRYAGAIN：在源节点上执行 CLUSTER MIGRATESLOTS

two-failovers = 同时进行两次手动切换
    .redis = 两个手动故障转移同时进行，往往只有一个成功：另一个五秒后放弃，在那之前，对应的主节点一直暂停写入
    .valkey-8-1 = 两个手动故障转移同时进行，落选的从节点会立即重新发起选举，所以两个都能成功

vote-after-start = 刚启动时能否投票
    .redis = 主节点一启动就能投票
    .valkey-9-1 = 主节点启动后的头两秒不投票

replica-knows-move = 槽迁移期间的从节点
    .redis = 从节点不知道主节点有槽正在迁移，也不会返回 ASK 或 TRYAGAIN
    .valkey-8 = CLUSTER SETSLOT 会先传给从节点：从节点知道槽正在迁移，对 READONLY 客户端也会返回 ASK 和 TRYAGAIN

log-words = 日志的用词
    .redis = 日志里主节点写作 master，节点用 ID 表示
    .redis-7-2 = 日志里主节点写作 master；节点 ID 后面的括号里是它的名字，没有名字就是 ()
    .valkey-8 = 日志里主节点写作 primary，不写 master；从 9.1 起，节点 ID 后面还有它的地址

backlog-default = 复制积压缓冲区的默认大小
    .redis = repl-backlog-size 为 1 MB
    .valkey-8 = repl-backlog-size 为 10 MB

sync-buffer = 全量同步期间，新写入在哪里排队
    .redis = 在主节点的输出缓冲区里
    .redis-8 = 无盘复制时先缓存在从节点上（repl-rdb-channel），从节点存满后才在主节点上排队
    .valkey-8 = 在主节点上；设置 dual-channel-replication-enabled yes 后，先缓存在从节点上

compare-and-delete = 值相等时才删除键
    .redis = 没有专门的命令，要用 Lua 脚本，或者 WATCH 加事务
    .redis-8-4 = 用 DELEX key IFEQ value
    .valkey-9 = 用 DELIFEQ key value

lazy-delete = 删除大 key
    .redis = 默认情况下，DEL 释放完内存才响应，其他客户端都要等待
    .valkey-8 = 默认情况下，DEL 和 UNLINK 一样，在后台释放大 key 的内存

load-statistics = 查找繁忙的槽和键
    .redis = 没有按槽的统计；redis-cli --hotkeys 需要 LFU 淘汰策略
    .redis-8-2 = 设置 cluster-slot-stats-enabled 之后，CLUSTER SLOT-STATS 能显示每个槽的 CPU 时间和流量
    .redis-8-6 = CLUSTER SLOT-STATS 能显示繁忙的槽；HOTKEYS 能找出繁忙的键，不限淘汰策略

cluster-scan = 遍历集群里所有的键
    .redis = 在每个主节点上分别执行 SCAN，各用各的游标
    .valkey-9-1 = CLUSTERSCAN 用一个游标就能遍历所有主节点，客户端要跟随 MOVED
