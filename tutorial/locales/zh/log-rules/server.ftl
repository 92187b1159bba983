### Messages for tutorial/logs/rules/server.toml.

attack-file =
    .what = 有人让 { $writer } 把数据存到 { $dir } 里名为 { $name } 的文件，但没有存成。

attack-file--system-folder =
    .why = 正常的配置不会存到那里。这是一种已知的攻击：陌生人连上来，用 CONFIG SET 改掉 dir 和 dbfilename。
    .advice = 请对公网关闭端口并设置密码；把这台机器当作已遭入侵，重装系统，再按[repair:repair-files]从备份恢复。

attack-module =
    .what = 有人让 { $writer } 成为 { $told-addr } 的从节点，接着让它把 { $name } 当作模块载入。

attack-module--rogue-master =
    .why = 除非这两步都是你做的，否则这是一种已知的攻击：陌生人的主节点发来的不是数据，而是程序。
    .advice = 请对公网关闭端口并设置密码；把这台机器当作已遭入侵，重装系统，再按[repair:repair-files]从备份恢复。

attack-planted =
    .what = { $writer } 收到了假主节点发来的文件，或者有人让它把这样的文件当作模块载入。

attack-planted--rogue-master =
    .why = 这个文件名或 ID 来自已知的攻击工具，它们利用人人都能连上的节点运行自己的程序。
    .advice = 请对公网关闭端口并设置密码；把这台机器当作已遭入侵，重装系统，再按[repair:repair-files]从备份恢复。

attack-replica =
    .what = 有客户端让 { $writer } 成为公网地址 { $addr } 的从节点；从节点拒绝写入（READONLY），还会用主节点的数据换掉自己的。

attack-replica--stranger =
    .why = 除非这个地址是你的，否则这是一种已知的攻击，针对不用密码就能连上的服务器。
    .advice = 地址不是你的话，请对外关闭端口、设置密码，按[repair:keep-last-copy]让它脱离那个主节点，并检查机器和数据。

start-config =
    .what = { $writer } 因为配置的问题无法启动。

start-config--verb =
    .why = 这个程序不接受 start、stop、restart 之类的词，会把它当成文件名或设置。
    .advice = 只把配置文件交给这个程序；start、stop、restart 是给服务管理器（systemctl）用的。重启存有数据的节点，请按[repair:restart-server]操作。

start-config--host-name =
    .why = 哨兵解析不了配置里的一个主机名。
    .advice = 请设置 sentinel resolve-hostnames yes（Redis 6.2 起），并保证哨兵启动前名字已能解析；或者改用 IP 地址。

start-config--log-file =
    .why = 它不接受 { $row-row } 这一行：这个文件必须能打开。
    .advice = 请建好文件夹，让运行服务器的用户能写入文件夹和文件；用 systemd 时，文件夹还要列在 ReadWritePaths 里。

start-config--no-log =
    .why = 它打不开日志文件：{ $error-why }。
    .advice = 请创建 logfile 所在的文件夹，并让运行服务器的用户能写入；在容器里可以设置 logfile ""。

start-config--no-tls =
    .why = 它不认识 { $row-row } 这一行：TLS 需要 Redis 6.0 以上，而且编译时要启用 TLS。
    .advice = 请使用带 TLS 的安装包，或者用 make BUILD_TLS=yes 编译。

start-config--empty-password =
    .why = 密码这项设置没有值，或者不止一个值。通常是存放密码的变量为空，或者密码里有空格。
    .advice = 请设置那个变量（Docker Compose 写在 .env 文件里）并加上引号，或者删掉这项设置。

start-config--binary =
    .why = 交给它的文件是程序或模块，不是配置文件。
    .advice = 请把配置文件写在最前面，模块写在 --loadmodule 后面。

start-config--mark =
    .why = 它拒绝了一行注释（{ $row-row }），说明前面有看不见的字符，通常是 Windows 编辑器写入的 BOM。
    .advice = 请把文件另存为不带 BOM 的 UTF-8。

start-config--file-last =
    .why = 配置文件名写在了选项后面，成了这个选项多出来的一个值：{ $row-row }。
    .advice = 请把文件放在最前面：redis-server /path/redis.conf，选项写在后面。

start-config--one-argument =
    .why = 在 { $row-row } 里，选项和它的值连在一起，成了一个带引号的参数。
    .advice = 请把每个词作为单独的参数传入：在 Compose 或 Kubernetes 的列表里，--appendonly 和 no 是两项。

start-config--unknown-directive =
    .why = 这个版本不认识 { $row-row } 这一行，或者值的个数不对。
    .advice = 请改正或删掉这一行；如果文件来自别的版本，请换用那个版本，或者改用本版本自带的文件。

start-config--sentinel-state =
    .why = { $row-row } 这一行的节点在文件里已经有了，或者地址用不了；哨兵自己也会往文件里写这样的行。
    .advice = 请删掉重复或过时的那一行，并确认启动脚本没有往哨兵改写过的文件里追加内容。

start-config--not-a-sentinel =
    .why = 这是哨兵的配置文件，程序却按普通服务器启动了。
    .advice = 请改用 redis-sentinel 这个程序，或者加上 --sentinel。

start-config--replica-in-cluster =
    .why = 文件里同时有 cluster-enabled yes 和 replicaof（slaveof），两者不能并用。
    .advice = 请删掉不该有的那一个；集群里的节点要按[repair:repair-replication]指定主节点。

start-config--unknown-master =
    .why = 哨兵配置里有一行写了某个主节点的名字，但在它之前没有同名的 sentinel monitor 行。
    .advice = 请在各行使用同一个名字，并把 sentinel monitor 放在其他行之前。

start-config--reason =
    .why = 它不接受 { $row-row } 这一行，并在下面写了理由。
    .advice = 请改正或删掉这一行，再按[repair:start-server]操作。

start-config--values =
    .why = { $row-row } 这一行的值太少或太多，或者有本版本不接受的值。
    .advice = 请一行只写一项设置，后面不要加注释；如果文件由脚本或模板生成，请查有没有变量为空，或者换行丢了。

start-config--folder =
    .why = 它进不了 { $row-row } 这一行指定的文件夹。
    .advice = 请建好这个文件夹（用容器的话要建在容器里），并交给运行服务器的用户。

start-config--line =
    .why = 它不接受 { $row-row } 这一行。
    .advice = 请改正这一行；服务器在它下面写了理由。

start-config--missing =
    .why = 它打不开文件 { $file }。
    .advice = 请检查路径，以及运行服务器的用户能否读取；在容器里，还要确认挂载的是文件而不是文件夹。

start-config--sentinel-file =
    .why = 哨兵把状态存在配置文件里，现在没有可以写入的配置文件。
    .advice = 请把文件放进哨兵能写入的文件夹；如果它来自只读的挂载，先复制过去。

start-config--numbered =
    .why = 它拒绝了配置文件的第 { $place-n } 行：这项设置本版本不认识，或者值不对。
    .advice = 请改正或删掉那一行；如果文件来自别的版本，请运行那个版本，或者从本版本的配置文件改起。

start-config--not-shown =
    .why = 这些行里看不出是哪一行配置。
    .advice = 请按[repair:start-server]在终端里运行它：「>>>」后面是出错的那一行，下面是原因。

start-nodes-conf =
    .what = { $writer } 用不了自己的 nodes.conf，所以无法运行。

start-nodes-conf--line =
    .why = 它不接受文件里的这一行：{ $row }。
    .advice = 不要删掉这个文件，否则节点会丢掉 ID 和槽。请换回写这个文件的版本，或者按[repair:repair-files]重建它。

start-nodes-conf--damaged =
    .why = 它不接受文件的内容：文件已损坏，或者是别的版本写的。
    .advice = 不要删掉这个文件，否则节点会丢掉 ID 和槽。请换回写这个文件的版本，或者按[repair:repair-files]重建它。

start-nodes-conf--ended-first =
    .why = 它先是写不了这个文件，服务器因此结束；再次启动时文件锁还没释放，多半是旧进程里负责保存数据的子进程还在。
    .advice = 请检查文件夹所在的磁盘（df、dmesg）和打开文件数的限额，确认没有旧进程残留，再按[repair:start-server]操作。

start-nodes-conf--locked =
    .why = 另一个正在运行的节点锁住了同一个文件。
    .advice = 请先找到那个进程：如果它就是本节点，而且还在服务，就让它继续运行。两个不同的节点，则要各用各的 dir 或 cluster-config-file。

start-nodes-conf--permission =
    .why = 它的用户没有权限写那个位置：{ $error-why }。
    .advice = 请在 cluster-config-file 所在的文件夹挂载可写的卷，并把它交给运行服务器的用户（chown，或 securityContext 里的 fsGroup 和 runAsUser）。

start-nodes-conf--no-folder =
    .why = 这个文件所在的文件夹不存在。
    .advice = 请创建 cluster-config-file 或 dir 指定的文件夹，或者把卷挂载到那里。

start-nodes-conf--volume =
    .why = 磁盘或网络卷本身出了故障，或者不支持文件锁：{ $error-why }。
    .advice = 请检查卷和它的挂载（dmesg、存储系统的日志）；本地卷或块存储比 NFS 可靠。

start-nodes-conf--system =
    .why = 操作系统返回：{ $error-why }。
    .advice = 请检查剩余空间，以及运行服务器的用户能否写入文件夹 dir。

start-nodes-conf--not-shown =
    .why = 它写不了这个文件，日志没有说原因。
    .advice = 请检查剩余空间，以及运行服务器的用户能否写入文件夹 dir。

start-data =
    .what = { $writer } 载入不了数据，所以无法启动。

start-data--newer =
    .why = 文件的格式是 { $file-v }，本节点读不了。Redis 7.0 起写 10，7.2 起写 11，7.4 起写 12 或更大，Valkey 默认不接受后者；Valkey 9 写 80。
    .advice = 请使用写这个文件的版本或更高的版本。不要直接把文件拿走：主节点空了，从节点也会被清空。不用这个文件的话，请按[repair:repair-files]操作。

start-data--module =
    .why = 数据需要某个模块或命令，本节点没有。
    .advice = 请加载和原来相同的模块（loadmodule），rename-command 也要保持一致，再按[repair:start-server]操作。

start-data--module-data =
    .why = 有个模块读不了快照里属于它的部分：那是这个模块的另一个版本写的，或者文件不完整。
    .advice = 请载入写这个文件时的模块版本。文件不完整的话，请按[repair:repair-files]操作。

start-data--read-only =
    .why = 它的文件夹在只读的文件系统上，所以没法打开文件来写。
    .advice = 请给它一个可写的卷（dir）；如果这个卷本该可写，请在 dmesg 里查看是不是磁盘错误让它变成了只读。

start-data--permission =
    .why = 操作系统不让它打开自己的文件。
    .advice = 请用 chown 把文件夹 dir 和里面的文件交给运行服务器的用户；在 Kubernetes 里，给卷设置 fsGroup。

start-data--aof =
    .why = 它的 AOF 文件损坏或不完整，通常是因为断电、磁盘写满，或者两个节点写了同一个文件夹。
    .advice = 请按[repair:repair-files]操作。它会先查看从节点，因为截断文件会丢掉损坏处之后的全部内容。

start-data--snapshot =
    .why = 它的快照 dump.rdb 不完整、已损坏，或者根本不是快照。
    .advice = 请按[repair:repair-files]操作。不要直接把文件拿走：主节点空了，从节点也会被清空。

start-data--not-shown =
    .why = 除了上面的错误，这些行里看不出别的原因。
    .advice = 请确认 dir 和里面的文件存在、可以读取，再用 redis-check-rdb 或 redis-check-aof 检查。

start-port =
    .what = { $writer } 无法监听自己的地址，所以没有启动。

start-port--taken =
    .why = 已有进程在监听 { $error-where }，常常是另一个 Redis。
    .advice = 请用 ss -ltnp 找到它。如果是系统作为服务启动的 Redis，就直接使用它，里面可能有数据；否则换一个端口。

start-port--ipv6 =
    .why = 失败的是 IPv6 地址 { $error-where }（{ $error-why }）；通常是这台机器没有 IPv6。
    .advice = 请把这个地址从 bind 里去掉，比如只留 bind 127.0.0.1。

start-port--socket =
    .why = 它创建不了 Unix 套接字：{ $error-why }。
    .advice = 请创建 unixsocket 指定的文件夹，并让运行服务器的用户能写入；相对路径从 dir 算起。

start-port--foreign-address =
    .why = 这台机器没有 { $error-where } 这个地址。
    .advice = bind 里只能写本机的地址：没有 IPv6 就去掉 ::1，容器里用 0.0.0.0。

start-port--windows =
    .why = 它监听不了 { $error-where }；Windows 版在这里给不出有用的理由。最常见的是已有 Redis 服务占用了端口，或者端口由 Windows 保留。
    .advice = 请用 netstat -ano 和 netsh int ipv4 show excludedportrange protocol=tcp 查看；端口空闲的话，设置 bind 127.0.0.1，并确认服务器用的是这份配置文件。

start-port--system =
    .why = 对 { $error-where }，操作系统返回：{ $error-why }。
    .advice = 请检查 bind、port 和 unixsocket，是否已有服务器在运行，以及运行服务器的用户有没有权限。

start-port--not-shown =
    .why = 这些行里看不出原因，一般写在前一行。
    .advice = 请用 ss -ltnp 看端口是否已有程序占用；集群还需要端口加 10000 的那个端口。

start-other =
    .what = { $writer } 在启动的一个步骤上失败了。

start-other--system =
    .why = 它读不了 TLS 需要的文件：{ $error-why }。
    .advice = 请让运行服务器的用户能读这个文件，也能进入路径上的每个文件夹；在容器里，请检查挂载的位置。

start-other--tls =
    .why = 用配置里的证书和私钥，它没能启用 TLS。
    .advice = 请确认 tls-cert-file、tls-key-file 和 tls-ca-cert-file 存在，是 PEM 格式，运行服务器的用户也能读取。

start-other--module-needs =
    .why = 模块 { $name } 需要的库（或库的版本），这个系统里没有：{ $error-why }。
    .advice = 请使用为这个镜像构建的模块（Alpine 和 Debian 的不通用），或者安装那个库。

start-other--module-said =
    .why = 它加载不了模块 { $name }：{ $error-why }。
    .advice = 请确认文件存在、可执行，并且是为这个版本和系统构建的；或者删掉对应的 loadmodule。

start-other--module =
    .why = 它载入不了模块 { $name }。
    .advice = 请确认文件存在、可以执行，并且适用于这个版本和系统；或者删掉那行 loadmodule。

start-other--page-size =
    .why = 它的内存分配器 jemalloc 是按较小的内存页编译的，而本机内核的页更大；页大小为 16 或 64 KB 的 ARM 机器就是这样。
    .advice = 请换用较新的镜像或软件包、在本机编译，或者改用 4 KB 页的内核。

start-other--windows =
    .why = Windows 移植版启动时要在页面文件或自己的文件里预留整个堆，Windows 拒绝了。
    .advice = 请调小 maxheap（2.8 版）或 maxmemory，加大页面文件，并检查磁盘的剩余空间。

start-other--windows-service =
    .why = Windows 没有转达服务器给出的原因。通常是服务已经存在或正在运行、命令行没有管理员权限，或者 logfile 所在的文件夹不存在。
    .advice = 请查看 services.msc，创建那个文件夹，再用同一个配置文件手动运行 redis-server.exe，它会打印原因。

start-other--log-file =
    .why = 它打不开日志文件：{ $why }。
    .advice = 请建好 logfile 所在的文件夹，让运行服务器的用户能写入文件夹和文件。

start-other--acl =
    .why = 它载入不了用户：{ $why }。
    .advice = aclfile 指定的文件必须存在（可以是空的），里面只能有合法的 user 行。

start-other--socket =
    .why = 它建不了 Unix 套接字：{ $why }。
    .advice = 请建好 unixsocket 所在的文件夹，并让运行服务器的用户能写入。

start-other--threads =
    .why = 操作系统不让它创建线程；在旧版 Docker 里运行新镜像时就会这样。
    .advice = 请升级 Docker 和 libseccomp，或者换用较旧的或 Alpine 镜像；不在容器里的话，请检查进程数的上限。

start-other--locale =
    .why = LANG 或 LC_ALL 指定的 locale 在这个系统里不存在，Redis 7.2 及以后的版本会因此退出。
    .advice = 请在它的环境里设置 LC_ALL=C，或者安装那个 locale。

start-other--said =
    .why = 原因在这一行里：某项设置、某个文件或系统的某个限额不符合要求。
    .advice = 请改正这一行提到的问题。想看完整的输出，请按[repair:start-server]在终端里运行它。

start-other--kernel =
    .why = 它发现（或无法排除）ARM64 内核的一个缺陷，这个缺陷会损坏快照。
    .advice = 请升级内核，或者设置 ignore-warnings ARM64-COW-BUG，自己承担风险。

crash-absurd =
    .what = { $writer } 的一个进程一次申请 { $n } 字节，随即结束。

crash-absurd--length =
    .why = 没有服务器需要这么多内存：是内存或文件里的某个长度坏了，原因是程序缺陷或硬件故障，加内存没有用。
    .advice = 请升级到最新的补丁版本，用 redis-check-rdb 检查文件，并把完整的崩溃报告发给开发者。

crash-memory =
    .what = 内存用完，一个进程结束了。

crash-memory--kernel =
    .why = 机器或容器的内存到了上限，内核杀掉了 { $program }。
    .advice = 请把 maxmemory 设得比上限低得多，因为保存和复制还要额外的内存；或者增加内存。启动之前，请按[repair:start-server]操作。

crash-memory--refused =
    .why = { $writer } 申请 { $n } 字节内存，没有得到。
    .advice = 请把 maxmemory 设得远低于机器的内存，或者加内存；32 位的程序最多只能用约 3 GB。启动之前，请按[repair:start-server]操作。

crash-module =
    .what = { $failed-writer } 崩溃了，调用栈里有 { $name } 的代码。

crash-module--loading =
    .why = 这个模块当时正在读快照里属于它的部分，所以每次用这个文件启动都会再崩溃，而没有这个模块又载入不了文件。
    .advice = 请试试模块的最新版本或写这个文件的版本，并把报告发给模块的开发者。哪个版本都载入不了的话，请按[repair:repair-files]操作。

crash-module--check =
    .why = 有一项自检没通过（{ $check-check }）；这是服务器或这个模块的缺陷，模块不属于服务器本身。
    .advice = 请升级服务器和模块；如果再次发生，请把完整的崩溃报告发给两边的开发者。

crash-module--suspect =
    .why = 这个文件是模块或别的库，不是服务器本身，所以它的嫌疑最大。
    .advice = 请把它升级到与服务器匹配的版本，或者不载入它。如果再次发生，请把完整的崩溃报告发给它的开发者。

crash-child =
    .what = 为 { $writer } 保存数据的子进程崩溃了，这次保存失败；服务器本身还在运行。

crash-child--signal =
    .why = 它收到了信号 { $signal }；出错的位置看调用栈。模块、内存里损坏的数据或硬件故障都可能造成这种情况。
    .advice = 最近的数据可能只在内存里，重启必须按[repair:restart-server]操作。请升级服务器和模块，并把完整的崩溃报告发给开发者。

crash-forked =
    .what = 负责保存数据的进程崩溃了，这次保存失败，写入可能遭到拒绝（MISCONF）；崩溃的不是服务器本身。

crash-forked--paging-file =
    .why = Windows 错误 0x5af 表示页面文件太小：Windows 版保存数据时，需要页面文件里有和数据一样大的空间。
    .advice = 请加大页面文件或交给 Windows 自动管理，给它所在的磁盘留出空间，并设置 maxmemory。

crash-forked--memory =
    .why = 调用栈表明它申请内存没有成功。
    .advice = 请把 maxmemory 设得明显低于机器的内存，或者增加内存；在 Windows 上请加大页面文件。

crash-forked--bug =
    .why = 常见的原因是程序缺陷、内存里的数据损坏、硬件故障，在 Windows 上还可能是页面文件太小。
    .advice = 最近的数据可能只在内存里，重启必须按[repair:restart-server]操作。请升级服务器和模块，并把完整的崩溃报告发给开发者。

crash-saving =
    .what = 为 { $writer } 保存数据的进程崩溃了，这次保存失败，写入可能遭到拒绝（MISCONF）。

crash-saving--signal =
    .why = 它在遍历键的时候收到了信号 { $signal }：原因是程序缺陷、内存里的数据损坏，或者硬件故障。
    .advice = 最近的数据可能只在内存里，重启必须按[repair:restart-server]操作。请升级服务器，并检测机器的内存。

crash-bug =
    .what = { $writer } 崩溃了。

crash-bug--hardware =
    .why = 崩溃后的测试发现这台机器的内存有错误。
    .advice = 请把节点换到别的机器上，并用 memtest86 检测这台机器。

crash-bug--asked =
    .why = 它当时在执行 DEBUG 命令，其中有些就是故意让节点崩溃的。
    .advice = 请查明是谁发的，并用 ACL 或 enable-debug-command no（Redis 7.0 起）禁止它。

crash-bug--clock =
    .why = 它无法读取系统时钟。在旧版 Docker 上运行新镜像时会这样，32 位 ARM 上尤其常见。
    .advice = 请升级宿主机的 Docker 和 libseccomp，或者换用旧一些的镜像。

crash-bug--sent =
    .why = 另一个进程向它发送了信号 { $failed-signal }，节点收到后会写崩溃报告并退出。这一行写着是哪个进程。
    .advice = 请查明这个 PID 是什么程序。PID 1 加信号 6，通常是 systemd 的看门狗（WatchdogSec）。

crash-bug--snapshot =
    .why = 它处理快照的代码里有一项自检没通过（{ $failed-check }）；如果发生在启动时，说明 dump.rdb 已损坏，或者来自更新的版本。
    .advice = 请用 redis-check-rdb 检查文件。文件完好就换用较新的版本，否则请按[repair:repair-files]操作。

crash-bug--check =
    .why = 它的一项内部检查没通过（{ $failed-check }），说明程序有缺陷，或者数据已损坏。
    .advice = 请升级到最新的补丁版本；再出现的话，把完整的崩溃报告发给服务器的开发者。

crash-bug--instruction =
    .why = 信号 4 是非法指令：最常见的是服务器或模块用到了这个处理器（或它的模拟器）没有的功能。
    .advice = 请换用适合这个处理器的版本（苹果机器用 arm64）、让虚拟机使用宿主机的 CPU 类型，或者去掉调用栈里的那个模块。

crash-bug--keydb =
    .why = KeyDB { $failed-v } 收到了信号 { $failed-signal }：这是程序缺陷（常出在线程共用的部分），或者内存故障。
    .advice = 有更新的版本就升级，并试试 server-threads 1；如果再次发生，请报告问题，或者改用 Valkey 或 Redis。

crash-bug--function =
    .why = { $failed-server } { $failed-v } 收到了信号 { $failed-signal }，调用栈里有 { $frame-place }。这是程序缺陷（往往已在后续版本修复），或者是内存故障。
    .advice = 请升级到最新的补丁版本。如果再次发生，请检测内存（redis-server --test-memory 4096），并把完整的崩溃报告发给开发者。

crash-bug--signal =
    .why = { $failed-server } { $failed-v } 收到了信号 { $failed-signal }，通常说明服务器或模块有缺陷，或者内存有故障。
    .advice = 请升级服务器和模块；再出现的话，检测机器的内存，并把完整的崩溃报告发给开发者。

crash-bug--windows =
    .why = Windows 移植版遇到了异常（{ $failed-kind }）；位置看调用栈。
    .advice = 请检查可用内存和页面文件；微软的移植版已不再维护，请改在 WSL、Docker 或 Linux 上运行新版服务器。

crash-bug--windows-saving =
    .why = 崩溃发生在 Windows 版用来保存数据的 fork 模拟代码里；它需要页面文件里有和数据一样大的空间。
    .advice = 请加大页面文件并设置 maxmemory；根本的办法是在 WSL、Docker 或 Linux 下运行新版服务器。

crash-bug--command =
    .why = 它当时正在执行 { $running-command }；执行命令时崩溃，是服务器或模块的缺陷。
    .advice = 请升级到最新的补丁版本；如果再次发生，请把完整的崩溃报告发给开发者。

crash-bug--aborted =
    .why = Windows 版自己中止了（ABORT）；申请不到内存或自检没通过时，它就会这样。
    .advice = 请检查空闲内存和页面文件，并设置 maxmemory；根本的办法是在 WSL、Docker 或 Linux 下运行新版服务器。

crash-bug--not-shown =
    .why = 这些行里既没有信号，也没有失败的那项自检。
    .advice = 请加上完整的报告，从 BUG REPORT START 到 END。

crash-part =
    .what = { $writer } 崩溃了：这是它的崩溃报告的一部分。

crash-part--beginning =
    .why = 写明信号或哪项检查失败的行在报告开头，不在这些行里。
    .advice = 请加上完整的报告，从 BUG REPORT START 到 END。

save-failing =
    .what = { $writer } 无法把数据写到磁盘，因此可能拒绝写入（MISCONF）、无法给从节点同步，或者拒绝停止。

save-failing--no-fork =
    .why = 操作系统拒绝启动保存数据的子进程：{ $error-why }。
    .advice = 请在宿主机上执行 sysctl vm.overcommit_memory=1，并用 maxmemory 给数据之外留出内存。

save-failing--disk-full =
    .why = 磁盘满了。
    .advice = 请给文件夹 dir 腾出或增加空间；保存成功之前不要重启，最近的数据可能只在内存里。

save-failing--short-write =
    .why = 写 AOF 时磁盘只写入了一部分，磁盘满了就会这样。
    .advice = 请用 df 检查目录（dir）所在的磁盘，腾出空间，但不要动服务器自己的文件；之后它会自动恢复写入。

save-failing--read-only =
    .why = 它的文件夹 { $error-dir } 在只读的文件系统上。
    .advice = 请让 dir 指向可写的卷（systemd 下还要加入 ReadWritePaths），或者用 save "" 停止保存；如果这个文件夹不是你设的，可能有人通过开放的端口改了它。最近的数据可能只在内存里，需要重启的话，请按[repair:restart-server]操作。

save-failing--denied =
    .why = 它没有权限写自己的文件夹 dir；说明这一点的那一行让 systemctl 缩短了。
    .advice = 请用 CONFIG GET dir 查出文件夹，把它交给运行服务器的用户（chown）；SELinux 和单元文件的 ReadWritePaths 也可能禁止写入。

save-failing--permission =
    .why = 它不能在 { $error-dir } 里写入：{ $error-why }。
    .advice = 请把这个文件夹交给节点的用户（chown，Kubernetes 里用 fsGroup），或者让 dir 指向别处。只当缓存用的话，可以用 save "" 停止保存。如果这个文件夹不是你选的，可能有人通过开放的端口改了它。

save-failing--aof-permission =
    .why = 它不能在文件夹 dir 里新建 AOF 文件。
    .advice = 请用 CONFIG GET dir 确认文件夹是你设的那个，并把它交给运行服务器的用户（chown，Kubernetes 里用 fsGroup）；不是的话，可能有人通过开放的端口改了它。

save-failing--folder-gone =
    .why = 它的文件夹 dir 已经不存在：服务器运行期间，文件夹被删除或卸载了。
    .advice = 请重建文件夹或重新挂载卷，再存到一个存在的文件夹（允许的话用 CONFIG SET dir，再 BGSAVE），或者把键复制到另一台服务器。数据可能只在内存里，需要重启的话，请按[repair:restart-server]操作。

save-failing--system =
    .why = 操作系统返回：{ $error-why }。
    .advice = 请用 CONFIG GET dir 和 CONFIG GET dbfilename 查看保存位置，确认文件夹存在、有空间、可以写入。

save-failing--killed =
    .why = 保存数据的子进程被信号 9 杀掉了；日志里看不出是谁发的，一般是内存用完时内核发的。
    .advice = 请用 dmesg 确认，再调低 maxmemory 或增加内存：写入多的时候，保存可能再占用一份数据大小的内存。

save-failing--crashed =
    .why = 负责保存的进程崩溃了，信号是 { $child-n }；这是服务器或模块的缺陷，或者内存故障，不是磁盘的问题。
    .advice = 请升级服务器和模块；如果再次发生，请测试机器的内存，并在日志里查找 BUG REPORT。

save-failing--no-room =
    .why = 负责保存的进程在页面文件里找不到足够的空间：Windows 版需要那里有和数据一样大的空间。
    .advice = 请加大页面文件或交给 Windows 自动管理，给它所在的磁盘留出空间，并设置 maxmemory。

save-failing--paging-file =
    .why = Windows 错误 0x5af 表示页面文件太小：Windows 版保存数据时，需要页面文件里有和数据一样大的空间。
    .advice = 请加大页面文件或交给 Windows 自动管理，给它所在的磁盘留出空间，并设置 maxmemory。

save-failing--windows-ended =
    .why = 保存在 Windows 版独有的代码里失败了，服务器也随之结束：日志里紧接着就是一次新的启动。
    .advice = 请检查页面文件和服务的权限，别让杀毒软件扫描 dir；根本的办法是在 WSL、Docker 或 Linux 下运行新版服务器。

save-failing--windows =
    .why = 保存失败在 Windows 移植版特有的代码里；日志里看不出是内存、权限还是别的程序造成的。
    .advice = 请检查页面文件、磁盘空间和服务对 dir 的权限，并让杀毒软件跳过它；根本的办法是在 WSL、Docker 或 Linux 上运行新版服务器。

save-failing--descriptors =
    .why = 它打开的文件和连接超过了自己能处理的数量；原因不在磁盘。
    .advice = 请查看 /proc/PID/fd：如果多数是管道，那是失败的重写遗留的，请按[repair:restart-server]升级；否则请查找从不关闭连接的客户端。

save-failing--rewrite =
    .why = 对新的 AOF 文件，操作系统返回：{ $error-why }。
    .advice = 请确认文件夹 dir 存在、有空间，并且只有这个节点在用，再试一次 BGREWRITEAOF。

save-failing--rewrite-killed =
    .why = 重写 AOF 的子进程被信号 9 杀掉了，一般是内存用完时内核发的。
    .advice = 请用 dmesg 确认，再调低 maxmemory 或增加内存。

save-failing--not-shown =
    .why = 写着原因的那一行不在其中。通常是磁盘满了、文件夹（dir）不可写，或者内存不够 fork。
    .advice = 请检查 df、dir 的属主和 vm.overcommit_memory=1，再试一次 BGSAVE。stop-writes-on-bgsave-error no 可以暂时放行写入，但数据仍然没有保存。
