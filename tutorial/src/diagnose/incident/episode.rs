//! Chooses the period of the logs to replay.
//!
//! A long log has many incidents, separated by at least a quiet minute. Users ask about the latest
//! one, and about a failure rather than the manual failover that restored the roles afterwards.

use super::clues::{Clue, Observation};

/// This much time without a clue ends an incident. With the default timeout, a replica retries its
/// election sooner.
const QUIET_MS: i64 = 65_000;
/// The maximum duration of a replay.
const LONGEST_MS: i64 = 300_000;
/// A shutdown can precede the first reaction of other servers by this long.
const LEAD_MS: i64 = 65_000;
/// The most clues on each side of the incident's start. Some steps take quadratic time.
const CLUES_MAX: usize = 1500;

/// One incident.
#[derive(Debug)]
pub(super) struct Episode<'a> {
    /// The clues before the incident.
    pub before: &'a [Clue],
    /// The end of `before`, which may contain the cause.
    pub lead: &'a [Clue],
    /// The clues of the incident itself.
    pub clues: &'a [Clue],
    /// The number of other incidents.
    pub others: usize,
}

/// How likely a period is to be the one that the user asks about, least first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Relevance {
    /// A link has closed, which happens outside of clusters, too.
    LinkLoss,
    /// A replica waits or the cluster is down, without a failover.
    Stuck,
    Failover,
    Failure,
}

pub(super) fn choose(clues: &[Clue]) -> Option<Episode<'_>> {
    // Each period's relevance, the index of its first clue, and the time of its last.
    let mut periods: Vec<(Relevance, usize, i64)> = Vec::new();
    for (at, clue) in clues.iter().enumerate() {
        let relevance = match clue.observation {
            Observation::Failed(_) => Relevance::Failure,
            Observation::Won(_)
            | Observation::Votes(..)
            | Observation::ManualFailover(_)
            | Observation::FailoverRequested(_) => Relevance::Failover,
            Observation::Candidate
            | Observation::RequestsVotes(_)
            | Observation::NeedsVotes(_)
            | Observation::Down => Relevance::Stuck,
            Observation::LinkLost | Observation::Refused => Relevance::LinkLoss,
            _ => continue,
        };
        match periods.last_mut().filter(|(.., last)| clue.ms - last <= QUIET_MS) {
            Some(period) => *period = (period.0.max(relevance), period.1, clue.ms),
            // A cluster is also down while it is being created.
            None if clue.observation == Observation::Down => {}
            None => periods.push((relevance, at, clue.ms)),
        }
    }
    let &(relevance, first, last_ms) =
        periods.iter().max().filter(|one| one.0 > Relevance::LinkLoss)?;
    let (before, rest) = clues.split_at(first);
    let first_ms = rest.first()?.ms;
    // Include a late return of the server, but stop at the next incident.
    let next = periods.iter().find(|one| one.0 > Relevance::Stuck && clues[one.1].ms > last_ms);
    let end = next.map_or(rest.len(), |next| next.1 - first).min(CLUES_MAX);
    let len = rest.iter().take(end).take_while(|clue| clue.ms - first_ms <= LONGEST_MS).count();
    let before = &before[before.len().saturating_sub(CLUES_MAX)..];
    let failovers = periods.iter().filter(|one| one.0 > Relevance::Stuck).count();
    Some(Episode {
        before,
        lead: &before[before.partition_point(|clue| clue.ms < first_ms - LEAD_MS)..],
        clues: &rest[..len],
        others: failovers - usize::from(relevance > Relevance::Stuck),
    })
}
