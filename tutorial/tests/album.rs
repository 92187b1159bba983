//! Every vote refusal in an `album` block can be triggered. The test has its own lesson, because
//! the course shows refusals as ready situations (`reasons.rs`).

#![expect(clippy::unwrap_used, reason = "what helpers cannot do ends the test")]

use std::{path::Path, rc::Rc};

use slotscope_tutorial::{Lesson, Player, Press, StopContent, load_dir};

/// The indexes of the buttons on the album's screen.
const REQUEST_VOTES: usize = 0;
const DEAFEN: usize = 1;
const MOVE: usize = 2;
const FORGET: usize = 3;
const RESET: usize = 4;

fn request_votes(port: &str) -> Press {
    Press::Button(REQUEST_VOTES, vec![("node".into(), port.into())])
}

fn press(button: usize) -> Press {
    Press::Button(button, Vec::new())
}

/// Plays the lesson with right answers up to the album's screen.
fn open_album_screen() -> Player {
    let lessons = load_dir(&Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/album")).unwrap();
    let mut lessons = lessons.into_iter().map(|(_, lesson)| lesson);
    let lesson: Lesson = lessons.find(|lesson| lesson.album().next().is_some()).unwrap();
    let mut player = Player::open(Rc::new(lesson)).unwrap();
    loop {
        let screen = player.screen(player.current_stop()).clone();
        if screen.checks.iter().any(|check| check.album) {
            return player;
        }
        let next = match player.current_stop().content {
            StopContent::Asked(quiz) => {
                let right = screen.quizzes[quiz].choices.iter().position(|choice| choice.is_right);
                Press::Answer(right.unwrap())
            }
            StopContent::Told | StopContent::Answered { .. } if screen.buttons.is_empty() => {
                Press::Next
            }
            StopContent::Told | StopContent::Answered { .. } => press(0),
        };
        player.press(&next).unwrap();
    }
}

#[test]
fn each_refusal_can_be_provoked() {
    let mut player = open_album_screen();
    let met = |player: &Player| -> Vec<String> {
        let found = player.lesson().album().filter(|check| player.ticks().contains(&check.id));
        found.map(|check| check.id.clone()).collect()
    };
    assert_eq!(met(&player), ["not_voter", "already_voted", "master_up", "too_soon"]);
    let tries = [
        (
            "epoch_behind",
            vec![
                press(DEAFEN),
                request_votes("7005"),
                request_votes("7004"),
                request_votes("7003"),
            ],
        ),
        ("not_replica", vec![request_votes("7005"), request_votes("7002")]),
        ("master_unknown", vec![press(FORGET), request_votes("7005")]),
        ("stale_claim", vec![press(DEAFEN), press(MOVE), request_votes("7003")]),
    ];
    for (reason, presses) in tries {
        assert!(!met(&player).iter().any(|id| id == reason), "{reason} was met before");
        player.press(&press(RESET)).unwrap();
        presses.iter().for_each(|press| player.press(press).unwrap());
        assert!(met(&player).iter().any(|id| id == reason), "{reason}: {:?}", met(&player));
    }
    assert_eq!(met(&player).len(), 8);
}
