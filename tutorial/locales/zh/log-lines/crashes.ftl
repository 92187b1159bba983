### Messages for tutorial/logs/lines/crashes.toml.

crash-memory = 内存耗尽，服务器退出了。请设置 maxmemory，或者增加内存。
crash-report = 服务器因程序错误崩溃了。下面的内容是给开发者看的。
crash-signal = { $server } { $v } 因信号 { $signal } 崩溃了。
crash-check = 服务器的一项内部检查没通过，所以主动退出：{ $check }
crash-part = 服务器崩溃时所写报告的一部分。
bug-report-section = 服务器崩溃时所写报告的一部分。
crash-command = 崩溃报告写明了当时正在执行的命令：{ $command }。
crash-windows = 服务器出现异常（{ $kind }），Windows 结束了它。
crash-hardware = 内存自检发现这台机器的内存有故障。
watchdog-expired = 节点忙碌的时间超过了 watchdog-period，于是打印当时的调用栈。它没有崩溃。
trace-library = 调用栈里的一行，位置在某个库或模块里。
trace-function = 调用栈里的一行，是当时正在运行的一个函数。
bug-report-detail = 崩溃报告里的细节，是给开发者看的。
