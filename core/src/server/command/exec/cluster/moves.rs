//! The commands for slots that move at once: read and answered here, carried out in `server/atomic/`.
//!
//! Texts and fields are those of Valkey 9.1, because its `--cluster` and its servers read them.

use alloc::{format, string::String};

use crate::server::{
    Ctx,
    atomic::{export, import},
    command::{Call, error_text, table},
    resp::ReplyBuf,
};

/// `CLUSTER MIGRATESLOTS SLOTSRANGE first last [first last ...] NODE id [SLOTSRANGE ...]`
pub(crate) fn migrateslots(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    if is_known(ctx, call) {
        let by = asker(ctx, call);
        let done = export::order(ctx, call.cluster, &call.args[2..], &by);
        answer(call, done);
    }
}

/// `CLUSTER CANCELSLOTMIGRATIONS`
pub(crate) fn cancelslotmigrations(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    if is_known(ctx, call) {
        let by = asker(ctx, call);
        let done = export::cancel(ctx, call.cluster, &by);
        answer(call, done);
    }
}

/// `CLUSTER SYNCSLOTS …` from a master, a file, or a client that is no source yet.
pub(crate) fn syncslots(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let (what, rest) = (call.arg(2).to_ascii_uppercase(), &call.args[3..]);
    let done = match (call.client, what.as_slice()) {
        (None, b"ESTABLISH") => import::told_of(ctx, rest),
        (None, b"FINISH") => import::told_of_end(ctx, rest),
        (None, _) => Ok(()),
        (Some(_), _) if !is_known(ctx, call) => return,
        (Some(client), b"ESTABLISH") => import::establish(ctx, call.cluster, client, rest),
        (Some(_), _) => Err(format!(
            "CLUSTER SYNCSLOTS {} should only be used by slot migration clients",
            error_text::LossyUtf8(&what[..what.len().min(40)])
        )),
    };
    answer(call, done);
}

/// `CLUSTER GETSLOTMIGRATIONS`: those that go on, then those that have ended; of each the newest first.
pub(crate) fn getslotmigrations(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    if !is_known(ctx, call) {
        return;
    }
    let (jobs, me, reply) = (&ctx.state.jobs, call.cluster.my_id(), &mut *call.reply);
    reply.array(jobs.open.len() + jobs.ended.len());
    for job in jobs.open.iter().rev().chain(jobs.ended.iter().rev()) {
        let (way, ranges) = (if job.is_export { "EXPORT" } else { "IMPORT" }, job.ranges('-'));
        let mut words = alloc::vec!["name", job.name.as_str(), "operation", way];
        words.extend(["slot_ranges", &ranges]);
        if let Some(peer) = &job.peer {
            let (target, source) = if job.is_export { (peer, &me) } else { (&me, peer) };
            words.extend(["target_node", target.as_str(), "source_node", source.as_str()]);
        }
        let number = |reply: &mut ReplyBuf, name: &str, n: u64| {
            reply.bulk(name.as_bytes());
            reply.integer(i64::try_from(n).unwrap_or(i64::MAX));
        };
        reply.map(words.len() / 2 + 7);
        words.iter().for_each(|word| reply.bulk(word.as_bytes()));
        number(reply, "create_time", job.created.secs());
        number(reply, "last_update_time", job.updated.secs());
        number(reply, "last_ack_time", job.heard.wall.secs());
        for word in ["state", job.stage.name(), "message", &job.message] {
            reply.bulk(word.as_bytes());
        }
        // No process is forked here.
        number(reply, "cow_size", 0);
        number(reply, "remaining_repl_size", job.line.unsent + job.line.backlog.len() as u64);
    }
}

/// False, with the answer of Redis, if this server behaves like one.
fn is_known(ctx: &Ctx<'_>, call: &mut Call<'_>) -> bool {
    let is_known = ctx.state.config.manners().moves_slots_at_once;
    if let (false, Some(cluster)) = (is_known, table::find(b"cluster")) {
        error_text::refuse_unknown(table::Unknown::Subcommand(cluster), call.args, call.reply);
    }
    is_known
}

fn asker(ctx: &Ctx<'_>, call: &Call<'_>) -> String {
    let Some(client) = call.client else { return String::new() };
    let remote = ctx.state.sessions.get(&client).and_then(|session| session.remote);
    let addr = remote.map(|addr| format!(" addr={addr}")).unwrap_or_default();
    format!("(user request from 'id={}{addr}')", client.0)
}

fn answer(call: &mut Call<'_>, done: Result<(), String>) {
    match done {
        Ok(()) => call.reply.ok(),
        Err(why) => call.reply.error_fmt(format_args!("ERR {why}")),
    }
}
