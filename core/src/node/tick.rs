//! Timers: the cluster cron, the replication cron and expiry.

use crate::{
    cluster::{
        rules::ping,
        state::{CRON_PERIOD_MS, ClusterState},
    },
    server::{
        Ctx, command,
        rules::{expiry, migrate, persistence, replication},
    },
};

/// Runs the timers that are due.
pub(super) fn wake(ctx: &mut Ctx<'_>, cluster: &mut ClusterState) {
    let now = ctx.now.mono;
    ctx.state.pauses.end_due(now);
    if now >= ctx.state.migrations.next_deadline() {
        migrate::expire(ctx);
    }
    command::end_waits(ctx);
    if now >= ctx.state.repl.next_deadline() {
        replication::cron(ctx);
    }
    if now < cluster.next_tick {
        return;
    }
    if ctx.state.config.cluster_enabled {
        // One tick, however late: a node that slept does not catch up on missed ones.
        ping::tick(&mut ctx.with(cluster));
    } else {
        cluster.next_tick = now.plus_ms(CRON_PERIOD_MS);
    }
    command::send_away(ctx, cluster);
    expiry::expire(ctx);
    persistence::cron(ctx);
}
