### Messages for tutorial/logs/rules/slots.toml.

slots-lost =
    .what = 交接槽的时候，{ $writer } 可能丢失了已经确认的写入。

slots-lost--late =
    .why = 它已允许目标节点接手这些槽，但暂停结束时，对方还没宣布归属。如果对方最终接手了，之后写到本节点这些槽的数据就丢了。
    .advice = 请用 CLUSTER SLOTS 查看这些槽归谁。如果归目标节点，请重做那几秒的写入，并查明目标节点或总线为什么慢。

slots-doubt =
    .what = { $writer } 不接受对正在交接的槽的写入。

slots-doubt--no-news =
    .why = 它已允许目标节点接手这些槽，之后一直没有消息。Slotscope 的节点会等待；Valkey 9.1 和 Redis 8.8 则会继续写入，因此可能丢数据。
    .advice = 请修复到目标节点的链路，或者按[repair:start-server]恢复它；集群判定目标节点下线后，过一段时间等待也会结束。

slots-cancelled =
    .what = { $writer } 上的一次迁槽取消了。

slots-cancelled--redis-source =
    .why = 有人向源节点发送了 CLUSTER MIGRATION CANCEL。在 Redis 8.8 里，目标节点随后会重新开始，槽最终还是会迁走。
    .advice = 要终止迁槽，请向目标节点发送同一条命令；CLUSTER MIGRATION STATUS ALL 可以查看任务。

slots-cancelled--asked =
    .why = 这是有人要求的（Valkey 用 CLUSTER CANCELSLOTMIGRATIONS，Redis 用 CLUSTER MIGRATION CANCEL）。另一方只看到连接断开，会把任务记为失败。
    .advice = 没有数据丢失，槽和键都留在源节点。还想迁的话，重新开始即可。

slots =
    .what = { $writer } 上的一次迁槽失败了。

slots--permission =
    .why = 节点之间使用的用户没有权限执行 { $error-command }。
    .advice = 请在每个节点上用 ACL SETUSER 给这个用户（masteruser）加上迁槽要重放的命令和键，再重新迁槽。

slots--handshake =
    .why = 目标节点不允许源节点的用户执行 CLUSTER SYNCSLOTS。
    .advice = 请在目标节点上用 ACL SETUSER 给这个用户（masteruser）加上 +cluster|syncslots 和写命令，再重新迁槽。

slots--password =
    .why = 目标节点要求密码。在 Valkey 9 里，源节点用自己的 masterauth（primaryauth）登录，而它没有设置或不正确。
    .advice = 请在每个节点（包括主节点）上设置 masterauth，再重新迁移。链路断开的从节点要先比较 DBSIZE：见[repair:repair-replication]。

slots--memory =
    .why = 目标节点接收键的时候到了 maxmemory。槽仍归源节点。
    .advice = 请调大目标节点的 maxmemory，或者少迁一些槽。

slots--flushed =
    .why = 期间有人发送了 FLUSHALL 或 FLUSHDB，任务因此结束。
    .advice = 请查明是谁删除了键。在 Valkey 9 里需要重新迁槽；在 Redis 8.8 里，如果清空的是源节点，目标节点会自己重试。

slots--roles =
    .why = 期间节点的角色或槽的归属变了（{ $error-why }）。
    .advice = 请用 CLUSTER NODES 查看这些槽现在归谁。如果迁槽没有继续，请在现在的主节点之间重新开始。

slots--handover =
    .why = 键已经复制完，但交接没有完成（{ $error-why }）：目标节点当时宕机、卡住了或断网了。
    .advice = 请用 CLUSTER SLOTS 确认这些槽仍归源节点，等目标节点有响应后重新迁槽。

slots--unreachable =
    .why = 它连不上另一个主节点的客户端端口。槽仍归源节点。
    .advice = 请向其他主节点开放那个节点的端口，或者按[repair:start-server]恢复它。之后 Valkey 9 要重新发起迁移；Redis 8.8 的目标节点会自己重试。

slots--silent =
    .why = 另一方没有按时响应或跟上（{ $error-why }）：它卡住了、断网了，或者跟不上写入。
    .advice = 请用 CLUSTER SLOTS 确认槽的归属，查看另一方的日志和 SLOWLOG，再减少每次迁的槽数，或调大 repl-timeout。

slots--connection =
    .why = 和另一个主节点的连接断了：对方宕机，或者对方的任务取消了、失败了。具体原因只在对方的日志里。
    .advice = 请向对方发送 CLUSTER GETSLOTMIGRATIONS（Valkey 9）或 CLUSTER MIGRATION STATUS ALL（Redis 8.4 起）查看。交接之前，槽和所有键都在源节点。

slots--said =
    .why = 节点给出的原因是：{ $why }。
    .advice = 请查看另一方同一秒的日志，消除原因后重新迁槽。

slots-broken =
    .what = { $writer } 上的一次迁槽提前结束了。

slots-broken--not-shown =
    .why = 任务给出原因的那一行不在其中。
    .advice = 请向两个主节点发送 CLUSTER GETSLOTMIGRATIONS（Valkey 9）或 CLUSTER MIGRATION STATUS ALL（Redis 8.4 起）查看。

owners-unreachable =
    .what = 检查工具没能问到所有节点，所以没有计入这些节点的槽。

owners-unreachable--not-reached =
    .why = redis-cli 连不上 { $error-addr }（{ $error-why }）。「Not covered」不能证明有槽失去了主节点。
    .advice = 不要让 redis-cli 修复：它会把这些槽交给没有数据的节点。那些节点没在运行的话，请按[repair:start-server]操作；它们换了地址的话，请按[repair:meet-nodes]操作。

owners =
    .what = 集群里槽的归属有问题。

owners--foreign-file =
    .why = 节点载入了一些键，但它们所在的槽不归它负责。使用别的节点的数据文件，或者重新分片中途中断，都会这样；客户端读不到这些键。
    .advice = 请先备份这个文件，再按[repair:close-slot]把键迁到槽的主节点。

owners--open =
    .why = 有节点的槽还标着迁移中，或者它有不归自己的槽的键。重新分片中断后就会这样。
    .advice = 请按[repair:close-slot]操作。在 Redis 8.8 上，redis-cli 自带的修复可能显示 OK，却把键留在客户端访问不到的节点上。

owners--uncovered =
    .why = 有些槽没有主节点：主节点宕机又没有从节点，或者丢了 nodes.conf，或者集群根本没建完。
    .advice = 请在 CLUSTER NODES 里看这些槽还有没有主节点。有的话，请按[repair:start-server]恢复它；确实没有，才按[repair:cover-slots]操作。

owners--disagree =
    .why = 各节点记录的归属不一致。刚变更后的几秒里这是正常的；否则说明有些节点无法通过总线互通。
    .advice = 请比较各节点的 CLUSTER NODES，并开放它们之间的总线端口（端口 + 10000）。

slots-moved =
    .what = 一些槽已迁到另一个主节点。

slots-moved--whole =
    .why = 迁槽任务整个复制了这些槽，源节点短暂暂停写入，完成了交接（Redis 8.4、Valkey 9.0 起）。
    .advice = 无需处理。客户端收到 MOVED 后会改找新节点，源节点会删除自己那份键。

slots-moved--seen =
    .why = 一个主节点用更大的配置纪元声称这些槽归自己，重新分片结束时就是这样。
    .advice = 如果是计划内的，无需处理。redis-cli --cluster check 可以查看各节点是否一致。
