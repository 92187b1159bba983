//! The terminal: its size, its colours, hidden input, and the window that a double-click opens.

use std::{
    env,
    io::{self, IsTerminal as _},
};

use terminal_size::{Height, Width};

pub(crate) use self::system::has_own_window;
pub(super) use self::system::init;

/// Lines and columns, if standard output is a terminal that reports them.
pub(crate) fn size() -> Option<(usize, usize)> {
    let (Width(columns), Height(lines)) = terminal_size::terminal_size_of(io::stdout())?;
    Some((lines.into(), columns.into()))
}

/// Whether to colour standard output, by the rule of `redis-cli`. Windows does not set `TERM`.
pub(crate) fn has_colors() -> bool {
    let is_capable = cfg!(windows) || env::var("TERM").is_ok_and(|name| name.contains("xterm"));
    is_capable && io::stdout().is_terminal()
}

/// Reads a line from standard input, without echo on a terminal.
pub(crate) fn read_password() -> io::Result<String> {
    if io::stdin().is_terminal() {
        return system::read_hidden();
    }
    io::stdin().lines().next().unwrap_or_else(|| Ok(String::new()))
}

#[cfg(unix)]
mod system {
    use std::io;

    use rustix::termios::{LocalModes, OptionalActions, tcgetattr, tcsetattr};

    pub(in crate::platform) const fn init() {}

    /// On Unix, a terminal window stays open when the program ends.
    pub(crate) const fn has_own_window() -> bool {
        false
    }

    pub(super) fn read_hidden() -> io::Result<String> {
        let before = tcgetattr(io::stdin())?;
        let mut hidden = before.clone();
        hidden.local_modes.remove(LocalModes::ECHO);
        hidden.local_modes.insert(LocalModes::ECHONL);
        tcsetattr(io::stdin(), OptionalActions::Now, &hidden)?;
        let line = io::stdin().lines().next();
        tcsetattr(io::stdin(), OptionalActions::Now, &before)?;
        line.unwrap_or_else(|| Ok(String::new()))
    }
}

#[cfg(windows)]
#[expect(unsafe_code, reason = "std has no access to these properties of the console")]
mod system {
    use std::{io, os::windows::io::AsRawHandle as _};

    use windows_sys::Win32::{
        Foundation::{HANDLE_FLAG_INHERIT, SetHandleInformation},
        System::Console::GetConsoleProcessList,
    };

    pub(in crate::platform) fn init() {
        anstyle_query::windows::enable_ansi_colors();
        // A child inherits every inheritable handle, whatever its own streams are. A server in the background
        // would hold our output open, and `slotscope create-cluster start | more` would never end.
        let streams = [
            io::stdin().as_raw_handle(),
            io::stdout().as_raw_handle(),
            io::stderr().as_raw_handle(),
        ];
        for stream in streams {
            // SAFETY: the call only changes a flag, and fails for a stream that is not open.
            unsafe { SetHandleInformation(stream, HANDLE_FLAG_INHERIT, 0) };
        }
    }

    /// Whether the window closes when this process ends, as after a double-click: no shell shares it.
    pub(crate) fn has_own_window() -> bool {
        let mut first = 0;
        // SAFETY: the list has room for the one ID that the call may write.
        unsafe { GetConsoleProcessList(&raw mut first, 1) == 1 }
    }

    pub(super) fn read_hidden() -> io::Result<String> {
        rpassword::read_password()
    }
}
