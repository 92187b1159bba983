//! The commands that COMMAND lists: all of them, or the few that a sentinel has.
//!
//! A sentinel answers SENTINEL by itself, so its row has no handler here.

use alloc::vec::Vec;

use super::{Call, keyspecs::NO_KEYS, rows::rows, table, table::Command};
use crate::server::Ctx;

/// What a sentinel shares with a server.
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
pub(super) fn listed(ctx: &Ctx<'_>) -> Vec<&'static Command> {
    if !ctx.state.is_sentinel {
        return table::all().iter().collect();
    }
    SHARED.iter().filter_map(|name| table::find(name)).chain(OWN).collect()
}

/// The row of a command by its name; of a subcommand by `container|subcommand`.
pub(super) fn by_full_name(ctx: &Ctx<'_>, name: &[u8]) -> Option<&'static Command> {
    let bar = name.iter().position(|byte| *byte == b'|');
    let (name, sub) = name.split_at(bar.unwrap_or(name.len()));
    let command = if ctx.state.is_sentinel {
        let is_it = |command: &&Command| command.name.as_bytes().eq_ignore_ascii_case(name);
        listed(ctx).into_iter().find(is_it)?
    } else {
        table::find(name)?
    };
    match sub {
        [] => Some(command),
        [_, sub @ ..] => table::subcommand(command, sub),
    }
}

/// The sentinel has answered before.
const fn elsewhere(_: &mut Ctx<'_>, _: &mut Call<'_>) {}

rows!(OWN "":
    "sentinel" -2 [ADMIN] [] NO_KEYS []
        Sentinel "2.8.4" "Tells about and steers the watching of masters." => elsewhere, SENTINEL;
);

rows!(SENTINEL "sentinel|":
    "ckquorum" 3 [ADMIN] [] NO_KEYS []
        Sentinel "2.8.4" "Tells whether enough sentinels are there to agree and to elect."
        => elsewhere;
    "config" -3 [ADMIN] [] NO_KEYS []
        Sentinel "6.2.0" "Reads or changes directives of this sentinel." => elsewhere;
    "debug" -2 [ADMIN] [] NO_KEYS []
        Sentinel "7.0.0" "Shows or changes how often what happens." => elsewhere;
    "failover" 3 [ADMIN] [] NO_KEYS []
        Sentinel "2.8.4" "Replaces a master at once, without asking the others." => elsewhere;
    "flushconfig" 2 [ADMIN] [] NO_KEYS []
        Sentinel "2.8.4" "Writes the configuration file." => elsewhere;
    "get-master-addr-by-name" 3 [ADMIN] [] NO_KEYS []
        Sentinel "2.8.4" "The address that clients should use." => elsewhere;
    "help" 2 [LOADING STALE] [] NO_KEYS []
        Sentinel "6.2.0" "Lists these subcommands." => elsewhere;
    "info-cache" -3 [ADMIN] [] NO_KEYS []
        Sentinel "3.2.0" "The last INFO of a master and its replicas." => elsewhere;
    "is-master-down-by-addr" 6 [ADMIN] [] NO_KEYS []
        Sentinel "2.8.4" "What other sentinels ask this one." => elsewhere;
    "master" 3 [ADMIN] [] NO_KEYS []
        Sentinel "2.8.4" "What is known of a master." => elsewhere;
    "masters" 2 [ADMIN] [] NO_KEYS []
        Sentinel "2.8.4" "The same of all masters." => elsewhere;
    "monitor" 6 [ADMIN] [] NO_KEYS []
        Sentinel "2.8.4" "Watches a new master." => elsewhere;
    "myid" 2 [ADMIN] [] NO_KEYS []
        Sentinel "6.2.0" "The name of this sentinel." => elsewhere;
    "pending-scripts" 2 [ADMIN] [] NO_KEYS []
        Sentinel "2.8.4" "Scripts that run or wait." => elsewhere;
    "remove" 3 [ADMIN] [] NO_KEYS []
        Sentinel "2.8.4" "Watches a master no longer." => elsewhere;
    "replicas" 3 [ADMIN] [] NO_KEYS []
        Sentinel "5.0.0" "What is known of its replicas." => elsewhere;
    "reset" 3 [ADMIN] [] NO_KEYS []
        Sentinel "2.8.4" "Forgets what was found out about masters." => elsewhere;
    "sentinels" 3 [ADMIN] [] NO_KEYS []
        Sentinel "2.8.4" "What is known of the other sentinels." => elsewhere;
    "set" -5 [ADMIN] [] NO_KEYS []
        Sentinel "2.8.4" "Changes directives of a master." => elsewhere;
    "simulate-failure" -3 [ADMIN] [] NO_KEYS []
        Sentinel "3.2.0" "Not available here." => elsewhere;
    "slaves" 3 [ADMIN] [] NO_KEYS []
        Sentinel "2.8.0" "The older name of REPLICAS." => elsewhere;
);
