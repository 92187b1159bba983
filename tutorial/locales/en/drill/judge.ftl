### Verdicts and flaws.

verdict-quiet = Quiet night
verdict-holds = It holds
verdict-lost = Avoidable data loss
verdict-rings = It will ring again
verdict-gamble = { $verdict }, but it was a gamble
flawless = The cluster is serving, and no confirmed write is gone.
loss-kept-down =
    { $n ->
        [one] The cluster is serving, and you kept the loss down to one confirmed write.
       *[other] The cluster is serving, and you kept the loss down to { $n } confirmed writes.
    }
flaw-failing = Writes are still failing: `{ $name }`
flaw-uncovered =
    { $n ->
        [one] One slot has no running master.
       *[other] { $n } slots have no running master.
    }
flaw-open = Slot { $n } is still half moved.
flaw-not-restarted = Not restarted yet: { $ports }.
flaw-differs = { $ports } has a different `{ $name }` than the other servers.
flaw-unwritten = The new `{ $name }` is not in the configuration file of { $ports }. A restart brings the old value back.
flaw-unmet = This condition is not met: { $name }.
flaw-again-down = After a second fault, the cluster has still not recovered after { $n } s.
flaw-again-slow = After a second fault, the cluster needs { $n } s to recover.
flaw-again-lost = A second fault costs { $n } confirmed writes.
flaw-lost =
    { $n ->
        [one] One confirmed write is gone. A good run keeps it.
       *[other] { $n } confirmed writes are gone. A good run keeps more.
    }
flaw-no-replica = { $n } has no replica that is copying its data.
flaw-no-link = The replica { $n } has no link to its master.
flaw-stopped = { $n } is not running, although it could be started.
flaw-last-replica = { $replica } is not running, and it is the last replica of { $master }. If { $master } dies now, no server can take over.
flaw-orphaned =
    { $n ->
        [one] One key is orphaned on { $port }: it does not own its slot, so no client finds it.
       *[other] { $n } keys are orphaned on { $port }: it does not own their slot, so no client finds them.
    }
flaw-job-stopped = The job `{ $name }` is stopped, and it is needed.
flaw-late =
    { $n ->
        [one] One more write failed after you had left. Then it was calm.
       *[other] { $n } more writes failed after you had left. Then it was calm.
    }
flaw-slow = { $n } writes failed, many more than necessary.
flaw-unseen = You closed the alert without a look. That it was harmless was luck.
