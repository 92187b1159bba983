### Messages for tutorial/pastes/info.toml.

info-no-majority =
    .status = { $n } slots have a master that does not answer. Either those masters are down, or this server is cut off: paste from another.
    .what = The server rejects clients, and suspects masters that no majority has declared failed.
    .advice = Change nothing yet. Paste CLUSTER NODES from this server and from another one: it names the masters.

info-failed =
    .status = { $n ->
        [one] 1 slot has no running master.
       *[other] { $n } slots have no running master.
    }
    .what = A master with slots is marked as failed, and no replica has taken over. These slots are not served, whatever cluster_state says.
    .advice = A failover takes a few seconds. If this lasts, paste CLUSTER NODES: it shows which master it is, and whether it has a replica.

info-unowned =
    .status = { $n ->
        [one] 1 slot has no owner.
       *[other] { $n } slots have no owner.
    }
    .what = Not all 16384 slots are assigned. With default settings, the other slots are refused too.
    .advice = CLUSTER NODES shows which slots are missing. Follow [repair:cover-slots].

info-suspected =
    .status = { $n } slots have a master that does not answer.
    .what = This server suspects a master (PFAIL). cluster_state stays ok until a majority of the masters agrees.

info-fail =
    .status = cluster_state is fail, so this server rejects clients.
    .what = The server considers the cluster down.
    .advice = Paste CLUSTER NODES from the same server.

info-nodes-failed =
    .status = all slots are served, but servers without slots are marked as failed or suspected ({ $n }).
    .what = A replica, or a master that has been replaced, does not answer.
    .advice = Paste CLUSTER NODES: it shows which server it is.

info-few-replicas =
    .status = all slots are served, but there are too few servers for each master to have a replica.
    .what = There are fewer than twice as many servers as masters with slots. If a master without a replica fails, no server can take over.
    .advice = Paste CLUSTER NODES: it shows which masters have no replica.

info-ok =
    .status = all 16384 slots have a master that is not marked as failed. CLUSTER INFO can hide failed replicas and a master without an address: paste CLUSTER NODES to be sure.
    .what = This output shows nothing wrong.
    .advice = If clients get errors all the same, paste one of them with CLUSTER NODES.

info-only-ok =
    .status = cluster_state:ok can also be shown while slots are not served. Paste all of CLUSTER INFO, or CLUSTER NODES.
    .what = This server accepts commands. The line says nothing about the other servers.
    .advice = Paste CLUSTER NODES from the same server.

server-loading =
    .status = this server is loading its data, and answers commands with LOADING.
    .what = The server is loading its data, after a start or a full sync.

server-cannot-save =
    .status = this server cannot write its data to the disk.
    .what = The last snapshot or AOF write failed. With default settings, a master then rejects writes with MISCONF.

replica-link-down =
    .status = this replica has no link to its master. If that master has failed, the cluster may be down: paste CLUSTER NODES too.
    .what = The replica gets no writes from its master. The longer that lasts, the more it lacks, and after a while it no longer takes over by itself.
    .advice = Compare DBSIZE on both servers before you change anything: when the link comes up, the replica drops its keys and copies the master, even an empty one. Follow [repair:repair-replication].

replica-never-linked =
    .status = this replica has had no link to its master since it started or was given that master. Paste CLUSTER NODES to see whether the cluster is down.
    .what = The replica has not completed a sync with this master. It may be empty or hold old data, and does not take over by itself.

replica-syncing =
    .status = this replica is in a full sync, and cannot take over until that is finished.
    .what = The replica is receiving a complete copy of its master's data.
    .advice = Wait for master_link_status:up, and leave both servers running. If the sync starts again and again, paste the logs of both.

replica-linked =
    .status = this replica's link to its master is up, but INFO shows only one shard. Paste CLUSTER NODES too.
    .what = Replication to this replica works.
    .advice = For the state of the whole cluster, paste CLUSTER NODES.

master-linked =
    .status = this master has a connected replica, but INFO shows only one shard. Paste CLUSTER NODES too.
    .what = Replication from this master works.

master-no-replica =
    .status = this master has no connected replica. For the other shards, paste CLUSTER NODES too.
    .what = No replica receives this master's writes. If it fails, they exist nowhere else.
    .advice = If a replica exists and its link is down, compare DBSIZE on both first, and follow [repair:repair-replication].

master-no-good-replica =
    .status = this master rejects writes, because it has no replica that is connected and current.
    .what = min-replicas-to-write is set, and no replica counts. Clients get NOREPLICAS.

master-replica-syncing =
    .status = a replica of this master is in a full sync, and cannot take over until that is finished.
    .what = A replica is waiting for a snapshot, or is receiving it.

master-replica-lags =
    .status = a replica of this master has confirmed nothing for more than ten seconds.
    .what = A replica is connected but silent. A failover to it would lose the writes that it has not received.
    .advice = Look at that replica's INFO and log. It may also be loading a snapshot.

server-standalone =
    .status = this server does not run in cluster mode (cluster_enabled:0).
    .what = This is a single server, and its INFO shows no failure of replication or persistence.
    .advice = If you expected a cluster, check the address, and cluster-enabled in the file that the server was started with.

server-no-replication =
    .status = this part of INFO does not show the state. Paste INFO replication or CLUSTER NODES.
    .what = The output has no complete section about replication.
