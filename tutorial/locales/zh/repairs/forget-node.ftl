### Messages for tutorial/repairs/forget-node.toml.

forget-node =
    .title = 删除旧的节点 ID
    .when = CLUSTER NODES 里有一个不会再回来的节点 ID：它的节点已永久下线，或者换了新 ID。
    .placeholders = <old-id> 是这个 ID，<other> 是一个正常的主节点，<server> 依次是其余每个节点，包括从节点。
    .loss = 不丢键。集群恢复正常之前，请留着旧节点的文件，也不要带着旧的 nodes.conf 启动它。

forget-node--owns-no-slots =
    .otherwise = 删掉它，这些槽就没有了主人，它的从节点也无法当选。请先按[repair:force-failover]操作；它只是换了地址的话，按[repair:meet-nodes]操作。没有从节点的话，见[repair:cover-slots]。

forget-node--has-no-replica =
    .text = 不能有运行中的从节点还跟着它。
    .otherwise = 请先按[repair:repair-replication]给这个从节点换一个主节点。

forget-node--forget =
    .text = 在 60 秒内发给每个节点，否则 Gossip 消息会把这个 ID 带回来。回复 Unknown node 也没关系：从 Redis 7.2 起，节点之间会互相转告。

forget-node--is-forgotten =
    .text = 所有节点都不再列出它。
