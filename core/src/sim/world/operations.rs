//! Applies, schedules and replays the operations of a [`World`].
//!
//! The methods for an [`Action`] are special cases of those for an [`Operation`].

use alloc::{string::String, vec::Vec};

use super::World;
use crate::{
    client::Value,
    sim::{Action, HostIdx, Operation, OperationError, Plan, TimedAction, TimedOperation},
    time::Instant,
};

impl World {
    /// Rebuilds a run from its [`World::operations`] and plays it to `until`.
    ///
    /// # Errors
    /// As [`World::new`].
    pub fn replay_operations(
        plan: Plan,
        operations: &[TimedOperation],
        until: Instant,
    ) -> Result<Self, String> {
        let mut world = Self::new(plan)?;
        world.schedule(operations);
        world.seek(until);
        Ok(world)
    }

    /// Like [`World::replay_operations`], for a run that has only actions.
    ///
    /// # Errors
    /// As [`World::new`].
    pub fn replay(plan: Plan, journal: &[TimedAction], until: Instant) -> Result<Self, String> {
        Self::replay_operations(plan, &to_operations(journal), until)
    }

    /// Replaces all future operations. Each happens at its time, unless [`World::apply`] would
    /// refuse it then.
    pub fn schedule(&mut self, operations: &[TimedOperation]) {
        self.discard_future();
        let mut future: Vec<_> = operations.iter().filter(|it| it.at >= self.state.now).collect();
        future.sort_by_key(|entry| entry.at);
        for entry in future {
            self.journal.push(entry.clone());
        }
    }

    /// Like [`World::schedule`], for actions.
    pub fn expect(&mut self, actions: &[TimedAction]) {
        self.schedule(&to_operations(actions));
    }

    /// Applies an operation now and adds it to the journal. Later journal entries are dropped.
    ///
    /// # Errors
    /// The operation exceeds a limit or names an unknown server. The world is unchanged.
    pub fn apply(&mut self, operation: Operation) -> Result<(), OperationError> {
        operation.validate_for(self.state.hosts.len())?;
        self.apply_now(operation);
        Ok(())
    }

    /// Applies an action now and adds it to the journal. Later journal entries are dropped.
    pub fn act(&mut self, action: Action) {
        self.apply_now(action.into());
    }

    /// Sends a command to a machine, as [`Action::Command`] does. Returns `None` if the process is
    /// not running or does not reply immediately.
    pub fn ask(&mut self, host: HostIdx, args: Vec<String>) -> Option<Value> {
        self.apply_now(Action::Command(host, args).into())
    }

    /// All operations, both past and scheduled.
    #[must_use]
    pub fn operations(&self) -> &[TimedOperation] {
        self.journal.operations()
    }

    /// The actions among [`World::operations`].
    #[must_use]
    pub fn journal(&self) -> &[TimedAction] {
        self.journal.actions()
    }

    /// The operations that are not carried out yet.
    #[must_use]
    pub fn scheduled(&self) -> &[TimedOperation] {
        self.operations().get(self.state.applied..).unwrap_or_default()
    }

    /// The actions among [`World::scheduled`].
    #[must_use]
    pub fn ahead(&self) -> &[TimedAction] {
        self.journal.actions_from(self.state.applied)
    }

    /// Replaces the future by the entries of a whole journal that are not carried out yet.
    pub(in crate::sim) fn replace_future(&mut self, journal: &[TimedOperation]) {
        self.schedule(journal.get(self.state.applied..).unwrap_or_default());
    }

    pub(in crate::sim) fn apply_now(&mut self, operation: Operation) -> Option<Value> {
        // Finish this instant's events first, as a replay would.
        self.finish(self.state.now);
        self.discard_future();
        self.journal.push(TimedOperation::new(self.state.now, operation));
        self.apply_next()
    }

    pub(super) fn next_operation_at(&self) -> Instant {
        self.scheduled().first().map_or(Instant::NEVER, |entry| entry.at)
    }

    pub(super) fn apply_next(&mut self) -> Option<Value> {
        let operation = self.scheduled().first()?.operation.clone();
        self.state.applied += 1;
        self.state.trace.word(0xAC71);
        // A scheduled operation may come from a share link.
        operation.validate_for(self.state.hosts.len()).ok()?;
        self.turn().apply_operation(operation)
    }

    fn discard_future(&mut self) {
        self.journal.truncate(self.state.applied);
        self.checkpoints.discard_future(self.state.now);
        self.recorder.discard_future();
    }
}

fn to_operations(actions: &[TimedAction]) -> Vec<TimedOperation> {
    actions.iter().cloned().map(Into::into).collect()
}
