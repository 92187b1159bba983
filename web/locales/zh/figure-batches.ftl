## The figures of batches and scans.

batches-title = 计数器，以及 { $app } 最近发出的命令
batches-master = 主节点
batches-key = 键
batches-value = 值
batches-dead = { $port } 宕机
batches-frozen = { $port } 挂起
batches-excess = 多加了 { $count }
batches-first = 管道
batches-retry = 重发 { $number }
batches-skipped = 未重发
batches-refused = 被拒绝
batches-unknown = 没有响应
batches-done-count = 已执行：{ $count }
batches-refused-count = 被拒绝：{ $count }
batches-unknown-count = 结果未知：{ $count }
batches-keys-title = 主节点上共有 { $keys } 个键
batches-scan-title = SCAN 已找到 { $found } 个键，共 { $keys } 个
batches-found = 已找到
batches-not-found = 还没找到
batches-not-scanned = 未遍历
batches-scan-failed = 遍历失败
batches-cursors = 游标 { $cursors }
