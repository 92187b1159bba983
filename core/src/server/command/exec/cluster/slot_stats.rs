//! `CLUSTER SLOT-STATS` of Redis 8.2 and Valkey 8.0: keys, time and traffic for each slot of this
//! node's shard.
//!
//! Differs from Redis: there is no `memory-bytes`, and traffic is only that of clients.

use alloc::vec::Vec;

use super::{number, slot_at};
use crate::{
    config::Config,
    server::{
        Ctx,
        command::{
            Args, Call,
            exec::{is_keyword, wrong_subcommand},
        },
        resp::parse_i64,
        state::ServerState,
    },
    slot::Slot,
};

#[derive(Clone, Copy)]
enum Metric {
    Keys,
    Cpu,
    BytesIn,
    BytesOut,
}

impl Metric {
    /// The metrics that `cluster-slot-stats-enabled` selects, in the order of the reply.
    fn enabled(config: &Config) -> Vec<Self> {
        let mut metrics = alloc::vec![Self::Keys];
        if config.has_slot_metrics("cpu") {
            metrics.push(Self::Cpu);
        }
        if config.has_slot_metrics("net") {
            metrics.extend([Self::BytesIn, Self::BytesOut]);
        }
        metrics
    }

    const fn name(self) -> &'static str {
        match self {
            Self::Keys => "key-count",
            Self::Cpu => "cpu-usec",
            Self::BytesIn => "network-bytes-in",
            Self::BytesOut => "network-bytes-out",
        }
    }

    fn value(self, state: &ServerState, slot: Slot) -> i64 {
        let usage = state.command_stats.slots.get(&slot).copied().unwrap_or_default();
        let value = match self {
            Self::Keys => state.store.count_in_slot(slot) as u64,
            Self::Cpu => usage.cpu_us,
            Self::BytesIn => usage.bytes_in,
            Self::BytesOut => usage.bytes_out,
        };
        i64::try_from(value).unwrap_or(i64::MAX)
    }
}

/// The arguments of ORDERBY.
struct Order {
    metric: Metric,
    limit: usize,
    is_ascending: bool,
}

/// `CLUSTER SLOT-STATS SLOTSRANGE first last | ORDERBY metric [LIMIT n] [ASC|DESC]`
pub(crate) fn slot_stats(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let metrics = Metric::enabled(&ctx.state.config);
    let mut slots: Vec<Slot> = call.cluster.advertised_slots().iter().collect();
    match call.args {
        [_, _, keyword, _, _] if is_keyword(keyword, "SLOTSRANGE") => {
            let Some(first) = slot_at(call, 3) else { return };
            let Some(last) = slot_at(call, 4) else { return };
            if first > last {
                return call.reply.error_fmt(format_args!(
                    "ERR Start slot number {first} is greater than end slot number {last}"
                ));
            }
            slots.retain(|slot| (first..=last).contains(slot));
        }
        [_, _, keyword, name, options @ ..] if is_keyword(keyword, "ORDERBY") => {
            let order = match parse_order(&metrics, name, options) {
                Ok(order) => order,
                Err(error) => return call.reply.error(error),
            };
            // The sort is stable, so the lower slot comes first among equals.
            let sign = if order.is_ascending { 1 } else { -1 };
            slots.sort_by_cached_key(|slot| sign * order.metric.value(ctx.state, *slot));
            slots.truncate(order.limit);
        }
        _ => return wrong_subcommand(call),
    }
    call.reply.array(slots.len());
    for slot in slots {
        call.reply.array(2);
        call.reply.integer(number(slot));
        call.reply.map(metrics.len());
        for metric in &metrics {
            call.reply.bulk(metric.name().as_bytes());
            call.reply.integer(metric.value(ctx.state, slot));
        }
    }
}

/// Parses the arguments of ORDERBY, or returns the error reply.
fn parse_order(metrics: &[Metric], name: &[u8], options: Args<'_>) -> Result<Order, &'static str> {
    let metric = metrics.iter().find(|metric| is_keyword(name, metric.name()));
    let metric = *metric.ok_or("ERR Unrecognized sort metric for ORDERBY.")?;
    let (mut limit, mut is_ascending) = (None, None);
    let mut options = options.iter();
    while let Some(option) = options.next() {
        let is_repeated = if is_keyword(option, "ASC") || is_keyword(option, "DESC") {
            is_ascending.replace(is_keyword(option, "ASC")).is_some()
        } else if is_keyword(option, "LIMIT")
            && let Some(count) = options.next()
        {
            let count = parse_i64(count)
                .and_then(|count| usize::try_from(count).ok())
                .filter(|count| (1..=16_384).contains(count))
                .ok_or("ERR Limit has to lie in between 1 and 16384 (maximum number of slots).")?;
            limit.replace(count).is_some()
        } else {
            return Err("ERR syntax error");
        };
        if is_repeated {
            return Err("ERR Multiple filters of the same type are disallowed.");
        }
    }
    let limit = limit.unwrap_or(usize::MAX);
    Ok(Order { metric, limit, is_ascending: is_ascending.unwrap_or(false) })
}
