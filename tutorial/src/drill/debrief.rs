//! What was each line worth? The run is played again without it, and the two are compared.
//!
//! No command is dangerous by a list: it is dangerous if the run without it is better. The verdict is there at
//! once; prices come one at a time ([`Debrief::go_on`]), since each is a run of its own.

use slotscope_core::time::Instant;

use super::{
    Flaw, Outcome, Scene, Shift, Step, Verdict, Words, night::Night, shift::Desk, trial::try_out,
};

/// Any change moves messages by microseconds, and so an election by some writes: fewer errors than this are chance.
const CHANCE_ERRORS: u64 = 5;
const CHANCE_LOST: i64 = 3;
/// How often the same lines are played with other luck.
const LUCKS: u64 = 2;

/// A run that is over, and all that can be said of it.
#[derive(Clone, Debug)]
pub struct Debrief {
    /// The run.
    pub shift: Shift,
    /// How it ended.
    pub own: Outcome,
    /// The run of somebody who knows the way.
    pub good_shift: Shift,
    /// How that ended.
    pub good: Outcome,
    /// How it ends if nobody does anything for as long; `None` until that has been played.
    pub nothing: Option<Outcome>,
    /// The prices that are known, in the order of their lines. The last line comes first: its run is the shortest.
    pub prices: Vec<Price>,
    /// The most writes that the same lines lose with other luck, if that is more than they may.
    pub unlucky: Option<u64>,
    lucks: u64,
    end: Night,
}

/// What one line did, all in all.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Price {
    /// Which of the run's entries it is.
    pub entry: usize,
    /// So many more writes failed because of it; fewer if negative.
    pub errors: i64,
    /// So many more are gone because of it; fewer if negative.
    pub lost: i64,
    /// Of so many writes that are gone either way, it has destroyed the last copy.
    pub wiped: u64,
    /// The worst thing, beside those numbers, that is only so without it.
    pub spared: Option<Flaw>,
    /// The worst thing that is only so with it.
    pub caused: Option<Flaw>,
}

/// The moment from which on something was lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Turn {
    /// When.
    pub at: Instant,
    /// The line without which they would be there; else it is when the first of them was confirmed.
    pub entry: Option<usize>,
}

impl Debrief {
    /// The person says that it is repaired.
    #[must_use]
    pub fn of(shift: Shift) -> Self {
        let mut end = shift.desk.night.clone();
        let own = try_out(&mut end, has_looked(&shift));
        let good_shift = shift.with(&shift.drill().good);
        let good = try_out(&mut good_shift.desk.night.clone(), true);
        let lucks = if shift.before.is_empty() || own.judgement.verdict() != Verdict::Quiet {
            0
        } else {
            LUCKS
        };
        Self {
            shift,
            own,
            good_shift,
            good,
            nothing: None,
            prices: Vec::new(),
            unlucky: None,
            lucks,
            end,
        }
    }

    /// How many lines have no price yet.
    #[must_use]
    pub const fn prices_left(&self) -> usize {
        self.shift.before.len() - self.prices.len()
    }

    /// Whether [`Debrief::go_on`] has nothing more to do.
    #[must_use]
    pub const fn is_whole(&self) -> bool {
        self.prices_left() == 0 && self.nothing.is_some() && self.lucks == 0
    }

    /// Plays one more run.
    pub fn go_on(&mut self) {
        if let Some((entry, before)) =
            self.prices_left().checked_sub(1).map(|at| &self.shift.before[at])
        {
            let without = self.played(Desk::clone(before), entry + 1);
            self.prices.insert(0, Price::of(*entry, &self.own, &without));
        } else if self.nothing.is_none() {
            self.nothing = Some(match self.shift.before.first() {
                Some((_, before)) => self.played(Desk::clone(before), self.shift.entries().len()),
                None => self.own.clone(),
            });
        } else if let (1.., Some((entry, before))) = (self.lucks, self.shift.before.first()) {
            let mut desk = Desk::clone(before);
            desk.night.world.change_luck(self.lucks);
            let lost = self.played(desk, *entry).findings.felt.lost;
            let is_worse = lost > self.shift.drill().script.rules.lost_max;
            self.unlucky = self.unlucky.max(is_worse.then_some(lost));
            self.lucks -= 1;
        }
    }

    /// The steps from `first` on, each at its time, from this state.
    fn played(&self, mut desk: Desk, first: usize) -> Outcome {
        for entry in &self.shift.entries()[first..] {
            desk.night.go_to(entry.at);
            if matches!(entry.step, Step::Line(_)) {
                desk.take(&entry.step);
            }
        }
        desk.night.go_to(self.own.left_at);
        try_out(&mut desk.night, true)
    }

    /// From when on writes were lost; `None` if none were, or while prices are missing.
    #[must_use]
    pub fn turn(&self) -> Option<Turn> {
        let first = *self.own.strip.lost.first().filter(|_| self.prices_left() == 0)?;
        Some(match self.prices.iter().find(|price| price.lost > 0 || price.wiped > 0) {
            Some(price) => {
                Turn { at: self.shift.entries()[price.entry].at, entry: Some(price.entry) }
            }
            None => Turn { at: first, entry: None },
        })
    }

    /// The step before which another try is worth most: the first line that did harm, else the first deed.
    #[must_use]
    pub fn fork(&self) -> usize {
        let harmful = self.prices.iter().find(|price| price.is_harm()).map(|price| price.entry);
        harmful
            .or(self.shift.before.first().map(|(entry, _)| *entry))
            .unwrap_or(self.shift.entries().len())
    }

    /// The whole run for the stage, standing just before its decisive line, or at the alert.
    #[must_use]
    pub fn scene(&self) -> Scene {
        let script = &self.shift.drill().script;
        let line = self.shift.entries().get(self.fork());
        let at = line.map_or(script.open, |entry| entry.at.minus_ms(1));
        self.end.scene(at, script.culprits.clone())
    }

    /// What is worth saying beside the verdict, as far as it is known yet.
    #[must_use]
    pub fn remarks(&self) -> Vec<String> {
        let words = self.shift.drill().words;
        let is_slow = self.own.judgement.flaws.iter().any(|flaw| matches!(flaw, Flaw::Slow(_)));
        let is_harmless = self.prices_left() == 0 && !self.prices.iter().any(Price::is_harm);
        let steps =
            |kind: &Step| self.shift.entries().iter().filter(|entry| entry.step == *kind).count();
        let hints = steps(&Step::Hint).min(self.shift.drill().story.hints.len());
        let remarks = [
            (is_slow && is_harmless).then(|| words.say("only-time")),
            self.unlucky.map(|lost| words.count("lucky", lost)),
            (hints > 0).then(|| words.count("with-hints", hints)),
            (steps(&Step::Stage) > 0).then(|| words.say("with-stage")),
        ];
        remarks.into_iter().flatten().collect()
    }

    /// The numbers, in rows of a name and what it says: this run, a good one, none, the second blow.
    #[must_use]
    pub fn numbers(&self) -> Vec<(String, String)> {
        let words = self.shift.drill().words;
        let row = |id: &str, outcome: &Outcome| (words.say(id), outcome.findings.say(words));
        // Its numbers may be the best of all, until tonight.
        let idle = |outcome: &Outcome| {
            let (name, numbers) = row("no-deed", outcome);
            let is_hidden =
                outcome.findings.failing.is_none() && outcome.judgement.verdict() == Verdict::Rings;
            (
                name,
                words.list([numbers].into_iter().chain(is_hidden.then(|| words.say("but-rings")))),
            )
        };
        let rows = [
            Some(row("you-since", &self.own)),
            Some(row("good-run", &self.good)),
            self.nothing.as_ref().filter(|_| !self.shift.before.is_empty()).map(idle),
            self.own.findings.again.map(|again| (words.say("same-blow"), again.say(words))),
        ];
        rows.into_iter().flatten().collect()
    }
}

impl Price {
    fn of(entry: usize, with: &Outcome, without: &Outcome) -> Self {
        let more = |of: fn(&Outcome) -> u64, chance: u64| {
            let (with, without) = (of(with), of(without));
            if with.abs_diff(without) <= chance {
                0
            } else {
                with.cast_signed() - without.cast_signed()
            }
        };
        let only = |here: &Outcome, there: &Outcome| {
            let is_number =
                |flaw: &Flaw| matches!(flaw, Flaw::Lost(_) | Flaw::Slow(_) | Flaw::Late(_));
            let is_there =
                |flaw: &Flaw| there.judgement.flaws.iter().any(|one| one.id() == flaw.id());
            here.judgement.flaws.iter().find(|flaw| !is_number(flaw) && !is_there(flaw)).cloned()
        };
        // A cluster that stays down is never hit again, and nobody can ask it what is gone.
        let (spared, caused) = (only(without, with), only(with, without));
        let is_down = |flaw: &Option<Flaw>| matches!(flaw, Some(Flaw::Failing(_)));
        // What a dead disk took along only shows once its slots are served again. That line is not to blame.
        let has =
            |outcome: &Outcome, is_it: fn(&Flaw) -> bool| outcome.judgement.flaws.iter().any(is_it);
        let is_allowed = !has(with, |flaw| matches!(flaw, Flaw::Lost(_)));
        let only_shows = is_allowed && has(without, |flaw| matches!(flaw, Flaw::Uncovered(_)));
        let lost = more(|outcome| outcome.findings.felt.lost, 0);
        // Which writes are on their way at the wrong moment is chance, too.
        let is_chance = is_allowed && (1..=CHANCE_LOST).contains(&lost);
        let lost = if only_shows || is_chance { 0 } else { lost };
        // A line that has brought them back leaves none to be saved, either.
        let wiped = without.saveable.saturating_sub(with.saveable);
        let wiped = if wiped > 2 * lost.unsigned_abs() + CHANCE_ERRORS { wiped } else { 0 };
        Self {
            entry,
            wiped,
            errors: more(|outcome| outcome.findings.felt.errors, CHANCE_ERRORS),
            lost: if wiped > 0 { 0 } else { lost },
            spared: spared.clone().filter(|_| !is_down(&caused)),
            caused: caused.filter(|_| !is_down(&spared)),
        }
    }

    /// Whether the run would have been better without it in some way. Errors that bought something are no harm.
    #[must_use]
    pub const fn is_harm(&self) -> bool {
        let has_bought = self.lost < 0 || self.spared.is_some();
        self.errors > 0 && !has_bought || self.wiped > 0 || self.lost > 0 || self.caused.is_some()
    }

    /// What it did, in a few words each, with whether that is harm.
    #[must_use]
    pub fn say(&self, words: Words) -> Vec<(String, bool)> {
        let number = |n: i64, more: &str, fewer: &str| {
            (n != 0)
                .then(|| (words.count(if n > 0 { more } else { fewer }, n.unsigned_abs()), n > 0))
        };
        let flaw = |id: &str, flaw: &Flaw| words.with(id, &[("what", &flaw.say(words))]);
        let parts = [
            number(self.errors, "errors-more", "errors-fewer"),
            number(self.lost, "lost-more", "lost-fewer"),
            (self.wiped > 0).then(|| (words.count("wiped", self.wiped), true)),
            self.caused.as_ref().map(|one| (flaw("caused", one), true)),
            self.spared.as_ref().map(|one| (flaw("spared", one), false)),
        ];
        let parts: Vec<_> = parts.into_iter().flatten().collect();
        if parts.is_empty() { vec![(words.say("no-price"), false)] } else { parts }
    }
}

fn has_looked(shift: &Shift) -> bool {
    shift.entries().iter().any(|entry| matches!(entry.step, Step::Line(_) | Step::Stage))
}
