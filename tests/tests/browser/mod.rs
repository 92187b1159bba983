//! Browser tests in Chromium, covering the lab, the lessons and the layout of every screen.
//!
//! The real binary serves the page. Tests select elements by `data-testid` and read their
//! attributes (`web/TESTIDS.md`). A mutation observer records transient states, such as a
//! candidate's votes, that polling could miss.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

mod attach;
mod class;
mod class_drill;
mod cluster_import;
mod course_flow;
mod drills;
mod files;
mod hosting;
mod lab;
mod lab_actions;
mod lessons;
mod logs;
mod releases;
mod repairs;
mod screens;
mod third_language;
mod versions;
mod why;

use std::{path::Path, process::Command, time::Duration};

use slotscope_tests::{
    browser::{Page, with},
    paths, ports,
    process::{Process, wait_for},
};
use tempfile::TempDir;

/// `slotscope lab` on a free port.
struct Lab {
    address: String,
    _process: Process,
    _folder: TempDir,
}

impl Lab {
    fn start() -> Self {
        Self::with_dist(Some(paths::dist()))
    }

    /// Serves the page in `dist`, or the page embedded in the binary if `dist` is `None`.
    fn with_dist(dist: Option<&Path>) -> Self {
        let folder = TempDir::new().unwrap();
        let port = ports::free().to_string();
        let mut command = Command::new(paths::slotscope());
        command.args(["lab", "--no-open", "--port", &port]);
        if let Some(dist) = dist {
            command.arg("--dist").arg(dist);
        }
        let mut process = Process::spawn("lab", &mut command, folder.path());
        let address = wait_for("the lab prints its address", Duration::from_secs(20), || {
            assert_eq!(process.exit_status(), None, "{}", process.log());
            let log = process.log();
            let rest = &log[log.find("http://127.0.0.1:")?..];
            // The line must be complete.
            let (line, _) = rest.split_once('\n')?;
            line.split_whitespace().next().map(|url| url.trim_end_matches('/').to_owned())
        });
        Self { address, _process: process, _folder: folder }
    }

    /// Returns the URL of a route, with reduced motion.
    fn url(&self, lang: &str, route: &str) -> String {
        format!("{}/?lang={lang}&motion=reduced#/{route}", self.address)
    }
}

/// Opens the page and waits until the app has mounted.
async fn open(page: &Page, url: &str, lang: &str) {
    page.goto(url).await;
    page.wait_for(&with("app", &[("data-lang", lang)])).await;
}

fn is_han(c: char) -> bool {
    ('\u{4e00}'..='\u{9fff}').contains(&c)
}
