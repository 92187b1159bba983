## The client programs at the end of the lesson about clients.

code-title = Example programs
code-tabs = Language and library
code-copy = Copy
code-copy-what = Copy: { $what }
code-copied = Copied.
code-not-copied = The browser did not allow copying. The text is selected, so you can copy it yourself.
code-tested-always = Tested with { $library }: no write failed when a master was killed or frozen.
code-tested-once = Tested once with { $library }, built from source: no write failed when a master was killed or frozen.
code-tested-never = Written for { $library }, but not run. Test a failover before you rely on this code.
code-try = Try it on your machine
code-no-program = No slotscope command yet?
code-install = Install it
code-start = Start six servers
code-run = Run your program
code-run-note = { $sample ->
    [python] Save the file in a new folder first. On Windows, type py instead of python3.
    [jedis] Save both files in a new folder first. You need Maven, and Java 17 or later.
    [lettuce] Save both files in a new folder first. You need Maven, and Java 17 or later.
    [spring-boot] Save all three files in a new folder, at the paths shown. The YAML alone is not enough: set() does the retries, and blocks its thread meanwhile. You need Maven, and Java 17 or later. The code was run without Maven, so pom.xml is untested.
    [csharp] Save both files in a new folder first. You need .NET 10.
   *[other] Save both files in a new folder first.
}
code-kill = Kill a master
code-kill-note = Use a second terminal. Expect writes to pause for 20 to 30 seconds, then continue.
code-stop = Stop the servers
