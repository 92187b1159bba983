## The forms of named applications in the Lab.

form-lines = The same in the terminal:
action-lock = Lock holders
action-lock-about = Two applications compete for one lock
form-lock = A and B take turns with one lock, which expires after { $a } s. Each works for { $d } s. They take it { $b } and write to a database { $c }
choice-lock-master = on one master
choice-lock-wait = on a master and its replica (WAIT 1)
choice-lock-redlock = with Redlock, on independent servers
choice-no-fencing = without a fencing token
choice-fencing = with a fencing token
form-new-run = Redlock does not use a cluster, so this starts a new run with five servers.
result-lock = A and B compete for the lock
result-lock-note = Pause the one that holds the lock, and wait until the lock expires. Then resume it.
action-reader = Replica reader
action-reader-about = Writes a key and reads it back
form-reader = R writes a key every { $a } ms, and reads it back { $b }
choice-read-replica = from a replica
choice-read-after-wait = from a replica, if WAIT 1 succeeds
choice-read-master = from the master
result-reader = R writes and reads its key
result-reader-note = In the Network menu, slow down or cut the link between the master and the replica of this key. Then watch the number of stale reads.
action-load = Uneven load
action-load-about = Many reads, most of them of one hot key
form-load = Send { $a } reads a second, { $b } % of them for one hot key. Read that key { $c }
choice-hot-master = from its master
choice-hot-replicas = from its master and its replicas
choice-hot-copies = from 8 copies with different names
choice-hot-cache = from a local cache (5 s)
result-load = The load is running
result-load-note = Open this form again to compare another way to read the hot key.
action-writer = Bulk writer
action-writer-about = Fills the replication backlog of one master
form-writer = W writes { $a } KB a second to one master.
result-writer = W writes { $a } KB a second
result-writer-note = To watch a resync, set a link speed in the Network menu. Then cut the link between that master and its replica, and restore it later.
action-link-speed = Set the link speed
action-link-speed-about = Limit how fast masters send data to replicas
form-link-speed = Each master sends each replica at most { $a } KB a second. Enter 0 for no limit.
result-link-speed = The link speed is set
result-link-speed-note = It applies only to replication, and stays until you change it here. To see its effect, start a bulk writer in the Applications menu.
action-pipeline = Pipeline
action-pipeline-about = Sends batches of commands to several masters
form-pipeline = P increments three counters in one batch every { $a } ms. If a command fails, P repeats { $b }
choice-resend-all = the whole batch
choice-resend-refused = only the commands that did not run
result-pipeline = P sends batches
result-pipeline-note = Kill a master, and compare the three counters.
action-subscriber = Pub/sub
action-subscriber-about = A publisher, and a subscriber that reconnects
form-subscriber = Pub sends Sub a numbered message every { $a } ms, through { $b }
choice-channel-plain = an ordinary channel (PUBLISH)
choice-channel-sharded = a sharded channel (SPUBLISH)
result-subscriber = Pub publishes, and Sub subscribes
result-subscriber-note = Kill the server that Sub is connected to. Missed messages are counted when the next one arrives.

## The running applications.

lab-apps = Running applications
lab-fact-double-holders = Times with two holders
lab-fact-stale-reads = Stale reads
lab-fact-missed-messages = Missed messages
lab-app-holding = Believes it holds the lock
lab-app-waiting = Waits for the lock
lab-app-paused = Paused · { $status }
lab-app-pause = Pause
lab-app-resume = Resume
lab-app-stop = Stop

## The Events tab.

app-event-started = Application { $app } starts
app-event-paused = Application { $app } pauses
app-event-resumed = Application { $app } resumes
app-event-stopped = Application { $app } stops
app-event-acquired = { $app } acquires the lock
app-event-released = { $app } ends its work, and tries to release the lock
app-event-lock-lost = { $app } learns that it has lost the lock
app-event-double-holder = { $other } and { $app } both believe that they hold the lock
app-event-late-accepted = The database accepts a write from { $app }, although a newer holder has written
app-event-late-refused = The database refuses a write from { $app }, because its fencing token is old
app-event-stale = { $app } reads a stale value from { $port }
app-event-full-resync = { $replica } starts a full resync from { $master }
app-event-partial-resync = { $replica } starts a partial resync from { $master }
app-event-resync-done = { $replica } replicates { $master } again
app-event-resync-overflow = { $master } disconnects { $replica }, because its output buffer is over the limit
app-event-resync-interrupted = The resync of { $replica } from { $master } is interrupted
app-event-unknown = { $app } gets no reply from { $port }, so its command may or may not have run
app-event-not-run = A command of { $app } did not run on { $port }
app-event-subscribed = { $app } subscribes on { $port }
app-event-disconnected = { $app } loses its subscription on { $port }
app-event-missed = { $app } has missed { $n ->
        [one] one message
       *[other] { $n } messages
    }

## The run for Redlock.

lab-independent = These servers are independent. They share no data.
lab-size-independent = { $n } independent servers
problem-not-cluster-mode = These servers are not in cluster mode.
