### A drill that is generated from a pasted CLUSTER NODES.

own-title = 你自己的故障
own-from = P1 你的集群
own-alert = 出现写入失败。
own-alert-over = 最近 30 秒有 { $n } 次写入失败。
own-permanent = 机房：宕机的机器今晚无法恢复。
own-temporary = 机房：机器已经恢复，但上面的服务器不会自己启动。
own-names = 在这次演练里：{ $names }。
own-settings = 节点和槽来自你的集群。配置是 Redis 7.0 的默认值加 `appendonly yes`，键是虚构的。
own-hint-look = 在还在运行的服务器上执行 `CLUSTER NODES`。少了哪些服务器？它们有槽吗？
own-hint-idea = 文件还在的服务器会把数据带回来，请按[repair:start-server]操作。否则就得由从节点接管。先用 `DBSIZE` 确认它不是空的，再按[repair:force-failover]操作；主节点不过半时，请按[repair:takeover]操作。
own-repair = 一种做法：{ $lines }。
own-repair-checks = 在真实服务器上，要先做完{ $procedures }里的检查。
own-cause = 00:00:20，这些服务器宕机：{ $ports }。
own-nothing-died = 请至少选一台原本在运行、后来宕机的服务器。
own-no-nodes = 这段文字里没有找到节点。请粘贴 `redis-cli CLUSTER NODES` 的输出。
own-too-many = 内容太多了。请只粘贴一次 `CLUSTER NODES` 的输出，最多 { $n } 个节点。
