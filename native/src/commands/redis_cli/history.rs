//! Which lines were typed before? The file of `redis-cli`, one line each, so that both know them.

use std::{env, fs, io::Write as _, path::PathBuf};

use crate::platform::fs::private;

/// Lines that are kept.
const LINES_MAX: usize = 1000;

/// What was typed, the oldest line first.
#[derive(Debug, Default)]
pub(super) struct History {
    file: Option<PathBuf>,
    lines: Vec<String>,
}

impl History {
    /// The person's own: `REDISCLI_HISTFILE`, or `.rediscli_history` at home.
    pub(super) fn load() -> Self {
        let home = || Some(env::home_dir()?.join(".rediscli_history"));
        let named = env::var_os("REDISCLI_HISTFILE").filter(|name| !name.is_empty());
        Self::of(named.map(PathBuf::from).or_else(home))
    }

    fn of(file: Option<PathBuf>) -> Self {
        let bytes = file.as_ref().and_then(|file| fs::read(file).ok()).unwrap_or_default();
        let lines = String::from_utf8_lossy(&bytes).lines().map(Into::into).collect();
        Self { file, lines }
    }

    pub(super) fn lines(&self) -> &[String] {
        &self.lines
    }

    /// Notes a line. A file that cannot be written is no reason to stop working.
    pub(super) fn add(&mut self, line: &str) {
        if self.lines.last().is_some_and(|last| last == line) {
            return;
        }
        self.lines.push(line.into());
        let old = self.lines.len().saturating_sub(LINES_MAX);
        self.lines.drain(..old);
        let Some(file) = &self.file else { return };
        // Keys and values are nobody else's business.
        let opened =
            private(fs::OpenOptions::new().write(true).create(true).truncate(true)).open(file);
        if let Ok(mut opened) = opened {
            drop(opened.write_all((self.lines.join("\n") + "\n").as_bytes()));
        }
    }
}

/// Whether a command names a password: such a line is not kept.
pub(super) fn has_secret(command: &[Vec<u8>]) -> bool {
    let words: Vec<String> =
        command.iter().map(|word| String::from_utf8_lossy(word).to_lowercase()).collect();
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    match words.as_slice() {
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
        let mut history = History::of(Some(file.clone()));
        for line in ["GET a", "GET a", "GET b", "GET b", "GET a"] {
            history.add(line);
        }
        assert_eq!(History::of(Some(file.clone())).lines(), ["GET a", "GET b", "GET a"]);
        #[cfg(unix)]
        assert_eq!(std::os::unix::fs::MetadataExt::mode(&file.metadata().unwrap()) & 0o777, 0o600);
        fs::write(&file, "GET a\n".repeat(LINES_MAX)).unwrap();
        History::of(Some(file.clone())).add("GET b");
        assert_eq!(History::of(Some(file)).lines().len(), LINES_MAX);
    }

    #[test]
    fn passwords_are_not_kept() {
        let is = |line: &str| {
            let words: Vec<Vec<u8>> = line.split(' ').map(Into::into).collect();
            has_secret(&words)
        };
        for line in [
            "AUTH x",
            "ACL SETUSER me >x",
            "config set port 1 requirepass x",
            "HELLO 3 AUTH me x",
            "MIGRATE h 1 k 0 1 AUTH x",
        ] {
            assert!(is(line), "{line}");
        }
        for line in ["GET auth", "HELLO 3", "CONFIG GET requirepass", "ACL LIST"] {
            assert!(!is(line), "{line}");
        }
    }
}
