### Messages that several commands share.

list-separator = ,{" "}
press-enter-to-close = Press Enter to close this window.

## Process states and roles in the status tables

state-running = running
state-loading = loading
state-no-answer = no answer
state-paused = paused
state-down = down
role-master = master
role-replica-of-unknown = replica of ?
role-replica = replica of { $master }
role-sentinel = sentinel
role-sentinel-of = sentinel: the master is { $master }
role-without-link = { $role }, no link to it
role-changed = { $port } is { $new } (was: { $old })

## Starting and stopping processes

process-stopped = { $port }: stopped
process-killed = { $port }: killed
process-not-running = { $port }: was not running
process-ready = { $port }: ready, pid { $pid }
process-already-running = { $port }: already running, pid { $pid }
process-starting = { $port }: starting in { $folder }

## Status tables

watch-footer = Ctrl-C stops watching; the servers keep running.
health-unknown = unknown
health-partly-known = known to { $known } of { $asked }
health-ok = ok
column-process = process
column-role = role
column-keys = keys
