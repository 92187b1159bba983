//! Tests choosing a server version, saving the choice and comparing versions side by side.

use slotscope_tests::browser::{self, DESKTOP, id, with};

use super::{
    Lab, go,
    lab::{SCENARIO_TIMEOUT, set_playing},
    open,
    screens::check_layout,
};

fn with_version(testid: &str, version: &str) -> String {
    with(testid, &[("data-version", version)])
}

#[test]
fn chosen_version_is_saved_highlighted_and_compared() {
    let lab = Lab::start();
    let (lesson, lab_url) = (lab.url("en", "learn/13"), lab.url("zh", "lab"));
    browser::drive("versions", &DESKTOP, |page| async move {
        // A lesson runs with Slotscope's own rules, and a version-dependent fact lists all
        // versions.
        open(&page, &lesson, "en").await;
        page.wait_for(&with_version("menu-version", "slotscope")).await;
        assert_eq!(page.text(&id("menu-version")).await.unwrap(), "Version: Redis 7.0");
        page.click(&id("lesson-main")).await;
        let fact = with("fact", &[("data-fact", "shutdown-failover")]);
        page.wait_for(&format!("{fact} {}", id("fact-line"))).await;
        assert_eq!(page.count(&id("fact-yours")).await, 0);
        page.click(&fact).await;
        page.click(&format!("{fact} {}", with_version("my-servers", "valkey-9"))).await;
        let below = format!(".narration > .versions {}", with_version("fact-yours", "valkey-9"));
        page.wait_for(&below).await;
        assert!(page.text(&below).await.unwrap().contains("SHUTDOWN FAILOVER hands over"));
        page.poll("the choice to be kept", async || {
            let stored = page.run("return localStorage.getItem('slotscope-servers')", vec![]).await;
            (stored == "valkey-9").then_some(())
        })
        .await;

        // On the next visit, a new cluster behaves like the chosen version.
        open(&page, &lab_url, "zh").await;
        set_playing(&page, false).await;
        page.click(&with_version("menu-version", "valkey-9")).await;
        page.click(&with_version("version-compare", "redis-7.0")).await;
        let dead = with("node", &[("data-node", "7002"), ("data-up", "false")]);
        let old = with_version("side", "redis-7.0");
        page.click(&format!("{old} {}", with("node", &[("data-node", "7002")]))).await;
        page.click(&id("action-kill")).await;
        page.wait_for(&format!("{old} {dead}")).await;
        // Switching to a third version replays the same action there.
        page.click(&with_version("like-beside", "redis-8")).await;
        for version in ["redis-8", "valkey-9"] {
            page.wait_for(&format!("{} {dead}", with_version("side", version))).await;
        }
        page.click(&id("compare-end")).await;
        page.wait_for(&with_version("menu-version", "valkey-9")).await;

        go(&page, "#/situations").await;
        page.click(&format!("{} {}", id("situations-versions"), id("situation"))).await;
        page.wait_for(&format!("{} {}", id("twins"), id("begin"))).await;
        assert_eq!((page.count(&id("side")).await, page.count(&id("side-fact")).await), (2, 0));
        page.click(&id("begin")).await;
        page.select(&id("speed"), "30").await;
        page.wait_for_within(&id("side-fact"), SCENARIO_TIMEOUT).await;
        let mut problems = Vec::new();
        check_layout(&page, "two versions", &mut problems).await;
        assert!(problems.is_empty(), "{}", problems.join("\n"));
    });
}
