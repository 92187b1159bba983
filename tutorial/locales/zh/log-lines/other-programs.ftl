### Messages for tutorial/logs/lines/other-programs.toml.

kernel-killed = 机器或容器的内存用完了，内核杀掉了 { $program }。
systemd-exited = systemd 发现 { $unit } 结束了（{ $code }，{ $status }）。除非是被杀掉的，原因在服务器自己的日志里。
service-failed-to-start = systemd 没能启动服务器的服务。
service-start-request-repeated = systemd 记下 { $unit } 失败了，或者正在重启它。
cli-unreachable = 脚本或用户用命令行客户端连不上 { $addr }（{ $why }）。
password-on-command-line = 脚本把密码写在了命令行选项里。这不是错误。
welcome-bitnami = 容器镜像的脚本在做启动前的准备。
clusterdown-slot-not-served = 命令被拒绝：键所在的槽没有主节点。
clusterdown-cluster-down = 命令被拒绝：有的槽没有主节点负责，或者节点只联系得上少数主节点。
loading-dataset = 节点还在载入数据，所以拒绝了客户端。
check-uncovered = 有些槽没有主节点。这些槽的键既不能读，也不能写。
client-full = 节点的内存到了 maxmemory，又不能淘汰键，所以拒绝了写入。
client-readonly = 客户端把写入发给了从节点。常见的情况是：这个节点在故障转移前是主节点，客户端还不知道。
misconf-configured-save-rdb = 节点无法把数据写到磁盘，所以拒绝了客户端的写入。
service-failed-result = systemd 判定 { $unit } 失败了：{ $result }。
systemd-timeout = systemd 一直没等到 { $unit } 报告启动完成，于是停止它。
systemd-pid-file = systemd 没在 unit 指定的位置找到 PID 文件。服务照样启动了的话，就没有害处。
systemd-ran = 启动服务的命令结束了，状态是 { $status }。
script-file = 脚本改不了 { $file }：{ $why }。
script-denied = 启动脚本无法使用 { $file }。
script-no-peer = 组建集群的脚本还连不上某个节点，会再试一次。
script-no-dns = 启动脚本在等 DNS 列出这个 Pod；启动时出现几行是正常的。
script-no-password = 镜像拒绝启动没有密码的服务器。
process-killed = 有进程被信号 9 结束了，它自己无法记录：可能是内核因内存不足所为，也可能是管理它的程序。
service-unit-entered-failed = systemd 认为服务 { $unit } 失败了。
