### Messages for tutorial/logs/rules/topics.toml.

topic-tls =
    .why = 它和 TLS 有关。常见的原因是文件读不了、证书不匹配，或者有一方没用 TLS。
    .advice = 请检查 tls- 设置里的文件，并用同样的证书试试 redis-cli --tls。

topic-module =
    .why = 它和模块有关。通常是模块与这个版本的服务器不匹配，或者模块的设置有误。
    .advice = 请检查 loadmodule 行和版本，并试试不载入模块启动。

topic-files =
    .why = 它和保存数据的文件有关。常见的原因是磁盘满了、没有权限或文件损坏。
    .advice = 请查看 INFO persistence，并用 redis-check-rdb 或 redis-check-aof 检查文件的备份。需要重启的话，请按[repair:restart-server]操作。

topic-cluster =
    .why = 它和集群有关。常见的原因是总线端口不通、地址变了或版本不同。
    .advice = 请运行 redis-cli --cluster check，并比较各节点的 CLUSTER NODES。

topic-replication =
    .why = 它和主节点及其从节点有关，原因往往在另一方的日志里。
    .advice = 请查看双方的 INFO replication，比较版本，并加上另一方同一分钟的日志。

topic-settings =
    .why = 它和节点无法使用或无法保存的设置、用户有关。
    .advice = 请对照 CONFIG GET 和 ACL LIST 检查最近的改动，并确认节点能写自己的文件。
