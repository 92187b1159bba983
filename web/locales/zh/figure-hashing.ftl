# Figures that compare modulo, a hash ring and slots.

hashing-modulo = 哈希值对 { $n } 取模（Redis 集群不这样做）
hashing-remainder = 余数 { $n }
hashing-tiles = 每个方块是一个键，数字是它的哈希值。
hashing-keys-moved = { $all } 个键里有 { $n } 个要迁移，已用外框标出。
hashing-ring = { $n ->
        [1] 哈希环（Redis 集群不这样做）
       *[other] 每个节点 { $n } 个位置（Redis 集群不这样做）
    }
hashing-arcs = 每个节点负责同色圆弧上的键。
hashing-share-moved = { $percent }% 的键要迁移。
hashing-slot-table = 各主节点的槽（从左到右：0 到 16383）
hashing-slots = { $n }（{ $percent }%）
hashing-slots-moved = 换了节点的槽：{ $n } 个（{ $percent }%）
hashing-heartbeat = 一条心跳（附带三个节点的 Gossip 消息）
hashing-heartbeat-size = { $slots } 个槽：共 { $bytes } 字节，位图占 { $bitmap }
hashing-per-master = 分给 { $masters } 个主节点：各得 { $low } 或 { $high } 个槽
hashing-bitmap = 位图：每个槽一位
hashing-rest = 其他内容
