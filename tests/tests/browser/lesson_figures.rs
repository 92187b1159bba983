//! Tests the figures of the core lessons: the slot formula, the enlarged slot and the countdown.

use serde_json::json;
use slotscope_tests::browser::{self, DESKTOP, Page, id, with};

use super::{Lab, lessons::wait_for_lesson_text, open};

async fn press(page: &Page, label: &str) {
    let script = "[...document.querySelectorAll('[data-testid=lesson] button')]
        .find(button => button.textContent.includes(arguments[0])).click()";
    wait_for_lesson_text(page).await;
    page.run(script, vec![json!(label)]).await;
}

async fn svg_text(page: &Page, testid: &str) -> String {
    let script = "return document.querySelector(arguments[0]).textContent";
    page.run(script, vec![json!(id(testid))]).await.as_str().unwrap().to_owned()
}

#[test]
fn the_formula_follows_the_key_that_is_typed() {
    let lab = Lab::start();
    let url = lab.url("en", "learn/02?at=foo");
    browser::drive("formula", &DESKTOP, |page| async move {
        open(&page, &url, "en").await;
        page.wait_for(&with("formula-key", &[("data-slot", "12182")])).await;
        page.click(&id("lesson-field")).await;
        page.run("document.activeElement.select()", Vec::new()).await;
        page.type_keys("{user1000}.cart").await;
        page.wait_for(&with("formula-key", &[("data-slot", "3443")])).await;
        assert_eq!(svg_text(&page, "formula-hashed").await, "user1000");
        let text = svg_text(&page, "formula").await;
        assert!(text.contains("CRC16(key) mod 16384") && text.contains("19827"), "{text}");
    });
}

#[test]
fn keys_are_struck_out_only_if_the_slot_is_handed_over_too_early() {
    let lab = Lab::start();
    let url = lab.url("en", "learn/05?at=turn");
    let card = |port, name, count| with("lens-card", &[("data-port", port), (name, count)]);
    browser::drive("deleted-keys", &DESKTOP, move |page| async move {
        open(&page, &url, "en").await;
        press(&page, "Announce the move").await;
        page.wait_for(&card("7002", "data-keys", "0")).await;
        press(&page, "Hand over the slot").await;
        page.wait_for(&card("7000", "data-deleted", "4")).await;
        assert_eq!(page.count(".lens-deleted").await, 4);

        press(&page, "Try again").await;
        page.wait_for(&card("7000", "data-keys", "4")).await;
        press(&page, "Let redis-cli do it").await;
        page.wait_for(&card("7002", "data-keys", "4")).await;
        assert_eq!(page.count(".lens-deleted").await, 0);
    });
}

#[test]
fn both_masters_count_down_until_the_failure_is_detected() {
    let lab = Lab::start();
    let url = lab.url("en", "learn/09?at=unnoticed");
    let rows = |health| with("countdown-row", &[("data-health", health)]);
    browser::drive("countdown", &DESKTOP, move |page| async move {
        open(&page, &url, "en").await;
        wait_for_lesson_text(&page).await;
        assert_eq!(page.count(&rows("ok")).await, 2);
        press(&page, "Wait for the node timeout").await;
        page.wait_for(&rows("fail")).await;
        assert_eq!(page.count(&rows("ok")).await, 0);
    });
}
