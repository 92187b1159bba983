### Drills on real processes.

list-real = 真实进程
list-simulated = 模拟
list-programs = 真实进程默认是 Slotscope 自带的服务器，也可以用 `--program redis-server` 换成你自己的。加上 `--simulated`，任何演练都改为模拟。
lacks-unix = 在真实进程上演练需要 Unix shell，所以在 Windows 上改为模拟。
lacks-network = 本机进程无法重现这个演练的网络故障，所以改为模拟。
lacks-disk = 本机进程无法重现这个演练的磁盘故障，所以改为模拟。
needs-simulator = 这个演练的计划里有些事只有模拟才能做到，所以改为模拟。
real-starting = 正在 { $folder } 中启动服务器（{ $program }）。这个文件夹会在结束时删除。
real-alert-in = 集群已在运行。告警大约 { $n } 秒后到来；按 Ctrl-C 结束演练。
how-real =
    这是你自己的 shell，服务器也是真实的：你思考时，提示符里的时钟照样在走。输入 `help` 查看工具，`hint` 问同事，`wait 1m` 快进。
    修复完成后，输入 `repaired` 或 `exit`。之后会继续观察集群，还可能再注入一次故障来检验。
help-real =
    查看：
      app                                  应用在最近 10 秒看到了什么
      log, log PORT                        所有服务器或某一台的日志，按演练的时钟
      redis-cli -p PORT CLUSTER NODES      任何命令，比如 INFO replication、CONFIG GET …
      redis-cli --cluster check 127.0.0.1:PORT
      map, jobs                            机器、定时任务
      ls PORT, cat PORT/redis.conf         服务器的文件
    操作：
      start PORT, stop PORT, restart PORT
      redis-cli -p PORT CONFIG SET …       以及 CONFIG REWRITE、CLUSTER FAILOVER …
      redis-cli --cluster call 127.0.0.1:PORT …      对所有服务器执行同一条命令
      jobs stop NAME
      wait 4m                              让这段时间过去；集群没有变化时会快进
    还有：alert、hint、repaired。
    这里的 redis-cli 和 valkey-cli 是 Slotscope 的客户端，只能连接本次演练的服务器。
    服务器并不知道快进过：INFO 和它们的文件按真实时间计。
usage-wait = 请给出时长，最多一小时：wait 30s 或 wait 4m。
real-foreign-server = 这不是本次演练的服务器。演练的服务器是 127.0.0.1 上的 { $ports }，例如：redis-cli -p { $port } CLUSTER NODES
real-other-shell = 无法在 { $name } 中设置这些工具，所以这里改用 { $other }。
real-closed = 告警已关闭：本次演练的工具不能再用了。
real-watching = 告警已关闭。正在观察集群……
real-second-fault = 作为检验，再注入一次故障。这时有几秒钟的错误是正常的……
real-slow = 在这里，你阅读和输入时，时钟也在走。这个上限是按模拟定的，那里每行只占 5 秒。
real-removed = 服务器已经清除。
real-replay = 以下内容来自模拟：把你通过演练工具输入的命令，按大致相同的时间重放一遍。手动修改的文件和其他程序不在其中。
real-replayed = 模拟中的结果：{ $verdict }
real-simulated-times = 这里的时间和数字来自对你的命令的模拟，不是真实服务器上的。模拟中每行至少占用 5 秒。
replay-unknown-command = 这次不评估每条命令的作用。评估要靠模拟的服务器，它们的行为接近 Redis 7.0，不支持这一行：`{ $line }`
replay-too-long = 这次不评估每条命令的作用。评估要靠模拟，而这次演练的命令太多或者时间太长，无法完整重放。
replay-differs = 这次不评估每条命令的作用。评估要靠模拟的服务器，它们的行为接近 Redis 7.0，同样的命令在那里得到了不同的结果。原因可能是版本不同、手动改过文件、用了别的程序，或者时序不同。请以上面的结论为准。
real-interrupted = 演练被中断，它的服务器已经停止。
real-port-airplay = 端口 { $port } 已被占用（在 Mac 上通常是「隔空播放接收器」），所以什么都没有启动。可以用 `--port { $other }` 换一组端口，或者用 `--simulated` 模拟
real-port-taken = 端口 { $port } 已被占用，所以什么都没有启动。可以用 `--port { $other }` 换一组端口，或者用 `--simulated` 模拟
real-port-lost = 端口 { $n } 已被别的程序占用
real-no-program = 找不到可以运行的程序「{ $name }」。请给出它的路径，或者去掉 `--program`，改用 Slotscope 自带的服务器
real-cannot-run = 无法运行 { $name }
real-no-folder = 无法写入 { $folder }（可以用 `--dir` 指定别的文件夹）
real-no-socket = 无法在演练的文件夹里创建套接字（可以用 `--dir` 指定一个路径较短的文件夹）
real-no-start = { $port } 没有启动成功。日志的最后一行：{ $line }
real-no-cluster = 服务器在运行，但没能组成集群。用 `--simulated` 可以不靠它们进行演练
real-fault-failed = 这些服务器无法完成这个演练（{ $why }）。用 `--simulated` 可以不靠它们进行演练
real-cleanup-failed = 无法删除 { $folder }：{ $why }
