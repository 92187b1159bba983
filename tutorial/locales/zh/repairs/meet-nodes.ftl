### Messages for tutorial/repairs/meet-nodes.toml.

meet-nodes =
    .title = 地址变化后重新连接节点
    .when = 节点的 nodes.conf 还在，但地址变了或互换了，彼此找不到。这时不要用 FORGET、RESET 或 --cluster fix。
    .placeholders = <server> 依次是每个节点（用现在的地址），<other> 是某一个换了地址的节点，<master> 和 <replica> 依次是每一对主从。
    .loss = 已存的键不会丢。随后可能发生故障转移，复制链路断开期间接受的写入会因此丢失。

meet-nodes--is-member =
    .text = 每个节点都必须是已知的成员。和别的集群的节点握手，会把两个集群并成一个。
    .otherwise = 先不要管这个节点。如果它是你的节点，只是丢了 nodes.conf，稍后按[repair:rejoin-node]操作。

meet-nodes--compare =
    .text = 每个主节点都必须还有自己的键，因为从节点马上就要照抄它。
    .otherwise = 请先对这一对主从按[repair:keep-last-copy]操作。

meet-nodes--meet =
    .text = cluster-announce-ip 还是旧地址的话，先改正。然后让每个节点双向握手。要用 IP 地址，不要用主机名。设置了 cluster-port 的话，把这个端口加在最后。

meet-nodes--all-are-found =
    .text = 每个节点都能联系上其他节点。还有两个节点互相找不到的话，就让这两个握手。

meet-nodes--link-is-up =
    .text = 逐个查看从节点。在 Redis 上，即使 CLUSTER NODES 看着正常，从节点也可能还在连旧地址。
    .otherwise = 请对它按[repair:repair-replication]操作，不要让它接管。
