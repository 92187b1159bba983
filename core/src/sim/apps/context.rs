//! What an application can do while it handles an input or an operation.

use alloc::string::String;

use super::{AppId, Due, Request, request::Usage, runtime::App};
use crate::{
    rng::Rng,
    sim::{Event, HostIdx, world_state::Turn},
    time::Instant,
};

/// One application's access to the world.
pub(in crate::sim) struct Context<'a, 'w> {
    /// The world, for measurements. The state of this kind of application is not in it meanwhile.
    pub turn: &'a mut Turn<'w>,
    pub(super) id: AppId,
}

impl Context<'_, '_> {
    fn app(&self) -> &App {
        self.turn.state.applications.get(self.id)
    }

    pub const fn id(&self) -> AppId {
        self.id
    }

    pub fn name(&self) -> String {
        self.app().name.clone()
    }

    pub const fn now(&self) -> Instant {
        self.turn.state.now
    }

    /// The application's own random numbers.
    pub fn rng(&mut self) -> &mut Rng {
        &mut self.turn.application(self.id).rng
    }

    /// Makes a request, whose response will carry `tag`. Requests that are made together for one
    /// server leave in order and in one packet, as a pipeline.
    pub fn send(&mut self, tag: u64, request: Request) {
        let now = self.now();
        self.turn.application(self.id).client.enqueue(tag, request, now);
    }

    /// Sets a timer that is due once, after at least a millisecond. It cannot be cancelled.
    pub fn set_timer(&mut self, tag: u64, after_ms: u64) {
        let at = self.now().plus_ms(after_ms.max(1));
        self.turn.schedule_for(self.id, at, Due::Timer(tag));
    }

    /// Makes the next requests wait for a new slot map. The library also renews the map by itself:
    /// after errors, every second while in use, and before the first request after an idle time.
    pub fn refresh_map(&mut self) {
        self.turn.application(self.id).client.routing.expire();
    }

    /// Closes the connections for subscriptions. Their requests fail, without a `Disconnected`.
    pub fn close_subscriptions(&mut self) {
        self.turn.close_connections(self.id, Usage::Subscriptions);
    }

    /// Records an event, if recording is on.
    pub fn record(&mut self, host: Option<HostIdx>, event: impl FnOnce() -> Event) {
        self.turn.record_event(host, event);
    }
}
