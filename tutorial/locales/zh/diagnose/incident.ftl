### An incident that is rebuilt from logs and replayed in the Lab.

incident-title = 你的这次故障
incident-guessed-label = （推测）

## Servers. $who is the port in the Lab, $name the server's name in the logs.

incident-master =
    .named = { $who } 就是 { $name }，是主节点。
    .same-name = { $who } 是主节点。
    .unnamed = { $who } 是主节点，日志里没有名字。
    .added = { $who } 是补上的主节点。

incident-replica =
    .named = { $who } 就是 { $name }，是 { $master } 的从节点。
    .same-name = { $who } 是 { $master } 的从节点。
    .unnamed = { $who } 是 { $master } 的从节点，日志里没有名字。
    .added = { $who } 是给 { $master } 补上的从节点。

## Faults: the opening sentence, and the fact as the logs show it or as it is guessed.

incident-killed =
    .story = 这是按日志重建的集群。第 { $seconds } 秒时杀掉 { $who }。
    .known = { $who } 的进程已退出，最早的迹象在 { $time }。
    .guessed = { $who } 的进程已退出。日志只说明 { $time } 联系不上 { $who }，也可能是卡住或网络不通。

incident-shutdown =
    .story = 这是按日志重建的集群。第 { $seconds } 秒时关闭 { $who }。
    .known = { $who } 在 { $time } 关闭。

incident-isolated =
    .story = 这是按日志重建的集群。第 { $seconds } 秒时把 { $who } 隔离。
    .known = { $who } 还在运行，但和其他节点不通。其他节点在 { $time } 发现了这件事。

incident-frozen =
    .story = 这是按日志重建的集群。第 { $seconds } 秒时挂起 { $who }。
    .guessed = { $who } 卡住了。日志只说明 { $time } 时 { $who } 没有响应，也可能是网络或机器出了故障。

incident-manual-failover =
    .story = 这是按日志重建的集群。第 { $seconds } 秒时让 { $who } 接管主节点。
    .known = { $who } 在 { $time } 收到 { $command }。
    .guessed = { $who } 收到了 { $command }：{ $time } 有节点投票给 { $who }，而日志没说主节点已下线。

## Other facts

incident-returned = { $seconds } 秒后，{ $who } 回来了。
incident-promoted = { $who } 成了主节点，最早的迹象在 { $time }。
incident-other-may-win = 这里各个从节点的数据一样全，当选的不一定是 { $who }。
incident-no-promotion = 日志里没有从节点接管的记录。如果这里有从节点接管，说明你的集群还有别的不同。
incident-timeout = 节点超时取 { $ms } 毫秒，因为其他节点用了 { $seconds } 秒才判定下线。
incident-timeout-default = 节点超时取默认值 { $ms } 毫秒，从日志里看不出来。
incident-assumptions = { $masters } 个主节点平分所有的槽，规则按 Redis 7.0。你的集群可能有更多节点，配置也可能不同。
incident-more-in-logs = 日志里还有 { $n } 次故障或故障转移。想看哪一次，就只粘贴那一段。

## Suggested experiments

incident-try-anything = 怎样才能改变结果？在故障之前做些改动，日志里的事件仍会照常发生。
incident-try-shorter-timeout = 超时短一点会不会更好？在故障之前，到「设置」里改一下。
incident-try-longer-timeout = 超时长一点能不能避免？在故障之前，到「设置」里改一下。
incident-try-manual-failover = 手动故障转移会不会更好？在故障之前，让 { $who } 接管主节点。
incident-try-replica = 多一个从节点会不会更好？在故障之前，到「集群」里给 { $who } 加一个。
incident-try-majority = 如果其中一个是从节点呢？在故障之前，让一个从节点先接管。
