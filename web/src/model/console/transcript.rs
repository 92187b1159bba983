//! The rows of the terminal, and how they are made from the records of a run or the steps of a
//! drill.

use slotscope_core::{
    sim::{Action, HostIdx, Record, What},
    time::Instant,
};
use slotscope_tutorial::{
    Lang,
    drill::{
        Entry, Messages, Prompt, Step, format_clock, is_server_command, programs, split_prompt,
    },
};

use crate::{
    model::quick_actions::{command_for, expand_node_ref},
    source::{
        picture::Picture,
        sim::{Annotation, AnnotationKind},
    },
    worker::drill::screen::step_label,
};

/// One part of the transcript.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Row {
    /// A command with its output.
    Command(Exchange),
    /// Something that happened between two commands.
    Separator(Label),
}

/// A text that may still have to be translated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Label {
    /// The id of a message.
    Message(String),
    /// A text in the reader's language.
    Text(String),
}

/// A command with its output.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Exchange {
    /// The server of a bare command; `None` for a shell command.
    pub port: Option<u16>,
    /// The command. It is empty for a reply that arrived after later commands.
    pub line: String,
    /// What it printed.
    pub output: String,
    /// The shell's own error messages in the output.
    pub errors: Vec<String>,
    /// Who sent it: the reader or a button. Drills show the time instead.
    pub origin: Option<Label>,
    /// When it was sent, in a simulated run.
    pub at: Option<Instant>,
}

impl Exchange {
    /// A line that was typed at the prompt of this server.
    pub(super) fn typed(port: Option<u16>, line: &str, output: &str, errors: &[String]) -> Self {
        let (port, line) =
            split_prompt(line).map_or((port, line), |(port, rest)| (Some(port), rest));
        let name = line.split(' ').next().unwrap_or_default();
        Self {
            port: port.filter(|_| is_server_command(name) || programs().all(|it| it != name)),
            line: line.into(),
            output: output.into(),
            errors: errors.into(),
            origin: Some(Label::Message("terminal-typed".into())),
            at: None,
        }
    }

    /// The prompt that is shown before the line.
    #[must_use]
    pub fn prompt(&self) -> String {
        self.port.map_or_else(|| "$".into(), |port| format!("{port}>"))
    }

    fn of_action(action: &Action, picture: &Picture) -> Option<Self> {
        let shell =
            |program: &str, host: &HostIdx| (None, format!("{program} {}", picture.port(*host)));
        let (port, line) = match action {
            Action::Command(host, args) => {
                let args: Vec<String> =
                    args.iter().map(|word| quote_arg(&expand_node_ref(picture, word))).collect();
                (Some(picture.port(*host)), args.join(" "))
            }
            Action::Kill(host) => shell("kill -9", host),
            Action::Freeze(host) => shell("kill -STOP", host),
            Action::Thaw(host) => shell("kill -CONT", host),
            Action::Restart(host) => shell("redis-server --port", host),
            // The real command would remove every rule of a firewall, and transcripts get copied.
            Action::Heal => (None, "# iptables -D … -j DROP".into()),
            other => (None, command_for(other, picture)?),
        };
        Some(Self { port, line, ..Self::default() })
    }
}

/// A command that waits for its reply.
struct SentCommand {
    host: HostIdx,
    at: Instant,
    /// The index of its exchange.
    index: usize,
    /// The shell prints a reply at once, even if its record waits for the disk.
    is_printed: bool,
}

/// Collects exchanges, and gives late output to the command that it belongs to.
#[derive(Default)]
struct Collector {
    exchanges: Vec<Exchange>,
    /// The records before this one belong to a typed line, which has its own output.
    covered_until: u64,
    button: Option<(Instant, String)>,
    commands: Vec<SentCommand>,
    /// The index of the line that started the cluster manager.
    manager: Option<usize>,
}

impl Collector {
    fn annotation(&mut self, note: &Annotation) {
        match &note.kind {
            AnnotationKind::Button(id) => self.button = Some((note.at, id.clone())),
            AnnotationKind::Clear => *self = Self::default(),
            AnnotationKind::Line { port, line, output, errors } => {
                let mut exchange = Exchange::typed(Some(*port), line, output, errors);
                exchange.output.extend((!output.is_empty()).then_some('\n'));
                self.exchanges.push(Exchange { at: Some(note.at), ..exchange });
                (self.covered_until, self.button) = (note.records.end, None);
            }
        }
    }

    fn record(&mut self, record: &Record, picture: &Picture) {
        let is_covered = record.seq < self.covered_until;
        match &record.what {
            What::Did(action) => {
                if !is_covered && let Some(exchange) = Exchange::of_action(action, picture) {
                    let button = self.button.take().filter(|(at, _)| *at == record.at);
                    let origin = button.map(|(_, id)| Label::Message(id));
                    self.exchanges.push(Exchange { origin, at: Some(record.at), ..exchange });
                }
                let last = self.exchanges.len().saturating_sub(1);
                if let Action::Command(host, _) = action {
                    let printed = self.exchanges.last().and_then(|it| it.output.lines().last());
                    let is_printed = printed.is_some_and(|line| !line.starts_with("-> Redirected"));
                    self.commands.push(SentCommand {
                        host: *host,
                        at: record.at,
                        index: last,
                        is_printed,
                    });
                } else if matches!(action, Action::Manage(_)) {
                    self.manager = Some(last);
                }
            }
            What::Answer(text) => self.answer(record, text),
            What::Process { up: false } => self.commands.retain(|it| Some(it.host) != record.host),
            What::Printed(text) if !is_covered => {
                // A question must be next to the prompt, even if other commands came in between.
                let last = self.manager.filter(|index| index + 1 == self.exchanges.len());
                self.append(last, text);
                self.manager = Some(self.exchanges.len() - 1);
            }
            _ => {}
        }
    }

    /// An immediate reply belongs to the newest command, and a late one to the oldest that waits.
    fn answer(&mut self, record: &Record, text: &str) {
        let waits = |it: &SentCommand| Some(it.host) == record.host;
        let immediate = self.commands.iter().rposition(|it| waits(it) && it.at == record.at);
        let found = immediate.or_else(|| self.commands.iter().position(waits));
        let command = found.map(|at| self.commands.remove(at));
        if record.seq >= self.covered_until && !command.as_ref().is_some_and(|it| it.is_printed) {
            self.append(command.map(|it| it.index), &format!("{text}\n"));
        }
    }

    fn append(&mut self, index: Option<usize>, text: &str) {
        match index.and_then(|index| self.exchanges.get_mut(index)) {
            Some(exchange) => exchange.output += text,
            None => self.exchanges.push(Exchange { output: text.into(), ..Exchange::default() }),
        }
    }
}

/// The commands in these records, with their output.
pub(super) fn exchanges(
    records: &[Record],
    notes: &[Annotation],
    picture: &Picture,
) -> Vec<Exchange> {
    let (mut collector, mut notes) = (Collector::default(), notes.iter().peekable());
    for record in records {
        while let Some(note) = notes.next_if(|note| note.records.start <= record.seq) {
            collector.annotation(note);
        }
        collector.record(record, picture);
    }
    notes.for_each(|note| collector.annotation(note));
    collector.exchanges
}

/// The rows for the steps of a drill.
pub(super) fn drill_rows(entries: &[Entry], lang: Lang) -> Vec<Row> {
    let row = |entry: &Entry| {
        let Step::Line(line) = &entry.step else {
            let mut text = step_label(&entry.step, Messages(lang));
            if !entry.output.is_empty() {
                text = Messages(lang).format("pair", &[("name", &text), ("what", &entry.output)]);
            }
            return Row::Separator(Label::Text(text.replace('`', "")));
        };
        let port = if let Prompt::Cli { port, .. } = entry.prompt { Some(port) } else { None };
        let origin = Some(Label::Text(format_clock(entry.at)));
        Row::Command(Exchange {
            origin,
            ..Exchange::typed(port, line, &entry.output, &entry.errors)
        })
    };
    entries.iter().map(row).collect()
}

/// The commands and their output as plain text.
pub(super) fn to_text(rows: &[Row]) -> String {
    let text = |row: &Row| match row {
        Row::Command(it) if it.line.is_empty() => it.output.clone(),
        Row::Command(it) => format!("{} {}\n{}", it.prompt(), it.line, it.output),
        Row::Separator(_) => String::new(),
    };
    rows.iter().map(|row| text(row).trim_end().to_owned() + "\n").collect()
}

/// Quotes an argument if it is empty or contains spaces or quotes.
#[must_use]
pub fn quote_arg(word: &str) -> String {
    if word.is_empty() || word.contains([' ', '"', '\'']) {
        format!("\"{}\"", word.replace('\\', "\\\\").replace('"', "\\\""))
    } else {
        word.to_owned()
    }
}
