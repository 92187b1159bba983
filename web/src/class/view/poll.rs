//! A drill poll on the projector: the question below the terminal, and then the result on top of it.

use slotscope_tutorial::{
    Lang,
    class::protocol::{PollKind, TeacherView},
};
use yew::prelude::*;

use super::widgets::{CODE_PLACEHOLDER, Controls, bar, terminal_output, with_code};
use crate::{
    class::{
        format::shorten_node_ids,
        teacher::{DrillAction, Poll, PollRow},
    },
    worker::drill::report::LineOutput,
};

/// Limits on what fits on the projector at a size that the back row can read.
const MAX_GUESSES: usize = 7;
const MAX_OUTPUT_LINES: usize = 12;

pub(super) fn poll_overlay(controls: &Controls, poll: &Poll, class: &TeacherView) -> Html {
    let (lang, rows) = (controls.lang, poll.rows(class));
    let (shown, omitted) = rows.split_at(rows.len().min(MAX_GUESSES));
    html! {
        <div class="poll" data-testid="class-poll" data-shown={poll.is_revealed().to_string()}>
            <h1>{ poll_question(lang, poll.kind, &poll.line) }</h1>
            if poll.is_revealed() {
                { controls.button("class-poll-close", "to-terminal", DrillAction::ClosePoll) }
                <section>
                    <h2>{ tr!(lang, if poll.kind == PollKind::Vote { "class-voted" } else { "class-guessed" }) }</h2>
                    { tally_list(shown, |_| None) }
                    if !omitted.is_empty() { <p>{ tr!(lang, "and-more", n = total_answers(omitted)) }</p> }
                </section>
                if let Some(actual) = &poll.choices.actual {
                    <section><h2>{ tr!(lang, "real-answer") }</h2>{ terminal_output(&abbreviate(lang, actual)) }</section>
                }
            } else {
                <p data-testid="class-guessed">{ tr!(lang, "answered-count", n = total_answers(&rows), total = class.online) }</p>
                if poll.kind == PollKind::Vote {
                    <ul class="lines">{ for poll.choices.answers.iter().map(|line| html! { <li><code>{ line }</code></li> }) }</ul>
                }
            }
        </div>
    }
}

pub(super) fn poll_question(lang: Lang, kind: PollKind, line: &str) -> Html {
    if kind == PollKind::Vote {
        return tr!(lang, "which-line").into();
    }
    with_code(&tr!(lang, "what-answer", line = CODE_PLACEHOLDER), line)
}

/// A bar for each answer, with an optional button beside it.
pub(super) fn tally_list(
    rows: &[PollRow<'_>],
    button: impl Fn(&PollRow<'_>) -> Option<Html>,
) -> Html {
    let total = total_answers(rows);
    html! {
        <ul class="tallies">
            { for rows.iter().map(|row| html! {
                <li data-testid="class-tally" data-count={row.count.to_string()} data-right={row.is_correct.then_some("true")}>
                    <code>{ row.text }</code><b>{ row.count }</b>{ for button(row) }{ bar(row.count, total) }
                </li>
            }) }
        </ul>
    }
}

pub(super) fn total_answers(rows: &[PollRow<'_>]) -> usize {
    rows.iter().map(|row| row.count).sum()
}

fn abbreviate(lang: Lang, actual: &LineOutput) -> LineOutput {
    let mut output = shorten_node_ids(&actual.output);
    if let Some((end, _)) = output.match_indices('\n').nth(MAX_OUTPUT_LINES - 1) {
        output.replace_range(end.., "\n…");
    } else if output.is_empty() {
        output = tr!(lang, "prints-nothing");
    }
    LineOutput { output, ..actual.clone() }
}
