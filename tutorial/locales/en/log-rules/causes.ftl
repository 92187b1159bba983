### Why a finding happened. The advice of a cause is shown after the finding's own.

cause-signal =
    .why = { $who } was told to shut down by { $signal } from outside: from systemd, Docker, Kubernetes or an administrator. The log cannot show from which.

cause-shutdown =
    .why = { $who } was told to shut down. A client sent SHUTDOWN, unless a line about a signal was cut out.

cause-crash =
    .why = { $who } crashed, and wrote a bug report.

cause-fatal =
    .why = { $who } ended itself after an error.

cause-port-taken =
    .why = { $who } was stopped, and then failed to start because it could not listen on its port.

cause-files-unreadable =
    .why = { $who } was stopped, and then failed to start because it could not load its data files.

cause-no-start =
    .why = { $who } was stopped, and then failed to start with this error.

cause-nothing-logged =
    .why = If clients have trouble all the same, it is of a kind that servers do not log: a half-moved slot on Redis, a full memory, slow commands, or the client's own setup.
    .advice = Paste the error of the client, or the output of "redis-cli --cluster check".

cause-killed =
    .why = The process of { $who } ended without a shutdown or a crash report: the next thing in its log is a new start. The log cannot show what killed it.

cause-gone =
    .why = The process of { $who } was killed: its connections closed, and its log ends without a shutdown or a crash report. The log cannot show what killed it.

cause-not-listening =
    .why = Connections to { $who } closed and new ones were refused, so nothing was listening there. Only its own log can show why.

cause-silent =
    .why = { $who } did not answer for longer than cluster-node-timeout. These lines do not show why.

cause-cut-off =
    .why = { $who } was running, but cut off from the cluster bus: while the others missed it, it logged that it could not reach a majority.

cause-script =
    .why = A script was running on { $who } for longer than cluster-node-timeout. Meanwhile a server does not answer the other servers.
    .advice = Afterwards, remove what held it up, or raise cluster-node-timeout above the longest pause.

cause-disk =
    .why = { $who } was held up by its disk, of which it complained just before.
    .advice = Afterwards, remove what held it up, or raise cluster-node-timeout above the longest pause.

cause-fork =
    .why = { $who } stalled while it took a snapshot: one had begun, and had not finished, when it fell silent.
    .advice = Afterwards, remove what held it up, or raise cluster-node-timeout above the longest pause.

cause-paused =
    .why = { $who } was paused: the same process wrote nothing while the others got no answer from it, and then resumed. A server that is only cut off would have logged that.
    .advice = Afterwards, remove what held it up, or raise cluster-node-timeout above the longest pause.

cause-empty-master =
    .why = { $who } loaded no data when it started: it has no persistence, or its files were gone. It was back before a failover, and a replica copies whatever its master has.

cause-lost-volume =
    .why = { $who } found neither its data nor its nodes.conf when it started, so its folder was lost. A replica copies whichever server answers at its master's address.

cause-old-snapshot =
    .why = { $who } ended without saving, and loaded an earlier snapshot. It was back before a failover, so any writes after that snapshot are missing.

cause-empty-copy =
    .why = The master restarted without its data, and a replica copies whatever its master has. The master's log would show it.

cause-no-sync =
    .why = It had not completed a sync since it started.

cause-two-clusters =
    .why = Two clusters were merged by a CLUSTER MEET. These servers were created as two clusters: the same first epoch was given out twice. Both claimed the same slots, and the higher epoch won each.

cause-met =
    .why = Two clusters were merged by a CLUSTER MEET. Both claimed the same slots, and the higher epoch won each.

cause-planned =
    .why = Somebody sent CLUSTER FAILOVER to the replica. The master paused its writes for the handover.
    .advice = Nothing, if it was planned: no write is lost this way. Otherwise find the person or the operator program that sent it. If clients still have trouble, paste their error.

cause-forced =
    .why = It was told to take over by force, which does not wait for the master's last writes. Valkey also does that itself when a master shuts down.
    .advice = If that was not planned, find the person or the operator program that sent it. Writes that the replica had not received are lost.

cause-takeover =
    .why = Somebody sent it CLUSTER FAILOVER TAKEOVER, which asks for no votes and does not wait for the master.
    .advice = If that was not planned, find the person or the operator program that sent it. Writes that the old master accepted until it found out are lost.

cause-no-trigger =
    .why = These lines do not show what started the election.
    .advice = Add the earlier lines, and the log of the old master.

cause-last-slot =
    .why = Somebody moved its last slot away. A master without slots becomes a replica of the new owner, unless cluster-allow-replica-migration is no.
    .advice = Nothing, if it was planned: the keys moved with the slots.

cause-last-slot-likely =
    .why = Its last slot was moved: { $new } held no election, and had logged importing a slot. A master without slots becomes a replica of the new owner.
    .advice = Nothing, if a reshard was planned: the keys moved with the slots.

cause-replaced-meanwhile =
    .why = It had just started, and found that its replica had taken over while it was away.
    .advice = Nothing needs repair. Its earlier lines, and the log of { $new }, show why it was away.

cause-replaced-cut-off =
    .why = It was cut off from the other servers, and its replica took over meanwhile: it had stopped serving clients, and found the change when it reached them again.
    .advice = Nothing needs repair. Writes that it accepted while it was cut off are lost.

cause-replaced-paused =
    .why = It was paused, and its replica took over meanwhile: it read that replica's request for votes only just before the result.
    .advice = Afterwards, remove what held it up, or raise cluster-node-timeout above the longest pause.

cause-no-election-held =
    .why = This was no failover: { $new } was a master already. These lines do not show how it got the slots.
    .advice = Run the checks above. Change nothing until you know which it is.

cause-newer-claim =
    .why = { $new } claims the slots with a higher epoch. These lines do not show why.
    .advice = Add the log of { $new }, and run the checks above. Change nothing until you know which it is.

cause-no-nodes-conf =
    .why = It found no nodes.conf when it started, which holds a server's identity: the file or the whole volume was lost.
    .advice = Keep nodes.conf on a volume that survives a restart.

cause-reset-command =
    .why = A client sent it CLUSTER RESET. A master accepts that only when it has no keys, so any that it had were deleted first, on its replicas too.
    .advice = Find the person or the script that sent it. Keys that were deleted need a backup: [repair:repair-files].

cause-own-address =
    .why = After a restart it got the address that its master had before. The master is not at fault, and a failover would not help.

cause-swapped =
    .why = Each has the address that the other had before. On Redis such servers can continue to have no address for each other, and no log line says so.

cause-moved =
    .why = It was restarted with its nodes.conf at another address, as a pod is.

cause-master-moved =
    .why = { $who-as-master } has moved to { $address }. On Redis, gossip corrects the table of nodes, but not always a replica's link.

cause-moved-all =
    .why = They were restarted together at new addresses, so each looked for the others at the old ones in its nodes.conf.

cause-old-addresses =
    .why = They were restarted together at new addresses. Each looks for the others at the old ones in its nodes.conf: replicas cannot connect, although their masters are running.

cause-bus-blocked =
    .why = The cluster bus is blocked: no server was restarted, and no replica reports trouble on the clients' port.

cause-apart =
    .why = These lines do not show why they cannot reach each other.

cause-replica-down =
    .why = { $replica-as-replica } was away too, so the shard had no running server.

cause-no-replica =
    .why = None of these logs is that of a replica of { $who }.

cause-never-synced =
    .why = { $replica-as-replica } has not synced since it started, so its data counts as too old. It has only what it loaded from its own files, which may be nothing.

cause-never-synced-likely =
    .why = { $replica-as-replica } has not synced since it started, and such a replica does not stand for election. It has only what it loaded from its own files, which may be nothing.

cause-too-old =
    .why = { $replica-as-replica } had been without a link for longer than cluster-replica-validity-factor allows. It lacks all writes of that time.

cause-no-election =
    .why = { $replica-as-replica } is set not to take over (cluster-replica-no-failover): it was running and heard of the failure, but began no election.

cause-no-election-behind =
    .why = { $replica-as-replica } heard of the failure, but began no election. These lines do not show why.

cause-votes-refused =
    .why = { $replica-as-replica } asked for votes and did not get a majority. A master that refused says why in this line.

cause-votes-blocked =
    .why = The request for votes of { $replica } does not reach every master: one that is running has logged neither a vote nor a refusal.

cause-no-votes =
    .why = { $replica-as-replica } asked for votes, and did not get them from more than half of the masters that own slots. These lines do not show why.

cause-buffer-limit =
    .why = Each time, the writes that arrived during the sync exceeded client-output-buffer-limit for replicas, and the master closed the link.

cause-repl-timeout =
    .why = A sync takes longer than repl-timeout allows.

cause-snapshot-failed =
    .why = The master cannot make the snapshot that a full sync needs.

cause-backlog =
    .why = After a break of the link it had missed more writes than the master keeps (repl-backlog-size), so a partial resync was not possible.
    .advice = Raise repl-backlog-size to cover the writes of the longest break, and find out why the link breaks.

cause-loop-unexplained =
    .why = These lines do not show why each sync is not enough.

cause-move-unfinished =
    .why = A reshard was interrupted, or is still running.
