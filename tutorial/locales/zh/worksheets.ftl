repair-reference = { $title }（slotscope repairs { $id }）

## start.txt

cluster-start = 启动六个节点，端口为 7000 到 7005。每个节点在 slotscope-cluster 下有自己的目录。
cluster-create = 创建集群，效果与 redis-cli --cluster create 相同。7000、7001、7002 是主节点，从节点依次是 7003、7004、7005。警告提示主从在同一台机器上，练习时可以忽略。

## stop.txt

cluster-stop = 关闭所有节点并删除它们的目录。这会删除其中的键，所以先确认当前目录里只有刚才这些步骤建的集群。

## 01-nodes

nodes-start = 启动三个节点，各用一个目录。
nodes-meet = 用 CLUSTER MEET 让另外两个节点与 7000 握手。
nodes-gossip = 稍后，7001 通过 Gossip 消息得知了 7002。@ 后面是集群总线端口。
nodes-stop = 关闭这些节点并删除它们的目录。

## 02-slots

slots-keyslot = 任何节点都能算出键属于哪个槽。
slots-crossslot = 命令中的键属于不同的槽时会报错。哈希标签（花括号里的内容）相同就能执行。

## 03-create

create-start = 启动六个节点，各用一个目录。不要运行输出中提示的 create 命令，下面手动创建集群。
create-no-owner = 槽还没有分配，所以 7000 拒绝写入。
create-assign-slots = 先分配槽，再让节点互相握手。
create-write = 各节点对槽的归属达成一致后，写入就能成功。
create-replicate = 让 7003 成为 7000 的从节点，括号里的命令用来查询 7000 的节点 ID。7004 和 7005 仍是没有槽的主节点。

## 04-moved

moved-redirect = 把命令发给不负责这个键的节点。加上 -c，redis-cli 会自动跟随重定向。
moved-slot-map = 查看槽的分配。foo 的槽在从 10923 开始的区间内。从节点可能稍后才会列出。
moved-readonly = 7005 是 7002 的从节点。不先发送 READONLY，读请求也会收到重定向。

## 05-reshard

reshard-write = 在 7000 上写入 hello，再查询它的槽：866 号。
reshard-migrate-key = 把 866 号槽在 7002 上标记为迁入中，在 7000 上标记为迁出中，再迁移其中的键。
reshard-ask = 迁移期间，7000 返回 ASK 重定向。访问 7002 之前要先发送 ASKING。
reshard-assign-slot = 把槽指派给 7002。
reshard-many-slots = 批量迁移只需一条命令。再从 7000 向 7002 迁移 100 个槽，它们从 0 号开始，在输出中排在 866 前面。

## 06-ok

acks-write = 写入 foo，它属于 7002。新集群头几秒可能返回 CLUSTERDOWN，重试即可。
acks-wait = WAIT 1 1000 的意思是：等 1 个从节点收到这次写入，最多等 1000 毫秒；返回的是收到的从节点数。它要和写入用同一条连接。
acks-freeze-replica = 挂起从节点后再写一次。主节点仍返回 OK，但 WAIT 返回 0。
acks-unfreeze-replica = 从节点恢复运行后才收到 v3。如果 7002 在此之前宕机，v3 就可能丢失：OK 只说明主节点收到了写入。

## 07-heartbeats

heartbeats-count = 查看 7000 至今发送了多少条 PING。
heartbeats-measure = 间隔五秒查询两次，差值就是这段时间发送的 PING 数。
heartbeats-short-timeout = 把所有节点的超时改为一秒，再测一次，差值会变大。

## 08-silence

silence-check-replica = 确认 7002 的从节点已完成同步。
silence-freeze = 挂起 7001 和 7002：进程还在，但不再响应。
silence-pfail = 五秒后，7000 把两者标记为疑似下线（PFAIL，显示为 fail?）。一个主节点不过半，所以无法判定它们已下线。
silence-fail = 让 7001 恢复运行。现在有两个主节点联系不上 7002，已经过半，于是判定它已下线。
silence-unfreeze = 让 7002 也恢复运行。它的进程正常，但槽已由从节点接管。

## 09-failover

failover-check-replica = 确认 7002 的从节点已完成同步。
failover-kill = 杀掉 7002，效果和 kill -9 一样。五秒以后，其他节点判定它已下线。
failover-write = 稍后，7005 接管了 7002 的槽，foo 又能写入了。
failover-read-log = 7005 的日志记录了整个过程：等待、发起选举、当选。
failover-restart = 重启 7002，它会成为从节点，输出中显示为 slave。

## 10-refused

refused-kill = 杀掉三个主节点中的两个。
refused-no-majority = 7000 把两者标记为疑似下线。主节点不过半，等多久都不会有从节点接管。
refused-takeover = 让这两个主节点的从节点直接接管。7001 和 7002 仍未恢复，但所有槽都已可用。在你自己的集群上，请按[repair:takeover]操作。

## 11-epochs

epochs-check-replica = 确认 7002 的从节点已完成同步。
epochs-read = 7002 的配置纪元是 3，就在 connected 前面。
epochs-kill = 杀掉 7002，效果和 kill -9 一样。它的从节点在下一轮投票中当选，配置纪元是 7，比 3 大。
epochs-restart = 重启 7002。它保存的配置纪元是 3，小于 7，所以成为从节点。

## 12-wall

partition-find-owner = 这个键所在的槽归 7001。
partition-freeze = 挂起另外两个主节点。对 7001 来说这相当于网络分区，起初它仍会接受写入。
partition-minority = 几秒后，7001 发现自己处于少数派，开始拒绝写入。
partition-unfreeze = 让两个主节点恢复运行。
partition-start = Slotscope 自带的服务器可以直接断开节点间的连接。启动一个六节点集群。
partition-cut = 把 7002 与其他节点隔离。你仍能连上它，写入也返回 OK。
partition-failover = 7002 的从节点完成接管。
partition-heal = 恢复网络。7002 成为从节点，刚才已确认的写入丢失。
partition-stop = 全部关掉，再删掉它们的文件。这会删除其中的键，所以先确认当前目录里只有刚才这些步骤建的集群。

## 13-change

manual-check-replica = 确认 7002 的从节点已完成同步。
manual-start-counter = foo 在 7002 上。另开一个终端，每秒给 foo 自增十次，并保持运行。
manual-ask-master = 回到第一个终端，向 7002 发送 CLUSTER FAILOVER。主节点会拒绝这条命令。
manual-ask-replica = 改为发给从节点 7005，它很快就会成为主节点。
manual-check-role = 现在 7002 是从节点，输出中显示为 slave。
manual-shutdown = 关闭 7002。第二个终端里的计数照常增长，没有报错。
manual-stop-counter = 在第二个终端按 Ctrl-C，停止计数。
manual-restart = 重启 7002。重复第二条命令，直到连接状态为 up，表示同步完成。
manual-force = 挂起主节点 7005，不等节点超时就让 7002 强制接管。在你自己的集群上，请按[repair:force-failover]操作。
manual-unfreeze = 让原主节点恢复运行，它会成为从节点。
manual-takeover = 关闭 7001 和 7002，只剩 7000 能投票。用 TAKEOVER 让 7002 的从节点不经投票直接接管。主节点重新过半，就能选出 7001 的从节点。在你自己的集群上，请按[repair:takeover]操作。

## 14-more

scale-add-master = 启动第七个节点 7006，并加入集群。
scale-wait-for-slots = 7006 起初返回 CLUSTERDOWN。重复执行，直到返回重定向。
scale-add-replica = 启动第八个节点 7007，也加入集群。
scale-replicate = 让 7007 成为 7006 的从节点。如果提示节点未知，请稍后重试。
scale-wait-for-gossip = 等待另外两个主节点也得知全部八个节点。
scale-reshard = 从三个主节点向 7006 迁移共 1000 个槽。
scale-remove-rejected = 尝试移除 7006。它还持有槽，所以命令会失败。
scale-drain = 把 7006 的槽迁到 7000，它会自动成为从节点，输出中显示为 slave。
scale-remove = 这条命令让所有节点移除 7006，7001 已知的节点从八个变为七个。要移除已宕机的节点，请按[repair:forget-node]操作。
scale-stop = 关闭新加的两个节点。

## 15-spare

spare-add = 加入第七台服务器 7006，让它做 7000 的从节点。现在 7000 有两个从节点，另外两个主节点各有一个。
spare-wait = 多余的从节点只会迁往曾经有从节点的主节点。所以先等 7000 的两个从节点都得知 7004 在复制 7001。
spare-stop-replica = 关闭 7001 唯一的从节点。
spare-migration = 等待十几秒，7000 的一个从节点会迁移到 7001 下。
spare-stop-master = 再关闭 7001。头几秒写入它的槽会报 Connection refused，新的从节点接管后即可恢复。

## 16-upgrade

upgrade-write = 写入 hello，它属于 7000。
upgrade-check-replica = 确认从节点 7003 已连上 7000。
upgrade-restart-replica = 先重启从节点。实际升级时，在这一步启动新版 Redis。
upgrade-failover = 让 7003 接管。7000 成为从节点，输出中显示为 slave。
upgrade-restart-master = 重启 7000。它仍是从节点，会从新的主节点同步数据。
upgrade-start-standalone = 启动一个单机实例，稍后导入它的数据。
upgrade-import = 先改键名，让 {"{"}lucy{"}"} 把两个键放进同一个槽，再导入。
upgrade-crossslot = 集群中的 RENAME 不能跨槽。
upgrade-stop-standalone = 关闭单机实例。

## 17-friday

friday-open-slot = 把 507 号槽从 7000 迁往 7002，但不迁完。
friday-break-link = 给一个从节点配置认证密码，再断开主从连接。主节点没有密码，所以重连会失败。
friday-break-disk = 模拟磁盘写满：创建一个与快照文件同名的目录，7002 就无法保存快照。
friday-looks-fine = 集群状态仍然是 ok。
friday-diagnose = 分别检查槽、主从复制和持久化，找出三处故障。
friday-repair-disk = 先修复磁盘。如果磁盘真的满了，7002 接收槽时就会退出。
friday-repair-slot = 再把槽迁完。在你自己的集群上，请按[repair:close-slot]操作。
friday-repair-link = 主节点上的键都在，所以现在可以去掉密码。在你自己的集群上，请按[repair:repair-replication]操作。

## 18-sentinel

sentinel-check-port = 确认 6379 端口空闲，此时连接应被拒绝。如果返回 PONG，说明你自己的 Redis 正在使用该端口，继续操作会把它关闭。这时请改用 slotscope sheet sentinel --port 7100。
sentinel-start-servers = 启动一个主节点和两个从节点。需要接管时，优先选 6380。
sentinel-start = 启动三个哨兵监控主节点，主节点名称为 m。每个哨兵需要独立的配置文件，运行状态也保存在其中。哨兵要几秒才能互相发现。
sentinel-failover = 关闭主节点。约七秒后，哨兵会返回新主节点的地址。
sentinel-old-master = 重启原主节点并立即写入。它虽已被替换，却仍返回 OK。
sentinel-demotion = 约十秒后，哨兵把原主节点降为从节点。再过几秒，键 z 就丢失了。
sentinel-no-majority = 关闭两个哨兵，把 quorum（判定下线所需的哨兵数）改为 1。五秒后，剩下的哨兵发现它们失联。故障转移仍需三票中的两票，所以无法进行。
sentinel-stop = 关闭所有节点和哨兵。
