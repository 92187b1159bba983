//! The guarantees of Redis Cluster that `check` and `settled` verify.

use super::{Action, HostIdx, World};

/// How long a repaired cluster may take to settle, in node timeouts.
const SETTLE_TIMEOUTS: u64 = 6;

/// A guarantee that the simulator checks.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, serde::Serialize, serde::Deserialize,
)]
pub enum Invariant {
    /// A master votes once in an epoch.
    OneVote,
    /// A vote, or the epoch of a vote request, is on disk before the message is sent.
    DiskFirst,
    /// An epoch has one winner.
    OneWinner,
    /// A promoted replica has the votes of a majority.
    Majority,
    /// Persisted epochs never decrease.
    Epochs,
    /// No acknowledged write is lost in a manual failover, or by a master that keeps running.
    Writes,
    /// A node's own state is consistent.
    Sound,
    /// Some time after the last repair, all nodes are running and agree on the slots' owners.
    Agreement,
    /// Some time after a master has died all slots are served again, if there is a replica and a
    /// majority.
    Served,
}

/// Whether an invariant holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InvariantState {
    /// It has held so far.
    Yes,
    /// It has been violated.
    No,
    /// It does not hold yet, but the cluster still has time to recover.
    Open,
}

impl Invariant {
    /// All invariants.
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

    /// The protocol's safety invariants, whose violation shows immediately.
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
    /// Checks an invariant.
    #[must_use]
    pub fn keeps(&self, invariant: Invariant) -> InvariantState {
        let holds = match invariant {
            Invariant::Agreement => self.views_agree(),
            Invariant::Served => {
                let hosts = (0_u16..).map(HostIdx).take(self.hosts().len());
                hosts.filter_map(|host| self.snapshot(host)).all(|view| view.serving.ok)
            }
            _ => {
                return if self.has_broken(invariant) {
                    InvariantState::No
                } else {
                    InvariantState::Yes
                };
            }
        };
        if holds {
            return InvariantState::Yes;
        }
        let done = self.journal().iter().filter(|entry| entry.at <= self.now());
        let last = done.filter(|entry| is_change(&entry.action)).map(|entry| entry.at).max();
        let settle_ms = SETTLE_TIMEOUTS * self.node_timeout_ms();
        if self.now().ms_since(last.unwrap_or_default()) < settle_ms {
            InvariantState::Open
        } else {
            InvariantState::No
        }
    }
}

/// Whether the cluster may need time to recover from this action.
fn is_change(action: &Action) -> bool {
    action.is_mutating()
        && !matches!(
            action,
            Action::App(_) | Action::AppEnds(_) | Action::PlainApp(..) | Action::AppWith(..)
        )
}
