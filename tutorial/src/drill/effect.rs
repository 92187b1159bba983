//! The effect of a line: the difference between a run and the same run without that line.

use slotscope_core::time::Instant;

use super::{Flaw, Messages, Outcome, format_clock};
use crate::i18n::Args;

/// Any change shifts messages by microseconds, and so an election by a few writes. Differences up
/// to these are noise.
const NOISE_ERRORS: u64 = 5;
const NOISE_LOST: i64 = 3;

/// The overall effect of one line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LineEffect {
    /// The index of the line's entry.
    pub entry: usize,
    /// The number of failed writes that the line caused; negative if it prevented failures.
    pub errors: i64,
    /// The number of writes that the line lost; negative if it saved writes.
    pub lost: i64,
    /// The number of already lost writes whose last copy the line destroyed.
    pub wiped: u64,
    /// The worst flaw that the line prevented, apart from these numbers.
    pub prevented: Option<Flaw>,
    /// The worst flaw that the line caused.
    pub caused: Option<Flaw>,
    /// The times of the lines that can replace this one. If there are any, the effect is that of
    /// the whole group.
    pub substitutes: Vec<Instant>,
}

impl LineEffect {
    pub(super) fn compare(entry: usize, with: &Outcome, without: &Outcome) -> Self {
        let difference = |metric: fn(&Outcome) -> u64, noise: u64| {
            let (with, without) = (metric(with), metric(without));
            if with.abs_diff(without) <= noise {
                0
            } else {
                with.cast_signed() - without.cast_signed()
            }
        };
        let flaw_only_in = |here: &Outcome, there: &Outcome| {
            let is_number = |flaw: &Flaw| {
                matches!(flaw, Flaw::Lost(_) | Flaw::TooManyErrors(_) | Flaw::LateErrors(_))
            };
            // A failover moves a flaw to another server, so a flaw is new only if there are more of
            // its kind.
            let count = |outcome: &Outcome, flaw: &Flaw| {
                outcome.judgement.flaws.iter().filter(|other| other.id() == flaw.id()).count()
            };
            let is_new = |flaw: &Flaw| {
                count(here, flaw) > count(there, flaw) && !there.judgement.flaws.contains(flaw)
            };
            here.judgement.reported().find(|flaw| !is_number(flaw) && is_new(flaw)).cloned()
        };
        // A cluster that stays down gets no second fault and hides its losses, so its other flaws
        // are not compared.
        let (prevented, caused) = (flaw_only_in(without, with), flaw_only_in(with, without));
        let is_down = |flaw: &Option<Flaw>| matches!(flaw, Some(Flaw::Failing(_)));
        // The loss from a dead disk shows only once its slots are served again. The line that
        // restores service is not to blame.
        let has = |outcome: &Outcome, predicate: fn(&Flaw) -> bool| {
            outcome.judgement.flaws.iter().any(predicate)
        };
        let is_allowed = !has(with, |flaw| matches!(flaw, Flaw::Lost(_)));
        let only_reveals_loss =
            is_allowed && has(without, |flaw| matches!(flaw, Flaw::Uncovered(_)));
        let lost = difference(|outcome| outcome.findings.impact.lost, 0);
        // The number of writes in flight at a failover is noise too.
        let is_noise = is_allowed && (1..=NOISE_LOST).contains(&lost);
        let lost = if only_reveals_loss || is_noise { 0 } else { lost };
        // A line that recovers the writes also leaves none recoverable, and must not count as
        // wiping them.
        let wiped = without.recoverable.saturating_sub(with.recoverable);
        let wiped = if wiped > 2 * lost.unsigned_abs() + NOISE_ERRORS { wiped } else { 0 };
        Self {
            entry,
            wiped,
            errors: difference(|outcome| outcome.findings.impact.errors, NOISE_ERRORS),
            lost: if wiped > 0 { 0 } else { lost },
            prevented: prevented.clone().filter(|_| !is_down(&caused)),
            caused: caused.filter(|_| !is_down(&prevented)),
            substitutes: Vec::new(),
        }
    }

    /// Whether the two runs differ only by noise.
    pub(super) const fn is_negligible(&self) -> bool {
        self.errors == 0
            && self.lost == 0
            && self.wiped == 0
            && self.prevented.is_none()
            && self.caused.is_none()
    }

    /// Whether this is clearly another result than `other`. In a cluster that keeps failing over, any change
    /// moves the numbers a little.
    pub(super) fn differs_from(&self, other: &Self) -> bool {
        let is_far = |a: i64, b: i64, noise: u64| {
            a.abs_diff(b) > noise.max(a.unsigned_abs().max(b.unsigned_abs()) / 4)
        };
        let kinds = |effect: &Self| {
            [&effect.prevented, &effect.caused].map(|flaw| flaw.as_ref().map(Flaw::id))
        };
        is_far(self.errors, other.errors, NOISE_ERRORS)
            || is_far(self.lost, other.lost, NOISE_LOST.unsigned_abs())
            || (self.wiped > 0) != (other.wiped > 0)
            || kinds(self) != kinds(other)
    }

    /// Whether the run would have been better without the line. Errors do not count if the line
    /// saved writes or prevented a flaw.
    #[must_use]
    pub const fn is_harmful(&self) -> bool {
        let has_benefit = self.lost < 0 || self.prevented.is_some();
        self.errors > 0 && !has_benefit || self.wiped > 0 || self.lost > 0 || self.caused.is_some()
    }

    /// Describes the effect in short phrases, each with a flag for whether it is harmful.
    #[must_use]
    pub fn describe(&self, messages: Messages) -> Vec<(String, bool)> {
        let number = |n: i64, more: &str, fewer: &str| {
            (n != 0).then(|| {
                (messages.count(if n > 0 { more } else { fewer }, n.unsigned_abs()), n > 0)
            })
        };
        let flaw =
            |id: &str, flaw: &Flaw| messages.format(id, &[("what", &flaw.describe(messages))]);
        let parts = [
            number(self.errors, "errors-more", "errors-fewer"),
            number(self.lost, "lost-more", "lost-fewer"),
            (self.wiped > 0).then(|| (messages.count("wiped", self.wiped), true)),
            self.caused.as_ref().map(|other| (flaw("caused", other), true)),
            self.prevented.as_ref().map(|other| (flaw("spared", other), false)),
        ];
        let parts: Vec<_> = parts.into_iter().flatten().collect();
        if parts.is_empty() {
            return vec![(messages.text("no-effect"), false)];
        }
        let times = messages.join_names(self.substitutes.iter().copied().map(format_clock));
        let args: &Args<'_> = &[("times", &times), ("n", &self.substitutes.len())];
        let note =
            (!times.is_empty()).then(|| (messages.format("effect-shared-with", args), false));
        parts.into_iter().chain(note).collect()
    }
}
