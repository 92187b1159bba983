## The figures of batches and scans.

batches-title = The counters, and { $app }'s latest commands
batches-master = Master
batches-key = Key
batches-value = Value
batches-dead = { $port } dead
batches-frozen = { $port } frozen
batches-excess = { $count } too high
batches-first = Pipeline
batches-retry = Retry { $number }
batches-skipped = not resent
batches-refused = refused
batches-unknown = no reply
batches-done-count = Done: { $count }
batches-refused-count = Refused: { $count }
batches-unknown-count = Unknown: { $count }
batches-keys-title = Keys on the masters: { $keys }
batches-scan-title = Keys found by SCAN: { $found } of { $keys }
batches-found = Found
batches-not-found = Not found yet
batches-not-scanned = not scanned
batches-scan-failed = the scan failed
batches-cursors = cursor { $cursors }
