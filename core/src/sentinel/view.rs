//! A snapshot of a sentinel's state as plain data, for the UI, tests and predicates.

use alloc::{string::String, vec::Vec};

use super::{
    health,
    state::{Instance, Master, State, Step},
};
use crate::{endpoint::Addr, epoch::Epoch, id::NodeId};

/// The state of one sentinel at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct SentinelView {
    /// The sentinel's ID.
    pub id: NodeId,
    /// The highest epoch that the sentinel has seen.
    pub current_epoch: Epoch,
    /// Whether the sentinel is in TILT mode, in which it makes no decisions.
    pub is_tilted: bool,
    /// The monitored masters.
    pub masters: Vec<MasterView>,
}

/// A master, as one sentinel sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct MasterView {
    /// The name that clients ask for.
    pub name: String,
    /// The address that clients are given.
    pub addr: Addr,
    /// The server that the fields below describe. This is the old master until a failover ends.
    pub judged: Addr,
    /// The epoch of the failover that set `addr`.
    pub config_epoch: Epoch,
    /// Whether this sentinel considers the master down (SDOWN).
    pub is_down: bool,
    /// Whether a quorum considers the master down (ODOWN).
    pub is_agreed: bool,
    /// The number of sentinels known to consider the master down, including this one.
    pub agree: u32,
    /// The number of sentinels required for ODOWN.
    pub quorum: u32,
    /// The number of votes that form a majority.
    pub majority: u32,
    /// The leader and epoch of this sentinel's latest vote.
    pub vote: Option<(NodeId, Epoch)>,
    /// The failover that this sentinel has started, if any.
    pub failover: Option<FailoverView>,
    /// The known replicas, each with its SDOWN flag.
    pub replicas: Vec<(Addr, bool)>,
    /// The other sentinels, each with its SDOWN flag.
    pub sentinels: Vec<(Addr, bool)>,
}

/// A failover that one sentinel leads, or wants to lead.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct FailoverView {
    /// The current step.
    pub step: FailoverStep,
    /// The epoch of the failover.
    pub epoch: Epoch,
    /// Whether `SENTINEL FAILOVER` started it, so that it needs no votes.
    pub is_forced: bool,
}

/// The progress of a failover.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum FailoverStep {
    /// The sentinel is waiting for votes.
    Asks,
    /// The sentinel was elected and is promoting a replica.
    Promotes,
    /// The other replicas are being pointed at the new master.
    Moves,
}

/// Takes a snapshot of `state`.
pub(super) fn from_state(state: &State) -> SentinelView {
    SentinelView {
        id: state.id,
        current_epoch: Epoch(state.current_epoch),
        is_tilted: state.tilt_since.is_some(),
        masters: state.masters.iter().map(master_view).collect(),
    }
}

fn master_view(master: &Master) -> MasterView {
    let summarize = |instances: &[Instance]| {
        instances.iter().map(|instance| (instance.address.addr(), instance.is_down())).collect()
    };
    let count = |n: usize| u32::try_from(n).unwrap_or(u32::MAX);
    let leader = master.vote.leader.as_ref().and_then(|id| NodeId::from_bytes(id.as_bytes()));
    MasterView {
        name: master.name.clone(),
        addr: master.address().addr(),
        judged: master.instance.address.addr(),
        config_epoch: Epoch(master.config_epoch),
        is_down: master.instance.is_down(),
        is_agreed: master.odown_since.is_some(),
        agree: count(health::count_down_reports(master)),
        quorum: master.quorum,
        majority: count(master.voters() / 2 + 1),
        vote: leader.map(|leader| (leader, Epoch(master.vote.epoch))),
        failover: master.failover.as_ref().map(|failover| FailoverView {
            step: match failover.step {
                Step::WaitStart => FailoverStep::Asks,
                Step::SelectReplica | Step::SendReplicaofNoOne | Step::WaitPromotion => {
                    FailoverStep::Promotes
                }
                Step::ReconfReplicas | Step::UpdateConfig => FailoverStep::Moves,
            },
            epoch: Epoch(failover.epoch),
            is_forced: failover.is_forced,
        }),
        replicas: summarize(&master.replicas),
        sentinels: summarize(&master.sentinels),
    }
}
