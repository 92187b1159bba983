//! The speaker's notes of a lesson, parsed from `notes.<language>.txt` in the lesson's folder.
//!
//! ```text
//! # A screen. For a screen with a quiz: `at first asked`, then `at first answered`.
//! at spares
//! say What to say.
//! do What to do before the next click.
//! ask A question that students often ask? = Its answer.
//! # Offers a button that opens the lesson with the id 10.
//! go 10
//! ```
//!
//! A folder may also have a multilingual `notes.txt`, whose lines name their language: `say en What to say.`
//! Its notes take precedence, and lines that it does not recognize are ignored.

use std::{
    fs, io,
    path::{Path, PathBuf},
    sync::LazyLock,
};

use regex_lite::Regex;
use serde::{Deserialize, Serialize};

use crate::{Lang, course};

/// The notes of one lesson in one language.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Notes {
    /// The notes, in file order.
    pub screens: Vec<ScreenNotes>,
}

/// The notes for one phase of one screen.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ScreenNotes {
    /// The id of the screen.
    pub screen: String,
    /// The phase of the screen.
    pub phase: Phase,
    /// The paragraphs to say.
    pub script: Vec<NoteText>,
    /// What to do before the next click.
    pub actions: Vec<NoteText>,
    /// Likely questions from students, each with its answer.
    pub questions: Vec<(NoteText, NoteText)>,
    /// The id of a lesson to offer next.
    pub next_lesson: Option<String>,
}

/// What a lesson screen is showing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Phase {
    /// Text without a quiz.
    #[default]
    Text,
    /// An open question.
    Asked,
    /// The outcome of a question.
    Answered,
}

/// Text with its `[text](fact:id)` links taken apart.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NoteText {
    /// The text without link markup.
    pub text: String,
    /// The ids of the version-dependent facts that the text links to.
    pub facts: Vec<String>,
}

/// A mistake in a notes file, with its line number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ParseError {
    /// The line does not start with a known keyword, or has nothing after it.
    #[error("line {0}: expected `at`, `say`, `do`, `ask` or `go`, followed by text")]
    UnknownLine(usize),
    /// A note comes before the first `at` line.
    #[error("line {0}: an `at` line has to name the screen first")]
    NoScreen(usize),
}

/// Why the notes of a lesson could not be loaded.
#[derive(Debug, thiserror::Error)]
pub enum LoadError {
    /// A file exists, but cannot be read.
    #[error("cannot read {}", .0.display())]
    Read(PathBuf, #[source] io::Error),
    /// A file has a mistake.
    #[error("cannot parse {}", .0.display())]
    Parse(PathBuf, #[source] ParseError),
}

impl Notes {
    /// Loads the notes in a lesson's folder. Screens with nothing to say in `lang` fall back to English.
    ///
    /// # Errors
    /// A file cannot be read or parsed. Missing files are not an error.
    pub fn load(folder: &Path, lang: &str) -> Result<Self, LoadError> {
        let multilingual = read_or_empty(&folder.join("notes.txt"))?;
        let mut notes = Self::default();
        for lang in [Lang::FIRST.id(), lang] {
            let path = folder.join(format!("notes.{lang}.txt"));
            let text = read_or_empty(&path)?;
            notes.merge(Self::parse(&text).map_err(|error| LoadError::Parse(path, error))?);
            notes.merge(Self::parse_multilingual(&multilingual, lang));
        }
        Ok(notes)
    }

    /// Parses the file of one language.
    ///
    /// # Errors
    /// The first line with a mistake.
    pub fn parse(text: &str) -> Result<Self, ParseError> {
        let mut notes = Self::default();
        for (number, keyword, rest) in split_lines(text) {
            notes.add_line(number, keyword, rest)?;
        }
        Ok(notes)
    }

    /// The notes for a screen.
    #[must_use]
    pub fn get(&self, screen: &str, phase: Phase) -> Option<&ScreenNotes> {
        self.position(screen, phase).map(|index| &self.screens[index])
    }

    fn position(&self, screen: &str, phase: Phase) -> Option<usize> {
        self.screens.iter().position(|notes| notes.screen == screen && notes.phase == phase)
    }

    fn parse_multilingual(text: &str, lang: &str) -> Self {
        let mut notes = Self::default();
        for (number, keyword, rest) in split_lines(text) {
            let rest = match (keyword, rest.split_once(' ')) {
                ("at" | "go", _) => rest,
                (_, Some((tag, rest))) if tag == lang => rest,
                _ => continue,
            };
            // This format allows stray lines, and teachers' files may have them.
            notes.add_line(number, keyword, rest).ok();
        }
        notes
    }

    fn add_line(&mut self, number: usize, keyword: &str, rest: &str) -> Result<(), ParseError> {
        let current = self.screens.last_mut().ok_or(ParseError::NoScreen(number));
        match keyword {
            "at" => {
                let (screen, phase) = match rest.split_once(' ') {
                    Some((screen, "asked")) => (screen, Phase::Asked),
                    Some((screen, "answered")) => (screen, Phase::Answered),
                    _ => (rest, Phase::Text),
                };
                self.screens.push(ScreenNotes {
                    screen: screen.into(),
                    phase,
                    ..ScreenNotes::default()
                });
            }
            "say" => current?.script.push(NoteText::parse(rest)),
            "do" => current?.actions.push(NoteText::parse(rest)),
            "ask" => {
                let (question, answer) = rest.split_once(" = ").unwrap_or((rest, ""));
                current?.questions.push((NoteText::parse(question), NoteText::parse(answer)));
            }
            "go" => current?.next_lesson = Some(rest.into()),
            _ => return Err(ParseError::UnknownLine(number)),
        }
        Ok(())
    }

    /// Adds the screens of `other`. They replace existing ones, unless they have nothing to say.
    fn merge(&mut self, other: Self) {
        for notes in other.screens {
            match self.position(&notes.screen, notes.phase) {
                Some(_) if notes.script.is_empty() => {}
                Some(index) => self.screens[index] = notes,
                None => self.screens.push(notes),
            }
        }
    }
}

impl NoteText {
    fn parse(text: &str) -> Self {
        static FACT_LINK: LazyLock<Regex> = LazyLock::new(|| {
            Regex::new(r"\[([^\]]+)\]\(fact:([a-z-]+)\)").expect("the pattern is valid")
        });
        Self {
            text: course::expand_numbers(&FACT_LINK.replace_all(text, "$1")),
            facts: FACT_LINK.captures_iter(text).map(|link| link[2].to_owned()).collect(),
        }
    }
}

/// The number, keyword and remainder of each line that is not blank or a comment.
fn split_lines(text: &str) -> impl Iterator<Item = (usize, &str, &str)> {
    (1..)
        .zip(text.trim_start_matches('\u{feff}').lines().map(str::trim_end))
        .filter(|(_, line)| !line.is_empty() && !line.starts_with('#'))
        .map(|(number, line)| {
            let (keyword, rest) = line.split_once(' ').unwrap_or_default();
            (number, keyword, rest)
        })
}

fn read_or_empty(path: &Path) -> Result<String, LoadError> {
    match fs::read(path) {
        Ok(bytes) => Ok(String::from_utf8_lossy(&bytes).into_owned()),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(String::new()),
        Err(error) => Err(LoadError::Read(path.into(), error)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fact_links_are_extracted_from_a_file_saved_on_windows() {
        let notes =
            Notes::parse("\u{feff}at a asked\r\nask Why? = For [60 s](fact:forget).\r\n").unwrap();
        let (_, answer) = &notes.get("a", Phase::Asked).unwrap().questions[0];
        assert_eq!(answer, &NoteText { text: "For 60 s.".into(), facts: vec!["forget".into()] });
    }

    #[test]
    fn mistakes_are_reported_with_their_line() {
        assert_eq!(Notes::parse("# comment\nsay Hello"), Err(ParseError::NoScreen(2)));
        assert_eq!(Notes::parse("at a\n\nsya Hello"), Err(ParseError::UnknownLine(3)));
    }

    #[test]
    fn a_multilingual_file_may_have_stray_lines_and_untranslated_screens() {
        let text = "say en early\nat a\nTODO en x\nsay en A\nsay eo Aa\nat b\nsay en B\n";
        let mut notes = Notes::parse_multilingual(text, "en");
        notes.merge(Notes::parse_multilingual(text, "eo"));
        assert_eq!(Ok(notes), Notes::parse("at a\nsay Aa\nat b\nsay B"));
    }
}
