# Words of the page, English. What another language lacks is said as it stands here.
# Commands, flags, error strings and log lines are never translated.

screens = Screens
learn = Course
lab = Lab
share = Copy link
keys = Keys
close = Close
cancel = Cancel
theme-to-dark = Dark mode
theme-to-light = Light mode
and = ;{" "}
stop = .{" "}
yes = yes
no = no
time = Time
seed = seed
epoch = epoch

## Notices
notice-link-old = This link comes from another version of Slotscope and cannot be opened here. You see a new run instead.
notice-link-damaged = This link is damaged and cannot be opened. You see a new run instead. Ask the sender to copy the link again.
notice-from-drill = This is the cluster of your last drill, with its faults and your commands. For a healthy cluster, start over.
notice-link-differs = This link comes from another version of Slotscope. In this version, the run turns out differently.
notice-link-partial = { $n ->
    [0] This link is damaged. Only the starting point could be restored, none of the actions.
    [one] This link is damaged. Only the starting point and the first action could be restored.
   *[other] This link is damaged. Only the starting point and the first { $n } actions could be restored.
  }
notice-quiet = Nothing more will happen by itself in the next minute. It's your turn.
notice-lines-copied = Copied: everything that was typed in this lesson, mistakes included.
typed-copy = Everything that was typed in this lesson, mistakes included. Read it before you run it.
notice-copied = Link copied. It opens this run at this moment.
notice-copied-with = { $n ->
    [one] Link copied. It opens this run at this moment, and contains one other run.
   *[other] Link copied. It opens this run at this moment, and contains { $n } other runs.
  }
share-own = Copy it anyway
notice-addresses = Not copied yet: this link will contain the addresses and node IDs of your own cluster. Send it only to people who are allowed to see them.
share-all = { $n ->
    [one] Copy it with the other run
   *[other] Copy it with the { $n } other runs
  }
notice-not-copied = Nothing was copied: this browser does not allow it. Select this text and copy it yourself:
notice-lesson-missing = The lesson could not be loaded. Reload the page to try again. ({ $error })
notice-not-kept = This browser cannot save your progress for the next visit. Everything else works.
notice-progress-old = Your progress in this lesson was saved by an older version and cannot be read. The lesson starts over.
notice-core = The simulated cluster could not start. Reload the page. ({ $error })

## Stage
stage = Picture of the cluster
stage-nodes = Servers of the cluster
ruler = Hash slots 0 to 16383 and their owners
uncovered = no owner
segment-title = Slots { $from } to { $to }: { $port }
eyes-god = What is really going on
eyes-together = What all servers say together
eyes-of = What { $port } knows
seen-not = unknown
seen-running = seems up, but is not
seen-down = seems down, but is up
seen-master = mistaken for a master
seen-replica = mistaken for a replica
seen-ago = last heard { $seconds } s ago
eyes-title = Whose view? (E)
banner-uncovered = { $n } slots have no owner
banner-all = cluster_state:fail on every server: clients are not served
banner-minority = No majority of masters is left: no server accepts commands
banner-some = cluster_state:fail on { $n } of { $of } running servers
violation = Something happened that must never happen. This is a bug in Slotscope: { $what }

## Nodes
node-master = { $shard } { $port }: master
node-replica = { $shard } { $port }: replica of { $master }
node-replica-lost = { $port }: replica of an unknown master
node-empty = { $port }: master without slots, so no vote
node-lone = { $port }: a master with all keys
node-watcher = { $port }: a Sentinel, stores no data
node-epoch = current epoch { $epoch }
node-link-up = link up, offset { $offset }, { $gap } bytes behind
node-link-syncing = link syncing
node-link-down = link down for { $seconds } s
caption-stopped = stopped
caption-frozen = frozen
caption-lid = not serving
move-copies = sends a copy
move-hides = hidden copy
move-pauses = all writes wait
move-granted = go-ahead sent
caption-pfail = PFAIL: suspected by { $n } of { $of } masters, { $needed } needed
caption-fail = { $n ->
    [one] FAIL, known to 1 server
   *[other] FAIL, known to { $n } servers
  }
lid = cluster_state:fail, not serving clients

## Applications
clients = Applications
ledger-sent = { $n } sent
ledger-acked = { $n } acknowledged
ledger-errors = { $n ->
    [one] 1 error
   *[other] { $n } errors
  }
ledger-lost = { $n } lost
ledger-moved = { $n } MOVED
application-n = application { $n }
outage-is = failing for { $seconds } s
outage-was = outage { $seconds } s

## Tools
tools = What you can do
choose-node = choose a server
free-disk = Free up disk space
kill = Kill { $port }
restart = Restart { $port }
freeze = Freeze
thaw = Unfreeze
wall = Isolate
link = Cut a link
link-join = Cut or restore a link
heal = Repair the network
undo = Undo
redo = Redo
wall-help = Click the servers that you want to isolate. Click again to deselect one.
wall-apply = Isolate them
link-help = Click the server at the other end of the link from { $port } to cut or restore it.
same-as = What you did, on real servers:

## Transport
timeline = Time
to-start = Back to the start
step-back = Step back
play = Play
pause = Pause
step = Step
next-interesting = Next interesting moment
speed = Speed
speed-auto = auto
tempo-decisive = a decision is coming up: { $speed }×
tempo-election = a replica is waiting for its turn: { $speed }×
tempo-agreement = suspected, but no majority yet: { $speed }×
tempo-timeout = node timeout, { $seconds } s: { $speed }×
strip = One lane per server, with the messages that changed something

## Inspector
inspector = Details
tab-why = Why
tab-node = Now
tab-matrix = Matrix
tab-log = Log
tab-console = Commands
why = Why
why-none = Click a moment on the timeline or a line of the log. Here you will see why it happened.
why-gone = You changed something earlier, so this decision no longer happens.
why-no-answer = This server is not running, so it decides nothing.
why-recent = Latest decisions
why-decision = decision
why-log = log
why-spec = spec
why-cause = triggered by
why-change = What would change it:
why-more = Details
doom-looks = When did it become inevitable? Trying out many futures …
doom-since = From { $at } s on, only a repair could have prevented this: Slotscope tried { $n } futures without one, and all of them ended this way.
doom-helped = From { $at } s on, it was too late even for a repair.
doom-before = Before that, { $bad } of { $n } ended this way.
turn-looks = What would change it? Looking …
turn-see = See that run
turn-wait = What would change it: time. It happens by itself at { $at } s.
turn-without = What would change it: leaving out “{ $what }”.
turn-later = What would change it: doing “{ $what }” { $seconds } s later.
turn-also = What would change it: also doing “{ $what }” at { $at } s.
guard-place = condition { $n } of { $of }
guard-not-reached = not checked
guard-left = { $seconds } s to go
brought-by = { $kind } from { $port }
ask-not-pfail = Why doesn't { $by } suspect { $port }?
ask-not-fail = Why does { $by } only suspect { $port } (PFAIL)?
ask-not-elected = Why hasn't { $port } taken over?
ask-serving = Is { $port } serving clients? Why?
node-stopped = Its process has stopped. Its disk has nodes.conf and the last snapshot, if there was one.
node-stopped-keeps = Its process has stopped. All its data is on disk (appendonly yes). It will have it again after a restart, unless a replica takes over first.
node-stopped-copy = Its process has stopped. After a restart, it gets what it missed from its master.
node-stopped-replaced = Its process has stopped, and { $new } has taken over its slots. After a restart, it becomes a replica of { $new } and copies the data from there. Writes that only { $port } had are lost.
fact-link-up = up
fact-offset = offset
fact-keys = keys
fact-link = link to master
pong-age = last heard { $seconds } s ago
matrix-caption = What each server (row) thinks of the others (columns)
matrix-ok = not suspected
matrix-handshake = handshake
matrix-unknown = unknown, or the observer is not running
log-filter = Show the log of
log-all = all
log-empty = No log lines yet.
explain = Explain a log
explain-title = What is wrong with my cluster?
explain-hint = Paste server logs, the output of CLUSTER NODES or INFO, or an error of your client; or drop the files here. They never leave your browser.
explain-choose = Choose files
explain-clear = Remove all
explain-text = Pasted text
explain-reading = Reading …
explain-lines = Lines read: { $n }
explain-left-out = Lines that are not listed: { $n }
explain-failed = The logs could not be read. Reload the page, and choose them again. ({ $error })
explain-stage = Replay it in the Lab
incident-facts = What is known, and what is guessed
incident-known = Known from your logs
incident-guessed = Guessed
incident-back = Back to your logs
console-empty = Type a command below, for example SET greeting hello. It goes to the selected server, as if you used redis-cli.
console-placeholder = type a command
console-pieces = Parts of a command
console-earlier = Previous command
console-follow = Follow redirections, as redis-cli -c does
console-quotes = Nothing was sent: a closing quotation mark is missing.
console-no-port = No server of this cluster listens on that port. Use one of the ports in the picture.
console-no-address = Your cluster has no server at this host and port. Without -p, the port is 6379.
gloss-moved = Another server owns the slot of this key. Send the command there. With -c, redis-cli does that for you.
gloss-ask = The slot is moving to another server, and this key is already there. Send ASKING to that server, then your command.
gloss-tryagain = The slot is moving, and the keys of this command are on two servers. Try again when the move has finished.
gloss-crossslot = All keys of one command must be in the same slot. Give them the same hash tag: {"{"}user1{"}"}.a and {"{"}user1{"}"}.b.
gloss-clusterdown = This server considers the cluster down: a slot has no working owner, or the server cannot reach a majority of the masters.
gloss-readonly = This server is a replica. Send writes to its master.
gloss-wrongtype = This key holds a different type of value. TYPE tells you which one.
gloss-unknown = Slotscope does not know this command (yet). A real server might.

## Lesson
lesson-loading = Loading …
lesson-n = Lesson { $n }
back-to-lesson = Back to lesson { $n }
lesson-place = Screen { $n } of { $of }
lesson-screens = Screens of this lesson
menu = More
start-over = Restart this lesson
back = Back
forth = Next
go-on = Next
skip = Skip the animation
see-again = See it again
begin-again = Start over
another-case = Try another case
as-you-said = As you said: { $answer }.
you-said = You said: { $answer }.{" "}
other-column = No, the other one.{" "}
it-was = {" "}The answer: { $answer }.
shortened = { $passes } s, shown in { $lasts } s
news-lost = { $n ->
    [one] So far, 1 write that got an OK has turned out to be lost.
   *[other] So far, { $n } writes that got an OK have turned out to be lost.
  }
not-found = What this screen describes did not happen in this run. Go back, or restart the lesson (•••).
by-hand = Try it with real servers
by-hand-about = You need the slotscope program, Redis and an empty folder. Without Redis, or on Windows, run “slotscope sheet”: it prints these steps for your machine. Below each command you see part of its output. If a server needs a moment, run the command again.
working = Working …
hint = Give me a hint
door-lesson = Lesson { $n }
door-lab = In the lab, with this cluster
door-lab-scene = In the lab
all-tools = Show all tools
n-seconds = { $n } s

## Map
map-begin = Start with lesson 1
map-go-on = Continue with lesson { $n }
map-again = Repeat lesson { $n }
map-drills = An alert, a terminal, and a cluster that you cannot see. Find the cause and repair it.
drills = On call
drills-failed = The drill could not go on. Your earlier steps are kept. ({ $error })
drills-retry = Try again
notice-text-copied = The text is in the clipboard.
luggage = Your progress in lessons and drills is saved in this browser only. Take it to another one:
luggage-link = Copy a link
luggage-file = Save a file
luggage-open = Open a file
luggage-copied = Link copied. Open it in the other browser: it adds your progress to what is there.
luggage-saved = Saved as a file. In the other browser, choose “Open a file” at the bottom of this page.
luggage-added = Progress added. Everything that you had achieved in this browser is still here.
luggage-damaged = This link or file is incomplete, or holds no progress that this version can read. Nothing was changed. Copy or save it again.
luggage-empty = There is no progress in this browser yet.
minutes = { $n } minutes

## Programs on the stage
leader = leader
half-sentinel = Sentinel
half-cluster = Cluster
all-keys = all keys · { $port }
application = application
app-errors = { $n ->
    [one] 1 error
   *[other] { $n } errors
  }
app-lost = { $n } lost
application-of = application, slot { $slot }
app-slowest = max { $ms } ms
app-slowest-seconds = max { $seconds } s
your-program = your program
done-by = commands used
machine-of = machine of { $port }
machine-on = its machine is on
machine-off = no power
process = process
process-dead = process dead
operating-system = operating system
answer-lines = (the whole table)
knows-port = knows port { $port }
slot-map-of-it = its slot map
id-of = ‹ID of { $port }›
slot = slot { $n }
n-of = { $n } of { $of }
ms = ms
bytes = bytes
bus-port = bus
closed = closed
knows = knows { $ports }
keys-unit =
    { $n ->
        [one] key
       *[other] keys
    }
version = version
terminal-copy = Copy the commands
terminal-empty = The buttons send commands. You will see them here, with the answers.
terminal-type = Or type a command, or help
terminal-failed = Not run. Try again. ({ $error })
suspects = suspects { $ports }
gave-up = considers { $ports } down
heard-of = round
deaf = hears nothing
knows-not = does not know { $port }
chosen-is = { $port } is selected
believes = { $port } believes
album-label = { $n } of { $of } reasons found
to-all = all
task-left = So far so good: { $seconds } s to go.
task-missed =
    { $lost ->
        [0] { $errors ->
            [0] Not this time.
            [one] One write failed.
           *[other] { $errors } writes failed.
        }
        [one] One write that got an OK was lost.
       *[other] { $lost } writes that got an OK were lost.
    } Start over.
took-over = { $port } has taken over.
votes-unheard = It got the votes, but they cannot reach it.
asks-nobody = It did not ask for votes: its last attempt is still running, or there is nothing to take over. Start over.
rule-off = An experiment: one rule is changed here
rule-as-valkey = An experiment: as real Valkey 9.1 does it
test-cluster = A test cluster, not yours
cut-one-way = cut: { $from } → { $to }

## Overlays
run-title = About this run
run-text = The same seed and the same actions always give the same run, bit for bit. The digest identifies this exact state.
run-digest = digest
run-records = records
run-actions = actions
run-nodes = nodes
run-latency = one-way latency
in-full = Open in Slotscope
run-again = Restart this run
files = Save as a file
files-picture = Picture of the cluster
files-picture-about = As it is right now. SVG, for slides and documents.
files-diagram = Diagram of the messages
files-diagram-about = From { $from } s to { $to } s, one line per server. Fits on one printed page, in black and white.
files-logs = Server logs
files-logs-about = One file per server, in the format of redis-server, as a ZIP.

## The diagram, on paper
drawn-about = From { $from } s to { $to } s. Time runs from top to bottom and is not to scale. Made with Slotscope.
drawn-copies = copies { $port }
drawn-owns = owns slots
drawn-owns-none = owns none
drawn-later = { $seconds } s later
drawn-takes = it takes { $slots } slots, with epoch { $epoch }
drawn-others = {" "}(and others)
drawn-yes = yes
drawn-no = no
drawn-idle = Not shown: { $n } heartbeats that caused none of this.
drawn-less = {" "}Left out to save space: { $servers } servers, { $moments } minor events.
drawn-master = master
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

## What happened
announce = { $seconds } seconds. { $what }
happened-started = { $port } started
happened-ended = { $port } stopped
did-kill = { $port } killed
did-restart = { $port } restarted
did-freeze = { $port } frozen (SIGSTOP)
did-thaw = { $port } unfrozen (SIGCONT)
did-cut = link { $from }–{ $to } cut
did-join = link { $from }–{ $to } restored
did-wall = { $sides } isolated
did-heal = network repaired
did-latency = latency { $from } ↔ { $to }: { $ms } ms
did-disk-full = disk of { $port } is full
did-disk-room = disk of { $port } has free space again
did-clock = clock of { $port } changed by { $ms } ms
did-move = slot { $slot } moves to { $port }
did-fix = cluster repaired (fix)
did-leave = { $port } leaves the cluster and joins again as a new node
did-command = { $port }> { $command }
client-error = write { $write } failed: { $text }
client-lost = write { $write } got an OK at { $seconds } s, but is lost
client-sent = write { $write } to { $port }
client-acked = write { $write } acknowledged
client-moved = write { $write } follows MOVED to { $port }
client-stale = the application read an outdated value
client-map = the application fetched the slot map

## Decisions: who decided, about whom
reason-claim-stale = { $who } keeps its slot map: { $subject } claims slot { $slot }, but { $other } has the newer claim
reason-claim-update-heard = { $who } learns from { $subject } who owns the slots now: { $other }
reason-claim-update-sent = { $who } tells { $subject } (UPDATE) that { $other } owns the slots now
reason-claim-won = { $who } now sees { $subject } as the owner of the slots
reason-election-delayed = { $who } plans an election
reason-election-rank-worse = { $who } waits longer: another replica goes first
reason-election-vote-counted = { $who } counts a vote from { $subject }
reason-election-votes-asked = { $who } asks for votes to replace { $other }
reason-election-waits-data-age = { $who } does not start an election: its data is too old
reason-election-waits-delay = { $who } does not start its election yet: its delay is still running
reason-election-waits-expired = { $who } got no majority in time and will try again
reason-election-waits-is-master = { $who } does not start an election: it is a master
reason-election-waits-manual = { $who } does not start its election yet: it does not have all of its master's data
reason-election-waits-master-not-fail = { $who } does not ask for votes: the masters have not agreed that its master is down (FAIL)
reason-election-waits-no-failover = { $who } does not start an election: it is not allowed to take over
reason-election-waits-no-master = { $who } does not start an election: it has no master
reason-election-waits-nothing-to-save = { $who } does not start an election: its master owns no slots
reason-election-waits-too-soon = { $who } does not start an election: its last one was too recent
reason-election-waits-votes = { $who } has asked for votes and is waiting for them
reason-election-won = { $who } won the election and replaces { $other }
reason-election-won-with-old-votes = { $who } asks nobody: it counts the votes of its last election again and claims the place of { $other }
reason-epoch-adopted = { $who } adopts the higher epoch of { $subject }
reason-epoch-bumped = { $who } takes the next config epoch without a vote
reason-epoch-collision-moved-on = { $who } and { $subject } had the same config epoch; { $who } takes a new one
reason-epoch-collision-stayed = { $who } and { $subject } have the same config epoch; { $subject } has to take a new one
reason-epoch-still = { $who } keeps its config epoch: it is already the highest
reason-failure-failed = { $who } marks { $subject } as FAIL: a majority of the masters agrees
reason-failure-forgiven-nobody-served = { $who } clears FAIL for { $subject }: nobody took over its slots
reason-failure-forgiven-replica = { $who } clears FAIL for { $subject }: it is a replica
reason-failure-forgiven-slotless = { $who } clears FAIL for { $subject }: it owns no slots
reason-failure-heard = { $who } hears from { $other } that { $subject } is down (FAIL)
reason-failure-not-failed-no-quorum = { $who } does not mark { $subject } as FAIL: there is no majority
reason-failure-not-failed-not-pfail-here = { $who } does not mark { $subject } as FAIL: it has no suspicion of its own
reason-failure-not-forgiven = { $who } still considers { $subject } down (FAIL)
reason-failure-not-suspected = { $who } does not suspect { $subject }: it has not been silent for long enough
reason-failure-report-withdrawn = { $who } hears that { $other } no longer suspects { $subject }
reason-failure-reported = { $who } hears that { $other } suspects { $subject }
reason-failure-suspected = { $who } suspects { $subject } (PFAIL)
reason-failure-trusted = { $who } trusts { $subject } again
reason-follow-grandmaster = { $who } follows its master's master, { $subject }
reason-follow-slots-lost = { $who } becomes a replica of { $subject }, which has taken the slots
reason-manual-asked-default = { $who } is told to replace { $subject } (CLUSTER FAILOVER)
reason-manual-asked-force = { $who } is told to replace { $subject } without its help (CLUSTER FAILOVER FORCE)
reason-manual-asked-takeover = { $who } is told to replace { $subject } without votes (CLUSTER FAILOVER TAKEOVER)
reason-manual-caught-up = { $who } has all of the data that { $subject } had
reason-manual-offset-heard = { $who } hears at which offset { $subject } paused its writes
reason-manual-requested = { $who } pauses its writes: its replica { $subject } is about to replace it
reason-manual-timed-out = { $who } gives up the manual failover: its time is up (five seconds by default)
reason-meet-banned = { $who } ignores news about { $subject }: it was told to forget it
reason-meet-done = { $who } now knows { $subject }
reason-meet-expired = { $who } gives up a handshake
reason-meet-gossiped = { $who } hears of { $subject } from { $other }
reason-meet-introduced = { $who } is introduced to { $subject }
reason-migration-moves = { $who } moves to { $subject }, which has no working replica
reason-migration-waits-barrier = { $who } does not move to { $subject }: its own master would keep too few replicas
reason-migration-waits-delay = { $who } does not move to { $subject } yet: it has not been without a replica for long enough
reason-migration-waits-not-serving = { $who } does not move to { $subject }: the cluster is down
reason-migration-waits-not-smallest = { $who } does not move to { $subject }: it is another replica's turn
reason-role-master = { $who } hears that { $subject } is a master now
reason-role-replica = { $who } hears that { $subject } is a replica of { $other } now
reason-route-ask = { $who } sends a client to { $subject } for this command only: slot { $slot } is moving
reason-route-cross-slot = { $who } rejects a command: its keys are in different slots
reason-route-down-state = { $who } rejects a command: it considers the cluster down
reason-route-down-unassigned = { $who } rejects a command: slot { $slot } has no owner
reason-route-moved = { $who } redirects a client to { $subject } for slot { $slot }
reason-route-try-again = { $who } tells a client to try again later: the keys of slot { $slot } are on two servers
reason-sentinel-corrects = { $who } tells { $subject } which master to follow
reason-sentinel-gives-up = { $who } gives up the failover of { $subject }
reason-sentinel-leads = { $who } was elected and replaces { $subject }
reason-sentinel-odown = { $who } knows that enough Sentinels consider { $subject } down (ODOWN)
reason-sentinel-odown-over = { $who } no longer sees enough Sentinels that consider { $subject } down
reason-sentinel-picks = { $who } picks { $subject } as the new master
reason-sentinel-promoted = { $who } sees that { $subject } is a master now
reason-sentinel-sdown = { $who } considers { $subject } down (SDOWN)
reason-sentinel-sdown-over = { $who } trusts { $subject } again
reason-sentinel-stands = { $who } asks the other Sentinels for votes to replace { $subject }
reason-sentinel-switched = { $who } sends clients to { $subject } from now on
reason-sentinel-vote = { $who } votes for { $subject } as the leader
reason-sentinel-vote-heard = { $who } hears of a vote for { $subject }
reason-serving-fail = { $who } stops serving clients
reason-serving-ok = { $who } is serving clients
reason-serving-waits = { $who } waits a moment before it serves again
reason-sync-full-asked = { $who } sends a replica all data: the replica asked for a full copy
reason-sync-full-other-history = { $who } sends a replica all data: its write history is a different one
reason-sync-full-outside-backlog = { $who } sends a replica all data: the backlog does not reach back far enough
reason-sync-partial = { $who } sends a replica what it missed
reason-vote-granted = { $who } votes for { $subject }
reason-vote-refused-already-voted = { $who } does not vote for { $subject }: it has already voted in this epoch
reason-vote-refused-epoch-behind = { $who } does not vote for { $subject }: the request is from an older epoch
reason-vote-refused-just-started = { $who } does not vote for { $subject }: it has only just started
reason-vote-refused-master-unknown = { $who } does not vote for { $subject }: it does not know that replica's master
reason-vote-refused-master-up = { $who } does not vote for { $subject }: it does not consider { $other } down (FAIL)
reason-vote-refused-not-replica = { $who } does not vote for { $subject }: as far as it knows, that is a master
reason-vote-refused-not-voter = { $who } stays silent: it has no vote
reason-vote-refused-stale-claim = { $who } does not vote for { $subject }: slot { $slot } has a newer owner
reason-vote-refused-too-soon = { $who } does not vote for { $subject }: it has just voted on a successor for the same master

## Decisions in a word
decision-adopt-epoch = adopt the epoch
decision-adopt-master = new master
decision-adopt-slots = adopt the slot map
decision-ask = ASK
decision-ask-votes = ask for votes
decision-begin = begin the failover
decision-catch-up = catch up
decision-correct = correct it
decision-count-vote = count the vote
decision-drop-report = drop the report
decision-fail = FAIL
decision-follow = follow
decision-forget = forget
decision-forgive = clear FAIL
decision-give-slots = accept the claim
decision-give-up = give up
decision-keep-epoch = keep the epoch
decision-keep-slots = keep the slot map
decision-know = add to the list
decision-lead = lead the failover
decision-learn = begin a handshake
decision-no-vote = no vote
decision-not-fail = not FAIL
decision-not-forgive = keep FAIL
decision-not-learn = ignore
decision-not-move = stay
decision-not-pfail = not PFAIL
decision-not-serve = stop serving
decision-note-report = note the report
decision-note-role = note the role
decision-odown = ODOWN
decision-pause = pause writes
decision-pfail = PFAIL
decision-pick = pick a replica
decision-plan = plan an election
decision-promote = become master
decision-redirect = MOVED
decision-refuse = refuse the command
decision-sdown = SDOWN
decision-send-all = full resync
decision-send-rest = partial resync
decision-send-update = send UPDATE
decision-serve = serve clients
decision-take-epoch = take a new epoch
decision-trust = clear PFAIL
decision-up-again = up again
decision-vote = vote
decision-wait = wait

## Guards
guard-claim-newer = the claim is newer than the owner's
guard-claim-not-older = the claim is not older than the owner's
guard-claim-unassigned = the slots had no owner
guard-election-asked = it asked for votes
guard-election-attempt-open = the last attempt is over
guard-election-data-fresh = its data is fresh enough
guard-election-delay-over = its delay is over
guard-election-is-replica = it is a replica
guard-election-master-failed = the masters agree that its master is down (FAIL)
guard-election-master-known = its master is known
guard-election-master-owns-slots = its master owns slots
guard-election-may-failover = it is allowed to take over
guard-election-votes = votes so far, and votes needed
guard-epoch-higher = the epoch it heard of is higher than its own
guard-epoch-not-highest-yet = its config epoch is not the highest yet
guard-epoch-same = both have the same config epoch
guard-epoch-smaller-id = this server has the smaller node ID
guard-failure-is-replica = it is a replica
guard-failure-long-enough = FAIL for long enough, and no replica took over
guard-failure-owns-no-slot = it owns no slot
guard-failure-pfail-here = this server itself suspects it (PFAIL)
guard-failure-ping-waiting = a PING has not been answered yet
guard-failure-quorum = masters that suspect it, including this one, and how many are needed
guard-failure-silence = silent for longer than node-timeout
guard-follow-lost-last-slot = this server lost its last slot to it
guard-follow-master-is-replica = this server's master is now its replica
guard-manual-in-step = bytes that the replica has = bytes that the master had when it paused writes
guard-meet-ban-over = the 60 seconds after CLUSTER FORGET are over
guard-migration-barrier = working replicas of its own master > barrier
guard-migration-orphaned = the other master has been without a replica for long enough
guard-migration-serving = cluster_state is ok
guard-migration-smallest = this replica has the smallest node ID
guard-route-keys-here = the keys are here
guard-route-keys-together = all keys are in one place
guard-route-same-slot = all keys share a slot
guard-route-slot-assigned = the slot has an owner
guard-route-slot-is-mine = this server owns the slot
guard-route-state-ok = cluster_state is ok
guard-sentinel-priority = its replica-priority ≤ that of the next best
guard-sentinel-quorum = Sentinels that agree, and how many are needed (quorum)
guard-sentinel-silence = silent for longer than down-after-milliseconds
guard-sentinel-votes = votes so far, and votes needed
guard-serving-covered = slots without owner
guard-serving-delay-over = the delay before serving again is over
guard-serving-majority = masters that this server can reach ≥ majority
guard-serving-owners-up = slots whose owner is FAIL
guard-sync-asked-to-go-on = the replica asked to continue from an offset
guard-sync-in-backlog = the offset is in the backlog
guard-sync-same-history = both have the same write history
guard-vote-asker-is-replica = the asker is a replica
guard-vote-claims-current = epoch of its slots: known here ≤ claimed by it
guard-vote-epoch-current = epoch of the request ≥ current epoch here
guard-vote-forced = its master is up, but an operator ordered the failover
guard-vote-is-voter = this server is a master with slots
guard-vote-master-failed = this server considers its master down (FAIL)
guard-vote-master-known = this server knows its master
guard-vote-master-not-voted-lately = no vote on its master for 2 × node-timeout
guard-vote-not-voted-in-epoch = epoch of the last vote here ≠ this epoch
guard-vote-start-over = the first two seconds after its start are over

## Facts
fact-added = added
fact-age = age
fact-backlog = backlog
fact-bytes = bytes
fact-delay = delay
fact-each-rank = for each rank
fact-epoch = epoch
fact-fixed = fixed part
fact-other-masters = for other failed masters
fact-forced = forced
fact-from = from offset
fact-full-coverage = full coverage required
fact-needed = majority
fact-own-opinion = own opinion
fact-owner-failed = slots of a FAIL owner
fact-pfail-here = PFAIL here
fact-ping-age = age of the ping
fact-random = random part
fact-rank = rank
fact-reports = reports from others
fact-request-epoch = request epoch
fact-silent = nothing heard for
fact-slots = slots
fact-uncovered = slots without owner
fact-voters = masters with slots

## What would change it
change-vote-refused-master-up = if this voter had considered { $other } down (FAIL) before the request came
change-vote-refused-already-voted = if this request had come before the other one, or in a later epoch
change-vote-refused-epoch-behind = if { $subject } had heard of the newer epoch before it asked
change-vote-refused-too-soon = if the request came after 2 × node-timeout
change-vote-refused-stale-claim = if { $subject } had known who owns these slots now
change-failure-not-failed-no-quorum = one more report from a master with slots
change-failure-not-failed-not-pfail-here = if { $subject } did not answer this server either
change-failure-not-suspected = if { $subject } stayed silent for the rest of the node timeout
change-election-waits-master-not-fail = a majority of masters that consider its master down
change-election-waits-delay = time: the delay has to pass
change-election-waits-votes = votes of more than half of the masters
change-election-waits-data-age = a larger cluster-replica-validity-factor
change-serving-fail = an owner for every slot, and a majority of masters that can be reached
hand-over = Let a replica take over
take-over = Take over
follow = Make it a replica
join = Add a server
leave = Remove a server
switch-off = Shut it down
move = Move slots
balance = Rebalance slots
restart-all = Restart all
size = New cluster
slow = Slow down a link
lossy = Drop packets
one-way = Cut one direction
machine = Crash a machine
program = Add an application
program-ends = Stop an application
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
do-it = Apply
form-move = Move { $a } slots from { $b } to { $c }.
form-move-how = Move { $a } slots from { $b } to { $c }, { $d }.
form-hand-over = Let { $a } take over from its master { $b }.
form-join = Start server { $a } { $b }.
form-leave = Remove { $a } from the cluster and move its slots to { $b }.
form-follow = Make { $a } a replica of { $b }.
form-size = Create a cluster with { $a } masters and { $b } replicas for each. Your current cluster stays one click away.
own = Paste CLUSTER NODES
form-own = Run this on your cluster and paste the output. It never leaves your browser.
own-found = { $masters ->
    [one] 1 master
   *[other] { $masters } masters
  }, { $replicas ->
    [one] 1 replica
   *[other] { $replicas } replicas
  }, { $slots } slots
own-down = { $n ->
    [one] { $ports } is down
   *[other] { $ports } are down
  }
own-suspected = The Lab treats suspected servers (fail?) as dead.
own-assumed = The text doesn't show your settings. The Lab uses a node timeout of 5 s and appendonly yes.
own-nothing = There is no node in this text. Run the command and paste its complete output.
form-slow = Let messages between { $a } and { $b } take { $c } ms.
form-lossy = Drop { $c } of every 100 packets between { $a } and { $b }.
form-one-way = Block everything from { $a } to { $b }. The other direction still works.
form-machine = { $a } and { $b } are running on the same machine. It crashes.
form-own-machine = The machine { $a } crashes. All servers at this address die at once.
form-program = Add an application that writes to { $b } every { $a } ms { $c }.
form-setting = Set it to { $a } on { $b }.
setting-now = { $value } · default: { $usual }
setting-about = { $what }; default: { $usual }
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
tempo-program = the cluster manager is working
tab-writes = Writes
console-busy = …
lanes = One lane per server
zoom-in = Zoom in
zoom-out = Zoom out
futures = Futures of this run
future-plain = no changes since { $seconds } s
future-untouched = nothing done yet
future-without = without: { $what }
future-since = { $what } (split off at { $seconds } s)
compare = Compare
compare-end = Stop comparing
compare-same = So far, both runs are the same.
compare-counts = { $errors ->
    [one] 1 error
   *[other] { $errors } errors
  } in { $seconds } s, { $lost } lost
news = What happened
list = ,{" "}
slots-range = slots { $from } to { $to }
slots-count = { $n ->
    [one] 1 slot
   *[other] { $n } slots
  }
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
writes-none = No application is writing. Add one: Apps → Add an application.
writes-sum = { $sent } sent, { $acked } OK, { $errors } errors, { $lost } lost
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
did-add = { $port } started
did-remove = { $port } shut down
did-loss = { $from } ↔ { $to }: { $percent } % of packets dropped
did-app = application added
did-app-ends = application { $n } stopped
did-manage = --cluster { $command }
did-type = answer { $line }
did-interrupt = Ctrl+C
client-copied = write { $write } copied to { $port }
notice-saved = No link was copied: this run is too long for one. It was saved as a file instead. To open it, go to “About this run” in the menu (•••).
notice-unclear = One of the values does not fit. Choose two different servers, and a number within the limits.
run-open = Open a saved run
key-zoom = zoom in, zoom out; lanes
situations = Situations
versions = Versions
versions-menu = Versions, and my servers
versions-all = What differs between real servers
by-version = Depends on the version.
my-servers = My servers are
my-servers-about = Whatever depends on the version then shows what holds for your servers, and a new cluster behaves like them. This browser remembers it. Redis 8 means 8.8 here, and Valkey 9 means 9.1.
your-servers = Your servers
like = Behaves like
like-sign = Behaves like { $version }
like-beside = Side by side with
like-about = The run is played again from its beginning, with everything you did. The versions differ here in forgetting, votes, failovers, shutdown and the words of the log.
like-own = Similar to Redis 7.0
like-own-about = Older links, and most lessons and situations, play by Slotscope's own rules, “Similar to Redis 7.0”. These are the rules of Redis 7.0 with a few exceptions: for example, a server that has just handed over can take over again without waiting.
plays-like = On this stage: { $rules }.
twins = One cluster, two versions. Whatever you do is done to both.
watch-for = Watch{" "}
to-wall = Show on a projector
to-desk = Leave the projector view
click-on = What happens next
aim-kill = Which server should die? Click it.
aim-freeze = Which server should freeze? Click it.
aim-link = Click the servers at both ends of the link.
future-size = { $n } masters
compare-two = Two clusters side by side, starting when the first server of each one died.
now-master-closed = { $port } is running and owns { $slots }, but rejects all reads and writes.
gloss-master = This server is already the master. Send the command to its replica.
gloss-force = The master does not answer, so it cannot hand over its last data. FORCE works without it, but still needs votes from more than half of the masters. TAKEOVER needs no votes.
create = Create a cluster from them
console-port-taken = A server is already running on that port. Choose another one.
loss-empty = { $port } restarted empty, and its replicas copied that
compare-both = Both runs are the same until { $seconds } s. Then, in one: { $a }. In the other: { $b }.
compare-one = Both runs are the same until { $seconds } s. Then, in only one of them: { $what }.
note-election-won = Only replicas of { $other } may ask for votes. The one with the most data asks first.
note-election-rank-worse = A replica with more data goes first. Since Valkey 8, so does one with as much data and a smaller node ID.
note-election-won-with-old-votes = This claim carries the old epoch, so the other nodes do not accept it. Valkey 8 and later hold a new election instead.
note-vote-refused-already-voted = Its vote in this epoch went to { $other }.
time-stands = Time is paused. Continue
press-play = Play, and see what happens
now-closed-lost = { $port } is dead and has no running replica. Until { $port } is restarted, no server accepts commands.
now-missing-lost = { $port } is dead, and no replica can take over. The other servers keep working, because this cluster does not require all slots.
now-missing-soon = { $port } is dead and has no replica. As soon as the others consider it down, no server will accept commands.
now-closed-dead = { $port } is dead. Until its slots have a new owner, no server accepts commands.
did-manage-reshard = slots moved
did-manage-create = cluster created
did-manage-add-node = server added
did-manage-del-node = server removed
did-manage-rebalance = slots rebalanced
wall-client = Keys in the slots of the dead server can be neither read nor written.
wall-pfail = No answer for too long. It counts as down once a majority agrees.
wall-fail = A replica of { $subject } can ask for votes now. Until one has won, all servers reject requests.
wall-elected = It tells the others that it owns the slots now, and all servers accept requests again.
key-clicker = on a projector: next, back
notice-done = Done: { $what }.
notice-failed = Error, or not finished: { $what }. Open “Commands” for details.
caption-outside = not in the cluster
caption-empty = no slots
writes-when = A lost write is noticed when the application reads its key again.
wall-say-kill = { $who } is dead.
wall-kill = What will the others do?
wall-say-restart = { $who } is running again.
wall-restart = Is it a master again?
wall-say-client = The application gets an error.
wall-say-fail = A majority of the masters agrees: { $subject } is down (FAIL).
wall-election = Each master has one vote. The replica needs a majority.
wall-demoted = An old master that comes back follows the new one.
wall-summary = The outage lasted { $seconds } s. Writes lost: { $lost }.
unit-s = s
try-again = Try it again
take-up = Do it now
leave-open = Skip this

# What a cluster promises
promise-one-vote = A master votes only once in an epoch.
promise-disk-first = Votes are on disk before they are sent.
promise-one-winner = An epoch has at most one winner.
promise-majority = A replica that takes over has the votes of a majority.
promise-epochs = Epochs only grow.
promise-writes = A planned handover loses no write.
promise-sound = No server contradicts itself.
promise-agreement = In the end, all servers agree on who owns which slots.
promise-served = In the end all slots are served again.
promise-broken = Not kept: { $what }

# Rules of the core, by what slotscope-break calls them
group-rules = Rules
take-out = Turn off a rule
form-rule = Repeat this run without one rule: { $a }
future-no-rule = without “{ $rule }”
compare-since = Both are the same until { $seconds } s.
compare-rule = With the rule: { $what }.
compare-no-rule = Without it: { $what }.
future-rules = with all rules
rule-no-vote-rights = Only masters with slots vote
rule-no-vote-epoch = No vote for an epoch that is over
rule-no-last-vote-epoch = A master remembers its vote
rule-no-vote-replica = Only replicas get votes
rule-no-vote-master-known = No vote for a replica of an unknown master
rule-no-vote-master-failed = No vote while its master is up
rule-no-vote-pause = Time has to pass between two votes on the same master
rule-no-vote-claims = No vote for a replica with an outdated slot map
rule-no-quorum = Winning takes a majority of the votes
rule-no-count-rights = Only votes of masters with slots count
rule-no-count-epoch = A vote counts only in its own epoch
rule-no-election-epoch = Each election has its own epoch
rule-no-barrier = Save to disk first, then tell the others
rule-no-claim-epoch = The higher config epoch wins the slots
rule-no-claim-importing = A server ignores claims to a slot that it is importing
rule-no-claim-given-up = Any master may claim a slot that was given up
rule-no-follow = A master that has lost its last slot becomes a replica
rule-no-grandmaster = A replica does not copy a replica
rule-no-clean-slots = A server that loses a slot deletes that slot's keys
rule-no-update = A server that still claims lost slots is corrected
rule-no-update-epoch = Old news about slots is ignored
rule-no-epoch-adopted = All servers adopt the highest epoch that they hear of
rule-no-config-epoch-adopted = All servers remember the others' config epochs
rule-no-collision = No two masters keep the same config epoch
rule-no-collision-order = If two have the same config epoch, only one of them changes it
rule-no-bump-once = A master that already has the highest config epoch keeps it
seen-suspected = suspected, but up
promise-kept = Kept so far: { $what }
compare-answer = { $port } answers { $command } with { $text }
doom-action = From { $at } s on (“{ $action }”), only a repair could have prevented this: Slotscope tried { $n } futures without one, and all of them ended this way.
doom-try = Go back to just before that and try to save it
future-first = original run
signs = Timeline symbols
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
promise-open = Not decided yet: { $what }
purpose-no-vote-rights = Why: if replicas voted too, a small group that is cut off from most masters could elect a master of its own.
purpose-no-vote-epoch = Why: a replica that missed two elections could win with outdated knowledge.
purpose-no-last-vote-epoch = Why: with two votes from one master, two replicas could both have a majority, and both take over.
purpose-no-vote-replica = Why: a master that was just replaced might not know yet who owns its slots now. It must not win them back in an election.
purpose-no-vote-master-known = Why: a voter that does not know the master can tell neither whether it is down nor which slots it owned.
purpose-no-vote-master-failed = Why: a master that works must not be replaced. A failed write can be repeated, but data that only that master has would be lost.
purpose-no-vote-pause = Why: the first replica has just taken over, and not every server has heard about it. A second change would only confuse them.
purpose-no-vote-claims = Why: a replica that does not know that a slot has moved would take it back, with old data.
purpose-no-quorum = Why: if one vote were enough, each side of a broken network could have its own master for the same slots.
purpose-no-count-rights = Why: the replica that counts the votes and the masters that give them must agree on who has a vote. A master without slots has none.
purpose-no-count-epoch = Why: a late vote belongs to an election that is over. If it counted, a replica could win that no majority has chosen.
purpose-no-election-epoch = Why: the epoch tells elections apart. In an old epoch, each master has already voted.
purpose-no-barrier = Why: a server that dies right after its vote must not forget it, and vote again.
purpose-no-claim-epoch = Why: an old master comes back with old news. It must not take the slots back from its successor.
purpose-no-claim-importing = Why: some keys of the slot are here already. If the slot went to another server now, nobody would find them.
purpose-no-claim-given-up = Why: otherwise no master with a lower config epoch could ever take a slot that its owner has given up.
purpose-no-follow = Why: this way, the old master is useful again. It copies the new one and can replace it next time.
purpose-no-grandmaster = Why: a replica can replace only the master that it copies. So that master must own slots.
purpose-no-clean-slots = Why: if the slot comes back one day, old values would be there again, as if nothing had happened since.
purpose-no-update = Why: a master that was cut off would keep accepting writes for slots that it no longer owns. Those writes would be lost.
purpose-no-update-epoch = Why: a message can arrive late. A server that believes an old one forgets who owns the slot now.
purpose-no-epoch-adopted = Why: a replica asks for votes in the epoch after the highest that it knows. If it has missed some, it gets no vote.
purpose-no-config-epoch-adopted = Why: a server that does not remember the number of a claim cannot tell later whether another claim is newer.
purpose-no-collision = Why: with equal numbers nobody can tell who owns the slots, and the servers never agree.
purpose-no-collision-order = Why: if both changed their number, the two new ones could be equal again.
purpose-no-bump-once = Why: the number only tells which claim is newer. Once it is the highest, it is good for any number of slots.
rescue-title = Can { $key } = { $write } be saved?
rescue-saved = Saved: { $port } now owns its slot and has the write, and so does a replica.
rescue-missing = Not yet: { $port } now owns its slot, but does not have the write.
rescue-nobody = Not yet: no server is serving its slot.
rescue-lost = That was not enough: it is lost in this run, too.
doom-now = There is still time.
rescue-hint = Click a server to restart it or to restore a link. Then let time continue.
number-unknown = unknown
guard-signs = ✓ the condition holds · ✗ it does not
now-replaced = { $port } is not running. { $new } has taken over its slots.
rescue-alone = So far, only { $port } has the write. If a server without it takes over, the write is lost.

## A living cluster
repairs = Repair procedures
repairs-lead = What to check first, the commands, and what can be lost. Tests follow each procedure on Redis 7.0, Redis 8.8 and Valkey 9.1.
repairs-unknown = There is no procedure at this address. Choose one from the list.
repairs-all = All repair procedures
attach = Watch a real cluster
attach-title = This page can show a real, running cluster.
attach-how = Run this in a terminal, with the address of any node of your cluster. The page opens again and shows that cluster. Slotscope never changes anything in it.
attach-of = The cluster of { $at }
attach-lost = No news for { $seconds } s. You see the last known state.
attach-again = The page keeps trying. If the program has stopped, start it again:
attach-missing = { $port } does not answer, but still owns its slots.
attach-nobody = No node answers.
attach-silent = { $port } has not answered for { $seconds } s.
attach-never = { $port } cannot be reached from here.
attach-ago = { $seconds } s ago
attach-by-hand = This page only watches. To see a failover, try it in the lab:
attach-copy = Rebuild it in the lab
caption-silent = no answer
silence-nobody = Nothing listens on its port.
silence-late = It does not answer: it is frozen, or it cannot be reached.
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
