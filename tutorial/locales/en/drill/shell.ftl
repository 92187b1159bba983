### The simulated shell.

help =
    Inspect:
      app                                  # what the application saw in the last 10 s
      log, log PORT                        # the logs of all servers, or of one
      redis-cli -p PORT CLUSTER NODES      # any command, also INFO replication, CONFIG GET …
      redis-cli --cluster check 127.0.0.1:PORT
      map, ping PORT PORT, df, du, jobs    # machines, network, disks, scheduled jobs
      ls PORT, cat PORT/redis.conf         # a server's files
    Change:
      start PORT, stop PORT, restart PORT
      redis-cli -p PORT CONFIG SET NAME VALUE        # until its next start; '' is an empty value
      redis-cli -p PORT CONFIG REWRITE               # writes its settings to its file
      redis-cli -p PORT CLUSTER FAILOVER             # this replica takes over
      redis-cli --cluster fix 127.0.0.1:PORT         # repairs what check finds
      redis-cli --cluster call 127.0.0.1:PORT …      # one command for all servers
      jobs stop NAME, rm PATH, sleep 60
    Also: | grep, head, tail, wc, sort, cut, awk, sed, xargs; echo, printf, seq; $( ); loops with for, while and until
    A command takes 5 s of cluster time. Help and typing mistakes take no time.
not-found = { $name }: command not found. Type help for a list of commands.
not-found-near = { $name }: command not found. Did you mean { $other }? Type help for a list of commands.
did-you-mean = Did you mean { $other }?
no-firewall = There is no { $name } here. Commands cannot change the simulated network.
no-address = Your cluster has no server at this host and port. Without -p, the port is 6379.
connected = Commands now go to { $n }.
connected-following = Commands now go to { $n }, and redirections are followed. Type exit to stop following them.
usage-connect = Name a server by its port: connect { $other }
help-prompt =
    GET foo, CLUSTER NODES, INFO …      # sent to the server in the prompt
    connect { $n }                        # changes the server in the prompt
    Tab, ↑, ↓, clear                    # complete a word, recall a command, clear the output
one-terminal = { $name } is not needed: this terminal reaches all machines. Try log { $port }, or type help.
no-editor = There is no { $name } here. Read a file with cat { $port }/redis.conf; change it with CONFIG SET and CONFIG REWRITE.
use-start = There is no { $name } here. Use start { $port }, stop { $port } or restart { $port }.
is-for-server = { $name } is a command for a server. Say which one: redis-cli -p { $port } { $name } …
open-quote = A quote is not closed. Nothing was run.
open-bracket = A bracket is not closed. Nothing was run.
too-deep = That line is nested too deeply. Nothing was run.
bad-loop = Write a loop on one line: for p in A B; do redis-cli -p $p PING; done
empty-pipe = A pipe needs a command on each side. Nothing was run.
no-background = Nothing runs in the background here. Leave out the &.
no-redirection = There is no < or > here. If it is a placeholder, type the real value instead.
too-many-commands = One line runs at most { $n } commands. The rest was left out.
earlier-lines = ({ $n } earlier lines are not shown. Use grep or head.)
no-server = There is no server { $name }. The servers are { $ports }.
away = The machine of { $n } does not answer: No route to host.
cli-port = Say which server, for example: redis-cli -p { $port } CLUSTER NODES
cli-options = This redis-cli does not know { $name }. It knows -p PORT, -h HOST, -c, -a PASSWORD, -x, --raw, --scan, --hotkeys, --bigkeys, --pipe and --cluster.
cli-prompt = You are in redis-cli: lines go to this server. Type exit to return to the shell.
usage-start = Say which server: start { $port }, stop { $port } or restart { $port }.
usage-ping = Name one server or two: ping { $port } { $other }
usage-jobs = (jobs stop NAME stops a job; jobs start NAME lets it run again.)
usage-sleep = Say how long, at most an hour: sleep 30, or sleep 2m.
usage-rm = Say what to remove. df and du show what uses the disk space.
usage-filter = This terminal does not understand that. It knows: { $form }
needs-input = { $name } needs a file, or a pipe before it: log | { $name } …
repeated =
    { $n ->
        [one] (and again at { $time })
       *[other] (and { $n } more times, until { $time })
    }
app = Last 10 s: { $ok } writes OK, { $failed } failed
app-missed =
    { $n ->
        [one] 1 read did not find an acknowledged write
       *[other] { $n } reads did not find an acknowledged write
    }
app-stale =
    { $n ->
        [one] 1 read did not show what the other application had written
       *[other] { $n } reads did not show what the other application had written
    }
job = { $name }: { $what }
job-stopped = { $name } (stopped): { $what }
usage-deploy = Name one release: deploy { $n }
deployed = The rollout took two minutes. The application now includes { $n }. Run sleep 10 before you check: app reports on the last 10 seconds.
help-deploy = To change the application: deploy NAME. Without a name, it lists the releases.
app-read-waits = Slowest recent read, by server:
no-jobs = No scheduled jobs.
no-such-job = There is no job { $name }. Type jobs to list them.
job-stopped-now = The job { $name } is stopped.
job-runs-now = The job { $name } is scheduled.
runs-already = { $n } is already running.
stopped-already = { $n } is not running.
stopped = { $n } has stopped.
started = { $n } has started.
ended-at-once = { $n } started and ended at once. See log { $n }.
unreadable-file = { $name } cannot be read here. Each server has a folder with three text files: { $port }/redis.conf, { $port }/redis.log and { $port }/nodes.conf.
rm-needed = { $name } was not removed: it does not exist, or a server needs it. du shows what uses the disk space.
rm-nothing = There is nothing to remove in { $name }.
rm-one = Removing one file does not free enough space. Remove all old dumps: rm { $n }/old/*
removed = Removed the old dumps. The disk of { $n } has room again.

## The same shell in lessons and the Lab

practice-help =
    redis-cli -c -p { $n } GET foo        # -p picks a server, -c follows redirections
    redis-cli --cluster check           # also fix, reshard, add-node and help
    kill -9 { $n }, start { $n }, log { $n }  # kill a server, start it, read its log
    CLUSTER NODES | grep master         # also head, tail, wc, sort, awk, $( ) and loops
practice-clock = sleep 5                             # lets 5 s pass; time is paused between commands
practice-process = Name a server by its port: redis-server { $port }.conf, kill -9 { $port }. Other signals: -TERM, -STOP, -CONT.
practice-too-long = A command may take at most { $n } s of cluster time. Nothing was changed.
practice-time = (Time is paused. Type sleep 10 so that the other servers can detect the failure.)
