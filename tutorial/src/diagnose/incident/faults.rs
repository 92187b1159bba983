//! Works out from the logs which fault hit which server, and when.
//!
//! Dead, frozen and isolated servers all look the same to their peers. The difference shows in the
//! server's own log and in its replica's: a closed port means that the process has ended.

use super::{
    FaultKind, Provenance,
    clues::{Clue, Observation},
    episode::Episode,
    names::{Names, ServerName},
    roles::Roles,
};

/// Lines this shortly before a server's return belong to the return.
const RESUME_MS: i64 = 500;
/// An isolated server notices the partition at most this long before its peers do.
const ISOLATION_MS: i64 = 5000;
/// A replica reconnects to its master within this time.
const RETRY_MS: i64 = 2000;

/// A fault whose server has no index yet.
#[derive(Clone, Debug)]
pub(super) struct PendingFault {
    pub who: ServerName,
    pub kind: FaultKind,
    pub provenance: Provenance,
    /// When the fault happened, if a line shows that.
    pub at_ms: Option<i64>,
    /// When the others agreed that the server is down.
    pub failed_ms: Option<i64>,
    /// The time of the first line about it, and its time of day.
    pub first: (i64, String),
    pub back_ms: Option<i64>,
}

/// One fault for each server that failed, and one for each that was told to take over.
pub(super) fn find(episode: &Episode<'_>, roles: &Roles, names: &Names) -> Vec<PendingFault> {
    let clues = episode.clues;
    let mut all: Vec<PendingFault> = Vec::new();
    let is_failure = |clue: &Clue| {
        matches!(
            clue.observation,
            Observation::Failed(_) | Observation::Refused | Observation::Down | Observation::Up
        )
    };
    let is_manual = |clue: &Clue| {
        matches!(
            clue.observation,
            Observation::ManualFailover(_) | Observation::FailoverRequested(_)
        )
    };
    let is_unexplained = !clues.iter().any(|clue| is_failure(clue) || is_manual(clue));
    for clue in clues {
        let (who, option, provenance) = match clue.observation {
            Observation::ManualFailover(option) => (clue.writer, option, Provenance::Known),
            Observation::FailoverRequested(who) => (who, None, Provenance::Known),
            // A master votes to replace a working master only in a manual failover.
            Observation::Votes(who, _) if is_unexplained => (who, None, Provenance::Guessed),
            _ => continue,
        };
        if !all.iter().any(|one| names.is_same(one.who, who)) {
            all.push(PendingFault {
                at_ms: Some(clue.ms),
                provenance,
                ..new_fault(who, FaultKind::ManualFailover(option), clue)
            });
        }
    }
    let asked = all.len();
    let last_down = clues.iter().rposition(|clue| clue.observation == Observation::Down);
    for (at, clue) in clues.iter().enumerate() {
        let master = |of: ServerName| {
            let is_asked = all[..asked].iter().any(|one| names.is_same(one.who, of));
            roles.master_of(of, names).filter(|_| !is_asked)
        };
        let who = match clue.observation {
            Observation::Failed(who) => Some(who),
            // Without a majority no server is ever found to be down.
            Observation::Refused if last_down.is_some_and(|down| at < down) => {
                roles.master_of(clue.writer, names)
            }
            Observation::Candidate | Observation::RequestsVotes(_) | Observation::Won(_) => {
                master(clue.writer)
            }
            Observation::Votes(who, _) => master(who),
            _ => None,
        };
        if let Some(who) =
            who.filter(|who| !all[asked..].iter().any(|it| names.is_same(it.who, *who)))
        {
            all.push(failure(who, clue, episode, roles, names));
        }
    }
    all
}

fn new_fault(who: ServerName, kind: FaultKind, clue: &Clue) -> PendingFault {
    let first = (clue.ms, clue.time_of_day.clone());
    PendingFault {
        who,
        kind,
        provenance: Provenance::Known,
        at_ms: None,
        failed_ms: None,
        first,
        back_ms: None,
    }
}

/// Determines the fault of a server. `first` is the first clue about its absence.
fn failure(
    who: ServerName,
    first: &Clue,
    episode: &Episode<'_>,
    roles: &Roles,
    names: &Names,
) -> PendingFault {
    let all = || episode.lead.iter().chain(episode.clues);
    let is_own = |clue: &&Clue| names.is_same(clue.writer, who);
    let is_by_replica = |clue: &&Clue| {
        roles.master_of(clue.writer, names).is_some_and(|its| names.is_same(its, who))
    };
    let failed = all().find(
        |clue| matches!(clue.observation, Observation::Failed(one) if names.is_same(one, who)),
    );
    let missed_ms = failed.unwrap_or(first).ms;
    let back = all().filter(|clue| clue.ms > missed_ms).find(|clue| match clue.observation {
        Observation::Started | Observation::Reconfigured(_) => is_own(clue),
        Observation::Back(one) | Observation::Serves(one) => names.is_same(one, who),
        _ => false,
    });
    let away = || all().take_while(|clue| back.is_none_or(|back| clue.ms < back.ms - RESUME_MS));
    let until_missed = || all().filter(|clue| clue.ms <= missed_ms);
    let last_own = until_missed()
        .filter(is_own)
        .rfind(|c| matches!(c.observation, Observation::Stopping | Observation::Started));
    let stopped = last_own.filter(|clue| clue.observation == Observation::Stopping);
    let refused =
        away().filter(is_by_replica).find(|clue| clue.observation == Observation::Refused);
    let lost = until_missed()
        .filter(is_by_replica)
        .rfind(|clue| clue.observation == Observation::LinkLost);
    // A link also closes after a timeout, which does not show when the master failed.
    let closed = lost.filter(|lost| refused.is_some_and(|it| it.ms - lost.ms <= RETRY_MS));
    let is_restarted = back.is_some_and(|clue| clue.observation == Observation::Started);
    let logs_outage = away()
        .filter(is_own)
        .any(|clue| clue.observation == Observation::Down && clue.ms >= missed_ms - ISOLATION_MS);
    let has_quiet_replica = lost.is_none() && episode.clues.iter().any(|clue| is_by_replica(&clue));
    let (kind, provenance) = if stopped.is_some() {
        (FaultKind::Shutdown, Provenance::Known)
    } else if refused.is_some() || is_restarted {
        (FaultKind::Killed, Provenance::Known)
    } else if logs_outage {
        (FaultKind::Isolated, Provenance::Known)
    } else if back.is_some_and(|clue| is_own(&clue)) || has_quiet_replica {
        (FaultKind::Frozen, Provenance::Guessed)
    } else {
        (FaultKind::Killed, Provenance::Guessed)
    };
    let moment = stopped.or(closed);
    PendingFault {
        provenance,
        at_ms: moment.map(|clue| clue.ms),
        failed_ms: failed.map(|clue| clue.ms),
        back_ms: back.map(|clue| clue.ms),
        ..new_fault(who, kind, moment.unwrap_or(first))
    }
}
