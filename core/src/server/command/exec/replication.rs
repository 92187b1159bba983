//! REPLCONF, PSYNC, SYNC, ROLE, WAIT and REPLICAOF.
//!
//! The stream itself does not go through the reply buffer but is an effect, so that it stays in
//! order with everything that follows it.

use alloc::string::String;

use super::is_keyword;
use crate::{
    endpoint::Target,
    io::Level,
    server::{
        Ctx,
        command::{Call, Outcome},
        handlers::replication::{self, SyncError, SyncRequest},
        resp::parse_i64,
    },
};

/// `REPLCONF option value …`
pub(crate) fn replconf(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let Some(client) = call.client else { return };
    let pairs = call.args.get(1..).unwrap_or_default().chunks_exact(2);
    // ACK may be followed by FACK and a second offset, which is a pair as well.
    if !pairs.remainder().is_empty() {
        call.syntax_error();
        return;
    }
    for pair in pairs {
        let [option, value] = *pair else { continue };
        match option.to_ascii_lowercase().as_slice() {
            b"listening-port" => {
                let Some(port) = parse_i64(value).and_then(|n| u16::try_from(n).ok()) else {
                    call.reply.error("ERR value is not an integer or out of range");
                    return;
                };
                ctx.state.repl.replconf.entry(client).or_default().port = port;
                if let Some(session) = ctx.state.sessions.get_mut(&client) {
                    session.replica_port = Some(port);
                }
            }
            b"ip-address" => {
                if value.len() > NAME_MAX {
                    call.reply.error_fmt(format_args!(
                        "ERR REPLCONF ip-address provided by replica instance is too long: {} \
                         bytes",
                        value.len()
                    ));
                    return;
                }
                let name = String::from_utf8_lossy(value);
                let sanitized =
                    name.chars().filter(|c| c.is_ascii_graphic() && *c != ',').collect();
                ctx.state.repl.replconf.entry(client).or_default().ip = Some(sanitized);
            }
            b"capa" => {
                let replconf = ctx.state.repl.replconf.entry(client).or_default();
                replconf.psync2 |= value.eq_ignore_ascii_case(b"psync2");
                replconf.eof |= value.eq_ignore_ascii_case(b"eof");
            }
            b"rdb-only" => {
                ctx.state.repl.replconf.entry(client).or_default().rdb_only = value != b"0";
            }
            b"ack" => {
                let offset = parse_i64(value).and_then(|n| u64::try_from(n).ok());
                if let Some(offset) = offset {
                    replication::on_ack(ctx, client, offset);
                }
                call.outcome = Outcome::Silent;
                return;
            }
            b"getack" => {
                // Only a master sends this, in its stream; from a client it is ignored.
                call.outcome = Outcome::Silent;
                return;
            }
            _ => {
                let option = String::from_utf8_lossy(option);
                call.reply.error_fmt(format_args!("ERR Unrecognized REPLCONF option: {option}"));
                return;
            }
        }
    }
    call.reply.ok();
}

/// `PSYNC id offset`: a partial resync if possible, otherwise a full one.
pub(crate) fn psync(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    if is_keyword(call.arg(3), "FAILOVER") {
        match replication::take_over(ctx, call.arg(1)) {
            Ok(()) => {}
            Err(text) => return call.reply.error(text),
        }
    }
    match replication::parse_psync(call.arg(1), call.arg(2)) {
        Some(request) => attach(ctx, call, &request),
        None => call.reply.error("ERR value is not an integer or out of range"),
    }
}

/// `SYNC`: the legacy full resync.
pub(crate) fn sync(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    attach(ctx, call, &SyncRequest::Sync);
}

fn attach(ctx: &mut Ctx<'_>, call: &mut Call<'_>, request: &SyncRequest) {
    let Some(client) = call.client else { return };
    match replication::attach(ctx, client, request) {
        Ok(()) | Err(SyncError::AlreadyReplica) => call.outcome = Outcome::Silent,
        Err(SyncError::NoMasterLink) => {
            call.reply.error("NOMASTERLINK Can't SYNC while not connected with my master");
        }
        Err(SyncError::FailoverInProgress) => {
            call.reply.error("NOMASTERLINK Can't SYNC while failing over");
        }
    }
}

/// `ROLE`.
pub(crate) fn role(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let (repl, reply) = (&ctx.state.repl, &mut *call.reply);
    let mut number = itoa::Buffer::new();
    if let Some(upstream) = &repl.upstream {
        reply.array(5);
        reply.bulk(b"slave");
        reply.bulk(upstream.master.host().as_bytes());
        reply.integer(i64::from(upstream.master.port()));
        reply.bulk(repl.role_state().as_bytes());
        reply.integer(if upstream.is_up() { signed(repl.offset) } else { -1 });
        return;
    }
    reply.array(3);
    reply.bulk(b"master");
    reply.integer(signed(repl.offset));
    reply.array(repl.replicas.len());
    for replica in repl.replicas.iter() {
        reply.array(3);
        reply.bulk(replica.name.ip.as_bytes());
        reply.bulk(number.format(replica.name.port).as_bytes());
        reply.bulk(number.format(replica.acked).as_bytes());
    }
}

/// `WAIT numreplicas timeout`: answered later if too few replicas have the client's writes.
pub(crate) fn wait(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let Some(client) = call.client else { return };
    if ctx.state.repl.has_master() {
        call.reply.error(
            "ERR WAIT cannot be used with replica instances. Please also note that since Redis \
             4.0 if a replica is configured to be writable (which is not the default) writes to \
             replicas are just local and are not propagated.",
        );
        return;
    }
    let Some(needed) = parse_i64(call.arg(1)) else {
        call.reply.error("ERR value is not an integer or out of range");
        return;
    };
    let Some(timeout) = parse_i64(call.arg(2)) else {
        call.reply.error("ERR timeout is not an integer or out of range");
        return;
    };
    let Ok(timeout_ms) = u64::try_from(timeout) else {
        call.reply.error("ERR timeout is negative");
        return;
    };
    // A negative number is always reached, like 0.
    let needed = u64::try_from(needed).unwrap_or(0);
    match replication::wait(ctx, client, needed, timeout_ms, call.may_block) {
        Some(reached) => call.reply.integer(signed(reached)),
        None => call.outcome = Outcome::Blocked,
    }
}

/// `REPLICAOF host port` and `REPLICAOF NO ONE`. Not allowed in a cluster.
pub(crate) fn replicaof(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    if ctx.state.config.cluster_enabled {
        call.reply.error("ERR REPLICAOF not allowed in cluster mode.");
        return;
    }
    if ctx.state.repl.failover.is_some() {
        call.reply.error("ERR REPLICAOF not allowed while failing over.");
        return;
    }
    let (host, port) = (call.arg(1), call.arg(2));
    if host.eq_ignore_ascii_case(b"no") && port.eq_ignore_ascii_case(b"one") {
        if ctx.state.repl.has_master() {
            replication::unset_master(ctx);
            ctx.state.config.replicaof = None;
            let line = || "MASTER MODE enabled (user request)".into();
            ctx.out.log(Level::Notice, line);
        }
        call.reply.ok();
        return;
    }
    let Some(port) = parse_i64(port).and_then(|n| u16::try_from(n).ok()) else {
        call.reply.error("ERR Invalid master port");
        return;
    };
    let name = String::from_utf8_lossy(host);
    let master = Target::new(&name, port);
    if ctx.state.repl.upstream.as_ref().is_some_and(|upstream| upstream.master == master) {
        ctx.out.log(Level::Notice, || {
            "REPLICAOF would result into synchronization with the master we are already connected \
             with. No operation performed."
                .into()
        });
        call.reply.simple("OK Already connected to specified master");
        return;
    }
    ctx.state.config.replicaof = Some((name.into_owned(), port));
    replication::set_master(ctx, master.clone());
    let line = || alloc::format!("REPLICAOF {master} enabled (user request)");
    ctx.out.log(Level::Notice, line);
    call.reply.ok();
}

fn signed(n: u64) -> i64 {
    i64::try_from(n).unwrap_or(i64::MAX)
}

/// The longest address that Redis accepts.
const NAME_MAX: usize = 45;
