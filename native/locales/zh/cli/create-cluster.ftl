### `slotscope create-cluster`

## Finding the nodes

cluster-wrong-folder = 文件夹 { $dir } 里没有节点，但端口 { $port } 上有服务器在响应。如果它是 create-cluster 启动的，请回到当时的目录。在这里可以用 { $watch } 查看它
cluster-empty-folder = 文件夹 { $dir } 里没有节点。请回到启动它们的地方，或者运行 { $start } 新建一组

## Status tables

cluster-health-pfail = 疑似下线（PFAIL）：{ $asked } 个里有 { $suspected } 个怀疑
cluster-health-fail = 已下线（FAIL）：{ $asked } 个里有 { $failed } 个知道
cluster-legend =
    槽    一共 16384 个。键属于哪个槽，只由键名决定（slotscope sheet hash-slots）
    纪元  两个节点声称同一个槽归自己时，以纪元大的为准。节点接管时会得到新的纪元：
          六个新节点用掉了 1 到 6（slotscope sheet epochs）
cluster-column-node = 节点
cluster-column-slots = 槽
cluster-column-epoch = 纪元
cluster-column-health = 其他节点的看法
cluster-no-node-answers = 没有节点响应。
cluster-not-created = 这些节点还没有组成集群。请运行 slotscope create-cluster create
cluster-down = 所有节点都已停止服务，拒绝全部读写。
cluster-partly-down = { $ports } 暂时拒绝全部读写。可能的原因：联系不上过半的主节点；有的槽没有可用的主节点；主节点刚恢复几秒。
cluster-ok-slot-moving = 集群正常。{ $slot } 号槽正在交接。
cluster-ok = 集群正常：每个槽都有主节点负责，而且都有响应。
cluster-no-replica = { $count ->
       *[other] { $ports } 没有运行中的从节点：一旦宕机，没有节点能接管。
    }
cluster-open-slot = { $slot } 号槽迁到一半。如果迁移已经中断，请运行 slotscope cli --cluster fix 127.0.0.1:{ $port }。手动的做法见 slotscope repairs close-slot
cluster-password-needed = { $ports } 需要密码。请设置环境变量 { $variable }，或者把 requirepass 写进它文件夹里的 redis.conf。
cluster-disk-error = { $port } 写不了{ $file ->
        [rdb] 快照
       *[aof] {" "}AOF 文件
    }，所以拒绝写入（MISCONF）。是不是磁盘满了？腾出空间，它就会自己恢复；原因见它的日志。
cluster-masterauth-missing = { $replica } 复制不了 { $master }，因为 { $master } 要密码。先确认 { $master } 上的键都在（slotscope repairs repair-replication），再运行 slotscope cli -p { $replica } CONFIG SET masterauth，后面加上 { $master } 的密码，再写进 { $replica } 的 redis.conf。
cluster-node-loading = { $port } 还在加载数据。
cluster-node-no-answer = 没有响应
cluster-node-state = { $process }
cluster-failure-unnoticed = { $port } { $state }，其他节点还没发现。
cluster-failover-pending = { $port } { $state }，还没有从节点接管它。
cluster-stale-master-accepts = 它现在接受的写入都会丢失
cluster-stale-master-rejects = 它已经发现，不再接受写入。断开以来接受的写入都会丢失，还在找它的应用会收到错误
cluster-slot-conflict = { $old } 和 { $new } 都声称同一段槽归自己。{ $old } 的配置纪元较小：{ $consequence }。
cluster-unjoined-nodes = 还没加入集群：{ $ports }。运行 slotscope cli --cluster add-node 127.0.0.1:{ $first } 127.0.0.1:{ $member }，{ $first } 就成为没有槽的主节点；后面加上 --cluster-slave，则成为从节点。

## Why no failover happens

cluster-or-separator = {" "}或{" "}
cluster-no-majority = { $total } 个主节点里只有 { $answering } 个响应，而从节点要 { $needed } 票才能接管。{ $ports } 必须恢复运行。
cluster-master-without-replica = { $port } 已宕机，也没有运行中的从节点。重启 { $port }，才能取回它的键。
cluster-stale-replica = { $replica } 不会接管 { $port }：它启动以后还没连上过 { $port }，数据可能太旧。要么让 { $port } 回来，要么命令 { $replica } 接管（slotscope repairs force-failover）。

## Events below the table of `watch`

cluster-event-slot-moved = { $slot } 号槽从 { $from } 转给了 { $to }
cluster-event-slots-moved = { $count } 个槽从 { $from } 转给了 { $to }
cluster-event-up = 集群恢复服务
cluster-event-demoted = { $change }。{ $master } 的配置纪元更大，槽仍归它，除非你运行 slotscope cli -p { $port } CLUSTER FAILOVER
cluster-event-link-down = { $port } 和主节点的链路断了
cluster-event-link-up = { $port } 连上了主节点
cluster-event-health = 其他节点看 { $port }：{ $health }
cluster-event-down = CLUSTERDOWN：集群停止服务，拒绝全部读写
cluster-and-separator = {" "}和{" "}
cluster-event-down-no-majority = CLUSTERDOWN：少了 { $ports }，主节点不过半。剩下的节点拒绝全部读写：另一边也许还在提供服务
cluster-event-down-uncovered = CLUSTERDOWN：{ $ports } 的槽没有节点负责，所以集群拒绝全部读写，不只是这些槽里的（把 cluster-require-full-coverage 设为 no，其余的槽就照常服务）

## Changing the membership

cluster-not-running = 这个文件夹里没有正在运行的集群，什么都没有改。{ $status } 会显示缺什么
cluster-node-unreachable = { $port } 没有响应
cluster-wait-timed-out = { $problem }。{ $status } 会显示现在的情况
cluster-unknown-port = 集群里没有端口为 { $port } 的服务器，只有 { $ports }
cluster-no-master-answers = 没有主节点响应
cluster-all-nodes-needed = { $port } 没有响应，而迁槽需要所有服务器都在。请先运行 { $restart } { $port }；如果它的机器已无法恢复，就运行 { $replace } { $port }
cluster-slots-disagree = 各服务器对槽的归属说法不一
cluster-reshard-progress = 已迁 { $moved } 个槽
cluster-manager-failed =
    没有成功：
    { $output }{ $status } 会显示现在的情况

## `add`

cluster-next-step = 下一步：{ $status }
cluster-add-not-a-master = { $port } 自己就是从节点，只有主节点才能有从节点：请用 --of { $master }
cluster-add-master-unreachable = { $port } 没有响应，新从节点没法复制它
cluster-moving-slots = 正在把 { $count } 个槽连同键迁到 { $to }。
cluster-add-master-done = { $port } 是主节点，有 { $slots } 个槽。
cluster-add-sync-pending = { $port } 还没有完成和 { $master } 的同步
cluster-add-replica-done = { $port } 是 { $master } 的从节点，数据已收齐。
cluster-add-meet-pending = { $port } 和其他节点没有完成握手
cluster-add-no-free-port = { $last } 以上没有空闲的端口

## `remove` and `replace`

cluster-remove-foreign-node = { $port } 不是在这个文件夹里启动的，所以没有动它。任何服务器都可以用 slotscope cli --cluster del-node 移除；已经不在的，见 slotscope repairs forget-node
cluster-remove-last-node = { $port } 是这个文件夹里最后一台运行中的服务器
cluster-remove-done = { $port } 已离开集群，它的文件也删掉了。
cluster-remove-replica-moved = 它的从节点 { $replica } 已改为复制别的主节点。要把它也移除，请运行 { $remove } { $replica }
cluster-replace-still-running = { $port } 还在运行，而 replace 用于机器已无法恢复的情况。可以先用 { $kill } { $port } 模拟
cluster-replace-port-taken = { $port } 的端口已被别的程序占用。请先运行 { $remove } { $port }，再用 { $add } --of 加一个从节点
cluster-replace-no-program = 找不到程序 { $program }，什么都没有改
cluster-replace-forgotten = 集群已忘掉原来的 { $port }，它的文件也删掉了。一台空的新服务器接着用这个端口。
cluster-remove-add-first = 请先运行 { $add }
cluster-remove-failover-first = 请先让它的从节点接管：slotscope cli -p { $replica } CLUSTER FAILOVER
cluster-remove-too-few-masters = 移除 { $port } 以后主节点不到三个，再有一个宕机，票数就无法过半。{ $advice }
cluster-remove-awaiting-failover = 正在等从节点接管。
cluster-remove-no-failover = 没有从节点接管
cluster-remove-only-copy =
    { $port } 的键不在任何运行中的主节点上，所以什么都没有改。
    { $reasons }
cluster-remove-forget-incomplete = { $ports } 没有响应，所以没通知到。如果它回来了，请运行 { $call } CLUSTER FORGET { $id }
cluster-remove-files-kept = { $folder } 里还留着不属于服务器的文件：{ $files }
