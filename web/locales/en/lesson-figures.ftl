# The slot bar, and figures of single lessons.

ruler = Hash slots 0 to 16383 and their owners
uncovered = no owner
segment-title = Slots { $from } to { $to }: { $port }
slot = slot { $n }
believes = View of { $port }

formula-key = key
formula-checksum = checksum
formula-slot = slot
formula-look-up = look up the owner
formula-owner = master

lens-on = On { $port }
lens-importing = { $port }: importing
lens-migrating = { $port }: migrating
lens-empty = no keys
lens-keys =
    { $n ->
        [one] 1 key
       *[other] { $n } keys
    }
lens-copies = { $n } copied
lens-recreated = { $n } newly written
lens-deleted =
    { $n ->
        [one] 1 key deleted
       *[other] { $n } keys deleted
    }

countdown-title = State of { $port }
countdown-timeout = node timeout: { $seconds } s
countdown-answered = OK
countdown-observer = { $port } says:
countdown-left = { $seconds } s left
