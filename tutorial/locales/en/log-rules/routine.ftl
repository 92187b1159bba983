### Messages for tutorial/logs/rules/routine.toml.

copy-history =
    .what = A replica could not continue where it had stopped, and { $writer } has to send all data again.

copy-history--restarted =
    .why = It has just started, and does not share the replica's history of writes; the replica replaces all its data with this server's.
    .advice = With a new replica this is normal; after a restart, check with DBSIZE that the master came back with its data, since an empty one empties its replicas.

copy-history--history =
    .why = The two have different histories of writes, as after a restart of either or with a new replica.
    .advice = Once, this is normal; if it repeats, find out which server keeps restarting.

watch-voting =
    .what = The sentinels are choosing which of them leads a failover, and the lines end before a master is replaced.

watch-voting--not-shown =
    .why = They considered a master down, or somebody sent SENTINEL FAILOVER; earlier lines say which.
    .advice = Look for +switch-master or -failover-abort in the next lines of all sentinels.

repointing-once =
    .what = { $writer } told the replica { $who } which master to follow.

repointing-once--differs =
    .why = That replica was following another address than the sentinels have for the master, as after a restart with an old file.
    .advice = Once, this is harmless; if it repeats, compare master_host in the replica's INFO with SENTINEL MASTER.

watch-reset =
    .what = { $writer } was told to forget the replicas and the other sentinels of "{ $name }", and looks for them again.

watch-reset--client =
    .why = A client sent SENTINEL RESET, as operators and start scripts do when they count more sentinels or replicas than they expect.
    .advice = Once, this is harmless while the master is up; if it repeats, read the operator's log, and check that no other group uses the same master name and addresses.

failover-handing =
    .what = { $writer } has paused its writes to hand its slots to the replica { $who }; the lines end before the result.

failover-handing--manual =
    .why = Somebody sent CLUSTER FAILOVER to that replica.
    .advice = Check with ROLE that the roles have changed; if not, the replica's log says why.

moved =
    .what = { $writer } now looks for { $who } at { $addr }.

moved--loopback =
    .why = A message of that server came from this address, which is right only if both run on one machine; otherwise a proxy or the order in bind is the cause.
    .advice = If they run on different machines or pods, set cluster-announce-ip on every server.

moved--source =
    .why = That server announced this address, or its messages come from there: normal after a pod has restarted, but wrong if it is the address of a NAT gateway.
    .advice = If servers or clients cannot reach it there, or the address keeps changing, set cluster-announce-ip, cluster-announce-port and cluster-announce-bus-port.
