//! The room while a drill is on the wall.

use super::{
    super::drill::{GUESS_MAX, LINE_MAX, PROPOSALS_MAX, TRIES_OF_ONE},
    *,
};

const START: &str = "#/drills/08?run=1A";

fn on_call(n: u8) -> Room {
    let mut room = class(n);
    room.lead(said!({ "place": START, "start": START, "open": false }), 0).unwrap();
    room
}

fn propose(room: &mut Room, student: usize, line: &str) -> Result<(), Refusal> {
    room.propose(&format!("key{student}"), said!({ "line": line }))
}

fn guess(room: &mut Room, key: &str, question: u64, text: &str) -> Result<(), Refusal> {
    room.guess(key, &said!({ "question": question, "text": text }))
}

fn seen(room: &Room, list: &str) -> Value {
    json!(room.seen(0))["drill"][list].clone()
}

#[test]
fn a_student_stands_behind_one_line_and_the_most_wanted_comes_first() {
    let mut room = on_call(3);
    for (student, line) in
        [(0, "df"), (0, "app"), (1, "log 7005"), (2, " log  7005\u{202e}\n"), (2, "log 7005")]
    {
        propose(&mut room, student, line).unwrap();
    }
    let all = json!([{ "text": "log 7005", "count": 2 }, { "text": "app", "count": 1 }]);
    assert_eq!(seen(&room, "proposals"), all);
    let told = json!(room.told("key0", 0));
    assert_eq!((&told["drill"]["proposals"], &told["drill"]["proposal"]), (&all, &json!("app")));
    room.propose("key0", said!({ "line": null })).unwrap();
    assert_eq!(seen(&room, "proposals"), json!([all[0]]));
}

#[test]
fn proposals_are_bounded_in_length_and_number() {
    let mut room = on_call(20);
    assert_eq!(propose(&mut room, 0, &"长".repeat(LINE_MAX + 1)), Err(Refusal::Odd));
    assert_eq!(propose(&mut room, 0, " \u{200b}"), Err(Refusal::Odd));
    assert_eq!(propose(&mut room, 99, "app"), Err(Refusal::Stranger));
    for student in 0..PROPOSALS_MAX {
        propose(&mut room, student, &format!("log {student}")).unwrap();
    }
    assert_eq!(propose(&mut room, 19, "app"), Err(Refusal::Full));
    // Neither of these makes the list longer.
    assert_eq!(propose(&mut room, 19, "log 3"), Ok(()));
    assert_eq!(propose(&mut room, 0, &"长".repeat(LINE_MAX)), Ok(()));
    assert_eq!(seen(&room, "proposals").as_array().unwrap().len(), PROPOSALS_MAX);
}

#[test]
fn proposals_end_when_struck_and_with_their_drill() {
    let mut room = on_call(2);
    propose(&mut room, 0, "app").unwrap();
    propose(&mut room, 1, "df").unwrap();
    room.strike(&said!({ "text": "app" }));
    room.lead(said!({ "place": "#/drills/08?run=1AB", "start": START }), 0).unwrap();
    assert_eq!(seen(&room, "proposals"), json!([{ "text": "df", "count": 1 }]));
    room.lead(said!({ "start": "#/drills/08?run=1C", "led": false }), 0).unwrap();
    propose(&mut room, 0, "too late").unwrap();
    assert_eq!(seen(&room, "proposals"), json!([]));
    assert_eq!(room.lead(said!({ "start": "//elsewhere" }), 0), Err(Refusal::Odd));
}

#[test]
fn a_written_guess_counts_while_it_is_asked_and_only_the_teacher_sees_it() {
    let mut room = on_call(2);
    let asks = said!({
        "question": "drill-08/1/rm 7002/old/*", "choices": 0, "open": true, "poll": "guess", "line": "rm 7002/old/*",
    });
    room.lead(asks, 0).unwrap();
    assert_eq!(guess(&mut room, "key0", 2, &"x".repeat(GUESS_MAX + 1)), Err(Refusal::Odd));
    guess(&mut room, "key0", 2, "nothing").unwrap();
    guess(&mut room, "key0", 2, "=an error").unwrap();
    guess(&mut room, "key1", 1, "for the last question").unwrap();
    room.lead(said!({ "open": false }), 0).unwrap();
    guess(&mut room, "key1", 2, "too late").unwrap();
    assert_eq!(seen(&room, "guesses"), json!([{ "text": "=an error", "count": 1 }]));
    assert!(!json!(room.told("key1", 0)).to_string().contains("an error"));
    let csv = room.results(Lang::En);
    assert!(
        csv.ends_with(",Drill 8: rm 7002/old/*\r\n1,s0,1,0,'=an error\r\n2,s1,0,0,\r\n"),
        "{csv}"
    );
}

#[test]
fn everybody_keeps_a_run_that_others_have_too_and_gets_its_verdict() {
    let mut room = on_call(3);
    let (good, trap) = ("#/drills/08?run=1G", "#/drills/08?run=1T");
    for (key, run) in [
        ("key0", trap),
        ("key0", good),
        ("key0", good),
        ("key1", good),
        ("key2", "#/drills/00?run=1"),
    ] {
        room.hand_in(key, said!({ "run": run })).unwrap();
    }
    room.judged(&said!({ "run": good, "verdict": "Quiet night" })).unwrap();
    room.judged(&said!({ "run": trap, "verdict": "It holds" })).unwrap();
    assert_eq!(
        room.results(Lang::En),
        "\u{feff}Number,Name,Questions answered,Runs handed in,Drill 0: verdicts,Drill 8: verdicts\r\n\
         1,s0,0,2,,It holds → Quiet night\r\n\
         2,s1,0,1,,Quiet night\r\n\
         3,s2,0,1,not judged,\r\n"
    );
}

#[test]
fn runs_of_drills_are_bounded_and_never_of_an_own_cluster() {
    let mut room = on_call(1);
    let mut hand_in = |run: &str| room.hand_in("key0", said!({ "run": run }));
    for run in ["#/drills/own?run=1A", "#/drills/08", "#/drills/08?run=<b>"] {
        assert_eq!(hand_in(run), Err(Refusal::Odd), "{run}");
    }
    for at in 0..TRIES_OF_ONE {
        hand_in(&format!("{START}{at}")).unwrap();
    }
    assert_eq!(hand_in(START), Err(Refusal::Full));
    // They leave room for those of the lab.
    hand_in("#/lab?run=1A").unwrap();
    assert_eq!(room.seen(0).runs.len(), TRIES_OF_ONE + 1);
}
