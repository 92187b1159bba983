### Messages for tutorial/logs/rules/slots.toml.

slots-lost =
    .what = While slots were being handed over, { $writer } may have lost writes that it had confirmed.

slots-lost--late =
    .why = It had allowed the target to take the slots, and its pause ended before the target announced that; if the target took them after all, later writes to them on this server are gone.
    .advice = Look in CLUSTER SLOTS who owns the slots; if it is the target, repeat the writes of those seconds, and find out what delayed it or the bus.

slots-doubt =
    .what = { $writer } accepts no writes for the slots that it is handing over.

slots-doubt--no-news =
    .why = It has allowed the target to take them and has heard nothing since; Slotscope's server waits, where Valkey 9.1 and Redis 8.8 continue and may lose writes.
    .advice = Repair the link to the target, or bring it back with [repair:start-server]; the wait also ends some time after the cluster has declared the target down.

slots-cancelled =
    .what = A move of slots on { $writer } was cancelled.

slots-cancelled--redis-source =
    .why = Somebody sent CLUSTER MIGRATION CANCEL to the source; in Redis 8.8 the destination then starts again, and the slots move after all.
    .advice = To end the move, send the same command to the destination; CLUSTER MIGRATION STATUS ALL shows the tasks.

slots-cancelled--asked =
    .why = Somebody asked for it (CLUSTER CANCELSLOTMIGRATIONS in Valkey, CLUSTER MIGRATION CANCEL in Redis); the other side only sees the connection end, and calls its job failed.
    .advice = Nothing is lost: the slots and their keys stay with the source; start the move again if you still want it.

slots =
    .what = A move of slots failed on { $writer }.

slots--permission =
    .why = The user that the servers use with each other is not allowed to run { $error-command }.
    .advice = Give that user (masteruser) the commands and keys that the move replays, with ACL SETUSER on every server, then start the move again.

slots--handshake =
    .why = The target does not let the source's user run CLUSTER SYNCSLOTS.
    .advice = On the target, give that user (masteruser) +cluster|syncslots and the write commands with ACL SETUSER, then start the move again.

slots--password =
    .why = The target wants a password; in Valkey 9 the source logs in there with its masterauth (primaryauth), which is missing or wrong.
    .advice = Set masterauth on every server, masters included, then start the move again. On a replica whose link is down, compare DBSIZE first: [repair:repair-replication].

slots--memory =
    .why = The target reached its maxmemory while it received the keys; the source keeps the slots.
    .advice = Raise maxmemory on the target, or move fewer slots there.

slots--flushed =
    .why = Somebody sent FLUSHALL or FLUSHDB meanwhile, which ends the job.
    .advice = Find out who deleted the keys; in Valkey 9 start the move again, while in Redis 8.8 the destination tries again if it was the source that was flushed.

slots--roles =
    .why = A role or the owner of the slots changed meanwhile ({ $error-why }).
    .advice = Look in CLUSTER NODES who owns the slots now, and start the move again between the present masters, unless it has resumed.

slots--handover =
    .why = The keys were copied, but the handover did not happen ({ $error-why }): the target was stopped, stalled or cut off at that moment.
    .advice = Check with CLUSTER SLOTS that the source still owns the slots, and start the move again when the target answers.

slots--unreachable =
    .why = It cannot connect to the other master, on the port that clients use; the source keeps the slots.
    .advice = Open that server's port to the other masters, or bring it back with [repair:start-server]. Then start the move again in Valkey 9, while in Redis 8.8 the destination keeps trying.

slots--silent =
    .why = The other side did not answer or catch up in time ({ $error-why }): it was stalled, cut off, or slower than the writes.
    .advice = Check with CLUSTER SLOTS who owns the slots, read the other side's log and SLOWLOG, and move fewer slots at once or raise repl-timeout.

slots--connection =
    .why = The connection to the other master ended: that server stopped, or its job was cancelled or failed, and only its log says which.
    .advice = Ask it with CLUSTER GETSLOTMIGRATIONS (Valkey 9) or CLUSTER MIGRATION STATUS ALL (Redis 8.4 and later); until the handover, the source keeps the slots and all keys.

slots--said =
    .why = The server says: { $why }.
    .advice = Read the other side's log from the same second, remove the cause, and start the move again.

slots-broken =
    .what = A move of slots ended early on { $writer }.

slots-broken--not-shown =
    .why = The line in which the job gives its reason is not among these.
    .advice = Ask both masters with CLUSTER GETSLOTMIGRATIONS (Valkey 9) or CLUSTER MIGRATION STATUS ALL (Redis 8.4 and later).

owners-unreachable =
    .what = The check could not ask all servers, so it did not count the slots of those that it missed.

owners-unreachable--not-reached =
    .why = redis-cli could not connect to { $error-addr } ({ $error-why }). "Not covered" does not prove that any slot has lost its owner.
    .advice = Do not let redis-cli repair this: it would give the slots new, empty owners. If those servers are stopped, follow [repair:start-server]; if they have new addresses, follow [repair:meet-nodes].

owners =
    .what = The slots of the cluster are not in order.

owners--foreign-file =
    .why = The server has loaded keys of slots that it does not own, as happens with a data file from another server or after an interrupted reshard; clients do not reach those keys.
    .advice = Keep a copy of the file, then move the keys to their owner with [repair:close-slot].

owners--open =
    .why = A server has a slot marked as moving, or keys of a slot that it does not own, as an interrupted reshard leaves them.
    .advice = Follow [repair:close-slot]. On Redis 8.8, redis-cli's own repair can print OK and leave keys where no client reaches them.

owners--uncovered =
    .why = Some slots have no master: it is gone without a replica, has lost its nodes.conf, or the cluster was never completed.
    .advice = Check in CLUSTER NODES whether the slots still have a master. If they do, bring it back with [repair:start-server]; only if they have none, follow [repair:cover-slots].

owners--disagree =
    .why = The servers name different owners; that is normal for some seconds after a change, and otherwise means that some cannot reach each other over the bus.
    .advice = Compare CLUSTER NODES on all servers, and open the bus ports (port + 10000) between them.

slots-moved =
    .what = Slots have moved to another master.

slots-moved--whole =
    .why = A job copied them as a whole, and the source paused its writes for a moment to hand them over (Redis 8.4 and Valkey 9.0 and later).
    .advice = Nothing: clients get MOVED and follow it, and the source deletes its copy of the keys.

slots-moved--seen =
    .why = A master claimed them with a higher epoch, as it does at the end of a reshard.
    .advice = Nothing, if it was planned; "redis-cli --cluster check" shows whether all servers agree.
