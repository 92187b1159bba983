//! The results of drills, in the format that the browser stores.
//!
//! ```text
//! 08 holds 2           a drill, its best verdict, how often it was finished
//! open 03 1AFNk…       the last run that was left unfinished
//! ```
//!
//! Rows that a later version adds are preserved. Nothing about a pasted cluster is stored.

use slotscope_tutorial::drill::Verdict;

const OPEN: &str = "open";

/// The stored text.
#[derive(Clone, Copy, Debug)]
pub(crate) struct SavedProgress<'a>(pub &'a str);

impl<'a> SavedProgress<'a> {
    /// The best verdict of a drill, and how often it was played.
    pub(crate) fn best(self, number: &str) -> Option<(Verdict, u32)> {
        let (id, times) = self.row(number)?;
        Some((Verdict::from_id(id)?, times.parse().ok()?))
    }

    /// The number of the drill that was left unfinished, and its encoded run.
    pub(crate) fn unfinished(self) -> Option<(&'a str, &'a str)> {
        self.row(OPEN)
    }

    pub(crate) fn with_unfinished(self, number: &str, run: &str) -> String {
        self.without(OPEN) + &format!("{OPEN} {number} {run}\n")
    }

    pub(crate) fn with_verdict(self, number: &str, verdict: Verdict) -> String {
        let (best, times) = self.best(number).unwrap_or((verdict, 0));
        let is_closed = self.unfinished().is_some_and(|(open, _)| open == number);
        let rest = if is_closed { self.without(OPEN) } else { self.0.into() };
        let row = format!("{number} {} {}\n", best.min(verdict).id(), times.saturating_add(1));
        SavedProgress(&rest).without(number) + &row
    }

    fn row(self, name: &str) -> Option<(&'a str, &'a str)> {
        self.0.lines().find_map(|row| row.strip_prefix(name)?.strip_prefix(' ')?.split_once(' '))
    }

    fn without(self, name: &str) -> String {
        let others = self.0.lines().filter(|row| row.split(' ').next() != Some(name));
        others.flat_map(|row| [row, "\n"]).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_best_verdict_and_unknown_rows_are_preserved() {
        let saved = SavedProgress("08 holds 2\nstreak 7\nopen 08 1AB\n")
            .with_verdict("08", Verdict::Unresolved);
        assert_eq!(saved, "streak 7\n08 holds 3\n");
        let saved = SavedProgress(&SavedProgress(&saved).with_unfinished("03", "1CD"))
            .with_verdict("08", Verdict::Quiet);
        assert_eq!(SavedProgress(&saved).best("08"), Some((Verdict::Quiet, 4)));
        assert_eq!(SavedProgress(&saved).unfinished(), Some(("03", "1CD")));
        let best = |saved: &str| SavedProgress(saved).with_verdict("08", Verdict::Lost);
        assert_eq!([best("08 holds 1\n"), best("08 rings 1\n")], ["08 holds 2\n", "08 lost 2\n"]);
        assert_eq!(SavedProgress("08 splendid many").best("08"), None);
    }
}
