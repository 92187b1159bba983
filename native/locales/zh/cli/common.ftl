list-separator = 、
press-enter-to-close = 按回车键关闭窗口。

## Process states and roles in the status tables

state-running = 运行中
state-loading = 加载中
state-no-answer = 没有响应
state-paused = 挂起
state-down = 宕机
role-master = 主节点
role-replica-of-unknown = 从节点（主节点不明）
role-replica = { $master } 的从节点
role-sentinel = 哨兵
role-sentinel-of = 哨兵：主节点是 { $master }
role-without-link = { $role }，链路断开
role-changed = { $port } 的角色：{ $old } → { $new }

## Starting and stopping processes

process-stopped = { $port }：已关闭
process-killed = { $port }：已杀掉
process-not-running = { $port }：本来就没有运行
process-ready = { $port }：已就绪，pid { $pid }
process-already-running = { $port }：已在运行，pid { $pid }
process-starting = { $port }：正在 { $folder } 里启动

## Status tables

watch-footer = 按 Ctrl-C 退出，服务器继续运行。
health-unknown = 不认识
health-partly-known = { $asked } 个里有 { $known } 个认识它
health-ok = 正常
column-process = 进程
column-role = 角色
column-keys = 键数
