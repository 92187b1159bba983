//! The terminal of a drill: a small shell, with the tools of somebody on call.
//!
//! `syntax` reads a line; `cli` is `redis-cli`, `machines` starts and stops servers and shows what monitoring
//! has, `files` are the servers' folders, `filters` stand behind a pipe, `builtins` make text and run commands
//! for it. A line that does nothing costs no time.

mod builtins;
mod cli;
mod error;
mod files;
mod filters;
mod machines;
mod syntax;

use std::{
    collections::{BTreeMap, VecDeque},
    fmt,
};

use super::{DrillError, Messages, world::DrillWorld};
use error::CommandError;
use syntax::{Part, Pipeline, Stage, Then, Word};

/// Commands that one line may run, with all its loops: a few for each key of a drill.
const COMMANDS_MAX: u32 = 5000;
/// The same beside a lesson, where they are kept with the reader's progress.
const PRACTICE_COMMANDS_MAX: u32 = 200;
/// No command has more words.
const WORDS_MAX: usize = 100_000;
/// Of a longer text a terminal shows the end.
const LINES_MAX: usize = 400;
/// No text in a pipe, and no word, is longer.
const TEXT_MAX: usize = 4 << 20;

/// Who reads the next line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum Prompt {
    /// The shell.
    #[default]
    Shell,
    /// `redis-cli`, which is connected to this port.
    Cli {
        /// The server.
        port: u16,
        /// Whether it follows redirections (`-c`).
        follows: bool,
    },
    /// The cluster manager, which has asked something.
    Answer,
}

/// Whether a line has cost the cluster's time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Took {
    Time,
    #[default]
    Nothing,
}

/// What lasts from line to line.
#[derive(Clone, Debug, Default)]
pub(super) struct Shell {
    prompt: Prompt,
    variables: BTreeMap<String, String>,
    /// It stands beside a lesson, whose lines start and kill processes as on one's own computer.
    is_practice: bool,
}

/// One line while it runs.
struct Line<'a> {
    shell: &'a mut Shell,
    drill_world: &'a mut DrillWorld,
    words: Messages,
    /// What stands on the screen; complaints come here past every pipe.
    shown: String,
    /// Whether the last command was content.
    is_good: bool,
    took: Took,
    commands: u32,
    /// What is left of the text that is piped into the loop that is running, for `read`.
    unread: VecDeque<String>,
}

/// What a command reads, and where it writes.
#[derive(Clone, Copy)]
struct Pipes<'a> {
    input: Option<&'a str>,
    is_terminal: bool,
}

/// What a command prints, or its complaint.
type Printed = Result<String, CommandError>;

impl fmt::Display for Prompt {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Shell => f.write_str("$"),
            Self::Cli { port, .. } => write!(f, "127.0.0.1:{port}>"),
            Self::Answer => f.write_str(">"),
        }
    }
}

impl Shell {
    pub(super) const fn prompt(&self) -> Prompt {
        self.prompt
    }

    /// From now on it stands beside a lesson, in which the cluster manager waits for an answer or not.
    pub(super) fn practise(&mut self, is_asked: bool) {
        self.is_practice = true;
        if is_asked || self.prompt == Prompt::Answer {
            self.prompt = if is_asked { Prompt::Answer } else { Prompt::Shell };
        }
    }

    /// Runs a line; what the terminal shows for it.
    pub(super) fn obey(&mut self, text: &str, drill_world: &mut DrillWorld) -> (String, Took) {
        let (words, prompt) = (drill_world.drill.words, self.prompt);
        let mut line = Line {
            shell: self,
            drill_world,
            words,
            shown: String::new(),
            is_good: true,
            took: Took::Nothing,
            commands: 0,
            unread: VecDeque::new(),
        };
        let text = syntax::as_meant(text);
        let printed = match prompt {
            Prompt::Shell => match syntax::read(&text) {
                Ok(script) => Ok(line.script(&script, true)),
                Err(error) => Err(CommandError::Syntax(error)),
            },
            Prompt::Cli { port, follows } => line.at_cli(&text, port, follows),
            Prompt::Answer => line.answer(&text),
        };
        line.shown +=
            &printed.unwrap_or_else(|complaint| complaint.message(&line.drill_world.drill));
        let lines: Vec<&str> = line.shown.trim_end().lines().collect();
        let hidden = lines.len().saturating_sub(LINES_MAX);
        let note =
            if hidden > 0 { words.count("earlier-lines", hidden) + "\n" } else { String::new() };
        (note + &lines[hidden..].join("\n"), line.took)
    }
}

impl Line<'_> {
    /// Runs statements. On a terminal they print as they go; else their text is returned.
    fn script(&mut self, script: &[(Then, Pipeline)], is_terminal: bool) -> String {
        let mut all = String::new();
        for (then, pipeline) in script {
            let is_due = match then {
                Then::Anyway => true,
                Then::IfGood => self.is_good,
                Then::IfBad => !self.is_good,
            };
            if !is_due || self.is_stopped() {
                continue;
            }
            let text = self.pipeline(pipeline, is_terminal);
            let to = if is_terminal { &mut self.shown } else { &mut all };
            if to.len() < TEXT_MAX {
                *to += &text;
            }
        }
        all
    }

    const fn commands_max(&self) -> u32 {
        if self.shell.is_practice { PRACTICE_COMMANDS_MAX } else { COMMANDS_MAX }
    }

    /// Whether the rest of the line is left out. A program that waits for the keyboard has it until it ends.
    fn is_stopped(&self) -> bool {
        self.shell.prompt != Prompt::Shell || self.commands > self.commands_max()
    }

    /// Counts a command, unless this line may run no more.
    fn count_command(&mut self) -> Result<(), CommandError> {
        self.commands += 1;
        if self.commands > self.commands_max() {
            return Err(CommandError::TooManyCommands { limit: self.commands_max() });
        }
        if self.drill_world.left_ms() == 0 {
            self.commands = u32::MAX / 2;
            return Err(DrillError::SessionOver(self.words).into());
        }
        Ok(())
    }

    fn pipeline(&mut self, stages: &[Stage], is_terminal: bool) -> String {
        let mut text: Option<String> = None;
        for (n, stage) in stages.iter().enumerate() {
            let pipes =
                Pipes { input: text.as_deref(), is_terminal: is_terminal && n + 1 == stages.len() };
            text = Some(self.stage(stage, pipes).unwrap_or_else(|complaint| {
                self.is_good = false;
                self.shown += &format!("{}\n", complaint.message(&self.drill_world.drill));
                String::new()
            }));
            // Nobody could answer a question that a filter has swallowed.
            if self.is_stopped() {
                break;
            }
        }
        text.unwrap_or_default()
    }

    fn stage(&mut self, stage: &Stage, pipes: Pipes<'_>) -> Printed {
        let mut all = String::new();
        let mut keep = |text: String| all.extend((all.len() < TEXT_MAX).then_some(text));
        match stage {
            Stage::Command(command) => {
                let words = self.expanded(command);
                self.is_good = true;
                return self.command(&words.iter().map(String::as_str).collect::<Vec<_>>(), pipes);
            }
            Stage::For { name, values, body } => {
                for value in self.expanded(values) {
                    if self.is_stopped() || body.is_empty() {
                        break;
                    }
                    self.shell.variables.insert(name.clone(), value);
                    keep(self.script(body, pipes.is_terminal));
                }
            }
            Stage::While { condition, goes_on_if, body } => {
                let lines = pipes.input.map(|text| text.lines().map(Into::into).collect());
                let outer = lines.map(|lines| std::mem::replace(&mut self.unread, lines));
                loop {
                    let commands = self.commands;
                    keep(self.script(condition, pipes.is_terminal));
                    if self.is_good != *goes_on_if || self.is_stopped() || self.commands == commands
                    {
                        break;
                    }
                    keep(self.script(body, pipes.is_terminal));
                }
                if let Some(outer) = outer {
                    self.unread = outer;
                }
                self.is_good = true;
            }
            Stage::Discard => {}
        }
        Ok(all)
    }

    /// Words with their variables and `$( )` filled in; what is not in quotes falls apart at blanks.
    fn expanded(&mut self, words: &[Word]) -> Vec<String> {
        let mut all = Vec::new();
        for Word { parts, is_quoted } in words {
            let mut text = String::new();
            for part in parts {
                let filling = match part {
                    Part::Text(plain) => plain.clone(),
                    Part::Variable(name) => {
                        self.shell.variables.get(name).cloned().unwrap_or_default()
                    }
                    Part::Output(script) => self.script(script, false).trim_end().to_owned(),
                };
                if text.len() + filling.len() <= TEXT_MAX {
                    text += &filling;
                }
            }
            if *is_quoted || all.is_empty() && assignment(&text).is_some() {
                all.push(text);
            } else {
                let room = WORDS_MAX.saturating_sub(all.len());
                // As in a shell, braces count only where they were typed.
                let is_typed = |part: &Part| matches!(part, Part::Text(text) if text.contains('{'));
                let words = text.split_whitespace();
                if parts.iter().any(is_typed) {
                    all.extend(words.flat_map(syntax::counted).take(room));
                } else {
                    all.extend(words.map(Into::into).take(room));
                }
            }
        }
        all
    }

    fn command(&mut self, words: &[&str], pipes: Pipes<'_>) -> Printed {
        self.count_command()?;
        // `IFS= read -r key` reads as `read` does here anyway.
        let words = words.strip_prefix(&["IFS="]).unwrap_or(words);
        let [name, rest @ ..] = words else { return Ok(String::new()) };
        if let (Some((name, value)), []) = (assignment(name), rest) {
            self.shell.variables.insert(name.into(), value.into());
            return Ok(String::new());
        }
        // A phone begins a line with a capital.
        let name = name.to_ascii_lowercase();
        let printed = match name.as_str() {
            "help" | "man" | "?" if self.shell.is_practice => {
                Ok(self.words.count("practice-help", self.drill_world.drill.script.ports()[0]))
            }
            "kill" | "redis-server" | "valkey-server" if self.shell.is_practice => {
                self.process(&name, rest)
            }
            "help" | "man" | "?" => Ok(self.words.say("help")),
            "clear" | "true" | ":" => Ok(String::new()),
            // These decide themselves whether their text ends with a new line.
            "sudo" | "export" | "time" => return self.command(rest, pipes),
            _ if builtins::NAMES.contains(&name.as_str()) => {
                return self.builtin(&name, rest, pipes);
            }
            "sed" if pipes.input.is_none() => Err(CommandError::NotFound(name)),
            "redis-cli" | "valkey-cli" | "keydb-cli" => self.cli(rest, pipes),
            "ls" | "du" | "rm" | "df" => self.files(&name, rest),
            _ if filters::NAMES.contains(&name.as_str()) => self.filter(&name, rest, pipes.input),
            _ => self.machines(&name, rest),
        }?;
        let is_ended = printed.is_empty() || printed.ends_with('\n');
        Ok(if is_ended || self.shell.prompt == Prompt::Answer { printed } else { printed + "\n" })
    }
}

/// `ID=…`
fn assignment(word: &str) -> Option<(&str, &str)> {
    word.split_once('=').filter(|(name, _)| !name.is_empty() && name.chars().all(syntax::is_name))
}
