//! Other processes: finding, starting, pausing and ending them.

#[cfg_attr(unix, path = "unix.rs")]
#[cfg_attr(windows, path = "windows.rs")]
mod system;

use std::{
    fmt,
    num::NonZeroU32,
    path::{self, Path, PathBuf},
    str::FromStr,
};

use sysinfo::{ProcessRefreshKind, ProcessesToUpdate, System, UpdateKind};

pub(crate) use self::system::*;

/// A process ID. It is never zero or negative: to `kill`, those mean whole groups.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Pid(NonZeroU32);

impl Pid {
    pub(crate) fn new(number: u32) -> Option<Self> {
        i32::try_from(number).ok()?;
        NonZeroU32::new(number).map(Self)
    }
}

impl FromStr for Pid {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        text.parse().ok().and_then(Self::new).ok_or("not a process ID")
    }
}

impl fmt::Display for Pid {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// Details of a running process.
#[derive(Clone, Debug)]
pub(crate) struct Info {
    pub pid: Pid,
    /// The program and its arguments. Redis replaces them with one string, `redis-server 127.0.0.1:7000`.
    pub command_line: Vec<String>,
    /// `None` for a process of another user.
    pub working_directory: Option<PathBuf>,
}

/// The process with this ID, if it runs.
pub(crate) fn find(pid: Pid) -> Option<Info> {
    list(ProcessesToUpdate::Some(&[sysinfo::Pid::from_u32(pid.0.get())])).pop()
}

/// All running processes, in the order of their IDs.
pub(crate) fn all() -> Vec<Info> {
    list(ProcessesToUpdate::All)
}

fn list(which: ProcessesToUpdate<'_>) -> Vec<Info> {
    let details =
        ProcessRefreshKind::nothing().with_cmd(UpdateKind::Always).with_cwd(UpdateKind::Always);
    let info = |process: &sysinfo::Process| {
        let args = process.cmd().iter().map(|arg| arg.to_string_lossy().into_owned());
        let command_line: Vec<String> = args.collect();
        let pid = Pid::new(process.pid().as_u32()).filter(|_| !command_line.is_empty())?;
        let directory = process.cwd().filter(|path| !path.as_os_str().is_empty());
        Some(Info { pid, command_line, working_directory: directory.map(Path::to_owned) })
    };
    let mut found: Vec<Info> = query(which, details)
        .map(|system| system.processes().values().filter_map(info).collect())
        .unwrap_or_default();
    found.sort_by_key(|info| info.pid.0);
    found
}

fn query(which: ProcessesToUpdate<'_>, details: ProcessRefreshKind) -> Option<System> {
    let mut system = System::new().ok()?;
    system.refresh_processes_specifics(which, true, details.without_tasks());
    Some(system)
}

fn inspect<T>(pid: sysinfo::Pid, read: impl FnOnce(&sysinfo::Process) -> T) -> Option<T> {
    query(ProcessesToUpdate::Some(&[pid]), ProcessRefreshKind::nothing())?.process(pid).map(read)
}

/// The program that started this one, in lower case and without its extension: `zsh`, `powershell`.
pub(crate) fn parent_name() -> Option<String> {
    let parent = inspect(sysinfo::get_current_pid().ok()?, sysinfo::Process::parent)??;
    let name = inspect(parent, |process| PathBuf::from(process.name()))?;
    Some(name.file_stem()?.to_string_lossy().to_lowercase())
}

/// Whether `program` is a path, as opposed to a name to look up in `PATH`.
pub(crate) fn is_path(program: &str) -> bool {
    program.contains(path::is_separator)
}

/// Finds a program as a shell does, by its name or path.
///
/// Links are not resolved: Redis chooses its mode by its program name, and Debian's `redis-server`
/// is a link to `redis-check-rdb`.
pub(crate) fn find_program(program: &str) -> Option<PathBuf> {
    path::absolute(which::which(program).ok()?).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_group_of_processes_is_a_pid() {
        for text in ["0", "-1", "-4", "4294967295", "", "seven"] {
            assert!(text.parse::<Pid>().is_err(), "{text}");
        }
    }

    #[test]
    fn this_process_is_found_with_its_directory() {
        let own = Pid::new(std::process::id()).unwrap();
        let directory = find(own).unwrap().working_directory.unwrap();
        assert!(same_file::is_same_file(directory, ".").unwrap());
        assert_eq!(all().iter().filter(|info| info.pid == own).count(), 1);
        assert!(is_alive(own) && !is_paused(own));
    }
}
