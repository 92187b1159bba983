//! Lessons in the page, without a browser.

use slotscope_tutorial::lesson::TaskState;

use super::*;

/// A screen must never advance before it has been read.
#[test]
fn a_lesson_waits_for_its_reader() {
    let mut page = at_lesson("09", None);
    let opened = (page.now(), page.run.picture.digest);
    play(&mut page, 60);
    assert_eq!((page.now(), page.run.picture.digest), opened);
    assert_eq!(screen(&page), "spares");
    press(&mut page, Press::Button(0, Vec::new()));
    // The text changes only when the animation ends.
    play(&mut page, 1);
    assert_eq!(screen(&page), "spares");
    play(&mut page, 4);
    assert_eq!(screen(&page), "unnoticed");
    let stopped = page.now();
    play(&mut page, 60);
    assert_eq!((page.now(), screen(&page)), (stopped, "unnoticed"));
}

/// Skipping an animation leads to the same instant of the same run.
#[test]
fn skipping_and_watching_lead_to_the_same_stop() {
    let (mut watched, mut skipped) = (at_lesson("09", None), at_lesson("09", None));
    press(&mut watched, Press::Button(0, Vec::new()));
    press(&mut skipped, Press::Button(0, Vec::new()));
    play(&mut watched, 5);
    skipped.update(Msg::Lesson(LessonMsg::SkipAnimation));
    assert_eq!(watched.run.picture.digest, skipped.run.picture.digest);
    assert_eq!(watched.now(), skipped.now());
}

/// Progress survives reviewing, the Lab, a change of language and a new visit.
#[test]
fn progress_is_never_lost() {
    let mut page = at_lesson("09", None);
    page.settings.reduced_motion = true;
    let mut cmds = Vec::new();
    let right = [Press::Button(0, Vec::new()), Press::Button(0, Vec::new()), Press::Next];
    for input in right {
        cmds = press(&mut page, input);
    }
    let position = |page: &Page| {
        let player = page.lesson.player.as_ref().unwrap();
        (screen(page).to_owned(), player.ticks().len(), page.run.picture.digest, page.now())
    };
    let before = position(&page);
    assert_eq!((before.0.as_str(), before.1), ("first", 1));
    for msg in [LessonMsg::Back, LessonMsg::Back, LessonMsg::Forward, LessonMsg::Forward] {
        page.update(Msg::Lesson(msg));
        assert_eq!(page.lesson.player.as_ref().unwrap().ticks().len(), 1);
    }
    assert_eq!(position(&page), before);
    page.update(Msg::UrlChanged("#/lab".into()));
    play(&mut page, 3);
    page.update(Msg::UrlChanged("#/learn/09".into()));
    assert_eq!(position(&page), before);
    page.update(Msg::SetLang(Lang::Zh));
    page.update(Msg::Lesson(LessonMsg::Loaded(Box::new(lesson("09", "zh")), None)));
    assert_eq!(position(&page), before);
    let Some(Cmd::Store(name, progress)) = cmds.pop() else { panic!("nothing is kept") };
    assert_eq!(name, "lesson-09");
    assert_eq!(position(&at_lesson("09", Some(progress))), before);
}

/// After starting over, a passed check would describe a cluster that no longer exists.
#[test]
fn starting_over_resets_tasks() {
    let mut page = at_lesson("09", None);
    page.settings.reduced_motion = true;
    for input in [Press::Button(0, Vec::new()), Press::Button(0, Vec::new()), Press::Next] {
        press(&mut page, input);
    }
    let ticks = |page: &Page| page.lesson.player.as_ref().unwrap().ticks().len();
    assert_eq!(ticks(&page), 1);
    page.update(Msg::Lesson(LessonMsg::StartOver));
    assert_eq!(ticks(&page), 0);
}

#[test]
fn unreadable_progress_is_reported_and_the_lesson_starts() {
    let page = at_lesson("09", Some("step=3".into()));
    assert_eq!(page.notice, Some(Notice::ProgressOld));
    assert_eq!(screen(&page), "spares");
}

/// After a wrong answer the run shows the right one, and a second question follows.
#[test]
fn a_wrong_guess_earns_another_case() {
    let mut page = at_lesson("09", None);
    page.settings.reduced_motion = true;
    for input in [Press::Button(0, Vec::new()), Press::Button(0, Vec::new()), Press::Next] {
        press(&mut page, input);
    }
    press(&mut page, Press::Answer(1));
    let Some(StopContent::Answered { right: Some(0), .. }) =
        page.lesson.stop().map(|stop| stop.content)
    else {
        panic!("{:?}", page.lesson.stop())
    };
    press(&mut page, Press::SecondQuiz);
    assert_eq!(page.lesson.stop().map(|stop| stop.content), Some(StopContent::Asked(1)));
    press(&mut page, Press::Answer(1));
    press(&mut page, Press::Next);
    assert_eq!(screen(&page), "votes");
}

/// On a free screen, any action that meets a check counts.
#[test]
fn a_manual_action_can_meet_a_check() {
    let mut page = at_lesson("09", None);
    page.settings.reduced_motion = true;
    while screen(&page) != "turn" {
        let stop = page.lesson.stop().unwrap().clone();
        let step = page.lesson.screen().unwrap().clone();
        let next = match stop.content {
            StopContent::Asked(_) => Press::Answer(0),
            _ if step.buttons.is_empty() => Press::Next,
            _ => Press::Button(0, Vec::new()),
        };
        press(&mut page, next);
    }
    // 7005 cannot ask, so 7006 does.
    for host in [HostIdx(5), HostIdx(2)] {
        page.update(Msg::NodeClicked(host));
        page.update(Msg::QuickAction(QuickAction::Kill));
        play(&mut page, 1);
    }
    for _ in 0..30 {
        play(&mut page, 1);
    }
    assert!(page.lesson.player.as_ref().unwrap().ticks().contains("other"));
    assert!(page.deferred.iter().any(|cmd| matches!(cmd, Cmd::Store(..))));
    assert_eq!(page.lesson.verdict().state, TaskState::Passed);
    page.update(Msg::Lesson(page.lesson.retry_msg()));
    play(&mut page, 1);
    assert_eq!(page.lesson.verdict().state, TaskState::Open);
}

/// A skipped task is shown again on the next visit, and can still be done.
#[test]
fn a_skipped_task_can_be_resumed() {
    let mut page = at_lesson("03", None);
    let pick = |of: &str| vec![("of".to_owned(), of.to_owned())];
    while screen(&page) != "pairs" {
        let asked = matches!(page.lesson.stop().unwrap().content, StopContent::Asked(_));
        let leads = !page.lesson.screen().unwrap().buttons.is_empty() && !asked;
        let due = if leads { Press::Button(0, Vec::new()) } else { Press::Next };
        press(&mut page, if asked { Press::Answer(0) } else { due });
        page.update(Msg::Lesson(LessonMsg::SkipAnimation));
    }
    press(&mut page, Press::Button(0, pick("7000")));
    page.update(Msg::Lesson(LessonMsg::SkipAnimation));
    for _ in 0..2 {
        press(&mut page, Press::Next);
        page.update(Msg::Lesson(LessonMsg::SkipAnimation));
    }
    assert!(!page.lesson.is_passed());
    let mut page = at_lesson("03", Some(page.lesson.progress().encode()));
    assert_eq!((screen(&page), page.lesson.has_unfinished_task()), ("pairs", true));
    page.update(Msg::Lesson(LessonMsg::ResumeTask));
    for (button, of) in [(0, "7001"), (1, "7002")] {
        press(&mut page, Press::Button(button, pick(of)));
        page.update(Msg::Lesson(LessonMsg::SkipAnimation));
    }
    assert!(!page.lesson.has_unfinished_task());
}

fn at_screen(lesson: &str, screen: &str) -> Page {
    let mut page = at_lesson(lesson, None);
    page.update(Msg::UrlChanged(format!("#/learn/{lesson}?at={screen}")));
    page.update(Msg::Lesson(LessonMsg::SkipAnimation));
    page
}

#[test]
fn a_task_without_a_reset_button_can_be_tried_again_and_keeps_its_tick() {
    let mut page = at_screen("03", "pairs");
    let opened = page.run.picture.digest;
    // The second press is a double click. The third does not wait for the animation.
    for (button, of) in [(1, "7002"), (1, "7002"), (0, "7001")] {
        press(&mut page, Press::Button(button, vec![("of".into(), of.into())]));
    }
    assert_eq!([0, 1].map(|button| page.lesson.press_order(button, None)), [[2], [1]]);
    assert_eq!(page.lesson.verdict().state, TaskState::Open);
    page.update(Msg::Lesson(LessonMsg::SkipAnimation));
    assert_eq!(page.lesson.verdict().state, TaskState::Passed);
    page.update(Msg::Lesson(page.lesson.retry_msg()));
    assert_eq!((page.lesson.verdict().state, page.run.picture.digest), (TaskState::Open, opened));
    assert!(page.lesson.attempt().is_empty() && !page.lesson.has_unfinished_task());
}

#[test]
fn a_button_cannot_kill_a_stopped_server() {
    let mut page = at_screen("14", "turn");
    let buttons = page.lesson.screen().unwrap().buttons.clone();
    let kill = buttons.iter().position(|button| button.actions == ["kill 7006"]).unwrap();
    assert_eq!(page.stopped_target(&buttons[kill], &Vec::new()), None);
    press(&mut page, Press::Button(kill, Vec::new()));
    page.update(Msg::Lesson(LessonMsg::SkipAnimation));
    assert_eq!(page.stopped_target(&buttons[kill], &Vec::new()), Some(7006));
}

#[test]
fn a_clicker_gets_past_a_task() {
    let mut page = at_screen("05", "turn");
    page.settings.reduced_motion = true;
    for _ in 0..page.lesson.screen().unwrap().buttons.len() {
        if let Some(button) = page.main_button() {
            page.update(Msg::Lesson(button.msg));
        }
    }
    assert_ne!(screen(&page), "turn");
}
