# The terminal.

console-empty = Type a command below, for example SET greeting hello. It goes to the selected server, as if you used redis-cli.
console-placeholder = type a command
console-pieces = Parts of a command
console-earlier = Previous command
console-follow = Follow redirections, as redis-cli -c does
console-quotes = Nothing was sent: a closing quotation mark is missing.
console-no-port = No server of this cluster listens on that port. Use one of the ports in the picture.
console-no-address = Your cluster has no server at this host and port. Without -p, the port is 6379.
console-busy = …
console-port-taken = A server is already running on that port. Choose another one.

gloss-moved = Another server owns the slot of this key. Send the command there. With -c, redis-cli does that for you.
gloss-ask = The slot is moving to another server, and this key is already there. Send ASKING to that server, then your command.
gloss-tryagain = The slot is moving, and the keys of this command are on two servers. Try again when the move has finished.
gloss-crossslot = All keys of one command must be in the same slot. Give them the same hash tag: {"{"}user1{"}"}.a and {"{"}user1{"}"}.b.
gloss-clusterdown = This server considers the cluster down: a slot has no working owner, or the server cannot reach a majority of the masters.
gloss-readonly = This server is a replica. Send writes to its master.
gloss-wrongtype = This key holds a different type of value. TYPE tells you which one.
gloss-unknown = Slotscope does not know this command (yet). A real server might.
gloss-master = This server is already the master. Send the command to its replica.
gloss-force = The master does not answer, so it cannot hand over its last data. FORCE works without it, but still needs votes from more than half of the masters. TAKEOVER needs no votes.

drills = On call
drills-failed = The drill could not go on. Your earlier steps are kept. ({ $error })
drills-retry = Try again

terminal-copy = Copy the commands
terminal-empty = The buttons send commands. You will see them here, with the answers.
terminal-type = Or type a command, or help
terminal-failed = Not run. Try again. ({ $error })
