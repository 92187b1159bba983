//! A class of forty on one machine: everybody hears of everything in time, and nobody can disturb the others.
//!
//! The students here speak the protocol of the pages, each from an address of its own; the pages themselves are
//! tried in `browser/class.rs`.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

use std::{
    future::Future,
    net::Ipv4Addr,
    sync::atomic::{AtomicBool, Ordering},
    thread,
    time::{Duration, Instant},
};

use serde_json::{Value, json};
use slotscope_tests::class::{Class, ClassClient};
use tokio::{io::AsyncWriteExt as _, task::JoinSet, time::timeout};

/// Students of a class.
const FORTY: u8 = 40;
/// Far more than a class ever waits: who has heard nothing by then will never hear it.
const SOON: Duration = Duration::from_secs(60);
/// How much strangers can make the program grow: far below what they send.
const GROWTH_MAX: u64 = 64 << 20;

fn run<T>(body: impl Future<Output = T>) -> T {
    tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap().block_on(body)
}

async fn soon<T>(what: &str, future: impl Future<Output = T>) -> T {
    timeout(SOON, future).await.unwrap_or_else(|_| panic!("not within {SOON:?}: {what}"))
}

async fn forty(class: &Class) -> Vec<ClassClient> {
    let mut joining = JoinSet::new();
    for n in 1..=FORTY {
        let (mut guest, letters) = (class.guest(n), class.letters.clone());
        joining.spawn(async move {
            guest.join(&letters).await;
            guest
        });
    }
    soon("all have joined", joining.join_all()).await
}

/// Does the same for each student at the same time.
async fn all<F: Future<Output = ()> + Send + 'static>(
    what: &str,
    students: &[ClassClient],
    deed: impl Fn(usize, ClassClient) -> F,
) {
    let mut doing = JoinSet::new();
    for (n, student) in students.iter().enumerate() {
        doing.spawn(deed(n, student.clone()));
    }
    drop(soon(what, doing.join_all()).await);
}

async fn lead(teacher: &ClassClient, what: Value) {
    assert_eq!(teacher.ask("lead", Some(what)).await.0, 200);
}

/// One question, from its first sight to all answers on the wall.
async fn question(teacher: &ClassClient, students: &[ClassClient], number: u64) {
    let asked = json!({ "question": format!("q{number}"), "choices": 3, "open": true });
    lead(teacher, asked).await;
    all("all have answered", students, |n, student| async move {
        let heard = student.hear("now", |heard| heard["question"] == number).await;
        assert_eq!(heard["open"], json!(true));
        let said = json!({ "question": number, "answer": n % 3 });
        assert_eq!(student.ask("answer", Some(said)).await.0, 200);
    })
    .await;
    let is_whole = |heard: &Value| {
        heard["counts"].as_array().unwrap().iter().filter_map(Value::as_u64).sum::<u64>()
            == u64::from(FORTY)
    };
    let seen = soon("the wall shows them", teacher.hear("class", is_whole)).await;
    assert_eq!(seen["counts"], json!([14, 13, 13]));
}

#[test]
fn forty_are_led_answer_and_are_set_free() {
    let class = Class::open();
    run(async {
        let (began, before) = (Instant::now(), class.cpu());
        let (teacher, students) = (class.teacher(), forty(&class).await);
        lead(&teacher, json!({ "led": true })).await;
        for step in 1..=10_u64 {
            let place = format!("#/learn/09?at=2A{step}");
            lead(&teacher, json!({ "place": place })).await;
            all("all are led", &students, |_, student| {
                let place = place.clone();
                async move { drop(student.hear("now", |heard| heard["place"] == *place).await) }
            })
            .await;
            question(&teacher, &students, step).await;
        }
        lead(&teacher, json!({ "led": false })).await;
        all("all are free", &students, |_, student| async move {
            drop(student.hear("now", |heard| heard["led"] == json!(false)).await);
        })
        .await;
        // Ten questions in a few seconds are more than any lesson has.
        let used = (class.cpu() - before).as_secs_f64() / began.elapsed().as_secs_f64();
        println!("{used:.2} of a core, for {:.1} s", began.elapsed().as_secs_f64());
    });
}

/// Ends the flood, also when the test fails.
struct End<'a>(&'a AtomicBool);

impl Drop for End<'_> {
    fn drop(&mut self) {
        self.0.store(true, Ordering::Relaxed);
    }
}

/// One opens as many connections as it can, one sends requests without a pause, one sends half of them, one
/// sends rubbish. The class goes on as before.
#[test]
fn a_flood_disturbs_nobody() {
    let class = Class::open();
    let memory = class.process.memory();
    let is_over = AtomicBool::new(false);
    thread::scope(|scope| {
        for kind in 0..4 {
            let (mut flood, is_over) = (class.guest(0), &is_over);
            flood.from = Ipv4Addr::new(127, 0, 2, kind);
            scope.spawn(move || run(pour(kind, &flood, is_over)));
        }
        let _end = End(&is_over);
        run(async {
            let (teacher, students) = (class.teacher(), forty(&class).await);
            for number in 1..=10 {
                question(&teacher, &students, number).await;
            }
        });
    });
    let grown = class.process.memory().saturating_sub(memory);
    println!("grown by {} MB", grown >> 20);
    assert!(grown < GROWTH_MAX, "grown by {grown} bytes");
}

async fn pour(kind: u8, flood: &ClassClient, is_over: &AtomicBool) {
    let mut held = Vec::new();
    while !is_over.load(Ordering::Relaxed) {
        let Ok(mut stream) = flood.connect().await else { continue };
        // Whether it is taken or refused is for the class to say.
        let sent = match kind {
            0 => Ok(()),
            1 => stream.write_all(&b"GET /api/now HTTP/1.1\r\nhost: 127.0.0.1\r\n\r\n".repeat(1000)).await,
            2 => stream.write_all(b"POST /api/join HTTP/1.1\r\nhost: 127.0.0.1\r\ncontent-length: 9999999\r\n\r\n{").await,
            _ => stream.write_all(&[0xff; 100_000]).await,
        };
        drop(sent);
        held.push(stream);
        if held.len() > 200 {
            held.clear();
        }
    }
}

#[test]
fn lies_count_for_nothing() {
    let class = Class::open();
    run(async {
        let (teacher, mut honest, mut liar) = (class.teacher(), class.guest(1), class.guest(2));
        honest.join(&class.letters).await;
        liar.join(&class.letters).await;
        lead(&teacher, json!({ "led": true, "question": "q", "choices": 2, "open": true })).await;
        honest.ask("answer", Some(json!({ "question": 1, "answer": 1 }))).await;
        for answer in [0, 0, 0, 7, -1] {
            liar.ask("answer", Some(json!({ "question": 1, "answer": answer }))).await;
        }
        // More seats would be more votes: a device has four.
        let mut seats = 1;
        for _ in 0..10 {
            let said = json!({ "letters": class.letters, "name": "again" });
            seats += u8::from(liar.ask("join", Some(said)).await.0 == 200);
        }
        assert_eq!(seats, 4);
        let seen = teacher.hear("class", |_| true).await;
        assert_eq!(seen["counts"], json!([1, 1]));
        // A student does not lead, nor see what the teacher sees.
        assert_eq!(liar.ask("lead", Some(json!({ "led": false }))).await.0, 403);
        assert_eq!(liar.ask("class?since=0", None).await.0, 403);
        assert_eq!(liar.ask("door", None).await.0, 403);
        assert_eq!(liar.ask("results", None).await.0, 403);
        let (_, results) = teacher.ask("results?lang=zh", None).await;
        let csv = results["csv"].as_str().unwrap();
        assert!(
            csv.starts_with("\u{feff}编号,") && csv.contains("\n2,127.0.1.2,1,0,#1\r"),
            "{csv}"
        );
        // Neither a name that was made to point here, nor a page from elsewhere, nor files of this machine.
        for (request, status) in [
            ("GET / HTTP/1.1\r\nhost: evil.example", " 403 "),
            ("GET / HTTP/1.1\r\nhost: 127.0.0.1\r\norigin: http://evil.example", " 403 "),
            ("GET /../../Cargo.toml HTTP/1.1\r\nhost: 127.0.0.1", " 404 "),
            ("GET / HTTP/1.1\r\nhost: 127.0.0.1", " 307 "),
        ] {
            let answer =
                liar.send(format!("{request}\r\nconnection: close\r\n\r\n").as_bytes()).await;
            let answer = answer.unwrap();
            assert!(answer.lines().next().unwrap().contains(status), "{request}: {answer}");
        }
    });
}

/// The speaker's notes say what is so on which version; they ask the class for it.
#[test]
fn facts_are_told_in_both_languages() {
    let class = Class::open();
    run(async {
        let (status, facts) = class.guest(1).ask("facts", None).await;
        assert_eq!(status, 200);
        for lang in ["en", "zh"] {
            assert!(facts["forget"][lang][0].as_str().unwrap().contains("CLUSTER FORGET"));
        }
    });
}
