//! The debrief: the verdict, and the effect of each line, found by replaying the run without it.
//!
//! There is no list of dangerous commands: a line is harmful if the run is better without it. The
//! verdict is available immediately. Each effect takes a replay, so [`Debrief::advance`] computes
//! them one at a time.

use slotscope_core::time::Instant;

use super::{
    DrillSession, Flaw, LineEffect, Outcome, Scene, Step, Verdict,
    attribution::{Attribution, replay_without},
    gamble::GambleCheck,
    outcome::close_alert,
    world::DrillWorld,
};

/// A finished run and its analysis.
#[derive(Clone, Debug)]
pub struct Debrief {
    /// The run.
    pub session: DrillSession,
    /// The outcome of the run.
    pub outcome: Outcome,
    /// The run of the model solution.
    pub solution_session: DrillSession,
    /// The outcome of the model solution.
    pub solution_outcome: Outcome,
    /// The outcome of doing nothing for the same time; `None` until that has been replayed.
    pub idle_outcome: Option<Outcome>,
    /// The effects computed so far, in line order. They are computed from the last line backwards.
    pub effects: Vec<LineEffect>,
    attribution: Attribution,
    gamble: GambleCheck,
    end: DrillWorld,
}

/// The point in a run at which writes were lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct TurningPoint {
    /// The time of the line, or else the time at which the first lost write was acknowledged.
    pub at: Instant,
    /// The entry of the line that caused the loss, if one did.
    pub entry: Option<usize>,
}

impl Debrief {
    /// Closes the alert and judges the run.
    #[must_use]
    pub fn new(session: DrillSession) -> Self {
        let mut end = session.state.drill_world.clone();
        let outcome = close_alert(&mut end, has_looked(&session));
        let good_session = session.replay(&session.drill().solution);
        let good = close_alert(&mut good_session.state.drill_world.clone(), true);
        let (attribution, gamble) =
            (Attribution::new(&session), GambleCheck::new(&session, &outcome));
        let effects = Vec::new();
        Self {
            session,
            outcome,
            solution_session: good_session,
            solution_outcome: good,
            idle_outcome: None,
            effects,
            attribution,
            gamble,
            end,
        }
    }

    /// The number of lines whose effect is unknown; at least one while an effect may still change.
    #[must_use]
    pub fn effects_left(&self) -> usize {
        let pending = self.session.checkpoints.len().saturating_sub(self.effects.len());
        if self.attribution.is_done() { 0 } else { pending.max(1) }
    }

    /// Whether [`Debrief::advance`] has nothing more to do.
    #[must_use]
    pub fn is_complete(&self) -> bool {
        self.attribution.is_done() && self.idle_outcome.is_some() && self.gamble.is_done()
    }

    /// Runs the next replay.
    pub fn advance(&mut self) {
        if !self.attribution.is_done() {
            self.effects = self.attribution.advance(&self.session, &self.outcome);
        } else if self.idle_outcome.is_none() {
            self.idle_outcome = Some(match self.session.checkpoints.first() {
                Some((first, _)) => {
                    let all = (*first..self.session.entries().len()).collect();
                    replay_without(&self.session, &self.outcome, &all).0
                }
                None => self.outcome.clone(),
            });
        } else if !self.gamble.is_done() {
            self.gamble.advance(&self.session, &self.outcome);
        }
    }

    /// Runs all remaining replays.
    pub fn finish(&mut self) {
        while !self.is_complete() {
            self.advance();
        }
    }

    /// Runs only the replays that decide whether the run was a gamble.
    pub fn finish_gamble_check(&mut self) {
        while !self.gamble.is_done() {
            self.gamble.advance(&self.session, &self.outcome);
        }
    }

    /// Whether the same lines are known to lose writes in a simulation that would have looked the
    /// same to the user.
    #[must_use]
    pub fn is_gamble(&self) -> bool {
        self.gamble.is_gamble()
    }

    /// The sentences about a gamble and its odds; empty if the run was not a gamble.
    #[must_use]
    pub fn gamble_remarks(&self) -> Vec<String> {
        self.gamble.sentences(self.session.drill().messages)
    }

    /// The verdict in a few words, and whether it was a gamble.
    #[must_use]
    pub fn headline(&self) -> String {
        let (messages, verdict) = (self.session.drill().messages, self.outcome.judgement.verdict());
        if self.is_gamble() && verdict != Verdict::Unresolved {
            return messages.format("verdict-gamble", &[("verdict", &verdict.label(messages))]);
        }
        verdict.label(messages)
    }

    /// The point at which writes were lost; `None` if none were, or while effects are missing.
    #[must_use]
    pub fn turning_point(&self) -> Option<TurningPoint> {
        let first = *self.outcome.timeline.lost.first().filter(|_| self.effects_left() == 0)?;
        Some(match self.effects.iter().find(|effect| effect.lost > 0 || effect.wiped > 0) {
            Some(effect) => TurningPoint {
                at: self.session.entries()[effect.entry].at,
                entry: Some(effect.entry),
            },
            None => TurningPoint { at: first, entry: None },
        })
    }

    /// The best step to retry from: the first harmful line, or else the first change.
    #[must_use]
    pub fn retry_index(&self) -> usize {
        let harmful =
            self.effects.iter().find(|effect| effect.is_harmful()).map(|effect| effect.entry);
        harmful
            .or(self.session.checkpoints.first().map(|(entry, _)| *entry))
            .unwrap_or(self.session.entries().len())
    }

    /// The whole run for the page to draw, positioned just before the decisive line, or at the
    /// alert.
    #[must_use]
    pub fn scene(&self) -> Scene {
        let script = &self.session.drill().script;
        let line = self.session.entries().get(self.retry_index());
        let at = line.map_or(script.alert_at, |entry| entry.at.minus_ms(1));
        self.end.scene(at, script.culprits.clone())
    }

    /// The remarks that accompany the verdict, as far as they are known yet.
    #[must_use]
    pub fn remarks(&self) -> Vec<String> {
        let messages = self.session.drill().messages;
        let is_slow =
            self.outcome.judgement.flaws.iter().any(|flaw| matches!(flaw, Flaw::TooManyErrors(_)));
        let is_harmless =
            self.effects_left() == 0 && !self.effects.iter().any(LineEffect::is_harmful);
        let steps =
            |kind: &Step| self.session.entries().iter().filter(|entry| entry.step == *kind).count();
        let hints = steps(&Step::Hint).min(self.session.drill().story.hints.len());
        let remarks = [
            (is_slow && is_harmless).then(|| messages.text("only-time")),
            (hints > 0).then(|| messages.count("with-hints", hints)),
            (steps(&Step::Stage) > 0).then(|| messages.text("with-stage")),
        ];
        self.gamble_remarks().into_iter().chain(remarks.into_iter().flatten()).collect()
    }

    /// Labelled rows with the impact of this run, the model solution, doing nothing, and the second
    /// fault.
    #[must_use]
    pub fn impact_rows(&self) -> Vec<(String, String)> {
        let messages = self.session.drill().messages;
        let row =
            |id: &str, outcome: &Outcome| (messages.text(id), outcome.findings.describe(messages));
        // Doing nothing may have the best numbers and still leave the cause in place.
        let idle = |outcome: &Outcome| {
            let (name, numbers) = row("doing-nothing", outcome);
            let is_hidden = outcome.findings.failing.is_none()
                && outcome.judgement.verdict() == Verdict::Unresolved;
            (
                name,
                messages.join_phrases(
                    [numbers]
                        .into_iter()
                        .chain(is_hidden.then(|| messages.text("but-alerts-again"))),
                ),
            )
        };
        let rows = [
            Some(row("you-since", &self.outcome)),
            Some(row("good-run", &self.solution_outcome)),
            self.idle_outcome.as_ref().filter(|_| !self.session.checkpoints.is_empty()).map(idle),
            self.outcome
                .findings
                .second_fault
                .map(|again| (messages.text("second-fault"), again.describe(messages))),
        ];
        rows.into_iter().flatten().collect()
    }
}

fn has_looked(session: &DrillSession) -> bool {
    session.entries().iter().any(|entry| matches!(entry.step, Step::Line(_) | Step::Stage))
}
