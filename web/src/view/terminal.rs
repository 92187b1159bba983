//! The lesson terminal, which shows the commands behind each button and their replies. On task
//! screens it also accepts input.

use slotscope_tutorial::{Layer, Player, Press, Screen as Step, Stop};
use yew::prelude::*;

use super::{
    ViewContext,
    app::Event,
    line_input::{self, INPUT_ID, TerminalKey},
};
use crate::{
    model::{LessonMsg, Msg, TerminalMsg},
    scene::CommandExchange,
    t,
};

/// The maximum number of lines shown per reply.
const MAX_REPLY_LINES: usize = 3;

/// Renders the input line, if the screen accepts commands.
pub(super) fn input_line(cx: ViewContext<'_>) -> Html {
    let lesson = &cx.page.lesson;
    let is_shown = cx.page.staging.shows(&Layer::Shell) && !cx.page.settings.is_projected();
    let is_here = |player: &&Player| {
        player.accepts_lines()
            && lesson.stop().is_some_and(|it| it.screen == player.current_stop().screen)
    };
    let Some(player) = lesson.player.as_ref().filter(is_here).filter(|_| is_shown) else {
        return Html::default();
    };
    let entered = |line| Event::Page(Msg::Terminal(TerminalMsg::Submit(line)));
    let onsubmit = cx.link.callback(move |event: SubmitEvent| {
        event.prevent_default();
        entered(line_input::take())
    });
    let onkeydown = cx.link.batch_callback(move |event: KeyboardEvent| {
        line_input::intercept_key(&event).map(|key| match key {
            TerminalKey::Recall(direction) => Event::RecallLine(direction),
            TerminalKey::Interrupt => {
                line_input::take();
                entered("^C".into())
            }
        })
    });
    let typing = &lesson.terminal;
    let hint = match &typing.failure {
        Some(error) => t!(cx.messages, "terminal-failed", error = error.to_string()),
        None => t!(cx.messages, "terminal-type"),
    };
    let prompt = if typing.is_busy() { "…" } else { typing.prompt(player).unwrap_or("$") };
    html! {
        <form class="console-entry typing" data-testid="terminal-entry" aria-busy={typing.is_busy().to_string()} {onkeydown} {onsubmit}>
            <label for={INPUT_ID}>{ prompt }</label>
            <input id={INPUT_ID} data-testid="terminal-line" autocomplete="off" autocapitalize="off" autocorrect="off" spellcheck="false" aria-label={hint.clone()} placeholder={hint} />
        </form>
    }
}

/// Renders the commands typed since the last button press, with their output. `None` if there are
/// none.
fn transcript(cx: ViewContext<'_>) -> Option<Html> {
    let lesson = &cx.page.lesson;
    let (presses, to) =
        (lesson.player.as_ref()?.presses(), lesson.target_stop().unwrap_or(lesson.shown));
    let mut rows = Vec::new();
    // Each press made one stop.
    for stop in (1..=to).rev() {
        let Some(Press::Line(keyed)) = presses.get(stop - 1) else { break };
        rows.insert(0, row(&keyed.line, lesson.terminal.output(stop).to_owned()));
    }
    (!rows.is_empty()).then(|| rows.into_iter().collect())
}

fn row(line: &str, output: String) -> Html {
    html! { <><b>{ "$" }{ for line.split(' ').map(unbreakable_arg) }</b>{ output }</> }
}

/// Renders the terminal for `stop`, or for the next stop during a transition. Task screens show it
/// even when empty, so that the buttons do not shift.
pub(super) fn terminal(cx: ViewContext<'_>, step: &Step, stop: &Stop) -> Html {
    let next = cx.page.lesson.next_stop();
    let stop = next.unwrap_or(stop);
    // The last screen needs the space for its links. A projector has no space either, so it shows
    // the terminal only for tasks that query nodes one by one.
    let queries_nodes =
        step.buttons.iter().any(|action| action.task.is_some() && !action.inputs.is_empty());
    let is_shown =
        cx.page.staging.shows(&Layer::Shell) && (queries_nodes || !cx.page.settings.is_projected());
    if !is_shown || !step.next_links.is_empty() {
        return Html::default();
    }
    let has_tasks = step.buttons.iter().any(|action| action.task.is_some());
    if stop.shell_lines.is_empty() {
        // Show the placeholder only if some button runs a command.
        let types = |act: &String| act.starts_with("command ");
        let mut tasks = step.buttons.iter().filter(|action| action.task.is_some());
        let runs_commands =
            tasks.any(|action| !action.shell_lines.is_empty() || action.actions.iter().any(types));
        return html! {
            if runs_commands { <p class="command terminal steady empty" data-testid="terminal-empty">{ t!(cx.messages, "terminal-empty") }</p> }
        };
    }
    let exchanges = &cx.run.details.exchanges;
    // One line can expand to many commands, in which case replies cannot be matched by index.
    let is_one_to_one = exchanges.len() == stop.shell_lines.len();
    let lines = stop.shell_lines.iter().enumerate().map(|(at, line)| {
        let same = |exchange: &&CommandExchange| line.ends_with(&exchange.args.join(" "));
        let exchange =
            if is_one_to_one { exchanges.get(at) } else { exchanges.iter().rev().find(same) };
        // Emulate `| grep`.
        let pattern = line.split_once("| grep ").map_or("", |(_, pattern)| pattern);
        let reply = exchange.and_then(|exchange| exchange.answer.as_deref()).unwrap_or_default();
        let reply = reply.lines().filter(|line| line.contains(pattern)).take(MAX_REPLY_LINES);
        row(line, reply.flat_map(|line| [line, "\n"]).collect())
    });
    let lines = transcript(cx).unwrap_or_else(|| lines.collect());
    let class = classes!("command", "terminal", has_tasks.then_some("steady"));
    html! { <pre {class} tabindex="0" data-testid="terminal">{ lines }</pre> }
}

/// Renders an argument that cannot wrap. A line break after a dash would look like a space.
pub(super) fn unbreakable_arg(word: &str) -> Html {
    html! { <>{ " " }<span class="typed-word">{ word.to_owned() }</span></> }
}

/// Renders the button on the last screen that copies all of the lesson's commands.
pub(super) fn copy_button(cx: ViewContext<'_>, player: &Player) -> Html {
    let lines = player.shell_lines().len();
    if lines == 0 || !cx.page.staging.shows(&Layer::Shell) {
        return Html::default();
    }
    html! {
        <button data-testid="terminal-copy" onclick={cx.on(Msg::Lesson(LessonMsg::CopyCommands))}>{ t!(cx.messages, "terminal-copy") }</button>
    }
}
