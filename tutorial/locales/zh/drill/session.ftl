### Steps and links.

no-more-hints = 同事没有别的建议了。
line-too-long = 这一行超过了 { $n } 个字符，没有执行。
session-over = 这次值班结束了：最多 30 分钟集群时间，或者 300 步。请关闭告警，查看结果。
no-such-drill = 这个版本的 Slotscope 没有这样的演练：「{ $name }」。请从列表里选一个。
