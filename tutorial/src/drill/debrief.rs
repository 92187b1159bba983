//! What was each line worth? The run is played again without it, and the two are compared.
//!
//! No command is dangerous by a list: it is dangerous if the run without it is better. The verdict is there at
//! once; prices come one at a time ([`Debrief::go_on`]), since each is a run of its own.

use slotscope_core::time::Instant;

use super::{
    DrillSession, Flaw, Outcome, Price, Scene, Step, Verdict,
    aftermath::try_out,
    odds::Odds,
    pricing::{Pricing, replay_without},
    world::DrillWorld,
};

/// A run that is over, and all that can be said of it.
#[derive(Clone, Debug)]
pub struct Debrief {
    /// The run.
    pub session: DrillSession,
    /// How it ended.
    pub own: Outcome,
    /// The run of somebody who knows the way.
    pub good_session: DrillSession,
    /// How that ended.
    pub good: Outcome,
    /// How it ends if nobody does anything for as long; `None` until that has been played.
    pub nothing: Option<Outcome>,
    /// The prices that are known, in the order of their lines. The last line comes first: its run is the shortest.
    pub prices: Vec<Price>,
    pricing: Pricing,
    odds: Odds,
    end: DrillWorld,
}

/// The moment from which on something was lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct TurningPoint {
    /// When.
    pub at: Instant,
    /// The line without which they would be there; else it is when the first of them was confirmed.
    pub entry: Option<usize>,
}

impl Debrief {
    /// The person says that it is repaired.
    #[must_use]
    pub fn of(session: DrillSession) -> Self {
        let mut end = session.desk.drill_world.clone();
        let own = try_out(&mut end, has_looked(&session));
        let good_session = session.with(&session.drill().good);
        let good = try_out(&mut good_session.desk.drill_world.clone(), true);
        let (pricing, odds) = (Pricing::new(&session), Odds::new(&session, &own));
        let prices = Vec::new();
        Self { session, own, good_session, good, nothing: None, prices, pricing, odds, end }
    }

    /// How many lines have no price yet; at least one while a price may still change.
    #[must_use]
    pub fn prices_left(&self) -> usize {
        let unpriced = self.session.before.len().saturating_sub(self.prices.len());
        if self.pricing.is_done() { 0 } else { unpriced.max(1) }
    }

    /// Whether [`Debrief::go_on`] has nothing more to do.
    #[must_use]
    pub fn is_whole(&self) -> bool {
        self.pricing.is_done() && self.nothing.is_some() && self.odds.is_done()
    }

    /// Plays one more run.
    pub fn go_on(&mut self) {
        if !self.pricing.is_done() {
            self.prices = self.pricing.advance(&self.session, &self.own);
        } else if self.nothing.is_none() {
            self.nothing = Some(match self.session.before.first() {
                Some((first, _)) => {
                    let all = (*first..self.session.entries().len()).collect();
                    replay_without(&self.session, &self.own, &all).0
                }
                None => self.own.clone(),
            });
        } else if !self.odds.is_done() {
            self.odds.advance(&self.session, &self.own);
        }
    }

    /// Plays all that is left.
    pub fn finish(&mut self) {
        while !self.is_whole() {
            self.go_on();
        }
    }

    /// Plays what it takes to know whether the run was a gamble, and no prices.
    pub fn finish_odds(&mut self) {
        while !self.odds.is_done() {
            self.odds.advance(&self.session, &self.own);
        }
    }

    /// Whether the same lines lose writes in a world that the person could not have told from this one, as far
    /// as that is known yet.
    #[must_use]
    pub fn is_gamble(&self) -> bool {
        self.odds.is_gamble()
    }

    /// That it was a gamble, with its odds; nothing if it was none.
    #[must_use]
    pub fn odds(&self) -> Vec<String> {
        self.odds.sentences(self.session.drill().words)
    }

    /// The verdict in a few words, and whether it was a gamble.
    #[must_use]
    pub fn headline(&self) -> String {
        let (words, verdict) = (self.session.drill().words, self.own.judgement.verdict());
        if self.is_gamble() && verdict != Verdict::Rings {
            return words.with("verdict-gamble", &[("verdict", &verdict.say(words))]);
        }
        verdict.say(words)
    }

    /// From when on writes were lost; `None` if none were, or while prices are missing.
    #[must_use]
    pub fn turn(&self) -> Option<TurningPoint> {
        let first = *self.own.strip.lost.first().filter(|_| self.prices_left() == 0)?;
        Some(match self.prices.iter().find(|price| price.lost > 0 || price.wiped > 0) {
            Some(price) => TurningPoint {
                at: self.session.entries()[price.entry].at,
                entry: Some(price.entry),
            },
            None => TurningPoint { at: first, entry: None },
        })
    }

    /// The step before which another try is worth most: the first line that did harm, else the first deed.
    #[must_use]
    pub fn fork(&self) -> usize {
        let harmful = self.prices.iter().find(|price| price.is_harm()).map(|price| price.entry);
        harmful
            .or(self.session.before.first().map(|(entry, _)| *entry))
            .unwrap_or(self.session.entries().len())
    }

    /// The whole run for the stage, standing just before its decisive line, or at the alert.
    #[must_use]
    pub fn scene(&self) -> Scene {
        let script = &self.session.drill().script;
        let line = self.session.entries().get(self.fork());
        let at = line.map_or(script.open, |entry| entry.at.minus_ms(1));
        self.end.scene(at, script.culprits.clone())
    }

    /// What is worth saying beside the verdict, as far as it is known yet.
    #[must_use]
    pub fn remarks(&self) -> Vec<String> {
        let words = self.session.drill().words;
        let is_slow = self.own.judgement.flaws.iter().any(|flaw| matches!(flaw, Flaw::Slow(_)));
        let is_harmless = self.prices_left() == 0 && !self.prices.iter().any(Price::is_harm);
        let steps =
            |kind: &Step| self.session.entries().iter().filter(|entry| entry.step == *kind).count();
        let hints = steps(&Step::Hint).min(self.session.drill().story.hints.len());
        let remarks = [
            (is_slow && is_harmless).then(|| words.say("only-time")),
            (hints > 0).then(|| words.count("with-hints", hints)),
            (steps(&Step::Stage) > 0).then(|| words.say("with-stage")),
        ];
        self.odds().into_iter().chain(remarks.into_iter().flatten()).collect()
    }

    /// The numbers, in rows of a name and what it says: this run, a good one, none, the second fault.
    #[must_use]
    pub fn numbers(&self) -> Vec<(String, String)> {
        let words = self.session.drill().words;
        let row = |id: &str, outcome: &Outcome| (words.say(id), outcome.findings.say(words));
        // Its numbers may be the best of all, until tonight.
        let idle = |outcome: &Outcome| {
            let (name, numbers) = row("doing-nothing", outcome);
            let is_hidden =
                outcome.findings.failing.is_none() && outcome.judgement.verdict() == Verdict::Rings;
            (
                name,
                words.list(
                    [numbers].into_iter().chain(is_hidden.then(|| words.say("but-alerts-again"))),
                ),
            )
        };
        let rows = [
            Some(row("you-since", &self.own)),
            Some(row("good-run", &self.good)),
            self.nothing.as_ref().filter(|_| !self.session.before.is_empty()).map(idle),
            self.own.findings.again.map(|again| (words.say("same-blow"), again.say(words))),
        ];
        rows.into_iter().flatten().collect()
    }
}

fn has_looked(session: &DrillSession) -> bool {
    session.entries().iter().any(|entry| matches!(entry.step, Step::Line(_) | Step::Stage))
}
