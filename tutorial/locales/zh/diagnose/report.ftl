### Parts of every diagnosis.

## States. In every language they begin with the English word.

state-down = DOWN（不可用）
state-degraded = DEGRADED（降级）
state-up = UP（正常）
state-unknown = UNKNOWN（无法判断）

## Labels

label-what = 发生了什么
label-why = 原因
label-likely-cause = 可能的原因（这些内容不能证实）
label-check = 确认方法
label-advice = 现在怎么办
label-outage = 服务中断
label-timeline = 时间线
label-also = 其他发现
label-prefix = { $label }：

## Headings of the list of log lines

heading-problem = 出了什么问题
heading-change = 有什么变化
heading-routine = 其他经过
heading-unknown = 无法识别的行

## Input that is rejected

refusal-too-large = 日志超过了 1 GB 的上限，请用 tail 或 grep 截取出问题前后的几个小时。
refusal-compressed = 这是压缩文件，请先用 zcat 或 unzip 解压。
refusal-not-text = 这是二进制数据，不是文本。请提供服务器的日志，或者命令的输出。
refusal-not-a-log = 无法识别这段文字，支持的内容有：Redis、Valkey 或 KeyDB 的日志；CLUSTER NODES、CLUSTER INFO、CLUSTER SHARDS、CLUSTER SLOTS、INFO 或 redis-cli --cluster 的输出；集群返回的错误；Jedis、Lettuce、Redisson、ioredis、node-redis、redis-py、go-redis 或 StackExchange.Redis 的报错。

## Lists of servers

list-comma = { $list }、{ $item }
list-and = { $list } 和 { $item }
list-others = 另外 { $n } 个节点
list-count = { $n } 个节点

## Durations

duration-milliseconds = { $n } 毫秒
duration-seconds = { $n } 秒
duration-minutes = { $n } 分钟
duration-hours = { $n } 小时
