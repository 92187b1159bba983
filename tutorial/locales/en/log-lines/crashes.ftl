### Messages for tutorial/logs/lines/crashes.toml.

crash-memory = The server ran out of memory and exited. Set maxmemory, or give the server more memory.
crash-report = The server crashed because of a bug. The lines below help its developers to find it.
crash-signal = { $server } { $v } crashed with signal { $signal }.
crash-check = The server stopped itself, because one of its own checks failed: { $check }
crash-part = A part of the report that the server writes when it crashes.
bug-report-section = A part of the report that the server writes when it crashes.
crash-command = The report of a crash names the command that was running: { $command }.
crash-windows = Windows ended the server because of an exception: { $kind }.
crash-hardware = The server's memory test found errors in this machine's memory.
watchdog-expired = The server was busy for longer than watchdog-period, and logged a stack trace. It has not crashed.
trace-library = A line of a stack trace, in a library or a module.
trace-function = A line of a stack trace: one of the functions that were running.
bug-report-detail = A detail of a bug report, for the server's developers.
