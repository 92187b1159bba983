//! What a sentinel knows, as its clients read it.

use alloc::{
    format,
    string::{String, ToString as _},
    vec::Vec,
};

use crate::{
    sentinel::{
        Ctx, events,
        jobs::JobState,
        state::{Instance, InstanceKind, InstanceRef, Master, Move},
    },
    server::resp::ReplyBuf,
    time::Instant,
};

type Fields = Vec<(&'static str, String)>;

fn write(fields: &Fields, reply: &mut ReplyBuf) {
    reply.map(fields.len());
    for (name, value) in fields {
        reply.bulk(name.as_bytes());
        reply.bulk(value.as_bytes());
    }
}

/// `SENTINEL MASTERS`
pub(super) fn masters(ctx: &Ctx<'_>, reply: &mut ReplyBuf) {
    reply.array(ctx.state.masters.len());
    (0..ctx.state.masters.len()).for_each(|place| master(ctx, place, reply));
}

/// `SENTINEL MASTER name`
pub(super) fn master(ctx: &Ctx<'_>, place: usize, reply: &mut ReplyBuf) {
    let one = &ctx.state.masters[place];
    let mut fields = shared(ctx, InstanceRef::master(place));
    reported(ctx, &one.own, &mut fields);
    fields.extend([
        ("config-epoch", one.config_epoch.to_string()),
        ("num-slaves", one.replicas.len().to_string()),
        ("num-other-sentinels", one.sentinels.len().to_string()),
        ("quorum", one.quorum.to_string()),
        ("failover-timeout", one.options.failover_timeout_ms.to_string()),
        ("parallel-syncs", one.options.parallel_syncs.to_string()),
    ]);
    for (name, path) in [
        ("notification-script", &one.options.notification_script),
        ("client-reconfig-script", &one.options.client_reconfig_script),
    ] {
        if !path.is_empty() {
            fields.push((name, path.clone()));
        }
    }
    write(&fields, reply);
}

/// `SENTINEL REPLICAS name`
pub(super) fn replicas(ctx: &Ctx<'_>, master: usize, reply: &mut ReplyBuf) {
    let all = ctx.state.masters[master].replicas.iter().enumerate();
    let shown: Vec<_> = all.filter(|(_, one)| one.report.is_announced).collect();
    reply.array(shown.len());
    for (place, one) in shown {
        let mut fields = shared(ctx, InstanceRef { master, who: InstanceKind::Replica(place) });
        reported(ctx, one, &mut fields);
        let report = &one.report;
        let (host, port) = report.master.clone().unwrap_or_else(|| ("?".into(), 0));
        fields.extend([
            ("master-link-down-time", report.link_down_ms.to_string()),
            ("master-link-status", if report.is_link_up { "ok" } else { "err" }.into()),
            ("master-host", host),
            ("master-port", port.to_string()),
            ("slave-priority", report.priority.to_string()),
            ("slave-repl-offset", report.offset.to_string()),
            ("replica-announced", u8::from(report.is_announced).to_string()),
        ]);
        write(&fields, reply);
    }
}

/// `SENTINEL SENTINELS name`
pub(super) fn sentinels(ctx: &Ctx<'_>, master: usize, reply: &mut ReplyBuf) {
    let all = &ctx.state.masters[master].sentinels;
    reply.array(all.len());
    for (place, one) in all.iter().enumerate() {
        let mut fields = shared(ctx, InstanceRef { master, who: InstanceKind::Sentinel(place) });
        fields.extend([
            ("last-hello-message", ago(ctx, one.opinion.hello)),
            ("voted-leader", one.opinion.vote.leader.clone().unwrap_or_else(|| "?".into())),
            ("voted-leader-epoch", one.opinion.vote.epoch.to_string()),
        ]);
        write(&fields, reply);
    }
}

fn ago(ctx: &Ctx<'_>, then: Option<Instant>) -> String {
    then.map_or(0, |then| ctx.now.mono.ms_since(then)).to_string()
}

/// What is shown of everybody.
fn shared(ctx: &Ctx<'_>, at: InstanceRef) -> Fields {
    let (master, one) = (&ctx.state.masters[at.master], ctx.state.one(at));
    let name = match at.who {
        InstanceKind::Master => master.name.clone(),
        InstanceKind::Replica(_) => events::name(ctx.state, &one.site),
        InstanceKind::Sentinel(_) => one.id.clone(),
    };
    let mut fields: Fields = alloc::vec![
        ("name", name),
        ("ip", ctx.state.told(&one.site)),
        ("port", one.site.port.to_string()),
        ("runid", one.id.clone()),
        ("flags", flags(master, one, at.who)),
        ("link-pending-commands", one.link.open().to_string()),
        ("link-refcount", "1".into()),
    ];
    if let Some(failover) = master.failover.as_ref().filter(|_| at.who == InstanceKind::Master) {
        fields.push(("failover-state", failover.step.name().into()));
    }
    fields.extend([
        ("last-ping-sent", ago(ctx, one.link.ping_waits)),
        ("last-ok-ping-reply", ago(ctx, Some(one.link.worked))),
        ("last-ping-reply", ago(ctx, Some(one.link.answered))),
    ]);
    if one.is_down() {
        fields.push(("s-down-time", ago(ctx, one.sdown_since)));
    }
    if at.who == InstanceKind::Master && master.odown_since.is_some() {
        fields.push(("o-down-time", ago(ctx, master.odown_since)));
    }
    fields.push(("down-after-milliseconds", master.options.down_after_ms.to_string()));
    fields
}

/// What a server says of itself.
fn reported(ctx: &Ctx<'_>, one: &Instance, fields: &mut Fields) {
    fields.extend([
        ("info-refresh", ago(ctx, one.report.at)),
        ("role-reported", if one.report.is_master { "master" } else { "slave" }.into()),
        ("role-reported-time", ago(ctx, Some(one.report.role_since))),
    ]);
}

fn flags(master: &Master, one: &Instance, who: InstanceKind) -> String {
    let is_master = who == InstanceKind::Master;
    let failover = master.failover.as_ref();
    let is_promoted = failover
        .is_some_and(|failover| failover.promoted.as_ref().is_some_and(|site| site.is(&one.site)));
    let moves = matches!(who, InstanceKind::Replica(_)) && !is_promoted;
    let all = [
        ("s_down", one.is_down()),
        ("o_down", is_master && master.odown_since.is_some()),
        ("master", is_master),
        ("slave", matches!(who, InstanceKind::Replica(_))),
        ("sentinel", matches!(who, InstanceKind::Sentinel(_))),
        ("disconnected", one.link.is_broken(who)),
        ("master_down", one.opinion.is_down),
        ("failover_in_progress", is_master && failover.is_some()),
        ("promoted", !is_master && is_promoted),
        ("reconf_sent", moves && matches!(one.move_, Move::Sent(_))),
        ("reconf_inprog", moves && one.move_ == Move::Syncing),
        ("reconf_done", moves && one.move_ == Move::Done),
        ("force_failover", is_master && failover.is_some_and(|failover| failover.is_forced)),
        ("script_kill_sent", one.is_script_killed),
    ];
    let set: Vec<&str> = all.iter().filter(|(_, is_set)| *is_set).map(|(name, _)| *name).collect();
    set.join(",")
}

/// `SENTINEL INFO-CACHE name…`
pub(super) fn info_cache(ctx: &Ctx<'_>, names: &[&[u8]], reply: &mut ReplyBuf) {
    let places: Vec<usize> = names.iter().filter_map(|name| ctx.state.named(name)).collect();
    reply.map(places.len());
    for place in places {
        let master = &ctx.state.masters[place];
        reply.bulk(master.name.as_bytes());
        let all: Vec<&Instance> = core::iter::once(&master.own).chain(&master.replicas).collect();
        reply.array(all.len());
        for one in all {
            reply.array(2);
            let age = one.report.at.map_or(0, |then| ctx.now.mono.ms_since(then));
            reply.integer(i64::try_from(age).unwrap_or(i64::MAX));
            if one.report.text.is_empty() {
                reply.null();
            } else {
                reply.bulk(one.report.text.as_bytes());
            }
        }
    }
}

/// `SENTINEL PENDING-SCRIPTS`
pub(super) fn pending_scripts(ctx: &Ctx<'_>, reply: &mut ReplyBuf) {
    let now = ctx.now.mono;
    reply.array(ctx.state.scripts.jobs.len());
    for job in &ctx.state.scripts.jobs {
        reply.map(5);
        reply.bulk(b"argv");
        reply.array(job.words.len());
        job.words.iter().for_each(|word| reply.bulk(word.as_bytes()));
        let (flags, pid, (time, ms)) = match job.doing {
            JobState::Runs { pid, since, .. } => {
                ("running", pid, ("run-time", now.ms_since(since)))
            }
            JobState::Waits(due) => ("scheduled", 0, ("run-delay", due.ms_since(now))),
        };
        let rest = [
            ("flags", flags.to_string()),
            ("pid", pid.to_string()),
            (time, ms.to_string()),
            ("retry-num", job.tries.to_string()),
        ];
        for (name, value) in rest {
            reply.bulk(name.as_bytes());
            reply.bulk(value.as_bytes());
        }
    }
}

/// The last section of INFO.
pub(super) fn section(ctx: &Ctx<'_>) -> String {
    let state = &*ctx.state;
    let since = state
        .tilt
        .map_or(-1, |since| i64::try_from(ctx.now.mono.ms_since(since) / 1000).unwrap_or(i64::MAX));
    let mut text = format!(
        "# Sentinel\r\nsentinel_masters:{}\r\nsentinel_tilt:{}\r\nsentinel_tilt_since_seconds:{since}\r\n\
         sentinel_running_scripts:{}\r\nsentinel_scripts_queue_length:{}\r\n\
         sentinel_simulate_failure_flags:0\r\n",
        state.masters.len(),
        u8::from(state.tilt.is_some()),
        state.scripts.running(),
        state.scripts.jobs.len(),
    );
    for (place, master) in state.masters.iter().enumerate() {
        let status = if master.odown_since.is_some() {
            "odown"
        } else if master.own.is_down() {
            "sdown"
        } else {
            "ok"
        };
        text.push_str(&format!(
            "master{place}:name={},status={status},address={}:{},slaves={},sentinels={}\r\n",
            master.name,
            state.told(&master.own.site),
            master.own.site.port,
            master.replicas.len(),
            master.voters()
        ));
    }
    text
}

/// The subcommands, with what follows them and what they do.
pub(super) const HELP: [(&str, &str, &str); 21] = [
    (
        "ckquorum",
        "<master-name>",
        "Tells whether enough sentinels are there to agree and to elect.",
    ),
    (
        "config",
        "GET <param> | SET <param> <value>",
        "Reads or changes directives of this sentinel.",
    ),
    ("debug", "[<name> <ms> ...]", "Shows or changes how often what happens."),
    ("failover", "<master-name>", "Replaces a master at once, without asking the others."),
    ("flushconfig", "", "Writes the configuration file."),
    ("get-master-addr-by-name", "<master-name>", "The address that clients should use."),
    ("help", "", "Lists these subcommands."),
    ("info-cache", "<master-name> ...", "The last INFO of a master and its replicas."),
    ("is-master-down-by-addr", "<ip> <port> <epoch> <id>", "What other sentinels ask this one."),
    ("master", "<master-name>", "What is known of a master."),
    ("masters", "", "The same of all masters."),
    ("monitor", "<name> <ip> <port> <quorum>", "Watches a new master."),
    ("myid", "", "The name of this sentinel."),
    ("pending-scripts", "", "Scripts that run or wait."),
    ("remove", "<master-name>", "Watches a master no longer."),
    ("replicas", "<master-name>", "What is known of its replicas."),
    ("slaves", "<master-name>", "The older name of REPLICAS."),
    ("reset", "<pattern>", "Forgets what was found out about masters."),
    ("sentinels", "<master-name>", "What is known of the other sentinels."),
    ("set", "<master-name> <option> <value> ...", "Changes directives of a master."),
    ("simulate-failure", "", "Not available here."),
];

/// `SENTINEL HELP`
pub(super) fn help(reply: &mut ReplyBuf) {
    reply.array(1 + 2 * HELP.len());
    reply.simple("SENTINEL <subcommand> [<arg> [value] [opt] ...]. Subcommands are:");
    for (name, words, what) in HELP {
        reply.simple(format!("{} {words}", name.to_ascii_uppercase()).trim_end());
        reply.simple(&format!("    {what}"));
    }
}
