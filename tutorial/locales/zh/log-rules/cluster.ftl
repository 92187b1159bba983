### Messages for tutorial/logs/rules/cluster.toml.

loopback =
    .what = { $writer } 把一个节点的地址记成了 127.0.0.1，而集群里还用着网络地址。

loopback--source =
    .why = 节点从连接里得知地址。bind 的第一个地址是 127.0.0.1，或者中间有 sidecar 之类的代理，节点就会到本机去找对方。
    .advice = 请把网络地址写在 bind 的最前面，或在每个节点上设置 cluster-announce-ip，再按[repair:meet-nodes]操作。

failover-manual-timeout =
    .what = 手动故障转移（CLUSTER FAILOVER）五秒后取消了，角色没有变。

failover-manual-timeout--refused =
    .why = { $vote-writer } 没有投给从节点，理由在这一行里。
    .advice = 请等到每个主节点的 CLUSTER NODES 都显示从节点跟着它的主节点，再试一次。

failover-manual-timeout--votes =
    .why = 从节点请求了投票，但没能按时得到过半主节点的票。
    .advice = 请用 CLUSTER NODES 确认主节点都在运行、都认识这个从节点，再试一次。

failover-manual-timeout--no-election =
    .why = 从节点已经追上了主节点，所以不是延迟的问题；但它没能及时赢得选举。
    .advice = 请在各主节点的日志里查找 Failover auth denied，并确认过半的主节点在运行、也认识这个从节点。

failover-manual-timeout--behind =
    .why = 主节点暂停了写入，但从节点没能按时追上主节点的偏移量。
    .advice = 请等 INFO replication 显示链路正常、延迟很小时再试。

failover-manual-timeout--no-answer =
    .why = 这种切换需要主节点配合，而从节点的日志里没有主节点的响应。
    .advice = 请确认主节点在运行、总线端口连得上。它确实回不来的话，才按[repair:force-failover]操作。

failover-manual-timeout--again =
    .why = 每一次主节点都暂停了写入，从节点却没有接管；连续失败几次就不是偶然，旧版本在主节点的偏移量为 0 时总会失败。
    .advice = 请查看从节点的日志，看它在等偏移量还是在等投票；主节点从来没有写入过的话，请先写一个键。

failover-manual-timeout--not-shown =
    .why = 这些行里看不出是哪一步太慢。
    .advice = 请加上从节点和各主节点的日志；再试之前，先看从节点的延迟。

failover-no-votes =
    .what = { $writer } 请求投票，想接管主节点，但票数不够。

failover-no-votes--master-up =
    .why = 在 { $vote-writer } 看来，那个主节点没有下线，所以不投票。
    .advice = 请对比各主节点的 CLUSTER NODES，修复从节点的网络。那个主节点可能还在接受写入，强制切换会丢掉从节点没收到的写入：请先读[repair:force-failover]。

failover-no-votes--stale-claim =
    .why = { $vote-writer } 知道 { $vote-slot } 号槽已有新的归属（配置纪元 { $vote-owner }，而不是 { $vote-asked }），所以不投票。
    .advice = 请对比从节点和这个主节点的 CLUSTER NODES。槽已有正常的主节点，就不需要接管；槽无人负责、从节点的记录又一直是旧的，才按[repair:takeover]操作。

failover-no-votes--split =
    .why = 同时还有另一场选举，而每个主节点每一轮只有一票。
    .advice = 请稍等：四倍 cluster-node-timeout 之后从节点会再试。强制切换不能缩短这段等待。

failover-no-votes--voted-elsewhere =
    .why = 同一轮选举里，主节点已经把票投给了别的从节点，而每个主节点每轮只有一票。
    .advice = 请等一等：从节点会在新一轮里再次请求投票；加上之后的日志，就能看出它有没有当选。

failover-no-votes--overtaken =
    .why = 它请求投票期间，另一个节点宣布了相同或更高的纪元，所以它放弃了那一轮。
    .advice = 请等一等：从节点会在新一轮里再次请求投票；加上之后的日志，就能看出它有没有当选。

failover-no-votes--counted =
    .why = 它需要 { $count-needed } 票，只得到 { $count-have } 票：只有有槽的主节点能投票，已下线的那个仍算在总数里。
    .advice = 请用 CLUSTER NODES 确认有槽的主节点过半在运行，并且认识这个从节点。缺的主节点请按[repair:start-server]恢复；它们确实回不来的话，才按[repair:takeover]操作。

failover-no-votes--voters =
    .why = 它需要有槽的主节点过半同意，已下线的那个也算在总数里；从节点和没有槽的主节点不投票。这些行里看不出缺的是哪几票。
    .advice = 请用 CLUSTER NODES 确认有槽的主节点过半在运行，并且认识这个从节点。缺的主节点请按[repair:start-server]恢复；它们确实回不来的话，才按[repair:takeover]操作。

failover-asked =
    .what = { $writer } 开始接管主节点；日志到这里还没有结果。

failover-asked--twice =
    .why = 几秒之内来了两条 CLUSTER FAILOVER，第二条会让切换从头开始；Operator 和关闭前的钩子就可能这样撞在一起。
    .advice = 请根据这些行里的地址找到两个客户端，只让其中一个发送，并用 ROLE 确认结果。

failover-asked--manual =
    .why = 这是有人用 CLUSTER FAILOVER 要求的，不表示主节点已下线。
    .advice = 请用 ROLE 确认它已成为主节点；没有的话，原因在之后五秒的日志里。

failover-refused =
    .what = { $who } 想接管它的主节点，{ $writer } 没有投给它。

failover-refused--master-up =
    .why = 在投票的节点看来，那个主节点没有下线。
    .advice = 如果要被接管的正是这个节点，说明它有一阵没有响应，请查慢命令和网络；否则请对比各主节点的 CLUSTER NODES。

failover-refused--stale-claim =
    .why = 从节点的记录是旧的：它用配置纪元 { $asked } 声称 { $slot } 号槽，而这个主节点已知道 { $owner }。
    .advice = 请对比从节点和这个主节点的 CLUSTER NODES。槽已有正常的主节点，就不需要接管；槽无人负责、从节点的记录又一直是旧的，才按[repair:takeover]操作。

failover-refused--split =
    .why = 同时有几场选举，而每个主节点每一轮只有一票。
    .advice = 从节点自己会再试；如果很多节点同时下线，请查网络，以及 cluster-node-timeout 是否太短。

failover-refused--unknown-role =
    .why = 这个主节点还不知道它是那个主节点的从节点。
    .advice = 请等到每个主节点的 CLUSTER NODES 都显示从节点跟着它的主节点，再试一次。

failover-refused--said =
    .why = 理由写在那一行的末尾。
    .advice = 从节点自己会再试；其他主节点有没有投票，看它的日志。

serving-down =
    .what = { $writer } 停止了服务（CLUSTERDOWN）。

serving-down--minority =
    .why = 它联系不上过半的主节点。
    .advice = 请修复网络，包括总线端口（端口加 10000）；或者按[repair:start-server]恢复缺少的主节点。主节点不过半，从节点就无法接管。

serving-down--electing =
    .why = 有主节点已下线，接管的选举已经开始，但这些行里还没有结果。
    .advice = 请现在查看 CLUSTER INFO；状态仍是 fail 的话，请加上从节点之后的日志。

serving-down--restarted =
    .why = 它刚刚重启，按 nodes.conf 里的地址连不上主节点。所有节点同时换了地址的话，谁也找不到谁。
    .advice = 请把 CLUSTER NODES 和现在的地址对比。不一致的话，请按[repair:meet-nodes]操作；固定地址可以避免这个问题。

serving-down--master-unreachable =
    .why = 它连不上自己的主节点，日志里也没有选举；过半的主节点判定下线之后，选举才能开始。
    .advice = 请用 CLUSTER NODES 确认过半的主节点在所列地址上运行。地址变了的话，请按[repair:meet-nodes]操作。

serving-down--rejected =
    .why = 日志没有说缺哪个槽或主节点，但能看出主节点不让这个从节点连接（{ $error-why }），而没有数据的从节点不会接管。
    .advice = 请用 CLUSTER NODES 查找已下线的主节点。修改 masterauth 之前，先比较主从两边的 DBSIZE：见[repair:repair-replication]。

serving-down--uncovered =
    .why = 至少有一个槽没有主节点负责。
    .advice = 请运行 redis-cli --cluster check，看是哪些槽。槽有主节点的话，请按[repair:start-server]恢复它；没有的话，请按[repair:cover-slots]操作。

serving-down--not-shown =
    .why = 有的槽没有主节点负责，或者它联系不上过半的主节点；这些行里看不出是哪一种。
    .advice = 请粘贴这个节点的 CLUSTER NODES 输出，或者加上其他节点的日志。弄清原因之前，不要做任何改动。

failover-orphan =
    .what = { $writer } 离开了原来的主节点，改为复制 { $who }。

failover-orphan--orphaned =
    .why = 那个主节点已经没有可用的从节点，集群会自动让多余的从节点改为复制它（从节点迁移）。
    .advice = 请查明它的从节点为什么下线。想让从节点不换主节点，可以设置 cluster-allow-replica-migration no（Redis 6.2 起），或调大 cluster-migration-barrier。

failover-voted =
    .what = 从节点 { $who } 要接管它的主节点，{ $writer } 已经同意。

failover-voted--not-shown =
    .why = 这些行里看不出是那个主节点下线了，还是有人要求切换。
    .advice = 请查看 { $who } 的日志，里面写着选举因何而起。

failover-begun =
    .what = { $writer } 发起了选举，想接管主节点；日志到这里还没有结果。

failover-begun--not-shown =
    .why = 这些行里看不出是主节点下线了，还是有人要求切换。
    .advice = 请加上前后的日志，并用 ROLE 看它是否已成为主节点。

failover-suspected =
    .what = { $who } 被怀疑下线，但这些行里它还没有被判定下线。

failover-suspected--no-majority =
    .why = 至少有一个节点在 cluster-node-timeout 内没收到它的响应；要故障转移，需要超过半数负责槽的主节点同意。
    .advice = 在每个主节点上查看 CLUSTER NODES：只有少数显示「fail?」说明是链路问题；如果一半主节点都不在了，得先让它们恢复。
