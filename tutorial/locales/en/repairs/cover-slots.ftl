### Messages for tutorial/repairs/cover-slots.toml.

cover-slots =
    .title = Give slots an owner
    .when = Slots have no owner, or their owner is gone for good together with its replicas. The slots must go to the server that has their keys. Do not use --cluster-fix-with-unreachable-masters.
    .placeholders = <first> to <last> are the slots, <old-id> is their last owner, <replica> its replica, <master> their new owner, <other> any master, <server> each running server.
    .loss = Nothing, if the slots go to the server that has their keys. Otherwise all keys of these slots, even if the old owner returns later.

cover-slots--owner-has-no-files =
    .text = If the last owner is stopped, look for its data in its folder <dir>.
    .otherwise = Follow [repair:start-server]: it brings its slots back. If the others have forgotten it, introduce it with CLUSTER MEET, after 60 seconds.

cover-slots--take-over =
    .text = If the last owner was forgotten and its replica has the keys (DBSIZE), promote that replica and skip to the last step. FORCE gets no votes here.

cover-slots--forget =
    .text = If no copy is left anywhere and the dead owner is still listed, remove it on every server within 60 seconds.

cover-slots--add =
    .text = If the slots still have no owner, give them to their last owner. Choose another master only if no server has their keys.
