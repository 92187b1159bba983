### Messages for tutorial/pastes/errors.toml.

error-moved-nowhere =
    .status = the master of slot { $n } had no address.
    .what = The server redirects slot { $n } to ":0", which is no address. It marks the owner as noaddr, because another node ID answers at the owner's old address. On Redis, no failover starts by itself.

error-connect-nowhere =
    .status = the master of a slot had no address.
    .what = The client was redirected to ":0", which is no address: the owner of that slot is marked noaddr.

error-unassigned =
    .status = the slot of this key had no owner.
    .what = The slot of this key is unassigned: the server knows no owner for it. A failed master gives another error ("The cluster is down").
    .advice = Paste CLUSTER NODES from this server and from another one. If no server has any slots, create the cluster with redis-cli --cluster create. If all servers lack the same slots, follow [repair:cover-slots].

error-down-reads-only =
    .status = the server rejected all writes.
    .what = The server considers the cluster down. It still answers reads, because cluster-allow-reads-when-down is yes; they may be out of date.

error-down =
    .status = the server considered the cluster down, and rejected commands. For the state now, paste CLUSTER NODES.
    .what = The slot of this key has an owner, but the server's cluster_state is fail. By default, one slot without a running master stops all slots.
    .advice = During a failover this lasts a few seconds, and the application should try again. If it lasts longer, paste CLUSTER NODES from the same server.

error-clusterdown =
    .status = the server rejected commands. For the state now, paste CLUSTER NODES.
    .what = A server answered with CLUSTERDOWN. The words after it would say whether a slot has no owner or the cluster is down.

error-crossslot =
    .what = A command, transaction, pipeline or script was rejected because of its keys. This is not a failure of the cluster.
    .cause = Its keys are in different hash slots. One operation can use only one slot, even if the same server owns both.
    .advice = Give keys that belong together the same hash tag, as in { "{user:7}" }:name and { "{user:7}" }:cart, or send one command for each key. CLUSTER KEYSLOT KEY shows the slot of a key.

error-non-local-key =
    .what = A script or function was stopped when it used a key. Writes that it made before that remain.
    .cause = The script uses a key that was not passed in KEYS, and another server owns that key's slot.
    .advice = Pass every key in KEYS, and give them all the same hash tag.

error-tryagain =
    .what = A command was rejected for the moment (TRYAGAIN), and was not executed.
    .cause = Its slot is being moved, and its keys are not all on one server right now.
    .advice = Send the command again after a short pause. If the error lasts and no reshard is running, the move has stopped halfway: follow [repair:close-slot].

error-loading =
    .what = A server is loading its data, after a start or a full sync, and rejects commands until it has finished.
    .advice = Let it finish: loading_eta_seconds in INFO persistence says how long it needs. Make sure that no health probe kills it meanwhile, or it starts over.

error-masterdown =
    .status = a replica had no link to its master. For the state now, paste CLUSTER NODES.
    .what = A replica rejected a request, because its link to the master is down. It rejects reads too if replica-serve-stale-data is no.

error-no-replicas =
    .status = a master rejected writes, because it had too few replicas. For the state now, paste CLUSTER NODES.
    .what = The master has fewer connected and current replicas than min-replicas-to-write demands.
    .advice = Paste INFO replication from the master and its replicas. Lowering min-replicas-to-write lets writes through, but they then exist on one server only.

error-readonly =
    .what = A write reached a replica, which rejected it. In a cluster, that happens with scripts, blocked commands and commands without a key; other writes get MOVED.
    .cause = The roles have changed in a failover and the client has not noticed, or it was given a replica's address.
    .advice = Send ROLE to that server. Let the client ask the cluster or the sentinels for the master, instead of using a fixed address. Do not make the replica writable.

error-cluster-disabled =
    .what = A cluster client or a CLUSTER command was used with a single server.
    .cause = That server was started without cluster-enabled yes.
    .advice = If it is meant to be a single server, use the client's class for a single server. Otherwise check the address, and config_file in INFO server: the setting is read only at the start.

error-database =
    .what = The client asked for a database that the server does not offer.
    .cause = A database number is left in the client's settings or URL. A Redis cluster has only database 0. Valkey 9 has more only if cluster-databases is raised.
    .advice = Use database 0, and separate the data with key prefixes.

error-sort =
    .what = A SORT with BY or GET, or a script marked no-cluster, was rejected.
    .cause = It could use keys in other slots, which a cluster does not allow.
    .advice = Do that work in the application. Redis 8.8 and Valkey 9.1 accept a SORT pattern with the same hash tag as the key; Redis 7.0 does not.

error-needless-password =
    .what = A server rejected a client's login.
    .cause = The client sends a password, and the server has none.
    .advice = Remove it from the client, or check that every server has read the file with the password.

error-password =
    .what = A server rejected a client's login.
    .cause = The client gave no password, or a user and password that this server does not accept.
    .advice = Try the same login with redis-cli on every server: passwords and ACL users are set on each server separately. In a cluster client, set the password for all connections, not only in a start address.

error-permission =
    .what = A server rejected a command of a user that is logged in.
    .cause = The user's ACL does not allow that command, key or channel.
    .advice = ACL LOG on that server shows what was denied. A cluster client also needs CLUSTER SLOTS, SHARDS or NODES, on every server.

error-protected =
    .what = A server rejected a connection from another machine.
    .cause = It is in protected mode: without a password, it accepts only its own machine.
    .advice = Set a password. Switch protected-mode off only in a network that strangers cannot reach.

error-max-clients =
    .what = A server rejected a new connection.
    .cause = It has as many connections as maxclients allows. In a cluster, bus connections count too.
    .advice = Look with CLIENT LIST for a program that never closes its connections, or raise maxclients and the limit of open files.

error-full =
    .what = A server rejected a write.
    .cause = It has reached maxmemory, and its policy lets it evict nothing more.
    .advice = Compare INFO memory on all masters. Raise maxmemory if the machine has room, or move slots to another master. An eviction policy deletes keys, so use one only for a cache.

error-misconf-aof =
    .what = A server rejects writes, because it cannot write its AOF.
    .cause = The disk is full or failing. The end of the message names the system's error.
    .advice = Keep the server running: its newest data may exist only in memory. Check df -h for the directory in CONFIG GET dir. The server retries by itself, and accepts writes again when INFO persistence shows aof_last_write_status:ok.

error-misconf =
    .what = A server rejects writes, because it cannot write its snapshot or its AOF.
    .cause = The disk is full, the directory is not writable, or there is too little memory for a fork.
    .advice = Keep the server running: its newest data may exist only in memory. Its log names the error; check df -h for the directory in CONFIG GET dir. After the repair, send BGSAVE.

error-busy =
    .what = A server rejects commands with BUSY.
    .cause = A script, function or module command has run for longer than busy-reply-threshold.
    .advice = SCRIPT KILL or FUNCTION KILL stops one that has not written yet. Otherwise wait for it: stopping the server loses what is not saved.

error-noscript =
    .what = EVALSHA named a script that this server does not have.
    .cause = The script was loaded on another server, or this one has restarted or taken over since.
    .advice = Let the application send EVAL when it gets NOSCRIPT. Most libraries have a script class that does so.

client-redirections =
    .what = The cluster client used up its attempts for one command. Older Jedis versions and ioredis also count failed connections as redirections, so this often means that a server could not be reached.
    .advice = Paste CLUSTER NODES, and the "Caused by" or "Last error" part if there is one. More attempts help only if the errors end after a failover. In node-redis, a transaction with keys in several slots gives this error too.

error-moved =
    .what = The server does not serve slot { $n }, and redirects the client to { $addr }. In a cluster that is normal, and a cluster client follows it without an error.
    .cause = The client is not in cluster mode, so only the keys of one master work. Some cluster clients also do not follow MOVED in a pipeline.
    .advice = Use redis-cli -c, or the library's cluster class: JedisCluster or RedisClusterClient (Jedis), RedisClusterClient (Lettuce), useClusterServers (Redisson), Cluster (ioredis), createCluster (node-redis), RedisCluster (redis-py), NewClusterClient (go-redis). In Spring Boot, set spring.data.redis.cluster.nodes.

error-ask =
    .what = The server sends this one request to { $addr }. A cluster client follows that with ASKING, without an error.
    .cause = Slot { $n } is being moved, and the key is not on the old owner.
    .advice = Use a cluster client, or redis-cli -c. If the slot stays like this and no reshard is running, follow [repair:close-slot].
