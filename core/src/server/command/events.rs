//! Emits the keyspace notifications of a command.
//!
//! The command table names the event. If the key no longer exists afterwards, `del` follows or
//! replaces it.

use alloc::vec::Vec;

use super::{
    Args, Propagate,
    exec::is_keyword,
    table::{self, Command, Events, Group},
};
use crate::{
    config::event,
    server::{Ctx, handlers::notify},
    slot::key_slot,
};

/// Emits the events of a command that has run.
pub(super) fn emit(ctx: &mut Ctx<'_>, command: &Command, args: Args<'_>, propagate: &Propagate) {
    let enabled = ctx.state.config.notify_keyspace_events;
    if !enabled.has(event::KEYSPACE | event::KEYEVENT) || !propagate.changes_keys() {
        return;
    }
    notify::new_key_events(ctx);
    let Propagate::Rewritten(commands) = propagate else {
        emit_for_keys(ctx, command, args);
        return emit_expire(ctx, args);
    };
    if command.events != Events::AsPropagated {
        emit_for_keys(ctx, command, args);
    }
    for argv in commands {
        let argv: Vec<&[u8]> = argv.iter().map(|arg| &**arg).collect();
        if command.events == Events::AsPropagated
            && let Ok(row) = table::lookup(&argv)
        {
            emit_for_keys(ctx, row, &argv);
        }
        emit_expire(ctx, &argv);
    }
}

/// Emits `expire` for a SET with an expiry. SETEX and PSETEX are propagated as such a SET.
fn emit_expire(ctx: &mut Ctx<'_>, args: Args<'_>) {
    if let [name, key, _, option, ..] = args
        && is_keyword(name, "SET")
        && is_keyword(option, "PXAT")
    {
        notify::event(ctx, event::GENERIC, "expire", key);
    }
}

/// Emits the command's event for each key that it writes.
fn emit_for_keys(ctx: &mut Ctx<'_>, command: &Command, args: Args<'_>) {
    let (name, or_del) = match command.events {
        Events::One(name) => (name, false),
        Events::OneOrDel(name) => (name, true),
        Events::Undeclared | Events::None | Events::ByHandler | Events::AsPropagated => return,
    };
    let class = match command.group {
        Group::String | Group::Bitmap | Group::Hyperloglog => event::STRING,
        Group::List => event::LIST,
        Group::Set => event::SET,
        Group::Hash => event::HASH,
        Group::SortedSet => event::ZSET,
        _ => event::GENERIC,
    };
    for (at, _) in command.key_positions(args).filter(|(_, spec)| spec.writes()) {
        let key = args.get(at).copied().unwrap_or_default();
        if or_del && ctx.state.store.entry(key_slot(key), key).is_none() {
            notify::event(ctx, event::GENERIC, "del", key);
        } else {
            notify::removal_event(ctx, class, name, key);
        }
    }
}
