### The text around every procedure.

heading-check = Check first
heading-repair = Repair
heading-verify = See that it worked
heading-loss = What can be lost
heading-see-also = Procedures named here
placeholders = In commands, a server such as <master> stands for -h HOST -p PORT, and “# <name>” means: note the answer. Skip a step whose “If” does not apply. With Valkey, use valkey-server and valkey-cli. { $placeholders }
check-expect = Expect: { $condition }
check-wait = Repeat for up to a minute (longer while much data is loading), until: { $condition }
check-otherwise = If not, stop. { $advice }
condition-or = { $list } or { $item }
condition-lacks = no line with { $list }
condition-nothing = no output
quoted-title = “{ $title }”
