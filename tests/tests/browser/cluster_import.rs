//! Tests importing a user's cluster into the lab from pasted `CLUSTER NODES` output.

use std::fs;

use serde_json::json;
use slotscope_tests::{
    browser::{self, DESKTOP, Page, id, with},
    paths,
};

use super::{
    Lab,
    lab::{ALL_SLOTS, SCENARIO_TIMEOUT, act_on_node, set_playing},
    lab_actions::press,
    open,
};

/// Puts a text into the field, as a paste does.
async fn paste(page: &Page, text: &str) {
    let script = "const field = document.querySelector(arguments[0]);
        field.value = arguments[1];
        field.dispatchEvent(new Event('input', { bubbles: true }));";
    page.run(script, vec![json!(id("own-text")), json!(text)]).await;
}

/// Counts the page's requests, except for fonts, which load when a text first needs them.
async fn requests(page: &Page) -> usize {
    page.requests().await.iter().filter(|url| !url.ends_with(".woff2")).count()
}

#[test]
fn imported_cluster_fails_over_without_network_requests() {
    let lab = Lab::start();
    let url = lab.url("en", "lab");
    let file = paths::root().join("core/tests/cluster-nodes/redis-7.0.txt");
    let nodes = fs::read_to_string(file).unwrap();
    browser::drive("own", &DESKTOP, |page| async move {
        open(&page, &url, "en").await;
        press(&page, "new", "action-own").await;
        page.wait_for(&id("own-text")).await;
        let before = requests(&page).await;

        // Incomplete input is rejected, and the form stays open.
        paste(&page, &nodes.replace(" 3 connected", "")).await;
        page.wait_for(&id("own-wrong")).await;
        page.click(&id("form-done")).await;
        page.wait_for(&id("own-wrong")).await;
        page.save_screenshot("own-wrong").await;
        // A long diagnosis does not cover the buttons.
        let part = nodes.lines().skip(1).collect::<Vec<_>>().join("\n");
        let noaddr_line = format!("{} :0@0 master,noaddr - 0 0 0 disconnected", "5e".repeat(20));
        paste(&page, &format!("{nodes}{noaddr_line}\n\n{part}\n\n{nodes}")).await;
        page.wait_for(&id("own-said")).await;
        let mut problems = Vec::new();
        super::screens::check_layout(&page, "a long answer", &mut problems).await;
        assert!(problems.is_empty(), "{problems:?}");
        paste(&page, &nodes.replacen(" master - ", " master,fail - ", 1)).await;
        page.wait_for(&with("cluster-state", &[("data-state", "down")])).await;
        paste(&page, &nodes).await;
        page.wait_for(&with("cluster-state", &[("data-state", "up")])).await;
        page.wait_for(&id("own-said")).await;
        page.save_screenshot("own-said").await;
        page.click(&id("form-done")).await;

        // 7003 replicates 7001 in the imported cluster, but not in the default one.
        let replica = with("node", &[("data-node", "7003"), ("data-master", "7001")]);
        page.wait_for(&replica).await;
        page.wait_for_within(&with("app", &[("data-covered", ALL_SLOTS)]), SCENARIO_TIMEOUT).await;
        act_on_node(&page, "7001", "action-kill").await;
        page.select(&id("speed"), "30").await;
        set_playing(&page, true).await;
        let promoted = with("node", &[("data-node", "7003"), ("data-role", "master")]);
        page.wait_for_within(&promoted, SCENARIO_TIMEOUT).await;
        page.wait_for_within(&with("app", &[("data-covered", ALL_SLOTS)]), SCENARIO_TIMEOUT).await;
        page.save_screenshot("own-end").await;
        assert_eq!(requests(&page).await, before, "something left the page");
    });
}
