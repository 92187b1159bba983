//! A speaker and two students play drill 8, first together and then on their own.

use std::{
    sync::mpsc::{self, Sender},
    thread,
    time::Duration,
};

use serde_json::json;
use slotscope_tests::{
    browser::{self, DESKTOP, PHONE, Page, id, with},
    class::Class,
};

/// Three browsers start at the same time.
const TIMEOUT: Duration = Duration::from_secs(90);
const FORCE: &str = "redis-cli -p 7005 CLUSTER FAILOVER FORCE";
const REPAIR: &str = "start 7002";
/// Checks that students' text is never treated as HTML.
const MARKUP: &str = "<u>app</u>";

/// Finds the element `e` in this window, in its iframe, or in the speaker's window.
const FIND: &str = "const pages = [document, document.querySelector('iframe')?.contentDocument, window.speaker?.document];
    const e = pages.flatMap((page) => [...page?.querySelectorAll(arguments[0]) ?? []])
        .find((one) => one.checkVisibility() && one.textContent.includes(arguments[1]));";

/// Waits for a visible element that contains `text`, and runs a script on it.
async fn with_element(page: &Page, css: &str, text: &str, action: &str) {
    let script = format!("{FIND} if (e) {{ {action} }} return Boolean(e);");
    let done = async || {
        page.run(&script, vec![json!(css), json!(text)]).await.as_bool().filter(|done| *done)
    };
    page.poll_within(&format!("{css} {text}"), TIMEOUT, done).await;
}

pub(super) async fn await_text(page: &Page, css: &str, text: &str) {
    with_element(page, css, text, "").await;
}

pub(super) async fn click(page: &Page, css: &str, text: &str) {
    with_element(page, css, text, "e.click();").await;
}

pub(super) async fn enter(page: &Page, css: &str, text: &str) {
    with_element(page, css, "", &format!("e.value = {}; e.form.requestSubmit();", json!(text)))
        .await;
}

/// Ada proposes and guesses right; Bo seconds, and guesses wrong. On their own, Bo takes the trap.
fn student(name: &'static str, url: String, done_sender: Sender<()>) {
    let is_ada = name == "Ada";
    browser::drive(&format!("on-call-{name}"), &PHONE, |page| async move {
        page.goto(&url).await;
        enter(&page, &id("class-name"), name).await;
        await_text(&page, &id("class-alert"), "Every write fails").await;
        if is_ada {
            enter(&page, &id("class-say-text"), MARKUP).await;
        } else {
            click(&page, &id("class-proposal"), MARKUP).await;
        }
        click(&page, &id("class-option"), if is_ada { "has started" } else { "No route" }).await;
        click(&page, &id("class-option"), FORCE).await;
        await_text(&page, &with("class-verdict", &[("data-verdict", "quiet")]), "").await;
        done_sender.send(()).unwrap();
        enter(&page, &id("drill-line"), if is_ada { REPAIR } else { FORCE }).await;
        await_text(&page, &id("drill-entry"), "").await;
        click(&page, &id("drill-done"), "").await;
        await_text(&page, &id("class-state"), "The teacher has your run").await;
    });
}

/// The class proposes a line and guesses the output of another. The teacher ignores its vote for the trap.
async fn play_together(page: &Page) {
    let line_button = |line: &str, button: &str| format!("[data-line='{line}'] {}", id(button));
    await_text(page, &with("notes-proposal", &[("data-count", "2")]), MARKUP).await;
    click(page, &line_button(MARKUP, "notes-strike"), "").await;
    await_text(page, &id("notes-proposals"), "No proposals yet").await;
    for note in 1..5 {
        await_text(page, &id("notes-step"), &format!("Note {note} of")).await;
        click(page, &id("notes-next-note"), "").await;
    }
    click(page, &line_button(REPAIR, "notes-guess"), "").await;
    await_text(page, &id("class-guessed"), "2 of 2").await;
    assert_eq!(page.count(&id("class-tally")).await, 0, "the projector hides the guesses");
    // So far the terminal is empty: neither a proposal nor a question has typed anything.
    await_text(page, &id("drill-welcome"), "").await;
    click(page, &id("notes-reveal"), "").await;
    let right = with("class-tally", &[("data-right", "true"), ("data-count", "1")]);
    await_text(page, &format!("{} {right}", id("class-poll")), "7002 has started").await;
    await_text(page, &id("drill-said"), "7002 has started").await;
    click(page, &id("notes-drop"), "").await;
    click(page, &id("notes-vote"), "").await;
    await_text(page, &id("class-poll"), "Which command").await;
    await_text(page, &id("class-guessed"), "2 of 2").await;
    click(page, &id("notes-reveal"), "").await;
    let both = with("class-tally", &[("data-count", "2")]);
    await_text(page, &format!("{} {both}", id("class-poll")), FORCE).await;
    click(page, &id("notes-drop"), "").await;
    click(page, &id("notes-close"), "").await;
    await_text(page, &with("notes-verdict", &[("data-verdict", "quiet")]), "").await;
    await_text(page, &id("notes-price"), REPAIR).await;
}

#[test]
fn a_class_gets_through_a_drill_together_and_alone() {
    let class = Class::start();
    let base_url = format!("http://127.0.0.1:{}/class", class.port);
    let url = format!("{base_url}/?lang=en#{}", class.code);
    let (done_sender, verdicts) = mpsc::channel();
    let students = ["Ada", "Bo"].map(|name| {
        let (url, done_sender) = (url.clone(), done_sender.clone());
        thread::spawn(move || student(name, url, done_sender))
    });
    browser::drive("on-call-speaker", &DESKTOP, |page| async move {
        page.goto(&format!("{base_url}/teach.html?lang=en#{}", class.key)).await;
        click(&page, "[data-minutes='15'] > summary", "On call").await;
        page.run("window.speaker = open(`notes.html${location.search}${location.hash}`, '', 'width=720,height=900');", vec![]).await;
        click(&page, &with("class-plan-step", &[("data-to", "#/drills/08")]), "").await;
        play_together(&page).await;
        for _ in &students {
            verdicts.recv_timeout(TIMEOUT).unwrap();
        }
        click(&page, &id("notes-lead"), "").await;
        await_text(&page, &with("class-run", &[("data-verdict", "quiet")]), "Ada").await;
        await_text(&page, &id("class-good-run"), "none lost").await;
        click(&page, &with("class-run", &[("data-verdict", "rings")]), "Bo").await;
        await_text(&page, &with("drill-price", &[("data-harm", "true")]), FORCE).await;
        let teacher = class.teacher();
        let is_judged =
            |index: usize, reply: &serde_json::Value| reply["runs"][index]["verdict"].is_string();
        teacher.poll_until("class", |reply| is_judged(0, reply) && is_judged(1, reply)).await;
        let (_, results) = teacher.request("results?lang=en", None).await;
        let csv = results["csv"].as_str().unwrap();
        let row = |name: &str| csv.split("\r\n").find(|row| row.contains(name)).unwrap();
        assert!(
            row(",Ada,").contains("Resolved") && row(",Bo,").contains("will fire again"),
            "{csv}"
        );
        for student in students {
            student.join().unwrap();
        }
    });
}
