//! The person has gone back to bed. What does the world do by itself, and what does the same blow do to a copy of it?

use slotscope_core::{
    sim::{Action, HostIdx},
    slot::Slot,
    time::Instant,
};

use super::{Again, Aim, Findings, Judgement, Machine, Server, Setting, Strip, night::Night};
use crate::predicate::Facts;

/// A repair may take so long to work: an election, a server that loads its keys.
pub const GRACE_MS: u64 = 10_000;
/// For so long the second blow is watched, after its last part.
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
    pub strip: Strip,
    /// When the person left.
    pub left_at: Instant,
    /// So many of the writes that are gone could still be fetched from some server.
    pub(super) saveable: u64,
}

/// Lets the quiet time pass, and judges.
pub(super) fn try_out(night: &mut Night, has_looked: bool) -> Outcome {
    let drill = std::rc::Rc::clone(&night.drill);
    let (rules, open, left_at) = (&drill.script.rules, drill.script.open, night.now());
    // A program that still asks something is not answered any more.
    night.act(Action::Interrupt);
    night.go_to(left_at.max(rules.settles).plus_ms(GRACE_MS));
    let mut watch = || {
        let from = night.now();
        night.wait(rules.quiet_ms);
        night.seen.errors(from).map(|(_, error)| error.to_owned()).collect::<Vec<_>>()
    };
    let late = watch();
    let failing = if late.is_empty() { None } else { watch().pop() };
    night.forget_records();
    let lost = night.seen.gone(&night.world, open);
    let facts = Facts::of(&night.world);
    let unmet = rules.checks.iter().filter(|(_, check)| !check.holds_in(&facts));
    let findings = Findings {
        felt: super::Felt { lost: lost.len() as u64, ..night.seen.felt(open) },
        late_errors: late.len() as u64,
        again: (failing.is_none() && !rules.again.is_empty()).then(|| again(night.clone())),
        failing,
        servers: with_orphans(servers(night), night),
        stopped_jobs: night.stopped.clone(),
        unmet: unmet.map(|(name, _)| name.clone()).collect(),
        has_looked,
    };
    let saveable =
        lost.iter().take(ASKED_MAX).filter(|one| one.is_anywhere(&night.world)).count() as u64;
    let strip =
        Strip { lost: lost.iter().map(|one| one.at).collect(), ..night.seen.strip(night.now()) };
    Outcome { judgement: Judgement::of(&drill, &findings), findings, strip, left_at, saveable }
}

fn again(mut night: Night) -> Again {
    let drill = std::rc::Rc::clone(&night.drill);
    let (script, from) = (&drill.script, night.now());
    let before = night.seen.gone(&night.world, script.open);
    for (delay, aim) in &script.rules.again {
        night.go_to(from.plus_ms(*delay));
        let actions: Vec<Action> = match aim {
            Aim::Does(action) => vec![action.clone()],
            Aim::Owner(slot) => night.world.owner_of(*slot).into_iter().map(Action::Kill).collect(),
            Aim::Fullest => {
                let machine = Machine::fullest(&script.machines, &servers(&night));
                let ports = machine.into_iter().flat_map(|machine| &machine.ports);
                ports.filter_map(|port| script.host(*port)).map(Action::Kill).collect()
            }
        };
        for action in actions {
            night.act(action);
        }
    }
    let is_served =
        |night: &Night| night.seen.errors(night.now().minus_ms(SERVED_MS)).next().is_none();
    night.wait(AGAIN_MS);
    let limit = night.now().plus_ms(LONGER_MS);
    while !is_served(&night) && night.now() < limit {
        night.wait(SERVED_MS);
    }
    let mut lost = night.seen.gone(&night.world, from);
    lost.retain(|one| !before.contains(one));
    Again {
        felt: super::Felt { lost: lost.len() as u64, ..night.seen.felt(from) },
        is_served: is_served(&night),
    }
}

/// The servers, each with the number of its orphaned keys.
fn with_orphans(mut servers: Vec<Server>, night: &Night) -> Vec<Server> {
    let slots = night.seen.written_slots();
    for (host, server) in (0..).map(HostIdx).zip(&mut servers).filter(|(_, it)| it.has_own_data()) {
        let foreign = slots.iter().filter(|slot| !server.is_home_of(**slot));
        let count = |slot: &Slot| night.world.keys_in(host, *slot).len() as u64;
        server.orphaned_keys = foreign.map(count).sum();
    }
    servers
}

pub(super) fn servers(night: &Night) -> Vec<Server> {
    let (script, world) = (&night.drill.script, &night.world);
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
            is_away: script.is_away(port, night.now()),
            was_started: night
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
