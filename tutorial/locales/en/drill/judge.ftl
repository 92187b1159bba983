### Verdicts and flaws.

verdict-quiet = Resolved
verdict-holds = Serving, but with problems
verdict-lost = Avoidable data loss
verdict-rings = The alert will fire again
verdict-gamble = { $verdict } (depended on luck)
flawless = The cluster is serving, and no acknowledged write was lost.
loss-kept-down =
    { $n ->
        [one] The cluster is serving, and you limited the loss to one acknowledged write.
       *[other] The cluster is serving, and you limited the loss to { $n } acknowledged writes.
    }
flaw-failing = Writes are still failing: `{ $name }`
flaw-uncovered =
    { $n ->
        [one] One slot has no running master.
       *[other] { $n } slots have no running master.
    }
flaw-open = The migration of slot { $n } is not finished.
flaw-not-restarted = Not restarted yet: { $ports }.
flaw-differs = { $ports } has a different `{ $name }` than the other servers. Any server can become a master, so all need the right value.
flaw-unwritten = The new `{ $name }` is not in the configuration file of { $ports }. A restart brings the old value back.
flaw-unmet = One problem remains: { $name }.
flaw-again-down = After a second fault, the cluster has still not recovered after { $n } s.
flaw-again-slow = After a second fault, the cluster needs { $n } s to recover.
flaw-again-lost = A second fault loses { $n } acknowledged writes.
flaw-lost =
    { $n ->
        [one] One acknowledged write was lost. The model solution keeps it.
       *[other] { $n } acknowledged writes were lost. The model solution keeps more of them.
    }
flaw-no-replica = { $n } has no replica that is copying its data.
flaw-no-link = The replica { $n } has no link to its master.
flaw-stopped = { $n } is not running, although it could be started.
flaw-last-replica = { $replica } is not running, and it is the last replica of { $master }. If { $master } dies now, no server can take over.
flaw-orphaned =
    { $n ->
        [one] One key is orphaned on { $port }: that server does not own the slot, so no client finds the key.
       *[other] { $n } keys are orphaned on { $port }: it does not own their slot, so no client finds them.
    }
flaw-job-stopped = The job `{ $name }` is stopped, but it is still needed.
flaw-late =
    { $n ->
        [one] One more write failed after you closed the alert. Then the errors stopped.
       *[other] { $n } more writes failed after you closed the alert. Then the errors stopped.
    }
flaw-slow = { $n } writes failed, many more than necessary.
flaw-unseen = You closed the alert without checking the cluster. It was harmless this time, but you could not know that.
