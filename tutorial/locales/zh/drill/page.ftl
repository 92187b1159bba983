### The drill screens of the web page.

## The list of drills

page-shelf = 今晚你值班：找出原因，动手修好，再看修得怎么样。
page-shelf-how = 你只有一条告警和一个终端，看不到集群的画面。思考的时候，时钟暂停。
page-level-1 = 入门
page-level-2 = 中等
page-level-3 = 较难
page-level-4 = 最难
page-minutes = { $n } 分钟
page-after = 先学第 { $lessons } 课
page-after-one = 先学第 { $lessons } 课
page-go-on = 继续演练 { $n }
page-month = 本月演练（{ $month }）
page-month-same = 所有人题目相同。

## The form for a pasted outage

page-own = 你自己的上一次故障
page-own-short = 粘贴你的集群节点，勾出哪些宕机了，它就成了一次演练。
page-own-how = 粘贴故障之前 `redis-cli CLUSTER NODES` 的输出。文本只在这个浏览器里读取，不会上传。
page-own-field = CLUSTER NODES 的输出
page-own-died = 哪些服务器宕机了？
page-master = 主节点
page-replica-of = { $n } 的从节点
page-was-down = 本来就没在运行
page-own-for-good = 它们彻底坏了，无法再启动
page-own-link = 这次演练的网址和指向它的链接里都带着你粘贴的文本，包括服务器的地址。
page-own-begin = 开始演练

## Links

page-link-later = 这个链接来自更新版本的 Slotscope。请用那个版本打开，或者在下面选一个演练。
page-link-damaged = 这个链接无法读取，可能复制时被截断了。请在下面选一个演练。
page-link-partial = 这个链接缺了结尾，读出了 { $n } 步。你可以从这里继续。

## The incident

page-drill-n = 演练 { $n }
page-busy = 正在计算……
page-alert = 告警
page-servers = 服务器
page-clock-stands = 时钟已暂停。每条命令占用 { $n } 秒。
page-colleague = 同事
page-seconds = { $n } 秒
page-wait-10 = 等 10 秒
page-wait-10-short = +10 秒
page-wait-60 = 等 1 分钟
page-wait-60-short = +1 分
page-ask = 问同事
page-ask-short = 问同事
page-stage = 看集群画面
page-stage-short = 画面
page-back = 收起集群画面
page-back-short = 返回
page-done = 修好了
page-then-watched = 之后会观察集群一段时间。
page-then-again = 之后会观察集群一段时间，再注入一次故障。
page-application = 应用
page-failing = 出现写入失败
page-no-errors = 告警以来没有错误
page-errors = 告警以来 { $n } 次错误

## The debrief

page-prices-left = 正在逐条去掉命令并重放：还剩 { $n } 条……
page-no-changes = 你没有执行过改动集群的命令。
page-from-here = 从这里重来
page-before-line = 回到这条命令之前：{ $line }
page-see = 看事情的经过
page-see-lost = 看写入怎么丢的
page-try-again = 再试一次
page-next = 下一个演练
page-all = 全部演练
page-ways-on = 接下来
page-other-cause = 同样的告警，换个原因
page-replay = 从头再来
page-lesson = 第 { $n } 课讲了原理
page-copy-link = 复制链接
page-copy-post-mortem = 复制故障复盘
page-transcript = 看终端记录
page-picture = 看集群画面
page-play = 播放
page-pause = 暂停
page-time = 集群画面的时间
page-turn-line = 这条命令导致写入丢失
page-turn = 第一次丢失的写入
page-key-look = 查看
page-key-change = 改动
page-key-failed = 失败的写入
page-key-lost = 丢失的写入（标在收到 OK 的时刻）
page-key-before = 告警之前，不计入
page-key-ring = 故障原因所在的节点
