//! The order of lessons on the course map.
//!
//! `course.toml` places the lessons that it lists. Any other lesson follows the one that its `after` names, or else
//! ends its `part`. With neither, it comes after all parts.

use super::Cause;
use crate::{
    course,
    lesson::model::{Lesson, LinkTarget},
};

/// Stands for the id of the next lesson until it is known.
pub(super) const NEXT: &str = "next";
const START_STORY: &str = "00";

/// Sorts the lessons of all languages into course order, sets their parts, and resolves `to: next`.
pub(super) fn sort(lessons: &mut [(String, Lesson)]) -> Result<(), Cause> {
    let order = order(
        lessons.iter().map(|(_, lesson)| (&*lesson.id, lesson.part, lesson.after.as_deref())),
    )?;
    lessons.sort_by_key(|(_, lesson)| order.iter().position(|(id, _)| *id == lesson.id));
    for (_, lesson) in lessons {
        let index = order.iter().position(|(id, _)| *id == lesson.id);
        lesson.part = index.map_or(lesson.part, |index| order[index].1);
        let next = index.and_then(|index| order.get(index + 1)).map(|(id, _)| id);
        for link in lesson.screens.iter_mut().flat_map(|screen| &mut screen.next_links) {
            if let LinkTarget::Lesson(id) = &mut link.to
                && id == NEXT
            {
                let last = || Cause::NoNextLesson(lesson.id.clone());
                id.clone_from(next.ok_or_else(last)?);
            }
        }
    }
    Ok(())
}

/// The id and part of each lesson in course order, given its id, `part` and `after`.
fn order<'a>(
    lessons: impl Iterator<Item = (&'a str, u8, Option<&'a str>)>,
) -> Result<Vec<(String, u8)>, Cause> {
    let mut lessons: Vec<_> = lessons.collect();
    lessons.sort_unstable();
    lessons.dedup_by_key(|(id, ..)| *id);
    let (mut order, mut rest) = (Vec::new(), Vec::new());
    for (id, part, after) in lessons {
        match (course::part_of(id), after) {
            (Some((listed, _)), _) => order.push((id.to_owned(), listed)),
            (None, None) if part == 0 && id != START_STORY => order.push((id.to_owned(), u8::MAX)),
            (None, None) => order.push((id.to_owned(), part)),
            (None, Some(after)) => rest.push((id, after)),
        }
    }
    order.sort_by_key(|(id, part)| (*part, course::number(id).unwrap_or(usize::MAX)));
    // Insert the highest id first, so that lessons with the same predecessor end up ascending.
    while let Some((index, predecessor)) =
        (rest.iter().enumerate().rev()).find_map(|(index, (_, after))| {
            Some((index, order.iter().position(|(id, _)| id == after)?))
        })
    {
        // Part 0 is the start story, which is not on the map.
        let part = order[predecessor].1.max(1);
        order.insert(predecessor + 1, (rest.remove(index).0.to_owned(), part));
    }
    match rest.first() {
        Some(&(id, after)) => Err(Cause::UnknownPredecessor { id: id.into(), after: after.into() }),
        None => Ok(order),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sorted(lessons: &[(&str, u8, Option<&str>)]) -> Vec<String> {
        let order = order(lessons.iter().copied()).unwrap();
        order.iter().map(|(id, part)| format!("{id} in {part}")).collect()
    }

    #[test]
    fn the_course_overrides_the_front_matter_of_a_listed_lesson() {
        let lessons = [("00", 0, None), ("07", 3, None), ("08", 3, None), ("19", 2, Some("06"))];
        assert_eq!(sorted(&lessons), ["00 in 0", "08 in 2", "19 in 3", "07 in 4"]);
    }

    #[test]
    fn an_unlisted_lesson_follows_its_predecessor_or_ends_its_part() {
        let lessons = [
            ("04", 0, None),
            ("05", 0, None),
            ("89", 1, None),
            ("90", 0, Some("04")),
            ("91", 4, Some("04")),
            ("92", 0, Some("90")),
        ];
        assert_eq!(
            sorted(&lessons),
            ["04 in 1", "90 in 1", "92 in 1", "91 in 1", "89 in 1", "05 in 2"]
        );
        assert_eq!(sorted(&[("18", 0, None), ("90", 0, None)]), ["18 in 6", "90 in 255"]);
        let error = order([("90", 1, Some("44"))].into_iter()).unwrap_err().to_string();
        assert!(error.contains("90") && error.contains("44"), "{error}");
    }
}
