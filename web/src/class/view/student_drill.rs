//! A group drill on a student's phone: the alert, the last output, and the proposals or the open question.

use slotscope_tutorial::{
    Lang,
    class::protocol::{MAX_GUESS_CHARS, MAX_LINE_CHARS},
};
use yew::prelude::*;

use super::{
    poll::poll_question,
    widgets::{CODE_PLACEHOLDER, paragraphs, prose, terminal_output, with_code},
};
use crate::{
    class::{
        browser::{input_value, set_input_value},
        student::{DrillInput, GroupDrill},
    },
    worker::drill::report::RunReport,
};

/// Text that is tedious to type on a phone. The list is the same in every drill, so it gives nothing away.
const SHORTCUTS: [&str; 10] = [
    "redis-cli -p",
    "log",
    "app",
    "start",
    "CLUSTER",
    "NODES",
    "INFO",
    "replication",
    "| grep",
    "| tail",
];

pub(super) struct GroupDrillView<'a> {
    pub drill: &'a GroupDrill,
    pub lang: Lang,
    pub input: &'a NodeRef,
    pub question: &'a NodeRef,
    pub on_input: Callback<DrillInput>,
}

impl GroupDrillView<'_> {
    pub(super) fn view(&self) -> Html {
        let drill = self.drill;
        html! {
            <main class="on-call" data-testid="class-drill">
                <div data-testid="class-drill-page">{ for drill.report.as_ref().map(run_summary) }</div>
                <div ref={self.question} data-testid="class-drill-asks">
                    if drill.open_question().is_some() {
                        { self.choices() }
                    } else if let Some(guess) = drill.guess_text() {
                        { self.own_guess(guess) }
                    }
                    if drill.wants_proposals() { { self.proposals() } }
                </div>
                <p class="error" data-testid="class-drill-trouble" role="alert">{ for drill.error.clone() }</p>
                { self.form() }
            </main>
        }
    }

    fn choices(&self) -> Html {
        let view = &self.drill.view;
        html! {
            <>
                <h2>{ poll_question(self.lang, view.poll, &view.line) }</h2>
                { for view.answers.iter().enumerate().map(|(index, text)| html! {
                    <button
                        data-testid="class-option"
                        data-text={text.clone()}
                        aria-pressed={(self.drill.choice == Some(index)).to_string()}
                        onclick={self.onclick(DrillInput::Choose(index))}
                    ><code>{ text }</code></button>
                }) }
                if let Some(guess) = &view.guess { { self.own_guess(guess) } }
            </>
        }
    }

    fn own_guess(&self, guess: &str) -> Html {
        html! { <p>{ with_code(&tr!(self.lang, "you-guessed", guess = CODE_PLACEHOLDER), guess) }</p> }
    }

    fn proposals(&self) -> Html {
        let view = &self.drill.view;
        let buttons = view.proposals.iter().map(|proposal| {
            html! {
                <button
                    key={proposal.text.as_str()}
                    data-testid="class-proposal"
                    data-text={proposal.text.clone()}
                    data-count={proposal.count.to_string()}
                    aria-pressed={(view.proposal.as_ref() == Some(&proposal.text)).to_string()}
                    onclick={self.onclick(DrillInput::ToggleProposal(proposal.text.clone()))}
                ><code>{ &proposal.text }</code><b>{ proposal.count }</b></button>
            }
        });
        html! {
            <>
                <h2>{ tr!(self.lang, "what-to-type") }</h2>
                { buttons.collect::<Html>() }
                <p>{ tr!(self.lang, if view.proposals.is_empty() { "propose-how" } else { "second-how" }) }</p>
            </>
        }
    }

    fn form(&self) -> Html {
        let (lang, is_guess) = (self.lang, self.drill.wants_text());
        let (max_chars, hint, label) = if is_guess {
            (MAX_GUESS_CHARS, tr!(lang, "guess-hint"), tr!(lang, "send-guess"))
        } else {
            (MAX_LINE_CHARS, tr!(lang, "line-hint"), tr!(lang, "propose"))
        };
        let input = self.input.clone();
        let onsubmit = self.on_input.reform(move |event: SubmitEvent| {
            event.prevent_default();
            DrillInput::Text(input_value(&input))
        });
        let ports = self.drill.report.iter().flat_map(|report| &report.ports).map(u16::to_string);
        let shortcuts = SHORTCUTS.into_iter().map(String::from).chain(ports).map(|text| {
            let (input, label) = (self.input.clone(), text.clone());
            let onclick = move |_| {
                set_input_value(&input, format!("{} {text} ", input_value(&input)).trim_start());
            };
            html! { <button type="button" {onclick}>{ label }</button> }
        });
        html! {
            <form class="line-form" data-testid="class-say" hidden={!is_guess && !self.drill.wants_proposals()} {onsubmit}>
                <input
                    ref={self.input} data-testid="class-say-text" maxlength={max_chars.to_string()}
                    placeholder={hint.clone()} aria-label={hint} enterkeyhint="send"
                    autocomplete="off" autocapitalize="off" autocorrect="off" spellcheck="false"
                />
                <button class="main" data-testid="class-say-send">{ label }</button>
                if !is_guess { <div class="shortcuts" data-testid="class-taps">{ for shortcuts }</div> }
            </form>
        }
    }

    fn onclick(&self, input: DrillInput) -> Callback<MouseEvent> {
        self.on_input.reform(move |_| input.clone())
    }
}

/// The alert and the last output, or the verdict once the run is finished.
fn run_summary(report: &RunReport) -> Html {
    html! {
        if let Some(outcome) = &report.outcome {
            <p class="headline" data-testid="class-verdict" data-verdict={outcome.verdict.id()}>{ &outcome.headline }</p>
            <h1>{ for outcome.reasons.first().map(|reason| prose(reason)) }</h1>
            { paragraphs(outcome.reasons.iter().skip(1)) }
            <p>{ &report.impact }</p>
        } else {
            <p class="headline">{ &report.story.from }</p>
            <h1 data-testid="class-alert">{ prose(&report.story.alert) }</h1>
            { paragraphs(&report.story.context) }
            { for report.last_line.as_ref().map(terminal_output) }
        }
    }
}
