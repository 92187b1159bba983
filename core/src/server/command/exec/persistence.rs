//! SAVE, BGSAVE, BGREWRITEAOF, LASTSAVE, SHUTDOWN, DEBUG RELOAD and DEBUG LOADAOF.

use super::is_keyword;
use crate::{
    io::{DiskOrder, Effect, ReloadFrom},
    server::{
        Ctx,
        command::{Call, Outcome, checks::LOADING},
        handlers::persistence::{self, ShutdownOptions},
    },
};

/// `SAVE`, which blocks only the calling client.
pub(in crate::server::command) fn save(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    match persistence::save(ctx, call.client) {
        Ok(()) => call.outcome = Outcome::Blocked,
        Err(text) => call.reply.error(text),
    }
}

/// `BGSAVE [SCHEDULE]`
pub(in crate::server::command) fn bgsave(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let schedule = match call.args {
        [_] => false,
        [_, arg] if is_keyword(arg, "SCHEDULE") => true,
        _ => return call.syntax_error(),
    };
    match persistence::bgsave(ctx, schedule) {
        Ok(text) => call.reply.simple(text),
        Err(text) => call.reply.error(text),
    }
}

/// `BGREWRITEAOF`
pub(in crate::server::command) fn bgrewriteaof(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    match persistence::bgrewrite(ctx) {
        Ok(text) => call.reply.simple(text),
        Err(text) => call.reply.error(text),
    }
}

/// `LASTSAVE`
pub(in crate::server::command) fn lastsave(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let saved = ctx.state.persist.rdb.saved_wall.secs();
    call.reply.integer(i64::try_from(saved).unwrap_or(i64::MAX));
}

/// `SHUTDOWN [NOSAVE|SAVE] [NOW] [FORCE] [FAILOVER] [ABORT]`. There is no reply unless the shutdown
/// fails.
pub(in crate::server::command) fn shutdown(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let has = |name: &str| call.args.iter().skip(1).any(|arg| is_keyword(arg, name));
    let failover = has("FAILOVER") && ctx.state.config.behavior().hands_over_at_shutdown;
    let known = call.args.iter().skip(1).all(|arg| {
        ["NOSAVE", "SAVE", "NOW", "FORCE", "ABORT"].iter().any(|name| is_keyword(arg, name))
            || (failover && is_keyword(arg, "FAILOVER"))
    });
    if !known || (has("SAVE") && has("NOSAVE")) {
        return call.syntax_error();
    }
    if has("ABORT") {
        if call.args.iter().skip(1).any(|arg| !is_keyword(arg, "ABORT")) {
            return call.syntax_error();
        }
        return if persistence::abort(ctx) {
            call.reply.ok();
        } else {
            call.reply.error("ERR No shutdown in progress.");
        };
    }
    if failover && !ctx.state.config.cluster_enabled {
        return call.reply.error("ERR SHUTDOWN FAILOVER is only supported in cluster mode.");
    }
    let save = match (has("SAVE"), has("NOSAVE")) {
        (true, _) => Some(true),
        (_, true) => Some(false),
        (false, false) => None,
    };
    persistence::shut_down(
        ctx,
        call.client,
        ShutdownOptions { save, force: has("FORCE"), now: has("NOW"), failover },
    );
    call.outcome = Outcome::Blocked;
}

/// `DEBUG RELOAD [MERGE] [NOFLUSH] [NOSAVE]`: saves a snapshot and loads it again.
pub(super) fn debug_reload(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let mut saves = true;
    for arg in call.args.iter().skip(2) {
        if is_keyword(arg, "NOSAVE") {
            saves = false;
        } else {
            return call.reply.error(
                "ERR DEBUG RELOAD only supports the MERGE, NOFLUSH and NOSAVE options; MERGE and \
                 NOFLUSH are not supported yet.",
            );
        }
    }
    let Some(client) = call.client else { return };
    let dataset = saves.then(|| persistence::freeze(ctx));
    reload(ctx, call, Effect::Disk(DiskOrder::Reload { client, from: ReloadFrom::Rdb(dataset) }));
}

/// `DEBUG LOADAOF`: replaces the dataset with the contents of the AOF.
pub(super) fn debug_loadaof(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let Some(client) = call.client else { return };
    reload(ctx, call, Effect::Disk(DiskOrder::Reload { client, from: ReloadFrom::Aof }));
}

fn reload(ctx: &mut Ctx<'_>, call: &mut Call<'_>, effect: Effect) {
    if ctx.state.persist.loading.is_some() {
        return call.reply.error(LOADING);
    }
    // Buffered writes must reach the AOF before it is read.
    persistence::flush_aof(ctx);
    ctx.out.push(effect);
    call.outcome = Outcome::Blocked;
}
