## The navigation bar

nav-answers = 问答
nav-drills = 值班演练
nav-your-cluster = 你的集群
nav-teach = 给老师
nav-install = 安装
nav-glossary = 术语表
nav-search = 搜索，或粘贴报错

## The share menu

share-menu = 分享
share-link = 链接
share-link-about = 打开后就是当前的内容
share-embed = 嵌入
share-embed-about = 放进博客或文档，可以直接操作
share-picture = 图片
share-picture-about = 用于幻灯片和论文
share-copy = 复制
share-copy-picture = 复制图片
share-more = 更多格式
share-failed = 浏览器不允许这项操作。请手动复制选中的文字，或把图片存为 SVG。

## Titles and descriptions of pages

title-start = Redis 和 Valkey 集群，亲手弄坏一次就懂了
title-course = Redis 和 Valkey 集群教程
title-situations = Redis 集群故障场景
title-lab = Redis 集群模拟器
title-explain = 解读 Redis 日志
title-repairs = Redis 集群修复步骤
title-embed = 正在运行的 Redis 集群
title-not-found = 找不到页面
about-start = 整个 Redis 或 Valkey 集群就在浏览器里运行。杀掉主节点，制造网络分区，看每个节点为什么这样做。
about-course = 简短的互动课程：哈希槽、MOVED 与 ASK、重新分片、写入丢失和故障转移。先猜，再看集群怎么做。
about-situations = 现成的 Redis 集群场景：故障转移、网络分区、写入丢失、投票被拒。每个场景都从关键时刻之前开始。
about-lab = 在浏览器里搭建 Redis 或 Valkey 集群。杀掉节点、断开连接、迁移槽，随时回退，问每个节点为什么这样做。
about-explain = 粘贴 Redis 或 Valkey 的日志、报错或 CLUSTER NODES 输出，看看发生了什么、该查什么。内容不会离开你的浏览器。
about-embed = 这张图是一个在你的浏览器里运行的仿真集群。

## The start page. Line breaks are shown.

start-headline =
    Redis 和 Valkey 集群，
    亲手弄坏一次就懂了。
start-note = 只要一分钟，不用安装。
start-loading = 正在启动模拟器……
start-role-dead = 已宕机
start-role-master = 主节点
start-role-replica = 从节点
start-replica = 从节点保存一份副本，
start-replica-more = 随时可以接管。
start-master = 每个主节点负责三分之一的键。
start-master-more = 7000 是它的端口。
overview = 在这里可以做什么
overview-course-action = 学习课程
overview-course-note = 八节核心课，约 90 分钟
overview-course-title = 先猜，再看结果
overview-course-text = 八节短课，从第一个键讲到故障转移，其余的按需选学。会用 GET 和 SET 就能开始。
overview-course-link = 查看全部 { $lessons } 课
overview-answers-action = 查找答案
overview-answers-note = 常见问题和报错
overview-answers-title = 带着问题来的？
overview-answers-text = 每一页先给简短的回答，再用一次运行来证明。常见的集群报错也各有一页。
overview-answers-link = 查看全部问答
overview-lab-action = 去实验台试试
overview-lab-note = 自己制造故障，随时回退
overview-lab-title = 自己动手试
overview-lab-text = 制造网络分区，或者边写入边迁槽。随时回退，问每个节点为什么这样做。还有 { $situations } 个现成的场景。
overview-lab-link = 打开实验台
overview-drills-action = 练习值班
overview-drills-note = { $drills } 条告警等你排查
overview-drills-title = 一条告警，一个终端
overview-drills-text = 没有图可看。找到原因并修好，然后复盘每条命令的后果。
overview-drills-link = 开始演练
overview-cluster-title = 贴上日志，看懂经过
overview-cluster-text = 也可以贴上 CLUSTER NODES，在仿真的集群上试。内容不会离开你的浏览器。
overview-cluster-link = 解释我的日志
overview-teach-title = 让全班一起猜
overview-teach-text = 学生用手机加入。附讲稿，以及 10、45、90 分钟的教案。
overview-teach-link = 用 Slotscope 上课
overview-install-title = 用真实进程运行
overview-install-text = 只有一个程序，可以离线使用。redis-cli 和客户端库照常连接。
overview-install-link = 安装 Slotscope
overview-licence = 开源，MIT 或 Apache 2.0。与 Redis、Valkey 官方无关。
