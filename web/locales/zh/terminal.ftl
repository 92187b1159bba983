# 终端。

console-empty = 在下面输入命令，例如 SET greeting hello。命令会发给选中的服务器，和 redis-cli 一样。
console-placeholder = 输入命令
console-pieces = 命令片段
console-earlier = 上一条命令
console-follow = 跟随重定向，与 redis-cli -c 相同
console-quotes = 引号没有配对，命令没有发出。
console-no-port = 没有节点使用这个端口。
console-no-address = 你的集群在这个主机和端口上没有服务器。不写 -p 时，端口是 6379。
console-busy = …
console-port-taken = 这个端口上已经有服务器在运行。

gloss-moved = 这个键的槽归另一个节点，去问那个节点。redis-cli -c 会自动去问。
gloss-ask = 这个槽正在迁走，这个键已经不在这里。先对新节点发 ASKING，再发一次命令。
gloss-tryagain = 这个槽正在迁移，命令里的键分在两边。迁完再试。
gloss-crossslot = 一条命令里的键必须在同一个槽。加上相同的标签就行：{"{"}user1{"}"}.a 和 {"{"}user1{"}"}.b。
gloss-clusterdown = 这个节点现在不提供服务：有的槽没有节点负责，或者它只联系得上少数主节点。
gloss-readonly = 这个节点是副本，只有它的主节点接受写入。
gloss-wrongtype = 这个键存的是另一种类型的值。用 TYPE 看看是哪一种。
gloss-unknown = Slotscope 还没有这条命令，真实的服务器也许有。
gloss-master = 它已经是主节点，这条命令要发给它的副本。
gloss-force = 主节点没有响应，没法把最后的数据交出来。FORCE 不等它，但还要过半主节点投票；TAKEOVER 连投票也不用。

drills = 值班演练
drills-failed = 演练没能继续，之前的步骤还在。原因：{ $error }
drills-retry = 再试一次

terminal-copy = 复制输过的命令
terminal-empty = 按钮会替你执行命令，命令和回答都显示在这里。
terminal-type = 也可以自己输命令，或输入 help
terminal-failed = 没有执行，请再试一次。原因：{ $error }
