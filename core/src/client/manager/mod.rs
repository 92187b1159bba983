//! What does `redis-cli --cluster` do? Its whole cluster manager, without sockets.
//!
//! A [`Manager`] takes the words after `--cluster` and returns, step by step, what to do: send a
//! command to a node, wait, print something, ask the user. Its driver (a world, a program with
//! sockets, a test) does this and hands back the result.
//!
//! Questions, order of the commands and output are those of `redis-cli` 7.0.
//! Differs from redis-cli: where a node ID is expected, the node's port also works; a slot that has
//! to go to "a random node" goes to the one with the fewest slots; `import` goes on
//! past keys of types that the cluster does not have.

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

use alloc::{collections::VecDeque, string::String, sync::Arc, vec::Vec};

#[expect(deprecated, reason = "whoever uses it is told")]
pub use self::first::Create;
use self::{conversation::Stop, options::Options, survey::Survey};
pub use self::{
    conversation::{Answer, Step},
    create::Pairs,
};
use crate::endpoint::Addr;

/// One thing to do. It may leave others to be done right after it.
///
/// A task runs again from its beginning after each answer (see `talk`), so it is kept short: a
/// reshard is one task for its plan and one for each slot.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Task {
    /// A subcommand of the command line.
    Command(Command),
    /// Create: the next part of it.
    Create(create::Part),
    /// Check the cluster that this node belongs to.
    Check(Addr),
    /// Move a slot.
    Move(move_slot::Move),
    /// Move slots at once.
    AtOnce(atomic_migration::AtomicMigration),
    /// Close what is open about a slot.
    Close(Arc<Survey>, u16),
    /// Take the mark of an open slot off a node, and say so.
    Stable(Addr, u16),
    /// The same without a word.
    Unmark(Addr, u16),
    /// Tell these masters who has a slot.
    Tell(Vec<Addr>, u16, String),
    /// Look for slots that nobody has.
    Cover(Addr),
    /// Find out who has keys of them, and give them away.
    Holes(Arc<Survey>, uncovered_slots::UncoveredSlots),
    /// Give slots that nobody has to a node.
    Give(Arc<Survey>, Addr, Vec<u16>),
    /// Give such a slot to the first of these nodes, with the keys of the others.
    Gather(Arc<Survey>, u16, Vec<Addr>),
    /// Look for slots that several have, and give each to one of them.
    Owners(Addr),
    /// The next part of that search.
    Search(Arc<Survey>, owners::Search),
    /// The same after a slot was fixed.
    ResumeSearch(Arc<Survey>, owners::Search),
    /// Bring the keys of a server in.
    Import(import::Import),
    /// Print this.
    Say(String),
    /// All was said that there is to say, and it was nothing good.
    Fail,
}

/// The subcommands, with the node that each starts from.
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
    /// Answers for the first task so far.
    heard: Vec<Answer>,
    /// The last step has an answer that it waits for.
    waits: bool,
    /// What comes after a text that has to be printed first.
    then: Option<Step>,
    /// A part of it failed, and others followed.
    failed: bool,
}

impl Manager {
    /// Reads the words that stand behind `--cluster`: `["check", "127.0.0.1:7000"]`.
    ///
    /// # Errors
    /// The words make no command; in `redis-cli`'s words.
    pub fn new(words: &[&str]) -> Result<Self, String> {
        let (command, options) = options::read(words)?;
        Ok(Self::of(Task::Command(command), options))
    }

    /// Makes a cluster of empty nodes without questions, in which each master has `replicas`
    /// replicas.
    #[must_use]
    pub fn create(nodes: Vec<Addr>, replicas: usize, pairs: Pairs) -> Self {
        let options = Options { nodes, replicas, pairs, yes: true, ..Options::default() };
        Self::of(Task::Command(Command::Create), options)
    }

    /// The server at which the manager signs in itself, as `--cluster-from-pass` says.
    #[must_use]
    pub fn signs_in_at(&self) -> Option<Addr> {
        let from = self.options.from.as_deref().and_then(options::address);
        from.filter(|_| self.options.from_pass.is_some() || self.options.from_asks)
    }

    /// The servers want a password: keys that move need it at the other end, too. (Its driver signs
    /// in where it connects.)
    #[must_use]
    pub fn signed_in(mut self, user: Option<&str>, pass: &str) -> Self {
        self.options.sign_in = match user {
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

    /// Looks at the cluster of this node, as every subcommand does that changes something.
    #[must_use]
    pub fn check(node: Addr) -> Self {
        Self::of(Task::Check(node), Options::default())
    }

    fn of(task: Task, options: Options) -> Self {
        let tasks = VecDeque::from([task]);
        Self { options, tasks, heard: Vec::new(), waits: false, then: None, failed: false }
    }

    /// What to do next. `answer` is the result of the last step: at first, and after a text,
    /// [`Answer::Done`].
    pub fn next(&mut self, answer: Answer) -> Step {
        if core::mem::take(&mut self.waits) {
            self.heard.push(answer);
        }
        if let Some(step) = self.then.take() {
            return self.hand_out(step);
        }
        loop {
            let Some(task) = self.tasks.front() else { return Step::End { good: !self.failed } };
            let mut talk = conversation::Conversation::new(&self.heard);
            let done = task.go(&mut talk, &self.options);
            let text = talk.into_text();
            let step = match done {
                Ok(more) => {
                    self.tasks.pop_front();
                    self.heard.clear();
                    more.into_iter().rev().for_each(|task| self.tasks.push_front(task));
                    None
                }
                Err(Stop::Wait(step)) => Some(step),
                Err(Stop::Failed) => {
                    self.failed = true;
                    self.heard.clear();
                    self.tasks.pop_front();
                    while self.tasks.front().is_some_and(|task| !task.is_part()) {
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
                self.then = step;
                // Without a step to follow, the next call goes on with the next task.
                return Step::Say(text);
            }
            if let Some(step) = step {
                return self.hand_out(step);
            }
        }
    }

    fn hand_out(&mut self, step: Step) -> Step {
        self.waits = matches!(step, Step::Send { .. } | Step::WaitMs(_) | Step::Ask(_));
        step
    }
}

impl Task {
    /// Whether it comes although what stood before it has failed.
    const fn is_part(&self) -> bool {
        matches!(self, Self::Cover(_) | Self::Owners(_))
    }

    fn go(
        &self,
        talk: &mut conversation::Conversation<'_>,
        options: &Options,
    ) -> conversation::Go<Vec<Self>> {
        match self {
            Self::Command(command) => match command {
                Command::Create => create::plan(talk, options),
                Command::Check => check::command(talk, options),
                Command::Info => check::info(talk, options),
                Command::Fix => fix::command(talk, options),
                Command::Reshard => reshard::command(talk, options),
                Command::Rebalance => rebalance::command(talk, options),
                Command::AddNode => members::add(talk, options),
                Command::DelNode => members::delete(talk, options),
                Command::Call => call::command(talk, options),
                Command::SetTimeout => call::set_timeout(talk, options),
                Command::Import => import::command(talk, options),
                Command::Help => {
                    talk.print(options::HELP);
                    Ok(Vec::new())
                }
            },
            Self::Create(part) => create::go(talk, options, part),
            Self::Check(node) => check::after_create(talk, *node),
            Self::Move(slot) => move_slot::go(talk, options, slot),
            Self::AtOnce(job) => atomic_migration::go(talk, job),
            Self::Close(survey, slot) => open_slots::close(talk, survey, *slot),
            Self::Stable(node, slot) => fix::stable(talk, *node, *slot, true),
            Self::Unmark(node, slot) => fix::stable(talk, *node, *slot, false),
            Self::Tell(nodes, slot, owner) => fix::tell(talk, nodes, *slot, owner),
            Self::Cover(node) => uncovered_slots::cover(talk, options, *node),
            Self::Holes(survey, holes) => uncovered_slots::fill(talk, options, survey, holes),
            Self::Give(survey, to, slots) => uncovered_slots::give(talk, survey, *to, slots),
            Self::Gather(survey, slot, nodes) => {
                uncovered_slots::gather(talk, survey, *slot, nodes)
            }
            Self::Owners(node) => owners::search(talk, options, *node, true),
            Self::Search(survey, search) => owners::go(talk, survey, search),
            Self::ResumeSearch(survey, search) => owners::resume(talk, options, survey, search),
            Self::Import(job) => import::go(talk, options, job),
            Self::Say(text) => {
                talk.print(text);
                Ok(Vec::new())
            }
            Self::Fail => Err(Stop::Failed),
        }
    }
}

#[cfg(test)]
mod tests;
