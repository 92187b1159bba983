//! The cluster manager of `redis-cli --cluster`, without I/O.
//!
//! A [`Manager`] takes the arguments after `--cluster` and returns one step at a time: send a
//! command, wait, print, or prompt the user. Its driver (the simulator, a program with sockets, a
//! test) performs the step and passes back the result.
//!
//! Prompts, command order and output match `redis-cli` 7.0. Differs from redis-cli: a port is
//! accepted in place of a node ID; a slot for "a random node" goes to the master with the fewest
//! slots; `import` skips keys whose type the cluster does not support.

mod affinity;
mod atomic_migration;
mod call;
mod check;
mod conversation;
mod create;
pub mod first;
mod fix;
mod hidden_keys;
mod import;
mod members;
mod move_slot;
mod open_slots;
mod options;
mod owners;
mod rebalance;
mod reshard;
mod survey;
mod uncovered_slots;
mod versions;

use alloc::{
    collections::VecDeque,
    string::{String, ToString as _},
    sync::Arc,
    vec::Vec,
};

#[expect(deprecated, reason = "the warning is for users of this type")]
pub use self::first::Create;
use self::{conversation::Stop, options::Options, survey::Survey};
pub use self::{
    conversation::{Answer, Step},
    create::Pairs,
};
use crate::endpoint::Addr;

/// A unit of work. It may return further tasks, which run right after it.
///
/// A task runs again from the start after each answer (see `conversation`), so it is kept short: a
/// reshard has one task for its plan and one for each slot.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Task {
    /// A subcommand of the command line.
    Command(Command),
    /// Run the next stage of a create.
    Create(create::CreateJob),
    /// Check the cluster that this node belongs to.
    Check(Addr),
    /// Move a slot.
    Move(move_slot::Move),
    /// Migrate slots atomically.
    MigrateAtomically(atomic_migration::AtomicMigration),
    /// Close an open slot.
    Close(Arc<Survey>, u16),
    /// Set a slot STABLE on a node, and print that.
    SetStable(Addr, u16),
    /// Set a slot STABLE without output.
    SetStableQuietly(Addr, u16),
    /// Notify these masters of a slot's owner.
    AnnounceOwner(Vec<Addr>, u16, String),
    /// Look for uncovered slots.
    Cover(Addr),
    /// Find the nodes with keys in uncovered slots, and plan the assignment.
    ClassifyUncovered(Arc<Survey>, uncovered_slots::UncoveredSlots),
    /// Assign uncovered slots to a node.
    Assign(Arc<Survey>, Addr, Vec<u16>),
    /// Assign an uncovered slot to the first of these nodes, and move the others' keys there.
    Consolidate(Arc<Survey>, u16, Vec<Addr>),
    /// Look for slots with several owners, and fix them.
    FixOwners(Addr),
    /// Continue that search.
    Search(Arc<Survey>, owners::Search),
    /// Continue that search after a slot was fixed.
    ResumeSearch(Arc<Survey>, owners::Search),
    /// Import the keys of a standalone server.
    Import(import::Import),
    /// Print this.
    Print(String),
    /// Fail. The problems have already been printed.
    Fail,
}

/// The subcommands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Command {
    Create,
    Check,
    Info,
    Fix,
    Reshard,
    Rebalance,
    AddNode,
    DelNode,
    Call,
    SetTimeout,
    Import,
    Help,
}

/// A run of the cluster manager.
#[derive(Clone, Debug)]
pub struct Manager {
    options: Options,
    tasks: VecDeque<Task>,
    /// The answers that the current task has received.
    answers: Vec<Answer>,
    /// Whether the last step expects an answer.
    awaits_answer: bool,
    /// The step to return after the pending text has been printed.
    pending_step: Option<Step>,
    /// Whether any task has failed.
    failed: bool,
}

impl Manager {
    /// Parses the arguments after `--cluster`, such as `["check", "127.0.0.1:7000"]`.
    ///
    /// # Errors
    /// The message that `redis-cli` prints for these arguments.
    pub fn new(args: &[&str]) -> Result<Self, String> {
        let (command, options) = options::parse(args).map_err(|error| error.to_string())?;
        Ok(Self::with_task(Task::Command(command), options))
    }

    /// Creates a cluster from empty nodes without prompting. Each master gets `replicas` replicas.
    #[must_use]
    pub fn create(nodes: Vec<Addr>, replicas: usize, pairs: Pairs) -> Self {
        let options = Options { nodes, replicas, pairs, yes: true, ..Options::default() };
        Self::with_task(Task::Command(Command::Create), options)
    }

    /// The import source, if the manager authenticates there itself (`--cluster-from-pass`).
    #[must_use]
    pub fn signs_in_at(&self) -> Option<Addr> {
        let from = self.options.from.as_deref().and_then(options::parse_address);
        from.filter(|_| self.options.from_pass.is_some() || self.options.from_askpass)
    }

    /// Sets the credentials that MIGRATE passes to its target. The driver must authenticate its own
    /// connections.
    #[must_use]
    pub fn signed_in(mut self, user: Option<&str>, pass: &str) -> Self {
        self.options.auth_args = match user {
            Some(user) => ["AUTH2", user, pass].map(Into::into).to_vec(),
            None => ["AUTH", pass].map(Into::into).to_vec(),
        };
        self
    }

    /// All nodes are simulated, so none hides keys. Asking for their versions would take virtual time, and
    /// stored runs would replay differently.
    #[cfg(feature = "sim")]
    pub(crate) const fn simulated(mut self) -> Self {
        self.options.is_simulated = true;
        self
    }

    /// Checks the cluster of `node`.
    #[must_use]
    pub fn check(node: Addr) -> Self {
        Self::with_task(Task::Check(node), Options::default())
    }

    fn with_task(task: Task, options: Options) -> Self {
        let tasks = VecDeque::from([task]);
        Self {
            options,
            tasks,
            answers: Vec::new(),
            awaits_answer: false,
            pending_step: None,
            failed: false,
        }
    }

    /// Returns the next step. `answer` is the result of the previous one; pass [`Answer::Done`] at
    /// first and after [`Step::Say`].
    pub fn next(&mut self, answer: Answer) -> Step {
        if core::mem::take(&mut self.awaits_answer) {
            self.answers.push(answer);
        }
        if let Some(step) = self.pending_step.take() {
            return self.emit(step);
        }
        loop {
            let Some(task) = self.tasks.front() else { return Step::End { good: !self.failed } };
            let mut io = conversation::Conversation::new(&self.answers);
            let done = task.run(&mut io, &self.options);
            let text = io.into_text();
            let step = match done {
                Ok(more) => {
                    self.tasks.pop_front();
                    self.answers.clear();
                    more.into_iter().rev().for_each(|task| self.tasks.push_front(task));
                    None
                }
                Err(Stop::Wait(step)) => Some(step),
                Err(Stop::Failed) => {
                    self.failed = true;
                    self.answers.clear();
                    self.tasks.pop_front();
                    while self.tasks.front().is_some_and(|task| !task.starts_phase()) {
                        self.tasks.pop_front();
                    }
                    None
                }
                Err(Stop::End { good }) => {
                    self.tasks.clear();
                    Some(Step::End { good })
                }
            };
            if !text.is_empty() {
                self.pending_step = step;
                // If there is no step, the next call continues with the next task.
                return Step::Say(text);
            }
            if let Some(step) = step {
                return self.emit(step);
            }
        }
    }

    fn emit(&mut self, step: Step) -> Step {
        self.awaits_answer = matches!(step, Step::Send { .. } | Step::WaitMs(_) | Step::Ask(_));
        step
    }
}

impl Task {
    /// Whether this task starts a phase that runs even after a failure.
    const fn starts_phase(&self) -> bool {
        matches!(self, Self::Cover(_) | Self::FixOwners(_))
    }

    fn run(
        &self,
        io: &mut conversation::Conversation<'_>,
        options: &Options,
    ) -> conversation::TaskResult<Vec<Self>> {
        match self {
            Self::Command(command) => match command {
                Command::Create => create::plan(io, options),
                Command::Check => check::command(io, options),
                Command::Info => check::info(io, options),
                Command::Fix => fix::command(io, options),
                Command::Reshard => reshard::command(io, options),
                Command::Rebalance => rebalance::command(io, options),
                Command::AddNode => members::add(io, options),
                Command::DelNode => members::delete(io, options),
                Command::Call => call::command(io, options),
                Command::SetTimeout => call::set_timeout(io, options),
                Command::Import => import::command(io, options),
                Command::Help => {
                    io.print(options::HELP);
                    Ok(Vec::new())
                }
            },
            Self::Create(state) => create::run(io, options, state),
            Self::Check(node) => check::after_create(io, *node),
            Self::Move(slot) => move_slot::run(io, options, slot),
            Self::MigrateAtomically(job) => atomic_migration::run(io, job),
            Self::Close(survey, slot) => open_slots::close(io, survey, *slot),
            Self::SetStable(node, slot) => fix::set_stable(io, *node, *slot, true),
            Self::SetStableQuietly(node, slot) => fix::set_stable(io, *node, *slot, false),
            Self::AnnounceOwner(nodes, slot, owner) => fix::announce_owner(io, nodes, *slot, owner),
            Self::Cover(node) => uncovered_slots::cover(io, options, *node),
            Self::ClassifyUncovered(survey, uncovered) => {
                uncovered_slots::classify(io, options, survey, uncovered)
            }
            Self::Assign(survey, to, slots) => uncovered_slots::assign(io, survey, *to, slots),
            Self::Consolidate(survey, slot, nodes) => {
                uncovered_slots::consolidate(io, survey, *slot, nodes)
            }
            Self::FixOwners(node) => owners::search(io, options, *node, true),
            Self::Search(survey, search) => owners::run(io, survey, search),
            Self::ResumeSearch(survey, search) => owners::resume(io, options, survey, search),
            Self::Import(job) => import::run(io, options, job),
            Self::Print(text) => {
                io.print(text);
                Ok(Vec::new())
            }
            Self::Fail => Err(Stop::Failed),
        }
    }
}

#[cfg(test)]
mod tests;
