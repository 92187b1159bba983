//! What the reader's deeds would be in a terminal: below the button that was pressed, with what the
//! servers say. Beside a task it can be typed into.

use slotscope_annex::drills::LINE;
use slotscope_tutorial::{Layer, Player, Press, Screen as Step, Stop};
use yew::{html, html::Scope, prelude::*};

use super::{
    ViewContext,
    app::{App, Event},
    drills,
};
use crate::{
    model::{LessonMsg, Msg, Page, TypingMsg},
    platform::{DrillWorker, Line},
    scene::CommandExchange,
    t,
};

/// Lines of an answer that find room.
const ANSWER_LINES: usize = 3;

/// The worker that has the shell, from the first line on.
#[derive(Debug, Default)]
pub(super) struct WorkerState(Option<DrillWorker>);

impl WorkerState {
    pub(super) fn ask(&mut self, attempt: &[u8], link: &Scope<App>) {
        if self.0.is_none() {
            let then = link.callback(|reply| Event::Page(Msg::Typing(TypingMsg::Replied(reply))));
            self.0 = DrillWorker::start(&then);
        }
        if let Some(worker) = &self.0 {
            worker.obey(attempt);
        }
    }

    /// A worker that has failed, or whose lines nobody waits for any more, ends.
    pub(super) fn tidy(&mut self, page: &Page) {
        if !page.lesson.typing.has_shell() {
            self.0 = None;
        }
    }
}

/// Puts the line before or after the one that was recalled last into the terminal.
pub(super) fn recall(is_earlier: bool, page: &mut Page) {
    if let Some(line) = Line::of(LINE) {
        line.write(&page.recall_line(is_earlier));
    }
}

/// Empties the line within the key's own event: a message may wait, and by then the next letters are there.
fn entered(instead: Option<&str>) -> Option<Event> {
    let line = Line::of(LINE)?;
    let text = instead.map_or_else(|| line.text(), Into::into);
    line.write("");
    Some(Event::Page(Msg::Typing(TypingMsg::Entered(text))))
}

/// The line below the terminal, where one can be typed.
pub(super) fn entry(s: ViewContext<'_>) -> Html {
    let lesson = &s.page.lesson;
    let is_shown = s.page.staging.shows(&Layer::Shell) && !s.page.settings.on_wall();
    let is_here = |player: &&Player| {
        player.takes_lines() && lesson.stop().is_some_and(|it| it.screen == player.last().screen)
    };
    let Some(player) = lesson.player.as_ref().filter(is_here).filter(|_| is_shown) else {
        return Html::default();
    };
    let onsubmit = s.link.callback(|e: SubmitEvent| {
        e.prevent_default();
        entered(None).unwrap_or(Event::InDrill(None))
    });
    let onkeydown = s.link.callback(|key: KeyboardEvent| {
        let meant = drills::of_key(&key).inspect(|_| key.prevent_default());
        let event = meant.and_then(|meant| match meant {
            "interrupt" => entered(Some("^C")),
            way => Some(Event::Recalls { is_earlier: way == "earlier" }),
        });
        event.unwrap_or(Event::InDrill(None))
    });
    let typing = &lesson.typing;
    let invites = match &typing.failure {
        Some(error) => t!(s.words, "terminal-failed", error = error.as_str()),
        None => t!(s.words, "terminal-type"),
    };
    let prompt = if typing.is_busy() { "…" } else { typing.prompt(player).unwrap_or("$") };
    html! {
        <form class="console-entry typing" data-testid="terminal-entry" aria-busy={typing.is_busy().to_string()} {onkeydown} {onsubmit}>
            <label for={LINE}>{ prompt }</label>
            <input id={LINE} data-testid="terminal-line" autocomplete="off" autocapitalize="off" autocorrect="off" spellcheck="false" aria-label={invites.clone()} placeholder={invites} />
        </form>
    }
}

/// The lines that were typed since the last button, with what they printed; `None` if a button led here.
fn transcript(s: ViewContext<'_>) -> Option<Html> {
    let lesson = &s.page.lesson;
    let (presses, to) =
        (lesson.player.as_ref()?.presses(), lesson.way_to().unwrap_or(lesson.shown));
    let mut rows = Vec::new();
    // Each press made one stop.
    for stop in (1..=to).rev() {
        let Some(Press::Line(keyed)) = presses.get(stop - 1) else { break };
        rows.insert(0, row(&keyed.line, lesson.typing.said(stop).to_owned()));
    }
    (!rows.is_empty()).then(|| rows.into_iter().collect())
}

fn row(line: &str, said: String) -> Html {
    html! { <><b>{ "$" }{ for line.split(' ').map(whole) }</b>{ said }</> }
}

/// The terminal of a stop, or of the one that is being gone to. Where there are tasks it is there
/// before the first line: buttons do not move under a finger.
pub(super) fn terminal(s: ViewContext<'_>, step: &Step, stop: &Stop) -> Html {
    let next = s.page.lesson.next_stop();
    let stop = next.unwrap_or(stop);
    // On a wall there is room for one sentence and one button, and at the end for the doors. Only whoever
    // asks one server after the other has to see their answers there, too.
    let asks = step.deeds.iter().any(|deed| deed.task.is_some() && !deed.blanks.is_empty());
    let is_shown = s.page.staging.shows(&Layer::Shell) && (asks || !s.page.settings.on_wall());
    if !is_shown || !step.doors.is_empty() {
        return Html::default();
    }
    let has_tasks = step.deeds.iter().any(|deed| deed.task.is_some());
    if stop.typed.is_empty() {
        // Where nothing is typed for what the buttons do, nothing will come.
        let types = |act: &String| act.starts_with("command ");
        let mut tasks = step.deeds.iter().filter(|deed| deed.task.is_some());
        let says = tasks.any(|deed| !deed.lines.is_empty() || deed.acts.iter().any(types));
        return html! {
            if says { <p class="command terminal steady empty" data-testid="terminal-empty">{ t!(s.words, "terminal-empty") }</p> }
        };
    }
    let talks = &s.run.details.talks;
    // One line may stand for many commands: then their answers are not its answer.
    let answers = talks.len() == stop.typed.len();
    let lines = stop.typed.iter().enumerate().map(|(at, line)| {
        let same = |talk: &&CommandExchange| line.ends_with(&talk.words.join(" "));
        let talk = if answers { talks.get(at) } else { talks.iter().rev().find(same) };
        // A pipe through grep shows what it would.
        let wanted = line.split_once("| grep ").map_or("", |(_, wanted)| wanted);
        let said = talk.and_then(|talk| talk.answer.as_deref()).unwrap_or_default();
        let said = said.lines().filter(|line| line.contains(wanted)).take(ANSWER_LINES);
        row(line, said.flat_map(|line| [line, "\n"]).collect())
    });
    let lines = transcript(s).unwrap_or_else(|| lines.collect());
    let class = classes!("command", "terminal", has_tasks.then_some("steady"));
    html! { <pre {class} tabindex="0" data-testid="terminal">{ lines }</pre> }
}

/// A word of a line to type: an option that breaks after a dash would be typed with a gap.
pub(super) fn whole(word: &str) -> Html {
    html! { <>{ " " }<span class="typed-word">{ word.to_owned() }</span></> }
}

/// At the end: all lines of the lesson, to take away.
pub(super) fn copy(s: ViewContext<'_>, player: &Player) -> Html {
    let lines = player.typed().len();
    if lines == 0 || !s.page.staging.shows(&Layer::Shell) {
        return Html::default();
    }
    html! {
        <button data-testid="terminal-copy" onclick={s.on(Msg::Lesson(LessonMsg::LinesCopied))}>{ t!(s.words, "terminal-copy") }</button>
    }
}
