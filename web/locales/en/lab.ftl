# The Lab.

lab = Lab
lab-rewind = Rewind { $seconds } s
lab-records = Records of this run
lab-no-events = Nothing has happened yet. Kill a server to see how the others react.
lab-select = Select a server in the picture, or try an action.
lab-master = { $port }, master of shard { $shard }
lab-old-master = { $port }, old master of shard { $shard }
lab-replica = { $port }, replica in shard { $shard }
lab-server = Server { $port }
lab-size = { $n ->
    [one] One server
   *[other] Cluster of { $n } servers
  }
lab-size-about = { $n } masters, each with one replica
lab-start-over = Start over with a new cluster
lab-situations = Open a prepared situation
lab-n-of = { $n } of { $of }
lab-whole-cluster = Whole cluster
lab-role-stopped = stopped
lab-role-master = master
lab-role-replica = replica
lab-none = none
lab-pfail = suspected (PFAIL)
lab-fail = down (FAIL)
lab-fact-running = Servers running
lab-fact-errors = Failed writes
lab-fact-lost = Lost writes
lab-fact-successor = Replaced by
lab-fact-master = Master
lab-fact-replicas = Replicas
lab-fact-reaches = Reachable masters
lab-fact-at-risk = Writes at risk
lab-fact-keys = Keys
lab-fact-health = Others see it as
lab-fact-offset = Replication offset
lab-fact-slots = Slots

share = Copy link
share-link-copied = ✓ The link was copied.
share-embed-copied = ✓ The embed code was copied.
share-picture-copied = ✓ The picture was copied.

cancel = Cancel
time = Time
time-stands = Play to see what happens
seed = seed
eyes-of = What { $port } knows
clients = Applications
application-n = application { $n }
application = application
outage-is = failing for { $seconds } s
outage-was = outage { $seconds } s
tools = What you can do
choose-node = Select a server in the picture
kill = Kill { $port }
restart = Restart { $port }
heal = Repair the network
undo = Undo
redo = Redo
to-start = Back to the start
step-back = One step back
step = One step forward
next-interesting = Skip to the next event
speed = Speed
speed-auto = Auto speed
speed-auto-at = Auto { $speed }
strip = One lane per server, with the messages that changed something
why-gone = You changed something earlier, so this decision no longer happens.
pong-age = last heard { $seconds } s ago
back-to-lesson = Back to lesson { $n }
all-tools = Show all tools
chosen-is = { $port } is selected
do-it = Apply
own-assumed = The text doesn't show your settings. The Lab uses a node timeout of 5 s and appendonly yes.
lanes = Show messages between servers
zoom-in = Zoom in
zoom-out = Zoom out
futures = Branches of this run
compare = Compare runs
news = What happened
slots-count = { $n ->
    [one] 1 slot
   *[other] { $n } slots
  }
versions = Differences between versions
versions-all = What differs between versions?
my-servers = Your version
my-servers-about = Notes about your version are highlighted, and new clusters in the Lab use it. Redis 8 means 8.8 here, and Valkey 9 means 9.1.
plays-like = This cluster simulates { $version }.
click-on = What happens next
press-play = Play, and see what happens
unit-s = s
signs = What the symbols mean
link-help = Choose the other end of the link from { $port }. To repair a cut link, choose it again.
like = Version
aim-link = Choose the servers at both ends of the link.
aim-server = Choose a server, here or in the picture.

timeline = Timeline
timeline-killed = { $port } killed
timeline-restarted = { $port } restarted
timeline-frozen = { $port } frozen
timeline-repaired = Network repaired
timeline-elected = { $port } takes over

node-lone = { $port }: a master with all keys
node-watcher = { $port }: a Sentinel, stores no data
node-link-syncing = link syncing
node-link-down = link down for { $seconds } s
node-stopped = Its process has stopped. Its disk has nodes.conf and the last snapshot, if there was one.
node-stopped-keeps = Its process has stopped. All its data is on disk (appendonly yes). It will have it again after a restart, unless a replica takes over first.
node-stopped-copy = Its process has stopped. After a restart, it gets what it missed from its master.
node-stopped-replaced = Its process has stopped, and { $new } has taken over its slots. After a restart, it becomes a replica of { $new } and copies the data from there. Writes that only { $port } had are lost.

ledger-sent = { $n } sent
ledger-acked = { $n } acknowledged
ledger-errors = { $n ->
    [one] 1 error
   *[other] { $n } errors
  }
ledger-lost = { $n } lost
ledger-moved = { $n } MOVED

wall-help = Choose the servers to cut off from the others.
wall-apply = Start the partition
wall-apps = Put the application on their side
wall-incomplete = Each side needs a server.

tempo-decisive = a decision is coming up: { $speed }×
tempo-election = a replica is waiting for its turn: { $speed }×
tempo-agreement = suspected, but no majority yet: { $speed }×
tempo-timeout = node timeout, { $seconds } s: { $speed }×
tempo-program = the cluster manager is working

tab-matrix = Who sees whom
tab-log = Server logs
tab-console = Terminal
tab-writes = Writes
tab-events = Events

fact-link-up = up
fact-offset = offset
fact-keys = keys
fact-link = link to master

matrix-caption = What each server (row) thinks of the others (columns)
matrix-ok = healthy
matrix-handshake = handshake
matrix-unknown = unknown, or the observer is not running

log-filter = Filter by server
log-all = All servers
log-empty = No log lines yet.

by-hand = Try it with real servers
by-hand-about = You need the slotscope program, Redis and an empty folder. Without Redis, or on Windows, run “slotscope sheet”: it prints these steps for your machine. Below each command you see part of its output. If a server needs a moment, run the command again.
by-version = Depends on the version.

run-text = The same seed and the same actions always give the same run, bit for bit. The digest identifies this exact state.
run-digest = digest
run-records = records
run-actions = actions
run-nodes = nodes
run-latency = one-way latency
run-again = Restart this run
run-open = Open a saved run

files = Save as a file
files-picture = Picture of the cluster
files-picture-about = As it is right now. SVG, for slides and documents.
files-diagram-about = From { $from } s to { $to } s, one line per server. Fits on one printed page, in black and white.
files-logs = Server logs
files-logs-about = One file per server, in the format of redis-server, as a ZIP.

key-play = play, pause
key-step = step, step back
key-next = next event, previous event
key-speed = slower, faster
key-ends = to the start, to the latest moment
key-nodes = previous, next server
key-nth = select the nth server
key-inspect = show what the server knows
key-why = explain the server's last decision; press again for its current state
key-eyes = next server's view; what is really going on
key-matrix = open “Who sees whom”
key-console = type in the terminal
key-faults = kill, restart, freeze the server
key-walls = partition, cut a link
key-undo = undo the last action
key-share = copy link
key-escape = close, cancel
key-zoom = zoom the timeline in, out; show messages
key-clicker = on a projector: next, back

set-timeout = Node timeout
set-coverage = Require full coverage
set-reads = Allow reads when down
set-barrier = Migration barrier
set-validity = Replica validity factor
set-no-failover = Manual failover only
set-timeout-about = A server that does not answer for this long is suspected to be down.
set-coverage-about = With yes, the whole cluster stops serving when any slot has no working master.
set-reads-about = With yes, a server still answers reads while it considers the cluster down.
set-barrier-about = The number of replicas that a master keeps when another master needs one.
set-validity-about = A replica does not take over if it was disconnected for more than about this many node timeouts. 0 means no limit.
set-no-failover-about = With yes, a replica takes over only when you tell it to.

group-server = Server
group-cluster = Cluster
group-network = Network
group-programs = Applications
group-settings = Settings

form-move = Move { $a } slots from { $b } to { $c }
form-move-how = Move { $a } slots from { $b } to { $c }, { $d }
form-hand-over = Let { $a } take over from its master { $b }
form-join = Start server { $a } { $b }
form-leave = Remove { $a } from the cluster and move its slots to { $b }
form-follow = Make { $a } a replica of { $b }
form-size = Start over with { $a } masters and { $b } replicas for each.
form-own = Run this on your cluster and paste the output. It never leaves your browser.
form-slow = Messages between { $a } and { $b } take { $c } ms.
form-lossy = Drop { $c } % of the packets between { $a } and { $b }
form-one-way = Block everything from { $a } to { $b }. The other direction still works.
form-machine = { $a } and { $b } are running on the same machine. It crashes.
form-own-machine = The machine { $a } crashes. All servers at this address die at once.
form-program = Add an application that writes to { $b } every { $a } ms { $c }
form-setting = Set it to { $a } on { $b }
form-rule = Repeat this run without one rule: { $a }
form-option = Option

choice-with-master = after catching up
choice-force = without the master (FORCE)
choice-takeover = without a vote (TAKEOVER)
choice-at-once = atomically
choice-key-by-key = key by key
choice-as-replica = as a replica
choice-as-master = as a master without slots
choice-as-stranger = on its own, outside the cluster
choice-many-keys = 100 keys
choice-one-slot = 100 keys in one slot
choice-one-key = one key
choice-no-wait = without waiting for a replica
choice-wait-1 = and waits for a replica (WAIT 1)
choice-all-servers = all running servers
choice-this-server = the selected server

future-plain = no changes since { $seconds } s
future-untouched = nothing done yet
future-without = without: { $what }
future-since = { $what } (split off at { $seconds } s)
future-size = { $n } masters
future-no-rule = without “{ $rule }”
future-rules = with all rules
future-first = original run

now-master = { $port } is serving clients, and its { $n ->
    [one] replica is
   *[other] replicas are
  } in sync.
now-master-alone = { $port } is serving clients, but has no running replica.
now-dead = { $port } is dead. { $copies } { $n ->
    [one] is its replica.
   *[other] are its replicas.
  }
now-dead-all = { $port } is dead, and none of its replicas is running.
now-dead-replica = { $port } is dead. It was a replica and owned no slots.
now-disk-full = The disk of { $ports } is full. A server stops when it cannot save its view of the cluster.
now-dead-alone = { $port } is dead, and no other server has its data.
now-off = { $port } is not running. No slot depends on it.
now-replica = { $port } is a replica of { $master } and is in sync.
now-lost = { $port } is a replica, but does not know its master.
now-stranger = { $port } is running, but knows no other server.
now-empty = { $port } is in the cluster, but owns no slots.
now-nobody = No server is running.
now-no-slots = No slot has an owner yet, so no server accepts keys.
now-minority = { $up } of { $of } masters are running. That is not a majority, so no replica can take over.
now-uncovered = { $n } slots have no owner. While the cluster requires all slots, no server accepts keys.
now-closed = No server accepts commands right now.
now-some-closed = { $n ->
    [one] One server rejects all reads and writes.
   *[other] { $n } servers reject all reads and writes.
  }
now-missing = { $port } is dead, but still owns its slots.
now-whole = The cluster is up, with { $masters ->
    [one] one master
   *[other] { $masters } masters
  } and { $replicas ->
    [one] one replica
   *[other] { $replicas } replicas
  }.
now-master-closed = { $port } is running, but is not serving clients.
now-closed-lost = { $port } is dead and has no running replica. Until { $port } is restarted, no server accepts commands.
now-missing-lost = { $port } is dead, and no replica can take over. The other servers keep working, because this cluster does not require all slots.
now-missing-soon = { $port } is dead and has no replica. As soon as the others consider it down, no server will accept commands.
now-closed-dead = { $port } is dead. Until its slots have a new owner, no server accepts commands.
now-replaced = { $port } is dead. { $new } has taken over its slots.
now-master-unsynced = { $port } is serving clients, but a replica is not in sync.
now-frozen = { $port } is frozen and does not answer.
now-minority-open = { $port } is on the minority side and has not noticed yet.
now-minority-closed = { $port } is on the minority side and has stopped serving.
now-stale = { $port } has been replaced, but does not know it yet.
now-partitioned = A partition has split the cluster.
now-replica-unsynced = { $port } is a replica of { $master }, but is not in sync.

writes-none = No application is writing. Add one in the Applications menu.
writes-sum = { $sent } sent, { $acked } OK, { $errors } errors, { $lost } lost
writes-when = A lost write is noticed when the application reads its key again.

write-sent = sent
write-key = key
write-fate = result

fate-sent = sent to { $port }, no reply yet
fate-confirmed = OK from { $port }, not replicated yet
fate-copied = OK from { $port }, replicated to { $copy }
fate-lost = acknowledged, but lost. Why?

loss-title = Why is { $key } = { $write } lost?
loss-sent = { $port } received it
loss-ok = the application got its OK
loss-copied = { $port } has a copy
loss-not-copied = no replica got a copy in time
loss-ended = { $port } died with the only copy
loss-replaced = { $new } took over without this write
loss-too-late = { $new } had already taken over, but { $port } did not know
loss-seen = the application reads the key: it is gone
loss-empty = { $port } restarted empty, and its replicas synced from it

promise-broken = Violated: { $what }
promise-kept = Holds so far: { $what }
promise-open = Not decided yet: { $what }

sign-action = someone changed something in the cluster
sign-pfail = a server is suspected (PFAIL)
sign-fail = a majority agrees that it is down (FAIL)
sign-election = a replica asks for votes
sign-elected = a replica has won, and takes over
sign-demoted = a server became a replica
sign-serving = a server starts or stops serving the application
sign-epoch = a server learned about a new slot owner
sign-client = the application got an error, or recovered
sign-lost = an acknowledged write was lost
sign-broken = a guarantee of the cluster was violated

rescue-title = Can { $key } = { $write } be saved?
rescue-saved = The write is safe: { $port } now owns its slot and has the write, and so does a replica.
rescue-missing = Not yet: { $port } now owns the slot, but does not have the write.
rescue-nobody = Not yet: no server is serving its slot.
rescue-lost = The write is lost in this run, too.
rescue-hint = Click a server to restart it or to restore a link. Then let time continue.
rescue-alone = So far, only { $port } has the write. If another server takes over now, the write is lost.

version-is = Version: { $version }
version-redis-7 = Redis 7.0
version-redis-8 = Redis 8
version-valkey-9 = Valkey 9
version-in-lab = Choose a version to replay everything that you did.
version-in-lesson = This lesson always simulates { $version }. Choose your version to get a note wherever it behaves differently.
version-compare = Compare versions
version-pair = { $a } and { $b }, side by side
version-simplified = This simulation differs from real Redis 7.0 in a few details. For example, a master that has just handed over can take over again without waiting.

view-all = View: everything
view-from = View: from { $port }
view-picture = The picture shows

section-more = More actions: failover, links, disk
section-knows = What does { $port } know about the others?
section-why = Why did that happen?

setting-ms = { $value } ms
setting-default = The Redis default is { $value }.
setting-limits = The Lab accepts { $min } to { $max }.

operation-running = { $action }: in progress
operation-refused = { $action }: not possible now
operation-failed = { $action }: not completed
operation-settling = Waiting until all servers agree about the cluster.
operation-managing = Running redis-cli --cluster { $command }.
operation-waiting = Waiting for the servers.
operation-moved = Slots moved so far: { $n }
operation-step = Step { $n } of { $of }.
operation-retry = Try again

problem-down = { $port } is not running.
problem-frozen = { $port } is frozen.
problem-running = { $port } is already running.
problem-exited = { $port } stopped right after it started. “Server logs” shows why.
problem-not-joined = { $port } is running, but it has not joined the cluster.
problem-owns-slots = { $port } owns slots. Move them to another master first.
problem-not-promoted = { $port } accepted the command, but did not become a master. “Server logs” shows how far it got.
problem-busy = redis-cli is still busy.
problem-open-slots = A slot is only half moved.
problem-split-brain = Repair the network first.
problem-no-cluster = No slots are assigned yet.
problem-too-few = It needs three servers.
problem-no-replica = No replica is running.
problem-no-fault = The network has no fault.
problem-no-app = No simple writer is running.
problem-too-many-apps = This run cannot start more applications.
problem-no-server = Choose a server in each list.
problem-same-server = Choose two different servers.
problem-port-taken = Another server uses this port. Choose a different one.
problem-range = Enter a whole number from { $min } to { $max }.
problem-unreadable = The text cannot be read. Check it and try again.
problem-no-reply = A server did not answer in time.
problem-interrupted = You stopped it. The changes made so far remain.
problem-rejected = The server rejected the command:
problem-manager = redis-cli stopped with this error. The terminal has its full output.
problem-join = Add { $port } to the cluster
problem-check-first = What to check first on real servers

action-kill = Kill
action-restart = Restart
action-freeze = Freeze
action-freeze-about = The process stays, but stops answering
action-thaw = Unfreeze
action-fill-disk = Fill the disk
action-fill-disk-about = The server can no longer save files
action-free-disk = Free up disk space
action-free-disk-about = The server can save files again
action-meet = Add to the cluster
action-add-shard = Add a shard
action-add-shard-about = A master, a replica and their share of the slots
action-fix = Finish moving the slot
action-stop = Stop redis-cli
action-wall = Partition
action-wall-about = Cut some servers off from the others
action-link = Cut a link
action-link-about = Cut or restore the link between two servers
action-link-join = Restore a link
action-heal = Repair the network
action-heal-about = End all partitions, cuts, delays and packet loss
action-create = Create the cluster
action-create-about = Join the running servers and assign the slots
action-balance = Rebalance slots
action-balance-about = Give every master an equal share
action-restart-all = Restart all servers
action-restart-all-about = Kill and start them at the same moment
action-off = Shut it down
action-off-about = Remove this server from the picture
action-program = Add a simple writer
action-program-about = Choose its keys, its write rate and WAIT
action-program-ends = Stop a simple writer
action-program-ends-about = Stop the one that was added last
action-move = Move slots
action-move-about = Reshard from one master to another
action-hand-over = Manual failover
action-hand-over-about = Let a replica take over from its master
action-join = Add a server
action-join-about = An empty master, or a replica
action-leave = Remove a server
action-leave-about = Its slots move to another master first
action-follow = Make it a replica
action-follow-about = Choose the master that it replicates
action-size = New cluster of any size
action-size-about = Choose the number of masters and replicas
action-own = Copy your own cluster
action-own-about = Paste the output of CLUSTER NODES
action-slow = Slow down a link
action-slow-about = Add latency between two servers
action-lossy = Drop packets
action-lossy-about = Add packet loss between two servers
action-one-way = Cut one direction
action-one-way-about = The other direction still works
action-machine = Crash a machine
action-machine-about = Kill several servers at the same moment
action-own-machine = Crash a machine
action-setting = Change a setting
action-rule = Turn off a safety rule
action-rule-about = See what the protocol protects you from

result-kill = You killed { $a }
result-restart = { $a } has restarted
result-freeze = You froze { $a }
result-thaw = { $a } is running again
result-fill-disk = You filled the disk of { $a }
result-free-disk = { $a } has disk space again
result-meet = { $a } has joined the cluster
result-add-shard = Added master { $a } and replica { $b }
result-add-shard-note = The slots are now divided evenly among the masters.
result-fix = The slot migration is finished
result-wall = You cut off { $a }
result-wall-note = If a replica on the other side takes over, its old master loses the writes that it accepted during the partition.
result-link = You cut the link between { $a } and { $b }
result-link-join = You restored the link between { $a } and { $b }
result-heal = The network is repaired
result-create = The cluster is created
result-balance = The slots are balanced
result-balance-note = Every master owns about the same number of slots.
result-restart-all = You restarted all servers
result-off = { $a } is shut down
result-program = The application has started
result-program-note = The Writes tab shows the result of each write.
result-program-ends = The application has stopped
result-move = Slots moved from { $b } to { $c }: { $a }
result-hand-over = { $a } has taken over as master
result-join = Server { $a } was added
result-join-note = A new server owns no slots. A master gets some with “Move slots”.
result-leave = { $a } has left the cluster
result-follow = { $a } is now a replica of { $b }
result-size = A new { $a }-server cluster has started
result-slow = Messages between { $a } and { $b } now take { $c } ms
result-lossy = { $c }% of the packets between { $a } and { $b } are now dropped
result-one-way = Messages from { $a } no longer reach { $b }
result-machine = You killed { $a } and { $b }
result-own-machine = You killed all servers on { $a }
result-setting = { $c } is now { $c ->
    [cluster-node-timeout] { $a } ms
   *[other] { $a }
  }
result-setting-note = A change made with CONFIG SET lasts until the server restarts.
result-rule = The run was replayed without the rule
result-rule-note = “Compare runs” shows it beside the original.
