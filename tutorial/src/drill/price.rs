//! What is the difference between a run and the same run without a line, in numbers and in words?

use slotscope_core::time::Instant;

use super::{Flaw, Messages, Outcome, clock};
use crate::i18n::Args;

/// Any change moves messages by microseconds, and so an election by some writes: fewer errors than this are chance.
const CHANCE_ERRORS: u64 = 5;
const CHANCE_LOST: i64 = 3;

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
    /// When the lines were typed that can replace it. If there are some, the price is that of all together.
    pub stand_ins: Vec<Instant>,
}

impl Price {
    pub(super) fn of(entry: usize, with: &Outcome, without: &Outcome) -> Self {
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
            // After a failover the same flaw is another server's: only one more of its kind is news.
            let count = |outcome: &Outcome, flaw: &Flaw| {
                outcome.judgement.flaws.iter().filter(|one| one.id() == flaw.id()).count()
            };
            let is_new = |flaw: &Flaw| {
                count(here, flaw) > count(there, flaw) && !there.judgement.flaws.contains(flaw)
            };
            here.judgement.reported().find(|flaw| !is_number(flaw) && is_new(flaw)).cloned()
        };
        // A cluster that stays down is never hit again, and nobody can ask it what is gone.
        let (spared, caused) = (only(without, with), only(with, without));
        let is_down = |flaw: &Option<Flaw>| matches!(flaw, Some(Flaw::Failing(_)));
        // What a dead disk took along only shows once its slots are served again. That line is not to blame.
        let has =
            |outcome: &Outcome, is_it: fn(&Flaw) -> bool| outcome.judgement.flaws.iter().any(is_it);
        let is_allowed = !has(with, |flaw| matches!(flaw, Flaw::Lost(_)));
        let only_shows = is_allowed && has(without, |flaw| matches!(flaw, Flaw::Uncovered(_)));
        let lost = more(|outcome| outcome.findings.impact.lost, 0);
        // Which writes are on their way at the wrong moment is chance, too.
        let is_chance = is_allowed && (1..=CHANCE_LOST).contains(&lost);
        let lost = if only_shows || is_chance { 0 } else { lost };
        // A line that has brought them back leaves none to be saved, either.
        let wiped = without.saveable.saturating_sub(with.saveable);
        let wiped = if wiped > 2 * lost.unsigned_abs() + CHANCE_ERRORS { wiped } else { 0 };
        Self {
            entry,
            wiped,
            errors: more(|outcome| outcome.findings.impact.errors, CHANCE_ERRORS),
            lost: if wiped > 0 { 0 } else { lost },
            spared: spared.clone().filter(|_| !is_down(&caused)),
            caused: caused.filter(|_| !is_down(&spared)),
            stand_ins: Vec::new(),
        }
    }

    /// Whether the two runs are the same, but for chance.
    pub(super) const fn is_nothing(&self) -> bool {
        self.errors == 0
            && self.lost == 0
            && self.wiped == 0
            && self.spared.is_none()
            && self.caused.is_none()
    }

    /// Whether this is clearly another result than `other`. In a cluster that keeps failing over, any change
    /// moves the numbers a little.
    pub(super) fn differs_from(&self, other: &Self) -> bool {
        let is_far = |a: i64, b: i64, chance: u64| {
            a.abs_diff(b) > chance.max(a.unsigned_abs().max(b.unsigned_abs()) / 4)
        };
        let kinds = |it: &Self| [&it.spared, &it.caused].map(|flaw| flaw.as_ref().map(Flaw::id));
        is_far(self.errors, other.errors, CHANCE_ERRORS)
            || is_far(self.lost, other.lost, CHANCE_LOST.unsigned_abs())
            || (self.wiped > 0) != (other.wiped > 0)
            || kinds(self) != kinds(other)
    }

    /// Whether the run would have been better without it in some way. Errors that bought something are no harm.
    #[must_use]
    pub const fn is_harm(&self) -> bool {
        let has_bought = self.lost < 0 || self.spared.is_some();
        self.errors > 0 && !has_bought || self.wiped > 0 || self.lost > 0 || self.caused.is_some()
    }

    /// What it did, in a few words each, with whether that is harm.
    #[must_use]
    pub fn say(&self, words: Messages) -> Vec<(String, bool)> {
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
        if parts.is_empty() {
            return vec![(words.say("no-effect"), false)];
        }
        let times = words.enumerate(self.stand_ins.iter().copied().map(clock));
        let args: &Args<'_> = &[("times", &times), ("n", &self.stand_ins.len())];
        let note = (!times.is_empty()).then(|| (words.with("effect-shared-with", args), false));
        parts.into_iter().chain(note).collect()
    }
}
