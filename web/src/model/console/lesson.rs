//! The terminal of a lesson. The worker runs each line, and the result is applied as a [`Press`].
//!
//! The actions of a line are stored with the progress. Its output is not, because that may be long
//! and depends on the language.

use std::collections::VecDeque;

use slotscope_tutorial::{
    Layer, Player, Press,
    drill::{LineResult, Prompt},
};

use super::{Exchange, Label, Row, lesson_rows::rows_of_stop, scratch_run::ScratchRun};
use crate::{
    model::{Cmd, Page, Route},
    source::picture::Picture,
    worker::WorkerError,
};

/// The state of a lesson's terminal.
#[derive(Debug, Default)]
pub struct LessonTerminal {
    /// Why the last line has no output.
    pub failure: Option<WorkerError>,
    /// The transcript. Each row has the index of the stop from which on it is shown.
    rows: Vec<(usize, Row)>,
    /// How many stops the transcript covers.
    logged_stops: usize,
    /// The screen and run that the worker's shell belongs to.
    session: Option<(usize, usize)>,
    /// The number of stops when the cluster manager asked a question.
    asked_at_stop: Option<usize>,
    /// While the worker runs a line: the number of stops when the line was sent.
    pending_at_stop: Option<usize>,
    /// Where lines run while the screen has no task.
    scratch: Option<ScratchRun>,
    /// Lines that were typed meanwhile.
    queue: VecDeque<String>,
}

impl LessonTerminal {
    /// Whether a line waits for its answer.
    #[must_use]
    pub const fn is_busy(&self) -> bool {
        self.pending_at_stop.is_some()
    }

    /// Whether a shell is in use.
    #[must_use]
    pub const fn has_shell(&self) -> bool {
        self.is_busy() || self.session.is_some() || self.scratch.is_some()
    }

    /// Forgets the shell and any pending lines, so that the worker can be terminated.
    pub(super) fn reset_shell(&mut self) {
        let Self { rows, logged_stops, .. } = core::mem::take(self);
        *self = Self { rows, logged_stops, ..Self::default() };
    }

    pub(super) fn clear(&mut self) {
        self.rows.clear();
    }

    pub(super) fn awaits_answer(&self, player: &Player) -> bool {
        self.asked_at_stop == Some(player.stops().len())
    }

    fn separate(&mut self, stop: usize, message_id: &str) {
        if matches!(self.rows.last(), Some((_, Row::Command(_)))) {
            self.rows.push((stop, Row::Separator(Label::Message(message_id.into()))));
        }
    }
}

impl Page {
    /// Whether this screen of a lesson has a terminal.
    #[must_use]
    pub fn shows_terminal(&self) -> bool {
        let is_shown =
            matches!(self.route, Route::Lesson { .. }) && self.staging.shows(&Layer::Shell);
        is_shown
            && self.lesson.screen().is_some_and(|screen| {
                // A projector has room for it only in tasks that query the servers one by one.
                let queries_nodes =
                    screen.buttons.iter().any(|it| it.task.is_some() && !it.inputs.is_empty());
                queries_nodes || !self.settings.is_projected()
            })
    }

    pub(super) fn lesson_transcript(&self) -> Vec<Row> {
        let (lesson, run) = (&self.lesson, &self.run);
        let Some(player) = &lesson.player else { return Vec::new() };
        let last = lesson.target_stop().unwrap_or(lesson.shown);
        // The commands of a button appear as the animation reaches them.
        let animated = lesson
            .target_stop()
            .filter(|_| !matches!(player.presses().last(), Some(Press::Line(_))));
        let is_shown = |(stop, row): &&(usize, Row)| {
            *stop <= last && (Some(*stop) != animated || matches!(row, Row::Separator(_)))
        };
        let mut rows: Vec<Row> =
            lesson.terminal.rows.iter().filter(is_shown).map(|(_, row)| row.clone()).collect();
        if let Some(stop) = animated {
            let past = run.sim.history().until(run.now());
            rows.extend(
                rows_of_stop(player, stop, past, &run.picture).into_iter().map(Row::Command),
            );
        } else if let Some(stop) = lesson.stop().filter(|_| lesson.is_free()) {
            rows.extend(run.transcript_since(stop.at));
        }
        rows
    }

    /// Adds the commands of new stops to the transcript. Those of discarded stops stay in it.
    pub(super) fn log_new_stops(&mut self) {
        let Some(player) = &self.lesson.player else { return };
        let (terminal, stops) = (&mut self.lesson.terminal, player.stops());
        if terminal.scratch.as_ref().is_some_and(|it| it.stop != self.lesson.shown) {
            terminal.reset_shell();
        }
        let logged = core::mem::replace(&mut terminal.logged_stops, stops.len());
        if logged > stops.len() {
            for (stop, _) in &mut terminal.rows {
                *stop = (*stop).min(stops.len() - 1);
            }
            terminal.separate(stops.len() - 1, "terminal-new-attempt");
            terminal.reset_shell();
        }
        // A new shell does not follow redirections.
        if let Some(connection) = self.console.connection.as_mut().filter(|_| logged != stops.len())
        {
            connection.follows &= terminal.session == Some(player.shell_session_key());
        }
        for (index, stop) in stops.iter().enumerate().skip(logged.max(1)) {
            if stop.screen != stops[index - 1].screen {
                terminal.separate(index, "terminal-new-screen");
                self.console.connection = None;
            } else if player.presses()[index - 1] == Press::SecondQuiz {
                terminal.separate(index, "terminal-new-question");
            } else if stop.run != stops[index - 1].run
                && matches!(player.presses()[index - 1], Press::Button(..))
            {
                terminal.separate(index, "terminal-new-attempt");
            }
            if !player.layers(stop).contains(&&Layer::Shell) {
                continue;
            }
            let world = player.world(stop);
            let rows = rows_of_stop(player, index, world.records(0), &Picture::from_world(&world));
            // A single new stop is a press. Several are restored progress.
            if !rows.is_empty() && logged + 1 == stops.len() {
                stop.shell_lines.iter().for_each(|line| self.console.history.push_unstored(line));
                if player.accepts_lines() || self.console.is_window_low {
                    self.console.size.get_or_insert(super::PanelSize::Open);
                }
            }
            terminal.rows.extend(rows.into_iter().map(|row| (index, Row::Command(row))));
        }
    }

    pub(super) fn queue_lesson_line(&mut self, line: String) -> Vec<Cmd> {
        self.lesson.terminal.queue.push_back(line);
        Vec::from_iter(self.send_next_line())
    }

    pub(super) fn on_line_result(&mut self, response: Result<LineResult, WorkerError>) -> Vec<Cmd> {
        let mut cmds = self.apply_line_result(response);
        cmds.extend(self.send_next_line());
        cmds
    }

    fn send_next_line(&mut self) -> Option<Cmd> {
        while !self.lesson.terminal.is_busy() {
            let line = self.lesson.terminal.queue.pop_front()?;
            if let Some(cmd) = self.send_line(&line) {
                return Some(cmd);
            }
        }
        None
    }

    fn send_line(&mut self, line: &str) -> Option<Cmd> {
        // Typing skips a running animation.
        self.finish_animation();
        let (port, line) = self.address_line(line);
        let (now, is_reviewing) = (self.run.sim.now(), self.lesson.is_reviewing());
        let player = self.lesson.player.as_mut()?;
        let terminal = &mut self.lesson.terminal;
        match line.to_ascii_lowercase().as_str() {
            _ if terminal.awaits_answer(player) => {}
            "" | "^c" => return None,
            "clear" => {
                terminal.clear();
                return None;
            }
            _ => {}
        }
        let (line, lang, shown) =
            (format!("{port}> {line}"), self.settings.lang, self.lesson.shown);
        terminal.scratch.take_if(|it| it.stop != shown);
        let request = if player.accepts_lines() && !is_reviewing {
            if player.screen(player.current_stop()).plan.keeps_running {
                player.catch_up(now);
            }
            (self.playback.playing, terminal.scratch) = (false, None);
            player.line_request(&line, lang, terminal.session != Some(player.shell_session_key()))
        } else {
            let copy = || ScratchRun::new(shown, self.run.sim.world());
            terminal.scratch.get_or_insert_with(copy).request(line, lang)
        };
        (terminal.pending_at_stop, terminal.failure) = (Some(player.stops().len()), None);
        Some(Cmd::RunLine(Box::new(request)))
    }

    fn apply_line_result(&mut self, response: Result<LineResult, WorkerError>) -> Vec<Cmd> {
        let port = self.prompt_port();
        let terminal = &mut self.lesson.terminal;
        let sent_at = terminal.pending_at_stop.take();
        // If a button was pressed in the meantime, the result no longer applies.
        let Some(player) =
            self.lesson.player.as_ref().filter(|it| sent_at == Some(it.stops().len()))
        else {
            terminal.session = None;
            return Vec::new();
        };
        let LineResult { typed, output, prompt, errors, connection } = match response {
            Ok(result) => result,
            Err(error) => {
                terminal.reset_shell();
                terminal.failure = Some(error);
                return Vec::new();
            }
        };
        let (stop, is_asking) = (player.stops().len(), prompt == Prompt::Answer.to_string());
        let row = Row::Command(Exchange::typed(Some(port), &typed.line, &output, &errors));
        (self.console.connection, self.run.selected) = (connection, None);
        if let Some(scratch) = &mut terminal.scratch {
            terminal.rows.push((scratch.stop, row));
            if scratch.apply(typed) {
                terminal.separate(self.lesson.shown, "terminal-on-copy");
            }
            terminal.rows.sort_by_key(|(stop, _)| *stop);
            terminal.asked_at_stop = is_asking.then_some(stop);
            return Vec::new();
        }
        terminal.rows.push((stop, row));
        terminal.logged_stops = stop + 1;
        terminal.session = Some(player.shell_session_key());
        terminal.asked_at_stop = is_asking.then_some(stop + 1);
        (self.lesson.shown, self.lesson.transition) = (stop - 1, None);
        self.press(&Press::Line(typed))
    }
}
