//! Drives a browser through WebDriver, and always closes it.
//!
//! Tests find elements by `data-testid` and read `data-*` attributes (`web/TESTIDS.md`), never
//! classes or text.

mod driver;

use std::{
    fs,
    future::Future,
    path::{Path, PathBuf},
    time::{Duration, Instant},
};

use fantoccini::{
    Client, ClientBuilder, Locator,
    actions::{InputSource as _, KeyAction, KeyActions},
    elements::Element,
    error::CmdError,
    key::Key,
    wd::{TimeoutConfiguration, WebDriverCompatibleCommand},
};
use hyper_util::client::legacy::connect::HttpConnector;
use serde_json::{Value, json};
use tempfile::TempDir;
use url::Url;

use self::driver::{Driver, Engine};
use crate::paths;

/// How long a page may take for anything.
pub const TIMEOUT: Duration = Duration::from_secs(30);

/// One tab.
#[derive(Clone, Debug)]
pub struct Page {
    client: Client,
    downloads: PathBuf,
}

/// A viewport: width, height, and whether it emulates a phone.
#[derive(Clone, Copy, Debug)]
pub struct Window(pub u16, pub u16, pub bool);

/// A desktop browser.
pub const DESKTOP: Window = Window(1440, 900, false);
/// A phone.
pub const PHONE: Window = Window(390, 844, true);

/// Encodes bytes for WebDriver, which carries only text.
#[must_use]
pub fn base64(bytes: &[u8]) -> String {
    base64::Engine::encode(&base64::prelude::BASE64_STANDARD, bytes)
}

/// Opens a browser, runs `body` in its tab, and closes it. If `body` panics, a screenshot is saved
/// as `target/browser/<name>.png`.
pub fn drive<T: 'static, F: Future<Output = T> + 'static>(
    name: &str,
    window: &Window,
    body: impl FnOnce(Page) -> F,
) -> T {
    drive_in(false, name, *window, body)
}

/// As [`drive`], in a browser that can save files.
pub fn drive_with_downloads<T: 'static, F: Future<Output = T> + 'static>(
    name: &str,
    window: &Window,
    body: impl FnOnce(Page) -> F,
) -> T {
    drive_in(true, name, *window, body)
}

fn drive_in<T: 'static, F: Future<Output = T> + 'static>(
    saves_files: bool,
    name: &str,
    window: Window,
    body: impl FnOnce(Page) -> F,
) -> T {
    let folder = TempDir::new().unwrap();
    let driver = Driver::start(Engine::from_env(), folder.path());
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    let tasks = tokio::task::LocalSet::new();
    let outcome = tasks.block_on(&runtime, async {
        let page = Page::open(driver.port, saves_files, folder.path(), window).await;
        // A task of its own, because a task's panic comes back as a value.
        let outcome = tokio::task::spawn_local(body(page.clone())).await;
        if outcome.is_err() {
            page.save_screenshot(name).await;
        }
        // The driver may be gone already; it is killed below in any case.
        drop(page.client.close().await);
        outcome
    });
    drop(driver);
    match outcome {
        Ok(value) => value,
        Err(error) => std::panic::resume_unwind(error.into_panic()),
    }
}

/// A command of the `DevTools` protocol, which chromedriver passes on to the tab.
#[derive(Debug)]
struct DevToolsCommand(Value);

impl WebDriverCompatibleCommand for DevToolsCommand {
    fn endpoint(&self, base: &Url, session: Option<&str>) -> Result<Url, url::ParseError> {
        base.join(&format!("session/{}/goog/cdp/execute", session.unwrap_or_default()))
    }

    fn method_and_body(&self, _: &Url) -> (http::Method, Option<String>) {
        (http::Method::POST, Some(self.0.to_string()))
    }
}

impl Page {
    async fn open(port: u16, saves_files: bool, folder: &Path, window: Window) -> Self {
        let (engine, downloads) = (Engine::from_env(), folder.join("downloads"));
        let capabilities = engine.capabilities(folder, window, saves_files.then_some(&downloads));
        // With Nagle's algorithm, each small request would wait 40 ms for an ACK.
        let mut connector = HttpConnector::new();
        connector.set_nodelay(true);
        let client = ClientBuilder::new(connector)
            .capabilities(serde_json::from_value(capabilities).unwrap())
            .connect(&format!("http://127.0.0.1:{port}"))
            .await
            .expect("the driver opens a session");
        let page = Self { client, downloads };
        if engine != Engine::Chromium {
            page.resize(window).await;
        }
        page
    }

    /// Resizes the window around this viewport, as far as the browser allows.
    async fn resize(&self, Window(width, height, _): Window) {
        let toolbars = self.run("return Math.max(outerHeight - innerHeight, 0)", vec![]).await;
        let toolbars: u32 = serde_json::from_value(toolbars).unwrap();
        self.client.set_window_size(width.into(), u32::from(height) + toolbars).await.unwrap();
    }

    /// A file that the page has saved, as soon as it is whole; needs [`drive_with_downloads`].
    pub async fn download(&self, name: &str) -> Vec<u8> {
        // The browser writes under another name first.
        self.poll(&format!("{name} is saved"), async || fs::read(self.downloads.join(name)).ok())
            .await
    }

    /// Goes to an address.
    pub async fn goto(&self, url: &str) {
        self.client.goto(url).await.unwrap();
    }

    /// Sends a command of the `DevTools` protocol. Only Chromium has it.
    pub async fn devtools(&self, command: &str, params: Value) -> Value {
        let command = DevToolsCommand(json!({ "cmd": command, "params": params }));
        self.client.issue_cmd(command).await.unwrap()
    }

    /// Switches the pages' own scripts off. [`Page::run`] still works.
    pub async fn disable_javascript(&self) {
        self.devtools("Emulation.setScriptExecutionDisabled", json!({ "value": true })).await;
    }

    /// Directs all commands to this iframe, until the next [`Page::goto`].
    pub async fn enter_frame(&self, css: &str) {
        self.find(css).await.enter_frame().await.unwrap();
    }

    /// Lets [`Page::run_async`] take longer than the driver's 30 seconds.
    pub async fn set_script_timeout(&self, timeout: Duration) {
        let timeouts = TimeoutConfiguration::new(Some(timeout), None, None);
        self.client.update_timeouts(timeouts).await.unwrap();
    }

    /// The tab's address.
    pub async fn url(&self) -> String {
        self.client.current_url().await.unwrap().into()
    }

    /// The addresses of all files that the page has requested.
    pub async fn requests(&self) -> Vec<String> {
        let script = "return performance.getEntriesByType('resource').map((entry) => entry.name)";
        serde_json::from_value(self.run(script, vec![]).await).unwrap()
    }

    /// Loads the page again.
    pub async fn reload(&self) {
        self.client.refresh().await.unwrap();
    }

    /// Waits for the element and clicks it. It is scrolled to the centre first, because a fixed bar
    /// can cover it at an edge.
    pub async fn click(&self, css: &str) {
        let script = "const e = document.querySelector(arguments[0]); \
                      if (e !== null) e.scrollIntoView({ block: 'center' });";
        self.run(script, vec![json!(css)]).await;
        self.poll(&format!("a click on {css}"), async || {
            match self.client.find(Locator::Css(css)).await {
                Ok(element) => element.click().await.ok(),
                Err(_) => None,
            }
        })
        .await;
    }

    /// Types into a field, and ends with Enter.
    pub async fn enter(&self, css: &str, text: &str) {
        self.find(css).await.send_keys(&format!("{text}\u{e007}")).await.unwrap();
    }

    /// Presses a key, wherever the focus is.
    pub async fn key(&self, name: &str) {
        let script = "const e = document.activeElement || document.body; \
                      e.dispatchEvent(new KeyboardEvent('keydown', \
                        { key: arguments[0], bubbles: true, cancelable: true }));";
        self.run(script, vec![json!(name)]).await;
    }

    /// Types on the real keyboard, so that Tab moves the focus and Enter presses a button.
    pub async fn type_keys(&self, text: &str) {
        let strokes =
            text.chars().flat_map(|value| [KeyAction::Down { value }, KeyAction::Up { value }]);
        self.perform(strokes).await;
    }

    /// Presses Shift+Tab on the real keyboard.
    pub async fn shift_tab(&self) {
        let keys = [Key::Shift, Key::Tab].map(char::from);
        let down = keys.into_iter().map(|value| KeyAction::Down { value });
        self.perform(down.chain(keys.into_iter().rev().map(|value| KeyAction::Up { value }))).await;
    }

    async fn perform(&self, strokes: impl Iterator<Item = KeyAction>) {
        let actions = strokes.fold(KeyActions::new("keyboard".into()), KeyActions::then);
        self.client.perform_actions(actions).await.unwrap();
    }

    /// Chooses in a `<select>`.
    pub async fn select(&self, css: &str, value: &str) {
        self.find(css).await.select_by_value(value).await.unwrap();
    }

    /// The element that `css` selects, as soon as there is one.
    pub async fn find(&self, css: &str) -> Element {
        self.poll(css, async || self.client.find(Locator::Css(css)).await.ok()).await
    }

    /// How many elements `css` selects now.
    pub async fn count(&self, css: &str) -> usize {
        self.client.find_all(Locator::Css(css)).await.unwrap().len()
    }

    /// An attribute of the element that `css` selects now; `None` when either is missing.
    pub async fn attr(&self, css: &str, name: &str) -> Option<String> {
        let script = "const e = document.querySelector(arguments[0]); \
                      return e === null ? null : e.getAttribute(arguments[1]);";
        self.run(script, vec![json!(css), json!(name)]).await.as_str().map(str::to_owned)
    }

    /// An attribute that is a number.
    pub async fn number(&self, css: &str, name: &str) -> Option<u64> {
        self.attr(css, name).await?.parse().ok()
    }

    /// The text that a reader sees in the element that `css` selects now.
    pub async fn text(&self, css: &str) -> Option<String> {
        let script = "const e = document.querySelector(arguments[0]); \
                      return e === null ? null : e.innerText;";
        self.run(script, vec![json!(css)]).await.as_str().map(str::to_owned)
    }

    /// Waits until `css` selects something.
    pub async fn wait_for(&self, css: &str) {
        self.find(css).await;
    }

    /// Waits until `css` selects something, with a custom deadline.
    pub async fn wait_for_within(&self, css: &str, deadline: Duration) {
        let check = async || (self.count(css).await > 0).then_some(());
        self.poll_within(css, deadline, check).await;
    }

    /// Runs JavaScript; `return` gives the answer.
    pub async fn run(&self, script: &str, arguments: Vec<Value>) -> Value {
        self.client.execute(script, arguments).await.unwrap()
    }

    /// Runs JavaScript that answers through its last argument.
    ///
    /// # Errors
    /// What the browser says, e.g. that the script threw.
    pub async fn run_async(&self, script: &str, arguments: Vec<Value>) -> Result<Value, CmdError> {
        self.client.execute_async(script, arguments).await
    }

    /// Calls `check` until it returns a value.
    pub async fn poll<T>(&self, what: &str, check: impl AsyncFn() -> Option<T>) -> T {
        self.poll_within(what, TIMEOUT, check).await
    }

    /// As [`Page::poll`] with another deadline.
    pub async fn poll_within<T>(
        &self,
        what: &str,
        deadline: Duration,
        check: impl AsyncFn() -> Option<T>,
    ) -> T {
        let until = Instant::now() + deadline;
        loop {
            if let Some(found) = check().await {
                return found;
            }
            assert!(Instant::now() < until, "not within {deadline:?}: {what}");
            tokio::time::sleep(Duration::from_millis(30)).await;
        }
    }

    /// Saves a screenshot as `target/browser/<name>.png`.
    pub async fn save_screenshot(&self, name: &str) -> Option<PathBuf> {
        let path = paths::target().join("browser").join(format!("{name}.png"));
        let picture = self.client.screenshot().await.ok()?;
        fs::create_dir_all(path.parent()?).ok()?;
        fs::write(&path, picture).ok()?;
        eprintln!("a picture is in {}", path.display());
        Some(path)
    }
}

/// The selector of a `data-testid`.
#[must_use]
pub fn id(testid: &str) -> String {
    format!("[data-testid=\"{testid}\"]")
}

/// The selector of a `data-testid` with attributes: `with("node", &[("data-node", "7002")])`.
#[must_use]
pub fn with(testid: &str, attributes: &[(&str, &str)]) -> String {
    let mut css = id(testid);
    for (name, value) in attributes {
        css.push_str(&format!("[{name}=\"{value}\"]"));
    }
    css
}
