//! `slotscope-break`: guards that can be switched off on purpose, to see what each is for.
//!
//! A *guard* is a safety check in the protocol. Every guard of the vote, claim and epoch rules has
//! a name here, as does each guard of Sentinel's election. A test disables them one by one and
//! shows which scenario or seed detects it. Each costs one byte comparison on a cold path.

/// Makes the type, the names and the list of all guards from one table.
macro_rules! guards {
    ($($(#[$about:meta])* $guard:ident = $name:literal,)*) => {
        /// The safety check that is switched off, if any. For lessons and for testing the checkers;
        /// never use it in production.
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
        pub enum DisabledGuard {
            $($(#[$about])* $guard,)*
        }

        /// The names that `slotscope-break` takes.
        pub const NAMES: &[&str] = &[$($name),*];

        const VARIANTS: &[DisabledGuard] = &[$(DisabledGuard::$guard),*];
    };
}

// In order: cluster, Sentinel, single server, atomic slot migration.
guards! {
    /// All guards are on.
    #[default]
    Nothing = "nothing",
    /// All nodes vote, including replicas and masters without slots.
    NoVoteRights = "no-vote-rights",
    /// Requests of an earlier epoch get votes.
    NoVoteEpoch = "no-vote-epoch",
    /// A voter remembers neither the epoch of its vote nor the master that it concerned.
    NoLastVoteEpoch = "no-last-vote-epoch",
    /// Masters that ask get votes.
    NoVoteReplica = "no-vote-replica",
    /// Replicas of a master that the voter does not know get votes.
    NoVoteMasterKnown = "no-vote-master-known",
    /// Replicas of a living master get votes.
    NoVoteMasterFailed = "no-vote-master-failed",
    /// The same master may be replaced again at once.
    NoVotePause = "no-vote-pause",
    /// Replicas that do not know the newest owners of their slots get votes.
    NoVoteClaims = "no-vote-claims",
    /// One vote is enough.
    NoQuorum = "no-quorum",
    /// Votes of nodes without slots count.
    NoCountRights = "no-count-rights",
    /// Votes of an earlier election count.
    NoCountEpoch = "no-count-epoch",
    /// A candidate asks in the current epoch, and takes no new one.
    NoElectionEpoch = "no-election-epoch",
    /// Votes and vote requests are sent before they are on disk.
    NoBarrier = "no-barrier",
    /// Every claim wins, however old.
    NoClaimEpoch = "no-claim-epoch",
    /// A claim takes slots that this node is importing.
    NoClaimImporting = "no-claim-importing",
    /// Slots that their owner no longer claims cannot be taken by others.
    NoClaimGivenUp = "no-claim-given-up",
    /// A master without slots stays a master.
    NoFollow = "no-follow",
    /// A replica stays with a master that became a replica.
    NoGrandmaster = "no-grandmaster",
    /// Keys of lost slots stay.
    NoCleanSlots = "no-clean-slots",
    /// A node that claims slots it has lost gets no UPDATE.
    NoUpdate = "no-update",
    /// An UPDATE is accepted, however old.
    NoUpdateEpoch = "no-update-epoch",
    /// The current epoch of others is not adopted.
    NoEpochAdopted = "no-epoch-adopted",
    /// Newer config epochs of others are not adopted.
    NoConfigEpochAdopted = "no-config-epoch-adopted",
    /// Two masters keep the same config epoch.
    NoCollision = "no-collision",
    /// Of two masters with the same config epoch both move on.
    NoCollisionOrder = "no-collision-order",
    /// The highest epoch is raised again by each import.
    NoBumpOnce = "no-bump-once",
    /// A sentinel votes for every candidate in an epoch.
    SentinelNoOneVote = "sentinel-no-one-vote",
    /// Sentinels that ask in an earlier epoch get votes.
    SentinelNoVoteEpoch = "sentinel-no-vote-epoch",
    /// A sentinel does not save its vote.
    SentinelNoSavedVote = "sentinel-no-saved-vote",
    /// A sentinel's own vote is enough to lead a failover.
    SentinelNoMajority = "sentinel-no-majority",
    /// Votes of an earlier epoch count.
    SentinelNoCountEpoch = "sentinel-no-count-epoch",
    /// One sentinel's opinion is enough to begin a failover.
    SentinelNoQuorum = "sentinel-no-quorum",
    /// A sentinel that has voted for another one may start its own election immediately.
    SentinelNoPause = "sentinel-no-pause",
    /// A sentinel believes every address of a master, however old.
    SentinelNoConfigEpoch = "sentinel-no-config-epoch",
    /// Replies are sent before their writes are in the append only file.
    NoWriteFirst = "no-write-first",
    /// A node gives slots away and takes others at the same time.
    NoMoveOneWay = "no-move-one-way",
    /// The target claims the slots one by one.
    NoMoveOneClaim = "no-move-one-claim",
    /// The source keeps claiming the slots after authorising the handoff.
    NoMoveSilence = "no-move-silence",
    /// The target does not announce the new slots before its next heartbeat.
    NoMovePong = "no-move-pong",
    /// The target chooses its new epoch without considering the source's.
    NoMoveEpoch = "no-move-epoch",
    /// The target takes the slots however late the authorisation arrives.
    NoMoveDeadline = "no-move-deadline",
    /// As `NoMoveDeadline`, and the source accepts writes again when its pause ends, as Valkey 9.1
    /// does.
    NoMoveDoubt = "no-move-doubt",
    /// A source that keeps the slots of a dead target keeps its epoch, too.
    NoMoveOutbid = "no-move-outbid",
}

const FIRST_SENTINEL_GUARD: usize = DisabledGuard::SentinelNoOneVote as usize;
const FIRST_SERVER_GUARD: usize = DisabledGuard::NoWriteFirst as usize;

/// The guards of clusters, by name.
pub const GUARDS: &[&str] = NAMES.split_at(FIRST_SENTINEL_GUARD).0;

/// The guards of sentinels, by name.
pub const SENTINEL_GUARDS: &[&str] =
    NAMES.split_at(FIRST_SERVER_GUARD).0.split_at(FIRST_SENTINEL_GUARD).1;

/// The guards of atomic slot migration, by name.
pub const MOVE_GUARDS: &[&str] = NAMES.split_at(DisabledGuard::NoMoveOneWay as usize).1;

impl DisabledGuard {
    /// The guards of clusters and sentinels, in the order of [`GUARDS`] and [`SENTINEL_GUARDS`].
    pub const ALL: [Self; FIRST_SERVER_GUARD] =
        *VARIANTS.first_chunk().expect("they are a part of all");

    /// Its name.
    #[must_use]
    pub fn name(self) -> &'static str {
        NAMES.get(self as usize).copied().unwrap_or("nothing")
    }

    /// Looks up a guard by name. An unknown name gives [`DisabledGuard::Nothing`].
    #[must_use]
    pub fn of(name: &str) -> Self {
        let named = NAMES.iter().zip(VARIANTS).find(|(known, _)| **known == name);
        named.map_or(Self::Nothing, |(_, guard)| *guard)
    }

    /// Whether `guard` is still active under this setting.
    #[must_use]
    pub fn enforces(self, guard: Self) -> bool {
        self != guard
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn guard_names_are_unique_and_round_trip() {
        assert!(SENTINEL_GUARDS.iter().all(|name| name.starts_with("sentinel-")));
        assert!(GUARDS.iter().all(|name| !name.starts_with("sentinel-")));
        for (name, guard) in NAMES.iter().zip(VARIANTS) {
            assert_eq!((DisabledGuard::of(name), guard.name()), (*guard, *name));
        }
        assert_eq!(DisabledGuard::of("no-such-guard"), DisabledGuard::Nothing);
    }
}
