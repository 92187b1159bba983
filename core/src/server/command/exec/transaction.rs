//! Transactions: MULTI, EXEC, DISCARD and WATCH.
//!
//! Between MULTI and EXEC each command is checked as always (name, arity, password, redirection,
//! role) and then queued instead of run. If one is refused, the whole transaction fails: EXEC
//! answers EXECABORT. EXEC checks the keys of all commands again, together; if it answers with a
//! redirection, the transaction is over.
//!
//! Spec: Redis transactions.

use alloc::{boxed::Box, string::String, vec::Vec};

use super::connection;
use crate::{
    id::ClientId,
    io::Level,
    server::{
        Ctx,
        command::{
            Call, Command, Outcome,
            checks::Rejection,
            dispatch,
            table::{self, flag},
        },
        handlers::watch as watching,
        resp::ReplyBuf,
        session::Transaction,
    },
};

/// Whether `command` is EXEC.
pub(in crate::server::command) fn is_exec(command: &Command) -> bool {
    command.has_flag(flag::RUNS_QUEUE)
}

/// `MULTI`
pub(in crate::server::command) fn multi(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let Some(session) = connection::session(ctx, call) else { return call.reply.ok() };
    if session.multi.is_some() {
        return call.reply.error("ERR MULTI calls can not be nested");
    }
    session.multi = Some(Box::default());
    call.reply.ok();
}

/// `DISCARD`
pub(in crate::server::command) fn discard(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let in_multi = connection::session(ctx, call).is_some_and(|session| session.multi.is_some());
    if !in_multi {
        return call.reply.error("ERR DISCARD without MULTI");
    }
    if let Some(client) = call.client {
        end(ctx, client);
    }
    call.reply.ok();
}

/// `WATCH key...`
pub(in crate::server::command) fn watch(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let Some(client) = call.client else { return };
    let in_multi = connection::session(ctx, call).is_some_and(|session| session.multi.is_some());
    if in_multi {
        return call.reply.error("ERR WATCH inside MULTI is not allowed");
    }
    for key in call.args.iter().skip(1) {
        watching::watch(ctx, client, key);
    }
    call.reply.ok();
}

/// `UNWATCH`
pub(in crate::server::command) fn unwatch(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    if let Some(client) = call.client {
        watching::unwatch(ctx, client);
    }
    call.reply.ok();
}

/// Puts a command that has passed all checks into the queue.
pub(in crate::server::command) fn queue(
    ctx: &mut Ctx<'_>,
    client: ClientId,
    command: &'static Command,
    args: &[&[u8]],
    reply: &mut ReplyBuf,
) -> Outcome {
    let limit = ctx.state.config.client_query_buffer_limit;
    let Some(transaction) = transaction(ctx, client) else { return Outcome::Done };
    transaction.push(command.flags, args);
    if transaction.bytes as u64 > limit {
        ctx.out.log(Level::Warning, || {
            alloc::format!("Closing client that reached max query buffer length: id={}", client.0)
        });
        return Outcome::Close;
    }
    reply.simple("QUEUED");
    Outcome::Done
}

/// Fails the transaction after a rejected command. For a rejected EXEC, turns the error at
/// `reply_start` into EXECABORT.
pub(in crate::server::command) fn on_rejected(
    ctx: &mut Ctx<'_>,
    client: ClientId,
    command: Option<&Command>,
    rejection: Rejection,
    reply_start: usize,
    reply: &mut ReplyBuf,
) {
    if !command.is_some_and(is_exec) {
        if let Some(transaction) = transaction(ctx, client) {
            transaction.failed = true;
        }
        return;
    }
    end(ctx, client);
    if rejection == Rejection::Routing {
        return;
    }
    let text = reply.as_bytes().get(reply_start + 1..).unwrap_or_default();
    let text = String::from_utf8_lossy(text).into_owned();
    let text = text.trim_end();
    // For these errors Redis adds `ERR` only when it sends them, so it is missing here.
    let text = if rejection == Rejection::Generic { text.trim_start_matches("ERR ") } else { text };
    reply.truncate(reply_start);
    reply.error_fmt(format_args!("EXECABORT Transaction discarded because of: {text}"));
}

/// `EXEC`
pub(in crate::server::command) fn exec(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let multi = connection::session(ctx, call).and_then(|session| session.multi.take());
    let (Some(transaction), Some(client)) = (multi, call.client) else {
        return call.reply.error("ERR EXEC without MULTI");
    };
    let is_unchanged = watching::is_unchanged(ctx, client);
    end(ctx, client);
    if transaction.failed {
        return call.reply.error("EXECABORT Transaction discarded because of previous errors.");
    }
    if !is_unchanged {
        return call.reply.null_array();
    }
    call.reply.array(transaction.queue.len());
    for argv in &transaction.queue {
        let args: Vec<&[u8]> = argv.iter().map(Vec::as_slice).collect();
        // Invariant: only known commands are queued.
        let Ok(command) = table::lookup(&args) else { continue };
        let inner = dispatch::run_queued(ctx, call.cluster, client, command, &args, call.reply);
        call.outcome = match (call.outcome, inner) {
            (Outcome::Close, _) | (_, Outcome::Close) => Outcome::Close,
            (Outcome::AfterPersist, _) | (_, Outcome::AfterPersist) => Outcome::AfterPersist,
            (outcome, _) => outcome,
        };
    }
}

/// Clears the transaction state, whether or not it ran.
fn end(ctx: &mut Ctx<'_>, client: ClientId) {
    watching::unwatch(ctx, client);
    if let Some(session) = ctx.state.sessions.get_mut(&client) {
        session.multi = None;
        session.asking = false;
    }
}

/// The client's open transaction.
fn transaction<'c>(ctx: &'c mut Ctx<'_>, client: ClientId) -> Option<&'c mut Transaction> {
    ctx.state.sessions.get_mut(&client)?.multi.as_deref_mut()
}
