## The figure of an application that reads from replicas.

reads-title = 各节点上的 { $key }，以及 { $app } 最近的命令
reads-master = 主节点 { $port }
reads-replica = 从节点 { $port }
reads-no-key = 无此键
reads-dead = 已宕机
reads-frozen = 已挂起
reads-cut = 链路中断
reads-not-synced = 尚未同步
reads-no-reply = 没有响应
reads-link-up = { $port } 以为链路正常，未收到数据：{ $seconds } / { $limit } 秒
reads-link-down = { $port } 已发现链路中断。
reads-current = 读到最新值：{ $count }
reads-stale = 旧值：{ $count }
reads-errors = 错误：{ $count }
