//! Tests of the class state, without a network.

use std::net::Ipv4Addr;

use serde_json::{Value, json};

use super::*;

/// Deserializes a request from JSON.
macro_rules! request {
    ($message:tt) => {
        serde_json::from_value(json!($message)).unwrap()
    };
}

mod drill;

fn address(n: u8) -> IpAddr {
    IpAddr::from(Ipv4Addr::new(10, 0, 0, n))
}

/// A class of `n` students, each with their own address, and an open question with three choices.
fn class(n: u8) -> ClassState {
    let mut state = ClassState::new("KBTR".into(), false);
    for index in 0..n {
        let request = request!({ "letters": "kbtr", "name": format!("s{index}") });
        state.join(&request, format!("key{index}"), address(index), 0).unwrap();
    }
    state
        .update(request!({ "led": true, "question": "09/first", "choices": 3, "open": true }), 0)
        .unwrap();
    state
}

fn answer(state: &mut ClassState, key: &str, question: u64, answer: u64) -> Result<(), Refusal> {
    state.answer(key, request!({ "question": question, "answer": answer }))
}

#[test]
fn an_answer_counts_once_and_the_last_one_counts() {
    let mut state = class(3);
    for choice in [0, 0, 2, 1, 1] {
        answer(&mut state, "key0", 1, choice).unwrap();
    }
    answer(&mut state, "key1", 1, 1).unwrap();
    assert_eq!(json!(state.teacher_view(0))["counts"], json!([0, 2, 0]));
    assert_eq!(json!(state.student_view("key0", 0))["answer"], json!(1));
    assert_eq!(json!(state.student_view("key2", 0))["answer"], Value::Null);
}

#[test]
fn a_late_answer_never_counts_for_the_next_question() {
    let mut state = class(2);
    answer(&mut state, "key0", 1, 0).unwrap();
    state.update(request!({ "open": false }), 0).unwrap();
    answer(&mut state, "key1", 1, 0).unwrap();
    assert_eq!(json!(state.teacher_view(0))["counts"], json!([1, 0, 0]));
    state.update(request!({ "question": "09/votes", "choices": 3, "open": true }), 0).unwrap();
    answer(&mut state, "key1", 1, 0).unwrap();
    assert_eq!(json!(state.teacher_view(0))["counts"], json!([0, 0, 0]));
    assert_eq!(json!(state.student_view("key0", 0))["answer"], Value::Null);
}

/// A teacher who goes back and then returns to a question still sees its answers.
#[test]
fn the_same_question_keeps_its_answers() {
    let mut state = class(1);
    answer(&mut state, "key0", 1, 2).unwrap();
    state.update(request!({ "open": false }), 0).unwrap();
    state.update(request!({ "question": "09/first", "choices": 3, "open": true }), 0).unwrap();
    assert_eq!(json!(state.teacher_view(0))["counts"], json!([0, 0, 1]));
}

#[test]
fn bad_requests_are_rejected() {
    let mut state = class(1);
    assert_eq!(answer(&mut state, "key0", 1, 3), Err(Refusal::BadRequest));
    assert_eq!(answer(&mut state, "key0", 1, u64::MAX), Err(Refusal::BadRequest));
    assert_eq!(answer(&mut state, "nobody", 1, 0), Err(Refusal::Unauthorized));
    let wrong = request!({ "letters": "KBTT" });
    assert_eq!(state.join(&wrong, "x".into(), address(9), 0), Err(Refusal::WrongCode));
    for run in ["javascript:alert(1)", "#/lab?run=<script>", "https://evil.example/#/lab?run=1"] {
        assert_eq!(
            state.hand_in("key0", request!({ "run": run })),
            Err(Refusal::BadRequest),
            "{run}"
        );
    }
    assert_eq!(state.update(request!({ "place": "//evil.example" }), 0), Err(Refusal::BadRequest));
}

/// One device cannot fill the class, or evict students who are online.
#[test]
fn students_per_address_are_limited() {
    let mut state = class(1);
    let request = request!({ "letters": "KBTR", "name": "many" });
    let mut join =
        |index: u64, now_ms| state.join(&request, format!("more{index}"), address(0), now_ms);
    let joined = (0..10).filter(|index| join(*index, 0).is_ok()).count();
    assert_eq!(joined, MAX_STUDENTS_PER_ADDRESS - 1);
    // Offline students are evicted.
    assert_eq!(join(11, OFFLINE_AFTER_MS), Ok(()));
    assert_eq!(json!(state.teacher_view(OFFLINE_AFTER_MS))["here"], json!(1));
}

#[test]
fn runs_are_kept_and_bounded() {
    let mut state = class(2);
    for index in 0..20 {
        state.hand_in("key0", request!({ "run": format!("#/lab?run=1A{index}") })).unwrap();
    }
    state.hand_in("key1", request!({ "run": "#/lab?run=1B" })).unwrap();
    let teacher_view = json!(state.teacher_view(0));
    assert_eq!(teacher_view["runs"].as_array().unwrap().len(), MAX_LAB_RUNS_PER_STUDENT + 1);
    assert_eq!(
        teacher_view["runs"][MAX_LAB_RUNS_PER_STUDENT],
        json!({ "number": 2, "name": "s1", "run": "#/lab?run=1B" })
    );
}

#[test]
fn names_are_sanitized() {
    assert_eq!(sanitize_name("  Ada \n Lovelace "), "Ada Lovelace");
    assert_eq!(sanitize_name("\u{202e}evil\u{0}"), "evil");
    assert_eq!(sanitize_name(&"长".repeat(1000)).chars().count(), MAX_NAME_CHARS);
    assert_eq!(sanitize_name(""), "");
}

/// Pages from other releases depend on these field names.
#[test]
fn the_wire_format_is_stable() {
    let mut state = class(1);
    state
        .update(request!({ "place": "#/learn/09?at=first", "countdown": 900, "new": 1 }), 0)
        .unwrap();
    let student_view = json!({
        "news": 3, "led": true, "place": "#/learn/09?at=first", "question": 1, "open": true,
        "answer": null, "left": 800,
    });
    assert_eq!(json!(state.student_view("key0", 100)), student_view);
    let teacher_view = json!({
        "news": 4, "led": true, "here": 1, "question": "09/first", "open": true,
        "seats": [{ "number": 1, "name": "s0", "here": true, "answered": false }],
        "counts": [0, 0, 0], "left": 800, "runs": [],
    });
    assert_eq!(json!(state.teacher_view(100)), teacher_view);
    let refusals = [Refusal::WrongCode, Refusal::Full, Refusal::Unauthorized, Refusal::BadRequest];
    let errors = ["letters", "full", "stranger", "odd"].map(|error| json!({ "error": error }));
    assert_eq!(json!(refusals), json!(errors));
}

#[test]
fn results_have_every_answer_of_every_student() {
    let mut state = ClassState::new("KBTR".into(), false);
    for (index, name) in (0..).zip(["王小明", "=1+1", "Lovelace, \"Ada\""]) {
        let request = request!({ "letters": "KBTR", "name": name });
        state.join(&request, format!("key{index}"), address(index), 0).unwrap();
    }
    let question_update = |id: &str| request!({ "question": id, "choices": 2, "answers": ["Yes", "No, never"], "open": true });
    state.update(question_update("09/first/Is it down?"), 0).unwrap();
    for (key, choice) in [("key0", 1), ("key0", 0), ("key1", 1)] {
        answer(&mut state, key, 1, choice).unwrap();
    }
    state.update(question_update("09/second/Nobody answers this"), 0).unwrap();
    state.update(question_update("10/first/And/or now?"), 0).unwrap();
    answer(&mut state, "key0", 3, 1).unwrap();
    answer(&mut state, "key2", 1, 0).unwrap();
    state.hand_in("key2", request!({ "run": "#/lab?run=a" })).unwrap();
    assert_eq!(
        state.results(Lang::En),
        "\u{feff}Number,Name,Questions answered,Runs handed in,Lesson 8: Is it down?,Lesson 15: And/or now?\r\n\
         1,王小明,2,0,Yes,\"No, never\"\r\n\
         2,'=1+1,1,0,\"No, never\",\r\n\
         3,\"Lovelace, \"\"Ada\"\"\",0,1,,\r\n"
    );
}
