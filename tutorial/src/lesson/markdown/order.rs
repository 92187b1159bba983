//! In which order do the lessons stand on the map, and which is the next?
//!
//! By their numbers, unless one says `after: 04`: then it stands behind that lesson, whatever its own number
//! is. So a lesson can come between two others, and every link to a number stays what it was.

use super::Cause;
use crate::lesson::model::{Lesson, LinkTarget};

/// Stands for the number of the next lesson until it is known.
pub(super) const NEXT: &str = "next";

/// Puts the lessons of all languages into the order of the course, and leads each to its next.
pub(super) fn put(lessons: &mut [(String, Lesson)]) -> Result<(), Cause> {
    let order = order(lessons.iter().map(|(_, lesson)| (&*lesson.id, lesson.after.as_deref())))?;
    lessons.sort_by_key(|(_, lesson)| order.iter().position(|id| *id == lesson.id));
    for (_, lesson) in lessons {
        let at = order.iter().position(|id| *id == lesson.id);
        let next = at.and_then(|at| order.get(at + 1));
        for door in lesson.screens.iter_mut().flat_map(|screen| &mut screen.doors) {
            if let LinkTarget::Lesson(id) = &mut door.to
                && id == NEXT
            {
                let last = || Cause::NoNextLesson(lesson.id.clone());
                id.clone_from(next.ok_or_else(last)?);
            }
        }
    }
    Ok(())
}

/// Numbers in the order of the course, from each lesson's own and the one that it stands behind.
fn order<'a>(
    lessons: impl Iterator<Item = (&'a str, Option<&'a str>)>,
) -> Result<Vec<String>, Cause> {
    let mut lessons: Vec<_> = lessons.collect();
    lessons.sort_unstable();
    lessons.dedup();
    let (mut rest, placed): (Vec<_>, Vec<_>) =
        lessons.into_iter().partition(|(_, after)| after.is_some());
    let mut order: Vec<String> = placed.into_iter().map(|(id, _)| id.to_owned()).collect();
    // From the last one: of two behind the same lesson the smaller number comes first.
    while let Some(at) =
        rest.iter().rposition(|(_, after)| order.iter().any(|id| Some(&**id) == *after))
    {
        let (id, after) = rest.remove(at);
        let behind = order.iter().position(|id| Some(&**id) == after).map_or(0, |at| at + 1);
        order.insert(behind, id.to_owned());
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
    fn a_lesson_can_stand_between_two_others() {
        let lessons = [
            ("04", None),
            ("05", None),
            ("19", Some("04")),
            ("20", Some("04")),
            ("21", Some("19")),
        ];
        assert_eq!(order(lessons.into_iter()).unwrap(), ["04", "19", "21", "20", "05"]);
        let lost = order([("04", None), ("19", Some("44"))].into_iter()).unwrap_err().to_string();
        assert!(lost.contains("19") && lost.contains("44"), "{lost}");
    }
}
