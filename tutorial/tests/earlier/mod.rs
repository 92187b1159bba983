//! Unchanged lessons of the first release load, and play to their end.

use std::{fs, path::Path};

use slotscope_tutorial::{Player, Press, StopContent, load_dir, load_each};

const EARLIER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/earlier");

#[test]
fn a_lesson_of_the_first_release_is_read_and_played() {
    let lessons = load_dir(Path::new(EARLIER)).unwrap();
    let langs: Vec<&str> = lessons.iter().map(|(lang, _)| lang.as_str()).collect();
    assert_eq!(langs, ["en", "zh"]);
    for (lang, lesson) in lessons {
        let file = fs::read_to_string(format!("{EARLIER}/09-failover/lesson.{lang}.md")).unwrap();
        let titles = file.lines().filter(|line| line.starts_with("## ")).count();
        assert_eq!(lesson.screens.len(), titles, "{lang}");
        let mut player = Player::open(lesson.into()).unwrap();
        while player.screen(player.current_stop()).next_links.is_empty() {
            if let StopContent::Asked(_) = player.current_stop().content {
                player.press(&Press::Answer(1)).unwrap();
                let right = StopContent::Answered { quiz: 0, choice: 1, right: Some(1) };
                assert_eq!(
                    player.current_stop().content,
                    right,
                    "the second answer was the right one"
                );
            }
            for button in 0..player.screen(player.current_stop()).buttons.len() {
                player.press(&Press::Button(button, Vec::new())).unwrap();
            }
            player.press(&Press::Next).unwrap();
            assert!(
                player.current_stop().is_reached,
                "{:?}",
                player.screen(player.current_stop()).id
            );
        }
        for check in ["order", "winner", "served", "return"] {
            assert!(player.ticks().contains(check), "{lang}: {:?}", player.report(check));
        }
    }
}

#[test]
fn an_invalid_lesson_does_not_keep_others_from_loading() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("lessons");
    let copy = |name: &str, from: &str, to: &str| {
        let lesson = folder.join(name);
        fs::create_dir_all(&lesson).unwrap();
        for file in ["plan.txt", "lesson.en.md"] {
            let text = fs::read_to_string(format!("{EARLIER}/09-failover/{file}")).unwrap();
            fs::write(lesson.join(file), text.replace(from, to)).unwrap();
        }
    };
    copy("09-good", "", "");
    copy("10-gone", "clause: A: count(kill) == 1", "clause: L: stale_reads == 0");
    let loaded = load_each(&folder).unwrap();
    assert_eq!(loaded.lessons.len(), 1);
    let message = loaded.errors[0].to_string();
    assert!(message.contains("10-gone/lesson.en.md:281: `stale_reads` is gone"), "{message}");
}
