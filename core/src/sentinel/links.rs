//! Connections to servers and to other sentinels.
//!
//! Each server has two: one for commands, and one that listens to the channel on which sentinels say
//! hello. Another sentinel has only the first. Whatever is missing is dialled again after a second;
//! nothing is asked while one of them is missing.

use alloc::{format, string::String};
use core::net::IpAddr;

use super::{
    Ctx, hello, info,
    link::{Connection, PendingRequest},
    resolve,
    state::{InstanceKind, InstanceRef},
    votes,
};
use crate::{
    id::LinkId,
    io::{Effect, HangupReason, Purpose},
    server::{
        repl::wire,
        resp::{Incomplete, Value},
    },
};

/// More than this is no answer of a server.
const INPUT_MAX: usize = 4 << 20;
/// So many questions may be open on one connection.
pub(super) const OPEN_MAX: usize = 100;
/// Bit 60 marks links of sentinels among those that this machine dials.
const SENTINEL_LINK: u64 = 1 << 60;

/// Dials what is missing.
pub(super) fn keep(ctx: &mut Ctx<'_>, at: InstanceRef) {
    let (now, period) = (ctx.now.mono, ctx.state.periods.ping());
    let one = ctx.state.one_mut(at);
    let has_waited = one.link.attempted.is_none_or(|then| now.ms_since(then) >= period);
    if !one.link.is_broken(at.who) || one.site.port == 0 || !has_waited {
        return;
    }
    one.link.attempted = Some(now);
    let lacks_channel = one.link.channel.is_none() && !matches!(at.who, InstanceKind::Sentinel(_));
    let lacks_commands = one.link.commands.is_none();
    let host = one.site.host.clone().filter(|_| lacks_commands);
    // Somebody who does not answer may be found elsewhere by now.
    host.iter().for_each(|host| resolve::look_up(ctx, host));
    if ctx.state.one(at).site.ip.is_none() {
        return;
    }
    if lacks_commands {
        let connection = dial(ctx, at);
        ctx.state.one_mut(at).link.commands = Some(connection);
        introduce(ctx, at, "cmd");
        ping(ctx, at);
    }
    if lacks_channel {
        let connection = dial(ctx, at);
        let link = &mut ctx.state.one_mut(at).link;
        link.channel = Some(connection);
        link.heard = now;
        introduce(ctx, at, "pubsub");
        send(ctx, at, true, PendingRequest::Hello, &[b"SUBSCRIBE", hello::CHANNEL]);
    }
}

fn dial(ctx: &mut Ctx<'_>, at: InstanceRef) -> Connection {
    ctx.state.dialled += 1;
    let id = LinkId(SENTINEL_LINK | ctx.state.dialled);
    let to = ctx.state.one(at).site.addr();
    ctx.out.push(Effect::Dial { link: id, to, purpose: Purpose::Watch });
    Connection::new(id, ctx.now.mono)
}

/// AUTH if need be, and a name for CLIENT LIST.
fn introduce(ctx: &mut Ctx<'_>, at: InstanceRef, kind: &str) {
    let to_channel = kind == "pubsub";
    let (user, password) = match at.who {
        InstanceKind::Sentinel(_) => {
            let settings = &ctx.state.settings;
            if settings.password.is_empty() {
                (String::new(), ctx.server.config.requirepass.clone())
            } else {
                (settings.user.clone(), settings.password.clone())
            }
        }
        InstanceKind::Master | InstanceKind::Replica(_) => {
            let options = &ctx.state.masters[at.master].options;
            (options.auth_user.clone(), options.auth_pass.clone())
        }
    };
    if !password.is_empty() {
        let words: [&[u8]; 3] = [b"AUTH", user.as_bytes(), password.as_bytes()];
        if user.is_empty() {
            send(ctx, at, to_channel, PendingRequest::Nothing, &[words[0], words[2]]);
        } else {
            send(ctx, at, to_channel, PendingRequest::Nothing, &words);
        }
    }
    let head = &ctx.state.id.as_str()[..8];
    let name = format!("sentinel-{head}-{kind}");
    send(ctx, at, to_channel, PendingRequest::Nothing, &[b"CLIENT", b"SETNAME", name.as_bytes()]);
}

/// PING; the clock of an older one without an answer runs on.
pub(super) fn ping(ctx: &mut Ctx<'_>, at: InstanceRef) {
    let now = ctx.now.mono;
    if say(ctx, at, PendingRequest::Ping, &[b"PING"]) {
        let link = &mut ctx.state.one_mut(at).link;
        link.pinged = now;
        link.ping_waits.get_or_insert(now);
    }
}

/// Sends a command; false without a connection.
pub(super) fn say(
    ctx: &mut Ctx<'_>,
    at: InstanceRef,
    ask: PendingRequest,
    words: &[&[u8]],
) -> bool {
    send(ctx, at, false, ask, words)
}

fn send(
    ctx: &mut Ctx<'_>,
    at: InstanceRef,
    to_channel: bool,
    ask: PendingRequest,
    words: &[&[u8]],
) -> bool {
    let mut words = words.to_vec();
    let usual = String::from_utf8_lossy(words[0]).to_ascii_lowercase();
    if let Some(name) = ctx.state.masters[at.master].options.renamed.get(&usual) {
        words[0] = name.as_bytes();
    }
    let mut bytes = wire::encoded(&words);
    let link = &mut ctx.state.one_mut(at).link;
    let connection = if to_channel { &mut link.channel } else { &mut link.commands };
    let Some(connection) = connection else { return false };
    connection.open.push_back(ask);
    if connection.local.is_some() {
        ctx.out.push(Effect::Stream { link: connection.id, bytes });
    } else {
        connection.unsent.append(&mut bytes);
    }
    true
}

/// A connection is up; false if it is not one of these.
pub(crate) fn up(ctx: &mut Ctx<'_>, id: LinkId, local: IpAddr) -> bool {
    let Some(at) = ctx.state.owner(id) else { return false };
    if let Some(connection) = connection(ctx, at, id) {
        connection.local = Some(local);
        let bytes = core::mem::take(&mut connection.unsent);
        ctx.out.push(Effect::Stream { link: id, bytes });
    }
    true
}

/// A connection is gone, or could not be made; false if it is not one of these.
pub(crate) fn down(ctx: &mut Ctx<'_>, id: LinkId) -> bool {
    let Some(at) = ctx.state.owner(id) else { return false };
    let link = &mut ctx.state.one_mut(at).link;
    for one in [&mut link.commands, &mut link.channel] {
        if one.as_ref().is_some_and(|one| one.id == id) {
            *one = None;
        }
    }
    true
}

/// Closes connections: both, or the one that is named.
pub(super) fn close(ctx: &mut Ctx<'_>, at: InstanceRef, only: Option<LinkId>) {
    let link = &mut ctx.state.one_mut(at).link;
    for one in [&mut link.commands, &mut link.channel] {
        if let Some(connection) = one.take_if(|one| only.is_none_or(|id| id == one.id)) {
            let why = HangupReason::Unneeded;
            ctx.out.push(Effect::Hangup { link: connection.id, why });
        }
    }
}

fn connection<'a>(ctx: &'a mut Ctx<'_>, at: InstanceRef, id: LinkId) -> Option<&'a mut Connection> {
    let link = &mut ctx.state.one_mut(at).link;
    [&mut link.commands, &mut link.channel].into_iter().flatten().find(|one| one.id == id)
}

/// Bytes came; false if the connection is not one of these.
pub(crate) fn bytes(ctx: &mut Ctx<'_>, id: LinkId, bytes: &[u8]) -> bool {
    let Some(at) = ctx.state.owner(id) else { return false };
    if let Some(connection) = connection(ctx, at, id) {
        connection.input.extend_from_slice(bytes);
    }
    // An answer may change who there is, and whose connections these are.
    while let Some(at) = ctx.state.owner(id) {
        let Some(connection) = connection(ctx, at, id) else { break };
        match Value::parse(&connection.input) {
            Ok((value, used)) => {
                connection.input.drain(..used);
                let ask = connection.open.pop_front();
                if ctx.state.one(at).link.channel.as_ref().is_some_and(|one| one.id == id) {
                    listen(ctx, at, id, ask, &value);
                } else {
                    answered(ctx, at, ask, &value);
                }
            }
            Err(Incomplete::More) if connection.input.len() <= INPUT_MAX => break,
            Err(Incomplete::More | Incomplete::Broken) => close(ctx, at, Some(id)),
        }
    }
    true
}

/// A message of the channel, or an answer to what was said there.
fn listen(
    ctx: &mut Ctx<'_>,
    at: InstanceRef,
    id: LinkId,
    ask: Option<PendingRequest>,
    value: &Value,
) {
    match value {
        // SUBSCRIBE was refused. Redis closes it as well, so that it shows as disconnected.
        Value::Error(_) if ask == Some(PendingRequest::Hello) => close(ctx, at, Some(id)),
        Value::Array(parts) => {
            ctx.state.one_mut(at).link.heard = ctx.now.mono;
            if let [kind, _, Value::Bulk(text)] = parts.as_slice()
                && kind.as_str() == Some("message")
            {
                hello::came(ctx, &String::from_utf8_lossy(text), false);
            }
        }
        _ => {}
    }
}

fn answered(ctx: &mut Ctx<'_>, at: InstanceRef, ask: Option<PendingRequest>, value: &Value) {
    let now = ctx.now.mono;
    match ask {
        None | Some(PendingRequest::Nothing) => {}
        Some(PendingRequest::Ping) => ponged(ctx, at, value),
        Some(PendingRequest::Info) => {
            if let Value::Bulk(text) = value {
                info::came(ctx, at, String::from_utf8_lossy(text).into_owned());
            }
        }
        Some(PendingRequest::Hello) => {
            if value.as_error().is_none() {
                ctx.state.one_mut(at).link.greeted = now;
            }
        }
        Some(PendingRequest::Opinion) => votes::heard(ctx, at, value),
    }
}

/// An answer to PING. A server that loads its data, or has lost its master, works; one that is busy
/// with a script does not.
fn ponged(ctx: &mut Ctx<'_>, at: InstanceRef, value: &Value) {
    let now = ctx.now.mono;
    let one = ctx.state.one_mut(at);
    one.link.answered = now;
    let (Value::Status(text) | Value::Error(text)) = value else { return };
    if ["PONG", "LOADING", "MASTERDOWN"].iter().any(|word| text.starts_with(word)) {
        one.link.worked = now;
        one.link.ping_waits = None;
        if text.starts_with("PONG") {
            one.report.rebooted = None;
        }
    } else if text.starts_with("BUSY") && one.is_down() && !one.is_script_killed {
        one.is_script_killed = true;
        say(ctx, at, PendingRequest::Nothing, &[b"SCRIPT", b"KILL"]);
    }
}
