//! Links and progress that release 0.2.0 stored still show what they showed then.
//!
//! The sample also has digests and sentences. Those may change, and are not compared.

use std::fs;

use serde_json::Value;
use slotscope_tests::{
    browser::{self, DESKTOP, Page, id, with},
    paths,
};

use super::{Lab, go, open, reload};

fn sample() -> Value {
    let path = paths::root().join("tests/data/releases/2e9e6517/browser.json");
    serde_json::from_slice(&fs::read(path).unwrap()).unwrap()
}

/// A JSON value as the value of an attribute.
fn text(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

/// Waits for an element that has each of these fields of `expected` as a `data-` attribute.
async fn expect(page: &Page, testid: &str, expected: &Value, fields: &[&str]) {
    let mut selector = id(testid);
    for field in fields {
        if let Some(value) = expected.get(field) {
            selector += &format!("[data-{}='{}']", field.replace('_', "-"), text(value));
        }
    }
    page.wait_for(&selector).await;
}

/// Checks which nodes inside `parent` are running masters, and which are down.
async fn expect_nodes(page: &Page, parent: &str, expected: &Value) {
    for (field, filter) in
        [("masters_up", "[data-role=master][data-up=true]"), ("down", "[data-up=false]")]
    {
        for port in expected[field].as_array().into_iter().flatten() {
            page.wait_for(&format!("{parent} {}{filter}[data-node='{port}']", id("node"))).await;
        }
    }
}

async fn expect_link(page: &Page, shows: &Value) {
    expect(page, "app", shows, &["route", "time_us", "playing", "epoch", "covered"]).await;
    if shows.get("lesson").is_some() {
        expect(page, "lesson", shows, &["lesson", "screen", "face"]).await;
    }
    if shows.get("drill").is_some() {
        expect(page, "drill", shows, &["drill", "face", "verdict"]).await;
        let clock = page.text(&id("drill-clock")).await.unwrap();
        assert!(clock.contains(&text(&shows["drill-clock"])), "{clock}");
    }
    if let Some(entries) = shows.get("entries") {
        assert_eq!(*entries, page.count(&id("drill-entry")).await);
    }
    expect_nodes(page, "", shows).await;
    for side in shows["sides"].as_array().into_iter().flatten() {
        expect_nodes(page, &with("side", &[("data-version", &text(&side["version"]))]), side).await;
    }
    for counter in ["acked", "errors", "lost"] {
        for value in shows[counter].as_array().into_iter().flatten() {
            let testid = format!("ledger-{counter}");
            page.wait_for(&with(&testid, &[("data-value", &text(value))])).await;
        }
    }
    assert_eq!(page.count(&id("notice")).await, 0);
}

/// Opens every link of the sample on the site at `address`.
pub(super) async fn assert_old_links_work(page: &Page, address: &str) {
    for link in sample()["links"].as_array().unwrap() {
        println!("{}", link["name"]);
        let fragment = text(&link["fragment"]);
        let query = if fragment.starts_with('?') { "" } else { "?lang=en&motion=reduced" };
        page.goto("about:blank").await;
        open(page, &format!("{address}/{query}{fragment}"), "en").await;
        expect_link(page, &link["shows"]).await;
    }
}

pub(super) async fn store_old_progress(page: &Page) {
    let stored = vec![sample()["localStorage"].clone()];
    page.run("Object.assign(localStorage, arguments[0])", stored).await;
}

/// Checks every lesson and drill of the sample, starting from the course map.
pub(super) async fn assert_old_progress_shows(page: &Page) {
    let sample = sample();
    let shows = |part: &str| sample["progress_shows"][part].as_object().unwrap();
    for (lesson, status) in shows("map") {
        let attributes = [("data-lesson", lesson.as_str()), ("data-status", &text(status))];
        page.wait_for(&with("map-lesson", &attributes)).await;
    }
    for (lesson, expected) in shows("lessons") {
        go(page, &format!("#/learn/{lesson}")).await;
        expect(page, "lesson", expected, &["screen", "face", "ticks"]).await;
    }
    go(page, "#/drills").await;
    for (drill, verdict) in shows("drills") {
        let attributes = [("data-drill", drill.as_str()), ("data-verdict", &text(verdict))];
        page.wait_for(&with("drill-cell", &attributes)).await;
    }
}

#[test]
fn old_links_show_the_same_state() {
    let lab = Lab::start();
    let address = lab.address.clone();
    browser::drive("old-links", &DESKTOP, |page| async move {
        assert_old_links_work(&page, &address).await;
    });
}

/// Loads the course map with `restore` done to an empty profile, and checks the progress.
fn check_progress(name: &str, restore: impl AsyncFnOnce(&Page, &Value) + 'static) {
    let lab = Lab::start();
    let map = lab.url("en", "learn");
    browser::drive(name, &DESKTOP, |page| async move {
        open(&page, &map, "en").await;
        restore(&page, &sample()).await;
        assert_old_progress_shows(&page).await;
    });
}

#[test]
fn old_progress_opens_from_local_storage() {
    check_progress("old-storage", async |page, _| {
        store_old_progress(page).await;
        reload(page).await;
    });
}

#[test]
fn old_progress_opens_from_a_link() {
    check_progress("old-progress-link", async |page, sample| {
        let root = page.attr("html", "data-root").await.unwrap();
        let link = text(&sample["progress_link"]);
        open(page, &format!("{root}?motion=reduced{link}"), "en").await;
    });
}

#[test]
fn old_progress_opens_from_a_file() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("progress.slotscope");
    check_progress("old-progress-file", async move |page, sample| {
        fs::write(&path, text(&sample["progress_file"]["text"])).unwrap();
        page.find(&id("luggage-open")).await.send_keys(path.to_str().unwrap()).await.unwrap();
    });
}
