//! Checks, before anything starts, whether a drill can run on real processes here.

use std::path::PathBuf;

use anyhow::{Context as _, Result, bail};
use slotscope_core::sim::{Action, Runs, WorkloadOptions};
use slotscope_tutorial::drill::{Drill, Fault, FaultTarget, Messages, Script};

use super::{link_faults, wrapper::remote_address};
use crate::platform::{
    net::{is_airplay_port, is_free},
    process::find_program,
};

/// The offset from the client port to the cluster bus port.
const BUS_PORT_OFFSET: u16 = 10_000;
/// A plan with a higher latency depends on it, and loopback cannot provide that.
const LATENCY_MAX_US: u32 = 50_000;
/// Alternative ports are suggested in steps of this, up to the limit of `--port`.
const PORT_STEP: usize = 100;
const PORT_MAX: u16 = 54_000;

/// The directives that a plan must not set, because they decide where a server listens and writes.
const RESERVED_DIRECTIVES: [&str; 7] =
    ["bind", "port", "cluster-port", "dir", "logfile", "pidfile", "cluster-config-file"];

const NEEDS_NETWORK: &str = "lacks-network";
const NEEDS_SIMULATOR: &str = "needs-simulator";

/// If the drill cannot run on real processes, the ID of the message that says why.
pub(in crate::commands::drill) fn unsupported_reason(script: &Script) -> Option<&'static str> {
    let first = script.faults.iter().find_map(|fault| match fault.operation.as_action() {
        Some(Action::Cut(..)) if is_restored_before_alert(script, fault) => None,
        Some(action) => unsupported_action(action),
        None => Some(NEEDS_SIMULATOR),
    });
    let again = script.rules.second_fault.iter().find_map(|(_, target)| match target {
        FaultTarget::Action(action) => unsupported_action(action),
        FaultTarget::SlotOwner(_) | FaultTarget::MachineWithMostMasters => None,
    });
    let is_slow = script.plan.net.latency_us > LATENCY_MAX_US;
    let is_plain = script.plan.nodes.iter().all(|node| node.runs == Runs::Member)
        && script.rules.checks.is_empty()
        && !escapes_drill(script);
    first.or(again).or(is_slow.then_some(NEEDS_NETWORK)).or((!is_plain).then_some(NEEDS_SIMULATOR))
}

/// Whether a plan, which is untrusted, would make servers contact other hosts or write outside
/// their folders.
fn escapes_drill(script: &Script) -> bool {
    let is_reserved = |name: &String| {
        RESERVED_DIRECTIVES.iter().any(|reserved| name.eq_ignore_ascii_case(reserved))
    };
    let is_foreign = |(host, port)| host != "127.0.0.1" || script.host(port).is_none();
    let sets_reserved =
        |args: &[String]| args[0].eq_ignore_ascii_case("config") && args.iter().any(is_reserved);
    script.plan.config.iter().any(|(name, _)| is_reserved(name))
        || commands(script)
            .any(|args| remote_address(args).is_some_and(is_foreign) || sets_reserved(args))
}

/// All commands that the plan sends, including those of the second fault.
fn commands(script: &Script) -> impl Iterator<Item = &[String]> {
    let again = script.rules.second_fault.iter().filter_map(|(_, target)| match target {
        FaultTarget::Action(action) => Some(action),
        FaultTarget::SlotOwner(_) | FaultTarget::MachineWithMostMasters => None,
    });
    script.faults.iter().filter_map(|fault| fault.operation.as_action()).chain(again).filter_map(
        |action| match action {
            Action::Command(_, args) => Some(args.as_slice()),
            _ => None,
        },
    )
}

fn unsupported_action(action: &Action) -> Option<&'static str> {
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
        | Action::AppWith(..) => Some(NEEDS_NETWORK),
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
        | Action::PlainApp(..) => Some(NEEDS_SIMULATOR),
    }
}

/// Whether this fault cuts a replication link that is restored before the alert. `link_faults`
/// supports only that.
fn is_restored_before_alert(script: &Script, cut: &Fault) -> bool {
    let Some(&Action::Cut(one, other)) = cut.operation.as_action() else { return false };
    let restores = |fault: &Fault| {
        (cut.at..=script.alert_at).contains(&fault.at)
            && [Action::Heal, Action::Join(one, other)].map(Into::into).contains(&fault.operation)
    };
    link_faults::pair(&script.plan, one, other).is_some() && script.faults.iter().any(restores)
}

/// The ports that the plan makes a server announce, and on which nothing must listen.
pub(super) fn dead_ports(script: &Script) -> Vec<u16> {
    let pairs =
        commands(script).flat_map(|args| args.windows(2)).filter(|pair| pair[0].ends_with("-port"));
    let ports = pairs.filter_map(|pair| pair[1].parse().ok());
    ports.filter(|port| *port > 0 && script.host(*port).is_none()).collect()
}

/// Fails if one of the drill's ports is in use, and suggests free ones.
pub(super) fn ensure_free_ports(drill: &Drill) -> Result<()> {
    let own = drill.script.ports();
    let buses = own.iter().map(|port| port.saturating_add(BUS_PORT_OFFSET));
    let all: Vec<u16> = own.iter().copied().chain(buses).chain(dead_ports(&drill.script)).collect();
    let Some(taken) = all.iter().find(|port| !is_free(**port)) else { return Ok(()) };
    let first = drill.variant.first_port.unwrap_or(own[0]);
    let are_free =
        |other: &u16| all.iter().all(|port| port.checked_add(other - first).is_some_and(is_free));
    let other = (first..=PORT_MAX).step_by(PORT_STEP).skip(1).find(are_free);
    let other = other.map_or_else(|| "PORT".into(), |port| port.to_string());
    let id = if is_airplay_port(*taken) { "real-port-airplay" } else { "real-port-taken" };
    bail!(drill.messages.format(id, &[("port", taken), ("other", &other)]))
}

/// Finds the server program by name or path.
pub(super) fn program(name: &str, messages: Messages) -> Result<PathBuf> {
    find_program(name).with_context(|| messages.format("real-no-program", &[("name", &name)]))
}

#[cfg(test)]
mod tests {
    use slotscope_tutorial::{
        Lang,
        drill::{Folder, Variant},
    };

    use super::*;

    #[test]
    fn a_plan_that_processes_cannot_run_is_simulated() {
        let with = |rows: &str| {
            let mut folder = Folder::find("05").unwrap();
            folder
                .files
                .iter_mut()
                .filter(|(name, _)| name == "plan.txt")
                .for_each(|(_, text)| *text += rows);
            unsupported_reason(&Drill::load(&folder, &Variant::default(), Lang::En).unwrap().script)
        };
        assert_eq!(with("at 5s cut-line 7002 7005\nat 9s heal"), None);
        assert_eq!(with("at 5s cut-line 7002 7005\nat 5m heal"), Some(NEEDS_NETWORK));
        assert_eq!(with("at 5s cut-line 7002 7001\nat 9s heal"), Some(NEEDS_NETWORK));
        assert_eq!(with("at 5s command 7000 CLUSTER MEET 127.0.0.1 7001"), None);
        assert_eq!(
            with("again 0s command 7000 CLUSTER MEET 127.0.0.1 7100"),
            Some(NEEDS_SIMULATOR)
        );
        assert_eq!(with("config dir elsewhere"), Some(NEEDS_SIMULATOR));
    }
}
