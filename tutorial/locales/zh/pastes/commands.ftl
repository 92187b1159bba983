### Messages for tutorial/pastes/commands.toml.

command-slot-busy =
    .what = 节点拒绝接收槽 { $n }。
    .cause = 它已经知道这个槽有节点负责，往往就是它自己：之前创建过一次集群。
    .advice = 查看每个节点的 CLUSTER NODES 和 DBSIZE。如果集群已经存在，就不要再创建。想重新使用不再需要的节点，请按[repair:rejoin-node]操作。

command-slot-number =
    .what = 节点不接受命令里的槽，没有做任何改动。
    .advice = 槽的编号是 0 到 16383。每个槽只写一次，范围写成两个数，小的在前；槽现在归谁，可以用 CLUSTER NODES 查看。

command-address =
    .what = 地址没有被接受。
    .cause = 写的是主机名，或者端口缺失、写错了。CLUSTER MEET 只接受 IP 地址和端口。
    .advice = 请先查出 IP 地址（getent hosts NAME）。CLUSTER MEET 写成「IP PORT」，redis-cli --cluster 写成「IP:PORT」。

command-unknown-node =
    .what = 节点不认识这个节点 ID，或者不认为它是主节点。
    .cause = 参数不是完整的节点 ID、节点还没听说过对方，或者对方换了新的 ID。
    .advice = 请从这个节点的 CLUSTER NODES 里复制完整的 40 个字符。执行 CLUSTER MEET 之后，要等到对方出现在里面，并且不再带 handshake。

command-forget-self =
    .what = 节点不能把自己或自己的主节点从节点列表里移除。
    .advice = 请确认 ID 没有写错，而且那个节点既没有槽，也没有从节点。然后按[repair:forget-node]操作。

command-needs-master =
    .what = 这条命令需要另一个主节点，给的却是从节点或者节点自己。没有做任何改动。
    .advice = 请用 CLUSTER NODES 查看当前的角色，故障转移可能已经让它们互换了。

command-not-empty =
    .what = 命令被拒绝了，这是在保护数据。
    .cause = 这个节点是主节点，还有槽或键。
    .advice = 不要为了绕过错误就清空它，这可能是数据的唯一副本。请用 redis-cli --cluster reshard 把槽迁走。如果它有键却没有槽，请按[repair:rejoin-node]操作。

command-failover-on-master =
    .what = 故障转移没有开始。
    .cause = 在集群里，要在准备成为主节点的那个从节点上执行 CLUSTER FAILOVER。
    .advice = 用 CLUSTER NODES 找到从节点，确认它的 INFO replication 显示 master_link_status:up，再把命令发给它。

command-failover-master-down =
    .what = 手动故障转移被拒绝了。
    .cause = 它需要主节点配合，而从节点联系不上主节点。
    .advice = 先看从节点的 DBSIZE，不要急着强制切换：它缺少的写入会丢失。主节点回不来的话，请按[repair:force-failover]操作。

command-master-unknown =
    .what = 从节点的节点列表里没有它的主节点，所以无法接管。
    .cause = 它的主节点被移出了集群。
    .advice = 这个从节点上可能是那个分片最后一份副本。请粘贴 CLUSTER NODES；改动它之前，先按[repair:keep-last-copy]操作。

command-replicaof =
    .what = 单机之间建立复制的命令，在集群里不能用。
    .advice = 在集群里，要用节点 ID 给从节点指定主节点，之后它会丢掉自己的键。请按[repair:repair-replication]操作。

command-slot-owner =
    .what = 槽迁移的某一步被拒绝了：发错了节点，或者参数不对。
    .advice = 在两个节点上用 CLUSTER NODES 查看槽归谁。如果迁移中断，请按[repair:close-slot]操作。

command-slot-has-keys =
    .what = 节点拒绝交出槽 { $n }，这是在保护数据。
    .cause = 它还存着这个槽的键。
    .advice = 要先把键迁走。请按[repair:close-slot]操作。

command-key-exists =
    .what = 键无法迁移或恢复，因为目标节点上已经有同名的键。
    .cause = 之前的一次尝试已经复制了它，但中途被打断。两边的值可能不同。
    .advice = 覆盖之前，请先对比两边的值。按[repair:close-slot]操作。

command-migrate =
    .what = 槽没能迁移，可能有槽停在迁移到一半的状态。
    .advice = 用 redis-cli --cluster check HOST:PORT 查看哪些槽没迁完、哪些节点连不上。超时通常是因为有大 key，或者源节点连不上目标节点。有槽没迁完的话，请按[repair:close-slot]操作。

command-unreachable-masters =
    .what = 工具拒绝修复槽，这是在保护数据。
    .cause = 它连不上某些主节点，继续下去会把它们的槽分给别的节点，键却带不过去。
    .advice = 不要强行继续。请粘贴 CLUSTER NODES，看看那些主节点为什么连不上。

command-cannot-connect =
    .what = 工具连不上其中一个节点。
    .advice = 请在同一台机器上，对那个地址执行 redis-cli -h HOST -p PORT PING。

command-epoch =
    .what = 配置纪元没有设置成功。
    .cause = 只有不认识其他节点、也还没有纪元的新节点，才能设置它。
    .advice = 跳过这一步即可，纪元相同的节点会自己解决冲突。

command-too-few =
    .what = 工具没有创建集群。
    .cause = 给出的地址不够组成三个主节点，再给每个配上指定数量的从节点。
    .advice = --cluster-replicas 0 需要三个地址，--cluster-replicas 1 需要六个。

command-syntax =
    .what = 这种写法的命令不被识别。
    .cause = 命令写错了、这个版本还没有它（CLUSTER SHARDS 需要 7.0），或者被代理、云服务屏蔽了。
    .advice = 用 CLUSTER HELP 和 redis-cli --cluster help 查看可用的命令。
