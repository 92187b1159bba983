//! Small views that several drill screens use.

use slotscope_tutorial::drill::{Entry, Messages, Step, format_clock};
use yew::prelude::*;

use crate::worker::drill::DrillError;
pub(super) use crate::worker::drill::screen::step_label;

pub(super) const HEADING_ID: &str = "drill-head";

/// The number of a drill without its leading zero.
pub(super) fn short_number(number: &str) -> String {
    number.parse::<u8>().map_or_else(|_| number.into(), |number| number.to_string())
}

/// Renders a text in which backticks mark code.
pub(super) fn prose(text: &str) -> Html {
    let parts = text.split('`').enumerate().filter(|(_, part)| !part.is_empty());
    parts
        .map(|(index, part)| {
            if index % 2 == 0 {
                part.into()
            } else {
                html! { <code>{ part }</code> }
            }
        })
        .collect()
}

/// `label: text`, with the punctuation of the language.
pub(super) fn labelled(label: &str, text: &str, messages: Messages) -> String {
    messages.format("pair", &[("name", &label), ("what", &text)])
}

pub(super) fn heading(text: &str, test_id: Option<&'static str>) -> Html {
    html! { <h1 class="say" id={HEADING_ID} tabindex="-1" data-testid={test_id}>{ prose(text) }</h1> }
}

pub(super) fn error_notice(error: &DrillError) -> Html {
    html! { <p class="refusal" role="alert" data-testid="drill-notice">{ prose(&error.to_string()) }</p> }
}

/// Steps with their output, as the terminal shows them.
pub(super) fn transcript(entries: &[Entry], messages: Messages) -> Html {
    html! {
        <div class="drill-log" data-testid="drill-log" role="log" tabindex="0" aria-label={messages.text("page-output")}>
            for (index, entry) in entries.iter().enumerate() {
                <div key={index} class="step" data-testid="drill-entry">
                    <time aria-hidden="true">{ format_clock(entry.at) }</time>
                    { entry_body(entry, messages) }
                </div>
            }
        </div>
    }
}

fn entry_body(entry: &Entry, messages: Messages) -> Html {
    let (label, output) = (step_label(&entry.step, messages), &entry.output);
    match entry.step {
        Step::Line(_) => html! {
            <>
                <b>{ format!("{} {label}", entry.prompt) }</b>
                if !output.is_empty() {
                    // One element for each line, so that a wrapped line can be indented.
                    <pre data-testid="drill-said">for line in output.lines() { <span>{ line }</span> }</pre>
                }
            </>
        },
        Step::Hint => html! { <p>{ label }<span class="heard">{ " " }{ prose(output) }</span></p> },
        Step::Wait(_) | Step::Stage => html! { <p>{ label }</p> },
    }
}
