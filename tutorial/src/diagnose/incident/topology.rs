//! Completes the cluster of which the logs show only a part.
//!
//! The result is the smallest cluster that fits: three masters, unless more appear or more votes
//! were needed, each with as many replicas as the failed master had.

use super::{
    Fault, FaultKind, Incident, Server,
    clues::{Clue, Observation},
    episode::Episode,
    faults::PendingFault,
    names::{Names, ServerName},
    roles::Roles,
};

/// With fewer masters no majority is left when one fails.
const MASTERS_MIN: usize = 3;
/// A shared link can hold 64 servers, and the user may add some.
const SERVERS_MAX: usize = 60;
/// Guessed masters are added only up to this total.
const FILLED_MAX: usize = 15;
/// Common values of `cluster-node-timeout`. Agreeing on a failure takes between one timeout and
/// about one and a half plus two seconds.
const TIMEOUTS_MS: [u64; 8] = [1000, 2000, 3000, 5000, 10_000, 15_000, 30_000, 60_000];
const DEFAULT_TIMEOUT_MS: u64 = 15_000;

/// The servers so far, each with its name in the logs.
struct Topology<'a> {
    names: &'a Names,
    servers: Vec<(Option<ServerName>, Server)>,
}

impl Topology<'_> {
    fn index_of(&self, who: ServerName) -> Option<usize> {
        self.servers.iter().position(|(one, _)| one.is_some_and(|one| self.names.is_same(one, who)))
    }

    fn add(&mut self, who: Option<ServerName>, master: Option<usize>, is_role_known: bool) {
        if who.is_none_or(|who| self.index_of(who).is_none()) {
            let server = who.map(|who| self.names.server(who)).unwrap_or_default();
            self.servers.push((who, Server { master, is_role_known, ..server }));
        }
    }

    fn replicas(&self, master: usize) -> usize {
        self.servers.iter().filter(|(_, server)| server.master == Some(master)).count()
    }
}

/// The incident; `None` if there is no fault, or if the cluster is too large to be shown.
pub(super) fn complete(
    episode: &Episode<'_>,
    roles: &Roles,
    names: &Names,
    pending: &[PendingFault],
) -> Option<Incident> {
    let mut topology = Topology { names, servers: Vec::new() };
    let first = pending.first()?.who;
    let has_role = |who: ServerName| {
        let mut masters = roles.pairs.iter().map(|(_, master)| master).chain(&roles.masters);
        roles.master_of(who, names).is_some() || masters.any(|one| names.is_same(*one, who))
    };
    // The affected shard comes first. A failed server of unknown role is assumed to be a master.
    let main = pending.iter().map(|one| one.who).find(|who| has_role(*who));
    let lead = main.map_or(first, |who| roles.master_of(who, names).unwrap_or(who));
    topology.add(Some(lead), None, main.is_some());
    for master in roles.pairs.iter().map(|(_, master)| master).chain(&roles.masters) {
        topology.add(Some(*master), None, true);
    }
    let needed = episode.clues.iter().filter_map(|clue| match clue.observation {
        Observation::NeedsVotes(votes) => Some(usize::from(votes)),
        _ => None,
    });
    // A majority of n is n / 2 + 1.
    let least = needed.max().map_or(0, |votes| (2 * votes).saturating_sub(2));
    while topology.servers.len() < least.clamp(MASTERS_MIN, FILLED_MAX) {
        topology.add(None, None, false);
    }
    let masters = topology.servers.len();
    let mut pairs: Vec<_> =
        roles.pairs.iter().map(|(one, master)| (*one, topology.index_of(*master))).collect();
    pairs.sort_by_key(|(_, master)| *master);
    for (replica, master) in pairs {
        topology.add(Some(replica), master, true);
    }
    let mut winners = winners(episode.clues, &topology);
    if let Some(up) = recovery(episode.clues, lead, names).filter(|_| topology.replicas(0) == 0) {
        winners.push((topology.servers.len(), up.time_of_day.clone()));
        topology.add(None, Some(0), false);
    }
    for one in pending {
        // A server that failed together with a master that was not replaced is probably its
        // replica.
        let master = (0..masters).min_by_key(|master| topology.replicas(*master));
        topology.add(Some(one.who), master, false);
    }
    for orphan in &roles.orphans {
        topology.add(
            Some(*orphan),
            (1..masters).min_by_key(|master| topology.replicas(*master)),
            false,
        );
    }
    for master in 1..masters {
        while topology.replicas(master) < topology.replicas(0)
            && topology.servers.len() < SERVERS_MAX
        {
            topology.add(None, Some(master), false);
        }
    }
    let noticed = |one: &PendingFault| u64::try_from(one.failed_ms? - one.at_ms?).ok();
    let noticed_ms = pending.iter().filter_map(noticed).filter(|ms| *ms >= TIMEOUTS_MS[0]).min();
    let fitting = noticed_ms.and_then(|ms| TIMEOUTS_MS.into_iter().rfind(|timeout| *timeout <= ms));
    let timeout_ms = fitting.unwrap_or(DEFAULT_TIMEOUT_MS);
    (topology.servers.len() <= SERVERS_MAX).then(|| Incident {
        faults: faults(pending, &topology, timeout_ms),
        winners,
        servers: topology.servers.into_iter().map(|(_, server)| server).collect(),
        noticed_ms,
        timeout_ms,
        others: episode.others,
    })
}

/// The line that shows the cluster serving again before the master was back: then it had a replica.
fn recovery<'a>(clues: &'a [Clue], master: ServerName, names: &Names) -> Option<&'a Clue> {
    let is_back = |clue: &&Clue| matches!(clue.observation, Observation::Back(who) if names.is_same(who, master));
    let away =
        clues.iter().filter(|clue| !names.is_same(clue.writer, master)).take_while(|c| !is_back(c));
    away.skip_while(|clue| clue.observation != Observation::Down)
        .find(|clue| clue.observation == Observation::Up)
}

fn faults(pending: &[PendingFault], topology: &Topology<'_>, timeout_ms: u64) -> Vec<Fault> {
    // If no line shows the moment of a fault, assume a timeout and the usual delay before it was
    // noticed.
    let start_ms = |one: &PendingFault| {
        let noticed_ms = one.failed_ms.unwrap_or(one.first.0);
        one.at_ms.unwrap_or_else(|| noticed_ms.saturating_sub_unsigned(timeout_ms + timeout_ms / 4))
    };
    let first_ms = pending.iter().map(start_ms).min().unwrap_or_default();
    let fault = |one: &PendingFault| {
        Some(Fault {
            server: topology.index_of(one.who)?,
            kind: one.kind,
            provenance: one.provenance,
            after_ms: start_ms(one).abs_diff(first_ms),
            time_of_day: one.first.1.clone(),
            back_ms: one.back_ms.map(|back| back.abs_diff(start_ms(one))),
        })
    };
    let mut faults: Vec<Fault> = pending.iter().filter_map(fault).collect();
    faults
        .sort_by_key(|fault| (fault.after_ms, matches!(fault.kind, FaultKind::ManualFailover(_))));
    faults
}

fn winners(clues: &[Clue], topology: &Topology<'_>) -> Vec<(usize, String)> {
    let mut winners: Vec<(usize, String)> = Vec::new();
    for (at, clue) in clues.iter().enumerate() {
        // A voter that serves again right after its vote has heard of the winner.
        let serves = || {
            let next = clues[at + 1..].iter().find(|next| next.writer == clue.writer);
            next.is_some_and(|next| next.observation == Observation::Up)
        };
        let who = match clue.observation {
            Observation::Won(_) => clue.writer,
            Observation::Promoted(who) | Observation::Reconfigured(who) => who,
            Observation::Votes(who, _) if serves() => who,
            _ => continue,
        };
        let index =
            topology.index_of(who).filter(|index| topology.servers[*index].1.master.is_some());
        if let Some(index) = index.filter(|index| winners.iter().all(|(one, _)| one != index)) {
            winners.push((index, clue.time_of_day.clone()));
        }
    }
    winners
}
