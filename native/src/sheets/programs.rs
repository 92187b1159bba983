//! By which names are the programs of a sheet run on this machine?

use crate::processes::can_run;

/// The sheets name Redis; Valkey takes the same lines.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Programs {
    Redis,
    Valkey,
    /// Neither is installed: this program stands in.
    Missing,
}

impl Programs {
    pub(super) fn here() -> Self {
        Self::of(can_run)
    }

    fn of(is_there: impl Fn(&str) -> bool) -> Self {
        let has =
            |make: &str| ["server", "cli"].iter().all(|kind| is_there(&format!("{make}-{kind}")));
        match () {
            () if has("redis") => Self::Redis,
            () if has("valkey") => Self::Valkey,
            () => Self::Missing,
        }
    }

    /// A line of a sheet as it is typed here.
    pub(super) fn line(self, command: &str) -> String {
        match self {
            Self::Redis | Self::Missing => command.into(),
            Self::Valkey => {
                ["server", "sentinel", "cli"].iter().fold(command.into(), |line, kind| {
                    line.replace(&format!("redis-{kind}"), &format!("valkey-{kind}"))
                })
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn where_only_valkey_is_installed_its_names_are_typed() {
        let line = "redis-server redis.conf; redis-sentinel a; redis-cli -p $(redis-cli)";
        assert_eq!(
            Programs::of(|name| name.starts_with("valkey-")).line(line),
            "valkey-server redis.conf; valkey-sentinel a; valkey-cli -p $(valkey-cli)"
        );
        assert_eq!(Programs::of(|_| true).line(line), line);
        assert_eq!(Programs::of(|name| name.ends_with("-cli")), Programs::Missing);
    }
}
