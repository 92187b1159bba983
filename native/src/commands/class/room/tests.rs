//! The room, without a network.

use std::net::Ipv4Addr;

use serde_json::{Value, json};

use super::*;

/// A message, written as the pages write it.
macro_rules! said {
    ($message:tt) => {
        serde_json::from_value(json!($message)).unwrap()
    };
}

mod drill;

fn address(n: u8) -> IpAddr {
    IpAddr::from(Ipv4Addr::new(10, 0, 0, n))
}

/// A class in which `n` sit, each on a device of their own, with a question of three answers.
fn class(n: u8) -> Room {
    let mut room = Room::new("KBTR".into(), false);
    for at in 0..n {
        let said = said!({ "letters": "kbtr", "name": format!("s{at}") });
        room.join(&said, format!("key{at}"), address(at), 0).unwrap();
    }
    room.lead(said!({ "led": true, "question": "09/first", "choices": 3, "open": true }), 0)
        .unwrap();
    room
}

fn answer(room: &mut Room, key: &str, question: u64, answer: u64) -> Result<(), Refusal> {
    room.answer(key, said!({ "question": question, "answer": answer }))
}

#[test]
fn an_answer_counts_once_and_the_last_one_counts() {
    let mut room = class(3);
    for choice in [0, 0, 2, 1, 1] {
        answer(&mut room, "key0", 1, choice).unwrap();
    }
    answer(&mut room, "key1", 1, 1).unwrap();
    assert_eq!(json!(room.seen(0))["counts"], json!([0, 2, 0]));
    assert_eq!(json!(room.told("key0", 0))["answer"], json!(1));
    assert_eq!(json!(room.told("key2", 0))["answer"], Value::Null);
}

#[test]
fn a_late_answer_never_counts_for_the_next_question() {
    let mut room = class(2);
    answer(&mut room, "key0", 1, 0).unwrap();
    room.lead(said!({ "open": false }), 0).unwrap();
    answer(&mut room, "key1", 1, 0).unwrap();
    assert_eq!(json!(room.seen(0))["counts"], json!([1, 0, 0]));
    room.lead(said!({ "question": "09/votes", "choices": 3, "open": true }), 0).unwrap();
    answer(&mut room, "key1", 1, 0).unwrap();
    assert_eq!(json!(room.seen(0))["counts"], json!([0, 0, 0]));
    assert_eq!(json!(room.told("key0", 0))["answer"], Value::Null);
}

/// A teacher who looks back and comes again finds the answers that were given.
#[test]
fn the_same_question_keeps_its_answers() {
    let mut room = class(1);
    answer(&mut room, "key0", 1, 2).unwrap();
    room.lead(said!({ "open": false }), 0).unwrap();
    room.lead(said!({ "question": "09/first", "choices": 3, "open": true }), 0).unwrap();
    assert_eq!(json!(room.seen(0))["counts"], json!([0, 0, 1]));
}

#[test]
fn lies_are_refused() {
    let mut room = class(1);
    assert_eq!(answer(&mut room, "key0", 1, 3), Err(Refusal::Odd));
    assert_eq!(answer(&mut room, "key0", 1, u64::MAX), Err(Refusal::Odd));
    assert_eq!(answer(&mut room, "nobody", 1, 0), Err(Refusal::Stranger));
    let wrong = said!({ "letters": "KBTT" });
    assert_eq!(room.join(&wrong, "x".into(), address(9), 0), Err(Refusal::Letters));
    for run in ["javascript:alert(1)", "#/lab?run=<script>", "https://evil.example/#/lab?run=1"] {
        assert_eq!(room.hand_in("key0", said!({ "run": run })), Err(Refusal::Odd), "{run}");
    }
    assert_eq!(room.lead(said!({ "place": "//evil.example" }), 0), Err(Refusal::Odd));
}

/// One device cannot fill the class with names, nor push out those who are there.
#[test]
fn a_device_has_few_seats() {
    let mut room = class(1);
    let said = said!({ "letters": "KBTR", "name": "many" });
    let mut sit = |at: u64, now_ms| room.join(&said, format!("more{at}"), address(0), now_ms);
    let seated = (0..10).filter(|at| sit(*at, 0).is_ok()).count();
    assert_eq!(seated, SEATS_AT_ONE_ADDRESS - 1);
    // Those who have left make room.
    assert_eq!(sit(11, GONE_AFTER_MS), Ok(()));
    assert_eq!(json!(room.seen(GONE_AFTER_MS))["here"], json!(1));
}

#[test]
fn runs_are_kept_and_bounded() {
    let mut room = class(2);
    for at in 0..20 {
        room.hand_in("key0", said!({ "run": format!("#/lab?run=1A{at}") })).unwrap();
    }
    room.hand_in("key1", said!({ "run": "#/lab?run=1B" })).unwrap();
    let seen = json!(room.seen(0));
    assert_eq!(seen["runs"].as_array().unwrap().len(), RUNS_OF_ONE + 1);
    assert_eq!(
        seen["runs"][RUNS_OF_ONE],
        json!({ "number": 2, "name": "s1", "run": "#/lab?run=1B" })
    );
}

#[test]
fn names_are_short_and_plain() {
    assert_eq!(name("  Ada \n Lovelace "), "Ada Lovelace");
    assert_eq!(name("\u{202e}evil\u{0}"), "evil");
    assert_eq!(name(&"长".repeat(1000)).chars().count(), NAME_MAX);
    assert_eq!(name(""), "");
}

/// Pages that are open read these names.
#[test]
fn what_is_told_keeps_its_form() {
    let mut room = class(1);
    room.lead(said!({ "place": "#/learn/09?at=first", "countdown": 900, "new": 1 }), 0).unwrap();
    let told = json!({
        "news": 3, "led": true, "place": "#/learn/09?at=first", "question": 1, "open": true,
        "answer": null, "left": 800,
    });
    assert_eq!(json!(room.told("key0", 100)), told);
    let seen = json!({
        "news": 4, "led": true, "here": 1, "question": "09/first", "open": true,
        "seats": [{ "number": 1, "name": "s0", "here": true, "answered": false }],
        "counts": [0, 0, 0], "left": 800, "runs": [],
    });
    assert_eq!(json!(room.seen(100)), seen);
}

#[test]
fn results_have_every_answer_of_every_student() {
    let mut room = Room::new("KBTR".into(), false);
    for (at, name) in (0..).zip(["王小明", "=1+1", "Lovelace, \"Ada\""]) {
        let said = said!({ "letters": "KBTR", "name": name });
        room.join(&said, format!("key{at}"), address(at), 0).unwrap();
    }
    let asks = |id: &str| said!({ "question": id, "choices": 2, "answers": ["Yes", "No, never"], "open": true });
    room.lead(asks("09/first/Is it down?"), 0).unwrap();
    for (key, choice) in [("key0", 1), ("key0", 0), ("key1", 1)] {
        answer(&mut room, key, 1, choice).unwrap();
    }
    room.lead(asks("09/second/Nobody answers this"), 0).unwrap();
    room.lead(asks("10/first/And/or now?"), 0).unwrap();
    answer(&mut room, "key0", 3, 1).unwrap();
    answer(&mut room, "key2", 1, 0).unwrap();
    room.hand_in("key2", said!({ "run": "#/lab?run=a" })).unwrap();
    assert_eq!(
        room.results(Lang::En),
        "\u{feff}Number,Name,Questions answered,Runs handed in,Lesson 9: Is it down?,Lesson 10: And/or now?\r\n\
         1,王小明,2,0,Yes,\"No, never\"\r\n\
         2,'=1+1,1,0,\"No, never\",\r\n\
         3,\"Lovelace, \"\"Ada\"\"\",0,1,,\r\n"
    );
}
