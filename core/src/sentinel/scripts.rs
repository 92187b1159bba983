//! Runs the operator's notification and client reconfiguration scripts.
//!
//! `notification-script` runs for each warning about a master, its replicas or its sentinels, with
//! two arguments: the event and its description. `client-reconfig-script` runs when a master's
//! address changes, to update clients that do not query a sentinel.
//!
//! Scripts start in order and run concurrently. A script that exits with 1 or is killed by a signal
//! is retried with exponential backoff. Any other non-zero exit code is a permanent failure.
//!
//! Spec: Redis Sentinel documentation, "Scripts"; sentinel.conf.

use alloc::{
    format,
    string::{String, ToString as _},
    vec::Vec,
};

use super::{
    Ctx,
    address::Address,
    events,
    jobs::{Job, JobState, PathLookup},
};
use crate::{
    id::ClientId,
    io::{Effect, Level, ScriptId, ScriptOrder, ScriptReport},
};

/// Limit on concurrent scripts.
const RUNNING_MAX: usize = 16;
/// Limit on pending path lookups.
const LOOKUPS_MAX: usize = 100;
/// Limit on attempts per job.
const ATTEMPTS_MAX: u32 = 10;

/// Schedules the master's notification script, if it has one.
pub(super) fn notify(ctx: &mut Ctx<'_>, master: usize, event: &str, message: &str) {
    let path = &ctx.state.masters[master].options.notification_script;
    if !path.is_empty() {
        let args = [path, event, message].map(String::from).to_vec();
        ctx.state.scripts.add(args, ctx.now.mono);
    }
}

/// This sentinel's role in a failover, as passed to the script.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Role {
    /// The sentinel that led the failover.
    Leader,
    /// A sentinel that learned of the failover from a hello.
    Observer,
}

/// Schedules the master's client reconfiguration script, if it has one.
pub(super) fn reconfigure_clients(ctx: &mut Ctx<'_>, master: usize, role: Role, to: &Address) {
    let group = &ctx.state.masters[master];
    let path = &group.options.client_reconfig_script;
    if path.is_empty() {
        return;
    }
    let role = if role == Role::Leader { "leader" } else { "observer" };
    let mut args: Vec<String> = [path, &group.name, role, "start"].map(String::from).to_vec();
    for address in [&group.instance.address, to] {
        args.extend([ctx.state.announced_host(address), address.port.to_string()]);
    }
    ctx.state.scripts.add(args, ctx.now.mono);
}

/// Starts the jobs that are due, and kills those that have timed out.
pub(super) fn tick(ctx: &mut Ctx<'_>) {
    let (now, limit_ms) = (ctx.now.mono, ctx.state.periods.script_runtime());
    let mut running = ctx.state.scripts.running();
    for index in 0..ctx.state.scripts.jobs.len() {
        let next = ctx.state.scripts.next_id();
        let job = &mut ctx.state.scripts.jobs[index];
        match &mut job.state {
            JobState::Scheduled(due) if *due <= now && running < RUNNING_MAX => {
                running += 1;
                job.attempts += 1;
                job.state = JobState::Running { id: next, since: now, pid: 0, is_killed: false };
                let args = job.args.clone();
                ctx.out.push(Effect::Script(ScriptOrder::Run { id: next, words: args }));
            }
            JobState::Running { id, since, pid, is_killed }
                if !*is_killed && now.ms_since(*since) > limit_ms =>
            {
                *is_killed = true;
                let order = ScriptOrder::Kill { id: *id };
                let message = format!("{} {pid}", job.args[0]);
                events::emit(ctx, Level::Warning, "-script-timeout", &message);
                ctx.out.push(Effect::Script(order));
            }
            JobState::Scheduled(_) | JobState::Running { .. } => {}
        }
    }
}

/// Asks the driver to check the script paths in a request. Returns whether the request must wait.
pub(super) fn wait_for_lookups(ctx: &mut Ctx<'_>, client: ClientId, pairs: &[&[u8]]) -> bool {
    if ctx.state.settings.deny_scripts_reconfig {
        return false;
    }
    for pair in pairs.windows(2) {
        let is_script = [&b"notification-script"[..], b"client-reconfig-script"];
        let path = String::from_utf8_lossy(pair[1]);
        if path.is_empty() || !is_script.iter().any(|name| pair[0].eq_ignore_ascii_case(name)) {
            continue;
        }
        let scripts = &mut ctx.state.scripts;
        if scripts.lookups.iter().all(|lookup| lookup.client != client || lookup.path != path) {
            let (id, path) = (scripts.next_id(), path.into_owned());
            // Lookups of disconnected clients are never collected, so evict the oldest.
            if scripts.lookups.len() >= LOOKUPS_MAX {
                scripts.lookups.remove(0);
            }
            ctx.out.push(Effect::Script(ScriptOrder::Find { id, path: path.clone() }));
            scripts.lookups.push(PathLookup { id, client, path, can_run: None });
        }
    }
    ctx.state
        .scripts
        .lookups
        .iter()
        .any(|lookup| lookup.client == client && lookup.can_run.is_none())
}

/// Whether `path` is empty or was found to be executable.
pub(super) fn can_run(ctx: &Ctx<'_>, path: &str) -> bool {
    let mut lookups = ctx.state.scripts.lookups.iter();
    path.is_empty() || lookups.any(|lookup| lookup.path == path && lookup.can_run == Some(true))
}

/// Handles the driver's report about a script or a path lookup.
pub(super) fn on_report(ctx: &mut Ctx<'_>, script_id: ScriptId, report: ScriptReport) {
    let now = ctx.now.mono;
    if let ScriptReport::Found { can_run } = report {
        if let Some(lookup) =
            ctx.state.scripts.lookups.iter_mut().find(|lookup| lookup.id == script_id)
        {
            lookup.can_run = Some(can_run);
            ctx.out.push(Effect::Resume { client: lookup.client });
        }
        return;
    }
    let is_match = |job: &Job| matches!(job.state, JobState::Running { id, .. } if id == script_id);
    let Some(index) = ctx.state.scripts.jobs.iter().position(is_match) else { return };
    let retry_ms = ctx.state.periods.script_retry();
    let job = &mut ctx.state.scripts.jobs[index];
    let JobState::Running { pid, .. } = &mut job.state else { return };
    let (code, signal) = match report {
        ScriptReport::Started { pid: now } => {
            *pid = now;
            return events::emit(ctx, Level::Debug, "+script-child", &now.to_string());
        }
        ScriptReport::Ended { code, signal } => (code, signal),
        ScriptReport::Found { .. } => return,
    };
    let exit_status = format!("{pid} {code} {signal}");
    if (signal != 0 || code == 1) && job.attempts < ATTEMPTS_MAX {
        // 30 s, a minute, two minutes …
        let wait_ms = retry_ms.saturating_mul(1 << (job.attempts - 1));
        job.state = JobState::Scheduled(now.plus_ms(wait_ms));
        return events::emit(ctx, Level::Debug, "-script-child", &exit_status);
    }
    let path = ctx.state.scripts.jobs.remove(index).and_then(|job| job.args.into_iter().next());
    events::emit(ctx, Level::Debug, "-script-child", &exit_status);
    if code != 0 || signal != 0 {
        let message = format!("{} {signal} {code}", path.unwrap_or_default());
        events::emit(ctx, Level::Warning, "-script-error", &message);
    }
}
