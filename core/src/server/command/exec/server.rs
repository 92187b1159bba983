//! Miscellaneous server commands: DEBUG, TIME, FUNCTION, LOLWUT and MODULE.

use super::{connection, debug, is_keyword, persistence};
use crate::{
    io::{Effect, Exit},
    server::{
        Ctx,
        command::{Call, Outcome},
    },
};

/// `+OK` for commands that have nothing to do here.
pub(in crate::server::command) fn ok(_: &mut Ctx<'_>, call: &mut Call<'_>) {
    call.reply.ok();
}

/// An empty list.
pub(in crate::server::command) fn empty_array(_: &mut Ctx<'_>, call: &mut Call<'_>) {
    call.reply.array(0);
}

/// `DEBUG`: SEGFAULT ends the process, so clients on other hosts need `enable-debug-command yes`.
/// Redis refuses local clients too by default, but the lessons would need that setting.
pub(in crate::server::command) fn debug(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let remote = connection::session(ctx, call).and_then(|session| session.remote);
    let is_remote = remote.is_some_and(|remote| !remote.ip.is_loopback());
    if is_remote && ctx.state.config.enable_debug_command != "yes" {
        return call.reply.error(
            "ERR DEBUG command not allowed. If the enable-debug-command option is set to \
             \"local\", you can run it from a local connection, otherwise you need to set this \
             option in the configuration file, and then restart the server.",
        );
    }
    let arg = call.arg(1);
    if is_keyword(arg, "SEGFAULT") {
        ctx.out.push(Effect::Exit(Exit::Crash));
        call.outcome = Outcome::Silent;
    } else if is_keyword(arg, "RELOAD") {
        persistence::debug_reload(ctx, call);
    } else if is_keyword(arg, "LOADAOF") {
        persistence::debug_loadaof(ctx, call);
    } else if !debug::try_test_subcommand(ctx, call) {
        debug::inspect(ctx, call);
    }
}

/// `TIME`
pub(in crate::server::command) fn time(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let wall = ctx.now.wall;
    let number = |n: u64| i64::try_from(n).unwrap_or(i64::MAX);
    call.reply.array(2);
    call.reply.bulk_integer(number(wall.secs()));
    call.reply.bulk_integer(number(wall.0 % 1000 * 1000));
}

/// An empty FUNCTION DUMP payload: RDB version 10 and the checksum.
const NO_FUNCTIONS: [u8; 10] = [0x0A, 0x00, 0x5D, 0x9B, 0x5C, 0x40, 0x0F, 0x7F, 0xA2, 0xDA];

/// `FUNCTION DUMP`
pub(in crate::server::command) fn function_dump(_: &mut Ctx<'_>, call: &mut Call<'_>) {
    call.reply.bulk(&NO_FUNCTIONS);
}

/// `FUNCTION RESTORE payload [policy]`: redis-cli sends a new node the result of FUNCTION DUMP.
pub(in crate::server::command) fn function_restore(_: &mut Ctx<'_>, call: &mut Call<'_>) {
    if call.arg(2) == NO_FUNCTIONS {
        call.reply.ok();
    } else {
        call.reply.error("ERR DUMP payload version or checksum are wrong");
    }
}

/// `LOLWUT ...`: the version, as in the last line that Redis prints.
pub(in crate::server::command) fn lolwut(_: &mut Ctx<'_>, call: &mut Call<'_>) {
    let text = alloc::format!("Redis ver. {}\n", super::info::REDIS_VERSION);
    call.reply.verbatim("txt", text.as_bytes());
}

/// `MODULE LOAD` and similar commands.
pub(in crate::server::command) fn no_modules(_: &mut Ctx<'_>, call: &mut Call<'_>) {
    call.reply.error("ERR MODULE command not allowed: this server takes no modules.");
}
