### Messages for tutorial/pastes/clients.toml.

lettuce-unknown-partition =
    .what = Lettuce 被重定向到一个地址，但它自己保存的节点列表里没有这个地址，于是拒绝连接。
    .advice = 请开启拓扑刷新：在 ClusterTopologyRefreshOptions 里启用 enablePeriodicRefresh 和自适应刷新。Spring Boot 里请设置 spring.data.redis.lettuce.cluster.refresh.adaptive=true 和 refresh.period=30s。另外确认 CLUSTER NODES 里有这个地址。

redisson-not-synced =
    .what = Redisson 把锁写入主节点后等待从节点确认（WAIT），但没有从节点及时确认。故障转移可能让这把锁丢失，所以它放弃了。
    .advice = 请粘贴那个主节点的 INFO replication。从节点慢的话，可以调大 slavesSyncTimeout。checkLockSyncedSlaves=false 能消除报错，但故障转移后可能有两个客户端同时持有同一把锁。

client-slot-without-server =
    .what = 客户端的槽映射里，有槽找不到可用的节点。
    .advice = 请粘贴 CLUSTER NODES。关闭客户端的槽覆盖检查能让它启动，但那些槽里的键仍然无法访问。如果客户端只从从节点读，请确认每个主节点都有从节点。

client-disagreement =
    .what = redis-py 从各个种子地址得到的槽映射不一致。
    .cause = 这些地址属于不同的集群，或者有些节点之间联系不上。
    .advice = 请把每个种子地址上的 CLUSTER NODES 都粘贴过来。

client-unsupported =
    .what = 客户端库拒绝了这个操作，没有发出任何命令。这不是集群故障。
    .cause = 在集群模式下，它无法确定该发给哪一个节点。
    .advice = 请至少传入一个键，或者把命令分别发给每个主节点。需要原子更新时，使用脚本，并让它的键带相同的哈希标签。

network-name =
    .what = 客户端解析不了节点的主机名。
    .cause = 名字写错了；或者这是集群通告的名字，只在集群自己的网络里存在。
    .advice = 在应用所在的机器上执行 getent hosts NAME，再和 CLUSTER SLOTS 里的名字对比。请通告两边都能解析的名字（cluster-announce-hostname），或者在客户端做地址映射。

network-tls =
    .what = 和节点的 TLS 握手失败了。
    .cause = 这个端口不是 TLS 端口、客户端不信任证书，或者证书里没有集群通告的地址。
    .advice = 试试 redis-cli --tls --cacert FILE -h HOST -p PORT CLUSTER SLOTS，再把其中的地址和证书里的名字对比。

network-loopback =
    .what = 客户端在本机上找节点，没有找到。在容器里，这个地址指的是容器自己。
    .cause = 客户端没有读到主机配置、本机的节点没有运行，或者集群是用 127.0.0.1 创建的，通告的也是这个地址。
    .advice = 请给客户端配置节点的主机名（用 Docker Compose 时就是服务名）。如果 CLUSTER NODES 里是 127.0.0.1，请在每个节点上把 cluster-announce-ip 设成客户端能访问的地址。

network-refused =
    .what = 客户端的连接被拒绝：那个地址上没有程序在监听。
    .advice = 在另一个节点的 CLUSTER NODES 里找这个地址，并把输出粘贴过来。如果已经有从节点接管，客户端需要刷新槽映射。

network-unreachable =
    .what = 客户端连不上：那个地址没有任何响应。
    .advice = 在 CLUSTER NODES 里找这个地址。如果应用访问不了其中的地址，请开放防火墙、改用别的通告地址（cluster-announce-ip 或 cluster-announce-hostname），或者在客户端做地址映射。

client-timeout =
    .what = 命令没有及时得到回复，但它可能已经执行了。
    .advice = 请粘贴 CLUSTER NODES。只重试执行两次也没关系的命令。如果故障转移之后仍然超时，请开启客户端的定期拓扑刷新。

network-read-timeout =
    .what = 节点没有及时回复，但命令可能已经执行了。

network-closed =
    .what = 连接被对方关闭了。当时正在发送的命令可能已经执行。
    .advice = 请粘贴节点在那一分钟的日志和 CLUSTER NODES。只重试执行两次也没关系的命令。

node-redis-closed =
    .what = node-redis 的一条连接断开了。当时正在发送的命令可能已经执行。

client-closed =
    .what = 应用使用了没有打开的客户端。
    .cause = 客户端之前已被关闭、已经放弃重连，或者没有等待 connect() 完成。
    .advice = 请在应用日志里找更早的错误。整个程序只创建一个客户端，退出时再关闭。

jedis-attempts =
    .what = Jedis 达到 maxAttempts 或 maxTotalRetriesDuration 后，放弃了这条命令。
    .advice = 请粘贴 CLUSTER NODES 和完整的堆栈，包括「Suppressed」和「Caused by」。想撑过故障转移，Jedis 的重试时间要比节点超时再长十秒。

client-no-topology =
    .what = 客户端从它知道的所有节点那里都没能取到槽映射。
    .advice = 在应用所在的机器上，用应用自己的配置执行 redis-cli -h HOST -p PORT CLUSTER NODES，再把输出粘贴过来。

ioredis-no-topology =
    .what = ioredis 向它知道的每个节点请求了 CLUSTER SLOTS，都没有及时得到可用的回复。
    .advice = 请打印 error.lastNodeError，真正的原因在里面。password 和 tls 要写在 redisOptions 里。在 Docker 或 NAT 后面请使用 natMap；网络慢的话，调大 slotsRefreshTimeout。

client-pool =
    .what = 客户端没能从连接池里取到连接。
    .advice = 请粘贴带「Caused by」的完整堆栈和 CLUSTER NODES。只有节点响应很快时，加大连接池才有用。

client-no-connection =
    .what = 客户端到所需节点没有可用的连接。
    .advice = 请在应用所在的机器上执行 CLUSTER NODES 并粘贴过来，再看看报错里的地址是否在其中。

client-connection =
    .what = 客户端连不上节点，或者连接断开了。

client-other =
    .what = Redis 客户端库报告了一个错误。
    .advice = 它不属于这里已知的集群错误。请粘贴包含最内层原因的完整堆栈，以及 CLUSTER NODES。
