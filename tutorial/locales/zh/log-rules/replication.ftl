### Messages for tutorial/logs/rules/replication.toml.

copy-buffer =
    .what = 给从节点发送数据的节点断开了这个从节点；从节点要重新连接，可能还要重传全部数据。

copy-buffer--limit =
    .why = 等着发给从节点的写入超过了 client-output-buffer-limit：写入来得比从节点接收得快。
    .advice = 先按[repair:repair-replication]比较两边的 DBSIZE。然后在主节点上调大限额，内存够的话比如 CONFIG SET client-output-buffer-limit "replica 2gb 1gb 120"（Redis 5.0 之前写 slave），同时调大 repl-backlog-size。

copy-password =
    .what = 主节点拒绝了 { $writer }，所以它拿不到数据。

copy-password--protected-mode =
    .why = 主节点处于保护模式，只接受本机的连接。
    .advice = 先按[repair:repair-replication]比较两边的 DBSIZE。然后在主节点上设置 requirepass，在从节点上设置 masterauth，并检查主节点的 bind。

copy-password--needless =
    .why = 从节点发送了密码，而主节点没有设置密码。
    .advice = 先按[repair:repair-replication]比较两边的 DBSIZE。然后去掉从节点的 masterauth，或者在主节点上用 requirepass 设置同样的密码。

copy-password--wrong =
    .why = 从节点的密码或用户名和主节点要求的不一样。
    .advice = 先按[repair:repair-replication]比较两边的 DBSIZE。然后让从节点的 masterauth（和 masteruser）与主节点的 requirepass 或 ACL 一致。

copy-password--before-auth =
    .why = 第一个 PING 是在发送密码之前发出的，所以没有 PING 权限的是主节点的 default 用户；较新的版本遇到这种情况会继续。
    .advice = 先按[repair:repair-replication]比较两边的 DBSIZE。然后升级从节点，或者在主节点上给 default 用户加上 +ping；从节点自己的用户需要 +psync +replconf +ping。

copy-password--permission =
    .why = 从节点使用的用户没有权限执行复制的命令。
    .advice = 先按[repair:repair-replication]比较两边的 DBSIZE。然后在主节点上用 ACL SETUSER 给这个用户加上 +psync +replconf +ping。

copy-password--missing =
    .why = 主节点要求密码，而从节点没有提供。
    .advice = 先按[repair:repair-replication]比较两边的 DBSIZE。然后把 masterauth 设为主节点的密码；每个节点都要设，因为谁都可能成为从节点。

copy-stranger =
    .what = { $writer } 是 { $addr } 的从节点，这是公网上一个不常见的端口；它从那里拿不到数据。

copy-stranger--attack =
    .why = 除非这个地址是你的，否则就是陌生人发了 REPLICAOF：这是针对无密码、谁都能连的服务器的已知攻击。
    .advice = 如果这不是你的地址，请对公网关闭端口、设置密码，按[repair:keep-last-copy]停止复制，再检查机器和数据。是你的地址的话，请从这台机器用 redis-cli 试连。

copy-load =
    .what = { $writer } 收到了主节点的数据，但载入不了，只好重新开始。

copy-load--newer =
    .why = 主节点发来的格式是 { $file-v }，本节点版本太旧读不了，或者这是另一种产品的格式。
    .advice = 先按[repair:repair-replication]比较两边的 DBSIZE。然后让从节点的版本不低于主节点：升级总是先升从节点；Valkey 默认不读 Redis 7.4 及以后版本的数据。

copy-load--module =
    .why = 数据需要某个模块，从节点没有。
    .advice = 先按[repair:repair-replication]比较两边的 DBSIZE。然后加载和主节点相同的模块，版本也要一致。

copy-load--stream =
    .why = 它是直接从连接上载入数据的（repl-diskless-load），连接中途断了；没有文件损坏。
    .advice = 请在主节点的日志里查传输为什么中断：client-output-buffer-limit、repl-timeout，或者保存失败。

copy-load--damaged =
    .why = 收到的数据不完整，或者已损坏。
    .advice = 请在主节点的日志里查传输为什么中断（client-output-buffer-limit、repl-timeout），并检查从节点的磁盘和内存。

copy-load--vanished =
    .why = 刚收到的文件在打开时不见了。几个节点共用一个文件夹，或者文件夹来自 Docker Desktop 的目录映射、网络共享时，就会这样。
    .advice = 先按[repair:repair-replication]比较两边的 DBSIZE。然后给每个节点一个自己的文件夹（dir），放在本地磁盘或命名卷上。

copy-load--not-shown =
    .why = 这些行里看不出原因。通常是主节点的版本更高，或者用了从节点没有的模块，或者有别的程序动了这个文件，比如同一文件夹里的另一个节点。
    .advice = 先按[repair:repair-replication]比较两边的 DBSIZE。然后确认从节点的版本和模块与主节点一致，并且在本地磁盘上有自己单独的文件夹 dir。

copy-store =
    .what = { $writer } 存不下主节点的数据，同步一直完成不了。

copy-store--system =
    .why = 对它的文件夹 dir，操作系统返回：{ $why }。
    .advice = 先按[repair:repair-replication]比较两边的 DBSIZE。然后用 CONFIG GET dir 确认文件夹是你设的那个、有空间，运行服务器的用户也能在里面新建和改名文件。

resync =
    .what = 从节点没能从断开的地方继续，{ $writer } 只好重传全部数据。

resync--backlog =
    .why = 它缺的写入比主节点的积压缓冲区能保留的还多。
    .advice = 请调大 repl-backlog-size，让它装得下最长一次中断期间的写入，并查明链路为什么断开。

resync--ahead =
    .why = 它有故障转移之前的写入，而新主节点没有收到；这些写入会丢失。
    .advice = 现在已无法补救；min-replicas-to-write 和 WAIT 可以减少这类损失。

copy-timeout =
    .what = 主节点和从节点之间的连接断开了，因为一方超过 repl-timeout 没有响应。

copy-timeout--no-ping =
    .why = 主节点什么都没发来，连 PING 也没有：它卡住或挂起了，或者网络丢了包。
    .advice = 请向主节点发送 PING，查看它那一分钟的日志和 SLOWLOG，并让 repl-timeout 远大于 repl-ping-replica-period。

copy-timeout--full-copy =
    .why = 当时正在重传全部数据：主节点在准备或发送数据。
    .advice = 请把两边的 repl-timeout 调到比全部重传所需的时间更长，并在主节点的日志里查 client-output-buffer-limit。

copy-timeout--not-shown =
    .why = 日志里看不出是那一方卡住了，还是网络中断了。
    .advice = 请查当时有没有慢命令（SLOWLOG GET）和网络故障，并让 repl-timeout 远大于 repl-ping-replica-period。

copy-late =
    .what = { $writer } 等主节点等到 repl-timeout 用完，下一次尝试连上了。

copy-late--slow =
    .why = 所以地址是对的：要么主节点响应得太慢（比如正在准备很大的全量同步），要么那一刻代理或 Service 后面没有主节点。
    .advice = 只出现一次的话只是耽误时间；如果反复出现，请查看主节点那一分钟的日志，并调大两边的 repl-timeout。

copy-unreachable =
    .what = { $writer } 连不上主节点。

copy-unreachable--no-host =
    .why = 主节点的主机名是空的（{ $master-addr }）；通常是脚本写 replicaof 时用的变量没有值。
    .advice = 先按[repair:repair-replication]比较两边的 DBSIZE。然后改正 replicaof 以及写它的脚本或 Operator；用正确的地址发送 REPLICAOF，可以撑到下次启动。

copy-unreachable--tls =
    .why = TLS 握手失败了：{ $why }。
    .advice = 先按[repair:repair-replication]比较两边的 DBSIZE。然后设置 tls-replication yes，让从节点连接主节点的 tls-port，并使用双方都信任的证书。

copy-unreachable--tls-silent =
    .why = 连接断了，没有给出理由；TLS 连接上出现这种情况时，服务器会打印 (null)。
    .advice = 先按[repair:repair-replication]比较两边的 DBSIZE。然后确认主节点在运行、这个地址是它的 tls-port，从节点和哨兵也都设置了 tls-replication yes。

copy-unreachable--master-told =
    .why = { $stop-writer } 收到关闭的要求时，链路断开了。
    .advice = 主节点不带数据回来，会清空它的从节点，所以请按[repair:start-server]恢复它。只有哨兵或集群里过半的主节点判定主节点下线，从节点才会接管。

copy-unreachable--cluster-restarted =
    .why = 它刚刚重启，nodes.conf 里主节点的地址连不上：主节点宕机，或者也换了地址。启动后还没同步过的从节点，默认不会接管。
    .advice = 主节点没在运行的话，请按[repair:start-server]恢复它；它换了地址的话，请按[repair:meet-nodes]操作。这个从节点可能是空的：比较数据之前，不要强制它接管。

copy-unreachable--master-came-back =
    .why = 主节点离开后又回来了，日志里没有故障转移：它在超时之前就回来，或者没有哨兵和集群，都不会转移。
    .advice = 请查看主节点的日志，看它为什么失联，并确认它是带着数据回来的。计划停机之前，请看[repair:restart-server]。

copy-unreachable--long-gone =
    .why = 链路断开 { $lost-span } 之后，{ $master-addr } 上仍然没有程序在监听：主节点宕机或换了地址，日志里也没有故障转移。
    .advice = 主节点不带数据回来，会清空它的从节点，所以请按[repair:start-server]恢复它。只有哨兵或集群里过半的主节点判定主节点下线，从节点才会接管。

copy-unreachable--master-stopped =
    .why = 链路原本正常，断开之后 { $master-addr } 上就没有程序在监听了：主节点宕机，或者换了地址。
    .advice = 主节点不带数据回来，会清空它的从节点，所以请按[repair:start-server]恢复它。只有哨兵或集群里过半的主节点判定主节点下线，从节点才会接管。

copy-unreachable--loopback =
    .why = { $master-addr } 上没有程序在监听，而这个地址是从节点自己的机器或容器。
    .advice = 主节点在别处运行的话，请按[repair:repair-replication]改正地址；它没在运行的话，请按[repair:start-server]操作。有些 Kubernetes Operator 会先这样启动每个 Pod，再指定主节点，这时请查看 Operator 的日志。

copy-unreachable--public-refused =
    .why = 公网地址 { $master-addr } 不接受连接；日志里看不出这个主节点是谁指定的。
    .advice = 如果不是你选的，就是陌生人发了 REPLICAOF：请对公网关闭端口、设置密码，按[repair:keep-last-copy]停止复制，再检查机器和数据。是你的地址的话，请按[repair:repair-replication]操作。

copy-unreachable--public-silent =
    .why = 公网地址 { $master-addr } 没有响应；日志里看不出这个主节点是谁指定的。
    .advice = 如果不是你选的，就是陌生人发了 REPLICAOF：请对公网关闭端口、设置密码，按[repair:keep-last-copy]停止复制，再检查机器和数据。是你的地址的话，请按[repair:repair-replication]操作。

copy-unreachable--refused =
    .why = 连接遭到拒绝：那个地址上没有程序在监听。
    .advice = 主节点没在运行的话，请按[repair:start-server]操作。它在运行的话，请按[repair:repair-replication]检查它的地址，并确认 bind 不是只有 127.0.0.1。

copy-unreachable--stalled =
    .why = 连接被接受了，之后却没有响应：主节点卡住了，或者主节点已不在，只有代理在接受连接。
    .advice = 向那个地址发送 PING，并查看主节点的负载、swap 和 SLOWLOG。

copy-unreachable--no-route =
    .why = 那个地址没有任何响应：机器宕机、换了地址，或者有防火墙挡着。
    .advice = Pod 重启后 IP 会变，请把这个地址和主节点现在的地址对比。开放端口或改正地址之前，先比较两边的 DBSIZE：见[repair:repair-replication]。

copy-unreachable--name =
    .why = 它连发起连接都没成功（{ $why }），一般是主节点的主机名解析不了。
    .advice = 先按[repair:repair-replication]比较两边的 DBSIZE。然后在从节点的机器上测试这个名字，确认主节点的 pod 或容器在运行，从节点的 bind 也不只是 127.0.0.1。

copy-unreachable--in-progress =
    .why = 连接失败了；「{ $why }」不是真正的原因（Redis 6.0 在这里不会打印真正的原因），最常见的情况是那边没有进程在监听。
    .advice = 先按[repair:repair-replication]比较两边的 DBSIZE。然后在从节点的机器上用 redis-cli 试连主节点的地址，并确认主节点在运行、地址没有变。

copy-unreachable--system =
    .why = 连接失败，错误是 { $why }，日志没有更多信息。
    .advice = 先按[repair:repair-replication]比较两边的 DBSIZE。然后在从节点的机器上用 redis-cli 试连这个地址，确认主节点在运行，双方的 TLS 设置（tls-replication）也一致。

copy-not-ready =
    .what = { $writer } 连得上主节点的地址，但拿不到数据。

copy-not-ready--loading =
    .why = 主节点还在载入自己的数据。
    .advice = 请稍等，在主节点上用 INFO persistence 看进度；一直完不成的话，看它是不是在反复重启。

copy-not-ready--too-many-clients =
    .why = 主节点的连接数达到了 maxclients 的上限，而从节点和客户端一样需要一条连接。
    .advice = 请在主节点上用 CLIENT LIST 找出占着连接的应用。腾出连接之前，先比较两边的 DBSIZE：见[repair:repair-replication]。

copy-not-ready--itself =
    .why = 有人让它跟随 { $told-addr }，而这是它自己的地址（见那一行的 laddr）。
    .advice = 请比较这里和真正的主节点的 DBSIZE，再按[repair:repair-replication]改正地址。发这条命令的脚本或 Operator 也要改正。

copy-not-ready--sentinel-loop =
    .why = 哨兵让它跟 { $told-addr }，而那个节点自己也是没有主节点的从节点；那可能就是它自己的另一个地址。
    .advice = 请把这个地址和它自己的地址对比，给每个节点一个固定地址（replica-announce-ip）。先按[repair:keep-last-copy]让数据最全的节点当主节点，再按[repair:sentinel-failover]操作。

copy-not-ready--loopback =
    .why = 它跟随的 { $master-addr } 是一个没有主节点的从节点。在容器里，这就是它自己；有些 Kubernetes Operator 就是这样启动每个 Pod 的。
    .advice = 如果应该由 Operator 指定主节点，请查看它的日志，确认它连得上各个 Pod。否则请比较所有节点的 DBSIZE，按[repair:keep-last-copy]让有数据的节点当主节点。

copy-not-ready--no-master =
    .why = 那个节点自己也是从节点，而且没连上主节点；可能它们在互相复制，或者复制自己。
    .advice = 请在每个节点上执行 ROLE 和 DBSIZE。在集群里，请把 CLUSTER NODES 和现在的地址对比，再按[repair:meet-nodes]操作。不是集群的话，请按[repair:keep-last-copy]让有数据的节点当主节点。

copy-not-ready--password-unanswered =
    .why = 它发送了密码（masterauth），这一步失败了：{ $why }。
    .advice = 先按[repair:repair-replication]比较两边的 DBSIZE。然后在从节点的机器上用 redis-cli -a 试这个密码，核对 masterauth 和主节点的 requirepass，并查看主节点的日志。

copy-not-ready--slow =
    .why = 主节点响应得太慢；开始生成快照或执行慢命令时，它会这样卡住。
    .advice = 请在主节点上查看 INFO 里的 latest_fork_usec 和 SLOWLOG GET，以及磁盘和内存是否到了极限。

copy-not-ready--closed =
    .why = 对方接受了连接，却没有响应（{ $why }）；通常是只有一方使用 TLS，或者主节点宕机，只有代理在接受连接。
    .advice = 先按[repair:repair-replication]比较两边的 DBSIZE。然后在从节点的机器上向那个地址发送 PING，检查 tls-replication，并查看主节点的日志。

copy-not-ready--no-snapshot =
    .why = 主节点生成不了全量同步需要的快照。
    .advice = 请查看主节点同一时刻的日志：通常是内存不足无法 fork，或者写不了文件夹 dir。

copy-not-ready--forbidden =
    .why = 主节点不提供复制的命令：命令改了名，或者它是哨兵、代理或托管服务。
    .advice = 先按[repair:repair-replication]比较两边的 DBSIZE。然后检查端口和主节点的 rename-command；托管服务要用它自己的导出功能。

copy-not-ready--said =
    .why = 得到的响应不是准备好的主节点该有的。
    .advice = 请确认主机和端口是主节点的，并查看它同一时刻的日志。

copy-second-channel =
    .what = { $writer } 中止了通过第二条连接做的全量同步（dual channel，Valkey 8 起），又重新开始。

copy-second-channel--not-shown =
    .why = 第二条连接失败了或遭到拒绝。它发送的是 SYNC，所以只能执行 PSYNC 的用户不够用。
    .advice = 先按[repair:repair-replication]比较两边的 DBSIZE。然后在主节点上给从节点的用户加上 +sync，并在那里的日志中查找 output buffer limits。设置 dual-channel-replication-enabled no 可以不用第二条连接。

copy-greeting =
    .what = { $writer } 和主节点最初的握手没有成功，复制还没有开始。

copy-greeting--unsent =
    .why = 它连第一条命令都没发出去；Windows 版在连接遭到拒绝或超时的时候就这样报告，打印的理由并不可靠。
    .advice = 先按[repair:repair-replication]比较两边的 DBSIZE。然后在从节点的机器上用 redis-cli 试连这个地址，并检查主节点的 bind 和防火墙。

copy-greeting--after-ping =
    .why = 对方响应了 PING，却不响应下一条命令（AUTH 或 REPLCONF）：它卡住了，或者它是代理或别的产品，并不完全支持复制协议。
    .advice = 请用 redis-cli 向它发送 REPLCONF listening-port 6379，并查看它同一时刻的日志。

copy-greeting--unclear =
    .why = 日志看不出原因；通常是只有一方使用 TLS，或者代理接受了连接，而主节点宕机或卡住了。
    .advice = 先按[repair:repair-replication]比较两边的 DBSIZE。然后在从节点的机器上向那个地址发送 PING，检查 tls-replication，并查看主节点的日志。

copy-cut-off =
    .what = 同步还没完成，主节点和从节点之间的连接就断了。

copy-cut-off--nothing-came =
    .why = 主节点同意了全量同步，却没有发来数据：它的快照失败了或太慢，或者它在此期间断开了这个从节点。
    .advice = 请查看主节点那一分钟的日志：查找保存失败、output buffer limits 和超时。

copy-cut-off--receiver-left =
    .why = 快照发送途中，从节点或中间的设备关闭了连接。
    .advice = 请查看从节点那一刻的日志：它可能超时了（repl-timeout）、内存或磁盘不够，也可能刚重启过。

copy-cut-off--during-copy =
    .why = 连接在全量同步途中断开了。通常是期间的写入超过了从节点的 client-output-buffer-limit，主节点关闭了连接，不过这只有它的日志才能证实。
    .advice = 请在那里找 output buffer limits（调大 client-output-buffer-limit replica）、超时（调大 repl-timeout）和保存失败。

copy-cut-off--not-shown =
    .why = 是对方断开的，这份日志里看不出原因。
    .advice = 请查看对方同一时刻的日志，确认双方的 TLS 设置（tls-replication）一致，中间也没有代理。

copy-differs =
    .what = 复制过来的命令在 { $writer } 上失败了，它的数据可能和主节点不一致。

copy-differs--loading =
    .why = 它当时还在载入数据，拒绝了这次写入（LOADING）；KeyDB 的 active replica 互相同步时就会这样。
    .advice = 请比较两个节点的数据。下次请按[repair:start-server]逐个启动，等一个载入完再启动另一个。

copy-differs--script =
    .why = 从节点把主节点的 Lua 脚本又运行了一遍（Redis 5.0 之前默认如此），在这里失败了：{ $why }。
    .advice = 先按[repair:repair-replication]比较两边的 DBSIZE。然后改正脚本，或者让它调用 redis.replicate_commands()，只复制写入；然后让从节点全部重传。

copy-differs--said =
    .why = 对 { $command }，服务器的说法是：{ $why }。
    .advice = 先按[repair:repair-replication]比较两边的 DBSIZE。然后让两边的版本、模块和 rename-command 一致，再让从节点全部重传。

copy-differs--no-error =
    .why = 日志写了命令 { $command }，但没有写错误。
    .advice = 先按[repair:repair-replication]比较两边的 DBSIZE。然后让两边的版本、模块和 rename-command 一致，再让从节点全部重传。

copy-differs--not-shown =
    .why = 错误写在那一行里；如果是不认识的命令，说明两边的配置或版本不同，或者复制流乱了。
    .advice = 先按[repair:repair-replication]比较两边的 DBSIZE。然后让两边的版本、模块和 rename-command 一致，再让从节点全部重传。

copy-several =
    .what = { $writer } 同时失去了多个从节点。

copy-several--replica =
    .why = 它是以从节点的身份写下这一行的：节点被改成从节点（例如故障转移之后）或者需要复制全部数据时，会断开自己的从节点。
    .advice = 查看哨兵那一分钟的日志和本日志后面的几行：里面写着是谁改了它的角色。

copy-several--not-shown =
    .why = 这些行看不出原因；可能是从节点被指向了别的主节点，也可能是这个节点卡住了或者网络断了。
    .advice = 查看某个从节点那一分钟的日志；如果有哨兵，也看哨兵的。

copy-link =
    .what = { $writer } 的一条复制链路断了。

copy-link--after-copy =
    .why = 全量同步刚结束，连接就断了；通常是主节点在此期间已经放弃：新的写入超过了从节点的 client-output-buffer-limit，或者载入用时超过了 repl-timeout。
    .advice = 请在主节点的日志里查找 output buffer limits 或 timedout replica，并调大对应的设置；否则全量同步会反复进行。

copy-link--during-copy =
    .why = 全量同步还没完成，从节点就断开了；这份日志没有显示这边触及了任何限额，所以原因多半在从节点那边。
    .advice = 请查看从节点同一时刻的日志：看它是不是写不了文件夹、触发了 repl-timeout，或者因为内存不足而重启。

copy-link--at-once =
    .why = 从节点刚获准继续复制，连接就断了；如果反复如此，从节点就一直没有进展，直到积压缓冲区不够用为止。
    .advice = 请在两边那一秒的日志里查找 output buffer limits、协议错误或 TLS 错误。

copy-link--closed =
    .why = 前一行表明，是对方或中间的设备关闭了连接。
    .advice = 请查看对方同一时刻的日志，查找 output buffer limits、超时和重启，并检查中间的代理。

copy-link--not-shown =
    .why = 这份日志里看不出原因。通常是对方宕机，或者主节点因为 client-output-buffer-limit 或 repl-timeout 关闭了链路。
    .advice = 请查看对方同一秒的日志，调大它提到的那项设置。INFO replication 可以查看链路是否已恢复。

copy-slow =
    .what = { $writer } 复制完了主节点的数据，但载入用了 { $load-span }。

copy-slow--slow =
    .why = 用时这么长，说明数据量很大、在使用 swap，或者磁盘很慢；在此期间主节点要为这个从节点保留所有新写入，可能已经放弃了它。
    .advice = 请查看 INFO replication 里的 master_link_status；如果是 down，请在主节点上调大 client-output-buffer-limit replica 和 repl-timeout，并检查从节点的内存。

copy-flapping =
    .what = { $writer } 的复制链路反复断开。

copy-flapping--not-shown =
    .why = 这份日志里看不出原因：是对方或中间的设备断开了连接。
    .advice = 请查看对方同一时刻的日志，找 output buffer limits、超时和重启；再检查代理的空闲超时。

copy-knocking =
    .what = { $writer } 反复尝试连接 { $addr } 上的主节点。

copy-knocking--not-shown =
    .why = 这些行里没有成功的连接，也没有给出原因。
    .advice = 先按[repair:repair-replication]比较两边的 DBSIZE。然后在从节点的机器上用 redis-cli 试连那个地址，并确认它仍然是主节点的地址。

copy-dropped =
    .what = { $writer } 在几秒之内一再恢复复制，每次连接又随即断开。

copy-dropped--not-shown =
    .why = 这些行里看不出是谁断开了连接；主节点的日志里通常有记录。
    .advice = 请查看主节点那几秒的日志，找 output buffer limits 或超时。

role-promoted =
    .what = { $writer } 成了主节点。

role-promoted--sentinel =
    .why = 哨兵选它接管了旧主节点。
    .advice = 原因在哨兵的日志里；客户端要向哨兵询问新地址。

role-promoted--client =
    .why = 有客户端发送了 REPLICAOF NO ONE：可能是人、Operator，或者没有报名字的哨兵。从 Redis 2.8 的后期版本起，这一行里有它的地址。
    .advice = 请确认旧主节点不再接受写入；如果不是你或你的工具发的，请关闭端口并设置密码。

role-demoted =
    .what = { $writer } 成了 { $addr } 的从节点：它改用那个节点的数据，并拒绝写入（READONLY）。

role-demoted--sentinel =
    .why = 这是哨兵要求的，因为哨兵认的是另一个主节点。
    .advice = 请让客户端向哨兵询问主节点的地址；更换的原因在哨兵的日志里。

role-demoted--client =
    .why = 有客户端发了 REPLICAOF，它的地址在这一行里。
    .advice = 如果不是你或你的工具做的，说明陌生人连得上这个端口：请关闭端口、设置密码，再按[repair:keep-last-copy]停止复制。

role-demoted--nameless =
    .why = 有客户端发了 REPLICAOF（SLAVEOF）；除非配置文件里也写了，否则只到下次启动为止有效。这一行没有写是哪个客户端。
    .advice = 如果这是你想要的，请留意 INFO replication 里的 master_link_status。不是你或你的工具做的话，请关闭端口、设置密码，再按[repair:keep-last-copy]停止复制。
