//! The browser's address and history. Callers name a route by its fragment: see `model::url`.

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::{JsCast as _, JsValue};
use web_sys::{Element, Event, MouseEvent};
use yew::Callback;

use super::{html_attribute, iframe, window};
use crate::{
    i18n::Lang,
    model::{EMBED_PATH, Links, Query, fragment_to_url, url_to_fragment},
};

/// The links of this document.
pub fn links(lang: Lang) -> Links {
    Links {
        root: html_attribute("data-root").unwrap_or_default(),
        files: super::asset_url(""),
        lang,
        uses_fragments: is_embedded() || iframe::class_window().is_some(),
    }
}

/// Splits an absolute URL of this site into its language, and the path and hash below that.
fn split(href: &str) -> Option<(Option<Lang>, String)> {
    let below_root = href.strip_prefix(&html_attribute("data-root")?)?;
    let (path, hash) = below_root.split_once('#').unwrap_or((below_root, ""));
    let path = path.split('?').next()?;
    let in_language =
        path.split_once('/').and_then(|(id, rest)| Some((Some(Lang::of_id(id)?), rest)));
    let (lang, path) = in_language.unwrap_or((None, path));
    Some((lang, format!("{path}#{hash}")))
}

fn current() -> Option<(Option<Lang>, String)> {
    split(&window()?.location().href().ok()?)
}

/// The language in the path. The root page has none.
pub fn language() -> Option<Lang> {
    current()?.0
}

/// Whether the address is one for embedding.
pub fn is_embedded() -> bool {
    Query(&super::query()).value("embed") == Some("yes")
        || current().is_some_and(|(_, url)| url.starts_with(EMBED_PATH))
}

/// The route that the address names.
pub fn route_fragment() -> String {
    current().and_then(|(_, url)| url_to_fragment(&url)).unwrap_or_else(super::fragment)
}

/// The address of a route. It keeps the options in the query; the language moves into the path.
fn address(links: &Links, fragment: &str) -> String {
    if links.uses_fragments {
        return fragment.into();
    }
    let (query, mut url) = (super::query(), links.page(&fragment_to_url(fragment)));
    let options: Vec<&str> =
        query.split(['?', '&']).filter(|it| !it.is_empty() && !it.starts_with("lang=")).collect();
    if !options.is_empty() {
        url.insert_str(url.find('#').unwrap_or(url.len()), &format!("?{}", options.join("&")));
    }
    url
}

/// Adds a history entry for a route. No event follows.
pub fn push(links: &Links, fragment: &str) {
    if let Some(window) = window()
        && let Ok(history) = window.history()
    {
        // A sandboxed frame may not change its URL. The page works without that.
        history.push_state_with_url(&JsValue::NULL, "", Some(&address(links, fragment))).ok();
        window.scroll_to_with_x_and_y(0.0, 0.0);
    }
}

/// Replaces the current history entry. No event follows.
pub fn replace(links: &Links, fragment: &str) {
    if let Some(history) = window().and_then(|window| window.history().ok()) {
        history.replace_state_with_url(&JsValue::NULL, "", Some(&address(links, fragment))).ok();
    }
}

/// Listens to Back, Forward and changes of the hash.
pub fn on_change(callback: Callback<String>) {
    super::on_window("popstate", move || callback.emit(route_fragment()));
}

/// Takes over clicks on links to live pages, so that the run on the stage survives them.
pub fn on_link(callback: Callback<String>) {
    let Some(window) = window() else { return };
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(&window, "click", options, move |event| {
        if let Some(fragment) = clicked_route(event) {
            event.prevent_default();
            callback.emit(fragment);
        }
    })
    .forget();
}

fn clicked_route(event: &Event) -> Option<String> {
    let click: &MouseEvent = event.dyn_ref()?;
    if click.default_prevented()
        || click.ctrl_key()
        || click.meta_key()
        || click.shift_key()
        || click.alt_key()
    {
        return None;
    }
    let link = event
        .target()?
        .dyn_into::<Element>()
        .ok()?
        .closest("a:not([target], [download])")
        .ok()??;
    let (lang, url) = split(&link.get_attribute("href")?)?;
    url_to_fragment(&url).filter(|_| lang == language())
}
