//! A lesson may have an album of refusals, and each of them can be provoked. The lesson beside this test
//! has one; the course has a ready situation for each refusal instead (`reasons.rs`).

#![expect(clippy::unwrap_used, reason = "what helpers cannot do ends the test")]

use std::{path::Path, rc::Rc};

use slotscope_tutorial::{Lesson, Player, Press, StopContent, load_dir};

/// Buttons of the workbench, in their order.
const ASK: usize = 0;
const DEAF: usize = 1;
const MOVE: usize = 2;
const FORGET: usize = 3;
const ANEW: usize = 4;

fn ask(port: &str) -> Press {
    Press::Deed(ASK, vec![("node".into(), port.into())])
}

fn press(button: usize) -> Press {
    Press::Deed(button, Vec::new())
}

/// The lesson with an album, with right answers up to the screen that asks for it.
fn at_the_bench() -> Player {
    let lessons = load_dir(&Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/album")).unwrap();
    let mut lessons = lessons.into_iter().map(|(_, lesson)| lesson);
    let lesson: Lesson = lessons.find(|lesson| lesson.album().next().is_some()).unwrap();
    let mut player = Player::open(Rc::new(lesson)).unwrap();
    loop {
        let screen = player.screen(player.last()).clone();
        if screen.checks.iter().any(|check| check.album) {
            return player;
        }
        let next = match player.last().face {
            StopContent::Asked(quiz) => {
                let right = screen.quizzes[quiz].choices.iter().position(|choice| choice.right);
                Press::Answer(right.unwrap())
            }
            StopContent::Told | StopContent::Answered { .. } if screen.deeds.is_empty() => {
                Press::On
            }
            StopContent::Told | StopContent::Answered { .. } => press(0),
        };
        player.press(&next).unwrap();
    }
}

#[test]
fn each_refusal_can_be_provoked() {
    let mut player = at_the_bench();
    let met = |player: &Player| -> Vec<String> {
        let found = player.lesson().album().filter(|check| player.ticks().contains(&check.id));
        found.map(|check| check.id.clone()).collect()
    };
    assert_eq!(met(&player), ["not_voter", "already_voted", "master_up", "too_soon"]);
    let tries = [
        ("epoch_behind", vec![press(DEAF), ask("7005"), ask("7004"), ask("7003")]),
        ("not_replica", vec![ask("7005"), ask("7002")]),
        ("master_unknown", vec![press(FORGET), ask("7005")]),
        ("stale_claim", vec![press(DEAF), press(MOVE), ask("7003")]),
    ];
    for (reason, presses) in tries {
        assert!(!met(&player).iter().any(|id| id == reason), "{reason} was met before");
        player.press(&press(ANEW)).unwrap();
        presses.iter().for_each(|press| player.press(press).unwrap());
        assert!(met(&player).iter().any(|id| id == reason), "{reason}: {:?}", met(&player));
    }
    assert_eq!(met(&player).len(), 8);
}
