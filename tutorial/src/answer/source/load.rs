//! Loads answers from their folders, and plays each scene under the version that its page shows.

use std::path::{Path, PathBuf};

use super::{
    error::{AnswerError, FileErrors},
    links::LinkTargets,
    plan::{AnswerPlan, parse_name},
    play::Playback,
    real, sweep,
    text::TextParser,
};
use crate::{Lang, answer::model::Answer};

/// Loads the answers in `dir`, sorted by their `order`.
///
/// # Errors
/// The first error in a source file or a run.
pub fn load_dir(dir: &Path, lang: Lang) -> Result<Vec<Answer>, AnswerError> {
    let (answers, errors) = load_each(dir, lang);
    errors.into_iter().next().map_or(Ok(answers), Err)
}

/// Like [`load_dir`], but leaves out the answers with errors, and returns all errors.
#[must_use]
pub fn load_each(dir: &Path, lang: Lang) -> (Vec<Answer>, Vec<AnswerError>) {
    let (mut answers, mut errors) = (Vec::new(), Vec::new());
    let targets = LinkTargets::scan(dir, &mut errors);
    for slug in targets.slugs() {
        let errors_before = errors.len();
        if let Some(folder) = Folder::open(dir, slug, &targets, &mut errors) {
            let playbacks = folder.play(lang, &mut errors);
            let answer = folder.answer(lang, &playbacks, &mut errors);
            answers.extend((errors.len() == errors_before).then_some(answer));
        }
    }
    answers.sort_by_key(|answer| answer.order);
    let loaded: Vec<String> = answers.iter().map(|answer| answer.slug.clone()).collect();
    for answer in &mut answers {
        answer.related.retain(|slug| loaded.contains(slug));
    }
    (answers, errors)
}

/// The folder of one answer, with its plan parsed.
pub(super) struct Folder<'a> {
    path: PathBuf,
    targets: &'a LinkTargets,
    pub(super) plan: AnswerPlan,
    /// A script with a malformed row is not played, because its other rows would fail too.
    pub(super) is_playable: bool,
}

impl<'a> Folder<'a> {
    pub(super) fn open(
        dir: &Path,
        slug: &str,
        targets: &'a LinkTargets,
        errors: &mut Vec<AnswerError>,
    ) -> Option<Self> {
        let (path, errors_before) = (dir.join(slug), errors.len());
        let slug = FileErrors::new(&path, errors).ok(0, parse_name(slug))?;
        let plan_file = path.join("plan.txt");
        let mut file = FileErrors::new(&plan_file, errors);
        let mut plan = AnswerPlan::parse(&file.read()?, &mut file);
        let is_playable = errors.len() == errors_before;
        plan.header.slug = slug;
        for related in &plan.header.related {
            FileErrors::new(&plan_file, errors)
                .ok(plan.line_of("related"), targets.answer_path(related));
        }
        for name in &plan.real {
            let mut file = FileErrors::new(&path.join(format!("{name}.txt")), errors);
            plan.header.real.extend(real::load(name, &mut file));
        }
        Some(Self { path, targets, plan, is_playable })
    }

    pub(super) fn plan_file(&self) -> PathBuf {
        self.path.join("plan.txt")
    }

    pub(super) fn text_file(&self, lang: Lang) -> PathBuf {
        self.path.join(format!("answer.{}.md", lang.id()))
    }

    /// Plays the scenes, up to the first whose world cannot be built.
    fn play(&self, lang: Lang, errors: &mut Vec<AnswerError>) -> Vec<Playback> {
        let mut file = FileErrors::new(&self.plan_file(), errors);
        let scenes = self.plan.scenes.iter().filter(|_| self.is_playable);
        scenes
            .map_while(|scene| Playback::play(scene, scene.versions[0], lang, &mut file))
            .collect()
    }

    /// Combines the text and the runs. The answer is incomplete if there are errors.
    pub(super) fn answer(
        &self,
        lang: Lang,
        playbacks: &[Playback],
        errors: &mut Vec<AnswerError>,
    ) -> Answer {
        let lang = if self.text_file(lang).exists() { lang } else { Lang::FIRST };
        let mut answer = Answer { lang, ..self.plan.header.clone() };
        let data = Some(self.path.join(sweep::FILE_NAME)).filter(|file| file.exists());
        let parser = TextParser {
            answer: &mut answer,
            plan: &self.plan,
            targets: self.targets,
            playback: playbacks.first(),
            chart: data.and_then(|file| sweep::load(&mut FileErrors::new(&file, errors))),
            errors: FileErrors::new(&self.text_file(lang), errors),
        };
        let mut captions = parser.parse().unwrap_or_default();
        for (scene, playback) in self.plan.scenes.iter().zip(playbacks) {
            let id = if answer.runs.is_empty() {
                answer.slug.clone()
            } else {
                format!("{}--{}", answer.slug, scene.name)
            };
            let mut run = playback.to_run(id, &answer);
            // The first scene takes all captions, so the others keep no frames.
            run.frames.truncate(captions.len());
            for (frame, caption) in run.frames.iter_mut().zip(captions.drain(..)) {
                frame.caption = caption;
            }
            answer.runs.push(run);
        }
        answer
    }
}
