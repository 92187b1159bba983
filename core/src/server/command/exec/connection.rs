//! Commands about the connection itself.

use alloc::string::String;

use super::{is_keyword, pubsub};
use crate::server::{
    Ctx,
    command::{Call, Outcome, error_text::LossyUtf8},
    handlers::watch,
    resp::{Protocol, parse_i64},
    session::{ReplyMode, Session},
    store::parse_db_index,
};

const NO_CLUSTER: &str = "ERR This instance has cluster support disabled";
const BAD_NAME: &str = "ERR Client names cannot contain spaces, newlines or special characters.";
const WRONG_PASSWORD: &str = "WRONGPASS invalid username-password pair or user is disabled.";

/// The session of the caller; none for the replication stream.
pub(super) fn session<'c>(ctx: &'c mut Ctx<'_>, call: &Call<'_>) -> Option<&'c mut Session> {
    call.client.and_then(|client| ctx.state.sessions.get_mut(&client))
}

/// `PING [message]`. A RESP2 subscriber gets the reply as an array.
pub(in crate::server::command) fn ping(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    match call.args {
        [_] | [_, _] if pubsub::is_resp2_subscriber(ctx, call) => {
            let message = call.arg(1);
            call.reply.array(2);
            call.reply.bulk(b"pong");
            call.reply.bulk(message);
        }
        [_] => call.reply.simple("PONG"),
        [_, message] => call.reply.bulk(message),
        _ => call.reply.error("ERR wrong number of arguments for 'ping' command"),
    }
}

/// `ECHO message`
pub(in crate::server::command) fn echo(_: &mut Ctx<'_>, call: &mut Call<'_>) {
    let message = call.arg(1);
    call.reply.bulk(message);
}

/// `SELECT n`
pub(in crate::server::command) fn select(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let Some(number) = super::i32_arg(call, 1) else { return };
    if ctx.state.config.cluster_enabled && number != 0 {
        return call.reply.error("ERR SELECT is not allowed in cluster mode");
    }
    let Some(number) = parse_db_index(&ctx.state.config, call.arg(1)) else {
        return call.reply.error("ERR DB index is out of range");
    };
    ctx.state.store.select(number);
    if let Some(session) = session(ctx, call) {
        session.database = number;
    }
    call.reply.ok();
}

/// `AUTH [user] password`
pub(in crate::server::command) fn auth(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let passed = match call.args {
        [_, _] if ctx.state.config.requirepass.is_empty() => {
            return call.reply.error(
                "ERR AUTH <password> called without any password configured for the default \
                 user. Are you sure your configuration is correct?",
            );
        }
        [_, password] => check_password(ctx, b"default", password),
        [_, user, password] => check_password(ctx, user, password),
        _ => return call.syntax_error(),
    };
    if !passed {
        return call.reply.error(WRONG_PASSWORD);
    }
    if let Some(session) = session(ctx, call) {
        session.authenticated = true;
    }
    call.reply.ok();
}

/// There is one user, `default`; without `requirepass` any password is right.
fn check_password(ctx: &Ctx<'_>, user: &[u8], password: &[u8]) -> bool {
    let expected = ctx.state.config.requirepass.as_bytes();
    // Compare every byte, so that timing does not reveal the first mismatch.
    let differ = expected.iter().zip(password).fold(0, |sum, (a, b)| sum | (a ^ b));
    user == b"default" && (expected.is_empty() || (differ == 0 && expected.len() == password.len()))
}

/// `HELLO [2|3 [AUTH user password] [SETNAME name]]`
pub(in crate::server::command) fn hello(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let mut protocol = None;
    if call.args.len() > 1 {
        protocol = match parse_i64(call.arg(1)) {
            Some(2) => Some(Protocol::Resp2),
            Some(3) => Some(Protocol::Resp3),
            Some(_) => return call.reply.error("NOPROTO unsupported protocol version"),
            None => {
                return call.reply.error("ERR Protocol version is not an integer or out of range");
            }
        };
    }
    let Some((login, name)) = hello_options(call) else { return };
    if let Some((user, password)) = login {
        if !check_password(ctx, user, password) {
            return call.reply.error(WRONG_PASSWORD);
        }
        if let Some(session) = session(ctx, call) {
            session.authenticated = true;
        }
    }
    let needs_auth = !ctx.state.config.requirepass.is_empty()
        && session(ctx, call).is_some_and(|session| !session.authenticated);
    if needs_auth {
        return call.reply.error(
            "NOAUTH HELLO must be called with the client already authenticated, otherwise the \
             HELLO AUTH <user> <pass> option can be used to authenticate the client and \
             select the RESP protocol version at the same time",
        );
    }
    if let Some(session) = session(ctx, call) {
        if let Some(protocol) = protocol {
            session.protocol = protocol;
        }
        if let Some(name) = name {
            session.name = name;
        }
    }
    if let Some(protocol) = protocol {
        call.reply.set_protocol(protocol);
    }
    write_hello_reply(ctx, call);
}

type Login<'a> = Option<(&'a [u8], &'a [u8])>;

/// Parses the options after the protocol version, or replies with an error.
fn hello_options<'a>(call: &mut Call<'a>) -> Option<(Login<'a>, Option<String>)> {
    let (mut login, mut name, mut at) = (None, None, 2);
    while at < call.args.len() {
        let left = call.args.len() - at - 1;
        let arg = call.arg(at);
        if is_keyword(arg, "AUTH") && left >= 2 {
            login = Some((call.arg(at + 1), call.arg(at + 2)));
            at += 3;
        } else if is_keyword(arg, "SETNAME") && left >= 1 {
            let Some(valid_name) = client_name(call.arg(at + 1)) else {
                call.reply.error(BAD_NAME);
                return None;
            };
            name = Some(valid_name);
            at += 2;
        } else {
            call.reply
                .error_fmt(format_args!("ERR Syntax error in HELLO option '{}'", LossyUtf8(arg)));
            return None;
        }
    }
    Some((login, name))
}

fn write_hello_reply(ctx: &Ctx<'_>, call: &mut Call<'_>) {
    let client = call.client.map_or(0, |client| client.0);
    let reply = &mut *call.reply;
    reply.map(7 - usize::from(ctx.state.is_sentinel));
    reply.bulk(b"server");
    reply.bulk(b"redis");
    reply.bulk(b"version");
    reply.bulk(super::info::REDIS_VERSION.as_bytes());
    reply.bulk(b"proto");
    reply.integer(match reply.protocol() {
        Protocol::Resp2 => 2,
        Protocol::Resp3 => 3,
    });
    reply.bulk(b"id");
    reply.integer(i64::try_from(client).unwrap_or(i64::MAX));
    reply.bulk(b"mode");
    reply.bulk(super::info::mode(ctx.state).as_bytes());
    if !ctx.state.is_sentinel {
        reply.bulk(b"role");
        reply.bulk(if ctx.state.is_replica() { b"replica" } else { b"master" });
    }
    reply.bulk(b"modules");
    reply.array(0);
}

/// A client's name: printable, no spaces, so that CLIENT LIST stays readable.
pub(super) fn client_name(bytes: &[u8]) -> Option<String> {
    let is_valid = bytes.iter().all(|b| (b'!'..=b'~').contains(b));
    if is_valid { core::str::from_utf8(bytes).ok().map(String::from) } else { None }
}

/// `CLIENT SETNAME name`
pub(super) fn setname(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    match client_name(call.arg(2)) {
        Some(name) => {
            if let Some(session) = session(ctx, call) {
                session.name = name;
            }
            call.reply.ok();
        }
        None => call.reply.error(BAD_NAME),
    }
}

/// `QUIT`
pub(in crate::server::command) fn quit(_: &mut Ctx<'_>, call: &mut Call<'_>) {
    call.reply.ok();
    call.outcome = Outcome::Close;
}

/// `RESET`
pub(in crate::server::command) fn reset(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let needs_auth = !ctx.state.config.requirepass.is_empty();
    if let Some(client) = call.client {
        watch::unwatch(ctx, client);
        ctx.state.pubsub.remove_client(client);
        ctx.state.command_stats.monitors.remove(&client);
        ctx.state.tracking.disable(client);
    }
    if let Some(session) = session(ctx, call) {
        session.multi = None;
        session.subscribed = false;
        session.reply_mode = ReplyMode::On;
        session.asking = false;
        session.database = 0;
        session.protocol = Protocol::Resp2;
        session.authenticated = !needs_auth;
        session.readonly = false;
        session.no_evict = false;
        session.name.clear();
    }
    call.reply.set_protocol(Protocol::Resp2);
    call.reply.simple("RESET");
}

/// `READONLY`
pub(in crate::server::command) fn readonly(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    in_cluster(ctx, call, |session| session.readonly = true);
}

/// `READWRITE`
pub(in crate::server::command) fn readwrite(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    in_cluster(ctx, call, |session| session.readonly = false);
}

/// `ASKING`
pub(in crate::server::command) fn asking(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    in_cluster(ctx, call, |session| session.asking = true);
}

fn in_cluster(ctx: &mut Ctx<'_>, call: &mut Call<'_>, change: impl FnOnce(&mut Session)) {
    if !ctx.state.config.cluster_enabled {
        return call.reply.error(NO_CLUSTER);
    }
    if let Some(session) = session(ctx, call) {
        change(session);
    }
    call.reply.ok();
}
