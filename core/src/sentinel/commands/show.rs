//! The read-only SENTINEL subcommands, and the Sentinel section of INFO.

use alloc::{
    format,
    string::{String, ToString as _},
    vec::Vec,
};

use crate::{
    sentinel::{
        Ctx, events,
        jobs::JobState,
        state::{Instance, InstanceKind, InstanceRef, Master, ReconfState},
    },
    server::resp::ReplyBuf,
    time::Instant,
};

type Fields = Vec<(&'static str, String)>;

fn write_fields(fields: &Fields, reply: &mut ReplyBuf) {
    reply.map(fields.len());
    for (name, value) in fields {
        reply.bulk(name.as_bytes());
        reply.bulk(value.as_bytes());
    }
}

/// `SENTINEL MASTERS`
pub(super) fn masters(ctx: &Ctx<'_>, reply: &mut ReplyBuf) {
    reply.array(ctx.state.masters.len());
    (0..ctx.state.masters.len()).for_each(|index| master(ctx, index, reply));
}

/// `SENTINEL MASTER name`
pub(super) fn master(ctx: &Ctx<'_>, index: usize, reply: &mut ReplyBuf) {
    let group = &ctx.state.masters[index];
    let mut fields = common_fields(ctx, InstanceRef::master(index));
    add_info_fields(ctx, &group.instance, &mut fields);
    fields.extend([
        ("config-epoch", group.config_epoch.to_string()),
        ("num-slaves", group.replicas.len().to_string()),
        ("num-other-sentinels", group.sentinels.len().to_string()),
        ("quorum", group.quorum.to_string()),
        ("failover-timeout", group.options.failover_timeout_ms.to_string()),
        ("parallel-syncs", group.options.parallel_syncs.to_string()),
    ]);
    for (name, path) in [
        ("notification-script", &group.options.notification_script),
        ("client-reconfig-script", &group.options.client_reconfig_script),
    ] {
        if !path.is_empty() {
            fields.push((name, path.clone()));
        }
    }
    write_fields(&fields, reply);
}

/// `SENTINEL REPLICAS name`
pub(super) fn replicas(ctx: &Ctx<'_>, master: usize, reply: &mut ReplyBuf) {
    let all = ctx.state.masters[master].replicas.iter().enumerate();
    let shown: Vec<_> = all.filter(|(_, instance)| instance.report.is_announced).collect();
    reply.array(shown.len());
    for (index, instance) in shown {
        let mut fields =
            common_fields(ctx, InstanceRef { master, kind: InstanceKind::Replica(index) });
        add_info_fields(ctx, instance, &mut fields);
        let report = &instance.report;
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
        write_fields(&fields, reply);
    }
}

/// `SENTINEL SENTINELS name`
pub(super) fn sentinels(ctx: &Ctx<'_>, master: usize, reply: &mut ReplyBuf) {
    let all = &ctx.state.masters[master].sentinels;
    reply.array(all.len());
    for (index, instance) in all.iter().enumerate() {
        let mut fields =
            common_fields(ctx, InstanceRef { master, kind: InstanceKind::Sentinel(index) });
        fields.extend([
            ("last-hello-message", elapsed_ms(ctx, instance.peer_report.last_hello)),
            (
                "voted-leader",
                instance.peer_report.vote.leader.clone().unwrap_or_else(|| "?".into()),
            ),
            ("voted-leader-epoch", instance.peer_report.vote.epoch.to_string()),
        ]);
        write_fields(&fields, reply);
    }
}

fn elapsed_ms(ctx: &Ctx<'_>, then: Option<Instant>) -> String {
    then.map_or(0, |then| ctx.now.mono.ms_since(then)).to_string()
}

/// The fields that masters, replicas and sentinels have in common.
fn common_fields(ctx: &Ctx<'_>, at: InstanceRef) -> Fields {
    let (master, instance) = (&ctx.state.masters[at.master], ctx.state.instance(at));
    let name = match at.kind {
        InstanceKind::Master => master.name.clone(),
        InstanceKind::Replica(_) => events::replica_name(ctx.state, &instance.address),
        InstanceKind::Sentinel(_) => instance.id.clone(),
    };
    let mut fields: Fields = alloc::vec![
        ("name", name),
        ("ip", ctx.state.announced_host(&instance.address)),
        ("port", instance.address.port.to_string()),
        ("runid", instance.id.clone()),
        ("flags", flags(master, instance, at.kind)),
        ("link-pending-commands", instance.link.pending_commands().to_string()),
        ("link-refcount", "1".into()),
    ];
    if let Some(failover) = master.failover.as_ref().filter(|_| at.kind == InstanceKind::Master) {
        fields.push(("failover-state", failover.step.name().into()));
    }
    fields.extend([
        ("last-ping-sent", elapsed_ms(ctx, instance.link.ping_pending_since)),
        ("last-ok-ping-reply", elapsed_ms(ctx, Some(instance.link.last_available))),
        ("last-ping-reply", elapsed_ms(ctx, Some(instance.link.last_pong))),
    ]);
    if instance.is_down() {
        fields.push(("s-down-time", elapsed_ms(ctx, instance.sdown_since)));
    }
    if at.kind == InstanceKind::Master && master.odown_since.is_some() {
        fields.push(("o-down-time", elapsed_ms(ctx, master.odown_since)));
    }
    fields.push(("down-after-milliseconds", master.options.down_after_ms.to_string()));
    fields
}

/// Adds the fields that come from the instance's INFO reply.
fn add_info_fields(ctx: &Ctx<'_>, instance: &Instance, fields: &mut Fields) {
    fields.extend([
        ("info-refresh", elapsed_ms(ctx, instance.report.received_at)),
        ("role-reported", if instance.report.is_master { "master" } else { "slave" }.into()),
        ("role-reported-time", elapsed_ms(ctx, Some(instance.report.role_since))),
    ]);
}

fn flags(master: &Master, instance: &Instance, kind: InstanceKind) -> String {
    let is_master = kind == InstanceKind::Master;
    let failover = master.failover.as_ref();
    let is_promoted = failover.is_some_and(|failover| {
        failover.promoted.as_ref().is_some_and(|address| address.matches(&instance.address))
    });
    let needs_reconf = matches!(kind, InstanceKind::Replica(_)) && !is_promoted;
    let all = [
        ("s_down", instance.is_down()),
        ("o_down", is_master && master.odown_since.is_some()),
        ("master", is_master),
        ("slave", matches!(kind, InstanceKind::Replica(_))),
        ("sentinel", matches!(kind, InstanceKind::Sentinel(_))),
        ("disconnected", instance.link.is_disconnected(kind)),
        ("master_down", instance.peer_report.is_down),
        ("failover_in_progress", is_master && failover.is_some()),
        ("promoted", !is_master && is_promoted),
        ("reconf_sent", needs_reconf && matches!(instance.reconf, ReconfState::Sent(_))),
        ("reconf_inprog", needs_reconf && instance.reconf == ReconfState::Syncing),
        ("reconf_done", needs_reconf && instance.reconf == ReconfState::Done),
        ("force_failover", is_master && failover.is_some_and(|failover| failover.is_forced)),
        ("script_kill_sent", instance.is_script_killed),
    ];
    let set: Vec<&str> = all.iter().filter(|(_, is_set)| *is_set).map(|(name, _)| *name).collect();
    set.join(",")
}

/// `SENTINEL INFO-CACHE name…`
pub(super) fn info_cache(ctx: &Ctx<'_>, names: &[&[u8]], reply: &mut ReplyBuf) {
    let indexes: Vec<usize> = names.iter().filter_map(|name| ctx.state.find_master(name)).collect();
    reply.map(indexes.len());
    for index in indexes {
        let master = &ctx.state.masters[index];
        reply.bulk(master.name.as_bytes());
        let all: Vec<&Instance> =
            core::iter::once(&master.instance).chain(&master.replicas).collect();
        reply.array(all.len());
        for instance in all {
            reply.array(2);
            let age = instance.report.received_at.map_or(0, |then| ctx.now.mono.ms_since(then));
            reply.integer(i64::try_from(age).unwrap_or(i64::MAX));
            if instance.report.text.is_empty() {
                reply.null();
            } else {
                reply.bulk(instance.report.text.as_bytes());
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
        reply.array(job.args.len());
        job.args.iter().for_each(|arg| reply.bulk(arg.as_bytes()));
        let (flags, pid, (time, ms)) = match job.state {
            JobState::Running { pid, since, .. } => {
                ("running", pid, ("run-time", now.ms_since(since)))
            }
            JobState::Scheduled(due) => ("scheduled", 0, ("run-delay", due.ms_since(now))),
        };
        let rest = [
            ("flags", flags.to_string()),
            ("pid", pid.to_string()),
            (time, ms.to_string()),
            ("retry-num", job.attempts.to_string()),
        ];
        for (name, value) in rest {
            reply.bulk(name.as_bytes());
            reply.bulk(value.as_bytes());
        }
    }
}

/// The last section of INFO.
pub(super) fn info_section(ctx: &Ctx<'_>) -> String {
    let state = &*ctx.state;
    let since = state
        .tilt_since
        .map_or(-1, |since| i64::try_from(ctx.now.mono.ms_since(since) / 1000).unwrap_or(i64::MAX));
    let mut text = format!(
        "# Sentinel\r\nsentinel_masters:{}\r\nsentinel_tilt:{}\r\nsentinel_tilt_since_seconds:{since}\r\n\
         sentinel_running_scripts:{}\r\nsentinel_scripts_queue_length:{}\r\n\
         sentinel_simulate_failure_flags:0\r\n",
        state.masters.len(),
        u8::from(state.tilt_since.is_some()),
        state.scripts.running(),
        state.scripts.jobs.len(),
    );
    for (index, master) in state.masters.iter().enumerate() {
        let status = if master.odown_since.is_some() {
            "odown"
        } else if master.instance.is_down() {
            "sdown"
        } else {
            "ok"
        };
        text.push_str(&format!(
            "master{index}:name={},status={status},address={}:{},slaves={},sentinels={}\r\n",
            master.name,
            state.announced_host(&master.instance.address),
            master.instance.address.port,
            master.replicas.len(),
            master.voters()
        ));
    }
    text
}

/// Name, arguments and summary of each subcommand.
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
    for (name, args, summary) in HELP {
        reply.simple(format!("{} {args}", name.to_ascii_uppercase()).trim_end());
        reply.simple(&format!("    {summary}"));
    }
}
