//! Which stretch of the logs is the incident?
//!
//! Logs of months have many. Trouble belongs together while no quiet minute lies in it. People ask about
//! the latest, and about a failure rather than the manual failover that put things back afterwards.

use super::clues::{Clue, Sign};

/// So long a quiet ends an incident. A replica asks for votes again within it, with the default timeout.
const QUIET_MS: i64 = 65_000;
/// So much of an incident is replayed.
const LONGEST_MS: i64 = 300_000;
/// A shutdown comes before the first line of the others that tells of it.
const LEAD_MS: i64 = 65_000;
/// So many clues are looked at on each side of its beginning, since some are compared with all others.
const CLUES_MAX: usize = 1500;

/// One incident.
#[derive(Debug)]
pub(super) struct Episode<'a> {
    /// What came before its first sign.
    pub before: &'a [Clue],
    /// The end of that, in which its cause may lie.
    pub lead: &'a [Clue],
    /// From its first sign on.
    pub clues: &'a [Clue],
    /// How many others there are.
    pub others: usize,
}

/// How surely a stretch is what its reader asks about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Grade {
    /// A link has closed, which happens outside of clusters, too.
    Hiccup,
    /// A replica waits or a cluster is down, and nothing comes of it.
    Stuck,
    Failover,
    Failure,
}

pub(super) fn choose(clues: &[Clue]) -> Option<Episode<'_>> {
    // Each with its grade, its first clue and the time of its last.
    let mut stretches: Vec<(Grade, usize, i64)> = Vec::new();
    for (at, clue) in clues.iter().enumerate() {
        let grade = match clue.sign {
            Sign::Failed(_) => Grade::Failure,
            Sign::Won(_) | Sign::Votes(..) | Sign::Told(_) | Sign::Paused(_) => Grade::Failover,
            Sign::Stands | Sign::Asks(_) | Sign::Needs(_) | Sign::Down => Grade::Stuck,
            Sign::Lost | Sign::Refused => Grade::Hiccup,
            _ => continue,
        };
        match stretches.last_mut().filter(|(.., last)| clue.ms - last <= QUIET_MS) {
            Some(stretch) => *stretch = (stretch.0.max(grade), stretch.1, clue.ms),
            // A cluster is down while it is being made, too.
            None if clue.sign == Sign::Down => {}
            None => stretches.push((grade, at, clue.ms)),
        }
    }
    let &(grade, first, last_ms) = stretches.iter().max().filter(|one| one.0 > Grade::Hiccup)?;
    let (before, rest) = clues.split_at(first);
    let first_ms = rest.first()?.ms;
    // The server may come back long after all is quiet, but not after the next trouble has begun.
    let next = stretches.iter().find(|one| one.0 > Grade::Stuck && clues[one.1].ms > last_ms);
    let end = next.map_or(rest.len(), |next| next.1 - first).min(CLUES_MAX);
    let len = rest.iter().take(end).take_while(|clue| clue.ms - first_ms <= LONGEST_MS).count();
    let before = &before[before.len().saturating_sub(CLUES_MAX)..];
    let failovers = stretches.iter().filter(|one| one.0 > Grade::Stuck).count();
    Some(Episode {
        before,
        lead: &before[before.partition_point(|clue| clue.ms < first_ms - LEAD_MS)..],
        clues: &rest[..len],
        others: failovers - usize::from(grade > Grade::Stuck),
    })
}
