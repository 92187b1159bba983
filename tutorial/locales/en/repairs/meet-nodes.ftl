### Messages for tutorial/repairs/meet-nodes.toml.

meet-nodes =
    .title = Reconnect servers at new addresses
    .when = Servers have kept their nodes.conf, but their addresses have changed or were swapped, and they do not find each other. Do not use FORGET, RESET or --cluster fix here.
    .placeholders = <server> is each server at its present address, <other> one of those that moved, <master> and <replica> each such pair.
    .loss = No stored keys. A failover may follow, and lose writes that were accepted while the replica had no link.

meet-nodes--is-member =
    .text = Each server must be a known member. Meeting a server of another cluster merges the two clusters.
    .otherwise = Leave this server out. If it is yours and has lost its nodes.conf, follow [repair:rejoin-node] afterwards.

meet-nodes--compare =
    .text = Each master must still have its keys, because its replica is about to copy it.
    .otherwise = First follow [repair:keep-last-copy] for this pair.

meet-nodes--meet =
    .text = Correct any old cluster-announce-ip. Then introduce each server, both ways. Use IP addresses, not names. If cluster-port is set, add that port as a third argument.

meet-nodes--all-are-found =
    .text = Each server reaches all the others. If two still miss each other, introduce these two.

meet-nodes--link-is-up =
    .text = Look at each replica. On Redis, one may keep dialling the old address although CLUSTER NODES looks right.
    .otherwise = Follow [repair:repair-replication] for it. Do not promote it.
