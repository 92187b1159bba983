//! `FAILOVER [TO host port [FORCE]] [ABORT] [TIMEOUT ms]`, outside of a cluster.

use alloc::string::String;

use super::{NOT_AN_INTEGER, is_keyword};
use crate::server::{
    Ctx,
    command::Call,
    handlers::replication::{self, FailoverOptions},
    resp::parse_i64,
};

/// `FAILOVER`
pub(in crate::server::command) fn failover(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    if ctx.state.config.cluster_enabled {
        return call.reply.error(
            "ERR FAILOVER not allowed in cluster mode. Use CLUSTER FAILOVER command instead.",
        );
    }
    if let [_, arg] = call.args
        && is_keyword(arg, "ABORT")
    {
        return if replication::abort_failover(ctx, "Failover manually aborted") {
            call.reply.ok();
        } else {
            call.reply.error("ERR No failover in progress.");
        };
    }
    match parse_options(call.args.get(1..).unwrap_or_default()) {
        Ok(options) => match replication::begin_failover(ctx, options) {
            Ok(()) => call.reply.ok(),
            Err(text) => call.reply.error(text),
        },
        Err(text) => call.reply.error(text),
    }
}

/// Parses the options, each of which may appear once, in any order.
fn parse_options(mut args: &[&[u8]]) -> Result<FailoverOptions, &'static str> {
    let mut options = FailoverOptions::default();
    while let Some((arg, rest)) = args.split_first() {
        args = match rest {
            [ms, rest @ ..] if is_keyword(arg, "TIMEOUT") && options.timeout_ms.is_none() => {
                let ms = parse_i64(ms).ok_or(NOT_AN_INTEGER)?;
                let ms = u64::try_from(ms).ok().filter(|ms| *ms > 0);
                options.timeout_ms = Some(ms.ok_or("ERR FAILOVER timeout must be greater than 0")?);
                rest
            }
            [host, port, rest @ ..] if is_keyword(arg, "TO") && options.target.is_none() => {
                let port = parse_i64(port).ok_or(NOT_AN_INTEGER)?;
                // Other numbers are not ports, so no replica will match.
                let port = u16::try_from(port).unwrap_or(0);
                options.target = Some((String::from_utf8_lossy(host).into_owned(), port));
                rest
            }
            rest if is_keyword(arg, "FORCE") && !options.force => {
                options.force = true;
                rest
            }
            _ => return Err("ERR syntax error"),
        };
    }
    Ok(options)
}
