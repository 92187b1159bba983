//! The load, as a viewer sees it.

use alloc::{string::String, sync::Arc, vec::Vec};

use super::{ReadCounts, WaitSample};
use crate::{
    sim::{HostIdx, World},
    slot::key_slot,
};

/// What the load application has measured.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct LoadView {
    /// The reads of the last full second. There are none while it is paused or stopped.
    pub last_second: Arc<ReadCounts>,
    /// All requests that got an error or no reply.
    pub errors: u64,
    /// The recent waits, oldest first.
    pub waits: Vec<WaitSample>,
    /// The name of the hot key.
    pub hot_key: String,
    /// Its value in the local cache, and for how many more milliseconds that is used.
    pub cached: Option<(Option<String>, u64)>,
    /// Whether commands take time. Otherwise a read waits only for the network.
    pub has_costs: bool,
}

/// The hot key, or one of its copies.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct HotCopy {
    /// Its name.
    pub key: String,
    /// Its master, if that is running.
    pub server: Option<HostIdx>,
    /// Its value there.
    pub value: Option<String>,
}

impl LoadView {
    /// The longest of the recent waits for `server`.
    #[must_use]
    pub fn recent_wait_ms(&self, server: HostIdx) -> u64 {
        let waits = self.waits.iter().filter(|sample| sample.server == server);
        waits.map(|sample| sample.wait_ms).max().unwrap_or(0)
    }
}

impl World {
    /// The measurements of the load application, if it was ever started.
    #[must_use]
    pub fn load(&self) -> Option<LoadView> {
        let (load, now) = (&self.state().load, self.now());
        let app = load.app.as_ref()?;
        Some(LoadView {
            last_second: Arc::clone(&app.counter.last_second),
            errors: app.counter.errors,
            waits: app.counter.waits().collect(),
            hot_key: app.settings.hot.clone(),
            cached: app.cached(now).map(|entry| (entry.value.clone(), entry.until.ms_since(now))),
            has_costs: load.cost != Default::default(),
        })
    }

    /// The keys under which the load application reads its hot key.
    #[must_use]
    pub fn hot_copies(&self) -> Vec<HotCopy> {
        let Some(app) = &self.state().load.app else { return Vec::new() };
        let copy = |key: String| {
            let server = self.state().master_of_key(&key);
            let stored = server.map(|server| self.keys_in(server, key_slot(key.as_bytes())));
            let entry = stored.into_iter().flatten().find(|(name, _)| *name == key);
            HotCopy { key, server, value: entry.and_then(|(_, value)| value) }
        };
        (0..app.settings.copies).map(|n| copy(app.settings.copy_name(n))).collect()
    }
}
