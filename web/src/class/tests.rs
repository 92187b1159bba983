//! Fixtures for the tests of the class pages, and a check of their message ids.

use std::path::Path;

use slotscope_tutorial::class::{MESSAGES, notes::Phase, plans::LessonPlan};

use super::format::regex;
use crate::{
    i18n::tests::read_sources,
    model::{FrameState, LessonQuestion, LessonScreenState},
};

/// The embedded page at the first question of lesson 9.
pub(super) fn lesson_frame(phase: Phase) -> FrameState {
    let question =
        LessonQuestion { id: "09/first/Who?".into(), answers: vec!["7005".into(), "7006".into()] };
    let lesson = LessonScreenState {
        id: "09".into(),
        screen: "first".into(),
        phase,
        is_animating: false,
        question: (phase == Phase::Asked).then_some(question),
    };
    FrameState {
        fragment: format!("#/learn/09?at={phase:?}"),
        lesson: Some(lesson),
        ..FrameState::default()
    }
}

#[test]
fn the_code_and_the_catalog_use_the_same_message_ids() {
    let sources = read_sources(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src/class"));
    let sources = regex(r"(?m)^ *//.*").replace_all(&sources, "");
    // The id is the second argument of `tr!`, or follows the test id of a button.
    let usage = regex(
        r#"(?:\btr!\(\s*[\w.]+|"(?:class|notes)-[\w-]+"),\s*(?:"([\w-]+)"|if [^{]+\{ "([\w-]+)" \} else \{ "([\w-]+)" \})"#,
    );
    let mut checked = 0;
    for captures in usage.captures_iter(&sources) {
        for id in captures.iter().skip(1).flatten() {
            assert!(MESSAGES.contains(id.as_str()), "no message {}", id.as_str());
            checked += 1;
        }
    }
    assert!(checked > 80, "only {checked} uses were found");
    for id in MESSAGES.ids() {
        let is_in_plan =
            |plan: &LessonPlan| plan.title == id || plan.steps.iter().any(|step| step.text == id);
        assert!(
            sources.contains(&format!("\"{id}\"")) || LessonPlan::all().iter().any(is_in_plan),
            "{id} is unused"
        );
    }
}
