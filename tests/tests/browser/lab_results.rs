//! Tests that the Lab's actions report their result where they were pressed, also by keyboard.

use slotscope_tests::browser::{self, DESKTOP, Page, id, with};

use super::{
    Lab,
    lab::{SCENARIO_TIMEOUT, act_on_node, set_playing},
    lab_actions::{fill, press, wait_for_success},
    open,
};

async fn wait_for_focus(page: &Page, css: &str) {
    page.wait_for(&format!("{css}:focus")).await;
}

#[test]
fn a_server_is_added_and_gets_slots_right_after_a_failover() {
    let lab = Lab::start();
    let url = lab.url("en", "lab");
    browser::drive("results", &DESKTOP, |page| async move {
        open(&page, &url, "en").await;
        set_playing(&page, false).await;
        act_on_node(&page, "7002", "action-kill").await;
        page.wait_for(&format!("{}.blocked", id("action-move"))).await;
        assert!(page.text(&id("action-move")).await.unwrap().contains("7002 is not running"));
        page.select(&id("speed"), "10").await;
        page.click(&id("go-on")).await;
        page.wait_for_within(&id("lab-fact-successor"), SCENARIO_TIMEOUT).await;
        // While time stands still, the old master cannot learn that it was replaced.
        set_playing(&page, false).await;
        act_on_node(&page, "7002", "action-restart").await;
        press(&page, "cluster", "action-join").await;
        page.click(&id("form-done")).await;
        wait_for_success(&page, "join").await;
        page.wait_for(&format!("[data-menu=menu-cluster] {}", id("result"))).await;

        press(&page, "cluster", "action-move").await;
        fill(&page, 2, "7000").await;
        page.wait_for(&id("form-problem")).await;
        fill(&page, 2, "7006").await;
        page.click(&id("form-done")).await;
        wait_for_success(&page, "move").await;
        page.wait_for(&with("segment", &[("data-from", "0"), ("data-owner", "7006")])).await;
        assert!(page.count(&id("mark")).await < 200, "a mark for every moved slot");
    });
}

#[test]
fn the_timeout_is_changed_by_keyboard_without_losing_the_focus() {
    let lab = Lab::start();
    let url = lab.url("en", "lab");
    browser::drive("lab-keyboard", &DESKTOP, |page| async move {
        // WebDriver's codes for these keys.
        let (tab, enter, escape) = ("\u{e004}", "\u{e007}", "\u{e00c}");
        open(&page, &url, "en").await;
        page.click(&id("menu-settings")).await;
        page.wait_for(&id("set-timeout")).await;
        page.type_keys(&format!("{tab}{enter}")).await;
        wait_for_focus(&page, "#lab-panel").await;
        page.type_keys(&format!("{tab}20")).await;
        page.wait_for(&id("form-problem")).await;
        page.type_keys(&format!("00{enter}")).await;
        wait_for_success(&page, "setting").await;
        page.type_keys(escape).await;
        wait_for_focus(&page, &id("menu-settings")).await;
        page.type_keys(enter).await;
        page.wait_for(&id("set-timeout")).await;
        assert!(page.text(&id("set-timeout")).await.unwrap().contains("2000 ms"));
    });
}
