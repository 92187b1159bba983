//! Access counters for `OBJECT FREQ`, kept only under an LFU `maxmemory-policy`.
//!
//! The higher a counter is, the less likely an access raises it, so one byte covers a million
//! accesses. It falls while the key is unused. Spec: Redis, "Key eviction".
//!
//! The counters are not part of the entries, so that they take no memory under other policies.

use alloc::{collections::BTreeMap, sync::Arc};

use super::Key;
use crate::{
    config::Config,
    rng::{Rng, Seed},
    time::UnixMillis,
};

/// The counter of a new key, as in Redis.
const INITIAL_COUNT: u8 = 5;

/// The counters of the keys that have been used since they were created.
#[derive(Clone, Debug, Default)]
pub(crate) struct Frequencies(Option<Arc<Table>>);

#[derive(Clone, Debug)]
struct Table {
    counters: BTreeMap<Key, Counter>,
    /// Not the node's generator: looking for hot keys must not change the timing of an election.
    rng: Rng,
}

#[derive(Clone, Copy, Debug)]
struct Counter {
    count: u8,
    used_at: UnixMillis,
}

impl Frequencies {
    /// The counter of an existing key.
    pub fn get(&self, key: &[u8], config: &Config, now: UnixMillis) -> u8 {
        let Some(counter) = self.0.as_ref().and_then(|table| table.counters.get(key)) else {
            return INITIAL_COUNT;
        };
        let idle_minutes = (now.secs() / 60).saturating_sub(counter.used_at.secs() / 60);
        let decay = idle_minutes.checked_div(config.lfu_decay_minutes().into()).unwrap_or(0);
        counter.count.saturating_sub(u8::try_from(decay).unwrap_or(u8::MAX))
    }

    /// Counts an access to an existing key.
    pub fn record(&mut self, key: &[u8], config: &Config, now: UnixMillis) {
        let count = self.get(key, config, now);
        let table = Arc::make_mut(self.0.get_or_insert_with(|| {
            Arc::new(Table { counters: BTreeMap::new(), rng: Rng::new(Seed::from_u64(0)) })
        }));
        let above_initial = u32::from(count.saturating_sub(INITIAL_COUNT));
        let one_in = above_initial.saturating_mul(config.lfu_log_factor()).saturating_add(1);
        let count = count.saturating_add(u8::from(table.rng.below(one_in) == 0));
        table.counters.insert(key.into(), Counter { count, used_at: now });
    }

    pub(super) fn remove(&mut self, key: &[u8]) {
        if let Some(table) = &mut self.0 {
            Arc::make_mut(table).counters.remove(key);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn counter_grows_slowly_and_falls_by_one_each_idle_minute() {
        let (mut config, mut counters) = (Config::default(), Frequencies::default());
        for _ in 0..1000 {
            counters.record(b"k", &config, UnixMillis(0));
        }
        let count = counters.get(b"k", &config, UnixMillis(0));
        assert!((13..=26).contains(&count), "Redis reaches about 18, not {count}");
        assert_eq!(counters.get(b"k", &config, UnixMillis(180_000)), count - 3);
        assert_eq!(counters.get(b"k", &config, UnixMillis(86_400_000)), 0);
        config.set_runtime("lfu-decay-time", "0").unwrap();
        assert_eq!(counters.get(b"k", &config, UnixMillis(86_400_000)), count);
    }
}
