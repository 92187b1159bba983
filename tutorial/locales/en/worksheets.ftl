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

## 21-why-slots

why-slots-fill = Check that each master is ready. Then store 1000 keys. The script tries them all on every server, and each master accepts only the keys of its own slots.
why-slots-count = Each master has about a third of the keys.
why-slots-heartbeat = Let 7000 log the size of each heartbeat. 2048 of these bytes are one bit for each of the 16384 slots. With 65536 slots, that part would take 8192 bytes.
why-slots-join = Add a fourth master, 7006, and wait until it is ready. On a hash ring, it would own some keys right away. Here it stays empty, because slots don't move by themselves.
why-slots-choose = You choose what moves. Move just 100 slots, all from 7000. The other two masters keep all their keys.
why-slots-rebalance = Print the plan for equal shares, without moving anything. It gives 4096 slots to 7006, with about a quarter of the keys. With modulo, about three quarters would move.

## 22-hot-keys

hot-keys-write = Store one key on each master.
hot-keys-read = Read sale 800 times, and the other keys 100 times each. Then compare the servers. They own equal shares of the slots, but 7000 has served 80% of the reads.
hot-keys-find-slot = Find the busy slot. Redis has CLUSTER SLOT-STATS since 8.2, and Valkey since 8.0. They turn it on with different values, so try both. sale is in slot 1974.
hot-keys-find-key = Find the key. --hotkeys works only with an LFU policy, which counts how often each key is used. In production, check maxmemory first: with this policy, a full server deletes keys.
hot-keys-copies = One key always has one master, however many masters you add. Copies under other names can spread the reads: these three belong to different masters. But each change of the price now takes three writes.
hot-keys-replica = 7003, the replica of 7000, can serve some of the reads, too. Its answers can be out of date.
hot-keys-tag = A widely shared hash tag overloads one master, too. This script stores 3000 keys with the tag shop, and they all land in one slot.
hot-keys-big = Make a big key on 7001: a set with 20000 members, added 500 at a time. --bigkeys searches only the server that you ask, so run it on each master.
hot-keys-unlink = If this setting is no, all other clients of the server wait while DEL frees a big key. On Redis and Valkey, UNLINK frees a big key in the background, whatever the setting is.

## 23-replica-reads

reads-readonly = Write foo on 7002. Its replica, 7005, redirects you, until you accept old data by sending READONLY on the same connection.
reads-add-replica = Add an empty server, 7006, as a second replica of 7002. For this exercise, a wrong password for the master delays its first sync.
reads-empty = 7006 has no data yet, but it doesn't answer with an error. It says that foo doesn't exist.
reads-first-sync = Remove the wrong password. After its first sync, 7006 has foo.
reads-break-link = Break the replication link of 7006: set the wrong password again, and close the connection.
reads-stale = Write v2. WAIT says that one replica has it, but not which one. Read both replicas: you get the new value, and then the old one. That is a stale read.
reads-forbid = Forbid stale data, and 7006 answers with an error. This works because 7006 knows that its link is down. If packets just get lost, it keeps answering until repl-timeout has passed: 60 seconds by default.
reads-wait-for-all = Repair the link, and write v3. Once WAIT answers 2, both replicas have the new value.
reads-minority = Freeze two of the three masters. After the node timeout, 7005 stops serving reads, because it can't reach a majority of the masters.
reads-when-down = With this setting, 7005 answers anyway. It can't know whether its value is still the newest.
reads-unfreeze = Let both masters run again. To be sure that you see your own write, read it from its master.

## 24-resync

resync-offset = Write foo, and wait until the replica, 7005, has it. Then look at the offset before and after a second write. It grows by 30, the size of that command in bytes. A PING from the master can add 14.
resync-backlog = The backlog keeps the newest bytes that the master has sent. Look at its default size, and set it to 1 MB. Then clear the statistics, so that they count only the next syncs.
resync-short-break = Break the replication link: for this exercise, give 7005 a wrong password for its master, and close the connection. Then write 100 kB five times.
resync-partial = Repair the link. The missing 500 kB are still in the backlog, so a partial resync is enough.
resync-long-break = Break the link again. This time write 3 MB, which is more than the backlog holds.
resync-full = Repair the link. The oldest missing bytes have left the backlog, so 7005 needs a full sync.
resync-small-buffer = During a full sync, new writes wait in the master's output buffer. Limit it to 2 MB, and make a snapshot take five seconds. Redis 8 can also buffer these writes on the replica, so turn that off.
resync-load = Break the link and write 3 MB, so that 7005 needs another full sync. Type the last line in a second terminal, and leave it running. It writes about 2 MB each second.
resync-loop = Remove the wrong password. About 10 MB arrive during each snapshot, so the buffer overflows, and the master closes the connection. The link stays down, and the log gets a new line for each attempt.
resync-raise-limit = Raise the limit, so that the buffer holds all the writes of one sync. 7005 catches up while the writes continue. In production, check first that the master has that much free memory.
resync-stop-load = Stop the writes in the second terminal with Ctrl-C.
resync-failover = Let 7005 take over. It remembers the old replication ID as master_replid2, so 7002 can follow it with a partial resync.

## 25-many-keys

many-keys-fill = Check that each master is ready. Then store 300 keys. The script tries them all on every server, and each master accepts only the keys of its own slots.
many-keys-scan = DBSIZE and SCAN see only the server that you ask, even with -c. To find all 300 keys, scan each master. Valkey 9.1 also has CLUSTERSCAN, whose cursor leads through the whole cluster.
many-keys-flush = FLUSHALL deletes all keys of one master, so check first that 7000 is the server of this exercise. The other masters keep their 199 keys.
many-keys-transaction = hello and bar both belong to 7000, but to different slots. A transaction or a script with both keys is rejected. With a shared hash tag, the transaction works.
many-keys-publish = Publish to the channel foo, which has no subscribers yet. PUBLISH sends the message to all five other servers. SPUBLISH sends it only to the replica of 7002.
many-keys-subscribe = Type the first line in a second terminal, and the other lines here. PUBLISH answers 0, because it counts only subscribers on 7002. The subscriber on 7000 still gets “second”. It never gets “first”: no server keeps messages.
many-keys-load-script = Stop the subscriber with Ctrl-C. Then load a script on 7002, and run it by its hash.
many-keys-kill = Check that 7005 is in sync, and kill its master, 7002. The settings are only for this exercise: the other masters keep serving, and 7005 doesn't take over until you allow it.
many-keys-partial = A cluster client splits a pipeline among the masters. Do that by hand, with three counters. Two commands run, and the third fails.
many-keys-failover = Let 7005 take over. It has the keys of 7002, but not the script. An application must be ready to send its script again.
many-keys-resend = Send the whole pipeline again. Two counters have now been raised twice. Repeat only the commands that you know did not run.

## 26-locks

locks-take = You play two applications, A and B. The lock is the key foo, on 7002. NX sets a key only if it doesn't exist, and PX gives it a lease, here one hour. A gets the lock, and B doesn't.
locks-expire = Suppose that A pauses for longer than its lease. To save time, end the lease now. B gets the lock, and nothing tells A.
locks-compare = A wakes up and releases its lock. This script deletes the key only if the value is still A. It answers 0, and B keeps the lock.
locks-compare-commands = Newer servers don't need the script. Redis has DELEX since 8.4, and Valkey has DELIFEQ since 9.0. With IFEQ, B renews its lease only if it still holds the lock.
locks-delete = Now let A release the lock with a plain DEL. That deletes B's lock.
locks-redlock = Redlock sets the same key on several independent masters. That doesn't work in a cluster: the other masters redirect you to 7002.
locks-token = A fencing token is a number that must rise with each new holder. Keep a counter for it in the slot of the lock. WAIT confirms that the replica, 7005, has the value 33.
locks-break-link = Break the replication link: give 7005 a wrong password for its master, and close the connection. The first line lets 7005 take over, however long you take. Use these settings only in this exercise.
locks-unconfirmed = A takes the lock and gets OK. WAIT answers 0, because no replica has the lock, but it doesn't undo the write. A ignores that answer, takes token 34 and starts to work.
locks-kill = Kill 7002, and wait until 7005 has taken over.
locks-two-holders = B asks for the lock and gets OK, although A's lease has not ended. Now both hold the lock. B even gets the same token, so fencing tokens must come from outside Redis.
