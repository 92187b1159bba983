### Messages for tutorial/repairs/rejoin-node.toml.

rejoin-node =
    .title = 让节点以新身份重新加入
    .when = 节点回来时换了节点 ID，或者必须重置。它会被清空，再以从节点身份加入。
    .placeholders = <server> 是这个节点，<dir> 是它的数据目录，<old-id> 是集群记着的它的 ID，<master> 是现在存有这些键的主节点，<other> 是任一成员，<copy> 是一个新目录。
    .loss = 这个节点上的全部键。快照里还留着一份。

rejoin-node--owns-no-slots =
    .otherwise = 清空它会连从节点一起清空。请先按[repair:force-failover]操作；正常工作的主节点按[repair:restart-server]交出角色。没有从节点的话，按[repair:repair-files]重建它的 nodes.conf。

rejoin-node--compare =
    .text = 这个节点上不能有别处没有的键。
    .otherwise = 多出来的键确实已经过时，才可以继续。如果是主节点丢了这些键，请先做下一步的快照，再按[repair:repair-files]把它恢复到主节点上，代价是主节点上较新的写入。

rejoin-node--save =
    .text = 留一份快照。
    .otherwise = 请等正在进行的保存结束，或者腾出空间、修好磁盘。

rejoin-node--reset =
    .text = 清空并重置它，发送前再核对一遍地址。从节点会拒绝第一条命令，这没有关系。

rejoin-node--meet =
    .text = 让它和集群握手。主节点设置了 cluster-port 的话，把这个端口加在最后。

rejoin-node--replicate =
    .text = 让它成为从节点。它认识主节点之前，这条命令会被拒绝。

rejoin-node--link-is-up =
    .text = 复制链路已经连通。然后按[repair:forget-node]删掉旧的 ID。
