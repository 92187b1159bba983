# The Lab.

lab = Lab
share = Copy link
cancel = Cancel
time = Time
time-stands = Time is paused. Continue
seed = seed
eyes-of = What { $port } knows
clients = Applications
application-n = application { $n }
application = application
outage-is = failing for { $seconds } s
outage-was = outage { $seconds } s
tools = What you can do
choose-node = choose a server
free-disk = Free up disk space
kill = Kill { $port }
restart = Restart { $port }
restart-all = Restart all
freeze = Freeze
thaw = Unfreeze
heal = Repair the network
undo = Undo
redo = Redo
same-as = What you did, on real servers:
timeline = Time
to-start = Back to the start
step-back = Step back
step = Step
next-interesting = Next interesting moment
speed = Speed
speed-auto = auto
strip = One lane per server, with the messages that changed something
inspector = Details
why-gone = You changed something earlier, so this decision no longer happens.
pong-age = last heard { $seconds } s ago
back-to-lesson = Back to lesson { $n }
go-on = Next
another-case = Try another case
all-tools = Show all tools
chosen-is = { $port } is selected
hand-over = Let a replica take over
follow = Make it a replica
join = Add a server
leave = Remove a server
leave-open = Skip this
switch-off = Shut it down
move = Move slots
balance = Rebalance slots
size = New cluster
slow = Slow down a link
lossy = Drop packets
one-way = Cut one direction
machine = Crash a machine
program = Add an application
program-ends = Stop an application
do-it = Apply
own = Paste CLUSTER NODES
own-assumed = The text doesn't show your settings. The Lab uses a node timeout of 5 s and appendonly yes.
setting-now = { $value } · default: { $usual }
setting-about = { $what }; default: { $usual }
lanes = One lane per server
zoom-in = Zoom in
zoom-out = Zoom out
futures = Futures of this run
compare = Compare
news = What happened
slots-range = slots { $from } to { $to }
slots-count = { $n ->
    [one] 1 slot
   *[other] { $n } slots
  }
versions = Versions
versions-all = What differs between real servers
my-servers = My servers are
my-servers-about = Whatever depends on the version then shows what holds for your servers, and a new cluster behaves like them. This browser remembers it. Redis 8 means 8.8 here, and Valkey 9 means 9.1.
plays-like = On this stage: { $rules }.
click-on = What happens next
create = Create a cluster from them
press-play = Play, and see what happens
unit-s = s
signs = Timeline symbols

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

wall = Isolate
wall-help = Click the servers that you want to isolate. Click again to deselect one.
wall-apply = Isolate them

link = Cut a link
link-join = Cut or restore a link
link-help = Click the server at the other end of the link from { $port } to cut or restore it.

tempo-decisive = a decision is coming up: { $speed }×
tempo-election = a replica is waiting for its turn: { $speed }×
tempo-agreement = suspected, but no majority yet: { $speed }×
tempo-timeout = node timeout, { $seconds } s: { $speed }×
tempo-program = the cluster manager is working

tab-why = Why
tab-node = Now
tab-matrix = Matrix
tab-log = Log
tab-console = Commands
tab-writes = Writes

fact-link-up = up
fact-offset = offset
fact-keys = keys
fact-link = link to master

matrix-caption = What each server (row) thinks of the others (columns)
matrix-ok = not suspected
matrix-handshake = handshake
matrix-unknown = unknown, or the observer is not running

log-filter = Show the log of
log-all = all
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
key-next = next, previous interesting moment
key-speed = slower, faster
key-ends = to the start, to the latest moment
key-nodes = previous, next server
key-nth = select the nth server
key-inspect = open the server's details
key-why = why; press again: why not
key-eyes = next server's view; what is really going on
key-matrix = matrix
key-console = console
key-faults = kill, restart, freeze the server
key-walls = isolate, cut a link
key-undo = undo the last action
key-share = copy link
key-escape = close, cancel
key-zoom = zoom in, zoom out; lanes
key-clicker = on a projector: next, back

take-over = Take over
take-up = Do it now
take-out = Turn off a rule

set-timeout = node timeout
set-coverage = require all slots
set-reads = allow reads when down
set-barrier = replicas a master keeps
set-validity = replica validity factor
set-no-failover = never take over

group-server = Server
group-cluster = Cluster
group-network = Network
group-programs = Apps
group-settings = Settings
group-rules = Rules

form-move = Move { $a } slots from { $b } to { $c }.
form-move-how = Move { $a } slots from { $b } to { $c }, { $d }.
form-hand-over = Let { $a } take over from its master { $b }.
form-join = Start server { $a } { $b }.
form-leave = Remove { $a } from the cluster and move its slots to { $b }.
form-follow = Make { $a } a replica of { $b }.
form-size = Create a cluster with { $a } masters and { $b } replicas for each. Your current cluster stays one click away.
form-own = Run this on your cluster and paste the output. It never leaves your browser.
form-slow = Let messages between { $a } and { $b } take { $c } ms.
form-lossy = Drop { $c } of every 100 packets between { $a } and { $b }.
form-one-way = Block everything from { $a } to { $b }. The other direction still works.
form-machine = { $a } and { $b } are running on the same machine. It crashes.
form-own-machine = The machine { $a } crashes. All servers at this address die at once.
form-program = Add an application that writes to { $b } every { $a } ms { $c }.
form-setting = Set it to { $a } on { $b }.
form-rule = Repeat this run without one rule: { $a }

choice-with-master = once it has all of the master's data
choice-force = without the master’s help, if the others vote for it (FORCE)
choice-takeover = without any vote (TAKEOVER)
choice-at-once = all at once
choice-key-by-key = key by key
choice-as-replica = as a replica
choice-as-master = as a master without slots
choice-as-stranger = on its own, outside the cluster
choice-many-keys = 100 keys
choice-one-slot = 100 keys in one slot
choice-one-key = one key
choice-no-wait = without waiting for a replica
choice-wait-1 = and waits until a replica has the write, too (WAIT 1)
choice-all-servers = all servers
choice-this-server = the selected one

future-plain = no changes since { $seconds } s
future-untouched = nothing done yet
future-without = without: { $what }
future-since = { $what } (split off at { $seconds } s)
future-size = { $n } masters
future-no-rule = without “{ $rule }”
future-rules = with all rules
future-first = original run

now-master = { $port } owns { $slots }. { $copies } { $n ->
    [one] is its replica.
   *[other] are its replicas.
  }
now-master-alone = { $port } owns { $slots }. It has no running replica.
now-dead = { $port } is dead. { $copies } { $n ->
    [one] is its replica.
   *[other] are its replicas.
  }
now-dead-all = { $port } is dead, and none of its replicas is running.
now-dead-replica = { $port } is dead. It was a replica, with no slots of its own.
now-disk-full = The disk of { $ports } is full. A server stops when it cannot save its view of the cluster.
now-dead-alone = { $port } is dead, and no other server has its data.
now-off = { $port } is not running. No slot depends on it.
now-replica = { $port } is a replica of { $master }.
now-lost = { $port } is a replica, but does not know its master.
now-stranger = { $port } is running, but knows no other server.
now-empty = { $port } belongs to the cluster, but owns no slots. So it has no vote.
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
now-whole = { $masters } masters share the slots, and { $replicas ->
    [one] one replica stands
   *[other] { $replicas } replicas stand
  } by.
now-master-closed = { $port } is running and owns { $slots }, but rejects all reads and writes.
now-closed-lost = { $port } is dead and has no running replica. Until { $port } is restarted, no server accepts commands.
now-missing-lost = { $port } is dead, and no replica can take over. The other servers keep working, because this cluster does not require all slots.
now-missing-soon = { $port } is dead and has no replica. As soon as the others consider it down, no server will accept commands.
now-closed-dead = { $port } is dead. Until its slots have a new owner, no server accepts commands.
now-replaced = { $port } is not running. { $new } has taken over its slots.

writes-none = No application is writing. Add one: Apps → Add an application.
writes-sum = { $sent } sent, { $acked } OK, { $errors } errors, { $lost } lost
writes-when = A lost write is noticed when the application reads its key again.

write-sent = sent
write-key = key
write-fate = result

fate-sent = at { $port }, no answer yet
fate-confirmed = OK from { $port }, not copied yet
fate-copied = OK from { $port }, copied to { $copy }
fate-lost = got an OK, but is lost. Why?

loss-title = Why is { $key } = { $write } lost?
loss-sent = { $port } received it
loss-ok = the application got its OK
loss-copied = { $port } has a copy
loss-not-copied = no replica got a copy in time
loss-ended = { $port } died with the only copy
loss-replaced = { $new } took over without having it
loss-too-late = { $new } had already taken over, but { $port } did not know
loss-seen = the application reads the key: it is gone
loss-empty = { $port } restarted empty, and its replicas copied that

like = Behaves like
like-sign = Behaves like { $version }
like-about = The run is played again from its beginning, with everything you did. The versions differ here in forgetting, votes, failovers, shutdown and the words of the log.
like-own = Similar to Redis 7.0
like-own-about = Older links, and most lessons and situations, play by Slotscope's own rules, “Similar to Redis 7.0”. These are the rules of Redis 7.0 with a few exceptions: for example, a server that has just handed over can take over again without waiting.

aim-kill = Which server should die? Click it.
aim-freeze = Which server should freeze? Click it.
aim-link = Click the servers at both ends of the link.

promise-broken = Not kept: { $what }
promise-kept = Kept so far: { $what }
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
sign-lost = a write that got an OK is lost
sign-broken = a promise was not kept

rescue-title = Can { $key } = { $write } be saved?
rescue-saved = Saved: { $port } now owns its slot and has the write, and so does a replica.
rescue-missing = Not yet: { $port } now owns its slot, but does not have the write.
rescue-nobody = Not yet: no server is serving its slot.
rescue-lost = That was not enough: it is lost in this run, too.
rescue-hint = Click a server to restart it or to restore a link. Then let time continue.
rescue-alone = So far, only { $port } has the write. If a server without it takes over, the write is lost.
