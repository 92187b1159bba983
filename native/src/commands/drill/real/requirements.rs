//! Checks, before anything starts, whether a drill can run on real processes here.

use std::path::PathBuf;

use anyhow::{Context as _, Result, bail};
use slotscope_core::sim::{Action, Runs, WorkloadOptions};
use slotscope_tutorial::drill::{Drill, Fault, FaultTarget, Messages, Script};

use super::{link_faults, wrapper::third_party};
use crate::platform::{
    net::{is_airplay_port, is_free},
    process::find_program,
};

/// The cluster bus listens so much higher.
const BUS_DISTANCE: u16 = 10_000;
/// A plan with slower lines than this tells a story about them.
const LATENCY_MAX_US: u32 = 50_000;
/// Other ports are advised in steps of this, up to what `--port` takes.
const PORT_STEP: usize = 100;
const PORT_MAX: u16 = 54_000;

/// Where a server listens and writes is the drill's affair, not that of a plan.
const KEPT: [&str; 7] =
    ["bind", "port", "cluster-port", "dir", "logfile", "pidfile", "cluster-config-file"];

const NETWORK: &str = "lacks-network";
const WORLD: &str = "needs-simulator";

/// What the drill needs and processes cannot give, as the id of a sentence.
pub(in crate::commands::drill) fn lack(script: &Script) -> Option<&'static str> {
    let first = script.faults.iter().find_map(|fault| match fault.action {
        Action::Cut(..) if is_history(script, fault) => None,
        _ => lack_of(&fault.action),
    });
    let again = script.rules.again.iter().find_map(|(_, aim)| match aim {
        FaultTarget::Does(action) => lack_of(action),
        FaultTarget::Owner(_) | FaultTarget::Fullest => None,
    });
    let is_slow = script.plan.net.latency_us > LATENCY_MAX_US;
    let is_plain = script.plan.nodes.iter().all(|node| node.runs == Runs::Member)
        && script.rules.checks.is_empty()
        && !reaches_out(script);
    first.or(again).or(is_slow.then_some(NETWORK)).or((!is_plain).then_some(WORLD))
}

/// Whether a plan, which may be anybody's, would lead the servers to others or out of their folders.
fn reaches_out(script: &Script) -> bool {
    let is_kept = |name: &String| KEPT.iter().any(|kept| name.eq_ignore_ascii_case(kept));
    let is_foreign = |(host, port)| host != "127.0.0.1" || script.host(port).is_none();
    let sets_kept =
        |words: &[String]| words[0].eq_ignore_ascii_case("config") && words.iter().any(is_kept);
    script.plan.config.iter().any(|(name, _)| is_kept(name))
        || commands(script)
            .any(|words| third_party(words).is_some_and(is_foreign) || sets_kept(words))
}

/// All that the plan types, in both faults.
fn commands(script: &Script) -> impl Iterator<Item = &[String]> {
    let again = script.rules.again.iter().filter_map(|(_, aim)| match aim {
        FaultTarget::Does(action) => Some(action),
        FaultTarget::Owner(_) | FaultTarget::Fullest => None,
    });
    script.faults.iter().map(|fault| &fault.action).chain(again).filter_map(|action| match action {
        Action::Command(_, words) => Some(words.as_slice()),
        _ => None,
    })
}

fn lack_of(action: &Action) -> Option<&'static str> {
    match action {
        Action::Kill(_)
        | Action::Restart(_)
        | Action::Freeze(_)
        | Action::Thaw(_)
        | Action::Command(..)
        | Action::Join(..)
        | Action::Heal
        | Action::App(_)
        | Action::AppWith(_, WorkloadOptions { beside: None, shares: None, .. }) => None,
        Action::Cut(..)
        | Action::Partition(_)
        | Action::Latency(..)
        | Action::Loss(..)
        | Action::AppWith(..) => Some(NETWORK),
        Action::DiskFull(..) => Some("lacks-disk"),
        Action::ClockStep(..)
        | Action::Move(..)
        | Action::Fix
        | Action::Leave(..)
        | Action::Add(_)
        | Action::Remove(_)
        | Action::AppEnds(_)
        | Action::Manage(_)
        | Action::Type(_)
        | Action::Interrupt
        | Action::PlainApp(..) => Some(WORLD),
    }
}

/// Whether this cuts a replica from its master and is mended before the alert: `lines` can do no more.
fn is_history(script: &Script, cut: &Fault) -> bool {
    let Action::Cut(one, other) = cut.action else { return false };
    let mends = |fault: &Fault| {
        (cut.at..=script.open).contains(&fault.at)
            && [Action::Heal, Action::Join(one, other)].contains(&fault.action)
    };
    link_faults::pair(&script.plan, one, other).is_some() && script.faults.iter().any(mends)
}

/// Ports that the plan lets a server announce, and at which nobody may listen.
pub(super) fn dead_ports(script: &Script) -> Vec<u16> {
    let pairs = commands(script)
        .flat_map(|words| words.windows(2))
        .filter(|pair| pair[0].ends_with("-port"));
    let ports = pairs.filter_map(|pair| pair[1].parse().ok());
    ports.filter(|port| *port > 0 && script.host(*port).is_none()).collect()
}

/// Refuses ports that somebody has, and names others.
pub(super) fn need_free_ports(drill: &Drill) -> Result<()> {
    let own = drill.script.ports();
    let buses = own.iter().map(|port| port.saturating_add(BUS_DISTANCE));
    let all: Vec<u16> = own.iter().copied().chain(buses).chain(dead_ports(&drill.script)).collect();
    let Some(taken) = all.iter().find(|port| !is_free(**port)) else { return Ok(()) };
    let first = drill.variant.first_port.unwrap_or(own[0]);
    let has_room =
        |other: &u16| all.iter().all(|port| port.checked_add(other - first).is_some_and(is_free));
    let other = (first..=PORT_MAX).step_by(PORT_STEP).skip(1).find(has_room);
    let other = other.map_or_else(|| "PORT".into(), |port| port.to_string());
    let id = if is_airplay_port(*taken) { "real-port-airplay" } else { "real-port-taken" };
    bail!(drill.words.with(id, &[("port", taken), ("other", &other)]))
}

/// Where a program is, by its name or its path.
pub(super) fn program(name: &str, words: Messages) -> Result<PathBuf> {
    find_program(name).with_context(|| words.with("real-no-program", &[("name", &name)]))
}

#[cfg(test)]
mod tests {
    use slotscope_tutorial::{
        Lang,
        drill::{Folder, Variant},
    };

    use super::*;

    #[test]
    fn a_plan_that_processes_cannot_keep_to_is_for_a_world() {
        let with = |rows: &str| {
            let mut folder = Folder::named("05").unwrap();
            folder
                .files
                .iter_mut()
                .filter(|(name, _)| name == "plan.txt")
                .for_each(|(_, text)| *text += rows);
            lack(&Drill::read(&folder, &Variant::default(), Lang::En).unwrap().script)
        };
        assert_eq!(with("at 5s cut-line 7002 7005\nat 9s heal"), None);
        assert_eq!(with("at 5s cut-line 7002 7005\nat 5m heal"), Some(NETWORK));
        assert_eq!(with("at 5s cut-line 7002 7001\nat 9s heal"), Some(NETWORK));
        assert_eq!(with("at 5s command 7000 CLUSTER MEET 127.0.0.1 7001"), None);
        assert_eq!(with("again 0s command 7000 CLUSTER MEET 127.0.0.1 7100"), Some(WORLD));
        assert_eq!(with("config dir elsewhere"), Some(WORLD));
    }
}
