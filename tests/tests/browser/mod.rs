//! Browser tests in Chromium, covering the lab, the lessons and the layout of every screen.
//!
//! The real binary serves the page. Tests select elements by `data-testid` and read their
//! attributes (`web/TESTIDS.md`). A mutation observer records transient states, such as a
//! candidate's votes, that polling could miss.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

mod addresses;
mod answers;
mod attach;
mod class;
mod class_drill;
mod cluster_import;
mod code_page;
mod course_flow;
mod drills;
mod embedding;
mod file_server;
mod files;
mod hosting;
mod keyboard;
mod lab;
mod lab_actions;
mod lab_applications;
mod lab_results;
mod lesson_figures;
mod lessons;
mod logs;
mod offline;
mod overlap;
mod releases;
mod repairs;
mod screens;
mod search;
mod site;
mod terminal;
mod third_language;
mod versions;
mod why;

use serde_json::json;
use slotscope_tests::{browser::Page, site::Lab};

/// Selects the app once it has replaced the prerendered page.
const LIVE_APP: &str = "body:not(:has(#prerendered)) [data-testid=app][data-live=true]";

/// Opens a live page and waits for the app.
async fn open(page: &Page, url: &str, lang: &str) {
    page.goto(url).await;
    page.wait_for(&format!("{LIVE_APP}[data-lang={lang}]")).await;
}

/// Loads a live page again and waits for the app.
async fn reload(page: &Page) {
    page.reload().await;
    page.wait_for(LIVE_APP).await;
}

/// Navigates the running app to a `#/` route, without loading a page.
async fn go(page: &Page, fragment: &str) {
    page.run("location.hash = arguments[0]", vec![json!(fragment)]).await;
}

fn is_han(c: char) -> bool {
    ('\u{4e00}'..='\u{9fff}').contains(&c)
}
