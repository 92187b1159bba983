### Causes that fit the same lines. Each check changes nothing, and distinguishes its cause from the others.

candidate-out-of-memory =
    .why = The kernel killed it for lack of memory.
    .check = "dmesg -T | grep -i kill" names it; "kubectl describe pod" says OOMKilled.

candidate-sigkill =
    .why = An operator, a probe or a service manager killed it.
    .check = "journalctl -u" with its unit, or "kubectl get events", has an entry at that time.

candidate-reboot =
    .why = Its machine went down.
    .check = "uptime" there shows less time than has passed since.

candidate-stopped =
    .why = It was shut down, crashed or was killed.
    .check = It does not answer PING, or uptime_in_seconds in its INFO server is small. Its log says which.

candidate-paused =
    .why = It was blocked by a slow command, or frozen.
    .check = SLOWLOG GET on it has a command from that time, or its log has a gap.

candidate-network =
    .why = The network between the servers was down.
    .check = From another server's machine, "redis-cli -h HOST -p PORT ping" gets no answer, although the server is running.

candidate-bus-blocked =
    .why = A firewall blocks the bus port (port + 10000).
    .check = From another server's machine, PING works, but "nc -z HOST BUS-PORT" fails.

candidate-slow-command =
    .why = One command took that long.
    .check = SLOWLOG GET on it shows the command.

candidate-frozen =
    .why = The process or its virtual machine was frozen, or swapping.
    .check = SLOWLOG GET shows nothing that long; the host's events or "vmstat" show the pause.

candidate-slow-fork =
    .why = Starting a snapshot took that long.
    .check = latest_fork_usec in INFO stats is near cluster-node-timeout.

candidate-asked =
    .why = Somebody asked for the failover.
    .check = The replica's earlier lines have "failover user request accepted".

candidate-master-empty =
    .why = The master restarted empty.
    .check = uptime_in_seconds in its INFO server goes back to that moment.

candidate-flushed =
    .why = The keys were deleted or had expired, or there were none.
    .check = The master has been running for longer; INFO commandstats there counts flushall or flushdb.

candidate-failed-over =
    .why = Its replica took over.
    .check = The new master's log has "Failover election won" or "Taking over" at that time.

candidate-last-slot =
    .why = Its last slot was moved in a reshard.
    .check = INFO commandstats on the new master counts restore-asking, and the keys are there.

candidate-merged =
    .why = Two clusters were merged by a CLUSTER MEET, which erases the keys of the masters that lose.
    .check = CLUSTER NODES lists servers that do not belong to this cluster.

candidate-addresses-changed =
    .why = Servers have new addresses.
    .check = The addresses in CLUSTER NODES differ from the present ones ("kubectl get pods -o wide", "hostname -I").

candidate-addresses-swapped =
    .why = Servers have swapped their addresses.
    .check = CLUSTER MYID at that address gives an ID that CLUSTER NODES lists elsewhere.

candidate-new-id =
    .why = A server has lost its nodes.conf.
    .check = CLUSTER NODES on that server lists only itself.

candidate-masters-stopped =
    .why = The servers are not running.
    .check = On their own machines they do not answer PING.

candidate-tool-cannot-reach =
    .why = Only the machine that ran the check cannot reach them.
    .check = CLUSTER INFO on any server says cluster_state:ok.

candidate-master-failed =
    .why = A master is down, and no replica has taken over.
    .check = CLUSTER NODES shows a master with slots and the flag fail.

candidate-cut-off =
    .why = This server reaches at most half of the masters.
    .check = CLUSTER NODES shows fail? on half of the masters or more.

candidate-slots-unassigned =
    .why = Some slots have no owner.
    .check = cluster_slots_assigned in CLUSTER INFO is below 16384.

candidate-has-no-replica =
    .why = It has no running replica.
    .check = CLUSTER NODES lists none for it, or only ones with the flag fail.

candidate-data-too-old =
    .why = The replica's data counts as too old.
    .check = In its INFO replication, master_link_down_since_seconds is -1, or reaches back to long before the failure.

candidate-failover-disabled =
    .why = The replica is set not to take over.
    .check = CLUSTER NODES shows the flag nofailover on it.

candidate-voters-down =
    .why = Too many masters are down.
    .check = CLUSTER NODES shows fail or fail? on half of the masters with slots, or more.

candidate-votes-blocked =
    .why = A master's bus port (port + 10000) is closed to incoming connections.
    .check = From the replica's machine, "nc -z HOST BUS-PORT" fails for that master.

candidate-too-few-masters =
    .why = The cluster has fewer than three masters with slots.
    .check = cluster_size in CLUSTER INFO is 1 or 2.

candidate-buffer-limit =
    .why = The master closes the link at client-output-buffer-limit.
    .check = The master's log has "output buffer limits" at that time.

candidate-repl-timeout =
    .why = One side waits longer than repl-timeout.
    .check = One of the two logs has "timedout replica" or "Timeout" at that time.

candidate-snapshot-failed =
    .why = The master cannot make its snapshot.
    .check = rdb_last_bgsave_status in its INFO persistence is err, or its log has a failed save.

candidate-other-side-stopped =
    .why = The other server was stopped or restarted.
    .check = It does not answer PING, or uptime_in_seconds in its INFO server is small.
