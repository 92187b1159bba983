### Messages for tutorial/repairs/close-slot.toml.

close-slot =
    .title = 完成中断的槽迁移
    .when = 槽还标着迁出中或迁入中，或者它的一部分键留在不负责它的主节点上。不要只用 STABLE 清掉标记。在 Redis 8.8 上，redis-cli --cluster fix 可能显示 OK 却落下一些键；下面的步骤在 8.8 上同样有效。
    .placeholders = <source> 是现在负责槽 <slot> 的主节点，<target> 是另一个带着标记或存有它的键的主节点。在 Redis 8.8 上，滞留的键只体现在 DBSIZE 里，所以请选当时参与迁移的另一方。
    .loss = 不丢键。两边都有的键，你删掉的那个值会丢。滞留期间在另一边删掉的键会重新出现。

close-slot--agree =
    .text = 先停掉重新分片的工具。两个主节点都必须在运行，所有节点对槽的归属也必须一致。
    .otherwise = 等几秒再查。有主节点宕机的话，请先按[repair:start-server]操作。

close-slot--mark =
    .text = 打上两个标记，目标节点在先。Redis 8.8 要到这时才会统计目标节点上这个槽的键。

close-slot--migrate =
    .text = 迁移键。有密码的话，在 KEYS 前面加上 AUTH 和密码。
    .otherwise = BUSYKEY 表示两边都有这个键。请读出两个值（在目标节点上要先发 ASKING），删掉不对的那个，再继续。

close-slot--assign =
    .text = 键全部迁完之后才分配槽，目标节点在先。

close-slot--is-closed =
    .text = 没有未完成迁移的槽，所有节点的看法一致。
