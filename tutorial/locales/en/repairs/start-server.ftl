### Messages for tutorial/repairs/start-server.toml.

start-server =
    .title = Start a stopped server
    .when = A server has stopped or crashed. If it returns as a master, its replicas copy whatever it has, even nothing. If it returns as a replica, its own data is replaced.
    .placeholders = <server> is the stopped server, <dir> its data folder, <conf> its configuration file, <replica> its replica, <master> the present master of its shard, <copy> a new folder.
    .loss = As a master: writes that did not reach its files. As a replica: whatever only its files hold. Counts do not show which keys or values differ, so keep the copy.

start-server--copy-files =
    .text = Switch off automatic restarts and copy its files. If the whole shard is stopped, begin with the replica.

start-server--master-has-keys =
    .text = If it was a replica, or its replica has taken over (ROLE says master), a running master must have about as many keys as the files, or more.
    .otherwise = Continue only if the missing keys have expired or were deleted on purpose. If the master has lost them, a start would erase the last copy: restore it on the master with [repair:repair-files], at the price of the master's newer writes.

start-server--files-have-keys =
    .text = If it was a master and its replica has not taken over, the files must have all its keys. After a crash without an AOF, stop at equal counts too: the snapshot has older values.
    .otherwise = A start would erase the replica's keys. First follow [repair:force-failover]; if half of the masters or more are gone, [repair:takeover]; outside a cluster, [repair:keep-last-copy].

start-server--start =
    .text = Remove the cause of the stop. Start it in your usual way, with the same folder, nodes.conf and appendonly setting.

start-server--is-back =
    .text = It is a master with its keys, or a replica with a link. Then switch automatic restarts on again.
