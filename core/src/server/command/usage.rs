//! Records which keys and slots clients use, for `OBJECT FREQ` and `CLUSTER SLOT-STATS`, and
//! tells the simulator how much work a command is.

use super::{Args, Call, flag};
use crate::server::{Ctx, state::ServerState};

/// Commands that look at a key without counting as an access.
const NO_TOUCH: [&str; 6] = ["exists", "type", "ttl", "pttl", "expiretime", "pexpiretime"];

/// Counts an access to each existing key of a command that is about to run.
pub(super) fn record_key_accesses(ctx: &mut Ctx<'_>, call: &Call<'_>) {
    let (command, ServerState { config, store, .. }) = (call.command, &mut *ctx.state);
    // Subcommands, such as OBJECT FREQ, only inspect. The commands of a script count one by one.
    let is_access = config.has_lfu_policy()
        && command.has_flag(flag::WRITE | flag::READONLY)
        && command.container.is_empty()
        && !command.is_script()
        && !NO_TOUCH.contains(&command.name);
    if !is_access {
        return;
    }
    for (at, _) in command.key_positions(call.args) {
        let key = call.arg(at);
        if store.entry(call.slot_of(key), key).is_some() {
            store.frequencies.record(key, config, ctx.now.wall);
        }
    }
}

/// Adds a command that has run to the statistics of its slot. Its duration is reported later.
pub(super) fn record_slot_usage(state: &mut ServerState, call: &Call<'_>, reply_bytes: usize) {
    let ServerState { config, command_stats, scripts, .. } = state;
    let Some(slot) = call.slot.filter(|_| config.cluster_enabled && !scripts.is_running) else {
        return;
    };
    if config.has_slot_metrics("cpu") {
        command_stats.last_slot = Some(slot);
    }
    if config.has_slot_metrics("net") {
        let usage = command_stats.slots.entry(slot).or_default();
        usage.bytes_in += encoded_len(call.args) as u64;
        usage.bytes_out += reply_bytes as u64;
    }
}

/// Whether a request reads or writes data.
#[cfg(feature = "sim")]
pub(crate) fn is_data_command(args: Args<'_>) -> bool {
    super::table::lookup(args).is_ok_and(|command| command.has_flag(flag::WRITE | flag::READONLY))
}

/// The number of collection elements that a DEL has to free before it can reply.
#[cfg(feature = "sim")]
pub(crate) fn elements_freed_by(state: &ServerState, args: Args<'_>) -> u64 {
    match args {
        [name, keys @ ..]
            if name.eq_ignore_ascii_case(b"del") && !state.config.deletes_lazily() =>
        {
            let entries =
                keys.iter().filter_map(|key| state.store.entry(crate::slot::key_slot(key), key));
            entries.map(|entry| entry.value().element_count() as u64).sum()
        }
        _ => 0,
    }
}

/// The size of a request as a RESP array.
fn encoded_len(args: Args<'_>) -> usize {
    let header = |count: usize| itoa::Buffer::new().format(count).len() + "*\r\n".len();
    let strings = args.iter().map(|arg| header(arg.len()) + arg.len() + "\r\n".len());
    header(args.len()) + strings.sum::<usize>()
}
