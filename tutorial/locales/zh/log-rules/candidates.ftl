### Causes that fit the same lines. Each check changes nothing, and distinguishes its cause from the others.

candidate-out-of-memory =
    .why = 内存不足，内核杀掉了它。
    .check = dmesg -T | grep -i kill 里有它；kubectl describe pod 显示 OOMKilled。

candidate-sigkill =
    .why = 某个人、探针或服务管理器杀掉了它。
    .check = journalctl -u 加上它的服务名，或者 kubectl get events，在那个时间有记录。

candidate-reboot =
    .why = 它所在的机器宕机了。
    .check = 那台机器上 uptime 显示的时间，比事发至今的时间短。

candidate-stopped =
    .why = 它关闭了、崩溃了，或者被杀掉了。
    .check = 它不响应 PING，或者 INFO server 里的 uptime_in_seconds 很小。具体是哪一种，看它的日志。

candidate-paused =
    .why = 它被慢命令阻塞，或者被挂起了。
    .check = 它的 SLOWLOG GET 里有那个时间的命令，或者它的日志有一段空白。

candidate-network =
    .why = 节点之间的网络断了。
    .check = 节点在运行，但从另一个节点的机器上执行 redis-cli -h HOST -p PORT ping 没有响应。

candidate-bus-blocked =
    .why = 防火墙挡住了总线端口（端口加 10000）。
    .check = 从另一个节点的机器上，PING 正常，nc -z HOST BUS-PORT 却失败。

candidate-slow-command =
    .why = 某条命令执行了这么久。
    .check = 它的 SLOWLOG GET 里有这条命令。

candidate-frozen =
    .why = 进程或虚拟机被挂起，或者在使用交换空间。
    .check = SLOWLOG GET 里没有这么慢的命令；主机的事件记录或 vmstat 显示有停顿。

candidate-slow-fork =
    .why = 开始生成快照时卡了这么久。
    .check = INFO stats 里的 latest_fork_usec 接近 cluster-node-timeout。

candidate-asked =
    .why = 有人要求了这次切换。
    .check = 从节点更早的日志里有 failover user request accepted。

candidate-master-empty =
    .why = 主节点重启后是空的。
    .check = 从它的 INFO server 里的 uptime_in_seconds 推算，启动时间正是那一刻。

candidate-flushed =
    .why = 键被删除了、过期了，或者本来就没有键。
    .check = 主节点的运行时间更长；它的 INFO commandstats 里有 flushall 或 flushdb。

candidate-failed-over =
    .why = 它的从节点接管了它。
    .check = 新主节点的日志在那个时间有 Failover election won 或 Taking over。

candidate-last-slot =
    .why = 重新分片迁走了它的最后一个槽。
    .check = 新主节点的 INFO commandstats 里有 restore-asking，键也都在那里。

candidate-merged =
    .why = 一条 CLUSTER MEET 合并了两个集群，输掉的主节点上的键会被清除。
    .check = CLUSTER NODES 里有不属于这个集群的节点。

candidate-addresses-changed =
    .why = 节点换了地址。
    .check = CLUSTER NODES 里的地址和现在的地址（kubectl get pods -o wide、hostname -I）不一致。

candidate-addresses-swapped =
    .why = 节点互换了地址。
    .check = 在那个地址上执行 CLUSTER MYID，得到的 ID 在 CLUSTER NODES 里对应另一个地址。

candidate-new-id =
    .why = 有节点丢了 nodes.conf。
    .check = 那个节点的 CLUSTER NODES 里只有它自己。

candidate-masters-stopped =
    .why = 那些节点没在运行。
    .check = 在它们自己的机器上，PING 也没有响应。

candidate-tool-cannot-reach =
    .why = 只是运行检查的那台机器连不上它们。
    .check = 任一节点的 CLUSTER INFO 显示 cluster_state:ok。

candidate-master-failed =
    .why = 有主节点下线，没有从节点接管。
    .check = CLUSTER NODES 里有带 fail 标志、又持有槽的主节点。

candidate-cut-off =
    .why = 这个节点能联系上的主节点不过半。
    .check = CLUSTER NODES 里至少一半的主节点带 fail? 标志。

candidate-slots-unassigned =
    .why = 有些槽没有主节点。
    .check = CLUSTER INFO 里的 cluster_slots_assigned 小于 16384。

candidate-has-no-replica =
    .why = 它没有运行中的从节点。
    .check = CLUSTER NODES 里没有它的从节点，或者都带 fail 标志。

candidate-data-too-old =
    .why = 从节点的数据算作太旧。
    .check = 它的 INFO replication 里，master_link_down_since_seconds 是 -1，或者断开的时间远早于这次故障。

candidate-failover-disabled =
    .why = 从节点设置了不自动接管。
    .check = CLUSTER NODES 里它带有 nofailover 标志。

candidate-voters-down =
    .why = 下线的主节点太多。
    .check = CLUSTER NODES 里，有槽的主节点至少一半带 fail 或 fail? 标志。

candidate-votes-blocked =
    .why = 某个主节点的总线端口（端口加 10000）不接受连入。
    .check = 在从节点所在的机器上，对那个主节点执行 nc -z HOST BUS-PORT 会失败。

candidate-too-few-masters =
    .why = 集群里有槽的主节点不足三个。
    .check = CLUSTER INFO 里的 cluster_size 是 1 或 2。

candidate-buffer-limit =
    .why = 达到 client-output-buffer-limit，主节点断开了链路。
    .check = 主节点的日志在那个时间有 output buffer limits。

candidate-repl-timeout =
    .why = 有一方等待的时间超过了 repl-timeout。
    .check = 两边的日志之一在那个时间有 timedout replica 或 Timeout。

candidate-snapshot-failed =
    .why = 主节点生成不了快照。
    .check = 它的 INFO persistence 里 rdb_last_bgsave_status 是 err，或者日志里有保存失败的记录。

candidate-other-side-stopped =
    .why = 另一个节点停止或重启过。
    .check = 它不响应 PING，或者 INFO server 里的 uptime_in_seconds 很小。
