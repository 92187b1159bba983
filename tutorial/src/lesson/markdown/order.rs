//! The order of lessons on the course map.
//!
//! Lessons are sorted by number, but one with `after: 04` follows lesson 4. So a lesson can be
//! inserted without renumbering the others, which would break links.

use super::Cause;
use crate::lesson::model::{Lesson, LinkTarget};

/// Stands for the number of the next lesson until it is known.
pub(super) const NEXT: &str = "next";

/// Sorts the lessons of all languages into course order, and resolves `to: next`.
pub(super) fn sort(lessons: &mut [(String, Lesson)]) -> Result<(), Cause> {
    let order = order(lessons.iter().map(|(_, lesson)| (&*lesson.id, lesson.after.as_deref())))?;
    lessons.sort_by_key(|(_, lesson)| order.iter().position(|id| *id == lesson.id));
    for (_, lesson) in lessons {
        let index = order.iter().position(|id| *id == lesson.id);
        let next = index.and_then(|index| order.get(index + 1));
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

/// The lesson ids in course order, given each id and its `after`.
fn order<'a>(
    lessons: impl Iterator<Item = (&'a str, Option<&'a str>)>,
) -> Result<Vec<String>, Cause> {
    let mut lessons: Vec<_> = lessons.collect();
    lessons.sort_unstable();
    lessons.dedup();
    let (mut rest, placed): (Vec<_>, Vec<_>) =
        lessons.into_iter().partition(|(_, after)| after.is_some());
    let mut order: Vec<String> = placed.into_iter().map(|(id, _)| id.to_owned()).collect();
    // Insert the highest number first, so that lessons with the same predecessor end up ascending.
    while let Some(index) =
        rest.iter().rposition(|(_, after)| order.iter().any(|id| Some(&**id) == *after))
    {
        let (id, after) = rest.remove(index);
        let position =
            order.iter().position(|id| Some(&**id) == after).map_or(0, |index| index + 1);
        order.insert(position, id.to_owned());
    }
    match rest.first() {
        Some((id, after)) => Err(Cause::UnknownPredecessor {
            id: (*id).into(),
            after: after.unwrap_or_default().into(),
        }),
        None => Ok(order),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lesson_can_be_inserted_between_two_others() {
        let lessons = [
            ("04", None),
            ("05", None),
            ("19", Some("04")),
            ("20", Some("04")),
            ("21", Some("19")),
        ];
        assert_eq!(order(lessons.into_iter()).unwrap(), ["04", "19", "21", "20", "05"]);
        let error = order([("04", None), ("19", Some("44"))].into_iter()).unwrap_err().to_string();
        assert!(error.contains("19") && error.contains("44"), "{error}");
    }
}
