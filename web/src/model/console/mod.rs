//! The state of the terminal that lessons, the Lab and drills share.
//!
//! All three run their lines in `slotscope_tutorial::drill`'s shell: `lab` at once, `lesson` and
//! the drills in the worker. Each produces the rows of `transcript`.

mod completion;
mod history;
mod key_location;
mod lab;
mod lesson;
mod lesson_rows;
mod scratch_run;
mod transcript;

pub use completion::{Completion, complete};
pub use history::{HISTORY_KEY, HistoryCursor, LineHistory, Recall};
pub use key_location::KeyLocation;
pub use lesson::LessonTerminal;
pub use transcript::{Exchange, Label, Row, quote_arg};

use slotscope_core::sim::Terminal;
use slotscope_tutorial::drill::{Connection, LabShell, LineResult, Prompt, strip_prompt};

use super::{Cmd, DrillMsg, LessonMsg, Notice, Page, Route, Tab};
use crate::worker::{
    WorkerError,
    drill::{Command, PASTED_OUTAGE_ID},
};

/// A message for the terminal.
#[derive(Clone, Debug)]
pub enum ConsoleMsg {
    /// Open and focus the terminal.
    Open,
    /// The input line has changed.
    Input(String),
    /// Run this line.
    Run(String),
    /// Interrupt the running program (Ctrl-C).
    Interrupt,
    /// Send bare commands to the server with this port.
    Connect(u16),
    /// Fold, open or enlarge the terminal.
    Resize(PanelSize),
    /// Copy the commands and their output.
    Copy,
    /// Whether the window is too low for an open terminal.
    WindowIsLow(bool),
    /// The stored history has been read.
    HistoryLoaded(String),
    /// The worker has run a lesson's line, or failed.
    Response(Result<LineResult, WorkerError>),
}

/// How much room the terminal takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PanelSize {
    /// Only the prompt.
    Folded,
    /// A few lines, until it is used.
    Small,
    /// The usual size.
    Open,
    /// Most of the window.
    Large,
}

/// What the prompt accepts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PromptState {
    /// A command.
    Ready,
    /// A command, or Ctrl-C for the cluster manager, which is still running.
    Running,
    /// An answer to the cluster manager.
    Asking,
    /// Nothing. Holds the id of the message that says why.
    Blocked(&'static str),
}

/// The state of the terminal that outlives runs and screens.
#[derive(Debug, Default)]
pub struct Console {
    /// The lines that the arrow keys recall.
    pub history: LineHistory,
    /// The server of the prompt. In the Lab, the selected server takes its place.
    connection: Option<Connection>,
    /// The line that is being typed.
    line: String,
    /// `None` until the terminal is used or resized.
    size: Option<PanelSize>,
    is_window_low: bool,
    is_comparing: bool,
    lab_shell: LabShell,
}

impl Console {
    /// The slot of the first key in the line that is being typed.
    #[must_use]
    pub fn key_location(&self) -> Option<KeyLocation> {
        KeyLocation::of_line(&self.line)
    }

    /// Whether bare commands follow redirections.
    #[must_use]
    pub fn follows_redirects(&self) -> bool {
        self.connection.is_some_and(|it| it.follows)
    }

    fn open(&mut self) {
        self.size = self.size.max(Some(PanelSize::Open));
    }
}

impl Page {
    /// The servers that the prompt can be set to.
    #[must_use]
    pub fn prompt_ports(&self) -> Vec<u16> {
        let picture = &self.run.picture;
        match self.drills.report() {
            Some(report) => report.ports.clone(),
            None => picture.present_hosts().map(|host| picture.port(host)).collect(),
        }
    }

    /// The server that gets bare commands.
    #[must_use]
    pub fn prompt_port(&self) -> u16 {
        let ports = self.prompt_ports();
        // In a drill, the first running server would give a fault away.
        let selected = self.run.console_node().filter(|_| self.drills.report().is_none());
        let chosen = self.console.connection.filter(|_| !self.has_live_terminal());
        // A picture of two machines hides the other servers.
        let pictured = self.staging.two_machines().map(|((first, _), _)| first);
        let wanted =
            [chosen.map(|it| it.port), pictured, selected.map(|host| self.run.picture.port(host))];
        let port = wanted.into_iter().flatten().find(|port| ports.contains(port));
        port.or(ports.first().copied()).unwrap_or_default()
    }

    /// What the prompt accepts now.
    #[must_use]
    pub fn prompt_state(&self) -> PromptState {
        if matches!(self.route, Route::Drills { .. }) {
            return match self.drills.incident().map(|incident| incident.prompt) {
                Some(Prompt::Answer) => PromptState::Asking,
                Some(Prompt::Shell | Prompt::Cli { .. }) => PromptState::Ready,
                None => PromptState::Blocked("terminal-drill-over"),
            };
        }
        if self.has_live_terminal() {
            return match self.run.picture.terminal {
                Terminal::Free => PromptState::Ready,
                Terminal::Busy => PromptState::Running,
                Terminal::Asks => PromptState::Asking,
            };
        }
        match &self.lesson.player {
            Some(player) if self.lesson.terminal.awaits_answer(player) => PromptState::Asking,
            Some(_) | None => PromptState::Ready,
        }
    }

    /// The size of the terminal.
    #[must_use]
    pub fn terminal_size(&self) -> PanelSize {
        let is_lab = matches!(self.route, Route::Lab { .. });
        let has_task =
            self.lesson.player.as_ref().is_some_and(slotscope_tutorial::Player::accepts_lines);
        match self.console.size {
            Some(size) => size,
            None if matches!(self.route, Route::Drills { .. }) => PanelSize::Open,
            None if is_lab && self.tab != Tab::Console => PanelSize::Open,
            None if self.settings.narrow || self.console.is_window_low => PanelSize::Folded,
            None if is_lab || !has_task => PanelSize::Small,
            None => PanelSize::Open,
        }
    }

    /// The rows of the terminal, oldest first.
    #[must_use]
    pub fn transcript(&self) -> Vec<Row> {
        match self.route {
            Route::Drills { .. } => {
                transcript::drill_rows(self.drills.entries(), self.settings.lang)
            }
            Route::Lesson { .. } => self.lesson_transcript(),
            _ => self.run.transcript(),
        }
    }

    pub(super) fn update_console(&mut self, msg: ConsoleMsg) -> Vec<Cmd> {
        match msg {
            ConsoleMsg::Open => {
                self.tab = Tab::Console;
                self.console.open();
                return vec![Cmd::FocusConsole];
            }
            ConsoleMsg::Input(line) => self.console.line = line,
            ConsoleMsg::Run(line) => return self.enter_line(&line),
            ConsoleMsg::Interrupt => {
                self.console.line.clear();
                if matches!(self.prompt_state(), PromptState::Running | PromptState::Asking) {
                    return self.run_line("^C".into());
                }
            }
            ConsoleMsg::Connect(port) => self.connect_to(port),
            ConsoleMsg::Resize(size) => self.console.size = Some(size),
            // The last screen offers the whole lesson as a script for real servers.
            ConsoleMsg::Copy
                if self.shows_terminal()
                    && self.lesson.screen().is_some_and(|it| !it.next_links.is_empty()) =>
            {
                return self.update_lesson(LessonMsg::CopyCommands);
            }
            ConsoleMsg::Copy => {
                self.notice = Some(Notice::TextCopied);
                return vec![
                    Cmd::Copy(transcript::to_text(&self.transcript())),
                    Cmd::CloseNoticeLater,
                ];
            }
            ConsoleMsg::WindowIsLow(is_low) => self.console.is_window_low = is_low,
            ConsoleMsg::HistoryLoaded(text) => self.console.history = LineHistory::decode(&text),
            ConsoleMsg::Response(response) => return self.on_line_result(response),
        }
        Vec::new()
    }

    /// Follows the selection and the lesson. Called after each message.
    pub(super) fn sync_console(&mut self) {
        let has_stage = self.drills.incident().is_none_or(|incident| incident.shows_stage);
        if let Some(host) = self.run.selected.filter(|_| has_stage) {
            let (port, follows) = (self.run.picture.port(host), self.console.follows_redirects());
            self.console.connection = Some(Connection { port, follows });
        }
        // Two stages need all the height of a low window.
        let was_comparing =
            core::mem::replace(&mut self.console.is_comparing, self.run.beside.is_some());
        if self.console.is_comparing && !was_comparing && self.console.is_window_low {
            self.console.size = None;
        }
        self.log_new_stops();
    }

    /// Ends the shells when the reader goes to another page. The history stays.
    pub(super) fn reset_console(&mut self) {
        self.lesson.terminal.reset_shell();
        let Console { history, is_window_low, .. } = core::mem::take(&mut self.console);
        self.console = Console { history, is_window_low, ..Console::default() };
    }

    /// Sets the server of the prompt.
    pub(super) fn set_connection(&mut self, connection: Connection) {
        if connection.port != self.prompt_port() {
            self.run.selected =
                self.run.picture.by_port(connection.port).filter(|_| self.has_live_terminal());
        }
        self.console.connection = Some(connection);
    }

    fn connect_to(&mut self, port: u16) {
        self.set_connection(Connection { port, follows: self.console.follows_redirects() });
    }

    /// Whether lines act on the run on the stage, whose clock the reader controls.
    fn has_live_terminal(&self) -> bool {
        match self.route {
            Route::Drills { .. } => false,
            Route::Lesson { .. } => self.lesson.is_free(),
            _ => true,
        }
    }

    fn enter_line(&mut self, line: &str) -> Vec<Cmd> {
        self.console.line.clear();
        let mut cmds = match self.prompt_state() {
            PromptState::Blocked(_) => return Vec::new(),
            PromptState::Asking => Vec::new(),
            PromptState::Ready | PromptState::Running => self.remember_line(line.trim()),
        };
        self.tab = Tab::Console;
        self.console.open();
        cmds.extend(self.run_line(line.into()));
        cmds
    }

    fn remember_line(&mut self, line: &str) -> Vec<Cmd> {
        // Nothing about the reader's own cluster is stored.
        let is_private = !self.pasted_nodes.is_empty()
            || self.run.picture.hosts.iter().any(|host| host.runs.own_name().is_some())
            || self.drills.report().is_some_and(|report| report.drill == PASTED_OUTAGE_ID);
        if is_private || self.settings.embedded {
            self.console.history.push_unstored(line);
            return Vec::new();
        }
        self.console.history.push(line);
        vec![Cmd::Store(HISTORY_KEY.into(), self.console.history.encode())]
    }

    fn run_line(&mut self, line: String) -> Vec<Cmd> {
        if matches!(self.route, Route::Drills { .. }) {
            let port = self.prompt_port();
            self.update_drill(DrillMsg::Command(Command::LineAt { port, line }))
        } else if self.has_live_terminal() {
            self.run_lab_line(&line);
            Vec::new()
        } else {
            self.queue_lesson_line(line)
        }
    }

    /// The server that a line goes to, and the line without a pasted prompt.
    fn address_line(&self, line: &str) -> (u16, String) {
        let (port, line) = strip_prompt(line);
        // A line from a manual may have the prompt of port 6379.
        let port = port.filter(|port| self.prompt_ports().contains(port));
        (port.unwrap_or_else(|| self.prompt_port()), line)
    }
}

#[cfg(test)]
mod tests;
