//! The drill shell, as used in the tasks of lessons.
//!
//! A line runs in a replay of the lesson. The actions that it causes are returned, and the lesson's
//! player repeats them. So the player needs no shell, and checks treat them like a button's
//! actions.

use std::rc::Rc;

use serde::{Deserialize, Serialize};
use slotscope_core::{
    sim::{Action, Plan, Terminal, TimedOperation},
    time::Instant,
};

use super::{
    Connection, Drill, DrillError, Fault, Messages, Script, Source, Story, Variant,
    shell::{Place, Shell},
    split_prompt,
    world::DrillWorld,
};
use crate::{Lang, LineRequest, TypedLine};

/// The time that a change gets to reach the other servers. A read-only line takes no time.
const PROPAGATION_MS: u64 = 1000;
/// The maximum length of a line in characters. Lines are stored with the reader's progress.
const LINE_MAX: usize = 500;

/// The result of a line.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LineResult {
    /// The actions for the lesson's player to repeat.
    pub typed: TypedLine,
    /// The terminal's output.
    pub output: String,
    /// The prompt for the next line.
    pub prompt: String,
    /// The shell's own error messages in the output.
    pub errors: Vec<String>,
    /// The server that gets the next bare command.
    pub connection: Option<Connection>,
}

/// The shell of a lesson, which keeps its state between lines.
#[derive(Debug, Default)]
pub struct LessonShell(Shell);

impl LessonShell {
    /// Runs a line.
    ///
    /// # Errors
    /// If the simulator rejects the plan.
    pub fn execute(&mut self, request: LineRequest) -> Result<LineResult, DrillError> {
        let LineRequest { line, lang, is_first, plan, journal, at } = request;
        let messages = Messages(Lang::of_id(&lang).unwrap_or(Lang::FIRST));
        let done = journal.len();
        let mut drill_world = DrillWorld::start(Rc::new(drill(plan, journal, at, messages)))?;
        let mut shell = if is_first { Shell::default() } else { self.0.clone() };
        // A button may have been pressed since the manager asked.
        shell.enter(Place::Lesson, drill_world.world.terminal() == Terminal::Asks);
        self.0 = shell.clone();
        let line = line.trim().replace(char::is_control, " ");
        let mut typed =
            TypedLine { line: line.chars().take(LINE_MAX).collect(), ..TypedLine::default() };
        let mut output = messages.count("line-too-long", LINE_MAX);
        let mut errors = vec![output.clone()];
        if typed.line == line {
            drill_world.monitoring.printed.clear();
            let outcome = shell.execute(&line, &mut drill_world, None);
            (output, errors) = (outcome.output, outcome.errors);
            if let Some((_, rest)) = split_prompt(&line).filter(|_| !outcome.needs_prompt) {
                typed.line = rest.into();
            }
            let has_waited = drill_world.now().ms_since(at) >= PROPAGATION_MS;
            drill_world.wait(if drill_world.changes > 0 && !has_waited {
                PROPAGATION_MS
            } else {
                0
            });
            let since = |then: Instant| then.as_micros() - at.as_micros();
            if drill_world.now().ms_since(at) > TypedLine::MAX_DURATION_MS {
                output = messages.count("practice-too-long", TypedLine::MAX_DURATION_MS / 1000);
                errors = vec![output.clone()];
            } else {
                let new = drill_world
                    .world
                    .operations()
                    .iter()
                    .skip(done)
                    .filter_map(TimedOperation::to_action);
                typed.actions = new.map(|entry| (since(entry.at), entry.action)).collect();
                // Failure detection takes longer than a line, so remind the reader to wait.
                if !has_waited
                    && typed.actions.iter().any(|(_, action)| matches!(action, Action::Kill(_)))
                {
                    output =
                        format!("{output}\n{}", messages.text("practice-time")).trim().to_owned();
                }
                typed.duration_us = since(drill_world.now());
                self.0 = shell;
            }
        }
        Ok(LineResult {
            typed,
            output,
            prompt: self.0.prompt().to_string(),
            errors,
            connection: self.0.connection,
        })
    }
}

/// Wraps a lesson's run in a drill without a story, whose alert is at `at`.
pub(super) fn drill(
    plan: Plan,
    journal: Vec<TimedOperation>,
    at: Instant,
    messages: Messages,
) -> Drill {
    let fault = |TimedOperation { at, operation, .. }| Fault { at, operation, job: None };
    let faults = journal.into_iter().map(fault).collect();
    let script = Script { faults, alert_at: at, ..Script::new(plan) };
    let (source, variant) = (Source::Folder(String::new()), Variant::default());
    Drill {
        source,
        variant,
        script,
        story: Story::default(),
        messages,
        solution: Vec::new(),
        folder: None,
    }
}
