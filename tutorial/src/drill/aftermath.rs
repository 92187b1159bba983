//! What the cluster does by itself after the alert is closed, and what a second fault does to a copy of it.

use std::{collections::BTreeSet, rc::Rc};

use slotscope_core::{
    sim::{Action, HostIdx},
    slot::Slot,
    time::Instant,
};

use super::{
    ClientImpact, Findings, Judgement, ObservedCluster, Server, Setting, WriteTimeline,
    monitoring::AckedWrite, observe, world::DrillWorld,
};
use crate::predicate::Facts;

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
    let drill = Rc::clone(&drill_world.drill);
    let left_at = drill_world.now();
    // A program that still asks something is not answered any more.
    drill_world.act(Action::Interrupt);
    let (findings, lost) = observe(drill_world, &drill.script);
    drill_world.forget_records();
    let facts = Facts::of(&drill_world.world);
    let unmet = drill.script.rules.checks.iter().filter(|(_, check)| !check.holds_in(&facts));
    let findings = Findings {
        stopped_jobs: drill_world.stopped.clone(),
        unmet: unmet.map(|(name, _)| name.clone()).collect(),
        has_looked,
        ..findings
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

impl ObservedCluster for DrillWorld {
    type Write = AckedWrite;

    fn now(&self) -> Instant {
        self.world.now()
    }

    fn run_until(&mut self, until: Instant) {
        self.go_to(until);
    }

    fn errors(&self, since: Instant) -> Vec<String> {
        self.seen.errors(since).map(|(_, error)| error.to_owned()).collect()
    }

    fn impact(&self, since: Instant) -> ClientImpact {
        self.seen.impact(since)
    }

    fn lost_writes(&self, since: Instant) -> BTreeSet<AckedWrite> {
        self.seen.gone(&self.world, since)
    }

    fn servers(&self) -> Vec<Server> {
        let (script, world) = (&self.drill.script, &self.world);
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
                is_away: script.is_away(port, self.now()),
                was_started: self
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

    fn count_orphaned_keys(&self, servers: &mut [Server]) {
        let slots = self.seen.written_slots();
        for (host, server) in (0..).map(HostIdx).zip(servers).filter(|(_, it)| it.has_own_data()) {
            let foreign = slots.iter().filter(|slot| !server.is_home_of(**slot));
            let count = |slot: &Slot| self.world.keys_in(host, *slot).len() as u64;
            server.orphaned_keys = foreign.map(count).sum();
        }
    }

    fn slot_owner(&self, slot: Slot) -> Option<HostIdx> {
        self.world.owner_of(slot)
    }

    fn prepare_second_fault(&self) -> Self {
        Self {
            drill: Rc::clone(&self.drill),
            world: self.world.without_past(),
            seen: self.seen.clone(),
            stopped: self.stopped.clone(),
            deeds: self.deeds,
        }
    }

    fn inject(&mut self, action: Action) {
        self.act(action);
    }
}
