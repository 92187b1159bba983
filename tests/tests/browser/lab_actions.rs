//! Tests the standard cluster tutorial's operations in the lab, by console and by buttons, as well
//! as branches, share links and presentation remotes.

use slotscope_tests::browser::{self, DESK, Page, Window, id, with};

use super::{
    Lab,
    lab::{ALL_SLOTS, STORY, act, digest, set_playing, set_time},
    open,
};

/// Six nodes that have not met yet.
const STRANGERS: &str = "situations/02-six-strangers";

/// Types a line, and waits until the program that it started has ended.
async fn run_line(page: &Page, line: &str) {
    page.enter(&id("console-line"), line).await;
    done(page).await;
}

async fn done(page: &Page) {
    page.poll_within("the program ends", STORY, async || {
        (page.count(&id("console-end")).await == 0).then_some(())
    })
    .await;
}

/// Waits until the console output contains `expected`.
async fn last_output(page: &Page, expected: &str) {
    page.poll(&format!("to read {expected:?}"), async || {
        page.text(&id("console-said")).await?.contains(expected).then_some(())
    })
    .await;
}

pub(crate) async fn press(page: &Page, group: &str, action: &str) {
    page.click(&with("group", &[("data-group", group)])).await;
    page.click(&id(action)).await;
}

async fn fill(page: &Page, field: u8, value: &str) {
    let field = with("form-gap", &[("data-gap", &field.to_string())]);
    page.select(&field, value).await;
}

async fn is_whole(page: &Page) {
    page.await_within(&with("app", &[("data-covered", ALL_SLOTS)]), STORY).await;
}

async fn is_replica_of(page: &Page, node: &str, master: &str) {
    let replica =
        with("node", &[("data-node", node), ("data-master", master), ("data-health", "ok")]);
    page.await_within(&replica, STORY).await;
}

async fn errors(page: &Page) -> u64 {
    page.number(&id("application"), "data-errors").await.unwrap()
}

/// Adds an application that writes to the whole cluster without WAIT.
async fn add_program(page: &Page) {
    press(page, "programs", "action-program").await;
    fill(page, 2, "no-wait").await;
    page.click(&id("form-done")).await;
    page.await_there(&id("application")).await;
}

async fn fast(page: &Page, url: &str) {
    open(page, url, "en").await;
    page.await_there(&with("app", &[("data-route", "lab")])).await;
    page.select(&id("speed"), "30").await;
    set_playing(page, true).await;
}

#[test]
fn cluster_tutorial_works_in_the_console() {
    let lab = Lab::start();
    let url = lab.url("en", STRANGERS);
    browser::drive("typing", &DESK, |page| async move {
        fast(&page, &url).await;
        let all: Vec<String> = (7000..7006).map(|port| format!("127.0.0.1:{port}")).collect();
        let create = format!("redis-cli --cluster create {} --cluster-replicas 1", all.join(" "));
        page.enter(&id("console-line"), &create).await;
        last_output(&page, "type 'yes' to accept").await;
        run_line(&page, "yes").await;
        last_output(&page, "[OK] All 16384 slots covered.").await;
        is_whole(&page).await;
        // The same replica assignment as the real redis-cli.
        is_replica_of(&page, "7004", "7000").await;

        run_line(&page, "redis-cli -c -p 7000 SET foo bar").await;
        last_output(&page, "127.0.0.1:7002> SET foo bar").await;
        run_line(&page, "redis-cli -c -p 7000 GET foo").await;
        last_output(&page, "\"bar\"").await;

        add_program(&page).await;
        let from = "--cluster-from 7000 --cluster-to 7001 --cluster-slots 1000 --cluster-yes";
        run_line(&page, &format!("redis-cli --cluster reshard 127.0.0.1:7000 {from}")).await;
        page.await_there(&with("segment", &[("data-from", "1000"), ("data-owner", "7000")])).await;
        assert_eq!(errors(&page).await, 0);

        run_line(&page, "redis-cli -p 7000 DEBUG SEGFAULT").await;
        page.await_there(&with("node", &[("data-node", "7000"), ("data-up", "false")])).await;
        is_whole(&page).await;
        run_line(&page, "redis-server ./7000/redis.conf --port 7000").await;
        is_replica_of(&page, "7000", "7004").await;
        run_line(&page, "redis-cli -p 7000 CLUSTER FAILOVER").await;
        is_replica_of(&page, "7004", "7000").await;

        run_line(&page, "redis-server --port 7006 --cluster-enabled yes").await;
        run_line(&page, "redis-cli --cluster add-node 127.0.0.1:7006 127.0.0.1:7000").await;
        last_output(&page, "[OK] New node added correctly.").await;
        run_line(&page, "redis-cli --cluster del-node 127.0.0.1:7000 7006").await;
        run_line(&page, "redis-cli --cluster check 127.0.0.1:7001").await;
        last_output(&page, "[OK] All nodes agree about slots configuration.").await;
        page.keep_picture("typing-end").await;
    });
}

#[test]
fn cluster_tutorial_works_with_buttons() {
    let lab = Lab::start();
    let url = lab.url("en", STRANGERS);
    browser::drive("buttons", &DESK, |page| async move {
        fast(&page, &url).await;
        press(&page, "cluster", "action-create").await;
        done(&page).await;
        is_whole(&page).await;

        // The application follows MOVED redirects, like `redis-cli -c`.
        add_program(&page).await;
        press(&page, "cluster", "action-move").await;
        fill(&page, 1, "7000").await;
        fill(&page, 2, "7001").await;
        page.click(&id("form-done")).await;
        done(&page).await;
        page.await_there(&with("segment", &[("data-from", "1000"), ("data-owner", "7000")])).await;
        assert_eq!(errors(&page).await, 0);

        act(&page, "7000", "action-kill").await;
        page.await_there(&with("node", &[("data-node", "7000"), ("data-up", "false")])).await;
        is_whole(&page).await;
        act(&page, "7000", "action-restart").await;
        is_replica_of(&page, "7000", "7004").await;
        act(&page, "7000", "action-hand-over").await;
        page.click(&id("form-done")).await;
        is_replica_of(&page, "7004", "7000").await;

        press(&page, "cluster", "action-join").await;
        page.click(&id("form-done")).await;
        done(&page).await;
        page.await_there(&with("node", &[("data-node", "7006"), ("data-role", "replica")])).await;
        press(&page, "cluster", "action-leave").await;
        fill(&page, 0, "7006").await;
        page.click(&id("form-done")).await;
        done(&page).await;

        page.click(&id("tab-console")).await;
        page.click(&id("ready-line")).await;
        done(&page).await;
        last_output(&page, "[OK] All 16384 slots covered.").await;
        page.keep_picture("buttons-end").await;
    });
}

/// Acting at an earlier time creates a branch and keeps the original. A link can share both.
#[test]
fn branches_are_kept_and_shared_in_a_link() {
    let lab = Lab::start();
    let url = lab.url("en", "lab");
    let (link, first) = browser::drive("futures", &DESK, |page| async move {
        open(&page, &url, "en").await;
        set_playing(&page, false).await;
        act(&page, "7001", "action-kill").await;
        page.select(&id("speed"), "30").await;
        set_playing(&page, true).await;
        page.await_within(&with("mark", &[("data-kind", "elected")]), STORY).await;
        set_playing(&page, false).await;
        let first = digest(&page).await;
        set_time(&page, 4000).await;
        act(&page, "7002", "action-kill").await;
        page.await_there(&id("compare")).await;
        assert_eq!(page.count(&id("branch")).await, 2);
        page.click(&with("branch", &[("data-branch", "0")])).await;
        assert_eq!(digest(&page).await, first, "the old future is another one now");

        // A headless browser's clipboard cannot be read, so intercept the write.
        let watch = "navigator.clipboard.writeText = (text) => { window.copied = text; return \
                     Promise.resolve(); };";
        page.run(watch, vec![]).await;
        page.click(&id("share")).await;
        let copied = async || {
            let link = page.run("return window.copied", vec![]).await;
            link.as_str().unwrap().to_owned()
        };
        // The first link has only the current branch. The notice offers a link with both.
        let alone = copied().await;
        page.click(&id("notice-offer")).await;
        let link = copied().await;
        assert!(alone.len() < link.len() && link.len() <= 2000, "{} characters", link.len());
        // A failed clipboard write is reported.
        let refuse = "navigator.clipboard.writeText = () => Promise.reject(new Error('no'));";
        page.run(refuse, vec![]).await;
        page.click(&id("share")).await;
        page.await_there(&with("notice", &[("data-kind", "not-copied")])).await;
        page.await_there(&id("notice-text")).await;
        (link, first)
    });
    browser::drive("futures-again", &DESK, |page| async move {
        open(&page, &link, "en").await;
        page.await_there(&id("compare")).await;
        assert_eq!(page.count(&id("branch")).await, 2);
        assert_eq!(digest(&page).await, first);
        page.click(&id("compare")).await;
        page.await_there(&id("difference")).await;
        page.keep_picture("compare").await;
    });
}

/// `PageDown` and `PageUp` step through a failover, and all text is large enough for a projector.
#[test]
fn a_clicker_shows_a_failover() {
    let lab = Lab::start();
    let url = lab.url("en", "lab").replace('#', "&profile=projector#");
    browser::drive("clicker", &Window(1280, 720, false), |page| async move {
        open(&page, &url, "en").await;
        let elected = with("mark", &[("data-kind", "elected")]);
        let mut pressed = 0;
        while page.count(&elected).await == 0 {
            page.key("PageDown").await;
            page.await_within(&with("app", &[("data-playing", "false")]), STORY).await;
            let small = page.run(SMALL, vec![]).await;
            assert_eq!(small, serde_json::json!([]), "too small for a wall");
            pressed += 1;
            assert!(pressed < 12, "no failover");
        }
        page.keep_picture("clicker").await;
        page.key("PageUp").await;
        page.await_there(&with("app", &[("data-playing", "false")])).await;
    });
}

/// Returns the visible texts that render smaller than 18 px.
const SMALL: &str = "
    const size = (e) => {
      const box = e.closest('svg')?.viewBox?.baseVal;
      const scale = box?.width ? e.closest('svg').getBoundingClientRect().width / box.width : 1;
      return parseFloat(getComputedStyle(e).fontSize) * scale;
    };
    const told = (e) => [...e.childNodes].some((c) => c.nodeType === 3 && c.textContent.trim());
    const shown = (e) => e.checkVisibility({ opacityProperty: true, visibilityProperty: true })
      && e.getBoundingClientRect().width > 2;
    return [...document.querySelectorAll('#slotscope *')]
      .filter((e) => told(e) && shown(e) && size(e) < 17.9)
      .map((e) => e.textContent.trim());";
