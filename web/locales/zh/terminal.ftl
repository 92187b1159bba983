# 终端。

gloss-moved = 这个键的槽由另一个节点负责，请把命令发给它。redis-cli -c 会自动跟随重定向。
gloss-ask = 这个槽正在迁走，这个键已经不在这里。先对新节点发 ASKING，再发一次命令。
gloss-tryagain = 这个槽正在迁移，命令里的键分布在两个节点上。请在迁移完成后重试。
gloss-crossslot = 一条命令里的键必须在同一个槽。加上相同的哈希标签即可：{"{"}user1{"}"}.a 和 {"{"}user1{"}"}.b。
gloss-clusterdown = 这个节点现在不提供服务：有的槽没有节点负责，或者它只联系得上少数主节点。
gloss-readonly = 这个节点是从节点，只有它的主节点接受写入。
gloss-wrongtype = 这个键存的是另一种类型的值。用 TYPE 看看是哪一种。
gloss-unknown = Slotscope 还没有这条命令，真实的服务器也许有。
gloss-node = 当前节点不认识这个节点 ID。用 CLUSTER NODES 查看它已知的 ID。
gloss-master = 它已经是主节点，这条命令要发给它的从节点。
gloss-force = 主节点没有响应，没法把最后的数据交出来。FORCE 不等它，但还要过半主节点投票；TAKEOVER 连投票也不用。

drills = 值班演练
drills-failed = 演练没能继续，之前的步骤还在。原因：{ $error }
drills-retry = 再试一次

terminal-title = 终端
terminal-copy = 复制
terminal-fold = 收起
terminal-open = 展开
terminal-enlarge = 放大
terminal-shrink = 缩小
terminal-output = 终端输出
terminal-empty = 命令和响应会显示在这里。
terminal-examples = 试试这些命令：
terminal-drill-welcome = 这个终端能操作所有节点。试试这些命令：
terminal-typed = 手动输入
terminal-by-lesson = 由课程发送
terminal-new-attempt = 集群已重置
terminal-new-screen = 以上是前几屏的命令
terminal-rewind = 回退到这条命令
terminal-answer = 这是什么意思？
terminal-command = 命令
terminal-server = 接收命令的节点
terminal-type = 输入命令，或输入 help
terminal-type-answer = 请回答 redis-cli 的问题
terminal-click-server = 点击节点，即可向它发送命令
terminal-send = 执行
terminal-interrupt = 中断（Ctrl+C）
terminal-drill-over = 演练已结束，不能再输入命令。
terminal-failed = 命令没有执行，请再试一次。原因：{ $error }
terminal-keypad = 点选命令里的词
terminal-earlier = 上一条命令
terminal-complete = 自动补全
terminal-delete-word = 删除最后一个词
terminal-on-copy = 这一屏的命令在另一个相同的集群上执行，不影响课程和画面。
