//! Replays the lines of a real run in the simulator, at their original times, to find the effect of
//! each.
//!
//! Real processes cannot be run again without a line. If the simulation does not match the real
//! run, its effects would be wrong, and none are shown.

use std::rc::Rc;

use anyhow::Result;
use slotscope_core::time::Instant;
use slotscope_tutorial::drill::{Debrief, Drill, DrillSession, Judgement, LINE_MS, Prompt, Step};

/// A shorter pause is not worth a step of its own.
const PAUSE_MIN_MS: u64 = 1000;
/// A run with more lines, as a loop can produce, is not replayed.
pub(super) const RECORDED_LINES_MAX: usize = 500;
/// The errors with which a simulated server rejects unsupported commands, in lower case.
const UNKNOWN: [&str; 4] =
    ["unknown command", "unknown subcommand", "unknown option", "unknown client type"];

/// A command line that one of the drill's tools executed.
#[derive(Clone, Debug)]
pub(super) struct RecordedLine {
    pub at: Instant,
    /// The line as typed.
    pub original: String,
    /// The line translated for Redis 7.0.
    pub line: String,
    /// Whether it is a command that the real servers know, and that may change something there.
    pub may_change: bool,
    /// Whether the cluster manager succeeded, which implies that its questions were answered with
    /// yes.
    pub succeeded: bool,
}

/// The result of replaying a real run in the simulator.
pub(super) enum Replay {
    Faithful(Box<Debrief>),
    /// The simulation does not match the real run. Holds the explanation for the user.
    Unfaithful(String),
}

/// Quotes a word for a POSIX shell.
pub(super) fn shell_quote(word: &str) -> String {
    let is_plain = |ch: char| ch.is_ascii_alphanumeric() || "-_.:/@".contains(ch);
    if !word.is_empty() && word.chars().all(is_plain) {
        return word.into();
    }
    format!("'{}'", word.replace('\'', r#"'"'"'"#))
}

/// Replays the lines, and checks the result against the judgement of the real run.
pub(super) fn debrief(
    drill: Drill,
    typed: &[RecordedLine],
    left_at: Instant,
    real: &Judgement,
) -> Result<Replay> {
    let messages = drill.messages;
    let too_long = || Ok(Replay::Unfaithful(messages.text("replay-too-long")));
    if typed.len() > RECORDED_LINES_MAX {
        return too_long();
    }
    let mut session = DrillSession::start(Rc::new(drill))?;
    for (n, recorded) in typed.iter().enumerate() {
        wait_until(&mut session, recorded.at);
        let Some(after) = with_line(&session, recorded) else {
            if recorded.may_change {
                return too_long();
            }
            continue;
        };
        let entry = after.entries().last();
        let output = entry.map(|entry| entry.output.to_ascii_lowercase()).unwrap_or_default();
        if recorded.may_change && UNKNOWN.iter().any(|refusal| output.contains(refusal)) {
            return Ok(Replay::Unfaithful(
                messages.format("replay-unknown-command", &[("line", &recorded.original)]),
            ));
        }
        // A simulated line takes five seconds. Drop read-only lines that would delay the changes.
        let next_at = typed.get(n + 1).map_or(Instant::NEVER, |next| next.at);
        let has_time = session.now().plus_ms(LINE_MS) <= next_at;
        if has_time || entry.is_some_and(|entry| entry.is_change) {
            session = after;
        }
    }
    wait_until(&mut session, left_at);
    let mut debrief = Debrief::new(session);
    if debrief.outcome.judgement.verdict_ignoring_time() != real.verdict_ignoring_time() {
        return Ok(Replay::Unfaithful(messages.text("replay-differs")));
    }
    debrief.finish();
    Ok(Replay::Faithful(Box::new(debrief)))
}

fn wait_until(session: &mut DrillSession, moment: Instant) {
    let ms = moment.ms_since(session.now());
    if ms >= PAUSE_MIN_MS {
        // The step is rejected only if the session is over.
        drop(session.execute(Step::Wait(ms)));
    }
}

/// A copy of the session after one more line; `None` if the line is rejected or does not finish.
fn with_line(session: &DrillSession, typed: &RecordedLine) -> Option<DrillSession> {
    let answer = if typed.succeeded { "yes yes" } else { "echo no" };
    [typed.line.clone(), format!("{answer} | {}", typed.line)].into_iter().find_map(|line| {
        let mut after = session.clone();
        after.execute(Step::Line(line)).ok()?;
        (after.prompt() == Prompt::Shell).then_some(after)
    })
}
