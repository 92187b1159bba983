//! What all lock applications share: the database, the external tokens, and the record of their use.

use alloc::{string::String, vec::Vec};

use super::{Exchange, LockEvent, checker::Checker, store::Store};
use crate::{
    sim::{Event, HostIdx, apps::Context},
    time::Instant,
};

/// How many commands and writes are kept for display.
const RECENT_MAX: usize = 8;

/// How many servers are remembered for having granted the lock: the old master and the new one.
const GRANTORS_MAX: usize = 2;

/// A write to the database.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct StoreWrite {
    /// The application.
    pub app: String,
    /// Its fencing token.
    pub token: Option<u64>,
    /// Whether the database accepted it.
    pub is_accepted: bool,
    /// Whether a later holder had already written.
    pub is_late: bool,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Resource {
    pub store: Store,
    pub checker: Checker,
    pub exchanges: Vec<Exchange>,
    pub writes: Vec<StoreWrite>,
    pub grantors: Vec<HostIdx>,
    last_external_token: u64,
}

impl Resource {
    pub const fn next_external_token(&mut self) -> u64 {
        self.last_external_token += 1;
        self.last_external_token
    }

    pub fn begin_hold(&mut self, cx: &mut Context<'_, '_>, lease_until: Instant) {
        if let Some(other) = self.checker.begin(cx.name(), cx.now(), lease_until) {
            report(cx, |app| LockEvent::DoubleHolder { app, other });
        }
    }

    pub fn write(&mut self, cx: &mut Context<'_, '_>, token: Option<u64>) {
        let app = cx.name();
        let is_accepted = self.store.write(token);
        let is_late = self.checker.count_write(&app, is_accepted);
        let write = StoreWrite { app, token, is_accepted, is_late };
        cx.record(None, || Event::Lock(LockEvent::Wrote(write.clone())));
        push_bounded(&mut self.writes, write, RECENT_MAX);
    }

    pub fn note_exchange(&mut self, cx: &mut Context<'_, '_>, exchange: Exchange) {
        cx.record(Some(exchange.server), || Event::Lock(LockEvent::Replied(exchange.clone())));
        push_bounded(&mut self.exchanges, exchange, RECENT_MAX);
    }

    pub fn note_grant(&mut self, server: HostIdx) {
        self.grantors.retain(|known| *known != server);
        push_bounded(&mut self.grantors, server, GRANTORS_MAX);
    }
}

/// Records an event, which gets the name of the application.
pub(super) fn report(cx: &mut Context<'_, '_>, event: impl FnOnce(String) -> LockEvent) {
    let app = cx.name();
    cx.record(None, || Event::Lock(event(app)));
}

fn push_bounded<T>(items: &mut Vec<T>, item: T, max: usize) {
    if items.len() >= max {
        items.remove(0);
    }
    items.push(item);
}
