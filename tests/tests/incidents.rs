//! `explain` on the incidents of `tests/data/incidents`, whose causes are known.

#![allow(clippy::unwrap_used, reason = "helpers of tests are tests")]

use std::fs;

use slotscope_tests::{
    incidents::judge::{Judged, Table, Verdict, judge_all, summary},
    paths,
};
use slotscope_tutorial::{
    Lang,
    diagnose::logs::{Answer, Certainty, Reader, Report},
};

#[test]
fn no_frozen_incident_gets_a_wrong_cause_or_a_wrong_state() {
    let folder = paths::root().join("tests/data/incidents");
    let all = judge_all(&folder, &Table::load().unwrap()).unwrap();
    let count = |verdict| all.iter().filter(|judged| judged.verdict == verdict).count();
    let summary = summary(&all);
    assert_eq!(count(Verdict::ConfidentlyWrong), 0, "\n{summary}");
    assert!(!all.iter().any(Judged::is_state_wrong), "\n{summary}");
    // An analysis that never decides is never wrong.
    assert!(count(Verdict::Right) > count(Verdict::Undecided), "\n{summary}");
}

/// Each frozen incident with its verdict, and the texts of its logs.
fn frozen() -> Vec<(Judged, Vec<String>)> {
    let folder = paths::root().join("tests/data/incidents");
    let with_logs = |judged: Judged| {
        let files = fs::read_dir(folder.join(&judged.name)).unwrap().map(|it| it.unwrap().path());
        let mut files: Vec<_> = files.filter(|it| it.extension().unwrap() == "log").collect();
        files.sort();
        (judged, files.iter().map(|file| fs::read_to_string(file).unwrap()).collect())
    };
    judge_all(&folder, &Table::load().unwrap()).unwrap().into_iter().map(with_logs).collect()
}

fn answer_ids(log: &str) -> Vec<String> {
    let mut reader = Reader::new(Lang::En);
    reader.feed(log.as_bytes()).unwrap();
    let report = reader.finish();
    report.answer.into_iter().chain(report.also).map(|answer| answer.id).collect()
}

#[test]
fn logs_that_are_joined_without_names_get_the_same_answer() {
    for (judged, logs) in frozen() {
        let expected = judged.report.answer.unwrap().id;
        assert_eq!(answer_ids(&logs.concat())[0], expected, "{}", judged.name);
    }
}

#[test]
fn one_log_alone_invents_no_loss_and_denies_no_failover() {
    for (judged, logs) in frozen() {
        let has_failed_over = judged.report.answer.unwrap().id.starts_with("failover/");
        for id in logs.iter().flat_map(|log| answer_ids(log)) {
            assert!(judged.truth.keys_lost > 0 || !id.starts_with("data-loss"), "{}", judged.name);
            let denies = ["no-failover", "master.returned"].iter().any(|it| id.starts_with(it));
            assert!(!(has_failed_over && denies), "{}: {id}", judged.name);
        }
    }
}

fn answer(id: &str, certainty: Certainty) -> Answer {
    Answer { id: id.to_owned(), certainty, ..Answer::default() }
}

#[test]
fn the_table_and_the_certainty_give_the_verdict() {
    let table = Table::parse("# kinds\nkilled | */killed stop | silent/*\nfrozen |").unwrap();
    for (kind, id, certainty, verdict) in [
        ("killed", "failover/killed", Certainty::Likely, Verdict::Right),
        ("killed", "stop", Certainty::Undecided, Verdict::Right),
        ("killed", "silent/master", Certainty::Shown, Verdict::Undecided),
        ("killed", "sync/loop", Certainty::Undecided, Verdict::Undecided),
        ("killed", "failover/killed-twice", Certainty::Likely, Verdict::ConfidentlyWrong),
        ("killed", "stopped", Certainty::Shown, Verdict::ConfidentlyWrong),
        ("frozen", "failover/killed", Certainty::Shown, Verdict::ConfidentlyWrong),
    ] {
        let report = Report { answer: Some(answer(id, certainty)), ..Report::default() };
        assert_eq!(table.verdict(kind, 0, &report), verdict, "{kind}: {id}");
    }
}

#[test]
fn a_loss_that_did_not_happen_is_wrong_in_any_answer() {
    let table = Table::parse("killed | stop").unwrap();
    let report = Report {
        answer: Some(answer("stop", Certainty::Shown)),
        also: vec![answer("data-loss/empty", Certainty::Undecided)],
        ..Report::default()
    };
    assert_eq!(table.verdict("killed", 0, &report), Verdict::ConfidentlyWrong);
    assert_eq!(table.verdict("killed", 1, &report), Verdict::Right);
}

#[test]
fn a_malformed_table_is_refused_with_its_line() {
    let error = |text| Table::parse(text).unwrap_err().to_string();
    assert_eq!(error("a |\nb c"), "line 2 is not `kind | right ids | undecided ids`");
    assert_eq!(error("a | x\n\na | y"), "line 3 repeats a");
}
