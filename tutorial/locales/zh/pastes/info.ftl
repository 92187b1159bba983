### Messages for tutorial/pastes/info.toml.

info-no-majority =
    .status = { $n } 个槽的主节点没有响应。可能是那些主节点宕机了，也可能是这个节点被隔离了：请再从别的节点粘贴一份。
    .what = 这个节点拒绝客户端。它怀疑一些主节点，但没有过半的主节点判定它们已下线。
    .advice = 先不要做任何改动。请粘贴这个节点和另一个节点的 CLUSTER NODES，里面能看到是哪些主节点。

info-failed =
    .status = { $n } 个槽没有可用的主节点。
    .what = 有负责槽的主节点被判定下线，还没有从节点接管。不管 cluster_state 是什么，这些槽都无法服务。
    .advice = 故障转移需要几秒。如果一直这样，请粘贴 CLUSTER NODES，里面能看到是哪个主节点，以及它有没有从节点。

info-unowned =
    .status = { $n } 个槽没有节点负责。
    .what = 16384 个槽没有分配完。按默认配置，其他槽也会拒绝服务。
    .advice = 用 CLUSTER NODES 可以看到缺哪些槽。请按[repair:cover-slots]操作。

info-suspected =
    .status = { $n } 个槽的主节点没有响应。
    .what = 这个节点怀疑某个主节点（PFAIL）。在过半的主节点判定之前，cluster_state 仍然是 ok。

info-fail =
    .status = cluster_state 是 fail，这个节点拒绝客户端。
    .what = 这个节点认为集群不可用。
    .advice = 请粘贴同一个节点的 CLUSTER NODES。

info-nodes-failed =
    .status = 所有的槽都在服务，但有 { $n } 个不负责槽的节点已下线或疑似下线。
    .what = 有从节点或者已被接管的主节点没有响应。
    .advice = 请粘贴 CLUSTER NODES，里面能看到是哪个节点。

info-few-replicas =
    .status = 所有的槽都在服务，但节点太少，不是每个主节点都有从节点。
    .what = 节点总数不到负责槽的主节点的两倍。没有从节点的主节点一旦故障，就没有节点能接管。
    .advice = 请粘贴 CLUSTER NODES，里面能看到哪些主节点没有从节点。

info-ok =
    .status = 16384 个槽的主节点都没有故障标记。CLUSTER INFO 可能看不出从节点故障，也看不出主节点没有地址，想确认请粘贴 CLUSTER NODES。
    .what = 这份输出里没有异常。
    .advice = 如果客户端仍然报错，请把报错和 CLUSTER NODES 一起粘贴过来。

info-only-ok =
    .status = 即使有槽无法服务，也可能显示 cluster_state:ok。请粘贴完整的 CLUSTER INFO，或者 CLUSTER NODES。
    .what = 这个节点接受命令，但这一行说明不了其他节点的情况。
    .advice = 请粘贴同一个节点的 CLUSTER NODES。

server-loading =
    .status = 这个节点正在加载数据，对命令一律回复 LOADING。
    .what = 节点正在加载数据，原因是刚启动或者正在全量同步。

server-cannot-save =
    .status = 这个节点无法把数据写入磁盘。
    .what = 上一次写快照或 AOF 失败了。按默认配置，主节点这时会用 MISCONF 拒绝写入。

replica-link-down =
    .status = 这个从节点和主节点断开了。如果是主节点故障，集群可能已经不可用，请把 CLUSTER NODES 也粘贴过来。
    .what = 从节点收不到主节点的写入。断开越久，缺的数据越多，时间长了它就不会再自动接管。
    .advice = 改动之前，先对比两边的 DBSIZE：链路一恢复，从节点就会丢掉自己的键，照着主节点复制，哪怕主节点是空的。请按[repair:repair-replication]操作。

replica-never-linked =
    .status = 这个从节点自启动或指定主节点以来，一直没有连上主节点。想知道集群是否可用，请粘贴 CLUSTER NODES。
    .what = 从节点还没有和这个主节点完成过同步。它可能是空的，也可能只有旧数据，不会自动接管。

replica-syncing =
    .status = 这个从节点正在全量同步，完成之前无法接管。
    .what = 从节点正在接收主节点的完整数据。
    .advice = 请等到 master_link_status:up，期间让两个节点保持运行。如果同步反复重来，请粘贴两边的日志。

replica-linked =
    .status = 这个从节点到主节点的链路正常，但 INFO 只反映一个分片。请把 CLUSTER NODES 也粘贴过来。
    .what = 这个从节点的复制正常。
    .advice = 想知道整个集群的状态，请粘贴 CLUSTER NODES。

master-linked =
    .status = 这个主节点有从节点连着，但 INFO 只反映一个分片。请把 CLUSTER NODES 也粘贴过来。
    .what = 这个主节点的复制正常。

master-no-replica =
    .status = 这个主节点没有从节点连着。想知道其他分片的情况，请把 CLUSTER NODES 也粘贴过来。
    .what = 没有从节点接收这个主节点的写入。它一旦故障，这些数据就只剩这一份。
    .advice = 如果有从节点，只是链路断了，请先对比两边的 DBSIZE，再按[repair:repair-replication]操作。

master-no-good-replica =
    .status = 这个主节点拒绝写入，因为没有已连接且跟得上的从节点。
    .what = 配置了 min-replicas-to-write，却没有符合条件的从节点，客户端会收到 NOREPLICAS。

master-replica-syncing =
    .status = 这个主节点有从节点正在全量同步，完成之前它无法接管。
    .what = 有从节点正在等待或接收快照。

master-replica-lags =
    .status = 这个主节点有从节点超过十秒没有确认。
    .what = 有从节点连着，却没有响应。如果现在由它接管，它没收到的写入就会丢失。
    .advice = 请查看那个从节点的 INFO 和日志。它也可能正在加载快照。

server-standalone =
    .status = 这个节点没有以集群模式运行（cluster_enabled:0）。
    .what = 这是单机节点，它的 INFO 里没有复制或持久化方面的故障。
    .advice = 如果你以为它是集群节点，请检查地址，以及启动时所用配置文件里的 cluster-enabled。

server-no-replication =
    .status = 从 INFO 的这一部分看不出状态。请粘贴 INFO replication 或 CLUSTER NODES。
    .what = 输出里没有完整的复制信息。
