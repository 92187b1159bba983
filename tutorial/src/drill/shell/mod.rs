//! The simulated shell of drills, lessons and the Lab, with an operator's tools.
//!
//! `syntax` parses a line. The commands are in `cli` (`redis-cli`), `bare`, `machines` (services and
//! monitoring), `files`, `filters` and `builtins`. A line that does not reach the cluster takes no
//! cluster time.

mod applications;
mod bare;
mod builtins;
mod cli;
mod deploy;
mod error;
mod files;
mod filters;
mod machines;
mod syntax;
mod vocabulary;

pub(super) use bare::ID_PREFIX_MIN;
pub use bare::{Connection, expand_node_id, strip_prompt};
pub use vocabulary::programs;

use std::{
    collections::{BTreeMap, VecDeque},
    fmt,
};

use super::{AddressBook, DrillError, Messages, world::DrillWorld};
use crate::{TypedLine, prompt::split_prompt};
use error::CommandError;
use syntax::{Part, Pipeline, RunIf, Stage, Word};

/// Commands that one line may run, with all its loops: a few for each key of a drill.
const COMMANDS_MAX: u32 = 5000;
/// The limit in lessons and the Lab, where commands are stored in progress and links.
const LESSON_COMMANDS_MAX: u32 = 200;
/// The maximum number of words in a command.
const WORDS_MAX: usize = 100_000;
/// The terminal shows only this many lines from the end of the output.
const LINES_MAX: usize = 400;
/// The maximum size of a word or of the text in a pipe, in bytes.
const TEXT_MAX: usize = 4 << 20;

/// The program that reads the next line.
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
    /// The cluster manager, which is waiting for an answer.
    Answer,
}

/// Whether a line takes cluster time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum TimeCost {
    Line,
    #[default]
    Free,
}

/// Where the shell is used.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Place {
    /// A drill, which has no `kill` and no `redis-server`.
    #[default]
    Drill,
    Lesson,
    Lab,
}

/// The result of a line.
#[derive(Debug, Default)]
pub(super) struct LineOutcome {
    pub output: String,
    /// The shell's own error messages in the output.
    pub errors: Vec<String>,
    pub time_cost: TimeCost,
    /// Whether the line would mean something else without the prompt at its beginning.
    pub needs_prompt: bool,
}

/// The state that persists between lines.
#[derive(Clone, Debug, Default)]
pub(super) struct Shell {
    prompt: Prompt,
    variables: BTreeMap<String, String>,
    place: Place,
    pub connection: Option<Connection>,
}

/// Executes one line.
#[expect(clippy::struct_excessive_bools, reason = "they are independent facts about the line")]
struct Interpreter<'a> {
    shell: &'a mut Shell,
    drill_world: &'a mut DrillWorld,
    messages: Messages,
    /// The terminal's output. Error messages bypass pipes and go here, like stderr.
    terminal: String,
    /// Whether the last command succeeded.
    succeeded: bool,
    time_cost: TimeCost,
    commands: u32,
    /// The remaining input of the current loop, for `read`.
    unread: VecDeque<String>,
    errors: Vec<String>,
    addresses: Option<&'a dyn AddressBook>,
    /// Whether the line began with a prompt such as `7000>`.
    has_prompt: bool,
    needs_prompt: bool,
    /// Whether the line is one command, without a pipe or a loop.
    is_single_command: bool,
}

/// A command's standard input, and whether its output goes to the terminal.
#[derive(Clone, Copy)]
struct Pipes<'a> {
    input: Option<&'a str>,
    is_terminal: bool,
}

/// The output of a command.
type CommandResult = Result<String, CommandError>;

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

    /// Sets the place, and matches the prompt to whether the cluster manager is waiting
    /// for an answer.
    pub(super) fn enter(&mut self, place: Place, awaits_answer: bool) {
        self.place = place;
        if awaits_answer || self.prompt == Prompt::Answer {
            self.prompt = if awaits_answer { Prompt::Answer } else { Prompt::Shell };
        }
    }

    /// Runs a line, and returns the terminal's output.
    pub(super) fn execute(
        &mut self,
        text: &str,
        drill_world: &mut DrillWorld,
        addresses: Option<&dyn AddressBook>,
    ) -> LineOutcome {
        let prompted = split_prompt(text);
        let is_in_cli = matches!(self.prompt, Prompt::Cli { .. });
        let needs_prompt =
            is_in_cli || prompted.is_some_and(|(_, rest)| split_prompt(rest).is_some());
        if let Some((port, _)) = prompted {
            let follows = self.connection.is_some_and(|it| it.follows);
            self.connection = Some(Connection { port, follows });
            if is_in_cli {
                self.prompt = Prompt::Shell;
            }
        }
        let (messages, prompt) = (drill_world.drill.messages, self.prompt);
        let mut line = Interpreter {
            shell: self,
            drill_world,
            messages,
            terminal: String::new(),
            succeeded: true,
            time_cost: TimeCost::Free,
            commands: 0,
            unread: VecDeque::new(),
            errors: Vec::new(),
            addresses,
            has_prompt: prompted.is_some(),
            needs_prompt,
            is_single_command: false,
        };
        let text = prompted.map_or(text, |(_, rest)| rest);
        let printed = match prompt {
            Prompt::Shell => line.run_line(text),
            Prompt::Cli { port, follows } => {
                line.run_cli_line(&syntax::normalize(text), port, follows)
            }
            Prompt::Answer => line.answer(&syntax::normalize(text)),
        };
        match printed {
            Ok(text) => line.terminal += &text,
            Err(error) => line.report(&error),
        }
        let lines: Vec<&str> = line.terminal.trim_end().lines().collect();
        let hidden = lines.len().saturating_sub(LINES_MAX);
        let note =
            if hidden > 0 { messages.count("earlier-lines", hidden) + "\n" } else { String::new() };
        LineOutcome {
            output: note + &lines[hidden..].join("\n"),
            errors: line.errors,
            time_cost: line.time_cost,
            needs_prompt: line.needs_prompt,
        }
    }
}

impl Interpreter<'_> {
    /// Runs statements. Their output goes to the terminal if `is_terminal`, and is returned
    /// otherwise.
    fn run_script(&mut self, script: &[(RunIf, Pipeline)], is_terminal: bool) -> String {
        let mut output = String::new();
        for (then, pipeline) in script {
            let is_due = match then {
                RunIf::Always => true,
                RunIf::Success => self.succeeded,
                RunIf::Failure => !self.succeeded,
            };
            if !is_due || self.is_stopped() {
                continue;
            }
            let text = self.run_pipeline(pipeline, is_terminal);
            let to = if is_terminal { &mut self.terminal } else { &mut output };
            if to.len() < TEXT_MAX {
                *to += &text;
            }
        }
        output
    }

    fn report(&mut self, error: &CommandError) {
        let message = error.message(&self.drill_world.drill);
        self.terminal += &format!("{message}\n");
        self.errors.extend(message.lines().last().map(Into::into));
        self.errors.dedup();
    }

    const fn is_drill(&self) -> bool {
        matches!(self.shell.place, Place::Drill)
    }

    /// Whether the command is left running when the line ends.
    fn is_detached(&self) -> bool {
        self.shell.place == Place::Lab && self.is_single_command
    }

    const fn commands_max(&self) -> u32 {
        if self.is_drill() { COMMANDS_MAX } else { LESSON_COMMANDS_MAX }
    }

    /// Whether to skip the rest of the line: an interactive program has started, or the command
    /// limit is reached.
    fn is_stopped(&self) -> bool {
        self.shell.prompt != Prompt::Shell || self.commands > self.commands_max()
    }

    /// Counts a command. Fails if the line or the session has reached its limit.
    fn count_command(&mut self) -> Result<(), CommandError> {
        self.commands += 1;
        if self.commands > self.commands_max() {
            return Err(CommandError::TooManyCommands { limit: self.commands_max() });
        }
        let elapsed_ms = self.drill_world.now().ms_since(self.drill_world.drill.script.alert_at);
        if self.drill_world.remaining_ms() == 0
            || !self.is_drill() && elapsed_ms > TypedLine::MAX_DURATION_MS
        {
            self.commands = u32::MAX / 2;
            return Err(DrillError::SessionOver(self.messages).into());
        }
        Ok(())
    }

    fn run_pipeline(&mut self, stages: &[Stage], is_terminal: bool) -> String {
        let mut text: Option<String> = None;
        for (n, stage) in stages.iter().enumerate() {
            let pipes =
                Pipes { input: text.as_deref(), is_terminal: is_terminal && n + 1 == stages.len() };
            text = Some(self.run_stage(stage, pipes).unwrap_or_else(|error| {
                self.succeeded = false;
                self.report(&error);
                String::new()
            }));
            // Skip the filters after an interactive program, because they would hide its question.
            if self.is_stopped() {
                break;
            }
        }
        text.unwrap_or_default()
    }

    fn run_stage(&mut self, stage: &Stage, pipes: Pipes<'_>) -> CommandResult {
        let mut output = String::new();
        let mut keep = |text: String| output.extend((output.len() < TEXT_MAX).then_some(text));
        match stage {
            Stage::Command(command) => {
                let args = self.expand(command);
                self.succeeded = true;
                return self.command(&args.iter().map(String::as_str).collect::<Vec<_>>(), pipes);
            }
            Stage::For { name, values, body } => {
                for value in self.expand(values) {
                    if self.is_stopped() || body.is_empty() {
                        break;
                    }
                    self.shell.variables.insert(name.clone(), value);
                    keep(self.run_script(body, pipes.is_terminal));
                }
            }
            Stage::While { condition, continues_if, body } => {
                let lines = pipes.input.map(|text| text.lines().map(Into::into).collect());
                let outer = lines.map(|lines| std::mem::replace(&mut self.unread, lines));
                loop {
                    let commands = self.commands;
                    keep(self.run_script(condition, pipes.is_terminal));
                    if self.succeeded != *continues_if
                        || self.is_stopped()
                        || self.commands == commands
                    {
                        break;
                    }
                    keep(self.run_script(body, pipes.is_terminal));
                }
                if let Some(outer) = outer {
                    self.unread = outer;
                }
                self.succeeded = true;
            }
            Stage::Discard => {}
        }
        Ok(output)
    }

    /// Expands variables, `$( )` and braces, and splits unquoted words at whitespace.
    fn expand(&mut self, words: &[Word]) -> Vec<String> {
        let mut all = Vec::new();
        for Word { parts, is_quoted } in words {
            let mut text = String::new();
            for part in parts {
                let expansion = match part {
                    Part::Text(plain) => plain.clone(),
                    Part::Variable(name) => {
                        self.shell.variables.get(name).cloned().unwrap_or_default()
                    }
                    Part::Output(script) => {
                        let was_single = std::mem::take(&mut self.is_single_command);
                        let output = self.run_script(script, false);
                        self.is_single_command = was_single;
                        output.trim_end().to_owned()
                    }
                };
                if text.len() + expansion.len() <= TEXT_MAX {
                    text += &expansion;
                }
            }
            if *is_quoted || all.is_empty() && assignment(&text).is_some() {
                all.push(text);
            } else {
                let capacity = WORDS_MAX.saturating_sub(all.len());
                // As in bash, only literal braces are expanded.
                let is_typed = |part: &Part| matches!(part, Part::Text(text) if text.contains('{'));
                let words = text.split_whitespace();
                if parts.iter().any(is_typed) {
                    all.extend(words.flat_map(syntax::expand_braces).take(capacity));
                } else {
                    all.extend(words.map(Into::into).take(capacity));
                }
            }
        }
        all
    }

    fn help(&mut self) -> String {
        let place = self.shell.place;
        let ids: &[&str] = match place {
            Place::Drill if self.connection().is_none() => &["help"],
            Place::Drill => &["help-prompt", "help"],
            Place::Lesson => &["help-prompt", "practice-help", "practice-clock"],
            Place::Lab => &["help-prompt", "practice-help", "apps-hint"],
        };
        let port = self.drill_world.drill.script.ports()[0];
        let has_releases = !self.drill_world.drill.script.releases.is_empty();
        let ids = ids.iter().copied().chain(has_releases.then_some("help-deploy"));
        ids.map(|id| self.messages.count(id, port) + "\n").collect()
    }

    fn command(&mut self, args: &[&str], pipes: Pipes<'_>) -> CommandResult {
        self.count_command()?;
        // Accept the idiom `IFS= read -r key`, which behaves like `read` here.
        let args = args.strip_prefix(&["IFS="]).unwrap_or(args);
        let [name, rest @ ..] = args else { return Ok(String::new()) };
        if let (Some((name, value)), []) = (assignment(name), rest) {
            self.shell.variables.insert(name.into(), value.into());
            return Ok(String::new());
        }
        if let Some(result) = self.application_command(name, rest) {
            return result;
        }
        if self.is_for_server(args, pipes.input) {
            return self.send_bare(args, pipes);
        }
        // Phone keyboards capitalise the first letter.
        let name = name.to_ascii_lowercase();
        if let Some(result) = self.prompt_command(&name, rest) {
            return Ok(result? + "\n");
        }
        let printed = match name.as_str() {
            "help" | "man" | "?" => Ok(self.help()),
            "kill" | "redis-server" | "valkey-server" | "keydb-server" if !self.is_drill() => {
                self.process(&name, rest)
            }
            "--cluster" if self.connection().is_some() => self.cli(args, pipes),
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
