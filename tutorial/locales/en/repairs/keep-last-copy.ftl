### Messages for tutorial/repairs/keep-last-copy.toml.

keep-last-copy =
    .title = Keep the last copy
    .when = The master is empty or has old data, and a replica still holds the keys. Do not repair its link or restart either server: the next sync would erase them.
    .placeholders = <replica> holds the keys, <replica-dir> is its data folder, <dir> that of <master>. <copy> and <second-copy> are new folders.
    .loss = Every write that the master has accepted since the link broke. Its snapshot keeps them, for you to merge by hand.

keep-last-copy--still-has-keys =
    .text = The replica must still hold the keys.
    .otherwise = It has copied the empty master already. Restore a backup: [repair:repair-files].

keep-last-copy--save-master =
    .text = If the master is running, stop the application's writes and keep a snapshot of the master too.
    .otherwise = Wait for a save that is running, or free or repair the disk.

keep-last-copy--force =
    .text = If this is a cluster, promote the replica. The old master then follows it.

keep-last-copy--take-over =
    .text = If its CLUSTER NODES marks half of the masters or more as fail or fail?, there is no majority: promote it without a vote. Otherwise skip this step.

keep-last-copy--detach =
    .text = If there is no cluster, detach the replica and point the application at it. With Sentinel, follow [repair:sentinel-failover] instead.

keep-last-copy--is-promoted =
    .text = The replica is the master now. Only then give the old master a link to it: take the steps under “Repair” in [repair:repair-replication], with the roles swapped. If a wrong password had broken the link, correct masterauth on both servers.
