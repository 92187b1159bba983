# The slot bar, and figures of single lessons.

ruler = Hash slots 0 to 16383 and their owners
uncovered = no owner
segment-title = Slots { $from } to { $to }: { $port }
slot = slot { $n }
n-of = { $n } of { $of }
believes = { $port } believes
