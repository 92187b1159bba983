//! The directives for slot statistics, access frequencies and the cost of DEL.
//!
//! [`Config`] cannot get new fields without breaking its users, so the values are in
//! [`Config::kept`].

use alloc::string::{String, ToString as _};

use super::{
    Config,
    directives::Storage,
    value::{Value, ValueError, yes_no},
};

pub(super) const SLOT_STATS: &str = "cluster-slot-stats-enabled";
pub(super) const LFU_LOG_FACTOR: &str = "lfu-log-factor";
pub(super) const LFU_DECAY_TIME: &str = "lfu-decay-time";
pub(super) const LAZY_DEL: &str = "lazyfree-lazy-user-del";

const SLOT_STATS_WORDS: &[&str] = &["no", "yes", "cpu", "net", "mem"];

/// Stores a value under the name of its directive.
macro_rules! kept {
    ($name:expr, $get:expr) => {
        Storage::Field {
            get: $get,
            set: |config, value| {
                config.kept.insert($name, value.print());
                Ok(())
            },
        }
    };
}

pub(super) const LFU_LOG_FACTOR_STORAGE: Storage =
    kept!(LFU_LOG_FACTOR, |config| config.lfu_log_factor().to_string());
pub(super) const LFU_DECAY_TIME_STORAGE: Storage =
    kept!(LFU_DECAY_TIME, |config| config.lfu_decay_minutes().to_string());
pub(super) const LAZY_DEL_STORAGE: Storage =
    kept!(LAZY_DEL, |config| yes_no(config.deletes_lazily()));

pub(super) const SLOT_STATS_STORAGE: Storage = Storage::Field {
    get: |config| config.kept.get(SLOT_STATS).map_or_else(|| "no".into(), String::clone),
    set: |config, value| {
        let Value::Words(words) = value else { return Ok(()) };
        if words.is_empty() || !words.iter().all(|word| contains(SLOT_STATS_WORDS, word)) {
            return Err(ValueError::NotOneOf(SLOT_STATS_WORDS));
        }
        let mut groups = alloc::vec!["cpu", "net", "mem"];
        groups.retain(|group| contains(words, group) || contains(words, "yes"));
        let text = match groups[..] {
            [] => "no".into(),
            [_, _, _] => "yes".into(),
            _ => groups.join(" "),
        };
        config.kept.insert(SLOT_STATS, text);
        Ok(())
    },
};

impl Config {
    /// Whether `cluster-slot-stats-enabled` includes a group of metrics: `cpu`, `net` or `mem`.
    pub(crate) fn has_slot_metrics(&self, group: &str) -> bool {
        self.kept.get(SLOT_STATS).is_some_and(|groups| groups == "yes" || groups.contains(group))
    }

    /// Whether `maxmemory-policy` is one that counts how often keys are used.
    pub(crate) fn has_lfu_policy(&self) -> bool {
        self.maxmemory_policy.ends_with("-lfu")
    }

    pub(crate) fn lfu_log_factor(&self) -> u32 {
        self.kept_number(LFU_LOG_FACTOR).unwrap_or(10)
    }

    pub(crate) fn lfu_decay_minutes(&self) -> u32 {
        self.kept_number(LFU_DECAY_TIME).unwrap_or(1)
    }

    /// Whether DEL frees memory in the background, as UNLINK does.
    pub(crate) fn deletes_lazily(&self) -> bool {
        self.kept.get(LAZY_DEL).map_or(self.like.deletes_lazily(), |value| value == "yes")
    }

    /// Checks `CONFIG SET cluster-slot-stats-enabled` against the emulated version.
    pub(super) fn check_slot_stats_change(&self, words: &[&str]) -> Result<(), ValueError> {
        let is_yes_or_no = matches!(words, [word] if contains(&["yes", "no"], word));
        if !is_yes_or_no && !self.like.selects_slot_metrics() {
            return Err(ValueError::NotYesNo);
        }
        let adds_memory =
            (contains(words, "yes") || contains(words, "mem")) && !self.has_slot_metrics("mem");
        if adds_memory && self.like.refuses_slot_memory_at_runtime() {
            return Err(ValueError::MemoryTrackingAtRuntime);
        }
        Ok(())
    }

    fn kept_number(&self, name: &'static str) -> Option<u32> {
        self.kept.get(name)?.parse().ok()
    }
}

fn contains(words: &[&str], wanted: &str) -> bool {
    words.iter().any(|word| word.eq_ignore_ascii_case(wanted))
}
