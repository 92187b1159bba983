//! The terminal of the drills beside the task of a lesson.
//!
//! A line runs in a replay of the lesson's run. What it did there comes back as actions, which the lesson's
//! player does once more: so the player needs no shell, and a check sees them like those of a button.

use std::rc::Rc;

use serde::{Deserialize, Serialize};
use slotscope_core::{
    sim::{Action, Plan, Terminal, TimedAction},
    time::Instant,
};

use super::{
    Drill, DrillError, Fault, Messages, Script, Source, Story, Variant, shell::Shell,
    world::DrillWorld,
};
use crate::{Lang, LineRequest, TypedLine};

/// After a change the others need a moment to hear of it. A look takes no time.
const SETTLES_MS: u64 = 1000;
/// No line is longer, in characters: it is kept with the reader's progress.
const LINE_MAX: usize = 500;

/// What came of a line.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LineResult {
    /// What the lesson's player is to do.
    pub keyed: TypedLine,
    /// What the terminal printed.
    pub said: String,
    /// What stands before the next line.
    pub prompt: String,
}

/// The shell between two lines.
#[derive(Debug, Default)]
pub struct Practice(Shell);

impl Practice {
    /// Runs a line.
    ///
    /// # Errors
    /// The world does not start, in words.
    pub fn obey(&mut self, attempt: LineRequest) -> Result<LineResult, DrillError> {
        let LineRequest { line, lang, is_first, plan, journal, at } = attempt;
        let words = Messages(Lang::of_id(&lang).unwrap_or(Lang::FIRST));
        let done = journal.len();
        let mut drill_world = DrillWorld::start(Rc::new(drill(plan, journal, at, words)))?;
        let mut shell = if is_first { Shell::default() } else { self.0.clone() };
        // A button may have been pressed since the manager asked.
        shell.practise(drill_world.world.terminal() == Terminal::Asks);
        self.0 = shell.clone();
        let line = line.trim().replace(char::is_control, " ");
        let mut keyed =
            TypedLine { line: line.chars().take(LINE_MAX).collect(), ..TypedLine::default() };
        let mut said = words.count("line-too-long", LINE_MAX);
        if keyed.line == line {
            drill_world.seen.printed.clear();
            said = shell.obey(&line, &mut drill_world).0;
            let has_waited = drill_world.now().ms_since(at) >= SETTLES_MS;
            drill_world.wait(if drill_world.deeds > 0 && !has_waited { SETTLES_MS } else { 0 });
            let since = |then: Instant| then.as_micros() - at.as_micros();
            if drill_world.now().ms_since(at) > TypedLine::LASTS_MAX_MS {
                said = words.count("practice-too-long", TypedLine::LASTS_MAX_MS / 1000);
            } else {
                let new = drill_world.world.journal().iter().skip(done);
                keyed.actions = new.map(|one| (since(one.at), one.action.clone())).collect();
                // What a death leads to takes longer than a line.
                if !has_waited && keyed.actions.iter().any(|(_, it)| matches!(it, Action::Kill(_)))
                {
                    said = format!("{said}\n{}", words.say("practice-time")).trim().to_owned();
                }
                keyed.lasts_us = since(drill_world.now());
                self.0 = shell;
            }
        }
        Ok(LineResult { keyed, said, prompt: self.0.prompt().to_string() })
    }
}

/// A run as a drill without a story, whose alert is now.
fn drill(plan: Plan, journal: Vec<TimedAction>, at: Instant, words: Messages) -> Drill {
    let fault = |TimedAction { at, action }| Fault { at, action, job: None };
    let faults = journal.into_iter().map(fault).collect();
    let script = Script { faults, open: at, ..Script::of(plan) };
    let (source, variant) = (Source::Folder(String::new()), Variant::default());
    Drill {
        source,
        variant,
        script,
        story: Story::default(),
        words,
        good: Vec::new(),
        folder: None,
    }
}
