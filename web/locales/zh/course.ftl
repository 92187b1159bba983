## The course map

course-title = 一步步学会 Redis 和 Valkey 集群
course-lead = 先学 { $n } 节核心课，约 { $minutes } 分钟，其余按需选学。
course-tabs = 课程和场景
course-lessons = 课程
course-core = 核心
course-optional = 选学
course-part-keys = 键与槽
course-part-change = 迁移与故障
course-part-application = 应用开发
course-part-failover = 深入故障转移
course-part-operations = 日常运维
course-part-design = 选型与部署
course-part-other = 更多课程
course-begun = 第 { $n } 屏，共 { $of } 屏
course-passed = ✓ 已学完
course-helped = ✓ 已学完，用过提示
course-resume = 继续第 { $n } 课：第 { $screen } 屏，共 { $of } 屏
course-drills = 来一次值班演练

## The catalogue of situations

situations-lead = 每个场景都在实验台里打开，直接从关键时刻开始。
situations-words = 按关键词筛选
situations-topics = 主题
situations-by-topic-all = 全部主题
situations-by-topic-failover = 故障与故障转移
situations-by-topic-lost-writes = 写入丢失与分区
situations-by-topic-slots = 槽迁移
situations-by-topic-membership = 添加与移除节点
situations-by-topic-replicas = 从节点
situations-by-topic-manual-failover = 手动故障转移
situations-by-topic-votes = 投票
situations-by-topic-epochs = 纪元
situations-kinds = 类型
situations-by-kind-all = 全部类型
situations-by-kind-watch = 观察过程
situations-by-kind-refusal = 节点为什么拒绝
situations-by-kind-rule = 关掉一条规则
situations-by-kind-versions = 对比版本
situations-count = 共 { $n } 个场景
situations-none = 没有符合条件的场景。
situations-reset = 显示全部场景
situations-compared = 对比 { $one } 和 { $other }
situations-after = 先学第 { $n } 课
situations-without-rule = 关掉这条规则

## Lessons, situations and drills as text

text-all-lessons = 全部课程
text-screens = 本课目录
text-step = 下一步：
text-goal = 目标：
text-show-answer = 查看答案
text-show-hints = 查看提示
text-sheet = 请在空文件夹里执行这些命令。`slotscope sheet { $name }` 会按你的 shell 列出步骤，没装 Redis 也能用。
text-situation = 场景
text-rule = 规则：{ $rule }
text-versions = 版本差异
text-read-first = 建议先学
text-drill = 演练 { $n }
text-drills-title = Redis 集群值班演练

situations-synonyms =
    从节点 副本 从库
    主节点 主库
    故障转移 主从切换 接管 接替
    宕机 杀掉 停了 挂了
    重新分片 槽迁移 迁槽
    投票 选举
