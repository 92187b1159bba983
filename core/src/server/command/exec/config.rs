//! CONFIG: directives at run time.

use alloc::{collections::BTreeMap, string::String, vec::Vec};
use core::str;

use crate::{
    cluster::rules::announce,
    io::{DiskOrder, Effect, Notice},
    server::{
        Ctx,
        command::{Call, Outcome, checks::LOADING, error_text::LossyUtf8, exec::connection},
        handlers::persistence,
        state::Stats,
    },
};

/// `CONFIG GET pattern...`
pub(in crate::server::command) fn get(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    // A directive that matches two patterns is listed once.
    let mut found: BTreeMap<&'static str, String> = BTreeMap::new();
    for pattern in call.args.iter().skip(2) {
        if let Ok(pattern) = str::from_utf8(pattern) {
            found.extend(ctx.state.config.get(&pattern.to_ascii_lowercase()));
        }
    }
    call.reply.map(found.len());
    for (name, value) in found {
        call.reply.bulk(name.as_bytes());
        call.reply.bulk(value.as_bytes());
    }
}

/// `CONFIG SET name value...`, all or none.
pub(in crate::server::command) fn set(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let args = call.args.get(2..).unwrap_or_default();
    if args.len() % 2 != 0 {
        return call.reply.error("ERR wrong number of arguments for 'config|set' command");
    }
    let mut pairs: Vec<(&str, &str)> = Vec::with_capacity(args.len() / 2);
    for pair in args.chunks_exact(2) {
        match (str::from_utf8(pair[0]), str::from_utf8(pair[1])) {
            (Ok(name), Ok(value)) => pairs.push((name, value)),
            _ => {
                return call.reply.error_fmt(format_args!(
                    "ERR CONFIG SET failed (possibly related to argument '{}') - not UTF-8",
                    LossyUtf8(pair[0])
                ));
            }
        }
    }
    let is_appendonly = |(name, _): &(&str, &str)| name.eq_ignore_ascii_case("appendonly");
    if ctx.state.persist.loading.is_some() && pairs.iter().any(is_appendonly) {
        return call.reply.error(LOADING);
    }
    let remote = connection::session(ctx, call).and_then(|session| session.remote);
    let is_local = remote.is_none_or(|remote| remote.ip.is_loopback());
    match ctx.state.config.set_all_for(is_local, &pairs) {
        Ok(()) => {
            let announced = pairs.iter().any(|(name, _)| *name == "cluster-announce-ip");
            ctx.state.apply_config();
            announce::config_changed(call.cluster, &ctx.state.config, announced);
            ctx.out.set_level(ctx.state.config.loglevel);
            ctx.out.push(Effect::Notice(Notice::ConfigChanged));
            persistence::apply_config(ctx);
            call.reply.ok();
        }
        Err(error) => call.reply.error(&error.reply()),
    }
}

/// `CONFIG RESETSTAT`
pub(in crate::server::command) fn resetstat(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    ctx.state.stats = Stats::default();
    ctx.state.command_stats.reset();
    call.reply.ok();
}

/// `CONFIG REWRITE`, which the driver performs.
pub(in crate::server::command) fn rewrite(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    let Some(client) = call.client else { return };
    ctx.out.push(Effect::Disk(DiskOrder::RewriteConfig { client }));
    call.outcome = Outcome::Blocked;
}
