//! Can a task be done in two ways and failed in one, and does its screen say what happened?
//!
//! `ways.txt` has the presses. Each way begins where a reader arrives who has played the lesson up to the task.

use std::{fs, path::Path, rc::Rc};

use slotscope_tutorial::{Check, Lesson, Player, Press, ScreenPresses, Span, load_dir, plain};

/// Buttons that are pressed one after the other, and what comes of it.
struct Way<'a> {
    /// `done`; `open`: not done; `refused`: nor has the last button a tick;
    /// `missed`: it cannot be done any more, and the page says so.
    outcome: &'a str,
    presses: &'a str,
    /// Part of the words on the screen afterwards, with the numbers of this run.
    says: &'a str,
    /// Part of the one sentence that says why; `-` on the way, where there is none.
    why: &'a str,
}

#[test]
fn a_task_is_done_in_two_ways_and_failed_in_one() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let lessons = load_dir(&root.join("lessons")).unwrap();
    let text = fs::read_to_string(root.join("tests/tasks/ways.txt")).unwrap();
    let only = std::env::var("LESSON").ok();
    let mut wrong = Vec::new();
    for task in text.split("\ntask ").skip(1) {
        let mut rows = task.lines().filter(|row| !row.is_empty() && !row.starts_with('#'));
        let (id, screen) = rows.next().unwrap().split_once(' ').unwrap();
        if only.as_ref().is_some_and(|only| only != id) {
            continue;
        }
        let ways: Vec<Way<'_>> = rows.map(read).collect();
        let done = ways.iter().filter(|way| way.outcome == "done").count();
        assert!(done >= 2 && done < ways.len(), "{id} #{screen}: two ways, and one that fails");
        let (_, lesson) =
            lessons.iter().find(|(lang, lesson)| lang == "en" && lesson.id == id).unwrap();
        let found = tried(lesson, screen, &ways);
        wrong.extend(found.into_iter().map(|what| format!("{id} #{screen}: {what}")));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn read(row: &str) -> Way<'_> {
    let [outcome, presses, says, why] = row.split('|').map(str::trim).collect::<Vec<_>>()[..]
    else {
        panic!("`outcome | presses | words | why` expected: {row}")
    };
    Way { outcome, presses, says, why }
}

/// What is not as the ways have it.
fn tried(lesson: &Lesson, screen: &str, ways: &[Way<'_>]) -> Vec<String> {
    let arrived = Player::follow(&Rc::new(lesson.clone()), &[ScreenPresses::at(screen)]).unwrap();
    let check = arrived.screen(arrived.last()).checks[0].clone();
    let mut wrong = Vec::new();
    let mut unsaid = outcomes(&arrived);
    if outcome(&arrived, &check) != "open" || !why(&arrived).is_empty() {
        wrong.push("it is decided before the first press".to_owned());
    }
    for way in ways {
        let mut player = arrived.clone();
        press(&mut player, way.presses);
        let (came, said) = (outcome(&player, &check), words(&player));
        let why = why(&player);
        let is_explained = match why[..] {
            [] => way.why == "-" && came == "open",
            [one] => one.words().contains(way.why) && way.why.len() > 1,
            _ => false,
        };
        unsaid.retain(|span| why.iter().all(|said| said != span));
        if came != way.outcome || !said.contains(way.says) || !is_explained {
            wrong.push(format!("{}: {came}, and the screen says: {said}", way.presses));
        }
        if way.outcome != "done" {
            press(&mut player, "Start over");
            press(&mut player, ways[0].presses);
            if outcome(&player, &check) != "done" {
                wrong.push(format!("{}: starting over does not help", way.presses));
            }
        }
    }
    wrong.extend(unsaid.iter().map(|span| format!("no way leads to: {}", span.words())));
    wrong
}

/// Whether these words say what came of the presses, and stand only then.
pub(super) fn is_outcome(span: &Span) -> bool {
    matches!(span, Span::Run { ask, .. } if ask.starts_with("if:"))
}

fn outcomes(player: &Player) -> Vec<&Span> {
    player.screen(player.last()).told.iter().flatten().filter(|span| is_outcome(span)).collect()
}

/// Those of them that the reader has now.
fn why(player: &Player) -> Vec<&Span> {
    outcomes(player).into_iter().filter(|span| !shown(player, span).is_empty()).collect()
}

/// As the page has it.
fn shown<'a>(player: &'a Player, span: &'a Span) -> &'a str {
    match span {
        Span::Run { ask, text } => player.last().number(ask).unwrap_or(text),
        other => other.words(),
    }
}

/// Presses buttons by their labels; what is picked or typed follows behind `=`.
fn press(player: &mut Player, presses: &str) {
    for press in presses.split(';') {
        let mut parts = press.split('=').map(str::trim);
        let label = parts.next().unwrap();
        let deeds = &player.screen(player.last()).deeds;
        let at = deeds.iter().position(|deed| plain(&deed.label) == label);
        let at = at.unwrap_or_else(|| panic!("there is no button `{label}`"));
        let names = deeds[at].blanks.iter().map(|blank| blank.name.clone());
        let filled = names.zip(parts.map(str::to_owned)).collect();
        player.press(&Press::Deed(at, filled)).unwrap();
        assert!(player.last().found, "no stop after `{press}`");
        super::trace(player);
    }
}

fn outcome(player: &Player, check: &Check) -> &'static str {
    if player.ticks().contains(&check.id) {
        "done"
    } else if player.report(&check.id).unwrap().is_missed() {
        "missed"
    } else if matches!(player.presses().last(), Some(Press::Deed(at, _))
        if player.last().over_ms > 0 && !player.last().done.contains(at))
    {
        "refused"
    } else {
        "open"
    }
}

/// The paragraphs of the screen as the reader has them now.
fn words(player: &Player) -> String {
    player.screen(player.last()).told.iter().flatten().map(|span| shown(player, span)).collect()
}
