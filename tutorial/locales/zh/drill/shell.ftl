### The simulated shell.

help =
    查看：
      app                                  # 应用最近 10 秒的情况
      log、log 端口                        # 所有服务器或一台服务器的日志
      redis-cli -p 端口 CLUSTER NODES      # 任何命令，比如 INFO replication、CONFIG GET …
      redis-cli --cluster check 127.0.0.1:端口
      map、ping 端口 端口、df、du、jobs    # 机器、网络、磁盘、定时任务
      ls 端口、cat 端口/redis.conf         # 服务器的文件
    操作：
      start 端口、stop 端口、restart 端口
      redis-cli -p 端口 CONFIG SET 名字 值           # 重启前有效；'' 表示空值
      redis-cli -p 端口 CONFIG REWRITE               # 把配置写进文件
      redis-cli -p 端口 CLUSTER FAILOVER             # 让这个从节点接管
      redis-cli --cluster fix 127.0.0.1:端口         # 修复 check 发现的问题
      redis-cli --cluster call 127.0.0.1:端口 …      # 给所有服务器发同一条命令
      jobs stop 名字、rm 路径、sleep 60
    还可以用：| grep、head、tail、wc、sort、cut、awk、sed、xargs；echo、printf、seq；$( )；for、while、until 循环
    每条命令占用 5 秒集群时间。查看帮助和敲错命令不占时间。
not-found = { $name }：没有这个命令。输入 help 查看可用的命令。
not-found-near = { $name }：没有这个命令。是不是想输入 { $other }？输入 help 查看可用的命令。
did-you-mean = 是不是想输入 { $other }？
no-firewall = 这里没有 { $name }，不能用命令改变模拟的网络。
no-address = 你的集群在这个主机和端口上没有节点。不写 -p 时，端口是 6379。
connected = 之后的命令会发给 { $n }。
connected-following = 之后的命令会发给 { $n }，并自动跟随重定向。输入 exit 停止跟随。
usage-connect = 请用端口指明节点：connect { $other }
help-prompt =
    GET foo, CLUSTER NODES, INFO …      # 发给提示符中的节点
    connect { $n }                        # 切换提示符中的节点
    Tab, ↑, ↓, clear                    # 补全、翻看历史命令、清屏
one-terminal = 不需要 { $name }：这个终端能直接操作所有机器。试试 log { $port }，或者输入 help。
no-editor = 这里没有 { $name }。用 cat { $port }/redis.conf 查看文件；用 CONFIG SET 和 CONFIG REWRITE 修改。
use-start = 这里没有 { $name }。请用 start { $port }、stop { $port } 或 restart { $port }。
is-for-server = { $name } 是发给服务器的命令，请指明发给谁：redis-cli -p { $port } { $name } …
open-quote = 有引号没有闭合，没有执行。
open-bracket = 有括号没有闭合，没有执行。
too-deep = 这一行嵌套太深，没有执行。
bad-loop = 循环请写在一行里：for p in A B; do redis-cli -p $p PING; done
empty-pipe = 管道两边都要有命令，没有执行。
no-background = 这里不能在后台运行，请去掉 &。
no-redirection = 这里不支持 < 和 >。如果那是占位符，请换成实际的值。
too-many-commands = 一行最多执行 { $n } 条命令，其余的没有执行。
earlier-lines = （前面还有 { $n } 行没有显示，可以用 grep 或 head。）
no-server = 没有 { $name } 这台服务器。现有的是 { $ports }。
away = { $n } 所在的机器没有响应：No route to host。
cli-port = 请指明服务器，例如：redis-cli -p { $port } CLUSTER NODES
cli-options = 这里的 redis-cli 不支持 { $name }。可用的有 -p 端口、-h 主机、-c、-a 密码、-x、--raw、--scan、--hotkeys、--bigkeys、--pipe 和 --cluster。
cli-prompt = 现在在 redis-cli 里，输入的命令会发给这台服务器。输入 exit 回到 shell。
usage-start = 请指明服务器：start { $port }、stop { $port } 或 restart { $port }。
usage-ping = 请写一个或两个端口：ping { $port } { $other }
usage-jobs = （jobs stop 名字：停掉任务；jobs start 名字：恢复任务。）
usage-sleep = 请写明多久，最多一小时：sleep 30 或 sleep 2m。
usage-rm = 请写明要删什么。df 和 du 能看出空间被什么占了。
usage-filter = 这个终端不支持这种写法。可以这样用：{ $form }
needs-input = { $name } 需要一个文件，或者前面接管道：log | { $name } …
repeated = （之后又出现 { $n } 次，最后一次在 { $time }）
app = 最近 10 秒：{ $ok } 次写入成功，{ $failed } 次失败
app-missed = { $n } 次读取没有找到已确认的写入
app-stale = { $n } 次读取没有看到另一个应用写入的值
job = { $name }：{ $what }
job-stopped = { $name }（已停）：{ $what }
usage-deploy = 请指定一项改动：deploy { $n }
deployed = 发布用了两分钟，{ $n } 已上线。app 统计的是最近 10 秒，请先执行 sleep 10 再查看。
help-deploy = 修改应用：deploy 名称。不带名称时，会列出可以发布的改动。
app-read-waits = 各节点最近最慢的一次读取：
no-jobs = 没有定时任务。
no-such-job = 没有 { $name } 这个任务。输入 jobs 查看所有任务。
job-stopped-now = 任务 { $name } 已停。
job-runs-now = 任务 { $name } 会按时运行。
runs-already = { $n } 已经在运行。
stopped-already = { $n } 没有在运行。
stopped = { $n } 已关闭。
started = { $n } 已启动。
ended-at-once = { $n } 刚启动就退出了，请看 log { $n }。
unreadable-file = 这里读不了 { $name }。每台服务器有一个文件夹，里面有三个文本文件：{ $port }/redis.conf、{ $port }/redis.log 和 { $port }/nodes.conf。
rm-needed = 没有删除 { $name }：它不存在，或者服务器还要用。du 能看出空间被什么占了。
rm-nothing = { $name } 里没有可删的东西。
rm-one = 只删一个文件腾不出多少空间。全部删掉：rm { $n }/old/*
removed = 旧的 RDB 文件已删除，{ $n } 的磁盘又有空间了。

## The same shell in lessons and the Lab

practice-help =
    redis-cli -c -p { $n } GET foo        # -p 指定节点，-c 跟随重定向
    redis-cli --cluster check           # 还有 fix、reshard、add-node 和 help
    kill -9 { $n }, start { $n }, log { $n }  # 杀掉节点、启动节点、查看日志
    CLUSTER NODES | grep master         # 还有 head、tail、wc、sort、awk、$( ) 和循环
practice-clock = sleep 5                             # 等待 5 秒；不执行命令时，时间暂停
practice-process = 请用端口指明服务器：redis-server { $port }.conf、kill -9 { $port }。其他信号：-TERM、-STOP、-CONT。
practice-too-long = 一条命令最多占用 { $n } 秒集群时间。集群没有任何改动。
practice-time = （时间已暂停。输入 sleep 10，其他节点才能检测到故障。）
