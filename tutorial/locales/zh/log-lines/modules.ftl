### Messages for tutorial/logs/lines/modules.toml.

data-flushed = 正在清空数据：或是 FLUSHALL、FLUSHDB，或是准备载入主节点的数据。
module-said = 这是模块写的日志，含义请查该模块的文档。
module-loaded = 节点载入了模块 { $name }。
legacy-redis-module-found = 模块或脚本引擎的一个工作步骤。
module-faulty = 某个模块做了本节点不允许或做不到的事。
forked-debugging-eval = 有人在调试 Lua 脚本（SCRIPT DEBUG）。
