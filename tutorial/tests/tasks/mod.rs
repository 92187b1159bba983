//! Each task has two solutions and a way to fail, and its screen explains the outcome.
//!
//! `attempts.txt` lists the attempts. Each starts from the state after playing the lesson up to the
//! task.

pub(crate) mod feedback;

use std::{fs, path::Path, rc::Rc};

use slotscope_tutorial::{
    ActionButton, Check, Lesson, Player, Press, ScreenPresses, Span,
    lesson::{TaskState, VerdictSentence},
    load_dir, plain_text,
};

/// A sequence of button presses, and its expected result.
struct Attempt<'a> {
    /// `done`, `open` (not done), `refused` (open, and the last button has no tick), or `missed`
    /// (the verdict is that the attempt failed).
    outcome: &'a str,
    presses: &'a str,
    /// Text that the screen must contain afterwards, with this run's values.
    expected_text: &'a str,
    /// Part of the sentence that explains the outcome, or `-` if there is none yet.
    explanation: &'a str,
}

#[test]
fn a_task_is_done_in_two_ways_and_failed_in_one() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let lessons = load_dir(&root.join("lessons")).unwrap();
    let text = fs::read_to_string(root.join("tests/tasks/attempts.txt")).unwrap();
    let only = std::env::var("LESSON").ok();
    let mut problems = Vec::new();
    for task in text.split("\ntask ").skip(1) {
        let mut rows = task.lines().filter(|row| !row.is_empty() && !row.starts_with('#'));
        let (id, screen) = rows.next().unwrap().split_once(' ').unwrap();
        if only.as_ref().is_some_and(|only| only != id) {
            continue;
        }
        let attempts: Vec<Attempt<'_>> = rows.map(parse_attempt).collect();
        let done = attempts.iter().filter(|attempt| attempt.outcome == "done").count();
        assert!(done >= 2 && done < attempts.len(), "{id} #{screen}: two ways, and one that fails");
        let (_, lesson) =
            lessons.iter().find(|(lang, lesson)| lang == "en" && lesson.id == id).unwrap();
        let found = check_attempts(lesson, screen, &attempts);
        problems.extend(found.into_iter().map(|problem| format!("{id} #{screen}: {problem}")));
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

fn parse_attempt(row: &str) -> Attempt<'_> {
    let [outcome, presses, expected_text, explanation] =
        row.split('|').map(str::trim).collect::<Vec<_>>()[..]
    else {
        panic!("`outcome | presses | words | why` expected: {row}")
    };
    Attempt { outcome, presses, expected_text, explanation }
}

/// Plays the attempts, and returns the differences from their expected results.
fn check_attempts(lesson: &Lesson, screen: &str, attempts: &[Attempt<'_>]) -> Vec<String> {
    let start = Player::restore(&Rc::new(lesson.clone()), &[ScreenPresses::new(screen)]).unwrap();
    let check = start.screen(start.current_stop()).checks[0].clone();
    let mut problems = Vec::new();
    let mut unreached = outcomes(&start);
    if outcome(&start, &check) != "open" {
        problems.push("it is decided before the first press".to_owned());
    }
    unreached.retain(|span| !explanation(&start).contains(span));
    for attempt in attempts {
        let mut player = start.clone();
        press(&mut player, attempt.presses);
        let (actual, visible) = (outcome(&player, &check), words(&player));
        let explanation = explanation(&player);
        let is_explained = match explanation[..] {
            [] => attempt.explanation == "-" && actual == "open",
            [one] => one.text().contains(attempt.explanation) && attempt.explanation.len() > 1,
            _ => false,
        };
        unreached.retain(|span| explanation.iter().all(|visible| visible != span));
        if actual != attempt.outcome || !visible.contains(attempt.expected_text) || !is_explained {
            problems.push(format!("{}: {actual}, and the screen says: {visible}", attempt.presses));
        }
        problems
            .extend(feedback::disagreement(&player).map(|it| format!("{}: {it}", attempt.presses)));
        if attempt.outcome != "done" {
            let buttons = &start.screen(start.current_stop()).buttons;
            if let Some(reset) = buttons.iter().position(ActionButton::is_reset) {
                player.press(&Press::Button(reset, Vec::new())).unwrap();
            }
            press(&mut player, attempts[0].presses);
            if outcome(&player, &check) != "done" {
                problems.push(format!("{}: starting over does not help", attempt.presses));
            }
        }
    }
    problems.extend(unreached.iter().map(|span| format!("no way leads to: {}", span.text())));
    problems
}

/// Whether a span is a verdict, which explains an outcome.
pub(super) fn is_outcome(span: &Span) -> bool {
    VerdictSentence::from_span(span).is_some()
}

fn outcomes(player: &Player) -> Vec<&Span> {
    player
        .screen(player.current_stop())
        .paragraphs
        .iter()
        .flatten()
        .filter(|span| is_outcome(span))
        .collect()
}

/// The verdicts that are visible now.
fn explanation(player: &Player) -> Vec<&Span> {
    outcomes(player).into_iter().filter(|span| !visible_text(player, span).is_empty()).collect()
}

/// The text that the page shows for a span.
fn visible_text<'a>(player: &'a Player, span: &'a Span) -> &'a str {
    match span {
        Span::Run { ask, text } => player.current_stop().value(ask).unwrap_or(text),
        other => other.text(),
    }
}

/// Presses buttons by their labels. Input values follow after `=`.
fn press(player: &mut Player, presses: &str) {
    for press in presses.split(';') {
        let mut parts = press.split('=').map(str::trim);
        let label = parts.next().unwrap();
        let buttons = &player.screen(player.current_stop()).buttons;
        let index = buttons.iter().position(|button| plain_text(&button.label) == label);
        let index = index.unwrap_or_else(|| panic!("there is no button `{label}`"));
        let names = buttons[index].inputs.iter().map(|input| input.name.clone());
        let inputs = names.zip(parts.map(str::to_owned)).collect();
        player.press(&Press::Button(index, inputs)).unwrap();
        assert!(player.current_stop().is_reached, "no stop after `{press}`");
        super::trace(player);
    }
}

fn outcome(player: &Player, check: &Check) -> &'static str {
    if player.ticks().contains(&check.id) {
        "done"
    } else if player.current_stop().verdict.state == TaskState::Failed {
        "missed"
    } else if matches!(player.presses().last(), Some(Press::Button(at, _))
        if player.current_stop().animation_ms > 0 && !player.current_stop().ticked_buttons.contains(at))
    {
        "refused"
    } else {
        "open"
    }
}

/// The visible text of the screen's paragraphs.
fn words(player: &Player) -> String {
    player
        .screen(player.current_stop())
        .paragraphs
        .iter()
        .flatten()
        .map(|span| visible_text(player, span))
        .collect()
}
