### Messages for tutorial/repairs/common.toml.

common--count-files =
    .text = 如果它有主节点或从节点，就数一数它文件里的键：在空闲端口上载入备份（<aof> 是它的 appendonly 设置），等它显示 Ready 再查询。

common--replica-has-keys =
    .text = 从节点上必须有键。从未同步成功的从节点是空的。
    .otherwise = 它接管之后，主节点一回来就会被清空。请按[repair:start-server]操作。只有主节点的文件再也找不回来，才继续往下做。

common--copy-master =
    .text = 如果还能拿到主节点的文件，先备份。它以从节点身份回来时，会清掉这些文件。

common--replica-is-current =
    .text = 如果复制链路早在主节点宕机之前就断了，请和这些文件比一比（<file-keys> 的数法见[repair:start-server]）。
    .otherwise = 文件里的数据更全。请按[repair:start-server]操作。

common--save-replica =
    .text = 给从节点留一份快照。下一次全量同步会换掉它的全部数据。
    .otherwise = 请等正在进行的保存结束，或者腾出空间、修好磁盘。

common--is-promoted =
    .text = OK 只表示故障转移已经开始，还要查看角色。

common--link-is-up =
    .text = 从节点的复制链路已经连通。

common--cluster-is-ok =
    .text = 集群的所有槽都可用。

common--owns-no-slots =
    .text = 旧的节点 ID 名下不能有槽。
