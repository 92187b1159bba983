//! Starts the WebDriver server of Chromium, Firefox or WebKit.

use std::{env, fs, net::TcpStream, path::Path, process::Command};

use serde_json::{Value, json};

use super::{TIMEOUT, Window};
use crate::{
    ports,
    process::{Process, wait_for},
};

/// Debian's headless shell starts faster than the full browser, but cannot save files.
const HEADLESS_SHELL: &str = "/usr/lib/chromium/chromium-headless-shell";

/// A browser engine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Engine {
    Chromium,
    Firefox,
    WebKit,
}

impl Engine {
    /// The engine that `SLOTSCOPE_BROWSER` names, or else Chromium.
    pub fn from_env() -> Self {
        match env::var("SLOTSCOPE_BROWSER").as_deref() {
            Ok("chromium") | Err(_) => Self::Chromium,
            Ok("firefox") => Self::Firefox,
            Ok("webkit") => Self::WebKit,
            Ok(other) => panic!("SLOTSCOPE_BROWSER is chromium, firefox or webkit, not {other}"),
        }
    }

    /// The capabilities of a new session. Only Chromium emulates a phone and saves files.
    pub fn capabilities(self, folder: &Path, window: Window, downloads: Option<&Path>) -> Value {
        match self {
            Self::Chromium => chromium_capabilities(folder, window, downloads),
            Self::Firefox => json!({ "moz:firefoxOptions": { "args": ["-headless"] } }),
            Self::WebKit => json!({}),
        }
    }
}

fn chromium_capabilities(folder: &Path, window: Window, downloads: Option<&Path>) -> Value {
    let Window(width, height, mobile) = window;
    let mut options = json!({ "args": [
        "--headless", "--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run",
        "--disable-background-networking", "--disable-component-update", "--disable-sync",
        "--disable-dev-shm-usage",
        format!("--user-data-dir={}", folder.join("profile").display()),
    ], "mobileEmulation": { "deviceMetrics": {
        "width": width, "height": height, "pixelRatio": 1.0, "touch": mobile, "mobile": mobile,
    }}});
    if let Some(downloads) = downloads {
        options["prefs"] = json!({ "download.default_directory": downloads });
    } else if Path::new(HEADLESS_SHELL).exists() {
        options["binary"] = json!(HEADLESS_SHELL);
        return json!({ "browserName": "chrome-headless-shell", "goog:chromeOptions": options });
    }
    json!({ "goog:chromeOptions": options })
}

/// A WebDriver server. Dropping it also ends every browser that it started.
#[derive(Debug)]
pub(super) struct Driver {
    process: Process,
    pub port: u16,
}

impl Driver {
    pub fn start(engine: Engine, folder: &Path) -> Self {
        let port = ports::free();
        let program = match engine {
            Engine::Chromium => "chromedriver",
            Engine::Firefox => "geckodriver",
            Engine::WebKit => "WebKitWebDriver",
        };
        let mut command = Command::new(program);
        let process = Process::spawn(program, command.arg(format!("--port={port}")), folder);
        wait_for("the driver listens", TIMEOUT, || TcpStream::connect(("127.0.0.1", port)).ok());
        Self { process, port }
    }
}

impl Drop for Driver {
    fn drop(&mut self) {
        // A driver that is killed leaves its browser behind, so the browser goes first.
        for pid in children(self.process.pid()) {
            drop(Command::new("kill").args(["-9", &pid.to_string()]).output());
        }
    }
}

/// The processes that `parent` started, by the kernel's own list.
fn children(parent: u32) -> Vec<u32> {
    let list = fs::read_to_string(format!("/proc/{parent}/task/{parent}/children"));
    let list = list.unwrap_or_default();
    list.split_whitespace().filter_map(|pid| pid.parse().ok()).collect()
}
