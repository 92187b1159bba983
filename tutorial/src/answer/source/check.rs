//! The checks that a build leaves out: other versions, links to lessons and settings, and agreement between languages.

use std::{
    collections::BTreeSet,
    fs,
    path::{Path, PathBuf},
};

use super::{
    error::{AnswerError, Cause, FileErrors},
    links::LinkTargets,
    load::Folder,
    play::Playback,
};
use crate::{
    Lang, Span,
    answer::model::{Answer, Block, LessonLink},
};

/// Checks the answers in one folder.
#[derive(Debug)]
pub struct Checker {
    dir: PathBuf,
    lessons_dir: PathBuf,
    targets: LinkTargets,
}

/// The result of checking one answer.
#[derive(Debug, Default)]
pub struct Report {
    /// The English answer, as far as it could be loaded.
    pub answer: Answer,
    /// The actual value of each `holds` row, under each version.
    pub values: Vec<String>,
    /// All problems.
    pub errors: Vec<AnswerError>,
}

impl Checker {
    /// Lists the answers in `dir`. They link to the lessons and settings in `tutorial_dir`.
    ///
    /// # Errors
    /// The folder or the list of settings cannot be read.
    pub fn new(dir: &Path, tutorial_dir: &Path) -> Result<Self, AnswerError> {
        let mut errors = Vec::new();
        let mut targets = LinkTargets::scan(dir, &mut errors);
        targets
            .read_settings(&mut FileErrors::new(&tutorial_dir.join("settings.toml"), &mut errors));
        errors.pop().map_or_else(
            || Ok(Self { dir: dir.into(), lessons_dir: tutorial_dir.join("lessons"), targets }),
            Err,
        )
    }

    /// The slugs of all answers.
    pub fn slugs(&self) -> impl Iterator<Item = &str> {
        self.targets.slugs()
    }

    /// Checks an answer in all its languages, and under all its versions.
    #[must_use]
    pub fn check(&self, slug: &str) -> Report {
        let mut errors = Vec::new();
        let Some(folder) = Folder::open(&self.dir, slug, &self.targets, &mut errors) else {
            return Report { errors, ..Report::default() };
        };
        let mut values = Vec::new();
        let mut plan_file = FileErrors::new(&folder.plan_file(), &mut errors);
        if let Some(lesson) = &folder.plan.header.lesson {
            plan_file.ok(folder.plan.line_of("lesson"), self.check_lesson(lesson));
        }
        let mut shown = Vec::new();
        for scene in folder.plan.scenes.iter().filter(|_| folder.is_playable) {
            for (index, version) in scene.versions.iter().enumerate() {
                let playback = Playback::play(scene, *version, Lang::FIRST, &mut plan_file);
                let found = playback.iter().flat_map(|playback| &playback.values);
                values.extend(found.map(|value| format!("{} {value}", version.name())));
                shown.extend((index == 0).then_some(playback));
            }
        }
        let shown: Vec<Playback> = shown.into_iter().map_while(|playback| playback).collect();
        let answer = folder.answer(Lang::FIRST, &shown, &mut errors);
        for lang in Lang::ALL.into_iter().skip(1).filter(|lang| folder.text_file(*lang).exists()) {
            let translation = folder.answer(lang, &shown, &mut errors);
            let mut file = FileErrors::new(&folder.text_file(lang), &mut errors);
            for (one, other) in [(&answer, &translation), (&translation, &answer)] {
                for item in &citations(one) - &citations(other) {
                    file.push(0, Cause::Untranslated { lang: one.lang.id(), item });
                }
            }
        }
        Report { answer, values, errors }
    }

    fn check_lesson(&self, LessonLink { id, screen }: &LessonLink) -> Result<(), Cause> {
        let mut folders = fs::read_dir(&self.lessons_dir)?.flatten();
        let folder = folders
            .find(|entry| entry.file_name().to_string_lossy().starts_with(&format!("{id}-")));
        let folder = folder.ok_or_else(|| Cause::Unknown("lesson", id.clone()))?;
        let text = fs::read_to_string(folder.path().join("lesson.en.md"))?;
        match screen {
            Some(screen) if !text.contains(&format!("{{#{screen}}}")) => {
                Err(Cause::Unknown("screen", screen.clone()))
            }
            _ => Ok(()),
        }
    }
}

/// What every language of an answer must have.
fn citations(answer: &Answer) -> BTreeSet<String> {
    let sections = answer.sections.iter().map(|section| format!("the section `{}`", section.id));
    let blocks = answer.blocks().filter_map(|block| match block {
        Block::Paragraph(_) | Block::List(_) => None,
        Block::Command(lines) => Some(format!("the commands {lines:?}")),
        Block::Transcript(run) => Some(format!("the transcript of scene {}", run + 1)),
        Block::Real(index) => Some(format!("real transcript {}", index + 1)),
        Block::Mistake { run, .. } => Some(format!("a mistake that scene {} refutes", run + 1)),
        Block::Chart(_) => Some("the chart".into()),
    });
    let texts = answer.blocks().flat_map(Block::texts).chain([&answer.short, &answer.figure_note]);
    let spans = texts.flatten().filter_map(|span| match span {
        Span::Run { ask, .. } => Some(format!("the number `{ask}`")),
        Span::Fact { id, .. } => Some(format!("the fact `{id}`")),
        Span::Link { to, .. } if !to.starts_with("https:") => Some(format!("a link to `{to}`")),
        Span::Link { .. }
        | Span::Text { .. }
        | Span::Code { .. }
        | Span::Emphasis { .. }
        | Span::Term { .. } => None,
    });
    sections.chain(blocks).chain(spans).collect()
}
