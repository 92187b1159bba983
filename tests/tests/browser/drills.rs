//! Drills in the browser: the worker, keyboard and touch input, the URL, and the layout.
//!
//! The effects of commands are tested without a browser, in `web/src/model/drills/tests.rs`.

use std::time::Duration;

use slotscope_tests::browser::{self, DESKTOP, PHONE, Page, id, with};

use super::{
    Lab, go, is_han, open, reload,
    screens::{AUDIT, audit_source, check_layout, strings},
};

/// Long enough for a page that was built without optimisation, on a busy machine.
const PATIENCE: Duration = Duration::from_secs(180);
const FORCE: &str = "redis-cli -p 7005 CLUSTER FAILOVER FORCE";

/// Keys, as WebDriver names them.
const TAB: char = '\u{e004}';
const ENTER: char = '\u{e007}';
const CONTROL: char = '\u{e009}';
const UP: char = '\u{e013}';

/// Makes the next worker load a script that does not exist.
const BREAK_NEXT_LOAD: &str = "const Real = Worker;
    window.Worker = function (url) { window.Worker = Real; return new Real(url + '.missing'); };";
/// Corrupts the next job, so that the module throws an exception.
const BREAK_NEXT_JOB: &str = "const post = Worker.prototype.postMessage;
    Worker.prototype.postMessage = function () {
        Worker.prototype.postMessage = post;
        this.postMessage([new Uint8Array([99]), []]);
    };";

async fn await_face(page: &Page, face: &str) {
    page.wait_for_within(&format!("[data-face={face}][data-busy=false]"), PATIENCE).await;
}

async fn await_entries(page: &Page, count: usize) {
    let is_there = async || (page.count(&id("drill-entry")).await == count).then_some(());
    page.poll_within("the terminal answers", PATIENCE, is_there).await;
}

/// Sends key presses to the focused element.
async fn press(page: &Page, keys: &str) {
    page.find(":focus").await.send_keys(keys).await.unwrap();
}

async fn tab_to(page: &Page, test_id: &str) {
    for _ in 0..20 {
        press(page, &TAB.to_string()).await;
        if page.count(&format!("{}:focus", id(test_id))).await == 1 {
            return;
        }
    }
    panic!("Tab does not reach {test_id}");
}

/// Adds the layout and accessibility problems of this screen.
async fn inspect(page: &Page, where_: &str, found: &mut Vec<String>) {
    check_layout(page, where_, found).await;
    // The slider lies over both strips, and is transparent.
    found.retain(|what| !what.ends_with("by drill-time"));
    let findings = strings(&page.run_async(AUDIT, vec![]).await.unwrap());
    found.extend(findings.into_iter().map(|what| format!("{where_}: {what}")));
}

#[test]
fn a_trap_is_played_by_keyboard_alone_priced_sent_and_tried_again() {
    let (lab, audit) = (Lab::start(), audit_source());
    let url = lab.url("en", "learn");
    browser::drive("drill-keys", &DESKTOP, |page| async move {
        let mut found = Vec::new();
        open(&page, &url, "en").await;
        page.run(&audit, vec![]).await;
        page.click(&id("map-drills")).await;
        await_face(&page, "shelf").await;
        inspect(&page, "the shelf", &mut found).await;
        let cell = with("drill-cell", &[("data-drill", "08")]);
        page.enter(&cell, "").await;
        await_face(&page, "incident").await;
        page.wait_for("input:focus").await;

        press(&page, &format!("redis-cli -p 7005{ENTER}")).await;
        await_entries(&page, 1).await;
        assert_eq!(page.text(&id("terminal-prompt")).await.unwrap(), "7005>");
        press(&page, &format!("half a line{CONTROL}c")).await;
        press(&page, &format!("exit{ENTER}")).await;
        await_entries(&page, 2).await;
        press(&page, &format!("{UP}{UP} CLUSTER FAILOVER FORCE{ENTER}start 7002{ENTER}")).await;
        await_entries(&page, 4).await;
        let log = page.text(&id("drill-log")).await.unwrap();
        assert!(log.contains(&format!("$ {FORCE}\n")) && log.contains("\nOK"), "{log}");
        inspect(&page, "the terminal", &mut found).await;

        tab_to(&page, "drill-done").await;
        press(&page, &ENTER.to_string()).await;
        let priced = [("data-left", "0"), ("data-verdict", "lost"), ("data-busy", "false")];
        let priced = with("drill", &priced);
        page.wait_for_within(&priced, PATIENCE).await;
        let harm = with("drill-price", &[("data-harm", "true")]);
        let price = page.text(&harm).await.unwrap();
        assert!(price.contains(FORCE) && price.contains("writes lost"), "{price}");
        let procedure = page.attr(&id("drill-procedure"), "href").await.unwrap();
        assert!(procedure.ends_with("/en/repairs/start-server/"), "{procedure}");
        let node = |role| with("node", &[("data-node", "7005"), ("data-role", role)]);
        page.wait_for(&node("replica")).await;
        inspect(&page, "the debrief", &mut found).await;
        tab_to(&page, "drill-see").await;
        press(&page, &ENTER.to_string()).await;
        page.wait_for_within(&node("master"), PATIENCE).await;

        // A headless browser's clipboard cannot be read, so the call is intercepted.
        let watch = "navigator.clipboard.writeText = async (text) => { window.copied = text; }";
        page.run(watch, vec![]).await;
        tab_to(&page, "drill-link").await;
        press(&page, &ENTER.to_string()).await;
        let link = page.run("return window.copied", vec![]).await;
        let link = link.as_str().unwrap();
        page.goto("about:blank").await;
        page.goto(link).await;
        page.wait_for_within(&priced, PATIENCE).await;
        assert_eq!(page.text(&harm).await.unwrap(), price);

        tab_to(&page, "drill-again").await;
        press(&page, &ENTER.to_string()).await;
        await_face(&page, "incident").await;
        page.wait_for("input:focus").await;
        press(&page, &format!("start 7002{ENTER}")).await;
        await_entries(&page, 3).await;
        reload(&page).await;
        await_entries(&page, 3).await;
        page.run("history.back()", vec![]).await;
        page.wait_for_within(&priced, PATIENCE).await;
        go(&page, "#/drills").await;
        page.wait_for_within(&format!("{cell}[data-verdict=lost]"), PATIENCE).await;
        assert!(found.is_empty(), "{}", found.join("\n"));
    });
}

#[test]
fn a_drill_is_tapped_together_on_a_phone_in_chinese() {
    let (lab, audit) = (Lab::start(), audit_source());
    let url = lab.url("zh", "drills/08");
    browser::drive("drill-phone", &PHONE, |page| async move {
        let mut found = Vec::new();
        open(&page, &url, "zh").await;
        page.run(&audit, vec![]).await;
        await_face(&page, "incident").await;
        assert!(page.text(&id("drill-alert")).await.unwrap().chars().any(is_han));
        let word = |word| with("terminal-word", &[("data-word", word)]);
        for key in [word("start"), word("7003"), id("terminal-delete-word"), word("7002")] {
            page.click(&key).await;
        }
        page.click(&id("terminal-send")).await;
        await_entries(&page, 1).await;
        page.click(&id("drill-hint")).await;
        await_entries(&page, 2).await;
        inspect(&page, "the terminal", &mut found).await;
        page.click(&id("drill-stage")).await;
        page.wait_for_within(
            &with("node", &[("data-node", "7002"), ("data-up", "true")]),
            PATIENCE,
        )
        .await;
        page.click(&id("drill-back")).await;
        page.wait_for(&id("drill-stage")).await;
        page.click(&id("drill-done")).await;
        // The busy indicator also shows while the stage is seeking.
        let at_rest =
            with("drill", &[("data-left", "0"), ("data-busy", "false")]) + ":not(.behind *)";
        page.wait_for_within(&at_rest, PATIENCE).await;
        assert_eq!(page.text(&id("drill-verdict")).await.unwrap(), "已解决");
        inspect(&page, "the debrief", &mut found).await;
        assert!(found.is_empty(), "{}", found.join("\n"));
    });
}

#[test]
fn a_worker_that_fails_to_load_or_crashes_is_reported_and_replaced() {
    let lab = Lab::start();
    let url = lab.url("en", "learn");
    browser::drive("drill-failure", &DESKTOP, |page| async move {
        open(&page, &url, "en").await;
        page.run(BREAK_NEXT_LOAD, vec![]).await;
        go(&page, "#/drills/08").await;
        page.wait_for_within(&id("drill-failure"), PATIENCE).await;
        page.click(&format!("{} button", id("drill-failure"))).await;
        await_face(&page, "incident").await;
        page.enter(&id("drill-line"), "app").await;
        await_entries(&page, 1).await;

        page.run(BREAK_NEXT_JOB, vec![]).await;
        page.enter(&id("drill-line"), "map").await;
        page.wait_for_within(&id("drill-failure"), PATIENCE).await;
        page.enter(&id("drill-line"), "jobs").await;
        await_entries(&page, 2).await;
        assert_eq!(page.count(&id("drill-failure")).await, 0);
    });
}

/// Finishes each drill without a repair, and reads its debrief.
fn every_drill_is_judged(name: &'static str, lang: &'static str) {
    let lab = Lab::start();
    let url = lab.url(lang, "drills");
    browser::drive(name, &DESKTOP, |page| async move {
        open(&page, &url, lang).await;
        await_face(&page, "shelf").await;
        let drills = slotscope_tutorial::drill::Folder::built_in();
        assert_eq!(page.count(&id("drill-cell")).await, drills.len());
        for drill in drills {
            let number = drill.number();
            let face = |face| with("drill", &[("data-drill", number), ("data-face", face)]);
            go(&page, &format!("#/drills/{number}")).await;
            page.wait_for_within(&face("incident"), PATIENCE).await;
            page.click(&id("drill-done")).await;
            page.wait_for_within(&face("debrief"), PATIENCE).await;
            assert_ne!(page.attr(&id("drill"), "data-verdict").await.unwrap(), "quiet", "{number}");
            assert!(page.count(&id("node")).await >= 3, "{number}");
            for part in ["drill-verdict", "drill-cause"] {
                let text = page.text(&id(part)).await.unwrap();
                assert_eq!(text.chars().any(is_han), lang == "zh", "{number}: {text}");
            }
            let text = page.text(&id("drill")).await.unwrap();
            assert!(!text.contains("page-") && !text.contains("{n}"), "{number}: {text}");
        }
    });
}

#[test]
fn every_drill_is_judged_in_english() {
    every_drill_is_judged("drills-en", "en");
}

#[test]
fn every_drill_is_judged_in_chinese() {
    every_drill_is_judged("drills-zh", "zh");
}
