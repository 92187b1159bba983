### Messages for tutorial/logs/lines/crashes.toml.

crash-memory = The machine has no memory left, and the server ended. Set maxmemory, or give it more.
crash-report = The server crashed because of a bug. The lines below help its developers to find it.
crash-signal = { $server } { $v } crashed with signal { $signal }.
crash-check = The server stopped itself, because one of its own checks failed: { $check }
crash-part = A part of the report that the server writes when it crashes.
bug-report-section = A part of the report that the server writes when it crashes.
crash-command = The report of a crash names the command that was running: { $command }.
crash-windows = Windows ended the server because of an exception: { $kind }.
crash-hardware = The server's own test found that the machine's memory changes what is stored in it.
watchdog-expired = The server was busy for longer than watchdog-period, and prints where. It has not crashed.
trace-library = A line of a stack trace, in a library or a module.
trace-function = A line of a stack trace: one of the functions that were running.
bug-report-detail = A detail of a bug report, for the server's developers.
