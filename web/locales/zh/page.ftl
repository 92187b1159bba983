# 整个页面共用的文字。命令、标志、错误和日志不翻译。

screens = 网站导航
keys = 键盘快捷键
close = 关闭
theme-to-dark = 深色
theme-to-light = 浅色
typed-copy = 这是本课输入过的全部命令，包括出错的。请先检查，再运行。
share-own = 仍然复制
share-all = 连同另外 { $n } 次运行一起复制
lesson-n = 第 { $n } 课
menu = 更多
start-over = 从头开始本课
minutes = { $n } 分钟
run-title = 关于这次运行
announce = 第 { $seconds } 秒：{ $what }
situations = 场景
versions-menu = 版本差异
to-wall = 投影模式
to-desk = 退出投影模式
attach = 接入真实集群

notice-link-old = 这个链接来自另一个版本，打不开。已为你重新开始。
notice-link-damaged = 链接已损坏，打不开。已为你重新开始。
notice-from-drill = 这是你上次演练的集群，里面有当时的故障和你输入的命令。想要健康的集群，请重新开始。
notice-link-differs = 这个链接来自另一个版本，在这里运行结果不同。
notice-link-partial = { $n ->
    [0] 链接不完整：只恢复了最初的集群，操作都丢了。
   *[other] 链接不完整：恢复了前 { $n } 个操作，其余的丢了。
  }
notice-quiet = 如果不做任何操作，接下来一分钟不会有变化。
notice-lines-copied = 已复制本课输入过的全部命令，包括出错的。
notice-copied = 链接已复制。打开它，就回到这一刻。
notice-copied-with = 链接已复制。打开它，就回到这一刻；里面还带着另外 { $n } 次运行。
notice-addresses = 还没有复制：链接里会带上你自己集群的地址和节点 ID，只发给可以看的人。
notice-not-copied = 没有复制成功：浏览器不允许。请选中下面的内容，自己复制：
notice-lesson-missing = 这一课没能打开，请刷新页面。原因：{ $error }
notice-not-kept = 这个浏览器不保存进度，下次要从头开始。其他都能用。
notice-progress-old = 这一课的进度是旧版本保存的，读不出来，只好从头开始。
notice-core = 模拟集群没能启动，请刷新页面。原因：{ $error }
notice-text-copied = 文本已复制到剪贴板。
notice-saved = 没有复制链接：内容太多，链接放不下，已存成文件。要打开它，点菜单（•••）里的「关于这次运行」。

explain = 解释日志
explain-title = 集群出了什么问题
explain-hint = 粘贴服务器日志、CLUSTER NODES 或 INFO 的输出、客户端的报错，也可以把文件拖到这里。内容不会离开本页。
explain-choose = 选择文件
explain-clear = 全部清除
explain-text = 粘贴的文字
explain-reading = 正在读取……
explain-lines = 已读 { $n } 行
explain-left-out = 另有 { $n } 行没有列出
explain-failed = 日志没能读取，请刷新页面后重新选择。原因：{ $error }
explain-stage = 到实验台重演

incident-facts = 哪些确定，哪些是推测
incident-known = 日志中的事实
incident-guessed = 推测
incident-back = 回到日志

map-begin = 从第 1 课开始
map-go-on = 继续第 { $n } 课
map-again = 再看第 { $n } 课
map-drills = 你只有一条告警和一个终端。找出原因，修复集群。

luggage = 课程和演练的进度只保存在这个浏览器里。带到另一个浏览器：
luggage-link = 复制链接
luggage-file = 存成文件
luggage-open = 打开文件
luggage-copied = 链接已复制。在另一个浏览器里打开它，两边的进度就会合并。
luggage-saved = 已存成文件。在另一个浏览器里，点本页底部的「打开文件」。
luggage-added = 进度已合并，这个浏览器里原有的成绩都还在。
luggage-damaged = 链接或文件不完整，或者里面没有这个版本能读的进度。什么都没有改动，请重新复制或保存。
luggage-empty = 这个浏览器里还没有进度。

change-vote-refused-master-up = 如果它在收到请求前就判定 { $other } 已下线（FAIL）
change-vote-refused-already-voted = 如果这个请求先到，或者纪元更大
change-vote-refused-epoch-behind = 如果 { $subject } 在请求前听说了新纪元
change-vote-refused-too-soon = 如果离上次投票满两倍节点超时，才收到请求
change-vote-refused-stale-claim = 如果 { $subject } 已经知道这些槽现在归谁
change-failure-not-failed-no-quorum = 再有一个有槽的主节点怀疑它
change-failure-not-failed-not-pfail-here = 如果 { $subject } 也不响应这个节点
change-failure-not-suspected = 如果到节点超时为止，一直没有 { $subject } 的响应
change-election-waits-master-not-fail = 过半的主节点判定它的主节点已下线
change-election-waits-delay = 等到选举延迟结束
change-election-waits-votes = 过半主节点的票
change-election-waits-data-age = 调大 cluster-replica-validity-factor
change-serving-fail = 每个槽都有节点负责，并且联系得上过半的主节点

own-found = { $masters } 个主节点，{ $replicas } 个从节点，{ $slots } 个槽
own-down = 其中 { $n } 台宕机：{ $ports }
own-suspected = 疑似下线（fail?）的节点，实验台也当作宕机。
own-nothing = 这段文字里没有节点。先运行命令，再把输出全部粘贴过来。

note-election-won = 只有 { $other } 的从节点可以参选，数据最全的先请求投票。
note-election-rank-worse = 数据更全的从节点排在前面。从 Valkey 8 起，数据一样全时，节点 ID 较小的排在前面。
note-election-won-with-old-votes = 这次声明用的是旧纪元，其他节点不会认。从 Valkey 8 起，会重新选举。
note-vote-refused-already-voted = 这个纪元的一票，它投给了 { $other }。

did-manage-reshard = 迁移槽
did-manage-create = 创建集群
did-manage-add-node = 添加节点
did-manage-del-node = 移除节点
did-manage-rebalance = 均分槽

wall-client = 宕机节点负责的键，现在无法读写。
wall-pfail = 节点超时内没有响应。过半的主节点都怀疑它，才判定已下线。
wall-fail = 现在 { $subject } 的从节点可以请求投票。选出新的主节点之前，所有节点都停止服务。
wall-elected = 新的主节点通知其他节点：这些槽由它负责。集群随后恢复服务。
wall-say-kill = { $who } 宕机了。
wall-kill = 其他节点会怎么做？
wall-say-restart = { $who } 重新启动了。
wall-restart = 它还是主节点吗？
wall-say-client = 应用收到了错误。
wall-say-fail = 过半的主节点一致认为 { $subject } 已下线（FAIL）。
wall-election = 每个主节点有一票，过半才能当选。
wall-demoted = 旧主节点恢复后，成为新主节点的从节点。

repairs = 修复步骤
repairs-lead = 先检查什么，用哪些命令，可能丢什么。每套步骤都在 Redis 7.0、Redis 8.8 和 Valkey 9.1 上测试过。
repairs-unknown = 这个地址没有对应的修复步骤，请从列表里选一个。
repairs-all = 全部修复步骤
