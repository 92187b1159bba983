### Messages for tutorial/repairs/force-failover.toml.

force-failover =
    .title = 强制故障转移
    .when = 主节点宕机或没有了地址，从节点却不接管。过半的主节点仍在运行。
    .placeholders = <master-id> 是失联主节点的节点 ID，<dir> 是它的数据目录，<replica> 是它复制偏移量最大的从节点，<other> 是一个正常的主节点，<copy> 是一个新目录。
    .loss = 从节点没收到的写入全部丢失，主节点确认过的也一样。链路断了一小时，就丢一小时的写入。

force-failover--master-is-gone =
    .text = 过半的主节点也必须联系不上它，这要等 cluster-node-timeout 那么久。只有 fail? 标志还不够。
    .otherwise = 标志一直是 fail? 的话，说明凑不齐多数派，请按[repair:takeover]操作。没有标志则说明它还活着，可能正在接受从节点没有的写入。请按[repair:repair-replication]操作。它只是换了地址的话，不管标记是什么，都按[repair:meet-nodes]操作。

force-failover--force =
    .text = 让从节点接管。

force-failover--is-promoted =
    .otherwise = 刚输掉一次选举的话，等四倍节点超时再发一次。主节点已不过半的话，请按[repair:takeover]操作。

force-failover--cluster-is-ok =
    .text = 集群的所有槽都可用。然后按[repair:start-server]让旧主节点回来；它换了节点 ID 的话，按[repair:rejoin-node]操作。
