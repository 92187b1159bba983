//! The form that imports the user's own cluster from pasted `CLUSTER NODES` output.

use std::cell::RefCell;

use slotscope_tutorial::{
    Lang,
    diagnose::{paste, status::Status},
};
use yew::prelude::*;

use super::form::submit;
use crate::{
    i18n::pasted_cluster::summarize,
    model::{Form, FormMsg, Msg},
    platform, t,
    view::{ViewContext, app::Event, explain::state_line},
};

/// Renders the form, with a summary of the pasted text.
pub(super) fn paste_form(cx: ViewContext<'_>, form: &Form) -> Html {
    let w = cx.messages;
    let text = form.values.first().cloned().unwrap_or_default();
    let is_empty = text.trim().is_empty();
    let summary =
        (!is_empty).then(|| match summarize(w, &text).map_err(|error| error.to_string()) {
            Ok(summary) => html! {
                <>
                    <p data-testid="own-said" role="status">{ summary }</p>
                    <p>{ t!(w, "own-assumed") }</p>
                </>
            },
            Err(wrong) => {
                html! { <p class="lab-problem" data-testid="own-wrong" role="alert">{ wrong }</p> }
            }
        });
    let status = cached_status(&text, w.lang());
    let oninput = cx.link.callback(|e: InputEvent| {
        Event::Page(Msg::Form(FormMsg::SetField(0, platform::value_of_input(&e))))
    });
    html! {
        <form
            class="lab-form"
            data-testid="form"
            data-asks={form.kind.id()}
            onsubmit={submit(cx)}
        >
            <b>{ t!(w, "action-own") }</b>
            <p>{ t!(w, "form-own") }</p>
            <code>{ "redis-cli -p 7000 cluster nodes" }</code>
            <textarea id="own" data-testid="own-text" aria-label="CLUSTER NODES" spellcheck="false" value={text} {oninput} />
            { for status.map(|it| state_line(cx, it.state.id(), &it.text)) }
            { for summary }
            <div class="lab-buttons">
                <button type="submit" class="site-button filled" data-testid="form-done" aria-disabled={is_empty.to_string()}>{ t!(w, "do-it") }</button>
            </div>
        </form>
    }
}

/// Returns the cluster status for a paste. The last result is cached, because the form re-renders
/// while the simulation runs and a paste can have thousands of nodes.
fn cached_status(text: &str, lang: Lang) -> Option<Status> {
    thread_local! {
        static LAST: RefCell<(String, Lang, Option<Status>)> = RefCell::default();
    }
    LAST.with_borrow_mut(|last| {
        if (last.0.as_str(), last.1) != (text, lang) {
            *last = (text.to_owned(), lang, paste::status(text, lang));
        }
        last.2.clone()
    })
}
