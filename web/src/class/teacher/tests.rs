//! Tests of the projector window, with a real drill but without a browser.

use std::{
    pin::pin,
    task::{self, Context, Waker},
};

use slotscope_tutorial::class::protocol::SubmittedRun;

use super::*;
use crate::{
    class::tests::lesson_frame,
    worker::{
        WorkerState,
        drill::{
            Command,
            report::{ListDrills, ReportRun},
        },
    },
};

fn show(teacher: &mut Teacher, frame: FrameState) -> Vec<Cmd> {
    teacher.update(Msg::Frame(FrameEvent::State(Box::new(frame))), 0)
}

fn show_fragment(teacher: &mut Teacher, fragment: &str) -> Vec<Cmd> {
    show(teacher, FrameState { fragment: fragment.into(), ..FrameState::default() })
}

fn act(teacher: &mut Teacher, action: impl Into<Action>) -> Vec<Cmd> {
    teacher.update(Msg::Action(action.into()), 0)
}

fn report(run: &str) -> RunReport {
    WorkerState::default().run(ReportRun { run: run.into(), lang: Lang::En }).unwrap()
}

#[test]
fn positions_are_published_one_at_a_time_and_retried() {
    let mut teacher = Teacher::new(Lang::En);
    assert_eq!(show(&mut teacher, lesson_frame(Phase::Text)).len(), 1);
    assert_eq!(show(&mut teacher, lesson_frame(Phase::Asked)), []);
    let cmds = teacher.update(Msg::Published(Ok(())), 0);
    assert!(matches!(
        cmds[..],
        [Cmd::Publish(TeacherUpdate { is_open: Some(true), choices: Some(2), .. })]
    ));
    assert_eq!(teacher.update(Msg::Published(Err(ApiError::Network)), 0), cmds);
    assert_eq!(teacher.update(Msg::Published(Ok(())), 0), []);
}

#[test]
fn answers_are_hidden_until_the_teacher_reveals_them() {
    let mut teacher = Teacher::new(Lang::En);
    show(&mut teacher, lesson_frame(Phase::Asked));
    let question = teacher.question.id.clone();
    let class =
        TeacherView { question, is_open: true, counts: vec![2, 1], ..teacher.class.clone() };
    teacher.update(Msg::Polled(Ok(class)), 0);
    assert_eq!(teacher.answer_display(), AnswerDisplay::Total);
    act(&mut teacher, Action::ToggleAnswers);
    assert_eq!(teacher.answer_display(), AnswerDisplay::Bars);
    show(&mut teacher, lesson_frame(Phase::Text));
    assert_eq!(teacher.answer_display(), AnswerDisplay::Hidden);
}

#[test]
fn a_minute_is_added_to_the_time_that_is_left() {
    let mut teacher = Teacher::new(Lang::En);
    teacher.update(
        Msg::Polled(Ok(TeacherView { countdown_ms: Some(9000), ..TeacherView::default() })),
        1000,
    );
    let cmds = teacher.update(Msg::Action(Action::AddMinute), 3000);
    assert!(matches!(cmds[..], [Cmd::Update(TeacherUpdate { countdown_ms: Some(67_000), .. })]));
}

#[test]
fn a_plan_starts_a_lesson_at_its_first_screen() {
    assert_eq!(
        Action::teach_from_start("#/learn/09"),
        Action::Teach("#/learn/09?at=3AAAAAA".into())
    );
}

#[test]
fn a_guess_offers_real_outputs_and_types_its_line_when_revealed() {
    let (mut teacher, run, line) = (Teacher::new(Lang::En), "#/drills/08", "start 7002");
    let cmds = show_fragment(&mut teacher, run);
    assert!(matches!(
        cmds[..],
        [Cmd::Report(_), Cmd::Publish(TeacherUpdate { fragment: None, .. })]
    ));
    let drills = WorkerState::default().run(ListDrills { lang: Lang::En }).unwrap();
    teacher.update(Msg::Reported(run.into(), Box::new(Ok((report(run), drills)))), 0);

    let cmds = act(&mut teacher, DrillAction::StartGuess(line.into()));
    let [Cmd::FindChoices(id, request)] = &cmds[..] else { panic!("{cmds:?}") };
    let future = pin!(request.clone().find(async |job| WorkerState::default().run(job), 1));
    let task::Poll::Ready(Ok(choices)) = future.poll(&mut Context::from_waker(Waker::noop()))
    else {
        panic!("no choices");
    };
    assert!(
        choices.correct == Some(1) && choices.answers[1].contains("has started"),
        "{choices:?}"
    );
    assert_eq!(teacher.drill.visible_poll(), None);
    assert_eq!(teacher.update(Msg::ChoicesFound(id.clone(), Ok(choices)), 0), []);

    let cmds = act(&mut teacher, DrillAction::Reveal);
    assert_eq!(cmds[0], Cmd::Frame(FrameRequest::Drill(Command::Line(line.into()))));
    assert_eq!(act(&mut teacher, DrillAction::Reveal), []);
    show_fragment(&mut teacher, "#/drills/08?run=guessed-line");
    assert!(teacher.drill.visible_poll().is_some_and(Poll::is_revealed));
    show_fragment(&mut teacher, "#/drills/08?run=next-line");
    assert_eq!(teacher.drill.poll, None);
}

#[test]
fn only_a_finished_run_of_the_named_drill_gets_a_verdict() {
    let RunReport { fragment, debrief_fragment, .. } = report("08");
    let mislabelled = debrief_fragment.replace("/08", "/01");
    for (run, has_verdict) in [(debrief_fragment, true), (fragment, false), (mislabelled, false)] {
        let mut teacher = Teacher::new(Lang::En);
        let runs =
            vec![SubmittedRun { number: 1, name: "Ada".into(), run: run.clone(), verdict: None }];
        let polled = Msg::Polled(Ok(TeacherView { runs, ..TeacherView::default() }));
        assert_eq!(teacher.update(polled.clone(), 0), [Cmd::Replay(run.clone())]);
        let cmds = teacher.update(Msg::Replayed(run.clone(), Box::new(Ok(report(&run)))), 0);
        assert_eq!(matches!(cmds[..], [Cmd::SendVerdict(_)]), has_verdict, "{run}");
        assert_eq!(teacher.update(polled, 0), []);
    }
}
