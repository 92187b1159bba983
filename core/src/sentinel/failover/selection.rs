//! Selects the replica to promote.
//!
//! A candidate must be reachable, and its link to the master must not have been down for much
//! longer than the master itself. Candidates are ranked by lowest `replica-priority`, then highest
//! replication offset, then lowest run ID. A replica with priority 0 is never selected.
//!
//! Spec: Redis Sentinel documentation, "Replica selection and priority".

use core::cmp::Reverse;

use alloc::{string::String, vec::Vec};

use crate::sentinel::{
    Ctx,
    events::Comparison,
    state::{Instance, InstanceKind},
};

/// How long a candidate's master link may have been down, in multiples of
/// `down-after-milliseconds`.
const LINK_DOWN_FACTOR: u64 = 10;

/// The selected replica.
pub(super) struct Selection {
    /// Index into the master's replicas.
    pub index: usize,
    /// The priorities of the replica and the runner-up. Both are equal if there is no runner-up.
    pub priorities: Comparison,
}

/// Returns the best eligible replica.
pub(super) fn select_replica(ctx: &Ctx<'_>, master: usize) -> Option<Selection> {
    let now = ctx.now.mono;
    let periods = &ctx.state.periods;
    let group = &ctx.state.masters[master];
    let down_ms = group.instance.sdown_since.map_or(0, |since| now.ms_since(since));
    let link_down_ms = group.options.down_after_ms.saturating_mul(LINK_DOWN_FACTOR) + down_ms;
    let info_ms = if group.instance.is_down() { 5 * periods.ping() } else { 3 * periods.info() };
    let is_eligible = |replica: &Instance| {
        !replica.is_down()
            && !replica.link.is_disconnected(InstanceKind::Replica(0))
            && now.ms_since(replica.link.last_available) <= 5 * periods.ping()
            && replica.report.priority != 0
            && replica.report.received_at.is_some_and(|at| now.ms_since(at) <= info_ms)
            && replica.report.link_down_ms <= link_down_ms
    };
    let rank = |replica: &Instance| -> (i64, Reverse<u64>, bool, String) {
        let report = &replica.report;
        let id = replica.id.to_ascii_lowercase();
        (report.priority, Reverse(report.offset), id.is_empty(), id)
    };
    let mut candidates: Vec<(usize, &Instance)> =
        group.replicas.iter().enumerate().filter(|(_, replica)| is_eligible(replica)).collect();
    candidates.sort_by_key(|(_, replica)| rank(replica));
    let priority = |at: usize| u64::try_from(candidates.get(at)?.1.report.priority).ok();
    let best = priority(0).unwrap_or(0);
    candidates.first().map(|(index, _)| Selection {
        index: *index,
        priorities: (best, priority(1).unwrap_or(best)),
    })
}
