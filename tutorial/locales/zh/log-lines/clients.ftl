### Messages for tutorial/logs/lines/clients.toml.

client-password = 认证失败：客户端没有提供密码、密码错误，或者服务器没有设置密码。
client-protected = 服务器没有设置密码，所以只接受本机的连接。
client-too-many = 服务器的连接数已达到 maxclients。
client-no-replicas = 主节点拒绝写入，因为已连接且跟得上的从节点少于 min-replicas-to-write。
client-masterdown = 这个从节点和主节点断开了，而 replica-serve-stale-data no 不允许它在此期间响应。
create-not-empty = { $addr } 里有键，或者已经认识别的节点，所以不能加入新集群。
create-no-cluster = { $addr } 启动时没有设置 cluster-enabled yes。
create-waiting = 工具在等各节点通过总线端口互相认识。
check-disagree = 各节点对槽归属的看法不一致；如果一直如此，说明有些节点无法通过总线互通。
check-open = 有一次槽迁移开始了却没有完成，这些槽的键可能分散在两个节点上。
create-checked = 集群的这项检查通过了。
app-unreachable = 应用在 { $host }:6379 没有找到服务器。
