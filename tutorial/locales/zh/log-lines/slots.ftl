### Messages for tutorial/logs/lines/slots.toml.

slot-migrated-node-shard = 一些槽已从 { $old } 迁到 { $who }。
marking-slot-stable = 有人结束了一个槽的迁移（SETSLOT STABLE）。
failover-occurred-migration-source = 迁槽途中换了主节点，迁移由新的主节点继续。
last-slot-migrated-node = 本节点的最后一个槽迁到了 { $who }。它仍是主节点，但没有槽，也不投票。
lost-last-slot-during = 本节点的最后一个槽迁到了 { $who }，所以成为 { $who } 的从节点。
deleting-keys-dirty-slot = 一些槽已归别的节点，本节点删除自己留着的键。
slot-command-refused = 迁槽途中，接收的一方拒绝了命令 { $command }（{ $why }），迁移无法完成。
slot-job-cancelled = 有人取消了迁槽任务。
slot-job-failed = 迁槽任务失败了：{ $why }。
slot-job-in-doubt = Slotscope 的节点不知道目标节点是否已接手这些槽，弄清之前不接受对它们的写入。
slot-writes-at-risk = 槽的新主节点还没宣布归属，本节点就恢复了写入。这些写入可能丢失。
slot-job-broken = 迁槽任务提前结束。
slot-job-done = 迁槽任务完成，这些槽已归新的主节点。
slot-migration-initiated-through = 这个主节点开始把一些槽整个迁给另一个主节点。交接之前，这些槽仍由它提供服务。
new-slot-import-job = 这个主节点开始接收一些槽。交接之前，客户端在这里看不到这些键。
slot-job-paused = 槽里的数据快传完了，本节点暂停写入，准备交接。
slot-migration-target-dropped = 快照的传输结束了。Valkey 9.1 在成功的任务里也会写这一行，结果要看带 finished 的那一行。
slot-migration = 这是原子槽迁移的常规步骤。
