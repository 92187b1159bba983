//! Wrappers around browser APIs: time, URL, storage, clipboard, network, focus and workers. Only
//! this module and `paint` use `web_sys`.

mod attached;
mod frame;
pub mod iframe;
mod line_breaks;
pub mod location;
mod panic;
mod svg_export;
mod text_input;
mod user_file;
mod worker;

pub use attached::poll_live_cluster;
pub use frame::every_frame;
pub use line_breaks::insert_word_breaks;
pub use panic::install_panic_hook;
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

/// How long the object URL of a download stays valid.
const OBJECT_URL_LIFETIME_MS: u32 = 60_000;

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

/// Formats a Unix time as local time: `14:03:07`.
pub fn format_local_time(unix_ms: u64) -> String {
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

/// Whether a media query matches.
pub fn matches_media(query: &str) -> bool {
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

/// Opens a URL in a new window.
pub fn open_window(address: &str) {
    if let Some(window) = window() {
        // If an embedding page forbids pop-ups, the browser reports that itself.
        drop(window.open_with_url_and_target(address, "_blank"));
    }
}

/// Listens to an event of the window, for the lifetime of the page.
pub fn on_window(event: &'static str, callback: impl Fn() + 'static) {
    if let Some(window) = window() {
        EventListener::new(&window, event, move |_| callback()).forget();
    }
}

/// Listens to all key presses. A presentation clicker must work wherever the focus is.
pub fn on_key(callback: impl Fn(KeyboardEvent) + 'static) {
    if let Some(window) = window() {
        let options = EventListenerOptions::enable_prevent_default();
        EventListener::new_with_options(&window, "keydown", options, move |event| {
            if let Some(key) = event.dyn_ref::<KeyboardEvent>() {
                callback(key.clone());
            }
        })
        .forget();
    }
}

/// Calls `callback` with [`is_narrow`] whenever the window is resized.
pub fn on_resize(callback: impl Fn(bool) + 'static) {
    on_window("resize", move || callback(is_narrow()));
}

/// Whether the window is below the style sheets' breakpoint for phones.
pub fn is_narrow() -> bool {
    matches_media("(max-width: 1023px)")
}

/// The storage for a key. In a class, lesson progress is per tab: otherwise a teacher who opens the
/// student view in a second tab would move the whole class.
fn storage(key: &str) -> Option<Storage> {
    let (window, is_per_tab) =
        (window()?, key.starts_with("lesson-") && iframe::class_window().is_some());
    if is_per_tab { window.session_storage() } else { window.local_storage() }.ok()?
}

/// Reads a stored value.
pub fn load(key: &str) -> Option<String> {
    storage(key)?.get_item(&format!("slotscope-{key}")).ok()?
}

/// Stores a value. Returns false if the browser refuses, where `gloo-storage` would panic.
pub fn store(key: &str, value: &str) -> bool {
    storage(key).is_some_and(|storage| storage.set_item(&format!("slotscope-{key}"), value).is_ok())
}

/// Copies text to the clipboard, and calls `on_denied` if the browser refuses.
pub fn copy(text: &str, on_denied: impl FnOnce() + 'static) {
    let clipboard = window().map(|window| window.navigator().clipboard());
    // Only secure contexts have a clipboard, and plain HTTP from another host is not one.
    let Some(clipboard) = clipboard.filter(|found| !AsRef::<JsValue>::as_ref(found).is_undefined())
    else {
        return on_denied();
    };
    let done = clipboard.write_text(text);
    wasm_bindgen_futures::spawn_local(async move {
        if JsFuture::from(done).await.is_err() {
            on_denied();
        }
    });
}

/// Offers bytes as a download.
pub fn download(name: &str, bytes: &[u8]) {
    let parts = js_sys::Array::of1(&js_sys::Uint8Array::from(bytes));
    let element = document().and_then(|d| d.create_element("a").ok());
    let link = element.and_then(|e| e.dyn_into::<HtmlElement>().ok());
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
        Timeout::new(OBJECT_URL_LIFETIME_MS, free).forget();
    }
}

/// Reads the file that was chosen in a field.
pub fn read_file(event: &yew::Event, callback: impl FnOnce(String) + 'static) {
    let field = event.target().and_then(|t| t.dyn_into::<HtmlInputElement>().ok());
    let Some(file) = field.and_then(|field| field.files()?.get(0)) else { return };
    wasm_bindgen_futures::spawn_local(async move {
        if let Some(text) = JsFuture::from(file.text()).await.ok().and_then(|text| text.as_string())
        {
            callback(text);
        }
    });
}

/// The URL of a file of this build. Each build has its own folder.
pub fn asset_url(path: &str) -> String {
    let folder = html_attribute("data-files").unwrap_or_default();
    format!("{folder}{path}")
}

/// Why a file of this build could not be loaded.
#[derive(Debug, thiserror::Error)]
pub enum FetchError {
    #[error(transparent)]
    Network(#[from] gloo_net::Error),
    #[error("{path}: {status}")]
    Status { path: String, status: u16 },
    #[error(transparent)]
    Utf8(#[from] std::string::FromUtf8Error),
    #[error("{0}")]
    Decode(postcard::Error),
}

/// Fetches a file of this build.
pub async fn fetch(path: &str) -> Result<Vec<u8>, FetchError> {
    let response = Request::get(&asset_url(path)).send().await?;
    if !response.ok() {
        return Err(FetchError::Status { path: path.into(), status: response.status() });
    }
    Ok(response.binary().await?)
}

/// A seed for a run.
pub fn random_seed() -> u64 {
    // Small enough to be read aloud in a class.
    #[expect(
        clippy::cast_possible_truncation,
        clippy::cast_sign_loss,
        reason = "between 0 and 999999"
    )]
    let seed = (js_sys::Math::random() * 1_000_000.0) as u64;
    seed
}

fn html_attribute(name: &str) -> Option<String> {
    document()?.document_element()?.get_attribute(name)
}

/// Sets the root attributes that style sheets, scripts and assistive technology read.
pub fn set_html_attributes(attributes: &[(&str, &str)]) {
    let Some(html) = document().and_then(|document| document.document_element()) else { return };
    for (name, value) in attributes {
        if html.get_attribute(name).as_deref() != Some(value) {
            html.set_attribute(name, value).unwrap_or(());
        }
    }
}

/// Sets the title of the window.
pub fn set_title(title: &str) {
    if let Some(document) = document().filter(|document| document.title() != title) {
        document.set_title(title);
    }
}

fn select(selector: &str) -> Option<Element> {
    document()?.query_selector(selector).ok()?
}

/// Whether an element matches.
pub fn exists(selector: &str) -> bool {
    select(selector).is_some()
}

/// Removes the first element that matches.
pub fn remove(selector: &str) {
    if let Some(element) = select(selector) {
        element.remove();
    }
}

/// Reveals the document's message that the live page could not start.
pub fn show_start_failure(error: &str) {
    set_html_attributes(&[("data-failure", "start")]);
    if let Some(element) = select("#missing samp") {
        element.set_text_content(Some(error));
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
    element
        .and_then(|found| found.dyn_into::<HtmlElement>().ok())
        .is_some_and(|found| found.blur().is_ok())
}

/// Scrolls an element to its end.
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

/// The value of the `<input>` or `<textarea>` that an event came from.
pub fn value_of_input(event: &yew::InputEvent) -> String {
    let value = event.target().and_then(|t| js_sys::Reflect::get(&t, &"value".into()).ok());
    value.and_then(|value| value.as_string()).unwrap_or_default()
}

/// Selects the text of a field, so that typing replaces it.
pub fn select_all(event: &yew::FocusEvent) {
    if let Some(input) = event.target().and_then(|t| t.dyn_into::<HtmlInputElement>().ok()) {
        input.select();
    }
}

/// Whether a key belongs to the element it was pressed in rather than to the page.
pub fn is_key_for_target(event: &KeyboardEvent) -> bool {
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
            // A slider uses only its navigation keys. Other inputs use all keys.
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
