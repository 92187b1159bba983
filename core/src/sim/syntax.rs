//! The text form of an [`Action`], shared by scenario files, lessons and drills.
//!
//! A host is written as its port (`7002`) or its index (`n2`). A duration has a unit: `8s`, `100ms`
//! or `500us`. Only lines that name hosts by index, as scenario files do, may use a bare number.
//!
//! | line | effect |
//! | --- | --- |
//! | `kill 7002`, `restart`, `freeze`, `thaw` | acts on the process |
//! | `disk-full 7002`, `disk-free 7002` | fills or frees the disk |
//! | `cut 7002 7005`, `join 7002 7005` | cuts or restores the link from the first host to the second |
//! | `cut-line 7000 7002`, `join-line 7000 7002` | the same in both directions |
//! | `deafen 7003` | cuts every link to this host |
//! | `partition 7000,7001 7002`, or `wall …` | separates the groups |
//! | `heal` | ends all partitions and cuts |
//! | `latency 7000 7001 20ms` | sets the one-way latency of both directions; a bare number is microseconds |
//! | `loss 7000 7001 50` | sets the packet loss, per thousand |
//! | `clock 7002 3600s` | steps the wall clock; a bare number is milliseconds, and may be negative |
//! | `command 7000 SET foo bar`, `command all …` | sends a command; `@7002` or `@n2` is the node ID of that host |
//! | `tell 7000 SET foo bar` | sends a command; `@n2` is a node ID, and `""` an empty argument |
//! | `move 866,5461-5960 7000` | migrates slots with their keys, in ascending order |
//! | `fix` | [`Action::Fix`] |
//! | `leave 7004 5000 replica`, `… master` | [`Action::Leave`], for 5000 ms |
//! | `add 7006`, `remove 7006` | adds or removes a host |
//! | `type yes`, `interrupt` | answers or interrupts the cluster manager |
//! | `app every 100ms keys 100 timeout 1000ms …`, `app every=100000 keys=100 …` | starts an application |
//! | `app-ends 1` | stops an application |
//!
//! Each form of `app` has its own spelling of the options:
//!
//! | after `timeout` | with `=` | the application … |
//! | --- | --- | --- |
//! | `tag b` | `tag=b` | uses this hash tag in its keys |
//! | `writes pairs` | `pairs=1` | writes two keys in one command |
//! | `beside 7001` | `beside=n1` | is on this host's side of a partition |
//! | `shares 0` | `shares=0` | also reads the keys of application 0 |
//! | `trusts map` | `trusts=1` | only tries the server that its slot map names |
//! | `knows 26379,26380` (last) | `knows=n3,n4` | has no slot map: it asks these sentinels, or uses this one server |
//! | | `wait=1` | waits for this many replicas after each write |

use alloc::{collections::BTreeSet, format, string::String, vec, vec::Vec};
use core::str::FromStr;

use super::{Action, AppPlan, ClientPlan, HostIdx, WorkloadOptions};
use crate::slot::Slot;

/// Why a line is not an action.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum ParseActionError {
    /// No action has this name and these arguments.
    #[error("not a directive")]
    UnknownAction,
    /// The argument is not a number or duration, or is out of range.
    #[error("'{0}' is not a number that fits")]
    InvalidNumber(String),
    /// The argument is neither a port nor a host index.
    #[error("'{0}' is no machine")]
    InvalidHost(String),
    /// No host has this port or index.
    #[error("there is no such machine")]
    UnknownHost,
    /// The argument is not a list of slots and slot ranges.
    #[error("there is no such slot")]
    InvalidSlots,
}

/// Parses a line that is already split into arguments. `ports` has the port of each host, in the
/// order of their indexes. Some lines stand for several actions.
///
/// ```
/// use slotscope_core::sim::{Action, HostIdx, syntax::parse_actions};
///
/// let kill = Ok(vec![Action::Kill(HostIdx(1))]);
/// assert_eq!(parse_actions(&["kill", "7001"], &[7000, 7001]), kill);
/// assert_eq!(parse_actions(&["kill", "n1"], &[7000, 7001]), kill);
/// ```
///
/// # Errors
/// The line is malformed, or names a host that does not exist.
pub fn parse_actions(args: &[&str], ports: &[u16]) -> Result<Vec<Action>, ParseActionError> {
    let hosts = Hosts(ports);
    Ok(match args {
        [name @ ("cut-line" | "join-line"), a, b] => {
            let action = if *name == "cut-line" { Action::Cut } else { Action::Join };
            let (a, b) = (hosts.parse(a)?, hosts.parse(b)?);
            vec![action(a, b), action(b, a)]
        }
        ["deafen", target] => {
            let to = hosts.parse(target)?;
            hosts.all().filter(|from| *from != to).map(|from| Action::Cut(from, to)).collect()
        }
        ["command", target, command @ ..] if !command.is_empty() => {
            // The world resolves node IDs by host index only.
            let resolve = |arg: &&str| match arg.strip_prefix('@').map(|host| hosts.parse(host)) {
                Some(Ok(host)) => format!("@{host}"),
                _ => (*arg).into(),
            };
            let send = |host| Action::Command(host, command.iter().map(resolve).collect());
            match *target {
                "all" => hosts.all().map(send).collect(),
                host => vec![send(hosts.parse(host)?)],
            }
        }
        ["move", ranges, target] => {
            let ranges = parse_slot_ranges(ranges).ok_or(ParseActionError::InvalidSlots)?;
            let to = hosts.parse(target)?;
            let numbers = ranges.iter().flat_map(|(first, last)| first.get()..=last.get());
            let slots: BTreeSet<Slot> = numbers.filter_map(Slot::new).collect();
            slots.into_iter().map(|slot| Action::Move(slot, to)).collect()
        }
        _ => vec![parse_single(args, hosts)?],
    })
}

/// Parses `8s`, `100ms` or `500us` into microseconds.
#[must_use]
pub fn parse_micros(text: &str) -> Option<u32> {
    let mut units = [("us", 1), ("ms", 1000), ("s", 1_000_000)].into_iter();
    units.find_map(|(unit, factor)| {
        text.strip_suffix(unit)?.parse::<u32>().ok()?.checked_mul(factor)
    })
}

/// Parses `866,5461-5960` into inclusive ranges.
#[must_use]
pub fn parse_slot_ranges(text: &str) -> Option<Vec<(Slot, Slot)>> {
    let parse_range = |range: &str| {
        let (first, last) = range.split_once('-').unwrap_or((range, range));
        let (first, last) = (Slot::new(first.parse().ok()?)?, Slot::new(last.parse().ok()?)?);
        (first <= last).then_some((first, last))
    };
    text.split(',').map(parse_range).collect()
}

pub(super) fn parse_number<N: FromStr>(text: &str) -> Result<N, ParseActionError> {
    text.parse().map_err(|_| ParseActionError::InvalidNumber(text.into()))
}

/// Parses a duration without a unit. After a port it is an error: the author has forgotten the unit.
fn parse_bare_duration<N: FromStr>(text: &str, host: &str) -> Result<N, ParseActionError> {
    match parse_host_index(host) {
        Ok(_) => parse_number(text),
        Err(_) => Err(ParseActionError::InvalidNumber(text.into())),
    }
}

/// Parses `n2`, without checking that the host exists.
pub(super) fn parse_host_index(text: &str) -> Result<HostIdx, ParseActionError> {
    let index = text.strip_prefix('n').ok_or_else(|| ParseActionError::InvalidHost(text.into()))?;
    parse_number(index).map(HostIdx)
}

/// The value of the first `name=value` among `args`.
pub(super) fn option<'a>(args: &[&'a str], name: &str) -> Option<&'a str> {
    args.iter().find_map(|arg| arg.strip_prefix(name)?.strip_prefix('='))
}

/// The port of each host.
#[derive(Clone, Copy)]
pub(super) struct Hosts<'a>(pub &'a [u16]);

impl Hosts<'_> {
    fn all(self) -> impl Iterator<Item = HostIdx> {
        (0..=u16::MAX).take(self.0.len()).map(HostIdx)
    }

    pub(super) fn parse(self, text: &str) -> Result<HostIdx, ParseActionError> {
        let host = match text.parse::<u16>() {
            Ok(port) => self.all().find(|host| self.0[usize::from(host.0)] == port),
            Err(_) => {
                Some(parse_host_index(text)?).filter(|host| usize::from(host.0) < self.0.len())
            }
        };
        host.ok_or(ParseActionError::UnknownHost)
    }

    fn parse_list(self, text: &str) -> Result<Vec<HostIdx>, ParseActionError> {
        text.split(',').map(|host| self.parse(host)).collect()
    }
}

/// Parses a line that stands for exactly one action.
fn parse_single(args: &[&str], hosts: Hosts<'_>) -> Result<Action, ParseActionError> {
    let host = |text: &str| hosts.parse(text);
    Ok(match args {
        ["kill", target] => Action::Kill(host(target)?),
        ["restart", target] => Action::Restart(host(target)?),
        ["freeze", target] => Action::Freeze(host(target)?),
        ["thaw", target] => Action::Thaw(host(target)?),
        ["disk-full", target] => Action::DiskFull(host(target)?, true),
        ["disk-free", target] => Action::DiskFull(host(target)?, false),
        ["cut", from, to] => Action::Cut(host(from)?, host(to)?),
        ["join", from, to] => Action::Join(host(from)?, host(to)?),
        ["partition", ..] | ["wall", _, ..] => {
            let groups = args[1..].iter().map(|group| hosts.parse_list(group));
            Action::Partition(groups.collect::<Result<_, _>>()?)
        }
        ["heal"] => Action::Heal,
        ["latency", a, b, time] => {
            let us = parse_micros(time).map_or_else(|| parse_bare_duration(time, a), Ok);
            Action::Latency(host(a)?, host(b)?, us?)
        }
        ["loss", a, b, permille] => Action::Loss(host(a)?, host(b)?, parse_number(permille)?),
        ["clock", target, time] => {
            let ms = parse_micros(time).map(|us| i64::from(us / 1000));
            Action::ClockStep(
                host(target)?,
                ms.map_or_else(|| parse_bare_duration(time, target), Ok)?,
            )
        }
        ["tell", target, command @ ..] => {
            let unquote = |arg: &&str| if *arg == "\"\"" { String::new() } else { (*arg).into() };
            Action::Command(host(target)?, command.iter().map(unquote).collect())
        }
        ["fix"] => Action::Fix,
        ["leave", target, ms, role @ ("replica" | "master")] => {
            Action::Leave(host(target)?, parse_number(ms)?, *role == "replica")
        }
        ["add", port] => Action::Add(parse_number(port)?),
        ["remove", target] => Action::Remove(host(target)?),
        ["type", answer @ ..] => Action::Type(answer.join(" ")),
        ["interrupt"] => Action::Interrupt,
        ["app", "every", every, "keys", keys, "timeout", timeout, options @ ..] => {
            let micros = |text: &str| {
                parse_micros(text).ok_or_else(|| ParseActionError::InvalidNumber(text.into()))
            };
            let client = ClientPlan {
                every_us: micros(every)?,
                keys: parse_number(keys)?,
                timeout_ms: micros(timeout)? / 1000,
            };
            parse_app_pairs(AppPlan::of(client), options, hosts)?
        }
        ["app", options @ ..] if options.first().is_none_or(|first| first.contains('=')) => {
            parse_app_assignments(options, hosts)?
        }
        ["app-ends", app] => Action::AppEnds(parse_number(app)?),
        _ => return Err(ParseActionError::UnknownAction),
    })
}

/// Parses options of `app` that are written as `name value`.
fn parse_app_pairs(
    mut app: AppPlan,
    mut args: &[&str],
    hosts: Hosts<'_>,
) -> Result<Action, ParseActionError> {
    let mut workload = WorkloadOptions::default();
    loop {
        match args {
            [] => return Ok(cluster_app(app, workload)),
            ["knows", list] if workload == WorkloadOptions::default() => {
                return Ok(Action::PlainApp(app, hosts.parse_list(list)?));
            }
            ["tag", tag, ..] => app.tag = Some((*tag).into()),
            ["writes", "pairs", ..] => workload.pairs = true,
            ["trusts", "map", ..] => workload.trusts = true,
            ["beside", host, ..] => workload.beside = Some(hosts.parse(host)?),
            ["shares", other, ..] => workload.shares = Some(parse_number(other)?),
            _ => return Err(ParseActionError::UnknownAction),
        }
        args = &args[2..];
    }
}

/// Parses options of `app` that are written as `name=value`. Unknown options are ignored.
fn parse_app_assignments(args: &[&str], hosts: Hosts<'_>) -> Result<Action, ParseActionError> {
    let client = ClientPlan {
        every_us: option(args, "every").map_or(Ok(100_000), parse_number)?,
        keys: option(args, "keys").map_or(Ok(100), parse_number)?,
        timeout_ms: 1000,
    };
    let wait = option(args, "wait").map_or(Ok(0), parse_number)?;
    let app = AppPlan { client, wait, tag: option(args, "tag").map(Into::into) };
    let workload = WorkloadOptions {
        pairs: option(args, "pairs").is_some(),
        trusts: option(args, "trusts").is_some(),
        beside: option(args, "beside").map(|host| hosts.parse(host)).transpose()?,
        shares: option(args, "shares").map(parse_number).transpose()?,
    };
    Ok(match option(args, "knows") {
        Some(list) => Action::PlainApp(app, hosts.parse_list(list)?),
        None => cluster_app(app, workload),
    })
}

fn cluster_app(app: AppPlan, workload: WorkloadOptions) -> Action {
    if workload == WorkloadOptions::default() {
        Action::App(app)
    } else {
        Action::AppWith(app, workload)
    }
}
