### `slotscope create-sentinels`

## Finding the processes

sentinels-empty-folder = there are no servers in the folder { $dir }: go to where you started them, or `{ $start }` makes new ones

## Status table and events

sentinels-column-port = port
sentinels-column-health = the sentinels say
sentinels-health-sdown = SDOWN: { $down } of { $asked } consider it down
sentinels-health-odown = ODOWN: enough of them consider it down
sentinels-none-answers = No sentinel answers, so no failover is possible. Start one again.
sentinels-master-address = Applications that ask a sentinel are sent to { $master }.
sentinels-master-unreachable = Applications that ask a sentinel are still sent to { $master }, which does not answer.
sentinels-disagree = The sentinels do not name the same master.
sentinels-no-majority = { $answering } of { $count } sentinels answer: a failover needs the votes of { $majority }, so there will be none.
sentinels-new-master = { $port } is the new master: in a moment the sentinels send applications there.
sentinels-stale-master = { $port } still thinks it is a master. Whatever it accepts now will be lost: soon a sentinel makes it a replica.
sentinels-no-replica = No replica is running, so no server could take over.
sentinels-event-health = { $port }, as the sentinels see it: { $health }
