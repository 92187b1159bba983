### Messages for tutorial/pastes/nodes.toml.

nodes-alone =
    .status = this server knows no other server, and no slot has an owner.
    .what = The server runs in cluster mode, but is not part of a cluster. It rejects every command with a key.
    .advice = Ask the other servers first. Only if none of them has slots, create the cluster with redis-cli --cluster create. If the cluster exists, do not give this server slots: follow [repair:rejoin-node].

slots-empty =
    .status = this server knows no owner for any slot.
    .what = CLUSTER SLOTS is empty, so the server rejects every command with a key.

nodes-no-slots =
    .status = none of the 16384 slots has an owner.
    .what = The servers know each other, but no master has slots.
    .cause = The servers were introduced to each other, and slots were never assigned.
    .advice = Follow [repair:cover-slots].

nodes-hears-nobody =
    .status = it hears from no other server, so { $n } slots have no reachable master. The others are down, or this server is cut off: paste from another.
    .what = This server suspects every other server. Without a majority of the masters, it rejects clients, and no replica can be elected on its side.
    .advice = Do not promote or remove any server: the others may be healthy. If the addresses have changed, follow [repair:meet-nodes]. If the bus port is blocked, open it, and the cluster heals by itself.

nodes-no-majority =
    .status = { $silent } of { $masters } masters do not answer, so { $n } slots have no running master. Either they are down, or this server is cut off: paste from another.
    .what = These masters are marked fail or fail?: { $who }. The rest is not a majority, so no replica can be elected.
    .advice = Find out first whether those masters are running. If they have stopped, follow [repair:start-server]. Only if they are certainly stopped and cannot come back, follow [repair:takeover].

nodes-dead-shard =
    .status = { $n ->
        [one] 1 slot has no running master.
       *[other] { $n } slots have no running master.
    }
    .what = The master of slots { $ranges } ({ $who }) has failed, and has no replica that could take over. With default settings, the other slots are refused too.
    .advice = Bring that master back with its data: follow [repair:start-server]. Do not remove it or give its slots to another server, because their keys exist only in that shard.

nodes-not-replaced =
    .status = { $n ->
        [one] 1 slot has no running master.
       *[other] { $n } slots have no running master.
    }
    .what = The master of slots { $ranges } ({ $who }) has failed, and no replica has taken over.
    .advice = Wait ten seconds and look again. If nothing has changed and the master can come back, follow [repair:start-server]. If it cannot, follow [repair:force-failover].

nodes-suspected =
    .status = { $n ->
        [one] 1 slot has a master that does not answer.
       *[other] { $n } slots have a master that does not answer.
    }
    .what = The master of slots { $ranges } ({ $who }) is suspected (fail?). That is only this server's opinion: a failover starts when a majority of the masters agrees.
    .advice = Look again in ten seconds, and on another master too. If only this server suspects it, check the network between the two.

nodes-no-address =
    .status = { $n ->
        [one] 1 slot has a master without an address.
       *[other] { $n } slots have a master without an address.
    }
    .what = The owner of slots { $ranges } (node { $who }) is marked noaddr: another node ID answers at its old address. Clients are sent nowhere, with errors such as "MOVED { $slot } :0". On Redis, cluster_state can stay ok, and no failover starts.
    .advice = Do not remove that node, and do not empty the server at its old address: its replica copies whatever is there. If it came back with a new ID, follow [repair:force-failover]. If addresses were swapped, follow [repair:meet-nodes].

nodes-unowned =
    .status = { $n ->
        [one] 1 slot has no owner, if this is the complete output.
       *[other] { $n } slots have no owner, if this is the complete output.
    }
    .what = No master is listed for slots { $ranges }. With default settings, the other slots are refused too.
    .advice = Check with CLUSTER INFO that cluster_slots_assigned is really below 16384. Then follow [repair:cover-slots].

nodes-disconnected =
    .status = it has no bus connection to a master ({ $who }).
    .what = The link to the master of slots { $ranges } ({ $who }) is disconnected, but that master is not suspected yet.
    .advice = Look again after the node timeout (15 seconds by default). If the line stays like this, compare its address with that server's real one and with its cluster-announce-ip.

nodes-replica-failed =
    .status = a replica does not answer ({ $who }).
    .what = Replicas that are marked fail or fail?: { $who }. Clients that use only masters notice nothing.
    .advice = If it has stopped, follow [repair:start-server].

nodes-old-master =
    .status = a master without slots does not answer ({ $who }).
    .what = Masters without slots that are marked fail or fail?: { $who }.
    .cause = It failed, and its replica has taken over its slots.
    .advice = To bring it back as a replica, follow [repair:start-server]. If it is gone for good, add another replica and follow [repair:forget-node].

nodes-old-id =
    .status = a node without slots has no address ({ $who }).
    .what = Node IDs without slots that are marked noaddr: { $who }. Such an entry does not count as a replica.
    .advice = If the server came back with a new ID, follow [repair:rejoin-node]. If addresses were swapped, follow [repair:meet-nodes].

nodes-no-replica =
    .status = all slots are served, but there is no working replica for { $who }.
    .what = There is no working replica for { $who }. If such a master fails, no server can take over its slots.
    .advice = If it has no replica at all, add an empty server: redis-cli --cluster add-node NEW:PORT HOST:PORT --cluster-slave --cluster-master-id ID. A replica marked nofailover never takes over by itself.

nodes-open-slot =
    .status = all slots are served, and a slot is being moved ({ $open }).
    .what = { $who } marks these slots as migrating or importing: { $open }. Clients get ASK for them, and TRYAGAIN for commands with several keys.
    .advice = If a reshard is running, let it finish. If the same slot is still open a minute later and no tool is running, follow [repair:close-slot].

nodes-handshake =
    .status = a server is being introduced ({ $who }).
    .what = Servers that are still in handshake: { $who }. A handshake normally takes less than a second.
    .advice = If the entry stays or keeps returning, check that a server runs at that address and that its bus port is open.

nodes-healthy =
    .status = all 16384 slots have a running master, and each master has a replica.
    .what = This output shows nothing wrong. It does not show whether the replicas are in sync.
    .advice = To be sure, check that INFO replication on each replica says master_link_status:up. If clients get errors, paste one of them.

nodes-partial =
    .status = this is only part of the output of { $command }, and that part shows no failure.
    .what = Lines are missing, so the state of the other servers is not known.
    .advice = Paste the complete output of CLUSTER NODES from one server.

shards-nothing-failed =
    .status = CLUSTER SHARDS shows nothing failed, but it hides suspected servers. Paste CLUSTER NODES too.
    .what = All slots have an owner, and no server is marked as failed. But a server counts as online until a majority of the masters agrees: with two of three masters stopped, all are still online here.
    .advice = Run CLUSTER NODES on the same server, and paste that.

slots-covered =
    .status = all slots have an owner, but CLUSTER SLOTS does not show whether it is running. Paste CLUSTER NODES too.
    .what = This is the slot map that clients use. It lists a failed master like any other, and leaves out failed replicas.
    .advice = Run CLUSTER NODES on the same server, and paste that. Clients must be able to reach every address in this map.

views-disagree =
    .status = one server ({ $who }) is cut off from the others.
    .what = The outputs disagree: { $who } hears no majority of the masters, while another server does.
    .advice = Trust the side with the majority, and repair the connection to that server.

live-nobody =
    .status = no server answers from here.
    .what = No server answers.
    .advice = Check the network between this machine and the servers.

live-silent =
    .status = { $who } has stopped answering, but the other servers have not marked it yet.
    .what = { $who } has stopped answering.
    .advice = Wait for the node timeout.
