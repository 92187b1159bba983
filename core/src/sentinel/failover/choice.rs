//! Which replica becomes the master?
//!
//! One that answers, and whose link to the master was not down for much longer than the master is.
//! Of those the one with the smallest `replica-priority`, then the one with the most data, then the
//! one with the smallest run id, so that there always is an answer. Priority 0 is never chosen.
//!
//! Spec: Redis Sentinel documentation, "Replica selection and priority".

use core::cmp::Reverse;

use alloc::{string::String, vec::Vec};

use crate::sentinel::{
    Ctx,
    events::Numbers,
    state::{Instance, InstanceKind},
};

/// So many times `down-after-milliseconds` a replica's link may have been down.
const LINK_DOWN_TIMES: u64 = 10;

/// The best replica.
pub(super) struct Choice {
    /// Its place.
    pub place: usize,
    /// Its priority, and that of the next best; twice its own if there is no other.
    pub priorities: Numbers,
}

/// The best replica, if one will do.
pub(super) fn best(ctx: &Ctx<'_>, master: usize) -> Option<Choice> {
    let now = ctx.now.mono;
    let periods = &ctx.state.periods;
    let one = &ctx.state.masters[master];
    let down_ms = one.own.sdown_since.map_or(0, |since| now.ms_since(since));
    let link_down_ms = one.options.down_after_ms.saturating_mul(LINK_DOWN_TIMES) + down_ms;
    let info_ms = if one.own.is_down() { 5 * periods.ping() } else { 3 * periods.info() };
    let may = |replica: &Instance| {
        !replica.is_down()
            && !replica.link.is_broken(InstanceKind::Replica(0))
            && now.ms_since(replica.link.worked) <= 5 * periods.ping()
            && replica.report.priority != 0
            && replica.report.at.is_some_and(|at| now.ms_since(at) <= info_ms)
            && replica.report.link_down_ms <= link_down_ms
    };
    let rank = |replica: &Instance| -> (i64, Reverse<u64>, bool, String) {
        let report = &replica.report;
        let id = replica.id.to_ascii_lowercase();
        (report.priority, Reverse(report.offset), id.is_empty(), id)
    };
    let mut good: Vec<(usize, &Instance)> =
        one.replicas.iter().enumerate().filter(|(_, replica)| may(replica)).collect();
    good.sort_by_key(|(_, replica)| rank(replica));
    let priority = |at: usize| u64::try_from(good.get(at)?.1.report.priority).ok();
    let own = priority(0).unwrap_or(0);
    good.first()
        .map(|(place, _)| Choice { place: *place, priorities: (own, priority(1).unwrap_or(own)) })
}
