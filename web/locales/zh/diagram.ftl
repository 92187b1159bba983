### The figures of answers. A role has to fit inside a server: about eight letters.

figure-master = 主节点
figure-replica = 从节点
figure-sentinel = 哨兵
figure-dead = 宕机
figure-frozen = 挂起
figure-seconds = { $seconds } 秒
figure-cut-from = 与 { $ports } 不通
figure-cut-off = { $state }（已隔离）
figure-migrating = 迁出 { $slot }
figure-disk-full = 磁盘已满
figure-cluster-down = 集群不可用
figure-no-key = 没有 { $name }
figure-no-slots = 没有槽
figure-slots = { $n } 个槽
figure-keys = { $n } 个键
figure-epoch = 纪元 { $n }
figure-offset = 偏移量 { $n }
figure-knows-none = 只认识自己
figure-knows =
    认识
    { $ports }
figure-knows-many = 认识 { $n } 个
figure-app = 应用
figure-app-number = 应用 { $n }
figure-app-counts = { $name }：成功 { $acked }，失败 { $errors }
figure-app-lost = 丢失 { $n } 次已确认的写入
figure-log = { $port } 日志：
