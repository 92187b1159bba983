//! The class server with forty students: every update reaches everyone, and no client can disturb the others.
//!
//! Each student uses the API from a separate loopback address. `browser/class.rs` tests the pages.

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

const CLASS_SIZE: u8 = 40;
/// Long enough that only a lost update reaches it.
const TIMEOUT: Duration = Duration::from_secs(60);
/// Far below the amount of data that the flood sends.
const MAX_MEMORY_GROWTH: u64 = 64 << 20;

fn run<T>(body: impl Future<Output = T>) -> T {
    tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap().block_on(body)
}

async fn with_timeout<T>(what: &str, future: impl Future<Output = T>) -> T {
    timeout(TIMEOUT, future).await.unwrap_or_else(|_| panic!("not within {TIMEOUT:?}: {what}"))
}

async fn join_students(class: &Class) -> Vec<ClassClient> {
    let mut joining = JoinSet::new();
    for n in 1..=CLASS_SIZE {
        let (mut client, code) = (class.client(n), class.code.clone());
        joining.spawn(async move {
            client.join(&code).await;
            client
        });
    }
    with_timeout("all have joined", joining.join_all()).await
}

/// Does the same for each student at the same time.
async fn for_each_student<F: Future<Output = ()> + Send + 'static>(
    what: &str,
    students: &[ClassClient],
    action: impl Fn(usize, ClassClient) -> F,
) {
    let mut tasks = JoinSet::new();
    for (n, student) in students.iter().enumerate() {
        tasks.spawn(action(n, student.clone()));
    }
    drop(with_timeout(what, tasks.join_all()).await);
}

async fn lead(teacher: &ClassClient, what: Value) {
    assert_eq!(teacher.request("lead", Some(what)).await.0, 200);
}

/// Asks a question, and waits until the teacher sees all answers.
async fn run_question(teacher: &ClassClient, students: &[ClassClient], number: u64) {
    let update = json!({ "question": format!("q{number}"), "choices": 3, "open": true });
    lead(teacher, update).await;
    for_each_student("all have answered", students, |n, student| async move {
        let reply = student.poll_until("now", |reply| reply["question"] == number).await;
        assert_eq!(reply["open"], json!(true));
        let body = json!({ "question": number, "answer": n % 3 });
        assert_eq!(student.request("answer", Some(body)).await.0, 200);
    })
    .await;
    let is_complete = |reply: &Value| {
        reply["counts"].as_array().unwrap().iter().filter_map(Value::as_u64).sum::<u64>()
            == u64::from(CLASS_SIZE)
    };
    let view =
        with_timeout("the teacher sees all answers", teacher.poll_until("class", is_complete))
            .await;
    assert_eq!(view["counts"], json!([14, 13, 13]));
}

#[test]
fn forty_students_follow_answer_and_are_set_free() {
    let class = Class::start();
    run(async {
        let (started, before) = (Instant::now(), class.cpu_time());
        let (teacher, students) = (class.teacher(), join_students(&class).await);
        lead(&teacher, json!({ "led": true })).await;
        for step in 1..=10_u64 {
            let fragment = format!("#/learn/09?at=2A{step}");
            lead(&teacher, json!({ "place": fragment })).await;
            for_each_student("all are led", &students, |_, student| {
                let fragment = fragment.clone();
                async move { drop(student.poll_until("now", |reply| reply["place"] == *fragment).await) }
            })
            .await;
            run_question(&teacher, &students, step).await;
        }
        lead(&teacher, json!({ "led": false })).await;
        for_each_student("all are free", &students, |_, student| async move {
            drop(student.poll_until("now", |reply| reply["led"] == json!(false)).await);
        })
        .await;
        // Ten questions in a few seconds are more than any lesson has.
        let used = (class.cpu_time() - before).as_secs_f64() / started.elapsed().as_secs_f64();
        println!("{used:.2} of a core, for {:.1} s", started.elapsed().as_secs_f64());
    });
}

/// Ends the flood, also when the test fails.
struct StopOnDrop<'a>(&'a AtomicBool);

impl Drop for StopOnDrop<'_> {
    fn drop(&mut self) {
        self.0.store(true, Ordering::Relaxed);
    }
}

/// Four clients flood the server: with connections, with requests, with incomplete requests, and with garbage.
#[test]
fn a_flood_disturbs_nobody() {
    let class = Class::start();
    let memory = class.process.memory();
    let is_over = AtomicBool::new(false);
    thread::scope(|scope| {
        for kind in 0..4 {
            let (mut flood, is_over) = (class.client(0), &is_over);
            flood.from = Ipv4Addr::new(127, 0, 2, kind);
            scope.spawn(move || run(send_flood(kind, &flood, is_over)));
        }
        let _end = StopOnDrop(&is_over);
        run(async {
            let (teacher, students) = (class.teacher(), join_students(&class).await);
            for number in 1..=10 {
                run_question(&teacher, &students, number).await;
            }
        });
    });
    let grown = class.process.memory().saturating_sub(memory);
    println!("grown by {} MB", grown >> 20);
    assert!(grown < MAX_MEMORY_GROWTH, "grown by {grown} bytes");
}

async fn send_flood(kind: u8, flood: &ClassClient, is_over: &AtomicBool) {
    let mut connections = Vec::new();
    while !is_over.load(Ordering::Relaxed) {
        let Ok(mut stream) = flood.connect().await else { continue };
        // The server may close the connection at any time.
        let sent = match kind {
            0 => Ok(()),
            1 => stream.write_all(&b"GET /api/now HTTP/1.1\r\nhost: 127.0.0.1\r\n\r\n".repeat(1000)).await,
            2 => stream.write_all(b"POST /api/join HTTP/1.1\r\nhost: 127.0.0.1\r\ncontent-length: 9999999\r\n\r\n{").await,
            _ => stream.write_all(&[0xff; 100_000]).await,
        };
        drop(sent);
        connections.push(stream);
        if connections.len() > 200 {
            connections.clear();
        }
    }
}

#[test]
fn bad_and_unauthorized_requests_have_no_effect() {
    let class = Class::start();
    run(async {
        let (teacher, mut honest, mut cheater) =
            (class.teacher(), class.client(1), class.client(2));
        honest.join(&class.code).await;
        cheater.join(&class.code).await;
        lead(&teacher, json!({ "led": true, "question": "q", "choices": 2, "open": true })).await;
        honest.request("answer", Some(json!({ "question": 1, "answer": 1 }))).await;
        for answer in [0, 0, 0, 7, -1] {
            cheater.request("answer", Some(json!({ "question": 1, "answer": answer }))).await;
        }
        // Extra students would be extra votes, so one address gets four.
        let mut joined = 1;
        for _ in 0..10 {
            let body = json!({ "letters": class.code, "name": "again" });
            joined += u8::from(cheater.request("join", Some(body)).await.0 == 200);
        }
        assert_eq!(joined, 4);
        let view = teacher.poll_until("class", |_| true).await;
        assert_eq!(view["counts"], json!([1, 1]));
        // Students cannot use the teacher's endpoints.
        assert_eq!(cheater.request("lead", Some(json!({ "led": false }))).await.0, 403);
        assert_eq!(cheater.request("class?since=0", None).await.0, 403);
        assert_eq!(cheater.request("door", None).await.0, 403);
        assert_eq!(cheater.request("results", None).await.0, 403);
        let (_, results) = teacher.request("results?lang=zh", None).await;
        let csv = results["csv"].as_str().unwrap();
        assert!(
            csv.starts_with("\u{feff}编号,") && csv.contains("\n2,127.0.1.2,1,0,#1\r"),
            "{csv}"
        );
        // DNS rebinding, cross-origin requests and path traversal are rejected.
        for (request, status) in [
            ("GET / HTTP/1.1\r\nhost: evil.example", " 403 "),
            ("GET / HTTP/1.1\r\nhost: 127.0.0.1\r\norigin: http://evil.example", " 403 "),
            ("GET /../../Cargo.toml HTTP/1.1\r\nhost: 127.0.0.1", " 404 "),
            ("GET / HTTP/1.1\r\nhost: 127.0.0.1", " 307 "),
        ] {
            let answer =
                cheater.send(format!("{request}\r\nconnection: close\r\n\r\n").as_bytes()).await;
            let answer = answer.unwrap();
            assert!(answer.lines().next().unwrap().contains(status), "{request}: {answer}");
        }
    });
}

/// The speaker's window fetches the version-dependent facts from the server.
#[test]
fn facts_are_served_in_both_languages() {
    let class = Class::start();
    run(async {
        let (status, facts) = class.client(1).request("facts", None).await;
        assert_eq!(status, 200);
        for lang in ["en", "zh"] {
            assert!(facts["forget"][lang][0].as_str().unwrap().contains("CLUSTER FORGET"));
        }
    });
}
