### The debrief and the post-mortem.

only-time = None of your commands did harm. The writes failed while the fault was not yet repaired.
gamble = This result depended on luck. With other node IDs and timing, the same commands do this well in { $won } of { $runs } runs. At worst, they lose { $n } acknowledged writes.
gamble-causes = Results for each possible cause of this alert: { $odds }.
gamble-this-cause = { $won } of { $runs } with yours
gamble-other-cause = { $won } of { $runs } with another one
with-hints =
    { $n ->
        [one] You asked a colleague once.
       *[other] You asked a colleague { $n } times.
    }
with-stage = You looked at the picture of the cluster.
you = You
you-since = You, since the alert
good-run = Model solution
doing-nothing = Doing nothing
second-fault = A second fault, to test your repair
no-errors = no failed writes
n-errors =
    { $n ->
        [one] 1 failed write
       *[other] { $n } failed writes
    }
errors-in = { $errors } in { $seconds } s
errors-go-on = { $errors } so far, and they keep failing
none-lost = none lost
n-lost = { $n } lost
n-stale =
    { $n ->
        [one] 1 stale read
       *[other] { $n } stale reads
    }
stays-down = writes keep failing
but-alerts-again = but the alert will fire again
errors-more = { $n } more errors
errors-fewer = { $n } fewer errors
lost-more =
    { $n ->
        [one] 1 write lost
       *[other] { $n } writes lost
    }
lost-fewer =
    { $n ->
        [one] 1 write saved
       *[other] { $n } writes saved
    }
wiped = destroyed the last copy of { $n } lost writes
caused = Because of it: { $what }
spared = Without it: { $what }
no-effect = made no difference
effect-shared-with =
    { $n ->
        [one] together with the command at { $times }, which can do the same job
       *[other] together with the commands at { $times }, which can do the same job
    }
pair = { $name }: { $what }
head-time = Timeline
head-felt = Impact on users
head-cause = Cause
head-repair = How to fix it
head-procedures = Before you do this on real servers
read-procedure = { $title }: `slotscope repairs { $id }`
procedures-how = These procedures say what to check first, and what can be lost.
head-prices = What each command did
prices-how = To measure a command's effect, your run is replayed without it. If two commands only work together, both show the whole effect. Commands that can replace each other are left out together.
waited = Waited { $n } s
asked = Asked a colleague
looked = Looked at the picture
closed = Closed the alert

# Between phrases.
phrase-separator = { ", " }
# Between names or numbers.
name-separator = { ", " }
