### Messages for tutorial/repairs/sentinel-failover.toml.

sentinel-failover =
    .title = 在 Sentinel 下更换主节点
    .when = 哨兵不做故障转移、指错了主节点、还列着已不存在的节点，或者你想换一个主节点。不要一上来就 SENTINEL RESET，它会忘掉从节点。
    .placeholders = <best> 是应当成为主节点的节点，<server> 依次是其余每个运行中的数据节点，<dir> 是它的目录，<copy> 是一个新目录，<sentinel> 是哨兵，<name> 和 <quorum> 同 sentinel.conf。
    .loss = 新主节点没收到的写入，包括切换期间旧主节点接受的全部写入。已停止的主节点回来时会丢掉自己的数据，见[repair:start-server]。

sentinel-failover--best-has-keys =
    .text = 先停止应用的写入。将要成为主节点的节点上必须有键。
    .otherwise = 请另选一个节点。只有已停止的主节点才有这些键的话，请按[repair:start-server]操作。

sentinel-failover--compare =
    .text = 其他节点的键不能比它多。
    .otherwise = 请改选这个节点。

sentinel-failover--save =
    .text = 如果某个节点和 <best> 不同步，给它留一份快照：它的数据马上会被换掉。
    .otherwise = 请等正在进行的保存结束，或者腾出空间、修好磁盘。

sentinel-failover--failover =
    .text = 如果 <best> 是从节点，而且每个从节点的键都齐全，就交给一个哨兵去选。它自己正在尝试时会回复 INPROG。
    .otherwise = 回复 NOGOODSLAVE 的话，请做下面三步。

sentinel-failover--remove =
    .text = 如果哨兵选不了，或者不能让它们选，先记下这个主节点的设置，再到每个哨兵上删掉它。

sentinel-failover--point =
    .text = 如果删掉了，就手动设置角色。

sentinel-failover--monitor =
    .text = 如果删掉了，再到每个哨兵上加回来，并用 SENTINEL SET 恢复 auth-pass 等设置。

sentinel-failover--has-master =
    .text = 每个哨兵指向的主节点都有响应，也没有正在进行的故障转移。

sentinel-failover--reset =
    .text = 如果哨兵还列着已不存在的节点或哨兵，现在才逐个重置，每个间隔 30 秒。

sentinel-failover--has-quorum =
    .text = 哨兵能就下一次故障转移达成一致。
