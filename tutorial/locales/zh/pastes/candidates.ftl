### Causes that rules list as candidates. Each check distinguishes its cause from the others.

candidate-never-created =
    .cause = 集群从来没有创建过，或者创建到一半就中断了。
    .check = 每个节点的 CLUSTER INFO 都显示 cluster_slots_assigned:0。

candidate-lost-config =
    .cause = 这个节点原本在集群里，但启动时没有 nodes.conf（存储卷丢了、目录变了），或者被重置过。
    .check = 在别的节点上执行 CLUSTER NODES，能看到槽，旧节点 ID 那一行标着 noaddr 或 fail。

candidate-not-added =
    .cause = 这是新节点，还没有加入集群。
    .check = 在别的节点上执行 CLUSTER NODES，槽是全的，也没有哪一行带故障标记。

candidate-owner-forgotten =
    .cause = 某个主节点还负责着槽，就被移出了集群；或者它的槽被删除了。
    .check = 每个节点的 CLUSTER NODES 都缺同一批槽。原来的主节点自己那一行可能还列着它们。

candidate-stale-view =
    .cause = 只有这个节点不知道槽归谁。
    .check = 在别的节点上执行 CLUSTER NODES，这些槽有节点负责。

candidate-old-addresses =
    .cause = 节点的 IP 变了，却还在用旧地址互相联系（所有 Pod 或容器同时被替换）。
    .check = 把 CLUSTER NODES 里的地址和实际地址（kubectl get pods -o wide、docker inspect）对比，两者不同。

candidate-bus-closed =
    .cause = 总线端口（@ 后面的数字，通常是端口加 10000）不通。
    .check = 在这个节点的机器上，redis-cli -h HOST -p PORT PING 有回复，nc -z HOST BUSPORT 却失败。

candidate-cut-off =
    .cause = 只有这个节点被隔离了，其他节点正常。
    .check = 别的主节点上 CLUSTER INFO 显示 cluster_state:ok，它的 CLUSTER NODES 把这个节点标成了故障。

candidate-masters-stopped =
    .cause = 一半或更多的主节点确实宕机了，比如整台机器或整个可用区出了故障。
    .check = 即使在它们自己的机器上执行 redis-cli PING，也没有回复。

candidate-stopped =
    .cause = 进程退出了，或者机器宕机了。
    .check = 在它自己的机器上执行 redis-cli -p PORT PING，连接被拒绝。原因见它日志的末尾或 dmesg。

candidate-unreachable =
    .cause = 它还在运行，只是联系不上：网络断了、总线端口不通，或者地址变了。
    .check = 在它自己的机器上 PING 有回复；在别的节点的机器上执行 nc -z HOST BUSPORT 失败。

candidate-stalled =
    .cause = 节点卡住了：慢命令、脚本、fork 或者 swap。
    .check = 即使在它自己的机器上，PING 也迟迟不返回。事后用 SLOWLOG GET 和 INFO 里的 latest_fork_usec 查看耗时。

candidate-electing =
    .cause = 故障转移还在进行，通常只需要几秒。
    .check = 十秒后再执行 CLUSTER NODES，从节点已经变成主节点。

candidate-replica-stale =
    .cause = 从节点没有发起选举，因为它从未同步成功，或者很早就和主节点断开了。它可能是空的。
    .check = 它的日志里有「Disconnected from master for longer than allowed」。再看看它的 DBSIZE。

candidate-no-votes =
    .cause = 从节点发起了选举，但得不到过半的票。
    .check = 它的日志里有「Waiting for votes」或「Failover attempt expired」。请在它的机器上测试每个主节点的总线端口。

candidate-new-id =
    .cause = 节点丢了 nodes.conf，带着新的节点 ID 回来了。
    .check = 在旧地址上的节点执行 CLUSTER NODES，只列出它自己。旧地址就是从节点 INFO replication 里的 master_host。

candidate-swapped =
    .cause = 两个节点的地址互换了。
    .check = 在旧地址上执行 CLUSTER MYID，得到的是集群里另一个节点的 ID；其他节点仍然列着缺失的那个 ID 和它的地址。

candidate-wrong-announce =
    .cause = 节点通告的地址只在它们自己的网络里可用（Docker、Kubernetes、NAT）。
    .check = 执行 CLUSTER NODES，再在应用所在的机器上对其中每个地址执行 redis-cli -h HOST -p PORT PING，有的不通。

candidate-master-failed =
    .cause = 有主节点发生故障，还没有从节点接管。
    .check = CLUSTER NODES 里，带槽的某一行标着 fail、fail? 或 noaddr。

candidate-minority =
    .cause = 这个节点联系不上过半的主节点。
    .check = 它的 CLUSTER NODES 里，一半或更多的主节点标着 fail? 或 fail。

candidate-slots-missing =
    .cause = 有些槽没有节点负责，或者集群从未创建。
    .check = CLUSTER INFO 里的 cluster_slots_assigned 小于 16384。

candidate-just-started =
    .cause = 节点刚启动或刚恢复联系，要等几秒才开始服务。
    .check = 十秒后 CLUSTER INFO 显示 cluster_state:ok。

candidate-master-gone =
    .cause = 主节点宕机了，或者换了地址。
    .check = 在从节点的机器上 PING master_host 和 master_port 不通；或者 CLUSTER NODES 里主节点的地址和它们不同。

candidate-link-password =
    .cause = 主节点不接受从节点的密码。
    .check = 从节点的日志里有 NOAUTH、WRONGPASS 或「Unable to AUTH」。

candidate-sync-loop =
    .cause = 全量同步反复开始，却总是完不成。
    .check = 主节点 INFO stats 里的 sync_full 不断增加，日志里提到 output buffer limits 或超时。

candidate-replica-none =
    .cause = 从来没有配置从节点，或者从节点迁移到别的主节点去了。
    .check = CLUSTER NODES 里没有哪一行 slave 带着这个主节点的 ID。

candidate-replica-broken =
    .cause = 它的从节点宕机了，或者连不上它。
    .check = CLUSTER NODES 把从节点标成 fail，或者从节点的 INFO replication 显示 master_link_status:down。

candidate-stale-map =
    .cause = 故障转移或地址变化之后，客户端还在用旧的槽映射。
    .check = CLUSTER NODES 一切正常，新启动的应用实例也能正常工作。

candidate-half-moved =
    .cause = 有个槽迁移到一半，节点把客户端来回重定向。
    .check = redis-cli --cluster check HOST:PORT 报告有未完成迁移的槽，或者各节点的配置不一致。

candidate-proxy =
    .cause = 代理、负载均衡或地址映射把发往不同节点的连接送到了同一个节点。
    .check = 在应用所在的机器上，对 CLUSTER NODES 里的每个地址执行 CLUSTER MYID，得到的 ID 和那一行的不同。

candidate-seeds =
    .cause = 客户端配置的种子地址不对，或者那些地址上没有节点在运行。
    .check = 在应用所在的机器上，对每个配置的地址执行 redis-cli -h HOST -p PORT PING，都不通。

candidate-credentials =
    .cause = 密码或 TLS 设置不匹配，或者客户端只对种子地址使用了它们。
    .check = 用应用的用户名、密码和 --tls 设置运行 redis-cli，执行 CLUSTER SLOTS 得到 NOAUTH、WRONGPASS，或者连接被关闭。

candidate-not-cluster =
    .cause = 这个地址上是单机节点，不是集群。
    .check = INFO cluster 显示 cluster_enabled:0。

candidate-client-busy =
    .cause = 应用自己过载了：垃圾回收、事件循环被阻塞，或者线程不够。
    .check = 报错期间，在应用所在的机器上运行 redis-cli --latency，延迟一直很低。

candidate-pool-small =
    .cause = 连接池太小，或者应用没有归还连接。
    .check = CLUSTER NODES 一切正常，CLIENT LIST 里来自应用的连接数正好等于连接池上限。

candidate-idle-closed =
    .cause = 服务器、防火墙或负载均衡会关闭空闲连接。
    .check = 错误总是出现在空闲之后。CONFIG GET timeout 不是 0，或者中间设备有空闲超时。

candidate-restarted =
    .cause = 节点当时被关闭或者崩溃了。
    .check = 它没有回复，或者 INFO server 里的 uptime_in_seconds 很小。

candidate-client-buffer =
    .cause = 回复超过了 client-output-buffer-limit，服务器断开了客户端。
    .check = 服务器的日志里提到 output buffer limits。

candidate-bind =
    .cause = 节点只监听本机地址，或者监听的是别的端口。
    .check = 在它自己的机器上能连上。请在那里查看 CONFIG GET bind 和 CONFIG GET port。

candidate-replica-slow =
    .cause = 从节点连着，但确认得太慢。
    .check = 主节点的 INFO replication 里，从节点的 lag 大于 1，或者它的 offset 远远落后于 master_repl_offset。
