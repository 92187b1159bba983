//! Tests choosing a server version, saving the choice and comparing versions side by side.

use slotscope_tests::browser::{self, DESK, id, with};

use super::{
    Lab,
    lab::{STORY, set_playing},
    open,
    screens::look,
};

fn of(testid: &str, version: &str) -> String {
    with(testid, &[("data-version", version)])
}

#[test]
fn chosen_version_is_saved_highlighted_and_compared() {
    let lab = Lab::start();
    let (lesson, lab_url) = (lab.url("en", "learn/13"), lab.url("zh", "lab"));
    browser::drive("versions", &DESK, |page| async move {
        // A lesson runs with Slotscope's own rules, and a version-dependent fact lists all
        // versions.
        open(&page, &lesson, "en").await;
        page.await_there(&of("like-sign", "slotscope")).await;
        page.click(&id("lesson-main")).await;
        let fact = with("fact", &[("data-fact", "shutdown-failover")]);
        page.await_there(&format!("{fact} {}", id("fact-line"))).await;
        assert_eq!(page.count(&id("fact-yours")).await, 0);
        page.click(&fact).await;
        page.click(&format!("{fact} {}", of("my-servers", "valkey-9"))).await;
        let below = format!(".narration > .versions {}", of("fact-yours", "valkey-9"));
        page.await_there(&below).await;
        assert!(page.text(&below).await.unwrap().contains("SHUTDOWN FAILOVER hands over"));
        page.poll("the choice to be kept", async || {
            let stored = page.run("return localStorage.getItem('slotscope-servers')", vec![]).await;
            (stored == "valkey-9").then_some(())
        })
        .await;

        // On the next visit, a new cluster behaves like the chosen version.
        open(&page, &lab_url, "zh").await;
        set_playing(&page, false).await;
        page.click(&of("like-sign", "valkey-9")).await;
        page.click(&of("like-beside", "redis-7.0")).await;
        let dead = with("node", &[("data-node", "7002"), ("data-up", "false")]);
        let old = of("side", "redis-7.0");
        page.click(&format!("{old} {}", with("node", &[("data-node", "7002")]))).await;
        page.click(&id("action-kill")).await;
        page.await_there(&format!("{old} {dead}")).await;
        // Switching to a third version replays the same action there.
        page.click(&of("like-beside", "redis-8")).await;
        for version in ["redis-8", "valkey-9"] {
            page.await_there(&format!("{} {dead}", of("side", version))).await;
        }
        page.click(&id("compare-end")).await;
        page.await_there(&of("like-sign", "valkey-9")).await;

        page.run("location.hash = '#/situations'", vec![]).await;
        page.click(&format!("{} {}", id("situations-versions"), id("situation"))).await;
        page.await_there(&format!("{} {}", id("twins"), id("begin"))).await;
        assert_eq!((page.count(&id("side")).await, page.count(&id("side-fact")).await), (2, 0));
        page.click(&id("begin")).await;
        page.select(&id("speed"), "30").await;
        page.await_within(&id("side-fact"), STORY).await;
        let mut problems = Vec::new();
        look(&page, "two versions", &mut problems).await;
        assert!(problems.is_empty(), "{}", problems.join("\n"));
    });
}
