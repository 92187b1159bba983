//! Front matter: `key: value` between two lines of `---`.

use super::{Cause, LineError};
use crate::lesson::model::Lesson;

/// The front matter, the rest, and the line on which the rest begins.
pub(crate) fn split(text: &str) -> Result<(&str, &str, usize), LineError> {
    let no_front = || LineError::at(1, Cause::NoFrontMatter);
    let rest = text.strip_prefix("---\n").ok_or_else(no_front)?;
    let (front, body) = rest.split_once("\n---\n").ok_or_else(no_front)?;
    Ok((front, body, front.lines().count() + 3))
}

/// Parses the front matter into a lesson without scenes or screens.
pub(super) fn parse(front: &str) -> Result<Lesson, LineError> {
    let mut lesson = Lesson {
        id: String::new(),
        lang: String::new(),
        title: String::new(),
        part: 0,
        after: None,
        minutes: 0,
        goal: String::new(),
        subtitle: None,
        scenes: Vec::new(),
        screens: Vec::new(),
        worksheet: Vec::new(),
    };
    for (line, text) in (2..).zip(front.lines()) {
        let pair = text.split_once(':').map(|(key, value)| (key.trim(), value.trim()));
        let (key, value) = pair.ok_or_else(|| LineError::at(line, Cause::ExpectedKeyValue))?;
        match key {
            "id" => lesson.id = value.into(),
            "lang" => lesson.lang = value.into(),
            "title" => lesson.title = value.into(),
            "can" => lesson.goal = value.into(),
            "subtitle" => lesson.subtitle = Some(value.into()),
            "after" => lesson.after = Some(value.into()),
            "part" => {
                let part = value.parse().map_err(|_| Cause::InvalidPart);
                lesson.part = part.map_err(|cause| LineError::at(line, cause))?;
            }
            "minutes" => {
                let minutes = value.parse().map_err(|_| Cause::InvalidMinutes);
                lesson.minutes = minutes.map_err(|cause| LineError::at(line, cause))?;
            }
            _ => {
                let known = "id, lang, title, subtitle, part, after, minutes, can";
                let cause = Cause::UnknownKey { key: key.into(), known };
                return Err(LineError::at(line, cause));
            }
        }
    }
    for (key, missing) in [
        ("id", lesson.id.is_empty()),
        ("lang", lesson.lang.is_empty()),
        ("title", lesson.title.is_empty()),
        ("minutes", lesson.minutes == 0),
        ("can", lesson.goal.is_empty()),
    ] {
        if missing {
            return Err(LineError::at(1, Cause::MissingKey(key)));
        }
    }
    Ok(lesson)
}
