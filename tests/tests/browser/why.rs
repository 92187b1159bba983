//! The Why card: reasons for decisions, counterfactuals and forecasts.

use std::path::Path;

use slotscope_tests::browser::{self, DESK, id, with};
use slotscope_tutorial::load_situations;

use super::{
    Lab,
    lab::{STORY, act},
    open,
    powers::press,
};

/// For each refusal of a vote: the card says what would change it, and one press leads there.
#[test]
fn each_denied_vote_has_a_counterfactual() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tutorial/situations");
    let all = load_situations(&folder).unwrap();
    let about = all.iter().map(|one| &one.langs[0].1).filter(|one| one.about.is_some());
    let ids: Vec<String> = about.map(|one| one.id.clone()).collect();
    let lab = Lab::start();
    let url = lab.url("en", "situations");
    browser::drive("why", &DESK, |page| async move {
        open(&page, &url, "en").await;
        let mut turned = Vec::new();
        for one in ids {
            page.run("location.hash = '#/situations'", vec![]).await;
            page.click(&with("situation", &[("data-situation", &one)])).await;
            page.await_there(&with("why-card", &[("data-taken", "false")])).await;
            let reason = page.attr(&id("why-card"), "data-reason").await.unwrap();
            if !reason.starts_with("vote.refused.") {
                continue;
            }
            page.click(&id("turn")).await;
            page.await_there(&with("why-card", &[("data-reason", "vote.granted")])).await;
            // The run that was left is one click away.
            assert!(page.count(&id("branch")).await >= 2, "{one}");
            turned.push(reason);
        }
        // Only the node that got CLUSTER FORGET does not know the master.
        page.run("location.hash = '#/situations'", vec![]).await;
        page.click(&with("situation", &[("data-situation", "20-master-forgotten")])).await;
        for (eyes, known) in [("7000", "false"), ("7001", "true")] {
            page.select(&id("eyes"), eyes).await;
            page.await_there(&with("node", &[("data-node", "7002"), ("data-known", known)])).await;
        }
        turned.sort();
        turned.dedup();
        assert_eq!(turned.len(), 9, "{turned:?}");
    });
}

/// Without a safety rule the same run breaks an invariant, and a lost write shows when its loss
/// became inevitable.
#[test]
fn a_rule_is_missed_and_a_lost_write_was_inevitable() {
    let lab = Lab::start();
    let url = lab.url("en", "situations");
    browser::drive("rules", &DESK, |page| async move {
        open(&page, &url, "en").await;
        page.click(&with("rule", &[("data-rule", "no-quorum")])).await;
        page.await_there(&id("comparing")).await;
        page.select(&id("speed"), "10").await;
        page.click(&id("play")).await;
        for (class, state) in [("here", "kept"), ("there", "broken")] {
            let line = with("promise", &[("data-state", state)]);
            page.await_within(&format!(".half.{class} {line}"), STORY).await;
        }
        page.run("location.hash = '#/situations'", vec![]).await;
        page.click(&with("situation", &[("data-situation", "05-copy-behind")])).await;
        page.click(&id("play")).await;
        page.await_within(&with("mark", &[("data-kind", "lost")]), STORY).await;
        page.click(&id("play")).await;
        page.click(&id("tab-writes")).await;
        page.click(&id("why-lost")).await;
        page.await_within(&id("doom"), STORY).await;
        // 7002 was killed at that time, with the only copy. The forecast has a resolution of one
        // millisecond.
        let since_us = page.attr(&id("doom"), "data-since-us").await.unwrap();
        assert!(since_us.starts_with("8000") && since_us.len() == 7, "{since_us}");
        assert_eq!(page.count(&id("doomed")).await, 2);
        // An action while the write can still be saved shows whether it was.
        page.click(&id("doom-try")).await;
        act(&page, "7002", "action-restart").await;
        page.await_there(&with("rescue", &[("data-state", "alone")])).await;
        press(&page, "network", "action-heal").await;
        page.click(&id("play")).await;
        page.await_within(&with("rescue", &[("data-state", "saved")]), STORY).await;
    });
}
