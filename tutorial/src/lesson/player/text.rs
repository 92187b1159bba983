//! The text at a stop and on the way to it, and the values of the run that it quotes.

use std::collections::BTreeSet;

use slotscope_core::sim::World;

use super::{Player, Press, StopContent, run::holds};
use crate::{
    action::Filled,
    lesson::model::{ActionButton, Screen},
    text::{Span, Text},
};

impl Player {
    /// What is said while the world moves to this stop: never what was said before it, and nothing that is
    /// only so at its end.
    #[must_use]
    pub fn meanwhile(&self, stop: usize) -> Text {
        let Some(to) = self.stops.get(stop) else { return Text::new() };
        let from = stop.checked_sub(1).and_then(|at| self.stops.get(at).zip(self.presses.get(at)));
        let screen = self.screen(to);
        let told = |text: &Text| Some(text.clone()).filter(|text| !text.is_empty());
        // A press on the same screen is not the way to it.
        let of_way = from.is_none_or(|(from, _)| from.screen != to.screen);
        let of_way = told(&screen.meanwhile).filter(|_| of_way);
        let said = from.and_then(|(from, press)| match (press, to.face) {
            (Press::Deed(at, filled), _) => {
                let deed = self.screen(from).deeds.get(*at)?;
                told(&deed.meanwhile)
                    .or_else(|| of_way.clone())
                    .or_else(|| Some(named(deed, filled)))
            }
            (Press::Answer(_), StopContent::Answered { quiz, .. }) => {
                let quiz = screen.quizzes.get(quiz)?;
                told(&quiz.meanwhile).or_else(|| told(&quiz.question))
            }
            // A button that only leads on has a name, too: "Let time pass".
            (Press::On, _) => of_way.clone().or_else(|| {
                let deeds = &self.screen(from).deeds;
                deeds.iter().find(|deed| deed.task.is_none()).map(|deed| deed.label.clone())
            }),
            (Press::Answer(_) | Press::Again | Press::Line(_), _) => of_way.clone(),
        });
        said.unwrap_or_else(|| vec![Span::Text { text: screen.title.clone() }])
    }
}

/// What a button said, with what was picked.
fn named(deed: &ActionButton, filled: &Filled) -> Text {
    let mut said = deed.label.clone();
    if deed.blanks.iter().any(|blank| blank.picks) {
        said.extend(filled.iter().map(|(_, pick)| Span::Text { text: format!(" {pick}") }));
    }
    said
}

/// What can be read at a stop of this kind.
#[must_use]
pub fn texts(screen: &Screen, face: StopContent) -> Vec<&Text> {
    let mut all: Vec<&Text> = Vec::new();
    match face {
        StopContent::Asked(at) => {
            if at == 0 {
                all.extend(&screen.told);
            }
            if let Some(quiz) = screen.quizzes.get(at) {
                all.extend([&quiz.lead, &quiz.question]);
                all.extend(quiz.choices.iter().map(|choice| &choice.text));
            }
            return all;
        }
        StopContent::Answered { quiz, choice, right } => {
            if let Some(quiz) = screen.quizzes.get(quiz) {
                let wrong = right.is_some_and(|right| right != choice);
                all.extend(quiz.choices.get(choice).filter(|_| wrong).map(|choice| &choice.why));
                all.push(&quiz.rule);
            }
        }
        StopContent::Told => all.extend(&screen.told),
    }
    all.extend(screen.beats.iter().map(|beat| &beat.text));
    let tasks = screen.checks.iter().filter(|check| !check.clauses.is_empty() && !check.album);
    all.extend(tasks.map(|check| &check.words));
    all.extend(screen.deeds.iter().map(|deed| &deed.label));
    all.extend(screen.doors.iter().map(|door| &door.label));
    all.push(&screen.leaves_out);
    all
}

/// What the words at a stop ask of the run.
pub(super) fn asked(screen: &Screen, face: StopContent) -> BTreeSet<String> {
    let spans = texts(screen, face).into_iter().flatten();
    let asks = spans.filter_map(|span| match span {
        Span::Run { ask, .. } => Some(ask.clone()),
        _ => None,
    });
    // Not collected: that would bring a sort of its own.
    let mut all = BTreeSet::new();
    all.extend(asks);
    if !matches!(face, StopContent::Asked(_)) {
        all.extend(screen.beats.iter().map(|beat| beat.ask.clone()));
    }
    all
}

/// Blanks the sentences with an `if:`, but for the first one whose conditions all hold.
pub(super) fn blank(screen: &Screen, world: &World, numbers: &mut Vec<(String, String)>) {
    let mut is_said = false;
    for span in screen.told.iter().flatten() {
        let Span::Run { ask, .. } = span else { continue };
        let Some(all) = ask.strip_prefix("if:") else { continue };
        if !is_said && all.split(';').all(|one| matches!(holds(one.trim(), world), Ok(true))) {
            is_said = true;
        } else {
            numbers.push((ask.clone(), String::new()));
        }
    }
}
