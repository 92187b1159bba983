### Messages for tutorial/repairs/repair-files.toml.

repair-files =
    .title = 修复或恢复节点的文件
    .when = AOF、快照或 nodes.conf 损坏，节点启动不了；或者需要从备份恢复。
    .placeholders = <server> 是这个节点，<dir> 是它的数据目录，<conf> 是配置文件，<old-id> 是它的节点 ID，<replica> 是它的从节点，<other> 是另一个成员，<backup> 是 dump.rdb 或 appendonlydir，<copy> 是一个新目录。
    .loss = 截断 AOF，损坏处之后的写入全部丢失；从备份恢复，备份之后的写入全部丢失。从节点也会丢掉这些数据。

repair-files--replica-has-nothing =
    .text = 如果它是主节点而且文件损坏，先看从节点上有没有键。那份数据更全。
    .otherwise = 它还没接管的话，请按[repair:force-failover]操作（不是集群就按[repair:keep-last-copy]）。然后回到这里继续，这时本节点已是从节点。

repair-files--stop =
    .text = 如果要从备份恢复，先关闭从节点（和哨兵），再关闭主节点。否则从节点会接管，恢复的数据又被清掉。

repair-files--copy-files =
    .text = 关掉自动重启，备份文件。

repair-files--remove =
    .text = 如果它是从节点而主节点上有键，或者你要从备份恢复，就删掉数据文件。nodes.conf 要留着。

repair-files--restore =
    .text = 如果要从备份恢复，把备份放进去。损坏的快照无法修复。

repair-files--cut-aof =
    .text = 如果损坏的 AOF 是唯一的一份数据，就在损坏处截断。<file> 是日志里提到的 .incr.aof，不能是 .base.rdb；在 Valkey 9.1 上也不能用 manifest。工具会先说明要去掉多少，再请你确认。

repair-files--nodes-conf =
    .text = 如果 nodes.conf 损坏或丢失，就按另一个成员的节点表重建。节点的 ID 和槽都不变。

repair-files--start =
    .text = 启动节点。<aof> 是它平时的 appendonly 设置；恢复的是 dump.rdb 时要写 no，否则这个文件不会被读取。

repair-files--has-keys =
    .text = 节点上有键了，才能启动它的从节点。

repair-files--aof-on =
    .text = 如果这次启动关掉了 AOF，请在运行中重新打开。
