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

## 21-why-slots

why-slots-fill = 先确认各主节点已就绪，再写入 1000 个键。脚本在每个节点上把这些键都试一遍，各主节点只接受自己槽里的键。
why-slots-count = 每个主节点大约有三分之一的键。
why-slots-heartbeat = 让 7000 在日志里记录每条心跳的大小。其中 2048 字节是位图，16384 个槽各占一位。如果有 65536 个槽，位图就要 8192 字节。
why-slots-join = 加入第四个主节点 7006，等它就绪。如果用哈希环，新节点立刻就会负责一部分键。这里它一直是空的，因为槽不会自动迁移。
why-slots-choose = 迁移什么由你决定。只从 7000 迁出 100 个槽，另外两个主节点的键一个都不动。
why-slots-rebalance = 预览均分的计划，先不迁移。计划把 4096 个槽迁给 7006，约占四分之一的键。如果用取模，要迁移约四分之三。

## 22-hot-keys

hot-keys-write = 在每个主节点上各写入一个键。
hot-keys-read = 读 800 次 sale，另外两个键各读 100 次，再比较各节点。槽分得很平均，7000 却承担了 80% 的读请求。
hot-keys-find-slot = 找出繁忙的槽。Redis 从 8.2 起、Valkey 从 8.0 起支持 CLUSTER SLOT-STATS。两者开启统计的参数不同，两行都试一下。sale 在 1974 号槽。
hot-keys-find-key = 找出热 key。--hotkeys 需要 LFU 淘汰策略，由它统计每个键的访问频率。在生产环境要先检查 maxmemory：用了这个策略，内存写满时节点会删除键。
hot-keys-copies = 无论加多少主节点，一个键始终只属于一个主节点。换几个名字多存几份，就能分散读请求：下面三个键分属不同的主节点。代价是每次改价都要写三次。
hot-keys-replica = 7000 的从节点 7003 也能分担读请求，但返回的可能是旧值。
hot-keys-tag = 大量键共用一个哈希标签，也会让一个主节点过载。这段脚本写入 3000 个带 shop 标签的键，它们全都落在同一个槽里。
hot-keys-big = 在 7001 上造一个大 key：一个集合，每次加 500 个成员，共 20000 个。--bigkeys 只扫描你连接的节点，所以每个主节点都要查。
hot-keys-unlink = 如果这项配置是 no，DEL 释放大 key 时，这个节点的其他客户端都得等待。在 Redis 和 Valkey 上，无论怎么配置，UNLINK 都在后台释放大 key。

## 23-replica-reads

reads-readonly = 在 7002 上写入 foo。从节点 7005 会返回重定向，除非你先在同一条连接上发送 READONLY，表示接受旧数据。
reads-add-replica = 加入一个空节点 7006，作为 7002 的第二个从节点。本练习故意设一个错误的主节点密码，推迟它的首次同步。
reads-empty = 7006 还没有数据，却不报错，而是回答 foo 不存在。
reads-first-sync = 去掉错误的密码。首次同步完成后，7006 就有 foo 了。
reads-break-link = 断开 7006 的复制链路：再次设置错误的密码，然后关闭连接。
reads-stale = 写入 v2。WAIT 只说有一个从节点收到了，不说是哪一个。依次读两个从节点：先读到新值，接着又读到旧值。
reads-forbid = 禁止返回旧数据后，7006 改为报错。前提是 7006 知道链路已断开。如果只是悄悄丢包，它会继续返回旧值，直到 repl-timeout 超时，默认是 60 秒。
reads-wait-for-all = 恢复链路，再写入 v3。WAIT 返回 2 之后，两个从节点都有了新值。
reads-minority = 挂起三个主节点中的两个。节点超时过后，7005 联系不上过半的主节点，就不再处理读请求。
reads-when-down = 打开这项配置后，7005 会照常响应，但它无法知道自己的值是不是最新的。
reads-unfreeze = 让两个主节点恢复运行。要读到自己刚写入的值，就从主节点读。

## 24-resync

resync-offset = 写入 foo，等从节点 7005 收到。再写一次，对比前后的复制偏移量：增加了 30，正是这条命令的字节数。如果主节点恰好发了 PING，还会多出 14。
resync-backlog = 复制积压缓冲区保存主节点最近发出的字节。先查看默认大小，再设为 1 MB。然后清空统计，只记录接下来的同步。
resync-short-break = 断开复制链路：本练习给 7005 设一个错误的主节点密码，再关闭连接。然后写入五次，每次 100 kB。
resync-partial = 恢复链路。缺少的 500 kB 还在复制积压缓冲区里，所以增量同步就够了。
resync-long-break = 再次断开链路。这次写入 3 MB，超过复制积压缓冲区的容量。
resync-full = 恢复链路。缺少的数据有一部分已经不在复制积压缓冲区里，7005 只能全量同步。
resync-small-buffer = 全量同步期间，新的写入暂存在主节点的输出缓冲区里。把它限制为 2 MB，并让生成快照耗时五秒。Redis 8 还能在从节点上暂存这些写入，这里关掉这个功能。
resync-load = 断开链路并写入 3 MB，让 7005 又需要全量同步。最后一行在第二个终端里输入，并保持运行。它每秒写入约 2 MB。
resync-loop = 去掉错误的密码。每次生成快照期间约有 10 MB 写入，缓冲区溢出，主节点随即关闭连接。链路一直连不上，每重试一次，日志就多一行。
resync-raise-limit = 调高上限，让缓冲区装得下一次同步期间的全部写入。写入没有中断，7005 也追上了。在生产环境要先确认主节点有这么多空闲内存。
resync-stop-load = 在第二个终端里按 Ctrl-C，停止写入。
resync-failover = 让 7005 接管。它把旧的复制 ID 记在 master_replid2 里，所以 7002 成为从节点后只需增量同步。

## 25-many-keys

many-keys-fill = 先确认各主节点已就绪，再写入 300 个键。脚本在每个节点上把这些键都试一遍，各主节点只接受自己槽里的键。
many-keys-scan = 即使加了 -c，DBSIZE 和 SCAN 也只看你连接的节点。要找全 300 个键，得逐个扫描主节点。Valkey 9.1 还有 CLUSTERSCAN，用一个游标就能遍历整个集群。
many-keys-flush = FLUSHALL 会删除一个主节点的所有键，所以先确认 7000 是本练习的节点。其他主节点的 199 个键都还在。
many-keys-transaction = hello 和 bar 都属于 7000，但不在同一个槽。事务或脚本同时用到这两个键就会报错。加上相同的哈希标签，事务就能执行。
many-keys-publish = 向频道 foo 发布消息，现在还没有订阅者。PUBLISH 把消息发给其他五个节点，SPUBLISH 只发给 7002 的从节点。
many-keys-subscribe = 第一行在第二个终端里输入，其余的在这里输入。PUBLISH 只统计 7002 上的订阅者，所以返回 0，但 7000 上的订阅者照样收到 second。它永远收不到 first，因为节点不保存消息。
many-keys-load-script = 按 Ctrl-C 结束订阅。然后在 7002 上加载一段脚本，用它的哈希值来执行。
many-keys-kill = 确认 7005 已同步，再杀掉它的主节点 7002。这些设置只用于本练习：其他主节点继续服务，7005 要等你允许才接管。
many-keys-partial = 集群客户端会把 pipeline 拆开，分别发给各主节点。用三个计数器手动做一遍：两条命令执行了，第三条失败。
many-keys-failover = 让 7005 接管。它有 7002 的键，却没有那段脚本。应用必须能重新发送脚本。
many-keys-resend = 把整个 pipeline 重发一遍，结果两个计数器各加了两次。只应重发确定没有执行的命令。

## 26-locks

locks-take = 你来扮演 A、B 两个应用。锁就是 7002 上的键 foo。NX 表示键不存在才写入，PX 设置租约，这里是一小时。A 拿到了锁，B 没有。
locks-expire = 假设 A 暂停的时间超过了租约。为了省时间，现在就让锁过期。B 拿到了锁，A 却收不到任何通知。
locks-compare = A 恢复运行，准备释放锁。这段脚本只在值仍是 A 时才删除键。它返回 0，B 的锁还在。
locks-compare-commands = 新版本不需要脚本：Redis 从 8.4 起有 DELEX，Valkey 从 9.0 起有 DELIFEQ。B 还可以用 IFEQ 续期，只有锁仍属于 B 时才会成功。
locks-delete = 再让 A 直接用 DEL 释放锁。这次删掉的是 B 的锁。
locks-redlock = 红锁（Redlock）要在几个互相独立的主节点上写入同一个键。集群里做不到：其他主节点会把你重定向到 7002。
locks-token = fencing token 是一个编号，锁每换一个持有者就必须变大。在锁所在的槽里放一个计数器来生成编号。WAIT 确认从节点 7005 已经收到 33。
locks-break-link = 断开复制链路：给 7005 设一个错误的主节点密码，再关闭连接。第一行保证无论你操作多久，7005 都还能接管。这些设置只用于本练习。
locks-unconfirmed = A 加锁，得到 OK。没有从节点收到这把锁，所以 WAIT 返回 0，但写入不会撤销。A 没有理会这个结果，取了 34 号 token 就开始工作。
locks-kill = 杀掉 7002，等 7005 接管。
locks-two-holders = A 的租约还没结束，B 加锁却得到了 OK。现在两个应用同时持有这把锁。B 连 token 都和 A 一样，所以 fencing token 必须由 Redis 之外的系统发放。
