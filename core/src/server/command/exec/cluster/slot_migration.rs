//! The CLUSTER subcommands of atomic slot migration, which `server/atomic/` implements.
//!
//! Texts and fields are those of Valkey 9.1, because its `--cluster` and its servers read them.

use alloc::{format, string::String};

use crate::server::{
    Ctx,
    atomic::{MigrationError, export, import},
    command::{Call, error_text, table},
    resp::ReplyBuf,
};

/// `CLUSTER MIGRATESLOTS SLOTSRANGE first last [first last ...] NODE id [SLOTSRANGE ...]`
pub(crate) fn migrateslots(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    if check_supported(ctx, call) {
        let requester = describe_requester(ctx, call);
        let result = export::start(ctx, call.cluster, &call.args[2..], &requester);
        reply_with(call, result);
    }
}

/// `CLUSTER CANCELSLOTMIGRATIONS`
pub(crate) fn cancelslotmigrations(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    if check_supported(ctx, call) {
        let requester = describe_requester(ctx, call);
        let result = export::cancel(ctx, call.cluster, &requester);
        reply_with(call, result);
    }
}

/// `CLUSTER SYNCSLOTS …` from a master, the AOF, or a client that is not yet a migration source.
pub(crate) fn syncslots(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let (subcommand, rest) = (call.arg(2).to_ascii_uppercase(), &call.args[3..]);
    let result = match (call.client, subcommand.as_slice()) {
        (None, b"ESTABLISH") => import::replay_establish(ctx, rest),
        (None, b"FINISH") => import::replay_finish(ctx, rest),
        (None, _) => Ok(()),
        (Some(_), _) if !check_supported(ctx, call) => return,
        (Some(client), b"ESTABLISH") => import::establish(ctx, call.cluster, client, rest),
        (Some(_), _) => {
            let name = String::from_utf8_lossy(&subcommand[..subcommand.len().min(40)]);
            Err(MigrationError::NotSource(name.into_owned()))
        }
    };
    reply_with(call, result);
}

/// `CLUSTER GETSLOTMIGRATIONS`: active jobs and then finished ones, each newest first.
pub(crate) fn getslotmigrations(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    if !check_supported(ctx, call) {
        return;
    }
    let (jobs, me, reply) = (&ctx.state.jobs, call.cluster.my_id(), &mut *call.reply);
    reply.array(jobs.active.len() + jobs.finished.len());
    for job in jobs.active.iter().rev().chain(jobs.finished.iter().rev()) {
        let (operation, ranges) =
            (if job.is_export { "EXPORT" } else { "IMPORT" }, job.format_ranges('-'));
        let mut fields = alloc::vec!["name", job.name.as_str(), "operation", operation];
        fields.extend(["slot_ranges", &ranges]);
        if let Some(peer) = &job.peer {
            let (target, source) = if job.is_export { (peer, &me) } else { (&me, peer) };
            fields.extend(["target_node", target.as_str(), "source_node", source.as_str()]);
        }
        let number = |reply: &mut ReplyBuf, name: &str, n: u64| {
            reply.bulk(name.as_bytes());
            reply.integer(i64::try_from(n).unwrap_or(i64::MAX));
        };
        reply.map(fields.len() / 2 + 7);
        fields.iter().for_each(|field| reply.bulk(field.as_bytes()));
        number(reply, "create_time", job.created.secs());
        number(reply, "last_update_time", job.updated.secs());
        number(reply, "last_ack_time", job.last_interaction.wall.secs());
        for field in ["state", job.stage.name(), "message", &job.message] {
            reply.bulk(field.as_bytes());
        }
        // No process is forked here.
        number(reply, "cow_size", 0);
        number(reply, "remaining_repl_size", job.export.unsent + job.export.backlog.len() as u64);
    }
}

/// Whether the emulated version has atomic slot migration. If not, replies that the subcommand is
/// unknown.
fn check_supported(ctx: &Ctx<'_>, call: &mut Call<'_>) -> bool {
    let is_supported = ctx.state.config.behavior().moves_slots_at_once;
    if let (false, Some(cluster)) = (is_supported, table::find(b"cluster")) {
        error_text::reply_unknown(table::Unknown::Subcommand(cluster), call.args, call.reply);
    }
    is_supported
}

fn describe_requester(ctx: &Ctx<'_>, call: &Call<'_>) -> String {
    let Some(client) = call.client else { return String::new() };
    let remote = ctx.state.sessions.get(&client).and_then(|session| session.remote);
    let addr = remote.map(|addr| format!(" addr={addr}")).unwrap_or_default();
    format!("(user request from 'id={}{addr}')", client.0)
}

fn reply_with(call: &mut Call<'_>, result: Result<(), MigrationError>) {
    match result {
        Ok(()) => call.reply.ok(),
        Err(error) => call.reply.error_fmt(format_args!("ERR {error}")),
    }
}
