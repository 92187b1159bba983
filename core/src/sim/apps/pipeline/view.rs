//! What a pipeline application was told, and what the servers actually store.

use alloc::{string::String, vec::Vec};

use super::{Pipeline, Scan, batch::Counter};
use crate::{
    Node,
    server::store::Value,
    sim::{HostIdx, World, apps::AppId, world_state::State},
    slot::key_slot,
};

/// What the application knows about one command of an attempt.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum CommandOutcome {
    /// This attempt leaves the command out.
    Skipped,
    /// The command has no result yet.
    Waiting,
    /// It ran, and returned this value.
    Done(i64),
    /// It changed nothing. This is the first word of the error, or `None` if it could not be sent.
    Refused(Option<String>),
    /// It was sent, and got no reply. It may have run, or may still run.
    Unknown,
}

impl CommandOutcome {
    /// Whether the command is known to have changed nothing.
    #[must_use]
    pub const fn is_refused(&self) -> bool {
        matches!(self, Self::Refused(_))
    }
}

/// One attempt to send a batch.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Attempt {
    /// The number of the batch, from 1.
    pub batch: u64,
    /// The number of this attempt for that batch, from 1.
    pub number: u64,
    /// Whether the commands are between `MULTI` and `EXEC`.
    pub is_transaction: bool,
    /// One outcome for each counter.
    pub outcomes: Vec<CommandOutcome>,
}

/// The totals of an application. A command counts once for each attempt.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct PipelineCounts {
    /// Batches, without their repeats.
    pub batches: u64,
    /// Commands that ran.
    pub done: u64,
    /// Commands that changed nothing.
    pub refused: u64,
    /// Commands that got no reply.
    pub unknown: u64,
}

impl PipelineCounts {
    pub(super) const fn add(&mut self, outcome: &CommandOutcome) {
        match outcome {
            CommandOutcome::Done(_) => self.done += 1,
            CommandOutcome::Refused(_) => self.refused += 1,
            CommandOutcome::Unknown => self.unknown += 1,
            CommandOutcome::Skipped | CommandOutcome::Waiting => {}
        }
    }
}

/// An event of a pipeline application.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum PipelineEvent {
    /// A command is done, refused or unknown.
    Result {
        /// The application's name.
        app: String,
        /// The command's key.
        key: String,
        /// The last server that was tried.
        server: HostIdx,
        /// The result.
        outcome: CommandOutcome,
    },
    /// A scan is complete, or has failed.
    ScanEnded {
        /// The application's name.
        app: String,
        /// The scan.
        scan: Scan,
    },
}

/// A counter as its master stores it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct CounterView {
    /// Its key.
    pub key: String,
    /// Its master, running or not.
    pub master: Option<HostIdx>,
    /// The stored value. `None` if the master is not running, or if the value is not a number.
    pub value: Option<i64>,
    /// The value after each batch has run once, if nobody else changes the key.
    pub expected: i64,
}

impl CounterView {
    /// By how much the counter is too high.
    #[must_use]
    pub fn excess(&self) -> u64 {
        self.value.map_or(0, |value| value.max(self.expected).abs_diff(self.expected))
    }
}

/// A pipeline application at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct PipelineView {
    /// Its name.
    pub name: String,
    /// Whether it has ended.
    pub is_stopped: bool,
    /// Its totals.
    pub counts: PipelineCounts,
    /// Its counters.
    pub counters: Vec<CounterView>,
    /// Its last attempts, oldest first.
    pub history: Vec<Attempt>,
    /// Its last scan of each server.
    pub scans: Vec<Scan>,
}

impl World {
    /// All pipeline applications, including stopped ones.
    #[must_use]
    pub fn pipelines(&self) -> Vec<PipelineView> {
        let view = |(id, pipeline): (&AppId, &Pipeline)| {
            let (app, batches) = (self.state().applications.get(*id), &pipeline.batches);
            let counter = |counter: &Counter| {
                let master = master_of(self.state(), &counter.key);
                CounterView {
                    key: counter.key.clone(),
                    master,
                    value: master.and_then(|host| stored_value(self.node(host)?, &counter.key)),
                    expected: counter.initial.saturating_add_unsigned(batches.counts.batches),
                }
            };
            PipelineView {
                name: app.name.clone(),
                is_stopped: app.is_stopped(),
                counts: batches.counts,
                counters: batches.counters.iter().map(counter).collect(),
                history: batches.history.iter().cloned().collect(),
                scans: pipeline.scans.values().cloned().collect(),
            }
        };
        self.state().pipeline.pipelines.iter().map(view).collect()
    }
}

fn nodes(state: &State) -> impl Iterator<Item = &Node> {
    state.hosts.iter().filter_map(|host| host.node.as_ref())
}

/// The running master of a key, or else the owner according to any node.
fn master_of(state: &State, key: &str) -> Option<HostIdx> {
    state.master_of_key(key).or_else(|| {
        let owner = nodes(state).find_map(|node| node.owner(key_slot(key.as_bytes())))?;
        state.hosts_by_id.get(&owner).copied()
    })
}

/// A counter's value on its master. Without a running master, the highest value on any server.
pub(super) fn newest_value(state: &State, key: &str) -> i64 {
    let master = state.master_of_key(key);
    let hosts = state.hosts.iter().filter(|host| master.is_none_or(|idx| idx == host.idx));
    hosts.filter_map(|host| stored_value(host.node.as_ref()?, key)).max().unwrap_or(0)
}

/// A missing key counts as 0, as it does for `INCR`.
fn stored_value(node: &Node, key: &str) -> Option<i64> {
    let key = key.as_bytes();
    let Some(entry) = node.server.store.entry(key_slot(key), key) else { return Some(0) };
    let Value::Str(string) = entry.value() else { return None };
    let mut buffer = itoa::Buffer::new();
    core::str::from_utf8(string.as_bytes(&mut buffer)).ok()?.parse().ok()
}
