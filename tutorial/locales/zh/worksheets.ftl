repair-reference = { $title }（slotscope repairs { $id }）

## start.txt

cluster-start = 启动六台服务器，端口是 7000 到 7005。每台在 slotscope-cluster 里有自己的文件夹。
cluster-create = 把它们连成集群，步骤和 redis-cli --cluster create 一样。7000、7001、7002 是主节点，它们的副本依次是 7003、7004、7005。警告是说它们都在同一台机器上，练习时不用管。

## stop.txt

cluster-stop = 全部关掉，再删掉它们的文件夹。这会删除其中的键，所以先确认当前目录里只有刚才这些步骤建的集群。

## 01-nodes

nodes-start = 启动三台服务器，每台各用一个文件夹。
nodes-meet = 把另外两台介绍给 7000。
nodes-gossip = 过一会儿，7001 也认识 7002 了，没有人介绍过。@ 后面是总线端口。
nodes-stop = 关掉它们，再删掉它们的文件夹。

## 02-slots

slots-keyslot = 每台服务器都能算出键的槽号。
slots-crossslot = 两个键在两个槽里，会被拒绝。花括号里内容相同，就可以。

## 03-create

create-start = 启动六台服务器，每台各用一个文件夹。不要运行它提示的 create，这一部分由你手动来做。
create-no-owner = 槽还没有分出去，所以存不了 hello。
create-assign-slots = 先分槽，再互相介绍。
create-write = 等各节点的信息一致后，hello 就存得进去了。
create-replicate = 让 7003 成为 7000 的副本。这一行先查出 7000 的 ID。7004 和 7005 仍是没有槽的主节点。

## 04-moved

moved-redirect = 问错一台试试。加上 -c，客户端会自己去找对的那台。
moved-slot-map = 查看哪些槽归谁。foo 的槽在从 10923 开始的那一段里。副本可能稍后才列出来。
moved-readonly = 7005 是 7002 的副本。它也会把你重定向，除非你先发送 READONLY。

## 05-reshard

reshard-write = 把 hello 存到 7000，再问它在哪个槽：866 号。
reshard-migrate-key = 先通知双方：866 号槽要迁走。再迁里面的键。
reshard-ask = 迁到一半：7000 让你这一次去找 7002，而 7002 要先听到 ASKING。
reshard-assign-slot = 交出这个槽。
reshard-many-slots = 迁很多个槽，只要一条命令。这里再从 7000 迁 100 个到 7002。它们从 0 号槽开始，写在 866 前面。

## 06-ok

acks-write = 写入 foo，它存在 7002。新集群头几秒会回答 CLUSTERDOWN，那就再试一次。
acks-wait = WAIT 1 1000 的意思是：等 1 个副本收到这次写入，最多等 1000 毫秒；返回的是收到的副本数。它要和写入用同一条连接。
acks-freeze-replica = 冻结副本，再写一次：照样是 OK，WAIT 却返回 0。
acks-unfreeze-replica = 让它继续运行，它这才收到 v3。如果 7002 在这之前停掉，v3 就丢了：OK 只说明主节点收到了写入。

## 07-heartbeats

heartbeats-count = 到现在为止，7000 一共发了多少条 PING？
heartbeats-measure = 隔五秒查两次。两个数的差，就是这五秒里发出的条数。
heartbeats-short-timeout = 把所有节点的超时改成一秒，再查两次：差变大了。

## 08-silence

silence-check-replica = 7002 有一个保持同步的副本。
silence-freeze = 冻结 7001 和 7002：进程还在，但不再回答。
silence-pfail = 五秒以后，7000 怀疑它们两个。Redis 把疑似下线写成带问号的 fail?。三个主节点里只有它一个，所以一直只是怀疑。
silence-fail = 让 7001 继续运行。现在三个主节点里有两个联系不上 7002，于是认定它已下线。
silence-unfreeze = 让 7002 也继续运行。它好好的，可是副本已经接替了它。

## 09-failover

failover-check-replica = 7002 有一个保持同步的副本。
failover-kill = 杀掉 7002，效果和 kill -9 一样。五秒以后，其他节点认定它已下线。
failover-write = 过一会儿，副本接替了它。foo 原来归它，现在又能写入了。
failover-read-log = 7005 的日志里写着经过：副本先等一会儿，再请求投票，最后当选。
failover-restart = 重启 7002：它回来以后成了副本。Redis 在这里仍写 slave。

## 10-refused

refused-kill = 杀掉三个主节点中的两个。
refused-no-majority = 7000 怀疑它们两个。不管等多久，都没有副本接替。
refused-takeover = 让失去主节点的两个副本直接接管。所有的槽又都有节点负责了，虽然 7001 和 7002 还停着。在你自己的集群上，请按[repair:takeover]操作。

## 11-epochs

epochs-check-replica = 7002 有一个保持同步的副本。
epochs-read = 7002 的配置纪元是 3，就在 connected 前面。
epochs-kill = 杀掉 7002，效果和 kill -9 一样。它的副本在下一轮投票中当选，配置纪元是 7，比 3 大。
epochs-restart = 重启 7002。它的磁盘上还是 3，而 7 更大，所以它成了副本。

## 12-wall

partition-find-owner = 这个键所在的槽归 7001。
partition-freeze = 冻结另外两个主节点。对 7001 来说，这和网线断了一样：它照样回答 OK。
partition-minority = 过几秒，它发现自己在少数派一边，就拒绝了。
partition-unfreeze = 让它们继续运行。
partition-start = 换成 Slotscope 自己的服务器，就可以真的断开网线。启动六台，连成集群。
partition-cut = 断开 7002 的全部网线。你还能连上它，它照样回答 OK。
partition-failover = 它的副本接替了它。
partition-heal = 接好网线：7002 变成副本，刚才的写入没有了。
partition-stop = 全部关掉，再删掉它们的文件。这会删除其中的键，所以先确认当前目录里只有刚才这些步骤建的集群。

## 13-change

manual-check-replica = 7002 有一个保持同步的副本。
manual-start-counter = foo 在 7002 上。另开一个终端，让一个程序不停地给 foo 加一，每秒十次。让它一直运行。
manual-ask-master = 回到第一个终端，把 CLUSTER FAILOVER 发给 7002，它会拒绝。
manual-ask-replica = 改发给它的副本 7005。过一会儿，它就成了主节点。
manual-check-role = 现在 7002 是副本。Redis 在这里仍写 slave。
manual-shutdown = 关闭 7002。第二个终端里的程序照样往下数，没有报错。
manual-stop-counter = 在第二个终端里按 Ctrl-C，停掉这个程序。
manual-restart = 重启 7002。第二条命令多查几次，等连接恢复（up），数据才收齐。
manual-force = 冻结它的主节点 7005。你比其他节点先知道，于是让 7002 马上接替。在你自己的集群上，请按[repair:force-failover]操作。
manual-unfreeze = 让原来的主节点继续运行：它成了副本。
manual-takeover = 关掉 7001 和 7002，能投票的只剩 7000。加上 TAKEOVER，7002 的副本不用投票就接替。这样又有两个能投票，它们会选出 7001 的副本。在你自己的集群上，请按[repair:takeover]操作。

## 14-more

scale-add-master = 启动第七台服务器，把它加进集群。
scale-wait-for-slots = 开始时它回答 CLUSTERDOWN。多问几次，直到它知道 foo 归谁。
scale-add-replica = 再启动第八台服务器，也把它加进集群。
scale-replicate = 让它做 7006 的副本。如果它还不认识 7006，就再试一次。
scale-wait-for-gossip = 等另外两个主节点也认识它们：一共八台。
scale-reshard = 三个主节点各分一些槽给 7006，一共 1000 个。
scale-remove-rejected = 现在要撤掉 7006。它还有槽，所以撤不掉。
scale-drain = 把它的槽迁到 7000，它就自动变成了副本。在 Redis 的输出里，副本仍叫 slave。
scale-remove = 这一行让所有服务器同时忘掉它。7001 原来认识八台，现在认识七台。已经不在的节点，请按[repair:forget-node]操作。
scale-stop = 关掉你加进来的两台。

## 15-spare

spare-add = 加入第七台服务器 7006，让它做 7000 的副本。现在 7000 有两个副本，另外两个主节点各有一个。
spare-wait = 多出来的副本只会去找原本有副本的主节点。所以先等 7000 的两个副本都知道：7004 是 7001 的副本。
spare-stop-replica = 关闭 7001 唯一的副本。
spare-migration = 等十几秒，7001 又有了副本，是从 7000 那边过来的。
spare-stop-master = 再关闭 7001。头几秒写它的键，会看到 Connection refused。等刚来的副本接替了它，这些键又能写入了。

## 16-upgrade

upgrade-write = 写入 hello，它存在 7000。
upgrade-check-replica = 它的副本是 7003。确认 7003 已经连上。
upgrade-restart-replica = 先重启副本。真要升级，就在这一步启动新版 Redis。
upgrade-failover = 让它接替。7000 就成了它的副本，Redis 在这里仍写 slave。
upgrade-restart-master = 现在重启 7000。它回来时是副本，会从新的主节点补齐数据。
upgrade-start-standalone = 启动一台单机服务器，待会儿导入它的数据。
upgrade-import = 先改键名，让 {"{"}lucy{"}"} 把两个键放进同一个槽，再导入。
upgrade-crossslot = 在集群里，RENAME 不能把键改到另一个槽。
upgrade-stop-standalone = 关掉旧服务器。

## 17-friday

friday-open-slot = 507 号槽从 7000 迁往 7002，迁到一半。
friday-break-link = 给一个副本设上密码，再断开它和主节点的链路。主节点没有密码，不会再让它连上。
friday-break-disk = 写满磁盘太麻烦。在存盘文件的位置放一个文件夹，7002 也存不了。
friday-looks-fine = 问集群，集群说一切正常。
friday-diagnose = 再问细一点，三处都能找到。
friday-repair-disk = 先修磁盘。要是磁盘真的满了，槽一迁来，7002 就会停。
friday-repair-slot = 再修槽。在你自己的集群上，请按[repair:close-slot]操作。
friday-repair-link = 主节点上的键都在，所以现在可以去掉密码。在你自己的集群上，请按[repair:repair-replication]操作。

## 18-sentinel

sentinel-check-port = 6379 端口空着吗？空着的话，连接会被拒绝。要是回答 PONG，说明你自己的 Redis 在用它，往下做会把它关掉。这时请改用 slotscope sheet sentinel --port 7100。
sentinel-start-servers = 启动一个主节点和两个副本。需要接替时，优先选 6380。
sentinel-start = 三个哨兵监视主节点，给它起名叫 m。给每个哨兵写一个文件，它了解到的情况也会记在里面。它们要过几秒才能互相找到。
sentinel-failover = 关掉主节点。大约七秒以后，哨兵会说出新的主节点。
sentinel-old-master = 重启旧的主节点，马上写一个键：它回答 OK，可是已经不算数了。
sentinel-demotion = 大约十秒以后，哨兵纠正了它。它成了副本，再过几秒，z 也没有了。
sentinel-no-majority = 关掉两个哨兵，把 quorum（判定下线所需的哨兵数）改成 1。五秒以后，剩下的哨兵才发现联系不上另外两个：三票里要有两票，只剩一个，还是不能让副本接替。
sentinel-stop = 全部关掉。
