//! A class on call: a speaker with the notes alone, and two students, get through drill 8.

use std::{
    sync::mpsc::{self, Sender},
    thread,
    time::Duration,
};

use serde_json::json;
use slotscope_tests::{
    browser::{self, DESK, PHONE, Page, id, with},
    class::Class,
};

/// Three browsers start at the same time.
const PATIENCE: Duration = Duration::from_secs(90);
const FORCE: &str = "redis-cli -p 7005 CLUSTER FAILOVER FORCE";
const REPAIR: &str = "start 7002";
/// It would be an element, if text could become markup.
const MARKUP: &str = "<u>app</u>";

/// Finds `e` in the window itself, in the page that it holds, or in the speaker's window that it has opened.
const FIND: &str = "const pages = [document, document.querySelector('iframe').contentDocument, window.speaker?.document];
    const e = pages.flatMap((page) => [...page?.querySelectorAll(arguments[0]) ?? []])
        .find((one) => one.checkVisibility() && one.textContent.includes(arguments[1]));";

/// Does something with an element that has these words, as soon as it can be seen.
async fn once_seen(page: &Page, css: &str, words: &str, deed: &str) {
    let script = format!("{FIND} if (e) {{ {deed} }} return Boolean(e);");
    let done = async || {
        page.run(&script, vec![json!(css), json!(words)]).await.as_bool().filter(|done| *done)
    };
    page.poll_within(&format!("{css} {words}"), PATIENCE, done).await;
}

async fn sees(page: &Page, css: &str, words: &str) {
    once_seen(page, css, words, "").await;
}

async fn press(page: &Page, css: &str, words: &str) {
    once_seen(page, css, words, "e.click();").await;
}

async fn enter(page: &Page, css: &str, text: &str) {
    once_seen(page, css, "", &format!("e.value = {}; e.form.requestSubmit();", json!(text))).await;
}

/// Ada proposes and guesses right; Bo seconds, and guesses wrong. On their own, Bo takes the trap.
fn student(name: &'static str, url: String, told: Sender<()>) {
    let is_ada = name == "Ada";
    browser::drive(&format!("on-call-{name}"), &PHONE, |page| async move {
        page.goto(&url).await;
        enter(&page, &id("class-name"), name).await;
        sees(&page, &id("class-alert"), "Every write fails").await;
        if is_ada {
            enter(&page, &id("class-say-text"), MARKUP).await;
        } else {
            press(&page, &id("class-proposal"), MARKUP).await;
        }
        press(&page, &id("class-option"), if is_ada { "has started" } else { "No route" }).await;
        press(&page, &id("class-option"), FORCE).await;
        sees(&page, &with("class-verdict", &[("data-verdict", "quiet")]), "").await;
        told.send(()).unwrap();
        enter(&page, &id("drill-line"), if is_ada { REPAIR } else { FORCE }).await;
        sees(&page, &id("drill-entry"), "").await;
        press(&page, &id("drill-done"), "").await;
        sees(&page, &id("class-state"), "The teacher has your run").await;
    });
}

/// The room proposes a line and guesses what another one answers; its vote for the trap is not followed.
async fn together(page: &Page) {
    let of_line = |line: &str, button: &str| format!("[data-line='{line}'] {}", id(button));
    sees(page, &with("notes-proposal", &[("data-count", "2")]), MARKUP).await;
    press(page, &of_line(MARKUP, "notes-strike"), "").await;
    sees(page, &id("notes-proposals"), "Nothing yet").await;
    for note in 1..5 {
        sees(page, &id("notes-step"), &format!("Note {note} of")).await;
        press(page, &id("notes-next-note"), "").await;
    }
    press(page, &of_line(REPAIR, "notes-guess"), "").await;
    sees(page, &id("class-guessed"), "2 of 2").await;
    assert_eq!(page.count(&id("class-tally")).await, 0, "the wall keeps the guesses back");
    // So far the terminal is empty: neither a proposal nor a question has typed anything.
    sees(page, &id("drill-welcome"), "").await;
    press(page, &id("notes-reveal"), "").await;
    let right = with("class-tally", &[("data-right", "true"), ("data-count", "1")]);
    sees(page, &format!("{} {right}", id("class-poll")), "7002 has started").await;
    sees(page, &id("drill-said"), "7002 has started").await;
    press(page, &id("notes-drop"), "").await;
    press(page, &id("notes-vote"), "").await;
    sees(page, &id("class-poll"), "Which line").await;
    sees(page, &id("class-guessed"), "2 of 2").await;
    press(page, &id("notes-reveal"), "").await;
    let both = with("class-tally", &[("data-count", "2")]);
    sees(page, &format!("{} {both}", id("class-poll")), FORCE).await;
    press(page, &id("notes-drop"), "").await;
    press(page, &id("notes-close"), "").await;
    sees(page, &with("notes-verdict", &[("data-verdict", "quiet")]), "").await;
    sees(page, &id("notes-price"), REPAIR).await;
}

#[test]
fn a_class_gets_through_a_drill_together_and_alone() {
    let class = Class::open();
    let home = format!("http://127.0.0.1:{}/class", class.port);
    let url = format!("{home}/?lang=en#{}", class.letters);
    let (told, verdicts) = mpsc::channel();
    let students = ["Ada", "Bo"].map(|name| {
        let (url, told) = (url.clone(), told.clone());
        thread::spawn(move || student(name, url, told))
    });
    browser::drive("on-call-speaker", &DESK, |page| async move {
        page.goto(&format!("{home}/teach.html?lang=en#{}", class.key)).await;
        press(&page, "[data-minutes='15'] > summary", "On call").await;
        page.run("window.speaker = open(`notes.html${location.search}${location.hash}`, '', 'width=720,height=900');", vec![]).await;
        press(&page, &with("class-plan-step", &[("data-to", "#/drills/08")]), "").await;
        together(&page).await;
        for _ in &students {
            verdicts.recv_timeout(PATIENCE).unwrap();
        }
        press(&page, &id("notes-lead"), "").await;
        sees(&page, &with("class-run", &[("data-verdict", "quiet")]), "Ada").await;
        sees(&page, &id("class-good-run"), "none lost").await;
        press(&page, &with("class-run", &[("data-verdict", "rings")]), "Bo").await;
        sees(&page, &with("drill-price", &[("data-harm", "true")]), FORCE).await;
        let teacher = class.teacher();
        let is_judged =
            |at: usize, heard: &serde_json::Value| heard["runs"][at]["verdict"].is_string();
        teacher.hear("class", |heard| is_judged(0, heard) && is_judged(1, heard)).await;
        let (_, results) = teacher.ask("results?lang=en", None).await;
        let csv = results["csv"].as_str().unwrap();
        let row = |name: &str| csv.split("\r\n").find(|row| row.contains(name)).unwrap();
        assert!(
            row(",Ada,").contains("Quiet night") && row(",Bo,").contains("It will ring again"),
            "{csv}"
        );
        for student in students {
            student.join().unwrap();
        }
    });
}
