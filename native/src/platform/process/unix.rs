//! Process control on Linux and macOS: signals, process groups and sessions.

use std::{
    ffi::OsStr,
    io,
    os::unix::process::{CommandExt as _, ExitStatusExt as _},
    process::{Command, ExitStatus},
};

use rustix::{io::Errno, process::Signal};
use sysinfo::ProcessStatus;

use super::{Pid, inspect};

/// A process that has ended and was not waited for (a zombie) is not alive.
pub(crate) fn is_alive(pid: Pid) -> bool {
    status(pid).is_some_and(|status| !matches!(status, ProcessStatus::Zombie | ProcessStatus::Dead))
}

pub(crate) fn is_paused(pid: Pid) -> bool {
    status(pid) == Some(ProcessStatus::Stop)
}

fn status(pid: Pid) -> Option<ProcessStatus> {
    inspect(sysinfo::Pid::from_u32(pid.0.get()), sysinfo::Process::status)
}

/// Kills the process. Like all signals here, this succeeds if the process has exited already.
pub(crate) fn kill(pid: Pid) -> io::Result<()> {
    send(pid, Signal::KILL)
}

/// Requests a clean shutdown. Returns whether the system supports that.
pub(crate) fn terminate(pid: Pid) -> io::Result<bool> {
    send(pid, Signal::TERM).map(|()| true)
}

pub(crate) fn pause(pid: Pid) -> io::Result<()> {
    send(pid, Signal::STOP)
}

pub(crate) fn resume(pid: Pid) -> io::Result<()> {
    send(pid, Signal::CONT)
}

/// Tells a shell that its terminal is gone.
pub(crate) fn hang_up(pid: Pid) -> io::Result<()> {
    send(pid, Signal::HUP)
}

/// Kills a process that was started with [`detach`], and its children.
pub(crate) fn kill_group(pid: Pid) -> io::Result<()> {
    ignore_ended(rustix::process::kill_process_group(raw(pid)?, Signal::KILL))
}

fn send(pid: Pid, signal: Signal) -> io::Result<()> {
    ignore_ended(rustix::process::kill_process(raw(pid)?, signal))
}

fn raw(pid: Pid) -> io::Result<rustix::process::Pid> {
    rustix::process::Pid::from_raw(pid.0.get().cast_signed()).ok_or_else(|| Errno::INVAL.into())
}

fn ignore_ended(sent: Result<(), Errno>) -> io::Result<()> {
    match sent {
        Ok(()) | Err(Errno::SRCH) => Ok(()),
        Err(error) => Err(error.into()),
    }
}

/// Shields the child from Ctrl-C in this terminal.
pub(crate) fn detach(command: &mut Command) -> &mut Command {
    command.process_group(0)
}

/// Prepares a child that will call [`leave_terminal`]. It must not lead a process group.
pub(crate) const fn daemonize(command: &mut Command) -> &mut Command {
    command
}

/// Lets this process outlive its terminal.
pub(crate) fn leave_terminal() {
    // Fails only for a process that leads a session already, which is as good.
    let _ = rustix::process::setsid();
}

/// Sets the child's `argv[0]`.
pub(crate) fn set_name(command: &mut Command, name: impl AsRef<OsStr>) -> &mut Command {
    command.arg0(name)
}

/// The signal that ended a process, if one did.
pub(crate) fn exit_signal(status: ExitStatus) -> Option<i32> {
    status.signal()
}
