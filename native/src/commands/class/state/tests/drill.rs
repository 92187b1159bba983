//! Tests of the class state during a drill.

use slotscope_tutorial::class::protocol::{MAX_GUESS_CHARS, MAX_LINE_CHARS};

use super::{
    super::drill::{MAX_DRILL_RUNS_PER_STUDENT, MAX_PROPOSALS},
    *,
};

const START: &str = "#/drills/08?run=1A";

fn class_in_drill(n: u8) -> ClassState {
    let mut state = class(n);
    state.update(request!({ "place": START, "start": START, "open": false }), 0).unwrap();
    state
}

fn propose(state: &mut ClassState, student: usize, line: &str) -> Result<(), Refusal> {
    state.propose(&format!("key{student}"), request!({ "line": line }))
}

fn guess(state: &mut ClassState, key: &str, question: u64, text: &str) -> Result<(), Refusal> {
    state.guess(key, &request!({ "question": question, "text": text }))
}

fn drill_list(state: &ClassState, list: &str) -> Value {
    json!(state.teacher_view(0))["drill"][list].clone()
}

#[test]
fn each_student_has_one_proposal_and_the_most_popular_is_first() {
    let mut state = class_in_drill(3);
    for (student, line) in
        [(0, "df"), (0, "app"), (1, "log 7005"), (2, " log  7005\u{202e}\n"), (2, "log 7005")]
    {
        propose(&mut state, student, line).unwrap();
    }
    let all = json!([{ "text": "log 7005", "count": 2 }, { "text": "app", "count": 1 }]);
    assert_eq!(drill_list(&state, "proposals"), all);
    let student_view = json!(state.student_view("key0", 0));
    assert_eq!(
        (&student_view["drill"]["proposals"], &student_view["drill"]["proposal"]),
        (&all, &json!("app"))
    );
    state.propose("key0", request!({ "line": null })).unwrap();
    assert_eq!(drill_list(&state, "proposals"), json!([all[0]]));
}

#[test]
fn proposals_are_bounded_in_length_and_number() {
    let mut state = class_in_drill(20);
    assert_eq!(propose(&mut state, 0, &"长".repeat(MAX_LINE_CHARS + 1)), Err(Refusal::BadRequest));
    assert_eq!(propose(&mut state, 0, " \u{200b}"), Err(Refusal::BadRequest));
    assert_eq!(propose(&mut state, 99, "app"), Err(Refusal::Unauthorized));
    for student in 0..MAX_PROPOSALS {
        propose(&mut state, student, &format!("log {student}")).unwrap();
    }
    assert_eq!(propose(&mut state, 19, "app"), Err(Refusal::Full));
    // Neither of these makes the list longer.
    assert_eq!(propose(&mut state, 19, "log 3"), Ok(()));
    assert_eq!(propose(&mut state, 0, &"长".repeat(MAX_LINE_CHARS)), Ok(()));
    assert_eq!(drill_list(&state, "proposals").as_array().unwrap().len(), MAX_PROPOSALS);
}

#[test]
fn proposals_are_cleared_by_removal_or_a_new_drill() {
    let mut state = class_in_drill(2);
    propose(&mut state, 0, "app").unwrap();
    propose(&mut state, 1, "df").unwrap();
    state.remove_proposal(&request!({ "text": "app" }));
    state.update(request!({ "place": "#/drills/08?run=1AB", "start": START }), 0).unwrap();
    assert_eq!(drill_list(&state, "proposals"), json!([{ "text": "df", "count": 1 }]));
    state.update(request!({ "start": "#/drills/08?run=1C", "led": false }), 0).unwrap();
    propose(&mut state, 0, "too late").unwrap();
    assert_eq!(drill_list(&state, "proposals"), json!([]));
    assert_eq!(state.update(request!({ "start": "//elsewhere" }), 0), Err(Refusal::BadRequest));
}

#[test]
fn a_written_guess_counts_while_it_is_asked_and_only_the_teacher_sees_it() {
    let mut state = class_in_drill(2);
    let question_update = request!({
        "question": "drill-08/1/rm 7002/old/*", "choices": 0, "open": true, "poll": "guess", "line": "rm 7002/old/*",
    });
    state.update(question_update, 0).unwrap();
    assert_eq!(
        guess(&mut state, "key0", 2, &"x".repeat(MAX_GUESS_CHARS + 1)),
        Err(Refusal::BadRequest)
    );
    guess(&mut state, "key0", 2, "nothing").unwrap();
    guess(&mut state, "key0", 2, "=an error").unwrap();
    guess(&mut state, "key1", 1, "for the last question").unwrap();
    state.update(request!({ "open": false }), 0).unwrap();
    guess(&mut state, "key1", 2, "too late").unwrap();
    assert_eq!(drill_list(&state, "guesses"), json!([{ "text": "=an error", "count": 1 }]));
    assert!(!json!(state.student_view("key1", 0)).to_string().contains("an error"));
    let csv = state.results(Lang::En);
    assert!(
        csv.ends_with(",Drill 8: rm 7002/old/*\r\n1,s0,1,0,'=an error\r\n2,s1,0,0,\r\n"),
        "{csv}"
    );
}

#[test]
fn identical_runs_are_kept_and_judged_for_each_student() {
    let mut state = class_in_drill(3);
    let (good, trap) = ("#/drills/08?run=1G", "#/drills/08?run=1T");
    for (key, run) in [
        ("key0", trap),
        ("key0", good),
        ("key0", good),
        ("key1", good),
        ("key2", "#/drills/00?run=1"),
    ] {
        state.hand_in(key, request!({ "run": run })).unwrap();
    }
    state.set_verdict(&request!({ "run": good, "verdict": "Resolved" })).unwrap();
    state.set_verdict(&request!({ "run": trap, "verdict": "Avoidable data loss" })).unwrap();
    assert_eq!(
        state.results(Lang::En),
        "\u{feff}Number,Name,Questions answered,Runs handed in,Drill 0: verdicts,Drill 8: verdicts\r\n\
         1,s0,0,2,,Avoidable data loss → Resolved\r\n\
         2,s1,0,1,,Resolved\r\n\
         3,s2,0,1,not judged,\r\n"
    );
}

#[test]
fn drill_runs_are_limited_and_exclude_pasted_clusters() {
    let mut state = class_in_drill(1);
    let mut hand_in = |run: &str| state.hand_in("key0", request!({ "run": run }));
    for run in ["#/drills/own?run=1A", "#/drills/08", "#/drills/08?run=<b>"] {
        assert_eq!(hand_in(run), Err(Refusal::BadRequest), "{run}");
    }
    for index in 0..MAX_DRILL_RUNS_PER_STUDENT {
        hand_in(&format!("{START}{index}")).unwrap();
    }
    assert_eq!(hand_in(START), Err(Refusal::Full));
    // Lab runs have a separate limit.
    hand_in("#/lab?run=1A").unwrap();
    assert_eq!(state.teacher_view(0).runs.len(), MAX_DRILL_RUNS_PER_STUDENT + 1);
}
