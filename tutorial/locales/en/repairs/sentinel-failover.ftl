### Messages for tutorial/repairs/sentinel-failover.toml.

sentinel-failover =
    .title = Change the master under Sentinel
    .when = The sentinels do not fail over, name the wrong master or list servers that are gone, or you want another master. Never begin with SENTINEL RESET: it forgets the replicas.
    .placeholders = <best> is the server that should be master, <server> each other running data server, <dir> its folder, <copy> a new folder, <sentinel> a sentinel, <name> and <quorum> as in sentinel.conf.
    .loss = Writes that the new master has not received, including all that the old master accepts during the change. A stopped master loses its data when it returns: see [repair:start-server].

sentinel-failover--best-has-keys =
    .text = Stop the application's writes. The future master must hold keys.
    .otherwise = Choose another server. If only a stopped master has the keys, follow [repair:start-server].

sentinel-failover--compare =
    .text = No other server may have more.
    .otherwise = Choose that server instead.

sentinel-failover--save =
    .text = If a server is not in sync with <best>, keep a snapshot of it: its data is about to be replaced.
    .otherwise = Wait for a save that is running, or free or repair the disk.

sentinel-failover--failover =
    .text = If <best> is a replica and every replica has all the keys, ask one sentinel; it chooses among them. It answers INPROG during an attempt of its own.
    .otherwise = On NOGOODSLAVE, take the next three steps.

sentinel-failover--remove =
    .text = If the sentinels cannot or must not choose, note their settings for this master and remove it on each.

sentinel-failover--point =
    .text = If you removed it, set the roles by hand.

sentinel-failover--monitor =
    .text = If you removed it, add it again on each sentinel. Restore auth-pass and the other settings with SENTINEL SET.

sentinel-failover--has-master =
    .text = Each sentinel names a master that answers, and no failover is running.

sentinel-failover--reset =
    .text = If they still list servers or sentinels that are gone, reset them now, one at a time and 30 seconds apart.

sentinel-failover--has-quorum =
    .text = They can agree on the next failover.
