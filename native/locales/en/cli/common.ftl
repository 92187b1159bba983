### Messages that several commands share.

list-separator = ,{" "}
press-enter-to-close = Press Enter to close this window.
role-replica = replica of { $master }
