### What happened, for each finding of tutorial/logs/rules/findings.toml.
### $who-as-master is $who with that role, or the role alone if the log has no name.

finding-data-loss =
    .what = { $who } 重启后数据变少了，却仍是主节点。随后{ $replica-as-replica } 用它的数据覆盖了自己的数据。

finding-data-loss-replica =
    .what = { $replica } 和主节点断开后重新连上，用一份没有键的数据覆盖了自己的数据。

finding-last-copy =
    .what = { $who-as-master } 重启后数据变少了。{ $replica-as-replica } 此后还没有同步过，可能保存着最后一份数据。

finding-failover-empty =
    .what = { $new } 还没收到主节点的数据，就接管了它。

finding-merged =
    .what = { $all } 把全部槽让给了没有经过选举的主节点。这样的主节点会变成从节点，它的键会被覆盖。

finding-demoted =
    .what = { $who } 的最后一个槽归了 { $new }，它不再是持有槽的主节点。

finding-repointed =
    .what = { $new } 得到了原主节点的槽，{ $who } 现在改为跟随它。

finding-new-id-master =
    .what = { $who-as-master } 以新节点的身份回来了。槽仍归它的旧 ID，也没有从节点接管。其他节点的 CLUSTER INFO 可能仍显示 ok。

finding-new-id =
    .what = { $who } 以新节点的身份回来了，节点 ID 也换了。

finding-reset-master =
    .what = { $who-as-master } 被重置，离开了集群。槽仍归它的旧 ID，也没有从节点接管。

finding-reset =
    .what = { $who } 被重置，离开了集群。

finding-follows-itself =
    .what = { $who } 正在尝试从 { $address } 复制，而这已经是它自己的地址。

finding-addresses-swapped =
    .what = { $all } 重启后互换了地址。

finding-addresses-changed =
    .what = { $all } 的地址变了，其他节点已经得知新地址。

finding-stale-replica =
    .what = { $replica } 一直在连接 { $old }，而它的主节点已经不在那里。

finding-apart =
    .what = 主节点 { $all } 都在运行，却互相联系不上，停止了服务（CLUSTERDOWN）。

finding-restart-all =
    .what = 日志里的 { $n } 个节点同时停止，之后都已重新启动。

finding-stopped-all =
    .what = 日志里的 { $n } 个节点同时停止。日志里看不到 { $all } 重新运行。

finding-majority-lost =
    .what = 主节点 { $all } 同时失联。剩下的主节点不过半，所以停止了服务，从节点也无法接管。

finding-several =
    .what = { $all } 同时失联。

finding-failover =
    .what = { $who-as-master } 没有响应，{ $new } 接管了它。

finding-failover-won =
    .what = { $new } 接管了原来的主节点。

finding-failover-several =
    .what = { $new } 成为了主节点。

finding-failover-manual =
    .what = { $new } 按照命令接管了原来的主节点。

finding-no-failover =
    .what = { $who-as-master } 被判定已下线（FAIL），却没有从节点自动接管。

finding-master-down =
    .what = { $who-as-master } 失联，日志里没有从节点接管。

finding-master-returned =
    .what = { $who-as-master } 失联过一段时间，在从节点接管之前回来了。

finding-replica-down =
    .what = { $who-as-replica } 失联。它的主节点少了一个可以接管的从节点。

finding-replica-returned =
    .what = { $who-as-replica } 失联过一段时间，已经回来了。

finding-server-down =
    .what = 集群判定 { $who } 已下线（FAIL）。

finding-server-returned =
    .what = { $who } 曾被判定已下线（FAIL），后来恢复了响应。

finding-no-failure =
    .what = 这些日志里没有集群故障。

finding-sync-loop =
    .what = { $replica } 连续 { $n } 次开始全量同步。

finding-slot-open =
    .what = { $who } 把 { $slot } 号槽标为迁移中，之后没有一行日志去掉这个标记。
