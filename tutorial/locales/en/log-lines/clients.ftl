### Messages for tutorial/logs/lines/clients.toml.

client-password = Authentication failed: the client's password is missing, wrong or not expected.
client-protected = The server has no password, so it accepts only connections from its own machine.
client-too-many = The server has as many connections as maxclients allows.
client-no-replicas = The master rejects writes, because fewer replicas are connected and up to date than min-replicas-to-write requires.
client-masterdown = This replica has lost the link to its master. It rejects commands because replica-serve-stale-data is set to no.
create-not-empty = { $addr } has keys or already knows other servers, so it cannot become part of a new cluster.
create-no-cluster = { $addr } was started without cluster-enabled yes.
create-waiting = The tool waits until the servers have met each other over their bus ports.
check-disagree = The servers disagree about who owns which slots; if that lasts, some of them cannot reach each other over the bus.
check-open = A slot migration was started but not finished, so the keys of those slots may be on two servers.
create-checked = This check of the cluster has passed.
app-unreachable = An application found no server at { $host }:6379.
