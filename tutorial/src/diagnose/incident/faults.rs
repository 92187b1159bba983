//! Works out from the logs which fault hit which server, and when.
//!
//! The others say of a dead, a frozen and an isolated server the same: it is down. The difference is in
//! its own log, and in that of its replica: a closed port is a process that has ended.

use super::{
    Kind, Provenance,
    clues::{Clue, Sign},
    episode::Episode,
    names::{Names, ServerName},
    roles::Roles,
};

/// What a server writes so shortly before it is back, it writes on waking up.
const WAKING_MS: i64 = 500;
/// An isolated server notices it at most so long before the others do.
const ALONE_MS: i64 = 5000;
/// A replica tries its master's port again within this.
const RETRY_MS: i64 = 2000;

/// A fault, before its server has a place.
#[derive(Clone, Debug)]
pub(super) struct PendingFault {
    pub who: ServerName,
    pub kind: Kind,
    pub sure: Provenance,
    /// When it fell, if a line tells.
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
    let is_trouble =
        |clue: &Clue| matches!(clue.sign, Sign::Failed(_) | Sign::Refused | Sign::Down | Sign::Up);
    let is_told = |clue: &Clue| matches!(clue.sign, Sign::Told(_) | Sign::Paused(_));
    let is_unexplained = !clues.iter().any(|clue| is_trouble(clue) || is_told(clue));
    for clue in clues {
        let (who, how, sure) = match clue.sign {
            Sign::Told(how) => (clue.by, how, Provenance::Known),
            Sign::Paused(who) => (who, None, Provenance::Known),
            // A master votes against one that is not down only in a manual failover.
            Sign::Votes(who, _) if is_unexplained => (who, None, Provenance::Guessed),
            _ => continue,
        };
        if !all.iter().any(|one| names.same(one.who, who)) {
            all.push(PendingFault {
                at_ms: Some(clue.ms),
                sure,
                ..struck(who, Kind::Asked(how), clue)
            });
        }
    }
    let asked = all.len();
    let last_down = clues.iter().rposition(|clue| clue.sign == Sign::Down);
    for (at, clue) in clues.iter().enumerate() {
        let master = |of: ServerName| {
            let is_asked = all[..asked].iter().any(|one| names.same(one.who, of));
            roles.master_of(of, names).filter(|_| !is_asked)
        };
        let who = match clue.sign {
            Sign::Failed(who) => Some(who),
            // Without a majority no server is ever found to be down.
            Sign::Refused if last_down.is_some_and(|down| at < down) => {
                roles.master_of(clue.by, names)
            }
            Sign::Stands | Sign::Asks(_) | Sign::Won(_) => master(clue.by),
            Sign::Votes(who, _) => master(who),
            _ => None,
        };
        if let Some(who) = who.filter(|who| !all[asked..].iter().any(|it| names.same(it.who, *who)))
        {
            all.push(failure(who, clue, episode, roles, names));
        }
    }
    all
}

fn struck(who: ServerName, kind: Kind, clue: &Clue) -> PendingFault {
    let first = (clue.ms, clue.shown.clone());
    PendingFault {
        who,
        kind,
        sure: Provenance::Known,
        at_ms: None,
        failed_ms: None,
        first,
        back_ms: None,
    }
}

/// What happened to a server of whose absence `first` tells.
fn failure(
    who: ServerName,
    first: &Clue,
    episode: &Episode<'_>,
    roles: &Roles,
    names: &Names,
) -> PendingFault {
    let all = || episode.lead.iter().chain(episode.clues);
    let is_own = |clue: &&Clue| names.same(clue.by, who);
    let is_replicas =
        |clue: &&Clue| roles.master_of(clue.by, names).is_some_and(|its| names.same(its, who));
    let failed = all().find(|clue| matches!(clue.sign, Sign::Failed(one) if names.same(one, who)));
    let missed_ms = failed.unwrap_or(first).ms;
    let back = all().filter(|clue| clue.ms > missed_ms).find(|clue| match clue.sign {
        Sign::Started | Sign::Yields(_) => is_own(clue),
        Sign::Back(one) | Sign::Serves(one) => names.same(one, who),
        _ => false,
    });
    let away = || all().take_while(|clue| back.is_none_or(|back| clue.ms < back.ms - WAKING_MS));
    let until_missed = || all().filter(|clue| clue.ms <= missed_ms);
    let last_own =
        until_missed().filter(is_own).rfind(|c| matches!(c.sign, Sign::Stops | Sign::Started));
    let stopped = last_own.filter(|clue| clue.sign == Sign::Stops);
    let refused = away().filter(is_replicas).find(|clue| clue.sign == Sign::Refused);
    let lost = until_missed().filter(is_replicas).rfind(|clue| clue.sign == Sign::Lost);
    // A link also closes when its master has long been silent; that is not the moment.
    let closed = lost.filter(|lost| refused.is_some_and(|it| it.ms - lost.ms <= RETRY_MS));
    let is_restarted = back.is_some_and(|clue| clue.sign == Sign::Started);
    let complains = away()
        .filter(is_own)
        .any(|clue| clue.sign == Sign::Down && clue.ms >= missed_ms - ALONE_MS);
    let has_quiet_replica = lost.is_none() && episode.clues.iter().any(|clue| is_replicas(&clue));
    let (kind, sure) = if stopped.is_some() {
        (Kind::Stopped, Provenance::Known)
    } else if refused.is_some() || is_restarted {
        (Kind::Died, Provenance::Known)
    } else if complains {
        (Kind::CutOff, Provenance::Known)
    } else if back.is_some_and(|clue| is_own(&clue)) || has_quiet_replica {
        (Kind::Froze, Provenance::Guessed)
    } else {
        (Kind::Died, Provenance::Guessed)
    };
    let moment = stopped.or(closed);
    PendingFault {
        sure,
        at_ms: moment.map(|clue| clue.ms),
        failed_ms: failed.map(|clue| clue.ms),
        back_ms: back.map(|clue| clue.ms),
        ..struck(who, kind, moment.unwrap_or(first))
    }
}
