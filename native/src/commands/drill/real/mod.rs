//! Plays a drill on real processes, in the user's own shell. The files and the judge are those of a
//! simulated drill.
//!
//! | module | purpose |
//! | --- | --- |
//! | `requirements` | whether a drill can run on processes, and on these ports |
//! | `servers`, `signals`, `cleanup` | the processes, their folder, and their removal |
//! | `session`, `link_faults` | fault injection |
//! | `clock`, `fast_forward`, `monitor` | drill time, and skipping it while the cluster is stable |
//! | `app`, `ledger` | the applications and the results of their writes |
//! | `shell`, `wrapper`, `tools`, `logs` | the user's shell, and both sides of its tools |
//! | `observation` | the findings for the judge |
//! | `replay`, `dialect` | the simulated replay that finds the effect of each line |

mod app;
mod cleanup;
mod clock;
mod dialect;
mod fast_forward;
mod ledger;
mod link_faults;
mod logs;
mod monitor;
mod observation;
mod replay;
mod requirements;
mod servers;
mod session;
mod shell;
mod signals;
mod tools;
mod wrapper;

use std::{
    env,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use anyhow::Result;
use slotscope_core::time::Instant;
use slotscope_tutorial::drill::{Debrief, Drill, Findings, Flaw, Judgement, PostMortem};

pub(super) use self::requirements::unsupported_reason;
pub(crate) use self::wrapper::tool;
use self::{replay::Replay, servers::Servers, session::RealDrill};
use super::{
    RealArgs,
    output::{link, print_alert, print_effects, print_next_steps, print_verdict},
};
use crate::terminal::{print, print_line};

/// Plays a drill for which [`unsupported_reason`] returns `None`.
pub(super) fn play(drill: Drill, args: &RealArgs, wants_post_mortem: bool) -> Result<()> {
    let messages = drill.messages;
    let program =
        args.program.as_deref().map(|name| requirements::program(name, messages)).transpose()?;
    requirements::ensure_free_ports(&drill)?;
    let parent = args.dir.clone().unwrap_or_else(env::temp_dir);
    let servers = Arc::new(Servers::new(&parent, program, &drill)?);
    signals::watch(&servers, messages)?;
    let cleanup_guard = servers.create_folders(&drill)?;
    let listener = shell::install_tools(&servers, messages)?;
    let (program, folder) =
        (args.program.as_deref().unwrap_or("slotscope server"), servers.folder.display());
    print_line(&messages.format("real-starting", &[("program", &program), ("folder", &folder)]));

    let real_drill = RealDrill::launch(drill, Arc::clone(&servers))?;
    let drill = &real_drill.drill;
    print_line(&messages.count("real-alert-in", fast_forward::seconds_to_alert(&drill.script)));
    real_drill.run_until(drill.script.alert_at, &|| true);
    real_drill.check_faults_injected()?;
    tools::serve(listener, Arc::clone(&real_drill));
    print_alert(drill);
    print_line(&format!("{}\n", messages.text("how-real")));
    shell::run(&servers, messages)?;

    let left_at = real_drill.close();
    print_line(&format!("\n{}", messages.text("real-watching")));
    let findings = observation::collect_findings(&real_drill);
    real_drill.end();
    drop(cleanup_guard);
    let judgement = Judgement::new(drill, &findings);
    let mut report = report(&real_drill, &findings, &judgement, left_at);
    print_verdict(drill, &report.headline, &report.findings, &report.impact_rows);

    print_line(&format!("\n{}", messages.text("real-removed")));
    let replay = replay::debrief(drill.clone(), &real_drill.typed(), left_at, &judgement)?;
    let link = match replay {
        Replay::Faithful(debrief) => {
            report.simulation = print_replay(&debrief);
            link(&debrief)
        }
        Replay::Unfaithful(reason) => {
            print_line(&reason);
            report.simulation = vec![reason];
            None
        }
    };
    print_next_steps(drill, link.as_deref());
    if wants_post_mortem {
        print(&format!("\n{}", report.to_markdown(link.as_deref())));
    }
    Ok(())
}

/// Prints the result of the simulated replay, and returns it as paragraphs for the post-mortem.
fn print_replay(debrief: &Debrief) -> Vec<String> {
    let messages = debrief.session.drill().messages;
    print_line(&messages.text("real-replay"));
    let verdict = messages.format("real-replayed", &[("verdict", &debrief.headline())]);
    [&verdict].into_iter().chain(&debrief.gamble_remarks()).for_each(|line| print_line(line));
    for (name, text) in debrief.impact_rows() {
        print_line(&messages.format("pair", &[("name", &name), ("what", &text)]));
    }
    print_effects(debrief);
    let steps: Vec<_> = debrief.effects.iter().map(|effect| debrief.step(effect.entry)).collect();
    let effects = (!steps.is_empty()).then(|| PostMortem::timeline(&steps));
    let head = [messages.text("real-simulated-times"), verdict];
    head.into_iter().chain(debrief.gamble_remarks()).chain(effects).collect()
}

/// The report of the real run.
fn report<'a>(
    real_drill: &'a RealDrill,
    findings: &Findings,
    judgement: &Judgement,
    left_at: Instant,
) -> PostMortem<'a> {
    let messages = real_drill.drill.messages;
    let is_slow = matches!(judgement.flaws[..], [Flaw::TooManyErrors(_)]);
    let hints = lock(&real_drill.state).hints;
    let remarks = [
        is_slow.then(|| messages.text("real-slow")),
        (hints > 0).then(|| messages.count("with-hints", hints)),
    ];
    let numbers = [
        Some((messages.text("you-since"), findings.describe(messages))),
        findings
            .second_fault
            .map(|again| (messages.text("second-fault"), again.describe(messages))),
    ];
    let typed = real_drill.typed().into_iter();
    PostMortem {
        drill: &real_drill.drill,
        headline: judgement.verdict().label(messages),
        findings: judgement
            .sentences(messages)
            .into_iter()
            .chain(remarks.into_iter().flatten())
            .collect(),
        steps: typed.map(|line| (line.at, format!("`{}`", line.original))).collect(),
        closed_at: left_at,
        impact_rows: numbers.into_iter().flatten().collect(),
        simulation: Vec::new(),
    }
}

/// Ignores poisoning, because a thread that has panicked must not keep the others from cleaning up.
fn lock<T>(shared: &Mutex<T>) -> MutexGuard<'_, T> {
    shared.lock().unwrap_or_else(PoisonError::into_inner)
}
