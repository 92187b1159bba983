### Parts of every diagnosis.

## States. In every language they begin with the English word.

state-down = DOWN
state-degraded = DEGRADED
state-up = UP
state-unknown = UNKNOWN

## Labels

label-what = What happened
label-why = Why
label-likely-cause = Likely cause (the lines do not prove it)
label-check = Check
label-advice = What to do now
label-outage = Outage
label-timeline = Timeline
label-also = Also in this text
label-prefix = { $label }:{ " " }

## Headings of the list of log lines

heading-problem = What went wrong
heading-change = What changed
heading-routine = What else happened
heading-unknown = Unrecognised lines

## Input that is rejected

refusal-too-large = This is more than 1 GB of log, which is the limit: extract the hours around the incident, for example with tail or grep.
refusal-compressed = This file is compressed: unpack it first, for example with zcat or unzip.
refusal-not-text = This is binary data, not text. Give the server's log, or the output of a command.
refusal-not-a-log = Slotscope does not recognise this text. It can read a log of Redis, Valkey or KeyDB; the output of CLUSTER NODES, CLUSTER INFO, CLUSTER SHARDS, CLUSTER SLOTS, INFO or redis-cli --cluster; a cluster's error message; or an error of Jedis, Lettuce, Redisson, ioredis, node-redis, redis-py, go-redis or StackExchange.Redis.

## Lists of servers

list-comma = { $list }, { $item }
list-and = { $list } and { $item }
list-others = { $n } others
list-count = { $n } servers

## Durations

duration-milliseconds = { $n } ms
duration-seconds = { $n } seconds
duration-minutes = { $n } minutes
duration-hours = { $n } hours
