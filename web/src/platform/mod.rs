//! The browser: clock, address, storage, clipboard, network, focus. Together with `paint` the
//! only place that names `web_sys`.

mod attached;
mod frame;
pub mod iframe;
mod line_breaks;
mod panic;
mod svg_export;
mod text_input;
mod user_file;
mod worker;

pub use attached::attached;
pub use frame::every_frame;
pub use line_breaks::phrased;
pub use panic::show_panics;
pub use svg_export::stage_svg;
pub use text_input::TextInput;
pub use user_file::UserFile;
pub use worker::Worker;

use gloo_events::{EventListener, EventListenerOptions};
use gloo_net::http::Request;
use gloo_timers::callback::Timeout;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{
    Blob, Document, Element, HtmlElement, HtmlInputElement, HtmlSelectElement, KeyboardEvent,
    Storage, Url, Window,
};

/// A file that is being saved is kept in memory for so long.
const SAVED_AFTER_MS: u32 = 60_000;

fn window() -> Option<Window> {
    web_sys::window()
}

fn document() -> Option<Document> {
    window()?.document()
}

/// The element the page is mounted on.
pub fn root() -> Option<Element> {
    document()?.get_element_by_id("slotscope")
}

/// Milliseconds of screen time.
pub fn now_ms() -> f64 {
    window().and_then(|w| w.performance()).map_or(0.0, |p| p.now())
}

/// A moment on the clock of the reader's wall: `14:03:07`.
pub fn time_of(unix_ms: u64) -> String {
    // Exact for more than a hundred thousand years.
    #[expect(clippy::cast_precision_loss, reason = "a time in milliseconds")]
    let date = js_sys::Date::new(&JsValue::from_f64(unix_ms as f64));
    String::from(date.to_time_string()).chars().take(8).collect()
}

/// The languages the reader prefers, best first.
pub fn languages() -> Vec<String> {
    let Some(navigator) = window().map(|w| w.navigator()) else { return Vec::new() };
    navigator.languages().iter().filter_map(|l| l.as_string()).collect()
}

/// Whether a media query holds.
pub fn media(query: &str) -> bool {
    let list = window().and_then(|w| w.match_media(query).ok().flatten());
    list.is_some_and(|l| l.matches())
}

/// The part of the address from `#` on.
pub fn fragment() -> String {
    window().and_then(|w| w.location().hash().ok()).unwrap_or_default()
}

/// The part of the address from `?` to `#`.
pub fn query() -> String {
    window().and_then(|w| w.location().search().ok()).unwrap_or_default()
}

/// Puts `fragment` into the address, as a new page of the history.
pub fn go_to(fragment: &str) {
    if let Some(window) = window() {
        let location = window.location();
        // The address of one situation leads on to the lab: kept, it would catch whoever goes back.
        let leads_on = location.hash().is_ok_and(|now| now.starts_with("#/situations/"));
        // A refused address (a frame without permission) leaves the page as it is.
        let went = if leads_on { location.replace(fragment) } else { location.set_hash(fragment) };
        went.unwrap_or(());
    }
}

/// The whole address with another fragment.
pub fn address_with(fragment: &str) -> String {
    let href = window().and_then(|w| w.location().href().ok()).unwrap_or_default();
    format!("{}{fragment}", href.split('#').next().unwrap_or(""))
}

/// The address of the page with another end, from `?` on.
pub fn address_of(end: &str) -> String {
    let href = window().and_then(|w| w.location().href().ok()).unwrap_or_default();
    format!("{}{end}", href.split(['?', '#']).next().unwrap_or(""))
}

/// Opens an address in a window of its own.
pub fn open(address: &str) {
    if let Some(window) = window() {
        // Where an article's frame may open no window, the browser says so.
        drop(window.open_with_url_and_target(address, "_blank"));
    }
}

/// Calls `then` whenever something happens to the window, as long as the page lives.
fn on_window(event: &'static str, then: impl Fn() + 'static) {
    if let Some(window) = window() {
        EventListener::new(&window, event, move |_| then()).forget();
    }
}

/// Calls `then` with each key that is pressed, wherever the focus is: a clicker knows nothing of it.
pub fn on_key(then: impl Fn(KeyboardEvent) + 'static) {
    if let Some(window) = window() {
        let options = EventListenerOptions::enable_prevent_default();
        EventListener::new_with_options(&window, "keydown", options, move |event| {
            if let Some(key) = event.dyn_ref::<KeyboardEvent>() {
                then(key.clone());
            }
        })
        .forget();
    }
}

/// Calls `then` whenever the fragment changes.
pub fn on_fragment(then: impl Fn(String) + 'static) {
    on_window("hashchange", move || then(fragment()));
}

/// Calls `then` whenever the window may have become narrow, or wide.
pub fn on_resize(then: impl Fn(bool) + 'static) {
    on_window("resize", move || then(is_narrow()));
}

/// Whether this is the window of a phone, as the style sheets see it.
pub fn is_narrow() -> bool {
    media("(max-width: 1023px)")
}

/// Where something is kept. In a class progress stays in its tab: a teacher who looks at the class as a student
/// does, in another tab of the same browser, would otherwise lead everybody to there.
fn storage(key: &str) -> Option<Storage> {
    let (window, is_of_tab) =
        (window()?, key.starts_with("lesson-") && iframe::class_window().is_some());
    if is_of_tab { window.session_storage() } else { window.local_storage() }.ok()?
}

/// A setting kept from an earlier visit.
pub fn remembered(key: &str) -> Option<String> {
    storage(key)?.get_item(&format!("slotscope-{key}")).ok()?
}

/// Keeps something for the next visit; false when the browser refuses. (`gloo-storage` would end
/// the page there.)
pub fn remember(key: &str, value: &str) -> bool {
    storage(key).is_some_and(|storage| storage.set_item(&format!("slotscope-{key}"), value).is_ok())
}

/// Puts text into the clipboard, or says that the browser did not let it.
pub fn copy(text: &str, refused: impl FnOnce() + 'static) {
    let clipboard = window().map(|window| window.navigator().clipboard());
    // Pages served over plain http from elsewhere have no clipboard.
    let Some(clipboard) = clipboard.filter(|one| !AsRef::<JsValue>::as_ref(one).is_undefined())
    else {
        return refused();
    };
    let done = clipboard.write_text(text);
    wasm_bindgen_futures::spawn_local(async move {
        if JsFuture::from(done).await.is_err() {
            refused();
        }
    });
}

/// Saves bytes as a file.
pub fn save(name: &str, bytes: &[u8]) {
    let parts = js_sys::Array::of1(&js_sys::Uint8Array::from(bytes));
    let made = document().and_then(|d| d.create_element("a").ok());
    let link = made.and_then(|e| e.dyn_into::<HtmlElement>().ok());
    let file = Blob::new_with_u8_array_sequence(&parts);
    let address = file.and_then(|file| Url::create_object_url_with_blob(&file));
    if let (Some(link), Ok(address)) = (link, address) {
        if link.set_attribute("href", &address).is_ok()
            && link.set_attribute("download", name).is_ok()
        {
            link.click();
        }
        // The browser has begun to read it by then.
        let free = move || Url::revoke_object_url(&address).unwrap_or(());
        Timeout::new(SAVED_AFTER_MS, free).forget();
    }
}

/// Reads the file that was chosen in a field.
pub fn read_file(event: &yew::Event, then: impl FnOnce(String) + 'static) {
    let field = event.target().and_then(|t| t.dyn_into::<HtmlInputElement>().ok());
    let Some(file) = field.and_then(|field| field.files()?.get(0)) else { return };
    wasm_bindgen_futures::spawn_local(async move {
        if let Some(text) = JsFuture::from(file.text()).await.ok().and_then(|text| text.as_string())
        {
            then(text);
        }
    });
}

/// The address of a file of this build: they lie in a folder with a name of its own.
pub fn file(path: &str) -> String {
    let folder = root().and_then(|root| root.get_attribute("data-files")).unwrap_or_default();
    format!("{folder}{path}")
}

/// Fetches a file of this build.
pub async fn fetch(path: &str) -> Result<Vec<u8>, String> {
    let answer = Request::get(&file(path)).send().await.map_err(|error| error.to_string())?;
    if !answer.ok() {
        return Err(format!("{path}: {}", answer.status()));
    }
    answer.binary().await.map_err(|error| error.to_string())
}

/// A seed for a run.
pub fn seed() -> u64 {
    // Small enough to be read aloud in a class.
    #[expect(
        clippy::cast_possible_truncation,
        clippy::cast_sign_loss,
        reason = "between 0 and 999999"
    )]
    let seed = (js_sys::Math::random() * 1_000_000.0) as u64;
    seed
}

/// What the style sheets and assistive tools need to know of the whole document.
pub fn dress(lang: &str, theme: &str, profile: &str, still: bool, title: &str) {
    let Some(document) = document() else { return };
    document.set_title(title);
    let Some(html) = document.document_element() else { return };
    let motion = if still { "reduced" } else { "full" };
    for (name, value) in
        [("lang", lang), ("data-theme", theme), ("data-profile", profile), ("data-motion", motion)]
    {
        if html.get_attribute(name).as_deref() != Some(value) {
            html.set_attribute(name, value).unwrap_or(());
        }
    }
}

/// Moves the focus to the node with this port.
pub fn focus_node(port: u16) {
    let found = document()
        .and_then(|d| d.query_selector(&format!("[data-testid=node][data-node='{port}']")).ok()?);
    if let Some(element) = found.and_then(|e| e.dyn_into::<web_sys::SvgElement>().ok()) {
        element.focus().unwrap_or(());
    }
}

/// Moves the focus to the element with this id.
pub fn focus_id(id: &str) {
    let found = document().and_then(|d| d.get_element_by_id(id));
    if let Some(element) = found.and_then(|e| e.dyn_into::<HtmlElement>().ok()) {
        element.focus().unwrap_or(());
    }
}

/// Scrolls until the element with this id is in sight.
pub fn scroll_to(id: &str) {
    if let Some(element) = document().and_then(|d| d.get_element_by_id(id)) {
        element.scroll_into_view_with_bool(false);
    }
}

/// Scrolls an element to its beginning.
pub fn scroll_to_top(selector: &str) {
    if let Some(element) = document().and_then(|d| d.query_selector(selector).ok()?) {
        element.set_scroll_top(0);
    }
}

/// Takes the focus from an element; false if there is none.
pub fn blur(selector: &str) -> bool {
    let element = document().and_then(|d| d.query_selector(selector).ok()?);
    element.and_then(|one| one.dyn_into::<HtmlElement>().ok()).is_some_and(|one| one.blur().is_ok())
}

/// Shows the end of what scrolls there.
pub fn scroll_to_end(selector: &str) {
    if let Some(element) = document().and_then(|d| d.query_selector(selector).ok()?) {
        element.set_scroll_top(element.scroll_height());
    }
}

/// The value of the field that an event came from.
pub fn value_of(event: &yew::Event) -> String {
    let Some(target) = event.target() else { return String::new() };
    match target.dyn_into::<HtmlInputElement>() {
        Ok(input) => input.value(),
        Err(target) => {
            target.dyn_into::<HtmlSelectElement>().map(|s| s.value()).unwrap_or_default()
        }
    }
}

/// The value of the field that an input event came from: one line, or many.
pub fn value_of_input(event: &yew::InputEvent) -> String {
    let value = event.target().and_then(|t| js_sys::Reflect::get(&t, &"value".into()).ok());
    value.and_then(|value| value.as_string()).unwrap_or_default()
}

/// What stands in the field in which a key was pressed.
pub fn value_of_key(event: &KeyboardEvent) -> String {
    let target = event.target().and_then(|t| t.dyn_into::<HtmlInputElement>().ok());
    target.map(|input| input.value()).unwrap_or_default()
}

/// Marks the whole content of a field, so that typing takes its place.
pub fn select_all(event: &yew::FocusEvent) {
    if let Some(input) = event.target().and_then(|t| t.dyn_into::<HtmlInputElement>().ok()) {
        input.select();
    }
}

/// Whether a key belongs to the element it was pressed in rather than to the page.
pub fn key_is_taken(event: &KeyboardEvent) -> bool {
    // The browser closes an open menu by itself.
    let open = document().and_then(|d| d.query_selector(":popover-open").ok()?);
    if event.key() == "Escape" && open.is_some() {
        return true;
    }
    let Some(element) = event.target().and_then(|t| t.dyn_into::<Element>().ok()) else {
        return false;
    };
    let tag = element.tag_name();
    let key = event.key();
    match tag.to_ascii_uppercase().as_str() {
        "INPUT" => {
            // A slider keeps its own arrows; an answer keeps its arrows and Space.
            let kind = element.get_attribute("type").unwrap_or_default();
            kind != "range" || key.starts_with("Arrow") || key == "Home" || key == "End"
        }
        "SELECT" | "TEXTAREA" => true,
        "BUTTON" | "A" | "SUMMARY" => key == " " || key == "Enter",
        _ => false,
    }
}

/// An attribute of the event's target, or of its closest ancestor that has the attribute.
pub fn attribute_at(event: &yew::Event, name: &str) -> Option<String> {
    let target: Element = event.target()?.unchecked_into();
    target.closest(&format!("[{name}]")).ok()??.get_attribute(name)
}

/// Today's year and month (from 1), in local time.
pub fn year_month() -> (u16, u8) {
    let today = js_sys::Date::new_0();
    (today.get_full_year().try_into().unwrap_or(0), (today.get_month() + 1).try_into().unwrap_or(1))
}

/// Replaces the URL's fragment, without a history entry or a `hashchange` event.
pub fn replace_fragment(fragment: &str) {
    if let Some(history) = window().and_then(|window| window.history().ok()) {
        // A sandboxed frame may not change its URL. The page works without that.
        history.replace_state_with_url(&JsValue::NULL, "", Some(fragment)).unwrap_or(());
    }
}
