### Messages for tutorial/logs/rules/cluster.toml.

loopback =
    .what = { $writer } has recorded 127.0.0.1 as the address of a server, in a cluster that also uses addresses of the network.

loopback--source =
    .why = Servers learn addresses from their connections, so a bind that begins with 127.0.0.1, or a proxy such as a sidecar, makes them look for each other on their own machine.
    .advice = Put the network address first in bind or set cluster-announce-ip on every server, then follow [repair:meet-nodes].

failover-manual-timeout =
    .what = A manual failover (CLUSTER FAILOVER) was cancelled after five seconds, and the roles stayed as they were.

failover-manual-timeout--refused =
    .why = { $vote-writer } did not vote for the replica, and says why in this line.
    .advice = Wait until CLUSTER NODES on every master shows the replica under its master, then try again.

failover-manual-timeout--votes =
    .why = The replica asked for votes, but did not get them from more than half of the masters in time.
    .advice = Check with CLUSTER NODES that the masters are up and all know this replica, then try again.

failover-manual-timeout--no-election =
    .why = The replica had caught up with its master, so lag was not the reason; but no election was won in time.
    .advice = Look for "Failover auth denied" in the masters' logs, and check that more than half of them are up and know this replica.

failover-manual-timeout--behind =
    .why = The master paused its writes, but the replica did not reach the master's offset in time.
    .advice = Try again when INFO replication shows the link up and little lag.

failover-manual-timeout--no-answer =
    .why = The replica logged no answer from its master, which has to take part.
    .advice = Check that the master is running and that its bus port is reachable. Only if it is gone, follow [repair:force-failover].

failover-manual-timeout--again =
    .why = Each time, the master paused its writes and the replica did not take over; several failures in a row are no chance, and older versions always fail while the master's offset is 0.
    .advice = Read the replica's log, which says whether it waits for the offset or for votes; on a master that was never written to, write one key first.

failover-manual-timeout--not-shown =
    .why = These lines do not show which step was too slow.
    .advice = Add the logs of the replica and of the masters, and check the replica's lag before you try again.

failover-no-votes =
    .what = { $writer } asked for votes to replace its master, and has not got enough.

failover-no-votes--master-up =
    .why = { $vote-writer } does not consider that master down, so it does not vote.
    .advice = Compare CLUSTER NODES on the masters and repair the replica's network. That master may still be accepting writes, and a forced failover would lose all that the replica lacks: read [repair:force-failover] first.

failover-no-votes--stale-claim =
    .why = { $vote-writer } knows a newer owner of slot { $vote-slot } (epoch { $vote-owner }, not { $vote-asked }), so it does not vote.
    .advice = Compare CLUSTER NODES on the replica and on that master. If the slots have a working owner, nothing needs to take over; only if they have none and the replica's view stays old, follow [repair:takeover].

failover-no-votes--split =
    .why = Another election was going on at the same time, and a master has only one vote in each.
    .advice = Wait: the replica tries again after four times cluster-node-timeout. Forcing a failover does not shorten that wait.

failover-no-votes--voted-elsewhere =
    .why = Masters had already voted for another replica in the same election, and a master has only one vote in each.
    .advice = Wait: the replica asks again in a new election; add the later lines to see whether it wins.

failover-no-votes--overtaken =
    .why = While it was asking, another server announced an epoch at least as high, so it gave that election up.
    .advice = Wait: the replica asks again in a new election; add the later lines to see whether it wins.

failover-no-votes--counted =
    .why = Its count stood at { $count-have } of the { $count-needed } votes that it needs: only masters that own slots vote, and the failed one still counts in the total.
    .advice = Check with CLUSTER NODES that more than half of the masters with slots are running and know this replica. Bring the missing ones back with [repair:start-server]; only if they are gone for good, follow [repair:takeover].

failover-no-votes--voters =
    .why = It needs more than half of the masters that own slots, counting the failed one; replicas and masters without slots do not vote, and these lines do not show which votes are missing.
    .advice = Check with CLUSTER NODES that more than half of the masters with slots are running and know this replica. Bring the missing ones back with [repair:start-server]; only if they are gone for good, follow [repair:takeover].

failover-asked =
    .what = { $writer } has begun to take over from its master; the lines end before the result.

failover-asked--twice =
    .why = Two CLUSTER FAILOVER commands came within seconds, and the second starts the attempt again; an operator and a shutdown hook can collide like this.
    .advice = Find both clients by their addresses in these lines, let only one of them send it, and check the result with ROLE.

failover-asked--manual =
    .why = Somebody asked for the change with CLUSTER FAILOVER, so this does not mean that the master is down.
    .advice = Check with ROLE that it has become the master; if not, the next five seconds of its log say why.

failover-refused =
    .what = { $writer } did not vote for { $who }, which wanted to replace its master.

failover-refused--master-up =
    .why = From here that master does not count as down.
    .advice = If this master is itself the one to be replaced, it was silent for a while: look for slow commands or network trouble; otherwise compare CLUSTER NODES on the masters.

failover-refused--stale-claim =
    .why = The replica's view is old: it claims slot { $slot } with epoch { $asked }, and this master knows epoch { $owner }.
    .advice = Compare CLUSTER NODES on the replica and on that master. If the slots have a working owner, nothing needs to take over; only if they have none and the replica's view stays old, follow [repair:takeover].

failover-refused--split =
    .why = Several elections were going on at once, and a master has only one vote in each.
    .advice = The replica tries again by itself; if many servers failed at once, look for a network problem or a cluster-node-timeout that is too short.

failover-refused--unknown-role =
    .why = This master does not know it as a replica of that master.
    .advice = Wait until CLUSTER NODES on every master shows the replica under its master, then try again.

failover-refused--said =
    .why = It gives its reason at the end of that line.
    .advice = The replica tries again by itself; its log says whether the other masters voted.

serving-down =
    .what = { $writer } stopped serving clients (CLUSTERDOWN).

serving-down--minority =
    .why = It reaches at most half of the masters.
    .advice = Repair the network, including the bus port (port + 10000), or bring the missing masters back with [repair:start-server]. Without a majority no replica can take over.

serving-down--electing =
    .why = A master is down, and the election of its successor has begun but does not end within these lines.
    .advice = Check CLUSTER INFO now; if the state is still fail, add the later lines of the replica's log.

serving-down--restarted =
    .why = It has just restarted and cannot reach its master at the address in its nodes.conf; when all servers get new addresses at once, none finds the others.
    .advice = Compare CLUSTER NODES with the present addresses. If they differ, follow [repair:meet-nodes]; fixed addresses prevent it.

serving-down--master-unreachable =
    .why = It cannot reach its own master, and shows no election; one can only begin when more than half of the masters agree that a master is down.
    .advice = Check with CLUSTER NODES that more than half of the masters are running at the addresses shown. If the addresses have changed, follow [repair:meet-nodes].

serving-down--rejected =
    .why = The log does not say which slot or master is missing, but it shows that this replica is locked out by its master ({ $error-why }), and a replica without data does not take over.
    .advice = Look for failed masters with CLUSTER NODES. Compare DBSIZE on the replica and its master before you correct masterauth: [repair:repair-replication].

serving-down--uncovered =
    .why = At least one slot has no working master.
    .advice = Run "redis-cli --cluster check" to see which slots. If they have a master, bring it back with [repair:start-server]; if they have none, follow [repair:cover-slots].

serving-down--not-shown =
    .why = A slot has no working master, or this server reaches at most half of the masters; these lines do not show which.
    .advice = Paste the output of CLUSTER NODES from this server, or add the logs of the other servers. Change nothing until you know which it is.

failover-orphan =
    .what = { $writer } left its master and now follows { $who }.

failover-orphan--orphaned =
    .why = That master had no working replica left, and the cluster moves a spare replica to such a master by itself (replica migration).
    .advice = Find out why its replica was down; to keep replicas where they are, set cluster-allow-replica-migration no (Redis 6.2 and later) or a high cluster-migration-barrier.

failover-voted =
    .what = { $writer } agreed that the replica { $who } replaces its master.

failover-voted--not-shown =
    .why = These lines do not show whether that master failed or somebody asked for the change.
    .advice = Read the log of { $who }: it says what started the election.

failover-begun =
    .what = { $writer } has begun an election to replace its master; the lines end before the result.

failover-begun--not-shown =
    .why = These lines do not show whether the master failed or somebody asked for the change.
    .advice = Add the lines before and after, and check with ROLE whether it has become the master.

failover-suspected =
    .what = { $who } is suspected of being down, but these lines do not show it declared down.

failover-suspected--no-majority =
    .why = At least one server got no answer from it within cluster-node-timeout; a failover needs more than half of the masters that own slots to agree.
    .advice = Look at CLUSTER NODES on each master: "fail?" on a few means a broken link, and if half of the masters are gone, they have to come back first.
