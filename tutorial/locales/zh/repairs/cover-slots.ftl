### Messages for tutorial/repairs/cover-slots.toml.

cover-slots =
    .title = 分配无人负责的槽
    .when = 有些槽没有主人，或者主人连同从节点都永久下线了。槽必须交给存有这些键的节点。不要用 --cluster-fix-with-unreachable-masters。
    .placeholders = <first> 到 <last> 是这些槽，<old-id> 是原来的主节点，<replica> 是它的从节点，<master> 是新的主人，<other> 是任一主节点，<server> 依次是每个运行中的节点。
    .loss = 槽交给存有这些键的节点，就什么都不丢。否则这些槽的键全部丢失，原来的主节点以后回来也一样。

cover-slots--owner-has-no-files =
    .text = 如果原来的主节点宕机，请到它的目录 <dir> 里找数据文件。
    .otherwise = 请按[repair:start-server]操作，它会带着槽回来。其他节点已经删掉它的话，等 60 秒，再用 CLUSTER MEET 握手。

cover-slots--take-over =
    .text = 如果原来的主节点已被 FORGET，而它的从节点上有键（DBSIZE），就让这个从节点接管，然后跳到最后一步。这时 FORCE 得不到选票。

cover-slots--forget =
    .text = 如果哪里都没有数据了，而宕机的主人还在列表里，请在 60 秒内到每个节点上删掉它。

cover-slots--add =
    .text = 如果这些槽仍然没有主人，就交给原来的主节点。只有哪个节点都没有这些键，才选别的主节点。
