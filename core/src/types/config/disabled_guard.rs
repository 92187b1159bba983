//! `slotscope-break`: guards that can be switched off on purpose, to see what each is for.
//!
//! Every guard of the vote, claim and epoch rules has a name here, and so has each of the election among
//! sentinels. A test switches them off one by
//! one and shows which scenario or seed notices it. All of them are on cold paths: a comparison of
//! one byte where a vote, a claim or an epoch is judged.

/// Makes the type, the names and the list of all guards from one table.
macro_rules! guards {
    ($($(#[$about:meta])* $guard:ident = $name:literal,)*) => {
        /// A core without one of its guards. For lessons and tests of the tests; never in production.
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
        pub enum DisabledGuard {
            $($(#[$about])* $guard,)*
        }

        /// The names that `slotscope-break` takes.
        pub const NAMES: &[&str] = &[$($name),*];

        const EVERY: &[DisabledGuard] = &[$(DisabledGuard::$guard),*];
    };
}

// Those of clusters, then those of sentinels, of a single server, and of slots that move at once.
guards! {
    /// All guards are on.
    #[default]
    Nothing = "nothing",
    /// Everybody votes, replicas and masters without slots too.
    NoVoteRights = "no-vote-rights",
    /// Requests of an earlier epoch get votes.
    NoVoteEpoch = "no-vote-epoch",
    /// A voter does not remember that it voted: neither in which epoch nor about whom.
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
    /// Votes of those who own no slots count.
    NoCountRights = "no-count-rights",
    /// Votes of an earlier election count.
    NoCountEpoch = "no-count-epoch",
    /// A candidate asks in the current epoch, and takes no new one.
    NoElectionEpoch = "no-election-epoch",
    /// Votes and requests leave before they are on disk.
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
    /// A sentinel votes for everybody who asks in an epoch.
    SentinelNoOneVote = "sentinel-no-one-vote",
    /// Sentinels that ask in an earlier epoch get votes.
    SentinelNoVoteEpoch = "sentinel-no-vote-epoch",
    /// A sentinel does not write down that it voted.
    SentinelNoSavedVote = "sentinel-no-saved-vote",
    /// A sentinel's own vote is enough to lead a failover.
    SentinelNoMajority = "sentinel-no-majority",
    /// Votes of an earlier epoch count.
    SentinelNoCountEpoch = "sentinel-no-count-epoch",
    /// One sentinel's opinion is enough to begin a failover.
    SentinelNoQuorum = "sentinel-no-quorum",
    /// Whoever voted for another sentinel asks for votes itself at once.
    SentinelNoPause = "sentinel-no-pause",
    /// A sentinel believes every address of a master, however old.
    SentinelNoConfigEpoch = "sentinel-no-config-epoch",
    /// Replies leave before their writes are in the append only file.
    NoWriteFirst = "no-write-first",
    /// A node gives slots away and takes others at the same time.
    NoMoveOneWay = "no-move-one-way",
    /// The target claims the slots one by one.
    NoMoveOneClaim = "no-move-one-claim",
    /// The source goes on claiming the slots after its go-ahead.
    NoMoveSilence = "no-move-silence",
    /// The target takes the slots, and tells nobody before its next heartbeat.
    NoMovePong = "no-move-pong",
    /// The target chooses its new epoch without the source's word about its own.
    NoMoveEpoch = "no-move-epoch",
    /// The target takes the slots however late the go-ahead comes.
    NoMoveDeadline = "no-move-deadline",
    /// The same, and the source takes writes again when its pause is over, as Valkey 9.1 does.
    NoMoveDoubt = "no-move-doubt",
    /// A source that keeps the slots of a dead target keeps its epoch, too.
    NoMoveOutbid = "no-move-outbid",
}

const OF_SENTINELS: usize = DisabledGuard::SentinelNoOneVote as usize;
const OF_SERVERS: usize = DisabledGuard::NoWriteFirst as usize;

/// The guards of clusters, by name.
pub const GUARDS: &[&str] = NAMES.split_at(OF_SENTINELS).0;

/// The guards of sentinels, by name.
pub const SENTINEL_GUARDS: &[&str] = NAMES.split_at(OF_SERVERS).0.split_at(OF_SENTINELS).1;

/// The guards of slots that move at once, by name.
pub const MOVE_GUARDS: &[&str] = NAMES.split_at(DisabledGuard::NoMoveOneWay as usize).1;

impl DisabledGuard {
    /// Those of clusters and of sentinels, in the order of their names.
    pub const ALL: [Self; OF_SERVERS] = *EVERY.first_chunk().expect("they are a part of all");

    /// Its name.
    #[must_use]
    pub fn name(self) -> &'static str {
        NAMES.get(self as usize).copied().unwrap_or("nothing")
    }

    /// The guard of this name; [`DisabledGuard::Nothing`] for a word that is none.
    #[must_use]
    pub fn of(name: &str) -> Self {
        let named = NAMES.iter().zip(EVERY).find(|(known, _)| **known == name);
        named.map_or(Self::Nothing, |(_, one)| *one)
    }

    /// Whether the guard `this` is on.
    #[must_use]
    pub fn stands(self, this: Self) -> bool {
        self != this
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_guard_has_a_name_of_its_own() {
        assert!(SENTINEL_GUARDS.iter().all(|name| name.starts_with("sentinel-")));
        assert!(GUARDS.iter().all(|name| !name.starts_with("sentinel-")));
        for (name, guard) in NAMES.iter().zip(EVERY) {
            assert_eq!((DisabledGuard::of(name), guard.name()), (*guard, *name));
        }
        assert_eq!(DisabledGuard::of("no-such-guard"), DisabledGuard::Nothing);
    }
}
