### Messages for tutorial/logs/rules/quiet.toml.

quiet-moving =
    .what = { $writer } 正在整槽迁移，日志在任务完成之前就结束了。

quiet-moving--under-way =
    .why = 能解释的行里没有故障。源节点先发快照，再发之后的写入，交接之前一直由它提供服务。
    .advice = 请在两个主节点上查看 CLUSTER GETSLOTMIGRATIONS（Valkey 9）或 CLUSTER MIGRATION STATUS ALL（Redis 8.4 起）。

quiet-copying =
    .what = { $writer } 正在重传主节点的全部数据；日志到这里还没有完成。

quiet-copying--first =
    .why = no cached master 不是错误，只是它没有可以接着同步的旧数据：第一次启动时如此，Redis 4.0 之前每次重启或故障转移后也如此。数据多的话，同步需要几分钟。
    .advice = 请查看 INFO replication。如果同步从头再来，请看主节点的日志；如果从节点直接消失了，请查看是不是因存活探针或内存不足而被杀掉。

quiet-copying--under-way =
    .why = 能解释的行里没有故障；数据多的话，接收、清空和载入要几分钟，这期间从节点可能不响应。
    .advice = 请用 INFO replication 观察；如果它从头再来，请看主节点的日志；如果从节点直接消失，请查存活探针和内存不足。

quiet-loading =
    .what = { $writer } 正在载入数据；日志到这里还没有完成。

quiet-loading--under-way =
    .why = 能解释的行里没有故障；完成之前，客户端会收到 LOADING 错误。
    .advice = 请用 INFO persistence 观察；如果它从头再来，请查存活探针和内存不足。

quiet-sending =
    .what = { $writer } 开始向一个从节点发送全部数据，日志到此为止还没有传完。

quiet-sending--under-way =
    .why = 能解释的行里没有故障；主节点先生成快照，再把它发出去。
    .advice = 在 INFO replication 里观察从节点的状态；如果一直是 wait_bgsave 或者反复重来，请看从节点的日志。

quiet-synced =
    .what = { $writer } 上的复制正常，能解释的行里没有故障。

quiet-synced--done =
    .why = 从节点已经追上了主节点。
    .advice = 不用处理；如果确实出过问题，请加上其他节点当时的日志。

quiet-connecting =
    .what = { $writer } 正在连接主节点 { $master-addr }，日志在收到数据之前就结束了。

quiet-connecting--under-way =
    .why = 能解释的行里没有故障。主节点是否接受它，要看接下来的日志。
    .advice = 请确认这是正确的主节点，而且 INFO replication 显示 master_link_status:up。从节点会拒绝写入（READONLY）。

quiet-early =
    .what = 脚本没连上 { $addr }，随后有服务器启动了。

quiet-early--first =
    .why = 启动脚本会去询问可能还没起来的节点；对一组里的第一个节点来说，这是正常的。
    .advice = 如果当时已有别的节点在运行，请检查那个地址，并确认现在没有出现两个主节点。

quiet-cluster =
    .what = { $writer } 看到的集群是正常的，能解释的行里没有故障。

quiet-cluster--done =
    .why = 它需要的每个槽都有主节点，而且都没有被判定下线。
    .advice = 如果客户端仍然出错，请确认它们使用集群模式，并且能访问 CLUSTER NODES 里的地址。

quiet-forming =
    .what = { $writer } 正在认识集群里的其他节点，日志在集群开始工作之前就结束了。

quiet-forming--under-way =
    .why = 能解释的行里没有故障。各节点通过总线端口互相认识，而且每个槽都有主节点之后，集群才开始工作。
    .advice = 如果 CLUSTER INFO 一直是 fail，请开放总线端口（端口 + 10000）；在 Docker 或 NAT 后面，请设置 cluster-announce-ip 和对应的端口。

quiet-started =
    .what = { $writer } 已启动，可以接受连接。

quiet-started--new-node =
    .why = 它没有找到 nodes.conf，所以是一个新的集群节点，还没有槽，也不认识别的节点。
    .advice = 如果它本来就是新节点，请用 redis-cli --cluster create 或 add-node 加入集群。如果它以前是集群成员，说明它的目录没有保留下来：请按[repair:rejoin-node]操作，并给它配持久卷。

quiet-started--one-address =
    .why = 它没能监听 { $error-where }（{ $error-why }），改用其余的地址继续运行。
    .advice = 除非客户端需要那个地址，否则不用处理。不想看到这一行，可以把它从 bind 里去掉。

quiet-started--pid-file =
    .why = 它写不了 PID 文件，但这不影响运行。
    .advice = 在容器里可以不管。在 systemd 下，请为节点的用户创建 pidfile 所在的文件夹，因为 unit 可能在等这个文件。

quiet-started--advice =
    .why = 那些警告是关于 Linux 设置的建议，没有妨碍它运行。如果应用出错，原因不在这些行里。
    .advice = 请在宿主机上执行警告里的命令，不要在容器里执行。如果客户端连不上，请检查它用的主机名（容器之间不能用 localhost）、bind、protected-mode 和密码。

quiet-started--files =
    .why = 系统允许它打开的文件太少，所以它调低了 maxclients。
    .advice = 需要更多客户端的话，请把上限调到 maxclients 加 32：systemd 用 LimitNOFILE，Docker 用 --ulimit nofile，或者 ulimit -n。

quiet-started--no-config =
    .why = 能解释的行里没有故障。它启动时没有指定配置文件，所以不管 redis.conf 写了什么，用的都是默认设置。
    .advice = 有配置文件的话，请写在启动命令里。如果应用出错，请查看它自己的日志，并检查它用的主机名（容器之间不能用 localhost）。

quiet-started--done =
    .why = 能解释的行里没有故障。如果应用出错，原因不在这些行里。
    .advice = 请查看应用自己的日志。如果它连不上，请检查它用的主机名（容器之间不能用 localhost）、bind、protected-mode 和密码。

quiet-loaded =
    .what = { $writer } 已经载入了数据，日志在它接受连接之前就结束了。

quiet-loaded--done =
    .why = 认识的行里没有故障；keys loaded 只统计快照，不包括之后重放的命令。
    .advice = 如果缺少键，请查看 DBSIZE，并确认 dir 就是上次运行时写入的那个卷。

quiet-files =
    .what = { $writer } 可以运行，但能接受的客户端比 maxclients 设的少。

quiet-files--limit =
    .why = 每个客户端要占一个文件描述符，而系统不让服务器调高上限。
    .advice = 需要更多客户端的话，请把上限调到 maxclients 加 32：systemd 用 LimitNOFILE，Docker 用 --ulimit nofile，或者 ulimit -n。

quiet-set =
    .what = { $writer } 收到了一项针对主节点 { $name } 的设置；这不是故障，也不是故障转移。

quiet-set--client =
    .why = 有客户端发送了 SENTINEL SET；Kubernetes 的 operator 每次检查都会重发，即使没有任何变化。
    .advice = 如果这些值正是你想要的，就不用处理。

quiet-watching =
    .what = { $writer } 在监控主节点 { $name }（{ $ip }:{ $port }），能解释的行里没有故障。

quiet-watching--done =
    .why = 它没有发现节点下线。
    .advice = 请用 SENTINEL CKQUORUM { $name } 和 SENTINEL REPLICAS { $name } 确认故障转移能够进行。

quiet-watching--alone =
    .why = 它没有发现节点下线，但这些行里也没有发现从节点或其他哨兵的记录（只在第一次发现时记录）。
    .advice = 请执行 SENTINEL REPLICAS { $name } 和 SENTINEL CKQUORUM { $name }。如果都是空的，请检查主节点的地址和 auth-pass，并确认各哨兵的 ID 不同。

quiet-saved =
    .what = 数据已保存到磁盘，能解释的行里没有故障。

quiet-saved--foreground =
    .why = 这次是服务器自己保存的，不是后台保存；客户端发 SAVE 或 FLUSHALL 时会这样。
    .advice = 键不见了的话，请在 INFO commandstats 里找 flushall，并确保陌生人连不上端口。

quiet-saved--often =
    .why = 写入很多时，save 设置让它频繁地写出全部数据，最快每分钟一次。每次都要 fork，数据多的节点可能因此卡住，还要占用额外的内存。
    .advice = 如果客户端感到停顿，请查看 INFO 里的 latest_fork_usec，并降低保存频率，或者只在从节点上保存。

quiet-saved--done =
    .why = 服务器会按 save 设置写快照，给从节点同步或收到命令时也会写。
    .advice = 不用处理；如果服务器在这些行之后消失了，说明它没来得及记录就被强行结束了，请在 dmesg 里查找内存不足的记录。

quiet-saving =
    .what = { $writer } 在运行，开始保存快照；能解释的行里没有故障。

quiet-saving--due =
    .why = 按 save 设置，{ $s } 秒内有 { $n } 次修改就要保存。
    .advice = 无需处理。如果应用出错，请查看它自己的日志，并检查它连接本节点用的主机名。

quiet-rewritten =
    .what = { $writer } 重写 AOF 文件，让它变短；能解释的行里没有故障。

quiet-rewritten--routine =
    .why = 文件增长到 auto-aof-rewrite-percentage 时、全量同步之后，或者有人要求时，它就会重写。
    .advice = 无需处理。如果客户端在这些时候感到停顿，请查看 INFO 里的 latest_fork_usec 和磁盘负载。

quiet-starting =
    .what = { $writer } 正在启动，日志在它开始接受连接之前就结束了。

quiet-starting--background =
    .why = 它读完了配置，没有出错。如果后面没有日志，通常是它转到了后台（daemonize yes），这会让容器立即退出。
    .advice = 在容器里，请设置 daemonize no 和 logfile ""；在别处，请试试 redis-cli ping，并查看 logfile 指定的文件。

quiet-starting--warnings =
    .why = 那些警告是关于 Linux 设置的建议，不会阻止启动。下一步是载入数据，如果出错，会写在这些行之后。
    .advice = 如果它没有运行起来，请加上之后的日志。想消除警告，请在宿主机上执行警告里的命令，不要在容器里执行。

quiet-starting--under-way =
    .why = 能解释的行里没有故障。下一步是载入数据，如果出错，会写在这些行之后。
    .advice = 请加上之后的日志。如果没有，进程也不在了，请查看是不是因内存不足或存活探针而被杀掉。

quiet-advice =
    .what = { $writer } 对 Linux 的设置提出了警告；这些行里没有故障。

quiet-advice--overcommit =
    .why = 这条警告不妨碍运行；但没有 vm.overcommit_memory=1，内存紧张时保存和复制可能失败。
    .advice = 请在宿主机上执行 sysctl vm.overcommit_memory=1，并写进 /etc/sysctl.conf。镜像和容器自己改不了它。

quiet-advice--huge-pages =
    .why = 这条警告不妨碍运行；但透明大页会让它在保存时变慢，占用更多内存。
    .advice = 请在宿主机上（不是容器里）把 madvise 或 never 写入 /sys/kernel/mm/transparent_hugepage/enabled。

quiet-advice--backlog =
    .why = 内核允许排队的连接比 tcp-backlog 要求的少。只有大量客户端同时连接时才有影响。
    .advice = 可以不管，也可以调大 net.core.somaxconn。容器有自己的这项设置（Docker 用 --sysctl，Kubernetes 用 securityContext）。
