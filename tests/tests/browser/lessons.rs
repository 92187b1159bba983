//! Tests clicking through lessons and restoring saved progress.

use serde_json::json;
use slotscope_tests::{
    browser::{self, DESKTOP, PHONE, Page, id, with},
    paths,
};
use slotscope_tutorial::load_dir;

use super::{Lab, open, reload};

/// More presses than any lesson needs.
const PRESSES_MAX: usize = 80;

/// Returns the current screen's ID and phase (`data-face`).
pub async fn current_screen(page: &Page) -> (String, String) {
    let read = async |name: &str| page.attr(&id("lesson"), name).await.unwrap_or_default();
    (read("data-screen").await, read("data-face").await)
}

/// Waits until playback has stopped and the lesson text is shown.
pub async fn wait_for_lesson_text(page: &Page) {
    page.wait_for(&with("lesson", &[("data-moving", "false")])).await;
}

/// Advances one step by answering, doing the required action or continuing. Returns false on the
/// last screen.
pub async fn advance(page: &Page, step: usize) -> bool {
    wait_for_lesson_text(page).await;
    if page.count(&id("lesson-door")).await > 0 {
        return false;
    }
    let before = current_screen(page).await;
    let answers = page.count(&id("lesson-answer")).await;
    if answers > 0 {
        // Vary the answer from step to step.
        let answer = (step % answers).to_string();
        // In a sorting question, only the text changes between items.
        let previous_text = page.text(&id("lesson")).await;
        page.click(&with("lesson-answer", &[("data-value", &answer)])).await;
        page.poll("an outcome", async || {
            let is_new = current_screen(page).await != before
                || page.text(&id("lesson")).await != previous_text;
            is_new.then_some(())
        })
        .await;
        return true;
    }
    // A screen with choices does not advance until each of its actions has been used.
    for action in ["0", "1"] {
        let picks = with("lesson-pick", &[("data-action", action)]);
        if page.count(&picks).await > 0 && current_screen(page).await == before {
            // Pick a different option in each row.
            let press = "document.querySelectorAll(arguments[0])[Number(arguments[1])].click()";
            page.run(press, vec![json!(picks), json!(action)]).await;
            wait_for_lesson_text(page).await;
        }
    }
    if current_screen(page).await == before {
        // The last button continues. If it stayed disabled, the reader would be stuck.
        let script = "const all = [...document.querySelectorAll(arguments[0])];
            all[all.length - 1].click();";
        page.run(script, vec![json!(id("lesson-main"))]).await;
        page.poll("the next screen", async || {
            let skips = page.attr(&id("lesson"), "data-moving").await.as_deref() == Some("true");
            (skips || current_screen(page).await != before).then_some(())
        })
        .await;
    }
    true
}

/// Plays a lesson to the end and returns the IDs of the visited screens, in order.
async fn play(page: &Page) -> Vec<String> {
    let mut screens = Vec::new();
    for step in 0..PRESSES_MAX {
        wait_for_lesson_text(page).await;
        let (screen, _) = current_screen(page).await;
        if screens.last() != Some(&screen) {
            screens.push(screen);
        }
        if !advance(page, step).await {
            assert_eq!(page.count(&id("panic-card")).await, 0);
            return screens;
        }
    }
    panic!("the lesson does not end: {screens:?}");
}

/// Runs with animations on, as most readers do.
#[test]
fn lesson_9_is_played_by_clicking() {
    let lab = Lab::start();
    let url = lab.url("en", "learn/09").replace("motion=reduced", "motion=full");
    browser::drive("lesson-09", &DESKTOP, |page| async move {
        open(&page, &url, "en").await;
        wait_for_lesson_text(&page).await;
        // Simulated time does not advance until the reader continues.
        let time = page.attr(&id("app"), "data-time-us").await;
        tokio::time::sleep(std::time::Duration::from_secs(3)).await;
        assert_eq!(page.attr(&id("app"), "data-time-us").await, time);
        let screens = play(&page).await;
        assert_eq!(screens.len(), 10, "{screens:?}");
        let owner = page.attr(&with("segment", &[("data-from", "10923")]), "data-owner").await;
        assert_eq!(owner.as_deref(), Some("7005"));
        page.save_screenshot("lesson-09").await;
    });
}

#[test]
fn completing_lessons_1_and_5_updates_the_map() {
    let lab = Lab::start();
    let (first, fifth) = (lab.url("zh", "learn/01"), lab.url("zh", "learn/05"));
    browser::drive("lesson-05", &DESKTOP, |page| async move {
        open(&page, &first, "zh").await;
        assert_eq!(play(&page).await.len(), 9);
        open(&page, &fifth, "zh").await;
        page.wait_for(&with("lesson", &[("data-lesson", "05")])).await;
        assert_eq!(play(&page).await.len(), 11);
        page.click("header nav a[href$='/learn/']").await;
        for (lesson, status) in [("01", "passed"), ("05", "passed"), ("02", "new")] {
            let cell = [("data-lesson", lesson), ("data-status", status)];
            page.wait_for(&with("map-lesson", &cell)).await;
        }
    });
}

/// Progress survives a visit to the lab, a language switch and a reload.
#[test]
fn progress_is_restored() {
    let lab = Lab::start();
    let url = lab.url("en", "learn/09");
    browser::drive("progress", &DESKTOP, |page| async move {
        open(&page, &url, "en").await;
        for step in 0..7 {
            assert!(advance(&page, step).await);
        }
        wait_for_lesson_text(&page).await;
        let (before, ticks) =
            (current_screen(&page).await, page.attr(&id("lesson"), "data-ticks").await);
        let assert_restored = async |lang: &str| {
            page.wait_for(&with("app", &[("data-lang", lang)])).await;
            page.wait_for(&with("lesson", &[("data-screen", &before.0)])).await;
            assert_eq!(page.attr(&id("lesson"), "data-ticks").await, ticks);
        };
        page.click("header nav a[href$='/lab/']").await;
        page.wait_for(&with("app", &[("data-route", "lab")])).await;
        page.run("history.back()", vec![]).await;
        assert_restored("en").await;
        page.click(&id("lang-zh")).await;
        assert_restored("zh").await;
        page.poll("the place is kept", async || {
            let stored = "return localStorage.getItem('slotscope-lesson-09')";
            page.run(stored, vec![]).await.as_str().map(|_| ())
        })
        .await;
        reload(&page).await;
        assert_restored("zh").await;
        // The menu can reset the lesson.
        page.click(&id("menu")).await;
        page.click(&id("start-over")).await;
        page.wait_for(&with("lesson", &[("data-screen", "spares")])).await;
    });
}

/// Progress saved by the first release opens the equivalent screen.
#[test]
fn progress_from_the_first_release_is_restored() {
    let lab = Lab::start();
    let stored = std::fs::read_to_string(paths::root().join("tests/data/kept.txt")).unwrap();
    // Lessons map old screen IDs to the screens that replaced them.
    let all = load_dir(&paths::root().join("tutorial/lessons")).unwrap();
    let url = lab.url("en", "learn");
    browser::drive("kept", &DESKTOP, |page| async move {
        for row in stored
            .lines()
            .filter(|row| ["02 ", "05 ", "09 ", "12 ", "17 "].iter().any(|id| row.starts_with(id)))
        {
            let [number, screen, _, ticks, value] = row.split(' ').collect::<Vec<_>>()[..] else {
                panic!("{row}")
            };
            let (_, lesson) = all.iter().find(|(_, lesson)| lesson.id == number).unwrap();
            let expected = &lesson.screens[lesson.screen_index(screen).unwrap()].id;
            open(&page, &url, "en").await;
            let store = "localStorage.setItem('slotscope-lesson-' + arguments[0], arguments[1])";
            page.run(store, vec![json!(number), json!(value)]).await;
            open(&page, &lab.url("en", &format!("learn/{number}")), "en").await;
            page.wait_for(&with("lesson", &[("data-lesson", number), ("data-screen", expected)]))
                .await;
            let now = page.attr(&id("lesson"), "data-ticks").await.unwrap();
            assert!(now.parse::<u32>().unwrap() >= ticks.parse().unwrap(), "{row}: {now}");
        }
    });
}

/// An unknown lesson, outdated progress and full storage each show a notice, and the page still
/// works.
#[test]
fn bad_urls_and_bad_storage_are_reported() {
    let lab = Lab::start();
    let (url, unknown) = (lab.url("en", "learn/09"), lab.url("en", "learn/42"));
    browser::drive("notices", &DESKTOP, |page| async move {
        let notice = |kind| with("notice", &[("data-kind", kind)]);
        open(&page, &unknown, "en").await;
        page.wait_for(&notice("lesson")).await;
        page.run("localStorage.setItem('slotscope-lesson-09', 'step=3')", vec![]).await;
        open(&page, &url, "en").await;
        page.wait_for(&notice("progress-old")).await;
        page.wait_for(&with("lesson", &[("data-screen", "spares")])).await;
        let full = "Storage.prototype.setItem = () => { throw new Error('full') }";
        page.run(full, vec![]).await;
        assert!(advance(&page, 0).await);
        page.wait_for(&notice("not-kept")).await;
        assert!(advance(&page, 1).await);
    });
}

/// The top and the bottom of an element in the window.
async fn edges(page: &Page, selector: &str) -> (f64, f64) {
    let script = "const box = document.querySelector(arguments[0]).getBoundingClientRect();
        return [box.top, box.bottom];";
    serde_json::from_value(page.run(script, vec![json!(selector)]).await).unwrap()
}

#[test]
fn a_prediction_keeps_its_question_and_marks_both_answers() {
    let lab = Lab::start();
    let url = lab.url("en", "learn/05?at=ask").replace("motion=reduced", "motion=full");
    browser::drive("prediction", &DESKTOP, |page| async move {
        open(&page, &url, "en").await;
        page.wait_for(&id("lesson-answer")).await;
        let question = async || (page.text(".narration").await, edges(&page, ".narration").await);
        let asked = question().await;
        page.click(&with("lesson-answer", &[("data-value", "2")])).await;
        page.wait_for(&with("lesson-choice", &[("data-chosen", "true")])).await;
        assert_eq!(question().await, asked);
        page.wait_for("[data-mark=wrong][data-chosen=true] p").await;
        assert_eq!(question().await, asked);
        assert_eq!(page.count(&id("lesson-choice")).await, 4);
        page.wait_for(&format!("{}:focus", id("lesson-main"))).await;

        let term = "[data-mark=right] .word";
        page.click(term).await;
        page.wait_for(".word:focus .word-note").await;
        let script = "const word = document.querySelector(arguments[0]);
            const tip = word.querySelector('.word-note').getBoundingClientRect(), box = word.getBoundingClientRect();
            return Math.hypot(tip.left - box.left, tip.bottom - box.top);";
        let distance = page.run(script, vec![json!(term)]).await.as_f64().unwrap();
        assert!(distance < 16.0, "the tooltip is {distance} px from its word");
    });
}

#[test]
fn a_verdict_appears_below_the_buttons_and_in_view_with_the_stage() {
    let lab = Lab::start();
    for window in [DESKTOP, PHONE] {
        let url = lab.url("en", "learn/05?at=turn");
        browser::drive("verdict", &window, |page| async move {
            open(&page, &url, "en").await;
            for (buttons, state) in [(&["0", "1"][..], "failed"), (&["0", "2", "1"], "passed")] {
                for (button, position) in buttons.iter().zip(1..) {
                    let button = with("lesson-action", &[("data-action", button)]);
                    page.click(&button).await;
                    page.wait_for(&format!("{button} [data-steps='{position}']")).await;
                }
                page.wait_for(&with("check", &[("data-state", state)])).await;
                let (top, bottom) = edges(&page, &id("check")).await;
                let height = page.run("return innerHeight", vec![]).await.as_f64().unwrap();
                assert!(top > edges(&page, ".lesson-actions").await.1 && bottom <= height);
                assert!(edges(&page, ".stage").await.0 >= 0.0);
                page.click(&id("begin-again")).await;
                page.wait_for(&with("check", &[("data-state", "open")])).await;
                assert_eq!(page.count(&id("press-order")).await, 0);
            }
            page.wait_for(&with("check", &[("data-met", "true")])).await;
        });
    }
}
