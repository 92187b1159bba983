# The picture of the cluster.

and = ;{" "}
epoch = epoch
stage = Picture of the cluster
stage-nodes = Servers of the cluster
violation = A guarantee of the cluster was broken. This is a bug in Slotscope: { $what }
lid = cluster_state:fail, not serving clients
see-again = See it again
leader = leader
half-sentinel = Sentinel
half-cluster = Cluster
all-keys = all keys · { $port }
application-of = application, slot { $slot }
your-program = your program
your-servers = Your servers
process = process
process-dead = (crashed)
operating-system = operating system
answer-lines = (several lines)
slot-map-of-it = its slot map
id-of = ‹ID of { $port }›
ms = ms
bus-port = bus port
closed = closed
keys-unit =
    { $n ->
        [one] key
       *[other] keys
    }
version = version
suspects = suspects { $ports }
gave-up = considers { $ports } down
deaf = receives nothing
to-all = all
rule-off = Experiment: one rule is changed
rule-as-valkey = As in real Valkey 9.1
test-cluster = A separate test cluster
cut-one-way = cut: { $from } → { $to }
in-full = Open in Slotscope
files-diagram = Diagram of the messages
list = ,{" "}
like-beside = Version to compare with
twins = The same cluster runs in two versions. Each action applies to both. Small differences can be due to timing alone.
watch-for = Watch{" "}
wall-summary = The outage lasted { $seconds } s. Writes lost: { $lost }.
silence-nobody = Nothing listens on its port.
silence-late = It does not answer: it is frozen, or it cannot be reached.

eyes-god = Everything
eyes-together = Combined view of all servers
eyes-title = Show the cluster as one server sees it (E)

seen-not = unknown
seen-running = seems up, but is down
seen-down = seems down, but is up
seen-master = mistaken for a master
seen-replica = mistaken for a replica
seen-ago = last reply { $seconds } s ago
seen-suspected = suspected, but up

stage-partition = Partition
stage-majority-side = Majority side
stage-minority-side = Minority side
stage-no-majority = No majority
stage-side-votes = { $n } of { $of } votes
stage-inside-outline = Inside the red line:
stage-outside-outline = Outside the red line:
stage-side = cut off, side { $n }
stage-new-master = new master
stage-old-master = old master
stage-owns-slot = owns the slot
stage-election-delay = election delay
stage-slots-seen-by = The slot bar and the servers show what { $port } knows
stage-seen-by = All as { $port } sees it
stage-earlier-run = The earlier example again
stage-offset = offset
stage-node-stale = { $port }: old master, does not know yet that it was replaced

node-master = { $shard } { $port }: master
node-replica = { $shard } { $port }: replica of { $master }
node-replica-lost = { $port }: replica of an unknown master
node-empty = { $port }: master without slots, so no vote
node-epoch = current epoch { $epoch }
node-link-up = link up, offset { $offset }, { $gap } bytes behind

caption-stopped = stopped
caption-frozen = frozen
caption-lid = not serving
caption-pfail = PFAIL: suspected by { $n } of { $of } masters, { $needed } needed
caption-fail = { $n ->
    [one] FAIL, known to 1 server
   *[other] FAIL, known to { $n } servers
  }
caption-outside = not in the cluster
caption-empty = no slots
caption-silent = no answer

move-copies = sending keys
move-hides = importing keys
move-pauses = writes paused
move-granted = handover approved

app-errors = { $n ->
    [one] 1 error
   *[other] { $n } errors
  }
app-ticks = one mark = one write
app-ticks-failed = tall mark = error
app-ticks-lost = red, split = lost
figures-scroll = Scroll to see the other diagrams
figures-show-figure = Diagram
figures-show-servers = Servers
named-app-running = application
named-app-paused = paused
named-app-stopped = stopped
app-lost = { $n } lost
app-slowest = max { $ms } ms
app-slowest-seconds = max { $seconds } s

machine-of = machine of { $port }
machine-on = its machine is on
machine-off = no power

knows-port = knows port { $port }
knows = knows { $ports }
knows-not = does not know { $port }

drawn-about = From { $from } s to { $to } s. Time runs from top to bottom and is not to scale. Made with Slotscope.
drawn-copies = replica of { $port }
drawn-owns = owns slots
drawn-owns-none = no slots
drawn-later = { $seconds } s later
drawn-takes = it takes { $slots } slots, with epoch { $epoch }
drawn-others = {" "}(and others)
drawn-yes = yes
drawn-no = no
drawn-idle = Not shown: { $n } heartbeats that had no effect.
drawn-less = {" "}Left out to save space: { $servers } servers, { $moments } minor events.
drawn-master = master

compare-end = Stop comparing
compare-same = So far, both runs are the same.
compare-counts = Last outage: { $seconds } s. Failed writes: { $errors }. Lost writes: { $lost }.
compare-two = Two clusters side by side, aligned at the first server failure in each.
compare-both = Both runs are the same until { $seconds } s. Then, in one: { $a }. In the other: { $b }.
compare-one = Both runs are the same until { $seconds } s. Then, in only one of them: { $what }.
compare-since = Both are the same until { $seconds } s.
compare-rule = With the rule: { $what }.
compare-no-rule = Without it: { $what }.
compare-answer = { $port } answers { $command } with { $text }

purpose-no-vote-rights = Why: if replicas voted too, a small group that is cut off from most masters could elect a master of its own.
purpose-no-vote-epoch = Why: a replica that missed two elections could win with outdated knowledge.
purpose-no-last-vote-epoch = Why: with two votes from one master, two replicas could both have a majority, and both take over.
purpose-no-vote-replica = Why: a master that was just replaced might not know yet who owns its slots now. It must not win them back in an election.
purpose-no-vote-master-known = Why: a voter that does not know the master cannot check whether it is down, or which slots it owned.
purpose-no-vote-master-failed = Why: a master that works must not be replaced. A failed write can be repeated, but data that only that master has would be lost.
purpose-no-vote-pause = Why: the first replica has just taken over, and not every server knows that yet. A second failover is not needed.
purpose-no-vote-claims = Why: a replica that does not know that a slot has moved would take it back, with old data.
purpose-no-quorum = Why: if one vote were enough, each side of a partition could elect its own master for the same slots.
purpose-no-count-rights = Why: the replica that counts the votes and the masters that give them must agree on who has a vote. A master without slots has none.
purpose-no-count-epoch = Why: a late vote belongs to an election that is over. If it counted, a replica could win that no majority has chosen.
purpose-no-election-epoch = Why: the epoch tells elections apart. In an old epoch, each master has already voted.
purpose-no-barrier = Why: a server that dies right after its vote must not forget it, and vote again.
purpose-no-claim-epoch = Why: an old master comes back with an outdated slot map. It must not take the slots back from the new master.
purpose-no-claim-importing = Why: some keys of the slot are here already. If the slot went to another server now, nobody would find them.
purpose-no-claim-given-up = Why: otherwise no master with a lower config epoch could ever take a slot that its owner has given up.
purpose-no-follow = Why: the old master becomes a replica of the new one, so it can take over in the next failover.
purpose-no-grandmaster = Why: a replica can replace only its own master. So that master must own slots.
purpose-no-clean-slots = Why: if the slot moved back to this server later, clients would read outdated values.
purpose-no-update = Why: a master that was cut off would keep accepting writes for slots that it no longer owns. Those writes would be lost.
purpose-no-update-epoch = Why: a message can arrive late. A server that accepted it would replace the slot's current owner with an old one.
purpose-no-epoch-adopted = Why: a replica asks for votes in the epoch after the highest that it knows. If it has missed some, it gets no vote.
purpose-no-config-epoch-adopted = Why: a server needs the config epoch of a slot's owner to decide whether another claim to the slot is newer.
purpose-no-collision = Why: if two masters claim a slot with the same config epoch, the servers never agree on its owner.
purpose-no-collision-order = Why: if both masters raised their config epoch, the new values could be equal again.
purpose-no-bump-once = Why: the config epoch only decides which claim is newer. If it is already the highest, raising it changes nothing.

attach-title = This page can show a real, running cluster.
attach-how = Run this in a terminal, with the address of any node of your cluster. The page opens again and shows that cluster. Slotscope never changes anything in it.
attach-of = The cluster of { $at }
attach-lost = No update for { $seconds } s. You see the last known state.
attach-again = The page keeps trying. If the program has stopped, start it again:
attach-missing = { $port } does not answer, but still owns its slots.
attach-nobody = No node answers.
attach-silent = { $port } has not answered for { $seconds } s.
attach-never = { $port } cannot be reached from here.
attach-ago = { $seconds } s ago
attach-by-hand = This page never changes your cluster. To try a failover, use a simulated copy:
attach-copy = Open a copy in the Lab

live-joined = { $who } joined the cluster.
live-silent = { $who } no longer answers.
live-suspected = { $who } is suspected by { $by } (PFAIL).
live-failed = A majority agrees: { $who } is down (FAIL).
live-closed = The cluster has stopped serving clients.
live-took = { $who } took over the slots of { $of }, with config epoch { $n }.
live-slots = { $who } owns { $n } slots now.
live-move-began = { $who } began an atomic migration to { $of } (slots: { $n }).
live-move-done = { $who } finished an atomic migration to { $of } (slots: { $n }).
live-move-failed = The atomic migration from { $who } to { $of } failed. CLUSTER GETSLOTMIGRATIONS on { $who } says why.
live-move-cancelled = The atomic migration from { $who } to { $of } was canceled.
live-opened = The cluster is serving clients again.
live-answers = { $who } answers again.
live-follows = { $who } is a replica of { $of } now.
live-forgiven = No server considers { $who } down any more.
live-left = { $who } has left the cluster.
