//! Small views that several drill screens use.

use slotscope_tutorial::drill::Messages;
use yew::prelude::*;

pub(super) use crate::worker::drill::screen::step_label;
use crate::worker::drill::{DrillError, PASTED_OUTAGE_ID, report::RunReport};

pub(super) const HEADING_ID: &str = "drill-head";

/// The number of a drill without its leading zero.
pub(super) fn short_number(number: &str) -> String {
    number.parse::<u8>().map_or_else(|_| number.into(), |number| number.to_string())
}

/// The name of a drill. A teacher's title may give the cause away, so only the debrief shows it.
pub(super) fn title(report: &RunReport, messages: Messages) -> Html {
    html! {
        <p class="drill-title">
            if report.drill == PASTED_OUTAGE_ID {
                { messages.text("own-title") }
            } else {
                { messages.count("page-drill-n", short_number(&report.drill)) }
                if report.outcome.is_some() { { "\u{2002}" }<b>{ &report.story.title }</b> }
            }
        </p>
    }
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
