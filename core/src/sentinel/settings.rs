//! The `sentinel …` lines of a configuration file.
//!
//! Their order does not matter, because they are applied in three passes: global directives,
//! `monitor` lines, and per-master options.

use alloc::{
    collections::BTreeMap,
    format,
    string::{String, ToString as _},
    vec::Vec,
};
use core::net::IpAddr;

use super::{
    dns_cache::DnsCache,
    error::DirectiveError,
    file::ConfigFile,
    jobs::ScriptQueue,
    state::{Instance, Master, Options, Periods, State, Vote},
};
use crate::{
    config::words,
    id::NodeId,
    rng::{Rng, Seed},
    time::Instant,
};

/// The global directives.
#[derive(Clone, Debug)]
pub(crate) struct Settings {
    /// `announce-ip`; empty: the address that the other side sees.
    pub announce_ip: String,
    /// `announce-port`; 0: the port that it listens on.
    pub announce_port: u16,
    /// `sentinel-user`, for authenticating to other sentinels.
    pub user: String,
    /// `sentinel-pass`.
    pub password: String,
    /// `deny-scripts-reconfig`.
    pub deny_scripts_reconfig: bool,
    /// `resolve-hostnames`: instances may be given by hostname.
    pub resolve_hostnames: bool,
    /// `announce-hostnames`: announce hostnames instead of IP addresses.
    pub announce_hostnames: bool,
}

impl Settings {
    /// Whether instances may be given by hostname.
    pub const fn allows_hostnames(&self) -> bool {
        self.resolve_hostnames
    }
}

/// An error in a sentinel's configuration file.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("Reading the configuration file, at line {line}\n>>> '{text}'\n{what}")]
pub struct Refused {
    /// The line number, starting at 1.
    pub line: usize,
    /// The text of the line.
    pub text: String,
    /// The error message.
    pub what: String,
}

/// The parsed configuration file that a sentinel starts from.
#[derive(Clone, Debug)]
pub struct Start {
    text: String,
    lines: Vec<Line>,
    /// The hostnames resolved so far.
    dns: DnsCache,
}

#[derive(Clone, Debug)]
struct Line {
    number: usize,
    text: String,
    args: Vec<String>,
}

impl Start {
    /// Splits a file into the `sentinel` lines and the general server configuration, which keeps
    /// its line numbers.
    #[must_use]
    pub fn split(text: &str) -> (Self, String) {
        let mut lines = Vec::new();
        let mut rest = String::new();
        for (at, line) in text.lines().enumerate() {
            let args = words(line.trim()).unwrap_or_default();
            if args.first().is_some_and(|arg| arg.eq_ignore_ascii_case("sentinel")) {
                lines.push(Line { number: at + 1, text: line.trim().into(), args });
            } else {
                rest.push_str(line);
            }
            rest.push('\n');
        }
        (Self { text: text.into(), lines, dns: DnsCache::default() }, rest)
    }

    /// Resolves each hostname in the file with `resolve`, if hostnames are enabled. Without this
    /// call, the sentinel resolves them once it is running.
    pub fn look_up(&mut self, resolve: impl Fn(&str) -> Option<IpAddr>) {
        let enables_hostnames = |line: &Line| {
            let is = |at: usize, expected: &str| {
                line.args.get(at).is_some_and(|actual| actual.eq_ignore_ascii_case(expected))
            };
            is(1, "resolve-hostnames") && is(2, "yes")
        };
        if !self.lines.iter().any(enables_hostnames) {
            return;
        }
        for line in &self.lines {
            let has_address = |directive: &String| {
                let directive = directive.to_ascii_lowercase();
                directive == "monitor" || directive.starts_with("known-")
            };
            let host = line.args.get(3).filter(|_| line.args.get(1).is_some_and(has_address));
            if let Some(host) = host.filter(|host| host.parse::<IpAddr>().is_err()) {
                self.dns.insert(host, resolve(host));
            }
        }
    }

    /// Validates all lines. `can_run` returns whether a script path is executable.
    ///
    /// # Errors
    /// Returns the first invalid line.
    pub fn check(&self, can_run: impl Fn(&str) -> bool) -> Result<(), Refused> {
        self.state(&mut Rng::new(Seed::from_u64(0)), Instant::ZERO)?;
        for line in &self.lines {
            let [_, directive, _, path] = line.args.as_slice() else { continue };
            let Some(kind) = script_kind(&directive.to_ascii_lowercase()) else { continue };
            if !can_run(path) {
                return Err(Refused {
                    line: line.number,
                    text: line.text.clone(),
                    what: format!("{kind} script seems non existing or non executable."),
                });
            }
        }
        Ok(())
    }

    /// Builds the initial state of the sentinel.
    ///
    /// # Errors
    /// Returns the first invalid line.
    pub(crate) fn state(&self, rng: &mut Rng, now: Instant) -> Result<State, Refused> {
        let mut state = State {
            id: NodeId::random(rng),
            current_epoch: 0,
            settings: Settings {
                announce_ip: String::new(),
                announce_port: 0,
                user: String::new(),
                password: String::new(),
                deny_scripts_reconfig: true,
                resolve_hostnames: false,
                announce_hostnames: false,
            },
            periods: Periods::default(),
            masters: Vec::new(),
            file: ConfigFile::new(&self.text),
            dns: self.dns.clone(),
            scripts: ScriptQueue::default(),
            must_save: true,
            tilt_since: None,
            last_tick: None,
            next_tick: now,
            dialled: 0,
        };
        for pass in 0..3 {
            for line in self.lines.iter().filter(|line| pass_of(&line.args) == pass) {
                let args: Vec<&str> = line.args.iter().skip(1).map(String::as_str).collect();
                apply_directive(&mut state, &args, now).map_err(|error| Refused {
                    line: line.number,
                    text: line.text.clone(),
                    what: error.to_string(),
                })?;
            }
        }
        Ok(state)
    }
}

/// The name of a script directive in error messages.
pub(super) fn script_kind(name: &str) -> Option<&'static str> {
    match name {
        "notification-script" => Some("Notification"),
        "client-reconfig-script" => Some("Client reconfiguration"),
        _ => None,
    }
}

fn pass_of(args: &[String]) -> usize {
    match args.get(1).map(|arg| arg.to_ascii_lowercase()).as_deref() {
        Some("monitor") => 1,
        Some(
            "announce-ip"
            | "announce-port"
            | "deny-scripts-reconfig"
            | "sentinel-user"
            | "sentinel-pass"
            | "current-epoch"
            | "myid"
            | "resolve-hostnames"
            | "announce-hostnames",
        ) => 0,
        _ => 2,
    }
}

/// Applies one `sentinel` line.
fn apply_directive(state: &mut State, args: &[&str], now: Instant) -> Result<(), DirectiveError> {
    let name = args.first().map(|arg| arg.to_ascii_lowercase()).unwrap_or_default();
    match (name.as_str(), args.get(1..).unwrap_or_default()) {
        // Popular tutorials put a comment at the end of this line, which Redis rejects.
        ("monitor", &[name, host, port, quorum, ref rest @ ..])
            if rest.first().is_none_or(|arg| arg.starts_with('#')) =>
        {
            let master = new_master(state, name, host, port, quorum, now)?;
            state.masters.push(master);
            Ok(())
        }
        ("announce-ip", &[ip]) => {
            state.settings.announce_ip = ip.into();
            Ok(())
        }
        ("announce-port", &[port]) => {
            state.settings.announce_port = port.parse().unwrap_or(0);
            Ok(())
        }
        ("sentinel-user", &[user]) => {
            state.settings.user = user.into();
            Ok(())
        }
        ("sentinel-pass", &[password]) => {
            state.settings.password = password.into();
            Ok(())
        }
        ("deny-scripts-reconfig", &[arg]) => {
            let Some(yes) = parse_yes_no(arg) else {
                return Err(DirectiveError::InvalidDenyScripts);
            };
            state.settings.deny_scripts_reconfig = yes;
            Ok(())
        }
        (name @ ("resolve-hostnames" | "announce-hostnames"), &[arg]) => {
            let Some(yes) = parse_yes_no(arg) else {
                return Err(DirectiveError::NotYesOrNo(name.into()));
            };
            let settings = &mut state.settings;
            let setting = if name == "resolve-hostnames" {
                &mut settings.resolve_hostnames
            } else {
                &mut settings.announce_hostnames
            };
            *setting = yes;
            Ok(())
        }
        ("current-epoch", &[epoch]) => {
            state.current_epoch = state.current_epoch.max(epoch.parse().unwrap_or(0));
            Ok(())
        }
        ("myid", &[id]) => {
            let Some(id) = NodeId::from_bytes(id.as_bytes()) else {
                return Err(DirectiveError::InvalidId);
            };
            state.id = id;
            state.must_save = false;
            Ok(())
        }
        (name, &[master, ref rest @ ..]) if !rest.is_empty() => {
            let Some(index) = state.find_master(master.as_bytes()) else {
                return Err(DirectiveError::NoSuchMaster);
            };
            apply_master_directive(state, index, name, rest, now)
        }
        _ => Err(DirectiveError::Unknown),
    }
}

pub(super) fn parse_yes_no(arg: &str) -> Option<bool> {
    match arg.to_ascii_lowercase().as_str() {
        "yes" => Some(true),
        "no" => Some(false),
        _ => None,
    }
}

/// Creates a master from the arguments of `monitor`.
pub(super) fn new_master(
    state: &State,
    name: &str,
    host: &str,
    port: &str,
    quorum: &str,
    now: Instant,
) -> Result<Master, DirectiveError> {
    let quorum = quorum.parse::<i64>().unwrap_or(0);
    let quorum = u32::try_from(quorum).ok().filter(|quorum| *quorum > 0);
    let quorum = quorum.ok_or(DirectiveError::InvalidQuorum)?;
    let port = port.parse::<u16>().map_err(|_| DirectiveError::InvalidPort)?;
    // `localhost` is accepted even when hostnames are disabled.
    let is_localhost = host.eq_ignore_ascii_case("localhost") && !state.settings.allows_hostnames();
    let host = if is_localhost { "127.0.0.1" } else { host };
    let address = state.parse_address(host, port).ok_or(DirectiveError::UnresolvedHost)?;
    if state.find_master(name.as_bytes()).is_some() {
        return Err(DirectiveError::DuplicateMaster);
    }
    Ok(Master {
        name: name.into(),
        quorum,
        options: Options {
            down_after_ms: state.periods.down_after(),
            failover_timeout_ms: state.periods.failover_timeout(),
            parallel_syncs: 1,
            reboot_down_after_ms: 0,
            auth_user: String::new(),
            auth_pass: String::new(),
            notification_script: String::new(),
            client_reconfig_script: String::new(),
            renamed_commands: BTreeMap::new(),
        },
        instance: Instance::new(address, String::new(), true, now),
        replicas: Vec::new(),
        sentinels: Vec::new(),
        config_epoch: 0,
        vote: Vote::default(),
        odown_since: None,
        failover: None,
        failover_start: None,
        delay_logged_for: None,
    })
}

/// Applies a per-master directive.
fn apply_master_directive(
    state: &mut State,
    index: usize,
    name: &str,
    rest: &[&str],
    now: Instant,
) -> Result<(), DirectiveError> {
    let known = match (name, rest) {
        ("known-replica" | "known-slave", &[host, port]) | ("known-sentinel", &[host, port, _]) => {
            let port = port.parse().map_err(|_| DirectiveError::InvalidPort)?;
            Some(state.parse_address(host, port).ok_or(DirectiveError::UnresolvedHost)?)
        }
        _ => None,
    };
    let master = &mut state.masters[index];
    match (name, rest) {
        ("known-replica" | "known-slave", &[_, _]) => {
            let Some(address) = known else { return Ok(()) };
            // The `monitor` line was edited to point at this replica.
            if address.matches(&master.instance.address) {
                return Ok(());
            }
            if master.find_replica(&address).is_some() {
                return Err(DirectiveError::DuplicateReplica);
            }
            master.replicas.push(Instance::new(address, String::new(), false, now));
        }
        ("config-epoch", &[epoch]) => {
            master.config_epoch = epoch.parse().unwrap_or(0);
            state.current_epoch = state.current_epoch.max(state.masters[index].config_epoch);
        }
        ("leader-epoch", &[epoch]) => master.vote.epoch = epoch.parse().unwrap_or(0),
        // Without an ID, the next hello could not be matched to this entry.
        ("known-sentinel", &[_, _]) => {}
        ("known-sentinel", &[_, _, id]) => {
            if master.sentinels.iter().any(|sentinel| sentinel.id == id) {
                return Err(DirectiveError::DuplicateSentinel);
            }
            let known = known.map(|address| Instance::new(address, id.to_string(), false, now));
            master.sentinels.extend(known);
        }
        ("rename-command", &[from, to]) => {
            let from = from.to_ascii_lowercase();
            if master.options.renamed_commands.insert(from, to.into()).is_some() {
                return Err(DirectiveError::DuplicateRename);
            }
        }
        (name, &[value]) => return apply_option(&mut master.options, name, value),
        _ => return Err(DirectiveError::Unknown),
    }
    Ok(())
}

/// Sets a per-master option that has one value.
pub(super) fn apply_option(
    options: &mut Options,
    name: &str,
    value: &str,
) -> Result<(), DirectiveError> {
    let number = value.parse::<i64>().unwrap_or(0);
    let ms = u64::try_from(number).ok();
    let positive = || ms.filter(|ms| *ms > 0).ok_or(DirectiveError::TimeNotPositive);
    match name {
        "down-after-milliseconds" => options.down_after_ms = positive()?,
        "failover-timeout" => options.failover_timeout_ms = positive()?,
        "parallel-syncs" => options.parallel_syncs = number,
        "master-reboot-down-after-period" => {
            options.reboot_down_after_ms = ms.ok_or(DirectiveError::NegativeTime)?;
        }
        "auth-user" => options.auth_user = value.into(),
        "auth-pass" => options.auth_pass = value.into(),
        "notification-script" => options.notification_script = value.into(),
        "client-reconfig-script" => options.client_reconfig_script = value.into(),
        _ => return Err(DirectiveError::Unknown),
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    const UNKNOWN: &str = "Unrecognized sentinel configuration statement.";
    const NO_MASTER: &str = "No such master with specified name.";

    fn read(text: &str) -> Result<State, Refused> {
        Start::split(text).0.state(&mut Rng::new(Seed::from_u64(1)), Instant::ZERO)
    }

    #[test]
    fn accepts_any_order_and_splits_off_server_directives() {
        let text = "port 26379\nsentinel down-after-milliseconds m 5000\nsentinel monitor m 127.0.0.1 6379 2\n";
        let state = read(text).unwrap();
        assert_eq!(state.masters[0].options.down_after_ms, 5000);
        assert!(state.must_save, "its name is new");
        assert_eq!(Start::split(text).1, "port 26379\n\n\n");
    }

    #[test]
    fn errors_name_the_invalid_line() {
        let refused =
            |line: &str| read(&format!("sentinel monitor m 127.0.0.1 1 1\n{line}\n")).unwrap_err();
        let error = refused("sentinel quorum m 3");
        assert_eq!((error.line, error.what.as_str()), (2, UNKNOWN));
        for (line, what) in [
            ("sentinel monitor m 127.0.0.1 1 1", "Duplicate master name."),
            ("sentinel monitor n 127.0.0.1 1 0", "Quorum must be 1 or greater."),
            ("sentinel monitor n 127.0.0.1 99999 1", "Invalid port number."),
            ("sentinel failover-timeout m 0", "negative or zero time parameter."),
            ("sentinel auth-pass other x", NO_MASTER),
            ("sentinel myid short", "Malformed Sentinel id in myid option."),
            ("sentinel", UNKNOWN),
        ] {
            assert_eq!(refused(line).what, what, "{line}");
        }
    }
}
