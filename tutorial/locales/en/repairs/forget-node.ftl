### Messages for tutorial/repairs/forget-node.toml.

forget-node =
    .title = Remove an old node ID
    .when = CLUSTER NODES lists a node ID that will never return: its server is gone for good, or has a new ID.
    .placeholders = <old-id> is that ID, <other> a healthy master, <server> each remaining server, replicas included.
    .loss = No keys. Keep the old server's files until the cluster is healthy, and do not start it with its old nodes.conf.

forget-node--owns-no-slots =
    .otherwise = Forgetting it would leave these slots without an owner, and its replica could not be elected. First follow [repair:force-failover], or [repair:meet-nodes] if it has only moved. Without a replica, see [repair:cover-slots].

forget-node--has-no-replica =
    .text = No running replica may still follow it.
    .otherwise = Give that replica another master first: [repair:repair-replication].

forget-node--forget =
    .text = Send this to every server within 60 seconds, or gossip brings the ID back. “Unknown node” is fine: since Redis 7.2, servers pass it on.

forget-node--is-forgotten =
    .text = No server lists it.
