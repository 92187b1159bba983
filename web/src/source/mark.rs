//! Maps the decisions of nodes to marks on the timeline.

use slotscope_core::explain::{ManualStep, Reason, SentinelStep};

use super::history::MarkKind;

pub(super) fn from_reason(reason: &Reason) -> Option<MarkKind> {
    match reason {
        Reason::Suspected { .. } => Some(MarkKind::Pfail),
        Reason::Fail(verdict) => verdict.failed.then_some(MarkKind::Fail),
        Reason::ElectionDelayed(_) | Reason::VotesAsked { .. } => Some(MarkKind::Election),
        Reason::Vote(_) => Some(MarkKind::Vote),
        Reason::Elected { .. } => Some(MarkKind::Elected),
        Reason::Serving(_) => Some(MarkKind::Serving),
        Reason::EpochCollision { .. } | Reason::EpochBumped { .. } => Some(MarkKind::Epoch),
        Reason::Demoted(_) => Some(MarkKind::Demoted),
        Reason::Sentinel(verdict) => from_sentinel_step(verdict.step),
        Reason::Migration(verdict) => verdict.refused.is_none().then_some(MarkKind::Demoted),
        Reason::Manual(verdict) => {
            matches!(verdict.step, ManualStep::Asked(_)).then_some(MarkKind::Election)
        }
        Reason::NotSuspected { .. }
        | Reason::Trusted { .. }
        | Reason::Reported { .. }
        | Reason::ReportWithdrawn { .. }
        | Reason::FailHeard { .. }
        | Reason::Forgive(_)
        | Reason::RankWorse { .. }
        | Reason::ElectionWaits(_)
        | Reason::VoteCounted { .. }
        | Reason::EpochAdopted { .. }
        | Reason::Claim(_)
        | Reason::UpdateSent { .. }
        | Reason::UpdateHeard { .. }
        | Reason::RoleHeard { .. }
        | Reason::Learned { .. }
        | Reason::HandshakeDone { .. }
        | Reason::HandshakeExpired { .. }
        | Reason::Synced { .. }
        | Reason::StillBanned { .. }
        | Reason::Moved { .. }
        | Reason::Ask { .. }
        | Reason::TryAgain { .. }
        | Reason::ClusterDown { .. }
        | Reason::CrossSlot { .. } => None,
    }
}

/// Maps a sentinel's decision to the mark of its cluster equivalent.
const fn from_sentinel_step(step: SentinelStep) -> Option<MarkKind> {
    match step {
        SentinelStep::Sdown => Some(MarkKind::Pfail),
        SentinelStep::Odown => Some(MarkKind::Fail),
        SentinelStep::Stands => Some(MarkKind::Election),
        SentinelStep::Vote => Some(MarkKind::Vote),
        SentinelStep::Leads => Some(MarkKind::Elected),
        SentinelStep::Corrects => Some(MarkKind::Demoted),
        SentinelStep::SdownOver
        | SentinelStep::OdownOver
        | SentinelStep::VoteHeard
        | SentinelStep::GivesUp
        | SentinelStep::Picks
        | SentinelStep::Promoted
        | SentinelStep::Switched => None,
    }
}
