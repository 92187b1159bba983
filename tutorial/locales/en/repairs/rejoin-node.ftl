### Messages for tutorial/repairs/rejoin-node.toml.

rejoin-node =
    .title = Add a server again as a new node
    .when = A server has come back with a new node ID, or must be reset. It is emptied and joins as a replica.
    .placeholders = <server> is that server, <dir> its data folder, <old-id> the ID under which the cluster knows it, <master> the master that has its keys now, <other> any member, <copy> a new folder.
    .loss = All keys on this server. The snapshot keeps them.

rejoin-node--owns-no-slots =
    .otherwise = Emptying the server would empty its replica too. First follow [repair:force-failover]; a working master hands over as in [repair:restart-server]. Without a replica, rebuild its nodes.conf: [repair:repair-files].

rejoin-node--compare =
    .text = The server must not hold the only copy of any keys.
    .otherwise = Continue only if its extra keys are outdated. If the master has lost them, take the snapshot of the next step and restore it on the master with [repair:repair-files], at the price of the master's newer writes.

rejoin-node--save =
    .text = Keep a snapshot.
    .otherwise = Wait for a save that is running, or free or repair the disk.

rejoin-node--reset =
    .text = Empty and reset it. Check the address twice. A replica rejects the first command, which does no harm.

rejoin-node--meet =
    .text = Introduce it. If the master has set cluster-port, add that port as a third argument.

rejoin-node--replicate =
    .text = Make it a replica. This is rejected until it knows the master.

rejoin-node--link-is-up =
    .text = It has its link. Then remove the old ID: [repair:forget-node].
