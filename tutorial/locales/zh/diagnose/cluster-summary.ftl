### Remarks about a pasted CLUSTER NODES, in the page and in a terminal.

summary-view-of = 文字里有 { $n } 份输出，这里显示 { $who } 的视角（从第 { $line } 行起）。
summary-view-at = 文字里有 { $n } 份输出，这里显示从第 { $line } 行起的那份。
summary-differs = 从第 { $line } 行起的那份对 { $who } 的说法不同，想看它的视角，请单独粘贴。
summary-old-ids = 已略去 { $n } 个没有地址、也没有槽的旧节点 ID。
summary-handshakes = 已略去 { $n } 个还在握手的节点。
summary-unknown-master = 已略去 { $who }：它是从节点，但这台服务器不知道它的主节点是谁。
summary-truncated-node = 第 { $line } 行只有后半截，那个节点没有读到。请粘贴完整的输出。
summary-no-myself = 没有哪一行带 myself，说明这只是输出的一部分。请全部粘贴。
summary-uncovered = 有 { $n } 个槽没有节点负责。如果你的集群是正常的，那就是少粘贴了几行。
summary-no-replica = { $who } 没有可用的从节点：它一旦宕机，就没有节点能接管。
summary-no-replicas = 包括 { $who } 在内，有 { $n } 个主节点没有可用的从节点：其中任何一个宕机，都没有节点能接管。

## Errors

summary-unreadable-line = 第 { $line } 行无法解析。请把一台服务器的输出完整地重新粘贴一遍。原文：{ $error }
summary-no-master = { $who }（第 { $line } 行）的主节点不在这段文字里。请把输出的每一行都粘贴过来。
summary-too-large = 模拟集群最多容纳 { $n } 个节点，文字最多 1 MB，这段文字超过了上限。
