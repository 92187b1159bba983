//! The order, parts and addresses of the lessons, from `course.toml`.
//!
//! A lesson has three names. Its id (`09`) is used in files, saved progress and old links, and is never shown. Its
//! slug (`failover`) is used in addresses and commands. Its number (8) is its position in reading order.

use std::sync::LazyLock;

use regex_lite::{Captures, Regex};
use serde::Deserialize;

/// A group of consecutive lessons.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Part {
    /// The id, such as `operations`.
    pub id: String,
    /// Every reader should take these lessons. The other parts are optional.
    #[serde(default)]
    pub is_core: bool,
    lessons: Vec<Listing>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Listing {
    id: String,
    slug: String,
}

#[derive(Deserialize)]
struct Course {
    parts: Vec<Part>,
}

/// All parts, in reading order.
#[must_use]
pub fn parts() -> &'static [Part] {
    static COURSE: LazyLock<Course> = LazyLock::new(|| {
        toml::from_str(include_str!("../course.toml")).expect("a test parses course.toml")
    });
    &COURSE.parts
}

fn listings() -> impl Iterator<Item = &'static Listing> {
    parts().iter().flat_map(|part| &part.lessons)
}

/// The ids of the listed lessons, in reading order.
pub fn ids() -> impl Iterator<Item = &'static str> {
    listings().map(|lesson| &*lesson.id)
}

/// The slug of a listed lesson.
#[must_use]
pub fn slug(id: &str) -> Option<&'static str> {
    listings().find(|lesson| lesson.id == id).map(|lesson| &*lesson.slug)
}

/// What addresses and commands call a lesson: its slug, or its id if it is not listed.
#[must_use]
pub fn name(id: &str) -> &str {
    slug(id).unwrap_or(id)
}

/// The id of the listed lesson with this slug or id.
#[must_use]
pub fn id_of(name: &str) -> Option<&'static str> {
    listings().find(|lesson| lesson.slug == name || lesson.id == name).map(|lesson| &*lesson.id)
}

/// The id that a command's argument stands for. A number is an id, with or without its leading zero.
#[must_use]
pub fn id_of_argument(argument: &str) -> String {
    id_of(argument).map_or_else(|| format!("{argument:0>2}"), str::to_owned)
}

/// The number that readers see for a listed lesson, from 1.
#[must_use]
pub fn number(id: &str) -> Option<usize> {
    ids().position(|listed| listed == id).map(|index| index + 1)
}

/// The number that readers see, as text. A lesson that is not listed shows its id.
#[must_use]
pub fn shown_number(id: &str) -> String {
    number(id).map_or_else(|| id.to_owned(), |number| number.to_string())
}

/// The numbers of several lessons, in reading order.
#[must_use]
pub fn shown_numbers(ids: &[String]) -> Vec<String> {
    let mut ids: Vec<_> = ids.iter().collect();
    ids.sort_by_key(|id| number(id).unwrap_or(usize::MAX));
    ids.into_iter().map(|id| shown_number(id)).collect()
}

/// Replaces each `[number:09]` with the number that readers see for that id.
pub(crate) fn expand_numbers(text: &str) -> String {
    static REFERENCE: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(r"\[number:(\d+)\]").expect("the pattern is valid"));
    REFERENCE.replace_all(text, |found: &Captures<'_>| shown_number(&found[1])).into_owned()
}

/// The part of a listed lesson, and the part's number from 1.
#[must_use]
pub fn part_of(id: &str) -> Option<(u8, &'static Part)> {
    (1..).zip(parts()).find(|(_, part)| part.lessons.iter().any(|lesson| lesson.id == id))
}

/// Whether the lesson is on the core path.
#[must_use]
pub fn is_core(id: &str) -> bool {
    part_of(id).is_some_and(|(_, part)| part.is_core)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::lesson::embedded::TITLES;

    #[test]
    fn every_listed_lesson_exists_and_has_unique_names() {
        let mut names = BTreeSet::new();
        for Listing { id, slug } in listings() {
            assert!(TITLES.iter().any(|(lesson, ..)| lesson == id), "no lesson {id}");
            assert!(slug.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'-'), "{slug}");
            assert!(names.insert(id) && names.insert(slug), "{id} {slug}");
        }
    }

    #[test]
    fn references_become_shown_numbers() {
        assert_eq!(expand_numbers("[number:09], [number:90], [09]"), "8, 90, [09]");
        assert_eq!(shown_numbers(&["90".into(), "19".into(), "08".into()]), ["7", "9", "90"]);
    }

    #[test]
    fn a_number_in_a_command_is_an_id() {
        assert_eq!(number("09"), Some(8));
        for argument in ["9", "09", "failover"] {
            assert_eq!(id_of_argument(argument), "09");
        }
    }
}
