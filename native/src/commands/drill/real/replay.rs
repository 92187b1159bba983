//! What was each line worth? Processes cannot be played again without it, so the same lines are typed into a
//! world, each at its time, and priced there. Prices of a replay that is not faithful would be wrong,
//! so there are none then.

use std::rc::Rc;

use anyhow::Result;
use slotscope_core::time::Instant;
use slotscope_tutorial::drill::{Debrief, Drill, DrillSession, Judgement, LINE_MS, Prompt, Step};

/// A shorter pause is not worth a step of its own.
const PAUSE_MIN_MS: u64 = 1000;
/// More lines than this, as a loop types them, are not replayed.
pub(super) const TYPED_MAX: usize = 500;
/// How a simulated server refuses what it does not know; in lower case.
const UNKNOWN: [&str; 4] =
    ["unknown command", "unknown subcommand", "unknown option", "unknown client type"];

/// A line that went through a tool.
#[derive(Clone, Debug)]
pub(super) struct Typed {
    pub at: Instant,
    /// As it was typed.
    pub original: String,
    /// In the words of Redis 7.0.
    pub line: String,
    /// Whether it is a command that the real servers know, and that may change something there.
    pub may_change: bool,
    /// For the cluster manager: then its questions were answered with yes.
    pub ended_well: bool,
}

/// The result of replaying a real run in the simulator.
pub(super) enum Replay {
    Faithful(Box<Debrief>),
    /// The simulation does not match the real run. Holds the explanation for the user.
    Unfaithful(String),
}

/// A word as a shell has to read it.
pub(super) fn quoted(word: &str) -> String {
    let is_plain = |sign: char| sign.is_ascii_alphanumeric() || "-_.:/@".contains(sign);
    if !word.is_empty() && word.chars().all(is_plain) {
        return word.into();
    }
    format!("'{}'", word.replace('\'', r#"'"'"'"#))
}

/// The whole debrief of these lines; or, as a sentence, why it would say nothing about the real run, which was
/// judged so.
pub(super) fn debrief(
    drill: Drill,
    typed: &[Typed],
    left_at: Instant,
    real: &Judgement,
) -> Result<Replay> {
    let words = drill.words;
    let too_long = || Ok(Replay::Unfaithful(words.say("replay-too-long")));
    if typed.len() > TYPED_MAX {
        return too_long();
    }
    let mut session = DrillSession::begin(Rc::new(drill))?;
    for (n, one) in typed.iter().enumerate() {
        wait_until(&mut session, one.at);
        let Some(after) = with_line(&session, one) else {
            if one.may_change {
                return too_long();
            }
            continue;
        };
        let entry = after.entries().last();
        let said = entry.map(|entry| entry.said.to_ascii_lowercase()).unwrap_or_default();
        if one.may_change && UNKNOWN.iter().any(|refusal| said.contains(refusal)) {
            return Ok(Replay::Unfaithful(
                words.with("replay-unknown-command", &[("line", &one.original)]),
            ));
        }
        // A line takes five seconds there. Looks that were quicker than that would make the deeds late.
        let next_at = typed.get(n + 1).map_or(Instant::NEVER, |next| next.at);
        let has_time = session.now().plus_ms(LINE_MS) <= next_at;
        if has_time || entry.is_some_and(|entry| entry.is_deed) {
            session = after;
        }
    }
    wait_until(&mut session, left_at);
    let mut debrief = Debrief::of(session);
    if debrief.own.judgement.verdict_ignoring_time() != real.verdict_ignoring_time() {
        return Ok(Replay::Unfaithful(words.say("replay-differs")));
    }
    debrief.finish();
    Ok(Replay::Faithful(Box::new(debrief)))
}

fn wait_until(session: &mut DrillSession, moment: Instant) {
    let ms = moment.ms_since(session.now());
    if ms >= PAUSE_MIN_MS {
        // After the end of a shift nothing more is played.
        drop(session.take(Step::Wait(ms)));
    }
}

/// The run after one more line; `None` if it takes no more.
fn with_line(session: &DrillSession, typed: &Typed) -> Option<DrillSession> {
    let answer = if typed.ended_well { "yes yes" } else { "echo no" };
    [typed.line.clone(), format!("{answer} | {}", typed.line)].into_iter().find_map(|line| {
        let mut after = session.clone();
        after.take(Step::Line(line)).ok()?;
        (after.prompt() == Prompt::Shell).then_some(after)
    })
}
