## The forms of named applications in the Lab.

form-lines = 对应的终端命令：
action-lock = 分布式锁
action-lock-about = 两个应用争抢同一把锁
form-lock = A 和 B 轮流持有一把锁，锁在 { $a } 秒后过期，每次业务耗时 { $d } 秒。加锁方式：{ $b }。写数据库时：{ $c }
choice-lock-master = 只在一个主节点加锁
choice-lock-wait = 等从节点确认（WAIT 1）
choice-lock-redlock = Redlock，使用多台独立服务器
choice-no-fencing = 不带 fencing token
choice-fencing = 带上 fencing token
form-new-run = Redlock 不使用集群，因此会用五台独立服务器重新开始。
result-lock = A 和 B 开始争抢这把锁
result-lock-note = 挂起持锁的应用，等锁过期后再恢复它。
action-reader = 从节点读取
action-reader-about = 写入一个键，再把它读回来
form-reader = R 每 { $a } 毫秒写一次键，然后 { $b }
choice-read-replica = 读从节点
choice-read-after-wait = WAIT 1 成功才读从节点
choice-read-master = 读主节点
result-reader = R 开始读写它的键
result-reader-note = 在「网络」菜单中，给这个键的主从节点之间增加延迟或断开连接，再观察读到旧值的次数。
action-load = 不均匀负载
action-load-about = 大量读请求集中在一个热键上
form-load = 每秒读 { $a } 次，其中 { $b } % 读同一个热键。读取方式：{ $c }
choice-hot-master = 只读主节点
choice-hot-replicas = 主节点和从节点都读
choice-hot-copies = 轮流读 8 个内容相同的键
choice-hot-cache = 读本地缓存（5 秒）
result-load = 负载已启动
result-load-note = 再次打开这个表单，可以比较热键的其他读取方式。
action-writer = 大量写入
action-writer-about = 写满一个主节点的复制积压缓冲区
form-writer = W 每秒向一个主节点写入 { $a } KB。
result-writer = W 每秒写入 { $a } KB
result-writer-note = 想观察重新同步，先在「网络」菜单中限制带宽，再断开这个主节点与从节点的连接，稍后恢复。
action-link-speed = 限制带宽
action-link-speed-about = 限制主节点向从节点发送数据的速度
form-link-speed = 每个主节点每秒最多向每个从节点发送 { $a } KB。输入 0 表示不限速。
result-link-speed = 带宽已设置
result-link-speed-note = 它只影响复制，并且一直有效，直到你在这里修改。想看到效果，请在「应用」菜单中启动「大量写入」。
action-pipeline = 管道
action-pipeline-about = 向多个主节点成批发送命令
form-pipeline = P 每 { $a } 毫秒用一批命令给三个计数器各加一。有命令失败时，重发 { $b }
choice-resend-all = 整批命令
choice-resend-refused = 确定没有执行的命令
result-pipeline = P 开始成批发送命令
result-pipeline-note = 杀掉一个主节点，再比较三个计数器。
action-subscriber = 发布订阅
action-subscriber-about = 一个发布者和一个会重连的订阅者
form-subscriber = Pub 每 { $a } 毫秒向 Sub 发一条带编号的消息，使用 { $b }
choice-channel-plain = 普通频道（PUBLISH）
choice-channel-sharded = 分片频道（SPUBLISH）
result-subscriber = Pub 开始发布，Sub 开始订阅
result-subscriber-note = 杀掉 Sub 连接的节点。下一条消息到达时，会统计漏收了多少条。

## The running applications.

lab-apps = 运行中的应用
lab-fact-double-holders = 同时持锁次数
lab-fact-stale-reads = 读到旧值
lab-fact-missed-messages = 漏收消息
lab-app-holding = 认为自己持有锁
lab-app-waiting = 正在等锁
lab-app-paused = 已挂起 · { $status }
lab-app-pause = 挂起
lab-app-resume = 恢复
lab-app-stop = 停止

## The Events tab.

app-event-started = 应用 { $app } 启动
app-event-paused = 应用 { $app } 挂起
app-event-resumed = 应用 { $app } 恢复运行
app-event-stopped = 应用 { $app } 停止
app-event-acquired = { $app } 获得了锁
app-event-released = { $app } 完成工作，尝试释放锁
app-event-lock-lost = { $app } 发现自己已失去锁
app-event-double-holder = { $other } 和 { $app } 都认为自己持有锁
app-event-late-accepted = 新的持锁者已经写入，数据库仍接受了 { $app } 的写入
app-event-late-refused = { $app } 的 fencing token 已过时，数据库拒绝了它的写入
app-event-stale = { $app } 从 { $port } 读到旧值
app-event-full-resync = { $replica } 开始从 { $master } 全量同步
app-event-partial-resync = { $replica } 开始从 { $master } 部分同步
app-event-resync-done = { $replica } 已恢复对 { $master } 的复制
app-event-resync-overflow = 输出缓冲区超过上限，{ $master } 断开了 { $replica }
app-event-resync-interrupted = { $replica } 与 { $master } 的同步中断
app-event-unknown = { $app } 没有收到 { $port } 的响应，无法确定命令是否已执行
app-event-not-run = { $app } 的一条命令没有在 { $port } 上执行
app-event-subscribed = { $app } 在 { $port } 上订阅
app-event-disconnected = { $app } 在 { $port } 上的订阅中断
app-event-missed = { $app } 漏收了 { $n } 条消息

## The run for Redlock.

lab-independent = 这些服务器相互独立，不共享数据。
lab-size-independent = { $n } 台独立服务器
problem-not-cluster-mode = 这些服务器没有开启集群模式。
