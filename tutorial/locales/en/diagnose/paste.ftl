### The status line of a paste, and notes about it.

paste-status = { $state } now: { $reason }
paste-status-seen-by = { $state } now, as { $who } sees it: { $reason }
paste-status-error = { $state } when this error was sent: { $reason }
paste-status-unknown = { $state }: { $reason }
paste-error-alone = this error does not show the state of the cluster. For that, paste the output of CLUSTER NODES too.
paste-in-all = { $line } In all, { $n } slots are not served.
paste-undecided = This text does not show why. These causes fit:
paste-wrapped = { $outer } The cause inside that error: { $inner }
paste-found = This is the output of { $command }. Masters: { $masters }, replicas: { $replicas }, slots with an owner: { $slots }.
paste-several = The text has { $n } outputs. The table shows the one that matters most; of two from the same server, the later one counts.
paste-partial = Part of the output is missing, so missing slots and replicas are not judged. Paste all of it; a line can have at most 64 KB.
paste-left-out = The table lists only servers that are marked. Servers that are not listed: { $n }.
paste-too-many-nodes = This text lists more than { $n } nodes, which is the limit. Paste the output of one server, or CLUSTER INFO.
paste-log-is-older = The log ends in a worse state than the pasted output shows. If the output is newer, the trouble is over, and the log's repairs are not needed.
paste-saved-file = A nodes.conf shows the cluster as it was when the file was last saved. For the current state, paste CLUSTER NODES.

## The table of servers

table-master = master
table-replica = replica of { $master }
table-handshake = in handshake
table-fail = down (FAIL)
table-pfail = suspected (PFAIL)
table-noaddr = no address (noaddr)
