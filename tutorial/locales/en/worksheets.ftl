### The text of each `step` row of the worksheets in lessons/.

# Follows a reference to a repair procedure with the command that prints it.
repair-reference = { $title } (slotscope repairs { $id })

## start.txt

cluster-start = Start six servers, on ports 7000 to 7005. Each gets a folder of its own in slotscope-cluster.
cluster-create = Make them a cluster, as redis-cli --cluster create does. 7000, 7001 and 7002 become masters; 7003, 7004 and 7005 are their replicas, in this order. The warning is meant for real clusters: here all servers share one machine.

## stop.txt

cluster-stop = Stop them all, and remove their folders. That deletes their keys, so check first that this folder holds only the cluster of these steps.

## 01-nodes

nodes-start = Start three servers, each in a folder of its own.
nodes-meet = Introduce two of them to 7000.
nodes-gossip = A moment later 7001 knows 7002, though nobody introduced them. The number after the @ is the bus port.
nodes-stop = Stop them, and remove their folders.

## 02-slots

slots-keyslot = Any server can calculate the slot of a key.
slots-crossslot = Two keys in two slots: the command is rejected. With the same text in braces it works.

## 03-create

create-start = Start six servers, each in a folder of its own. Do not run the create that it suggests: you do that part by hand.
create-no-owner = No slot has an owner, so 7000 rejects the command.
create-assign-slots = Assign the slots, then introduce the servers to each other.
create-write = As soon as they agree, hello is stored.
create-replicate = Make 7003 a replica of 7000. The line first asks 7000 for its ID. 7004 and 7005 stay masters without slots.

## 04-moved

moved-redirect = Ask the wrong server. With -c, the client follows the redirect by itself.
moved-slot-map = Ask who owns which slots. The slot of foo is in the range from 10923 on. Replicas may appear a little later.
moved-readonly = 7005 is the replica of 7002. It redirects you, too, until you send READONLY.

## 05-reshard

reshard-write = Store hello on 7000, and ask for its slot: 866.
reshard-migrate-key = Announce to both that slot 866 moves, then move its key.
reshard-ask = Halfway: 7000 sends you to 7002 just this once, and 7002 expects ASKING first.
reshard-assign-slot = Hand the slot over.
reshard-many-slots = One command does all this for many slots: here for 100 more, from 7000 to 7002. You find them before 866, from slot 0 on.

## 06-ok

acks-write = Write foo, a key of 7002. A new cluster answers CLUSTERDOWN for a moment: then try again.
acks-wait = WAIT 1 1000 waits until 1 replica has the write, for at most 1000 ms. Its answer is the number of replicas that have it. Send it on the same connection as the write.
acks-freeze-replica = Freeze the replica and write again: OK all the same, and WAIT says 0.
acks-unfreeze-replica = Unfreeze it: now it gets v3, too. If 7002 had died before that, v3 would be lost. OK only says that the master has it.

## 07-heartbeats

heartbeats-count = How many pings has 7000 sent so far?
heartbeats-measure = Ask twice, five seconds apart. The difference is the number of pings in that time.
heartbeats-short-timeout = Set the node timeout to one second everywhere, and ask twice again: the difference is larger.

## 08-silence

silence-check-replica = 7002 has a replica that keeps up.
silence-freeze = Freeze 7001 and 7002: they are running, but answer nobody.
silence-pfail = Five seconds later 7000 suspects both, which Redis writes as fail? with a question mark. That is only one of three masters, so it remains a suspicion.
silence-fail = Unfreeze 7001. Now two of three masters get no answer from 7002, and it counts as down.
silence-unfreeze = Unfreeze 7002, too. It is alive, but its replica has taken over in the meantime.

## 09-failover

failover-check-replica = 7002 has a replica that keeps up.
failover-kill = Kill 7002, as kill -9 does. After five seconds the others agree that it is gone.
failover-write = A moment later its replica has taken over. foo was one of its keys, and can be written again.
failover-read-log = The log of 7005 tells how that went: it waited, asked for votes, and won.
failover-restart = Start 7002 again: it comes back as a replica, which Redis still calls slave here.

## 10-refused

refused-kill = Kill two of the three masters.
refused-no-majority = 7000 suspects both, and nobody takes over, however long you wait.
refused-takeover = Tell the two replicas without a master to take over. Then all slots have an owner again, though 7001 and 7002 are still gone. On a cluster of your own, follow [repair:takeover].

## 11-epochs

epochs-check-replica = 7002 has a replica that keeps up.
epochs-read = 7002 has put the number 3 on its slots. You find it before the word “connected”.
epochs-kill = Kill 7002, as kill -9 does. Its replica wins the next round, and puts the number 7 on the same slots.
epochs-restart = Start 7002 again. Its disk still says 3, and 7 is more: it becomes a replica.

## 12-wall

partition-find-owner = 7001 owns the slot of this key.
partition-freeze = Freeze the two other masters. For 7001, that is like a cut cable: it keeps saying OK.
partition-minority = After some seconds it knows that it is in the minority, and refuses.
partition-unfreeze = Unfreeze both.
partition-start = With servers of Slotscope you can cut the cables themselves. Start six, as a cluster.
partition-cut = Cut all cables of 7002. You still reach it, and it says OK.
partition-failover = Its replica takes over.
partition-heal = Mend the cables: 7002 becomes a replica, and the write is gone.
partition-stop = Stop them, and remove their files. That deletes their keys, so check first that this folder holds only the cluster of these steps.

## 13-change

manual-check-replica = 7002 has a replica that keeps up.
manual-start-counter = foo is a key of 7002. Open a second terminal, and let a program count there, ten times a second. Leave it running.
manual-ask-master = Back in the first terminal, send CLUSTER FAILOVER to 7002: it refuses.
manual-ask-replica = Send the command to its replica, 7005. A moment later it is the master.
manual-check-role = 7002 is a replica now. Redis still calls it slave here.
manual-shutdown = Shut 7002 down. The program in the second terminal keeps counting, without an error.
manual-stop-counter = Stop the program: press Ctrl-C in the second terminal.
manual-restart = Start 7002 again. Repeat the second command until the link is up: then it has all the data.
manual-force = Freeze its master, 7005. You know it before the others do, so 7002 can take over at once. On a cluster of your own, follow [repair:force-failover].
manual-unfreeze = Unfreeze the old master: it becomes a replica.
manual-takeover = 7001 and 7002 go down, so only 7000 could vote. With TAKEOVER the replica of 7002 needs no votes. Then two can vote again, and they elect the replica of 7001. On a cluster of your own, follow [repair:takeover].

## 14-more

scale-add-master = Start a seventh server, and introduce it to the cluster.
scale-wait-for-slots = At first it answers CLUSTERDOWN. Ask again until it knows where foo is.
scale-add-replica = Start an eighth server, and introduce it, too.
scale-replicate = Make it the replica of 7006. If it does not know 7006 yet, try again.
scale-wait-for-gossip = Wait until the other two masters know both: eight servers in all.
scale-reshard = Give 7006 1000 slots, some from each master.
scale-remove-rejected = Now remove 7006. As long as it owns slots, this is rejected.
scale-drain = Move its slots to 7000. Then it becomes a replica by itself, which Redis still calls slave.
scale-remove = This line tells all servers at once to forget it. 7001 knew eight, and now it knows seven. For a server that is gone, follow [repair:forget-node].
scale-stop = Stop the two that you added.

## 15-spare

spare-add = Add a seventh server, 7006, as a replica of 7000. Now 7000 has two replicas, the others have one each.
spare-wait = A spare replica only moves to a master that it has seen with a replica. Wait until both replicas of 7000 know that 7004 follows 7001.
spare-stop-replica = Stop the only replica of 7001.
spare-migration = Wait. After ten to fifteen seconds 7001 has a replica again: one of the two that 7000 had.
spare-stop-master = Now stop 7001, too. For some seconds its keys answer “Connection refused”. Then the newcomer takes over, and they can be written again.

## 16-upgrade

upgrade-write = Write hello, a key of 7000.
upgrade-check-replica = Its replica is 7003. Check that it is connected.
upgrade-restart-replica = First restart the replica. For a real upgrade, start the new Redis at this point.
upgrade-failover = Let it take over. 7000 becomes its replica, which Redis still calls slave here.
upgrade-restart-master = Now restart 7000. It comes back as a replica, and catches up with the new master.
upgrade-start-standalone = Start a standalone server, whose data you will import.
upgrade-import = Rename the keys, so that {"{"}lucy{"}"} puts both in one slot. Then import them.
upgrade-crossslot = In the cluster, RENAME cannot move a key to another slot.
upgrade-stop-standalone = Stop the old server.

## 17-friday

friday-open-slot = Slot 507 is half moved, from 7000 to 7002.
friday-break-link = Give a replica a password that no master knows, and break its link.
friday-break-disk = A full disk is hard to make. A folder in the place of its file also keeps 7002 from saving.
friday-looks-fine = The cluster says that everything is fine.
friday-diagnose = Ask more closely. This is how you find all three.
friday-repair-disk = First the disk: if it were full, 7002 would stop as soon as it gets the slot.
friday-repair-slot = Then the slot. On a cluster of your own, follow [repair:close-slot].
friday-repair-link = The password can go now, because the master has all the keys. On a cluster of your own, follow [repair:repair-replication].

## 18-sentinel

sentinel-check-port = Is port 6379 free? Then the connection is refused. If this prints PONG, a Redis of your own is running there, and this sheet would shut it down. In that case, use slotscope sheet sentinel --port 7100.
sentinel-start-servers = Start a master and two copies. 6380 comes first if one of them has to take over.
sentinel-start = Three Sentinels watch the master, which they call m. Each needs its own file, where it also saves what it learns. They need a few seconds to find each other.
sentinel-failover = Shut the master down. After about seven seconds the Sentinels name another one.
sentinel-old-master = Start the old master again, and write to it at once: it says OK, though it has been replaced.
sentinel-demotion = About ten seconds later a Sentinel has corrected it. It is a replica now, and a few seconds later z is gone.
sentinel-no-majority = Stop two Sentinels and lower the quorum, the number that must agree that the master is down, to 1. After five seconds the last one notices that they are gone. It may not act alone: a failover also needs two of the three votes.
sentinel-stop = Stop them all.
