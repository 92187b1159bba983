//! [`Operation`]: anything that can be done to a running world.

use alloc::{
    string::{String, ToString as _},
    vec,
    vec::Vec,
};

use super::{
    Action, Event, FaultEffect, HostIdx, OperationError, TimedAction, What,
    apps::{
        AppOperation, load::LoadOperation, lock::LockOperation, pipeline::PipelineOperation,
        reader::ReaderOperation, subscriber::SubscriberOperation,
    },
    sync::SyncOperation,
    syntax::parse_actions,
    world_state::Turn,
};
use crate::{client::Value, time::Instant};

/// An [`Action`], or an operation on named applications or on replication.
// Share links store the position of each variant and field, here and in the wrapped types. New
// variants come last.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[non_exhaustive]
pub enum Operation {
    /// A fault, a repair or a command.
    Action(Action),
    /// Pauses, resumes, stops or places an application of any kind.
    App(AppOperation),
    /// Controls an application that takes a lock.
    Lock(LockOperation),
    /// Controls an application that reads from replicas.
    Reader(ReaderOperation),
    /// Controls an uneven load.
    Load(LoadOperation),
    /// Controls an application that sends batches.
    Pipeline(PipelineOperation),
    /// Controls a subscriber or a publisher.
    Subscriber(SubscriberOperation),
    /// Sets the sizes and speeds that decide how long a resync takes.
    Sync(SyncOperation),
}

impl Operation {
    /// Parses and validates a line that is already split into arguments. `ports` has the port of
    /// each host. Every line of [`syntax`](super::syntax) is accepted too, and some of those stand
    /// for several operations.
    ///
    /// # Errors
    /// The line is malformed, names a server that does not exist, or exceeds a limit.
    pub fn parse(args: &[&str], ports: &[u16]) -> Result<Vec<Self>, OperationError> {
        let operation = match args {
            ["lock", rest @ ..] => Self::Lock(LockOperation::parse(rest, ports)?),
            ["reader", rest @ ..] => Self::Reader(ReaderOperation::parse(rest, ports)?),
            ["load", rest @ ..] => Self::Load(LoadOperation::parse(rest, ports)?),
            ["pipeline", rest @ ..] => Self::Pipeline(PipelineOperation::parse(rest, ports)?),
            ["subscriber", rest @ ..] => Self::Subscriber(SubscriberOperation::parse(rest, ports)?),
            ["sync", rest @ ..] => Self::Sync(SyncOperation::parse(rest, ports)?),
            [first, ..] if AppOperation::KEYWORDS.contains(first) => {
                Self::App(AppOperation::parse(args, ports)?)
            }
            _ => return Ok(parse_actions(args, ports)?.into_iter().map(Self::Action).collect()),
        };
        operation.validate()?;
        Ok(vec![operation])
    }

    /// Whether a line that begins with `word` is an operation other than an [`Action`].
    #[must_use]
    pub fn is_keyword(word: &str) -> bool {
        matches!(word, "lock" | "reader" | "load" | "pipeline" | "subscriber" | "sync")
            || AppOperation::KEYWORDS.contains(&word)
    }

    /// Checks every name, rate, size, count and time against its limit.
    ///
    /// # Errors
    /// The first value that is not allowed.
    pub fn validate(&self) -> Result<(), OperationError> {
        match self {
            Self::Action(_) => Ok(()),
            Self::App(operation) => operation.validate(),
            Self::Lock(operation) => operation.validate(),
            Self::Reader(operation) => operation.validate(),
            Self::Load(operation) => operation.validate(),
            Self::Pipeline(operation) => operation.validate(),
            Self::Subscriber(operation) => operation.validate(),
            Self::Sync(operation) => operation.validate(),
        }
    }

    /// Like [`Operation::validate`], for a world of `host_count` machines.
    pub(super) fn validate_for(&self, host_count: usize) -> Result<(), OperationError> {
        self.validate()?;
        let unknown = self.hosts().into_iter().find(|host| usize::from(host.0) >= host_count);
        unknown.map_or(Ok(()), |host| Err(OperationError::UnknownServer(host.to_string())))
    }

    /// The machines that this operation refers to.
    #[must_use]
    pub fn hosts(&self) -> Vec<HostIdx> {
        match self {
            Self::Action(action) => action.hosts(),
            Self::App(operation) => operation.hosts(),
            Self::Lock(operation) => operation.hosts(),
            Self::Reader(operation) => operation.hosts(),
            Self::Load(operation) => operation.hosts(),
            Self::Pipeline(operation) => operation.hosts(),
            Self::Subscriber(operation) => operation.hosts(),
            Self::Sync(operation) => operation.hosts(),
        }
    }

    /// The text form. An [`Action`] names hosts by index, and the others by port.
    #[must_use]
    pub fn to_line(&self, ports: &[u16]) -> String {
        match self {
            Self::Action(action) => action.to_string(),
            Self::App(operation) => operation.to_line(ports),
            Self::Lock(operation) => operation.to_line(ports),
            Self::Reader(operation) => operation.to_line(ports),
            Self::Load(operation) => operation.to_line(ports),
            Self::Pipeline(operation) => operation.to_line(ports),
            Self::Subscriber(operation) => operation.to_line(ports),
            Self::Sync(operation) => operation.to_line(ports),
        }
    }

    /// Whether it changes the cluster, what it runs on, or its applications.
    #[must_use]
    pub fn is_mutating(&self) -> bool {
        self.as_action().is_none_or(Action::is_mutating)
    }

    /// The [`Action::fault_effect`] of an action. Other operations count as an application's work.
    #[must_use]
    pub fn fault_effect(&self) -> FaultEffect {
        self.as_action().map_or(FaultEffect::Neither, Action::fault_effect)
    }

    /// The wrapped action, if this is one.
    #[must_use]
    pub const fn as_action(&self) -> Option<&Action> {
        if let Self::Action(action) = self { Some(action) } else { None }
    }
}

impl From<Action> for Operation {
    fn from(action: Action) -> Self {
        Self::Action(action)
    }
}

/// An operation and its time.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[non_exhaustive]
pub struct TimedOperation {
    /// World time.
    pub at: Instant,
    /// The operation.
    pub operation: Operation,
}

impl TimedOperation {
    /// Creates an entry for a journal.
    #[must_use]
    pub fn new(at: Instant, operation: impl Into<Operation>) -> Self {
        Self { at, operation: operation.into() }
    }

    /// The same entry as a [`TimedAction`], if its operation is an action.
    #[must_use]
    pub fn to_action(&self) -> Option<TimedAction> {
        Some(TimedAction { at: self.at, action: self.operation.as_action()?.clone() })
    }
}

impl From<TimedAction> for TimedOperation {
    fn from(entry: TimedAction) -> Self {
        Self::new(entry.at, entry.action)
    }
}

impl Turn<'_> {
    /// Records and applies a valid operation. Returns the reply if it was a command.
    pub(super) fn apply_operation(&mut self, operation: Operation) -> Option<Value> {
        if let Some(action) = operation.as_action() {
            self.record(None, || What::Did(action.clone()));
        } else {
            self.record_event(None, || Event::Applied(operation.clone()));
        }
        match operation {
            Operation::Action(action) => return self.apply(action),
            Operation::App(operation) => self.apply_app(&operation),
            Operation::Lock(operation) => self.apply_lock(&operation),
            Operation::Reader(operation) => self.apply_reader(&operation),
            Operation::Load(operation) => self.apply_load(&operation),
            Operation::Pipeline(operation) => self.apply_pipeline(&operation),
            Operation::Subscriber(operation) => self.apply_subscriber(&operation),
            Operation::Sync(operation) => self.apply_sync(&operation),
        }
        None
    }
}
