//! Lessons in the page, without a browser.

use super::*;

/// The first thing that a beginner met: the page had turned before it was read.
#[test]
fn a_lesson_waits_for_its_reader() {
    let mut page = at_lesson("09", None);
    let opened = (page.now(), page.run.picture.digest);
    play(&mut page, 60);
    assert_eq!((page.now(), page.run.picture.digest), opened);
    assert_eq!(screen(&page), "spares");
    press(&mut page, Press::Deed(0, Vec::new()));
    // The old words stay while the world runs, and the new ones come when it stands.
    play(&mut page, 1);
    assert_eq!(screen(&page), "spares");
    play(&mut page, 4);
    assert_eq!(screen(&page), "unnoticed");
    let stopped = page.now();
    play(&mut page, 60);
    assert_eq!((page.now(), screen(&page)), (stopped, "unnoticed"));
}

/// Whoever does not want to watch comes to the same instant of the same run.
#[test]
fn skipping_and_watching_lead_to_the_same_stop() {
    let (mut watched, mut skipped) = (at_lesson("09", None), at_lesson("09", None));
    press(&mut watched, Press::Deed(0, Vec::new()));
    press(&mut skipped, Press::Deed(0, Vec::new()));
    play(&mut watched, 5);
    skipped.update(Msg::Lesson(LessonMsg::Skipped));
    assert_eq!(watched.run.picture.digest, skipped.run.picture.digest);
    assert_eq!(watched.now(), skipped.now());
}

/// Back, the lab, another language and another visit take nothing away.
#[test]
fn what_was_achieved_stays() {
    let mut page = at_lesson("09", None);
    page.settings.still = true;
    let mut kept = Vec::new();
    let right = [Press::Deed(0, Vec::new()), Press::Deed(0, Vec::new()), Press::On];
    for one in right {
        kept = press(&mut page, one);
    }
    let place = |page: &Page| {
        let player = page.lesson.player.as_ref().unwrap();
        (screen(page).to_owned(), player.ticks().len(), page.run.picture.digest, page.now())
    };
    let before = place(&page);
    assert_eq!((before.0.as_str(), before.1), ("first", 1));
    for msg in [LessonMsg::Back, LessonMsg::Back, LessonMsg::Forth, LessonMsg::Forth] {
        page.update(Msg::Lesson(msg));
        assert_eq!(page.lesson.player.as_ref().unwrap().ticks().len(), 1);
    }
    assert_eq!(place(&page), before);
    page.update(Msg::Went("#/lab".into()));
    play(&mut page, 3);
    page.update(Msg::Went("#/learn/09".into()));
    assert_eq!(place(&page), before);
    page.update(Msg::LangChosen(Lang::Zh));
    page.update(Msg::Lesson(LessonMsg::Came(Box::new(lesson("09", "zh")), None)));
    assert_eq!(place(&page), before);
    let Some(Cmd::Remember(name, progress)) = kept.pop() else { panic!("nothing is kept") };
    assert_eq!(name, "lesson-09");
    assert_eq!(place(&at_lesson("09", Some(progress))), before);
}

/// A lesson that begins again has its tasks before it: a tick would speak of servers that are not so.
#[test]
fn a_task_that_comes_again_is_open_again() {
    let mut page = at_lesson("09", None);
    page.settings.still = true;
    for one in [Press::Deed(0, Vec::new()), Press::Deed(0, Vec::new()), Press::On] {
        press(&mut page, one);
    }
    let ticks = |page: &Page| page.lesson.player.as_ref().unwrap().ticks().len();
    assert_eq!(ticks(&page), 1);
    page.update(Msg::Lesson(LessonMsg::StartedOver));
    assert_eq!(ticks(&page), 0);
}

#[test]
fn progress_of_another_version_is_told_and_the_lesson_begins() {
    let page = at_lesson("09", Some("step=3".into()));
    assert_eq!(page.notice, Some(Notice::ProgressOld));
    assert_eq!(screen(&page), "spares");
}

/// A wrong guess is answered by the run, and earns a second situation.
#[test]
fn a_wrong_guess_earns_another_case() {
    let mut page = at_lesson("09", None);
    page.settings.still = true;
    for one in [Press::Deed(0, Vec::new()), Press::Deed(0, Vec::new()), Press::On] {
        press(&mut page, one);
    }
    press(&mut page, Press::Answer(1));
    let Some(StopContent::Answered { right: Some(0), .. }) =
        page.lesson.stop().map(|stop| stop.face)
    else {
        panic!("{:?}", page.lesson.stop())
    };
    press(&mut page, Press::Again);
    assert_eq!(page.lesson.stop().map(|stop| stop.face), Some(StopContent::Asked(1)));
    press(&mut page, Press::Answer(1));
    press(&mut page, Press::On);
    assert_eq!(screen(&page), "votes");
}

/// What is done by hand on a free screen counts, however it was done.
#[test]
fn a_hand_can_meet_a_check() {
    let mut page = at_lesson("09", None);
    page.settings.still = true;
    while screen(&page) != "turn" {
        let stop = page.lesson.stop().unwrap().clone();
        let step = page.lesson.screen().unwrap().clone();
        let next = match stop.face {
            StopContent::Asked(_) => Press::Answer(0),
            _ if step.deeds.is_empty() => Press::On,
            _ => Press::Deed(0, Vec::new()),
        };
        press(&mut page, next);
    }
    // 7005 cannot ask, so 7006 does.
    for host in [HostIdx(5), HostIdx(2)] {
        page.update(Msg::NodeChosen(host));
        page.update(Msg::Did(QuickAction::Kill));
        play(&mut page, 1);
    }
    for _ in 0..30 {
        play(&mut page, 1);
    }
    assert!(page.lesson.player.as_ref().unwrap().ticks().contains("other"));
    assert!(page.later.iter().any(|cmd| matches!(cmd, Cmd::Remember(..))));
}

/// Whoever passed by a task finds it again, and can still do it.
#[test]
fn a_task_that_was_left_open_can_be_taken_up() {
    let mut page = at_lesson("03", None);
    let pick = |of: &str| vec![("of".to_owned(), of.to_owned())];
    while screen(&page) != "pairs" {
        let asked = matches!(page.lesson.stop().unwrap().face, StopContent::Asked(_));
        let leads = !page.lesson.screen().unwrap().deeds.is_empty() && !asked;
        let due = if leads { Press::Deed(0, Vec::new()) } else { Press::On };
        press(&mut page, if asked { Press::Answer(0) } else { due });
        page.update(Msg::Lesson(LessonMsg::Skipped));
    }
    press(&mut page, Press::Deed(0, pick("7000")));
    page.update(Msg::Lesson(LessonMsg::Skipped));
    for _ in 0..2 {
        press(&mut page, Press::On);
        page.update(Msg::Lesson(LessonMsg::Skipped));
    }
    assert!(!page.lesson.is_passed());
    let mut page = at_lesson("03", Some(page.lesson.progress().written()));
    assert_eq!((screen(&page), page.lesson.left_open()), ("pairs", true));
    page.update(Msg::Lesson(LessonMsg::TakenUp));
    for (deed, of) in [(0, "7001"), (1, "7002")] {
        press(&mut page, Press::Deed(deed, pick(of)));
        page.update(Msg::Lesson(LessonMsg::Skipped));
    }
    assert!(!page.lesson.left_open());
}
