//! The class pages in real browsers, during a lesson and in the Lab.

use std::{
    sync::mpsc::{self, Sender},
    thread,
    time::Duration,
};

use serde_json::json;
use slotscope_tests::{
    browser::{self, DESKTOP, PHONE, Page, id},
    class::{Class, ClassClient},
};

use super::class_drill::{await_text, click};

/// Students without a browser.
const API_STUDENTS: u8 = 37;
/// Two browsers start at the same time as the third.
const TIMEOUT: Duration = Duration::from_secs(60);

/// An attribute of an element in the embedded page.
async fn frame_attribute(page: &Page, testid: &str, name: &str) -> Option<String> {
    let script =
        "const e = document.querySelector('iframe')?.contentDocument?.querySelector(arguments[0]);
        return e ? e.getAttribute(arguments[1]) : null;";
    page.run(script, vec![json!(id(testid)), json!(name)]).await.as_str().map(str::to_owned)
}

/// Waits for an element in the embedded page, and clicks it.
async fn click_in_frame(page: &Page, css: &str) {
    let script =
        "const e = document.querySelector('iframe')?.contentDocument?.querySelector(arguments[0]);
        e?.dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true })); return Boolean(e);";
    let pressed = async || page.run(script, vec![json!(css)]).await.as_bool().filter(|done| *done);
    page.poll_within(css, TIMEOUT, pressed).await;
}

/// Waits until the lesson shows this screen and its animation has ended.
async fn await_screen(page: &Page, screen: &str, phase: &str) {
    let is_there = async || {
        let is = async |name| frame_attribute(page, "lesson", name).await.unwrap_or_default();
        (is("data-screen").await == screen
            && is("data-face").await == phase
            && is("data-moving").await == "false")
            .then_some(())
    };
    page.poll_within(&format!("{screen}, {phase}"), TIMEOUT, is_there).await;
}

async fn await_state(page: &Page, state: &str) {
    page.wait_for_within(&format!("[data-testid='class-student'][data-state='{state}']"), TIMEOUT)
        .await;
}

/// A student joins, is led, guesses 7006, reloads, comes back to the class, and is set free.
fn run_student(n: u8, port: u16, code: &str, done_sender: Sender<()>) {
    let window = if n == 0 { PHONE } else { DESKTOP };
    let url = format!("http://127.0.0.1:{port}/class/?lang=en#{code}");
    browser::drive(&format!("student-{n}"), &window, |page| async move {
        page.goto(&url).await;
        page.enter(&id("class-name"), &format!("Student {n}")).await;
        await_screen(&page, "first", "asked").await;
        await_state(&page, "guess").await;
        // A guess does not advance the lesson until the teacher answers.
        click_in_frame(&page, "[data-testid='lesson-answer'][data-value='1']").await;
        await_state(&page, "guessed").await;
        assert_eq!(frame_attribute(&page, "lesson", "data-face").await.as_deref(), Some("asked"));
        await_screen(&page, "first", "answered").await;
        assert_eq!(frame_attribute(&page, "outcome", "data-right").await.as_deref(), Some("false"));
        done_sender.send(()).unwrap();
        await_screen(&page, "votes", "asked").await;
        page.reload().await;
        await_screen(&page, "votes", "asked").await;
        await_state(&page, "guess").await;
        let two = "[data-testid='lesson-answer'][data-value='1']";
        click_in_frame(&page, two).await;
        await_state(&page, "free").await;
        click_in_frame(&page, two).await;
        await_screen(&page, "votes", "answered").await;
    });
}

async fn join_api_students(class: &Class) -> Vec<ClassClient> {
    let mut clients = Vec::new();
    for n in 1..=API_STUDENTS {
        let mut client = class.client(n);
        client.join(&class.code).await;
        clients.push(client);
    }
    clients
}

/// The API students choose "7005" in the first question, and "two votes" in the second.
async fn answer_by_api(clients: &[ClassClient], question: u64) {
    for client in clients {
        client
            .poll_until("now", |reply| {
                reply["question"] == question && reply["open"] == json!(true)
            })
            .await;
        let body = json!({ "question": question, "answer": question - 1 });
        assert_eq!(client.request("answer", Some(body)).await.0, 200);
    }
}

/// Waits until the projector shows these counts.
async fn await_bars(page: &Page, counts: [u8; 3]) {
    let script = "return [...document.querySelectorAll('[data-testid=class-bar]')].map((bar) => Number(bar.dataset.count));";
    let are_there = async || (page.run(script, vec![]).await == json!(counts)).then_some(());
    page.poll_within(&format!("answers {counts:?}"), TIMEOUT, are_there).await;
}

#[test]
fn a_class_sees_a_failover_together() {
    let class = Class::start();
    let (port, code, key) = (class.port, class.code.clone(), class.key.clone());
    let (done_sender, outcomes) = mpsc::channel();
    let students: Vec<_> = (0..2)
        .map(|n| {
            let (code, done_sender) = (code.clone(), done_sender.clone());
            thread::spawn(move || run_student(n, port, &code, done_sender))
        })
        .collect();
    browser::drive("teacher", &DESKTOP, |page| async move {
        page.goto(&format!("http://127.0.0.1:{port}/class/teach.html?lang=en#{key}")).await;
        let clients = join_api_students(&class).await;
        let teacher = class.teacher();
        teacher.poll_until("class", |reply| reply["here"] == json!(API_STUDENTS + 2)).await;
        page.click("[data-testid='class-plan-step'][data-to='#/learn/09']").await;
        for screen in ["spares", "unnoticed", "agree"] {
            await_screen(&page, screen, "told").await;
            click_in_frame(&page, &id("lesson-main")).await;
        }
        await_screen(&page, "first", "asked").await;
        answer_by_api(&clients, 1).await;
        let all = |reply: &serde_json::Value| reply["counts"] == json!([API_STUDENTS, 2, 0]);
        teacher.poll_until("class", all).await;
        // The answers stay hidden until the teacher reveals them.
        assert_eq!(page.count(&id("class-bar")).await, 0);
        page.click(&id("class-show-answers")).await;
        await_bars(&page, [API_STUDENTS, 2, 0]).await;
        click_in_frame(&page, "[data-testid='lesson-answer'][data-value='0']").await;
        await_screen(&page, "first", "answered").await;
        // Wait until both students have seen the outcome.
        for _ in 0..students.len() {
            outcomes.recv_timeout(TIMEOUT).unwrap();
        }
        click_in_frame(&page, &id("lesson-main")).await;
        await_screen(&page, "votes", "asked").await;
        answer_by_api(&clients, 2).await;
        // Both students have reloaded their pages and answered.
        teacher
            .poll_until("class", |reply| reply["counts"] == json!([0, API_STUDENTS + 2, 0]))
            .await;
        // The results contain the texts of the question and the answers.
        let (_, results) = teacher.request("results?lang=en", None).await;
        let csv = results["csv"].as_str().unwrap();
        assert!(csv.contains(",Lesson 8: ") && csv.contains(",Student 0,2,0,7006,"), "{csv}");
        page.click(&id("class-lead")).await;
        for student in students {
            student.join().unwrap();
        }
    });
}

/// A student on their own kills a master and hands that in; the teacher's link shows the same.
#[test]
fn a_run_is_handed_in() {
    let class = Class::start();
    let base_url = format!("http://127.0.0.1:{}", class.port);
    browser::drive("hand-in", &DESKTOP, |page| async move {
        let teacher = class.teacher();
        let lab = json!({ "led": true, "place": "#/lab" });
        assert_eq!(teacher.request("lead", Some(lab)).await.0, 200);
        page.goto(&format!("{base_url}/class/?lang=en#{}", class.code)).await;
        page.enter(&id("class-name"), "Ada").await;
        await_state(&page, "soon").await;
        assert_eq!(teacher.request("lead", Some(json!({ "led": false }))).await.0, 200);
        await_state(&page, "free").await;
        let node = "[data-testid='node'][data-node='7002']";
        click_in_frame(&page, &id("action-kill")).await;
        click_in_frame(&page, node).await;
        page.wait_for_within("[data-testid='class-hand-in']:not([hidden])", TIMEOUT).await;
        page.click(&id("class-hand-in")).await;
        let reply = teacher.poll_until("class", |reply| reply["runs"][0]["name"] == "Ada").await;
        assert_eq!(frame_attribute(&page, "notice", "data-kind").await, None);
        let run = reply["runs"][0]["run"].as_str().unwrap();
        page.goto(&format!("{base_url}/index.html?lang=en{run}")).await;
        page.wait_for_within(&format!("{node}[data-up='false']"), TIMEOUT).await;
    });
}

/// The speaker's window repeats the lesson's main button, and drives the projector.
#[test]
fn the_speaker_leads_a_lesson_from_the_notes() {
    let class = Class::start();
    let url = format!("http://127.0.0.1:{}/class/teach.html?lang=en#{}", class.port, class.key);
    browser::drive("speaker", &DESKTOP, |page| async move {
        page.goto(&url).await;
        await_text(&page, &id("class-letters"), &class.code).await;
        page.run("window.speaker = open(`notes.html${location.search}${location.hash}`, '', 'width=720,height=900');", vec![]).await;
        await_text(&page, &id("notes-say"), "Keep this window").await;
        click(&page, ".speaker [data-to='#/learn/09']", "").await;
        for (screen, note) in
            [("spares", "a master will crash"), ("unnoticed", "A third of"), ("agree", "suspicion")]
        {
            await_screen(&page, screen, "told").await;
            await_text(&page, &id("notes-say"), note).await;
            let script = "return frames[0].document.querySelector(arguments[0]).textContent;";
            let label = page.run(script, vec![json!(id("lesson-main"))]).await;
            click(&page, &id("notes-next"), label.as_str().unwrap()).await;
        }
        await_text(&page, ".speaker [data-testid='class-bar']", "7005").await;
        click(&page, &id("notes-minute"), "").await;
        await_text(&page, ".projector [data-testid='class-countdown']", ":").await;
        click(&page, &id("notes-back"), "").await;
        await_screen(&page, "agree", "told").await;
        // A long poll returns immediately if the server cannot parse its revision.
        let script = "return performance.getEntriesByType('resource').map((entry) => entry.name.split('?since=')[1]).find(Boolean);";
        assert_eq!(page.run(script, vec![]).await, json!("0"));
    });
}
