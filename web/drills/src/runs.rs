//! How does an address become a run? Its steps are played; but what was played last is not played again.

use std::rc::Rc;

use slotscope_annex::drills::{DrillAddress, OWN};
use slotscope_tutorial::{
    Lang,
    drill::{
        Debrief, Drill, DrillSession, Folder, Messages, Opened, Recording, Source, Step, Variant,
    },
};

/// The last run and the last debrief.
#[derive(Debug, Default)]
pub struct Runs {
    session: Option<DrillSession>,
    debrief: Option<Debrief>,
}

impl Runs {
    /// The run of a recording, or in words why there is none.
    pub(crate) fn session(
        &mut self,
        recording: &Recording,
        lang: Lang,
    ) -> Result<&mut DrillSession, String> {
        let mut session =
            match self.session.take().filter(|session| is_of(session, recording, lang)) {
                Some(session) => session,
                None => DrillSession::begin(Rc::new(Drill::of_recording(recording, lang)?))?,
            };
        match recording.steps.strip_prefix(session.recording(false).steps.as_slice()) {
            Some(rest) => {
                drop(rest.iter().try_for_each(|step| session.take(step.clone()).map(drop)));
            }
            None => session = session.with(&recording.steps),
        }
        Ok(self.session.insert(session))
    }

    /// Its debrief, with the prices that are known so far.
    pub(crate) fn debrief(
        &mut self,
        recording: &Recording,
        lang: Lang,
    ) -> Result<&mut Debrief, String> {
        // A recording from outside may have steps that were refused: the run is what counts.
        let played = self.session(recording, lang)?.recording(true);
        let is_same = |it: &Debrief| {
            is_of(&it.session, recording, lang) && it.session.recording(true) == played
        };
        let debrief = match self.debrief.take().filter(is_same) {
            Some(debrief) => debrief,
            None => Debrief::of(self.session(recording, lang)?.clone()),
        };
        Ok(self.debrief.insert(debrief))
    }
}

fn is_of(session: &DrillSession, recording: &Recording, lang: Lang) -> bool {
    let Drill { source, variant, words, .. } = session.drill();
    (source, variant, words.0) == (&recording.source, &recording.variant, lang)
}

/// The recording of a packed run, and whether all of it could be read; or in words why there is none.
pub(crate) fn unpacked(run: &str, words: Messages) -> Result<(Recording, bool), String> {
    match Recording::open(run) {
        Opened::Whole(recording) => Ok((recording, true)),
        Opened::Partial(recording) => Ok((recording, false)),
        Opened::Later => Err(words.say("page-link-later")),
        Opened::Damaged => Err(words.say("page-link-damaged")),
    }
}

/// A drill as it is played for the first time, by its number.
pub(crate) fn first_play(name: &str, words: Messages) -> Result<Recording, String> {
    let folder =
        Folder::named(name).ok_or_else(|| words.with("no-such-drill", &[("name", &name)]))?;
    Ok(untouched(Source::Folder(folder.id), Variant::default()))
}

pub(crate) const fn untouched(source: Source, variant: Variant) -> Recording {
    Recording { source, variant, steps: Vec::new(), is_done: false }
}

/// What a drill is called in an address.
pub(crate) fn number(source: &Source) -> String {
    match source {
        Source::Folder(id) => Folder { id: id.clone(), files: Vec::new() }.number().into(),
        Source::Own(_) => OWN.into(),
    }
}

pub(crate) fn place(recording: &Recording) -> DrillAddress {
    DrillAddress { id: Some(number(&recording.source)), run: Some(recording.packed()) }
}

pub(crate) fn fragment(recording: &Recording) -> String {
    format!("#/drills/{}?run={}", number(&recording.source), recording.packed())
}

/// The typed ones among steps.
pub(crate) fn lines<'a>(steps: impl IntoIterator<Item = &'a Step>) -> Vec<String> {
    let line = |step: &Step| match step {
        Step::Line(line) => Some(line.clone()),
        Step::Wait(_) | Step::Hint | Step::Stage => None,
    };
    steps.into_iter().filter_map(line).collect()
}
