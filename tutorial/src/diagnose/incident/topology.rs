//! Completes the cluster of which the logs show only a part.
//!
//! The smallest that fits: three masters unless more are seen or more votes were needed, and for each as
//! many replicas as the struck master had.

use super::{
    Fault, Incident, Kind, Server,
    clues::{Clue, Sign},
    episode::Episode,
    faults::PendingFault,
    names::{Names, ServerName},
    roles::Roles,
};

/// With fewer masters no majority is left when one fails.
const MASTERS_MIN: usize = 3;
/// A link to a run has room for 64 servers, and the reader may add some.
const SERVERS_MAX: usize = 60;
/// So many masters are filled in at most.
const FILLED_MAX: usize = 15;
/// The values of `cluster-node-timeout` that people choose. A failure is agreed on after the timeout, and
/// at most about half of it and two seconds later.
const TIMEOUTS_MS: [u64; 8] = [1000, 2000, 3000, 5000, 10_000, 15_000, 30_000, 60_000];
const DEFAULT_TIMEOUT_MS: u64 = 15_000;

/// The servers so far, each with its name in the logs.
struct Topology<'a> {
    names: &'a Names,
    taken: Vec<(Option<ServerName>, Server)>,
}

impl Topology<'_> {
    fn of(&self, who: ServerName) -> Option<usize> {
        self.taken.iter().position(|(one, _)| one.is_some_and(|one| self.names.same(one, who)))
    }

    fn add(&mut self, who: Option<ServerName>, master: Option<usize>, is_placed: bool) {
        if who.is_none_or(|who| self.of(who).is_none()) {
            let server = who.map(|who| self.names.server(who)).unwrap_or_default();
            self.taken.push((who, Server { master, is_placed, ..server }));
        }
    }

    fn replicas(&self, master: usize) -> usize {
        self.taken.iter().filter(|(_, server)| server.master == Some(master)).count()
    }
}

/// The incident; `None` if nobody was struck, or if the cluster is too large to be shown.
pub(super) fn seat(
    episode: &Episode<'_>,
    roles: &Roles,
    names: &Names,
    struck: &[PendingFault],
) -> Option<Incident> {
    let mut seats = Topology { names, taken: Vec::new() };
    let first = struck.first()?.who;
    let has_role = |who: ServerName| {
        let mut masters = roles.pairs.iter().map(|(_, master)| master).chain(&roles.masters);
        roles.master_of(who, names).is_some() || masters.any(|one| names.same(*one, who))
    };
    // The shard that it is about comes first. A failure of which nothing else is known is a master's.
    let main = struck.iter().map(|one| one.who).find(|who| has_role(*who));
    let lead = main.map_or(first, |who| roles.master_of(who, names).unwrap_or(who));
    seats.add(Some(lead), None, main.is_some());
    for master in roles.pairs.iter().map(|(_, master)| master).chain(&roles.masters) {
        seats.add(Some(*master), None, true);
    }
    let needed = episode.clues.iter().filter_map(|clue| match clue.sign {
        Sign::Needs(votes) => Some(usize::from(votes)),
        _ => None,
    });
    // A majority of n is n / 2 + 1.
    let least = needed.max().map_or(0, |votes| (2 * votes).saturating_sub(2));
    while seats.taken.len() < least.clamp(MASTERS_MIN, FILLED_MAX) {
        seats.add(None, None, false);
    }
    let masters = seats.taken.len();
    let mut pairs: Vec<_> =
        roles.pairs.iter().map(|(one, master)| (*one, seats.of(*master))).collect();
    pairs.sort_by_key(|(_, master)| *master);
    for (replica, master) in pairs {
        seats.add(Some(replica), master, true);
    }
    let mut winners = winners(episode.clues, &seats);
    if let Some(up) = recovery(episode.clues, lead, names).filter(|_| seats.replicas(0) == 0) {
        winners.push((seats.taken.len(), up.shown.clone()));
        seats.add(None, Some(0), false);
    }
    for one in struck {
        // Down together with a master that nobody replaced: most likely its replica.
        let master = (0..masters).min_by_key(|master| seats.replicas(*master));
        seats.add(Some(one.who), master, false);
    }
    for stray in &roles.strays {
        seats.add(Some(*stray), (1..masters).min_by_key(|master| seats.replicas(*master)), false);
    }
    for master in 1..masters {
        while seats.replicas(master) < seats.replicas(0) && seats.taken.len() < SERVERS_MAX {
            seats.add(None, Some(master), false);
        }
    }
    let noticed = |one: &PendingFault| u64::try_from(one.failed_ms? - one.at_ms?).ok();
    let noticed_ms = struck.iter().filter_map(noticed).filter(|ms| *ms >= TIMEOUTS_MS[0]).min();
    let fitting = noticed_ms.and_then(|ms| TIMEOUTS_MS.into_iter().rfind(|timeout| *timeout <= ms));
    let timeout_ms = fitting.unwrap_or(DEFAULT_TIMEOUT_MS);
    (seats.taken.len() <= SERVERS_MAX).then(|| Incident {
        faults: faults(struck, &seats, timeout_ms),
        winners,
        servers: seats.taken.into_iter().map(|(_, server)| server).collect(),
        noticed_ms,
        timeout_ms,
        others: episode.others,
    })
}

/// The line that shows the cluster serving again before the master was back: then it had a replica.
fn recovery<'a>(clues: &'a [Clue], master: ServerName, names: &Names) -> Option<&'a Clue> {
    let is_back = |clue: &&Clue| matches!(clue.sign, Sign::Back(who) if names.same(who, master));
    let away = clues.iter().filter(|clue| !names.same(clue.by, master)).take_while(|c| !is_back(c));
    away.skip_while(|clue| clue.sign != Sign::Down).find(|clue| clue.sign == Sign::Up)
}

fn faults(struck: &[PendingFault], seats: &Topology<'_>, timeout_ms: u64) -> Vec<Fault> {
    // Where no line tells the moment, it was a timeout and the usual delay before the first that tells of it.
    let fell = |one: &PendingFault| {
        let told_ms = one.failed_ms.unwrap_or(one.first.0);
        one.at_ms.unwrap_or_else(|| told_ms.saturating_sub_unsigned(timeout_ms + timeout_ms / 4))
    };
    let first_ms = struck.iter().map(fell).min().unwrap_or_default();
    let fault = |one: &PendingFault| {
        Some(Fault {
            server: seats.of(one.who)?,
            kind: one.kind,
            sure: one.sure,
            after_ms: fell(one).abs_diff(first_ms),
            shown: one.first.1.clone(),
            back_ms: one.back_ms.map(|back| back.abs_diff(fell(one))),
        })
    };
    let mut faults: Vec<Fault> = struck.iter().filter_map(fault).collect();
    faults.sort_by_key(|fault| (fault.after_ms, matches!(fault.kind, Kind::Asked(_))));
    faults
}

fn winners(clues: &[Clue], seats: &Topology<'_>) -> Vec<(usize, String)> {
    let mut winners: Vec<(usize, String)> = Vec::new();
    for (at, clue) in clues.iter().enumerate() {
        // A voter that serves again right after its vote has heard of the winner.
        let serves = || {
            let next = clues[at + 1..].iter().find(|next| next.by == clue.by);
            next.is_some_and(|next| next.sign == Sign::Up)
        };
        let who = match clue.sign {
            Sign::Won(_) => clue.by,
            Sign::Rose(who) | Sign::Yields(who) => who,
            Sign::Votes(who, _) if serves() => who,
            _ => continue,
        };
        let place = seats.of(who).filter(|place| seats.taken[*place].1.master.is_some());
        if let Some(place) = place.filter(|place| winners.iter().all(|(one, _)| one != place)) {
            winners.push((place, clue.shown.clone()));
        }
    }
    winners
}
