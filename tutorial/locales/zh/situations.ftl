situation-01-quiet =
    .title = 正常工作的集群
    .story = 三个主节点，各有一个从节点；一个应用每秒写十次。
    .watch = 杀掉一个主节点，应用会受什么影响。
    .question = 主节点宕机后，应用报错会持续多久？

situation-02-six-strangers =
    .title = 六台空服务器
    .story = 六台服务器都在运行，但还没有组成集群。
    .watch = 执行 redis-cli --cluster create 时，上方的槽怎样分配。
    .question = 六台里哪几台会成为主节点？

situation-03-two-of-three-dead =
    .title = 三个主节点中两个宕机
    .story = 7000 和 7001 同时宕机，它们的从节点都在运行。
    .watch = 7003 和 7004 能不能接管。
    .question = 至少重启几个主节点，集群才能恢复服务？

situation-04-forgotten-once =
    .title = 只在一个节点上移除 7005
    .story = 7005 宕机，运维人员想移除它，却[只对 7000 执行了 CLUSTER FORGET](fact:forget)。
    .watch = 一分钟后，7000 还认不认识 7005。
    .question = 7005 会回到 7000 的节点列表里吗？

situation-05-copy-behind =
    .title = 主从复制中断
    .story = 7002 到从节点 7005 的链路断了，应用还在往 7002 写。
    .watch = 杀掉 7002 后，已确认的写入会怎样。
    .question = 7002 宕机后，已确认的写入还剩多少？

situation-06-wrong-side =
    .title = 网络分区中的少数派主节点
    .story = 发生了网络分区：7002 和应用在一边，其他节点在另一边。
    .watch = 两边各自认为 7002 的槽归谁，哪些写入返回了 OK，最后却丢了。
    .question = 7002 还会继续接受写入多久？

situation-07-half-moved =
    .title = 迁到一半的槽
    .story = 866 号槽正从 7000 迁往 7002：hello 已经迁过去，{"{"}hello{"}"}:2 还没有。
    .watch = 向 7000 分别读这两个键，再用 MGET 一起读，会返回什么。
    .question = 哪些读请求 7000 还能处理？

situation-08-no-copy =
    .title = 没有从节点的主节点
    .story = 三个主节点，没有从节点。7001 刚刚宕机，其他节点还没发现。
    .watch = 7000 和 7002 的键还能不能读：现在，和十秒以后。
    .question = 其余主节点是否继续服务，由哪项配置决定？

situation-09-long-pause =
    .title = 主节点挂起十秒
    .story = 7001 卡住了，磁盘太慢或内存耗尽时就会这样。十秒后它会恢复。
    .watch = 它恢复时，认为自己是什么角色。
    .question = 那时它的槽会有两个主节点吗？

situation-10-lonely-master =
    .title = 一个主节点有两个从节点，另一个没有
    .story = 7000 的从节点 7003 宕机；7001 有 7004 和 7006 两个从节点。
    .watch = 接下来半分钟，7006 会跟随谁。
    .question = 谁来给 7000 补上从节点？

situation-11-two-and-two =
    .title = 网络分区：两边各两个主节点
    .story = 网络分区把四个主节点分成了两半。
    .watch = 过了节点超时，哪一边还能提供服务。
    .question = 换成三个主节点会不会更好？

situation-12-closed-bus-port =
    .title = 客户端端口通，总线端口不通
    .story = 防火墙挡住了 7006 的总线端口，但还是对它执行了 CLUSTER MEET。
    .watch = MEET 返回了 OK，7000 的节点列表里却怎样显示 7006。
    .question = 最后 7000 的列表里还有没有 7006？

situation-13-asks-too-early =
    .title = 投票请求比 FAIL 消息先到
    .story = 7002 宕机。7000 通知了所有节点，但通往 7001 的链路恰好断了。这时 7005 请求投票。
    .watch = 7001 是否已判定 7002 下线。
    .question = 7002 明明宕机，7001 为什么还拒绝投票？

situation-14-two-replicas =
    .title = 有两个从节点的主节点宕机
    .story = 7002 有[两个从节点](fact:equal-replicas)。它的机器就要出故障：先是断网，随后整台停机。
    .watch = 断网之后 7002 接受的写入。
    .question = 已确认的写入还会丢失吗？

situation-15-two-masters =
    .title = 只有两个主节点
    .story = 两个主节点，各有一个从节点。7001 刚刚宕机。
    .watch = 它的从节点 7003 会不会接管。
    .question = 从节点还在，为什么不能接管？

situation-16-no-vote =
    .title = 从节点没有投票权
    .story = 7005 接到命令去接管 7002，向其他节点请求投票。
    .watch = 7003 是从节点，它怎样处理这个请求。
    .question = 怎样才能让 7003 也有一票？

situation-17-missed-rounds =
    .title = 投票请求的纪元已过时
    .story = 7005 和 7004 先后接管主节点时，7003 什么也没收到。现在它也来请求投票。
    .watch = 7005 比较了哪两个纪元。
    .question = 7003 得先知道什么，才能拿到票？

situation-18-one-vote-each-round =
    .title = 每个纪元只投一票
    .story = 7003 和 7004 接到命令去接管各自的主节点，[同时请求投票](fact:two-failovers)。
    .watch = 主节点怎样处理后来的那个请求。
    .question = 这两个里面，谁会成为主节点？

situation-19-still-a-master =
    .title = 投票者仍把候选者当作主节点
    .story = 7005 刚接管了 7002，7002 马上想[切回主节点](fact:failover-back)。
    .watch = 在 7001 看来，7002 是什么角色。
    .question = 7002 晚多久再请求，就能拿到票？

situation-20-master-forgotten =
    .title = 投票者不认识候选者的主节点
    .story = 有人[让 7000 忘掉了 7002](fact:forget)。现在 7002 的从节点 7005 向 7000 请求投票。
    .watch = 7000 的节点列表里少了谁。
    .question = 少了这一票，7005 还能接管吗？

situation-21-back-too-soon =
    .title = 十秒内的两次选举
    .story = 7005 和 7008 都是 7002 的从节点。7005 接到命令去接管，紧接着 7008 也接到了。可是为接管 7002，一个主节点[十秒内只投一次票](fact:one-vote)。
    .watch = 7000 还要 7008 等多久。
    .question = 7008 什么时候再请求，才能拿到票？

situation-22-slot-moved-away =
    .title = 候选者的槽位映射表已过时
    .story = 0 号槽从 7000 迁到了 7001。7000 的从节点 7003 没收到消息，仍然[声称 0 号槽归 7000](fact:refused-vote)。
    .watch = 7002 指出的是哪个槽，比较了哪两个配置纪元。
    .question = 要是投给了 7003，0 号槽会怎样？

situation-23-may-not-take-over =
    .title = 禁止自动接管的从节点
    .story = 7005 设置了 cluster-replica-no-failover。7002 宕机。
    .watch = 7005 有全部数据，却不请求投票。
    .question = 这时运维人员可以做什么？

situation-24-handover-without-answer =
    .title = 手动故障转移超时
    .story = 7005 发起了手动故障转移，随后它和主节点 7002 的链路断了。
    .watch = 7005 在等什么，[要等多久](fact:manual-timeout)。
    .question = 它为什么不直接接管？

situation-25-heard-by-one =
    .title = 只有一个主节点怀疑故障
    .story = 7000 和 7002 之间的链路断了。7000 怀疑 7002，7001 却一直收到 7002 的响应。
    .watch = 7001 怎样处理 7000 的下线报告。
    .question = 还要发生什么，7002 才会算作已下线？

situation-26-forgotten-for-a-minute =
    .title = 移除节点后的 60 秒禁入期
    .story = 有人让 7000 忘掉 7005，但 7005 还在运行。[其他节点都认识它](fact:forget)，不断向 7000 提起。
    .watch = 7000 还要多久才会重新认识 7005。
    .question = 两分钟后，7005 会回到 7000 的列表里吗？

situation-27-none-to-spare =
    .title = 迁移屏障阻止从节点迁移
    .story = 7000 的从节点 7003 宕机。7001 有两个从节点，但设置要求两个都留下。
    .watch = 它的从节点数要和哪个配置值比较。
    .question = 接下来要是 7000 也宕机，会怎样？

situation-28-no-help-while-down =
    .title = 集群不可用时，从节点不迁移
    .story = 7003 宕机，7002 和它唯一的从节点 7005 也宕机。7001 有多余的从节点，却没有分给 7000。
    .watch = 7004 首先检查什么。
    .question = 哪个节点必须先恢复？

situation-29-majority =
    .title = 选举为什么要过半
    .story = 发生了网络分区：7001 和 7005 在一边，其他节点和应用在另一边。7005 接到命令去接管 7002，只得到一票。
    .question = 如果一票就够，应用的写入会怎样？

situation-30-late-vote =
    .title = 上一轮的票迟到了
    .story = 7003 请求投票时，7002 卡住了。等它恢复，已经是下一轮，它投的却是上一轮的票。
    .question = 这张迟到的票算数吗？

situation-31-disk-first =
    .title = 投票为什么要先写盘
    .story = 7002 要投给 7004，但磁盘满了，这一票没能落盘，它退出后[又重启](fact:vote-after-start)。接着 7003 也来请求同一个纪元的票。
    .question = 7002 还记得自己投过票吗？

situation-32-newer-claim =
    .title = 槽为什么归配置纪元大的节点
    .story = 7005 已经接管 7002。7002 重新上线，还以为槽归自己。
    .question = 最后槽归谁？

situation-33-epochs-of-others =
    .title = 记住其他节点的配置纪元
    .story = 7005 和 7002 互换角色，7005 换了更大的配置纪元。
    .question = 其他节点会记录新的配置纪元吗？

situation-34-last-slot-lost =
    .title = 主节点失去最后一个槽
    .story = 7002 卡住了十秒，7005 接管了它。现在 7002 恢复运行。
    .question = 一个槽都不剩的主节点，会变成什么？

situation-35-new-round =
    .title = 每次选举都用新纪元
    .story = 7002 宕机，7005 接管了它。十秒后 7001 也宕机，7004 请求投票。
    .question = 如果还用上次选举的纪元，7004 能当选吗？

situation-36-highest-epoch =
    .title = 最大的纪元怎样传开
    .story = 7000 的纪元变大了。随后 7002 宕机，7005 想接管它。
    .question = 7005 知道新的纪元吗？

situation-37-whose-votes =
    .title = 没有槽的主节点投了票
    .story = 7001 投票给 7003，可 7003 以为 7001 没有槽。
    .question = 7003 会算上这一票吗？

situation-38-on-its-way =
    .title = 迁槽途中发生故障转移
    .story = 0 号槽[正从 7000 迁往 7001](fact:replica-knows-move)。这时 7003 接管了 7000，连同它的全部槽。
    .question = 在 7001 看来，0 号槽归谁？

situation-39-given-up =
    .title = 认领已经放弃的槽
    .story = 7002 放弃了 16000 号槽。7000 接了过去，但它的配置纪元更小。
    .question = 其他节点会承认这个槽归 7000 吗？

situation-40-copy-of-a-copy =
    .title = 从节点的从节点
    .story = 7005 复制 7004，一个没有槽的主节点。后来 7004 成了 7001 的从节点。
    .question = 7005 现在该复制谁？

situation-41-keys-left-behind =
    .title = 槽归了别的节点，键还在
    .story = 7000 上有键 bar。它所在的槽迁到 7001，键没有一起迁；两秒后，槽又回来了。
    .question = bar 的旧值会重新出现吗？

situation-42-who-tells-it =
    .title = 谁来纠正旧主节点
    .story = 7002 卡住的时候，7005 接管了它。它恢复后，仍声称槽归自己。
    .question = 7002 怎样得知自己的槽已被接管？

situation-43-told-twice =
    .title = 重复收到 UPDATE 消息
    .story = 7002 卡住的时候，7005 接管了它。它恢复后，好几个节点都向它发送 UPDATE 消息。
    .question = 7002 需要处理每一条 UPDATE 消息吗？

situation-44-same-epoch =
    .title = 两个主节点的纪元相同
    .story = 7005 和 7006 之间断了网，两边各有一个接管了 7002，配置纪元还一样。现在网通了。
    .question = 槽归谁？

situation-45-one-steps-up =
    .title = 纪元冲突由谁解决
    .story = 7001 和 7002 同时从 7000 各接过一个槽，两个都用了同一个新的配置纪元。
    .question = 哪个节点要再换一个配置纪元？

situation-46-once-is-enough =
    .title = 两个槽只用一个新纪元
    .story = 7001 接连从 7000 接过两个槽。
    .question = 要换几次纪元？

situation-47-false-alarm =
    .title = 主节点在投票前恢复了
    .story = 7002 到从节点 7005 的链路断了，接着 7002 卡了三秒。7000 判定它已下线，7001 却没收到消息。等 7005 请求投票时，7002 已经恢复。
    .question = 7002 已恢复正常，7005 还会接管吗？

situation-48-forget-once =
    .title = 一次 FORGET 够不够
    .story = 7005 已无法恢复。为了移除它，有人[对 7000 执行了 CLUSTER FORGET](fact:forget)，其他节点都没通知。
    .watch = 「节点视图」页：现在和一分钟后，哪些节点还认识 7005。
    .question = 两分钟后，哪个版本的节点都不认识 7005 了？

situation-49-take-over-again =
    .title = 同一个从节点再次接管
    .story = 为了维护，7005 接管了 7002，随后又交还回去。第一次接管的二十秒后，有人[让它再接管一次](fact:second-failover)。
    .watch = 7005 有没有请求投票，发给 7002 的写入要等多久。
    .question = 十秒后，哪个版本的 7005 是主节点？

situation-50-straight-back =
    .title = 故障转移后立即切回
    .story = 一个脚本让 7005 接管 7002，半秒后又[让 7002 切回主节点](fact:failover-back)。两条命令都返回 OK。
    .watch = 7005 有没有为 7002 暂停写入。
    .question = 十秒后，哪个版本的 7002 重新成了主节点？

situation-51-planned-stop =
    .title = 计划内停机
    .story = 7002 所在的机器要关机。脚本[对 7002 执行了 SHUTDOWN FAILOVER](fact:shutdown-failover)，没看返回结果。三秒后机器断电。
    .watch = 写往 7002 那些槽的请求会失败多久。
    .question = 断电五秒后，哪个版本的这些槽有主节点在服务？

situation-52-two-at-once =
    .title = 同时进行两次手动故障转移
    .story = 为了尽快腾空一台机器，脚本[同时让 7004 和 7005](fact:two-failovers) 接管各自的主节点。
    .watch = 它们各在哪个纪元请求投票，没选上的那个接下来做什么。
    .question = 十秒后，哪个版本的两个都成了主节点？

situation-53-missed-epoch =
    .title = 错过一个纪元的从节点
    .story = 7005 与主节点失联期间，7002 换了新的配置纪元（主节点迁入槽时就会这样）。随后 7002 宕机，7005 [带着旧纪元请求投票](fact:refused-vote)。
    .watch = 投票者拒绝之后，给 7005 发了什么。
    .question = 哪个版本的集群无需人工干预就能恢复？

situation-54-not-again-yet =
    .title = 两次手动故障转移间隔太短
    .story = 这些节点的行为和 Redis 7.0 一样。7005 接管过 7002，又交还了回去。那次选举的四十秒后，有人[让它再接管一次](fact:second-failover)。
    .watch = 7002 已经暂停写入，7005 还在等什么。
    .question = 五秒期限之内，7005 会请求投票吗？

situation-55-just-started =
    .title = 刚启动的投票者
    .story = 这些节点的行为和 Valkey 9 一样。7002 宕机，7000 刚刚重启。有人让 7005 强制接管，它需要 7000 和 7001 两票。
    .watch = 7000 是否投票。
    .question = 7005 能拿到这两票吗？

situation-56-at-once =
    .title = 原子迁移与逐键迁移
    .story = 应用通过一条命令写入 866 号槽里的两个键。脚本先试着[把槽一次迁完](fact:move-slots)，再逐个迁键。如果第一步已经成功，后面的命令就没有键可迁。
    .watch = 两个版本各有几次写入失败。
    .question = 哪个版本的写入会出错？
