//! SENTINEL MONITOR, REMOVE, RESET, SET, CONFIG and DEBUG.

use alloc::{
    format,
    string::{String, ToString as _},
    vec::Vec,
};

use super::emit_master_event;
use crate::{
    io::Level,
    sentinel::{
        Ctx,
        error::{DirectiveError, SetError},
        events, links, scripts,
        settings::{self, apply_option, parse_yes_no},
        state::{Instance, InstanceKind, InstanceRef, PERIODS},
    },
    server::{resp::ReplyBuf, store::glob},
};

fn to_string_lossy(arg: &[u8]) -> String {
    String::from_utf8_lossy(arg).into_owned()
}

/// `SENTINEL MONITOR name ip port quorum`
pub(super) fn monitor(ctx: &mut Ctx<'_>, args: [&[u8]; 4], reply: &mut ReplyBuf) {
    let [name, ip, port, quorum] = args.map(to_string_lossy);
    if quorum.parse::<i64>().is_err() {
        return reply.error("ERR Invalid quorum");
    }
    if port.parse::<i64>().is_err() {
        return reply.error("ERR Invalid port");
    }
    const INVALID_ADDRESS: &str = "ERR Invalid IP address or hostname specified";
    match settings::new_master(ctx.state, &name, &ip, &port, &quorum, ctx.now.mono) {
        Err(DirectiveError::UnresolvedHost) => reply.error(INVALID_ADDRESS),
        Err(error) => reply.error(&format!("ERR {error}")),
        Ok(master) if master.instance.address.ip.is_none() => reply.error(INVALID_ADDRESS),
        Ok(master) => {
            ctx.state.masters.push(master);
            events::emit_monitor(ctx, ctx.state.masters.len() - 1);
            ctx.state.must_save = true;
            reply.ok();
        }
    }
}

/// `SENTINEL REMOVE name`
pub(super) fn remove(ctx: &mut Ctx<'_>, master: usize, reply: &mut ReplyBuf) {
    emit_master_event(ctx, "-monitor", master);
    for at in ctx.state.instances(master) {
        links::close(ctx, at, None);
    }
    ctx.state.masters.remove(master);
    ctx.state.must_save = true;
    reply.ok();
}

/// Resets all state of a master except its address and configuration.
pub(super) fn reset(ctx: &mut Ctx<'_>, master: usize) {
    for at in ctx.state.instances(master) {
        links::close(ctx, at, None);
    }
    let group = &mut ctx.state.masters[master];
    group.instance =
        Instance::new(group.instance.address.clone(), String::new(), true, ctx.now.mono);
    group.replicas.clear();
    group.sentinels.clear();
    group.odown_since = None;
    group.failover = None;
    group.failover_start = None;
    group.vote.leader = None;
    emit_master_event(ctx, "+reset-master", master);
}

/// `SENTINEL SET name option value…`
pub(super) fn set(ctx: &mut Ctx<'_>, master: usize, args: &[&[u8]], reply: &mut ReplyBuf) {
    set_options(ctx, master, args, reply);
    // Drop finished lookups, so that the next request checks its paths again.
    ctx.state.scripts.lookups.retain(|lookup| lookup.can_run.is_none());
}

fn set_options(ctx: &mut Ctx<'_>, master: usize, args: &[&[u8]], reply: &mut ReplyBuf) {
    let mut args = args.iter().map(|arg| to_string_lossy(arg));
    let mut changed = 0;
    while let Some(raw_name) = args.next() {
        let name = raw_name.to_ascii_lowercase();
        let count = if name == "rename-command" { 2 } else { 1 };
        let values: Vec<String> = args.by_ref().take(count).collect();
        if let Err(error) = set_option(ctx, master, &raw_name, &name, &values) {
            if changed > 0 {
                ctx.state.must_save = true;
            }
            return reply.error(&format!("ERR {error}"));
        }
        let is_secret =
            name == "auth-pass" && values.first().is_some_and(|value| !value.is_empty());
        let shown = if is_secret { "******".into() } else { values.join(" ") };
        let detail = format!("{raw_name} {shown}");
        events::emit_with_detail(ctx, Level::Warning, "+set", InstanceRef::master(master), &detail);
        changed += 1;
    }
    ctx.state.must_save = true;
    reply.ok();
}

fn set_option(
    ctx: &mut Ctx<'_>,
    master: usize,
    raw_name: &str,
    name: &str,
    values: &[String],
) -> Result<(), SetError> {
    let unknown = || SetError::UnknownOption(raw_name.into());
    let invalid = |value: &str| SetError::InvalidValue(value.into(), raw_name.into());
    let denies_scripts = ctx.state.settings.deny_scripts_reconfig;
    let group = &mut ctx.state.masters[master];
    match (name, values) {
        ("quorum", [value]) => {
            let quorum = value.parse::<u32>().ok().filter(|quorum| *quorum > 0);
            group.quorum = quorum.ok_or_else(|| invalid(value))?;
        }
        ("parallel-syncs", [value]) if value.parse::<u32>().is_ok_and(|n| n > 0) => {
            apply_option(&mut group.options, name, value)?;
        }
        ("parallel-syncs", [value]) => return Err(invalid(value)),
        ("rename-command", [from, to]) => {
            let from = from.to_ascii_lowercase();
            group.options.renamed_commands.remove(&from);
            if !from.eq_ignore_ascii_case(to) {
                group.options.renamed_commands.insert(from, to.clone());
            }
        }
        ("notification-script" | "client-reconfig-script", [_]) if denies_scripts => {
            return Err(SetError::ScriptsDenied);
        }
        ("notification-script" | "client-reconfig-script", [path]) => {
            if !scripts::can_run(ctx, path) {
                let kind = settings::script_kind(name).unwrap_or_default();
                return Err(SetError::ScriptNotExecutable(kind));
            }
            apply_option(&mut ctx.state.masters[master].options, name, path)?;
        }
        ("auth-pass" | "auth-user", [value]) => {
            apply_option(&mut group.options, name, value)?;
            // Reconnect with the new credentials.
            for at in ctx.state.instances(master) {
                links::close(ctx, at, None);
            }
        }
        (
            "down-after-milliseconds" | "failover-timeout" | "master-reboot-down-after-period",
            [value],
        ) => {
            if value.parse::<u64>().is_err()
                || apply_option(&mut group.options, name, value).is_err()
            {
                return Err(invalid(value));
            }
        }
        _ => return Err(unknown()),
    }
    Ok(())
}

const fn yes_or_no(yes: bool) -> &'static str {
    if yes { "yes" } else { "no" }
}

/// `SENTINEL CONFIG GET pattern` and `SENTINEL CONFIG SET option value`
pub(super) fn config(ctx: &mut Ctx<'_>, action: &[u8], args: &[&[u8]], reply: &mut ReplyBuf) {
    let settings = &mut ctx.state.settings;
    if action.eq_ignore_ascii_case(b"get") && args.len() == 1 {
        let port = settings.announce_port.to_string();
        let all = [
            ("resolve-hostnames", yes_or_no(settings.resolve_hostnames)),
            ("announce-hostnames", yes_or_no(settings.announce_hostnames)),
            ("announce-ip", settings.announce_ip.as_str()),
            ("announce-port", &port),
            ("sentinel-user", &settings.user),
            ("sentinel-pass", &settings.password),
        ];
        let pattern = args[0].to_ascii_lowercase();
        let found: Vec<_> =
            all.iter().filter(|(name, _)| glob(&pattern, name.as_bytes())).collect();
        reply.map(found.len());
        for (name, value) in found {
            reply.bulk(name.as_bytes());
            reply.bulk(value.as_bytes());
        }
        return;
    }
    let (true, [name, value]) = (action.eq_ignore_ascii_case(b"set"), args) else {
        return reply
            .error("ERR Only SENTINEL CONFIG GET <option> / SET <option> <value> are supported.");
    };
    let (name, value) = (to_string_lossy(name), to_string_lossy(value));
    match (name.to_ascii_lowercase().as_str(), value.parse::<u16>()) {
        ("announce-ip", _) => settings.announce_ip = value,
        ("announce-port", Ok(port)) => settings.announce_port = port,
        ("sentinel-user", _) => settings.user = value,
        ("sentinel-pass", _) => settings.password = value,
        ("resolve-hostnames", _) if let Some(yes) = parse_yes_no(&value) => {
            settings.resolve_hostnames = yes;
        }
        ("announce-hostnames", _) if let Some(yes) = parse_yes_no(&value) => {
            settings.announce_hostnames = yes;
        }
        ("announce-port" | "resolve-hostnames" | "announce-hostnames", _) => {
            return reply
                .error(&format!("ERR Invalid value '{value}' to SENTINEL CONFIG SET '{name}'"));
        }
        _ => return reply.error(&format!("ERR Invalid argument '{name}' to SENTINEL CONFIG SET")),
    }
    if name.to_ascii_lowercase().starts_with("sentinel-") {
        // Reconnect with the new credentials.
        for master in 0..ctx.state.masters.len() {
            let all = ctx.state.instances(master).into_iter();
            for at in all.filter(|at| matches!(at.kind, InstanceKind::Sentinel(_))) {
                links::close(ctx, at, None);
            }
        }
    }
    ctx.state.must_save = true;
    reply.ok();
}

/// `SENTINEL DEBUG [name ms…]`: shows or changes the timer periods.
pub(super) fn debug(ctx: &mut Ctx<'_>, args: &[&[u8]], reply: &mut ReplyBuf) {
    let periods = &mut ctx.state.periods.0;
    if args.is_empty() {
        reply.map(PERIODS.len());
        for ((name, _), ms) in PERIODS.iter().zip(periods) {
            reply.bulk(name.as_bytes());
            reply.bulk(ms.to_string().as_bytes());
        }
        return;
    }
    for pair in args.chunks(2) {
        let name = to_string_lossy(pair[0]);
        let index = PERIODS.iter().position(|(known, _)| known.eq_ignore_ascii_case(&name));
        let (Some(index), Some(value)) = (index, pair.get(1)) else {
            return reply.error(&format!(
                "ERR Unknown option or number of arguments for SENTINEL DEBUG '{name}'"
            ));
        };
        let value = to_string_lossy(value);
        let Some(ms) = value.parse::<u32>().ok().filter(|ms| *ms > 0) else {
            return reply
                .error(&format!("ERR Invalid argument '{value}' for SENTINEL DEBUG '{name}'"));
        };
        periods[index] = u64::from(ms);
    }
    reply.ok();
}
