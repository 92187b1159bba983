//! Tests hosting the built site: on static file servers, and from the binary.

use std::{
    io::{Read as _, Write as _},
    net::TcpStream,
};

use slotscope_tests::{
    browser::{self, DESKTOP, Page, id, with},
    paths,
};

use super::{
    Lab, file_server::FileServer, go, lessons::wait_for_lesson_text, logs::assert_explain_works,
    open,
};

/// Checks that the course map and a lesson load.
pub(super) async fn assert_lessons_load(page: &Page) {
    go(page, "#/learn").await;
    page.wait_for(&id("map-lesson")).await;
    go(page, "#/learn/09").await;
    page.wait_for(&with("lesson", &[("data-lesson", "09")])).await;
    wait_for_lesson_text(page).await;
}

/// The name of the folder of the page's build.
pub(super) async fn loaded_build(page: &Page) -> String {
    let url = page.attr("html", "data-files").await.unwrap();
    url.trim_end_matches('/').rsplit('/').next().unwrap().to_owned()
}

/// Checks that the page has requested files, and only from below `address`.
pub(super) async fn assert_requests_stay_below(page: &Page, address: &str) {
    let mut requests = page.requests().await;
    assert!(!requests.is_empty());
    requests.retain(|url| !url.starts_with(&format!("{address}/")) && !url.starts_with("data:"));
    assert!(requests.is_empty(), "{} requested {requests:?}", page.url().await);
}

#[test]
fn runs_on_a_minimal_file_server() {
    let server = FileServer::minimal();
    let address = server.address.clone();
    browser::drive("crude", &DESKTOP, |page| async move {
        // Without the slash, the browser preloads from the parent folder before a script adds it.
        let (site, parent) = (address.as_str(), address.rsplit_once('/').unwrap().0);
        for (end, folder) in [
            ("/?lang=zh#/lab", site),
            ("?lang=zh#/lab", parent),
            ("/zh/lab/", site),
            ("/zh/lab", parent),
        ] {
            open(&page, &format!("{address}{end}"), "zh").await;
            page.wait_for(&with("app", &[("data-route", "lab")])).await;
            assert_lessons_load(&page).await;
            assert_explain_works(&page).await;
            assert_requests_stay_below(&page, folder).await;
        }
    });
}

#[test]
fn a_press_before_the_module_arrives_is_not_lost() {
    let server = FileServer::start();
    server.hold_module();
    browser::drive("early-press", &DESKTOP, |page| async move {
        page.goto(&format!("{}/en/", server.address)).await;
        page.click("[data-early-press]").await;
        assert_eq!(page.count(&with("app", &[("data-live", "true")])).await, 0);
        server.release_module();
        page.wait_for(&with("node", &[("data-node", "7002"), ("data-up", "false")])).await;
    });
}

/// After `cargo lab-build` and `cargo build --release`, the binary needs no page directory.
#[test]
fn binary_serves_the_embedded_page() {
    paths::dist();
    let lab = Lab::with_dist(None);
    let url = lab.url("en", "lab");
    browser::drive("carried", &DESKTOP, |page| async move {
        open(&page, &url, "en").await;
        let built = paths::build_of(paths::dist());
        assert!(
            built.ends_with(loaded_build(&page).await),
            "another page than {}",
            built.display()
        );
        assert_lessons_load(&page).await;
        // A client that accepts no compression gets the page too.
        let response = raw_request(&url, "GET / HTTP/1.0\r\nHost: localhost\r\n\r\n");
        assert!(
            response.contains("</html>") && !response.contains("content-encoding"),
            "{response}"
        );
    });
}

/// Sends a raw HTTP request and returns the raw response.
pub(super) fn raw_request(url: &str, request: &str) -> String {
    let host = url.trim_start_matches("http://").split('/').next().unwrap();
    let mut stream = TcpStream::connect(host).unwrap();
    stream.write_all(request.as_bytes()).unwrap();
    let mut response = String::new();
    stream.read_to_string(&mut response).unwrap();
    response
}

/// The page cannot run from a `file:` URL, so it explains what it is and how to serve it.
#[test]
fn file_url_shows_serving_instructions() {
    let address = format!("file://{}", paths::dist().join("index.html").display());
    browser::drive("file", &DESKTOP, |page| async move {
        page.goto(&address).await;
        let text = page.text(&id("missing")).await.unwrap();
        assert_eq!(text.matches("python3 -m http.server").count(), 2, "{text}");
        assert!(text.contains("Redis Cluster") && text.contains("Web 服务器"), "{text}");
        assert!(!text.contains("switched off"), "{text}");
    });
}
