//! `slotscope-like`: which server a node behaves like, and what follows from that.
//!
//! No rule compares versions. It asks [`VersionBehavior`] or a method of [`Version`] one question, so that a new
//! version changes this file and nothing else.

/// The names that `slotscope-like` takes, in the order of [`Version::ALL`].
pub(super) const NAMES: &[&str] = &["slotscope", "redis-7.0", "redis-8", "valkey-9"];

/// A server to behave like.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Version {
    /// Redis 7.0, but for the differences that `docs/differences.md` lists.
    #[default]
    Slotscope,
    /// Redis 7.0, also where it is less kind than that.
    Redis7,
    /// Redis 8, as of 8.8.
    Redis8,
    /// Valkey 9, as of 9.1.
    Valkey9,
}

/// What differs between versions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VersionBehavior {
    /// It knows `CLUSTER MIGRATESLOTS`, and takes slots that move that way.
    pub moves_slots_at_once: bool,
    /// It answers no client while it waits for the answer to a `MIGRATE`.
    pub stops_for_migrate: bool,
    /// Its heartbeats tell which nodes it has forgotten.
    pub spreads_forgetting: bool,
    /// It forgets a node when it hears that another one has.
    pub hears_forgetting: bool,
    /// It votes on the successor of one master only once in two node timeouts.
    pub pauses_between_votes: bool,
    /// It tells a replica that asks for a vote with an old config epoch the new one.
    pub corrects_candidates: bool,
    /// It votes in the first two seconds after its start.
    pub votes_at_once: bool,
    /// Only masters that own slots can report a failure, and they count as soon as they suspect a node.
    pub only_voters_report: bool,
    /// Replicas take turns to ask for votes, and the first of them does not wait.
    pub queues_for_elections: bool,
    /// Its last election, with its votes, still counts after its role has changed.
    pub keeps_last_election: bool,
    /// It starts another election at once if an operator asks, or if the last one cannot be won any more.
    pub restarts_elections: bool,
    /// It tells all nodes at once when it has become a replica.
    pub announces_new_master: bool,
    /// It has `cluster-manual-failover-timeout`.
    pub sets_manual_timeout: bool,
    /// It has `SHUTDOWN FAILOVER`.
    pub hands_over_at_shutdown: bool,
    /// `CONFIG SET` refuses the word `failover` in `shutdown-on-sigterm` and `shutdown-on-sigint`.
    pub refuses_failover_on_signal: bool,
    /// The words of its log.
    pub wording: Wording,
}

/// Whose words a log has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wording {
    /// Those of Redis 7.0.
    Redis7,
    /// Brackets behind the names of nodes; only trouble is a warning.
    Redis8,
    /// The same with addresses in the brackets, and its own word for a master.
    Valkey,
}

impl Version {
    /// All of them.
    pub const ALL: [Self; 4] = [Self::Slotscope, Self::Redis7, Self::Redis8, Self::Valkey9];

    /// Its name in a configuration.
    #[must_use]
    pub const fn name(self) -> &'static str {
        NAMES[self as usize]
    }

    /// The version of this name.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|version| version.name() == name)
    }

    /// It marks a node as FAIL, and tells the others, as soon as another ID answers at that node's address.
    pub(crate) const fn fails_replaced_nodes(self) -> bool {
        matches!(self, Self::Valkey9)
    }

    /// It logs an address that it learns from gossip, and replicates from there if it is its master's.
    pub(crate) const fn replicates_from_gossiped_address(self) -> bool {
        matches!(self, Self::Valkey9)
    }

    /// A replica ends its shard subscriptions when it is promoted or follows another master.
    pub(crate) const fn unsubscribes_on_role_change(self) -> bool {
        matches!(self, Self::Redis8 | Self::Valkey9)
    }

    /// A cluster master that becomes a replica redirects its blocked clients and keeps them connected.
    pub(crate) const fn redirects_blocked_clients(self) -> bool {
        matches!(self, Self::Valkey9)
    }

    /// How it behaves.
    #[must_use]
    pub const fn manners(self) -> VersionBehavior {
        let valkey = matches!(self, Self::Valkey9);
        let redis = matches!(self, Self::Redis7 | Self::Redis8);
        let newer = matches!(self, Self::Redis8 | Self::Valkey9);
        VersionBehavior {
            moves_slots_at_once: matches!(self, Self::Slotscope | Self::Valkey9),
            stops_for_migrate: redis || valkey,
            spreads_forgetting: newer,
            hears_forgetting: !matches!(self, Self::Redis7),
            pauses_between_votes: !valkey,
            corrects_candidates: valkey,
            votes_at_once: !valkey,
            only_voters_report: valkey,
            queues_for_elections: valkey,
            keeps_last_election: redis,
            restarts_elections: valkey,
            announces_new_master: newer,
            sets_manual_timeout: valkey,
            hands_over_at_shutdown: valkey,
            refuses_failover_on_signal: redis,
            wording: match self {
                Self::Slotscope | Self::Redis7 => Wording::Redis7,
                Self::Redis8 => Wording::Redis8,
                Self::Valkey9 => Wording::Valkey,
            },
        }
    }
}
