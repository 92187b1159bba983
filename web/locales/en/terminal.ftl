# The terminal.

gloss-moved = Another server owns the slot of this key. Send the command there. With -c, redis-cli does that for you.
gloss-ask = The slot is moving to another server, and this key is not here. Send ASKING to that server, then your command.
gloss-tryagain = The slot is moving, and the keys of this command are on two servers. Try again when the move has finished.
gloss-crossslot = All keys of one command must be in the same slot. Give them the same hash tag: {"{"}user1{"}"}.a and {"{"}user1{"}"}.b.
gloss-clusterdown = This server considers the cluster down: a slot has no working owner, or the server cannot reach a majority of the masters.
gloss-readonly = This server is a replica. Send writes to its master.
gloss-wrongtype = This key holds a different type of value. TYPE tells you which one.
gloss-unknown = Slotscope does not know this command (yet). A real server might.
gloss-node = This server does not know that node ID. CLUSTER NODES lists the IDs that it knows.
gloss-master = This server is already the master. Send the command to its replica.
gloss-force = The master does not answer, so it cannot hand over its last data. FORCE works without it, but still needs votes from more than half of the masters. TAKEOVER needs no votes.

drills = On call
drills-failed = The drill could not continue. Your earlier steps are kept. ({ $error })
drills-retry = Try again

terminal-title = Terminal
terminal-copy = Copy
terminal-fold = Hide
terminal-open = Show
terminal-enlarge = Enlarge
terminal-shrink = Shrink
terminal-output = Terminal output
terminal-empty = Commands and their replies appear here.
terminal-examples = Try a command:
terminal-drill-welcome = This terminal reaches every server. Try a command:
terminal-typed = typed
terminal-by-lesson = sent by the lesson
terminal-new-attempt = The cluster was reset
terminal-new-screen = The commands above are from earlier screens
terminal-rewind = Rewind to this command
terminal-answer = What does this mean?
terminal-command = Command
terminal-server = Server that receives your commands
terminal-type = Type a command, or help
terminal-type-answer = Type your answer to redis-cli
terminal-click-server = Click a server to talk to it
terminal-send = Run
terminal-interrupt = Stop (Ctrl+C)
terminal-drill-over = The drill is over, so typing is off.
terminal-failed = The command did not run. Try again. ({ $error })
terminal-keypad = Words for the command
terminal-earlier = Previous command
terminal-complete = Complete the word
terminal-delete-word = Delete the last word
terminal-on-copy = On this screen your commands run on a copy of the cluster. The picture does not change.
