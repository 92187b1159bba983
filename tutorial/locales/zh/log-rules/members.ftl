### Messages for tutorial/logs/rules/members.toml.

stranger =
    .what = 有不是集群节点的程序在连 { $writer } 的总线端口。

stranger--not-shown =
    .why = 收到的不是总线消息：可能来自客户端、健康检查或扫描器，也可能来自 tls-cluster 设置不同的节点。
    .advice = 让客户端和探针连普通端口，而不是端口 + 10000，并让所有节点的 tls-cluster 一致。

address =
    .what = { $writer } 把 { $who } 的地址记成了 { $addr }，这个地址谁也连不上。

address--unreadable =
    .why = 它读不出一条连接的地址，就存了一个问号；这是旧版本的缺陷。
    .advice = 请在每个节点上设置 cluster-announce-ip，按[repair:meet-nodes]告诉它正确的地址，并安排升级。

bus =
    .what = { $writer } 无法和集群里的另一个节点通信。

bus--tls =
    .why = 连到它的总线端口的连接失败了：{ $why }。
    .advice = 请让所有节点的 tls-cluster 保持一致，证书也要互相信任。

bus--no-answer =
    .why = 对方的总线端口没有响应。
    .advice = 请确认对方在运行、总线端口（端口加 10000）已开放；在 NAT 或容器里，请设置 cluster-announce-ip 和 cluster-announce-bus-port。

bus-silent =
    .what = { $writer } 连不上另一个节点的总线端口 { $peer-addr }。

bus-silent--system =
    .why = 连接的结果是：{ $why }。
    .advice = 请确认那边的节点在运行，并在防火墙和安全组里开放它的总线端口（端口 + 10000）；否则节点之间无法握手。

identity =
    .what = { $writer } 认识的一个节点的地址上，响应的是另一个 ID 的节点。

identity--replaced =
    .why = 通常是那个节点丢了 nodes.conf，以新节点的身份启动了，或者几个 Pod 互换了地址。
    .advice = 地址互换了的话，请按[repair:meet-nodes]操作。节点换了 ID 的话，请按[repair:rejoin-node]操作。旧 ID 还持有槽时，不要移除它。

overflow =
    .what = { $writer } 断开了到 { $who } 的总线链路。

overflow--limit =
    .why = 待发送的数据超过了 cluster-link-sendbuf-limit，通常是因为 PUBLISH 会把每条消息发给所有节点。
    .advice = 请改用 SPUBLISH（Redis 7.0 起）或调大这个上限，并检查那个节点是否卡住了。

shard =
    .what = 有消息说 { $who } 和它的主节点不在同一个分片，{ $writer } 拒绝了这条消息。

shard--order =
    .why = 从节点的消息可能比它主节点的消息先到，比如在重启或角色变化之后。
    .advice = 如果稍后各节点的 CLUSTER SHARDS 一致，无需处理；否则请升级到最新的补丁版本。
