//! Points the remaining replicas at the new master, `parallel-syncs` at a time, because a replica
//! cannot serve clients while it resynchronizes.

use super::{has_timed_out, send_replicaof, set_step};
use crate::{
    io::Level,
    sentinel::{
        Ctx, events,
        state::{InstanceKind, InstanceRef, ReconfState, Step},
    },
    time::Instant,
};

/// Reconfigures the next replicas. Ends the failover when all are done or it times out.
pub(super) fn step(ctx: &mut Ctx<'_>, master: usize, since: Instant) {
    let now = ctx.now.mono;
    let Some(promoted) = ctx.state.masters[master].promoted_index() else { return };
    let target = ctx.state.masters[master].replicas[promoted].address.clone();
    let indexes = (0..ctx.state.masters[master].replicas.len()).filter(|index| *index != promoted);
    let is_in_progress = |replica: &crate::sentinel::state::Instance| {
        matches!(replica.reconf, ReconfState::Sent(_) | ReconfState::Syncing)
    };
    let mut busy = ctx.state.masters[master]
        .replicas
        .iter()
        .filter(|instance| is_in_progress(instance))
        .count();
    let parallel_syncs =
        usize::try_from(ctx.state.masters[master].options.parallel_syncs).unwrap_or(0);
    for index in indexes.clone() {
        if busy >= parallel_syncs {
            break;
        }
        let at = InstanceRef { master, kind: InstanceKind::Replica(index) };
        match ctx.state.instance(at).reconf {
            ReconfState::Pending if !ctx.state.instance(at).link.is_disconnected(at.kind) => {
                if send_replicaof(ctx, at, Some(&target)) {
                    ctx.state.instance_mut(at).reconf = ReconfState::Sent(now);
                    events::emit_for(ctx, Level::Notice, "+slave-reconf-sent", at);
                    busy += 1;
                }
            }
            ReconfState::Sent(then) if now.ms_since(then) > ctx.state.periods.reconfigure() => {
                ctx.state.instance_mut(at).reconf = ReconfState::Done;
                events::emit_for(ctx, Level::Notice, "-slave-reconf-sent-timeout", at);
                // The replica may never have received the command.
                let is_connected = !ctx.state.instance(at).link.is_disconnected(at.kind);
                if is_connected && send_replicaof(ctx, at, Some(&target)) {
                    events::emit_for(ctx, Level::Notice, "+slave-reconf-sent", at);
                }
            }
            ReconfState::Pending
            | ReconfState::Sent(_)
            | ReconfState::Syncing
            | ReconfState::Done => {}
        }
    }
    let replicas = &ctx.state.masters[master].replicas;
    if replicas[promoted].is_down() {
        return;
    }
    let is_late = has_timed_out(ctx, master, since);
    let is_pending =
        |index: &usize| replicas[*index].reconf != ReconfState::Done && !replicas[*index].is_down();
    if indexes.clone().any(|index| is_pending(&index)) && !is_late {
        return;
    }
    if is_late {
        events::emit_for(
            ctx,
            Level::Warning,
            "+failover-end-for-timeout",
            InstanceRef::master(master),
        );
    }
    events::emit_for(ctx, Level::Warning, "+failover-end", InstanceRef::master(master));
    if is_late {
        for index in indexes {
            let at = InstanceRef { master, kind: InstanceKind::Replica(index) };
            let instance = ctx.state.instance(at);
            if instance.reconf == ReconfState::Pending
                && !instance.link.is_disconnected(at.kind)
                && send_replicaof(ctx, at, Some(&target))
            {
                events::emit_for(ctx, Level::Notice, "+slave-reconf-sent-be", at);
            }
        }
    }
    set_step(ctx, master, Step::UpdateConfig);
}
