### The summary of a log.

## The status line, and its reasons

status-line = { $state }，截至日志末尾：{ $reason }
status-line-at = { $state }，截至日志末尾 { $at }：{ $reason }
status-not-serving = 节点正在拒绝命令（CLUSTERDOWN）。
status-one-not-serving = 有一个节点正在拒绝命令（CLUSTERDOWN），其他节点没有同样的记录。请粘贴它和另一个节点的 CLUSTER NODES 输出。
status-no-master = 有些槽没有正常工作的主节点。
status-server-missing = 所有槽都有节点服务，但集群少了一个节点。
status-no-link = 有从节点没有连上主节点，或者还在同步。
status-cannot-save = 有节点无法保存数据。
status-up = 集群正在服务所有槽。
status-up-here = 从这份日志看，集群正在服务所有槽。
status-stopped = 这个节点没在运行。要知道集群其余部分的状态，请粘贴另一个节点的 CLUSTER NODES 输出。
status-unknown = 这些行里看不出状态，请粘贴 CLUSTER NODES 或 INFO replication 的输出。
status-sentinel-master = 主节点不响应哨兵。
status-not-running = 有节点没在运行。
status-running = 日志里的节点都已启动，没有结束的记录。
status-no-writes = 有主节点无法保存数据，默认情况下它会因此拒绝写入（MISCONF）。

## Outages

outage-over = 从 { $from } 到 { $to }，部分或全部槽写入失败，持续 { $duration }。
outage-at-least = 从 { $from } 到 { $to }，部分或全部槽写入失败，至少持续 { $duration }。
outage-open = 从 { $from } 起，部分或全部槽写入失败，到最后一行已有 { $duration }。
outage-begun = 从 { $from } 起，部分或全部槽写入失败。日志到这里就结束了。
outage-earlier = 还要加上发现故障用的时间，日志里没有这一段：它是 cluster-node-timeout，用哨兵的话是 down-after-milliseconds。
outage-others = 这些行里一共有 { $n } 次中断。

## Timeline entries

entry-repeated = { $text }（反复出现，直到 { $until }）
entry-start = 启动
entry-start-new = 启动时没有 nodes.conf，成为新节点
entry-start-empty = 启动，没有载入数据
entry-start-snapshot = 启动，载入了快照
entry-start-aof = 启动，载入了 AOF
entry-no-start = 启动失败
entry-shutdown = 关闭
entry-crash = 崩溃
entry-killed = 此前已异常退出
entry-failed = 判定 { $who } 已下线（FAIL）
entry-cleared = 重新联系上 { $who }
entry-address = 得知 { $who } 的新地址是 { $addr }
entry-follows = 改为跟随 { $who }
entry-last-slot = 把最后一个槽交给了 { $who }
entry-told-master = 被设为主节点
entry-told-replica = 被设为 { $addr } 的从节点
entry-switched = 改用 { $to }:{ $at } 作为主节点
entry-sdown = 联系不上主节点
entry-down = 停止服务
entry-up = 恢复服务
entry-partial-sync = 完成增量同步
entry-full-sync = 完成全量同步
entry-sent = 把全部数据发给了从节点
entry-sync-broke = 全量同步没有完成
entry-no-link = 没能连上主节点
entry-manual = 按命令接管
entry-elected = 赢得选举并接管
entry-not-elected = 没能接管
entry-not-saved = 保存失败
entry-moved = 完成槽迁移
entry-not-moved = 槽迁移没有完成

## Servers without a name

unnamed-server = 本节点
unnamed-master = 主节点
unnamed-replica = 从节点
unnamed-sentinel = 哨兵
unnamed-successor = 它的一个从节点
unnamed-numbered = 节点 { $n }

## Additions to an answer

answer-ended = { $what }（之后的日志表明，这个问题已经结束。）
answer-if-again = 现在不用处理。如果再次发生：{ $advice }
answer-unknown-error = 不过请看下面这一行：Slotscope 无法识别它，但它像是在报告故障。
answer-system-error = 这一行引用了系统给出的错误。

## Answers when no rule matches. A known error has its own explanation, so fallback-other has no .what.

fallback-other =
    .why = 除了这一行，日志里看不出别的原因。
    .advice = 请看下面列出的错误，再加上其他节点同一时段的日志。

fallback-unknown =
    .what = 这些行是服务器写的，但这里都没有解释。
    .why = 它们可能来自某个模块，或者来自措辞不同的版本。
    .advice = 请把前后的日志也加上。

fallback-alarming =
    .what = 这一行像是在报告故障，但这里没有它的解释。
    .why = 能解释的行里看不出原因。
    .advice = 请带上服务器的版本搜索这一行的内容，并加上前后的日志。

fallback-routine =
    .what = 能解释的这些行里没有故障。
    .why = 它们是正常工作的步骤，或者是关于设置的建议。
    .advice = 如果确实出过问题，请看下面有没有未解释的行，再加上其他节点当时的日志。
