//! `slotscope-like`: the server version that a node emulates.
//!
//! Rules never compare versions. They check a field of [`VersionBehavior`] or a method of
//! [`Version`], so that a new version changes only this file.

/// The names that `slotscope-like` takes, in the order of [`Version::ALL`].
pub(super) const NAMES: &[&str] = &["slotscope", "redis-7.0", "redis-8", "valkey-9"];

/// A server version to emulate.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Version {
    /// Redis 7.0, but for the differences that `docs/differences.md` lists.
    #[default]
    Slotscope,
    /// Redis 7.0, including quirks that the default avoids.
    Redis7,
    /// Redis 8, as of 8.8.
    Redis8,
    /// Valkey 9, as of 9.1.
    Valkey9,
}

/// The behaviour that differs between versions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VersionBehavior {
    /// Supports atomic slot migration (`CLUSTER MIGRATESLOTS`), as source and as target.
    pub moves_slots_at_once: bool,
    /// Serves no clients while `MIGRATE` waits for its reply.
    pub stops_for_migrate: bool,
    /// Sends the list of forgotten nodes in heartbeats.
    pub spreads_forgetting: bool,
    /// Forgets a node that another node reports as forgotten.
    pub hears_forgetting: bool,
    /// Votes for a replica of the same master at most once in two node timeouts.
    pub pauses_between_votes: bool,
    /// Sends an UPDATE to a candidate with an old config epoch.
    pub corrects_candidates: bool,
    /// Votes even in the first two seconds after starting.
    pub votes_at_once: bool,
    /// Only masters with slots can report a failure, and they check for a quorum as soon as they
    /// suspect a node.
    pub only_voters_report: bool,
    /// Replicas take turns to ask for votes, and the first of them does not wait.
    pub queues_for_elections: bool,
    /// Keeps the last election and its votes after a role change.
    pub keeps_last_election: bool,
    /// Starts a new election immediately for a manual failover, or if the last one can no longer be
    /// won.
    pub restarts_elections: bool,
    /// Notifies all nodes immediately after becoming a replica.
    pub announces_new_master: bool,
    /// Supports `cluster-manual-failover-timeout`.
    pub sets_manual_timeout: bool,
    /// Supports `SHUTDOWN FAILOVER`.
    pub hands_over_at_shutdown: bool,
    /// `CONFIG SET` refuses the word `failover` in `shutdown-on-sigterm` and `shutdown-on-sigint`.
    pub refuses_failover_on_signal: bool,
    /// The wording of log lines.
    pub wording: Wording,
}

/// The wording of log lines.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wording {
    /// As in Redis 7.0.
    Redis7,
    /// Adds brackets after node IDs, and logs only problems as warnings.
    Redis8,
    /// As Redis 8, with addresses in the brackets and Valkey's term for a master.
    Valkey,
}

impl Version {
    /// All versions.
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

    /// Whether a node is marked and announced as FAIL as soon as another ID answers at its address.
    pub(crate) const fn fails_replaced_nodes(self) -> bool {
        matches!(self, Self::Valkey9)
    }

    /// Whether an address learned from gossip is logged and, for this node's master, used for
    /// replication.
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

    /// Whether this version has a command or subcommand of the command table.
    pub(crate) fn has_command(self, name: &str) -> bool {
        match self {
            Self::Slotscope => true,
            Self::Redis7 => !matches!(name, "delex" | "delifeq" | "slot-stats"),
            Self::Redis8 => name != "delifeq",
            Self::Valkey9 => name != "delex",
        }
    }

    /// Whether SET has the option IFEQ.
    pub(crate) const fn has_set_ifeq(self) -> bool {
        !matches!(self, Self::Redis7)
    }

    /// Whether replicas get SET with its IFEQ. The default omits it, because Redis 7.0 must be able
    /// to read its stream and its AOF.
    pub(crate) const fn propagates_set_ifeq(self) -> bool {
        matches!(self, Self::Redis8 | Self::Valkey9)
    }

    /// Whether `cluster-slot-stats-enabled` takes groups of metrics, and not only yes or no.
    pub(crate) const fn selects_slot_metrics(self) -> bool {
        matches!(self, Self::Slotscope | Self::Redis8)
    }

    /// Whether `CONFIG SET` refuses to turn on slot statistics that include memory, as `yes` does.
    pub(crate) const fn refuses_slot_memory_at_runtime(self) -> bool {
        matches!(self, Self::Redis8)
    }

    /// The default of `lazyfree-lazy-user-del`.
    pub(crate) const fn deletes_lazily(self) -> bool {
        matches!(self, Self::Valkey9)
    }

    /// The behaviour of this version.
    #[must_use]
    pub const fn behavior(self) -> VersionBehavior {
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
