//! The history of the prompt. It shares its file and format with `redis-cli`.

use std::{env, fs, io::Write as _, path::PathBuf};

use crate::platform::fs::private;

/// Lines that are kept.
const LINES_MAX: usize = 1000;

/// The entered lines, oldest first.
#[derive(Debug, Default)]
pub(super) struct History {
    file: Option<PathBuf>,
    lines: Vec<String>,
}

impl History {
    /// Loads `REDISCLI_HISTFILE`, or else `~/.rediscli_history`.
    pub(super) fn load() -> Self {
        let home = || Some(env::home_dir()?.join(".rediscli_history"));
        let named = env::var_os("REDISCLI_HISTFILE").filter(|name| !name.is_empty());
        Self::from_file(named.map(PathBuf::from).or_else(home))
    }

    fn from_file(file: Option<PathBuf>) -> Self {
        let bytes = file.as_ref().and_then(|file| fs::read(file).ok()).unwrap_or_default();
        let lines = String::from_utf8_lossy(&bytes).lines().map(Into::into).collect();
        Self { file, lines }
    }

    pub(super) fn lines(&self) -> &[String] {
        &self.lines
    }

    /// Adds a line and saves the file. Write errors are ignored.
    pub(super) fn add(&mut self, line: &str) {
        if self.lines.last().is_some_and(|last| last == line) {
            return;
        }
        self.lines.push(line.into());
        let old = self.lines.len().saturating_sub(LINES_MAX);
        self.lines.drain(..old);
        let Some(file) = &self.file else { return };
        // The history contains keys and values, so keep it private.
        let opened =
            private(fs::OpenOptions::new().write(true).create(true).truncate(true)).open(file);
        if let Ok(mut opened) = opened {
            drop(opened.write_all((self.lines.join("\n") + "\n").as_bytes()));
        }
    }
}

/// Whether a command contains a password. Such lines are not saved.
pub(super) fn has_secret(command: &[Vec<u8>]) -> bool {
    let args: Vec<String> =
        command.iter().map(|arg| String::from_utf8_lossy(arg).to_lowercase()).collect();
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    match args.as_slice() {
        ["auth", ..] | ["acl", "setuser" | "deluser", ..] => true,
        ["config", "set", pairs @ ..] => pairs
            .iter()
            .step_by(2)
            .any(|name| ["masterauth", "masteruser", "requirepass"].contains(name)),
        ["hello", _, rest @ ..] => rest.contains(&"auth"),
        ["migrate", rest @ ..] => rest.contains(&"auth") || rest.contains(&"auth2"),
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_are_kept_in_a_file_that_nobody_else_reads() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("history");
        let mut history = History::from_file(Some(file.clone()));
        for line in ["GET a", "GET a", "GET b", "GET b", "GET a"] {
            history.add(line);
        }
        assert_eq!(History::from_file(Some(file.clone())).lines(), ["GET a", "GET b", "GET a"]);
        #[cfg(unix)]
        assert_eq!(std::os::unix::fs::MetadataExt::mode(&file.metadata().unwrap()) & 0o777, 0o600);
        fs::write(&file, "GET a\n".repeat(LINES_MAX)).unwrap();
        History::from_file(Some(file.clone())).add("GET b");
        assert_eq!(History::from_file(Some(file)).lines().len(), LINES_MAX);
    }

    #[test]
    fn passwords_are_not_kept() {
        let is_secret = |line: &str| {
            let args: Vec<Vec<u8>> = line.split(' ').map(Into::into).collect();
            has_secret(&args)
        };
        for line in [
            "AUTH x",
            "ACL SETUSER me >x",
            "config set port 1 requirepass x",
            "HELLO 3 AUTH me x",
            "MIGRATE h 1 k 0 1 AUTH x",
        ] {
            assert!(is_secret(line), "{line}");
        }
        for line in ["GET auth", "HELLO 3", "CONFIG GET requirepass", "ACL LIST"] {
            assert!(!is_secret(line), "{line}");
        }
    }
}
