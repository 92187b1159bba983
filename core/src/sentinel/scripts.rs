//! Scripts: programs of whoever runs this sentinel, which are told what happens.
//!
//! `notification-script` gets each warning about a master, its replicas and its sentinels, as two words:
//! the event and what it is about. `client-reconfig-script` is told that a master has another address,
//! so that it can tell those who do not ask a sentinel.
//!
//! They are started in their order, without waiting for each other. One that ends with 1, or by a
//! signal, is tried again, later each time; any other code but 0 means that it is of no use.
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

/// So many run at a time.
const RUNNING_MAX: usize = 16;
/// So many paths wait to be set.
const SOUGHT_MAX: usize = 100;
/// So often one is tried.
const TRIES_MAX: u32 = 10;

/// A warning about a master, or about one that belongs to it.
pub(super) fn notify(ctx: &mut Ctx<'_>, master: usize, event: &str, what: &str) {
    let path = &ctx.state.masters[master].options.notification_script;
    if !path.is_empty() {
        let words = [path, event, what].map(String::from).to_vec();
        ctx.state.scripts.add(words, ctx.now.mono);
    }
}

/// Who tells that a master has another address.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Role {
    /// The sentinel that led the failover.
    Leader,
    /// One that has heard of it.
    Observer,
}

/// Clients of a master are to go elsewhere.
pub(super) fn moved(ctx: &mut Ctx<'_>, master: usize, role: Role, to: &Address) {
    let one = &ctx.state.masters[master];
    let path = &one.options.client_reconfig_script;
    if path.is_empty() {
        return;
    }
    let role = if role == Role::Leader { "leader" } else { "observer" };
    let mut words: Vec<String> = [path, &one.name, role, "start"].map(String::from).to_vec();
    for site in [&one.own.site, to] {
        words.extend([ctx.state.told(site), site.port.to_string()]);
    }
    ctx.state.scripts.add(words, ctx.now.mono);
}

/// Starts those whose time has come, and ends those that run for too long.
pub(super) fn look(ctx: &mut Ctx<'_>) {
    let (now, limit_ms) = (ctx.now.mono, ctx.state.periods.script_runtime());
    let mut running = ctx.state.scripts.running();
    for place in 0..ctx.state.scripts.jobs.len() {
        let next = ctx.state.scripts.next_run();
        let job = &mut ctx.state.scripts.jobs[place];
        match &mut job.doing {
            JobState::Waits(due) if *due <= now && running < RUNNING_MAX => {
                running += 1;
                job.tries += 1;
                job.doing = JobState::Runs { id: next, since: now, pid: 0, is_killed: false };
                let words = job.words.clone();
                ctx.out.push(Effect::Script(ScriptOrder::Run { id: next, words }));
            }
            JobState::Runs { id, since, pid, is_killed }
                if !*is_killed && now.ms_since(*since) > limit_ms =>
            {
                *is_killed = true;
                let order = ScriptOrder::Kill { id: *id };
                let what = format!("{} {pid}", job.words[0]);
                events::tell(ctx, Level::Warning, "-script-timeout", &what);
                ctx.out.push(Effect::Script(order));
            }
            JobState::Waits(_) | JobState::Runs { .. } => {}
        }
    }
}

/// Whether a request that sets scripts has to wait until the driver has looked at their paths.
pub(super) fn are_awaited(ctx: &mut Ctx<'_>, client: ClientId, pairs: &[&[u8]]) -> bool {
    if ctx.state.settings.denies_scripts {
        return false;
    }
    for pair in pairs.windows(2) {
        let is_script = [&b"notification-script"[..], b"client-reconfig-script"];
        let path = String::from_utf8_lossy(pair[1]);
        if path.is_empty() || !is_script.iter().any(|name| pair[0].eq_ignore_ascii_case(name)) {
            continue;
        }
        let scripts = &mut ctx.state.scripts;
        if scripts.sought.iter().all(|one| one.client != client || one.path != path) {
            let (id, path) = (scripts.next_run(), path.into_owned());
            // Whoever has gone meanwhile never comes back for the answer.
            if scripts.sought.len() >= SOUGHT_MAX {
                scripts.sought.remove(0);
            }
            ctx.out.push(Effect::Script(ScriptOrder::Find { id, path: path.clone() }));
            scripts.sought.push(PathLookup { id, client, path, can_run: None });
        }
    }
    ctx.state.scripts.sought.iter().any(|one| one.client == client && one.can_run.is_none())
}

/// Whether there is a program at a path that a request sets.
pub(super) fn can_run(ctx: &Ctx<'_>, path: &str) -> bool {
    let mut sought = ctx.state.scripts.sought.iter();
    path.is_empty() || sought.any(|one| one.path == path && one.can_run == Some(true))
}

/// The driver tells of one.
pub(super) fn heard(ctx: &mut Ctx<'_>, about: ScriptId, report: ScriptReport) {
    let now = ctx.now.mono;
    if let ScriptReport::Found { can_run } = report {
        if let Some(one) = ctx.state.scripts.sought.iter_mut().find(|one| one.id == about) {
            one.can_run = Some(can_run);
            ctx.out.push(Effect::Resume { client: one.client });
        }
        return;
    }
    let is_it = |job: &Job| matches!(job.doing, JobState::Runs { id, .. } if id == about);
    let Some(place) = ctx.state.scripts.jobs.iter().position(is_it) else { return };
    let retry_ms = ctx.state.periods.script_retry();
    let job = &mut ctx.state.scripts.jobs[place];
    let JobState::Runs { pid, .. } = &mut job.doing else { return };
    let (code, signal) = match report {
        ScriptReport::Started { pid: now } => {
            *pid = now;
            return events::tell(ctx, Level::Debug, "+script-child", &now.to_string());
        }
        ScriptReport::Ended { code, signal } => (code, signal),
        ScriptReport::Found { .. } => return,
    };
    let told = format!("{pid} {code} {signal}");
    if (signal != 0 || code == 1) && job.tries < TRIES_MAX {
        // 30 s, a minute, two minutes …
        let wait_ms = retry_ms.saturating_mul(1 << (job.tries - 1));
        job.doing = JobState::Waits(now.plus_ms(wait_ms));
        return events::tell(ctx, Level::Debug, "-script-child", &told);
    }
    let path = ctx.state.scripts.jobs.remove(place).and_then(|job| job.words.into_iter().next());
    events::tell(ctx, Level::Debug, "-script-child", &told);
    if code != 0 || signal != 0 {
        let what = format!("{} {signal} {code}", path.unwrap_or_default());
        events::tell(ctx, Level::Warning, "-script-error", &what);
    }
}
