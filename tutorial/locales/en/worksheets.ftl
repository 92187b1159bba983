### The text of each `step` row of the worksheets in lessons/.

# Follows a reference to a repair procedure with the command that prints it.
repair-reference = { $title } (slotscope repairs { $id })

## start.txt

cluster-start = Start six servers, on ports 7000 to 7005. Each gets its own folder in slotscope-cluster.
cluster-create = Create the cluster, as redis-cli --cluster create does. 7000, 7001 and 7002 become masters; 7003, 7004 and 7005 are their replicas, in this order. For this exercise, ignore the warning that they share one machine.

## stop.txt

cluster-stop = Stop all servers, and remove their folders. That deletes their keys, so check first that this folder holds only the cluster of these steps.

## 01-nodes

nodes-start = Start three servers, each in its own folder.
nodes-meet = Introduce 7001 and 7002 to 7000 with CLUSTER MEET.
nodes-gossip = A moment later, 7001 has learned about 7002 through gossip. The number after the @ is the bus port.
nodes-stop = Stop the servers, and remove their folders.

## 02-slots

slots-keyslot = Any server can calculate the slot of a key.
slots-crossslot = A command with keys in two slots is rejected. It works if both keys have the same hash tag, the text in braces.

## 03-create

create-start = Start six servers, each in its own folder. Don't run the create command that the output suggests: you will do that part by hand.
create-no-owner = No slot has an owner, so 7000 rejects the command.
create-assign-slots = Assign the slots, then introduce the servers to each other.
create-write = Once the servers agree on who owns the slots, the write succeeds.
create-replicate = Make 7003 a replica of 7000. The inner command gets the node ID of 7000. 7004 and 7005 remain masters without slots.

## 04-moved

moved-redirect = Send a command to a server that doesn't own the key's slot. With -c, redis-cli follows the redirect.
moved-slot-map = Fetch the slot map. The slot of foo is in the range that starts at 10923. Replicas may appear a little later.
moved-readonly = 7005 is the replica of 7002. It redirects even reads, until you send READONLY.

## 05-reshard

reshard-write = Store hello on 7000, and ask for its slot: 866.
reshard-migrate-key = Mark slot 866 as importing on 7002 and as migrating on 7000. Then migrate its key.
reshard-ask = During the migration, 7000 redirects you with ASK. 7002 serves the key only after ASKING.
reshard-assign-slot = Assign the slot to 7002.
reshard-many-slots = One command does all these steps for many slots. Move 100 more from 7000 to 7002. They start at slot 0, so they are listed before 866.

## 06-ok

acks-write = Write foo, which belongs to 7002. If the new cluster still answers CLUSTERDOWN, try again.
acks-wait = WAIT 1 1000 waits until 1 replica has the write, for at most 1000 ms. Its answer is the number of replicas that have it. Send it on the same connection as the write.
acks-freeze-replica = Freeze the replica and write again. The master still says OK, but WAIT returns 0.
acks-unfreeze-replica = Unfreeze the replica, and it receives v3. If 7002 had died first, v3 could have been lost. OK only means that the master has the write.

## 07-heartbeats

heartbeats-count = Check how many PINGs 7000 has sent so far.
heartbeats-measure = Read the counter twice, five seconds apart. The difference is the number of PINGs in that time.
heartbeats-short-timeout = Set the node timeout to one second on every server, and measure again. The difference is larger.

## 08-silence

silence-check-replica = Check that the replica of 7002 is in sync.
silence-freeze = Freeze 7001 and 7002. Their processes still exist, but don't answer.
silence-pfail = Five seconds later, 7000 suspects both (PFAIL, shown as “fail?”). One of three masters is not a majority, so neither is marked as down.
silence-fail = Unfreeze 7001. Now two of three masters get no answer from 7002, and it counts as down.
silence-unfreeze = Unfreeze 7002, too. It is alive, but its replica has taken over in the meantime.

## 09-failover

failover-check-replica = Check that the replica of 7002 is in sync.
failover-kill = Kill 7002, as kill -9 does. After five seconds, the others agree that it is down.
failover-write = A moment later, 7005 has taken over the slots of 7002, and you can write foo again.
failover-read-log = The log of 7005 shows the steps: it waited, asked for votes, and won.
failover-restart = Restart 7002: it comes back as a replica, which the output calls “slave”.

## 10-refused

refused-kill = Kill two of the three masters.
refused-no-majority = 7000 suspects both masters. Without a majority, no replica takes over, however long you wait.
refused-takeover = Tell the replicas of the dead masters to take over. All slots are then served again, without 7001 and 7002. On a cluster of your own, follow [repair:takeover].

## 11-epochs

epochs-check-replica = Check that the replica of 7002 is in sync.
epochs-read = The config epoch of 7002 is 3. It is the number before the word “connected”.
epochs-kill = Kill 7002, as kill -9 does. Its replica wins the election, and claims the same slots with config epoch 7.
epochs-restart = Restart 7002. Its saved config epoch, 3, is lower than 7, so it becomes a replica.

## 12-wall

partition-find-owner = 7001 owns the slot of this key.
partition-freeze = Freeze the other two masters. To 7001, this looks like a partition. At first, it keeps accepting writes.
partition-minority = After a few seconds, 7001 detects that it is in the minority, and rejects writes.
partition-unfreeze = Unfreeze both masters.
partition-start = Slotscope's own servers let you cut the links between them. Start a cluster of six.
partition-cut = Isolate 7002 from the other servers. You can still reach it, and it accepts a write.
partition-failover = The replica of 7002 takes over.
partition-heal = Repair the network. 7002 becomes a replica, and the acknowledged write is lost.
partition-stop = Stop them, and remove their files. That deletes their keys, so check first that this folder holds only the cluster of these steps.

## 13-change

manual-check-replica = Check that the replica of 7002 is in sync.
manual-start-counter = foo belongs to 7002. In a second terminal, increment it ten times a second. Leave that command running.
manual-ask-master = In the first terminal, send CLUSTER FAILOVER to 7002. A master rejects this command.
manual-ask-replica = Send the command to the replica, 7005. A moment later, 7005 is the master.
manual-check-role = 7002 is now a replica, which the output calls “slave”.
manual-shutdown = Shut down 7002. The counter in the second terminal continues without an error.
manual-stop-counter = Press Ctrl-C in the second terminal to stop the counter.
manual-restart = Restart 7002. Repeat the second command until the link is up, which means that 7002 has synchronised.
manual-force = Freeze the master, 7005. Then force a failover to 7002, without waiting for the node timeout. On a cluster of your own, follow [repair:force-failover].
manual-unfreeze = Unfreeze the old master: it becomes a replica.
manual-takeover = Stop 7001 and 7002, so that only 7000 can vote. With TAKEOVER, the replica of 7002 needs no votes. Two masters can then vote, and they elect the replica of 7001. On a cluster of your own, follow [repair:takeover].

## 14-more

scale-add-master = Start a seventh server, 7006, and add it to the cluster.
scale-wait-for-slots = At first, 7006 answers CLUSTERDOWN. Repeat the command until you get a redirect.
scale-add-replica = Start an eighth server, 7007, and add it too.
scale-replicate = Make 7007 a replica of 7006. If it doesn't know 7006 yet, try again.
scale-wait-for-gossip = Wait until the other two masters know all eight servers.
scale-reshard = Move 1000 slots to 7006, some from each master.
scale-remove-rejected = Try to remove 7006. The command fails, because 7006 still owns slots.
scale-drain = Move the slots of 7006 to 7000. 7006 automatically becomes a replica, which the output calls “slave”.
scale-remove = This command tells all servers to forget 7006. 7001 now knows seven servers instead of eight. For a dead server, follow [repair:forget-node].
scale-stop = Stop the two servers that you added.

## 15-spare

spare-add = Add a seventh server, 7006, as a replica of 7000. Now 7000 has two replicas, the others have one each.
spare-wait = A spare replica only moves to a master that it has seen with a replica. Wait until both replicas of 7000 know that 7004 follows 7001.
spare-stop-replica = Stop the only replica of 7001.
spare-migration = Wait 10 to 15 seconds. One of the two replicas of 7000 migrates to 7001.
spare-stop-master = Now stop 7001 too. For a few seconds, writes to its slots fail with “Connection refused”. Then its new replica takes over.

## 16-upgrade

upgrade-write = Write hello, which belongs to 7000.
upgrade-check-replica = Check that 7003, the replica of 7000, is connected.
upgrade-restart-replica = First restart the replica. For a real upgrade, start the new Redis at this point.
upgrade-failover = Let 7003 take over. 7000 becomes its replica, which the output calls “slave”.
upgrade-restart-master = Now restart 7000. It comes back as a replica, and catches up with the new master.
upgrade-start-standalone = Start a standalone server, whose data you will import.
upgrade-import = Rename the keys, so that {"{"}lucy{"}"} puts both in one slot. Then import them.
upgrade-crossslot = In the cluster, RENAME cannot move a key to another slot.
upgrade-stop-standalone = Stop the standalone server.

## 17-friday

friday-open-slot = Start migrating slot 507 from 7000 to 7002, and leave the migration unfinished.
friday-break-link = Give a replica a password that its master doesn't have, and disconnect the replica.
friday-break-disk = Imitate a full disk: a folder with the name of the snapshot file keeps 7002 from saving.
friday-looks-fine = The cluster state is still ok.
friday-diagnose = Check slots, replication and persistence to find all three faults.
friday-repair-disk = Repair the disk first. If it were really full, 7002 would exit when it receives the slot.
friday-repair-slot = Then finish the migration. On a cluster of your own, follow [repair:close-slot].
friday-repair-link = Clear the password. That is safe here, because the master has all the keys. On a cluster of your own, follow [repair:repair-replication].

## 18-sentinel

sentinel-check-port = Check that port 6379 is free: the connection should be refused. If this prints PONG, a Redis of your own is running there, and this sheet would shut it down. In that case, use slotscope sheet sentinel --port 7100.
sentinel-start-servers = Start a master and two replicas. 6380 has the better priority for a failover.
sentinel-start = Start three Sentinels that monitor the master under the name m. Each needs its own configuration file, where it also saves its state. They take a few seconds to find each other.
sentinel-failover = Shut down the master. After about seven seconds, the Sentinels report a new master.
sentinel-old-master = Restart the old master, and write to it right away. It accepts the write, although it has been replaced.
sentinel-demotion = About ten seconds later, a Sentinel makes the old master a replica. A few seconds after that, the key z is lost.
sentinel-no-majority = Stop two Sentinels, and lower the quorum to 1. After five seconds, the last Sentinel notices that they are down. It can mark the master as down alone, but a failover still needs two of the three votes.
sentinel-stop = Stop all servers and Sentinels.
