# The lines of an answer's transcript that are not commands or log lines.

action-kill = { $port } is killed.
action-restart = { $port } starts again.
action-pause = Application { $app } pauses.
action-resume = Application { $app } resumes.
action-freeze = { $port } freezes.
action-thaw = { $port } resumes.
action-disk-full = The disk of { $port } fills up.
action-disk-free = The disk of { $port } has space again.
action-cut = Packets from { $from } no longer reach { $to }.
action-cut-line = The link between { $from } and { $to } is cut.
action-deafen = Packets from other servers no longer reach { $port }.
action-join = Packets from { $from } reach { $to } again.
action-join-line = The link between { $from } and { $to } works again.
action-partition = The network splits: { $sides }.
action-heal = The network works again.
action-latency = Packets between { $from } and { $to } now take { $ms } ms.
action-clock = The clock of { $port } jumps by { $ms } ms.
action-tell = { $port } receives { $command }.
action-move = { $count ->
    [1] Slot { $slot } starts moving to { $port }.
   *[other] { $count } slots start moving to { $port }.
}
action-fix = An operator starts to repair the slots.
action-app = An application starts writing.
