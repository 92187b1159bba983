//! The terminal of a drill: a small shell, with the tools of somebody on call.
//!
//! `syntax` reads a line; `cli` is `redis-cli`, `machines` starts and stops servers and shows what monitoring
//! has, `files` are the servers' folders, `filters` stand behind a pipe. A line that does nothing costs no time.

mod cli;
mod files;
mod filters;
mod machines;
mod syntax;

use std::{collections::BTreeMap, fmt};

use super::{Words, night::Night};
use syntax::{Part, Statement, Then, Word};

/// Commands that one line may run, with all its loops.
const COMMANDS_MAX: u32 = 200;
/// Of a longer text a terminal shows the end.
const LINES_MAX: usize = 400;
/// No text in a pipe, and no word, is longer.
const TEXT_MAX: usize = 4 << 20;

/// Who reads the next line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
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
    night: &'a mut Night,
    words: Words,
    /// What stands on the screen; complaints come here past every pipe.
    shown: String,
    /// Whether the last command was content.
    is_good: bool,
    took: Took,
    commands: u32,
}

/// What a command reads, and where it writes.
#[derive(Clone, Copy)]
struct Pipes<'a> {
    input: Option<&'a str>,
    is_terminal: bool,
}

/// What a command prints, or its complaint.
type Printed = Result<String, String>;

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
    pub(super) fn obey(&mut self, text: &str, night: &mut Night) -> (String, Took) {
        let (words, prompt) = (night.drill.words, self.prompt);
        let mut line = Line {
            shell: self,
            night,
            words,
            shown: String::new(),
            is_good: true,
            took: Took::Nothing,
            commands: 0,
        };
        let text = syntax::as_meant(text);
        let printed = match prompt {
            Prompt::Shell => match syntax::read(&text) {
                Ok(script) => Ok(line.script(&script, true)),
                Err(id) => Err(words.say(id)),
            },
            Prompt::Cli { port, follows } => line.at_cli(&text, port, follows),
            Prompt::Answer => line.answer(&text),
        };
        line.shown += &printed.unwrap_or_else(|complaint| complaint);
        let lines: Vec<&str> = line.shown.trim_end().lines().collect();
        let hidden = lines.len().saturating_sub(LINES_MAX);
        let note =
            if hidden > 0 { words.count("earlier-lines", hidden) + "\n" } else { String::new() };
        (note + &lines[hidden..].join("\n"), line.took)
    }
}

impl Line<'_> {
    /// Runs statements. On a terminal they print as they go; else their text is returned.
    fn script(&mut self, script: &[(Then, Statement)], is_terminal: bool) -> String {
        let mut all = String::new();
        for (then, statement) in script {
            let is_due = match then {
                Then::Anyway => true,
                Then::IfGood => self.is_good,
                Then::IfBad => !self.is_good,
            };
            // A program that waits for the keyboard has it until it ends.
            if !is_due || self.shell.prompt != Prompt::Shell || self.commands > COMMANDS_MAX {
                continue;
            }
            let text = self.statement(statement, is_terminal);
            let to = if is_terminal { &mut self.shown } else { &mut all };
            if to.len() < TEXT_MAX {
                *to += &text;
            }
        }
        all
    }

    fn statement(&mut self, Statement { repeats, pipe }: &Statement, is_terminal: bool) -> String {
        let mut text = repeats.as_ref().map(|(name, values, body)| {
            let mut all = String::new();
            for value in self.expanded(values).into_iter().take(COMMANDS_MAX as usize + 1) {
                self.shell.variables.insert(name.clone(), value);
                all += &self.script(body, is_terminal && pipe.is_empty());
            }
            all
        });
        for (n, command) in pipe.iter().enumerate() {
            let words = self.expanded(command);
            let words: Vec<&str> = words.iter().map(String::as_str).collect();
            let pipes =
                Pipes { input: text.as_deref(), is_terminal: is_terminal && n + 1 == pipe.len() };
            self.is_good = true;
            let mut printed = self.command(&words, pipes).unwrap_or_else(|complaint| {
                self.is_good = false;
                self.shown += &format!("{complaint}\n");
                String::new()
            });
            if !printed.is_empty()
                && !printed.ends_with('\n')
                && self.shell.prompt != Prompt::Answer
            {
                printed.push('\n');
            }
            text = Some(printed);
            // Nobody could answer a question that a filter has swallowed.
            if self.shell.prompt != Prompt::Shell {
                break;
            }
        }
        text.unwrap_or_default()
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
                all.extend(text.split_whitespace().flat_map(syntax::counted));
            }
        }
        all
    }

    fn command(&mut self, words: &[&str], pipes: Pipes<'_>) -> Printed {
        self.commands += 1;
        if self.commands > COMMANDS_MAX {
            return Err(self.words.count("too-many-commands", COMMANDS_MAX));
        }
        if self.night.left_ms() == 0 {
            return Err(self.words.say("shift-over"));
        }
        let [name, rest @ ..] = words else { return Ok(String::new()) };
        if let (Some((name, value)), []) = (assignment(name), rest) {
            self.shell.variables.insert(name.into(), value.into());
            return Ok(String::new());
        }
        // A phone begins a line with a capital.
        let name = name.to_ascii_lowercase();
        match name.as_str() {
            "help" | "man" | "?" if self.shell.is_practice => {
                Ok(self.words.count("practice-help", self.night.drill.script.ports()[0]))
            }
            "kill" | "redis-server" | "valkey-server" if self.shell.is_practice => {
                self.process(&name, rest)
            }
            "help" | "man" | "?" => Ok(self.words.say("help")),
            "clear" => Ok(String::new()),
            "sudo" | "export" | "time" => self.command(rest, pipes),
            "echo" => {
                let text = rest.iter().copied().skip_while(|word| ["-n", "-e"].contains(word));
                Ok(text.collect::<Vec<_>>().join(" ") + "\n")
            }
            "xargs" => self.xargs(rest, pipes),
            "yes" => Ok(format!("{}\n", rest.first().unwrap_or(&"y")).repeat(8)),
            "seq" => Ok(syntax::counted(&format!("{{{}}}", rest.join(".."))).join("\n")),
            "redis-cli" | "valkey-cli" | "keydb-cli" => self.cli(rest, pipes),
            "ls" | "du" | "rm" | "df" => self.files(&name, rest),
            _ if filters::NAMES.contains(&name.as_str()) => self.filter(&name, rest, pipes.input),
            _ => self.machines(&name, rest),
        }
    }

    /// `xargs command`, `xargs -n 1 command`, `xargs -I {} command {}`
    fn xargs(&mut self, words: &[&str], pipes: Pipes<'_>) -> Printed {
        let items: Vec<&str> = pipes.input.unwrap_or_default().split_whitespace().collect();
        let (mark, each, command) = match *words {
            ["-I", mark, ref command @ ..] => (Some(mark), 1, command),
            ["-I{}", ref command @ ..] => (Some("{}"), 1, command),
            ["-n", "1", ref command @ ..] | ["-n1", ref command @ ..] => (None, 1, command),
            _ => (None, items.len().max(1), words),
        };
        let mut all = String::new();
        for some in items.chunks(each) {
            let filled = |word: &&str| {
                mark.map_or_else(|| (*word).into(), |mark| word.replace(mark, some[0]))
            };
            let line: Vec<String> = command.iter().map(filled).collect();
            let line = line
                .iter()
                .map(String::as_str)
                .chain(some.iter().copied().filter(|_| mark.is_none()));
            all += &self.command(&line.collect::<Vec<_>>(), Pipes { input: None, ..pipes })?;
        }
        Ok(all)
    }

    /// Why a word is no command, and what to type instead.
    fn unknown(&self, name: &str) -> String {
        let id = match name {
            "ssh" | "cd" | "kubectl" | "docker" | "ps" | "top" | "uptime" => "one-terminal",
            "vi" | "vim" | "nano" | "sed" => "no-editor",
            "kill" | "pkill" | "redis-server" | "valkey-server" | "reboot" => "use-start",
            "cluster" | "info" | "config" | "get" | "dbsize" | "role" => "is-for-server",
            _ => "not-found",
        };
        self.words.with(id, &[("name", &name), ("port", &self.night.drill.script.ports()[0])])
    }
}

/// `ID=…`
fn assignment(word: &str) -> Option<(&str, &str)> {
    word.split_once('=').filter(|(name, _)| !name.is_empty() && name.chars().all(syntax::is_name))
}
