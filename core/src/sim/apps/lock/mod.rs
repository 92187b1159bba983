//! Applications that compete for one lock, and write to a database while they hold it.
//!
//! | line | effect |
//! | --- | --- |
//! | `lock start A [OPTION VALUE]…` | starts A. It takes the lock, writes, works, writes, releases the lock, and repeats that |
//! | `lock acquire A`, `lock write A`, `lock release A` | one of these steps. A paused application takes it when it resumes |
//!
//! | option | default | meaning |
//! | --- | --- | --- |
//! | `lease 30s` | `15s` | the expiry of the key |
//! | `work 2s` | `12s` | how long it keeps the lock |
//! | `retry 1s` | `500ms` | about how long it waits after a failed attempt |
//! | `wait 2` | `0` | how many replicas must confirm the lock |
//! | `redlock 6379,6380,6381` | | takes the lock on a majority of these servers. Excludes `wait` and `fencing incr` |
//! | `fencing external`, `fencing incr` | `no` | where it gets a token for its writes |
//! | `release del` | `compare` | deletes the key without checking its value |
//! | `renew yes` | `no` | renews the lease whenever a third of it has passed |
//! | `manual yes` | `no` | takes steps only when told to |
//!
//! An application checks the time once, when it has acquired the lock. From then on it believes that
//! it holds the lock until it releases it, or until a renewal is rejected. The database and the
//! external source of tokens never fail, and answer without delay.

mod checker;
mod commands;
mod event;
mod holder;
mod operation;
mod resource;
mod store;
mod view;

use alloc::collections::BTreeMap;

pub use self::{
    checker::{Hold, LockCounters},
    commands::{Exchange, LOCK_KEY, TOKEN_KEY},
    event::{LockEvent, LockFailure},
    holder::HolderStatus,
    operation::{Fencing, LockOperation, LockOptions, Release},
    resource::StoreWrite,
    view::{HolderView, LockServer, LockView},
};
use self::{
    holder::{Holder, Timer},
    resource::Resource,
};
use super::{AppId, AppKind, Application, Context, Input};
use crate::sim::world_state::{State, Turn};

/// The lock applications of a world.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct LockState {
    holders: BTreeMap<AppId, Holder>,
    resource: Resource,
}

impl Application for LockState {
    fn of(state: &mut State) -> &mut Self {
        &mut state.lock
    }

    fn handle(&mut self, cx: &mut Context<'_, '_>, input: Input) {
        if let Some(holder) = self.holders.get_mut(&cx.id()) {
            holder.handle(cx, &mut self.resource, input);
        }
    }
}

impl Turn<'_> {
    pub(in crate::sim) fn apply_lock(&mut self, operation: &LockOperation) {
        let timer = match operation {
            LockOperation::Start { app, options } => return self.start_holder(app, options),
            LockOperation::Acquire { .. } => Timer::Acquire,
            LockOperation::Write { .. } => Timer::Write,
            LockOperation::Release { .. } => Timer::Release,
        };
        let Some(id) = self.find_application(operation.app(), AppKind::Lock) else { return };
        self.with_application(id, |state: &mut LockState, cx| {
            // A timer waits for the end of a pause.
            if let Some(holder) = state.holders.get_mut(&id) {
                holder.set_timer(cx, timer, 0);
            }
        });
    }

    fn start_holder(&mut self, name: &str, options: &LockOptions) {
        let Some(id) = self.start_application(name, AppKind::Lock) else { return };
        self.with_application(id, |state: &mut LockState, cx| {
            state.holders.entry(id).or_default().start(cx, options.clone());
        });
    }
}
