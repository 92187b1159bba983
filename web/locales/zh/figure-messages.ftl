# The figure of subscribers.

messages-title = 已发布的消息（按编号）
messages-subscribed = { $app }：在 { $port } 上 { $command }
messages-disconnected = { $app }：未连接
messages-counts = 收到 { $received } 条，漏收 { $missed } 条
messages-received = 收到
messages-missed = 漏收
messages-pending = 还没收到
messages-failed = 发布失败
messages-bus = 在节点之间产生了 { $n } 条消息（{ $bytes } 字节）。
messages-reply = 第 { $n } 条消息：{ $port } 给发布者的回复是 { $reply }。
