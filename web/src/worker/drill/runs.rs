//! Caches the last run and the last debrief, so that a job plays only the steps that are new.

use std::rc::Rc;

use slotscope_tutorial::{
    Lang,
    drill::{Debrief, Drill, DrillSession, Recording},
};

use super::DrillError;

#[derive(Debug, Default)]
pub(crate) struct RunCache {
    session: Option<DrillSession>,
    debrief: Option<Debrief>,
}

impl RunCache {
    /// Plays a recording, up to the first step that is rejected.
    pub(crate) fn session(
        &mut self,
        recording: &Recording,
        lang: Lang,
    ) -> Result<&mut DrillSession, DrillError> {
        let mut session =
            match self.session.take().filter(|session| is_same_drill(session, recording, lang)) {
                Some(session) => session,
                None => {
                    let drill =
                        Drill::from_recording(recording, lang).map_err(DrillError::setup)?;
                    DrillSession::start(Rc::new(drill)).map_err(DrillError::setup)?
                }
            };
        match recording.steps.strip_prefix(session.recording(false).steps.as_slice()) {
            Some(rest) => {
                drop(rest.iter().try_for_each(|step| session.execute(step.clone()).map(drop)));
            }
            None => session = session.replay(&recording.steps),
        }
        Ok(self.session.insert(session))
    }

    /// The debrief of a recording, with the prices that have been computed so far.
    pub(crate) fn debrief(
        &mut self,
        recording: &Recording,
        lang: Lang,
    ) -> Result<&mut Debrief, DrillError> {
        // A link may contain steps that are rejected, so compare the steps that were played.
        let played = self.session(recording, lang)?.recording(true);
        let is_same = |cached: &Debrief| {
            is_same_drill(&cached.session, recording, lang)
                && cached.session.recording(true) == played
        };
        let debrief = match self.debrief.take().filter(is_same) {
            Some(debrief) => debrief,
            None => Debrief::new(self.session(recording, lang)?.clone()),
        };
        Ok(self.debrief.insert(debrief))
    }
}

fn is_same_drill(session: &DrillSession, recording: &Recording, lang: Lang) -> bool {
    let Drill { source, variant, messages: words, .. } = session.drill();
    (source, variant, words.0) == (&recording.source, &recording.variant, lang)
}
