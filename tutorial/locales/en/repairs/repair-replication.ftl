### Messages for tutorial/repairs/repair-replication.toml.

repair-replication =
    .title = Repair a replication link
    .when = A replica's link is down, or the replica is to follow another master. As soon as the link works, the master's data replaces the replica's.
    .placeholders = <master> is the master that should have the replica's keys (to move a spare replica: its present master in the checks, the new one in the repair), <replica-dir> the data folder of <replica>, <copy> a new folder.
    .loss = Whatever only the replica holds. The snapshot keeps it.

repair-replication--compare =
    .text = Before you change anything, compare both sides. A few more keys on the replica are normal if keys expire.
    .otherwise = The replica may hold the last copy: follow [repair:keep-last-copy]. If the master is not running, follow [repair:start-server].

repair-replication--sample =
    .text = If the replica has keys, look for a few of them on the master. A master that restarted empty may have filled up with new keys.
    .otherwise = Unless the application has deleted these keys, follow [repair:keep-last-copy].

repair-replication--password =
    .text = If the password is rejected, set the master's ("" if it has none).

repair-replication--cluster-address =
    .text = If a replica in a cluster dials the wrong address, or is to move to another shard, name its master.

repair-replication--address =
    .text = If that happens outside a cluster, give it the address.

repair-replication--buffer =
    .text = If the master drops the replica during each sync, raise the limit as far as its memory allows.

repair-replication--link-is-up =
    .text = Remove any other cause (firewall, TLS, disk) now. When the link is up, write the changed settings into the configuration file too.
