//! A drill on real processes, in the person's own shell: from the same folder as in a world, for the same judge.
//!
//! | file | what it answers |
//! | --- | --- |
//! | `fit` | which drills processes can play, and on which ports |
//! | `servers`, `signals`, `janitor` | the processes and their folder; that nothing of them stays |
//! | `night`, `lines` | what is done to them, and when; a cut line |
//! | `clock`, `pace`, `survey` | what time it is, and when time may pass quickly |
//! | `app`, `ledger` | the applications, and what they were promised |
//! | `shell`, `wrapper`, `tools`, `logs` | the person's shell; a tool in it; what the drill answers to that |
//! | `trial`, `replay` | the findings for the judge; the same lines in a world, for their prices |

mod app;
mod clock;
mod fit;
mod janitor;
mod ledger;
mod lines;
mod logs;
mod night;
mod pace;
mod replay;
mod servers;
mod shell;
mod signals;
mod survey;
mod tools;
mod trial;
mod wrapper;

use std::{
    env,
    path::PathBuf,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use anyhow::Result;
use clap::Args;
use slotscope_tutorial::drill::{Drill, Findings, Flaw, Judgement};

pub(super) use self::fit::lack;
pub(crate) use self::wrapper::tool;
use self::{night::Night, servers::Servers};
use super::{tell_alert, tell_prices, tell_verdict, tell_ways_on};
use crate::terminal::say;

/// What only a drill on processes asks for.
#[derive(Args, Debug)]
pub(super) struct RealArgs {
    /// Run this server instead of Slotscope's own: `redis-server`, `valkey-server`, or a path.
    #[arg(long, conflicts_with_all = ["simulated", "own"])]
    program: Option<String>,
    /// The port of the first server [default: 7000].
    #[arg(long, conflicts_with = "own", value_parser = clap::value_parser!(u16).range(1024..=54_000))]
    pub port: Option<u16>,
    /// The drill makes its folder in this one, and removes it at the end [default: the temporary folder].
    #[arg(long, conflicts_with_all = ["simulated", "own"])]
    dir: Option<PathBuf>,
}

/// Plays a drill that has no [`lack`].
pub(super) fn play(drill: Drill, args: &RealArgs, wants_post_mortem: bool) -> Result<()> {
    let words = drill.words;
    let program = args.program.as_deref().map(|name| fit::program(name, words)).transpose()?;
    fit::need_free_ports(&drill)?;
    let below = args.dir.clone().unwrap_or_else(env::temp_dir);
    let servers = Arc::new(Servers::new(&below, program, &drill)?);
    signals::watch(&servers, words)?;
    let owner = servers.make(&drill)?;
    let door = shell::furnish(&servers, words)?;
    let (program, folder) =
        (args.program.as_deref().unwrap_or("slotscope server"), servers.folder.display());
    say(&words.with("real-begins", &[("program", &program), ("folder", &folder)]));

    let night = Night::fall(drill, Arc::clone(&servers))?;
    let drill = &night.drill;
    say(&words.count("real-alert-in", pace::seconds_to_alert(&drill.script)));
    night.pass(drill.script.open, &|| true);
    night.went_as_planned()?;
    tools::serve(door, Arc::clone(&night));
    tell_alert(drill);
    say(&words.say("how-real"));
    shell::run(&servers, words)?;

    let left_at = night.close();
    say(&format!("\n{}", words.say("real-watching")));
    let findings = trial::try_out(&night);
    night.end();
    drop(owner);
    tell_findings(&night, &findings);

    say(&format!("\n{}", words.say("real-replay")));
    let debrief = replay::debrief(drill.clone(), &night.typed(), left_at)?;
    let verdict = debrief.own.judgement.verdict().say(words);
    say(&words.with("real-replayed", &[("verdict", &verdict)]));
    for (name, what) in debrief.numbers() {
        say(&words.with("pair", &[("name", &name), ("what", &what)]));
    }
    tell_prices(&debrief);
    tell_ways_on(&debrief, wants_post_mortem);
    Ok(())
}

fn tell_findings(night: &Night, findings: &Findings) {
    let words = night.drill.words;
    let judgement = Judgement::of(&night.drill, findings);
    let is_slow = matches!(judgement.flaws[..], [Flaw::Slow(_)]);
    let hints = held(&night.state).hints;
    let remarks = [
        is_slow.then(|| words.say("real-slow")),
        (hints > 0).then(|| words.count("with-hints", hints)),
    ];
    let numbers = [
        Some((words.say("you-since"), findings.say(words))),
        findings.again.map(|again| (words.say("same-blow"), again.say(words))),
    ];
    let remarks: Vec<_> = remarks.into_iter().flatten().collect();
    let numbers: Vec<_> = numbers.into_iter().flatten().collect();
    tell_verdict(&night.drill, &judgement, &remarks, &numbers);
}

/// A thread that has panicked must not keep the others from cleaning up.
fn held<T>(shared: &Mutex<T>) -> MutexGuard<'_, T> {
    shared.lock().unwrap_or_else(PoisonError::into_inner)
}
