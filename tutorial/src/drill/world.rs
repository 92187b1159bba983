//! The simulated cluster of a drill, with its monitoring. A clone runs on independently.

use std::rc::Rc;

use slotscope_core::{
    client::Value,
    sim::{Action, FaultEffect, HostIdx, Plan, TimedAction, Watch, World},
    time::Instant,
};

use super::{Drill, DrillError, is_read_only, monitoring::Monitoring};

/// So long after the alert nothing more can be done: every price is another run of this length.
const SESSION_MS: u64 = 1_800_000;
/// A world keeps only its latest records: they are read at least so often.
const READ_MS: u64 = 2000;
/// How often somebody who waits for a server looks whether it is done.
const LOOK_MS: u64 = 10;

/// What the stage needs to show a run.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Scene {
    /// The world.
    pub plan: Plan,
    /// All that was done to it, by the drill and by the person.
    pub journal: Vec<TimedAction>,
    /// The moment to show.
    pub at: Instant,
    /// The ports to point at.
    pub ringed: Vec<u16>,
}

#[derive(Clone, Debug)]
pub(super) struct DrillWorld {
    pub drill: Rc<Drill>,
    pub world: World,
    pub seen: Monitoring,
    /// The jobs that somebody has stopped.
    pub stopped: Vec<String>,
    /// How often the person has changed something.
    pub deeds: u32,
}

impl DrillWorld {
    /// The world at the moment of the alert.
    pub(super) fn start(drill: Rc<Drill>) -> Result<Self, DrillError> {
        let script = &drill.script;
        let mut world = World::watched(script.plan.clone(), Watch::NoReasons)
            .map_err(DrillError::InvalidPlan)?;
        let faults = script
            .faults
            .iter()
            .map(|fault| TimedAction { at: fault.at, action: fault.action.clone() });
        world.expect(&faults.collect::<Vec<_>>());
        let open = script.open;
        let mut drill_world =
            Self { drill, world, seen: Monitoring::default(), stopped: Vec::new(), deeds: 0 };
        drill_world.go_to(open);
        Ok(drill_world)
    }

    pub(super) const fn now(&self) -> Instant {
        self.world.now()
    }

    /// How much of the shift is left.
    pub(super) fn left_ms(&self) -> u64 {
        self.drill.script.open.plus_ms(SESSION_MS).ms_since(self.now())
    }

    pub(super) fn go_to(&mut self, until: Instant) {
        while self.now() < until {
            self.world.seek(self.now().plus_ms(READ_MS).min(until));
            self.seen.read(&self.world);
        }
    }

    pub(super) fn wait(&mut self, ms: u64) {
        self.go_to(self.now().plus_ms(ms));
    }

    /// Waits until something is so, at most `ms`; whether it is.
    pub(super) fn wait_for(&mut self, ms: u64, is_so: impl Fn(&Self) -> bool) -> bool {
        let limit = self.now().plus_ms(ms);
        while !is_so(self) && self.now() < limit {
            self.wait(LOOK_MS);
        }
        is_so(self)
    }

    /// Makes clones small: the records have been read.
    pub(super) fn forget_records(&mut self) {
        self.world = self.world.without_past();
    }

    pub(super) fn act(&mut self, action: Action) -> Option<Value> {
        let is_deed = match &action {
            // That is one command for all servers, and may only look.
            Action::Manage(words) if words.len() > 2 && words[0] == "call" => {
                !is_read_only(&words[2..])
                    && Action::Command(HostIdx(0), words[2..].to_vec()).is_deed()
            }
            Action::Command(_, words) if is_read_only(words) => false,
            other => other.is_deed(),
        };
        self.deeds += u32::from(is_deed);
        let reply = self.world.interject(action);
        self.seen.read(&self.world);
        reply
    }

    pub(super) fn is_up(&self, host: HostIdx) -> bool {
        self.world.directives(host).is_some()
    }

    /// Stops a job, or lets it run again. A pass that has begun is finished: nothing stays frozen.
    pub(super) fn set_job(&mut self, name: &str, runs: bool) {
        self.deeds += 1;
        self.stopped.retain(|known| known != name);
        self.stopped.extend((!runs).then(|| name.to_owned()));
        self.world.seek(self.now());
        let now = self.now();
        let mut finished: Vec<&str> = Vec::new();
        let mut ahead = Vec::new();
        for fault in self.drill.script.faults.iter().filter(|fault| fault.at > now) {
            if let Some(job) =
                fault.job.as_deref().filter(|job| self.stopped.iter().any(|it| it == job))
            {
                let is_next = !finished.contains(&job);
                finished.push(job);
                if !is_next || fault.action.care() != FaultEffect::Mends {
                    continue;
                }
            }
            ahead.push(TimedAction { at: fault.at, action: fault.action.clone() });
        }
        self.world.expect(&ahead);
    }

    /// The run up to now, to be shown at `at`.
    pub(super) fn scene(&self, at: Instant, ringed: Vec<u16>) -> Scene {
        let journal = self.world.journal();
        let journal = journal[..journal.len() - self.world.ahead().len()].to_vec();
        Scene { plan: self.world.plan().clone(), journal, at, ringed }
    }
}
