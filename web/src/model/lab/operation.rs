//! Follows an action from the press of its button to its result.
//!
//! The result is read from the simulation: replies, the manager's exit status, and the roles of the
//! servers. Each step enters the journal as an ordinary action, so links replay it as usual.

use slotscope_core::{
    sim::{self, Action, Event, HostIdx, Record, What},
    time::Instant,
};

use super::Problem;
use crate::{
    model::{Page, Run},
    scene::Role,
    source::history::manager_subcommand,
};

/// How long to wait for agreement, a reply or a goal. With the default node timeout, all servers
/// exchange two heartbeats in this time.
const WAIT_MS: u64 = 15_000;

/// One step of an operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    /// Applies these actions at the same instant, and waits for the replies to commands.
    Apply(Vec<Action>),
    /// Applies these operations on named applications or on replication.
    Operate(Vec<sim::Operation>),
    /// Runs `redis-cli --cluster`. It rejects a cluster whose servers disagree, so this waits first.
    Manage(Vec<String>),
    /// Waits for a state of the cluster.
    Await(Goal),
}

/// A state that shows that an action has worked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Goal {
    /// The process is running.
    Running(HostIdx),
    /// The server is a master with slots.
    Promoted(HostIdx),
    /// The server at this port has met the cluster.
    Joined(u16),
}

/// What an operation is doing at the moment on the screen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase<'a> {
    /// It is waiting for the servers to agree.
    Settling,
    /// This subcommand of the manager is running.
    Managing(&'a str),
    /// It is waiting for a reply or a goal.
    Waiting,
    /// It has worked.
    Done,
    /// It has not worked.
    Failed(&'a Problem),
}

/// An action of the user, with its progress or result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation {
    /// Selects the messages `action-<name>` and `result-<name>`.
    pub name: &'static str,
    /// The arguments of the result's message.
    pub args: Vec<String>,
    /// When it was started.
    pub started_at: Instant,
    /// How many slots the manager has moved.
    pub moved_slots: usize,
    /// The times of its first and last action.
    pub(in crate::model) acted: Option<(Instant, Instant)>,
    steps: Vec<Step>,
    current: usize,
    /// When the current step became due, or was applied.
    since: Instant,
    is_applied: bool,
    branch: u32,
    result: Option<(Instant, Result<(), Problem>)>,
}

impl Step {
    /// A run of the manager with this command line.
    pub fn manage(line: &str) -> Self {
        Self::Manage(line.split(' ').map(Into::into).collect())
    }

    fn actions(&self) -> Vec<Action> {
        match self {
            Self::Apply(actions) => actions.clone(),
            Self::Manage(args) => vec![Action::Manage(args.clone())],
            Self::Operate(_) | Self::Await(_) => Vec::new(),
        }
    }

    /// The records that follow its first action.
    fn records<'r>(&self, run: &'r Run, since: Instant) -> &'r [Record] {
        let past = run.sim.history().until(run.now());
        let recent = &past[past.partition_point(|record| record.at < since)..];
        let first = self.actions().into_iter().next();
        let is_start =
            |it: &Record| matches!(&it.what, What::Did(did) if Some(did) == first.as_ref());
        &recent[recent.iter().rposition(is_start).map_or(0, |at| at + 1)..]
    }

    /// `None` while the step is still running.
    fn result(&self, run: &Run, since: Instant) -> Option<Result<(), Problem>> {
        let (is_reached, problem) = match self {
            Self::Operate(operations) => return Some(check_refusals(run, operations)),
            Self::Manage(_) => return manager_result(self.records(run, since)),
            Self::Apply(actions) => {
                let commands =
                    actions.iter().filter(|it| matches!(it, Action::Command(..))).count();
                let replies = self.records(run, since).iter().filter_map(|it| match &it.what {
                    What::Answer(text) => Some(text),
                    _ => None,
                });
                let replies: Vec<&String> = replies.take(commands).collect();
                if let Some(error) = replies.iter().find(|reply| !reply.starts_with("OK")) {
                    return Some(Err(Problem::Rejected((*error).clone())));
                }
                (replies.len() == commands, Problem::NoReply)
            }
            Self::Await(Goal::Running(host)) => {
                return Some(run.picture.is_up(*host).then_some(()).ok_or(Problem::Exited(*host)));
            }
            Self::Await(Goal::Promoted(host)) => {
                let is_master = run.scene.node(*host).is_some_and(|it| it.role == Role::Voter);
                (is_master, Problem::NotPromoted(*host))
            }
            Self::Await(Goal::Joined(port)) => {
                let view = run.picture.by_port(*port).and_then(|host| run.picture.view(host));
                let mut peers = view.into_iter().flat_map(|view| &view.peers);
                (peers.any(|peer| !peer.slots.is_empty()), Problem::NoReply)
            }
        };
        if is_reached {
            return Some(Ok(()));
        }
        (run.now().ms_since(since) > WAIT_MS).then_some(Err(problem))
    }
}

impl Operation {
    /// Its state at `now`, which may be before its end if the user has rewound.
    #[must_use]
    pub fn phase(&self, now: Instant) -> Phase<'_> {
        match (&self.result, self.steps.get(self.current)) {
            (Some((at, Ok(()))), _) if *at <= now => Phase::Done,
            (Some((at, Err(problem))), _) if *at <= now => Phase::Failed(problem),
            (None, Some(Step::Manage(_))) if !self.is_applied => Phase::Settling,
            (None, Some(Step::Manage(args))) => Phase::Managing(manager_subcommand(args)),
            _ => Phase::Waiting,
        }
    }

    /// Whether it was refused before it changed anything.
    #[must_use]
    pub const fn was_refused(&self) -> bool {
        self.steps.is_empty()
    }

    /// The number of the manager's current run, from 1, and of all its runs.
    #[must_use]
    pub fn manager_runs(&self) -> (usize, usize) {
        let within = |steps| {
            self.steps.iter().take(steps).filter(|it| matches!(it, Step::Manage(_))).count()
        };
        (within(self.current + 1), within(self.steps.len()))
    }

    /// Whether it adds a fault to the network.
    #[must_use]
    pub fn breaks_network(&self) -> bool {
        self.steps.iter().flat_map(Step::actions).any(|action| {
            matches!(
                action,
                Action::Partition(_) | Action::Cut(..) | Action::Latency(..) | Action::Loss(..)
            )
        })
    }

    /// Whether it runs `redis-cli --cluster`.
    #[must_use]
    pub fn uses_manager(&self) -> bool {
        self.steps.iter().any(|step| matches!(step, Step::Manage(_)))
    }

    pub(in crate::model) const fn is_running(&self) -> bool {
        self.result.is_none()
    }

    /// Whether it stays on the screen when the user turns to something else. The manager can fail
    /// long after the press, so its failure stays until it is closed.
    pub(in crate::model) fn needs_attention(&self) -> bool {
        let has_failed = matches!(&self.result, Some((_, Err(it))) if *it != Problem::Interrupted);
        self.is_running() || has_failed && self.uses_manager()
    }

    /// Whether it has runs of the manager still to finish.
    #[must_use]
    pub fn is_running_manager(&self) -> bool {
        self.is_running() && self.uses_manager()
    }

    pub(super) fn finish(&mut self, now: Instant, result: Result<(), Problem>) {
        self.result = Some((now, result));
    }

    pub(super) fn retry(&mut self, now: Instant) {
        if matches!(self.result, Some((_, Err(_)))) && !self.steps.is_empty() {
            if let Some(Step::Manage(args)) = self.steps.get_mut(self.current)
                && let Some(at) = args.iter().position(|arg| arg == "--cluster-slots")
                && let Some(count) = args.get_mut(at + 1)
                && let Ok(all) = count.parse::<usize>()
            {
                // Do not move the slots of the first attempt twice.
                *count =
                    all.saturating_sub(core::mem::take(&mut self.moved_slots)).max(1).to_string();
            }
            // A goal that was missed needs its action again.
            self.current -=
                usize::from(matches!(self.steps.get(self.current), Some(Step::Await(_))));
            (self.result, self.since, self.is_applied) = (None, now, false);
        }
    }
}

impl Page {
    /// Starts an operation, or reports why it cannot start. Time runs if it has to wait.
    pub(in crate::model) fn start_operation(
        &mut self,
        name: &'static str,
        args: Vec<String>,
        steps: Result<Vec<Step>, Problem>,
    ) {
        let now = self.run.sim.now();
        let mut operation = Operation {
            name,
            args,
            started_at: now,
            moved_slots: 0,
            acted: None,
            result: steps.as_ref().err().map(|problem| (now, Err(problem.clone()))),
            steps: steps.unwrap_or_default(),
            current: 0,
            since: now,
            is_applied: false,
            branch: self.run.branches.current.id,
        };
        // The picture may be older than the simulation.
        self.refresh();
        self.advance_operation(&mut operation);
        self.playback.playing |= operation.is_running();
        // A failed run of the manager stays while its cause is repaired, so that it can be retried.
        self.run.operations.retain(|old| {
            old.uses_manager() && old.phase(now) != Phase::Done && old.name != name
                || old.is_running_manager()
        });
        self.run.operations.push(operation);
    }

    /// Takes the steps that are due, and drops the operations of other branches.
    pub(in crate::model) fn advance_operations(&mut self) {
        let mut operations = core::mem::take(&mut self.run.operations);
        operations.retain(|operation| operation.branch == self.run.branches.current.id);
        operations.iter_mut().for_each(|operation| self.advance_operation(operation));
        self.run.operations = operations;
    }

    fn advance_operation(&mut self, operation: &mut Operation) {
        while operation.is_running() && self.now() >= operation.since {
            let Some(step) = operation.steps.get(operation.current).cloned() else {
                return operation.finish(self.now(), Ok(()));
            };
            let is_manager = matches!(step, Step::Manage(_));
            if !operation.is_applied {
                let may_wait = is_manager && self.now().ms_since(operation.since) < WAIT_MS;
                if may_wait
                    && !(self.run.is_settled() && self.run.twin().is_none_or(Run::is_settled))
                {
                    return;
                }
                if let Step::Operate(operations) = &step {
                    self.run.act(operations.clone());
                    self.playback.playing = true;
                    self.refresh();
                } else if !matches!(step, Step::Await(_)) {
                    self.run.sim.label_next_actions(&format!("action-{}", operation.name));
                    self.act_all(step.actions());
                    let first = operation.acted.map_or(self.now(), |(first, _)| first);
                    operation.acted = Some((first, self.now()));
                }
                (operation.since, operation.is_applied) = (self.now(), true);
                operation.branch = self.run.branches.current.id;
            }
            if is_manager {
                operation.moved_slots = moved_slots(step.records(&self.run, operation.since));
            }
            let result_in = |run| step.result(run, operation.since);
            let twin_result = self.run.twin().map_or(Some(Ok(())), result_in);
            let Some((own, twin)) = result_in(&self.run).zip(twin_result) else { return };
            if let Err(problem) = own.and(twin) {
                return operation.finish(self.now(), Err(problem));
            }
            operation.current += 1;
            (operation.since, operation.is_applied) = (self.now(), false);
        }
    }
}

/// Fails if one of the operations that were just applied had no effect.
fn check_refusals(run: &Run, operations: &[sim::Operation]) -> Result<(), Problem> {
    let is_first =
        |event: &Event| matches!(event, Event::Applied(it) if Some(it) == operations.first());
    let newest_first = run.sim.world().events(0).iter().rev().map(|record| &record.event);
    let refusal =
        newest_first.take_while(|event| !is_first(event)).find(|event| event.is_refusal());
    refusal.map_or(Ok(()), |event| Err(Problem::Refused(Box::new(event.clone()))))
}

fn manager_result(records: &[Record]) -> Option<Result<(), Problem>> {
    records.iter().enumerate().find_map(|(at, record)| match record.what {
        What::Ended { good: true } => Some(Ok(())),
        What::Ended { good: false } => {
            Some(Err(Problem::ManagerFailed(error_line(&records[..at]))))
        }
        // There is one terminal, so another program ends this one.
        What::Did(Action::Interrupt | Action::Manage(_)) => Some(Err(Problem::Interrupted)),
        _ => None,
    })
}

/// The first `[ERR]` line of the manager, or else its last line with the one that introduces it.
fn error_line(records: &[Record]) -> String {
    let lines: Vec<&str> =
        printed_lines(records).map(str::trim).filter(|it| !it.is_empty()).collect();
    match (lines.iter().find(|line| line.starts_with("[ERR]")), lines.as_slice()) {
        (None, [.., context, last]) if context.ends_with(':') => format!("{context} {last}"),
        (Some(line), _) | (None, [.., line]) => (*line).into(),
        (None, []) => String::new(),
    }
}

/// `reshard` prints a line for each slot, and `rebalance` a `#`.
fn moved_slots(records: &[Record]) -> usize {
    let count = |line: &str| match line.strip_prefix("Moving slot ") {
        Some(rest) => usize::from(!rest.starts_with("range")),
        None => line.bytes().take_while(|byte| *byte == b'#').count(),
    };
    printed_lines(records).map(count).sum()
}

fn printed_lines(records: &[Record]) -> impl Iterator<Item = &str> {
    records.iter().flat_map(|record| match &record.what {
        What::Printed(text) => text.lines(),
        _ => "".lines(),
    })
}
