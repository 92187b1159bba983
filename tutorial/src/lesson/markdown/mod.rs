//! Parses the source files of lessons and situations.
//!
//! A lesson is a folder `NN-name` with `plan.txt` (see `plan`) and `lesson.<lang>.md` for each
//! language. The Markdown is plain: front matter, `## Title {#id}` for each screen, paragraphs,
//! and fenced blocks with a type (see `fence`). Terms are links, `[suspects](term:pfail)`, and so
//! are numbers of the run, `[446](run:S:node(7005).offset)`. Raw HTML, lists, tables and images
//! are refused: a screen holds one idea. `docs/writing-lessons.md` shows how to write one.

mod body;
mod compat;
mod definition;
mod error;
mod fence;
pub(crate) mod front_matter;
pub(crate) mod inline;
mod order;
mod plan;
mod rows;
mod situation;
mod worksheet;

use std::{
    fs,
    path::{Path, PathBuf},
};

pub use self::definition::{DefinitionError, parse_definition};
pub use self::error::LessonError;
pub(crate) use self::error::{Cause, LineError};
pub use self::situation::{LoadedSituation, load_situations};
use self::{error::SourceError, plan::LessonPlan};
use crate::{
    course,
    lesson::{
        model::{Lesson, LinkTarget},
        player::Player,
    },
    predicate::Predicate,
};

/// Reads every language of every lesson under `lessons`, in the order of the course and of languages.
///
/// # Errors
/// The first file that cannot be read, with its line.
pub fn load_dir(lessons: &Path) -> Result<Vec<(String, Lesson)>, LessonError> {
    let LoadedLessons { lessons, errors: refused } = load_each(lessons)?;
    refused.into_iter().next().map_or(Ok(lessons), Err)
}

/// The result of loading a folder of lessons.
#[derive(Debug)]
pub struct LoadedLessons {
    /// Each valid lesson with its language id, sorted by course order and then by language.
    pub lessons: Vec<(String, Lesson)>,
    /// The first error of each invalid lesson.
    pub errors: Vec<LessonError>,
}

/// Like [`load_dir`], but an invalid lesson does not keep the others from loading.
///
/// # Errors
/// The folder itself cannot be read, or two lessons have one number: one would replace the other.
pub fn load_each(lessons: &Path) -> Result<LoadedLessons, LessonError> {
    let mut loaded = LoadedLessons { lessons: Vec::new(), errors: Vec::new() };
    let folders: Vec<_> = list_sorted(lessons)?.into_iter().filter(|path| path.is_dir()).collect();
    let name =
        |folder: &Path| folder.file_name().unwrap_or_default().to_string_lossy().into_owned();
    for (first, second) in folders.iter().zip(folders.iter().skip(1)) {
        if let Some((id, _)) = name(first).split_once('-')
            && name(second).starts_with(&format!("{id}-"))
        {
            let cause = Cause::DuplicateNumber { id: id.into(), folder: name(first) };
            return Err(LineError::at(0, cause).in_file(second));
        }
    }
    for folder in folders {
        match load(&folder) {
            Ok(languages) => loaded.lessons.extend(languages),
            Err(error) => loaded.errors.push(error),
        }
    }
    sort_lessons(&mut loaded, lessons);
    Ok(loaded)
}

/// Sorts the lessons into course order. A lesson whose predecessor failed to load ends its
/// part, and an unresolved `to: next` leads to the map.
fn sort_lessons(loaded: &mut LoadedLessons, folder: &Path) {
    let ids: Vec<String> = loaded.lessons.iter().map(|(_, lesson)| lesson.id.clone()).collect();
    let all_loaded = loaded.errors.is_empty();
    for (_, lesson) in &mut loaded.lessons {
        lesson.after = lesson.after.take().filter(|after| all_loaded || ids.contains(after));
    }
    let Err(cause) = order::sort(&mut loaded.lessons) else { return };
    if all_loaded {
        loaded.errors.push(LineError::at(0, cause).in_file(folder));
    }
    let screens = loaded.lessons.iter_mut().flat_map(|(_, lesson)| &mut lesson.screens);
    for link in screens.flat_map(|screen| &mut screen.next_links) {
        if link.to == LinkTarget::Lesson(order::NEXT.into()) {
            link.to = LinkTarget::Map;
        }
    }
}

/// Reads every language of one lesson.
fn load(folder: &Path) -> Result<Vec<(String, Lesson)>, LessonError> {
    let mut found = Vec::new();
    let plan_file = folder.join("plan.txt");
    let plan = read_file(&plan_file)?;
    let lesson_plan = plan::parse(&plan).map_err(|error| error.in_file(&plan_file))?;
    for file in list_sorted(folder)? {
        let name = file.file_name().and_then(|name| name.to_str()).unwrap_or_default();
        let Some(lang) = name.strip_prefix("lesson.").and_then(|n| n.strip_suffix(".md")) else {
            continue;
        };
        let text = course::expand_numbers(&read_file(&file)?);
        let parsed = if compat::is_first_release_format(&text) {
            compat::parse(&text, &plan)
        } else {
            parse(&text, &lesson_plan)
        };
        let mut lesson = parsed.map_err(|error| match error {
            SourceError::Markdown(error) => error.in_file(&file),
            SourceError::Plan(error) => error.in_file(&plan_file),
        })?;
        let id = folder.file_name().and_then(|name| name.to_str()).unwrap_or_default();
        if lesson.lang != lang || !id.starts_with(&format!("{}-", lesson.id)) {
            let cause = Cause::NameMismatch;
            return Err(LineError::at(0, cause).in_file(&file));
        }
        lesson.worksheet = worksheet::load(folder, lang)?;
        found.push((lang.to_owned(), lesson));
    }
    Ok(found)
}

/// Reads one lesson in one language.
fn parse(text: &str, lesson_plan: &LessonPlan) -> Result<Lesson, SourceError> {
    let (front, body, first_line) = front_matter::split(text)?;
    let mut lesson = front_matter::parse(front)?;
    let plan = &plan::merge_scenes(&lesson_plan.scenes);
    let mut screen_plans = lesson_plan.screen_plans.iter();
    for (mut screen, line) in body::parse(body, first_line, (plan, &lesson.lang))? {
        let (id, screen_plan, at) = screen_plans
            .next()
            .ok_or_else(|| LineError::at(line, Cause::ScreenNotInPlan(screen.id.clone())))?;
        if *id != screen.id {
            let cause = Cause::ScreenOrder { lesson: screen.id, plan: id.clone() };
            return Err(SourceError::Plan(LineError::at(*at, cause)));
        }
        screen.plan = screen_plan.clone();
        for name in screen.quizzes.iter().filter_map(|quiz| quiz.scene.as_ref()) {
            if lesson_plan.scenes.iter().all(|scene| scene.name != *name) {
                return Err(LineError::at(line, Cause::SceneNotInPlan(name.clone())).into());
            }
        }
        lesson.screens.push(screen);
    }
    if let Some((id, _, at)) = screen_plans.next() {
        return Err(SourceError::Plan(LineError::at(*at, Cause::ScreenNotInLesson(id.clone()))));
    }
    lesson.scenes.clone_from(&lesson_plan.scenes);
    Player::open(lesson.clone().into())
        .map_err(|cause| SourceError::Plan(LineError::at(0, cause)))?;
    Ok(lesson)
}

/// Validates a predicate, and returns its trimmed text.
pub(crate) fn validate_predicate(text: &str) -> Result<String, Cause> {
    let parsed = Predicate::parse(text)?;
    Ok(parsed.text().into())
}

pub(crate) fn read_file(file: &Path) -> Result<String, LessonError> {
    fs::read_to_string(file).map_err(|error| LineError::at(0, error).in_file(file))
}

pub(crate) fn list_sorted(folder: &Path) -> Result<Vec<PathBuf>, LessonError> {
    let list = || -> std::io::Result<Vec<PathBuf>> {
        fs::read_dir(folder)?.map(|entry| Ok(entry?.path())).collect()
    };
    let mut paths = list().map_err(|error| LineError::at(0, error).in_file(folder))?;
    paths.sort();
    Ok(paths)
}

#[cfg(test)]
mod tests;
