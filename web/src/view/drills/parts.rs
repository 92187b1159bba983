//! Small views that several drill screens use.

use slotscope_tutorial::drill::Messages;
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
