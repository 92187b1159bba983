//! What the cluster does by itself after the alert is closed, and what a second fault does to a copy of it.

use slotscope_core::{
    sim::{Action, HostIdx},
    slot::Slot,
    time::Instant,
};

use super::{
    FaultTarget, Findings, Judgement, Machine, SecondFault, Server, Setting, WriteTimeline,
    world::DrillWorld,
};
use crate::predicate::Facts;

/// A repair may take so long to work: an election, a server that loads its keys.
pub const GRACE_MS: u64 = 10_000;
/// For so long the second fault is watched, after its last part.
pub const AGAIN_MS: u64 = 40_000;
/// And for so much longer while writes fail: a long node timeout is slow, not broken.
pub const LONGER_MS: u64 = 80_000;
/// In so much of the end of that, no write may fail.
pub const SERVED_MS: u64 = 10_000;
/// For so many lost writes all servers are searched.
const ASKED_MAX: usize = 300;

/// How a run ended.
#[derive(Clone, Debug)]
pub struct Outcome {
    /// What was found.
    pub findings: Findings,
    /// What the judge says to it.
    pub judgement: Judgement,
    /// The writes, up to the end of the quiet time.
    pub strip: WriteTimeline,
    /// When the person left.
    pub left_at: Instant,
    /// So many of the writes that are gone could still be fetched from some server.
    pub(super) saveable: u64,
}

/// Lets the quiet time pass, and judges.
pub(super) fn try_out(drill_world: &mut DrillWorld, has_looked: bool) -> Outcome {
    let drill = std::rc::Rc::clone(&drill_world.drill);
    let (rules, open, left_at) = (&drill.script.rules, drill.script.open, drill_world.now());
    // A program that still asks something is not answered any more.
    drill_world.act(Action::Interrupt);
    drill_world.go_to(left_at.max(rules.settles).plus_ms(GRACE_MS));
    let mut watch = || {
        let from = drill_world.now();
        drill_world.wait(rules.quiet_ms);
        drill_world.seen.errors(from).map(|(_, error)| error.to_owned()).collect::<Vec<_>>()
    };
    let late = watch();
    let failing = if late.is_empty() { None } else { watch().pop() };
    drill_world.forget_records();
    let lost = drill_world.seen.gone(&drill_world.world, open);
    let facts = Facts::of(&drill_world.world);
    let unmet = rules.checks.iter().filter(|(_, check)| !check.holds_in(&facts));
    let findings = Findings {
        impact: super::ClientImpact { lost: lost.len() as u64, ..drill_world.seen.impact(open) },
        late_errors: late.len() as u64,
        again: (failing.is_none() && !rules.again.is_empty()).then(|| again(drill_world.clone())),
        failing,
        servers: with_orphans(servers(drill_world), drill_world),
        stopped_jobs: drill_world.stopped.clone(),
        unmet: unmet.map(|(name, _)| name.clone()).collect(),
        has_looked,
    };
    let saveable =
        lost.iter().take(ASKED_MAX).filter(|one| one.is_anywhere(&drill_world.world)).count()
            as u64;
    let strip = WriteTimeline {
        lost: lost.iter().map(|one| one.at).collect(),
        ..drill_world.seen.strip(drill_world.now())
    };
    Outcome { judgement: Judgement::of(&drill, &findings), findings, strip, left_at, saveable }
}

fn again(mut drill_world: DrillWorld) -> SecondFault {
    let drill = std::rc::Rc::clone(&drill_world.drill);
    let (script, from) = (&drill.script, drill_world.now());
    let before = drill_world.seen.gone(&drill_world.world, script.open);
    for (delay, aim) in &script.rules.again {
        drill_world.go_to(from.plus_ms(*delay));
        let actions: Vec<Action> = match aim {
            FaultTarget::Does(action) => vec![action.clone()],
            FaultTarget::Owner(slot) => {
                drill_world.world.owner_of(*slot).into_iter().map(Action::Kill).collect()
            }
            FaultTarget::Fullest => {
                let machine = Machine::fullest(&script.machines, &servers(&drill_world));
                let ports = machine.into_iter().flat_map(|machine| &machine.ports);
                ports.filter_map(|port| script.host(*port)).map(Action::Kill).collect()
            }
        };
        for action in actions {
            drill_world.act(action);
        }
    }
    let is_served = |drill_world: &DrillWorld| {
        drill_world.seen.errors(drill_world.now().minus_ms(SERVED_MS)).next().is_none()
    };
    drill_world.wait(AGAIN_MS);
    let limit = drill_world.now().plus_ms(LONGER_MS);
    while !is_served(&drill_world) && drill_world.now() < limit {
        drill_world.wait(SERVED_MS);
    }
    let mut lost = drill_world.seen.gone(&drill_world.world, from);
    lost.retain(|one| !before.contains(one));
    SecondFault {
        impact: super::ClientImpact { lost: lost.len() as u64, ..drill_world.seen.impact(from) },
        is_served: is_served(&drill_world),
    }
}

/// The servers, each with the number of its orphaned keys.
fn with_orphans(mut servers: Vec<Server>, drill_world: &DrillWorld) -> Vec<Server> {
    let slots = drill_world.seen.written_slots();
    for (host, server) in (0..).map(HostIdx).zip(&mut servers).filter(|(_, it)| it.has_own_data()) {
        let foreign = slots.iter().filter(|slot| !server.is_home_of(**slot));
        let count = |slot: &Slot| drill_world.world.keys_in(host, *slot).len() as u64;
        server.orphaned_keys = foreign.map(count).sum();
    }
    servers
}

pub(super) fn servers(drill_world: &DrillWorld) -> Vec<Server> {
    let (script, world) = (&drill_world.drill.script, &drill_world.world);
    let server = |(host, port): (HostIdx, u16)| {
        let setting = |name: &str| {
            let on_disk = world.directives_on_disk(host)?.value(name)?;
            let in_force = world.directives(host).and_then(|config| config.value(name));
            Some(Setting {
                name: name.into(),
                in_force: in_force.unwrap_or_else(|| on_disk.clone()),
                on_disk,
            })
        };
        Server {
            port,
            view: world.snapshot(host),
            is_away: script.is_away(port, drill_world.now()),
            was_started: drill_world
                .seen
                .starts
                .iter()
                .any(|(at, one)| *one == host && *at >= script.open),
            orphaned_keys: 0,
            settings: script.rules.directives().filter_map(setting).collect(),
        }
    };
    (0..).map(HostIdx).zip(script.plan.nodes.iter().map(|node| node.port)).map(server).collect()
}
