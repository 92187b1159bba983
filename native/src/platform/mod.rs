//! Everything that differs between Linux, macOS and Windows. The rest of the program is portable code.
//!
//! The one exception is `drill::real`, which runs the user's Unix shell and is not built for
//! Windows.

pub(crate) mod fs;
pub(crate) mod net;
pub(crate) mod process;
pub(crate) mod signal;
pub(crate) mod terminal;

use std::io::{self, ErrorKind};

/// The system's default shell.
pub(crate) const DEFAULT_SHELL: &str = if cfg!(windows) { "powershell" } else { "sh" };

/// Prepares the process. Call it before anything is printed or started.
pub(crate) fn init() {
    terminal::init();
}

/// The reason of an error as Redis prints it on Linux, without Rust's ` (os error 98)`.
///
/// Windows has its own, localised wording, but sheets, scripts and `slotscope explain` expect these
/// texts.
pub(crate) fn error_text(error: &io::Error) -> String {
    let known = match error.kind() {
        _ if cfg!(unix) || error.raw_os_error().is_none() => None,
        ErrorKind::AddrInUse => Some("Address already in use"),
        ErrorKind::AddrNotAvailable => Some("Cannot assign requested address"),
        ErrorKind::ConnectionRefused => Some("Connection refused"),
        ErrorKind::ConnectionReset => Some("Connection reset by peer"),
        ErrorKind::NotFound => Some("No such file or directory"),
        ErrorKind::PermissionDenied => Some("Permission denied"),
        ErrorKind::StorageFull => Some("No space left on device"),
        _ => None,
    };
    let text = error.to_string();
    known.or_else(|| text.split(" (os error").next()).unwrap_or_default().to_owned()
}

/// Asks for this many open files, and returns how many the system allows.
pub(crate) fn raise_open_file_limit(wanted: u64) -> io::Result<u64> {
    rlimit::increase_nofile_limit(wanted)
}

/// Turns transparent huge pages off for this process, as Redis does. With them, a buffer that is only reserved takes
/// real memory: a client could claim a megabyte by announcing a long value.
pub(crate) fn disable_huge_pages() {
    // A kernel without the option has no such pages.
    #[cfg(target_os = "linux")]
    let _ = rustix::thread::disable_transparent_huge_pages(true);
}

/// The language of the desktop, such as `zh-CN`. On Linux, only the environment is used.
pub(crate) fn system_language() -> Option<String> {
    if cfg!(any(windows, target_os = "macos")) { sys_locale::get_locale() } else { None }
}

/// Opens the URL in the user's browser. Returns false if there is none.
pub(crate) fn open_browser(url: &str) -> bool {
    let is_set = |name: &str| std::env::var_os(name).is_some_and(|value| !value.is_empty());
    // Without a desktop, xdg-open would start a text browser in this terminal.
    let has_desktop = cfg!(any(windows, target_os = "macos"))
        || ["DISPLAY", "WAYLAND_DISPLAY", "WSL_DISTRO_NAME"].into_iter().any(is_set);
    has_desktop && open::that_detached(url).is_ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn error_texts_are_the_same_on_every_system() {
        let folder = tempfile::tempdir().unwrap();
        let missing = std::fs::read(folder.path().join("missing")).unwrap_err();
        assert_eq!(error_text(&missing), "No such file or directory");
        assert_eq!(error_text(&io::Error::new(ErrorKind::NotFound, "our own")), "our own");
    }
}
