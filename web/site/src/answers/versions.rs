//! The names of server versions, and the control with which readers choose their own.

use slotscope_web::{
    i18n::Messages,
    model::{READER_VERSION_KEY, VERSIONS},
    t,
};
use yew::prelude::*;

/// The id of the section whose cases are versions.
pub(super) const SECTION: &str = "versions";

/// Turns `redis-7.0` into `Redis 7.0`.
pub(super) fn display_name(id: &str) -> String {
    let mut name = id.replace('-', " ");
    if let Some(initial) = name.get_mut(..1) {
        initial.make_ascii_uppercase();
    }
    name
}

/// A hidden mark for each version that `heading` names. `answer.js` shows the reader's.
pub(super) fn marks(heading: &str, messages: &Messages) -> Html {
    let named =
        VERSIONS.into_iter().filter(|version| heading.contains(&display_name(version.name())));
    named.map(|version| html! { <span class="answer-yours" data-version={version.name()} hidden=true>{ t!(messages, "answers-yours") }</span> }).collect()
}

pub(super) fn selector(messages: &Messages) -> Html {
    html! {
        <label class="answer-version needs-js">
            <span>{ t!(messages, "your-servers") }</span>
            <select data-storage-key={READER_VERSION_KEY}>
                <option value="">{ t!(messages, "answers-no-version") }</option>
                { for VERSIONS.map(|version| html! { <option value={version.name()}>{ display_name(version.name()) }</option> }) }
            </select>
        </label>
    }
}
