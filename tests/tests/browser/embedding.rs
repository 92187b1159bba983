//! Tests the site inside somebody else's page: embed pages play, and all others refuse.

use serde_json::json;
use slotscope_tests::{
    attach::Attached,
    browser::{self, DESKTOP, Page, Window, id, with},
    class::Class,
    cluster::Cluster,
    server::ServerKind,
};

use super::{
    Lab,
    file_server::FileServer,
    hosting::{assert_requests_stay_below, raw_request},
    lessons::{advance, wait_for_lesson_text},
    open,
    screens::check_layout,
};

/// Shows `url` in an article on another port, waits until it has loaded, and enters its frame.
async fn embed(page: &Page, article: &FileServer, url: &str) {
    let script = "const [src, answer] = arguments;
        const frame = document.createElement('iframe');
        document.body.append(Object.assign(frame, { src, width: 1100, height: 700, onload: () => answer() }));";
    article.write("index.html", "<!doctype html><title>An article</title><body>");
    page.goto(&format!("{}/", article.address)).await;
    page.run_async(script, vec![json!(url)]).await.unwrap();
    page.enter_frame("iframe").await;
}

fn assert_only_embed_pages_play(name: &str, site: String) {
    let article = FileServer::empty();
    browser::drive(name, &DESKTOP, |page| async move {
        embed(&page, &article, &format!("{site}/en/embed/#lesson=failover&at=votes")).await;
        let votes = |face| with("lesson", &[("data-screen", "votes"), ("data-face", face)]);
        page.wait_for(&votes("asked")).await;
        wait_for_lesson_text(&page).await;
        let before = page.number(&id("app"), "data-time-us").await;
        assert!(advance(&page, 1).await);
        page.wait_for(&votes("answered")).await;
        wait_for_lesson_text(&page).await;
        assert!(page.number(&id("app"), "data-time-us").await > before);
        assert_requests_stay_below(&page, &site).await;

        let old = format!("{site}/?lang=en&embed=yes#/situations/05-copy-behind");
        embed(&page, &article, &old).await;
        page.wait_for(&id("in-full")).await;
        assert_eq!(page.count(&id("node")).await, 6);
        let count_workers = "const answer = arguments[0];
            navigator.serviceWorker.getRegistrations().then((all) => answer(all.length));";
        assert_eq!(page.run_async(count_workers, vec![]).await.unwrap(), json!(0));

        let is_shown = "return [...document.querySelectorAll('main, [data-testid]')]
            .some((element) => element.checkVisibility({ visibilityProperty: true }));";
        assert_eq!(page.run(is_shown, vec![]).await, true);
        for path in ["", "#/attach", "en/learn/", "en/learn/?embed=yes", "en/answers/wait/"] {
            embed(&page, &article, &format!("{site}/{path}")).await;
            assert_eq!(page.run(is_shown, vec![]).await, false, "/{path} shows in a frame");
        }
    });
}

#[test]
fn another_origin_can_frame_only_the_embed_pages_of_the_lab() {
    let lab = Lab::start();
    assert_only_embed_pages_play("framed-lab", lab.address.clone());
}

#[test]
fn another_origin_can_frame_only_the_embed_pages_of_a_file_server() {
    let server = FileServer::start();
    assert_only_embed_pages_play("framed-files", server.address.clone());
}

#[test]
fn another_origin_can_frame_nothing_of_a_class_or_an_attached_cluster() {
    let (cluster, _) = Cluster::create(ServerKind::Redis, 5000);
    let (class, attached) = (Class::start(), Attached::start(cluster.servers[0].port));
    for port in [class.port, attached.port] {
        for path in ["en/embed/", "index.html?embed=yes", "class/", "class/teach.html"] {
            let request = format!("HEAD /{path} HTTP/1.0\r\nHost: localhost\r\n\r\n");
            let head = raw_request(&format!("http://127.0.0.1:{port}"), &request);
            assert!(
                head.contains(" 200 ") && head.contains("frame-ancestors 'self'\r\n"),
                "{head}"
            );
        }
    }
}

/// Checks the embedded layout at typical iframe sizes.
#[test]
fn embedded_layout_is_readable() {
    let lab = Lab::start();
    for window in [Window(640, 400, false), Window(390, 560, true)] {
        for lang in ["en", "zh"] {
            let url = lab.url(lang, "situations/05-copy-behind").replace('#', "&embed=yes#");
            browser::drive("excerpt", &window, |page| async move {
                open(&page, &url, lang).await;
                page.wait_for(&id("in-full")).await;
                let mut found = Vec::new();
                for step in 0..6 {
                    check_layout(&page, &format!("{lang}, {window:?}, step {step}"), &mut found)
                        .await;
                    page.click(&id("next-interesting")).await;
                }
                assert!(found.is_empty(), "{}", found.join("\n"));
            });
        }
    }
}
