### The text of versions/facts.toml. A reader may see one case alone, so each is a complete statement.

line = { $versions }: { $text }
version-list = { $list }, { $next }
versions-all = { $program } (all versions)
versions-before = { $program } before { $to }
versions-since = { $program } since { $from }
versions-between = { $program } since { $from }, before { $to }

forget = Forgetting a node
    .redis = gossip adds a removed node again unless CLUSTER FORGET reaches every server within one minute
    .redis-7-2 = CLUSTER FORGET on one server is enough: heartbeats tell the others

one-vote = How often a master votes
    .redis = within twice the node timeout (30 seconds by default), a master votes only once to replace the same failed master
    .valkey-8-1 = a master votes once in each epoch, and does not wait between two votes to replace the same failed master

shutdown-failover = Failover on shutdown
    .redis = a master that is shut down does not hand over its slots, so send CLUSTER FAILOVER to its replica first
    .valkey-9 = SHUTDOWN FAILOVER hands over first; so does SIGTERM, with shutdown-on-sigterm failover

second-failover = Taking over a second time
    .redis = after an election, a server cannot start another one for four node timeouts (one minute by default). A manual failover to it within that time is undone, and writes are paused for five seconds
    .valkey-8 = a server that has just handed over can take over again right away

failover-back = Switching back after a failover
    .redis = right after a failover, the new master does not know its replica yet: for a few seconds, a manual failover to the old master has no effect
    .redis-8-6 = a manual failover to the old master works right away

refused-vote = Refused votes
    .redis = a master that refuses to vote sends no answer
    .valkey-8 = a master that refuses to vote sends no answer. Since 8.0.5, it sends the newer epoch to a replica with an outdated one, so that the replica can retry

equal-replicas = Replicas with the same offset
    .redis = replicas with the same offset have the same rank: a random delay decides which one asks for votes first
    .valkey-8 = if replicas have the same offset, the one with the smaller node ID asks for votes first

election-delay = The delay before an election
    .redis = a replica waits for half a second to one second before it asks for votes, and one second more for each replica that has more data
    .valkey-8-1 = a replica waits for half a second to one second, longer for each replica that has more data; if several masters have failed, their replicas take turns
    .valkey-9 = replicas take turns to ask for votes, with shorter delays if the node timeout is below 15 seconds. Since 9.1, the one with the most data does not wait at all, once all replicas report the failure

manual-timeout = The manual failover timeout
    .redis = a manual failover gives up after five seconds
    .valkey-8-1 = the setting cluster-manual-failover-timeout decides how long a manual failover may take (five seconds by default)

who-reports = Which failure reports count
    .redis = failure reports from all masters are recorded, but the required majority is calculated from the masters that own slots
    .valkey-8 = only failure reports from masters that own slots are recorded

move-slots = Moving slots
    .redis = keys move one after the other, or a few at a time; meanwhile clients get ASK and TRYAGAIN
    .redis-8-4 = whole ranges of slots can also move in one step, without ASK and TRYAGAIN: send CLUSTER MIGRATION IMPORT to the target
    .valkey-9 = whole ranges of slots can also move in one step, without ASK and TRYAGAIN: send CLUSTER MIGRATESLOTS to the source

two-failovers = Two manual failovers at once
    .redis = if two manual failovers start together, often only one succeeds: the other gives up after five seconds, and writes to its master wait until then
    .valkey-8-1 = if two manual failovers start together, both succeed: the replica that loses the election retries right away

vote-after-start = Voting right after startup
    .redis = a master can vote as soon as it has started
    .valkey-9-1 = a master does not vote in the first two seconds after it starts

replica-knows-move = Replicas during a slot migration
    .redis = a replica is not told that a slot of its master is moving, and never answers ASK or TRYAGAIN
    .valkey-8 = CLUSTER SETSLOT reaches the replicas first: they know that a slot is moving, and answer READONLY clients with ASK and TRYAGAIN, too

log-words = The wording of the log
    .redis = the log says master, and names a node by its ID
    .redis-7-2 = the log says master; the ID of a node is followed by its name in brackets, or () if it has none
    .valkey-8 = the log says primary instead of master; since 9.1, the ID of a node is followed by its address

backlog-default = The default size of the backlog
    .redis = repl-backlog-size is 1 MB
    .valkey-8 = repl-backlog-size is 10 MB

sync-buffer = Where new writes wait during a full sync
    .redis = in the output buffer on the master
    .redis-8 = in a diskless sync, first on the replica (repl-rdb-channel), and on the master once the replica's buffer is full
    .valkey-8 = on the master; with dual-channel-replication-enabled yes, first on the replica

compare-and-delete = Deleting a key only if it has a given value
    .redis = there is no command for it: use a Lua script, or WATCH with a transaction
    .redis-8-4 = DELEX key IFEQ value
    .valkey-9 = DELIFEQ key value

lazy-delete = Deleting a big key
    .redis = by default, DEL frees the memory before it replies, and all other clients wait
    .valkey-8 = by default, DEL frees the memory of a big key in the background, as UNLINK does

load-statistics = Finding busy slots and keys
    .redis = there are no statistics for each slot; redis-cli --hotkeys needs an LFU eviction policy
    .redis-8-2 = CLUSTER SLOT-STATS shows the CPU time and traffic of each slot, once cluster-slot-stats-enabled is set
    .redis-8-6 = CLUSTER SLOT-STATS shows busy slots, and HOTKEYS finds busy keys under any eviction policy

cluster-scan = Listing all keys of a cluster
    .redis = run SCAN on every master, each with its own cursor
    .valkey-9-1 = CLUSTERSCAN covers all masters with one cursor; the client has to follow MOVED
