//! Tests hosting the built page: on static file servers, offline, from the binary and in an iframe.

use std::{
    fs,
    io::{Read as _, Write as _},
    net::TcpStream,
    path::{Path, PathBuf},
    process::Command,
    time::Duration,
};

use serde_json::json;
use slotscope_tests::{
    browser::{self, DESKTOP, Page, Window, id, with},
    paths, ports,
    process::{Process, wait_for},
};
use tempfile::TempDir;

use super::{
    Lab, lessons::wait_for_lesson_text, logs::assert_explain_works, open, screens::check_layout,
};

/// A worst-case file server. It serves WebAssembly as `application/octet-stream`, and serves a
/// directory's index without redirecting to a trailing slash.
const MINIMAL_SERVER: &str = "
import http.server, os, sys
class Crude(http.server.SimpleHTTPRequestHandler):
    extensions_map = {'': 'application/octet-stream', '.html': 'text/html',
                      '.js': 'text/javascript', '.css': 'text/css', '.svg': 'image/svg+xml'}
    def send_head(self):
        if os.path.isdir(self.translate_path(self.path)) and not self.path.endswith('/'):
            self.path += '/index.html'
        return super().send_head()
http.server.ThreadingHTTPServer(('127.0.0.1', int(sys.argv[1])), Crude).serve_forever()
";
/// The page's path on the file server.
const SUB_PATH: &str = "some/where";

/// Returns the directory name of the loaded build.
const BUILD: &str = "return document.getElementById('slotscope').dataset.files.replace('/', '');";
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

/// A Python file server that serves a copy of the built page.
struct StaticServer {
    address: String,
    folder: TempDir,
    process: Process,
}

impl StaticServer {
    fn start(args: &[&str]) -> Self {
        let folder = TempDir::new().unwrap();
        copy(paths::dist(), &folder.path().join("files").join(SUB_PATH));
        let port = ports::free();
        let mut command = Command::new("python3");
        command.args(args).arg(port.to_string()).current_dir(folder.path().join("files"));
        if args[0] == "-m" {
            command.args(["--bind", "127.0.0.1"]);
        }
        let mut process = Process::spawn("files", &mut command, folder.path());
        wait_for("the file server answers", Duration::from_secs(20), || {
            assert_eq!(process.exit_status(), None, "{}", process.log());
            TcpStream::connect(("127.0.0.1", port)).ok()
        });
        Self { address: format!("http://127.0.0.1:{port}/{SUB_PATH}"), folder, process }
    }
}

/// Copies a directory, except for dotfiles and precompressed files, which only our own server uses.
fn copy(from: &Path, to: &Path) {
    fs::create_dir_all(to).unwrap();
    for entry in fs::read_dir(from).unwrap() {
        let path = entry.unwrap().path();
        let name = path.file_name().unwrap().to_str().unwrap();
        if path.is_dir() {
            copy(&path, &to.join(name));
        } else if !name.starts_with('.') && !name.ends_with(".br") && !name.ends_with(".gz") {
            fs::copy(&path, to.join(name)).unwrap();
        }
    }
}

/// Checks that the course map and a lesson load.
async fn assert_lessons_load(page: &Page) {
    page.run("location.hash = '#/learn'", vec![]).await;
    page.wait_for(&id("map-lesson")).await;
    page.run("location.hash = '#/learn/09'", vec![]).await;
    page.wait_for(&with("lesson", &[("data-lesson", "09")])).await;
    wait_for_lesson_text(page).await;
}

/// Waits until `build` is cached, and returns all cached builds.
async fn await_cached(page: &Page, build: &str) -> Vec<String> {
    // Chromium may delay a service worker update by twenty seconds.
    let check = async || page.run_async(CACHED_BUILDS, vec![json!(build)]).await.ok();
    let cached =
        page.poll_within(&format!("{build} is kept"), Duration::from_secs(120), check).await;
    serde_json::from_value(cached).unwrap()
}

async fn loaded_build(page: &Page) -> String {
    page.run(BUILD, vec![]).await.as_str().unwrap().to_owned()
}

#[test]
fn runs_on_a_minimal_file_server() {
    let server = StaticServer::start(&["-c", MINIMAL_SERVER]);
    let address = server.address.clone();
    browser::drive("crude", &DESKTOP, |page| async move {
        // With and without the trailing slash.
        for end in ["/", ""] {
            open(&page, &format!("{address}{end}?lang=zh&motion=reduced#/lab"), "zh").await;
            assert_lessons_load(&page).await;
            assert_explain_works(&page).await;
            let foreign = "return performance.getEntriesByType('resource').map((one) => one.name)
                .filter((name) => !name.startsWith(arguments[0]) && !name.startsWith('data:'));";
            let foreign = page.run(foreign, vec![json!(format!("{address}/"))]).await;
            assert_eq!(foreign, json!([]), "asked for something that is not in the folder");
        }
    });
}

#[test]
fn second_visit_works_offline() {
    let mut server = StaticServer::start(&["-m", "http.server"]);
    let address = format!("{}/?lang=en&motion=reduced#/", server.address);
    browser::drive("offline", &DESKTOP, |page| async move {
        open(&page, &address, "en").await;
        await_cached(&page, &loaded_build(&page).await).await;
        server.process.kill();
        page.reload().await;
        page.wait_for(&id("app")).await;
        assert_lessons_load(&page).await;
        assert_explain_works(&page).await;
        drop(server.folder);
    });
}

/// Simulates a rebuild by renaming the build.
fn rename_build(dist: &Path, name: &str) {
    let old = paths::build_of(dist);
    let old_name = old.file_name().unwrap().to_str().unwrap().to_owned();
    fs::rename(&old, dist.join(name)).unwrap();
    for file in ["index.html", "worker.js"] {
        let text = fs::read_to_string(dist.join(file)).unwrap();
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
    let url = lab.url("en", "lab");
    browser::drive("builds", &DESKTOP, |page| async move {
        open(&page, &url, "en").await;
        let first = loaded_build(&page).await;
        await_cached(&page, &first).await;
        for (name, before) in [("build-2", first.as_str()), ("build-3", "build-2")] {
            rename_build(&dist, name);
            page.reload().await;
            page.wait_for(&id("app")).await;
            assert_eq!(loaded_build(&page).await, name);
            assert_eq!(await_cached(&page, name).await, [before, name]);
        }
        drop(lab);
        page.reload().await;
        page.wait_for(&id("app")).await;
        assert_eq!(loaded_build(&page).await, "build-3");
        assert_lessons_load(&page).await;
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
fn raw_request(url: &str, request: &str) -> String {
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
        assert!(text.contains("Redis Cluster") && text.contains("网页服务器"), "{text}");
        assert!(!text.contains("switched off"), "{text}");
    });
}

/// Embedded in an article, the page shows the cluster and one sentence, and installs no service
/// worker.
#[test]
fn iframe_shows_a_run_without_a_service_worker() {
    let server = StaticServer::start(&["-m", "http.server"]);
    let frame =
        "<iframe src='./?lang=en&embed=yes#/situations/05-copy-behind' width=640 height=400>";
    fs::write(server.folder.path().join("files").join(SUB_PATH).join("article.html"), frame)
        .unwrap();
    let address = server.address.clone();
    browser::drive("article", &DESKTOP, |page| async move {
        page.goto(&format!("{address}/article.html")).await;
        let inside = "const inside = document.querySelector('iframe').contentDocument;
            return inside.querySelectorAll('[data-testid=in-full]').length === 1
              && inside.querySelectorAll('[data-testid=node]').length === 6;";
        page.poll("the cluster is in the article", async || {
            page.run(inside, vec![]).await.as_bool().filter(|is_there| *is_there)
        })
        .await;
        let count_workers = "const answer = arguments[0];
            navigator.serviceWorker.getRegistrations().then((all) => answer(all.length));";
        assert_eq!(page.run_async(count_workers, vec![]).await.unwrap(), json!(0));
    });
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
