### Messages for tutorial/logs/rules/minor.toml.

disk =
    .what = { $writer } 在等磁盘，它的客户端也只能跟着等。

disk--slow =
    .why = AOF 文件刷盘超过了两秒：磁盘太慢，或者正忙于快照、重写或别的程序。
    .advice = 请换更快的或单独的磁盘；no-appendfsync-on-rewrite yes 也有帮助，但崩溃时可能丢得更多。

piling =
    .what = { $writer } 还在重写追加文件，期间已经积压了 { $n } MB 的新写入。

piling--slow =
    .why = 写入来得比重写处理得快。Redis 7.0 之前，服务器最后要把这些积压写到磁盘，客户端只能等着。
    .advice = 请升级到 7.0 或以后的版本，换更快的磁盘，或者在空闲时用 BGREWRITEAOF 重写。

script =
    .what = { $writer } 不再响应其他客户端（BUSY）。

script--long =
    .why = 一个 Lua 脚本运行超过了时限，而服务器一次只做一件事。
    .advice = 脚本还没写入过的话，用 SCRIPT KILL 终止它；再让脚本每次少做一些。

clients-rejected =
    .what = 连到 { $writer } 的连接还没发出命令就失败了。

clients-rejected--plain =
    .why = 有程序没用 TLS，却连到了要求 TLS 的端口。
    .advice = 请在那个客户端里启用 TLS，不论是应用、探针还是 exporter（redis-cli --tls）。从节点和哨兵需要 tls-replication yes，集群节点需要 tls-cluster yes。

clients-rejected--distrusted =
    .why = 有客户端不信任本节点的证书，中止了握手。
    .advice = 请把签发证书的 CA 交给这个客户端（应用、探针或从节点；redis-cli 用 --cacert），并检查证书里的名字和有效期。

clients-rejected--certificate =
    .why = 有一方没有提供证书，或者不信任对方的证书。
    .advice = 请给客户端配上证书和 CA（redis-cli --cert、--key、--cacert），或者设置 tls-auth-clients no。

clients-rejected--tls-closed =
    .why = 对方在 TLS 握手期间关闭了连接，没有说原因。
    .advice = 只连一下端口的健康检查会这样，没有害处；如果是客户端、从节点或哨兵，请检查它的 TLS 设置和证书。

clients-rejected--files =
    .why = 这个进程打开的文件和连接已到系统的上限。
    .advice = 请调大上限（systemd 的 LimitNOFILE，或 ulimit -n），并用 CLIENT LIST 查找从不关闭连接的客户端。

clients-rejected--events =
    .why = 服务器没能把连接加入事件循环（{ $why }）；问题在服务器一侧，不在客户端。
    .advice = 请核对 maxclients 和打开文件数的上限，按[repair:restart-server]重启；再出现的话，请升级。

clients-rejected--said =
    .why = 服务器的说法是：{ $why }。
    .advice = 请按地址或出现的间隔找出这个客户端；只连一下就断开的健康检查会这样，没有害处。

clients-buffer =
    .what = { $writer } 断开了一个客户端。

clients-buffer--limit =
    .why = 等着发给它的响应或消息超过了 client-output-buffer-limit：它读得太慢。
    .advice = 请让这个客户端读得更快或少取一些，或者调大它那一类的限额（flags=P 是 pubsub）。

clients-query =
    .what = { $writer } 断开了一个客户端。

clients-query--limit =
    .why = 这个客户端发来而尚未处理的数据超过了 client-query-buffer-limit。
    .advice = 请减小值、管道或事务，或者调大这个限额。

clients-full =
    .what = 有节点拒绝写入（OOM）。

clients-full--maxmemory =
    .why = 它的内存到了 maxmemory，按 maxmemory-policy 又没有可以淘汰的键。
    .advice = 请调大 maxmemory 或删除一些键；用作缓存的话，设置 maxmemory-policy allkeys-lru。

clients-http =
    .what = { $writer } 收到了 HTTP 请求，已断开那个连接。

clients-http--http =
    .why = 有程序把这个端口当成了网站：健康检查、监控采集、浏览器或攻击者。
    .advice = 请让 HTTP 检查和采集改连别处，并确保这个端口不对公网开放。

replay-failed =
    .what = { $writer } 载入 AOF 文件时有命令失败，这些修改没有生效。

replay-failed--said =
    .why = 服务器的说法是：{ $why }。
    .advice = 请先备份文件，再用写它时的版本、模块和设置载入；数据正确之后，用 BGREWRITEAOF 写出干净的文件。

replay-cut =
    .what = { $writer } 发现 AOF 文件的末尾不完整，丢弃了这一部分。

replay-cut--cut =
    .why = 最后一次写入没有完成；进程被杀、断电或磁盘写满之后会这样。
    .advice = 请查明上一次运行是怎么结束的；这之前的数据都还在。

service-timeout =
    .what = systemd 等不到 { $unit } 启动完成，停止了它。

service-timeout--pid-file =
    .why = 它没找到 unit 指定的 PID 文件：服务器写到了别处、写不了，或者还没写就退出了。
    .advice = 请让服务器配置里的 pidfile 和 unit 里的 PIDFile 一致，并查看服务器自己的日志，比如没有 IPv6 却绑定了 ::1。

service-timeout--not-shown =
    .why = 它没收到服务器就绪的通知；这些行里看不出是载入太慢，还是根本没有发通知。
    .advice = Type=notify 要配 supervised systemd，Type=forking 要配 daemonize yes；数据多的话，请调大 TimeoutStartSec。

empty =
    .what = { $writer } 以前保存过快照，这次启动却没有数据。

empty--no-aof =
    .why = 设置了 appendonly yes，它就只读 AOF 文件，不读 dump.rdb，而 AOF 文件不存在：要么这项设置是新加的，要么文件夹没有保留下来。
    .advice = 请趁 dump.rdb 还没被覆盖，马上复制一份，再按[repair:repair-files]用这份备份恢复。

stop-hung =
    .what = { $writer } 收到了 { $signal }，但直到再次启动，它都没有开始关闭。

stop-hung--stuck =
    .why = 正常的服务器会立刻记下关闭的过程，所以它是卡住了（在某条命令、DNS 查询、fork 或死锁里），最后多半被强制结束。
    .advice = 请看它在信号之前最后记下了什么，并升级版本；如果再次卡住，请先取得调用栈（gdb -p）。它被杀掉之后，请按[repair:start-server]操作。

stop =
    .what = { $writer } 不是崩溃，而是收到了停止的要求。

stop--loading =
    .why = 信号到来时它还在载入数据；存活探针或启动超时太短时就会这样。
    .advice = 请给启动留出更多时间：Kubernetes 里用启动探针，systemd 里用 TimeoutStartSec。

stop--keyboard =
    .why = 它收到了 SIGINT，通常是有人在它所在的终端按了 Ctrl-C。
    .advice = 想让它一直运行，请作为服务运行，或者设置 daemonize yes；redis-cli 请在另一个终端里用。启动之前，请按[repair:start-server]操作。

stop--at-once =
    .why = 它刚启动就收到了 { $signal-signal }。unit 和配置不一致时，systemd 就会这样做，比如 daemonize yes 配上 Type=simple 或 Type=notify。
    .advice = 请用 daemonize no、supervised systemd 配 Type=notify，或者用 daemonize yes 配 Type=forking 和相同的 PID 文件。没有用 systemd 的话，请检查启动脚本。

stop--busy =
    .why = 它先被磁盘或脚本拖住，不久就从外部收到了 { $signal-signal }；这种卡顿可能让存活探针失败。
    .advice = 请用 kubectl describe pod 或 journalctl 查是谁停的；再给探针更多时间，并消除卡顿的原因。

stop--again =
    .why = 几分钟内它多次从外部收到 { $signal-signal }。存活探针失败，或者 systemd 等待启动超时，就会这样。
    .advice = 请查看 kubectl describe pod 或 journalctl。探针需要密码和 TLS 选项；unit 的 Type 和 PID 文件要与 daemonize 相配。

stop--restarted =
    .why = 它从外部收到了 { $signal-signal }，随后很快又启动了。升级，或者重启服务、容器、机器时就是这样。
    .advice = 如果是计划内的，无需处理。否则请查看管理它的程序：kubectl describe pod（存活探针失败？）、docker events 或 journalctl。

stop--signal =
    .why = 它从外部收到了 { $signal-signal }，来自 systemd、Docker、Kubernetes 或某个人；日志里看不出是哪一个。
    .advice = 如果不在计划之内，请查运行它的程序：kubectl describe pod（存活探针是否失败）、docker events 或 journalctl。

stop--not-shown =
    .why = 有客户端发了 SHUTDOWN，或者进程收到了信号，但这些行里没有记录。
    .advice = 如果不在计划之内，请检查服务脚本，以及谁能连接这个节点。

service-failed =
    .what = systemd 管理的服务 { $unit } 失败了。

service-failed--sandbox =
    .why = 状态 226 表示 systemd 没能建立 unit 的沙箱，服务器根本没有运行。
    .advice = 请建好 unit 里提到的文件夹；在 LXC 或 OpenVZ 容器里，请允许嵌套，或者关掉 PrivateTmp、PrivateDevices 和各项 Protect 设置。

service-failed--program =
    .why = 状态 203 表示 systemd 运行不了 ExecStart 里的程序。
    .advice = 请确认程序装在那个路径上，并且可以执行。

service-failed--killed =
    .why = 进程被信号 9 杀掉了：可能是内核因内存不足所为，可能是它没有按时停止，systemd 或容器运行时动了手，也可能是人为的。
    .advice = 请在 dmesg 里查找内存不足的记录，并把 maxmemory 设得明显小于机器的内存。如果当时正在停止它，请多给它一些保存的时间。

service-failed--crashed =
    .why = 进程崩溃了，状态里写的就是信号。
    .advice = 请在 logfile 指定的文件里查找 BUG REPORT，并升级到最新的补丁版本。

service-failed--not-ready =
    .why = 结果 protocol 表示进程没告诉 systemd 自己已就绪就结束了：它转入了后台，或者刚启动就失败了。
    .advice = Type=notify 时请设置 daemonize no 和 supervised systemd；如果已经这样设了，原因在 logfile 指定的文件里。

service-failed--not-shown =
    .why = systemd 只看到它结束了，原因在服务器自己的日志里。通常是它的用户写不了日志文件或文件夹（dir）、bind 里有本机没有的地址（::1），或者端口已有程序占用。
    .advice = 请加上 logfile 指定的文件（常在 /var/log/redis），或者按[repair:start-server]，用同一个用户在终端里运行服务器。

service-command =
    .what = systemd 用来启动服务器的命令结束了，状态是 { $status }。

service-command--not-shown =
    .why = systemd 只看到它结束了，原因在服务器自己的日志里。通常是它的用户写不了日志文件或文件夹（dir）、bind 里有本机没有的地址（::1），或者端口已有程序占用。
    .advice = 请加上 logfile 指定的文件（常在 /var/log/redis），或者按[repair:start-server]，用同一个用户在终端里运行服务器。

volume =
    .what = 启动脚本在 { $file } 上失败了，之后的日志里没有服务器启动。

volume--permission =
    .why = 操作系统返回：{ $why }。
    .advice = 请把文件夹交给运行容器的用户，或者以文件夹属主的身份运行容器（user:、runAsUser、fsGroup）；网络共享常常不允许 chown。

flush =
    .what = { $writer } 上的数据被清空了。

flush--command =
    .why = 这前后的日志里没有从主节点同步，那就是客户端发了 FLUSHALL 或 FLUSHDB。
    .advice = 不是你的程序发的话，说明陌生人连得上端口：请关闭端口并设置密码。要找回这些键，请按[repair:repair-files]操作。

killed =
    .what = 有进程被外部强行结束了（信号 9）。

killed--not-shown =
    .why = 日志看不出是谁做的；最常见的是机器或容器内存耗尽时内核所为。
    .advice = 用 dmesg 或「docker inspect」（OOMKilled）确认；如果被结束的是服务器，请给它多于数据量的内存，并设置 maxmemory。启动之前，请按[repair:start-server]操作。

image =
    .what = 容器在启动服务器之前就退出了。

image--no-password =
    .why = 镜像要求设置密码，而 { $name }_PASSWORD 是空的。
    .advice = 请设置这个变量；如果只是外人访问不到的测试，也可以设置 ALLOW_EMPTY_PASSWORD=yes。

restart =
    .what = { $writer } 重新启动了，而此前的日志里没有关闭的记录。

restart--not-shown =
    .why = 如果这是同一个节点的完整日志，那就是它被杀掉了，或者机器宕机：这两种情况都不留日志。
    .advice = 请在 dmesg 或 kubectl describe pod 里查是否因内存不足被杀（OOMKilled，退出码 137）。

restart-loop =
    .what = { $writer } 一再重新启动，数据始终没有加载完。

restart-loop--not-shown =
    .why = 它既没有记录错误，也没有记录关闭，所以多半是被外部强行结束的：因为内存不足，或者因为探针。
    .advice = 查看 dmesg 或「kubectl describe pod」（OOMKilled、退出码 137）；内存上限必须大于数据量。

restart-early =
    .what = { $writer } 一遍又一遍地启动，日志里却始终没有准备好接受连接的记录。

restart-early--killed =
    .why = 它既没有记录错误，也没有记录关闭，所以多半是载入数据时被外部杀掉的：内存不足，或者探针失败。
    .advice = 请查看 dmesg 或 kubectl describe pod（OOMKilled、退出码 137）。内存上限必须大于数据量。

restart-early--background =
    .why = 每次运行都是刚读完配置就没有日志了。通常是 daemonize yes 让它转到了后台，容器随之退出。
    .advice = 在容器里，请设置 daemonize no 和 logfile ""。

stalled =
    .what = { $writer } 没有响应的时间超过了 watchdog-period，但没有崩溃。

stalled--busy =
    .why = 某条命令、fork 或磁盘让它卡住了，这一行下面的调用栈写着是哪一个。
    .advice = 请查看 SLOWLOG GET 和 LATENCY DOCTOR，找到原因后把 watchdog-period 设回 0。

memory =
    .what = { $writer } 能用的内存不够。

memory--clients =
    .why = 所有客户端的缓冲区合计超过了 maxmemory-clients（Redis 7.0 起），所以它关闭占用最多的连接。
    .advice = 请让那个客户端每次少取一些或读得快一些，或者调大上限。

memory--maxmemory =
    .why = maxmemory 非常小，或者小于已用的内存，所以它会淘汰键或拒绝写入。
    .advice = 请调大 maxmemory。不带单位的数字表示字节，所以要写成 2gb 这样。

module =
    .what = { $writer } 的一个模块报告了故障。

module--module =
    .why = 这一行来自模块，或者说的是模块，含义要查那个模块的手册。
    .advice = 请确认模块的版本与服务器匹配，数据也不是更高版本的模块写的。用不到它的话，删掉对应的 loadmodule 行。

waiting =
    .what = 启动脚本一直在等待，到日志结束也没有继续。

waiting--dns =
    .why = DNS 没有在 headless Service 下列出这个 Pod。
    .advice = 请检查集群的 DNS 和 clusterDomain，并确认 Service 设置了 publishNotReadyAddresses: true。

waiting--peer =
    .why = 所有节点都响应之后它才组建集群，而有一个节点没有响应。
    .advice = 请确认那个节点在运行、名字能解析，而且密码、网络策略和 sidecar 没有挡住脚本。
