### Messages for tutorial/pastes/nodes.toml.

nodes-alone =
    .status = 这个节点不认识其他节点，所有的槽都没有节点负责。
    .what = 节点以集群模式运行，但不属于任何集群，所有带键的命令都会被拒绝。
    .advice = 先问问其他节点。只有它们都没有槽，才用 redis-cli --cluster create 创建集群。如果集群已经存在，不要给这个节点分配槽，请按[repair:rejoin-node]操作。

slots-empty =
    .status = 这个节点不知道任何槽归谁。
    .what = CLUSTER SLOTS 是空的，所有带键的命令都会被拒绝。

nodes-no-slots =
    .status = 16384 个槽都没有节点负责。
    .what = 节点互相认识，但没有哪个主节点负责槽。
    .cause = 节点只是互相认识了，还没有分配过槽。
    .advice = 请按[repair:cover-slots]操作。

nodes-hears-nobody =
    .status = 其他节点全都没有响应，{ $n } 个槽的主节点联系不上。可能是它们都宕机了，也可能是这个节点被隔离了：请再从别的节点粘贴一份。
    .what = 这个节点怀疑其他所有节点。联系不上过半的主节点，它就拒绝客户端，它这一侧也选不出新的主节点。
    .advice = 不要提升或移除任何节点，其他节点可能是正常的。地址变了的话，请按[repair:meet-nodes]操作。总线端口不通的话，把它打开，集群会自己恢复。

nodes-no-majority =
    .status = { $masters } 个主节点里有 { $silent } 个没有响应，{ $n } 个槽没有可用的主节点。可能是它们宕机了，也可能是这个节点被隔离了：请再从别的节点粘贴一份。
    .what = 这些主节点被标记为 fail 或 fail?：{ $who }。剩下的主节点没有过半，所以选不出新的主节点。
    .advice = 先弄清那些主节点是否还在运行。如果已经宕机，请按[repair:start-server]操作。只有确定它们已经宕机而且回不来，才按[repair:takeover]操作。

nodes-dead-shard =
    .status = { $n } 个槽没有可用的主节点。
    .what = 槽 { $ranges } 的主节点（{ $who }）已下线，也没有能接管的从节点。按默认配置，其他槽也会拒绝服务。
    .advice = 请让那个主节点带着数据回来，按[repair:start-server]操作。不要移除它，也不要把它的槽分给别的节点，因为这些键只存在于那个分片里。

nodes-not-replaced =
    .status = { $n } 个槽没有可用的主节点。
    .what = 槽 { $ranges } 的主节点（{ $who }）已下线，还没有从节点接管。
    .advice = 等十秒再看一次。如果没有变化，而主节点还能回来，请按[repair:start-server]操作；回不来的话，请按[repair:force-failover]操作。

nodes-suspected =
    .status = { $n } 个槽的主节点没有响应。
    .what = 槽 { $ranges } 的主节点（{ $who }）疑似下线（fail?）。这只是这个节点的看法，过半的主节点都这样认为，故障转移才会开始。
    .advice = 十秒后再看一次，也到别的主节点上看看。如果只有这个节点怀疑它，请检查两者之间的网络。

nodes-no-address =
    .status = { $n } 个槽的主节点没有地址。
    .what = 槽 { $ranges } 的主节点（{ $who }）被标记为 noaddr：它原来的地址上，现在是另一个节点 ID 在响应。客户端会收到「MOVED { $slot } :0」这样的错误，无处可去。在 Redis 上，cluster_state 可能仍是 ok，故障转移也不会开始。
    .advice = 不要移除那个节点，也不要清空旧地址上的节点：从节点会照着它复制。如果是带着新 ID 回来的，请按[repair:force-failover]操作；如果是地址互换了，请按[repair:meet-nodes]操作。

nodes-unowned =
    .status = { $n } 个槽没有节点负责（前提是这份输出完整）。
    .what = 槽 { $ranges } 没有对应的主节点。按默认配置，其他槽也会拒绝服务。
    .advice = 先用 CLUSTER INFO 确认 cluster_slots_assigned 确实小于 16384，再按[repair:cover-slots]操作。

nodes-disconnected =
    .status = 到主节点（{ $who }）的总线连接断开了。
    .what = 到槽 { $ranges } 的主节点（{ $who }）的链路是 disconnected，但它还没有被怀疑。
    .advice = 过了节点超时（默认 15 秒）再看一次。如果这一行没有变化，请把它的地址和那个节点的实际地址、cluster-announce-ip 对比。

nodes-replica-failed =
    .status = 有从节点没有响应（{ $who }）。
    .what = 这些从节点被标记为 fail 或 fail?：{ $who }。只访问主节点的客户端不受影响。
    .advice = 如果它已经宕机，请按[repair:start-server]操作。

nodes-old-master =
    .status = 有一个不负责槽的主节点没有响应（{ $who }）。
    .what = 这些主节点不负责槽，被标记为 fail 或 fail?：{ $who }。
    .cause = 它发生了故障，槽已经由从节点接管。
    .advice = 请按[repair:start-server]让它回来，它会成为从节点。如果它再也回不来，就另加一个从节点，再按[repair:forget-node]操作。

nodes-old-id =
    .status = 有一个不负责槽的节点没有地址（{ $who }）。
    .what = 这些节点 ID 不负责槽，被标记为 noaddr：{ $who }。这样的记录不能算作从节点。
    .advice = 如果节点带着新 ID 回来了，请按[repair:rejoin-node]操作；如果是地址互换了，请按[repair:meet-nodes]操作。

nodes-no-replica =
    .status = 所有的槽都在服务，但 { $who } 没有可用的从节点。
    .what = { $who } 没有可用的从节点。这样的主节点一旦故障，就没有节点能接管它的槽。
    .advice = 如果它根本没有从节点，请加一个空节点：redis-cli --cluster add-node NEW:PORT HOST:PORT --cluster-slave --cluster-master-id ID。标着 nofailover 的从节点不会自动接管。

nodes-open-slot =
    .status = 所有的槽都在服务，有槽正在迁移（{ $open }）。
    .what = { $who } 把这些槽标记为迁出中或迁入中：{ $open }。访问它们的客户端会收到 ASK，多键命令可能收到 TRYAGAIN。
    .advice = 如果正在重新分片，等它做完。如果一分钟后还是同一个槽，又没有工具在运行，请按[repair:close-slot]操作。

nodes-handshake =
    .status = 有节点正在握手（{ $who }）。
    .what = 这些节点还在握手：{ $who }。握手通常不到一秒。
    .advice = 如果这条记录一直在，或者反复出现，请检查那个地址上有没有节点在运行，总线端口是否开放。

nodes-healthy =
    .status = 16384 个槽都有可用的主节点，每个主节点都有从节点。
    .what = 这份输出里没有异常。不过从中看不出从节点是否同步。
    .advice = 想确认的话，请看每个从节点的 INFO replication 是否显示 master_link_status:up。如果客户端在报错，请把报错粘贴过来。

nodes-partial =
    .status = 这只是 { $command } 输出的一部分，这部分里没有故障。
    .what = 缺了一些行，所以不知道其他节点的状态。
    .advice = 请粘贴一个节点上 CLUSTER NODES 的完整输出。

shards-nothing-failed =
    .status = CLUSTER SHARDS 里没有已下线的节点，但它不显示疑似下线。请把 CLUSTER NODES 也粘贴过来。
    .what = 所有的槽都有节点负责，也没有节点被判定下线。不过在过半的主节点判定之前，节点一直显示为 online：三个主节点宕机两个，这里仍然全是 online。
    .advice = 请在同一个节点上执行 CLUSTER NODES，再粘贴过来。

slots-covered =
    .status = 所有的槽都有节点负责，但 CLUSTER SLOTS 不显示节点是否在运行。请把 CLUSTER NODES 也粘贴过来。
    .what = 这是客户端使用的槽映射。已下线的主节点照样列在里面，已下线的从节点则不列出。
    .advice = 请在同一个节点上执行 CLUSTER NODES，再粘贴过来。客户端必须能访问这份映射里的每个地址。

views-disagree =
    .status = 有节点（{ $who }）和其他节点失去了联系。
    .what = 几份输出不一致：{ $who } 联系不上过半的主节点，另一个节点却联系得上。
    .advice = 请以多数派一侧为准，修复到那个节点的连接。

live-nobody =
    .status = 从这里看，没有节点响应。
    .what = 没有节点响应。
    .advice = 请检查这台机器和节点之间的网络。

live-silent =
    .status = { $who } 不再响应，但其他节点还没有标记它。
    .what = { $who } 不再响应。
    .advice = 请等到节点超时。
