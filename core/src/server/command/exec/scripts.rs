//! EVAL, its variants, and SCRIPT.
//!
//! A script is atomic like a transaction, and its commands are propagated together. The flags of
//! EVAL cannot describe a particular script, so the flags declared after `#!lua` replace them: see
//! [`with_script_flags`]. `host` checks each command that a script calls.
//!
//! Spec: Redis 7.0 documentation, "Scripting with Lua", "Script flags".
//! Differs from Redis: while a script runs for longer than `busy-reply-threshold`, only clients
//! that are already connected get a BUSY error, and commands that Redis would still run (QUIT,
//! RESET, REPLCONF) wait; so do the bus and all links. There is no debugger.

mod error;
mod host;
mod shebang;

use alloc::{
    string::{String, ToString as _},
    sync::Arc,
};

use self::{
    error::{CallError, LoadError},
    host::Host,
};
use super::{NOT_AN_INTEGER, info, is_keyword};
use crate::server::{
    Ctx,
    command::{Args, Call, Command, extra_rows::EXTRA_ROWS, statistics, table::flag},
    handlers::persistence,
    resp::parse_i64,
    script::{CachedScript, Ended, ScriptFlags, ScriptRun, Sha},
    state::ServerState,
};

/// The number of commands that run scripts. They come first in `EXTRA_ROWS`.
const EVAL_COMMANDS: usize = 4;
/// The combinations of the three script flags that affect command flags.
const FLAG_COMBINATIONS: usize = 8;

/// A variant of each EVAL command for every combination of script flags.
static EVAL_VARIANTS: [[Command; FLAG_COMBINATIONS]; EVAL_COMMANDS] = {
    let mut all = [[EXTRA_ROWS[0]; FLAG_COMBINATIONS]; EVAL_COMMANDS];
    let mut row = 0;
    while row < EVAL_COMMANDS {
        let mut bits = 0;
        while bits < FLAG_COMBINATIONS {
            let mut flags = EXTRA_ROWS[row].flags
                & !(flag::STALE | flag::DENYOOM | flag::WRITE | flag::MAY_REPLICATE);
            let (no_writes, allows_oom) = (bits & 1 != 0, bits & 2 != 0);
            if !no_writes {
                flags |= flag::WRITE;
            }
            if !no_writes && !allows_oom {
                flags |= flag::DENYOOM;
            }
            if bits & 4 != 0 {
                flags |= flag::STALE;
            }
            all[row][bits] = Command { flags, ..EXTRA_ROWS[row] };
            bits += 1;
        }
        row += 1;
    }
    all
};

/// Returns `command` with the flags that the request's script declares, if any.
pub(in crate::server::command) fn with_script_flags(
    state: &ServerState,
    command: &'static Command,
    args: Args<'_>,
) -> &'static Command {
    if !command.is_script() {
        return command;
    }
    let Some(row) = EXTRA_ROWS[..EVAL_COMMANDS].iter().position(|row| row.name == command.name)
    else {
        return command;
    };
    let text = args.get(1).copied().unwrap_or_default();
    let flags = if is_evalsha(command) {
        Sha::spelled(text).and_then(|sha| state.scripts.cache.get(&sha)).map(|cached| cached.flags)
    } else {
        shebang::parse(text).ok().map(|(flags, _)| flags)
    };
    match flags {
        Some(flags) if flags.declared => {
            let index = usize::from(flags.no_writes)
                | usize::from(flags.allow_oom) << 1
                | usize::from(flags.allow_stale) << 2;
            &EVAL_VARIANTS[row][index]
        }
        _ => command,
    }
}

fn is_evalsha(command: &Command) -> bool {
    command.name.starts_with("evalsha")
}

/// `EVAL script numkeys [key...] [arg...]`, and EVALSHA, EVAL_RO, EVALSHA_RO.
pub(in crate::server::command) fn eval(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let Some(client) = call.client else {
        return call.reply.error(&LoadError::NoEngine.to_string());
    };
    statistics::feed_monitors(ctx, client, call.args);
    let text = call.arg(1);
    let requested_sha = if is_evalsha(call.command) {
        let Some(sha) = Sha::spelled(text) else {
            return call.reply.error(&LoadError::NotCached.to_string());
        };
        Some(sha)
    } else {
        None
    };
    let Some(numkeys) = parse_i64(call.arg(2)) else { return call.reply.error(NOT_AN_INTEGER) };
    let rest = call.args.get(3..).unwrap_or_default();
    let Ok(numkeys) = usize::try_from(numkeys) else {
        return call.reply.error("ERR Number of keys can't be negative");
    };
    let Some((keys, args)) = rest.split_at_checked(numkeys) else {
        return call.reply.error("ERR Number of keys can't be greater than number of args");
    };
    let found = match requested_sha {
        Some(sha) if ctx.state.scripts.cache.contains_key(&sha) => Ok(sha),
        Some(_) => Err(LoadError::NotCached),
        None => compile_and_cache(ctx.state, text),
    };
    let cached = found.and_then(|sha| {
        let cached = ctx.state.scripts.cache.get(&sha).cloned().ok_or(LoadError::NotCached)?;
        Ok((sha, cached))
    });
    let (sha, cached) = match cached {
        Ok(cached) => cached,
        Err(error) => return call.reply.error(&error.to_string()),
    };
    let read_only = call.command.name.ends_with("_ro");
    if let Some(text) = start_error(ctx, cached.flags, read_only) {
        return call.reply.error(&text);
    }
    let Some(mut engine) = ctx.state.scripts.engine.0.take() else {
        return call.reply.error(&LoadError::NoEngine.to_string());
    };
    let limit_ms = ctx.state.config.busy_reply_threshold_ms;
    let config = &ctx.state.config;
    let patience_ms = config.cluster_enabled.then_some(config.cluster_node_timeout_ms);
    let script = ScriptRun { sha: &sha, body: &cached.body, keys, args, limit_ms, patience_ms };
    ctx.state.scripts.is_running = true;
    let database = ctx.state.store.selected_index();
    let mut host = Host::new(ctx, call.cluster, client, call.slot, cached.flags, read_only);
    let ended = engine.run(&script, &mut host, call.reply);
    call.outcome = host.outcome;
    ctx.state.scripts.is_running = false;
    // SELECT in a script has no effect after it.
    ctx.state.store.select(database);
    if let Some(session) = ctx.state.sessions.get_mut(&client) {
        session.database = database;
    }
    ctx.state.scripts.is_error_counted = ended == Ended::WithCountedError;
    ctx.state.scripts.engine.0 = Some(engine);
}

/// The error that prevents a script from starting, if any.
fn start_error(ctx: &Ctx<'_>, flags: ScriptFlags, read_only: bool) -> Option<String> {
    let config = &ctx.state.config;
    let is_replica = ctx.state.is_replica();
    let is_stale = is_replica && !config.replica_serve_stale_data && !ctx.state.repl.link_is_up();
    if !flags.declared {
        return is_stale.then(|| {
            "MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'."
                .into()
        });
    }
    if flags.no_cluster && config.cluster_enabled {
        return Some("ERR Can not run script on cluster, 'no-cluster' flag is set.".into());
    }
    if is_stale && !flags.allow_stale {
        return Some(
            "MASTERDOWN Link with MASTER is down, replica-serve-stale-data is set to 'no' and \
             'allow-stale' flag is not set on the script."
                .into(),
        );
    }
    if !flags.no_writes {
        if is_replica && config.replica_read_only {
            return Some("READONLY Can not run script with write flag on readonly replica".into());
        }
        if let Some(text) = disk_error(ctx) {
            return Some(text);
        }
        if read_only {
            return Some("ERR Can not execute a script with write flag using *_ro command.".into());
        }
        if host::lacks_good_replicas(ctx) {
            return Some(CallError::NoReplicas.to_string());
        }
    }
    let needs_memory = !flags.allow_oom && !flags.no_writes;
    (needs_memory && info::is_over_maxmemory(ctx.state)).then(|| {
        "OOM allow-oom flag is not set on the script, can not run it when used memory > \
         'maxmemory'"
            .into()
    })
}

/// The MISCONF error for a writing script, if there is a disk error.
fn disk_error(ctx: &Ctx<'_>) -> Option<String> {
    if ctx.state.persist.is_healthy() {
        return None;
    }
    let text = persistence::disk_error(ctx)?;
    let advice = "Writable scripts are blocked. Use 'no-writes' flag for read only scripts.";
    Some(match text.strip_prefix("MISCONF Errors writing to the AOF file: ") {
        Some(error) => alloc::format!(
            "MISCONF Redis is configured to persist data to AOF, but it's currently unable to \
             persist to disk. {advice} AOF error: {error}"
        ),
        None => alloc::format!(
            "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to \
             persist to disk. {advice}"
        ),
    })
}

/// Compiles a script and adds it to the cache.
fn compile_and_cache(state: &mut ServerState, text: &[u8]) -> Result<Sha, LoadError> {
    let sha = Sha::of(text);
    if state.scripts.cache.contains_key(&sha) {
        return Ok(sha);
    }
    let (flags, body) = shebang::parse(text)?;
    let engine = state.scripts.engine.0.as_mut().ok_or(LoadError::NoEngine)?;
    engine.check(&sha, body).map_err(LoadError::Compile)?;
    state.scripts.bytes += text.len() as u64;
    state.scripts.cache.insert(sha, CachedScript { body: Arc::from(body), flags });
    Ok(sha)
}

/// `SCRIPT LOAD script`
pub(in crate::server::command) fn load(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    match compile_and_cache(ctx.state, call.arg(2)) {
        Ok(sha) => call.reply.bulk(sha.as_bytes()),
        Err(error) => call.reply.error(&error.to_string()),
    }
}

/// `SCRIPT EXISTS sha1...`
pub(in crate::server::command) fn exists(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let names = call.args.get(2..).unwrap_or_default();
    call.reply.array(names.len());
    for name in names {
        let is_known =
            Sha::spelled(name).is_some_and(|sha| ctx.state.scripts.cache.contains_key(&sha));
        call.reply.integer(i64::from(is_known));
    }
}

/// `SCRIPT FLUSH [ASYNC|SYNC]`. Both modes are synchronous, since there is little to free.
pub(in crate::server::command) fn flush(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    match call.args {
        [_, _] => {}
        [_, _, mode] if is_keyword(mode, "SYNC") || is_keyword(mode, "ASYNC") => {}
        _ => return call.reply.error("ERR SCRIPT FLUSH only support SYNC|ASYNC option"),
    }
    let scripts = &mut ctx.state.scripts;
    scripts.cache.clear();
    scripts.bytes = 0;
    if let Some(engine) = &mut scripts.engine.0 {
        engine.forget();
    }
    call.reply.ok();
}

/// `SCRIPT KILL`: gets here only while no script runs; else `host` handles it.
pub(in crate::server::command) fn kill(_: &mut Ctx<'_>, call: &mut Call<'_>) {
    call.reply.error("NOTBUSY No scripts in execution right now.");
}

/// `SCRIPT DEBUG YES|SYNC|NO`
pub(in crate::server::command) fn debug(_: &mut Ctx<'_>, call: &mut Call<'_>) {
    let arg = call.arg(2);
    if is_keyword(arg, "NO") {
        call.reply.ok();
    } else if is_keyword(arg, "YES") || is_keyword(arg, "SYNC") {
        call.reply.error("ERR scripts have no debugger here");
    } else {
        call.reply.error("ERR Use SCRIPT DEBUG YES/SYNC/NO");
    }
}
