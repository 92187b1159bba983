//! Files in the formats of release 2e9e6517 still load. Its worksheets (`hands.txt`) and situations
//! have both languages inline. The files in this folder are copies from that release: do not edit them.

use std::{
    fs,
    path::{Path, PathBuf},
    rc::Rc,
};

use slotscope_tutorial::{Lesson, Player, ScreenPresses, load_dir, load_situations};

fn sample(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/bilingual").join(path)
}

/// The rest of each row that begins with `prefix`.
fn rows(path: &str, prefix: &str) -> Vec<String> {
    let text = fs::read_to_string(sample(path)).unwrap();
    text.lines().filter_map(|row| row.strip_prefix(prefix)).map(String::from).collect()
}

fn load(folder: &Path) -> Vec<(String, Lesson)> {
    let lessons = load_dir(folder).unwrap();
    assert_eq!(lessons.len(), 2);
    lessons
}

#[test]
fn a_lesson_plays_to_its_end_and_has_its_worksheet() {
    let files = ["lessons/start.txt", "lessons/09-failover/hands.txt", "lessons/stop.txt"];
    let expected = |prefix: &str| files.map(|file| rows(file, prefix)).concat();
    for (lang, lesson) in load(&sample("lessons")) {
        let texts: Vec<_> = lesson.worksheet.iter().map(|step| step.text.clone()).collect();
        assert_eq!(texts, expected(&format!("{lang} ")));
        let lines = lesson.worksheet.iter().flat_map(|step| &step.commands);
        assert_eq!(lines.map(|line| line.command.clone()).collect::<Vec<_>>(), expected("$ "));

        let last = lesson.screens.last().unwrap().id.clone();
        let player = Player::restore(&Rc::new(lesson), &[ScreenPresses::new(&last)]).unwrap();
        assert_eq!(player.screen(player.current_stop()).id, last);
        assert!(player.stops().iter().all(|stop| stop.is_reached));
    }
}

#[test]
fn a_worksheet_copied_into_the_course_replaces_ours_and_includes_our_shared_steps() {
    let course = Path::new(env!("CARGO_MANIFEST_DIR")).join("lessons");
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("bilingual");
    fs::create_dir_all(folder.join("09-failover")).unwrap();
    for file in ["start.txt", "stop.txt", "09-failover/worksheet.txt"] {
        fs::copy(course.join(file), folder.join(file)).unwrap();
    }
    for entry in fs::read_dir(sample("lessons/09-failover")).unwrap().map(Result::unwrap) {
        fs::copy(entry.path(), folder.join("09-failover").join(entry.file_name())).unwrap();
    }
    for (lang, lesson) in load(&folder) {
        let texts: Vec<_> = lesson.worksheet.iter().map(|step| step.text.clone()).collect();
        let own = rows("lessons/09-failover/hands.txt", &format!("{lang} "));
        assert_eq!(texts[2..texts.len() - 1], own);
        assert_eq!(texts[0].is_ascii(), lang == "en");
    }
}

#[test]
fn a_situation_uses_its_inline_text() {
    let situations = load_situations(&sample("situations")).unwrap();
    let translations: Vec<_> = situations.iter().flat_map(|loaded| &loaded.translations).collect();
    assert_eq!(translations.len(), 6);
    for (lang, situation) in translations {
        let file = format!("situations/{}.txt", situation.id);
        assert_eq!(situation.title, rows(&file, &format!("{lang} title: ")).concat());
        assert_eq!(situation.question, rows(&file, &format!("{lang} question: ")).concat());
        assert!(!situation.journal.is_empty());
    }
}
