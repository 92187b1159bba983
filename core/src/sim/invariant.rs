//! What Redis Cluster promises, by name: the invariants of `check` and `settled` in plain words.

use super::{Action, HostIdx, World};

/// How long a repaired cluster may take to come to rest, in node timeouts.
const REST_TIMEOUTS: u64 = 6;

/// A promise.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, serde::Serialize, serde::Deserialize,
)]
pub enum Invariant {
    /// A master votes once in an epoch.
    OneVote,
    /// A vote, and the epoch of a request, are on disk before they leave.
    DiskFirst,
    /// An epoch has one winner.
    OneWinner,
    /// Who takes over has the votes of a majority.
    Majority,
    /// The epochs on a disk never fall.
    Epochs,
    /// A planned handover loses nothing, and neither does a master that went on running.
    Writes,
    /// A node's own state is consistent.
    Sound,
    /// Some time after the last repair all serve, and agree on the slots' owners.
    Agreement,
    /// Some time after a master has died all slots are served again, if there is a replica and a
    /// majority.
    Served,
}

/// Whether a promise is kept.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InvariantState {
    /// So far.
    Yes,
    /// It was broken.
    No,
    /// The cluster has not had the time yet.
    Open,
}

impl Invariant {
    /// All of them.
    pub const ALL: [Self; 9] = [
        Self::OneVote,
        Self::DiskFirst,
        Self::OneWinner,
        Self::Majority,
        Self::Epochs,
        Self::Writes,
        Self::Sound,
        Self::Agreement,
        Self::Served,
    ];

    /// Those that can break at any moment; the others need time to show.
    pub const AT_ONCE: [Self; 6] = [
        Self::OneVote,
        Self::DiskFirst,
        Self::OneWinner,
        Self::Majority,
        Self::Epochs,
        Self::Writes,
    ];

    /// A stable name.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::OneVote => "one-vote",
            Self::DiskFirst => "disk-first",
            Self::OneWinner => "one-winner",
            Self::Majority => "majority",
            Self::Epochs => "epochs",
            Self::Writes => "writes",
            Self::Sound => "sound",
            Self::Agreement => "agreement",
            Self::Served => "served",
        }
    }
}

impl World {
    /// Whether this promise is kept.
    #[must_use]
    pub fn keeps(&self, promise: Invariant) -> InvariantState {
        let is_kept = match promise {
            Invariant::Agreement => self.agrees(),
            Invariant::Served => {
                let hosts = (0_u16..).map(HostIdx).take(self.hosts().len());
                hosts.filter_map(|host| self.snapshot(host)).all(|view| view.serving.ok)
            }
            _ => {
                return if self.has_broken(promise) {
                    InvariantState::No
                } else {
                    InvariantState::Yes
                };
            }
        };
        if is_kept {
            return InvariantState::Yes;
        }
        let done = self.journal().iter().filter(|entry| entry.at <= self.now());
        let last = done.filter(|entry| is_change(&entry.action)).map(|entry| entry.at).max();
        let rest_ms = REST_TIMEOUTS * self.node_timeout_ms();
        if self.now().ms_since(last.unwrap_or_default()) < rest_ms {
            InvariantState::Open
        } else {
            InvariantState::No
        }
    }
}

/// Whether the cluster must recover from it.
fn is_change(action: &Action) -> bool {
    action.is_deed()
        && !matches!(
            action,
            Action::App(_) | Action::AppEnds(_) | Action::PlainApp(..) | Action::AppWith(..)
        )
}
