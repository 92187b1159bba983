//! The speaker's window during a drill: the current note, lines to type, proposals, polls and the solution.

use std::cmp::Reverse;

use slotscope_tutorial::class::protocol::{PollKind, Tally, TeacherView};
use yew::prelude::*;

use super::{
    poll::{poll_question, tally_list, total_answers},
    widgets::{Controls, paragraphs, prose, terminal_output},
};
use crate::{
    class::{
        browser::{input_value, set_input_value},
        format::format_clock,
        teacher::{
            Action, ClassDrill, DrillAction, Poll, PollPhase, PollRow,
            drill_notes::{DrillNote, drill_notes, solution_lines},
        },
    },
    model::{Direction, DrillScreenState, FrameRequest},
    worker::drill::{
        Command,
        report::{Outcome, RunReport},
    },
};

/// More lines would spread the votes too thinly.
const MAX_VOTE_LINES: usize = 4;

pub(super) struct DrillPanel<'a> {
    pub drill: &'a ClassDrill,
    pub screen: &'a DrillScreenState,
    pub class: &'a TeacherView,
    pub proposals: &'a [Tally],
    pub controls: &'a Controls,
    pub line_input: &'a NodeRef,
    pub on_hover: Callback<bool>,
}

impl DrillPanel<'_> {
    pub(super) fn view(&self) -> Html {
        let error = self.drill.error.as_deref().or(self.screen.notice.as_deref());
        html! {
            <>
                <p class="error" data-testid="notes-drill-trouble" role="alert">{ for error.map(prose) }</p>
                if let Some(report) = &self.drill.report { { self.panel(report) } }
            </>
        }
    }

    fn panel(&self, report: &RunReport) -> Html {
        let notes = drill_notes(report, self.controls.lang);
        let last = notes.len() - 1;
        let index = if self.class.is_led { self.drill.note.min(last) } else { last };
        let can_type = self.drill.poll.is_none() && report.outcome.is_none();
        html! {
            <section class="drill-panel" data-testid="notes-drill">
                { self.note(&notes[index], index, notes.len()) }
                if let Some(poll) = &self.drill.poll {
                    <div class="poll-status" data-testid="notes-poll">{ self.poll(poll) }</div>
                }
                if let Some(outcome) = &report.outcome { { self.debrief(report, outcome) } }
                if can_type && !notes[index].lines.is_empty() { { self.suggested_lines(&notes[index]) } }
                <div
                    data-testid="notes-proposals"
                    onmouseenter={self.on_hover.reform(|_| true)}
                    onmouseleave={self.on_hover.reform(|_| false)}
                >
                    if can_type && self.class.is_led { { self.proposals() } }
                </div>
                { self.line_form(!can_type) }
                { self.toolbar(report) }
                if let (Some(line), None) = (&report.last_line, &report.outcome) {
                    <div data-testid="notes-last">{ terminal_output(line) }</div>
                }
                { self.causes(report) }
                { self.solution(report) }
            </section>
        }
    }

    fn note(&self, note: &DrillNote, index: usize, total: usize) -> Html {
        let lang = self.controls.lang;
        html! {
            <div data-testid="notes-step">
                <div class="note">{ paragraphs(&note.paragraphs) }</div>
                <p class="buttons">
                    if index + 1 < total {
                        { self.button("main", "notes-next-note", "next-note", Action::Clicker(Direction::Forward)) }
                    } else if self.class.is_led {
                        { self.button("main", "notes-free", "set-free", Action::ToggleLead) }
                    }
                    if index > 0 && self.class.is_led {
                        { self.button("minor", "notes-last-note", "back", Action::Clicker(Direction::Back)) }
                    }
                    <span>
                        { tr!(lang, "note-of", n = index + 1, total = total) }
                        if let Some(minute) = note.end_minute {
                            { " · " }{ tr!(lang, "note-until", time = format_clock(minute * 60_000)) }
                        }
                    </span>
                </p>
            </div>
        }
    }

    fn suggested_lines(&self, note: &DrillNote) -> Html {
        html! {
            <div data-testid="notes-lines">
                { self.vote_button("minor suggested", "notes-vote", note.alternatives.iter()) }
                <ul class="lines">
                    { for note.lines.iter().map(|line| html! {
                        <li data-testid="notes-line" data-line={line.clone()}>{ self.line_with_buttons(line) }</li>
                    }) }
                </ul>
            </div>
        }
    }

    fn proposals(&self) -> Html {
        let lang = self.controls.lang;
        let mut ranked = self.proposals.to_vec();
        ranked.sort_by_key(|proposal| Reverse(proposal.count));
        html! {
            <>
                <h2>{ tr!(lang, "class-proposes") }</h2>
                if self.proposals.is_empty() {
                    <p class="faint">{ tr!(lang, "no-proposals") }</p>
                } else {
                    <ul class="lines">
                        { for self.proposals.iter().map(|Tally { text, count }| html! {
                            <li key={text.as_str()} data-testid="notes-proposal" data-line={text.clone()} data-count={count.to_string()}>
                                <b>{ *count }</b>{ self.line_with_buttons(text) }{ self.remove_button(text) }
                            </li>
                        }) }
                    </ul>
                }
                { self.vote_button("minor", "notes-vote-proposals", ranked.iter().map(|proposal| &proposal.text)) }
            </>
        }
    }

    fn poll(&self, poll: &Poll) -> Html {
        let lang = self.controls.lang;
        let close =
            |class, label_id| self.button(class, "notes-drop", label_id, DrillAction::ClosePoll);
        if poll.phase == PollPhase::Preparing {
            return html! { <><p>{ tr!(lang, "preparing") }</p>{ close("minor", "cancel") }</> };
        }
        let (rows, is_vote) = (poll.rows(self.class), poll.kind == PollKind::Vote);
        let row_button = |row: &PollRow<'_>| {
            if is_vote && poll.is_revealed() {
                let class = if rows.iter().all(|other| other.count <= row.count) {
                    "main"
                } else {
                    "minor"
                };
                return Some(self.button(
                    class,
                    "notes-type",
                    "type-it",
                    DrillAction::Type(row.text.into()),
                ));
            }
            poll.choices.answers.is_empty().then(|| self.remove_button(row.text))
        };
        html! {
            <>
                <h2>{ poll_question(lang, poll.kind, &poll.line) }</h2>
                <p class="buttons">
                    if poll.is_revealed() {
                        { close(if is_vote { "minor" } else { "main" }, "to-terminal") }
                    } else {
                        { self.button("main", "notes-reveal", if is_vote { "end-vote" } else { "reveal" }, DrillAction::Reveal) }
                        { close("minor", "cancel") }
                    }
                    <span data-testid="notes-guessed">
                        { tr!(lang, "answered-count", n = total_answers(&rows), total = self.class.online) }
                    </span>
                </p>
                { tally_list(&rows, row_button) }
            </>
        }
    }

    fn debrief(&self, report: &RunReport, outcome: &Outcome) -> Html {
        html! {
            <div data-testid="notes-judged">
                <h2 data-testid="notes-verdict" data-verdict={outcome.verdict.id()}>
                    { tr!(self.controls.lang, "verdict-with-impact", verdict = outcome.headline, impact = report.impact) }
                </h2>
                { paragraphs(&outcome.reasons) }
                <ul class="lines">
                    { for self.screen.line_costs.iter().map(|cost| html! {
                        <li data-testid="notes-price">
                            <span><code>{ &cost.line }</code><br />{ prose(&cost.effects.join(" · ")) }</span>
                            { self.button("minor", "notes-from-here", "from-here", Action::Open(cost.retry_fragment.clone())) }
                        </li>
                    }) }
                </ul>
            </div>
        }
    }

    fn line_form(&self, hidden: bool) -> Html {
        let lang = self.controls.lang;
        let submit = |action: fn(String) -> DrillAction| {
            let (input, on_action) = (self.line_input.clone(), self.controls.on_action.clone());
            Callback::from(move |()| {
                let line = input_value(&input);
                set_input_value(&input, "");
                if !line.is_empty() {
                    on_action.emit(action(line).into());
                }
            })
        };
        let onsubmit =
            submit(DrillAction::Type).reform(|event: SubmitEvent| event.prevent_default());
        let onclick = submit(DrillAction::StartGuess).reform(|_| ());
        html! {
            <form class="line-form" data-testid="notes-typing" {hidden} {onsubmit}>
                <input
                    ref={self.line_input} data-testid="notes-own-line" placeholder={tr!(lang, "own-line")}
                    autocomplete="off" autocapitalize="off" autocorrect="off" spellcheck="false"
                />
                <button class="minor">{ tr!(lang, "type-it") }</button>
                <button type="button" class="minor" data-testid="notes-own-guess" {onclick}>{ tr!(lang, "let-guess") }</button>
            </form>
        }
    }

    fn toolbar(&self, report: &RunReport) -> Html {
        let finish = DrillAction::Control(FrameRequest::Drill(Command::Finish));
        let runs_label = if self.drill.shows_runs { "hide-runs" } else { "all-runs" };
        html! {
            <div class="buttons" data-testid="notes-presses">
                if report.outcome.is_none() { { self.button("minor suggested", "notes-close", "close-alert", finish) } }
                { for self.screen.controls.iter().map(|(label, request)| html! {
                    <button class="minor" data-testid="notes-control" onclick={self.controls.onclick_once(DrillAction::Control(request.clone()))}>
                        { label }
                    </button>
                }) }
                if !self.class.is_led { { self.button("minor", "notes-all-runs", runs_label, DrillAction::ToggleRuns) } }
            </div>
        }
    }

    fn causes(&self, report: &RunReport) -> Html {
        let lang = self.controls.lang;
        html! {
            <div class="buttons" data-testid="notes-causes">
                <span>{ tr!(lang, "start-with") }</span>
                { for self.drill.causes.iter().enumerate().map(|(index, cause)| html! {
                    <button
                        class="minor"
                        data-testid="notes-cause"
                        data-twist={cause.twist.clone().unwrap_or_default()}
                        aria-pressed={(cause.twist == report.twist).to_string()}
                        onclick={self.controls.onclick_once(Action::Teach(cause.fragment.clone()))}
                    >{ tr!(lang, "cause-n", n = index + 1) }</button>
                }) }
            </div>
        }
    }

    fn solution(&self, report: &RunReport) -> Html {
        let (lang, story) = (self.controls.lang, &report.story);
        html! {
            <details>
                <summary>{ tr!(lang, "solution") }</summary>
                <div data-testid="notes-solution">
                    <h2>{ tr!(lang, "hints") }</h2>{ paragraphs(&story.hints) }
                    <h2>{ tr!(lang, "cause") }</h2>{ paragraphs(&story.cause) }
                    <h2>{ tr!(lang, "repair") }</h2>{ paragraphs(story.repair.iter().chain(&story.procedures)) }
                    <h2>{ tr!(lang, "good-run") }</h2><pre class="output">{ solution_lines(report).join("\n") }</pre>
                </div>
            </details>
        }
    }

    fn line_with_buttons(&self, line: &str) -> Html {
        html! {
            <>
                <code>{ line }</code>
                { self.button("minor", "notes-type", "type-it", DrillAction::Type(line.into())) }
                { self.button("minor", "notes-guess", "let-guess", DrillAction::StartGuess(line.into())) }
            </>
        }
    }

    fn vote_button<'a>(
        &self,
        class: &'static str,
        test_id: &'static str,
        lines: impl Iterator<Item = &'a String>,
    ) -> Html {
        let lines: Vec<String> = lines.take(MAX_VOTE_LINES).cloned().collect();
        if lines.len() < 2 {
            return Html::default();
        }
        let label = tr!(self.controls.lang, "let-vote", n = lines.len());
        let onclick = self.controls.onclick_once(DrillAction::StartVote(lines));
        html! { <button {class} data-testid={test_id} {onclick}>{ label }</button> }
    }

    fn remove_button(&self, text: &str) -> Html {
        let label = tr!(self.controls.lang, "remove");
        let onclick = self.controls.onclick_once(DrillAction::Remove(text.into()));
        html! { <button class="remove" data-testid="notes-strike" title={label.clone()} aria-label={label} {onclick}>{ "×" }</button> }
    }

    fn button(
        &self,
        class: &'static str,
        test_id: &'static str,
        label_id: &str,
        action: impl Into<Action>,
    ) -> Html {
        let onclick = self.controls.onclick_once(action);
        html! { <button {class} data-testid={test_id} {onclick}>{ tr!(self.controls.lang, label_id) }</button> }
    }
}
