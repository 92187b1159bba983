//! The state of the speaker's window, which stays on the laptop while the other window is on the projector.
//!
//! The window shows the notes for the projector's screen, and the answers before the class sees them.

use std::collections::BTreeMap;

use slotscope_tutorial::{
    Lang,
    class::{
        notes::{NoteText, Notes, ScreenNotes},
        protocol::{Facts, Tally, drill_number},
    },
};

use super::{
    format::keep_order,
    teacher::{Action, Snapshot},
};
use crate::model::FrameState;

/// Clicks on new answers are ignored for this long, so that a double click on "Next" does not choose one.
const ANSWER_DELAY_MS: u64 = 800;

/// An event in the speaker's window.
#[derive(Clone, Debug)]
pub enum Msg {
    /// The speaker did something.
    Action(Action),
    /// The projector's state has changed.
    Snapshot(Box<Snapshot>),
    /// The result of [`Cmd::LoadNotes`].
    NotesLoaded(String, Notes),
    /// The version-dependent facts have arrived.
    FactsLoaded(Facts),
    /// The pointer entered or left the list of proposals.
    HoverProposals(bool),
}

/// A side effect for the component to execute.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cmd {
    /// Sends an action to the projector window.
    Send(Action),
    /// Fetches the notes of the lesson with this id.
    LoadNotes(String),
    /// Scrolls up to the notes.
    ScrollToTop,
    /// Downloads the results.
    SaveResults,
}

/// The state of the speaker's window.
#[derive(Debug, Default)]
pub struct Speaker {
    /// The speaker's language.
    pub lang: Lang,
    /// The projector's state. During an animation, `frame` stays at the previous screen.
    pub projector: Snapshot,
    /// The students' proposals, in display order.
    pub proposals: Vec<Tally>,
    /// When the first lesson or the current drill started, in Unix milliseconds.
    pub started_ms: Option<u64>,
    /// By lesson id. Empty while loading.
    notes: BTreeMap<String, Notes>,
    facts: Facts,
    answers_since_ms: u64,
    is_hovering_proposals: bool,
}

impl Speaker {
    /// The state before the first snapshot.
    #[must_use]
    pub fn new(lang: Lang) -> Self {
        Self { lang, ..Self::default() }
    }

    /// Applies a message at the Unix time `now_ms`, and returns its side effects.
    pub fn update(&mut self, msg: Msg, now_ms: u64) -> Vec<Cmd> {
        match msg {
            Msg::Action(Action::Answer(_)) if now_ms <= self.answers_since_ms + ANSWER_DELAY_MS => {
            }
            // Saved from this window, the download does not appear on the projector.
            Msg::Action(Action::SaveResults) => return vec![Cmd::SaveResults],
            Msg::Action(action) => return vec![Cmd::Send(action)],
            Msg::Snapshot(snapshot) => return self.on_snapshot(*snapshot, now_ms),
            Msg::NotesLoaded(lesson, notes) => {
                self.notes.insert(lesson, notes);
            }
            Msg::FactsLoaded(facts) => self.facts = facts,
            Msg::HoverProposals(is_hovering) => self.is_hovering_proposals = is_hovering,
        }
        Vec::new()
    }

    /// The notes for the projector's screen.
    #[must_use]
    pub fn current_notes(&self) -> Option<&ScreenNotes> {
        let lesson = self.projector.frame.lesson.as_ref()?;
        self.notes.get(&lesson.id)?.get(&lesson.screen, lesson.phase)
    }

    /// The lines of the facts that a note links to.
    pub fn fact_lines<'a>(&'a self, note: &'a NoteText) -> impl Iterator<Item = &'a String> {
        note.facts.iter().filter_map(|id| self.facts.0.get(id)?.get(self.lang.id())).flatten()
    }

    /// Whether the projector shows the start page or the course map.
    #[must_use]
    pub fn is_before_class(&self) -> bool {
        matches!(self.projector.frame.fragment.as_str(), "#/" | "#/learn")
    }

    fn on_snapshot(&mut self, snapshot: Snapshot, now_ms: u64) -> Vec<Cmd> {
        let mut proposals = snapshot.class.drill.clone().unwrap_or_default().proposals;
        if self.is_hovering_proposals {
            keep_order(&mut proposals, &self.proposals);
        }
        self.proposals = proposals;
        let previous = std::mem::replace(&mut self.projector, snapshot);
        if previous.answers != self.projector.answers {
            self.answers_since_ms = now_ms;
        }
        let frame = &self.projector.frame;
        if frame.lesson.as_ref().is_some_and(|lesson| lesson.is_animating) {
            self.projector.frame = previous.frame;
            return Vec::new();
        }
        let drill = drill_number(&frame.fragment);
        let has_drill_changed = drill != drill_number(&previous.frame.fragment);
        // A drill's notes count minutes from its own start. Lessons share one clock until the map is shown.
        if drill.is_some() && has_drill_changed {
            self.started_ms = Some(now_ms);
        } else if frame.lesson.is_some() {
            self.started_ms.get_or_insert(now_ms);
        } else if self.is_before_class() {
            self.started_ms = None;
        }
        let mut cmds = Vec::new();
        if has_drill_changed || screen_id(frame) != screen_id(&previous.frame) {
            cmds.push(Cmd::ScrollToTop);
        }
        if let Some(lesson) =
            frame.lesson.as_ref().filter(|lesson| !self.notes.contains_key(&lesson.id))
        {
            self.notes.insert(lesson.id.clone(), Notes::default());
            cmds.push(Cmd::LoadNotes(lesson.id.clone()));
        }
        cmds
    }
}

fn screen_id(frame: &FrameState) -> Option<&str> {
    frame.lesson.as_ref().map(|lesson| lesson.screen.as_str())
}

#[cfg(test)]
mod tests {
    use slotscope_tutorial::class::notes::Phase;

    use super::*;
    use crate::class::tests::lesson_frame;

    fn snapshot(frame: FrameState) -> Msg {
        Msg::Snapshot(Box::new(Snapshot {
            frame,
            answers: vec!["Yes".into()],
            ..Snapshot::default()
        }))
    }

    #[test]
    fn notes_are_loaded_once_and_stay_during_an_animation() {
        let mut speaker = Speaker::new(Lang::En);
        let cmds = speaker.update(snapshot(lesson_frame(Phase::Asked)), 5);
        assert_eq!(cmds, [Cmd::ScrollToTop, Cmd::LoadNotes("09".into())]);
        speaker.update(
            Msg::NotesLoaded("09".into(), Notes::parse("at first asked\nsay Hi").unwrap()),
            6,
        );
        let mut animating = lesson_frame(Phase::Answered);
        animating.lesson.as_mut().unwrap().is_animating = true;
        speaker.update(snapshot(animating), 7);
        assert!(speaker.current_notes().is_some());
        assert_eq!(speaker.update(snapshot(lesson_frame(Phase::Answered)), 8), []);
        assert_eq!((speaker.current_notes(), speaker.started_ms), (None, Some(5)));
    }

    #[test]
    fn a_double_click_does_not_answer_the_next_question() {
        let mut speaker = Speaker::new(Lang::En);
        speaker.update(snapshot(lesson_frame(Phase::Asked)), 5000);
        assert_eq!(speaker.update(Msg::Action(Action::Answer(0)), 5200), []);
        assert_eq!(
            speaker.update(Msg::Action(Action::Answer(0)), 6000),
            [Cmd::Send(Action::Answer(0))]
        );
    }
}
