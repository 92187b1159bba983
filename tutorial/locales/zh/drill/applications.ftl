## Terminal lines for the applications of the Lab.

apps-hint = help apps                           # 锁、从节点读取等模拟应用
apps-only-in-lab = 这条命令用来控制模拟应用。请在实验台中输入，或使用本课的按钮。
apps-usage = 用法：{ $form }
apps-limit = “{ $name }”必须在 { $min } 到 { $max } 之间。
apps-no-server = 没有 { $n } 这个节点。
apps-not-running = 没有名为 { $n } 的应用在运行。
apps-other-kind = 名称 { $n } 已被另一类应用使用。
apps-too-many = 一次运行最多使用 { $n } 个应用名称，请复用已有的名称。
apps-busy = { $n } 未完成的命令太多，请先让时间继续。
apps-too-much-data = 一次运行中，“load fill”最多写入 { $n }。
apps-help =
    lock start A lease 10s work 8s      # 加锁；再启动一个 B 来争抢
    reader start R from replicas        # 写入一个键再读回来
    load start rate 200 share 60        # 60% 的读请求集中在一个键
    pipeline start P resend all         # 成批发送命令
    subscriber start Sub                # 订阅频道
    subscriber publisher Pub every 1s   # 向这个频道发布消息
    sync speed 50kb                     # 限制每秒的复制流量
    pause A 12s                         # 还有 resume A 和 stop A
    这些是模拟器的命令，不是 Redis 命令。输入 lock、reader、load、pipeline、subscriber 或 sync help 可查看更多选项。
