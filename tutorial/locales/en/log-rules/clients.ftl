### Messages for tutorial/logs/rules/clients.toml.

create-refused =
    .what = redis-cli refused to make { $addr } part of a cluster.

create-refused--not-empty =
    .why = That server has keys or knows other servers, as after an earlier attempt or a restart with old files.
    .advice = If the cluster exists already, skip creating it; otherwise, look with DBSIZE and CLUSTER NODES whether that server is still needed, and only then follow [repair:rejoin-node].

create-refused--no-cluster =
    .why = That server does not run in cluster mode.
    .advice = Set cluster-enabled yes in its file, then follow [repair:restart-server].

create-waiting =
    .what = redis-cli waits for the servers to meet, and the lines end before they have.

create-waiting--bus =
    .why = They meet over the cluster bus (port + 10000); if this takes more than seconds, that port is usually closed, or the addresses do not work between the servers.
    .advice = Open the bus ports between all servers; behind Docker or NAT, use the host network or set cluster-announce-ip and its ports.

reach =
    .what = The command-line client could not connect to { $addr }.

reach--name =
    .why = The host name could not be turned into an address ({ $why }).
    .advice = Try the name with "getent hosts" in the same container, and check DNS and that the service has running pods.

reach--system =
    .why = The connection fails with "{ $why }".
    .advice = Check that the server at that address is running, and its port, bind and TLS settings; if it is not, its own log says why.

garbled =
    .what = { $writer } disconnected a client that did not speak its protocol.

garbled--protocol =
    .why = What arrived was no command or was too large: usually TLS or HTTP on a plain port, threads that share a connection, or a value above proto-max-bulk-len.
    .advice = Find the client by the address in the line, and check its TLS setting and how it uses its connections.
