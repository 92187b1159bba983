//! Text files to lessons: how a lesson is written.
//!
//! A lesson is a folder `NN-name` with `plan.txt` (see `plan`) and `lesson.<lang>.md` for each
//! language. The Markdown is plain: front matter, `## Title {#id}` for each screen, paragraphs,
//! and fenced blocks with a type (see `fence`). Terms are links, `[suspects](term:pfail)`, and so
//! are numbers of the run, `[446](run:S:node(7005).offset)`. Raw HTML, lists, tables and images
//! are refused: a screen holds one idea. `docs/writing-lessons.md` shows how to write one.

mod body;
mod compat;
mod error;
mod fence;
mod front;
mod inline;
mod order;
mod plan;
mod rows;
mod situation;
mod worksheet;

use std::{
    fs,
    path::{Path, PathBuf},
};

pub use self::error::LessonError;
pub use self::situation::{Written, load_situations};
use self::{
    error::{Cause, Fault, Wrong},
    plan::Script,
};
use crate::{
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
    let Loaded { lessons, refused } = load_each(lessons)?;
    refused.into_iter().next().map_or(Ok(lessons), Err)
}

/// What was found in a folder of lessons.
#[derive(Debug)]
pub struct Loaded {
    /// Each language of each lesson that can be read, in the order of folders and languages.
    pub lessons: Vec<(String, Lesson)>,
    /// Why the other lessons cannot: the first mistake of each.
    pub refused: Vec<LessonError>,
}

/// The same, but a lesson with a mistake does not keep the others from being read.
///
/// # Errors
/// The folder itself cannot be read, or two lessons have one number: one would replace the other.
pub fn load_each(lessons: &Path) -> Result<Loaded, LessonError> {
    let mut loaded = Loaded { lessons: Vec::new(), refused: Vec::new() };
    let folders: Vec<_> = sorted(lessons)?.into_iter().filter(|path| path.is_dir()).collect();
    let name =
        |folder: &Path| folder.file_name().unwrap_or_default().to_string_lossy().into_owned();
    for (first, second) in folders.iter().zip(folders.iter().skip(1)) {
        if let Some((id, _)) = name(first).split_once('-')
            && name(second).starts_with(&format!("{id}-"))
        {
            let what = Cause::DuplicateNumber { id: id.into(), folder: name(first) };
            return Err(Wrong::at(0, what).within(second));
        }
    }
    for folder in folders {
        match load(&folder) {
            Ok(languages) => loaded.lessons.extend(languages),
            Err(wrong) => loaded.refused.push(wrong),
        }
    }
    put_in_order(&mut loaded, lessons);
    Ok(loaded)
}

/// Puts the lessons into the order of the course. Those that stood behind one that cannot be read stand at
/// their own number, and what led to it leads to the map.
fn put_in_order(loaded: &mut Loaded, folder: &Path) {
    let ids: Vec<String> = loaded.lessons.iter().map(|(_, lesson)| lesson.id.clone()).collect();
    let is_whole = loaded.refused.is_empty();
    for (_, lesson) in &mut loaded.lessons {
        lesson.after = lesson.after.take().filter(|after| is_whole || ids.contains(after));
    }
    let Err(what) = order::put(&mut loaded.lessons) else { return };
    if is_whole {
        loaded.refused.push(Wrong::at(0, what).within(folder));
    }
    let screens = loaded.lessons.iter_mut().flat_map(|(_, lesson)| &mut lesson.screens);
    for door in screens.flat_map(|screen| &mut screen.doors) {
        if door.to == LinkTarget::Lesson(order::NEXT.into()) {
            door.to = LinkTarget::Map;
        }
    }
}

/// Reads every language of one lesson.
fn load(folder: &Path) -> Result<Vec<(String, Lesson)>, LessonError> {
    let mut found = Vec::new();
    let plan_file = folder.join("plan.txt");
    let plan = text(&plan_file)?;
    let script = plan::parse(&plan).map_err(|wrong| wrong.within(&plan_file))?;
    for file in sorted(folder)? {
        let name = file.file_name().and_then(|name| name.to_str()).unwrap_or_default();
        let Some(lang) = name.strip_prefix("lesson.").and_then(|n| n.strip_suffix(".md")) else {
            continue;
        };
        let text = text(&file)?;
        let read =
            if compat::is_one(&text) { compat::parse(&text, &plan) } else { parse(&text, &script) };
        let mut lesson = read.map_err(|wrong| match wrong {
            Fault::Words(wrong) => wrong.within(&file),
            Fault::Plan(wrong) => wrong.within(&plan_file),
        })?;
        let id = folder.file_name().and_then(|name| name.to_str()).unwrap_or_default();
        if lesson.lang != lang || !id.starts_with(&format!("{}-", lesson.id)) {
            let what = Cause::NameMismatch;
            return Err(Wrong::at(0, what).within(&file));
        }
        lesson.hands = worksheet::load(folder, lang)?;
        found.push((lang.to_owned(), lesson));
    }
    Ok(found)
}

/// Reads one lesson in one language.
fn parse(text: &str, script: &Script) -> Result<Lesson, Fault> {
    let (front, body, first_line) = front::split(text)?;
    let mut lesson = front::parse(front)?;
    let plan = &plan::everybody(&script.scenes);
    let mut clocks = script.clocks.iter();
    for (mut screen, line) in body::parse(body, first_line, (plan, &lesson.lang))? {
        let (id, clock, at) = clocks
            .next()
            .ok_or_else(|| Wrong::at(line, Cause::ScreenNotInPlan(screen.id.clone())))?;
        if *id != screen.id {
            let what = Cause::ScreenOrder { lesson: screen.id, plan: id.clone() };
            return Err(Fault::Plan(Wrong::at(*at, what)));
        }
        screen.clock = clock.clone();
        for name in screen.quizzes.iter().filter_map(|quiz| quiz.scene.as_ref()) {
            if script.scenes.iter().all(|scene| scene.name != *name) {
                return Err(Wrong::at(line, Cause::SceneNotInPlan(name.clone())).into());
            }
        }
        lesson.screens.push(screen);
    }
    if let Some((id, _, at)) = clocks.next() {
        return Err(Fault::Plan(Wrong::at(*at, Cause::ScreenNotInLesson(id.clone()))));
    }
    lesson.scenes.clone_from(&script.scenes);
    Player::open(lesson.clone().into()).map_err(|what| Fault::Plan(Wrong::at(0, what)))?;
    Ok(lesson)
}

/// Reads a predicate that is asked at one moment.
fn predicate(text: &str) -> Result<String, Cause> {
    let read = Predicate::parse(text)?;
    Ok(read.text().into())
}

fn text(file: &Path) -> Result<String, LessonError> {
    fs::read_to_string(file).map_err(|error| Wrong::at(0, error).within(file))
}

fn sorted(folder: &Path) -> Result<Vec<PathBuf>, LessonError> {
    let list = || -> std::io::Result<Vec<PathBuf>> {
        fs::read_dir(folder)?.map(|entry| Ok(entry?.path())).collect()
    };
    let mut paths = list().map_err(|error| Wrong::at(0, error).within(folder))?;
    paths.sort();
    Ok(paths)
}

#[cfg(test)]
mod tests;
