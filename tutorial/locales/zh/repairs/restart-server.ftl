### Messages for tutorial/repairs/restart-server.toml.

restart-server =
    .title = 重启运行中的节点
    .when = 运行中的节点需要重启或关闭。主节点要先把角色交给从节点。
    .placeholders = <server> 是要重启的节点，<conf> 是它的配置文件，<replica> 是它的从节点。
    .loss = 不丢键。用 CONFIG SET 改过而没写进文件的设置会丢。不要只在文件里打开 appendonly，否则节点启动后是空的。

restart-server--replica-is-synced =
    .text = 如果它是有从节点的主节点，从节点必须已经同步完。
    .otherwise = 正在同步就等它完成。链路一直不通的话，请按[repair:repair-replication]操作。

restart-server--hand-over =
    .text = 如果它是集群里这样的主节点，先交出角色。用 Sentinel 的话，改按[repair:sentinel-failover]操作。

restart-server--is-replica =
    .text = 如果它已交出角色，或者本来就是从节点，现在它必须是链路已连通的从节点。故障转移回复 OK 并不能说明这一点。
    .otherwise = 十秒后它还是主节点，说明故障转移超时了，请回到第 1 步。链路一直不通的话，请按[repair:repair-replication]操作。

restart-server--shut-down =
    .text = 保存快照并关闭。存不了盘的从节点可以改用 NOSAVE，主节点不行。
    .otherwise = 它没能存盘，仍在运行。不要杀掉它：先腾出空间或修好磁盘，再试一次。

restart-server--start =
    .text = 用平时的方式启动，目录和 nodes.conf 不要变。

restart-server--is-back =
    .text = 它应当是链路已连通的从节点，或者是带着键的主节点。之后才能重启下一个节点。
