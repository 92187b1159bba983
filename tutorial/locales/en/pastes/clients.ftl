### Messages for tutorial/pastes/clients.toml.

lettuce-unknown-partition =
    .what = Lettuce was redirected to an address that is not in its own list of the cluster's servers, and refused to connect.
    .advice = Switch on topology refresh: ClusterTopologyRefreshOptions with enablePeriodicRefresh and the adaptive triggers. In Spring Boot, set spring.data.redis.lettuce.cluster.refresh.adaptive=true and refresh.period=30s. Check also that CLUSTER NODES lists that address.

redisson-not-synced =
    .what = Redisson wrote a lock to the master and waited for the replicas (WAIT), but none confirmed in time. It gave up, since a failover could lose that lock.
    .advice = Paste INFO replication from that master. For slow replicas, raise slavesSyncTimeout. checkLockSyncedSlaves=false hides the error, but two clients can then hold the same lock after a failover.

client-slot-without-server =
    .what = The client's slot map has no usable server for a slot.
    .advice = Paste CLUSTER NODES. Switching off the client's coverage check lets it start, but the keys of those slots still fail. If the client reads only from replicas, check that each master has one.

client-disagreement =
    .what = redis-py got different slot maps from its start addresses.
    .cause = The addresses belong to different clusters, or some servers cannot reach each other.
    .advice = Paste CLUSTER NODES from each of the start addresses.

client-unsupported =
    .what = The client library refused an operation, and sent nothing. This is not a failure of the cluster.
    .cause = In cluster mode, it cannot tell which single server should get it.
    .advice = Pass at least one key, or send the command to each master. For an atomic update, use a script whose keys share a hash tag.

network-name =
    .what = The client could not resolve a server's host name.
    .cause = The name is mistyped, or it is one that the cluster announces and that exists only inside its own network.
    .advice = Try getent hosts NAME on the application's machine, and compare the name with CLUSTER SLOTS. Announce names that both sides can resolve (cluster-announce-hostname), or map them in the client.

network-tls =
    .what = The TLS handshake with a server failed.
    .cause = The port does not speak TLS, the client does not trust the certificate, or the certificate lacks the address that the cluster announces.
    .advice = Try redis-cli --tls --cacert FILE -h HOST -p PORT CLUSTER SLOTS, and compare the addresses in it with the names in the certificate.

network-loopback =
    .what = The client looked for a server on its own machine, and found none. In a container, that address is the container itself.
    .cause = The client's host setting was not read, the local server is not running, or the cluster was created with 127.0.0.1 and announces that.
    .advice = Give the client the server's host name (with Docker Compose, the name of the service). If CLUSTER NODES shows 127.0.0.1, set cluster-announce-ip on each server to an address that clients can reach.

network-refused =
    .what = The client's connection was refused: nothing listens at that address.
    .advice = Look for that address in CLUSTER NODES on another server, and paste the output. If a replica has taken over, the client must refresh its slot map.

network-unreachable =
    .what = The client could not connect: nothing answered at that address.
    .advice = Look for that address in CLUSTER NODES. If the application cannot reach the addresses there, open the firewall, announce others (cluster-announce-ip or cluster-announce-hostname), or map them in the client.

client-timeout =
    .what = A command got no reply in time. It may still have been executed.
    .advice = Paste CLUSTER NODES. Repeat only commands that may safely run twice. If the timeouts continue after a failover, switch on the client's periodic topology refresh.

network-read-timeout =
    .what = A server did not reply in time. The command may still have been executed.

network-closed =
    .what = The connection was closed from the other side. A command that was already sent may have been executed.
    .advice = Paste the server's log from that minute, and CLUSTER NODES. Repeat only commands that may safely run twice.

node-redis-closed =
    .what = node-redis lost a connection. A command that was already sent may have been executed.

client-closed =
    .what = The application used a client that is not open.
    .cause = It was closed earlier, has given up reconnecting, or connect() was not awaited.
    .advice = Look for an earlier error in the application's log. Create one client for the whole program, and close it only at the end.

jedis-attempts =
    .what = Jedis gave up on a command after maxAttempts tries or maxTotalRetriesDuration.
    .advice = Paste CLUSTER NODES, and the whole stack trace with "Suppressed" and "Caused by". To outlast a failover, let Jedis try for longer than the node timeout plus ten seconds.

client-no-topology =
    .what = The client could not get the slot map from any server that it knows.
    .advice = On the application's machine, run redis-cli -h HOST -p PORT CLUSTER NODES with the application's own settings, and paste what it prints.

ioredis-no-topology =
    .what = ioredis asked every server that it knows for CLUSTER SLOTS, and none gave a usable answer in time.
    .advice = Log error.lastNodeError, which has the real cause. Put password and tls into redisOptions. Behind Docker or NAT, use natMap; on a slow network, raise slotsRefreshTimeout.

client-pool =
    .what = The client got no connection from its pool.
    .advice = Paste the whole stack trace with "Caused by", and CLUSTER NODES. A larger pool helps only if the servers answer quickly.

client-no-connection =
    .what = The client has no working connection to the server that it needs.
    .advice = Run CLUSTER NODES from the application's machine, paste it, and look in it for the address in the error.

client-connection =
    .what = The client could not connect to a server, or lost its connection.

client-other =
    .what = A Redis client library reported an error.
    .advice = Its text is not one of the cluster errors that are known here. Paste the whole stack trace with its innermost cause, and CLUSTER NODES.
