//! The speaker's notes match their lessons, and files in the multilingual format still load.

use std::{fs, path::Path};

use slotscope_tutorial::{
    Lang,
    class::notes::{Notes, Phase, ScreenNotes},
    load_dir,
};

fn line_counts(notes: &ScreenNotes) -> [usize; 3] {
    [notes.script.len(), notes.actions.len(), notes.questions.len()]
}

#[test]
fn notes_skip_no_screen_and_are_fully_translated() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("lessons");
    let lessons = load_dir(&folder).unwrap();
    let mut checked = 0;
    for entry in fs::read_dir(&folder).unwrap() {
        let path = entry.unwrap().path();
        let read = |lang: Lang| {
            let text = fs::read_to_string(path.join(format!("notes.{}.txt", lang.id()))).ok()?;
            Some(Notes::parse(&text).unwrap().screens)
        };
        let Some(english) = read(Lang::En) else { continue };
        let id = &path.file_name().unwrap().to_str().unwrap()[..2];
        let (_, lesson) = lessons.iter().find(|(_, lesson)| lesson.id == id).unwrap();
        // A second quiz appears only after a wrong answer, and shares the notes of the first.
        let phases = lesson.screens.iter().flat_map(|screen| match screen.quizzes.is_empty() {
            true => vec![(&screen.id, Phase::Text)],
            false => vec![(&screen.id, Phase::Asked), (&screen.id, Phase::Answered)],
        });
        let expected: Vec<_> = phases.take(english.len()).collect();
        for screens in [&english, &read(Lang::Zh).unwrap()] {
            let found: Vec<_> = screens.iter().map(|notes| (&notes.screen, notes.phase)).collect();
            assert_eq!(found, expected, "lesson {id}");
            for (notes, original) in screens.iter().zip(&english) {
                let context = format!("lesson {id}, {}", notes.screen);
                assert!(!line_counts(notes).contains(&0), "{context}");
                assert_eq!(line_counts(notes), line_counts(original), "{context}");
                assert_eq!(notes.next_lesson, original.next_lesson, "{context}");
                assert!(
                    notes.questions.iter().all(|(_, answer)| !answer.text.is_empty()),
                    "{context}"
                );
            }
        }
        checked += 1;
    }
    assert!(checked >= 2, "the lessons of the ten-minute plan have notes");
}

#[test]
fn bilingual_notes_of_release_0_2_load() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/data/notes-0.2.0");
    let text = fs::read_to_string(folder.join("notes.txt")).unwrap();
    for (lang, start) in [("en", "Two replicas could"), ("zh", "有两个副本")] {
        let notes = Notes::load(&folder, lang).unwrap();
        assert!(notes.get("first", Phase::Asked).unwrap().script[0].text.starts_with(start));
        assert!(notes.screens.iter().any(|notes| notes.next_lesson.as_deref() == Some("10")));
        let lines = text.lines().filter(|line| line.split(' ').nth(1) == Some(lang)).count();
        assert_eq!(notes.screens.iter().flat_map(line_counts).sum::<usize>(), lines);
    }
    assert_eq!(Notes::load(&folder, "tlh").unwrap(), Notes::load(&folder, "en").unwrap());
}
