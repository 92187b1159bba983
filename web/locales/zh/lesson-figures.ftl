# 槽位条和各课的插图。

ruler = 16384 个哈希槽，以及它们归哪个节点
uncovered = 未分配
segment-title = { $from } 到 { $to } 号槽：{ $port }
slot = { $n } 号槽
believes = { $port } 认为

formula-key = 键
formula-checksum = 校验值
formula-slot = 槽
formula-look-up = 查槽的归属
formula-owner = 主节点

lens-on = { $port } 上
lens-importing = { $port }：迁入中
lens-migrating = { $port }：迁出中
lens-empty = 没有键
lens-keys = { $n } 个键
lens-copies = 已复制 { $n } 个键
lens-recreated = 应用新写入 { $n } 个
lens-deleted = 已删除 { $n } 个键

countdown-title = { $port } 的状态
countdown-timeout = 节点超时：{ $seconds } 秒
countdown-answered = 正常
countdown-observer = { $port }：
countdown-left = 再等 { $seconds } 秒
