//! Tests of the main page when a class page embeds it.

use slotscope_core::sim::{Action, HostIdx};

use super::*;
use crate::{
    i18n::{Lang, Messages},
    model::{
        FormKind, FormMsg, Settings,
        tests::{at_lesson, screen},
    },
};

fn lab() -> Page {
    let mut page = Page::new(Settings::default(), 42).unwrap();
    page.update(Msg::UrlChanged("#/lab".into()));
    page
}

#[test]
fn a_run_is_handed_in_without_a_notice() {
    let mut page = lab();
    page.act(Action::Kill(HostIdx(2)));
    let cmds = page.update(Msg::FrameRequest(FrameRequest::Run));
    let [Cmd::PostToParent(FrameEvent::Run(link))] = cmds.as_slice() else { panic!("{cmds:?}") };
    assert_eq!(page.notice, None);
    let mut other = lab();
    other.update(Msg::UrlChanged(link.clone()));
    assert!(!other.run.picture.is_up(HostIdx(2)));
}

#[test]
fn a_pasted_cluster_is_not_handed_in() {
    const NODES: &str = include_str!("../../../../core/tests/cluster-nodes/redis-7.0-failed.txt");
    let mut page = lab();
    for msg in [
        FormMsg::Open(FormKind::PastedCluster),
        FormMsg::SetField(0, NODES.into()),
        FormMsg::Submit,
    ] {
        page.update(Msg::Form(msg));
    }
    assert_eq!(
        page.update(Msg::FrameRequest(FrameRequest::Run)),
        [Cmd::PostToParent(FrameEvent::Private)]
    );
}

#[test]
fn an_answer_counts_once_and_the_fragment_reproduces_it() {
    let (mut teacher, mut student) = (at_lesson("09", None), at_lesson("09", None));
    (teacher.settings.reduced_motion, student.settings.reduced_motion) = (true, true);
    let start = teacher.position_fragment().unwrap();
    teacher.update(Msg::UrlChanged("#/learn/09?at=first".into()));
    let asked = teacher.position_fragment();
    teacher.update(Msg::FrameRequest(FrameRequest::Answer(9)));
    assert_eq!((teacher.position_fragment(), &teacher.notice), (asked.clone(), &None));
    teacher.update(Msg::FrameRequest(FrameRequest::Answer(0)));
    let answered = teacher.position_fragment();
    teacher.update(Msg::FrameRequest(FrameRequest::Answer(1)));
    assert_ne!(answered, asked);
    assert_eq!((teacher.position_fragment(), &teacher.notice), (answered.clone(), &None));
    student.update(Msg::UrlChanged(answered.unwrap()));
    assert_eq!(
        (screen(&student), student.run.picture.digest),
        ("first", teacher.run.picture.digest)
    );
    student.update(Msg::UrlChanged(start));
    assert_eq!(screen(&student), "spares");
    student.update(Msg::UrlChanged("#/learn/10".into()));
    assert_eq!(student.position_fragment(), None);
}

#[test]
fn a_following_student_can_guess_but_not_move() {
    let mut page = at_lesson("09", None);
    let answer = Msg::Lesson(LessonMsg::Pressed(Press::Answer(1)));
    assert_eq!(page.intercept_for_class(&answer), None);
    page.frame_mode = FrameMode::Following { guess: None };
    assert_eq!(page.intercept_for_class(&answer), Some(FrameEvent::Guessed(1)));
    for msg in [LessonMsg::Pressed(Press::Next), LessonMsg::Back, LessonMsg::StartOver] {
        assert_eq!(page.intercept_for_class(&Msg::Lesson(msg)), Some(FrameEvent::Blocked));
    }
    assert_eq!(page.intercept_for_class(&Msg::Lesson(LessonMsg::ReplayAnimation)), None);
}

#[test]
fn the_clicker_advances_to_a_question_but_never_answers_it() {
    let (mut page, messages) = (at_lesson("09", None), Messages::new(Lang::En));
    page.settings.reduced_motion = true;
    assert!(page.frame_state(&messages).unwrap().next_label.unwrap().contains("7002"));
    for _ in 0..10 {
        page.update(Msg::FrameRequest(FrameRequest::Clicker(Direction::Forward)));
    }
    let state = page.frame_state(&messages).unwrap();
    let question = state.question().unwrap();
    assert!(question.id.starts_with("09/first/") && state.next_label.is_none());
    assert_eq!(question.answers[..2], ["7005", "7006"]);
    page.update(Msg::FrameRequest(FrameRequest::Clicker(Direction::Back)));
    assert_eq!(screen(&page), "agree");
}
