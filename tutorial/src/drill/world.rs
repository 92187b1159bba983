//! The simulated cluster of a drill, with its monitoring. A clone runs on independently.

use std::rc::Rc;

use slotscope_core::{
    client::Value,
    sim::{
        Action, FaultEffect, HostIdx, Operation, OperationError, Plan, TimedOperation, Watch, World,
    },
    time::Instant,
};

use super::{Drill, DrillError, is_read_only, monitoring::Monitoring};

/// The maximum length of a session. It is limited because the debrief replays the run for each
/// change.
const SESSION_MS: u64 = 1_800_000;
/// The longest interval between two reads of the simulator's records, of which it keeps only the
/// latest.
const READ_MS: u64 = 2000;
/// How often a condition is checked while waiting for it.
const POLL_MS: u64 = 10;

/// The data that the page needs to draw a run.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Scene {
    /// The simulated cluster.
    pub plan: Plan,
    /// All actions of the script and of the user.
    pub journal: Vec<TimedOperation>,
    /// The moment to show.
    pub at: Instant,
    /// The ports to highlight.
    pub highlighted: Vec<u16>,
}

#[derive(Clone, Debug)]
pub(super) struct DrillWorld {
    pub drill: Rc<Drill>,
    pub world: World,
    pub monitoring: Monitoring,
    /// The jobs that the user has stopped.
    pub stopped: Vec<String>,
    /// The number of changes that the user has made.
    pub changes: u32,
    /// The user's actions, if they are to be repeated in another world.
    pub performed: Option<Vec<TimedOperation>>,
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
            .map(|fault| TimedOperation::new(fault.at, fault.operation.clone()));
        world.schedule(&faults.collect::<Vec<_>>());
        let alert_at = script.alert_at;
        let mut drill_world = Self {
            drill,
            world,
            monitoring: Monitoring::default(),
            stopped: Vec::new(),
            changes: 0,
            performed: None,
        };
        drill_world.advance_to(alert_at);
        Ok(drill_world)
    }

    pub(super) const fn now(&self) -> Instant {
        self.world.now()
    }

    /// The remaining time of the session.
    pub(super) fn remaining_ms(&self) -> u64 {
        self.drill.script.alert_at.plus_ms(SESSION_MS).ms_since(self.now())
    }

    pub(super) fn advance_to(&mut self, until: Instant) {
        while self.now() < until {
            self.world.seek(self.now().plus_ms(READ_MS).min(until));
            self.monitoring.update(&self.world);
        }
    }

    pub(super) fn wait(&mut self, ms: u64) {
        self.advance_to(self.now().plus_ms(ms));
    }

    /// Waits up to `ms` for a condition, and returns whether it holds.
    pub(super) fn wait_for(&mut self, ms: u64, condition: impl Fn(&Self) -> bool) -> bool {
        let limit = self.now().plus_ms(ms);
        while !condition(self) && self.now() < limit {
            self.wait(POLL_MS);
        }
        condition(self)
    }

    /// Drops the records that monitoring has read, to make clones cheap.
    pub(super) fn forget_records(&mut self) {
        self.world = self.world.without_past();
    }

    pub(super) fn act(&mut self, action: Action) -> Option<Value> {
        let is_change = match &action {
            // `--cluster call` sends one command to all servers, and that command may be read-only.
            Action::Manage(args) if args.len() > 2 && args[0] == "call" => {
                !is_read_only(&args[2..])
                    && Action::Command(HostIdx(0), args[2..].to_vec()).is_mutating()
            }
            Action::Command(_, args) if is_read_only(args) => false,
            other => other.is_mutating(),
        };
        self.changes += u32::from(is_change);
        if let Some(performed) = &mut self.performed {
            performed.push(TimedOperation::new(self.world.now(), action.clone()));
        }
        let reply = self.world.interject(action);
        self.monitoring.update(&self.world);
        reply
    }

    pub(super) fn apply(&mut self, operation: Operation) -> Result<(), OperationError> {
        self.world.interject_operation(operation.clone())?;
        self.changes += 1;
        if let Some(performed) = &mut self.performed {
            performed.push(TimedOperation::new(self.world.now(), operation));
        }
        self.monitoring.update(&self.world);
        Ok(())
    }

    /// The machine with this port. In the Lab, a new server may have the port of a removed one.
    pub(super) fn host(&self, port: u16) -> Option<HostIdx> {
        let hosts = (0..).map(HostIdx).zip(self.world.hosts());
        hosts.filter(|(_, host)| host.port == port && !host.gone).map(|(index, _)| index).last()
    }

    pub(super) fn is_up(&self, host: HostIdx) -> bool {
        self.world.directives(host).is_some()
    }

    /// Stops or resumes a job. A run of the job that has begun is completed, so that no server
    /// stays frozen.
    pub(super) fn set_job(&mut self, name: &str, is_enabled: bool) {
        self.changes += 1;
        self.stopped.retain(|known| known != name);
        self.stopped.extend((!is_enabled).then(|| name.to_owned()));
        self.world.seek(self.now());
        let now = self.now();
        let mut finished: Vec<&str> = Vec::new();
        let mut ahead = Vec::new();
        for fault in self.drill.script.faults.iter().filter(|fault| fault.at > now) {
            if let Some(job) =
                fault.job.as_deref().filter(|job| self.stopped.iter().any(|stopped| stopped == job))
            {
                let is_next = !finished.contains(&job);
                finished.push(job);
                if !is_next || fault.operation.fault_effect() != FaultEffect::Mends {
                    continue;
                }
            }
            ahead.push(TimedOperation::new(fault.at, fault.operation.clone()));
        }
        self.world.schedule(&ahead);
    }

    /// The run up to now, to be shown at `at`.
    pub(super) fn scene(&self, at: Instant, ringed: Vec<u16>) -> Scene {
        let journal = self.world.operations();
        let journal = journal[..journal.len() - self.world.scheduled().len()].to_vec();
        Scene { plan: self.world.plan().clone(), journal, at, highlighted: ringed }
    }
}
