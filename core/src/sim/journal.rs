//! The operations of a run, in the order of their times.

use alloc::vec::Vec;

use super::{TimedAction, TimedOperation};

/// All past and scheduled operations.
#[derive(Clone, Debug, Default)]
pub(super) struct Journal {
    operations: Vec<TimedOperation>,
    /// A copy of those that are actions, because `World::journal` returns them as a slice.
    actions: Vec<TimedAction>,
}

impl Journal {
    pub(super) fn operations(&self) -> &[TimedOperation] {
        &self.operations
    }

    pub(super) fn actions(&self) -> &[TimedAction] {
        &self.actions
    }

    /// The actions among the operations from index `first` on.
    pub(super) fn actions_from(&self, first: usize) -> &[TimedAction] {
        let later = self.operations.iter().skip(first);
        let count = later.filter(|entry| entry.operation.as_action().is_some()).count();
        &self.actions[self.actions.len() - count..]
    }

    pub(super) fn push(&mut self, entry: TimedOperation) {
        self.actions.extend(entry.to_action());
        self.operations.push(entry);
    }

    /// Keeps the first `len` operations.
    pub(super) fn truncate(&mut self, len: usize) {
        self.actions.truncate(self.actions.len() - self.actions_from(len).len());
        self.operations.truncate(len);
    }
}
