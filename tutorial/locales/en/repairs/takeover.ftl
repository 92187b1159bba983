### Messages for tutorial/repairs/takeover.toml.

takeover =
    .title = Take over without a majority
    .when = Half of the masters or more are gone, so no replica can win an election. They cannot be started, or their files have less than their replicas.
    .placeholders = <master> is a missing master, <dir> its data folder, <replica> its replica with the highest offset, <other> any running server, <copy> a new folder.
    .loss = Every write that the replica has not received. If the master was only cut off, also everything that it accepts until the network heals.

takeover--master-is-stopped =
    .text = The master must be stopped, not just cut off or moved. Ask on its own machine, at the address that it has now.
    .otherwise = It is running. Repair the network or open the bus port. If addresses have changed, follow [repair:meet-nodes].

takeover--take-over =
    .text = Promote this one replica, without a vote.

takeover--cluster-is-ok =
    .text = Once the masters are a majority again, the other replicas are elected, unless they have waited for more than ten node timeouts: for those, follow [repair:force-failover]. Until there is a majority, repeat these steps for the next shard. Bring old masters back with [repair:start-server].
    .otherwise = For a replica that is not elected within a minute, follow [repair:force-failover].
