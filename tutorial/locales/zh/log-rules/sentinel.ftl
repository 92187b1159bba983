### Messages for tutorial/logs/rules/sentinel.toml.

watch-itself =
    .what = { $writer } 让主节点 { $name } 当它自己的从节点，于是没有主节点了。

watch-itself--stale =
    .why = 它的从节点列表里也有主节点的地址，通常来自改过或复制来的 sentinel.conf 里残留的 known-replica（known-slave）行。
    .advice = 请按[repair:sentinel-failover]让哨兵删掉这个主节点后重新监控，并手动设置角色。

watch-no-replica =
    .what = 哨兵想更换主节点 { $name }，但找不到能接管的从节点。

watch-no-replica--replica-down =
    .why = 从节点 { $replica-who } 没有响应这个哨兵。
    .advice = 请确认它在运行，哨兵用自己的密码能连上这个地址；在 NAT 或容器里，请设置 replica-announce-ip。

watch-no-replica--never-synced =
    .why = 主节点拒绝了一个从节点（{ $error-why }），没有同步的从节点不会入选。
    .advice = 请按[repair:repair-replication]改正从节点的密码，它会先确认主节点上有数据。

watch-no-replica--forgotten =
    .why = SENTINEL RESET 让它忘掉了从节点，日志里也没有再发现从节点。它只能从正常的主节点那里得知从节点。
    .advice = 主节点还能运行的话，请按[repair:start-server]操作；否则按[repair:sentinel-failover]指定新的主节点。

watch-no-replica--never-seen =
    .why = 哨兵启动前后主节点就已经连不上，日志里也没有发现从节点的记录。哨兵只能从正常的主节点那里得知从节点。
    .advice = 请确认 { $told-ip }:{ $told-port } 仍是主节点的地址（Pod 会换地址），auth-pass 也正确；地址不对的话，请按[repair:sentinel-failover]操作。

watch-no-replica--not-shown =
    .why = 日志里没有说缺什么。通常是从节点从未同步成功（没设 masterauth）、按主节点报告的地址连不上、在主节点停止后重启过，或者 replica-priority 是 0。
    .advice = 请查看 SENTINEL REPLICAS { $name } 里的 flags、master-link-status 和 slave-priority。主节点还能运行的话，请按[repair:start-server]操作；否则按[repair:sentinel-failover]指定新的主节点。

watch-not-promoted =
    .what = 哨兵选了一个从节点来接管 { $name }，但它没有按时成为主节点。

watch-not-promoted--converted-back =
    .why = 这期间有哨兵让 { $picked-who } 当从节点，提升就白做了。
    .advice = 请确认哨兵之间连得上（SENTINEL CKQUORUM { $name }）、版本够新，再按[repair:sentinel-failover]操作。

watch-not-promoted--not-shown =
    .why = 从节点一直没有报告新角色；日志里看不出原因，一般是它拒绝了哨兵的命令。
    .advice = 请确认从节点上的 rename-command 和 ACL 没有挡住哨兵切换角色用的命令，而且这个地址只通向它一个节点。

watch-not-elected =
    .what = { $writer } 想更换主节点 { $name }，但没有当选；自己尝试过之后，它要等一阵才会再试。

watch-not-elected--outvoted =
    .why = 第 { $own-epoch } 轮里，其他哨兵投给了 { $first-who }。只有一个哨兵能主持，所以单是这一行不算故障。
    .advice = 请查看那个哨兵的日志，里面写着故障转移是否成功，以及失败的原因。

watch-not-elected--split =
    .why = 第 { $own-epoch } 轮选举里，哨兵们投给了不同的候选者。
    .advice = 两倍 failover-timeout 之后它们会再试；一直不成功的话，请用 SENTINEL CKQUORUM { $name } 看联系得上的哨兵够不够。

watch-not-elected--ghosts =
    .why = 响应了的哨兵都投给了它，它却没有当选。多半是票数不够：过半是按它认识过的全部哨兵算的，早已不在的也算；它认识多少个，日志里看不出来。
    .advice = 请用 SENTINEL SENTINELS { $name } 列出它们，把该运行的哨兵启动起来。要马上选出主节点、再清掉其余的哨兵，请按[repair:sentinel-failover]操作。

watch-not-elected--hasty =
    .why = 它在票到达前的一刻放弃了；一次选举最多持续十秒，如果 failover-timeout 更短，就以它为准。
    .advice = 检查 failover-timeout，它的单位是毫秒（默认 180000）。

watch-not-elected--alone =
    .why = 日志里没有其他哨兵的票；不管 quorum 是多少，当选都需要已知哨兵过半同意。
    .advice = 请在不同的机器上运行至少三个哨兵，并用 SENTINEL CKQUORUM { $name } 确认它们互相连得上（端口、bind、protected-mode、密码）。

watch-not-elected--not-shown =
    .why = 当选既要达到 quorum，又要已知哨兵过半同意，早已不在的也算在内；这些行里看不到投票的情况。
    .advice = 请执行 SENTINEL CKQUORUM { $name }，启动缺少的哨兵，并确认 failover-timeout（毫秒）够完成一次选举。有哨兵不会再回来的话，请按[repair:sentinel-failover]操作。

watch-new-down =
    .what = 哨兵已把 { $name } 的主节点切换为 { $ip }:{ $port }，但 { $writer } 也收不到新主节点的响应，日志里未见再次切换。

watch-new-down--peers-down =
    .why = { $peer-ip }:{ $peer-port } 上的哨兵也没有响应，而再做一次故障转移需要超过半数的已知哨兵同意。
    .advice = 请运行 SENTINEL CKQUORUM { $name }，启动未运行的哨兵。有哨兵不会再回来的话，请按[repair:sentinel-failover]操作。

watch-new-down--waiting =
    .why = 这个哨兵已经投过票或尝试过，{ $delay-when } 之前不会再发起故障转移。
    .advice = 请查看得票的那个哨兵的日志，并用 SENTINEL REPLICAS { $name } 确认有连得上的从节点。

watch-new-down--not-shown =
    .why = 日志里看不出是它宕机，还是这个哨兵在这个地址上连不到它。
    .advice = 请在哨兵的机器上带着密码试 redis-cli -h { $ip } -p { $port } ping，并执行 SENTINEL CKQUORUM { $name }。

watch-not-followed =
    .what = 哨兵提升了一个从节点，但其他从节点没有全部按时跟上它。

watch-not-followed--not-shown =
    .why = 有从节点一直没报告已连上新主节点。通常是它宕机、没设 masterauth，或者全量同步需要更久。
    .advice = 新主节点不会变。请查看其他从节点的日志；链路一直不通的，请按[repair:repair-replication]操作。

watch-again =
    .what = 十分钟之内，哨兵不止一次更换了主节点 { $name }；最新的是 { $to }:{ $at }。

watch-again--silent =
    .why = 有主节点没有在 down-after-milliseconds 之内响应；日志里看不出它是宕机、卡住了，还是网络断了。
    .advice = 不是你停的话，请查停顿（SLOWLOG GET、全部重传、探针引起的重启），并把 down-after-milliseconds 调到比停顿更长。

watch-again--not-shown =
    .why = 这些行里没有主节点下线：或是别的哨兵发现的，或是有人给它发了 SENTINEL FAILOVER。
    .advice = 请加上 +config-update-from 提到的那个哨兵的日志。

watch-switched =
    .what = 哨兵更换了主节点 { $name }：从 { $ip }:{ $port } 换成了 { $to }:{ $at }。

watch-switched--asked =
    .why = 有人用 SENTINEL FAILOVER 要求切换。
    .advice = 如果是计划内的，不用处理；否则请查找发命令的脚本，比如 pod 停止前运行的钩子。

watch-switched--busy =
    .why = 旧主节点没有在 down-after-milliseconds 之内响应，而当时 { $busy-writer } 正被磁盘或脚本拖住。
    .advice = 请消除卡顿的原因（看 SLOWLOG GET 和 LATENCY DOCTOR），或者把 down-after-milliseconds 调到比最长的停顿更长。

watch-switched--stopped =
    .why = { $stop-writer } 先收到了停止的要求，随后旧主节点不再响应哨兵。
    .advice = 请按[repair:start-server]操作，哨兵会让它当从节点；客户端要向哨兵询问新地址。

watch-switched--silent =
    .why = 旧主节点没有在 down-after-milliseconds 之内响应；日志里看不出它是宕机、卡住了，还是网络断了。
    .advice = 请查看它当时的日志和 SLOWLOG，如果只是卡顿，就调大 down-after-milliseconds；客户端要向哨兵询问新地址。

watch-switched--newcomer =
    .why = 消息来自 { $told-ip }:{ $told-port } 上的哨兵，而本哨兵刚发现它。它可能刚重启过，也可能属于另一套使用相同主节点名称的部署。
    .advice = 请立即确认新的主节点是你自己的，因为从节点会复制它的数据；并给每套部署使用不同的主节点名字和密码。

watch-switched--not-shown =
    .why = 这些行里看不出原因；执行故障转移的那个哨兵有记录。
    .advice = 请加上其他哨兵的日志；客户端要向哨兵询问新地址。

watch-finished =
    .what = 哨兵已经用 { $new-who } 替换了主节点 { $name }，故障转移完成了。

watch-finished--asked =
    .why = 有人用 SENTINEL FAILOVER 要求切换，比如 Pod 停止前运行的钩子。
    .advice = 如果是计划内的，不用处理；客户端要向哨兵询问新地址。

watch-finished--down =
    .why = 旧主节点没有在 down-after-milliseconds 之内响应；日志里看不出它是宕机、忙不过来，还是网络断了。
    .advice = 请查看它那一分钟的日志。客户端要向哨兵询问新地址；如果一直出错，说明它们还在用旧地址。

watch-finished--not-shown =
    .why = 这些行里看不出是旧主节点下线了，还是有人发了 SENTINEL FAILOVER。
    .advice = 请在更早的行里查找 +sdown 和 +odown；客户端要向哨兵询问新地址。

watch-promoted =
    .what = 一个哨兵正在执行故障转移：它已把 { $ip }:{ $port } 提升为主节点；日志到这里还没有通知客户端。

watch-promoted--asked =
    .why = 有人用 SENTINEL FAILOVER 要求切换，比如 Pod 停止前运行的钩子。
    .advice = 如果是计划内的，不用处理；客户端要向哨兵询问新地址。

watch-promoted--down =
    .why = 旧主节点没有在 down-after-milliseconds 之内响应；日志里看不出它是宕机、忙不过来，还是网络断了。
    .advice = 请查看它那一分钟的日志。客户端要向哨兵询问新地址；如果一直出错，说明它们还在用旧地址。

watch-promoted--not-shown =
    .why = 要么是哨兵们判定旧主节点已下线，要么是有人发了 SENTINEL FAILOVER；更早的日志里看得出是哪一种。
    .advice = 请在之后的日志里找 +switch-master，在之前的日志里找 +sdown 和 +odown。

watch-obeyed =
    .what = 哨兵选了 { $who } 来接管主节点，{ $new-writer } 已经担任了这个角色。

watch-obeyed--asked =
    .why = 有人用 SENTINEL FAILOVER 要求切换，比如 Pod 停止前运行的钩子。
    .advice = 如果是计划内的，不用处理；客户端要向哨兵询问新地址。

watch-obeyed--down =
    .why = 旧主节点没有在 down-after-milliseconds 之内响应；日志里看不出它是宕机、忙不过来，还是网络断了。
    .advice = 请查看它那一分钟的日志。客户端要向哨兵询问新地址；如果一直出错，说明它们还在用旧地址。

watch-obeyed--not-shown =
    .why = 这些行里看不出是旧主节点下线了，还是有人发了 SENTINEL FAILOVER。
    .advice = 请让客户端向哨兵询问新地址并重新连接：旧主节点会变成从节点，拒绝写入（READONLY）。

watch-picked =
    .what = { $writer } 正在主持故障转移，已选中 { $who }；日志在这个从节点成为主节点之前就结束了。

watch-picked--asked =
    .why = 有人用 SENTINEL FAILOVER 要求了这次转移，Pod 停止前的钩子就会这样做。
    .advice = 请看接下来几秒有没有 +switch-master；没有的话，请确认从节点上的 rename-command 和 ACL 没有挡住哨兵切换角色用的命令。

watch-picked--down =
    .why = 哨兵认为主节点已下线。提升从节点通常只要一秒左右；如果从节点拒绝哨兵的命令，就会卡住。
    .advice = 请看接下来几秒有没有 +switch-master；没有的话，请确认从节点上的 rename-command 和 ACL 没有挡住哨兵切换角色用的命令。

tilt =
    .what = { $writer } 进入了 TILT 模式：连续 30 秒运行正常之前，它不会发起故障转移。

tilt--names =
    .why = 它卡住了两秒以上，当时正解析不了 { $host-name }；哨兵等 DNS 的时候什么也做不了。
    .advice = 请给节点总能很快解析的地址（固定 IP，或者每个 pod 一个 service），或者让失败的 DNS 查询尽快返回。

tilt--not-shown =
    .why = 它的定时器有两秒以上没有运行，或者时钟跳了；日志里看不出是哪一种。
    .advice = 请检查 CPU 限额、虚拟机暂停、磁盘太慢、使用主机名时 DNS 太慢，以及时钟跳变。

watch-stuck =
    .what = { $writer } 得不到主节点 { $name }（{ $ip }:{ $port }）的正常响应，日志里也没有故障转移。

watch-stuck--names =
    .why = 它解析不了 { $host-name }，同意主节点下线的哨兵也不到 quorum。
    .advice = 请给节点宕机后也不会失效的地址（固定 IP，或者每个 pod 一个 service），并使用最新的补丁版本。

watch-stuck--peers-down =
    .why = 故障转移需要达到 quorum 的哨兵同意，而 { $peer-ip }:{ $peer-port } 的哨兵也没有响应。
    .advice = 请在不同的机器上运行至少三个哨兵，并用 SENTINEL CKQUORUM { $name } 确认它们互相连得上（端口、bind、protected-mode、密码）。

watch-stuck--loopback =
    .why = 它启动后没有发现任何从节点，而且是在 { $ip } 上找主节点，那是它自己所在的机器或容器。
    .advice = 请按[repair:sentinel-failover]把主节点的真实地址告诉它，有密码的话再设置 auth-pass；Kubernetes 的 Operator 会先用这样的地址，稍后再换掉。

watch-stuck--never-seen =
    .why = 它启动以来没有发现任何从节点或其他哨兵；这些都要通过主节点才能得知，所以它可能从没连上过主节点。
    .advice = 请在哨兵的机器上试 redis-cli -h { $ip } -p { $port } ping；检查主节点的地址、bind 和 protected-mode，以及哨兵连接它的密码。

watch-stuck--no-quorum =
    .why = 日志里没有 +odown，说明同意的哨兵不到 quorum。如果主节点确实已经宕机，通常是哨兵之间无法通信，或者在运行的哨兵太少。
    .advice = 请执行 SENTINEL CKQUORUM { $name }，并检查哨兵的 bind、protected-mode 和密码。如果主节点在运行，请检查这个哨兵的 auth-pass 和到主节点的网络。

watch-begun =
    .what = 哨兵们判定主节点 { $name } 已下线；日志到这里还没有更换。

watch-begun--since-start =
    .why = 哨兵刚刚启动，日志里也没有发现从节点的记录，所以它可能从未连上这个主节点：地址也许是旧的，或者缺少密码。
    .advice = 请确认主节点还在这个地址（Pod 会换地址），auth-pass 也正确，并查看 SENTINEL REPLICAS { $name }。

watch-begun--no-replica =
    .why = 这些行里唯一的从节点 { $replica-who } 也不响应这个哨兵，所以可能没有可以提升的从节点。
    .advice = 请确认从节点在运行，并且能从这个地址连上；在 NAT 后面或容器里，请设置 replica-announce-ip。

watch-begun--restarted =
    .why = 它刚刚重启过，随后没有在 down-after-milliseconds 之内响应；它可能在反复重启。
    .advice = 请查看它自己的日志，弄清为什么重启，并在所有哨兵后面的行里查找 +switch-master 或 -failover-abort。

watch-begun--led =
    .why = 它没有在 down-after-milliseconds 之内响应，{ $leader-writer } 已经赢得投票，负责这次故障转移。
    .advice = 请在这个哨兵后面的行里查找 +switch-master 或 -failover-abort；SENTINEL REPLICAS { $name } 能看出有没有从节点可以接管。

watch-begun--waiting =
    .why = 这个哨兵已经投过票或尝试过，{ $delay-when } 之前不会再发起故障转移。
    .advice = 请查看得票的那个哨兵的日志，里面写着故障转移的经过。

watch-begun--not-shown =
    .why = 主节点没有在 down-after-milliseconds 之内响应；日志里看不出原因。
    .advice = 请加上所有哨兵之后的日志，并执行 SENTINEL CKQUORUM { $name }。

watch-racing =
    .what = 主节点 { $name } 不在了，{ $writer } 已经开始故障转移；日志在从节点接管之前就结束了。

watch-racing--asked =
    .why = 有人发了 SENTINEL FAILOVER（比如 Pod 停止前运行的钩子），而主节点没等切换完成就退出了。
    .advice = 请在后面的行里查找 +switch-master；在它出现之前，要让主节点和这个哨兵继续运行（terminationGracePeriodSeconds）。

watch-racing--gone =
    .why = 它的从节点都连不上它了。如果负责切换的哨兵也宕机（比如和主节点在同一个 Pod 里），其他哨兵要等两倍的 failover-timeout 才会再试。
    .advice = 请在所有哨兵后面的行里查找 +switch-master 或 -failover-abort，并执行 SENTINEL CKQUORUM { $name }。

watch-forgot =
    .what = 一个节点刚刚停止，{ $writer } 就收到命令，忘掉了 { $name } 的从节点；日志里它没有再找到从节点。

watch-forgot--reset =
    .why = 有客户端发了 SENTINEL RESET，启动脚本常这样做。哨兵只能从正常的主节点那里得知从节点，所以主节点不在时，它就没有可以提升的从节点。
    .advice = 请查看 SENTINEL REPLICAS { $name }；如果是空的，主节点也不在了，请按[repair:sentinel-failover]操作。

watch-blip =
    .what = 主节点 { $name } 有一阵没有响应 { $writer }，还没更换就恢复了。

watch-blip--restarted =
    .why = 它重启了，故障转移完成之前就回来了。
    .advice = 请确认它重启后数据还在：主节点是空的，从节点也会跟着变空。

watch-blip--not-shown =
    .why = 它超过 down-after-milliseconds 没有响应；日志里看不出是卡住了还是网络断了。
    .advice = 请查看它当时的日志和 SLOWLOG；这种停顿是常态的话，请调大 down-after-milliseconds。

peers =
    .what = { $writer } 在反复改写另一个哨兵的记录。

peers--same-id =
    .why = 同一个 ID 不断从不同的地址发来：或是复制 sentinel.conf 让两个哨兵有了相同的 myid，或是一个哨兵有几个地址。
    .advice = 请对比各文件里的 sentinel myid：哨兵启动时没有这一行，就会取一个新 ID。再用 sentinel announce-ip 给每个哨兵固定一个地址。

peers-twice =
    .what = { $writer } 在反复改写另一个哨兵的记录。

peers-twice--addresses =
    .why = 同一个哨兵出现在几个地址上（比如 127.0.0.1 和网卡地址），或者几个哨兵共用一个地址（在 NAT 后面）。
    .advice = 请用 bind 或 sentinel announce-ip 给每个哨兵固定一个自己的地址，监控主节点时也不要用 127.0.0.1。

watch-others =
    .what = { $writer } 得不到 { $ip }:{ $port } 的正常响应。

watch-others--never-reached =
    .why = 那个哨兵刚刚才通过主节点被发现，随后就没有响应，所以它多半在运行，只是连不上。少了它，故障转移可能凑不够过半。
    .advice = 请在防火墙上开放它的端口，并检查它的 bind、protected-mode 和密码；在 NAT 或容器里，请设置 sentinel announce-ip。

watch-others--replica-never-reached =
    .why = 主节点刚刚才报告过这个从节点，所以它多半在运行，只是用这个地址或哨兵的密码连不上。它无法接管主节点。
    .advice = 在 NAT、Docker 或服务网格里，请设置 replica-announce-ip 和 replica-announce-port；再检查它的 bind，并确认它的密码和主节点相同。

watch-others--sentinel =
    .why = 那个哨兵宕机、在这个地址上连不到，或者拒绝连接；计算过半时它仍然算在内。
    .advice = 请检查它的端口、bind、protected-mode、密码和 announce-ip；它不再回来的话，请用[repair:sentinel-failover]的最后几步让其他哨兵清掉它。

watch-others--replica =
    .why = 那个从节点宕机、在这个地址上连不到，或者拒绝哨兵，所以它不能接管。
    .advice = 请确认它在运行，密码和主节点相同；在 NAT 或容器里，请设置 replica-announce-ip。

watch-others-back =
    .what = { $ip }:{ $port } 上的节点有一阵没有响应 { $writer }，现在已经恢复。

watch-others-back--sentinel =
    .why = 那是另一个哨兵，所以不会因此故障转移；但它沉默期间，也帮不上凑足 quorum。
    .advice = 请查看它那一分钟的日志里有没有重启和 +tilt，并检查它所在机器的负载。

watch-others-back--not-shown =
    .why = 它不是主节点，所以不会引发故障转移；日志看不出它是重启了、太忙，还是网络断了。
    .advice = 如果反复出现，请看它自己那一分钟的日志，并检查 down-after-milliseconds 是否太短。

watch-waiting =
    .what = { $writer } 暂时不会发起故障转移。

watch-waiting--earlier =
    .why = 自己尝试过或投过票之后，它要等两倍的 failover-timeout；这些行里看不出那一次的结果。
    .advice = 请在所有哨兵更早的日志里找 -failover-abort，把那些行也加上。

repointing =
    .what = { $writer } 一再告诉从节点 { $who } 该跟哪个主节点。

repointing--differs =
    .why = 从节点报告的主节点和哨兵记的地址不一样：可能一边是主机名一边是 IP、中间有 NAT，或者有程序又改了回去。
    .advice = 请对比从节点 INFO 里的 master_host 和 SENTINEL MASTER，各处使用同一个地址；主机名需要 Redis 6.2 和 resolve-hostnames。

corrected =
    .what = { $writer } 让 { $who } 成为从节点。

corrected--own-view =
    .why = 那个节点自称主节点，而哨兵认的是另一个。旧主节点回来时就会这样。
    .advice = 它在此期间接受的写入会丢失。手动改的角色会被哨兵撤销；要更换主节点，请按[repair:sentinel-failover]操作。

rebooted =
    .what = { $writer } 发现 { $who } 重启过。

rebooted--master =
    .why = 外部的某个程序重启了这个主节点，快得来不及开始故障转移；哨兵只报告重启，从不引起重启。
    .advice = 请确认它的数据还在，因为从节点连空的主节点也会照搬；它自己的日志会说明它是怎么结束的。

rebooted--old-file =
    .why = 外部的某个程序在重启它，它回来时配置文件里写的是另一个主节点，于是哨兵加以纠正；哨兵从不重启节点。
    .advice = 请查找改写它的配置文件并重启它的定时任务或配置管理工具（cron、Puppet、Ansible）。

rebooted--outside =
    .why = 外部的某个程序重启了它；哨兵只报告重启，从不引起重启。
    .advice = 请查看它自己的日志，并问问运行它的程序：journalctl 或 kubectl describe pod。

redirected =
    .what = { $writer } 当作主节点监控的服务器自称从节点。

redirected--follows =
    .why = 这个早期版本的哨兵会转去监控它的主节点；这一行反复出现的话，说明它们在互相复制。
    .advice = 请按[repair:sentinel-failover]选出有数据的节点并设置角色，然后去掉它配置里的 slaveof，并升级版本。

names =
    .what = { $writer } 解析不了主机名 { $name }。

names--dns =
    .why = 可能 DNS 里此刻没有这个名字（容器或 pod 停止后就会这样），也可能没有启用主机名。
    .advice = 请设置 sentinel resolve-hostnames yes（Redis 6.2 起），并使用节点宕机后也不会失效的名字或 IP 地址。

names-unnamed =
    .what = { $writer } 解析不了一个主机名。

names-unnamed--dns =
    .why = 可能 DNS 里此刻没有这个名字（容器或 pod 停止后就会这样），也可能没有启用主机名。
    .advice = 请设置 sentinel resolve-hostnames yes（Redis 6.2 起），并使用节点宕机后也不会失效的名字或 IP 地址。

config =
    .what = { $writer } 写不了自己的配置文件，重启后，它记下的变化就没有了。

config--mounted =
    .why = 它靠改名来替换文件；如果挂载进容器的只是这一个文件，改名就会失败。
    .advice = 请挂载文件夹，不要只挂载文件。

config--system =
    .why = 操作系统返回：{ $why }。
    .advice = 请让运行服务器的用户能写入这个文件和它所在的文件夹，临时文件要建在那里。

hook =
    .what = { $writer } 在事件发生时运行的脚本失败了，或者用时太久。

hook--script =
    .why = 这是 notification-script 或 client-reconfig-script，故障转移本身不依赖它。
    .advice = 请以哨兵的用户手动运行它：脚本要有 #! 行和执行权限，并且在 60 秒内以状态 0 结束。
