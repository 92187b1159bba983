//! The commands that COMMAND lists: all of them, or the few that a sentinel has.
//!
//! The sentinel handles SENTINEL itself, so these rows exist only for introspection.

use alloc::vec::Vec;

use super::{Call, keyspecs::NO_KEYS, rows::rows, table, table::Command};
use crate::server::Ctx;

/// The server commands that a sentinel also has.
const SHARED: [&[u8]; 14] = [
    b"acl",
    b"auth",
    b"client",
    b"command",
    b"hello",
    b"info",
    b"ping",
    b"psubscribe",
    b"publish",
    b"punsubscribe",
    b"role",
    b"shutdown",
    b"subscribe",
    b"unsubscribe",
];

/// The commands that COMMAND lists.
pub(super) fn visible_commands(ctx: &Ctx<'_>) -> Vec<&'static Command> {
    if !ctx.state.is_sentinel {
        let version = ctx.state.config.like;
        return table::all().iter().filter(|row| version.has_command(row.name)).collect();
    }
    SHARED.iter().filter_map(|name| table::find(name)).chain(SENTINEL_ONLY).collect()
}

/// Finds a command by name, or a subcommand by `container|subcommand`.
pub(super) fn by_full_name(ctx: &Ctx<'_>, name: &[u8]) -> Option<&'static Command> {
    let bar = name.iter().position(|byte| *byte == b'|');
    let (name, sub) = name.split_at(bar.unwrap_or(name.len()));
    let command = if ctx.state.is_sentinel {
        let is_match = |command: &&Command| command.name.as_bytes().eq_ignore_ascii_case(name);
        visible_commands(ctx).into_iter().find(is_match)?
    } else {
        table::find(name)?
    };
    let found = match sub {
        [] => Some(command),
        [_, sub @ ..] => table::subcommand(command, sub),
    };
    found.filter(|row| ctx.state.config.like.has_command(row.name))
}

/// A placeholder handler that is never called.
const fn no_handler(_: &mut Ctx<'_>, _: &mut Call<'_>) {}

rows!(SENTINEL_ONLY "":
    "sentinel" -2 [ADMIN] [] NO_KEYS []
        Sentinel "2.8.4" "Tells about and steers the watching of masters." => no_handler, SENTINEL;
);

rows!(SENTINEL "sentinel|":
    "ckquorum" 3 [ADMIN] [] NO_KEYS []
        Sentinel "2.8.4" "Tells whether enough sentinels are there to agree and to elect."
        => no_handler;
    "config" -3 [ADMIN] [] NO_KEYS []
        Sentinel "6.2.0" "Reads or changes directives of this sentinel." => no_handler;
    "debug" -2 [ADMIN] [] NO_KEYS []
        Sentinel "7.0.0" "Shows or changes how often what happens." => no_handler;
    "failover" 3 [ADMIN] [] NO_KEYS []
        Sentinel "2.8.4" "Replaces a master at once, without asking the others." => no_handler;
    "flushconfig" 2 [ADMIN] [] NO_KEYS []
        Sentinel "2.8.4" "Writes the configuration file." => no_handler;
    "get-master-addr-by-name" 3 [ADMIN] [] NO_KEYS []
        Sentinel "2.8.4" "The address that clients should use." => no_handler;
    "help" 2 [LOADING STALE] [] NO_KEYS []
        Sentinel "6.2.0" "Lists these subcommands." => no_handler;
    "info-cache" -3 [ADMIN] [] NO_KEYS []
        Sentinel "3.2.0" "The last INFO of a master and its replicas." => no_handler;
    "is-master-down-by-addr" 6 [ADMIN] [] NO_KEYS []
        Sentinel "2.8.4" "What other sentinels ask this one." => no_handler;
    "master" 3 [ADMIN] [] NO_KEYS []
        Sentinel "2.8.4" "What is known of a master." => no_handler;
    "masters" 2 [ADMIN] [] NO_KEYS []
        Sentinel "2.8.4" "The same of all masters." => no_handler;
    "monitor" 6 [ADMIN] [] NO_KEYS []
        Sentinel "2.8.4" "Watches a new master." => no_handler;
    "myid" 2 [ADMIN] [] NO_KEYS []
        Sentinel "6.2.0" "The name of this sentinel." => no_handler;
    "pending-scripts" 2 [ADMIN] [] NO_KEYS []
        Sentinel "2.8.4" "Scripts that run or wait." => no_handler;
    "remove" 3 [ADMIN] [] NO_KEYS []
        Sentinel "2.8.4" "Watches a master no longer." => no_handler;
    "replicas" 3 [ADMIN] [] NO_KEYS []
        Sentinel "5.0.0" "What is known of its replicas." => no_handler;
    "reset" 3 [ADMIN] [] NO_KEYS []
        Sentinel "2.8.4" "Forgets what was found out about masters." => no_handler;
    "sentinels" 3 [ADMIN] [] NO_KEYS []
        Sentinel "2.8.4" "What is known of the other sentinels." => no_handler;
    "set" -5 [ADMIN] [] NO_KEYS []
        Sentinel "2.8.4" "Changes directives of a master." => no_handler;
    "simulate-failure" -3 [ADMIN] [] NO_KEYS []
        Sentinel "3.2.0" "Not available here." => no_handler;
    "slaves" 3 [ADMIN] [] NO_KEYS []
        Sentinel "2.8.0" "The older name of REPLICAS." => no_handler;
);
