//! The browser APIs that only the class pages use.

mod api;
mod channel;
pub(super) mod dom;
mod iframe;

use std::cell::Cell;

use js_sys::Date;
use slotscope_tutorial::{Lang, class::protocol::ResultsCsv};
use web_sys::HtmlInputElement;
use yew::{Callback, NodeRef, platform::pinned::oneshot};

pub(super) use self::{api::Api, channel::Channel, iframe::EmbeddedPage};
use crate::{
    platform::{self, Worker},
    worker::{Job, WorkerError},
};

/// The Unix time in milliseconds. Unlike `performance.now()`, it is the same in every window.
#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a positive integer")]
pub(super) fn unix_ms() -> u64 {
    Date::now() as u64
}

/// Runs a job in `worker`.
pub(super) async fn run_job<J: Job>(worker: &Worker, job: J) -> Result<J::Output, WorkerError> {
    let (sender, receiver) = oneshot::channel();
    let sender = Cell::new(Some(sender));
    worker.send(
        job,
        Callback::from(move |result| drop(sender.take().map(|sender| sender.send(result)))),
    );
    receiver.await.expect("a worker answers every job unless it is dropped")
}

/// Downloads the results as a CSV file.
pub(super) async fn save_results(api: Api, lang: Lang) {
    if let Ok(ResultsCsv { csv }) = api.get(&[("lang", lang.id())]).await {
        let today = Date::new_0();
        let (year, month, day) = (today.get_full_year(), today.get_month() + 1, today.get_date());
        platform::download(
            &format!("slotscope-class-{year}-{month:02}-{day:02}.csv"),
            csv.as_bytes(),
        );
    } else if let Some(window) = web_sys::window() {
        window.alert_with_message(&tr!(lang, "error-save-results")).ok();
    }
}

/// Opens the speaker's window, with this window's language and key.
pub(super) fn open_speaker_window() {
    if let Some(window) = web_sys::window() {
        let url = format!("notes.html{}{}", platform::query(), platform::fragment());
        window
            .open_with_url_and_target_and_features(&url, "slotscope-notes", "width=720,height=900")
            .ok();
    }
}

/// Stores a language, and reloads the page without the query, which could override it.
pub(super) fn switch_language(lang: Lang) {
    platform::store("lang", lang.id());
    if let Some(location) = web_sys::window().map(|window| window.location()) {
        if platform::query().is_empty() { location.reload() } else { location.set_search("") }.ok();
    }
}

/// Scrolls the window to its top.
pub(super) fn scroll_to_top() {
    if let Some(window) = web_sys::window() {
        window.scroll_to_with_x_and_y(0.0, 0.0);
    }
}

/// The trimmed content of a text field.
pub(super) fn input_value(input: &NodeRef) -> String {
    input.cast::<HtmlInputElement>().map(|input| input.value().trim().into()).unwrap_or_default()
}

/// Replaces the content of a text field.
pub(super) fn set_input_value(input: &NodeRef, value: &str) {
    if let Some(input) = input.cast::<HtmlInputElement>() {
        input.set_value(value);
    }
}
