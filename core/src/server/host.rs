//! The [`Host`] implementation through which the cluster protocol reaches the data server.

use super::{
    Ctx,
    handlers::{publish, replication, watch},
    pauses::{Purpose, Scope},
    state::ServerState,
};
use crate::{
    cluster::{Host, Reach},
    config::Config,
    endpoint::Addr,
    io::Outbox,
    rng::Rng,
    slot::Slot,
    time::{Instant, Now},
};

impl Host for ServerState {
    fn config(&self) -> &Config {
        &self.config
    }

    fn rng(&mut self) -> &mut Rng {
        &mut self.rng
    }

    fn offset(&self) -> u64 {
        self.repl.offset()
    }

    fn silence_s(&self, now: Instant) -> Option<u64> {
        self.repl.data_age_s(now)
    }

    fn has_master(&self) -> bool {
        self.repl.has_master()
    }

    fn follow(&mut self, now: Now, out: &mut Outbox, master: Option<Addr>) {
        self.repl.is_replica = true;
        if let Some(master) = master {
            replication::set_master(&mut Ctx { now, state: self, out }, master);
        }
    }

    fn follow_nobody(&mut self, now: Now, out: &mut Outbox) {
        replication::unset_master(&mut Ctx { now, state: self, out });
    }

    /// Pauses writes, key expiry and replication PINGs.
    fn stand_still(&mut self, until: Option<Instant>) {
        self.repl.is_stream_paused = until.is_some();
        match until {
            Some(until) => self.pauses.pause(Purpose::Failover, Scope::Writes, until),
            None => self.pauses.unpause(Purpose::Failover),
        }
    }

    fn drop_keys(&mut self, now: Now, out: &mut Outbox, slot: Slot) {
        if self.jobs.is_migrating(slot, true) {
            // Paused clients are waiting for this turn to end, so defer the DELs.
            return self.jobs.delete_slot(&mut self.store, slot);
        }
        let keys = self.store.keys_in_slot(slot, usize::MAX);
        self.store.remove_slot(slot);
        let ctx = &mut Ctx { now, state: self, out };
        for key in keys {
            replication::propagate(ctx, &[b"DEL", &key]);
            watch::touch_key(ctx, &key);
        }
    }

    fn hear(&mut self, now: Now, out: &mut Outbox, reach: Reach, channel: &[u8], message: &[u8]) {
        publish::publish_local(&mut Ctx { now, state: self, out }, reach, channel, message);
    }
}
