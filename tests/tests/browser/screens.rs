//! Tests the layout and accessibility of every screen: no text is clipped or covered, the cluster
//! fills the stage, and axe-core finds no serious violation.

use std::{fs, process::Command};

use serde_json::{Value, json};
use slotscope_tests::{
    browser::{self, DESKTOP, PHONE, Page, Window, id, with},
    once,
};

use super::{Lab, go, lab_actions::check_lab_layout, lessons::wait_for_lesson_text, open};

/// Returns one message per layout problem.
const LAYOUT: &str = include_str!("../../data/layout.js");
/// Checks the layout of a lesson step and advances to the next.
const LESSON_STEP: &str = include_str!("../../data/turn.js");
/// Returns the IDs of all lessons on the course map.
const LESSONS: &str = "return [...document.querySelectorAll(arguments[0])]
    .map((lesson) => lesson.dataset.lesson);";
/// Returns the serious accessibility violations and their elements. Waits for fade-ins first,
/// because a half-transparent element fails the contrast check.
pub(crate) const AUDIT: &str = "const answer = arguments[0];
    const short = (one) => one.effect.getComputedTiming().endTime < 2000;
    const drawn = document.getAnimations().filter(short).map((one) => one.finished);
    Promise.allSettled(drawn).then(() => axe.run(document, { resultTypes: ['violations'] }))
      .then((found) => answer(found.violations
      .filter((one) => ['serious', 'critical'].includes(one.impact))
      .flatMap((one) => one.nodes.map((node) => `${one.id}: ${node.target}`))));";

pub(crate) fn strings(value: &Value) -> Vec<String> {
    let all = value.as_array().into_iter().flatten();
    all.filter_map(Value::as_str).map(str::to_owned).collect()
}

/// Returns the routes of the intro and all lessons.
async fn routes(page: &Page) -> Vec<String> {
    go(page, "#/learn").await;
    page.wait_for(&id("map-lesson")).await;
    let ids = strings(&page.run(LESSONS, vec![json!(id("map-lesson"))]).await);
    assert!(ids.len() >= 7, "{ids:?}");
    let lessons = ids.into_iter().map(|id| format!("learn/{id}"));
    core::iter::once(String::new()).chain(lessons).collect()
}

/// Appends the current screen's layout problems to `problems`.
pub(crate) async fn check_layout(page: &Page, context: &str, problems: &mut Vec<String>) {
    let messages = strings(&page.run(LAYOUT, vec![]).await);
    problems.extend(messages.into_iter().map(|problem| format!("{context}: {problem}")));
}

/// Checks a stop of a lesson and goes to the next; `turn` selects the answer. Returns false at the
/// end.
async fn check_and_advance(
    page: &Page,
    context: &str,
    turn: usize,
    problems: &mut Vec<String>,
) -> bool {
    let script = format!("const look = () => {{ {LAYOUT} }};\n{LESSON_STEP}");
    let result = page.run_async(&script, vec![json!(turn)]).await;
    let result = result.unwrap_or_else(|error| panic!("{context} does not go on: {error}"));
    problems.extend(
        strings(&result["found"]).into_iter().map(|problem| format!("{context} {problem}")),
    );
    result["isLast"] != true
}

/// Navigates to a lesson without reloading.
async fn open_lesson(page: &Page, route: &str) {
    go(page, &format!("#/{route}")).await;
    let lesson = route.strip_prefix("learn/").unwrap_or("00");
    page.wait_for(&with("lesson", &[("data-lesson", lesson)])).await;
    wait_for_lesson_text(page).await;
}

/// Checks every lesson step, the map and the lab in one language and window size.
fn sweep(name: &'static str, lang: &'static str, window: &Window) {
    let lab = Lab::start();
    let url = lab.url(lang, "learn");
    browser::drive(name, window, |page| async move {
        open(&page, &url, lang).await;
        page.wait_for(&id("map-lesson")).await;
        let mut problems = Vec::new();
        check_layout(&page, "the map", &mut problems).await;
        check_all_lessons(&page, &mut problems).await;
        check_all_tools(&page, &mut problems).await;
        assert!(problems.is_empty(), "{}", problems.join("\n"));
    });
}

/// Checks every step of the intro and of all lessons.
async fn check_all_lessons(page: &Page, problems: &mut Vec<String>) {
    let mut stops = 0;
    for (turn, route) in routes(page).await.iter().enumerate() {
        open_lesson(page, route).await;
        loop {
            stops += 1;
            if !check_and_advance(page, route, stops + turn, problems).await {
                break;
            }
        }
    }
    assert!(stops > 200, "only {stops} stops: {problems:?}");
}

/// Checks the situation list, then the tabs and menus of the Lab.
async fn check_all_tools(page: &Page, problems: &mut Vec<String>) {
    go(page, "#/situations").await;
    page.wait_for(&id("situation")).await;
    check_layout(page, "the situations", problems).await;
    page.click(&with("situation", &[("data-situation", "01-quiet")])).await;
    page.wait_for(&with("app", &[("data-route", "lab")])).await;
    check_layout(page, "the lab", problems).await;
    page.click(&id("tab-log")).await;
    page.click(&id("log-explain")).await;
    page.wait_for(&id("told")).await;
    check_layout(page, "a log, explained", problems).await;
    go(page, "#/lab").await;
    page.wait_for(&id("tab-log")).await;
    check_lab_layout(page, problems).await;
}

#[test]
fn every_screen_can_be_read_on_a_desktop_in_english() {
    sweep("desk-en", "en", &DESKTOP);
}

#[test]
fn every_screen_can_be_read_on_a_desktop_in_chinese() {
    sweep("desk-zh", "zh", &DESKTOP);
}

#[test]
fn every_screen_can_be_read_on_a_phone_in_english() {
    sweep("phone-en", "en", &PHONE);
}

#[test]
fn every_screen_can_be_read_on_a_phone_in_chinese() {
    sweep("phone-zh", "zh", &PHONE);
}

#[test]
fn every_screen_can_be_read_on_a_projector() {
    let lab = Lab::start();
    let url = lab.url("en", "learn").replace('#', "&profile=projector#");
    browser::drive("wall-en", &Window(1280, 720, false), |page| async move {
        open(&page, &url, "en").await;
        let mut problems = Vec::new();
        check_all_lessons(&page, &mut problems).await;
        assert!(problems.is_empty(), "{}", problems.join("\n"));
    });
}

/// Checks the first screens of each lesson on a projector, in a narrow window, in the dark theme,
/// and with the audit.
#[test]
fn projectors_narrow_windows_and_the_dark_theme_are_readable() {
    let lab = Lab::start();
    for (name, window, more) in [
        ("wall", Window(1280, 720, false), "&profile=projector"),
        ("narrow", Window(1024, 768, false), ""),
        ("dark", DESKTOP, "&theme=dark"),
    ] {
        let url = lab.url("en", "").replace('#', &format!("{more}#"));
        browser::drive(name, &window, |page| async move {
            open(&page, &url, "en").await;
            let (audit, mut problems) = (audit_source(), Vec::new());
            page.run(&audit, vec![]).await;
            for route in routes(&page).await {
                open_lesson(&page, &route).await;
                for turn in 0..4 {
                    check_and_advance(&page, &format!("{name}: {route}"), turn, &mut problems)
                        .await;
                }
                problems.extend(strings(&page.run_async(AUDIT, vec![]).await.unwrap()));
            }
            for route in ["learn", "situations", "lab"] {
                go(&page, &format!("#/{route}")).await;
                let app = if route == "learn" { "map" } else { route };
                page.wait_for(&with("app", &[("data-route", app)])).await;
                problems.extend(strings(&page.run_async(AUDIT, vec![]).await.unwrap()));
            }
            if name != "wall" {
                check_all_tools(&page, &mut problems).await;
                problems.extend(strings(&page.run_async(AUDIT, vec![]).await.unwrap()));
            }
            assert!(problems.is_empty(), "{}", problems.join("\n"));
        });
    }
}

/// Returns the source of axe-core, installing it from npm if needed.
pub(crate) fn audit_source() -> String {
    let program = "node_modules/axe-core/axe.min.js";
    let folder = once::installed("audit", program, |folder| {
        let args = ["install", "--no-audit", "--no-fund", "--prefix", ".", "axe-core"];
        let installed = Command::new("npm").args(args).current_dir(folder).output().unwrap();
        assert!(installed.status.success(), "{}", String::from_utf8_lossy(&installed.stderr));
    });
    fs::read_to_string(folder.join(program)).unwrap()
}
