# 槽位条和各课的插图。

ruler = 16384 个哈希槽，以及它们归哪个节点
uncovered = 未分配
segment-title = { $from } 到 { $to } 号槽：{ $port }
slot = { $n } 号槽
n-of = { $n } / { $of }
believes = { $port } 认为
