//! The markup of search, with all its messages. `web/js/search/panel.js` fills in the results.

use serde_json::json;
use slotscope_web::{model::Links, t, view::icon::Icon};
use yew::prelude::*;

use crate::Site;

/// The dialog that every page has.
pub(crate) fn dialog(site: &Site, links: &Links) -> Html {
    html! {
        <dialog id="search-dialog" class="search-dialog" aria-label={t!(site.messages, "search-title")}>
            { panel(site, links, "search") }
            <button class="search-close" data-search-close="" aria-label={t!(site.messages, "search-close")}>
                <kbd>{ "Esc" }</kbd><span>{ "✕" }</span>
            </button>
        </dialog>
    }
}

/// The field, the results and the preview. The ids of its elements begin with `id`.
pub(crate) fn panel(site: &Site, links: &Links, id: &str) -> Html {
    let (w, list) = (&site.messages, format!("{id}-results"));
    let labels = json!({
        "common": t!(w, "search-common"),
        "best": t!(w, "search-best"),
        "answers": t!(w, "nav-answers"),
        "errors": t!(w, "search-errors"),
        "lessons": t!(w, "search-lessons"),
        "glossary": t!(w, "nav-glossary"),
        "settings": t!(w, "reference-settings"),
        "pages": t!(w, "search-pages"),
        "more": t!(w, "search-more", n = "#"),
        "count": t!(w, "search-count", n = "#"),
        "none": t!(w, "search-none"),
        "loading": t!(w, "search-loading"),
        "failed": t!(w, "search-failed"),
        "read": t!(w, "search-read"),
        "open": t!(w, "search-open"),
    });
    html! {
        <div id={format!("{id}-panel")} class="search-panel needs-js" data-labels={labels.to_string()}>
            <div class="search-field">
                { Icon::Search.view() }
                <input
                    type="text" role="combobox" aria-expanded="false" aria-autocomplete="list" aria-controls={list.clone()}
                    aria-label={t!(w, "nav-search")} placeholder={t!(w, "nav-search")}
                    autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="go"
                />
            </div>
            <p class="search-status" role="status" />
            <div id={list} class="search-results" role="listbox" aria-label={t!(w, "search-results")} hidden=true />
            <div class="search-preview" />
            <p class="search-help">
                <span><kbd>{ "↑" }</kbd>{ " " }<kbd>{ "↓" }</kbd>{ " " }{ t!(w, "search-choose") }</span>
                <span><kbd>{ "Enter" }</kbd>{ " " }{ t!(w, "search-open") }</span>
                <span>{ t!(w, "search-log") }{ " " }<a href={links.page("your-cluster/")}>{ t!(w, "search-log-link") }</a></span>
            </p>
        </div>
    }
}
