//! Tests all built pages: their links and heads, reading without JavaScript, and accessibility.

use std::{fs, time::Duration};

use serde_json::json;
use slotscope_tests::{
    browser::{self, DESKTOP, PHONE, Page, Window},
    paths, site,
};
use slotscope_tutorial::Lang;

use super::{
    LIVE_APP, Lab,
    file_server::FileServer,
    hosting::assert_requests_stay_below,
    screens::{AUDIT, audit_source, strings},
};

const LINK_CHECKER: &str = include_str!("../../data/links.js");
/// Returns what keeps a person from reading the page.
const READABILITY: &str = "
    const shown = (css) => [...document.querySelectorAll(css)].filter((one) => one.checkVisibility());
    const [headings, main] = [shown('h1'), shown('main')];
    return [
      document.documentElement.classList.contains('js') && 'JavaScript has run',
      headings.length !== 1 && `${headings.length} headings`,
      main.length !== 1 && `${main.length} main elements`,
      main[0]?.innerText.length < headings[0]?.innerText.length + 20 && 'no text',
      shown('.needs-js').length > 0 && 'a control that needs JavaScript',
      document.documentElement.scrollWidth > arguments[0] && 'wider than the window',
    ].filter(Boolean);";

/// The pages of a language, except for the embed page, which is empty until a run is named.
fn readable_pages(lang: &str) -> Vec<String> {
    let mut pages = site::pages(paths::dist(), lang);
    pages.retain(|path| !path.ends_with("/embed/"));
    assert!(pages.len() > 150, "only {} pages", pages.len());
    pages
}

/// Each section's index, and the first page below it.
fn sample(lang: &str) -> Vec<String> {
    let mut pages = readable_pages(lang);
    pages.dedup_by_key(|path| (path.split('/').nth(1).map(str::to_owned), path.split('/').count()));
    pages
}

fn check_links(name: &str, address: &str, pages: Vec<String>) -> Vec<String> {
    let root = format!("{address}/");
    browser::drive(name, &DESKTOP, |page| async move {
        page.goto(&format!("{root}en/glossary/")).await;
        page.set_script_timeout(Duration::from_secs(300)).await;
        let arguments = vec![json!(root), json!(pages), json!(Lang::ALL.map(Lang::id))];
        serde_json::from_value(page.run_async(LINK_CHECKER, arguments).await.unwrap()).unwrap()
    })
}

fn assert_all_links_work(name: &str, address: &str) {
    let pages = Lang::ALL.into_iter().flat_map(|lang| site::pages(paths::dist(), lang.id()));
    let problems = check_links(name, address, pages.chain([String::new()]).collect());
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn all_links_work_in_the_lab() {
    assert_all_links_work("links-lab", &Lab::start().address);
}

#[test]
fn all_links_work_under_a_sub_path() {
    assert_all_links_work("links-files", &FileServer::start().address);
}

#[test]
fn the_link_checker_reports_a_broken_page() {
    let server = FileServer::start();
    let copy = fs::read_to_string(server.root().join("en/teach/index.html")).unwrap();
    let links = "<a href='../nothing/'></a><a href='../teach/#nothing'></a><img src='/a.png'>";
    server.write("en/install/index.html", &(copy + links));
    let pages = vec!["en/teach/".into(), "en/install/".into()];
    let problems = check_links("links-broken", &server.address, pages);
    for expected in [
        "same title as /en/teach/",
        "same description as /en/teach/",
        "wrong hreflang zh",
        "../nothing/ is missing",
        "../teach/#nothing has no anchor",
        "/a.png is outside the site",
    ] {
        assert!(problems.contains(&format!("/en/install/: {expected}")), "{problems:#?}");
    }
}

/// Opens each page, checks where its requests go, and collects the problems that `inspect` returns.
async fn inspect_pages(
    page: &Page,
    address: &str,
    paths: Vec<String>,
    mut inspect: impl AsyncFnMut(&str) -> Vec<String>,
) -> Vec<String> {
    let mut problems = Vec::new();
    for path in paths {
        page.goto(&format!("{address}/{path}")).await;
        problems.extend(inspect(&path).await.iter().map(|problem| format!("/{path}: {problem}")));
        assert_requests_stay_below(page, address).await;
    }
    problems
}

#[test]
fn every_page_can_be_read_on_a_phone_without_javascript() {
    let lab = Lab::start();
    let address = lab.address.clone();
    let pages = [vec![String::new()], readable_pages("en"), readable_pages("zh")].concat();
    browser::drive("no-javascript", &PHONE, |page| async move {
        page.disable_javascript().await;
        let inspect = async |_: &str| strings(&page.run(READABILITY, vec![json!(PHONE.0)]).await);
        let problems = inspect_pages(&page, &address, pages, inspect).await;
        assert!(problems.is_empty(), "{}", problems.join("\n"));
    });
}

/// Audits each page as it is built, and a live page again when its app is running.
fn audit(window: &Window, scheme: &'static str, pages: Vec<String>) {
    let (lab, axe) = (Lab::start(), audit_source());
    let address = lab.address.clone();
    browser::drive(&format!("audit-{scheme}"), window, |page| async move {
        let features = json!({ "features": [
            { "name": "prefers-color-scheme", "value": scheme },
            { "name": "prefers-reduced-motion", "value": "reduce" },
        ]});
        page.devtools("Emulation.setEmulatedMedia", features).await;
        page.set_script_timeout(Duration::from_secs(120)).await;
        let is_live = async || page.count("#slotscope").await > 0;
        let violations = async || {
            page.run(&axe, vec![]).await;
            strings(&page.run_async(AUDIT, vec![]).await.unwrap())
        };

        // axe-core needs JavaScript, so only the script that starts the app is blocked.
        page.devtools("Network.enable", json!({})).await;
        page.devtools("Network.setBlockedURLs", json!({ "urls": ["*/live.js"] })).await;
        let mut live_pages = Vec::new();
        let mut problems = inspect_pages(&page, &address, pages, async |path| {
            if is_live().await {
                live_pages.push(path.to_owned());
                page.run("document.documentElement.classList.remove('js')", vec![]).await;
            }
            violations().await
        })
        .await;

        page.devtools("Network.setBlockedURLs", json!({ "urls": [] })).await;
        let when_live = inspect_pages(&page, &address, live_pages, async |_| {
            page.wait_for(LIVE_APP).await;
            violations().await
        });
        problems.extend(when_live.await.iter().map(|problem| format!("live {problem}")));
        assert!(problems.is_empty(), "{}", problems.join("\n"));
    });
}

#[test]
fn each_kind_of_page_passes_the_audit_in_english() {
    audit(&DESKTOP, "light", sample("en"));
}

#[test]
fn each_kind_of_page_passes_the_audit_in_chinese_on_a_dark_phone() {
    audit(&PHONE, "dark", sample("zh"));
}

#[test]
#[ignore = "takes many minutes: cargo lab-test audit"]
fn every_page_passes_the_audit_in_english() {
    audit(&DESKTOP, "light", readable_pages("en"));
}

#[test]
#[ignore = "takes many minutes: cargo lab-test audit"]
fn every_page_passes_the_audit_in_chinese_on_a_dark_phone() {
    audit(&PHONE, "dark", readable_pages("zh"));
}
