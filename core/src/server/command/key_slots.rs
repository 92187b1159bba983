//! Finds the slot of a request's keys and checks that this node serves it.

use alloc::vec::Vec;

use super::{
    Args,
    checks::{Caller, Rejection},
    exec::transaction,
    route,
    table::{self, Command},
};
use crate::{
    cluster::state::ClusterState,
    server::{Ctx, resp::ReplyBuf},
    slot::{Slot, key_slot},
};

/// Returns the common slot of the request's keys, or replies with a redirection or error.
///
/// For EXEC these are the keys of the whole transaction.
pub(super) fn route_request(
    ctx: &mut Ctx<'_>,
    cluster: &ClusterState,
    command: &'static Command,
    args: Args<'_>,
    caller: Caller,
    reply: &mut ReplyBuf,
) -> Result<Option<Slot>, Rejection> {
    if command.keys.is_empty() {
        if caller.in_multi && ctx.state.config.cluster_enabled && transaction::is_exec(command) {
            route_transaction(ctx, cluster, caller, reply)?;
        }
        return Ok(None);
    }
    if !ctx.state.config.cluster_enabled {
        return Ok(single_key_slot(command, args));
    }
    // Fast path: one key, in a stable slot of this node.
    if let Some(key) = command.single_key_index().and_then(|at| args.get(at)) {
        let slot = key_slot(key);
        if route::is_stable_and_mine(cluster, slot) {
            return Ok(Some(slot));
        }
    }
    let requests = [(command, args)];
    let query = route::Query::new(&requests, caller.readonly, caller.asking);
    let verdict = route::judge(ctx.state, cluster, ctx.now.wall, &query);
    match verdict {
        route::Verdict::Serve(slot) => Ok(slot),
        route::Verdict::Reject(reason) => {
            route::reply_error(ctx, cluster, reason, reply);
            Err(Rejection::Routing)
        }
    }
}

/// Routes all commands of a transaction together.
fn route_transaction(
    ctx: &mut Ctx<'_>,
    cluster: &ClusterState,
    caller: Caller,
    reply: &mut ReplyBuf,
) -> Result<(), Rejection> {
    let session = ctx.state.sessions.get(&caller.client);
    let Some(transaction) = session.and_then(|session| session.multi.as_deref()) else {
        return Ok(());
    };
    let args: Vec<Vec<&[u8]>> =
        transaction.queue.iter().map(|args| args.iter().map(Vec::as_slice).collect()).collect();
    let requests: Vec<(&Command, Args<'_>)> =
        args.iter().filter_map(|args| Some((table::lookup(args).ok()?, args.as_slice()))).collect();
    let query = route::Query::new(&requests, caller.readonly, caller.asking);
    match route::judge(ctx.state, cluster, ctx.now.wall, &query) {
        route::Verdict::Serve(_) => Ok(()),
        route::Verdict::Reject(reason) => {
            route::reply_error(ctx, cluster, reason, reply);
            Err(Rejection::Routing)
        }
    }
}

/// The slot of a request with exactly one key; several may differ outside of a cluster.
pub(super) fn single_key_slot(command: &'static Command, args: Args<'_>) -> Option<Slot> {
    let mut indexes = command.key_positions(args);
    let (at, _) = indexes.next()?;
    match indexes.next() {
        Some(_) => None,
        None => args.get(at).map(|key| key_slot(key)),
    }
}
