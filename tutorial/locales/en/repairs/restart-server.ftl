### Messages for tutorial/repairs/restart-server.toml.

restart-server =
    .title = Restart a running server
    .when = A running server must be restarted or stopped. A master first hands over to its replica.
    .placeholders = <server> is the server to restart, <conf> its configuration file, <replica> its replica.
    .loss = No keys. Settings made with CONFIG SET are lost unless they are in the file too. Do not switch appendonly on in the file alone: the server would start empty.

restart-server--replica-is-synced =
    .text = If it is a master with a replica, the replica must have finished its sync.
    .otherwise = Wait while a sync is running. If the link stays down, follow [repair:repair-replication].

restart-server--hand-over =
    .text = If it is such a master in a cluster, hand over. With Sentinel, follow [repair:sentinel-failover] instead.

restart-server--is-replica =
    .text = If it has handed over, or was a replica anyway, it must be a replica with a link now. OK from a failover does not prove that.
    .otherwise = If it is still a master after ten seconds, the failover has timed out: start again at step 1. If the link stays down, follow [repair:repair-replication].

restart-server--shut-down =
    .text = Stop it with a snapshot. A replica that cannot save may use NOSAVE; a master must not.
    .otherwise = It could not save and is still running. Do not kill it: free or repair the disk, then try again.

restart-server--start =
    .text = Start it in your usual way, with the same folder and nodes.conf.

restart-server--is-back =
    .text = It is a replica with a link, or a master with its keys. Only then restart the next server.
