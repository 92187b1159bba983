### Messages for tutorial/logs/rules/system-errors.toml.

system-error-disk-full =
    .why = That means that the disk, or the share of it that this user may fill, is full.
    .advice = Check with "df -h" and "df -i", and free or add space before you restart anything.

system-error-read-only =
    .why = That means that the place is mounted read-only, or that a sandbox makes it so.
    .advice = Use a writable volume; under systemd add the folder to ReadWritePaths, and look in dmesg for disk errors.

system-error-permission =
    .why = That means that the user of this process has no right to the file, folder or port.
    .advice = Compare the owner ("ls -ln") with the user of the process, and correct it with chown or fsGroup; SELinux and AppArmor can also forbid it.

system-error-privilege =
    .why = That means that the process lacks a privilege, as is common in containers and on network shares.
    .advice = Do that step on the host, or check the user, the capabilities and the seccomp profile of the process.

system-error-memory =
    .why = That means that the system refused to give the process more memory.
    .advice = Set vm.overcommit_memory=1 on the host, and keep maxmemory well below the memory of the machine or container.

system-error-taken =
    .why = That means that another process already has this port.
    .advice = Find it with "ss -ltnp". Stop it only if you know that it holds no data that you need; otherwise choose another port.

system-error-address =
    .why = That means that this machine does not have that address (often IPv6), or has no free local port.
    .advice = Check bind against "ip addr"; for outgoing connections, count the open ones with "ss -s".

system-error-files =
    .why = That means that the limit of open files and connections is reached.
    .advice = Raise it (LimitNOFILE under systemd, ulimit -n), and look for clients that never close their connections.

system-error-plain =
    .why = That means that one side speaks TLS and the other does not.
    .advice = Make both sides agree: tls-port, tls-replication, tls-cluster, and --tls for clients.

system-error-certificate =
    .why = That means that a certificate is missing, has expired or is not trusted.
    .advice = Check the dates and the CA of both sides with "openssl verify", and tls-auth-clients.

system-error-refused =
    .why = That means that nothing is listening at that address, or a firewall rejects the connection.
    .advice = Check that the server there is running, and its port and bind; in a container, 127.0.0.1 is the container itself.

system-error-no-route =
    .why = That means that no machine can be reached at that address: it is off, has another address now, or a firewall is in the way.
    .advice = Compare the address with the one that the other server has now, then check routes and firewalls.

system-error-timeout =
    .why = That means that the other side did not answer in time: it is gone or stalled, or packets are dropped.
    .advice = Try that address and port from the same machine, and check firewalls and network policies.

system-error-reset =
    .why = That means that the other side, or something in between, closed the connection.
    .advice = Read the other side's log from the same second, and check proxies and whether both sides agree on TLS.

system-error-name =
    .why = That means that the host name could not be turned into an address.
    .advice = Try the name with "getent hosts" in the same container; the name of a pod or container exists only while it runs.

system-error-busy =
    .why = That means that the file is in use or is a mount point, as when a single file is mounted into a container.
    .advice = Mount the folder instead of the file.

system-error-folder =
    .why = That means that a folder stands where a file is expected; Docker creates one when a mounted file does not exist.
    .advice = Correct the path or the mount; an empty folder that a mount has left there can go (rmdir).

system-error-missing =
    .why = That usually means that the file, or a folder on its path, does not exist.
    .advice = Check the path as the process sees it, inside the container if there is one.

system-error-device =
    .why = That means that the disk or the network volume itself has failed.
    .advice = Copy the data elsewhere while the server runs, then look in dmesg and check the volume.

system-error-processor =
    .why = That usually means that the program was built for another kind of processor.
    .advice = Use the image or package for this machine ("uname -m").
