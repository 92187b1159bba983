//! The CLIENT subcommands for the current connection, and CLIENT PAUSE. LIST and KILL are in
//! `clients`.

use super::{connection, is_keyword, wrong_subcommand};
use crate::server::{
    Ctx,
    command::{Call, error_text::LossyUtf8},
    pauses::{self, Scope},
    resp::parse_i64,
    session::ReplyMode,
};

/// `CLIENT ID`
pub(in crate::server::command) fn id(_: &mut Ctx<'_>, call: &mut Call<'_>) {
    let id = call.client.map_or(0, |client| client.0);
    call.reply.integer(i64::try_from(id).unwrap_or(i64::MAX));
}

/// `CLIENT GETNAME`
pub(in crate::server::command) fn getname(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    match connection::session(ctx, call) {
        Some(session) if !session.name.is_empty() => call.reply.bulk(session.name.as_bytes()),
        _ => call.reply.null(),
    }
}

/// `CLIENT SETNAME name`
pub(in crate::server::command) fn setname(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    connection::setname(ctx, call);
}

/// `CLIENT REPLY ON|OFF|SKIP`: only ON is answered.
pub(in crate::server::command) fn reply(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let arg = call.arg(2);
    let wanted = if is_keyword(arg, "ON") {
        ReplyMode::On
    } else if is_keyword(arg, "OFF") {
        ReplyMode::Off
    } else if is_keyword(arg, "SKIP") {
        ReplyMode::SkipNext
    } else {
        return call.syntax_error();
    };
    let Some(session) = connection::session(ctx, call) else { return };
    if wanted == ReplyMode::SkipNext && session.reply_mode == ReplyMode::Off {
        return;
    }
    session.reply_mode = wanted;
    if wanted == ReplyMode::On {
        call.reply.ok();
    }
}

/// `CLIENT NO-EVICT ON|OFF`, and `CLIENT NO-TOUCH ON|OFF`
pub(in crate::server::command) fn no_evict(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let arg = call.arg(2);
    let wanted = is_keyword(arg, "ON");
    if !wanted && !is_keyword(arg, "OFF") {
        return call.syntax_error();
    }
    if call.command.name == "no-evict"
        && let Some(session) = connection::session(ctx, call)
    {
        session.no_evict = wanted;
    }
    call.reply.ok();
}

/// `CLIENT SETINFO LIB-NAME|LIB-VER text`: libraries for Redis 7.2 send name and version.
pub(in crate::server::command) fn setinfo(_: &mut Ctx<'_>, call: &mut Call<'_>) {
    let (name, value) = (call.arg(2), call.arg(3));
    if !is_keyword(name, "LIB-NAME") && !is_keyword(name, "LIB-VER") {
        return call.reply.error_fmt(format_args!("ERR Unrecognized option '{}'", LossyUtf8(name)));
    }
    if connection::client_name(value).is_none() {
        let name = if is_keyword(name, "LIB-NAME") { "lib-name" } else { "lib-ver" };
        return call.reply.error_fmt(format_args!(
            "ERR {name} cannot contain spaces, newlines or special characters."
        ));
    }
    call.reply.ok();
}

/// `CLIENT PAUSE milliseconds [WRITE|ALL]`
pub(in crate::server::command) fn pause(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let scope = match call.args.get(3) {
        None => Scope::All,
        Some(mode) if is_keyword(mode, "ALL") => Scope::All,
        Some(mode) if is_keyword(mode, "WRITE") => Scope::Writes,
        Some(_) => return call.reply.error("ERR CLIENT PAUSE mode must be WRITE or ALL"),
    };
    if call.args.len() > 4 {
        return wrong_subcommand(call);
    }
    let Some(ms) = parse_i64(call.arg(2)) else {
        return call.reply.error("ERR timeout is not an integer or out of range");
    };
    let Ok(ms) = u64::try_from(ms) else {
        return call.reply.error("ERR timeout is negative");
    };
    let until = ctx.now.mono.plus_ms(ms);
    ctx.state.pauses.pause(pauses::Purpose::Client, scope, until);
    call.reply.ok();
}

/// `CLIENT UNPAUSE`
pub(in crate::server::command) fn unpause(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    ctx.state.pauses.unpause(pauses::Purpose::Client);
    call.reply.ok();
}
