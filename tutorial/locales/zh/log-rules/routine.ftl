### Messages for tutorial/logs/rules/routine.toml.

copy-history =
    .what = 从节点没能从断开的地方继续，{ $writer } 只好重传全部数据。

copy-history--restarted =
    .why = 它刚刚启动，写入历史和从节点的不同。从节点会用本节点的数据替换自己的全部数据。
    .advice = 如果是新从节点，这很正常。如果是重启，请用 DBSIZE 确认主节点的数据还在，因为空的主节点会清空从节点。

copy-history--history =
    .why = 两边的写入历史不同；任何一方重启过，或者从节点是新的，都会这样。
    .advice = 只出现一次是正常的；反复出现的话，请查是哪个节点在不断重启。

watch-voting =
    .what = 哨兵正在选出由谁主持故障转移，日志在更换主节点之前就结束了。

watch-voting--not-shown =
    .why = 它们认为某个主节点已下线，或者有人发送了 SENTINEL FAILOVER；更早的日志里写着是哪一种。
    .advice = 请在所有哨兵之后的日志里查找 +switch-master 或 -failover-abort。

repointing-once =
    .what = { $writer } 告诉从节点 { $who } 该跟随哪个主节点。

repointing-once--differs =
    .why = 这个从节点跟随的地址和哨兵记录的主节点地址不同，比如它用旧的配置文件重启之后。
    .advice = 只出现一次不用处理；如果反复出现，请对比从节点 INFO 里的 master_host 和 SENTINEL MASTER。

watch-reset =
    .what = 有人让 { $writer } 忘掉 { $name } 的从节点和其他哨兵，它正在重新寻找。

watch-reset--client =
    .why = 有客户端发送了 SENTINEL RESET。Operator 和启动脚本发现哨兵或从节点比预期的多时，就会这样做。
    .advice = 主节点正常时，偶尔一次没有害处。如果反复出现，请查看 Operator 的日志，并确认没有别的一组节点在用相同的主节点名和地址。

failover-handing =
    .what = { $writer } 暂停了写入，准备把槽交给从节点 { $who }；日志在出结果之前就结束了。

failover-handing--manual =
    .why = 有人向那个从节点发送了 CLUSTER FAILOVER。
    .advice = 请用 ROLE 确认角色已经互换；如果没有，原因在从节点的日志里。

moved =
    .what = { $writer } 现在到 { $addr } 找 { $who }。

moved--loopback =
    .why = 那个节点的消息来自这个地址。只有两者在同一台机器上时这才正确；否则原因是代理，或者 bind 里地址的顺序。
    .advice = 如果它们在不同的机器或 Pod 上，请在每个节点上设置 cluster-announce-ip。

moved--source =
    .why = 那个节点宣布了这个地址，或者它的消息来自这里。Pod 重启后这很正常；但如果这是 NAT 网关的地址，就不对了。
    .advice = 如果节点或客户端连不上这个地址，或者地址不停地变，请设置 cluster-announce-ip、cluster-announce-port 和 cluster-announce-bus-port。
