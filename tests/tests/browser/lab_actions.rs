//! Tests the standard cluster tutorial's operations in the lab, by console and by buttons, as well
//! as branches, share links and presentation remotes.

use slotscope_tests::browser::{self, DESKTOP, Page, Window, id, with};

use super::{
    Lab,
    lab::{ALL_SLOTS, SCENARIO_TIMEOUT, act_on_node, close_menu, digest, set_playing, set_time},
    open,
    screens::check_layout,
};

/// Six nodes that have not met yet.
const UNJOINED_NODES: &str = "situations/02-six-strangers";

/// Types a line, and waits until the program that it started has ended.
async fn run_line(page: &Page, line: &str) {
    page.enter(&id("console-line"), line).await;
    wait_for_exit(page).await;
}

async fn wait_for_exit(page: &Page) {
    page.poll_within("the program ends", SCENARIO_TIMEOUT, async || {
        (page.count(&id("console-end")).await == 0).then_some(())
    })
    .await;
}

/// Waits until the console output contains `expected`.
async fn wait_for_output(page: &Page, expected: &str) {
    page.poll(&format!("to read {expected:?}"), async || {
        page.text(&id("console-said")).await?.contains(expected).then_some(())
    })
    .await;
}

/// Opens a menu, and presses one of its entries.
pub(crate) async fn press(page: &Page, menu: &str, action: &str) {
    page.click(&id(&format!("menu-{menu}"))).await;
    page.click(&format!(".lab-menu-body {}", id(action))).await;
}

pub(crate) async fn wait_for_success(page: &Page, action: &str) {
    let done = with("result", &[("data-action", action), ("data-state", "done")]);
    page.wait_for_within(&done, SCENARIO_TIMEOUT).await;
}

/// Checks the layout of every tab, section and menu of the Lab, and of the forms in the menus.
pub(crate) async fn check_lab_layout(page: &Page, problems: &mut Vec<String>) {
    set_playing(page, false).await;
    act_on_node(page, "7001", "action-move").await;
    check_layout(page, "a form in the column", problems).await;
    let tabs = ["tab-events", "tab-log", "tab-writes", "tab-matrix", "tab-console"];
    for control in
        ["panel-close", "section-more", "section-knows", "section-why"].into_iter().chain(tabs)
    {
        page.click(&id(control)).await;
        check_layout(page, control, problems).await;
    }
    for (menu, entry) in [
        ("new", "action-size"),
        ("cluster", "action-join"),
        ("network", "action-wall"),
        ("programs", "action-program"),
        ("programs", "action-lock"),
        ("settings", "set-timeout"),
        ("view", "zoom-in"),
        ("version", "version"),
    ] {
        page.click(&id(&format!("menu-{menu}"))).await;
        check_layout(page, menu, problems).await;
        page.click(&format!(".lab-menu-body {}", id(entry))).await;
        check_layout(page, entry, problems).await;
        close_menu(page).await;
    }
}

pub(crate) async fn fill(page: &Page, field: u8, value: &str) {
    let field = with("form-gap", &[("data-gap", &field.to_string())]);
    page.select(&field, value).await;
}

async fn wait_for_full_coverage(page: &Page) {
    page.wait_for_within(&with("app", &[("data-covered", ALL_SLOTS)]), SCENARIO_TIMEOUT).await;
}

async fn wait_for_replica(page: &Page, node: &str, master: &str) {
    let replica =
        with("node", &[("data-node", node), ("data-master", master), ("data-health", "ok")]);
    page.wait_for_within(&replica, SCENARIO_TIMEOUT).await;
}

async fn errors(page: &Page) -> u64 {
    page.number(&id("application"), "data-errors").await.unwrap()
}

/// Adds an application that writes to the whole cluster without WAIT.
async fn add_application(page: &Page) {
    press(page, "programs", "action-program").await;
    fill(page, 2, "no-wait").await;
    page.click(&id("form-done")).await;
    page.wait_for(&id("application")).await;
}

async fn open_at_full_speed(page: &Page, url: &str) {
    open(page, url, "en").await;
    page.wait_for(&with("app", &[("data-route", "lab")])).await;
    page.select(&id("speed"), "30").await;
    set_playing(page, true).await;
}

#[test]
fn cluster_tutorial_works_in_the_console() {
    let lab = Lab::start();
    let url = lab.url("en", UNJOINED_NODES);
    browser::drive("typing", &DESKTOP, |page| async move {
        open_at_full_speed(&page, &url).await;
        let all: Vec<String> = (7000..7006).map(|port| format!("127.0.0.1:{port}")).collect();
        let create = format!("redis-cli --cluster create {} --cluster-replicas 1", all.join(" "));
        page.enter(&id("console-line"), &create).await;
        wait_for_output(&page, "type 'yes' to accept").await;
        run_line(&page, "yes").await;
        wait_for_output(&page, "[OK] All 16384 slots covered.").await;
        wait_for_full_coverage(&page).await;
        // The same replica assignment as the real redis-cli.
        wait_for_replica(&page, "7004", "7000").await;

        run_line(&page, "redis-cli -c -p 7000 SET foo bar").await;
        wait_for_output(&page, "Redirected to slot [12182] located at 127.0.0.1:7002").await;
        run_line(&page, "redis-cli -c -p 7000 GET foo").await;
        wait_for_output(&page, "\"bar\"").await;

        add_application(&page).await;
        let from = "--cluster-from 7000 --cluster-to 7001 --cluster-slots 1000 --cluster-yes";
        run_line(&page, &format!("redis-cli --cluster reshard 127.0.0.1:7000 {from}")).await;
        page.wait_for(&with("segment", &[("data-from", "1000"), ("data-owner", "7000")])).await;
        assert_eq!(errors(&page).await, 0);

        run_line(&page, "redis-cli -p 7000 DEBUG SEGFAULT").await;
        page.wait_for(&with("node", &[("data-node", "7000"), ("data-up", "false")])).await;
        wait_for_full_coverage(&page).await;
        run_line(&page, "redis-server ./7000/redis.conf --port 7000").await;
        wait_for_replica(&page, "7000", "7004").await;
        run_line(&page, "redis-cli -p 7000 CLUSTER FAILOVER").await;
        wait_for_replica(&page, "7004", "7000").await;

        run_line(&page, "redis-server --port 7006 --cluster-enabled yes").await;
        run_line(&page, "redis-cli --cluster add-node 127.0.0.1:7006 127.0.0.1:7000").await;
        wait_for_output(&page, "[OK] New node added correctly.").await;
        run_line(&page, "redis-cli --cluster del-node 127.0.0.1:7000 7006").await;
        run_line(&page, "redis-cli --cluster check 127.0.0.1:7001").await;
        wait_for_output(&page, "[OK] All nodes agree about slots configuration.").await;
        page.save_screenshot("typing-end").await;
    });
}

#[test]
fn cluster_tutorial_works_with_buttons() {
    let lab = Lab::start();
    let url = lab.url("en", UNJOINED_NODES);
    browser::drive("buttons", &DESKTOP, |page| async move {
        open_at_full_speed(&page, &url).await;
        press(&page, "cluster", "action-create").await;
        wait_for_success(&page, "create").await;
        wait_for_full_coverage(&page).await;

        // The application follows MOVED redirects, like `redis-cli -c`.
        add_application(&page).await;
        press(&page, "cluster", "action-move").await;
        fill(&page, 1, "7000").await;
        fill(&page, 2, "7001").await;
        page.click(&id("form-done")).await;
        wait_for_success(&page, "move").await;
        page.wait_for(&with("segment", &[("data-from", "1000"), ("data-owner", "7000")])).await;
        assert_eq!(errors(&page).await, 0);

        act_on_node(&page, "7000", "action-kill").await;
        page.wait_for(&with("node", &[("data-node", "7000"), ("data-up", "false")])).await;
        wait_for_full_coverage(&page).await;
        act_on_node(&page, "7000", "action-restart").await;
        wait_for_replica(&page, "7000", "7004").await;
        act_on_node(&page, "7000", "action-hand-over").await;
        page.click(&id("form-done")).await;
        wait_for_replica(&page, "7004", "7000").await;

        press(&page, "cluster", "action-join").await;
        fill(&page, 1, "as-replica").await;
        page.click(&id("form-done")).await;
        wait_for_success(&page, "join").await;
        page.wait_for(&with("node", &[("data-node", "7006"), ("data-role", "replica")])).await;
        press(&page, "cluster", "action-leave").await;
        fill(&page, 0, "7006").await;
        page.click(&id("form-done")).await;
        wait_for_success(&page, "leave").await;

        close_menu(&page).await;
        run_line(&page, "redis-cli --cluster check 127.0.0.1:7000").await;
        wait_for_output(&page, "[OK] All 16384 slots covered.").await;
        page.save_screenshot("buttons-end").await;
    });
}

/// Acting at an earlier time creates a branch and keeps the original. A link can share both.
#[test]
fn branches_are_kept_and_shared_in_a_link() {
    let lab = Lab::start();
    let url = lab.url("en", "lab");
    let (link, first) = browser::drive("futures", &DESKTOP, |page| async move {
        open(&page, &url, "en").await;
        set_playing(&page, false).await;
        act_on_node(&page, "7001", "action-kill").await;
        page.select(&id("speed"), "30").await;
        set_playing(&page, true).await;
        page.wait_for_within(&with("mark", &[("data-kind", "elected")]), SCENARIO_TIMEOUT).await;
        set_playing(&page, false).await;
        let first = digest(&page).await;
        set_time(&page, 4000).await;
        act_on_node(&page, "7002", "action-kill").await;
        page.wait_for(&id("compare")).await;
        assert_eq!(page.count(&id("branch")).await, 2);
        page.click(&with("branch", &[("data-branch", "0")])).await;
        assert_eq!(digest(&page).await, first, "the old future is another one now");

        // A headless browser's clipboard cannot be read, so intercept the write.
        let watch = "navigator.clipboard.writeText = (text) => { window.copied = text; return \
                     Promise.resolve(); };";
        page.run(watch, vec![]).await;
        page.click(&id("share-menu")).await;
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
        page.click(&id("share-menu")).await;
        page.click(&id("share")).await;
        page.wait_for(&with("notice", &[("data-kind", "not-copied")])).await;
        page.wait_for(&id("notice-text")).await;
        (link, first)
    });
    browser::drive("futures-again", &DESKTOP, |page| async move {
        open(&page, &link, "en").await;
        page.wait_for(&id("compare")).await;
        assert_eq!(page.count(&id("branch")).await, 2);
        assert_eq!(digest(&page).await, first);
        page.click(&id("compare")).await;
        page.wait_for(&id("difference")).await;
        page.save_screenshot("compare").await;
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
            page.wait_for_within(&with("app", &[("data-playing", "false")]), SCENARIO_TIMEOUT)
                .await;
            let small = page.run(FIND_SMALL_TEXT, vec![]).await;
            assert_eq!(small, serde_json::json!([]), "too small for a wall");
            pressed += 1;
            assert!(pressed < 12, "no failover");
        }
        page.save_screenshot("clicker").await;
        page.key("PageUp").await;
        page.wait_for(&with("app", &[("data-playing", "false")])).await;
    });
}

/// Returns the visible texts that render smaller than 18 px.
const FIND_SMALL_TEXT: &str = "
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
