### Causes that rules list as candidates. Each check distinguishes its cause from the others.

candidate-never-created =
    .cause = The cluster was never created, or creating it stopped early.
    .check = CLUSTER INFO shows cluster_slots_assigned:0 on every server.

candidate-lost-config =
    .cause = This server was a member, but started without its nodes.conf (a lost volume, another directory) or was reset.
    .check = CLUSTER NODES on another server shows slots, and a line marked noaddr or fail for the old node ID.

candidate-not-added =
    .cause = This is a new server that has not been added to the cluster yet.
    .check = CLUSTER NODES on another server shows all slots, and no line is marked.

candidate-owner-forgotten =
    .cause = A master was removed from the cluster while it still owned slots, or its slots were deleted.
    .check = CLUSTER NODES lacks the same slots on every server. The old master may still list them on its own line.

candidate-stale-view =
    .cause = Only this server does not know the owner.
    .check = CLUSTER NODES on another server shows an owner for these slots.

candidate-old-addresses =
    .cause = The servers have new IP addresses, and still call each other at the old ones (all pods or containers were replaced at once).
    .check = Compare the addresses in CLUSTER NODES with the real ones (kubectl get pods -o wide, docker inspect): they differ.

candidate-bus-closed =
    .cause = The bus port (the number after the @, usually the port + 10000) is blocked.
    .check = From this server's machine, redis-cli -h HOST -p PORT PING is answered, but nc -z HOST BUSPORT fails.

candidate-cut-off =
    .cause = Only this server is cut off, and the others work.
    .check = CLUSTER INFO on another master says cluster_state:ok, and its CLUSTER NODES marks this server.

candidate-masters-stopped =
    .cause = Half of the masters or more have really stopped, for example with their machine or zone.
    .check = redis-cli PING gets no answer from them, even on their own machines.

candidate-stopped =
    .cause = The process has stopped, or its machine has.
    .check = On its own machine, redis-cli -p PORT PING is refused. The end of its log, or dmesg, says why.

candidate-unreachable =
    .cause = It is running, but cannot be reached: the network, the bus port, or a new address.
    .check = On its own machine it answers PING. From another server's machine, nc -z HOST BUSPORT fails.

candidate-stalled =
    .cause = The server is stalled by a slow command, a script, a fork or swapping.
    .check = PING hangs even on its own machine. Afterwards, SLOWLOG GET and latest_fork_usec in INFO show what took long.

candidate-electing =
    .cause = The failover is still running. It normally takes a few seconds.
    .check = Run CLUSTER NODES again after ten seconds: the replica is now a master.

candidate-replica-stale =
    .cause = The replica does not ask for votes, because it never synced or lost its link long before. It may be empty.
    .check = Its log says "Disconnected from master for longer than allowed". Look at its DBSIZE.

candidate-no-votes =
    .cause = The replica asks for votes, but does not get a majority.
    .check = Its log says "Waiting for votes" or "Failover attempt expired". Test the bus port of each master from its machine.

candidate-new-id =
    .cause = The server came back with a new node ID, because it lost its nodes.conf.
    .check = CLUSTER NODES on the server at the old address lists only itself. The replica's INFO replication has that address as master_host.

candidate-swapped =
    .cause = Two servers have swapped addresses.
    .check = CLUSTER MYID at the old address gives the ID of another member, and other servers still list the missing ID with an address.

candidate-wrong-announce =
    .cause = The servers announce addresses that work only inside their own network (Docker, Kubernetes, NAT).
    .check = Run CLUSTER NODES, then redis-cli -h HOST -p PORT PING from the application's machine for each address in it: some fail.

candidate-master-failed =
    .cause = A master has failed, and no replica has taken over yet.
    .check = CLUSTER NODES shows fail, fail? or noaddr on a line that has slots.

candidate-minority =
    .cause = The server cannot reach a majority of the masters.
    .check = Its CLUSTER NODES shows fail? or fail for half of the masters or more.

candidate-slots-missing =
    .cause = Some slots have no owner, or the cluster was never created.
    .check = CLUSTER INFO shows cluster_slots_assigned below 16384.

candidate-just-started =
    .cause = The server has just started or rejoined, and waits a few seconds before it serves clients.
    .check = CLUSTER INFO says cluster_state:ok ten seconds later.

candidate-master-gone =
    .cause = The master has stopped, or has another address now.
    .check = From the replica's machine, PING to master_host and master_port fails; or CLUSTER NODES lists the master at another address.

candidate-link-password =
    .cause = The master does not accept the replica's password.
    .check = The replica's log has NOAUTH, WRONGPASS or "Unable to AUTH".

candidate-sync-loop =
    .cause = The full sync starts again and again without finishing.
    .check = sync_full in the master's INFO stats keeps rising, and its log mentions output buffer limits or a timeout.

candidate-replica-none =
    .cause = No replica was ever set up, or it has moved to another master.
    .check = CLUSTER NODES has no slave line with this master's ID.

candidate-replica-broken =
    .cause = Its replica has stopped, or cannot connect.
    .check = CLUSTER NODES marks the replica as fail, or the replica's INFO replication says master_link_status:down.

candidate-stale-map =
    .cause = The client still uses an old slot map, after a failover or a change of addresses.
    .check = CLUSTER NODES is healthy, and a newly started copy of the application works.

candidate-half-moved =
    .cause = A slot is half moved, and the servers send the client back and forth.
    .check = redis-cli --cluster check HOST:PORT reports open slots, or that the nodes do not agree.

candidate-proxy =
    .cause = A proxy, a load balancer or an address mapping sends the connections for different servers to the same one.
    .check = From the application's machine, CLUSTER MYID at each address in CLUSTER NODES gives an ID other than the one on that line.

candidate-seeds =
    .cause = The client's start addresses are wrong, or no server is running at them.
    .check = From the application's machine, redis-cli -h HOST -p PORT PING fails for each configured address.

candidate-credentials =
    .cause = The password or the TLS setting does not match, or the client uses it only for its start address.
    .check = redis-cli with the application's user, password and --tls setting gets NOAUTH, WRONGPASS or a closed connection for CLUSTER SLOTS.

candidate-not-cluster =
    .cause = The address is that of a single server, not of a cluster.
    .check = INFO cluster shows cluster_enabled:0.

candidate-client-busy =
    .cause = The application itself is overloaded: garbage collection, a blocked event loop, or too few threads.
    .check = redis-cli --latency from the application's machine stays low while the errors occur.

candidate-pool-small =
    .cause = The pool is too small, or the application does not return connections.
    .check = CLUSTER NODES is healthy, and CLIENT LIST shows as many connections from the application as the pool allows.

candidate-idle-closed =
    .cause = The server, a firewall or a load balancer closes idle connections.
    .check = The error follows a pause. CONFIG GET timeout is not 0, or the device has an idle timeout.

candidate-restarted =
    .cause = The server was stopped or crashed at that moment.
    .check = It does not answer, or uptime_in_seconds in its INFO server is small.

candidate-client-buffer =
    .cause = The server dropped the client, because its replies exceeded client-output-buffer-limit.
    .check = The server's log mentions output buffer limits.

candidate-bind =
    .cause = The server listens only on its own machine, or on another port.
    .check = It answers on its own machine. Look at CONFIG GET bind and CONFIG GET port there.

candidate-replica-slow =
    .cause = The replica is connected, but confirms too late.
    .check = In the master's INFO replication, the replica's lag is above 1, or its offset is far behind master_repl_offset.
