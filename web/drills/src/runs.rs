//! How does an address become a run? Its steps are played; but what was played last is not played again.

use std::rc::Rc;

use slotscope_annex::drills::{OWN, Place};
use slotscope_tutorial::{
    Lang,
    drill::{Cast, Debrief, Drill, Folder, Opened, Shift, Source, Step, Tape, Words},
};

/// The last run and the last debrief.
#[derive(Debug, Default)]
pub struct Runs {
    shift: Option<Shift>,
    debrief: Option<Debrief>,
}

impl Runs {
    /// The run of a tape, or in words why there is none.
    pub(crate) fn shift(&mut self, tape: &Tape, lang: Lang) -> Result<&mut Shift, String> {
        let mut shift = match self.shift.take().filter(|shift| is_of(shift, tape, lang)) {
            Some(shift) => shift,
            None => Shift::begin(Rc::new(Drill::of_tape(tape, lang)?))?,
        };
        match tape.steps.strip_prefix(shift.tape(false).steps.as_slice()) {
            Some(rest) => drop(rest.iter().try_for_each(|step| shift.take(step.clone()).map(drop))),
            None => shift = shift.with(&tape.steps),
        }
        Ok(self.shift.insert(shift))
    }

    /// Its debrief, with the prices that are known so far.
    pub(crate) fn debrief(&mut self, tape: &Tape, lang: Lang) -> Result<&mut Debrief, String> {
        // A tape from outside may have steps that were refused: the run is what counts.
        let played = self.shift(tape, lang)?.tape(true);
        let is_same = |it: &Debrief| is_of(&it.shift, tape, lang) && it.shift.tape(true) == played;
        let debrief = match self.debrief.take().filter(is_same) {
            Some(debrief) => debrief,
            None => Debrief::of(self.shift(tape, lang)?.clone()),
        };
        Ok(self.debrief.insert(debrief))
    }
}

fn is_of(shift: &Shift, tape: &Tape, lang: Lang) -> bool {
    let Drill { source, cast, words, .. } = shift.drill();
    (source, cast, words.0) == (&tape.source, &tape.cast, lang)
}

/// The tape of a packed run, and whether all of it could be read; or in words why there is none.
pub(crate) fn unpacked(run: &str, words: Words) -> Result<(Tape, bool), String> {
    match Tape::open(run) {
        Opened::Whole(tape) => Ok((tape, true)),
        Opened::Partial(tape) => Ok((tape, false)),
        Opened::Later => Err(words.say("page-link-later")),
        Opened::Damaged => Err(words.say("page-link-damaged")),
    }
}

/// A drill as it is played for the first time, by its number.
pub(crate) fn first_play(name: &str, words: Words) -> Result<Tape, String> {
    let folder =
        Folder::named(name).ok_or_else(|| words.with("no-such-drill", &[("name", &name)]))?;
    Ok(untouched(Source::Folder(folder.id), Cast::default()))
}

pub(crate) const fn untouched(source: Source, cast: Cast) -> Tape {
    Tape { source, cast, steps: Vec::new(), is_done: false }
}

/// What a drill is called in an address.
pub(crate) fn number(source: &Source) -> String {
    match source {
        Source::Folder(id) => Folder { id: id.clone(), files: Vec::new() }.number().into(),
        Source::Own(_) => OWN.into(),
    }
}

pub(crate) fn place(tape: &Tape) -> Place {
    Place { id: Some(number(&tape.source)), run: Some(tape.packed()) }
}

pub(crate) fn fragment(tape: &Tape) -> String {
    format!("#/drills/{}?run={}", number(&tape.source), tape.packed())
}

/// The typed ones among steps.
pub(crate) fn lines<'a>(steps: impl IntoIterator<Item = &'a Step>) -> Vec<String> {
    let line = |step: &Step| match step {
        Step::Line(line) => Some(line.clone()),
        Step::Wait(_) | Step::Hint | Step::Stage => None,
    };
    steps.into_iter().filter_map(line).collect()
}
