//! The `lock` lines: their options, limits and text form.

use alloc::{collections::BTreeSet, format, string::String, vec, vec::Vec};

use crate::sim::{
    HostIdx, OperationError, Unit,
    apps::validate_name,
    options::{Limit, Options, format_server, parse_server},
};

const LEASE: Limit = Limit::new("lease", Unit::Millis, 100, 600_000);
const WORK: Limit = Limit::new("work", Unit::Millis, 10, 600_000);
const RETRY: Limit = Limit::new("retry", Unit::Millis, 50, 60_000);
const WAIT: Limit = Limit::new("wait", Unit::Count, 0, 9);
/// The number of servers. Fewer than three cannot lose one.
const REDLOCK: Limit = Limit::new("redlock", Unit::Count, 3, 9);

const USAGE: &str = "lock start|acquire|write|release NAME";
const START_USAGE: &str = "lock start NAME [lease TIME] [work TIME] [retry TIME] \
    [wait N | redlock PORT,PORT,PORT] [fencing no|external|incr] [release compare|del] \
    [renew yes|no] [manual yes|no]";
const REDLOCK_USAGE: &str =
    "lock start NAME redlock PORT1,PORT2,PORT3 [wait 0] [fencing no|external]";

const FENCINGS: [(&str, Fencing); 3] =
    [("no", Fencing::None), ("external", Fencing::External), ("incr", Fencing::Incr)];
const RELEASES: [(&str, Release); 2] = [("compare", Release::Compare), ("del", Release::Del)];

/// Controls an application that takes the lock.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[non_exhaustive]
pub enum LockOperation {
    /// Starts an application, or restarts it with other options.
    Start {
        /// Its name.
        app: String,
        /// How it uses the lock.
        options: LockOptions,
    },
    /// Tries to take the lock, unless the application holds it or is waiting for a reply.
    Acquire {
        /// The application.
        app: String,
    },
    /// Writes to the database, if the application believes that it holds the lock.
    Write {
        /// The application.
        app: String,
    },
    /// Releases the lock, if the application believes that it holds it.
    Release {
        /// The application.
        app: String,
    },
}

/// How an application uses the lock.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[non_exhaustive]
pub struct LockOptions {
    /// The expiry of the key.
    pub lease_ms: u32,
    /// How long it keeps the lock.
    pub work_ms: u32,
    /// About how long it waits after a failed attempt.
    pub retry_ms: u32,
    /// How many replicas must confirm the lock.
    pub wait: u8,
    /// The servers of Redlock. Without any, it uses the master of the key.
    pub redlock: Vec<HostIdx>,
    /// Where it gets a token for its writes.
    pub fencing: Fencing,
    /// How it releases the lock.
    pub release: Release,
    /// Whether it renews the lease while it works.
    pub renews: bool,
    /// Whether it takes steps only when told to.
    pub is_manual: bool,
}

/// The source of fencing tokens.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[non_exhaustive]
pub enum Fencing {
    /// Writes carry no token, so the database accepts them all.
    None,
    /// A counter outside Redis, which never goes back.
    External,
    /// `INCR` on a key in the slot of the lock.
    Incr,
}

/// How a holder releases the lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[non_exhaustive]
pub enum Release {
    /// It deletes the key only if that still has its own value.
    Compare,
    /// It sends `DEL`.
    Del,
}

impl LockOperation {
    /// Parses the words after `lock`.
    ///
    /// # Errors
    /// The line is malformed, names an unknown server, or exceeds a limit.
    pub fn parse(args: &[&str], ports: &[u16]) -> Result<Self, OperationError> {
        Ok(match *args {
            ["start", app, ref rest @ ..] => {
                Self::Start { app: app.into(), options: LockOptions::parse(rest, ports)? }
            }
            ["start"] => return Err(OperationError::Usage(START_USAGE)),
            ["acquire", app] => Self::Acquire { app: app.into() },
            ["write", app] => Self::Write { app: app.into() },
            ["release", app] => Self::Release { app: app.into() },
            _ => return Err(OperationError::Usage(USAGE)),
        })
    }

    /// Checks the name and the options.
    ///
    /// # Errors
    /// A value exceeds its limit, or two options exclude each other.
    pub fn validate(&self) -> Result<(), OperationError> {
        validate_name(self.app())?;
        if let Self::Start { options, .. } = self { options.validate() } else { Ok(()) }
    }

    /// The name of the application.
    #[must_use]
    pub fn app(&self) -> &str {
        let (Self::Start { app, .. }
        | Self::Acquire { app }
        | Self::Write { app }
        | Self::Release { app }) = self;
        app
    }

    /// The machines that this operation refers to.
    #[must_use]
    pub fn hosts(&self) -> Vec<HostIdx> {
        if let Self::Start { options, .. } = self { options.redlock.clone() } else { Vec::new() }
    }

    /// The whole line. Options with their default value are left out.
    #[must_use]
    pub fn to_line(&self, ports: &[u16]) -> String {
        match self {
            Self::Start { app, options } => {
                let defaults = LockOptions::default().pairs(ports);
                let changed = options.pairs(ports).into_iter().filter(|it| !defaults.contains(it));
                changed.fold(format!("lock start {app}"), |line, pair| format!("{line} {pair}"))
            }
            Self::Acquire { app } => format!("lock acquire {app}"),
            Self::Write { app } => format!("lock write {app}"),
            Self::Release { app } => format!("lock release {app}"),
        }
    }
}

impl Default for LockOptions {
    /// The work takes longer than a failover with a node timeout of 5 s, so a lost lock shows.
    fn default() -> Self {
        Self {
            lease_ms: 15_000,
            work_ms: 12_000,
            retry_ms: 500,
            wait: 0,
            redlock: Vec::new(),
            fencing: Fencing::None,
            release: Release::Compare,
            renews: false,
            is_manual: false,
        }
    }
}

impl LockOptions {
    fn parse(args: &[&str], ports: &[u16]) -> Result<Self, OperationError> {
        let (mut given, default) = (Options::new(args, START_USAGE)?, Self::default());
        let servers = given.text("redlock").into_iter().flat_map(|list| list.split(','));
        let options = Self {
            redlock: servers.map(|port| parse_server(port, ports)).collect::<Result<_, _>>()?,
            lease_ms: given.number(LEASE)?.unwrap_or(default.lease_ms),
            work_ms: given.number(WORK)?.unwrap_or(default.work_ms),
            retry_ms: given.number(RETRY)?.unwrap_or(default.retry_ms),
            wait: given.number(WAIT)?.unwrap_or(default.wait),
            fencing: given.choice("fencing", &FENCINGS)?.unwrap_or(default.fencing),
            release: given.choice("release", &RELEASES)?.unwrap_or(default.release),
            renews: given.flag("renew")?.unwrap_or(default.renews),
            is_manual: given.flag("manual")?.unwrap_or(default.is_manual),
        };
        given.finish().map(|()| options)
    }

    fn validate(&self) -> Result<(), OperationError> {
        LEASE.check(self.lease_ms)?;
        WORK.check(self.work_ms)?;
        RETRY.check(self.retry_ms)?;
        WAIT.check(self.wait)?;
        if self.redlock.is_empty() {
            return Ok(());
        }
        REDLOCK.check(self.redlock.len())?;
        let has_duplicates =
            self.redlock.iter().collect::<BTreeSet<_>>().len() < self.redlock.len();
        if has_duplicates || self.wait > 0 || self.fencing == Fencing::Incr {
            return Err(OperationError::Usage(REDLOCK_USAGE));
        }
        Ok(())
    }

    /// Each option as it is typed.
    fn pairs(&self, ports: &[u16]) -> Vec<String> {
        let servers: Vec<_> = self.redlock.iter().map(|host| format_server(*host, ports)).collect();
        let flag = |is_set| if is_set { "yes" } else { "no" };
        vec![
            LEASE.format(self.lease_ms),
            WORK.format(self.work_ms),
            RETRY.format(self.retry_ms),
            WAIT.format(self.wait),
            format!("redlock {}", servers.join(",")),
            format!("fencing {}", word_for(&self.fencing, &FENCINGS)),
            format!("release {}", word_for(&self.release, &RELEASES)),
            format!("renew {}", flag(self.renews)),
            format!("manual {}", flag(self.is_manual)),
        ]
    }

    /// How many servers it asks for the lock.
    pub(super) fn servers(&self) -> usize {
        self.redlock.len().max(1)
    }

    /// How many of them must grant it.
    pub(super) fn majority(&self) -> usize {
        self.servers() / 2 + 1
    }
}

fn word_for<T: PartialEq>(value: &T, choices: &[(&'static str, T)]) -> &'static str {
    choices.iter().find(|(_, choice)| choice == value).map_or("", |(word, _)| word)
}
