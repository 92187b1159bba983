//! Tests that the lab shows a failover and replays it deterministically.

use std::time::Duration;

use serde_json::{Value, json};
use slotscope_tests::browser::{self, DESKTOP, Page, id, with};

use super::{Lab, is_han, open};

/// Long enough for a twenty-second scenario on a busy machine with software rendering.
pub(crate) const SCENARIO_TIMEOUT: Duration = Duration::from_secs(300);
pub(crate) const ALL_SLOTS: &str = "16384";
/// First slot of the third master.
const THIRD_MASTER_SLOT: &str = "10923";

/// Records every value of the listed attributes in `window.seen`.
const OBSERVER: &str = "
    const names = ['data-votes', 'data-closed'];
    window.seen = {};
    const note = (element) => {
      const id = element.dataset && element.dataset.testid;
      if (!id) return;
      for (const name of names) {
        const value = element.getAttribute(name);
        if (value !== null) {
          const key = [id, element.dataset.node || '', name, value].join(' ');
          window.seen[key] = true;
        }
      }
    };
    new MutationObserver((changes) => {
      for (const change of changes) {
        note(change.target);
        for (const added of change.addedNodes) {
          note(added);
          if (added.querySelectorAll) added.querySelectorAll('[data-testid]').forEach(note);
        }
      }
    }).observe(document.body, { subtree: true, childList: true, attributes: true });";

/// Waits until the mutation observer has recorded this attribute value.
async fn await_seen(page: &Page, testid: &str, node: &str, name: &str, value: &str) {
    let key = format!("{testid} {node} {name} {value}");
    page.poll_within(&format!("seen {key}"), SCENARIO_TIMEOUT, async || {
        let seen = page.run("return window.seen[arguments[0]] === true", vec![json!(key)]).await;
        (seen == json!(true)).then_some(())
    })
    .await;
}

/// Seeks to a simulated time by moving the slider.
pub(crate) async fn set_time(page: &Page, ms: u64) {
    let script = "const slider = document.querySelector(arguments[0]);
        slider.value = arguments[1];
        slider.dispatchEvent(new Event('input', { bubbles: true }));
        slider.dispatchEvent(new Event('change', { bubbles: true }));";
    page.run(script, vec![json!(id("time-slider")), json!(ms.to_string())]).await;
    let us = ms * 1000;
    page.poll(&format!("the clock at {ms} ms"), async || {
        (time_us(page).await == Some(us)).then_some(())
    })
    .await;
}

async fn time_us(page: &Page) -> Option<u64> {
    page.number(&id("app"), "data-time-us").await
}

/// Returns the run's digest once it is stable. The simulation must be paused.
pub(crate) async fn digest(page: &Page) -> String {
    let read = async || {
        let at = time_us(page).await;
        (at, page.attr(&id("app"), "data-digest").await)
    };
    page.poll("a digest that stands still", async || {
        let first = read().await;
        tokio::time::sleep(Duration::from_millis(250)).await;
        let second = read().await;
        (first == second).then_some(second.1).flatten()
    })
    .await
}

pub(crate) async fn set_playing(page: &Page, wanted: bool) {
    let wanted = wanted.to_string();
    if page.attr(&id("app"), "data-playing").await.as_deref() != Some(&wanted) {
        page.click(&id("play")).await;
    }
    page.wait_for(&with("app", &[("data-playing", &wanted)])).await;
}

async fn counter(page: &Page, name: &str) -> u64 {
    page.number(&id(name), "data-value").await.unwrap_or(0)
}

/// Closes the open menu, which may cover a part of the stage.
pub(crate) async fn close_menu(page: &Page) {
    if page.count(".lab-menu-body").await > 0 {
        page.click(".lab-header h1").await;
    }
}

/// Selects a node and presses one of the buttons for it.
pub(crate) async fn act_on_node(page: &Page, node: &str, action: &str) {
    let selected = with("node", &[("data-node", node), ("data-selected", "true")]);
    close_menu(page).await;
    // Clicking a selected node would deselect it.
    if page.count(&selected).await == 0 {
        page.click(&with("node", &[("data-node", node)])).await;
    }
    page.wait_for(&selected).await;
    page.click(&id(action)).await;
}

/// A whole failover: kill, FAIL, two votes, the new owner, client errors and recovery, and the old
/// master's return.
async fn run_failover(page: Page, url: String, lang: &'static str) {
    open(&page, &url, lang).await;
    page.run(OBSERVER, vec![]).await;
    page.wait_for(&with("app", &[("data-covered", ALL_SLOTS)])).await;
    set_playing(&page, true).await;
    page.select(&id("speed"), "2").await;
    page.poll("the application writes", async || {
        (counter(&page, "ledger-acked").await > 5).then_some(())
    })
    .await;
    assert_eq!(counter(&page, "ledger-errors").await, 0);
    let segment = with("segment", &[("data-from", THIRD_MASTER_SLOT)]);
    assert_eq!(page.attr(&segment, "data-owner").await.as_deref(), Some("7002"));
    let epoch_before = page.number(&segment, "data-epoch").await.unwrap();

    act_on_node(&page, "7002", "action-kill").await;
    page.wait_for(&with("node", &[("data-node", "7002"), ("data-up", "false")])).await;
    await_seen(&page, "halo", "7002", "data-closed", "true").await;

    let owner = page
        .poll_within("the ruler changes hands", SCENARIO_TIMEOUT, async || {
            let owner = page.attr(&segment, "data-owner").await?;
            let is_served = page.attr(&segment, "data-served").await? == "true";
            (is_served && owner != "7002" && !owner.is_empty()).then_some(owner)
        })
        .await;
    await_seen(&page, "ballot", &owner, "data-votes", "2").await;
    assert!(page.number(&segment, "data-epoch").await.unwrap() > epoch_before, "the same epoch");
    let winner = with("node", &[("data-node", &owner)]);
    assert_eq!(page.attr(&winner, "data-new-master").await.as_deref(), Some("true"));

    assert!(counter(&page, "ledger-errors").await > 0, "the application saw no error");
    let acked = counter(&page, "ledger-acked").await;
    page.poll_within("the application writes again", SCENARIO_TIMEOUT, async || {
        let grown = counter(&page, "ledger-acked").await > acked + 10;
        let failing = page.attr(&id("ledger"), "data-failing").await;
        (grown && failing.as_deref() == Some("false")).then_some(())
    })
    .await;

    act_on_node(&page, "7002", "action-restart").await;
    let returned = with(
        "node",
        &[
            ("data-node", "7002"),
            ("data-up", "true"),
            ("data-role", "replica"),
            ("data-master", &owner),
            ("data-health", "ok"),
        ],
    );
    page.wait_for_within(&returned, SCENARIO_TIMEOUT).await;
    page.wait_for(&with("app", &[("data-covered", ALL_SLOTS)])).await;
    assert_eq!(page.count(&id("panic-card")).await, 0);

    assert_replay_matches(&page).await;
    page.save_screenshot(&format!("story-{lang}")).await;
}

/// Rewinds to before the kill, replays, and checks that the digest is the same.
async fn assert_replay_matches(page: &Page) {
    set_playing(page, false).await;
    let end_ms = time_us(page).await.unwrap() / 1000;
    set_time(page, end_ms).await;
    let first = digest(page).await;
    assert!(first.chars().all(|c| c.is_ascii_hexdigit()) && first.len() == 16, "{first:?}");

    let script = "const marks = [...document.querySelectorAll(arguments[0])];
        return Math.min(...marks.map((mark) => Number(mark.dataset.timeUs)));";
    let mark = with("mark", &[("data-kind", "action")]);
    let kill_us = page.run(script, vec![json!(mark)]).await;
    let kill_us = kill_us.as_u64().unwrap_or_else(|| panic!("no mark of the kill: {kill_us}"));
    let before_ms = (kill_us / 1000).saturating_sub(200);
    set_time(page, before_ms).await;
    let node = with("node", &[("data-node", "7002"), ("data-up", "true"), ("data-role", "master")]);
    page.wait_for(&node).await;
    assert_ne!(digest(page).await, first);
    assert_eq!(counter(page, "ledger-errors").await, 0);

    page.select(&id("speed"), "10").await;
    set_playing(page, true).await;
    page.poll_within("the same time again", SCENARIO_TIMEOUT, async || {
        (time_us(page).await? > end_ms * 1000).then_some(())
    })
    .await;
    set_playing(page, false).await;
    set_time(page, end_ms).await;
    assert_eq!(digest(page).await, first, "another run");
    println!("twice the same run: {first}");
}

#[test]
fn failover_and_replay_in_english() {
    let lab = Lab::start();
    let url = lab.url("en", "lab");
    browser::drive("story-en", &DESKTOP, |page| run_failover(page, url, "en"));
}

#[test]
fn failover_and_replay_in_chinese() {
    let lab = Lab::start();
    let url = lab.url("zh", "lab");
    browser::drive("story-zh", &DESKTOP, |page| run_failover(page, url, "zh"));
}

/// Switching the language leaves the run unchanged.
#[test]
fn the_language_changes_in_place() {
    let lab = Lab::start();
    let url = lab.url("en", "lab");
    browser::drive("language", &DESKTOP, |page| async move {
        open(&page, &url, "en").await;
        set_playing(&page, false).await;
        let before = digest(&page).await;
        page.click(&id("lang-zh")).await;
        page.wait_for(&with("app", &[("data-lang", "zh")])).await;
        let text = page.run("return document.body.innerText", vec![]).await;
        assert!(text.as_str().unwrap().chars().any(is_han), "{text}");
        assert_eq!(digest(&page).await, before, "another language, another run");
        page.click(&id("lang-en")).await;
        page.wait_for(&with("app", &[("data-lang", "en")])).await;
        assert_ne!(page.run("return 1", vec![]).await, Value::Null);
    });
}

/// A damaged share link shows a notice, and the page still works.
#[test]
fn a_damaged_link_is_reported() {
    let lab = Lab::start();
    let url = lab.url("en", "lab?run=thisisnorun");
    browser::drive("link", &DESKTOP, |page| async move {
        open(&page, &url, "en").await;
        page.wait_for(&id("notice")).await;
        page.wait_for(&with("app", &[("data-covered", ALL_SLOTS)])).await;
    });
}
