### Messages for tutorial/pastes/commands.toml.

command-slot-busy =
    .what = The server refused to take slot { $n }.
    .cause = It already knows an owner for that slot, often itself after an earlier attempt to create the cluster.
    .advice = Look at CLUSTER NODES and DBSIZE on each server. If the cluster exists, do not create it again. To use a server that is no longer needed, follow [repair:rejoin-node].

command-slot-number =
    .what = The server rejected the slots in a command, and changed nothing.
    .advice = Slots are numbers from 0 to 16383. Name each one once, write a range as two numbers with the smaller one first, and look up the current owner with CLUSTER NODES.

command-address =
    .what = An address was not accepted.
    .cause = It is a host name, or its port is missing or wrong. CLUSTER MEET takes only an IP address and a port.
    .advice = Look up the IP address (getent hosts NAME). Write "IP PORT" for CLUSTER MEET, and "IP:PORT" for redis-cli --cluster.

command-unknown-node =
    .what = The server does not know that node ID, or not as a master.
    .cause = The argument is not a complete node ID, the server has not heard of that node yet, or the node has a new ID.
    .advice = Copy all 40 characters from CLUSTER NODES on this same server. After CLUSTER MEET, wait until the node is listed there without "handshake".

command-forget-self =
    .what = A server cannot remove itself or its own master from its list of nodes.
    .advice = Check that you have the right ID, and that the node has neither slots nor replicas. Follow [repair:forget-node].

command-needs-master =
    .what = The command needs another server that is a master, and got a replica or the server itself. Nothing was changed.
    .advice = Look up the current roles with CLUSTER NODES: a failover may have swapped them.

command-not-empty =
    .what = The command was refused, which protects data.
    .cause = The server is a master that still has slots or keys.
    .advice = Do not empty it to get past the error: it may hold the only copy. Move its slots away with redis-cli --cluster reshard. If it has keys but no slots, follow [repair:rejoin-node].

command-failover-on-master =
    .what = A failover was not started.
    .cause = In a cluster, it is requested with CLUSTER FAILOVER on the replica that is to become the master.
    .advice = Find the replica with CLUSTER NODES, check that its INFO replication says master_link_status:up, and send the command there.

command-failover-master-down =
    .what = A planned failover was refused.
    .cause = It needs the master's help, and the replica cannot reach its master.
    .advice = Do not force it before you have looked at the replica's DBSIZE: writes that it lacks are lost. If the master cannot come back, follow [repair:force-failover].

command-master-unknown =
    .what = The replica cannot take over, because it has no master in its list of nodes.
    .cause = Its master was removed from the cluster.
    .advice = This replica may hold the last copy of that shard. Paste CLUSTER NODES, and follow [repair:keep-last-copy] before you change it.

command-replicaof =
    .what = The command for replication between single servers does not work in a cluster.
    .advice = In a cluster, a replica is given its master by node ID, and then drops its own keys. Follow [repair:repair-replication].

command-slot-owner =
    .what = A step of a slot move was rejected: it went to the wrong server, or its arguments are wrong.
    .advice = Look up the slot's owner with CLUSTER NODES on both servers. If a move has stopped halfway, follow [repair:close-slot].

command-slot-has-keys =
    .what = The server refused to give slot { $n } away, which protects data.
    .cause = It still stores keys of that slot.
    .advice = The keys must move first. Follow [repair:close-slot].

command-key-exists =
    .what = A key could not be moved or restored, because the target already has a key with that name.
    .cause = An earlier attempt copied it and was interrupted. The two values may differ.
    .advice = Compare both values before you replace one. Follow [repair:close-slot].

command-migrate =
    .what = Slots could not be moved, and one of them may be half moved.
    .advice = redis-cli --cluster check HOST:PORT shows what is open or unreachable. A timeout usually means a very large key, or that the source cannot reach the target. For an open slot, follow [repair:close-slot].

command-unreachable-masters =
    .what = The tool refused to repair the slots, which protects data.
    .cause = It cannot reach some masters, and would give their slots to other servers without the keys.
    .advice = Do not override the refusal. Paste CLUSTER NODES to see why those masters are missing.

command-cannot-connect =
    .what = The tool could not reach one of the servers.
    .advice = Try redis-cli -h HOST -p PORT PING for that address on the same machine.

command-epoch =
    .what = The config epoch was not set.
    .cause = It can be set only on a new server that knows no other and has none yet.
    .advice = Skip this step: servers with equal epochs resolve that by themselves.

command-too-few =
    .what = The tool did not create the cluster.
    .cause = The addresses are not enough for three masters with that many replicas each.
    .advice = Give three addresses for --cluster-replicas 0, or six for --cluster-replicas 1.

command-syntax =
    .what = The command is not known in this form.
    .cause = It is mistyped, this version does not have it (CLUSTER SHARDS needs 7.0), or a proxy or provider blocks it.
    .advice = CLUSTER HELP and redis-cli --cluster help list what is there.
