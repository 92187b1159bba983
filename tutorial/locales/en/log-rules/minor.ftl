### Messages for tutorial/logs/rules/minor.toml.

disk =
    .what = { $writer } had to wait for its disk, and its clients with it.

disk--slow =
    .why = Syncing the append only file took more than two seconds: the disk is too slow, or busy with snapshots, rewrites or other programs.
    .advice = Use a faster disk or one of its own; no-appendfsync-on-rewrite yes also helps, at the risk of losing more in a crash.

piling =
    .what = { $writer } is still rewriting its append only file, and { $n } MB of new writes have piled up meanwhile.

piling--slow =
    .why = Writes come faster than the rewrite takes them. Before Redis 7.0 the server writes this pile to the disk at the end, and its clients wait for that.
    .advice = Upgrade to 7.0 or later, use a faster disk, or rewrite at quiet hours with BGREWRITEAOF.

script =
    .what = { $writer } stopped answering other clients (BUSY).

script--long =
    .why = A Lua script ran for longer than its limit, and a server runs one thing at a time.
    .advice = End it with SCRIPT KILL if it has not written yet, and let the script do less in each call.

clients-rejected =
    .what = Connections to { $writer } fail before their first command.

clients-rejected--plain =
    .why = Something connects without TLS to a port that expects TLS.
    .advice = Switch TLS on in that client, be it an application, a probe or an exporter (redis-cli --tls); replicas and sentinels need tls-replication yes, and cluster nodes tls-cluster yes.

clients-rejected--distrusted =
    .why = A client does not trust this server's certificate, and ends the handshake.
    .advice = Give that client, be it an application, a probe or a replica, the CA that signed the certificate (redis-cli --cacert), and check the certificate's names and dates.

clients-rejected--certificate =
    .why = One side did not send a certificate, or does not trust the other's.
    .advice = Give the client a certificate and the CA (redis-cli --cert, --key, --cacert), or set tls-auth-clients no.

clients-rejected--tls-closed =
    .why = The other side closed the connection during the TLS handshake, without saying why.
    .advice = A health check that only opens the port does this, harmlessly; if it is a client, a replica or a sentinel, check its TLS settings and certificates.

clients-rejected--files =
    .why = The process has as many open files and connections as the system allows it.
    .advice = Raise the limit (LimitNOFILE under systemd, ulimit -n), and look with CLIENT LIST for clients that never close their connections.

clients-rejected--events =
    .why = The server could not add the connection to its event loop ({ $why }); the fault is on its side, not the client's.
    .advice = Check maxclients against the limit of open files, restart it with [repair:restart-server], and upgrade if it happens again.

clients-rejected--said =
    .why = The server says: { $why }.
    .advice = Find the client by its address or its rhythm; a health check that only opens and closes the port causes this, and does no harm.

clients-buffer =
    .what = { $writer } cut off a client.

clients-buffer--limit =
    .why = More replies or messages were waiting for it than client-output-buffer-limit allows: it read too slowly.
    .advice = Make that client read faster or ask for less, or raise the limit of its class (pubsub for flags=P).

clients-query =
    .what = { $writer } cut off a client.

clients-query--limit =
    .why = That client had sent more unprocessed data than client-query-buffer-limit allows.
    .advice = Send smaller values, pipelines or transactions, or raise that limit.

clients-full =
    .what = A server rejects writes (OOM).

clients-full--maxmemory =
    .why = It has reached maxmemory, and its maxmemory-policy finds no key that it may evict.
    .advice = Raise maxmemory or delete keys; for a cache, set maxmemory-policy allkeys-lru.

clients-http =
    .what = { $writer } received an HTTP request and closed that connection.

clients-http--http =
    .why = Something treats this port as a web server: a health check, a metrics scraper, a browser or an attacker.
    .advice = Point HTTP checks and scrapers elsewhere, and make sure that the port cannot be reached from the internet.

replay-failed =
    .what = Commands of the append only file failed while { $writer } loaded it, so their changes are missing.

replay-failed--said =
    .why = The server says: { $why }.
    .advice = Keep a copy of the file, and load it with the version, modules and settings that wrote it; once the data is right, BGREWRITEAOF writes a clean file.

replay-cut =
    .what = { $writer } found the end of its append only file incomplete, and dropped that part.

replay-cut--cut =
    .why = The last write was not finished, as after a kill, a power cut or a full disk.
    .advice = Find out how the previous run ended; the data before that point is kept.

service-timeout =
    .what = systemd gave up waiting for { $unit } to start, and stopped it.

service-timeout--pid-file =
    .why = It did not find the PID file that the unit names: the server writes it elsewhere, cannot write it, or ended first.
    .advice = Make pidfile in the server's configuration match PIDFile in the unit, and read the server's own log, for example for a bind to ::1 without IPv6.

service-timeout--not-shown =
    .why = It got no sign that the server is ready; these lines do not show whether loading took too long or the sign was never sent.
    .advice = Type=notify needs supervised systemd and Type=forking needs daemonize yes; with much data, raise TimeoutStartSec.

empty =
    .what = { $writer } started without data, although it had saved a snapshot before.

empty--no-aof =
    .why = With appendonly yes it reads only the append only file and ignores dump.rdb, and it found none: the setting is new, or the folder did not survive.
    .advice = Copy dump.rdb away now, before it is overwritten; then restore that copy with [repair:repair-files].

stop-hung =
    .what = { $writer } received { $signal }, but never began to shut down before it was started again.

stop-hung--stuck =
    .why = A server that works logs its shutdown at once, so this one was held up, by a command, a DNS look-up, a fork or a deadlock, and was probably killed in the end.
    .advice = See what it logged last before the signal, and upgrade; if it hangs again, take a stack trace (gdb -p). Once it has been killed, follow [repair:start-server].

stop =
    .what = { $writer } did not crash: it was told to shut down.

stop--loading =
    .why = The signal came while it was still loading its data, as it does when a liveness probe or a start timeout is too short.
    .advice = Allow more time for the start: a startup probe in Kubernetes, TimeoutStartSec under systemd.

stop--keyboard =
    .why = It received SIGINT, which usually is Ctrl-C in the terminal that it runs in.
    .advice = To keep it running, run it as a service or with daemonize yes, and use another terminal for redis-cli. Before you start it, follow [repair:start-server].

stop--at-once =
    .why = It received { $signal-signal } right after its start; systemd does that when the unit and the configuration disagree, such as daemonize yes with Type=simple or Type=notify.
    .advice = Use daemonize no and supervised systemd with Type=notify, or daemonize yes with Type=forking and the same PID file; without systemd, look at the script that starts it.

stop--busy =
    .why = It received { $signal-signal } from outside, shortly after its disk or a script had held it up, which can make a liveness probe fail.
    .advice = Check with "kubectl describe pod" or journalctl who stopped it; then give the probe more time, and remove what holds the server up.

stop--again =
    .why = It received { $signal-signal } from outside several times within minutes, as it does when a liveness probe fails or systemd's start timeout runs out.
    .advice = Look at "kubectl describe pod" or journalctl; a probe needs the password and the TLS options, and a unit the Type and PID file that fit daemonize.

stop--restarted =
    .why = It received { $signal-signal } from outside and was started again soon after, as in an update or a restart of its service, container or machine.
    .advice = Nothing, if that was planned; otherwise ask what runs it: "kubectl describe pod" (a failed liveness probe?), "docker events" or journalctl.

stop--signal =
    .why = It received { $signal-signal } from outside, from systemd, Docker, Kubernetes or an administrator; the log cannot show from which.
    .advice = If that was not planned, ask what runs it: "kubectl describe pod" (a failed liveness probe?), "docker events" or journalctl.

stop--not-shown =
    .why = A client sent SHUTDOWN, or the process got a signal that is not in these lines.
    .advice = If that was not planned, look at service scripts and at who can connect.

service-failed =
    .what = The service { $unit } has failed under systemd.

service-failed--sandbox =
    .why = Status 226 means that systemd could not set up the unit's sandbox, so the server never ran.
    .advice = Create the folders that the unit names; in an LXC or OpenVZ container, allow nesting or switch off PrivateTmp, PrivateDevices and the Protect options.

service-failed--program =
    .why = Status 203 means that systemd could not run the program in ExecStart.
    .advice = Check that it is installed at that path and is executable.

service-failed--killed =
    .why = The process was killed with signal 9: by the kernel for lack of memory, by systemd or a container runtime when it did not stop in time, or by an administrator.
    .advice = Look in dmesg for an out-of-memory kill, and set maxmemory well below the machine's memory; if it was being stopped, give it more time to save.

service-failed--crashed =
    .why = The process crashed: that status names the signal.
    .advice = Look for "BUG REPORT" in the file that logfile names, and upgrade to the latest patch release.

service-failed--not-ready =
    .why = Result "protocol" means that the process ended without telling systemd that it is ready: it went into the background, or failed right after its start.
    .advice = With Type=notify, set daemonize no and supervised systemd; if those are set, the reason is in the file that logfile names.

service-failed--not-shown =
    .why = systemd only sees that it ended, and the reason is in the server's own log; usually its user cannot write the log file or the folder (dir), bind names an address that is missing (::1), or the port is taken.
    .advice = Add the file that logfile names (often in /var/log/redis), or run the server in a terminal as its user, as in [repair:start-server].

service-command =
    .what = The command with which systemd starts the server ended with the status { $status }.

service-command--not-shown =
    .why = systemd only sees that it ended, and the reason is in the server's own log; usually its user cannot write the log file or the folder (dir), bind names an address that is missing (::1), or the port is taken.
    .advice = Add the file that logfile names (often in /var/log/redis), or run the server in a terminal as its user, as in [repair:start-server].

volume =
    .what = A start script failed at { $file }, and the log shows no server starting after that.

volume--permission =
    .why = The operating system says: { $why }.
    .advice = Give the folder to the user that the container runs as, or run the container as the folder's owner (user:, runAsUser, fsGroup); network shares often forbid chown.

flush =
    .what = Keys were deleted wholesale on { $writer }.

flush--command =
    .why = No copy from a master is near it in the log, which leaves a client's FLUSHALL or FLUSHDB.
    .advice = If it was not your program, a stranger can reach the port: close it and set a password. To get the keys back, follow [repair:repair-files].

killed =
    .what = A process was killed from outside (signal 9).

killed--not-shown =
    .why = The log cannot show who did it; most often it is the kernel, when the machine or the container has no memory left.
    .advice = Confirm it with dmesg or "docker inspect" (OOMKilled); if it was the server, give it more memory than its data needs, and set maxmemory. Before you start it, follow [repair:start-server].

image =
    .what = The container ends before it starts the server.

image--no-password =
    .why = The image demands a password, and { $name }_PASSWORD is empty.
    .advice = Set that variable, or ALLOW_EMPTY_PASSWORD=yes for a test that strangers cannot reach.

restart =
    .what = { $writer } started again, and the log shows no shutdown before that.

restart--not-shown =
    .why = If this is the whole log of one server, it was killed or its machine went down: neither leaves a line.
    .advice = Look in dmesg or "kubectl describe pod" for an out-of-memory kill (OOMKilled, exit code 137).

restart-loop =
    .what = { $writer } starts again and again, and never finishes loading its data.

restart-loop--not-shown =
    .why = It logs neither an error nor a shutdown, so it is probably killed from outside: for lack of memory, or by a probe.
    .advice = Look in dmesg or "kubectl describe pod" (OOMKilled, exit code 137); the memory limit has to be above the size of the data.

restart-early =
    .what = { $writer } starts again and again, and the log never shows it ready for clients.

restart-early--killed =
    .why = It logs neither an error nor a shutdown, so it is probably killed from outside while it loads its data: for lack of memory, or by a probe.
    .advice = Look in dmesg or "kubectl describe pod" (OOMKilled, exit code 137); the memory limit has to be above the size of the data.

restart-early--background =
    .why = Each run ends in this log right after the configuration is read; usually daemonize yes sends it to the background, which ends its container.
    .advice = In a container, set daemonize no and logfile "".

stalled =
    .what = { $writer } did not answer anybody for longer than watchdog-period; it has not crashed.

stalled--busy =
    .why = It was held up by one command, a fork or the disk; the stack trace below that line shows which.
    .advice = Look at SLOWLOG GET and LATENCY DOCTOR, and set watchdog-period 0 when you have found it.

memory =
    .what = { $writer } has less memory to use than it needs.

memory--clients =
    .why = The buffers of all clients together exceed maxmemory-clients (Redis 7.0 and later), so it closes the largest connections.
    .advice = Let that client ask for less at once or read faster, or raise the limit.

memory--maxmemory =
    .why = maxmemory is very small or below what it holds, so it evicts keys or rejects writes.
    .advice = Raise maxmemory; a number without a unit means bytes, so write 2gb, for example.

module =
    .what = A module of { $writer } reports a failure.

module--module =
    .why = The line comes from the module or is about it, so what it means is in that module's manual.
    .advice = Check that the module's version fits the server's, and that the data was not written by a newer one; if you do not need it, remove its loadmodule line.

waiting =
    .what = A start script keeps waiting, and the lines end before it continues.

waiting--dns =
    .why = DNS does not list this pod under the headless service.
    .advice = Check the cluster's DNS and clusterDomain, and that the service has publishNotReadyAddresses: true.

waiting--peer =
    .why = It builds the cluster only when all servers answer, and one does not.
    .advice = Check that this server is running, that its name resolves, and that the password, network policies and sidecars let the script in.
