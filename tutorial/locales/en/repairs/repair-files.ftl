### Messages for tutorial/repairs/repair-files.toml.

repair-files =
    .title = Repair or restore a server's files
    .when = A server does not start because its AOF, snapshot or nodes.conf is damaged, or a backup must be restored.
    .placeholders = <server> is that server, <dir> its data folder, <conf> its configuration file, <old-id> its node ID, <replica> its replica, <other> another member, <backup> a dump.rdb or an appendonlydir, <copy> a new folder.
    .loss = With a cut AOF, every write after the damage. With a backup, every write since it was made. The replicas lose the same.

repair-files--replica-has-nothing =
    .text = If it is a master with damaged files, see whether a replica has the keys. That is the better copy.
    .otherwise = Unless it has taken over, follow [repair:force-failover] (outside a cluster: [repair:keep-last-copy]). Then continue here: the server is a replica now.

repair-files--stop =
    .text = If you restore a backup, stop the master's replicas (and sentinels), then the master. Otherwise a replica takes over and the backup is erased.

repair-files--copy-files =
    .text = Switch off automatic restarts and copy the files.

repair-files--remove =
    .text = If it is a replica of a master that has the keys, or you restore a backup, remove the data files. Keep nodes.conf.

repair-files--restore =
    .text = If you restore a backup, put it in place. A damaged snapshot cannot be repaired.

repair-files--cut-aof =
    .text = If a damaged AOF is the only copy, cut it at the damage. <file> is the .incr.aof that the log names, never the .base.rdb; on Valkey 9.1 the manifest does not work. The tool says how much goes, and asks.

repair-files--nodes-conf =
    .text = If nodes.conf is damaged or lost, rebuild it from another member's view. The server keeps its ID and slots.

repair-files--start =
    .text = Start it. <aof> is its usual appendonly setting, but no after restoring a dump.rdb, which would be ignored.

repair-files--has-keys =
    .text = It has its keys. Only then start its replicas.

repair-files--aof-on =
    .text = If you switched the AOF off for this start, switch it on while the server is running.
