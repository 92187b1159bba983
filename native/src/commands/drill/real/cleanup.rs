//! Cleans up after the drill is killed with SIGKILL. A second process waits until the drill's end of a pipe closes.

use std::{
    env, fs, io,
    path::Path,
    process::{Child, Command, ExitCode, Stdio},
};

use super::servers::PREFIX;
use crate::{
    platform::process::{detach, set_name},
    processes::instance::Instance,
};

/// The `argv[0]` of the cleanup process.
pub(super) const NAME: &str = "slotscope-drill-janitor";

/// Starts the cleanup process in the drill's folder. A drill that exits normally kills it.
pub(super) fn spawn(folder: &Path) -> io::Result<Child> {
    let mut command = Command::new(env::current_exe()?);
    detach(set_name(&mut command, NAME)).current_dir(folder);
    command.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null()).spawn()
}

/// Waits for the drill to die, then kills the servers in the current folder and removes the folder.
pub(super) fn run() -> ExitCode {
    let is_drill = |folder: &Path| {
        folder.file_name().is_some_and(|name| name.to_string_lossy().starts_with(PREFIX))
    };
    let clean = || {
        let folder = env::current_dir().ok().filter(|folder| is_drill(folder))?;
        io::copy(&mut io::stdin(), &mut io::sink()).ok()?;
        Instance::all(&folder).ok()?.iter().for_each(|instance| drop(instance.kill()));
        fs::remove_dir_all(folder).ok()
    };
    clean().map_or(ExitCode::FAILURE, |()| ExitCode::SUCCESS)
}
