//! FAILOVER: a master hands its role to one of its replicas, without losing a write.
//!
//! The master pauses writes until the target replica, or any replica, has caught up. It then sends
//! `PSYNC … FAILOVER`, which promotes the replica. If no replica catches up within `TIMEOUT`, the
//! failover is aborted, unless `FORCE` was given. If the replica rejects the request, this node
//! becomes a master again.
//!
//! Spec: Redis 7.0, FAILOVER; not in a cluster, which has `CLUSTER FAILOVER`.

use alloc::{format, string::String};

use super::{set_master, unset_master};
use crate::{
    endpoint::Target,
    io::Level,
    server::{
        Ctx,
        pauses::{Purpose, Scope},
        repl::{Failover, Repl},
    },
    time::Instant,
};

/// The options of FAILOVER.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct FailoverOptions {
    /// The replica to promote, or `None` for any.
    pub target: Option<(String, u16)>,
    /// How long to wait.
    pub timeout_ms: Option<u64>,
    /// Fail over even after the timeout.
    pub force: bool,
}

/// Starts a failover.
pub(crate) fn begin(ctx: &mut Ctx<'_>, options: FailoverOptions) -> Result<(), &'static str> {
    let repl = &ctx.state.repl;
    if repl.failover.is_some() {
        return Err("ERR FAILOVER already in progress.");
    }
    if repl.has_master() {
        return Err("ERR FAILOVER is not valid when server is a replica.");
    }
    if repl.replicas.is_empty() {
        return Err("ERR FAILOVER requires connected replicas.");
    }
    let FailoverOptions { target, timeout_ms, force } = options;
    if force && (timeout_ms.is_none() || target.is_none()) {
        return Err(
            "ERR FAILOVER with force option requires both a timeout and target HOST and IP.",
        );
    }
    let is_replica = |(ip, port): &(String, u16)| {
        repl.replicas.iter().any(|replica| replica.name.ip == *ip && replica.name.port == *port)
    };
    if target.as_ref().is_some_and(|target| !is_replica(target)) {
        return Err("ERR FAILOVER target HOST and PORT is not a replica.");
    }
    let until = timeout_ms.map_or(Instant::NEVER, |ms| ctx.now.mono.plus_ms(ms));
    let failover = Failover { target, until, force, hands_over: false };
    ctx.out.log(Level::Notice, || format!("FAILOVER requested to {}.", name(&failover)));
    let repl = &mut ctx.state.repl;
    repl.failover = Some(failover);
    // A PING would advance the offset that the replica has to reach.
    repl.is_stream_paused = true;
    ctx.state.pauses.pause(Purpose::Failover, Scope::Writes, Instant::NEVER);
    Ok(())
}

/// Aborts the failover and logs `reason`. Returns `false` if there is none.
pub(crate) fn abort(ctx: &mut Ctx<'_>, reason: &str) -> bool {
    let Some(failover) = clear(ctx) else { return false };
    ctx.out.log(Level::Notice, || format!("FAILOVER to {} aborted: {reason}", name(&failover)));
    if failover.hands_over {
        unset_master(ctx);
        ctx.state.config.replicaof = None;
    }
    true
}

/// Handles the target's reply to `PSYNC … FAILOVER`.
pub(crate) fn on_failover_reply(ctx: &mut Ctx<'_>, accepted: bool) {
    if ctx.state.repl.failover.as_ref().is_none_or(|failover| !failover.hands_over) {
        return;
    }
    if accepted {
        clear(ctx);
    } else {
        abort(ctx, "Failover target rejected psync request");
    }
}

/// Hands over or aborts once a replica has caught up or the wait has timed out.
pub(super) fn step(ctx: &mut Ctx<'_>) {
    let Repl { failover: Some(failover), replicas, offset, .. } = &ctx.state.repl else { return };
    if failover.hands_over {
        return;
    }
    let is_late = failover.until <= ctx.now.mono;
    if is_late && !failover.force {
        abort(ctx, "Replica never caught up before timeout");
        return;
    }
    let is_wanted = |ip: &str, port: u16| {
        failover.target.as_ref().is_none_or(|(host, wanted)| host == ip && port == *wanted)
    };
    let synced = replicas
        .iter()
        .find(|replica| replica.acked == *offset && is_wanted(&replica.name.ip, replica.name.port))
        .map(|replica| (replica.name.ip.clone(), replica.name.port));
    let (target, suffix) = match (synced, &failover.target) {
        (_, Some(target)) if is_late => (target.clone(), "time out exceeded, failing over."),
        (Some(target), _) => (target, "is synced, failing over."),
        (None, _) => return,
    };
    let prefix = if is_late { "FAILOVER to" } else { "Failover target" };
    ctx.out.log(Level::Notice, || format!("{prefix} {}:{} {suffix}", target.0, target.1));
    if let Some(failover) = &mut ctx.state.repl.failover {
        failover.hands_over = true;
        failover.target = Some(target.clone());
    }
    ctx.state.config.replicaof = Some(target.clone());
    set_master(ctx, Target::new(&target.0, target.1));
}

/// `PSYNC id offset FAILOVER`: the master hands its role to this replica, if both have the same
/// history.
pub(crate) fn take_over(ctx: &mut Ctx<'_>, id: &[u8]) -> Result<(), &'static str> {
    ctx.out.log(Level::Warning, || {
        format!("Failover request received for replid {}.", String::from_utf8_lossy(id))
    });
    if !ctx.state.repl.has_master() {
        return Err("ERR PSYNC FAILOVER can't be sent to a master.");
    }
    if !id.eq_ignore_ascii_case(ctx.state.repl.id.as_str().as_bytes()) {
        return Err("ERR PSYNC FAILOVER replid must match my replid.");
    }
    if ctx.state.config.cluster_enabled {
        // In a cluster the masters vote.
        return Err("ERR PSYNC FAILOVER is not for a cluster.");
    }
    unset_master(ctx);
    ctx.state.config.replicaof = None;
    ctx.out.log(Level::Notice, || "MASTER MODE enabled (failover request)".into());
    Ok(())
}

fn clear(ctx: &mut Ctx<'_>) -> Option<Failover> {
    let failover = ctx.state.repl.failover.take()?;
    ctx.state.repl.is_stream_paused = false;
    ctx.state.pauses.unpause(Purpose::Failover);
    Some(failover)
}

fn name(failover: &Failover) -> String {
    match &failover.target {
        Some((ip, port)) => format!("{ip}:{port}"),
        None => "any replica".into(),
    }
}
