## The figure of an application that reads from replicas.

reads-title = Copies of { $key }, and { $app }'s latest commands
reads-master = Master { $port }
reads-replica = Replica { $port }
reads-no-key = no key
reads-dead = stopped
reads-frozen = frozen
reads-cut = link cut
reads-not-synced = not synced
reads-no-reply = no reply
reads-link-up = { $port } thinks its link is up. Silence: { $seconds } of { $limit } s
reads-link-down = { $port } knows that its link is down.
reads-current = Fresh reads: { $count }
reads-stale = Stale reads: { $count }
reads-errors = Errors: { $count }
