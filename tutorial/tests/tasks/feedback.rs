//! Every wrong choice has a reason, and every task has verdicts that agree with its check.
//!
//! These rules hold for the lessons in `course.toml`. Other lessons get the page's default texts.

use slotscope_tutorial::{Lesson, Player, Press, course, lesson::TaskState, plain_text};

use crate::{Problems, input_combinations};

/// All sequences of this many presses are tried on each task. `DEPTH=3` tries longer ones.
const DEPTH: usize = 2;

fn is_in_course(lesson: &Lesson) -> bool {
    course::number(&lesson.id).is_some()
}

/// Checks the rules that need no run.
pub(crate) fn check_texts(lesson: &Lesson, problems: &mut Problems) {
    for screen in lesson.screens.iter().filter(|_| is_in_course(lesson)) {
        let choices = screen.quizzes.iter().flat_map(|quiz| &quiz.choices);
        for choice in choices.filter(|choice| !choice.is_right && choice.feedback.is_empty()) {
            problems.add(lesson, screen, format!("no `why` for: {}", plain_text(&choice.text)));
        }
        let can_pass = screen.verdict_sentences().any(|it| it.state == TaskState::Passed);
        if screen.tasks().next().is_some() != can_pass {
            problems.add(lesson, screen, "a task, and only a task, has a `passed:` verdict");
        }
        for sentence in screen.verdict_sentences().filter(|it| it.state != TaskState::Open) {
            if sentence.headline_and_reason().0.is_none() {
                problems.add(lesson, screen, format!("no short headline: {}", sentence.text));
            }
        }
    }
}

/// How the verdict at the current stop differs from the sentence that matches there, if it does.
pub(crate) fn disagreement(player: &Player) -> Option<String> {
    let stop = player.current_stop();
    let sentence =
        stop.verdict.sentence.and_then(|at| player.screen(stop).verdict_sentences().nth(at));
    let (state, text) = sentence.map_or((TaskState::Open, "none"), |it| (it.state, it.text));
    (is_in_course(player.lesson()) && state != stop.verdict.state).then(|| {
        format!("the check says {:?}, but the verdict is {state:?} ({text})", stop.verdict.state)
    })
}

/// Tries short sequences of presses on a task that has just been opened.
pub(crate) fn check_verdicts(player: &Player, problems: &mut Problems) {
    let screen = player.screen(player.current_stop());
    if screen.tasks().next().is_none() || !is_in_course(player.lesson()) {
        return;
    }
    if player.current_stop().verdict.state != TaskState::Open {
        problems.add(player.lesson(), screen, "the task is decided before the first press");
    }
    let depth = std::env::var("DEPTH").map_or(DEPTH, |depth| depth.parse().unwrap());
    explore(player, depth, "", problems);
}

fn explore(player: &Player, depth: usize, path: &str, problems: &mut Problems) {
    let screen = player.screen(player.current_stop());
    if let Some(problem) = disagreement(player) {
        return problems.add(player.lesson(), screen, format!("{path}{problem}"));
    }
    if depth == 0 || player.current_stop().verdict.state == TaskState::Passed {
        return;
    }
    let buttons = screen.buttons.iter().enumerate();
    for (at, button) in buttons.filter(|(_, button)| button.task.is_some() && !button.is_reset()) {
        for inputs in input_combinations(button) {
            let values: Vec<&str> = inputs.iter().map(|(_, value)| value.as_str()).collect();
            let path = format!("{path}{}{}; ", plain_text(&button.label), values.join(" "));
            let mut next = player.clone();
            match next.press(&Press::Button(at, inputs)) {
                Ok(()) => explore(&next, depth - 1, &path, problems),
                Err(error) => problems.add(player.lesson(), screen, format!("{path}{error}")),
            }
        }
    }
}
