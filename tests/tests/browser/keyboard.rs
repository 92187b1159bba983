//! Lessons, the Lab, a drill and search, used with real key presses and no pointer.
//!
//! `cargo lab-test firefox webkit` runs these in the other engines. They leave screenshots in
//! `target/browser`.

use std::env;

use serde_json::json;
use slotscope_tests::browser::{self, DESKTOP, Page, id, with};

use super::{
    Lab, lab::SCENARIO_TIMEOUT, lab_actions::wait_for_success, open, screens::check_layout,
};

const TAB: &str = "\u{e004}";
const ENTER: &str = "\u{e007}";
const ESCAPE: &str = "\u{e00c}";
const HOME: &str = "\u{e011}";
const UP: &str = "\u{e013}";

/// Moves the focus to an element with Tab or Shift+Tab, whichever leads towards it.
async fn tab_to(page: &Page, css: &str) {
    let is_behind = "const [from, to] = [document.activeElement, document.querySelector(arguments[0])];
        return from === to ? null : Boolean(from.compareDocumentPosition(to) & Node.DOCUMENT_POSITION_PRECEDING)";
    page.wait_for(css).await;
    for _ in 0..80 {
        match page.run(is_behind, vec![json!(css)]).await.as_bool() {
            None => return,
            Some(true) => page.shift_tab().await,
            Some(false) => page.type_keys(TAB).await,
        }
    }
    panic!("Tab does not reach {css}");
}

async fn press(page: &Page, css: &str) {
    tab_to(page, css).await;
    page.type_keys(ENTER).await;
}

async fn press_each(page: &Page, test_ids: &[&str]) {
    for test_id in test_ids {
        press(page, &id(test_id)).await;
    }
}

async fn inspect(page: &Page, name: &str) {
    let engine = env::var("SLOTSCOPE_BROWSER").unwrap_or_else(|_| "chromium".into());
    page.save_screenshot(&format!("{engine}-{name}")).await;
    let mut problems = Vec::new();
    check_layout(page, name, &mut problems).await;
    assert!(problems.is_empty(), "{problems:#?}");
}

async fn wait_for_output(page: &Page, text: &str) {
    let has_it = async || page.text(&id("terminal-panel")).await?.contains(text).then_some(());
    page.poll_within(text, SCENARIO_TIMEOUT, has_it).await;
}

#[test]
fn a_question_is_answered_and_a_task_is_failed_and_then_passed() {
    let lab = Lab::start();
    let (question, task) = (lab.url("zh", "learn/05?at=ask"), lab.url("en", "learn/05?at=turn"));
    browser::drive("keyboard-lesson", &DESKTOP, |page| async move {
        open(&page, &question, "zh").await;
        press(&page, &id("lesson-answer")).await;
        page.wait_for(&with("lesson-choice", &[("data-mark", "wrong")])).await;
        inspect(&page, "question").await;

        open(&page, &task, "en").await;
        let act = async |action: &str| {
            let button = with("lesson-action", &[("data-action", action)]);
            press(&page, &button).await;
            page.wait_for(&format!("[data-moving=false] {button} {}", id("press-order"))).await;
        };
        act("0").await;
        act("1").await;
        page.wait_for(&with("check", &[("data-state", "failed")])).await;
        inspect(&page, "task").await;
        press(&page, &id("begin-again")).await;
        page.wait_for(&format!("[data-moving=false] {}[data-state=open]", id("check"))).await;
        act("3").await;
        page.wait_for(&with("check", &[("data-state", "passed")])).await;
        press(&page, &id("lesson-main")).await;
        page.wait_for(&with("lesson", &[("data-screen", "busy")])).await;
    });
}

#[test]
fn a_cluster_is_grown_partitioned_rewound_and_shared() {
    let lab = Lab::start();
    let url = lab.url("en", "lab");
    browser::drive("keyboard-lab", &DESKTOP, |page| async move {
        open(&page, &url, "en").await;
        tab_to(&page, &id("console-line")).await;
        page.type_keys(&format!("cluster keysl{TAB}foo{ENTER}")).await;
        wait_for_output(&page, "12182").await;
        page.type_keys(&format!("{UP}bar{ENTER}")).await;
        wait_for_output(&page, "12325").await;

        press_each(&page, &["menu-cluster", "action-add-shard"]).await;
        wait_for_success(&page, "add-shard").await;
        page.type_keys(ESCAPE).await;
        page.type_keys("1").await;
        press_each(&page, &["action-wall", "wall-apply"]).await;
        let promoted = with("node", &[("data-node", "7003"), ("data-role", "master")]);
        page.wait_for_within(&promoted, SCENARIO_TIMEOUT).await;
        inspect(&page, "lab").await;

        tab_to(&page, &id("time-slider")).await;
        page.type_keys(HOME).await;
        page.wait_for(&with("node", &[("data-node", "7003"), ("data-role", "replica")])).await;
        press(&page, &id("share-menu")).await;
        tab_to(&page, &id("share-embed")).await;
        page.type_keys(ESCAPE).await;
        page.wait_for(&format!("{}:focus", id("share-menu"))).await;
        press_each(&page, &["menu-version", "version-compare"]).await;
        page.wait_for(&id("twins")).await;
        inspect(&page, "versions").await;
    });
}

#[test]
fn a_drill_is_played_to_its_debrief() {
    let lab = Lab::start();
    let url = lab.url("zh", "drills");
    browser::drive("keyboard-drill", &DESKTOP, |page| async move {
        open(&page, &url, "zh").await;
        press(&page, &with("drill-cell", &[("data-drill", "08")])).await;
        page.wait_for_within("[data-face=incident][data-busy=false]", SCENARIO_TIMEOUT).await;
        page.wait_for("input:focus").await;
        page.type_keys(&format!("cluster info | grep known{ENTER}")).await;
        wait_for_output(&page, "cluster_known_nodes:").await;
        inspect(&page, "drill").await;
        press(&page, &id("drill-done")).await;
        page.wait_for_within("[data-face=debrief][data-busy=false]", SCENARIO_TIMEOUT).await;
    });
}

#[test]
fn an_error_is_found_by_search() {
    let lab = Lab::start();
    let url = format!("{}/en/answers/", lab.address);
    browser::drive("keyboard-search", &DESKTOP, |page| async move {
        page.goto(&url).await;
        // WebKit's driver returns before the page's modules have run.
        let is_loaded = async || {
            (page.run("return document.readyState", vec![]).await == "complete").then_some(())
        };
        page.poll("the page has loaded", is_loaded).await;
        press(&page, "[data-search]").await;
        page.wait_for("dialog input:focus").await;
        page.type_keys("crossslot").await;
        page.wait_for("dialog [aria-selected=true][href*=crossslot]").await;
        page.type_keys(ENTER).await;
        let has_arrived = async || page.url().await.contains("errors/crossslot").then_some(());
        page.poll("the error's page opens", has_arrived).await;
    });
}
