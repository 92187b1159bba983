### Messages for tutorial/repairs/keep-last-copy.toml.

keep-last-copy =
    .title = 保住最后一份数据
    .when = 主节点是空的或者数据陈旧，而从节点上还有键。不要修复链路，也不要重启其中任何一个：下一次同步就会清掉这些键。
    .placeholders = <replica> 是存有这些键的从节点，<replica-dir> 是它的数据目录，<dir> 是主节点 <master> 的数据目录；<copy> 和 <second-copy> 是新目录。
    .loss = 链路断开以后主节点接受的全部写入。它的快照里还有这些数据，可以手动合并。

keep-last-copy--still-has-keys =
    .text = 从节点上必须还有键。
    .otherwise = 它已经照抄了空的主节点。请按[repair:repair-files]从备份恢复。

keep-last-copy--save-master =
    .text = 如果主节点在运行，先停止应用的写入，也给主节点留一份快照。
    .otherwise = 请等正在进行的保存结束，或者腾出空间、修好磁盘。

keep-last-copy--force =
    .text = 如果是集群，让从节点接管。旧主节点随后会改为复制它。

keep-last-copy--take-over =
    .text = 如果它的 CLUSTER NODES 里至少一半的主节点带 fail 或 fail? 标志，说明凑不齐多数派，就不经投票直接接管。否则跳过这一步。

keep-last-copy--detach =
    .text = 如果不是集群，让从节点脱离主节点，再把应用指向它。用 Sentinel 的话，改按[repair:sentinel-failover]操作。

keep-last-copy--is-promoted =
    .text = 从节点现在应当是主节点。这之后再让旧主节点连上它：把两个角色对调，做[repair:repair-replication]里「修复」下的步骤。如果链路是因为密码不对而断的，两个节点的 masterauth 都要改正。
