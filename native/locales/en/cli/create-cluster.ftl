### `slotscope create-cluster`

## Finding the nodes

cluster-wrong-folder = there are no nodes in the folder { $dir }, but a server answers on port { $port }. If `create-cluster` started it, go to the folder where you did that. `{ $watch }` shows it from here
cluster-empty-folder = there are no nodes in the folder { $dir }: go to where you started them, or run `{ $start }` to make new ones

## Status tables

cluster-health-pfail = PFAIL: { $suspected } of { $asked } suspect it
cluster-health-fail = FAIL: { $failed } of { $asked } know it
cluster-legend =
    slots  A key's name decides which of the 16384 slots it is in (slotscope sheet hash-slots)
    epoch  If two nodes claim the same slots, the higher number wins. A node that takes over
           slots gets a new one: six new nodes have used 1 to 6 (slotscope sheet epochs)
cluster-column-node = node
cluster-column-slots = slots
cluster-column-epoch = epoch
cluster-column-health = the others say
cluster-no-node-answers = No node answers.
cluster-not-created = They do not know each other yet: `slotscope create-cluster create`
cluster-down = All nodes report that the cluster is down. They reject all reads and writes.
cluster-partly-down = These nodes reject all reads and writes for now: { $ports }. That happens when a node cannot reach a majority of the masters, when a slot has no working master, and for a few seconds after a master rejoins.
cluster-ok-slot-moving = The cluster is ok. Slot { $slot } is being handed over right now.
cluster-ok = The cluster is ok: every slot has a master that answers.
cluster-no-replica = No running replica for { $ports }: if { $count ->
        [one] it fails
       *[other] one of them fails
    }, no server can take over.
cluster-open-slot = Slot { $slot } is half moved. If nobody is moving it any more, run `slotscope cli --cluster fix 127.0.0.1:{ $port }`. By hand: slotscope repairs close-slot
cluster-password-needed = A password is needed to ask { $ports }: set the variable { $variable }, or write `requirepass` into the redis.conf of its folder.
cluster-disk-error = { $port } cannot write its { $file ->
        [rdb] snapshot
       *[aof] append only file
    }, so it rejects writes (MISCONF). Is the disk full? Free some space, and the server recovers by itself. Its log has the details.
cluster-masterauth-missing = { $replica } cannot copy { $master }, which requires a password. If { $master } has all the keys (slotscope repairs repair-replication): `slotscope cli -p { $replica } CONFIG SET masterauth` and the password of { $master }. Write the same into its redis.conf.
cluster-node-loading = { $port } is still loading its data.
cluster-node-no-answer = does not answer
cluster-node-state = is { $process }
cluster-failure-unnoticed = { $port } { $state }, and the others have not noticed yet.
cluster-failover-pending = { $port } { $state }, and no replica has taken over its slots yet.
cluster-stale-master-accepts = the writes that it accepts now will be lost
cluster-stale-master-rejects = it has noticed, and now rejects writes. The writes that it accepted since the partition will be lost, and applications that still use it get errors
cluster-slot-conflict = { $old } and { $new } claim the same slots. { $old } has the lower config epoch: { $consequence }.
cluster-unjoined-nodes = Not in the cluster yet: { $ports }. `slotscope cli --cluster add-node 127.0.0.1:{ $first } 127.0.0.1:{ $member }` adds { $first } as a master without slots; with `--cluster-slave` at the end, as a replica.

## Why no failover happens

cluster-or-separator = {" "}or{" "}
cluster-no-majority = Masters that answer: { $answering } of { $total }, and a replica needs the votes of { $needed } to take over. { $ports } has to come back.
cluster-master-without-replica = { $port } is gone, and it has no running replica. Restart { $port } to get its keys back.
cluster-stale-replica = { $replica } does not take over for { $port }: it has not reached it since its own start, so its copy may be old. { $port } has to come back, unless you tell { $replica } to take over (slotscope repairs force-failover).

## Events below the table of `watch`

cluster-event-slot-moved = slot { $slot } moved from { $from } to { $to }
cluster-event-slots-moved = { $count } slots moved from { $from } to { $to }
cluster-event-up = the cluster is serving clients again
cluster-event-demoted = { $change }: { $master } has the higher config epoch, and keeps the slots unless you type `slotscope cli -p { $port } CLUSTER FAILOVER`
cluster-event-link-down = { $port } has no link to its master
cluster-event-link-up = { $port } has a link to its master
cluster-event-health = { $port }, as the others see it: { $health }
cluster-event-down = CLUSTERDOWN: the cluster rejects all reads and writes
cluster-and-separator = {" "}and{" "}
cluster-event-down-no-majority = CLUSTERDOWN: without { $ports } there is no majority. The remaining nodes reject all reads and writes, because they could be on the minority side of a partition
cluster-event-down-uncovered = CLUSTERDOWN: the slots of { $ports } have no working master, so the whole cluster rejects reads and writes (with cluster-require-full-coverage no, the other slots keep working)

## Changing the membership

cluster-not-running = no cluster is running in this folder, so nothing was changed. `{ $status }` shows what is missing
cluster-node-unreachable = { $port } does not answer
cluster-wait-timed-out = { $problem }. `{ $status }` shows the current state
cluster-unknown-port = the cluster has no server on port { $port }. Its ports are { $ports }
cluster-no-master-answers = no master answers
cluster-all-nodes-needed = { $port } does not answer, and slots can move only while all servers answer. First run `{ $restart } { $port }`, or `{ $replace } { $port }` if its machine is gone
cluster-slots-disagree = the servers do not agree on who owns the slots
cluster-reshard-progress = { $moved } slots so far
cluster-manager-failed =
    that failed:
    { $output }`{ $status }` shows the current state

## `add`

cluster-next-step = Next: { $status }
cluster-add-not-a-master = { $port } is a replica itself, and only a master can have one: `--of { $master }`
cluster-add-master-unreachable = { $port } does not answer, so a new replica could not copy it
cluster-moving-slots = Moving { $count } slots to { $to }, with their keys.
cluster-add-master-done = { $port } is a master with { $slots } slots.
cluster-add-sync-pending = { $port } has not finished syncing with { $master }
cluster-add-replica-done = { $port } is a replica of { $master }, and has its keys.
cluster-add-meet-pending = { $port } has not completed its handshake with the others
cluster-add-no-free-port = no port above { $last } is free

## `remove` and `replace`

cluster-remove-foreign-node = { $port } was not started in this folder, so it stays. `slotscope cli --cluster del-node` removes any server; for one that is gone, see slotscope repairs forget-node
cluster-remove-last-node = { $port } is the last running server of this folder
cluster-remove-done = { $port } has left the cluster, and its files are removed.
cluster-remove-replica-moved = Its replica { $replica } follows another master now. To remove it, too: { $remove } { $replica }
cluster-replace-still-running = { $port } is still running, and `replace` is for a server whose machine is gone. `{ $kill } { $port }` simulates that
cluster-replace-port-taken = another program is using port { $port } now. To use a different port, run `{ $remove } { $port }`, then `{ $add } --of` with the port of a master
cluster-replace-no-program = there is no program { $program }, so nothing was changed
cluster-replace-forgotten = The old { $port } is forgotten, and its files are removed. A new, empty server takes its port.
cluster-remove-add-first = First run `{ $add }`
cluster-remove-failover-first = First let its replica take over: `slotscope cli -p { $replica } CLUSTER FAILOVER`
cluster-remove-too-few-masters = without { $port } fewer than three masters would be left, too few to vote when one fails. { $advice }
cluster-remove-awaiting-failover = Waiting until a replica has taken over.
cluster-remove-no-failover = no replica has taken over
cluster-remove-only-copy =
    no running master has the keys of { $port }, so nothing was changed.
    { $reasons }
cluster-remove-forget-incomplete = These servers do not answer, so they still know the removed node: { $ports }. If one of them comes back, run: { $call } CLUSTER FORGET { $id }
cluster-remove-files-kept = These files do not belong to a server, so they stay in { $folder }: { $files }
