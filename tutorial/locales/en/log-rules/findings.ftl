### What happened, for each finding of tutorial/logs/rules/findings.toml.
### $who-as-master is $who with that role, or the role alone if the log has no name.

finding-data-loss =
    .what = { $who } restarted with less data than it had and stayed the master. { $replica-as-replica } then replaced its own data with a copy of that.

finding-data-loss-replica =
    .what = { $replica } lost its master, reconnected, and replaced its own data with a copy that has no keys.

finding-last-copy =
    .what = { $who-as-master } restarted with less data than it had. { $replica-as-replica } has not synced since, so it may hold the last copy.

finding-failover-empty =
    .what = { $new } took over from its master before it had received that master's data.

finding-merged =
    .what = { $all } gave up all slots to masters that had held no election. A master that does so becomes a replica, and its keys are replaced.

finding-demoted =
    .what = { $who } has lost its last slot to { $new }, and is no longer a master with slots.

finding-repointed =
    .what = { $who } now follows { $new }, which has got the slots of its master.

finding-new-id-master =
    .what = { $who-as-master } came back as a new node. Its old node ID still owns the slots, and no replica has taken over. CLUSTER INFO on the others can still say ok.

finding-new-id =
    .what = { $who } came back as a new node, with a new node ID.

finding-reset-master =
    .what = { $who-as-master } was reset and has left the cluster. Its old node ID still owns the slots, and no replica has taken over.

finding-reset =
    .what = { $who } was reset and has left the cluster.

finding-follows-itself =
    .what = { $who } is trying to replicate from { $address }, which is now its own address.

finding-addresses-swapped =
    .what = { $all } came back at each other's addresses.

finding-addresses-changed =
    .what = The address of { $all } has changed, and other servers have learned the new one.

finding-stale-replica =
    .what = { $replica } keeps dialling { $old }, where its master no longer is.

finding-apart =
    .what = The masters { $all } were running, but could not reach each other and stopped serving clients (CLUSTERDOWN).

finding-restart-all =
    .what = All { $n } servers in these logs were stopped together, and have started again.

finding-stopped-all =
    .what = All { $n } servers in these logs were stopped together. These logs do not show { $all } running again.

finding-majority-lost =
    .what = The masters { $all } went away together. The rest are not a majority, so they stopped serving clients, and no replica could take over.

finding-several =
    .what = { $all } went away together.

finding-failover =
    .what = { $who-as-master } stopped answering, and { $new } took over.

finding-failover-won =
    .what = { $new } took over from its master.

finding-failover-several =
    .what = { $new } became masters.

finding-failover-manual =
    .what = { $new } took over from its master because it was told to.

finding-no-failover =
    .what = { $who-as-master } was marked as down (FAIL), and no replica took over by itself.

finding-master-down =
    .what = { $who-as-master } is away, and these logs show no replica taking over.

finding-master-returned =
    .what = { $who-as-master } was away, and came back before any replica had taken over.

finding-replica-down =
    .what = { $who-as-replica } is away. Its master has one replica fewer that could take over.

finding-replica-returned =
    .what = { $who-as-replica } was away, and is back.

finding-server-down =
    .what = The cluster considers { $who } down (FAIL).

finding-server-returned =
    .what = { $who } was marked as down (FAIL), and has answered again.

finding-no-failure =
    .what = These logs show no failure of the cluster.

finding-sync-loop =
    .what = { $replica } has begun a full sync { $n } times in a row.

finding-slot-open =
    .what = { $who } marked slot { $slot } as moving, and no later line removes that mark.
