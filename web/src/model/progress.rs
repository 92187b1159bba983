//! The reader's progress in a lesson, and the format in which the browser stores it.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use slotscope_tutorial::{CourseEntry, Press, ScreenPresses, lesson::compat};

use crate::source::base64;

/// The prefix of the current format, which groups presses by screen id.
const FORMAT_PREFIX: char = '3';
/// The prefix of the first release's format: a flat list of presses, valid only for the lessons of
/// that release.
const LEGACY_FORMAT_PREFIX: char = '2';

/// The progress in one lesson. Only starting over removes anything from it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Progress {
    /// All presses, grouped by screen, so that the position survives edits to the lesson.
    pub presses: Vec<ScreenPresses>,
    /// Checks that were met.
    pub passed_checks: BTreeSet<String>,
    /// How many hints were revealed, by check id.
    pub hints: Vec<(String, usize)>,
    /// Every check that is needed was met, and the last screen reached.
    pub passed: bool,
}

/// The format of the first release.
#[derive(Deserialize)]
struct LegacyProgress {
    presses: Vec<Press>,
    ticks: BTreeSet<String>,
    hints: Vec<(String, usize)>,
    _screens: usize,
    passed: bool,
}

/// The status of a lesson on the course map.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LessonStatus {
    /// Not begun.
    New,
    /// Under way, at this screen (from 0).
    Begun(usize),
    /// Passed.
    Passed,
    /// Passed, with hints.
    PassedWithHelp,
}

impl LessonStatus {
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
    /// Decodes the stored progress of a lesson; `None` if the format is unknown.
    #[must_use]
    pub fn decode(stored: &str, lesson: &str) -> Option<Self> {
        if let Some(encoded) = stored.strip_prefix(FORMAT_PREFIX) {
            return postcard::from_bytes(&base64::decode_prefix(encoded).0).ok();
        }
        let encoded = stored.strip_prefix(LEGACY_FORMAT_PREFIX)?;
        let LegacyProgress { presses, ticks, hints, passed, .. } =
            postcard::from_bytes(&base64::decode_prefix(encoded).0).ok()?;
        Some(Self {
            presses: compat::group_by_screen(lesson, &presses),
            passed_checks: ticks,
            hints,
            passed,
        })
    }

    /// Decodes the position in a link, which is either encoded progress or the id of a screen.
    #[must_use]
    pub fn from_link(at: &str, lesson: &str) -> Option<Self> {
        let is_id = at.starts_with(|c: char| c.is_ascii_lowercase());
        let at_screen = || Self { presses: vec![ScreenPresses::new(at)], ..Self::default() };
        if is_id { Some(at_screen()) } else { Self::decode(at, lesson) }
    }

    /// Encodes the progress for storage.
    #[must_use]
    pub fn encode(&self) -> String {
        let encoded = postcard::to_allocvec(self).unwrap_or_default();
        format!("{FORMAT_PREFIX}{}", base64::encode(&encoded))
    }

    /// The status of the lesson.
    #[must_use]
    pub fn status(&self, entry: &CourseEntry) -> LessonStatus {
        let here = self.presses.last().and_then(|presses| entry.screen_index(&presses.screen));
        match (self.passed, self.hints.is_empty(), here) {
            (true, true, _) => LessonStatus::Passed,
            (true, false, _) => LessonStatus::PassedWithHelp,
            (false, _, None | Some(0)) => LessonStatus::New,
            (false, _, Some(screen)) => LessonStatus::Begun(screen),
        }
    }
}

/// The lesson to suggest: the first one in progress, or else the first new one.
#[must_use]
pub fn next_lesson(
    entries: &[(CourseEntry, LessonStatus)],
) -> Option<&(CourseEntry, LessonStatus)> {
    let begun = entries.iter().find(|(_, status)| matches!(status, LessonStatus::Begun(_)));
    begun
        .or_else(|| entries.iter().find(|(_, status)| *status == LessonStatus::New))
        .or(entries.first())
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use slotscope_tutorial::load_dir;

    use super::*;
    use crate::model::{LessonMsg, Msg, Page, Settings};

    /// Recorded with the page of the first release, in the middle of each lesson.
    const STORED: &str = include_str!("../../../tests/data/kept.txt");

    /// However a lesson has been edited, the reader resumes at the same topic and keeps every
    /// passed check.
    #[test]
    fn progress_of_the_first_release_resumes_at_the_same_topic() {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tutorial/lessons");
        let lessons: Vec<_> = load_dir(&folder).unwrap();
        let rows = STORED.lines().filter(|row| !row.starts_with('#'));
        let mut wrong = Vec::new();
        for row in rows {
            let [id, screen, _face, ticks, stored] = row.split(' ').collect::<Vec<_>>()[..] else {
                panic!("{row}")
            };
            let lesson = lessons.iter().find(|(lang, one)| lang == "en" && one.id == id);
            let lesson = lesson.unwrap().1.clone();
            let (place, entry) = (lesson.screen_index(screen), lesson.entry());
            let mut page = Page::new(Settings::default(), 42).unwrap();
            page.update(Msg::UrlChanged(format!("#/learn/{id}")));
            page.update(Msg::Lesson(LessonMsg::Loaded(Box::new(lesson), Some(stored.into()))));
            let player = page.lesson.player.as_ref().unwrap();
            let is_there = page.lesson.stop().map(|stop| stop.screen) == place;
            let has_all = player.ticks().len() >= ticks.parse().unwrap();
            // The course map computes the status without loading the lesson.
            let status = Progress::decode(stored, id).unwrap().status(&entry);
            if !is_there || !has_all || Some(status) != place.map(LessonStatus::Begun) {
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
    fn progress_round_trips_and_invalid_text_is_rejected() {
        let way = compat::group_by_screen("09", &[Press::Button(0, Vec::new()), Press::Next]);
        let mut progress = Progress { presses: way, ..Progress::default() };
        progress.passed_checks.insert("met".into());
        assert_eq!(Progress::decode(&progress.encode(), "09"), Some(progress));
        for invalid in ["step=3", "2AAA", "3_", ""] {
            assert_eq!(Progress::decode(invalid, "09"), None, "{invalid}");
        }
    }
}
