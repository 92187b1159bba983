//! Tests the service worker: reading offline, new builds, and the worker of an earlier release.

use std::{
    fs,
    path::{Path, PathBuf},
    time::Duration,
};

use serde_json::json;
use slotscope_tests::{
    browser::{self, DESKTOP, Page, id, with},
    paths, site,
};
use slotscope_tutorial::Lang;
use tempfile::TempDir;

use super::{
    Lab,
    file_server::{FileServer, copy},
    hosting::{assert_lessons_load, loaded_build},
    is_han,
    lessons::wait_for_lesson_text,
    logs::assert_explain_works,
    open,
    releases::{assert_old_links_work, assert_old_progress_shows, store_old_progress},
    reload,
};

const OLD_WORKER: &str = include_str!("../../data/releases/2e9e6517/worker.js");
/// Long enough to download the whole site on a busy machine.
const DOWNLOAD_TIMEOUT: Duration = Duration::from_secs(240);

/// Waits until the service worker is active and the given build is cached, then returns all cached
/// builds. Polls inside the page, at a low rate.
const CACHED_BUILDS: &str = "const [build, answer] = arguments; (async () => {
    for (;;) {
      const names = (await caches.keys()).map((name) => name.split(' ').pop());
      const at = await navigator.serviceWorker.getRegistration();
      const isDone = at?.active?.state === 'activated' && !at.installing && !at.waiting;
      if (isDone && names.includes(build)) return answer(names);
      await new Promise((again) => setTimeout(again, 300));
    }
  })();";

/// Waits until `build` is cached, and returns all cached builds.
async fn await_cached(page: &Page, build: &str) -> Vec<String> {
    // Chromium may delay a service worker update by twenty seconds.
    let check = async || page.run_async(CACHED_BUILDS, vec![json!(build)]).await.ok();
    let cached = page.poll_within(&format!("{build} is kept"), DOWNLOAD_TIMEOUT, check).await;
    serde_json::from_value(cached).unwrap()
}

/// Stops the server and empties the HTTP cache, so that only the service worker can answer.
async fn go_offline<Server>(page: &Page, server: Server) {
    drop(server);
    page.devtools("Network.clearBrowserCache", json!({})).await;
}

#[test]
fn one_visit_makes_the_whole_site_work_offline() {
    let server = FileServer::start();
    let address = server.address.clone();
    browser::drive("offline", &DESKTOP, |page| async move {
        open(&page, &format!("{address}/zh/learn/"), "zh").await;
        await_cached(&page, &loaded_build(&page).await).await;
        assert!(!server.log().contains("/en/answers/"), "pages of another language were fetched");
        go_offline(&page, server).await;
        reload(&page).await;
        assert_lessons_load(&page).await;
        assert_explain_works(&page).await;

        let missing = "const [root, paths, answer] = arguments;
            const check = (path) => fetch(`${root}/${path}`).then(() => [], () => [path]);
            Promise.all(paths.map(check)).then((all) => answer(all.flat()));";
        let all = vec![json!(address), json!(site::pages(paths::dist(), "zh"))];
        assert_eq!(page.run_async(missing, all).await.unwrap(), json!([]));
        page.goto(&format!("{address}/zh/answers/wait/")).await;
        assert!(page.text("h1").await.unwrap().contains("WAIT"));

        // Live pages open in the other language too, by their new and their old address.
        for end in ["en/learn/failover/#votes", "?lang=en#/learn/09?at=votes"] {
            open(&page, &format!("{address}/{end}"), "en").await;
            page.wait_for(&with("lesson", &[("data-screen", "votes")])).await;
            wait_for_lesson_text(&page).await;
            assert!(!page.text(&id("lesson")).await.unwrap().chars().any(is_han));
        }
    });
}

#[test]
fn a_second_language_is_cached_when_it_is_read() {
    let server = FileServer::start();
    let address = server.address.clone();
    browser::drive("offline-languages", &DESKTOP, |page| async move {
        open(&page, &format!("{address}/en/learn/"), "en").await;
        await_cached(&page, &loaded_build(&page).await).await;
        page.goto(&format!("{address}/zh/glossary/")).await;
        let answer = format!("{address}/zh/answers/wait/");
        let is_cached = "caches.match(arguments[0]).then(Boolean).then(arguments[1])";
        page.poll_within("the answer is cached", DOWNLOAD_TIMEOUT, async || {
            (page.run_async(is_cached, vec![json!(answer)]).await.ok()? == true).then_some(())
        })
        .await;
        go_offline(&page, server).await;
        page.goto(&answer).await;
        assert!(page.text("h1").await.unwrap().chars().any(is_han));
    });
}

/// Simulates a rebuild by renaming the build.
fn rename_build(dist: &Path, name: &str) {
    let old = paths::build_of(dist);
    let old_name = old.file_name().unwrap().to_str().unwrap().to_owned();
    fs::rename(&old, dist.join(name)).unwrap();
    let pages = Lang::ALL.into_iter().flat_map(|lang| site::pages(dist, lang.id()));
    let pages = pages.map(|path| path + "index.html");
    for file in pages.chain(["index.html".into(), "worker.js".into()]) {
        let text = fs::read_to_string(dist.join(&file)).unwrap();
        fs::write(dist.join(file), text.replace(&old_name, name)).unwrap();
    }
}

/// A reload shows the new build despite the cache. Only the previous build stays cached with it,
/// for windows that are still open.
#[test]
fn a_reload_shows_the_new_build() {
    let folder = TempDir::new().unwrap();
    let dist: PathBuf = folder.path().join("dist");
    copy(paths::dist(), &dist);
    let lab = Lab::with_dist(Some(&dist));
    let url = lab.url("en", "learn");
    browser::drive("builds", &DESKTOP, |page| async move {
        open(&page, &url, "en").await;
        let first = loaded_build(&page).await;
        await_cached(&page, &first).await;
        for (name, before) in [("build-2", first.as_str()), ("build-3", "build-2")] {
            rename_build(&dist, name);
            reload(&page).await;
            assert_eq!(loaded_build(&page).await, name);
            assert_eq!(await_cached(&page, name).await, [before, name]);
        }
        go_offline(&page, lab).await;
        reload(&page).await;
        assert_eq!(loaded_build(&page).await, "build-3");
        assert_lessons_load(&page).await;
    });
}

#[test]
fn old_links_and_progress_work_under_the_old_worker_until_it_is_replaced() {
    let folder = TempDir::new().unwrap();
    let dist = folder.path().to_owned();
    let old_worker = format!("const BUILD = 'build-old', FILES = [];\n{OLD_WORKER}");
    let old_page = "build-old <script>navigator.serviceWorker.register('worker.js')</script>";
    fs::write(dist.join("index.html"), old_page).unwrap();
    fs::write(dist.join("worker.js"), &old_worker).unwrap();
    let lab = Lab::with_dist(Some(&dist));
    let address = lab.address.clone();
    browser::drive("old-worker", &DESKTOP, |page| async move {
        page.goto(&address).await;
        await_cached(&page, "build-old").await;
        store_old_progress(&page).await;

        // The new worker is held back, so that every link goes through the old one.
        copy(paths::dist(), &dist);
        fs::write(dist.join("worker.js"), old_worker).unwrap();
        open(&page, &lab.url("en", "learn"), "en").await;
        assert_old_progress_shows(&page).await;
        // A link to a screen that the reader has passed would show their own run.
        page.goto(&format!("{address}/en/teach/")).await;
        page.run("localStorage.clear()", vec![]).await;
        assert_old_links_work(&page, &address).await;
        assert_eq!(await_cached(&page, "build-old").await, ["build-old"]);

        fs::copy(paths::dist().join("worker.js"), dist.join("worker.js")).unwrap();
        open(&page, &lab.url("en", "learn"), "en").await;
        await_cached(&page, &loaded_build(&page).await).await;
        go_offline(&page, lab).await;
        reload(&page).await;
        assert_lessons_load(&page).await;
    });
}
