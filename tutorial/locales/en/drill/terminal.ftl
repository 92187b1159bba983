### The output of `slotscope drill`.

list-head =
    .drill = drill
    .level = level
    .minutes = minutes
    .lessons = after lessons
    .runs-on = runs on
    .alert = alert
list-foot = Play one with `slotscope drill 08`. This month's drill, the same for everybody: `slotscope drill month`.
how-simulated =
    The clock is paused while you think; a command takes 5 s. Type `help` for the tools, `hint` to ask a colleague (30 s), `alert` to read this again.
    Type `repaired` when you have finished. The cluster is then monitored, and may get a second fault.
colleague = A colleague: { $what }
lost-from = The command at { $time } lost the writes.
lesson-explains = Lesson { $n } explains it.
other-cause = The same alert with another cause: `{ $line }`
link =
    To see this run in the browser, start `slotscope lab` and open:
    { $link }
no-such-name = there is no drill and no folder “{ $name }”; `slotscope drill` lists the drills
no-twists = this drill has only one cause, so there is no twist “{ $name }”. Leave out `--twist`
no-such-twist = this drill has no twist “{ $name }”. `--twist` takes a number from 0 to { $n }
