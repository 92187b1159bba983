### Messages for tutorial/logs/rules/sentinel.toml.

watch-itself =
    .what = { $writer } told the master "{ $name }" to be a replica of itself, which leaves no master.

watch-itself--stale =
    .why = It also has the master's address in its list of replicas, usually from old known-replica (known-slave) lines in a sentinel.conf that was edited or copied.
    .advice = Let the sentinels forget this master and monitor it again, and set the roles by hand: [repair:sentinel-failover].

watch-no-replica =
    .what = The sentinels wanted to replace the master "{ $name }", but found no replica that can take over.

watch-no-replica--replica-down =
    .why = The replica { $replica-who } does not answer this sentinel.
    .advice = Check that it is running and that the sentinel can reach it at that address with its password; behind NAT or in containers, set replica-announce-ip.

watch-no-replica--never-synced =
    .why = A replica is rejected by the master ({ $error-why }), and one that is not synchronised cannot be chosen.
    .advice = Correct the replica's password with [repair:repair-replication], which first checks that the master has the data.

watch-no-replica--forgotten =
    .why = SENTINEL RESET had made it forget the replicas, and the log shows none being found again; it learns of them only from a working master.
    .advice = If the master can run again, follow [repair:start-server]; otherwise name a new master with [repair:sentinel-failover].

watch-no-replica--never-seen =
    .why = The master has been down since about the sentinel's own start, and the log shows no replica being found; a sentinel learns of replicas only from a working master.
    .advice = Check that { $told-ip }:{ $told-port } is still the master's address (pods get new ones) and that auth-pass is right; if the address is wrong, follow [repair:sentinel-failover].

watch-no-replica--not-shown =
    .why = The log does not say what is missing; usually the replicas never synchronised (no masterauth), cannot be reached at the address that the master reports, were restarted after the master stopped, or have replica-priority 0.
    .advice = Look at flags, master-link-status and slave-priority in SENTINEL REPLICAS { $name }. If the master can run again, follow [repair:start-server]; otherwise name a new master with [repair:sentinel-failover].

watch-not-promoted =
    .what = The sentinel chose a replica to replace "{ $name }", but it did not become a master in time.

watch-not-promoted--converted-back =
    .why = Meanwhile a sentinel told { $picked-who } to be a replica, which undoes the promotion.
    .advice = Check that the sentinels reach each other (SENTINEL CKQUORUM { $name }) and run a current version, then follow [repair:sentinel-failover].

watch-not-promoted--not-shown =
    .why = The replica never reported the new role; the log does not show why, but usually it rejected the sentinel's commands.
    .advice = Check that no rename-command or ACL there blocks the commands with which a sentinel changes a server's role, and that the replica's address leads to it alone.

watch-not-elected =
    .what = { $writer } tried to replace the master "{ $name }" but was not elected to lead, and after its own attempt it waits before the next.

watch-not-elected--outvoted =
    .why = The others voted for { $first-who } in election { $own-epoch }; only one sentinel leads, so this line alone is no failure.
    .advice = Read the log of that sentinel: it says whether the failover succeeded, and if not, why.

watch-not-elected--split =
    .why = The sentinels voted for different candidates in election { $own-epoch }.
    .advice = They try again after twice failover-timeout; if it keeps failing, run SENTINEL CKQUORUM { $name } to see whether enough of them can be reached.

watch-not-elected--ghosts =
    .why = Every sentinel that answered voted for it, and still it did not lead. Most often that was too few, since the majority is counted over all sentinels that it has ever known, even those long gone; the log does not show how many it knows.
    .advice = List them with SENTINEL SENTINELS { $name }, and start the sentinels that should run. To get a master now and then drop the others, follow [repair:sentinel-failover].

watch-not-elected--hasty =
    .why = It gave up just before a vote arrived; an election lasts ten seconds, or failover-timeout if that is shorter.
    .advice = Check failover-timeout, which is in milliseconds (180000 by default).

watch-not-elected--alone =
    .why = The log shows no vote from any other sentinel, and a leader needs more than half of all known sentinels, whatever the quorum is.
    .advice = Run at least three sentinels on different machines, and check that they reach each other (port, bind, protected-mode, password) with SENTINEL CKQUORUM { $name }.

watch-not-elected--not-shown =
    .why = A leader needs the quorum and more than half of all known sentinels, including those that are long gone; these lines do not show the votes.
    .advice = Run SENTINEL CKQUORUM { $name }, start missing sentinels, and check that failover-timeout (milliseconds) leaves time for an election. If some are gone for good, follow [repair:sentinel-failover].

watch-new-down =
    .what = The sentinels made { $ip }:{ $port } the master "{ $name }", but now that one does not answer { $writer } either, and the log shows no further change.

watch-new-down--peers-down =
    .why = The sentinel at { $peer-ip }:{ $peer-port } does not answer either, and another failover needs more than half of all known sentinels.
    .advice = Run SENTINEL CKQUORUM { $name } and start the missing sentinels. If some are gone for good, follow [repair:sentinel-failover].

watch-new-down--waiting =
    .why = This sentinel has voted or tried already, and starts no failover before { $delay-when }.
    .advice = Read the log of the sentinel that got the vote, and check with SENTINEL REPLICAS { $name } that a replica is reachable.

watch-new-down--not-shown =
    .why = The log does not show whether it has stopped, or this sentinel cannot reach it at that address.
    .advice = From the sentinel's machine, try "redis-cli -h { $ip } -p { $port } ping" with its password, and run SENTINEL CKQUORUM { $name }.

watch-not-followed =
    .what = The sentinels promoted a replica, but the other replicas did not all follow it in time.

watch-not-followed--not-shown =
    .why = A replica did not report a working link to the new master; usually it is down, lacks masterauth, or needs longer for a full copy.
    .advice = The new master stays. Read the logs of the other replicas; for one whose link stays down, follow [repair:repair-replication].

watch-again =
    .what = The sentinels replaced the master "{ $name }" more than once within ten minutes; the latest is { $to }:{ $at }.

watch-again--silent =
    .why = A master did not answer within down-after-milliseconds; the log does not show whether it was stopped, busy or cut off.
    .advice = Unless you stopped them, look for pauses (SLOWLOG GET, full copies, restarts by a probe) and raise down-after-milliseconds above them.

watch-again--not-shown =
    .why = These lines show no master that was found down: another sentinel saw that, or somebody sent it SENTINEL FAILOVER.
    .advice = Add the log of the sentinel that +config-update-from names.

watch-switched =
    .what = The sentinels replaced the master "{ $name }": it is { $to }:{ $at } now, instead of { $ip }:{ $port }.

watch-switched--asked =
    .why = Somebody asked for it with SENTINEL FAILOVER.
    .advice = Nothing, if it was planned; otherwise look for the script that sent it, such as a hook that runs before a pod stops.

watch-switched--busy =
    .why = The old master did not answer within down-after-milliseconds, and at that time { $busy-writer } was held up by its disk or by a script.
    .advice = Remove what holds it up (see SLOWLOG GET and LATENCY DOCTOR), or raise down-after-milliseconds above the longest pause.

watch-switched--stopped =
    .why = { $stop-writer } had been told to shut down, and then the old master no longer answered the sentinels.
    .advice = Follow [repair:start-server], and the sentinels make it a replica; clients have to ask a sentinel for the new address.

watch-switched--silent =
    .why = The old master did not answer within down-after-milliseconds; the log does not show whether it was stopped, busy or cut off.
    .advice = Read its log and SLOWLOG from that minute, and raise down-after-milliseconds if it was only slow; clients have to ask a sentinel for the new address.

watch-switched--newcomer =
    .why = The news came from the sentinel at { $told-ip }:{ $told-port }, which this one had only just met; it may have restarted, or belong to another installation that uses the same name for its master.
    .advice = Check at once that the new master is one of yours, since the replicas copy its data; give each installation its own master name and password.

watch-switched--not-shown =
    .why = These lines do not show why; the sentinel that led the failover has logged it.
    .advice = Add the logs of the other sentinels; clients have to ask a sentinel for the new address.

watch-finished =
    .what = The sentinels have replaced the master "{ $name }" with { $new-who }, and the failover is complete.

watch-finished--asked =
    .why = Somebody asked for it with SENTINEL FAILOVER, as hooks do before a pod stops.
    .advice = Nothing, if it was planned; clients have to ask a sentinel for the new address.

watch-finished--down =
    .why = The old master did not answer within down-after-milliseconds; the log does not show whether it was stopped, busy or cut off.
    .advice = Read its log from that minute. Clients have to ask a sentinel for the new address: if they keep failing, they still use the old one.

watch-finished--not-shown =
    .why = These lines do not show whether the old master was down, or somebody sent SENTINEL FAILOVER.
    .advice = Look for +sdown and +odown in the earlier lines; clients have to ask a sentinel for the new address.

watch-promoted =
    .what = A sentinel is leading a failover: it has made { $ip }:{ $port } the master, and the lines end before clients are sent there.

watch-promoted--asked =
    .why = Somebody asked for it with SENTINEL FAILOVER, as hooks do before a pod stops.
    .advice = Nothing, if it was planned; clients have to ask a sentinel for the new address.

watch-promoted--down =
    .why = The old master did not answer within down-after-milliseconds; the log does not show whether it was stopped, busy or cut off.
    .advice = Read its log from that minute. Clients have to ask a sentinel for the new address: if they keep failing, they still use the old one.

watch-promoted--not-shown =
    .why = The sentinels considered the old master down, or somebody sent SENTINEL FAILOVER; earlier lines say which.
    .advice = Look for +switch-master in the next lines, and for +sdown and +odown in the earlier ones.

watch-obeyed =
    .what = A sentinel chose { $who } to replace the master, and { $new-writer } has taken that role.

watch-obeyed--asked =
    .why = Somebody asked for it with SENTINEL FAILOVER, as hooks do before a pod stops.
    .advice = Nothing, if it was planned; clients have to ask a sentinel for the new address.

watch-obeyed--down =
    .why = The old master did not answer within down-after-milliseconds; the log does not show whether it was stopped, busy or cut off.
    .advice = Read its log from that minute. Clients have to ask a sentinel for the new address: if they keep failing, they still use the old one.

watch-obeyed--not-shown =
    .why = These lines do not show whether the old master was down, or somebody sent SENTINEL FAILOVER.
    .advice = Let clients ask a sentinel for the new address and reconnect: the old master becomes a replica and rejects writes (READONLY).

watch-picked =
    .what = { $writer } leads a failover and has chosen { $who }; the lines end before that replica has become the master.

watch-picked--asked =
    .why = Somebody asked for it with SENTINEL FAILOVER, as hooks do before a pod stops.
    .advice = Look for +switch-master in the next seconds; if it does not come, check that no rename-command or ACL on the replica blocks the commands with which a sentinel changes its role.

watch-picked--down =
    .why = The sentinels considered the master down; a promotion normally takes about a second, and hangs if the replica rejects the sentinel's commands.
    .advice = Look for +switch-master in the next seconds; if it does not come, check that no rename-command or ACL on the replica blocks the commands with which a sentinel changes its role.

tilt =
    .what = { $writer } went into TILT mode, in which it starts no failover until it has run smoothly for 30 seconds.

tilt--names =
    .why = It was held up for two seconds or more while it could not resolve { $host-name }, and a sentinel does nothing else while it waits for DNS.
    .advice = Give the servers addresses that always resolve quickly (fixed IPs, or a service for each pod), or make failed DNS look-ups quick.

tilt--not-shown =
    .why = Its timer did not run for two seconds or more, or the clock jumped; the log does not show which.
    .advice = Check for CPU limits, a paused virtual machine, a slow disk, slow DNS if it uses host names, and steps of the clock.

watch-stuck =
    .what = { $writer } gets no proper answer from the master "{ $name }" at { $ip }:{ $port }, and the log shows no failover.

watch-stuck--names =
    .why = It cannot resolve { $host-name }, and fewer sentinels than the quorum have agreed that the master is down.
    .advice = Give the servers addresses that stay valid while they are stopped (fixed IPs, or a service for each pod), and use the latest patch release.

watch-stuck--peers-down =
    .why = A failover needs the quorum to agree, and the sentinel at { $peer-ip }:{ $peer-port } does not answer either.
    .advice = Run at least three sentinels on different machines, and check that they reach each other (port, bind, protected-mode, password) with SENTINEL CKQUORUM { $name }.

watch-stuck--loopback =
    .why = It has found no replica since its start, and looks for the master at { $ip }, which is its own machine or container.
    .advice = Give it the master's real address with [repair:sentinel-failover], and auth-pass if there is a password; Kubernetes operators start with such an address and replace it later.

watch-stuck--never-seen =
    .why = It has found no replica and no other sentinel since its start, and it learns of those only through the master, so it may never have reached it.
    .advice = From the sentinel's machine, try "redis-cli -h { $ip } -p { $port } ping"; check the address, bind and protected-mode of the master, and the sentinel's password for it.

watch-stuck--no-quorum =
    .why = There is no +odown, so fewer sentinels than the quorum have agreed; if the master is really down, the sentinels usually cannot talk to each other, or too few of them are running.
    .advice = Run SENTINEL CKQUORUM { $name }, and check the sentinels' bind, protected-mode and passwords; if the master is running, check this sentinel's auth-pass and its way there.

watch-begun =
    .what = The sentinels agree that the master "{ $name }" is down, and the lines end before it is replaced.

watch-begun--since-start =
    .why = The sentinel has only just started, and the log shows no replica being found, so it may never have reached that master: the address may be old, or the password missing.
    .advice = Check that the master is still at that address (pods get new ones) and that auth-pass is right, and look at SENTINEL REPLICAS { $name }.

watch-begun--no-replica =
    .why = The only replica in these lines, { $replica-who }, does not answer this sentinel either, so there may be nobody to promote.
    .advice = Check that the replica runs and can be reached at that address; behind NAT or in containers, set replica-announce-ip.

watch-begun--restarted =
    .why = It had just been restarted, and then did not answer within down-after-milliseconds: it may be restarting in a loop.
    .advice = Read its own log to see why it restarts, and look for +switch-master or -failover-abort in the next lines of all sentinels.

watch-begun--led =
    .why = It did not answer within down-after-milliseconds, and { $leader-writer } has won the vote to lead the failover.
    .advice = Look for +switch-master or -failover-abort in the next lines of that sentinel; SENTINEL REPLICAS { $name } shows whether a replica can take over.

watch-begun--waiting =
    .why = This sentinel has voted or tried already, and starts no failover before { $delay-when }.
    .advice = Read the log of the sentinel that got the vote: it says how the failover went.

watch-begun--not-shown =
    .why = The master did not answer within down-after-milliseconds; the log does not show why.
    .advice = Add the later lines of all sentinels, and run SENTINEL CKQUORUM { $name }.

watch-racing =
    .what = The master "{ $name }" is gone, and { $writer } has begun a failover; the lines end before a replica takes over.

watch-racing--asked =
    .why = Somebody sent SENTINEL FAILOVER, as hooks do before a pod stops, and the master stopped before the failover was complete.
    .advice = Look for +switch-master in the next lines; let the master and that sentinel run until it is there (terminationGracePeriodSeconds).

watch-racing--gone =
    .why = Its replicas have lost it. If the sentinel that leads stops too, as when it shares a pod with the master, the others wait twice failover-timeout before they try.
    .advice = Look for +switch-master or -failover-abort in the next lines of all sentinels, and run SENTINEL CKQUORUM { $name }.

watch-forgot =
    .what = { $writer } was told to forget the replicas of "{ $name }" just after a server had gone, and the log shows none being found again.

watch-forgot--reset =
    .why = A client sent SENTINEL RESET, as start scripts do. A sentinel learns of replicas only from a working master, so if the master is gone, it knows nobody to promote.
    .advice = Check SENTINEL REPLICAS { $name }; if it is empty and the master is gone, follow [repair:sentinel-failover].

watch-blip =
    .what = The master "{ $name }" did not answer { $writer } for a while, and came back without being replaced.

watch-blip--restarted =
    .why = It was restarted, and was back before a failover was complete.
    .advice = Check that it came back with its data: the replicas copy an empty master, too.

watch-blip--not-shown =
    .why = It was silent for longer than down-after-milliseconds; the log does not show whether it was busy or cut off.
    .advice = Read its log and SLOWLOG from that minute, and raise down-after-milliseconds if such pauses are normal.

peers =
    .what = { $writer } keeps replacing its entry for another sentinel.

peers--same-id =
    .why = One ID keeps arriving from different addresses: a copied sentinel.conf gave two sentinels the same myid, or one sentinel has several addresses.
    .advice = Compare "sentinel myid" in all files: a sentinel that starts without that line gets a new ID. Give each one address with "sentinel announce-ip".

peers-twice =
    .what = { $writer } keeps replacing its entry for another sentinel.

peers-twice--addresses =
    .why = One sentinel is heard at several addresses (such as 127.0.0.1 and a network card), or several sentinels at one (behind NAT).
    .advice = Give each sentinel one address of its own with bind or "sentinel announce-ip", and monitor the master by an address that is not 127.0.0.1.

watch-others =
    .what = { $writer } gets no proper answer from the server at { $ip }:{ $port }.

watch-others--never-reached =
    .why = That sentinel was found through the master a moment earlier and then gave no answer, so it is probably running but cannot be reached; without it there may be no majority for a failover.
    .advice = Open its port in the firewall, and check its bind, protected-mode and password; behind NAT or in containers, set "sentinel announce-ip".

watch-others--replica-never-reached =
    .why = The master had reported that replica a moment earlier, so it is probably running, but not reachable at this address or with the sentinel's password; it cannot take over.
    .advice = Behind NAT, Docker or a service mesh, set replica-announce-ip and replica-announce-port; also check its bind, and that it has the master's password.

watch-others--sentinel =
    .why = That sentinel is stopped, unreachable at this address, or rejects the connection; it still counts when a majority is needed.
    .advice = Check its port, bind, protected-mode, password and announce-ip; if it is gone for good, let the others drop it with the last steps of [repair:sentinel-failover].

watch-others--replica =
    .why = That replica is stopped, unreachable at this address, or rejects the sentinel, so it cannot take over.
    .advice = Check that it is running and has the master's password; behind NAT or in containers, set replica-announce-ip.

watch-others-back =
    .what = The server at { $ip }:{ $port } did not answer { $writer } for a while, and is back.

watch-others-back--sentinel =
    .why = That is another sentinel, so no failover follows; but while it is silent, it cannot help to reach the quorum.
    .advice = Read its log from that minute for restarts and +tilt, and check the load of its machine.

watch-others-back--not-shown =
    .why = It is not the master, so no failover follows; the log does not show whether it was restarted, busy or cut off.
    .advice = If it repeats, read its own log from that minute, and check that down-after-milliseconds is not too short.

watch-waiting =
    .what = { $writer } will not start a failover for a while.

watch-waiting--earlier =
    .why = It waits twice failover-timeout after it has tried a failover or voted for one; these lines do not show how that one ended.
    .advice = Look for "-failover-abort" in the earlier lines of all sentinels, and add those.

repointing =
    .what = { $writer } tells the replica { $who } again and again which master to follow.

repointing--differs =
    .why = The master that the replica reports is not the address that the sentinel has: a host name against an IP, NAT, or something that changes it back.
    .advice = Compare master_host in the replica's INFO with SENTINEL MASTER, and use the same address everywhere; host names need Redis 6.2 and resolve-hostnames.

corrected =
    .what = { $writer } told { $who } to be a replica.

corrected--own-view =
    .why = That server called itself a master, and the sentinels have another one; an old master does so when it comes back.
    .advice = Writes that it took meanwhile are lost. Sentinels undo a change of roles that is made by hand; to change the master, follow [repair:sentinel-failover].

rebooted =
    .what = { $writer } noticed that { $who } has been restarted.

rebooted--master =
    .why = Something outside restarted this master so quickly that no failover began; a sentinel only reports a restart and never causes one.
    .advice = Check that it came back with its data, since the replicas copy an empty master, too; its own log says how it ended.

rebooted--old-file =
    .why = Something outside restarts it, and it comes back with another master in its file, which the sentinel corrects; a sentinel never restarts a server.
    .advice = Look for a job or a configuration manager (cron, Puppet, Ansible) that rewrites its file and restarts it.

rebooted--outside =
    .why = Something outside restarted it; a sentinel only reports a restart and never causes one.
    .advice = Read its own log, and ask what runs it: journalctl or "kubectl describe pod".

redirected =
    .what = The server that { $writer } watched as the master calls itself a replica.

redirected--follows =
    .why = This early sentinel then turns to that server's master; if the line repeats, the servers are following each other.
    .advice = Choose the server that has the data and set the roles with [repair:sentinel-failover]; then remove slaveof from its file, and upgrade.

names =
    .what = { $writer } cannot resolve the host name { $name }.

names--dns =
    .why = Either DNS has no such name at the moment, as with a stopped container or pod, or host names are not switched on.
    .advice = Set "sentinel resolve-hostnames yes" (Redis 6.2 and later), and use names or IP addresses that stay valid while a server is stopped.

names-unnamed =
    .what = { $writer } cannot resolve a host name.

names-unnamed--dns =
    .why = Either DNS has no such name at the moment, as with a stopped container or pod, or host names are not switched on.
    .advice = Set "sentinel resolve-hostnames yes" (Redis 6.2 and later), and use names or IP addresses that stay valid while a server is stopped.

config =
    .what = { $writer } cannot write its configuration file, so a restart would undo what it has learned.

config--mounted =
    .why = It replaces the file by renaming a new one, which fails when the file alone is mounted into a container.
    .advice = Mount the folder instead of the file.

config--system =
    .why = The operating system says: { $why }.
    .advice = Let the server's user write to the file and to its folder, where a temporary file is created.

hook =
    .what = A script that { $writer } runs on events failed, or took too long.

hook--script =
    .why = It is the notification-script or the client-reconfig-script; the failover itself does not depend on it.
    .advice = Run it by hand as the sentinel's user: it needs a #! line, has to be executable, and must end with status 0 within 60 seconds.
