### Messages for tutorial/logs/rules/members.toml.

stranger =
    .what = Something that is not a cluster node talks to the bus port of { $writer }.

stranger--not-shown =
    .why = What arrived is not a message of the bus: it may come from a client, a health check or a scanner, or from a node with another tls-cluster setting.
    .advice = Point clients and probes to the normal port, not port + 10000, and give all nodes the same tls-cluster.

address =
    .what = { $writer } has recorded { $addr } as the address of { $who }, where nobody can reach it.

address--unreadable =
    .why = It could not read the address of a connection and stored a question mark instead, a bug of older versions.
    .advice = Set cluster-announce-ip on every server, give it the right address with [repair:meet-nodes], and plan an upgrade.

bus =
    .what = { $writer } cannot talk to another server of the cluster.

bus--tls =
    .why = A connection to its bus port failed: { $why }.
    .advice = Use the same tls-cluster setting on all servers, with certificates that the others trust.

bus--no-answer =
    .why = The other server's bus port did not answer.
    .advice = Check that it is running and that its bus port (port + 10000) is open; behind NAT or in containers, set cluster-announce-ip and cluster-announce-bus-port.

bus-silent =
    .what = { $writer } cannot reach the bus port of another server, { $peer-addr }.

bus-silent--system =
    .why = The connection ends with "{ $why }".
    .advice = Check that the server there is running, and open its bus port (port + 10000) in firewalls and security groups; without it the servers never meet.

identity =
    .what = At the address of a server that { $writer } knows, a server with another ID answers.

identity--replaced =
    .why = Usually that server has lost its nodes.conf and started as a new node, or pods have swapped their addresses.
    .advice = If addresses were swapped, follow [repair:meet-nodes]. If the server has a new ID, follow [repair:rejoin-node]. Do not remove an old ID that still owns slots.

overflow =
    .what = { $writer } cut its bus link to { $who }.

overflow--limit =
    .why = More was waiting to be sent than cluster-link-sendbuf-limit allows, usually because PUBLISH sends every message to every server.
    .advice = Use SPUBLISH (Redis 7.0 and later) or raise the limit, and check whether that server is stalled.

shard =
    .what = { $writer } rejected a message that puts { $who } into another shard than its master.

shard--order =
    .why = News of a replica can arrive before that of its master, as after a restart or a change of roles.
    .advice = Nothing, if CLUSTER SHARDS is the same on all servers a little later; otherwise upgrade to the latest patch release.
