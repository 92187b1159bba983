//! `daemonize yes`: runs the server in the background, detached from the terminal.
//!
//! Forking a running process is unsafe, so the program starts itself again with the same arguments,
//! and the child leaves the terminal's session. As in Redis, the shell returns immediately, and
//! only the log shows whether the start succeeded.

use std::{
    env,
    io::{self, Write as _},
    process::{Command, Stdio},
};

use crate::platform::process::{daemonize, set_name};

/// Set for the process in the background.
const BACKGROUND_VAR: &str = "SLOTSCOPE_IN_BACKGROUND";

/// Whether this is the process in the background.
pub(super) fn is_background() -> bool {
    env::var_os(BACKGROUND_VAR).is_some()
}

/// Starts the background process, and forwards the configuration that was read from standard input.
pub(super) fn start_background(piped: Option<&str>) -> io::Result<()> {
    let mut args = env::args_os();
    let name = args.next().unwrap_or_default();
    let mut command = Command::new(env::current_exe()?);
    let mut child = daemonize(set_name(&mut command, name))
        .args(args)
        .env(BACKGROUND_VAR, "yes")
        .stdin(if piped.is_some() { Stdio::piped() } else { Stdio::null() })
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .spawn()?;
    if let (Some(mut stdin), Some(text)) = (child.stdin.take(), piped) {
        stdin.write_all(text.as_bytes())?;
    }
    Ok(())
}
