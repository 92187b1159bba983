//! The `sentinel …` lines of a configuration file.
//!
//! Their order does not matter: a master may be described before it is named. What belongs to no master
//! is read first, then the masters, then what is said of them.

use alloc::{
    collections::BTreeMap,
    format,
    string::{String, ToString as _},
    vec::Vec,
};
use core::net::IpAddr;

use super::{
    file::File,
    jobs::Scripts,
    names::Names,
    state::{Instance, Master, Options, Periods, State, Vote},
};
use crate::{
    config::words,
    id::NodeId,
    rng::{Rng, Seed},
    time::Instant,
};

/// Directives that concern no single master.
#[derive(Clone, Debug)]
pub(crate) struct Settings {
    /// `announce-ip`; empty: the address that the other side sees.
    pub announce_ip: String,
    /// `announce-port`; 0: the port that it listens on.
    pub announce_port: u16,
    /// `sentinel-user`, towards other sentinels.
    pub user: String,
    /// `sentinel-pass`.
    pub password: String,
    /// `deny-scripts-reconfig`.
    pub denies_scripts: bool,
    /// `resolve-hostnames`: servers may have names in place of addresses.
    pub resolves_names: bool,
    /// `announce-hostnames`: others are told the names.
    pub announces_names: bool,
}

impl Settings {
    /// Whether a server may have a name in place of its address.
    pub const fn takes_names(&self) -> bool {
        self.resolves_names
    }
}

/// Why a configuration file was refused.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("Reading the configuration file, at line {line}\n>>> '{text}'\n{what}")]
pub struct Refused {
    /// Counted from 1.
    pub line: usize,
    /// The line.
    pub text: String,
    /// What is wrong with it.
    pub what: String,
}

/// A configuration file that was read.
#[derive(Clone, Debug)]
pub struct Start {
    text: String,
    lines: Vec<Line>,
    /// Names in it, as far as they were looked up.
    names: Names,
}

#[derive(Clone, Debug)]
struct Line {
    number: usize,
    text: String,
    words: Vec<String>,
}

impl Start {
    /// Splits a file: what is a sentinel's own, and the rest, which any server has. The rest keeps its
    /// line numbers.
    #[must_use]
    pub fn split(text: &str) -> (Self, String) {
        let mut lines = Vec::new();
        let mut rest = String::new();
        for (at, line) in text.lines().enumerate() {
            let words = words(line.trim()).unwrap_or_default();
            if words.first().is_some_and(|word| word.eq_ignore_ascii_case("sentinel")) {
                lines.push(Line { number: at + 1, text: line.trim().into(), words });
            } else {
                rest.push_str(line);
            }
            rest.push('\n');
        }
        (Self { text: text.into(), lines, names: Names::default() }, rest)
    }

    /// Looks up the names of servers, if names are allowed; `find` is told each of them. Without this a
    /// sentinel has them looked up once it runs.
    pub fn look_up(&mut self, find: impl Fn(&str) -> Option<IpAddr>) {
        let takes = |line: &Line| {
            let is = |at: usize, word: &str| {
                line.words.get(at).is_some_and(|said| said.eq_ignore_ascii_case(word))
            };
            is(1, "resolve-hostnames") && is(2, "yes")
        };
        if !self.lines.iter().any(takes) {
            return;
        }
        for line in &self.lines {
            let is_place = |what: &String| {
                let what = what.to_ascii_lowercase();
                what == "monitor" || what.starts_with("known-")
            };
            let host = line.words.get(3).filter(|_| line.words.get(1).is_some_and(is_place));
            if let Some(host) = host.filter(|host| host.parse::<IpAddr>().is_err()) {
                self.names.learn(host, find(host));
            }
        }
    }

    /// Whether all lines can be accepted; `can_run` tells of a script's path whether there is a program.
    ///
    /// # Errors
    /// The first that cannot.
    pub fn check(&self, can_run: impl Fn(&str) -> bool) -> Result<(), Refused> {
        self.state(&mut Rng::new(Seed::from_u64(0)), Instant::ZERO)?;
        for line in &self.lines {
            let [_, what, _, path] = line.words.as_slice() else { continue };
            let Some(which) = script_kind(&what.to_ascii_lowercase()) else { continue };
            if !can_run(path) {
                return Err(Refused {
                    line: line.number,
                    text: line.text.clone(),
                    what: format!("{which} script seems non existing or non executable."),
                });
            }
        }
        Ok(())
    }

    /// What the sentinel knows at its start.
    ///
    /// # Errors
    /// The first line that cannot be accepted.
    pub(crate) fn state(&self, rng: &mut Rng, now: Instant) -> Result<State, Refused> {
        let mut state = State {
            id: NodeId::random(rng),
            current_epoch: 0,
            settings: Settings {
                announce_ip: String::new(),
                announce_port: 0,
                user: String::new(),
                password: String::new(),
                denies_scripts: true,
                resolves_names: false,
                announces_names: false,
            },
            periods: Periods::default(),
            masters: Vec::new(),
            file: File::new(&self.text),
            names: self.names.clone(),
            scripts: Scripts::default(),
            must_save: true,
            tilt: None,
            last_tick: None,
            next_tick: now,
            dialled: 0,
        };
        for pass in 0..3 {
            for line in self.lines.iter().filter(|line| pass_of(&line.words) == pass) {
                let words: Vec<&str> = line.words.iter().skip(1).map(String::as_str).collect();
                take(&mut state, &words, now).map_err(|what| Refused {
                    line: line.number,
                    text: line.text.clone(),
                    what,
                })?;
            }
        }
        Ok(state)
    }
}

/// What a directive that names a script calls it.
pub(super) fn script_kind(name: &str) -> Option<&'static str> {
    match name {
        "notification-script" => Some("Notification"),
        "client-reconfig-script" => Some("Client reconfiguration"),
        _ => None,
    }
}

fn pass_of(words: &[String]) -> usize {
    match words.get(1).map(|word| word.to_ascii_lowercase()).as_deref() {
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

const UNKNOWN: &str = "Unrecognized sentinel configuration statement.";
const NO_MASTER: &str = "No such master with specified name.";

/// Takes one line.
fn take(state: &mut State, words: &[&str], now: Instant) -> Result<(), String> {
    let name = words.first().map(|word| word.to_ascii_lowercase()).unwrap_or_default();
    let no = |what: &str| Err(what.into());
    match (name.as_str(), words.get(1..).unwrap_or_default()) {
        // The notes that many learn from have a remark behind it, which Redis refuses.
        ("monitor", &[name, host, port, quorum, ref rest @ ..])
            if rest.first().is_none_or(|word| word.starts_with('#')) =>
        {
            let master = master(state, name, host, port, quorum, now)?;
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
        ("deny-scripts-reconfig", &[word]) => {
            let Some(yes) = yes_no(word) else {
                return no("Please specify yes or no for the deny-scripts-reconfig options.");
            };
            state.settings.denies_scripts = yes;
            Ok(())
        }
        (name @ ("resolve-hostnames" | "announce-hostnames"), &[word]) => {
            let Some(yes) = yes_no(word) else {
                return Err(format!("Please specify yes or no for the {name} option."));
            };
            let settings = &mut state.settings;
            let one = if name == "resolve-hostnames" {
                &mut settings.resolves_names
            } else {
                &mut settings.announces_names
            };
            *one = yes;
            Ok(())
        }
        ("current-epoch", &[epoch]) => {
            state.current_epoch = state.current_epoch.max(epoch.parse().unwrap_or(0));
            Ok(())
        }
        ("myid", &[id]) => {
            let Some(id) = NodeId::from_bytes(id.as_bytes()) else {
                return no("Malformed Sentinel id in myid option.");
            };
            state.id = id;
            state.must_save = false;
            Ok(())
        }
        (name, &[master, ref rest @ ..]) if !rest.is_empty() => {
            let Some(place) = state.named(master.as_bytes()) else { return no(NO_MASTER) };
            of_master(state, place, name, rest, now)
        }
        _ => no(UNKNOWN),
    }
}

pub(super) fn yes_no(word: &str) -> Option<bool> {
    match word.to_ascii_lowercase().as_str() {
        "yes" => Some(true),
        "no" => Some(false),
        _ => None,
    }
}

/// A new master, as `monitor` names it.
pub(super) fn master(
    state: &State,
    name: &str,
    host: &str,
    port: &str,
    quorum: &str,
    now: Instant,
) -> Result<Master, String> {
    let quorum = quorum.parse::<i64>().unwrap_or(0);
    let quorum = u32::try_from(quorum).ok().filter(|quorum| *quorum > 0);
    let quorum = quorum.ok_or("Quorum must be 1 or greater.")?;
    let port = port.parse::<u16>().map_err(|_| "Invalid port number.")?;
    // Everybody knows this name, also where names are not allowed.
    let is_here = host.eq_ignore_ascii_case("localhost") && !state.settings.takes_names();
    let host = if is_here { "127.0.0.1" } else { host };
    let site = state.site(host, port).ok_or("Can't resolve instance hostname.")?;
    if state.named(name.as_bytes()).is_some() {
        return Err("Duplicate master name.".into());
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
            renamed: BTreeMap::new(),
        },
        own: Instance::new(site, String::new(), true, now),
        replicas: Vec::new(),
        sentinels: Vec::new(),
        config_epoch: 0,
        vote: Vote::default(),
        odown_since: None,
        failover: None,
        failover_began: None,
        delay_said_for: None,
    })
}

/// A line about one master.
fn of_master(
    state: &mut State,
    place: usize,
    name: &str,
    rest: &[&str],
    now: Instant,
) -> Result<(), String> {
    let known = match (name, rest) {
        ("known-replica" | "known-slave", &[host, port]) | ("known-sentinel", &[host, port, _]) => {
            let port = port.parse().map_err(|_| "Invalid port number.")?;
            Some(state.site(host, port).ok_or("Can't resolve instance hostname.")?)
        }
        _ => None,
    };
    let master = &mut state.masters[place];
    match (name, rest) {
        ("known-replica" | "known-slave", &[_, _]) => {
            let Some(site) = known else { return Ok(()) };
            // Somebody has edited the line of the master since.
            if site.is(&master.own.site) {
                return Ok(());
            }
            if master.replica(&site).is_some() {
                return Err("Duplicate hostname and port for replica.".into());
            }
            master.replicas.push(Instance::new(site, String::new(), false, now));
        }
        ("config-epoch", &[epoch]) => {
            master.config_epoch = epoch.parse().unwrap_or(0);
            state.current_epoch = state.current_epoch.max(state.masters[place].config_epoch);
        }
        ("leader-epoch", &[epoch]) => master.vote.epoch = epoch.parse().unwrap_or(0),
        // Without its name it would be somebody else at the next hello.
        ("known-sentinel", &[_, _]) => {}
        ("known-sentinel", &[_, _, id]) => {
            if master.sentinels.iter().any(|one| one.id == id) {
                return Err("Duplicate runid for sentinel.".into());
            }
            let known = known.map(|site| Instance::new(site, id.to_string(), false, now));
            master.sentinels.extend(known);
        }
        ("rename-command", &[from, to]) => {
            let from = from.to_ascii_lowercase();
            if master.options.renamed.insert(from, to.into()).is_some() {
                return Err("Same command renamed multiple times with rename-command.".into());
            }
        }
        (name, &[value]) => return option(&mut master.options, name, value),
        _ => return Err(UNKNOWN.into()),
    }
    Ok(())
}

/// An option that has one value.
pub(super) fn option(options: &mut Options, name: &str, value: &str) -> Result<(), String> {
    let number = value.parse::<i64>().unwrap_or(0);
    let ms = u64::try_from(number).ok();
    let positive = || ms.filter(|ms| *ms > 0).ok_or("negative or zero time parameter.");
    match name {
        "down-after-milliseconds" => options.down_after_ms = positive()?,
        "failover-timeout" => options.failover_timeout_ms = positive()?,
        "parallel-syncs" => options.parallel_syncs = number,
        "master-reboot-down-after-period" => {
            options.reboot_down_after_ms = ms.ok_or("negative time parameter.")?;
        }
        "auth-user" => options.auth_user = value.into(),
        "auth-pass" => options.auth_pass = value.into(),
        "notification-script" => options.notification_script = value.into(),
        "client-reconfig-script" => options.client_reconfig_script = value.into(),
        _ => return Err(UNKNOWN.into()),
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Result<State, Refused> {
        Start::split(text).0.state(&mut Rng::new(Seed::from_u64(1)), Instant::ZERO)
    }

    #[test]
    fn lines_may_come_in_any_order_and_the_rest_is_a_servers() {
        let text = "port 26379\nsentinel down-after-milliseconds m 5000\nsentinel monitor m 127.0.0.1 6379 2\n";
        let state = read(text).unwrap();
        assert_eq!(state.masters[0].options.down_after_ms, 5000);
        assert!(state.must_save, "its name is new");
        assert_eq!(Start::split(text).1, "port 26379\n\n\n");
    }

    #[test]
    fn a_wrong_line_is_named() {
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
