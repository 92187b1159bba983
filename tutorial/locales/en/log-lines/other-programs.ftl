### Messages for tutorial/logs/lines/other-programs.toml.

kernel-killed = The kernel killed { $program }, because the machine or the container had no memory left.
systemd-exited = systemd saw { $unit } end ({ $code }, { $status }). The server's own log says why, unless it was killed.
service-failed-to-start = systemd could not start the server's service.
service-start-request-repeated = systemd notes that { $unit } has failed, or starts it again.
cli-unreachable = A script or an operator could not reach { $addr } with the command-line client: { $why }.
password-on-command-line = A script gave the command-line client a password as an option. This is not an error.
welcome-bitnami = A script of the container image prepares the server.
clusterdown-slot-not-served = A client's command was rejected: the slot of its key has no owner.
clusterdown-cluster-down = A client's command was rejected: a slot has no working master, or the server reaches only a minority of the masters.
loading-dataset = A client's command was rejected, because the server is still loading its data.
check-uncovered = Some slots have no master. Their keys cannot be read or written.
client-full = A write was rejected, because the server has reached maxmemory and cannot evict keys.
client-readonly = A client sent a write to a replica. Often that server was the master until a failover, and the client has not noticed.
misconf-configured-save-rdb = A client's write was rejected, because the server cannot write its data to the disk.
service-failed-result = systemd counts { $unit } as failed: { $result }.
systemd-timeout = { $unit } did not report in time that it had started, so systemd stops it.
systemd-pid-file = systemd does not find the PID file where the unit expects it. That is harmless if the service starts anyway.
systemd-ran = The command that starts the service ended with the status { $status }.
script-file = A script could not change { $file }: { $why }.
script-denied = A start script could not use { $file }.
script-no-peer = A script that builds the cluster could not reach a server yet, and tries again.
script-no-dns = The start script waits until DNS lists this pod; at a start, a few of these lines are normal.
script-no-password = The image refuses to start a server without a password.
process-killed = A process was ended with signal 9, which it cannot log: by the kernel for lack of memory, or by whatever runs it.
service-unit-entered-failed = systemd counts the service { $unit } as failed.
