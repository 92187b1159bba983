### Why a finding happened. The advice of a cause is shown after the finding's own.

cause-signal =
    .why = { $who } 收到外部发来的 { $signal } 后关闭了。信号可能来自 systemd、Docker、Kubernetes 或某个人，日志里看不出是哪一个。

cause-shutdown =
    .why = { $who } 按要求关闭了。除非关于信号的那一行被截掉了，否则是客户端发了 SHUTDOWN 命令。

cause-crash =
    .why = { $who } 崩溃了，并写下了崩溃报告。

cause-fatal =
    .why = { $who } 遇到错误后自行退出了。

cause-port-taken =
    .why = { $who } 停止之后，因为无法监听端口而启动失败。

cause-files-unreadable =
    .why = { $who } 停止之后，因为无法载入数据文件而启动失败。

cause-no-start =
    .why = { $who } 停止之后启动失败，错误见这一行。

cause-nothing-logged =
    .why = 如果客户端确实遇到了问题，那是服务器不记日志的那一类：Redis 上迁到一半的槽、内存满了、慢命令，或者客户端自己的配置。
    .advice = 请粘贴客户端的错误，或者 redis-cli --cluster check 的输出。

cause-killed =
    .why = { $who } 的进程没有经过关闭，也没有崩溃报告就结束了：日志里紧接着就是一次新的启动。日志里看不出是什么杀掉了它。

cause-gone =
    .why = { $who } 的进程被杀掉了：它的连接断开，日志在没有关闭、也没有崩溃报告的情况下中止。日志里看不出是什么杀掉了它。

cause-not-listening =
    .why = 到 { $who } 的连接断开，新的连接遭到拒绝，说明那里没有进程在监听。原因只能看它自己的日志。

cause-silent =
    .why = { $who } 超过 cluster-node-timeout 没有响应。这些行里看不出原因。

cause-cut-off =
    .why = { $who } 一直在运行，但和集群总线断开了：其他节点联系不上它的时候，它也记下了自己联系不上多数派。

cause-script =
    .why = { $who } 上有脚本运行了超过 cluster-node-timeout 的时间。这期间节点不响应其他节点。
    .advice = 之后请消除卡顿的原因，或者把 cluster-node-timeout 调到比最长的停顿更长。

cause-disk =
    .why = { $who } 被磁盘拖住了，它此前刚报告过磁盘很慢。
    .advice = 之后请消除卡顿的原因，或者把 cluster-node-timeout 调到比最长的停顿更长。

cause-fork =
    .why = { $who } 在生成快照时卡住了：它失去响应时，有一次快照已经开始，还没有完成。
    .advice = 之后请消除卡顿的原因，或者把 cluster-node-timeout 调到比最长的停顿更长。

cause-paused =
    .why = { $who } 停顿了一段时间：其他节点联系不上它时，它没有写任何日志，之后同一个进程又继续运行。如果只是网络断开，它会记下来。
    .advice = 之后请消除卡顿的原因，或者把 cluster-node-timeout 调到比最长的停顿更长。

cause-empty-master =
    .why = { $who } 启动时没有载入任何数据：它没有开启持久化，或者文件丢了。它在故障转移之前就回来了，而从节点会照抄主节点的数据。

cause-lost-volume =
    .why = { $who } 启动时既没有找到数据，也没有找到 nodes.conf，说明它的目录丢了。主节点的地址上是哪个节点在响应，从节点就照抄哪个节点。

cause-old-snapshot =
    .why = { $who } 结束前没有保存，启动时载入了较早的快照。它在故障转移之前就回来了，所以那份快照之后的写入都不在了。

cause-empty-copy =
    .why = 主节点重启后没有了数据，而从节点会照抄主节点的数据。看主节点的日志可以确认。

cause-no-sync =
    .why = 它启动以后还没有完成过一次同步。

cause-two-clusters =
    .why = 一条 CLUSTER MEET 把两个集群合并了。这些节点是作为两个集群创建的：同一个初始纪元分配过两次。两边声称持有同样的槽，每个槽都归了纪元较大的一方。

cause-met =
    .why = 一条 CLUSTER MEET 把两个集群合并了。两边声称持有同样的槽，每个槽都归了纪元较大的一方。

cause-planned =
    .why = 有人给从节点发了 CLUSTER FAILOVER。交接期间，主节点暂停了写入。
    .advice = 如果是计划内的，不用处理：这种切换不丢写入。否则请查出是谁或哪个运维程序发的命令。客户端仍有问题的话，请粘贴它的错误。

cause-forced =
    .why = 它收到了强制接管的命令，这种切换不等待主节点最后的写入。Valkey 的主节点关闭时，也会自己发起这种切换。
    .advice = 如果这不在计划之内，请查出是谁或哪个运维程序发的命令。从节点当时没收到的写入已经丢失。

cause-takeover =
    .why = 有人给它发了 CLUSTER FAILOVER TAKEOVER，这条命令不请求投票，也不等待主节点。
    .advice = 如果这不在计划之内，请查出是谁或哪个运维程序发的命令。旧主节点得知切换之前接受的写入已经丢失。

cause-no-trigger =
    .why = 这些行里看不出选举因何而起。
    .advice = 请加上更早的日志，以及旧主节点的日志。

cause-last-slot =
    .why = 有人迁走了它的最后一个槽。没有槽的主节点会成为新主节点的从节点，除非 cluster-allow-replica-migration 设为 no。
    .advice = 如果是计划内的，不用处理：键已经随槽迁走。

cause-last-slot-likely =
    .why = 它的最后一个槽迁走了：{ $new } 没有参加选举，而且此前记录过迁入槽。没有槽的主节点会成为新主节点的从节点。
    .advice = 如果是计划内的重新分片，不用处理：键已经随槽迁走。

cause-replaced-meanwhile =
    .why = 它刚刚启动，发现自己不在的时候，从节点已经接管。
    .advice = 不需要修复。它为什么失联，请看它更早的日志和 { $new } 的日志。

cause-replaced-cut-off =
    .why = 它和其他节点断开了，这期间从节点接管了它：它先停止了服务，重新联系上其他节点时才得知切换。
    .advice = 不需要修复。它在断开期间接受的写入已经丢失。

cause-replaced-paused =
    .why = 它停顿了一段时间，这期间从节点接管了它：它读到从节点的投票请求时，结果也跟着到了。
    .advice = 之后请消除卡顿的原因，或者把 cluster-node-timeout 调到比最长的停顿更长。

cause-no-election-held =
    .why = 这不是故障转移：{ $new } 本来就是主节点。这些行里看不出它是怎么得到这些槽的。
    .advice = 请先做上面的检查。弄清原因之前，不要做任何改动。

cause-newer-claim =
    .why = { $new } 用更大的纪元声称持有这些槽。这些行里看不出原因。
    .advice = 请加上 { $new } 的日志，并做上面的检查。弄清原因之前，不要做任何改动。

cause-no-nodes-conf =
    .why = 它启动时没有找到 nodes.conf，而节点的身份就保存在这个文件里：文件或整个卷丢了。
    .advice = 请把 nodes.conf 放在重启后仍然保留的卷上。

cause-reset-command =
    .why = 有客户端给它发了 CLUSTER RESET。主节点只有在没有键的时候才接受这条命令，所以它原有的键在那之前就删掉了，从节点上的也一样。
    .advice = 请查出是谁或哪个脚本发的命令。删掉的键只能靠备份找回：见[repair:repair-files]。

cause-own-address =
    .why = 它重启后得到了主节点原来的地址。主节点没有问题，故障转移也解决不了。

cause-swapped =
    .why = 它们各自得到了对方原来的地址。在 Redis 上，这样的节点可能一直没有对方的地址，日志里也不会有记录。

cause-moved =
    .why = 它带着 nodes.conf 在另一个地址上重启了，Pod 重建时就是这样。

cause-master-moved =
    .why = { $who-as-master } 已经换到 { $address }。在 Redis 上，Gossip 会更正节点表，却不一定更正从节点的复制链路。

cause-moved-all =
    .why = 它们同时在新地址上重启，各自按 nodes.conf 里的旧地址去找其他节点。

cause-old-addresses =
    .why = 它们同时在新地址上重启了，各自按 nodes.conf 里的旧地址去找其他节点：主节点在运行，从节点却连不上。

cause-bus-blocked =
    .why = 集群总线不通：没有节点重启过，也没有从节点报告客户端端口有问题。

cause-apart =
    .why = 这些行里看不出它们为什么互相联系不上。

cause-replica-down =
    .why = { $replica-as-replica } 也失联了，这个分片没有运行中的节点。

cause-no-replica =
    .why = 这些日志里没有 { $who } 的从节点的日志。

cause-never-synced =
    .why = { $replica-as-replica } 启动以后还没有同步过，所以它的数据算作太旧。它只有启动时从自己的文件里载入的数据，也可能什么都没有。

cause-never-synced-likely =
    .why = { $replica-as-replica } 启动以后还没有同步过，这样的从节点不会发起选举。它只有启动时从自己的文件里载入的数据，也可能什么都没有。

cause-too-old =
    .why = { $replica-as-replica } 和主节点断开的时间超过了 cluster-replica-validity-factor 的限制，缺少那段时间的全部写入。

cause-no-election =
    .why = { $replica-as-replica } 设置了不自动接管（cluster-replica-no-failover）：它在运行，也得知了故障，却没有发起选举。

cause-no-election-behind =
    .why = { $replica-as-replica } 得知了故障，却没有发起选举。这些行里看不出原因。

cause-votes-refused =
    .why = { $replica-as-replica } 请求了投票，但票数不过半。拒绝投票的主节点在这一行里写了理由。

cause-votes-blocked =
    .why = { $replica } 的投票请求没有送达所有主节点：有主节点在运行，却既没有投票，也没有拒绝。

cause-no-votes =
    .why = { $replica-as-replica } 请求了投票，但有槽的主节点里，投票的不过半。这些行里看不出原因。

cause-buffer-limit =
    .why = 每次同步期间到达的写入，都超过了从节点的 client-output-buffer-limit，主节点因此断开了链路。

cause-repl-timeout =
    .why = 一次同步用的时间超过了 repl-timeout。

cause-snapshot-failed =
    .why = 主节点生成不了全量同步需要的快照。

cause-backlog =
    .why = 链路断开期间，它错过的写入超过了主节点保留的量（repl-backlog-size），所以无法增量同步。
    .advice = 请调大 repl-backlog-size，让它容得下最长一次中断期间的写入，并查明链路为什么断开。

cause-loop-unexplained =
    .why = 这些行里看不出为什么每次同步之后还要重来。

cause-move-unfinished =
    .why = 重新分片中断了，或者还在进行。
