//! Process control on Windows. There are no signals: a process is paused by suspending its threads.

#![expect(unsafe_code, reason = "neither std nor sysinfo can suspend a process")]

use std::{
    ffi::OsStr,
    io,
    os::windows::{
        io::{AsRawHandle as _, HandleOrInvalid, HandleOrNull, OwnedHandle},
        process::CommandExt as _,
    },
    process::{Command, ExitStatus},
    ptr,
};

use windows_sys::{
    Wdk::System::Threading::{NtQueryInformationThread, ThreadSuspendCount},
    Win32::{
        Foundation::WAIT_TIMEOUT,
        System::{
            Diagnostics::ToolHelp::{
                CreateToolhelp32Snapshot, TH32CS_SNAPTHREAD, THREADENTRY32, Thread32First,
                Thread32Next,
            },
            Threading::{
                CREATE_NEW_PROCESS_GROUP, DETACHED_PROCESS, OpenProcess, OpenThread,
                PROCESS_SYNCHRONIZE, PROCESS_TERMINATE, ResumeThread, SuspendThread,
                THREAD_QUERY_INFORMATION, THREAD_SUSPEND_RESUME, TerminateProcess,
                WaitForSingleObject,
            },
        },
    },
};

use super::Pid;

/// What `SuspendThread` and `ResumeThread` return when they fail.
const FAILED: u32 = u32::MAX;

/// A process counts as alive until the system has closed its files.
pub(crate) fn is_alive(pid: Pid) -> bool {
    open_process(pid, PROCESS_SYNCHRONIZE).is_ok_and(|process| {
        // SAFETY: the handle is open.
        unsafe { WaitForSingleObject(process.as_raw_handle(), 0) == WAIT_TIMEOUT }
    })
}

pub(crate) fn is_paused(pid: Pid) -> bool {
    threads(pid).is_ok_and(|threads| threads.first().is_some_and(is_suspended))
}

/// Kills the process. Like all operations here, this succeeds if the process has exited already.
pub(crate) fn kill(pid: Pid) -> io::Result<()> {
    let process = match open_process(pid, PROCESS_TERMINATE) {
        Ok(process) => process,
        Err(error) => return if is_alive(pid) { Err(error) } else { Ok(()) },
    };
    // SAFETY: the handle is open. With the right to terminate, this fails only for a process that is ending.
    unsafe { TerminateProcess(process.as_raw_handle(), 1) };
    Ok(())
}

/// Requests a clean shutdown. Returns whether the system supports that.
pub(crate) const fn terminate(_: Pid) -> io::Result<bool> {
    Ok(false)
}

pub(crate) fn pause(pid: Pid) -> io::Result<()> {
    // Windows counts suspensions, but one `resume` has to undo any number of pauses.
    for thread in threads(pid)?.iter().filter(|thread| !is_suspended(thread)) {
        // SAFETY: the handle is open. A thread that has ended meanwhile makes the call fail, and needs no pause.
        unsafe { SuspendThread(thread.as_raw_handle()) };
    }
    Ok(())
}

pub(crate) fn resume(pid: Pid) -> io::Result<()> {
    for thread in threads(pid)? {
        // SAFETY: the handle is open.
        while !matches!(unsafe { ResumeThread(thread.as_raw_handle()) }, 0 | 1 | FAILED) {}
    }
    Ok(())
}

fn open_process(pid: Pid, access: u32) -> io::Result<OwnedHandle> {
    // SAFETY: the call returns null or a new handle, which nobody else closes.
    let handle = unsafe { HandleOrNull::from_raw_handle(OpenProcess(access, 0, pid.0.get())) };
    handle.try_into().map_err(|_| io::Error::last_os_error())
}

/// The threads of a process, the main one first.
fn threads(pid: Pid) -> io::Result<Vec<OwnedHandle>> {
    // SAFETY: the call returns the invalid handle or a new one, which nobody else closes.
    let snapshot =
        unsafe { HandleOrInvalid::from_raw_handle(CreateToolhelp32Snapshot(TH32CS_SNAPTHREAD, 0)) };
    let snapshot = OwnedHandle::try_from(snapshot).map_err(|_| io::Error::last_os_error())?;
    let mut entry = THREADENTRY32 { dwSize: size::<THREADENTRY32>(), ..THREADENTRY32::default() };
    let mut threads = Vec::new();
    // SAFETY: the snapshot is open, and `entry` states its own size.
    let mut has_entry = unsafe { Thread32First(snapshot.as_raw_handle(), &raw mut entry) } != 0;
    while has_entry {
        if entry.th32OwnerProcessID == pid.0.get() {
            let access = THREAD_SUSPEND_RESUME | THREAD_QUERY_INFORMATION;
            // SAFETY: the call returns null or a new handle, which nobody else closes.
            let thread =
                unsafe { HandleOrNull::from_raw_handle(OpenThread(access, 0, entry.th32ThreadID)) };
            threads.extend(OwnedHandle::try_from(thread).ok());
        }
        // SAFETY: as for the first entry.
        has_entry = unsafe { Thread32Next(snapshot.as_raw_handle(), &raw mut entry) } != 0;
    }
    if threads.is_empty() && is_alive(pid) {
        return Err(io::ErrorKind::PermissionDenied.into());
    }
    Ok(threads)
}

fn is_suspended(thread: &OwnedHandle) -> bool {
    let mut count = 0_u32;
    // SAFETY: the handle is open, and this query writes one `u32`.
    let status = unsafe {
        NtQueryInformationThread(
            thread.as_raw_handle(),
            ThreadSuspendCount,
            (&raw mut count).cast(),
            size::<u32>(),
            ptr::null_mut(),
        )
    };
    status >= 0 && count > 0
}

fn size<T>() -> u32 {
    u32::try_from(size_of::<T>()).expect("the structures of this API are small")
}

/// Shields the child from Ctrl-C in this terminal, and from the closing of its window.
pub(crate) fn detach(command: &mut Command) -> &mut Command {
    command.creation_flags(DETACHED_PROCESS | CREATE_NEW_PROCESS_GROUP)
}

/// Prepares a child that will call [`leave_terminal`].
pub(crate) fn daemonize(command: &mut Command) -> &mut Command {
    detach(command)
}

/// Nothing is left to do: [`daemonize`] has started this process without a terminal.
pub(crate) const fn leave_terminal() {}

/// Windows has no such setting: a child is called by the name of its file.
pub(crate) fn set_name(command: &mut Command, _: impl AsRef<OsStr>) -> &mut Command {
    command
}

/// No process ends by a signal here.
pub(crate) const fn exit_signal(_: ExitStatus) -> Option<i32> {
    None
}
