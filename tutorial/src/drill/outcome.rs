//! The outcome of a simulated run: lets the judge observe the simulator after the alert is closed.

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
use crate::predicate::WorldState;

/// The maximum number of lost writes for which all servers are searched.
const SEARCHED_WRITES_MAX: usize = 300;

/// How a run ended.
#[derive(Clone, Debug)]
pub struct Outcome {
    /// The judge's observations.
    pub findings: Findings,
    /// The verdict and its reasons.
    pub judgement: Judgement,
    /// The writes, up to the end of the quiet period.
    pub timeline: WriteTimeline,
    /// The time at which the user closed the alert.
    pub closed_at: Instant,
    /// The number of lost writes that some server still stores.
    pub(super) recoverable: u64,
}

/// Closes the alert, observes the cluster and judges the run.
pub(super) fn close_alert(drill_world: &mut DrillWorld, has_looked: bool) -> Outcome {
    let drill = Rc::clone(&drill_world.drill);
    let left_at = drill_world.now();
    // Interrupt a program that is still waiting for input.
    drill_world.act(Action::Interrupt);
    let (findings, lost) = observe(drill_world, &drill.script);
    drill_world.forget_records();
    let facts = WorldState::capture(&drill_world.world);
    let unmet = drill.script.rules.checks.iter().filter(|(_, check)| !check.holds_in(&facts));
    let findings = Findings {
        stopped_jobs: drill_world.stopped.clone(),
        unmet: unmet.map(|(name, _)| drill.story.describe_check(name)).collect(),
        has_looked,
        ..findings
    };
    let recoverable = lost
        .iter()
        .take(SEARCHED_WRITES_MAX)
        .filter(|write| write.is_stored_anywhere(&drill_world.world))
        .count() as u64;
    let timeline = WriteTimeline {
        lost: lost.iter().map(|write| write.at).collect(),
        ..drill_world.monitoring.timeline(drill_world.now())
    };
    Outcome {
        judgement: Judgement::new(&drill, &findings),
        findings,
        timeline,
        closed_at: left_at,
        recoverable,
    }
}

impl ObservedCluster for DrillWorld {
    type Write = AckedWrite;

    fn now(&self) -> Instant {
        self.world.now()
    }

    fn run_until(&mut self, until: Instant) {
        self.advance_to(until);
    }

    fn errors(&self, since: Instant) -> Vec<String> {
        self.monitoring.errors(since).map(|(_, error)| error.to_owned()).collect()
    }

    fn impact(&self, since: Instant) -> ClientImpact {
        self.monitoring.impact(since)
    }

    fn lost_writes(&self, since: Instant) -> BTreeSet<AckedWrite> {
        self.monitoring.lost_writes(&self.world, since)
    }

    fn servers(&self) -> Vec<Server> {
        let (script, world) = (&self.drill.script, &self.world);
        let server = |(host, port): (HostIdx, u16)| {
            let setting = |name: &str| {
                let on_disk = world.directives_on_disk(host)?.value(name)?;
                let in_force = world.directives(host).and_then(|config| config.value(name));
                Some(Setting {
                    name: name.into(),
                    current: in_force.unwrap_or_else(|| on_disk.clone()),
                    on_disk,
                })
            };
            Server {
                port,
                view: world.snapshot(host),
                is_unreachable: script.is_unreachable(port, self.now()),
                was_started: self
                    .monitoring
                    .starts
                    .iter()
                    .any(|(at, started)| *started == host && *at >= script.alert_at),
                orphaned_keys: 0,
                settings: script.rules.directives().filter_map(setting).collect(),
            }
        };
        (0..).map(HostIdx).zip(script.plan.nodes.iter().map(|node| node.port)).map(server).collect()
    }

    fn count_orphaned_keys(&self, servers: &mut [Server]) {
        let slots = self.monitoring.written_slots();
        for (host, server) in
            (0..).map(HostIdx).zip(servers).filter(|(_, server)| server.has_master_role())
        {
            let foreign = slots.iter().filter(|slot| !server.owns_or_imports(**slot));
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
            monitoring: self.monitoring.clone(),
            stopped: self.stopped.clone(),
            changes: self.changes,
            performed: None,
        }
    }

    fn inject(&mut self, action: Action) {
        self.act(action);
    }
}
