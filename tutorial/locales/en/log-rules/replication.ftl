### Messages for tutorial/logs/rules/replication.toml.

copy-buffer =
    .what = A replica was cut off by the server that feeds it, so it has to connect again and may need all data again.

copy-buffer--limit =
    .why = More writes were waiting for that replica than client-output-buffer-limit allows: they came faster than it took them.
    .advice = First compare DBSIZE on both servers, as in [repair:repair-replication]. Then raise the limit on the master, for example CONFIG SET client-output-buffer-limit "replica 2gb 1gb 120" ("slave" before Redis 5.0) if memory allows, and raise repl-backlog-size too.

copy-password =
    .what = { $writer } gets no data, because its master rejects it.

copy-password--protected-mode =
    .why = The master is in protected mode and accepts only connections from its own machine.
    .advice = First compare DBSIZE on both servers, as in [repair:repair-replication]. Then set requirepass on the master and masterauth on the replica, and check the master's bind.

copy-password--needless =
    .why = The replica sends a password, and the master has none.
    .advice = First compare DBSIZE on both servers, as in [repair:repair-replication]. Then remove masterauth from the replica, or set the same password with requirepass on the master.

copy-password--wrong =
    .why = The replica's password or user name is not the one that the master expects.
    .advice = First compare DBSIZE on both servers, as in [repair:repair-replication]. Then make masterauth (and masteruser) on the replica match requirepass or the ACL on the master.

copy-password--before-auth =
    .why = Its first PING is sent before its password, so it is the master's default user that may not run PING; newer versions continue anyway.
    .advice = First compare DBSIZE on both servers, as in [repair:repair-replication]. Then upgrade the replica, or give the default user +ping on the master; the replica's own user needs +psync +replconf +ping.

copy-password--permission =
    .why = The replica's user is not allowed to run the commands of replication.
    .advice = First compare DBSIZE on both servers, as in [repair:repair-replication]. Then on the master, give that user +psync +replconf +ping with ACL SETUSER.

copy-password--missing =
    .why = The master requires a password, and the replica has not given it.
    .advice = First compare DBSIZE on both servers, as in [repair:repair-replication]. Then set masterauth to the master's password, on every server, since any of them can become a replica.

copy-stranger =
    .what = { $writer } is a replica of { $addr }, an unusual port on the public internet, and gets no data from there.

copy-stranger--attack =
    .why = Unless that address is yours, a stranger has sent REPLICAOF: the known attack on servers that anybody can reach without a password.
    .advice = If it is not yours, close the port to the internet, set a password, and stop the replication with [repair:keep-last-copy]; then check the machine and the data. If it is yours, try it with redis-cli from here.

copy-load =
    .what = { $writer } receives its master's data but cannot load it, so it starts over.

copy-load--newer =
    .why = The master sends the format { $file-v }, which this server is too old to read, or which belongs to another product.
    .advice = First compare DBSIZE on both servers, as in [repair:repair-replication]. Then run the master's version or a later one on the replica: always upgrade replicas first; by default Valkey does not read the data of Redis 7.4 or later.

copy-load--module =
    .why = The data needs a module that the replica does not have.
    .advice = First compare DBSIZE on both servers, as in [repair:repair-replication]. Then load the same modules, in the same versions, as on the master.

copy-load--stream =
    .why = It was loading straight from the connection (repl-diskless-load), which broke off in the middle; no file is damaged.
    .advice = Look in the master's log for why the transfer ended: client-output-buffer-limit, repl-timeout, or a failed save.

copy-load--damaged =
    .why = What arrived was cut short or damaged.
    .advice = Look in the master's log for why the transfer ended (client-output-buffer-limit, repl-timeout), and check the replica's disk and memory.

copy-load--vanished =
    .why = The file that it had just received was gone when it opened it, as happens when servers share a folder, or in a folder that Docker Desktop or a network share provides.
    .advice = First compare DBSIZE on both servers, as in [repair:repair-replication]. Then give each server a folder (dir) of its own on a local disk or a named volume.

copy-load--not-shown =
    .why = These lines do not show why; usually the master runs a newer version or a module that the replica lacks, or something else touches the file, such as a second server in the same folder.
    .advice = First compare DBSIZE on both servers, as in [repair:repair-replication]. Then check that the replica has the master's version and modules, and a folder (dir) of its own on a local disk.

copy-store =
    .what = { $writer } cannot store its master's data, so the copy never finishes.

copy-store--system =
    .why = For its folder (dir) the operating system says: { $why }.
    .advice = First compare DBSIZE on both servers, as in [repair:repair-replication]. Then check with CONFIG GET dir that it is the folder you chose, that it has space, and that the server's user can create and rename files there.

resync =
    .what = A replica could not continue where it had stopped, and { $writer } has to send all data again.

resync--backlog =
    .why = It had missed more writes than the master keeps in its backlog.
    .advice = Raise repl-backlog-size to cover the writes of the longest interruption, and find out why the link broke.

resync--ahead =
    .why = It has writes from before a failover that the new master never got; those are lost.
    .advice = Nothing repairs this now; min-replicas-to-write and WAIT make such losses smaller.

copy-timeout =
    .what = The link between a master and its replica was closed, because one side was silent for longer than repl-timeout.

copy-timeout--no-ping =
    .why = The master sent nothing, not even its PING: it was stalled or frozen, or the network dropped the packets.
    .advice = Send PING to the master, and read its log and SLOWLOG from that minute; keep repl-timeout well above repl-ping-replica-period.

copy-timeout--full-copy =
    .why = It happened during a full copy, while the master's data was being prepared or sent.
    .advice = Raise repl-timeout on both servers above the time that a full copy takes, and check client-output-buffer-limit for replicas in the master's log.

copy-timeout--not-shown =
    .why = The log does not show whether that side was busy or the network was interrupted.
    .advice = Look for long commands (SLOWLOG GET) and network trouble at that time, and keep repl-timeout well above repl-ping-replica-period.

copy-late =
    .what = { $writer } waited for its master until repl-timeout ran out, and its next attempt got a connection.

copy-late--slow =
    .why = So the address is right: either the master was too slow to answer, as when it prepares a large copy, or a proxy or a service had no master behind it at that moment.
    .advice = Once, this only costs time; if it repeats, read the master's log from that minute and raise repl-timeout on both sides.

copy-unreachable =
    .what = { $writer } cannot connect to its master.

copy-unreachable--no-host =
    .why = The master's host is empty ({ $master-addr }); usually a script wrote replicaof from a variable that had no value.
    .advice = First compare DBSIZE on both servers, as in [repair:repair-replication]. Then correct replicaof and the script or operator that writes it; REPLICAOF with the right address helps until the next start.

copy-unreachable--tls =
    .why = The TLS handshake fails: { $why }.
    .advice = First compare DBSIZE on both servers, as in [repair:repair-replication]. Then set tls-replication yes, point the replica to the master's tls-port, and use certificates that both sides trust.

copy-unreachable--tls-silent =
    .why = The connection ends without a reason; servers print (null) when that happens on a TLS connection.
    .advice = First compare DBSIZE on both servers, as in [repair:repair-replication]. Then check that the master is running, that the address is its tls-port, and that replicas and sentinels all have tls-replication yes.

copy-unreachable--master-told =
    .why = The link broke when { $stop-writer } was told to shut down.
    .advice = A master that comes back without its data empties its replicas, so bring it back with [repair:start-server]. A replica takes over only if sentinels or a majority of a cluster's masters find the master down.

copy-unreachable--cluster-restarted =
    .why = It has just restarted, and the master's address in its nodes.conf does not work: the master is down, or has a new address too; a replica that has not synchronised since its start does not take over by default.
    .advice = If the master is stopped, bring it back with [repair:start-server]; if it has a new address, follow [repair:meet-nodes]. This replica may be empty: do not force it to take over before you have compared the data.

copy-unreachable--master-came-back =
    .why = The master went away and came back, and the log shows no failover: there is none if it is back before the timeout, or without sentinels or a cluster.
    .advice = Read the master's log to see why it was away, and check that it came back with its data. Before a planned stop, see [repair:restart-server].

copy-unreachable--long-gone =
    .why = The link broke, and { $lost-span } later still nothing was listening at { $master-addr }: the master has stopped or moved, and the log shows no failover.
    .advice = A master that comes back without its data empties its replicas, so bring it back with [repair:start-server]. A replica takes over only if sentinels or a majority of a cluster's masters find the master down.

copy-unreachable--master-stopped =
    .why = The link broke, and after that nothing was listening at { $master-addr }: the master had stopped or moved.
    .advice = A master that comes back without its data empties its replicas, so bring it back with [repair:start-server]. A replica takes over only if sentinels or a majority of a cluster's masters find the master down.

copy-unreachable--loopback =
    .why = Nothing is listening at { $master-addr }, which is the replica's own machine or container.
    .advice = If the master runs elsewhere, correct the address with [repair:repair-replication]; if it is stopped, follow [repair:start-server]. Some Kubernetes operators start every pod like this and name the master later, so there read the operator's log.

copy-unreachable--public-refused =
    .why = Nothing accepts connections at { $master-addr }, an address on the public internet; the log does not show who chose that master.
    .advice = If you did not, a stranger has sent REPLICAOF: close the port to the internet, set a password, stop the replication with [repair:keep-last-copy], and check the machine and the data. If the address is yours, follow [repair:repair-replication].

copy-unreachable--public-silent =
    .why = Nothing answers at { $master-addr }, an address on the public internet; the log does not show who chose that master.
    .advice = If you did not, a stranger has sent REPLICAOF: close the port to the internet, set a password, stop the replication with [repair:keep-last-copy], and check the machine and the data. If the address is yours, follow [repair:repair-replication].

copy-unreachable--refused =
    .why = The connection is refused: nothing is listening at that address.
    .advice = If the master is stopped, follow [repair:start-server]. If it is running, check its address and that its bind is not only 127.0.0.1, with [repair:repair-replication].

copy-unreachable--stalled =
    .why = The connection is accepted, and then no answer comes: the master is stalled, or a proxy stands in for one that is gone.
    .advice = Send PING to that address, and look at the master's load, swap and SLOWLOG.

copy-unreachable--no-route =
    .why = Nothing answers at that address: the machine is gone, has another address now, or a firewall is in the way.
    .advice = Compare that address with the master's present one, as pods get a new IP when they restart. Compare DBSIZE on both servers before you open the port or correct the address: [repair:repair-replication].

copy-unreachable--name =
    .why = It cannot even start the connection ({ $why }), which usually means that the master's host name does not resolve.
    .advice = First compare DBSIZE on both servers, as in [repair:repair-replication]. Then test the name from the replica's machine, and check that the master's pod or container is up and that the replica's bind is not only 127.0.0.1.

copy-unreachable--in-progress =
    .why = The connection fails; "{ $why }" is not the real reason, which Redis 6.0 does not print here, and most often nothing is listening.
    .advice = First compare DBSIZE on both servers, as in [repair:repair-replication]. Then try the master's address with redis-cli from the replica's machine, and check that the master runs and still has that address.

copy-unreachable--system =
    .why = The connection fails with "{ $why }", and the log says no more.
    .advice = First compare DBSIZE on both servers, as in [repair:repair-replication]. Then try redis-cli from the replica's machine to that address, and check that the master is up and that both sides agree on TLS (tls-replication).

copy-not-ready =
    .what = { $writer } reaches its master's address, but gets no data.

copy-not-ready--loading =
    .why = The master is still loading its own data.
    .advice = Wait, and watch INFO persistence on the master; if it never finishes, see whether something keeps restarting it.

copy-not-ready--too-many-clients =
    .why = The master has as many connections as maxclients allows, and a replica needs one like any client.
    .advice = Find the application that holds the connections (CLIENT LIST on the master). Before you make room, compare DBSIZE on both servers: [repair:repair-replication].

copy-not-ready--itself =
    .why = It was told to follow { $told-addr }, which is its own address (laddr in that line).
    .advice = Compare DBSIZE here and on the real master, then correct the address with [repair:repair-replication]. Also correct the script or operator that sent the command.

copy-not-ready--sentinel-loop =
    .why = A sentinel told it to follow { $told-addr }, which is itself a replica without a master; that may be this very server under a second address.
    .advice = Compare that address with its own, and give each server one fixed address (replica-announce-ip). Make the server with the most data the master ([repair:keep-last-copy]), then follow [repair:sentinel-failover].

copy-not-ready--loopback =
    .why = It follows { $master-addr }, a replica without a master; in a container that is this server itself, which is how some Kubernetes operators start every pod.
    .advice = If an operator should name the master, read its log and check that it can reach the pods. Otherwise compare DBSIZE on all servers, and make the one with the data the master: [repair:keep-last-copy].

copy-not-ready--no-master =
    .why = That server is itself a replica without a link to a master; the servers may be following each other, or themselves.
    .advice = Run ROLE and DBSIZE on every server. In a cluster, compare CLUSTER NODES with the present addresses and follow [repair:meet-nodes]. Outside one, make the server with the data the master: [repair:keep-last-copy].

copy-not-ready--password-unanswered =
    .why = It sends its password (masterauth), and that step fails: { $why }.
    .advice = First compare DBSIZE on both servers, as in [repair:repair-replication]. Then try "redis-cli -a" with that password from the replica's machine, compare masterauth with the master's requirepass, and read the master's log.

copy-not-ready--slow =
    .why = The master took too long to answer, as when it is stalled by starting a snapshot or by a long command.
    .advice = Check latest_fork_usec in INFO and SLOWLOG GET on the master, and whether its disk or its memory is at the limit.

copy-not-ready--closed =
    .why = The other side accepts the connection and gives no answer ({ $why }); usually only one side uses TLS, or a proxy stands in for a master that is down.
    .advice = First compare DBSIZE on both servers, as in [repair:repair-replication]. Then send PING to that address from the replica's machine, check tls-replication, and read the master's log.

copy-not-ready--no-snapshot =
    .why = The master cannot make the snapshot that a full copy needs.
    .advice = Read the master's log from the same second: usually it cannot fork for lack of memory, or cannot write its folder (dir).

copy-not-ready--forbidden =
    .why = The master does not offer the commands of replication: they are renamed, or it is a sentinel, a proxy or a hosted service.
    .advice = First compare DBSIZE on both servers, as in [repair:repair-replication]. Then check the port, and rename-command on the master; a hosted service has to be copied with its own export.

copy-not-ready--said =
    .why = The answer is not the one that a master gives when it is ready.
    .advice = Check that the host and port are those of the master, and read its log from the same second.

copy-second-channel =
    .what = { $writer } gives up its full copy over a second connection (dual channel, Valkey 8 and later), and starts over.

copy-second-channel--not-shown =
    .why = The second connection failed or was rejected; it sends SYNC, so a user that may only run PSYNC is not enough.
    .advice = First compare DBSIZE on both servers, as in [repair:repair-replication]. Then give the replica's user +sync on the master, and look there for "output buffer limits"; dual-channel-replication-enabled no avoids the second connection.

copy-greeting =
    .what = { $writer } does not get through the first exchange with its master, so copying has not begun.

copy-greeting--unsent =
    .why = It could not even send its first command; the Windows port reports a connection that was refused or timed out like this, whatever reason it prints.
    .advice = First compare DBSIZE on both servers, as in [repair:repair-replication]. Then try that address with redis-cli from the replica's machine, and check the master's bind and the firewalls.

copy-greeting--after-ping =
    .why = The other side answers PING, and then not the next command (AUTH or REPLCONF): it is stalled, or it is a proxy or another product that does not speak all of replication.
    .advice = Send it "REPLCONF listening-port 6379" with redis-cli, and read its log from the same second.

copy-greeting--unclear =
    .why = The log does not show why; usually only one side uses TLS, or a proxy accepts the connection while the master is down or stalled.
    .advice = First compare DBSIZE on both servers, as in [repair:repair-replication]. Then send PING to that address from the replica's machine, check tls-replication, and read the master's log.

copy-cut-off =
    .what = The connection between a master and its replica broke before the copy was complete.

copy-cut-off--nothing-came =
    .why = The master had agreed to a full copy, but sent no data: its snapshot failed or took too long, or it dropped this replica meanwhile.
    .advice = Read the master's log from that minute: look for a failed save, "output buffer limits" and timeouts.

copy-cut-off--receiver-left =
    .why = The replica, or something in between, closed the connection while the snapshot was being sent.
    .advice = Read the replica's log from that second: it may have timed out (repl-timeout), run out of memory or disk, or been restarted.

copy-cut-off--during-copy =
    .why = The connection ended in the middle of a full copy; usually the master closed it, because the writes that came meanwhile exceeded client-output-buffer-limit for replicas, but only its log can show that.
    .advice = Look there for "output buffer limits" (raise client-output-buffer-limit replica), for a timeout (raise repl-timeout) and for a failed save.

copy-cut-off--not-shown =
    .why = The other side closed it, and this log does not show why.
    .advice = Read the other side's log from the same second, and check that both agree on TLS (tls-replication) and that no proxy is in between.

copy-differs =
    .what = A command that came by replication failed on { $writer }, so its data may differ from the master's.

copy-differs--loading =
    .why = It was still loading data, and rejected the write (LOADING); active replicas of KeyDB do this while they copy from each other.
    .advice = Compare the data of both servers. Next time bring them up one after the other with [repair:start-server], each when the other has finished loading.

copy-differs--script =
    .why = The replica ran a Lua script of the master again, as it does by default before Redis 5.0, and here it failed: { $why }.
    .advice = First compare DBSIZE on both servers, as in [repair:repair-replication]. Then correct the script, or let it call redis.replicate_commands() so that only its writes are copied; then let the replica copy everything again.

copy-differs--said =
    .why = For { $command } the server says: { $why }.
    .advice = First compare DBSIZE on both servers, as in [repair:repair-replication]. Then give both servers the same version, modules and rename-command lines, then let the replica copy everything again.

copy-differs--no-error =
    .why = The log names the command, { $command }, but not the error.
    .advice = First compare DBSIZE on both servers, as in [repair:repair-replication]. Then give both servers the same version, modules and rename-command lines, then let the replica copy everything again.

copy-differs--not-shown =
    .why = The error is in that line; an unknown command means that the servers differ, or that the stream is garbled.
    .advice = First compare DBSIZE on both servers, as in [repair:repair-replication]. Then give both servers the same version, modules and rename-command lines, then let the replica copy everything again.

copy-several =
    .what = { $writer } lost several of its replicas at the same time.

copy-several--replica =
    .why = It writes this line as a replica: a server drops its own replicas when it is made a replica, as after a failover, or has to copy all data.
    .advice = Read the sentinels' logs from that minute, and the next lines of this one: they name who changed its role.

copy-several--not-shown =
    .why = These lines do not show why; the replicas may have been given another master, or this server was stalled or cut off.
    .advice = Read a replica's log from that minute, and the sentinels' if there are any.

copy-link =
    .what = { $writer } lost a replication link.

copy-link--after-copy =
    .why = It broke right after a full copy; usually the master had given up meanwhile, because the new writes exceeded client-output-buffer-limit for replicas, or loading took longer than repl-timeout.
    .advice = Look in the master's log for "output buffer limits" or "timedout replica", and raise that setting; otherwise the copy will repeat.

copy-link--during-copy =
    .why = The replica went away before its full copy was complete; this log shows no limit that was reached here, so the reason is probably on its side.
    .advice = Read the replica's log from the same second: look for a folder that it cannot write, repl-timeout, or a restart for lack of memory.

copy-link--at-once =
    .why = The link broke in the very moment in which the replica had been allowed to continue; if that repeats, the replica makes no progress until the backlog no longer reaches.
    .advice = Look in both logs at that second for "output buffer limits", a protocol error or a TLS error.

copy-link--closed =
    .why = The other side, or something in between, closed the connection, as the line before shows.
    .advice = Read the other side's log from the same second, looking for "output buffer limits", timeouts and restarts, and check any proxy in between.

copy-link--not-shown =
    .why = This log does not show why; usually the other side stopped, or the master closed the link because of client-output-buffer-limit or repl-timeout.
    .advice = Read the other side's log from the same second, and raise the setting that it names; INFO replication shows whether the link is up again.

copy-slow =
    .what = { $writer } has copied its master's data, but loading it took { $load-span }.

copy-slow--slow =
    .why = That much time means a very large data set, swapping or a slow disk; meanwhile the master keeps all new writes for this replica, and may have given up on it.
    .advice = Check master_link_status in INFO replication; if it is down, raise client-output-buffer-limit replica and repl-timeout on the master, and check the replica's memory.

copy-flapping =
    .what = { $writer } keeps losing its replication link.

copy-flapping--not-shown =
    .why = This log does not show why: the other side, or something in between, closes the connection.
    .advice = Read the other side's log from the same second, looking for "output buffer limits", timeouts and restarts; check proxies for idle timeouts.

copy-knocking =
    .what = { $writer } tries again and again to connect to its master at { $addr }.

copy-knocking--not-shown =
    .why = These lines show no connection that succeeded, and no reason.
    .advice = First compare DBSIZE on both servers, as in [repair:repair-replication]. Then try that address with redis-cli from the replica's machine, and check that it is still the master's.

copy-dropped =
    .what = { $writer } resumed replication again and again within seconds, and lost the link each time.

copy-dropped--not-shown =
    .why = These lines do not show who closed the link; the master's log usually does.
    .advice = Read the master's log from those seconds, and look for "output buffer limits" or a timeout.

role-promoted =
    .what = { $writer } was made a master.

role-promoted--sentinel =
    .why = A sentinel chose it to replace the old master.
    .advice = The sentinels' logs say why; clients have to ask a sentinel for the new address.

role-promoted--client =
    .why = A client sent REPLICAOF NO ONE: an administrator, an operator program, or a sentinel that gave no name; since the later releases of Redis 2.8 the line has its address.
    .advice = Make sure that the old master no longer accepts writes; if neither you nor your tools sent this, close the port and set a password.

role-demoted =
    .what = { $writer } was made a replica of { $addr }: it takes that server's data and rejects writes (READONLY).

role-demoted--sentinel =
    .why = A sentinel told it to, because the sentinels have another master.
    .advice = Let clients ask a sentinel for the master's address; the sentinels' logs say why it changed.

role-demoted--client =
    .why = A client sent REPLICAOF; the line has its address.
    .advice = If neither you nor your tools did that, a stranger can reach the port: close it, set a password, and stop the replication with [repair:keep-last-copy].

role-demoted--nameless =
    .why = A client sent REPLICAOF (SLAVEOF), which lasts until the next start unless it is also in the file; this line does not say which client.
    .advice = If you wanted that, watch master_link_status in INFO replication. If neither you nor your tools did it, close the port, set a password, and stop the replication with [repair:keep-last-copy].
