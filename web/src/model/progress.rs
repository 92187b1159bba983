//! What a reader has achieved in a lesson, as the browser keeps it.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use slotscope_tutorial::{Entry, Press, ScreenPresses, lesson::compat};

use crate::source::base64;

/// What is kept begins with it: the way is told by the ids of screens.
const BY_SCREEN: char = '3';
/// What the first release kept: a list of presses, whose places meant something in its lessons.
const BY_PLACE: char = '2';

/// What is kept of a lesson. Nothing here is ever taken back but by starting over.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Progress {
    /// Everything that was pressed, screen by screen: it leads to the same idea, also when the lesson was
    /// changed.
    pub way: Vec<ScreenPresses>,
    /// Checks that were met.
    pub ticks: BTreeSet<String>,
    /// Hints that were uncovered, by check.
    pub hints: Vec<(String, usize)>,
    /// Every check that is needed was met, and the last screen reached.
    pub passed: bool,
}

/// As the first release kept it.
#[derive(Deserialize)]
struct ByPlace {
    presses: Vec<Press>,
    ticks: BTreeSet<String>,
    hints: Vec<(String, usize)>,
    _screens: usize,
    passed: bool,
}

/// How a lesson stands on the map.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// Not begun.
    New,
    /// Under way, at this screen (from 0).
    Begun(usize),
    /// Passed.
    Passed,
    /// Passed, with hints.
    PassedWithHelp,
}

impl Status {
    /// The stable name that tests and style sheets use.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::New => "new",
            Self::Begun(_) => "begun",
            Self::Passed => "passed",
            Self::PassedWithHelp => "helped",
        }
    }
}

impl Progress {
    /// Reads what was kept of this lesson; `None` when no version of the page wrote it.
    #[must_use]
    pub fn read(kept: &str, lesson: &str) -> Option<Self> {
        if let Some(packed) = kept.strip_prefix(BY_SCREEN) {
            return postcard::from_bytes(&base64::decode_prefix(packed).0).ok();
        }
        let packed = kept.strip_prefix(BY_PLACE)?;
        let ByPlace { presses, ticks, hints, passed, .. } =
            postcard::from_bytes(&base64::decode_prefix(packed).0).ok()?;
        Some(Self { way: compat::way(lesson, &presses), ticks, hints, passed })
    }

    /// Reads where a link leads in this lesson: what a browser keeps, or just the id of a screen.
    #[must_use]
    pub fn of_link(at: &str, lesson: &str) -> Option<Self> {
        let is_id = at.starts_with(|c: char| c.is_ascii_lowercase());
        let there = || Self { way: vec![ScreenPresses::at(at)], ..Self::default() };
        if is_id { Some(there()) } else { Self::read(at, lesson) }
    }

    /// For the browser to keep.
    #[must_use]
    pub fn written(&self) -> String {
        let packed = postcard::to_allocvec(self).unwrap_or_default();
        format!("{BY_SCREEN}{}", base64::encode(&packed))
    }

    /// How this lesson stands.
    #[must_use]
    pub fn status(&self, entry: &Entry) -> Status {
        let here = self.way.last().and_then(|leg| entry.place(&leg.screen));
        match (self.passed, self.hints.is_empty(), here) {
            (true, true, _) => Status::Passed,
            (true, false, _) => Status::PassedWithHelp,
            (false, _, None | Some(0)) => Status::New,
            (false, _, Some(screen)) => Status::Begun(screen),
        }
    }
}

/// The lesson to go on with: the first that is under way, else the first that is not passed.
#[must_use]
pub fn next_lesson(entries: &[(Entry, Status)]) -> Option<&(Entry, Status)> {
    let begun = entries.iter().find(|(_, status)| matches!(status, Status::Begun(_)));
    begun.or_else(|| entries.iter().find(|(_, status)| *status == Status::New)).or(entries.first())
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use slotscope_tutorial::load_dir;

    use super::*;
    use crate::model::{LessonMsg, Msg, Page, Settings};

    /// Recorded with the page of the first release, in the middle of each lesson.
    const KEPT: &str = include_str!("../../../tests/data/kept.txt");

    /// Whatever has become of a lesson: its reader stands at the same idea, with no tick less.
    #[test]
    fn progress_of_the_first_release_opens_at_the_same_idea() {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tutorial/lessons");
        let lessons: Vec<_> = load_dir(&folder).unwrap();
        let rows = KEPT.lines().filter(|row| !row.starts_with('#'));
        let mut wrong = Vec::new();
        for row in rows {
            let [id, screen, _face, ticks, kept] = row.split(' ').collect::<Vec<_>>()[..] else {
                panic!("{row}")
            };
            let lesson = lessons.iter().find(|(lang, one)| lang == "en" && one.id == id);
            let lesson = lesson.unwrap().1.clone();
            let (place, entry) = (lesson.place(screen), lesson.entry());
            let mut page = Page::new(Settings::default(), 42).unwrap();
            page.update(Msg::Went(format!("#/learn/{id}")));
            page.update(Msg::Lesson(LessonMsg::Came(Box::new(lesson), Some(kept.into()))));
            let player = page.lesson.player.as_ref().unwrap();
            let is_there = page.lesson.stop().map(|stop| stop.screen) == place;
            let has_all = player.ticks().len() >= ticks.parse().unwrap();
            // The map says so without the lesson.
            let status = Progress::read(kept, id).unwrap().status(&entry);
            if !is_there || !has_all || Some(status) != place.map(Status::Begun) {
                wrong.push(format!(
                    "{row}: {:?}, {:?}, {status:?}",
                    page.lesson.screen().map(|one| &one.id),
                    player.ticks()
                ));
            }
        }
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }

    #[test]
    fn what_is_kept_comes_back_and_what_is_strange_does_not() {
        let way = compat::way("09", &[Press::Deed(0, Vec::new()), Press::On]);
        let mut progress = Progress { way, ..Progress::default() };
        progress.ticks.insert("met".into());
        assert_eq!(Progress::read(&progress.written(), "09"), Some(progress));
        for strange in ["step=3", "2AAA", "3_", ""] {
            assert_eq!(Progress::read(strange, "09"), None, "{strange}");
        }
    }
}
