//! Chooses the server and client programs for a sheet from those that are installed.

use std::process::Command;

use crate::platform::process::find_program;

/// Older servers lack commands that the sheets type. Old ports of Redis to Windows are still common.
const OLDEST_MAJOR: u32 = 7;

/// The sheets name Redis; Valkey takes the same lines.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Programs {
    Redis,
    Valkey,
    /// Neither is installed: this program is server and client.
    Slotscope,
}

impl Programs {
    pub(super) fn detect() -> Self {
        Self::choose(|name| {
            let Some(program) = find_program(name) else { return false };
            name.ends_with("-cli")
                || Command::new(program).arg("--version").output().is_ok_and(|output| {
                    major_version(&String::from_utf8_lossy(&output.stdout)) >= Some(OLDEST_MAJOR)
                })
        })
    }

    fn choose(is_usable: impl Fn(&str) -> bool) -> Self {
        let has = |family: &str| {
            ["server", "cli"].iter().all(|kind| is_usable(&format!("{family}-{kind}")))
        };
        match () {
            () if has("redis") => Self::Redis,
            () if has("valkey") => Self::Valkey,
            () => Self::Slotscope,
        }
    }

    /// A line of a sheet with these programs.
    pub(super) fn line(self, command: &str) -> String {
        let (line, prefix) = match self {
            Self::Redis => return command.into(),
            Self::Valkey => (command.to_owned(), "valkey-"),
            Self::Slotscope => (command.replace(" --program redis-server", ""), "slotscope "),
        };
        ["server", "sentinel", "cli"].iter().fold(line, |line, kind| {
            line.replace(&format!("redis-{kind}"), &format!("{prefix}{kind}"))
        })
    }
}

/// From `Redis server v=7.0.15 sha=…`.
fn major_version(printed: &str) -> Option<u32> {
    printed.split_once(" v=")?.1.split('.').next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_use_the_installed_programs() {
        let line = "start --program redis-server; redis-server a; redis-cli -p $(redis-cli)";
        assert_eq!(Programs::choose(|_| true).line(line), line);
        assert_eq!(
            Programs::choose(|name| name.starts_with("valkey-")).line(line),
            "start --program valkey-server; valkey-server a; valkey-cli -p $(valkey-cli)"
        );
        assert_eq!(
            Programs::choose(|name| name.ends_with("-cli")).line(line),
            "start; slotscope server a; slotscope cli -p $(slotscope cli)"
        );
    }

    #[test]
    fn the_major_version_is_parsed() {
        assert_eq!(major_version("Redis server v=5.0.14.1 sha=ec77f72d:0"), Some(5));
        assert_eq!(major_version("Valkey server v=10.0.0 sha=0"), Some(10));
        assert_eq!(major_version("not found"), None);
    }
}
