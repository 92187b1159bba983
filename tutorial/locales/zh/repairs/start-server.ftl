### Messages for tutorial/repairs/start-server.toml.

start-server =
    .title = 启动已停止的节点
    .when = 节点已关闭或宕机。它以主节点身份回来，从节点就会照抄它的数据，哪怕是空的；以从节点身份回来，它自己的数据就会被换掉。
    .placeholders = <server> 是已停止的节点，<dir> 是它的数据目录，<conf> 是配置文件，<replica> 是它的从节点，<master> 是这个分片现在的主节点，<copy> 是一个新目录。
    .loss = 以主节点身份回来，丢的是没写进文件的写入；以从节点身份回来，丢的是只有它的文件里才有的数据。键数看不出哪些键、哪些值不同，所以请留着备份。

start-server--copy-files =
    .text = 关掉自动重启，备份它的文件。主从都宕机的话，先启动从节点。

start-server--master-has-keys =
    .text = 如果它本来是从节点，或者它的从节点已经接管（ROLE 显示 master），运行中的主节点的键数应当和文件里的差不多，或者更多。
    .otherwise = 少掉的键是过期或有意删除的，才可以继续。如果是主节点丢了这些键，现在启动会清掉最后一份数据：请按[repair:repair-files]把备份恢复到主节点上，代价是主节点上较新的写入。

start-server--files-have-keys =
    .text = 如果它本来是主节点，从节点也没有接管，文件里必须有它的全部键。没开 AOF 又是宕机的话，键数相等也要停下，因为快照里的值更旧。
    .otherwise = 现在启动会清掉从节点的键。请先按[repair:force-failover]操作；一半或更多的主节点宕机的话，按[repair:takeover]操作；不是集群的话，按[repair:keep-last-copy]操作。

start-server--start =
    .text = 排除导致停止的原因，再用平时的方式启动。目录、nodes.conf 和 appendonly 设置都不要变。

start-server--is-back =
    .text = 它应当是带着键的主节点，或者是链路已连通的从节点。然后重新打开自动重启。
