### A drill that is generated from a pasted CLUSTER NODES.

own-title = Your own outage
own-from = P1 your cluster
own-alert = Writes are failing.
own-alert-over =
    { $n ->
        [one] One write failed in the last 30 seconds.
       *[other] { $n } writes failed in the last 30 seconds.
    }
own-permanent = Hosting: the failed machines will not be back tonight.
own-temporary = Hosting: the machines are fine again. Their servers do not start by themselves.
own-names = In this drill: { $names }.
own-settings = The nodes and slots are yours. The settings are the defaults of Redis 7.0 with `appendonly yes`, and the keys are made up.
own-hint-look = Send `CLUSTER NODES` to a running server. Which servers are missing, and did they own slots?
own-hint-idea = A server that still has its files brings its data back: follow [repair:start-server]. Otherwise a replica must take over. Check with `DBSIZE` that it has keys, and follow [repair:force-failover], or without a majority of masters [repair:takeover].
own-repair = One way: { $lines }.
own-repair-checks = On real servers, do the checks of { $procedures } first.
own-cause = At 00:00:20 these servers died: { $ports }.
own-nothing-died = Choose at least one running server that died.
own-no-nodes = No node was found in this text. Paste what `redis-cli CLUSTER NODES` prints.
own-too-many = This text is too long for a drill. Paste one output of `CLUSTER NODES`, with at most { $n } nodes.
