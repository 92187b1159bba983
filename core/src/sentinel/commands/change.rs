//! SENTINEL MONITOR, REMOVE, RESET, SET, CONFIG and DEBUG.

use alloc::{
    format,
    string::{String, ToString as _},
    vec::Vec,
};

use super::told;
use crate::{
    io::Level,
    sentinel::{
        Ctx, events, links, scripts,
        settings::{self, option, yes_no},
        state::{Instance, InstanceKind, InstanceRef, PERIODS},
    },
    server::{resp::ReplyBuf, store::glob},
};

fn text(word: &[u8]) -> String {
    String::from_utf8_lossy(word).into_owned()
}

/// `SENTINEL MONITOR name ip port quorum`
pub(super) fn monitor(ctx: &mut Ctx<'_>, words: [&[u8]; 4], reply: &mut ReplyBuf) {
    let [name, ip, port, quorum] = words.map(text);
    if quorum.parse::<i64>().is_err() {
        return reply.error("ERR Invalid quorum");
    }
    if port.parse::<i64>().is_err() {
        return reply.error("ERR Invalid port");
    }
    const NOWHERE: &str = "ERR Invalid IP address or hostname specified";
    match settings::master(ctx.state, &name, &ip, &port, &quorum, ctx.now.mono) {
        Err(what) if what.starts_with("Can't resolve") => reply.error(NOWHERE),
        Err(what) => reply.error(&format!("ERR {what}")),
        Ok(master) if master.own.site.ip.is_none() => reply.error(NOWHERE),
        Ok(master) => {
            ctx.state.masters.push(master);
            events::monitored(ctx, ctx.state.masters.len() - 1);
            ctx.state.must_save = true;
            reply.ok();
        }
    }
}

/// `SENTINEL REMOVE name`
pub(super) fn remove(ctx: &mut Ctx<'_>, master: usize, reply: &mut ReplyBuf) {
    told(ctx, "-monitor", master);
    for at in ctx.state.all_of(master) {
        links::close(ctx, at, None);
    }
    ctx.state.masters.remove(master);
    ctx.state.must_save = true;
    reply.ok();
}

/// Forgets everything about a master but its address and what was configured.
pub(super) fn reset(ctx: &mut Ctx<'_>, master: usize) {
    for at in ctx.state.all_of(master) {
        links::close(ctx, at, None);
    }
    let one = &mut ctx.state.masters[master];
    one.own = Instance::new(one.own.site.clone(), String::new(), true, ctx.now.mono);
    one.replicas.clear();
    one.sentinels.clear();
    one.odown_since = None;
    one.failover = None;
    one.failover_began = None;
    one.vote.leader = None;
    told(ctx, "+reset-master", master);
}

/// `SENTINEL SET name option value…`
pub(super) fn set(ctx: &mut Ctx<'_>, master: usize, words: &[&[u8]], reply: &mut ReplyBuf) {
    set_all(ctx, master, words, reply);
    // The next request has its paths looked at again.
    ctx.state.scripts.sought.retain(|one| one.can_run.is_none());
}

fn set_all(ctx: &mut Ctx<'_>, master: usize, words: &[&[u8]], reply: &mut ReplyBuf) {
    let mut words = words.iter().map(|word| text(word));
    let mut changed = 0;
    while let Some(typed) = words.next() {
        let name = typed.to_ascii_lowercase();
        let count = if name == "rename-command" { 2 } else { 1 };
        let values: Vec<String> = words.by_ref().take(count).collect();
        if let Err(problem) = set_one(ctx, master, &typed, &name, &values) {
            if changed > 0 {
                ctx.state.must_save = true;
            }
            return reply.error(&format!("ERR {problem}"));
        }
        let is_secret =
            name == "auth-pass" && values.first().is_some_and(|value| !value.is_empty());
        let shown = if is_secret { "******".into() } else { values.join(" ") };
        let more = format!("{typed} {shown}");
        events::more_about(ctx, Level::Warning, "+set", InstanceRef::master(master), &more);
        changed += 1;
    }
    ctx.state.must_save = true;
    reply.ok();
}

fn set_one(
    ctx: &mut Ctx<'_>,
    master: usize,
    typed: &str,
    name: &str,
    values: &[String],
) -> Result<(), String> {
    const DENIED: &str = "Reconfiguration of scripts path is denied for security reasons. Check the \
                          deny-scripts-reconfig configuration directive in your Sentinel configuration";
    let unknown = || format!("Unknown option or number of arguments for SENTINEL SET '{typed}'");
    let invalid = |value: &str| format!("Invalid argument '{value}' for SENTINEL SET '{typed}'");
    let denies_scripts = ctx.state.settings.denies_scripts;
    let one = &mut ctx.state.masters[master];
    match (name, values) {
        ("quorum", [value]) => {
            let quorum = value.parse::<u32>().ok().filter(|quorum| *quorum > 0);
            one.quorum = quorum.ok_or_else(|| invalid(value))?;
        }
        ("parallel-syncs", [value]) if value.parse::<u32>().is_ok_and(|n| n > 0) => {
            option(&mut one.options, name, value)?;
        }
        ("parallel-syncs", [value]) => return Err(invalid(value)),
        ("rename-command", [from, to]) => {
            let from = from.to_ascii_lowercase();
            one.options.renamed.remove(&from);
            if !from.eq_ignore_ascii_case(to) {
                one.options.renamed.insert(from, to.clone());
            }
        }
        ("notification-script" | "client-reconfig-script", [_]) if denies_scripts => {
            return Err(DENIED.into());
        }
        ("notification-script" | "client-reconfig-script", [path]) => {
            if !scripts::can_run(ctx, path) {
                let which = settings::script_kind(name).unwrap_or_default();
                return Err(format!("{which} script seems non existing or non executable"));
            }
            option(&mut ctx.state.masters[master].options, name, path)?;
        }
        ("auth-pass" | "auth-user", [value]) => {
            option(&mut one.options, name, value)?;
            // With the new name and password from the next attempt on.
            for at in ctx.state.all_of(master) {
                links::close(ctx, at, None);
            }
        }
        (
            "down-after-milliseconds" | "failover-timeout" | "master-reboot-down-after-period",
            [value],
        ) => {
            if value.parse::<u64>().is_err() || option(&mut one.options, name, value).is_err() {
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
pub(super) fn config(ctx: &mut Ctx<'_>, how: &[u8], words: &[&[u8]], reply: &mut ReplyBuf) {
    let settings = &mut ctx.state.settings;
    if how.eq_ignore_ascii_case(b"get") && words.len() == 1 {
        let port = settings.announce_port.to_string();
        let all = [
            ("resolve-hostnames", yes_or_no(settings.resolves_names)),
            ("announce-hostnames", yes_or_no(settings.announces_names)),
            ("announce-ip", settings.announce_ip.as_str()),
            ("announce-port", &port),
            ("sentinel-user", &settings.user),
            ("sentinel-pass", &settings.password),
        ];
        let pattern = words[0].to_ascii_lowercase();
        let found: Vec<_> =
            all.iter().filter(|(name, _)| glob(&pattern, name.as_bytes())).collect();
        reply.map(found.len());
        for (name, value) in found {
            reply.bulk(name.as_bytes());
            reply.bulk(value.as_bytes());
        }
        return;
    }
    let (true, [name, value]) = (how.eq_ignore_ascii_case(b"set"), words) else {
        return reply
            .error("ERR Only SENTINEL CONFIG GET <option> / SET <option> <value> are supported.");
    };
    let (name, value) = (text(name), text(value));
    match (name.to_ascii_lowercase().as_str(), value.parse::<u16>()) {
        ("announce-ip", _) => settings.announce_ip = value,
        ("announce-port", Ok(port)) => settings.announce_port = port,
        ("sentinel-user", _) => settings.user = value,
        ("sentinel-pass", _) => settings.password = value,
        ("resolve-hostnames", _) if let Some(yes) = yes_no(&value) => settings.resolves_names = yes,
        ("announce-hostnames", _) if let Some(yes) = yes_no(&value) => {
            settings.announces_names = yes;
        }
        ("announce-port" | "resolve-hostnames" | "announce-hostnames", _) => {
            return reply
                .error(&format!("ERR Invalid value '{value}' to SENTINEL CONFIG SET '{name}'"));
        }
        _ => return reply.error(&format!("ERR Invalid argument '{name}' to SENTINEL CONFIG SET")),
    }
    if name.to_ascii_lowercase().starts_with("sentinel-") {
        // With the new name and password from the next attempt on.
        for master in 0..ctx.state.masters.len() {
            let all = ctx.state.all_of(master).into_iter();
            for at in all.filter(|at| matches!(at.who, InstanceKind::Sentinel(_))) {
                links::close(ctx, at, None);
            }
        }
    }
    ctx.state.must_save = true;
    reply.ok();
}

/// `SENTINEL DEBUG [name ms…]`: how often what happens.
pub(super) fn debug(ctx: &mut Ctx<'_>, words: &[&[u8]], reply: &mut ReplyBuf) {
    let periods = &mut ctx.state.periods.0;
    if words.is_empty() {
        reply.map(PERIODS.len());
        for ((name, _), ms) in PERIODS.iter().zip(periods) {
            reply.bulk(name.as_bytes());
            reply.bulk(ms.to_string().as_bytes());
        }
        return;
    }
    for pair in words.chunks(2) {
        let name = text(pair[0]);
        let place = PERIODS.iter().position(|(known, _)| known.eq_ignore_ascii_case(&name));
        let (Some(place), Some(value)) = (place, pair.get(1)) else {
            return reply.error(&format!(
                "ERR Unknown option or number of arguments for SENTINEL DEBUG '{name}'"
            ));
        };
        let value = text(value);
        let Some(ms) = value.parse::<u32>().ok().filter(|ms| *ms > 0) else {
            return reply
                .error(&format!("ERR Invalid argument '{value}' for SENTINEL DEBUG '{name}'"));
        };
        periods[place] = u64::from(ms);
    }
    reply.ok();
}
