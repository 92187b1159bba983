### Messages for tutorial/repairs/repair-replication.toml.

repair-replication =
    .title = 修复复制链路
    .when = 从节点的复制链路断了，或者要让它改为复制另一个主节点。链路一通，主节点的数据就会换掉从节点的数据。
    .placeholders = <master> 是本应存有这些键的主节点（把多余的从节点换到别的分片时：检查时指现在的主节点，修复时指新的），<replica-dir> 是从节点 <replica> 的数据目录，<copy> 是一个新目录。
    .loss = 只有从节点才有的数据。快照里还留着一份。

repair-replication--compare =
    .text = 改动之前，先比较两边的键数。有键会过期的话，从节点多出几个是正常的。
    .otherwise = 从节点上可能是最后一份数据，请按[repair:keep-last-copy]操作。主节点没在运行的话，请按[repair:start-server]操作。

repair-replication--sample =
    .text = 如果从节点上有键，抽几个到主节点上找。主节点空着重启之后，可能已经写满了新键。
    .otherwise = 除非这些键是应用自己删的，否则请按[repair:keep-last-copy]操作。

repair-replication--password =
    .text = 如果密码被拒绝，改成主节点的密码（主节点没有密码就写 ""）。

repair-replication--cluster-address =
    .text = 如果集群里的从节点连错了地址，或者要换到别的分片，请指定它的主节点。

repair-replication--address =
    .text = 如果不是集群，就直接给出地址。

repair-replication--buffer =
    .text = 如果每次同步到一半都被主节点断开，请在内存允许的范围内调高上限。

repair-replication--link-is-up =
    .text = 其他原因（防火墙、TLS、磁盘）也在这时排除。链路连通后，把改过的设置写进配置文件。
