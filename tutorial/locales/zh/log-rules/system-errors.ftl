### Messages for tutorial/logs/rules/system-errors.toml.

system-error-disk-full =
    .why = 这表示磁盘已满，或者这个用户的配额已用完。
    .advice = 用「df -h」和「df -i」检查，先腾出或增加空间，再考虑重启。

system-error-read-only =
    .why = 这表示该位置是只读挂载的，或者被沙箱设成了只读。
    .advice = 请改用可写的卷；在 systemd 下把目录加进 ReadWritePaths，并在 dmesg 里查看有没有磁盘错误。

system-error-permission =
    .why = 这表示进程的用户无权使用该文件、目录或端口。
    .advice = 对比文件的属主（「ls -ln」）和进程的用户，用 chown 或 fsGroup 改正；SELinux 和 AppArmor 也可能禁止访问。

system-error-privilege =
    .why = 这表示进程缺少某项特权，在容器里和网络共享上很常见。
    .advice = 请在宿主机上完成这一步，或者检查进程的用户、capabilities 和 seccomp 配置。

system-error-memory =
    .why = 这表示系统拒绝再给进程分配内存。
    .advice = 在宿主机上设置 vm.overcommit_memory=1，并让 maxmemory 明显低于机器或容器的内存。

system-error-taken =
    .why = 这表示端口已被另一个进程占用。
    .advice = 请用 ss -ltnp 找到它。确定它没有你需要的数据，才可以停掉它；否则换一个端口。

system-error-address =
    .why = 这表示本机没有这个地址（常见于 IPv6），或者本地端口已用完。
    .advice = 对照「ip addr」检查 bind；如果是向外的连接，用「ss -s」看看连接数。

system-error-files =
    .why = 这表示打开的文件和连接数已达上限。
    .advice = 请提高上限（systemd 的 LimitNOFILE、ulimit -n），并查找从不关闭连接的客户端。

system-error-plain =
    .why = 这表示一方使用 TLS，另一方没有。
    .advice = 让两边一致：tls-port、tls-replication、tls-cluster，以及客户端的 --tls。

system-error-certificate =
    .why = 这表示证书缺失、已过期或不受信任。
    .advice = 用「openssl verify」检查两边证书的有效期和 CA，并检查 tls-auth-clients。

system-error-refused =
    .why = 这表示那个地址上没有进程在监听，或者防火墙拒绝了连接。
    .advice = 检查那边的服务器是否在运行，以及它的 port 和 bind；在容器里，127.0.0.1 指的是容器自己。

system-error-no-route =
    .why = 这表示那个地址上的机器无法到达：它已关机、换了地址，或者被防火墙挡住了。
    .advice = 把这个地址和对方现在的地址对比一下，再检查路由和防火墙。

system-error-timeout =
    .why = 这表示对方没有及时响应：它已不在、卡住了，或者数据包被丢弃了。
    .advice = 在同一台机器上试连那个地址和端口，并检查防火墙和网络策略。

system-error-reset =
    .why = 这表示对方或中间的某个设备关闭了连接。
    .advice = 查看对方同一秒的日志，并检查代理，以及两边的 TLS 设置是否一致。

system-error-name =
    .why = 这表示主机名无法解析成地址。
    .advice = 在同一个容器里用「getent hosts」试试这个名字；Pod 或容器的名字只在它运行时才存在。

system-error-busy =
    .why = 这表示文件正被占用，或者它是一个挂载点，例如把单个文件挂载进了容器。
    .advice = 请挂载目录，而不是单个文件。

system-error-folder =
    .why = 这表示本该是文件的地方是一个目录；挂载的文件不存在时，Docker 就会建一个目录。
    .advice = 请改正路径或挂载；挂载留下的空文件夹可以用 rmdir 去掉。

system-error-missing =
    .why = 这通常表示文件或路径中的某个目录不存在。
    .advice = 按进程看到的样子检查路径；如果有容器，要在容器里检查。

system-error-device =
    .why = 这表示磁盘或网络卷本身出了故障。
    .advice = 趁服务器还在运行把数据复制到别处，然后查看 dmesg 并检查这个卷。

system-error-processor =
    .why = 这通常表示程序是为另一种处理器构建的。
    .advice = 请使用适合本机（「uname -m」）的镜像或软件包。
