### Steps and links.

no-more-hints = Your colleague has nothing more to add.
line-too-long = That line is longer than { $n } characters. Nothing was run.
session-over = This drill is over: it lasts at most 30 minutes of cluster time or 300 steps. Close the alert to see the result.
no-such-drill = This version of Slotscope does not have the drill “{ $name }” in that form. Choose one from the list.
