//! Tests decision explanations and the counterfactual runs that they link to.

use std::path::Path;

use slotscope_tests::browser::{self, DESKTOP, id, with};
use slotscope_tutorial::load_situations;

use super::{
    Lab, go,
    lab::{SCENARIO_TIMEOUT, act_on_node},
    lab_actions::press,
    open,
};

/// For each reason to deny a vote, one click opens a run in which the vote is granted.
#[test]
fn each_denied_vote_has_a_counterfactual() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tutorial/situations");
    let all = load_situations(&folder).unwrap();
    let about = all
        .iter()
        .map(|situation| &situation.translations[0].1)
        .filter(|situation| situation.about.is_some());
    let ids: Vec<String> = about.map(|situation| situation.id.clone()).collect();
    let lab = Lab::start();
    let url = lab.url("en", "situations");
    browser::drive("why", &DESKTOP, |page| async move {
        open(&page, &url, "en").await;
        let mut reasons = Vec::new();
        for situation in ids {
            go(&page, "#/situations").await;
            page.click(&with("situation", &[("data-situation", &situation)])).await;
            page.wait_for(&with("why-card", &[("data-taken", "false")])).await;
            let reason = page.attr(&id("why-card"), "data-reason").await.unwrap();
            if !reason.starts_with("vote.refused.") {
                continue;
            }
            page.click(&id("turn")).await;
            page.wait_for(&with("why-card", &[("data-reason", "vote.granted")])).await;
            // The original run remains as a branch.
            assert!(page.count(&id("branch")).await >= 2, "{situation}");
            reasons.push(reason);
        }
        // Only the node that was told to forget the master does not know it.
        go(&page, "#/situations").await;
        page.click(&with("situation", &[("data-situation", "20-master-forgotten")])).await;
        page.click(&id("menu-view")).await;
        for (observer, known) in [("7000", "false"), ("7001", "true")] {
            page.select(&id("eyes"), observer).await;
            page.wait_for(&with("node", &[("data-node", "7002"), ("data-known", known)])).await;
        }
        reasons.sort();
        reasons.dedup();
        assert_eq!(reasons.len(), 9, "{reasons:?}");
    });
}

/// Disabling a rule breaks a guarantee in the side-by-side run, and a lost write shows when its
/// loss became inevitable.
#[test]
fn explains_a_disabled_rule_and_an_inevitable_write_loss() {
    let lab = Lab::start();
    let url = lab.url("en", "situations");
    browser::drive("rules", &DESKTOP, |page| async move {
        open(&page, &url, "en").await;
        page.click(&with("rule", &[("data-rule", "no-quorum")])).await;
        page.wait_for(&id("comparing")).await;
        page.select(&id("speed"), "10").await;
        page.click(&id("play")).await;
        for (class, state) in [("here", "kept"), ("there", "broken")] {
            let line = with("promise", &[("data-state", state)]);
            page.wait_for_within(&format!(".half.{class} {line}"), SCENARIO_TIMEOUT).await;
        }
        go(&page, "#/situations").await;
        page.click(&with("situation", &[("data-situation", "05-copy-behind")])).await;
        page.click(&id("play")).await;
        page.wait_for_within(&with("mark", &[("data-kind", "lost")]), SCENARIO_TIMEOUT).await;
        page.click(&id("play")).await;
        page.click(&id("tab-writes")).await;
        page.click(&id("why-lost")).await;
        page.wait_for_within(&id("doom"), SCENARIO_TIMEOUT).await;
        // 7002 was killed at that time, with the only copy. The forecast has a resolution of one
        // millisecond.
        let since_us = page.attr(&id("doom"), "data-since-us").await.unwrap();
        assert!(since_us.starts_with("8000") && since_us.len() == 7, "{since_us}");
        assert_eq!(page.count(&id("doomed")).await, 2);
        // Before that point, the page reports whether each action has saved the write.
        page.click(&id("doom-try")).await;
        act_on_node(&page, "7002", "action-restart").await;
        page.wait_for(&with("rescue", &[("data-state", "alone")])).await;
        press(&page, "network", "action-heal").await;
        page.click(&id("play")).await;
        page.wait_for_within(&with("rescue", &[("data-state", "saved")]), SCENARIO_TIMEOUT).await;
    });
}
