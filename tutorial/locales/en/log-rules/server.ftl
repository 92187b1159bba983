### Messages for tutorial/logs/rules/server.toml.

attack-file =
    .what = { $writer } was told to save its data in { $dir }, in a file called "{ $name }", and that failed.

attack-file--system-folder =
    .why = No normal setup saves there: this is the known attack in which a stranger connects and changes dir and dbfilename with CONFIG SET.
    .advice = Close the port to the internet, set a password, and treat the machine as compromised: reinstall it, and restore a backup with [repair:repair-files].

attack-module =
    .what = { $writer } was made a replica of { $told-addr }, and then told to load { $name } as a module.

attack-module--rogue-master =
    .why = Unless you did both yourself, this is the known attack in which a stranger's master sends a program instead of data.
    .advice = Close the port to the internet, set a password, and treat the machine as compromised: reinstall it, and restore a backup with [repair:repair-files].

attack-planted =
    .what = { $writer } was sent a file by a false master, or told to load one as a module.

attack-planted--rogue-master =
    .why = This name or ID is that of known attack tools, which use a server that anybody can reach to run their own program.
    .advice = Close the port to the internet, set a password, and treat the machine as compromised: reinstall it, and restore a backup with [repair:repair-files].

attack-replica =
    .what = A client told { $writer } to become a replica of { $addr }, an address on the public internet; a replica rejects writes (READONLY) and gives up its data for its master's.

attack-replica--stranger =
    .why = Unless that address is yours, this is the known attack on servers that anybody can reach without a password.
    .advice = If it is not yours, close the port to the internet, set a password, detach the server as in [repair:keep-last-copy], and check the machine and the data.

start-config =
    .what = { $writer } does not start because of its configuration.

start-config--verb =
    .why = The program takes no word such as start, stop or restart: it reads it as the name of a file or as a setting.
    .advice = Give the program only its configuration file; start, stop and restart are words for the service manager (systemctl). To restart a server that holds data, follow [repair:restart-server].

start-config--host-name =
    .why = The sentinel cannot turn a host name of its configuration into an address.
    .advice = Set "sentinel resolve-hostnames yes" (Redis 6.2 and later) and make sure that the name exists before the sentinel starts, or use an IP address.

start-config--log-file =
    .why = It refuses the line { $row-row }: it has to be able to open that file.
    .advice = Create the folder, and let the server's user write to it and to the file; under systemd the folder must also be in ReadWritePaths.

start-config--no-log =
    .why = It cannot open its log file: { $error-why }.
    .advice = Create the folder of logfile and let the server's user write to it, or set logfile "" in a container.

start-config--no-tls =
    .why = It does not know the line { $row-row }: TLS needs Redis 6.0 or later, built with TLS.
    .advice = Use a package with TLS, or build it with "make BUILD_TLS=yes".

start-config--empty-password =
    .why = The setting for the password has no value, or more than one; usually the variable that should hold it is empty, or the password has a blank.
    .advice = Set that variable (with Docker Compose, in the file .env) and put quotes around it, or remove the setting.

start-config--binary =
    .why = The file that it was given is a program or a module, and no configuration.
    .advice = Name the configuration file first, and a module behind --loadmodule.

start-config--mark =
    .why = It refuses a comment ({ $row-row }), so something invisible stands before it, usually the byte-order mark of a Windows editor.
    .advice = Save the file as UTF-8 without a byte-order mark (BOM).

start-config--file-last =
    .why = The name of the configuration file came after an option, and was read as one more value: { $row-row }.
    .advice = Put the file first: redis-server /path/redis.conf, and the options behind it.

start-config--one-argument =
    .why = In { $row-row }, an option and its value arrived as one argument, in quotes.
    .advice = Pass each word as an argument of its own: in a Compose or Kubernetes list, "--appendonly" and "no" are two entries.

start-config--unknown-directive =
    .why = This version does not know the line { $row-row }, or the number of its values is wrong.
    .advice = Correct or remove that line; if the file comes from another version, run that version or start from the file of this one.

start-config--sentinel-state =
    .why = The line { $row-row } names a server that the file already has, or an address that cannot be used; sentinels write such lines into their file themselves.
    .advice = Remove the repeated or stale line, and check that no start script appends to a file that the sentinel has already rewritten.

start-config--not-a-sentinel =
    .why = The file is a sentinel's, but the program was started as an ordinary server.
    .advice = Use the program redis-sentinel, or add --sentinel.

start-config--replica-in-cluster =
    .why = The file has both cluster-enabled yes and replicaof (slaveof), which exclude each other.
    .advice = Remove the one that does not belong there; a member of a cluster gets its master as in [repair:repair-replication].

start-config--unknown-master =
    .why = A line of the sentinel's file names a master that no "sentinel monitor" line above it has introduced.
    .advice = Use the same name in all lines, and put "sentinel monitor" before the others.

start-config--reason =
    .why = It refuses the line { $row-row }, and gives its reason below it.
    .advice = Correct or remove that line, then follow [repair:start-server].

start-config--values =
    .why = The line { $row-row } has too few values or too many, or one that this version does not accept.
    .advice = Write one setting a line, without a comment behind it; if a script or a template writes the file, look for a variable that was empty or a line break that was lost.

start-config--folder =
    .why = It cannot change into the folder of the line { $row-row }.
    .advice = Create that folder (inside the container, if there is one), and give it to the server's user.

start-config--line =
    .why = It refuses the line { $row-row }.
    .advice = Correct that line; the server prints its reason right below it.

start-config--missing =
    .why = It cannot open the file { $file }.
    .advice = Check the path, and that the server's user can read the file; in a container, check that a file is mounted there and not a folder.

start-config--sentinel-file =
    .why = A sentinel keeps its state in its configuration file, and has none that it can write to.
    .advice = Put the file into a folder that the sentinel's user can write to; copy it there first if it comes from a read-only mount.

start-config--numbered =
    .why = It refuses line { $place-n } of its file: a setting that this version does not know, or wrong values.
    .advice = Correct or remove that line; if the file comes from another version, run that version or start from the file of this one.

start-config--not-shown =
    .why = These lines do not show which line it refuses.
    .advice = Run the server in a terminal, as in [repair:start-server]: it prints the line behind ">>>", and the reason below it.

start-nodes-conf =
    .what = { $writer } cannot run, because it cannot use its file nodes.conf.

start-nodes-conf--line =
    .why = It refuses this line of the file: { $row }.
    .advice = Do not delete the file: the server would lose its node ID and its slots. Run the version that wrote it, or rebuild it with [repair:repair-files].

start-nodes-conf--damaged =
    .why = It refuses what is in the file, which is damaged or was written by another version.
    .advice = Do not delete the file: the server would lose its node ID and its slots. Run the version that wrote it, or rebuild it with [repair:repair-files].

start-nodes-conf--ended-first =
    .why = First it could not write the file, which ends a server; when it was started again, something still held the lock, probably a child of the old process that was saving.
    .advice = Check the disk of its folder (df, dmesg) and the limit of open files, make sure that no old process is left, then follow [repair:start-server].

start-nodes-conf--locked =
    .why = Another running server has locked the same file.
    .advice = Find that process first: if it is this same server and still serves clients, leave it running. Two different servers each need their own dir or cluster-config-file.

start-nodes-conf--permission =
    .why = Its user is not allowed to write there: { $error-why }.
    .advice = Mount a writable volume at the folder of cluster-config-file, and give it to the server's user (chown, or fsGroup and runAsUser in the securityContext).

start-nodes-conf--no-folder =
    .why = The folder in which that file should lie does not exist.
    .advice = Create the folder that cluster-config-file or dir names, or mount the volume there.

start-nodes-conf--volume =
    .why = The disk or the network volume itself fails, or cannot lock files: { $error-why }.
    .advice = Check the volume and its mount (dmesg, the storage's own log); a local or block volume is safer than NFS.

start-nodes-conf--system =
    .why = The operating system says: { $error-why }.
    .advice = Check free space, and that the server's user can write to the folder (dir).

start-nodes-conf--not-shown =
    .why = It cannot write the file, and the log does not say why.
    .advice = Check free space, and that the server's user can write to the folder (dir).

start-data =
    .what = { $writer } does not start, because it cannot load its data.

start-data--newer =
    .why = The file has the format { $file-v }, which this server cannot read: Redis writes 10 since 7.0, 11 since 7.2, and 12 or more since 7.4, which Valkey rejects by default; Valkey 9 writes 80.
    .advice = Run the version that wrote the file, or a later one. Do not just remove the file: an empty master empties its replicas. To continue without it, follow [repair:repair-files].

start-data--module =
    .why = The data needs a module or a command that this server does not have.
    .advice = Give it the same modules (loadmodule) and the same rename-command lines as the server that wrote the file, then follow [repair:start-server].

start-data--module-data =
    .why = A module could not read its part of the snapshot: another version of that module wrote it, or the file is cut short.
    .advice = Load the version of the module that wrote the file. If the file is cut short, follow [repair:repair-files].

start-data--read-only =
    .why = Its folder is on a read-only file system, so it cannot open its files for writing.
    .advice = Give it a writable volume (dir); if the volume should be writable, look in dmesg for disk errors that made it read-only.

start-data--permission =
    .why = The operating system does not let it open its files.
    .advice = Give the folder (dir) and the files in it to the server's user with chown; in Kubernetes, set fsGroup for the volume.

start-data--aof =
    .why = Its append only file (AOF) is damaged or incomplete, usually after a power cut, a full disk, or two servers writing to one folder.
    .advice = Follow [repair:repair-files]. It looks at the replicas first, because cutting the file drops everything from the damage on.

start-data--snapshot =
    .why = Its snapshot (dump.rdb) is cut short or damaged, or is not a snapshot at all.
    .advice = Follow [repair:repair-files]. Do not just remove the file: an empty master empties its replicas.

start-data--not-shown =
    .why = These lines say no more than the error above.
    .advice = Check that dir and its files exist and are readable, and test them with redis-check-rdb or redis-check-aof.

start-port =
    .what = { $writer } does not start, because it cannot listen on its address.

start-port--taken =
    .why = Another process is already listening at { $error-where }, often another Redis.
    .advice = Find it with "ss -ltnp": if it is the Redis that the system has started as a service, use that one, which may hold data; otherwise choose another port.

start-port--ipv6 =
    .why = It is the IPv6 address { $error-where } that fails ({ $error-why }); usually this machine has no IPv6.
    .advice = Take that address out of bind, leaving for example "bind 127.0.0.1".

start-port--socket =
    .why = It cannot create its Unix socket: { $error-why }.
    .advice = Create the folder that unixsocket names, and let the server's user write to it; a relative path counts from dir.

start-port--foreign-address =
    .why = { $error-where } is not an address that this machine has.
    .advice = Put only the machine's own addresses into bind: remove ::1 if there is no IPv6, and use 0.0.0.0 in a container.

start-port--windows =
    .why = It cannot listen at { $error-where }; the Windows port gives no useful reason here. Most often a Redis service already has the port, or Windows has reserved it.
    .advice = Look with "netstat -ano" and "netsh int ipv4 show excludedportrange protocol=tcp"; if the port is free, set "bind 127.0.0.1" and check that the server is given that file.

start-port--system =
    .why = For { $error-where } the operating system says: { $error-why }.
    .advice = Check bind, port and unixsocket, whether another server is running, and what the server's user is allowed to do.

start-port--not-shown =
    .why = These lines do not show why; the line before them usually does.
    .advice = Check with "ss -ltnp" whether the port is taken; a cluster also needs the port + 10000.

start-other =
    .what = { $writer } failed at a step of its start.

start-other--system =
    .why = It cannot read a file that TLS needs: { $error-why }.
    .advice = Let the server's user read that file and enter every folder on its path; in a container, check where it is mounted.

start-other--tls =
    .why = It cannot set up TLS with the certificate and key that it was given.
    .advice = Check that tls-cert-file, tls-key-file and tls-ca-cert-file exist, are PEM files, and can be read by the server's user.

start-other--module-needs =
    .why = The module { $name } needs a library or a version of one that this system lacks: { $error-why }.
    .advice = Use a module built for this image (Alpine and Debian differ), or install that library.

start-other--module-said =
    .why = It cannot load the module { $name }: { $error-why }.
    .advice = Check that the file exists, is executable, and was built for this version and this system; or remove its loadmodule line.

start-other--module =
    .why = It cannot load the module { $name }.
    .advice = Check that the file exists, is executable, and was built for this version and this system; or remove its loadmodule line.

start-other--page-size =
    .why = Its allocator, jemalloc, was built for smaller memory pages than this kernel uses, as on ARM machines with pages of 16 or 64 KB.
    .advice = Use a newer image or package, build the server on this machine, or boot a kernel with pages of 4 KB.

start-other--windows =
    .why = The Windows port reserves its whole heap at the start, in the paging file or in a file of its own, and Windows refused that.
    .advice = Set a smaller maxheap (in 2.8) or maxmemory, enlarge the paging file, and check free disk space.

start-other--windows-service =
    .why = Windows does not pass on the server's reason; usually the service exists or runs already, the prompt lacks administrator rights, or the folder of logfile is missing.
    .advice = Look in services.msc, create that folder, and run redis-server.exe with the same file by hand: it prints the reason.

start-other--log-file =
    .why = It cannot open its log file: { $why }.
    .advice = Create the folder of logfile, and let the server's user write to it and to the file.

start-other--acl =
    .why = It cannot load its users: { $why }.
    .advice = The file that aclfile names has to exist, even if empty, and hold only valid user lines.

start-other--socket =
    .why = It cannot create its Unix socket: { $why }.
    .advice = Create the folder that unixsocket names, and let the server's user write to it.

start-other--threads =
    .why = The operating system does not let it start threads, as happens with a new image under an old Docker.
    .advice = Upgrade Docker and libseccomp, or use an older or an Alpine image; outside containers, check the limit on processes.

start-other--locale =
    .why = LANG or LC_ALL names a locale that this system does not have, which stops Redis 7.2 and later.
    .advice = Set LC_ALL=C in its environment, or install that locale.

start-other--said =
    .why = It says why in this line: a setting, a file or a limit of the system is not what it needs.
    .advice = Correct what the line names. To see all that the server prints, run it in a terminal, as in [repair:start-server].

start-other--kernel =
    .why = It found, or could not rule out, a bug of ARM64 kernels that damages snapshots.
    .advice = Upgrade the kernel, or accept the risk with "ignore-warnings ARM64-COW-BUG".

crash-absurd =
    .what = A process of { $writer } ended when it asked for { $n } bytes at once.

crash-absurd--length =
    .why = No server needs that much: a length in its memory or in a file was damaged, by a bug or by bad hardware, so more memory would not help.
    .advice = Upgrade to the latest patch release, test the files with redis-check-rdb, and send the whole bug report to the developers.

crash-memory =
    .what = A process ended because there was no memory left.

crash-memory--kernel =
    .why = The kernel killed { $program } when the machine or the container reached its limit.
    .advice = Set maxmemory well below that limit, since saving and replicas need memory on top of it, or give the server more. Before you start it, follow [repair:start-server].

crash-memory--refused =
    .why = { $writer } asked for { $n } bytes and did not get them.
    .advice = Set maxmemory well below the memory of the machine, or add memory; a 32-bit build ends at about 3 GB. Before you start it, follow [repair:start-server].

crash-module =
    .what = { $failed-writer } crashed, and its stack trace has code of { $name }.

crash-module--loading =
    .why = That module was reading its part of a snapshot, so each start with this file will crash again, and without the module the file cannot be loaded.
    .advice = Try the module's latest version or the one that wrote the file, and send the report to its developers. If no version loads it, follow [repair:repair-files].

crash-module--check =
    .why = A check failed ({ $check-check }); that is a bug of the server, or of that module, which is no part of the server.
    .advice = Upgrade the server and the module; if it happens again, send the whole bug report to the developers of both.

crash-module--suspect =
    .why = That file is a module or another library and not the server itself, which makes it the first suspect.
    .advice = Upgrade it to a version that fits the server, or start without it; if it happens again, send the whole bug report to its developers.

crash-child =
    .what = The process that saves the data of { $writer } crashed, so that save has failed; the server itself keeps running.

crash-child--signal =
    .why = It got signal { $signal }; the stack trace shows where, and a module, damaged data in memory or bad hardware can all cause it.
    .advice = Its latest data may be in memory only, so restart it only with [repair:restart-server]. Upgrade the server and its modules, and send the whole bug report to their developers.

crash-forked =
    .what = The process that saves the data crashed, so that save has failed, and writes may be rejected (MISCONF); it is not the server itself.

crash-forked--paging-file =
    .why = Windows error 0x5af means that the paging file is too small: for saving, the Windows port needs as much room there as its data takes.
    .advice = Enlarge the paging file or let Windows manage it, keep its disk free, and set maxmemory.

crash-forked--memory =
    .why = Its stack trace shows that it asked for memory and got none.
    .advice = Set maxmemory well below the memory of the machine, or add memory; on Windows, enlarge the paging file.

crash-forked--bug =
    .why = The usual reasons are a bug, damaged data in memory, bad hardware, or, on Windows, a paging file that is too small.
    .advice = Its latest data may be in memory only, so restart it only with [repair:restart-server]. Upgrade the server and its modules, and send the whole bug report to their developers.

crash-saving =
    .what = The process that saves the data of { $writer } crashed, so that save has failed, and writes may be rejected (MISCONF).

crash-saving--signal =
    .why = It got signal { $signal } while it went through the keys: a bug, damaged data in memory, or bad hardware.
    .advice = Its latest data may be in memory only, so restart it only with [repair:restart-server]. Upgrade the server, and test the machine's memory.

crash-bug =
    .what = { $writer } crashed.

crash-bug--hardware =
    .why = The test after the crash found an error in the machine's memory.
    .advice = Move the server to another machine, and test this one with memtest86.

crash-bug--asked =
    .why = It was running a DEBUG command, some of which crash a server on purpose.
    .advice = Find out who sent it, and forbid it with an ACL or enable-debug-command no (Redis 7.0 and later).

crash-bug--clock =
    .why = It could not read the clock, as happens with a new image under an old Docker, above all on 32-bit ARM.
    .advice = Upgrade Docker and libseccomp on the host, or use an older image.

crash-bug--sent =
    .why = Another process sent it signal { $failed-signal }, which makes a server write a bug report and end; the line names that process.
    .advice = Find out what had that PID; PID 1 with signal 6 is usually systemd's watchdog (WatchdogSec).

crash-bug--snapshot =
    .why = One of its own checks failed in the code for snapshots ({ $failed-check }); at a start, that means that dump.rdb is damaged or comes from a newer version.
    .advice = Test the file with redis-check-rdb. If it is whole, run a newer version; if not, follow [repair:repair-files].

crash-bug--check =
    .why = One of its own checks failed ({ $failed-check }), which points to a bug or to damaged data.
    .advice = Upgrade to the latest patch release; if it happens again, send the whole bug report to the server's developers.

crash-bug--instruction =
    .why = Signal 4 is an illegal instruction: most often the server or a module was built for features that this processor, or its emulation, lacks.
    .advice = Use a build for this processor (arm64 on Apple machines), pass the host's CPU type to a virtual machine, or leave out the module in the stack trace.

crash-bug--keydb =
    .why = KeyDB { $failed-v } got signal { $failed-signal }: that is a bug, often in what its threads share, or faulty memory.
    .advice = Upgrade if there is a newer release, and try server-threads 1; if it happens again, report it, or move to Valkey or Redis.

crash-bug--function =
    .why = { $failed-server } { $failed-v } got signal { $failed-signal }, with { $frame-place } in its stack trace: that is a bug, often one that later versions have fixed, or faulty memory.
    .advice = Upgrade to the latest patch release; if it happens again, test the memory ("redis-server --test-memory 4096") and send the whole bug report to the developers.

crash-bug--signal =
    .why = { $failed-server } { $failed-v } got signal { $failed-signal }, which usually means a bug in the server or a module, or faulty memory.
    .advice = Upgrade the server and its modules; if it happens again, test the machine's memory and send the whole bug report to the developers.

crash-bug--windows =
    .why = The Windows port hit an exception ({ $failed-kind }); the stack trace shows where.
    .advice = Check free memory and the paging file; Microsoft's port is no longer maintained, so move to a current server under WSL, Docker or Linux.

crash-bug--windows-saving =
    .why = It happened in the imitation of fork with which the Windows port saves; that needs as much room in the paging file as the data takes.
    .advice = Enlarge the paging file and set maxmemory; the lasting cure is a current server under WSL, Docker or Linux.

crash-bug--command =
    .why = It was running { $running-command }, and a crash in a command is a bug of the server or a module.
    .advice = Upgrade to the latest patch release; if it happens again, send the whole bug report to the developers.

crash-bug--aborted =
    .why = The Windows port stopped itself (ABORT), as it does when it gets no more memory or a check fails.
    .advice = Check free memory and the paging file, and set maxmemory; the lasting cure is a current server under WSL, Docker or Linux.

crash-bug--not-shown =
    .why = These lines have neither the signal nor the check that failed.
    .advice = Add the whole report, from BUG REPORT START to END.

crash-part =
    .what = { $writer } crashed: this is a part of its bug report.

crash-part--beginning =
    .why = The lines that name the signal or the failed check are at the beginning of the report, and are not among these.
    .advice = Add the whole report, from BUG REPORT START to END.

save-failing =
    .what = { $writer } cannot write its data to the disk, so it may reject writes (MISCONF), fail to feed replicas, or refuse to stop.

save-failing--no-fork =
    .why = The operating system refuses to start the process that saves: { $error-why }.
    .advice = Run "sysctl vm.overcommit_memory=1" on the host, and leave free memory beside the data by setting maxmemory.

save-failing--disk-full =
    .why = The disk is full.
    .advice = Free or add space in the server's folder (dir), and do not restart before a save has succeeded: the latest data may be in memory only.

save-failing--short-write =
    .why = The disk took only a part of a write to the append only file, as it does when it is full.
    .advice = Check the folder (dir) with df, and make room without touching the server's own files; it then accepts writes again by itself.

save-failing--read-only =
    .why = Its folder, { $error-dir }, is on a read-only file system.
    .advice = Point dir to a writable volume (under systemd, add it to ReadWritePaths), or stop saving with save ""; if you never chose this folder, somebody may have changed it through an open port. The latest data may be in memory only: for a restart, follow [repair:restart-server].

save-failing--denied =
    .why = It is not allowed to write in its folder (dir); systemctl has shortened the line that says so.
    .advice = Look the folder up with CONFIG GET dir, and give it to the server's user (chown); SELinux and the unit's ReadWritePaths can also forbid it.

save-failing--permission =
    .why = It is not allowed to write in { $error-dir }: { $error-why }.
    .advice = Give that folder to the server's user (chown, or fsGroup in Kubernetes) or point dir to another; a mere cache can stop saving with save "", and if you never chose this folder, somebody may have changed it through an open port.

save-failing--aof-permission =
    .why = It is not allowed to create the new append only file in its folder (dir).
    .advice = Check with CONFIG GET dir that it is the folder you chose, and give it to the server's user (chown, or fsGroup in Kubernetes); if it is not, somebody may have changed it through an open port.

save-failing--folder-gone =
    .why = Its folder (dir) no longer exists: it was deleted, or unmounted, while the server was running.
    .advice = Create that folder again or mount the volume, and save into a folder that exists (CONFIG SET dir, if allowed, then BGSAVE), or copy the keys to another server. The data may be in memory only: for a restart, follow [repair:restart-server].

save-failing--system =
    .why = The operating system says: { $error-why }.
    .advice = Check with CONFIG GET dir and CONFIG GET dbfilename where it saves, and that this folder exists, has space and can be written to.

save-failing--killed =
    .why = The process that saves was killed with signal 9; the log does not show who sent it, but usually it is the kernel, when memory runs out.
    .advice = Confirm it with dmesg, then lower maxmemory or add memory: under many writes, saving can need as much again as the data.

save-failing--crashed =
    .why = The process that saves crashed with signal { $child-n }; that is a bug of the server or a module, or faulty memory, and not a problem of the disk.
    .advice = Upgrade the server and its modules; if it happens again, test the machine's memory and look for a BUG REPORT in the log.

save-failing--no-room =
    .why = The process that saves finds too little room in the paging file: the Windows port needs as much there as its data takes.
    .advice = Enlarge the paging file or let Windows manage it, keep its disk free, and set maxmemory.

save-failing--paging-file =
    .why = Windows error 0x5af means that the paging file is too small: for saving, the Windows port needs as much room there as its data takes.
    .advice = Enlarge the paging file or let Windows manage it, keep its disk free, and set maxmemory.

save-failing--windows-ended =
    .why = Saving failed in code that only the Windows port has, and the server ended there: the next thing in its log is a new start.
    .advice = Check the paging file and the service's rights, and keep virus scanners out of dir; the lasting cure is a current server under WSL, Docker or Linux.

save-failing--windows =
    .why = Saving failed in code that only the Windows port has; the log does not show whether memory, permissions or another program was in the way.
    .advice = Check the paging file, free disk space and the service's rights on dir, and keep virus scanners out of it; the lasting cure is a current server under WSL, Docker or Linux.

save-failing--descriptors =
    .why = It has more files and connections open than it was set up for; the disk is not the reason.
    .advice = Look at /proc/PID/fd: if most are pipes, failed rewrites have left them open, so upgrade with [repair:restart-server]; otherwise find the clients that never close their connections.

save-failing--rewrite =
    .why = For the new append only file the operating system says: { $error-why }.
    .advice = Check that the folder (dir) exists, has space and is used by this server alone, then try BGREWRITEAOF.

save-failing--rewrite-killed =
    .why = The process that rewrites the append only file was killed with signal 9, which usually comes from the kernel when memory runs out.
    .advice = Confirm it with dmesg, then lower maxmemory or add memory.

save-failing--not-shown =
    .why = The line with the cause is not among these; usually the disk is full, the folder (dir) cannot be written to, or there is too little memory to fork.
    .advice = Check df, the owner of dir, and vm.overcommit_memory=1, then try BGSAVE; stop-writes-on-bgsave-error no lets writes through meanwhile, but saves nothing.
