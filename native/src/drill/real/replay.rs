//! What was each line worth? Processes cannot be played again without it, so the same lines are typed into a
//! world, each at its time, and priced there.

use std::rc::Rc;

use anyhow::{Result, anyhow};
use slotscope_core::time::Instant;
use slotscope_tutorial::drill::{Debrief, Drill, LINE_MS, Prompt, Shift, Step};

/// A shorter pause is not worth a step of its own.
const PAUSE_MIN_MS: u64 = 1000;

/// A line that went through a tool, as the terminal of a world takes it.
#[derive(Clone, Debug)]
pub(super) struct Typed {
    pub at: Instant,
    pub line: String,
    /// For the cluster manager: then its questions were answered with yes.
    pub ended_well: bool,
}

/// A word as a shell has to read it.
pub(super) fn quoted(word: &str) -> String {
    let is_plain = |sign: char| sign.is_ascii_alphanumeric() || "-_.:/@".contains(sign);
    if !word.is_empty() && word.chars().all(is_plain) {
        return word.into();
    }
    format!("'{}'", word.replace('\'', r#"'"'"'"#))
}

/// The whole debrief of these lines.
pub(super) fn debrief(drill: Drill, typed: &[Typed], left_at: Instant) -> Result<Debrief> {
    let mut shift = Shift::begin(Rc::new(drill)).map_err(|why| anyhow!(why))?;
    for (n, one) in typed.iter().enumerate() {
        wait_until(&mut shift, one.at);
        let Some(after) = with_line(&shift, one) else { continue };
        // A line takes five seconds there. Looks that were quicker than that would make the deeds late.
        let next_at = typed.get(n + 1).map_or(Instant::NEVER, |next| next.at);
        let has_time = shift.now().plus_ms(LINE_MS) <= next_at;
        if has_time || after.entries().last().is_some_and(|entry| entry.is_deed) {
            shift = after;
        }
    }
    wait_until(&mut shift, left_at);
    let mut debrief = Debrief::of(shift);
    while !debrief.is_whole() {
        debrief.go_on();
    }
    Ok(debrief)
}

fn wait_until(shift: &mut Shift, moment: Instant) {
    let ms = moment.ms_since(shift.now());
    if ms >= PAUSE_MIN_MS {
        // After the end of a shift nothing more is played.
        drop(shift.take(Step::Wait(ms)));
    }
}

/// The run after one more line; `None` if it takes no more.
fn with_line(shift: &Shift, typed: &Typed) -> Option<Shift> {
    let answer = if typed.ended_well { "yes yes" } else { "echo no" };
    [typed.line.clone(), format!("{answer} | {}", typed.line)].into_iter().find_map(|line| {
        let mut after = shift.clone();
        after.take(Step::Line(line)).ok()?;
        (after.prompt() == Prompt::Shell).then_some(after)
    })
}
