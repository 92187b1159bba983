//! Tests of a student's page, without a browser.

use slotscope_tutorial::class::{
    notes::Phase,
    protocol::{PollKind, StudentDrillView, Tally},
};

use super::*;
use crate::class::tests::lesson_frame;

const START: &str = "#/drills/08?run=1A";
const RUN: &str = "#/drills/08?run=1AB";

fn joined(stored_drill: &str) -> Student {
    Student::new(Lang::En, |name| {
        Some(if name == STORED_KEY { "key" } else { stored_drill }.into())
    })
}

fn lesson(phase: Phase) -> Msg {
    let (fragment, is_open) = (lesson_frame(phase).fragment, phase == Phase::Asked);
    Msg::Polled(Ok(StudentView {
        is_led: true,
        fragment,
        question: 1,
        is_open,
        ..StudentView::default()
    }))
}

fn drill(is_led: bool, poll: PollKind, proposals: &[&str]) -> Msg {
    let proposals = proposals.iter().map(|text| Tally { text: (*text).into(), count: 1 }).collect();
    let drill = Some(StudentDrillView {
        start: START.into(),
        poll,
        proposals,
        ..StudentDrillView::default()
    });
    Msg::Polled(Ok(StudentView {
        is_led,
        fragment: START.into(),
        is_open: true,
        drill,
        ..StudentView::default()
    }))
}

fn finished_run() -> Msg {
    let mut frame = FrameState { fragment: RUN.into(), ..FrameState::default() };
    frame.drill.is_finished = true;
    Msg::Frame(FrameEvent::State(Box::new(frame)))
}

fn at_question() -> Student {
    let mut student = joined("");
    student.update(lesson(Phase::Asked));
    student.update(Msg::Frame(FrameEvent::State(Box::new(lesson_frame(Phase::Asked)))));
    student
}

#[test]
fn a_guess_is_played_when_the_teacher_answers() {
    let mut student = at_question();
    assert_eq!(student.status(), Status::Asked);
    let cmds = student.update(Msg::Frame(FrameEvent::Guessed(1)));
    assert_eq!(cmds[0], Cmd::Submit(Submission::Answer(Answer { question: Some(1), answer: 1 })));
    assert_eq!(student.status(), Status::Answered);
    assert_eq!(student.update(lesson(Phase::Answered)), [Cmd::Frame(FrameRequest::Answer(1))]);
    assert_eq!(student.update(Msg::Frame(FrameEvent::Guessed(0))), []);
}

#[test]
fn a_student_without_a_guess_follows_the_teacher() {
    let target = lesson_frame(Phase::Answered).fragment;
    assert_eq!(
        at_question().update(lesson(Phase::Answered)),
        [Cmd::Frame(FrameRequest::Redirect(target))]
    );
}

#[test]
fn the_key_survives_a_network_error_but_not_a_refusal() {
    let mut student = at_question();
    student.update(Msg::Polled(Err(ApiError::Network)));
    assert_eq!((student.status(), student.key.is_some()), (Status::Disconnected, true));
    let cmds = student.update(Msg::Polled(Err(ApiError::Refused(Refusal::Unauthorized))));
    assert!(student.key.is_none() && cmds.contains(&Cmd::Store(STORED_KEY, String::new())));
}

#[test]
fn a_stored_run_is_resumed_only_by_the_same_student() {
    for (key, expected) in [("key", RUN), ("other", START)] {
        let mut student = joined(&format!("{key} {START} {RUN}"));
        student.update(drill(false, PollKind::Propose, &[]));
        assert_eq!(student.initial_fragment.as_deref(), Some(expected));
    }
}

#[test]
fn a_finished_run_is_handed_in_until_the_server_has_it() {
    let (mut student, request) = (joined(""), HandIn { run: RUN.into() });
    student.update(drill(false, PollKind::Propose, &[]));
    let expected =
        [Cmd::Store(STORED_DRILL, format!("key {START} {RUN}")), Cmd::HandIn(request.clone())];
    assert_eq!(student.update(finished_run()), expected);
    assert_eq!(
        student.update(Msg::HandedIn(request.clone(), Err(ApiError::Network))),
        expected[1..]
    );
    assert_eq!(student.update(Msg::HandedIn(request, Ok(()))), []);
    assert_eq!(student.status_text(), "The teacher has your run.");
}

#[test]
fn a_run_from_before_the_class_was_set_free_is_not_handed_in() {
    let mut student = at_question();
    student.update(drill(true, PollKind::Propose, &[]));
    student.update(finished_run());
    let cmds = student.update(drill(false, PollKind::Propose, &[]));
    assert_eq!(cmds, [Cmd::Frame(FrameRequest::Redirect(START.into()))]);
}

#[test]
fn proposals_keep_their_order_and_a_question_clears_the_field() {
    let mut student = joined("");
    student.update(drill(true, PollKind::Propose, &["app", "df"]));
    assert_eq!(
        student.update(drill(true, PollKind::Guess, &["ls", "df", "app"])),
        [Cmd::ClearInput]
    );
    let proposals = student.group_drill.unwrap().view.proposals;
    assert!(proposals.iter().map(|tally| &tally.text).eq(["app", "df", "ls"]));
}
