### Messages for tutorial/repairs/takeover.toml.

takeover =
    .title = 没有多数派时强行接管
    .when = 一半或更多的主节点宕机，从节点都赢不了选举。这些主节点启动不了，或者它们文件里的数据比从节点少。
    .placeholders = <master> 是失联的主节点，<dir> 是它的数据目录，<replica> 是它复制偏移量最大的从节点，<other> 是任一运行中的节点，<copy> 是一个新目录。
    .loss = 从节点没收到的写入全部丢失。如果主节点只是被网络隔离，它在网络恢复前接受的写入也全部丢失。

takeover--master-is-stopped =
    .text = 主节点必须确实已经宕机，而不只是被隔离或换了地址。请到它所在的机器上，用它现在的地址查询。
    .otherwise = 它还在运行。请修复网络或开放总线端口。地址变了的话，请按[repair:meet-nodes]操作。

takeover--take-over =
    .text = 只让这一个从节点不经投票直接接管。

takeover--cluster-is-ok =
    .text = 主节点重新过半后，其他从节点会自己当选；已经等了十倍 cluster-node-timeout 以上的除外，对它们请按[repair:force-failover]操作。还凑不齐多数派，就对下一个分片重复这些步骤。旧主节点请按[repair:start-server]启动。
    .otherwise = 一分钟后仍未当选的从节点，请按[repair:force-failover]操作。
