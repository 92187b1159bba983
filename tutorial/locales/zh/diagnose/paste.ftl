### The status line of a paste, and notes about it.

paste-status = { $state }：{ $reason }
paste-status-seen-by = { $state }：在 { $who } 看来，{ $reason }
paste-status-error = { $state }：报这个错的时候，{ $reason }
paste-status-unknown = { $state }：{ $reason }
paste-error-alone = 只看这个错误，看不出集群的状态。想知道状态，请把 CLUSTER NODES 的输出也粘贴过来。
paste-in-all = { $line }总共有 { $n } 个槽无法服务。
paste-undecided = 从这段文字看不出原因。以下几种都有可能：
paste-wrapped = { $outer }这个错误里面的原因：{ $inner }
paste-found = 这是 { $command } 的输出：{ $masters } 个主节点，{ $replicas } 个从节点，{ $slots } 个槽有节点负责。
paste-several = 文字里有 { $n } 份输出，表里是最要紧的那份。同一个节点有两份时，以后一份为准。
paste-partial = 输出不完整，所以没有判断是否缺槽、缺从节点。请粘贴完整的输出，每行最多 64 KB。
paste-left-out = 表里只列出有故障标记的节点，另有 { $n } 个节点没有列出。
paste-too-many-nodes = 这段文字里的节点超过了 { $n } 个的上限。请只粘贴一个节点的输出，或者粘贴 CLUSTER INFO。
paste-log-is-older = 日志结束时的状态比粘贴的输出差。如果输出是后来取的，说明故障已经过去，不必再按日志的建议修复。
paste-saved-file = nodes.conf 反映的是上次保存时的集群。想知道现在的情况，请粘贴 CLUSTER NODES。

## The table of servers

table-master = 主节点
table-replica = { $master } 的从节点
table-handshake = 正在握手
table-fail = 已下线（FAIL）
table-pfail = 疑似下线（PFAIL）
table-noaddr = 没有地址（noaddr）
