### The summary of a log.

## The status line, and its reasons

status-line = { $state } at the end of these lines: { $reason }
status-line-at = { $state } at the end of these lines ({ $at }): { $reason }
status-not-serving = servers are rejecting commands (CLUSTERDOWN).
status-one-not-serving = one server is rejecting commands (CLUSTERDOWN), and the others do not log the same. Paste CLUSTER NODES from it and from another one.
status-no-master = some slots have no working master.
status-server-missing = all slots are served, but a server is missing from the cluster.
status-no-link = a replica has no link to its master, or is still syncing.
status-cannot-save = a server cannot save its data.
status-up = the cluster is serving all slots.
status-up-here = the cluster is serving all slots, as far as this log shows.
status-stopped = this server is not running. For the rest of the cluster, paste CLUSTER NODES from another server.
status-unknown = they do not show the state. For that, paste CLUSTER NODES or INFO replication.
status-sentinel-master = the master does not answer the sentinels.
status-not-running = a server is not running.
status-running = every server in these lines has started, and none has logged a shutdown.
status-no-writes = a master cannot save its data, and by default then rejects writes (MISCONF).

## Outages

outage-over = Writes to some or all slots failed for { $duration }, from { $from } to { $to }.
outage-at-least = Writes to some or all slots failed for at least { $duration }, from { $from } to { $to }.
outage-open = Writes to some or all slots have been failing since { $from }, which is { $duration } at the last line.
outage-begun = Writes to some or all slots have been failing since { $from }. The lines end there.
outage-earlier = Add the time that it took to notice the failure, which is not logged: cluster-node-timeout, or down-after-milliseconds with Sentinel.
outage-others = These lines show { $n } outages in all.

## Timeline entries

entry-repeated = { $text } (repeated until { $until })
entry-start = started
entry-start-new = started without nodes.conf, as a new node
entry-start-empty = started and loaded no data
entry-start-snapshot = started and loaded a snapshot
entry-start-aof = started and loaded the append only file
entry-no-start = failed to start
entry-shutdown = shut down
entry-crash = crashed
entry-killed = had stopped before this, without a clean shutdown
entry-failed = marked { $who } as down (FAIL)
entry-cleared = reached { $who } again
entry-address = found { $who } at a new address, { $addr }
entry-follows = began to follow { $who }
entry-last-slot = gave its last slot to { $who }
entry-told-master = was made a master
entry-told-replica = was made a replica of { $addr }
entry-switched = switched to the master at { $to }:{ $at }
entry-sdown = got no answer from the master
entry-down = stopped serving clients
entry-up = served clients again
entry-partial-sync = caught up by a partial resync
entry-full-sync = completed a full sync
entry-sent = sent a replica all its data
entry-sync-broke = did not complete a full sync
entry-no-link = failed to connect to the master
entry-manual = took over, as it was told to
entry-elected = won an election and took over
entry-not-elected = failed to take over
entry-not-saved = failed to save
entry-moved = completed a slot move
entry-not-moved = did not complete a slot move

## Servers without a name

unnamed-server = the server
unnamed-master = the master
unnamed-replica = the replica
unnamed-sentinel = the sentinel
unnamed-successor = one of its replicas
unnamed-numbered = Server { $n }

## Additions to an answer

answer-ended = { $what } (Later lines show that this ended.)
answer-if-again = Nothing now. If it happens again: { $advice }
answer-unknown-error = But look at this line, which Slotscope does not recognise and which seems to report a failure.
answer-system-error = The line quotes an operating system error.

## Answers when no rule matches. A known error has its own explanation, so fallback-other has no .what.

fallback-other =
    .why = The log shows no cause beyond what this line says.
    .advice = Read the errors below, and add the logs of the other servers from the same minutes.

fallback-unknown =
    .what = These lines come from a server, but Slotscope does not recognise any of them.
    .why = They may come from a module, or from a version that words them differently.
    .advice = Add the lines before and after them.

fallback-alarming =
    .what = This line seems to report a failure, but Slotscope does not recognise it.
    .why = The recognised lines show no cause.
    .advice = Search for its words together with the server's version, and add the lines before and after it.

fallback-routine =
    .what = The recognised lines show no failure.
    .why = They are steps of normal work, or advice about settings.
    .advice = If something went wrong, look at any unknown lines below, and add the logs of the other servers from that time.
