//! A drill on real processes, in the person's own shell: from the same folder as in a world, for the same judge.
//!
//! | file | what it answers |
//! | --- | --- |
//! | `requirements` | which drills processes can play, and on which ports |
//! | `servers`, `signals`, `cleanup` | the processes and their folder; that nothing of them stays |
//! | `session`, `link_faults` | what is done to them, and when; a cut line |
//! | `clock`, `fast_forward`, `survey` | what time it is, and when time may pass quickly |
//! | `app`, `ledger` | the applications, and what they were promised |
//! | `shell`, `wrapper`, `tools`, `logs` | the person's shell; a tool in it; what the drill answers to that |
//! | `aftermath`, `replay`, `dialect` | the findings for the judge; the same lines in a world, for their prices; their words there |

mod aftermath;
mod app;
mod cleanup;
mod clock;
mod dialect;
mod fast_forward;
mod ledger;
mod link_faults;
mod logs;
mod replay;
mod requirements;
mod servers;
mod session;
mod shell;
mod signals;
mod survey;
mod tools;
mod wrapper;

use std::{
    env,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use anyhow::Result;
use slotscope_core::time::Instant;
use slotscope_tutorial::drill::{Debrief, Drill, Findings, Flaw, Judgement, PostMortem};

pub(super) use self::requirements::lack;
pub(crate) use self::wrapper::tool;
use self::{replay::Replay, servers::Servers, session::RealDrill};
use super::{RealArgs, link, tell_alert, tell_prices, tell_verdict, tell_ways_on};
use crate::terminal::{print, say};

/// Plays a drill that has no [`lack`].
pub(super) fn play(drill: Drill, args: &RealArgs, wants_post_mortem: bool) -> Result<()> {
    let words = drill.words;
    let program =
        args.program.as_deref().map(|name| requirements::program(name, words)).transpose()?;
    requirements::need_free_ports(&drill)?;
    let below = args.dir.clone().unwrap_or_else(env::temp_dir);
    let servers = Arc::new(Servers::new(&below, program, &drill)?);
    signals::watch(&servers, words)?;
    let owner = servers.make(&drill)?;
    let door = shell::furnish(&servers, words)?;
    let (program, folder) =
        (args.program.as_deref().unwrap_or("slotscope server"), servers.folder.display());
    say(&words.with("real-starting", &[("program", &program), ("folder", &folder)]));

    let real_drill = RealDrill::fall(drill, Arc::clone(&servers))?;
    let drill = &real_drill.drill;
    say(&words.count("real-alert-in", fast_forward::seconds_to_alert(&drill.script)));
    real_drill.pass(drill.script.open, &|| true);
    real_drill.went_as_planned()?;
    tools::serve(door, Arc::clone(&real_drill));
    tell_alert(drill);
    say(&format!("{}\n", words.say("how-real")));
    shell::run(&servers, words)?;

    let left_at = real_drill.close();
    say(&format!("\n{}", words.say("real-watching")));
    let findings = aftermath::collect_findings(&real_drill);
    real_drill.end();
    drop(owner);
    let judgement = Judgement::of(drill, &findings);
    let mut report = report(&real_drill, &findings, &judgement, left_at);
    tell_verdict(drill, &report.headline, &report.findings, &report.numbers);

    say(&format!("\n{}", words.say("real-removed")));
    let replay = replay::debrief(drill.clone(), &real_drill.typed(), left_at, &judgement)?;
    let link = match replay {
        Replay::Faithful(debrief) => {
            report.simulation = tell_replay(&debrief);
            link(&debrief)
        }
        Replay::Unfaithful(reason) => {
            say(&reason);
            report.simulation = vec![reason];
            None
        }
    };
    tell_ways_on(drill, link.as_deref());
    if wants_post_mortem {
        print(&format!("\n{}", report.markdown(link.as_deref())));
    }
    Ok(())
}

/// Prints what the simulation says of the same lines, and returns that as paragraphs of a post-mortem.
fn tell_replay(debrief: &Debrief) -> Vec<String> {
    let words = debrief.session.drill().words;
    say(&words.say("real-replay"));
    let verdict = words.with("real-replayed", &[("verdict", &debrief.headline())]);
    [&verdict].into_iter().chain(&debrief.odds()).for_each(|line| say(line));
    for (name, what) in debrief.numbers() {
        say(&words.with("pair", &[("name", &name), ("what", &what)]));
    }
    tell_prices(debrief);
    let priced: Vec<_> = debrief.prices.iter().map(|price| debrief.step(price.entry)).collect();
    let prices = (!priced.is_empty()).then(|| PostMortem::time_line(&priced));
    let head = [words.say("real-simulated-times"), verdict];
    head.into_iter().chain(debrief.odds()).chain(prices).collect()
}

/// What happened on the processes themselves.
fn report<'a>(
    real_drill: &'a RealDrill,
    findings: &Findings,
    judgement: &Judgement,
    left_at: Instant,
) -> PostMortem<'a> {
    let words = real_drill.drill.words;
    let is_slow = matches!(judgement.flaws[..], [Flaw::Slow(_)]);
    let hints = held(&real_drill.state).hints;
    let remarks = [
        is_slow.then(|| words.say("real-slow")),
        (hints > 0).then(|| words.count("with-hints", hints)),
    ];
    let numbers = [
        Some((words.say("you-since"), findings.say(words))),
        findings.again.map(|again| (words.say("same-blow"), again.say(words))),
    ];
    let typed = real_drill.typed().into_iter();
    PostMortem {
        drill: &real_drill.drill,
        headline: judgement.verdict().say(words),
        findings: judgement
            .sentences(words)
            .into_iter()
            .chain(remarks.into_iter().flatten())
            .collect(),
        steps: typed.map(|one| (one.at, format!("`{}`", one.original))).collect(),
        left_at,
        numbers: numbers.into_iter().flatten().collect(),
        simulation: Vec::new(),
    }
}

/// A thread that has panicked must not keep the others from cleaning up.
fn held<T>(shared: &Mutex<T>) -> MutexGuard<'_, T> {
    shared.lock().unwrap_or_else(PoisonError::into_inner)
}
