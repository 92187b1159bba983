### Remarks about a pasted CLUSTER NODES, in the page and in a terminal.

summary-view-of = The text has { $n } outputs. This is the view of { $who }, from line { $line }.
summary-view-at = The text has { $n } outputs. This is the one from line { $line }.
summary-differs = The output from line { $line } disagrees about { $who }: paste it alone to see that view.
summary-old-ids = Old node IDs without an address or slots are left out ({ $n }).
summary-handshakes = Servers that are still in handshake are left out ({ $n }).
summary-unknown-master = { $who } is left out: it is a replica, and this server doesn't know its master.
summary-truncated-node = Line { $line } has only the end of a node, so that node is missing. Paste the complete output.
summary-no-myself = No line says “myself”, so this is only part of the output. Paste all of it.
summary-uncovered = Slots without an owner: { $n }. If your cluster is healthy, lines are missing here.
summary-no-replica = { $who } has no working replica: if it dies, no server can take over.
summary-no-replicas = { $n } masters have no working replica, { $who } among them: if one dies, no server can take over.

## Errors

summary-unreadable-line = Line { $line } cannot be read. Paste the complete output of one server again. ({ $error })
summary-no-master = The master of { $who } (line { $line }) is not in this text. Paste all lines of the output.
summary-too-large = The simulation holds at most { $n } servers, from at most 1 MB of text. This text exceeds that limit.
