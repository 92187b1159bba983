//! Connections to servers and to other sentinels.
//!
//! A sentinel has two connections to each server: one for commands, and one subscribed to the hello
//! channel. To another sentinel it has only the first. A missing connection is dialled again after
//! a second, and periodic commands stop in the meantime.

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

/// Limit on an incomplete reply. No real server sends this much.
const INPUT_MAX: usize = 4 << 20;
/// Limit on the unanswered commands of one connection.
pub(super) const PENDING_MAX: usize = 100;
/// Bit 60 marks sentinel links among a node's outbound links.
const SENTINEL_LINK: u64 = 1 << 60;

/// Dials the missing connections of an instance.
pub(super) fn reconnect(ctx: &mut Ctx<'_>, at: InstanceRef) {
    let (now, period) = (ctx.now.mono, ctx.state.periods.ping());
    let instance = ctx.state.instance_mut(at);
    let has_waited = instance.link.last_connect.is_none_or(|then| now.ms_since(then) >= period);
    if !instance.link.is_disconnected(at.kind) || instance.address.port == 0 || !has_waited {
        return;
    }
    instance.link.last_connect = Some(now);
    let lacks_channel =
        instance.link.pubsub.is_none() && !matches!(at.kind, InstanceKind::Sentinel(_));
    let lacks_commands = instance.link.commands.is_none();
    let host = instance.address.host.clone().filter(|_| lacks_commands);
    // An unreachable host may have a new IP address.
    host.iter().for_each(|host| resolve::look_up(ctx, host));
    if ctx.state.instance(at).address.ip.is_none() {
        return;
    }
    if lacks_commands {
        let connection = dial(ctx, at);
        ctx.state.instance_mut(at).link.commands = Some(connection);
        handshake(ctx, at, "cmd");
        ping(ctx, at);
    }
    if lacks_channel {
        let connection = dial(ctx, at);
        let link = &mut ctx.state.instance_mut(at).link;
        link.pubsub = Some(connection);
        link.last_pubsub_activity = now;
        handshake(ctx, at, "pubsub");
        send(ctx, at, true, PendingRequest::Hello, &[b"SUBSCRIBE", hello::CHANNEL]);
    }
}

fn dial(ctx: &mut Ctx<'_>, at: InstanceRef) -> Connection {
    ctx.state.dialled += 1;
    let id = LinkId(SENTINEL_LINK | ctx.state.dialled);
    let to = ctx.state.instance(at).address.addr();
    ctx.out.push(Effect::Dial { link: id, to, purpose: Purpose::Watch });
    Connection::new(id, ctx.now.mono)
}

/// Sends AUTH if needed, and CLIENT SETNAME.
fn handshake(ctx: &mut Ctx<'_>, at: InstanceRef, kind: &str) {
    let on_pubsub = kind == "pubsub";
    let (user, password) = match at.kind {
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
        let args: [&[u8]; 3] = [b"AUTH", user.as_bytes(), password.as_bytes()];
        if user.is_empty() {
            send(ctx, at, on_pubsub, PendingRequest::Ignored, &[args[0], args[2]]);
        } else {
            send(ctx, at, on_pubsub, PendingRequest::Ignored, &args);
        }
    }
    let head = &ctx.state.id.as_str()[..8];
    let name = format!("sentinel-{head}-{kind}");
    send(ctx, at, on_pubsub, PendingRequest::Ignored, &[b"CLIENT", b"SETNAME", name.as_bytes()]);
}

/// Sends PING. The timeout keeps counting from the oldest unanswered PING.
pub(super) fn ping(ctx: &mut Ctx<'_>, at: InstanceRef) {
    let now = ctx.now.mono;
    if send_command(ctx, at, PendingRequest::Ping, &[b"PING"]) {
        let link = &mut ctx.state.instance_mut(at).link;
        link.last_ping = now;
        link.ping_pending_since.get_or_insert(now);
    }
}

/// Sends a command. Returns `false` if there is no connection.
pub(super) fn send_command(
    ctx: &mut Ctx<'_>,
    at: InstanceRef,
    request: PendingRequest,
    args: &[&[u8]],
) -> bool {
    send(ctx, at, false, request, args)
}

fn send(
    ctx: &mut Ctx<'_>,
    at: InstanceRef,
    on_pubsub: bool,
    request: PendingRequest,
    args: &[&[u8]],
) -> bool {
    let mut args = args.to_vec();
    let original_name = String::from_utf8_lossy(args[0]).to_ascii_lowercase();
    if let Some(name) = ctx.state.masters[at.master].options.renamed_commands.get(&original_name) {
        args[0] = name.as_bytes();
    }
    let mut bytes = wire::encode_to_vec(&args);
    let link = &mut ctx.state.instance_mut(at).link;
    let connection = if on_pubsub { &mut link.pubsub } else { &mut link.commands };
    let Some(connection) = connection else { return false };
    connection.pending.push_back(request);
    if connection.local.is_some() {
        ctx.out.push(Effect::Stream { link: connection.id, bytes });
    } else {
        connection.unsent.append(&mut bytes);
    }
    true
}

/// Flushes buffered output to a new connection. Returns `false` if `id` is not a sentinel link.
pub(crate) fn on_link_up(ctx: &mut Ctx<'_>, id: LinkId, local: IpAddr) -> bool {
    let Some(at) = ctx.state.find_by_link(id) else { return false };
    if let Some(connection) = connection(ctx, at, id) {
        connection.local = Some(local);
        let bytes = core::mem::take(&mut connection.unsent);
        ctx.out.push(Effect::Stream { link: id, bytes });
    }
    true
}

/// Handles a closed or failed connection. Returns `false` if `id` is not a sentinel link.
pub(crate) fn on_link_down(ctx: &mut Ctx<'_>, id: LinkId) -> bool {
    let Some(at) = ctx.state.find_by_link(id) else { return false };
    let link = &mut ctx.state.instance_mut(at).link;
    for conn in [&mut link.commands, &mut link.pubsub] {
        if conn.as_ref().is_some_and(|conn| conn.id == id) {
            *conn = None;
        }
    }
    true
}

/// Closes both connections, or just the one in `only`.
pub(super) fn close(ctx: &mut Ctx<'_>, at: InstanceRef, only: Option<LinkId>) {
    let link = &mut ctx.state.instance_mut(at).link;
    for conn in [&mut link.commands, &mut link.pubsub] {
        if let Some(connection) = conn.take_if(|conn| only.is_none_or(|id| id == conn.id)) {
            let reason = HangupReason::Unneeded;
            ctx.out.push(Effect::Hangup { link: connection.id, why: reason });
        }
    }
}

fn connection<'a>(ctx: &'a mut Ctx<'_>, at: InstanceRef, id: LinkId) -> Option<&'a mut Connection> {
    let link = &mut ctx.state.instance_mut(at).link;
    [&mut link.commands, &mut link.pubsub].into_iter().flatten().find(|conn| conn.id == id)
}

/// Handles received bytes. Returns `false` if `id` is not a sentinel link.
pub(crate) fn on_data(ctx: &mut Ctx<'_>, id: LinkId, bytes: &[u8]) -> bool {
    let Some(at) = ctx.state.find_by_link(id) else { return false };
    if let Some(connection) = connection(ctx, at, id) {
        connection.input.extend_from_slice(bytes);
    }
    // A reply can add or remove instances, so look up the link's owner each time.
    while let Some(at) = ctx.state.find_by_link(id) {
        let Some(connection) = connection(ctx, at, id) else { break };
        match Value::parse(&connection.input) {
            Ok((value, used)) => {
                connection.input.drain(..used);
                let request = connection.pending.pop_front();
                if ctx.state.instance(at).link.pubsub.as_ref().is_some_and(|conn| conn.id == id) {
                    on_pubsub_reply(ctx, at, id, request, &value);
                } else {
                    on_reply(ctx, at, request, &value);
                }
            }
            Err(Incomplete::More) if connection.input.len() <= INPUT_MAX => break,
            Err(Incomplete::More | Incomplete::Broken) => close(ctx, at, Some(id)),
        }
    }
    true
}

/// Handles a message or reply on the Pub/Sub connection.
fn on_pubsub_reply(
    ctx: &mut Ctx<'_>,
    at: InstanceRef,
    id: LinkId,
    request: Option<PendingRequest>,
    value: &Value,
) {
    match value {
        // SUBSCRIBE was refused. Redis closes it as well, so that it shows as disconnected.
        Value::Error(_) if request == Some(PendingRequest::Hello) => close(ctx, at, Some(id)),
        Value::Array(parts) => {
            ctx.state.instance_mut(at).link.last_pubsub_activity = ctx.now.mono;
            if let [kind, _, Value::Bulk(text)] = parts.as_slice()
                && kind.as_str() == Some("message")
            {
                hello::on_hello(ctx, &String::from_utf8_lossy(text), false);
            }
        }
        _ => {}
    }
}

fn on_reply(ctx: &mut Ctx<'_>, at: InstanceRef, request: Option<PendingRequest>, value: &Value) {
    let now = ctx.now.mono;
    match request {
        None | Some(PendingRequest::Ignored) => {}
        Some(PendingRequest::Ping) => on_ping_reply(ctx, at, value),
        Some(PendingRequest::Info) => {
            if let Value::Bulk(text) = value {
                info::on_info(ctx, at, String::from_utf8_lossy(text).into_owned());
            }
        }
        Some(PendingRequest::Hello) => {
            if value.as_error().is_none() {
                ctx.state.instance_mut(at).link.last_hello = now;
            }
        }
        Some(PendingRequest::IsMasterDown) => votes::on_reply(ctx, at, value),
    }
}

/// Handles a reply to PING. LOADING and MASTERDOWN count as available; BUSY does not.
fn on_ping_reply(ctx: &mut Ctx<'_>, at: InstanceRef, value: &Value) {
    let now = ctx.now.mono;
    let instance = ctx.state.instance_mut(at);
    instance.link.last_pong = now;
    let (Value::Status(text) | Value::Error(text)) = value else { return };
    if ["PONG", "LOADING", "MASTERDOWN"].iter().any(|prefix| text.starts_with(prefix)) {
        instance.link.last_available = now;
        instance.link.ping_pending_since = None;
        if text.starts_with("PONG") {
            instance.report.rebooted_at = None;
        }
    } else if text.starts_with("BUSY") && instance.is_down() && !instance.is_script_killed {
        instance.is_script_killed = true;
        send_command(ctx, at, PendingRequest::Ignored, &[b"SCRIPT", b"KILL"]);
    }
}
