### Messages for tutorial/repairs/force-failover.toml.

force-failover =
    .title = Force a failover
    .when = A master is gone or has no address, and its replica does not take over. More than half of the masters are running.
    .placeholders = <master-id> is the node ID of the missing master, <dir> its data folder, <replica> its replica with the highest offset, <other> a healthy master, <copy> a new folder.
    .loss = Every write that the replica has not received, even if the master confirmed it. If the link was down for an hour, that is an hour of writes.

force-failover--master-is-gone =
    .text = A majority of the masters must have lost the master too. That takes one node timeout. The flag fail? is not enough.
    .otherwise = If the flag stays at fail?, there is no majority: follow [repair:takeover]. Without a flag it is alive and may be accepting writes that the replica lacks. Follow [repair:repair-replication]. If it runs at a new address, follow [repair:meet-nodes], whatever the flags say.

force-failover--force =
    .text = Promote the replica.

force-failover--is-promoted =
    .otherwise = Just after a lost election, wait four node timeouts and send it again. If no majority of masters is left, follow [repair:takeover].

force-failover--cluster-is-ok =
    .text = The cluster serves all slots. Then bring the old master back with [repair:start-server], or, if it has a new node ID, [repair:rejoin-node].
