//! A class with three real browsers, and the rest of the forty beside them: a failover, step by step.

use std::{
    sync::mpsc::{self, Sender},
    thread,
    time::Duration,
};

use serde_json::json;
use slotscope_tests::{
    browser::{self, DESK, PHONE, Page, id},
    class::{Class, ClassClient},
};

/// Students without a browser.
const OTHERS: u8 = 37;
/// Two browsers start at the same time as the third.
const PATIENCE: Duration = Duration::from_secs(60);

/// An attribute of something in the page that the class holds.
async fn inside(page: &Page, testid: &str, name: &str) -> Option<String> {
    let script =
        "const e = document.querySelector('iframe').contentDocument?.querySelector(arguments[0]);
        return e ? e.getAttribute(arguments[1]) : null;";
    page.run(script, vec![json!(id(testid)), json!(name)]).await.as_str().map(str::to_owned)
}

/// Presses something there, as soon as it is there.
async fn press(page: &Page, css: &str) {
    let script =
        "const e = document.querySelector('iframe').contentDocument?.querySelector(arguments[0]);
        e?.dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true })); return Boolean(e);";
    let pressed = async || page.run(script, vec![json!(css)]).await.as_bool().filter(|done| *done);
    page.poll_within(css, PATIENCE, pressed).await;
}

/// Waits until the lesson is at this screen, and stands.
async fn await_screen(page: &Page, screen: &str, face: &str) {
    let is_there = async || {
        let is = async |name| inside(page, "lesson", name).await.unwrap_or_default();
        (is("data-screen").await == screen
            && is("data-face").await == face
            && is("data-moving").await == "false")
            .then_some(())
    };
    page.poll_within(&format!("{screen}, {face}"), PATIENCE, is_there).await;
}

async fn await_state(page: &Page, state: &str) {
    page.await_within(&format!("body[data-state='{state}']"), PATIENCE).await;
}

/// A student joins, is led, guesses 7006, reloads, comes back to the class, and is set free.
fn student(n: u8, port: u16, letters: &str, told: Sender<()>) {
    let window = if n == 0 { PHONE } else { DESK };
    let url = format!("http://127.0.0.1:{port}/class/?lang=en#{letters}");
    browser::drive(&format!("student-{n}"), &window, |page| async move {
        page.goto(&url).await;
        page.enter(&id("class-name"), &format!("Student {n}")).await;
        await_screen(&page, "first", "asked").await;
        await_state(&page, "guess").await;
        // Nobody runs ahead, and a guess is kept until the class goes on.
        press(&page, "[data-testid='lesson-answer'][data-value='1']").await;
        await_state(&page, "guessed").await;
        assert_eq!(inside(&page, "lesson", "data-face").await.as_deref(), Some("asked"));
        await_screen(&page, "first", "answered").await;
        assert_eq!(inside(&page, "outcome", "data-right").await.as_deref(), Some("false"));
        told.send(()).unwrap();
        await_screen(&page, "votes", "asked").await;
        page.reload().await;
        await_screen(&page, "votes", "asked").await;
        await_state(&page, "guess").await;
        let two = "[data-testid='lesson-answer'][data-value='1']";
        press(&page, two).await;
        await_state(&page, "free").await;
        press(&page, two).await;
        await_screen(&page, "votes", "answered").await;
    });
}

async fn others(class: &Class) -> Vec<ClassClient> {
    let mut guests = Vec::new();
    for n in 1..=OTHERS {
        let mut guest = class.guest(n);
        guest.join(&class.letters).await;
        guests.push(guest);
    }
    guests
}

/// All others guess 7005, and then two votes.
async fn others_answer(guests: &[ClassClient], question: u64) {
    for guest in guests {
        guest
            .hear("now", |heard| heard["question"] == question && heard["open"] == json!(true))
            .await;
        let said = json!({ "question": question, "answer": question - 1 });
        assert_eq!(guest.ask("answer", Some(said)).await.0, 200);
    }
}

/// How many chose which answer, as the wall shows it.
async fn await_bars(page: &Page, counts: [u8; 3]) {
    let script = "return [...document.querySelectorAll('[data-testid=class-bar]')].map((bar) => Number(bar.dataset.count));";
    let are_there = async || (page.run(script, vec![]).await == json!(counts)).then_some(());
    page.poll_within(&format!("answers {counts:?}"), PATIENCE, are_there).await;
}

#[test]
fn a_class_sees_a_failover_together() {
    let class = Class::open();
    let (port, letters, key) = (class.port, class.letters.clone(), class.key.clone());
    let (told, outcomes) = mpsc::channel();
    let students: Vec<_> = (0..2)
        .map(|n| {
            let (letters, told) = (letters.clone(), told.clone());
            thread::spawn(move || student(n, port, &letters, told))
        })
        .collect();
    browser::drive("teacher", &DESK, |page| async move {
        page.goto(&format!("http://127.0.0.1:{port}/class/teach.html?lang=en#{key}")).await;
        let guests = others(&class).await;
        let teacher = class.teacher();
        teacher.hear("class", |heard| heard["here"] == json!(OTHERS + 2)).await;
        page.click("[data-testid='class-plan-step'][data-to='#/learn/09']").await;
        for screen in ["spares", "unnoticed", "agree"] {
            await_screen(&page, screen, "told").await;
            press(&page, &id("lesson-main")).await;
        }
        await_screen(&page, "first", "asked").await;
        others_answer(&guests, 1).await;
        let all = |heard: &serde_json::Value| heard["counts"] == json!([OTHERS, 2, 0]);
        teacher.hear("class", all).await;
        // What the others think is shown when the teacher wants it.
        assert_eq!(page.count(&id("class-bar")).await, 0);
        page.click(&id("class-show-answers")).await;
        await_bars(&page, [OTHERS, 2, 0]).await;
        press(&page, "[data-testid='lesson-answer'][data-value='0']").await;
        await_screen(&page, "first", "answered").await;
        // A teacher lets everybody read.
        for _ in 0..students.len() {
            outcomes.recv_timeout(PATIENCE).unwrap();
        }
        press(&page, &id("lesson-main")).await;
        await_screen(&page, "votes", "asked").await;
        others_answer(&guests, 2).await;
        // Both students were away for a moment, and are back where the class is.
        teacher.hear("class", |heard| heard["counts"] == json!([0, OTHERS + 2, 0])).await;
        // The results have the words that stood on the wall.
        let (_, results) = teacher.ask("results?lang=en", None).await;
        let csv = results["csv"].as_str().unwrap();
        assert!(csv.contains(",Lesson 9: ") && csv.contains(",Student 0,2,0,7006,"), "{csv}");
        page.click(&id("class-lead")).await;
        for student in students {
            student.join().unwrap();
        }
    });
}

/// A student on their own kills a master and hands that in; the teacher's link shows the same.
#[test]
fn a_run_is_handed_in() {
    let class = Class::open();
    let home = format!("http://127.0.0.1:{}", class.port);
    browser::drive("hand-in", &DESK, |page| async move {
        let teacher = class.teacher();
        let lab = json!({ "led": true, "place": "#/lab" });
        assert_eq!(teacher.ask("lead", Some(lab)).await.0, 200);
        page.goto(&format!("{home}/class/?lang=en#{}", class.letters)).await;
        page.enter(&id("class-name"), "Ada").await;
        await_state(&page, "soon").await;
        assert_eq!(teacher.ask("lead", Some(json!({ "led": false }))).await.0, 200);
        await_state(&page, "free").await;
        let node = "[data-testid='node'][data-node='7002']";
        press(&page, &id("action-kill")).await;
        press(&page, node).await;
        page.await_within("[data-testid='class-hand-in']:not([hidden])", PATIENCE).await;
        page.click(&id("class-hand-in")).await;
        let heard = teacher.hear("class", |heard| heard["runs"][0]["name"] == "Ada").await;
        assert_eq!(inside(&page, "notice", "data-kind").await, None);
        let run = heard["runs"][0]["run"].as_str().unwrap();
        page.goto(&format!("{home}/index.html?lang=en{run}")).await;
        page.await_within(&format!("{node}[data-up='false']"), PATIENCE).await;
    });
}
