### Messages for tutorial/logs/rules/quiet.toml.

quiet-moving =
    .what = Slots are being moved as a whole on { $writer }, and the lines end before the job has finished.

quiet-moving--under-way =
    .why = The known lines show no failure; the source sends a snapshot and then the later writes, and serves the slots until the handover.
    .advice = Watch CLUSTER GETSLOTMIGRATIONS (Valkey 9) or CLUSTER MIGRATION STATUS ALL (Redis 8.4 and later) on both masters.

quiet-copying =
    .what = { $writer } is copying all data of its master, and the lines end before it has finished.

quiet-copying--first =
    .why = "No cached master" is no error: it has no earlier copy to continue, as at its first start, and before Redis 4.0 after every restart or failover; with much data, the copy takes minutes.
    .advice = Watch INFO replication; if it starts over, read the master's log, and if the replica just vanishes, look for a liveness probe or an out-of-memory kill.

quiet-copying--under-way =
    .why = The known lines show no failure; with much data, receiving, flushing and loading take minutes, and the replica may not answer meanwhile.
    .advice = Watch INFO replication; if it starts over, read the master's log, and if the replica just vanishes, look for a liveness probe or an out-of-memory kill.

quiet-loading =
    .what = { $writer } is loading its data, and the lines end before it has finished.

quiet-loading--under-way =
    .why = The known lines show no failure; until it has finished, clients get the error LOADING.
    .advice = Watch INFO persistence; if it starts over, look for a liveness probe or an out-of-memory kill.

quiet-sending =
    .what = { $writer } has begun a full copy for a replica, and the lines end before it has arrived.

quiet-sending--under-way =
    .why = The known lines show no failure; the master first takes a snapshot and then sends it.
    .advice = Watch the replica's state in INFO replication; if it stays at wait_bgsave or starts over, read the replica's log.

quiet-synced =
    .what = Replication on { $writer } is working, and the known lines show no failure.

quiet-synced--done =
    .why = The replica has caught up with its master.
    .advice = Nothing; if something went wrong, add the logs of the other servers from that time.

quiet-connecting =
    .what = { $writer } is connecting to its master at { $master-addr }, and the lines end before it gets any data.

quiet-connecting--under-way =
    .why = The known lines show no failure; the next ones would say whether the master accepts it.
    .advice = Check that this is the right master and that INFO replication shows master_link_status:up; a replica rejects writes (READONLY).

quiet-early =
    .what = A script could not reach { $addr }, and then a server started.

quiet-early--first =
    .why = Start scripts ask for servers that may not be up yet; for the first one of a group, that is normal.
    .advice = If other servers were running at that time, check that address, and that there are not two masters now.

quiet-cluster =
    .what = { $writer } sees a working cluster, and the known lines show no failure.

quiet-cluster--done =
    .why = Every slot that it needs has a master that it does not consider down.
    .advice = If clients fail all the same, check that they use cluster mode and can reach the addresses in CLUSTER NODES.

quiet-forming =
    .what = { $writer } is being introduced to the other servers of a cluster, and the lines end before the cluster works.

quiet-forming--under-way =
    .why = The known lines show no failure; the cluster works once the servers have met over their bus ports and every slot has a master.
    .advice = If CLUSTER INFO stays at fail, open the bus ports (port + 10000); behind Docker or NAT, set cluster-announce-ip and its ports.

quiet-started =
    .what = { $writer } started and accepts connections.

quiet-started--new-node =
    .why = It found no nodes.conf, so it is a new cluster node that has no slots and knows nobody yet.
    .advice = If it is meant to be new, join it with redis-cli --cluster create or add-node. If it was a member before, its folder did not survive: follow [repair:rejoin-node], and give it a lasting volume.

quiet-started--one-address =
    .why = It could not listen at { $error-where } ({ $error-why }), and continued with its other addresses.
    .advice = Nothing, unless clients need that address; to silence the line, take it out of bind.

quiet-started--pid-file =
    .why = It could not write its PID file, which does not stop it.
    .advice = In a container, ignore it; under systemd, create the folder of pidfile for the server's user, since a unit may wait for that file.

quiet-started--advice =
    .why = Its warnings are advice about settings of Linux and did not stop it, so if an application fails, the cause is not in these lines.
    .advice = Run the commands that they name on the host, not in the container; if clients cannot connect, check their host name (not localhost between containers), bind, protected-mode and the password.

quiet-started--files =
    .why = It has lowered maxclients, because the system allows it too few open files.
    .advice = If you need more clients, raise the limit to maxclients + 32: LimitNOFILE under systemd, --ulimit nofile in Docker, or ulimit -n.

quiet-started--no-config =
    .why = The known lines show no failure; it was started without a configuration file, so it uses the defaults, whatever your redis.conf says.
    .advice = If you have a file, name it in the command; if an application fails, read its own log, and check its host name (not localhost between containers).

quiet-started--done =
    .why = The known lines show no failure, so if an application fails, the cause is not in them.
    .advice = Read the application's own log; if it cannot connect, check its host name (not localhost between containers), bind, protected-mode and the password.

quiet-loaded =
    .what = { $writer } has loaded its data, and the lines end just before it accepts connections.

quiet-loaded--done =
    .why = The known lines show no failure; "keys loaded" counts only a snapshot, and not the commands that are replayed after it.
    .advice = If keys are missing, look at DBSIZE, and check that dir is the volume that the previous run wrote to.

quiet-files =
    .what = { $writer } runs, but accepts fewer clients than maxclients asks for.

quiet-files--limit =
    .why = Each client needs an open file, and the system does not let the server raise its limit.
    .advice = If you need more clients, raise the limit to maxclients + 32: LimitNOFILE under systemd, --ulimit nofile in Docker, or ulimit -n.

quiet-set =
    .what = { $writer } was given a setting for the master "{ $name }"; that is no failure and no failover.

quiet-set--client =
    .why = A client sent SENTINEL SET; Kubernetes operators repeat that at every check, even if nothing changes.
    .advice = Nothing, if the values are the ones that you want.

quiet-watching =
    .what = { $writer } watches the master "{ $name }" at { $ip }:{ $port }, and the known lines show no failure.

quiet-watching--done =
    .why = It has not found any server down.
    .advice = Check with SENTINEL CKQUORUM { $name } and SENTINEL REPLICAS { $name } that a failover would be possible.

quiet-watching--alone =
    .why = It has not found any server down; but these lines do not show it finding a replica or another sentinel either, which it logs only the first time.
    .advice = Run SENTINEL REPLICAS { $name } and SENTINEL CKQUORUM { $name }; if they find nobody, check the master's address, auth-pass, and that the sentinels have different IDs.

quiet-saved =
    .what = The data was saved to the disk, and the known lines show no failure.

quiet-saved--foreground =
    .why = The server saved by itself instead of in the background, which it does when a client sends SAVE or FLUSHALL.
    .advice = If keys are missing, look for flushall in INFO commandstats, and make sure that strangers cannot reach the port.

quiet-saved--often =
    .why = Under many writes, the save setting makes it write all its data as often as once a minute; each time it forks, which can stall a large server and needs extra memory.
    .advice = If clients see pauses, look at latest_fork_usec in INFO, and save less often or only on a replica.

quiet-saved--done =
    .why = Snapshots are written as the save setting says, for replicas, and on request.
    .advice = Nothing; if the server vanished after these lines, it was killed without a chance to log it, so look in dmesg for an out-of-memory kill.

quiet-saving =
    .what = { $writer } is running and begins to save a snapshot; the known lines show no failure.

quiet-saving--due =
    .why = Its save setting asks for that after { $n } changes in { $s } seconds.
    .advice = Nothing; if an application fails, read its own log, and check its host name for this server.

quiet-rewritten =
    .what = { $writer } rewrites its append only file to make it shorter, and the known lines show no failure.

quiet-rewritten--routine =
    .why = It does that when the file has grown by auto-aof-rewrite-percentage, after a full copy, and on request.
    .advice = Nothing; if clients see pauses at these times, look at latest_fork_usec in INFO and at the load of the disk.

quiet-starting =
    .what = { $writer } is starting, and the lines end before it accepts connections.

quiet-starting--background =
    .why = It has read its configuration without an error; if nothing follows, it usually keeps running in the background (daemonize yes), which ends a container at once.
    .advice = In a container, set daemonize no and logfile ""; elsewhere, try "redis-cli ping" and read the file that logfile names.

quiet-starting--warnings =
    .why = Its warnings are advice about settings of Linux and do not stop a start; the next step is to load its data, and an error would come after these lines.
    .advice = If it does not run, add the later lines; to silence the warnings, run the commands that they name on the host, not in the container.

quiet-starting--under-way =
    .why = The known lines show no failure; the next step is to load its data, and an error would come after these lines.
    .advice = Add the later lines; if there are none and the process is gone, look for an out-of-memory kill or a liveness probe.

quiet-advice =
    .what = { $writer } warns about settings of Linux; nothing has failed in these lines.

quiet-advice--overcommit =
    .why = The warning does not stop the server, but without vm.overcommit_memory=1, saving and replication can fail when memory is short.
    .advice = Run "sysctl vm.overcommit_memory=1" on the host and put it into /etc/sysctl.conf; an image or a container cannot set it.

quiet-advice--huge-pages =
    .why = The warning does not stop the server, but transparent huge pages make it slower and larger while it saves.
    .advice = On the host, not in the container, write madvise or never into /sys/kernel/mm/transparent_hugepage/enabled.

quiet-advice--backlog =
    .why = The kernel lets fewer connections wait than tcp-backlog asks for, which matters only when very many clients connect at once.
    .advice = Ignore it, or raise net.core.somaxconn; a container has its own (--sysctl in Docker, securityContext in Kubernetes).
