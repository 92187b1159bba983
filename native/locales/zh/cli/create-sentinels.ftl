### `slotscope create-sentinels`

## Finding the processes

sentinels-empty-folder = 文件夹 { $dir } 里没有服务器。请回到启动它们的地方，或者运行 { $start } 新建一组

## Status table and events

sentinels-column-port = 端口
sentinels-column-health = 哨兵的看法
sentinels-health-sdown = 主观下线（SDOWN）：{ $asked } 个里有 { $down } 个这样认为
sentinels-health-odown = 客观下线（ODOWN）：同意的哨兵够数了
sentinels-none-answers = 没有哨兵响应，主节点宕机也不会有从节点接管。请重启哨兵。
sentinels-master-address = 应用问哨兵，得到的地址是 { $master }。
sentinels-master-unreachable = 应用问哨兵，得到的地址仍是 { $master }，可是它没有响应。
sentinels-disagree = 谁是主节点，哨兵的说法不一。
sentinels-no-majority = { $count } 个哨兵里只有 { $answering } 个响应。故障转移要 { $majority } 票，所以不会发生。
sentinels-new-master = { $port } 是新的主节点：哨兵马上会让应用去找它。
sentinels-stale-master = { $port } 还以为自己是主节点。它现在接受的写入都会丢失：哨兵很快会把它改成从节点。
sentinels-no-replica = 没有运行中的从节点，所以没有服务器能接管。
sentinels-event-health = 哨兵看 { $port }：{ $health }
