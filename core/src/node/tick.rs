//! Timers: the cluster cron, the replication cron and expiry.

use crate::{
    cluster::{
        rules::ping,
        state::{CRON_PERIOD_MS, ClusterState},
    },
    server::{
        Ctx, command,
        handlers::{expiry, migrate, persistence, replication},
    },
};

/// Runs the timers that are due.
pub(super) fn wake(ctx: &mut Ctx<'_>, cluster: &mut ClusterState) {
    let now = ctx.now.mono;
    ctx.state.pauses.expire(now);
    if now >= ctx.state.migrations.next_deadline() {
        migrate::expire(ctx);
    }
    command::expire_blocked_clients(ctx);
    if now >= ctx.state.repl.next_deadline() {
        replication::cron(ctx);
    }
    if now < cluster.next_tick {
        return;
    }
    if ctx.state.config.cluster_enabled {
        // One tick, however late: a node that slept does not catch up on missed ones.
        ping::tick(&mut ctx.with(cluster));
        // The statistics of a slot start again if it leaves this shard and comes back.
        let slots = cluster.advertised_slots();
        ctx.state.command_stats.slots.retain(|slot, _| slots.contains(*slot));
    } else {
        cluster.next_tick = now.plus_ms(CRON_PERIOD_MS);
    }
    command::redirect_blocked_clients(ctx, cluster);
    expiry::active_expire_cycle(ctx);
    persistence::cron(ctx);
    ctx.state.stats.sample(now);
}
