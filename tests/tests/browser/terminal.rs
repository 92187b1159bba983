//! The terminal's keys, links and stored history. Its syntax is tested without a browser, in
//! `web/src/model/console/tests.rs`.

use slotscope_tests::browser::{self, DESKTOP, Page, id};

use super::{Lab, open};

const INPUT: &str = "#console-line";
/// Keys, as WebDriver names them.
const TAB: char = '\u{e004}';
const ENTER: char = '\u{e007}';
const UP: char = '\u{e013}';

async fn press(page: &Page, keys: &str) {
    page.find(INPUT).await.send_keys(keys).await.unwrap();
}

#[test]
fn a_completed_line_is_recalled_on_other_pages_and_its_error_links_to_an_answer() {
    let lab = Lab::start();
    let [lesson, others @ ..] =
        ["learn/05?at=turn", "lab", "drills/01"].map(|path| lab.url("en", path));
    browser::drive("terminal", &DESKTOP, |page| async move {
        let link = id("terminal-answer") + "[target=_blank][href$='/en/errors/crossslot/']";
        open(&page, &lesson, "en").await;
        page.wait_for(&id("terminal-server")).await;
        press(&page, &format!("mge{TAB}a b{TAB}")).await;
        assert_eq!(page.count("input:focus").await, 0, "Tab leaves a complete line");
        press(&page, &ENTER.to_string()).await;
        page.wait_for(&link).await;
        for url in others {
            page.goto("about:blank").await;
            open(&page, &url, "en").await;
            page.wait_for(&id("ready-line")).await;
            press(&page, &format!("{UP}{ENTER}")).await;
            page.wait_for(&link).await;
            assert!(page.text(".terminal-log").await.unwrap().contains("7000> MGET a b"));
        }
    });
}
