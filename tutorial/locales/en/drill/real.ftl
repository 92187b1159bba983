### Drills on real processes.

list-real = processes
list-simulated = simulation
list-programs = Real processes are Slotscope's own servers, or yours with `--program redis-server`. With `--simulated` any drill is simulated.
lacks-unix = Drills on real processes need a Unix shell, so on Windows they are simulated.
lacks-network = This drill needs network faults that local processes cannot reproduce, so it is simulated.
lacks-disk = This drill needs disk faults that local processes cannot reproduce, so it is simulated.
needs-simulator = The plan of this drill asks for something that only the simulation can do, so it is simulated.
real-starting = Starting the servers ({ $program }) in { $folder }. That folder is removed at the end.
real-alert-in = The cluster is running. The alert comes in about { $n } s; Ctrl-C ends the drill.
how-real =
    This is your own shell, and the servers are real: the clock in the prompt runs while you think. Type `help` for the tools, `hint` to ask a colleague, `wait 1m` to skip ahead.
    Type `repaired` or `exit` when you have finished. The cluster is then monitored, and a second fault may test your repair.
help-real =
    Look:
      app                                  what the application saw in the last 10 s
      log, log PORT                        the logs of all servers, or of one, by the drill's clock
      redis-cli -p PORT CLUSTER NODES      any command, also INFO replication, CONFIG GET …
      redis-cli --cluster check 127.0.0.1:PORT
      map, jobs                            machines, scheduled jobs
      ls PORT, cat PORT/redis.conf         a server's files
    Act:
      start PORT, stop PORT, restart PORT
      redis-cli -p PORT CONFIG SET …       and CONFIG REWRITE, CLUSTER FAILOVER …
      redis-cli --cluster call 127.0.0.1:PORT …      one command for all servers
      jobs stop NAME
      wait 4m                              lets that time pass, quickly while the cluster is idle
    Also: alert, hint, repaired.
    Here redis-cli and valkey-cli are Slotscope's client, and reach only the servers of this drill.
    Skipped time does not count on the servers: INFO and their files count real seconds.
usage-wait = Give a duration of at most an hour: wait 30s, or wait 4m.
real-foreign-server = That is not a server of this drill. Its servers are { $ports } at 127.0.0.1, for example: redis-cli -p { $port } CLUSTER NODES
real-other-shell = The tools cannot be set up in { $name }, so this is { $other }.
real-closed = The alert is closed: the tools of this drill do not work any more.
real-watching = The alert is closed. Watching the cluster…
real-second-fault = A second fault now tests your repair. A few seconds of errors are normal then…
real-slow = Here the clock also ran while you read and typed. The limit is made for the simulation, where a command takes 5 s.
real-removed = The servers have been removed.
real-replay = What follows comes from a simulation of the commands that went through the drill's tools, at about the same times. Edited files and other programs are not in it.
real-replayed = In the simulation: { $verdict }
real-simulated-times = These times and numbers come from a simulation of your commands, not from the real servers. A command takes at least 5 s there.
replay-unknown-command = The effect of each command is not shown. Measuring it needs simulated servers, which are close to Redis 7.0 and do not support this command: `{ $line }`
replay-too-long = The effect of each command is not shown. Measuring it needs a simulation, and this run has too many commands or is too long for one.
replay-differs = The effect of each command is not shown. Measuring it needs simulated servers, which are close to Redis 7.0, and there the same commands end differently. Another version, an edited file, another program or the timing can be the reason. The verdict above is the one that counts.
real-interrupted = The drill was interrupted. Its servers have been stopped.
real-port-airplay = port { $port } is in use (on a Mac usually by AirPlay Receiver), so nothing was started. Choose other ports with `--port { $other }`, or play with `--simulated`
real-port-taken = port { $port } is in use, so nothing was started. Choose other ports with `--port { $other }`, or play with `--simulated`
real-port-lost = another program has taken port { $n }
real-no-program = there is no program “{ $name }” that can be run. Give its path, or leave out `--program` for Slotscope's own servers
real-cannot-run = cannot run { $name }
real-no-folder = cannot write in { $folder } (`--dir` names another folder)
real-no-socket = cannot make a socket in the drill's folder (`--dir` names another one, with a short path)
real-no-start = { $port } did not start. The last line of its log: { $line }
real-no-cluster = the servers are running, but did not form a cluster. `--simulated` plays the drill without them
real-fault-failed = these servers cannot play this drill ({ $why }). `--simulated` plays it without them
real-cleanup-failed = { $folder } could not be removed: { $why }
