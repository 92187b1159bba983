### The drill screens of the web page.

## The list of drills

page-shelf = You are on call. Find the cause, repair it, and see how well your repair worked.
page-shelf-how = You get an alert and a terminal, but no picture of the cluster. The clock is paused while you think.
page-level-1 = Easy
page-level-2 = Medium
page-level-3 = Hard
page-level-4 = Hardest
page-minutes = { $n } min
page-after = after lessons { $lessons }
page-after-one = after lesson { $lessons }
page-go-on = Continue drill { $n }
page-month = Drill of the month, { $month }
page-month-same = Everyone gets the same drill.

## The form for a pasted outage

page-own = Your own last outage
page-own-short = Paste your cluster's nodes and select the servers that failed. It becomes a drill.
page-own-how = Paste what `redis-cli CLUSTER NODES` printed before the outage. The text is read in this browser and is not uploaded.
page-own-field = The output of CLUSTER NODES
page-own-died = Which servers failed?
page-master = master
page-replica-of = replica of { $n }
page-was-down = already down
page-own-for-good = They are permanently lost and cannot be started again
page-own-link = The address of this drill, and every link to it, contains the text that you pasted, with your servers' addresses.
page-own-begin = Start the drill

## Links

page-link-later = This link was made by a later version of Slotscope. Open it there, or choose a drill below.
page-link-damaged = This link cannot be read. Perhaps it was cut off when it was copied. Choose a drill below.
page-link-partial = The end of this link is missing. Steps that could be read: { $n }. You can continue from here.

## The incident

page-drill-n = Drill { $n }
page-busy = Working…
page-alert = Alert
page-servers = Servers
page-clock-stands = The clock is paused. A command takes { $n } s.
page-colleague = Your colleague
page-seconds = { $n } s
page-wait-10 = Let 10 s pass
page-wait-10-short = +10 s
page-wait-60 = Let 1 min pass
page-wait-60-short = +1 min
page-ask = Ask a colleague
page-ask-short = Ask
page-stage = See the cluster
page-stage-short = See
page-back = Hide the cluster
page-back-short = Back
page-done = It is repaired
page-then-watched = The cluster is then monitored for a while.
page-then-again = Your repair is then tested with a second fault.
page-application = Application
page-failing = writes are failing
page-no-errors = no errors since the alert
page-errors =
    { $n ->
        [one] 1 error since the alert
       *[other] { $n } errors since the alert
    }

## The debrief

page-prices-left = Replaying your run without each command: { $n } to go…
page-no-changes = Nothing that you typed changed the cluster.
page-from-here = Retry from here
page-before-line = Go back to just before: { $line }
page-see = See it happen
page-see-lost = See the writes get lost
page-try-again = Try again
page-next = Next drill
page-all = All drills
page-ways-on = What next
page-other-cause = Another cause
page-replay = Start from the beginning
page-lesson = Lesson { $n } explains it
page-copy-link = Copy link
page-copy-post-mortem = Copy post-mortem
page-transcript = Show what you typed
page-picture = Show the cluster
page-play = Play
page-pause = Pause
page-time = Time in the picture of the cluster
page-turn-line = this command lost the writes
page-turn = first write that was lost
page-key-look = read-only command
page-key-change = a change
page-key-failed = failed writes
page-key-lost = lost writes, when acknowledged
page-key-before = before the alert, not counted
page-key-ring = where to look for the cause
