# The lines of an answer's transcript that are not commands or log lines.

action-kill = { $port } 宕机。
action-restart = { $port } 重新启动。
action-pause = 应用 { $app } 挂起。
action-resume = 应用 { $app } 恢复运行。
action-freeze = { $port } 挂起。
action-thaw = { $port } 恢复运行。
action-disk-full = { $port } 的磁盘写满了。
action-disk-free = { $port } 的磁盘腾出了空间。
action-cut = 从 { $from } 到 { $to } 的网络单向中断。
action-cut-line = { $from } 和 { $to } 之间的网络中断。
action-deafen = { $port } 收不到其他节点的消息了。
action-join = 从 { $from } 到 { $to } 的网络恢复。
action-join-line = { $from } 和 { $to } 之间的网络恢复。
action-partition = 发生网络分区：{ $sides }。
action-heal = 网络恢复。
action-latency = { $from } 和 { $to } 之间的单程延迟变为 { $ms } 毫秒。
action-clock = { $port } 的时钟跳变 { $ms } 毫秒。
action-tell = { $port } 收到 { $command }。
action-move = { $count ->
    [1] 槽 { $slot } 开始迁往 { $port }。
   *[other] { $count } 个槽开始迁往 { $port }。
}
action-fix = 运维人员开始修复槽的状态。
action-app = 应用开始写入。
