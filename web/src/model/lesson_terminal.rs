//! The terminal of a lesson's task. The worker runs each line in the shell of the drills, and the
//! result is applied as a [`Press`].
//!
//! The actions of a line are stored with the progress. Its output is not, because that may be long
//! and depends on the language.

use slotscope_tutorial::{Player, Press, drill::LineResult};

use super::{Cmd, HistoryCursor, Page, Recall};
use crate::worker::WorkerError;

/// A message for the terminal.
#[derive(Clone, Debug)]
pub enum TerminalMsg {
    /// The reader has entered a line.
    Submit(String),
    /// The worker has answered, or failed.
    Response(Result<LineResult, WorkerError>),
}

/// The state of the terminal.
#[derive(Debug, Default)]
pub struct LessonTerminal {
    /// Why the last line has no output.
    pub failure: Option<WorkerError>,
    /// The output of each line, with the index of the stop that it led to.
    output: Vec<(usize, String)>,
    /// The last prompt, and the run to which it belongs.
    prompt: Option<((usize, usize), String)>,
    /// While the worker runs a line: the number of stops that the lesson had when the line was
    /// sent.
    pending_at_stop: Option<usize>,
    /// Lines that were typed meanwhile, oldest first.
    queue: Vec<String>,
    cursor: HistoryCursor,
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
        self.is_busy() || self.prompt.is_some()
    }

    /// Forgets the shell and any pending lines, so that the worker can be terminated.
    pub(super) fn reset_shell(&mut self) {
        *self = Self { output: core::mem::take(&mut self.output), ..Self::default() };
    }

    /// The prompt; `None` before the first line of this run.
    #[must_use]
    pub fn prompt(&self, player: &Player) -> Option<&str> {
        self.prompt
            .as_ref()
            .filter(|(bench, _)| *bench == player.shell_session_key())
            .map(|(_, prompt)| prompt.as_str())
    }

    /// The output of the line that led to this stop.
    #[must_use]
    pub fn output(&self, stop: usize) -> &str {
        self.output.iter().rfind(|(at, _)| *at == stop).map_or("", |(_, said)| said)
    }
}

impl Page {
    /// Moves through the history, which includes the commands of buttons.
    pub fn recall_line(&mut self, direction: Recall) -> String {
        let typed = self.lesson.player.as_ref().map(Player::shell_lines).unwrap_or_default();
        self.lesson.terminal.cursor.recall(&typed, direction)
    }

    pub(super) fn update_terminal(&mut self, msg: TerminalMsg) -> Vec<Cmd> {
        let mut cmds = Vec::new();
        match msg {
            TerminalMsg::Submit(line) => self.lesson.terminal.queue.push(line),
            TerminalMsg::Response(response) => cmds = self.apply_line_result(response),
        }
        while !self.lesson.terminal.is_busy() && !self.lesson.terminal.queue.is_empty() {
            let line = self.lesson.terminal.queue.remove(0);
            cmds.extend(self.send_line(&line));
        }
        cmds
    }

    fn send_line(&mut self, line: &str) -> Option<Cmd> {
        // Typing skips a running animation.
        self.finish_animation();
        let (now, looks_back) = (self.run.sim.now(), self.lesson.is_reviewing());
        let player =
            self.lesson.player.as_mut().filter(|player| player.accepts_lines() && !looks_back)?;
        let typing = &mut self.lesson.terminal;
        let prompt = typing.prompt(player);
        // An empty line or Ctrl-C means nothing at the shell's own prompt.
        if prompt.is_none_or(|prompt| prompt == "$") && matches!(line.trim(), "" | "^C") {
            return None;
        }
        if player.screen(player.current_stop()).plan.keeps_running {
            player.catch_up(now);
        }
        let attempt = player.line_request(line, self.settings.lang, prompt.is_none());
        (typing.pending_at_stop, typing.failure) = (Some(player.stops().len()), None);
        typing.cursor = HistoryCursor::default();
        self.playback.playing = false;
        Some(Cmd::RunLine(Box::new(attempt)))
    }

    fn apply_line_result(&mut self, response: Result<LineResult, WorkerError>) -> Vec<Cmd> {
        let typing = &mut self.lesson.terminal;
        let (pending_at_stop, player) =
            (typing.pending_at_stop.take(), self.lesson.player.as_ref());
        // If a button was pressed in the meantime, the result no longer applies.
        let Some(player) = player.filter(|player| pending_at_stop == Some(player.stops().len()))
        else {
            typing.prompt = None;
            return Vec::new();
        };
        match response {
            Ok(LineResult { typed: keyed, output: said, prompt }) => {
                typing.output.push((player.stops().len(), said));
                typing.prompt = Some((player.shell_session_key(), prompt));
                self.lesson.shown = player.stops().len() - 1;
                self.lesson.transition = None;
                self.press(&Press::Line(keyed))
            }
            Err(error) => {
                (typing.failure, typing.prompt, typing.queue) = (Some(error), None, Vec::new());
                Vec::new()
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{
        LessonMsg, Msg,
        tests::{at_lesson, press},
    };
    use crate::worker::WorkerState;

    fn at_task() -> Page {
        let mut page = at_lesson("05", None);
        page.update(Msg::UrlChanged("#/learn/05?at=turn".into()));
        page
    }

    fn enter(page: &mut Page, line: &str) -> Vec<Cmd> {
        page.update(Msg::Terminal(TerminalMsg::Submit(line.into())))
    }

    /// Runs jobs until none is left.
    fn serve(page: &mut Page, shell: &mut WorkerState, mut cmds: Vec<Cmd>) {
        while let Some(Cmd::RunLine(job)) = cmds.pop() {
            let result = shell.run(*job).unwrap();
            cmds = page.update(Msg::Terminal(TerminalMsg::Response(Ok(result))));
        }
        page.update(Msg::Lesson(LessonMsg::SkipAnimation));
    }

    fn is_met(page: &Page) -> bool {
        page.lesson.player.as_ref().unwrap().ticks().contains("turn")
    }

    #[test]
    fn a_task_is_done_by_lines_typed_ahead_and_opens_again_without_a_shell() {
        let (mut page, mut shell) = (at_task(), WorkerState::default());
        let first = enter(&mut page, "TO=$(redis-cli -p 7002 CLUSTER MYID)");
        for line in [
            "redis-cli -p 7002 CLUSTER SETSLOT 866 IMPORTING $(redis-cli -p 7000 CLUSTER MYID)",
            "redis-cli -p 7000 CLUSTER SETSLOT 866 MIGRATING $TO",
            "redis-cli -p 7000 MIGRATE 127.0.0.1 7002 '' 0 1000 KEYS $(redis-cli -p 7000 CLUSTER GETKEYSINSLOT 866 9)",
        ] {
            assert_eq!(enter(&mut page, line), []);
        }
        serve(&mut page, &mut shell, first);
        assert_eq!((page.lesson.terminal.output(page.lesson.shown), is_met(&page)), ("OK", false));
        let last = "for p in 7002 7000; do redis-cli -p $p CLUSTER SETSLOT 866 NODE $TO; done";
        let cmds = enter(&mut page, last);
        serve(&mut page, &mut shell, cmds);
        assert!(is_met(&page));
        assert_eq!(page.recall_line(Recall::Earlier), last);
        let again = at_lesson("05", Some(page.lesson.progress().encode()));
        assert_eq!((again.now(), again.run.picture.digest), (page.now(), page.run.picture.digest));
    }

    #[test]
    fn entering_a_line_resets_the_history_cursor() {
        let (mut page, mut shell) = (at_task(), WorkerState::default());
        for port in 7000..7003 {
            let line = format!("redis-cli -p {port} DBSIZE");
            let cmds = enter(&mut page, &line);
            serve(&mut page, &mut shell, cmds);
            assert_eq!(page.recall_line(Recall::Earlier), line);
        }
    }

    #[test]
    fn a_late_answer_or_a_failure_changes_nothing() {
        let (mut page, mut shell) = (at_task(), WorkerState::default());
        let late = enter(&mut page, "kill -9 7000");
        press(&mut page, Press::Next);
        let way = page.lesson.progress();
        serve(&mut page, &mut shell, late);
        assert_eq!(page.lesson.progress(), way);
        let mut page = at_task();
        enter(&mut page, "kill -9 7000");
        assert_eq!(page.update(Msg::Terminal(TerminalMsg::Response(Err(WorkerError::Load)))), []);
        assert_eq!(page.lesson.terminal.failure, Some(WorkerError::Load));
        assert!(matches!(enter(&mut page, "help")[..], [Cmd::RunLine(_)]));
    }
}
