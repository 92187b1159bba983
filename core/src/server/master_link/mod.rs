//! The replica's side of replication: handshake, snapshot loading and the command stream.
//!
//! [`Upstream::next`](crate::server::repl::Upstream::next) parses the input, and this module acts
//! on it. Applied commands are copied verbatim into this node's backlog, so that its own replicas
//! and, after a promotion, its former siblings can resync partially.

mod load;
#[cfg(test)]
mod tests;

pub(crate) use load::RdbMetadata;

use alloc::{
    string::{String, ToString as _},
    vec::Vec,
};

use crate::{
    cluster::state::ClusterState,
    id::LinkId,
    io::{DownReason, Effect, Exit, HangupReason, Level},
    server::{
        Ctx,
        handlers::{
            persistence,
            replication::{disconnect_replicas, on_failover_reply, reset_master_link, send_ack},
        },
        repl::{ErrorReply, LinkEvent, Phase, Repl, ReplId, SnapshotFraming, Transfer, wire},
        store::parse_db_index,
    },
};

/// Starts the handshake on a new connection to the master.
pub(crate) fn on_link_up(ctx: &mut Ctx<'_>, link: LinkId) {
    let now = ctx.now.mono;
    let Some(upstream) =
        ctx.state.repl.upstream.as_mut().filter(|upstream| upstream.link == Some(link))
    else {
        return;
    };
    upstream.phase = Phase::Ping;
    upstream.last_io = now;
    ctx.out.log(Level::Notice, || "Non blocking connect for SYNC fired the event.".into());
    send_commands(ctx, &[&[b"PING"]]);
}

/// Handles a closed or failed connection to the master.
pub(crate) fn on_link_down(ctx: &mut Ctx<'_>, link: LinkId, reason: DownReason) {
    let Some(upstream) =
        ctx.state.repl.upstream.as_ref().filter(|upstream| upstream.link == Some(link))
    else {
        return;
    };
    match &upstream.phase {
        Phase::Streaming => {}
        Phase::Receiving(_) => ctx
            .out
            .log(Level::Warning, || "I/O error trying to sync with MASTER: connection lost".into()),
        Phase::Waiting
        | Phase::Dialling
        | Phase::Ping
        | Phase::Handshaking { .. }
        | Phase::Psync => ctx.out.log(Level::Warning, || {
            alloc::format!("Error condition on socket for SYNC: {}", reason.text())
        }),
    }
    reset_master_link(ctx, None);
}

/// Handles bytes from the master.
pub(crate) fn on_data(ctx: &mut Ctx<'_>, cluster: &mut ClusterState, link: LinkId, bytes: &[u8]) {
    let now = ctx.now.mono;
    let Some(upstream) =
        ctx.state.repl.upstream.as_mut().filter(|upstream| upstream.link == Some(link))
    else {
        return;
    };
    upstream.receive(bytes, now);
    let limit = usize::try_from(ctx.state.config.client_query_buffer_limit).unwrap_or(usize::MAX);
    loop {
        // A command may close the link or change this node's role, which discards the buffered
        // input.
        let Some(upstream) =
            ctx.state.repl.upstream.as_mut().filter(|upstream| upstream.link == Some(link))
        else {
            return;
        };
        match upstream.next(limit) {
            LinkEvent::Incomplete => {
                upstream.compact();
                return;
            }
            event => on_event(ctx, cluster, event),
        }
    }
}

fn on_event(ctx: &mut Ctx<'_>, cluster: &mut ClusterState, event: LinkEvent) {
    match event {
        LinkEvent::Incomplete => {}
        LinkEvent::Pong(Ok(())) => {
            let line = "Master replied to PING, replication can continue...";
            ctx.out.log(Level::Notice, || line.into());
            send_handshake(ctx);
        }
        LinkEvent::Pong(Err(line)) => {
            abort_link(ctx, || alloc::format!("Error reply to PING from master: '{line}'"));
        }
        LinkEvent::Auth(Ok(())) => {}
        LinkEvent::Auth(Err(line)) => {
            abort_link(ctx, || alloc::format!("Unable to AUTH to MASTER: {line}"));
        }
        LinkEvent::Replconf(reply) => on_replconf_reply(ctx, reply.err()),
        LinkEvent::FullResync(id, offset) => {
            let line = || alloc::format!("Full resync from master: {id}:{offset}");
            ctx.out.log(Level::Notice, line);
            on_failover_reply(ctx, true);
            expect_snapshot(ctx, Some((id, offset)));
        }
        LinkEvent::Continue(id) => {
            on_failover_reply(ctx, true);
            resume(ctx, id);
        }
        LinkEvent::TryLater(line) => {
            abort_link(ctx, || {
                alloc::format!(
                    "Master is currently unable to PSYNC but should be in the future: {line}"
                )
            });
            on_failover_reply(ctx, false);
        }
        LinkEvent::Unsupported(line) => {
            if ctx.state.repl.failover.is_some() {
                return on_failover_reply(ctx, false);
            }
            let text = alloc::format!(
                "Master does not support PSYNC or is in error state (reply: {line})"
            );
            ctx.out.log(Level::Notice, || text);
            ctx.out.log(Level::Notice, || "Retrying with SYNC...".into());
            expect_snapshot(ctx, None);
            send(ctx, b"SYNC\r\n".to_vec());
        }
        LinkEvent::Snapshot(form) => ctx.out.log(Level::Notice, || match form {
            SnapshotFraming::Sized(n) => {
                alloc::format!("MASTER <-> REPLICA sync: receiving {n} bytes from master to disk")
            }
            SnapshotFraming::Marked(_) => {
                "MASTER <-> REPLICA sync: receiving streamed RDB from master with \
                                EOF to disk"
                    .into()
            }
        }),
        LinkEvent::Chunk(bytes, last) => load::on_chunk(ctx, &bytes, last),
        LinkEvent::Command(args) => on_command(ctx, cluster, args),
        LinkEvent::Error(reason) => {
            if ctx.state.repl.link_is_up() {
                // Resuming at this offset would bring the same bytes.
                ctx.state.repl.resumable = false;
            }
            abort_link(ctx, || reason.to_string());
        }
    }
}

/// Sends AUTH and the REPLCONF commands in one pipeline.
fn send_handshake(ctx: &mut Ctx<'_>) {
    let config = &ctx.state.config;
    let port = match config.replica_announce_port {
        0 => config.port,
        announced => announced,
    };
    let port = alloc::format!("{port}");
    let ip = Some(&config.replica_announce_ip).filter(|ip| !ip.is_empty());
    let (user, password) = (config.masteruser.as_bytes(), config.masterauth.as_bytes());
    let auth = !password.is_empty();
    let mut bytes = Vec::new();
    if auth && user.is_empty() {
        wire::encode(&[b"AUTH", password], &mut bytes);
    } else if auth {
        wire::encode(&[b"AUTH", user, password], &mut bytes);
    }
    wire::encode(&[b"REPLCONF", b"listening-port", port.as_bytes()], &mut bytes);
    if let Some(ip) = &ip {
        wire::encode(&[b"REPLCONF", b"ip-address", ip.as_bytes()], &mut bytes);
    }
    wire::encode(&[b"REPLCONF", b"capa", b"eof", b"capa", b"psync2"], &mut bytes);
    let replies = 2 + u32::from(ip.is_some());
    if let Some(upstream) = &mut ctx.state.repl.upstream {
        upstream.phase = Phase::Handshaking { auth, replies };
    }
    send(ctx, bytes);
}

/// Handles a reply to REPLCONF, and sends PSYNC after the last one.
fn on_replconf_reply(ctx: &mut Ctx<'_>, error: Option<ErrorReply>) {
    if let Some(line) = error {
        ctx.out.log(Level::Notice, || {
            alloc::format!("(Non critical) Master does not understand REPLCONF: {line}")
        });
    }
    let Repl { upstream: Some(upstream), resumable, id, offset, .. } = &mut ctx.state.repl else {
        return;
    };
    if !matches!(upstream.phase, Phase::Handshaking { replies: 0, .. }) {
        return;
    }
    upstream.phase = Phase::Psync;
    let next = *offset + 1;
    if *resumable {
        let id = *id;
        ctx.out.log(Level::Notice, || {
            alloc::format!("Trying a partial resynchronization (request {id}:{next}).")
        });
        let mut number = itoa::Buffer::new();
        let (id, next) = (id.as_str().as_bytes(), number.format(next).as_bytes());
        if ctx.state.repl.failover.is_some() {
            send_commands(ctx, &[&[b"PSYNC", id, next, b"FAILOVER"]]);
        } else {
            send_commands(ctx, &[&[b"PSYNC", id, next]]);
        }
    } else {
        ctx.out.log(Level::Notice, || {
            "Partial resynchronization not possible (no cached master)".into()
        });
        send_commands(ctx, &[&[b"PSYNC", b"?", b"-1"]]);
    }
}

fn expect_snapshot(ctx: &mut Ctx<'_>, history: Option<(ReplId, u64)>) {
    if let Some(upstream) = &mut ctx.state.repl.upstream {
        upstream.phase = Phase::Receiving(Transfer { history, framing: None, received: 0 });
    }
}

/// Handles `+CONTINUE`: resumes the stream, possibly under a new replication ID.
fn resume(ctx: &mut Ctx<'_>, id: Option<ReplId>) {
    if !ctx.state.repl.resumable {
        // A full resync was requested, so the stream would not match the local data.
        abort_link(ctx, || "Master answered +CONTINUE to a request for a full resync.".into());
        return;
    }
    ctx.out.log(Level::Notice, || "Successful partial resynchronization with master.".into());
    let old = ctx.state.repl.id;
    if let Some(id) = id.filter(|id| *id != old) {
        ctx.state.repl.shift_id(id);
        let line = || alloc::format!("Master replication ID changed to {id}");
        ctx.out.log(Level::Warning, line);
        disconnect_replicas(ctx);
    }
    ctx.state.repl.ensure_backlog(&ctx.state.config);
    start_streaming(ctx);
    ctx.out.log(Level::Notice, || {
        "MASTER <-> REPLICA sync: Master accepted a Partial Resynchronization.".into()
    });
}

fn start_streaming(ctx: &mut Ctx<'_>) {
    if let Some(upstream) = &mut ctx.state.repl.upstream {
        upstream.phase = Phase::Streaming;
        upstream.down_since = None;
    }
    // After a diskless transfer, the master waits for this ACK.
    send_ack(ctx);
}

/// Handles one command of the stream.
fn on_command(ctx: &mut Ctx<'_>, cluster: &mut ClusterState, args: Vec<Vec<u8>>) {
    let name = args.first().map(|name| name.to_ascii_uppercase()).unwrap_or_default();
    let second = args.get(1).map(|arg| arg.to_ascii_uppercase()).unwrap_or_default();
    match (name.as_slice(), second.as_slice()) {
        (b"MULTI", _) => {
            ctx.state.repl.queued = Some(Vec::new());
            return;
        }
        (b"EXEC", _) => {
            let queued = ctx.state.repl.queued.take().unwrap_or_default();
            apply_transaction(ctx, cluster, &queued);
        }
        _ if ctx.state.repl.queued.is_some() => {
            // Half of a MULTI must not be applied: the offset stays before it until its EXEC.
            if let Some(queue) = &mut ctx.state.repl.queued {
                queue.push(args);
            }
            return;
        }
        // The ACK excludes the GETACK itself.
        (b"REPLCONF", b"GETACK") => send_ack(ctx),
        (b"SELECT", db) => match parse_db_index(&ctx.state.config, db) {
            Some(number) => ctx.state.repl.database = number,
            None => {
                let text = String::from_utf8_lossy(db).into_owned();
                ctx.state.repl.resumable = false;
                abort_link(ctx, || {
                    alloc::format!("the master uses database {text}, which is not here")
                });
                return;
            }
        },
        (b"PING" | b"REPLCONF", _) => {}
        _ => apply(ctx, cluster, &args),
    }
    ctx.state.repl.commit_applied();
}

/// Applies a transaction, unless one of its commands cannot be queued.
fn apply_transaction(ctx: &mut Ctx<'_>, cluster: &mut ClusterState, queued: &[Vec<Vec<u8>>]) {
    let mut refused = false;
    for args in queued {
        if let Err(error) = crate::server::command::resolve(&slices(args)) {
            report_apply_error(ctx, &error.to_string(), "<unknown>");
            refused = true;
        }
    }
    if refused {
        let error = "-EXECABORT Transaction discarded because of previous errors.";
        return report_apply_error(ctx, error, "exec");
    }
    ctx.state.store.select(ctx.state.repl.database);
    persistence::log(ctx, &[b"MULTI"]);
    for args in queued {
        match args.as_slice() {
            [name, number] if name.eq_ignore_ascii_case(b"SELECT") => {
                if let Some(number) = parse_db_index(&ctx.state.config, number) {
                    ctx.state.repl.database = number;
                }
            }
            _ => apply(ctx, cluster, args),
        }
    }
    persistence::log(ctx, &[b"EXEC"]);
}

fn slices(args: &[Vec<u8>]) -> Vec<&[u8]> {
    args.iter().map(Vec::as_slice).collect()
}

fn apply(ctx: &mut Ctx<'_>, cluster: &mut ClusterState, argv: &[Vec<u8>]) {
    let args = slices(argv);
    ctx.state.store.select(ctx.state.repl.database);
    match crate::server::command::resolve(&args) {
        Err(error) => report_apply_error(ctx, &error.to_string(), "<unknown>"),
        Ok(command) => {
            let result = crate::server::command::apply(ctx, cluster, command, &args);
            crate::server::command::record_applied(ctx.state, command, result.is_err());
            match result {
                Ok(()) => persistence::log(ctx, &args),
                Err(error) => {
                    report_apply_error(
                        ctx,
                        &error.to_string(),
                        &alloc::format!("{}{}", command.container, command.name),
                    );
                }
            }
        }
    }
}

/// Reports a replicated command that failed, which means that the data has diverged. As in Redis,
/// the error is logged and counted, and `propagation-error-behavior` decides whether to exit.
fn report_apply_error(ctx: &mut Ctx<'_>, error: &str, command: &str) {
    ctx.state.stats.unexpected_errors += 1;
    ctx.out.log(Level::Warning, || {
        alloc::format!(
            "== CRITICAL == This replica is sending an error to its master: '{error}' after \
             processing the command '{command}'"
        )
    });
    let config = &ctx.state.config;
    if config.propagation_error_behavior.starts_with("panic") && config.replica_read_only {
        ctx.out.log(Level::Warning, || {
            alloc::format!(
                "This replica panicked sending an error to its master after processing the \
                 command '{command}'"
            )
        });
        ctx.out.push(Effect::Exit(Exit::Fatal));
    }
}

/// Logs `line` and closes the link. The replication cron reconnects within a second.
fn abort_link(ctx: &mut Ctx<'_>, line: impl FnOnce() -> String) {
    ctx.out.log(Level::Warning, line);
    reset_master_link(ctx, Some(HangupReason::Protocol));
}

fn send_commands(ctx: &mut Ctx<'_>, commands: &[&[&[u8]]]) {
    let mut bytes = Vec::new();
    for command in commands {
        wire::encode(command, &mut bytes);
    }
    send(ctx, bytes);
}

fn send(ctx: &mut Ctx<'_>, bytes: Vec<u8>) {
    if let Some(link) = ctx.state.repl.upstream.as_ref().and_then(|upstream| upstream.link) {
        ctx.out.push(Effect::Stream { link, bytes });
    }
}
