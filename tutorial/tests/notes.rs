//! The speaker's notes: whoever begins with them is never left alone on the way.

use std::{fs, path::Path};

use slotscope_tutorial::load_dir;

/// What each place has, in each language.
const KINDS: [&str; 3] = ["say", "do", "ask"];

/// The places of `notes.txt`, with the rows of each.
fn places(text: &str) -> Vec<(&str, Vec<&str>)> {
    let mut places: Vec<(&str, Vec<&str>)> = Vec::new();
    for row in text.lines().filter(|row| !row.is_empty() && !row.starts_with('#')) {
        match (row.strip_prefix("at "), places.last_mut()) {
            (Some(place), _) => places.push((place, Vec::new())),
            (None, Some((_, rows))) => rows.push(row),
            (None, None) => places.push(("", vec![row])),
        }
    }
    places
}

#[test]
fn notes_lead_from_their_first_screen_to_their_last() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("lessons");
    let lessons = load_dir(&folder).unwrap();
    let mut read = 0;
    for entry in fs::read_dir(&folder).unwrap() {
        let path = entry.unwrap().path();
        let Ok(text) = fs::read_to_string(path.join("notes.txt")) else { continue };
        let id = &path.file_name().unwrap().to_str().unwrap()[..2];
        let (_, lesson) = lessons.iter().find(|(_, lesson)| lesson.id == id).unwrap();
        let noted = places(&text);
        // All that a class sees on the way, in its order; a second question comes after a wrong answer only.
        let seen = lesson.screens.iter().flat_map(|screen| match screen.quizzes.is_empty() {
            true => vec![screen.id.clone()],
            false => vec![format!("{} asked", screen.id), format!("{} answered", screen.id)],
        });
        let seen: Vec<String> = seen.take(noted.len()).collect();
        assert_eq!(noted.iter().map(|(place, _)| *place).collect::<Vec<_>>(), seen, "lesson {id}");
        for (place, rows) in &noted {
            for kind in KINDS {
                let count = |lang| {
                    rows.iter().filter(|row| row.starts_with(&format!("{kind} {lang} "))).count()
                };
                assert!(
                    count("en") > 0 && count("en") == count("zh"),
                    "lesson {id}, {place}: {kind}"
                );
            }
            let asks = rows.iter().filter(|row| row.starts_with("ask "));
            assert!(
                asks.into_iter().all(|row| row.contains(" = ")),
                "lesson {id}, {place}: an answer"
            );
        }
        read += 1;
    }
    assert!(read >= 2, "lesson 9 and the end of its demonstration have notes");
}
