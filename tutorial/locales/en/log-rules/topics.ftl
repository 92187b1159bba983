### Messages for tutorial/logs/rules/topics.toml.

topic-tls =
    .why = It is about TLS, where the usual causes are a file that cannot be read, a certificate that does not fit, or one side without TLS.
    .advice = Check the files of the tls- settings, and try "redis-cli --tls" with the same certificates.

topic-module =
    .why = It is about a module, which usually does not fit this version of the server, or its own settings.
    .advice = Check the loadmodule lines and the versions, and try a start without the module.

topic-files =
    .why = It is about the files that hold the data, where the usual causes are a full disk, missing permissions or a damaged file.
    .advice = Look at INFO persistence, and test copies of the files with redis-check-rdb or redis-check-aof. For a restart, follow [repair:restart-server].

topic-cluster =
    .why = It is about the cluster, where the usual causes are a closed bus port, changed addresses or different versions.
    .advice = Run "redis-cli --cluster check", and compare CLUSTER NODES on all servers.

topic-replication =
    .why = It is about a master and its replica, and the reason is often in the log of the other one.
    .advice = Look at INFO replication on both, compare their versions, and add the other log from the same minute.

topic-settings =
    .why = It is about settings or users that the server could not use or store.
    .advice = Compare what was changed last with CONFIG GET and ACL LIST, and check that the server can write its files.
