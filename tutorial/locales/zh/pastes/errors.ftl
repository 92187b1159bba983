### Messages for tutorial/pastes/errors.toml.

error-moved-nowhere =
    .status = 槽 { $n } 的主节点没有地址。
    .what = 节点把槽 { $n } 重定向到「:0」，这不是一个地址。槽的主节点被标记为 noaddr，因为它原来的地址上是另一个节点 ID 在响应。在 Redis 上，故障转移不会自动开始。

error-connect-nowhere =
    .status = 有槽的主节点没有地址。
    .what = 客户端被重定向到「:0」，这不是一个地址：那个槽的主节点被标记为 noaddr。

error-unassigned =
    .status = 这个键所在的槽没有节点负责。
    .what = 这个键所在的槽没有分配，节点不知道它归谁。主节点故障时报的是另一个错（The cluster is down）。
    .advice = 请粘贴这个节点和另一个节点的 CLUSTER NODES。如果所有节点都没有槽，用 redis-cli --cluster create 创建集群。如果所有节点都缺同一批槽，请按[repair:cover-slots]操作。

error-down-reads-only =
    .status = 这个节点拒绝所有写入。
    .what = 这个节点认为集群不可用。因为 cluster-allow-reads-when-down 是 yes，它仍然响应读命令，但读到的可能是旧数据。

error-down =
    .status = 这个节点认为集群不可用，拒绝了命令。想知道现在的状态，请粘贴 CLUSTER NODES。
    .what = 这个键所在的槽有节点负责，但这个节点的 cluster_state 是 fail。按默认配置，只要有一个槽没有可用的主节点，所有的槽都会停止服务。
    .advice = 故障转移期间，这个错误会持续几秒，应用应当重试。如果持续更久，请粘贴同一个节点的 CLUSTER NODES。

error-clusterdown =
    .status = 这个节点拒绝了命令。想知道现在的状态，请粘贴 CLUSTER NODES。
    .what = 节点回复了 CLUSTERDOWN。是槽没有节点负责，还是集群不可用，要看它后面的文字。

error-crossslot =
    .what = 一条命令、一个事务、管道或脚本因为所用的键被拒绝了。这不是集群故障。
    .cause = 这些键属于不同的哈希槽。一次操作只能使用一个槽，即使两个槽都在同一个节点上。
    .advice = 给需要一起操作的键加上相同的哈希标签，比如 { "{user:7}" }:name 和 { "{user:7}" }:cart；或者每个键单独发一条命令。CLUSTER KEYSLOT KEY 可以查看键所在的槽。

error-non-local-key =
    .what = 脚本或函数在访问某个键时被中止，此前已做的写入不会撤销。
    .cause = 脚本用了没有通过 KEYS 传入的键，而那个键所在的槽由别的节点负责。
    .advice = 把所有的键都通过 KEYS 传入，并给它们加上相同的哈希标签。

error-tryagain =
    .what = 命令暂时被拒绝（TRYAGAIN），没有执行。
    .cause = 它的槽正在迁移，所用的键此刻不全在同一个节点上。
    .advice = 稍等片刻再发一次。如果错误一直不消失，又没有在重新分片，说明迁移中断，请按[repair:close-slot]操作。

error-loading =
    .what = 节点刚启动或正在全量同步，还在加载数据，加载完之前会拒绝命令。
    .advice = 请等它加载完，INFO persistence 里的 loading_eta_seconds 是剩余时间。别让健康检查在这期间杀掉它，否则又要从头加载。

error-masterdown =
    .status = 有从节点和主节点断开了。想知道现在的状态，请粘贴 CLUSTER NODES。
    .what = 从节点和主节点断开了，所以拒绝了请求。replica-serve-stale-data 为 no 时，它连读命令也会拒绝。

error-no-replicas =
    .status = 有主节点因为从节点不够而拒绝写入。想知道现在的状态，请粘贴 CLUSTER NODES。
    .what = 主节点上已连接且跟得上的从节点少于 min-replicas-to-write。
    .advice = 请粘贴主节点和从节点的 INFO replication。调低 min-replicas-to-write 可以恢复写入，但这些写入就只存在于一个节点上了。

error-readonly =
    .what = 写命令发到了从节点，被拒绝了。在集群里，只有脚本、阻塞中的命令和不带键的命令会这样，其他写命令收到的是 MOVED。
    .cause = 故障转移后角色变了，客户端没有察觉；或者客户端配置的就是从节点的地址。
    .advice = 向那个节点发送 ROLE 确认角色。让客户端向集群或哨兵询问主节点，不要写固定地址。不要把从节点改成可写。

error-cluster-disabled =
    .what = 对单机节点使用了集群客户端或 CLUSTER 命令。
    .cause = 那个节点启动时没有设置 cluster-enabled yes。
    .advice = 如果它本来就是单机节点，请改用客户端的单机类。否则请检查地址，以及 INFO server 里的 config_file：这项配置只在启动时读取。

error-database =
    .what = 客户端请求了服务器不提供的数据库。
    .cause = 客户端的配置或 URL 里还留着数据库编号。Redis 集群只有 0 号库；Valkey 9 要调大 cluster-databases 才有更多的库。
    .advice = 请使用 0 号库，用键的前缀来区分数据。

error-sort =
    .what = 带 BY 或 GET 的 SORT，或者标了 no-cluster 的脚本被拒绝了。
    .cause = 它可能用到其他槽里的键，集群不允许这样做。
    .advice = 请在应用里完成这项工作。如果模式和键的哈希标签相同，Redis 8.8 和 Valkey 9.1 允许这样的 SORT，Redis 7.0 不允许。

error-needless-password =
    .what = 服务器拒绝了客户端的登录。
    .cause = 客户端发送了密码，而服务器没有设置密码。
    .advice = 请从客户端去掉密码，或者确认每个节点都读到了设置密码的配置文件。

error-password =
    .what = 服务器拒绝了客户端的登录。
    .cause = 客户端没有提供密码，或者这个节点不接受它提供的用户名和密码。
    .advice = 用 redis-cli 在每个节点上试试同样的账号：密码和 ACL 用户是各节点单独配置的。集群客户端要为所有连接设置密码，不能只写在种子地址里。

error-permission =
    .what = 服务器拒绝了已登录用户的一条命令。
    .cause = 这个用户的 ACL 不允许使用那条命令、那个键或频道。
    .advice = 在那个节点上用 ACL LOG 查看被拒绝的操作。集群客户端在每个节点上还需要 CLUSTER SLOTS、SHARDS 或 NODES 的权限。

error-protected =
    .what = 服务器拒绝了来自其他机器的连接。
    .cause = 它处于保护模式：没有密码时只接受本机的连接。
    .advice = 请设置密码。只有在外人无法访问的网络里，才可以关闭 protected-mode。

error-max-clients =
    .what = 服务器拒绝了新连接。
    .cause = 连接数已经达到 maxclients。在集群里，总线连接也算在内。
    .advice = 用 CLIENT LIST 查找从不关闭连接的程序，或者调大 maxclients 和打开文件数的上限。

error-full =
    .what = 服务器拒绝了一次写入。
    .cause = 内存已经达到 maxmemory，按照淘汰策略也没有键可以淘汰。
    .advice = 对比各主节点的 INFO memory。机器还有内存就调大 maxmemory，或者把一部分槽迁到别的主节点。淘汰策略会删除键，只适合缓存。

error-misconf-aof =
    .what = 服务器写不了 AOF，所以拒绝写入。
    .cause = 磁盘满了，或者出了故障。报错的末尾是操作系统给出的原因。
    .advice = 请让节点保持运行，最新的数据可能只在内存里。用 df -h 检查 CONFIG GET dir 所指的目录。服务器会自动重试，等 INFO persistence 显示 aof_last_write_status:ok，写入就恢复了。

error-misconf =
    .what = 服务器写不了快照或 AOF，所以拒绝写入。
    .cause = 磁盘满了、目录不可写，或者内存不够 fork。
    .advice = 请让节点保持运行，最新的数据可能只在内存里。具体错误见它的日志，并用 df -h 检查 CONFIG GET dir 所指的目录。修好之后发送 BGSAVE。

error-busy =
    .what = 服务器用 BUSY 拒绝命令。
    .cause = 有脚本、函数或模块命令的运行时间超过了 busy-reply-threshold。
    .advice = 还没有写入的脚本可以用 SCRIPT KILL 或 FUNCTION KILL 中止。否则请等它结束：关闭节点会丢失尚未保存的数据。

error-noscript =
    .what = EVALSHA 指定的脚本在这个节点上不存在。
    .cause = 脚本加载在别的节点上，或者这个节点后来重启过、刚接管过。
    .advice = 让应用在收到 NOSCRIPT 时改用 EVAL。多数客户端库都有自动这样做的脚本类。

client-redirections =
    .what = 集群客户端把一条命令的重试次数用完了。旧版 Jedis 和 ioredis 把连接失败也算作重定向，所以这个错误常常意味着有节点连不上。
    .advice = 请粘贴 CLUSTER NODES；如果报错里有「Caused by」或「Last error」，也一起粘贴。只有错误在故障转移后自行消失，增加重试次数才有用。在 node-redis 里，事务的键跨槽也会报这个错。

error-moved =
    .what = 这个节点不处理槽 { $n }，把客户端重定向到 { $addr }。这在集群里很正常，集群客户端会自动跟随，不会报错。
    .cause = 客户端没有使用集群模式，所以只有一个主节点上的键能用。有些集群客户端在管道里也不跟随 MOVED。
    .advice = 请使用 redis-cli -c，或者客户端库的集群类：JedisCluster 或 RedisClusterClient（Jedis）、RedisClusterClient（Lettuce）、useClusterServers（Redisson）、Cluster（ioredis）、createCluster（node-redis）、RedisCluster（redis-py）、NewClusterClient（go-redis）。Spring Boot 里请设置 spring.data.redis.cluster.nodes。

error-ask =
    .what = 节点让客户端把这一次请求发到 { $addr }。集群客户端会先发 ASKING 再重试，不会报错。
    .cause = 槽 { $n } 正在迁移，这个键不在原来的节点上。
    .advice = 请使用集群客户端或 redis-cli -c。如果这个槽一直如此，又没有在重新分片，请按[repair:close-slot]操作。
