//! The other replicas follow the new master: a few at a time, since each gets all its data anew and
//! answers nobody meanwhile (`parallel-syncs`).

use super::{is_over, next, tell_to_follow};
use crate::{
    io::Level,
    sentinel::{
        Ctx, events,
        state::{InstanceKind, InstanceRef, Move, Step},
    },
    time::Instant,
};

/// Tells those whose turn it is; ends when all are there, or when the time is over.
pub(super) fn step(ctx: &mut Ctx<'_>, master: usize, since: Instant) {
    let now = ctx.now.mono;
    let Some(promoted) = ctx.state.masters[master].promoted() else { return };
    let target = ctx.state.masters[master].replicas[promoted].site.clone();
    let places = (0..ctx.state.masters[master].replicas.len()).filter(|place| *place != promoted);
    let under_way = |replica: &crate::sentinel::state::Instance| {
        matches!(replica.move_, Move::Sent(_) | Move::Syncing)
    };
    let mut busy = ctx.state.masters[master].replicas.iter().filter(|one| under_way(one)).count();
    let at_a_time = usize::try_from(ctx.state.masters[master].options.parallel_syncs).unwrap_or(0);
    for place in places.clone() {
        if busy >= at_a_time {
            break;
        }
        let at = InstanceRef { master, who: InstanceKind::Replica(place) };
        match ctx.state.one(at).move_ {
            Move::Due if !ctx.state.one(at).link.is_broken(at.who) => {
                if tell_to_follow(ctx, at, Some(&target)) {
                    ctx.state.one_mut(at).move_ = Move::Sent(now);
                    events::about(ctx, Level::Notice, "+slave-reconf-sent", at);
                    busy += 1;
                }
            }
            Move::Sent(then) if now.ms_since(then) > ctx.state.periods.reconfigure() => {
                ctx.state.one_mut(at).move_ = Move::Done;
                events::about(ctx, Level::Notice, "-slave-reconf-sent-timeout", at);
                // Perhaps it never heard of it.
                let is_there = !ctx.state.one(at).link.is_broken(at.who);
                if is_there && tell_to_follow(ctx, at, Some(&target)) {
                    events::about(ctx, Level::Notice, "+slave-reconf-sent", at);
                }
            }
            Move::Due | Move::Sent(_) | Move::Syncing | Move::Done => {}
        }
    }
    let replicas = &ctx.state.masters[master].replicas;
    if replicas[promoted].is_down() {
        return;
    }
    let is_late = is_over(ctx, master, since);
    let waits = |place: &usize| replicas[*place].move_ != Move::Done && !replicas[*place].is_down();
    if places.clone().any(|place| waits(&place)) && !is_late {
        return;
    }
    if is_late {
        events::about(
            ctx,
            Level::Warning,
            "+failover-end-for-timeout",
            InstanceRef::master(master),
        );
    }
    events::about(ctx, Level::Warning, "+failover-end", InstanceRef::master(master));
    if is_late {
        for place in places {
            let at = InstanceRef { master, who: InstanceKind::Replica(place) };
            let one = ctx.state.one(at);
            if one.move_ == Move::Due
                && !one.link.is_broken(at.who)
                && tell_to_follow(ctx, at, Some(&target))
            {
                events::about(ctx, Level::Notice, "+slave-reconf-sent-be", at);
            }
        }
    }
    next(ctx, master, Step::Switch);
}
