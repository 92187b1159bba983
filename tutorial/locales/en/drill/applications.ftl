## Terminal lines for the applications of the Lab.

apps-hint = help apps                           # locks, readers and other simulated applications
apps-only-in-lab = This command controls a simulated application. Type it in the Lab, or use the buttons of this lesson.
apps-usage = Usage: { $form }
apps-limit = “{ $name }” must be from { $min } to { $max }.
apps-no-server = There is no server { $n }.
apps-not-running = No application named { $n } is running.
apps-other-kind = The name { $n } belongs to another kind of application.
apps-too-many = A run can have at most { $n } application names. Use one of them again.
apps-busy = { $n } has too many unfinished commands. Let time pass first.
apps-too-much-data = “load fill” can write at most { $n } in one run.
apps-help =
    lock start A lease 10s work 8s      # takes a lock; start B too
    reader start R from replicas        # writes a key and reads it back
    load start rate 200 share 60        # 60 % of the reads go to one key
    pipeline start P resend all         # sends batches
    subscriber start Sub                # subscribes to a channel
    subscriber publisher Pub every 1s   # publishes to it
    sync speed 50kb                     # limits replication, per second
    pause A 12s                         # also resume A and stop A
    These are commands of the simulator, not of Redis. For more options, type lock, reader, load, pipeline, subscriber or sync help.
