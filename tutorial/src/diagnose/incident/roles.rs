//! Finds the masters and replicas before an incident.
//!
//! Replication lines state the roles. Without them, the roles are inferred from the failover: only
//! a replica starts an election, only a master votes, and the candidate's master is the server that
//! was just marked FAIL.

use super::{
    clues::{Clue, Observation},
    episode::Episode,
    names::{Names, ServerName},
};

/// A server stops serving within this time of learning that a master is down.
const REACTION_MS: i64 = 200;
/// The timeout of a manual failover.
const MANUAL_MS: u64 = 5000;

/// The roles that the logs show.
#[derive(Debug, Default)]
pub(super) struct Roles {
    /// Replicas with their masters.
    pub pairs: Vec<(ServerName, ServerName)>,
    /// Masters, each perhaps several times.
    pub masters: Vec<ServerName>,
    /// Replicas whose master no line names.
    pub orphans: Vec<ServerName>,
}

impl Roles {
    pub(super) fn master_of(&self, who: ServerName, names: &Names) -> Option<ServerName> {
        self.pairs
            .iter()
            .find(|(replica, _)| names.is_same(*replica, who))
            .map(|(_, master)| *master)
    }

    fn has_replica(&self, who: ServerName, names: &Names) -> bool {
        self.pairs.iter().any(|(_, master)| names.is_same(*master, who))
    }

    fn detach(&mut self, who: ServerName, names: &Names) {
        self.pairs.retain(|(replica, _)| !names.is_same(*replica, who));
    }

    fn pair(&mut self, replica: ServerName, master: ServerName, names: &Names) {
        if names.is_same(replica, master) {
            return;
        }
        self.detach(replica, names);
        self.detach(master, names);
        // The replicas of a demoted master follow the new one.
        for pair in self.pairs.iter_mut().filter(|(_, old)| names.is_same(*old, replica)) {
            pair.1 = master;
        }
        self.pairs.push((replica, master));
    }

    fn apply(&mut self, clue: &Clue, names: &Names) {
        match clue.observation {
            Observation::Follows(master) | Observation::Reconfigured(master) => {
                self.pair(clue.writer, master, names);
            }
            Observation::Serves(replica) | Observation::FailoverRequested(replica) => {
                self.pair(replica, clue.writer, names);
            }
            Observation::ReplicaOf(replica, master) => self.pair(replica, master, names),
            Observation::Won(_) => self.promote(clue.writer, names),
            Observation::Promoted(who) => self.promote(who, names),
            _ => {}
        }
    }

    /// The old master is left out until a line shows that it is back.
    fn promote(&mut self, who: ServerName, names: &Names) {
        let Some(old) = self.master_of(who, names) else { return };
        self.detach(who, names);
        for pair in self.pairs.iter_mut().filter(|(_, master)| names.is_same(*master, old)) {
            pair.1 = who;
        }
    }
}

/// The roles before the episode. Names that turn out to be one server are merged in `names`.
pub(super) fn before(episode: &Episode<'_>, names: &mut Names) -> Roles {
    let mut roles = Roles::default();
    let changes = |clue: &Clue| {
        matches!(
            clue.observation,
            Observation::Won(_) | Observation::Promoted(_) | Observation::Reconfigured(_)
        )
    };
    let first_change = episode.clues.iter().position(changes).unwrap_or(episode.clues.len());
    for clue in episode.before.iter().chain(&episode.clues[..first_change]) {
        roles.apply(clue, names);
    }
    for clue in episode.clues {
        let replica = match clue.observation {
            Observation::Candidate
            | Observation::RequestsVotes(_)
            | Observation::NeedsVotes(_)
            | Observation::Won(_)
            | Observation::ManualFailover(_) => clue.writer,
            Observation::Refused => clue.writer,
            Observation::Votes(who, _)
            | Observation::Denies(who)
            | Observation::FailoverRequested(who) => who,
            _ => continue,
        };
        // A master that becomes a candidate has lost its slots during the episode, so it is
        // skipped.
        if !roles.has_replica(replica, names) {
            find_master(replica, clue.ms, episode.clues, &mut roles, names);
        }
    }
    for (at, clue) in episode.clues.iter().enumerate() {
        let knows = |roles: &Roles, who: ServerName| {
            let mut listed = roles.masters.iter().chain(&roles.orphans);
            listed.any(|one| names.is_same(*one, who))
                || roles.has_replica(who, names)
                || roles.master_of(who, names).is_some()
        };
        if let Observation::Failed(who) = clue.observation
            && !knows(&roles, who)
            && stops_cluster(episode.clues, at)
        {
            roles.masters.push(who);
        }
        match (clue.observation, clue.role) {
            _ if knows(&roles, clue.writer) => {}
            (Observation::Votes(..) | Observation::Denies(_), _) => roles.masters.push(clue.writer),
            // Every server logs as a master until it has read its nodes.conf.
            (Observation::Started, _) => {}
            (Observation::Failed(_) | Observation::Down, Some('M')) => {
                roles.masters.push(clue.writer);
            }
            (Observation::Failed(_) | Observation::Down, Some('S')) => {
                roles.orphans.push(clue.writer);
            }
            _ => {}
        }
    }
    roles
}

/// Finds the master of a replica that is a candidate at `ms`, and merges that master's names.
fn find_master(replica: ServerName, ms: i64, clues: &[Clue], roles: &mut Roles, names: &mut Names) {
    let old_master = |clue: &Clue| match clue.observation {
        Observation::Won(old) if names.is_same(clue.writer, replica) => old,
        Observation::Reconfigured(to) if clue.role == Some('M') && names.is_same(to, replica) => {
            Some(clue.writer)
        }
        _ => None,
    };
    let mut found: Vec<ServerName> = roles.master_of(replica, names).into_iter().collect();
    found.extend(clues.iter().find_map(old_master));
    let is_asked = |clue: &Clue| {
        matches!(
            clue.observation,
            Observation::ManualFailover(None) | Observation::FailoverRequested(_)
        )
    };
    let is_manual = clues.iter().any(|clue| is_asked(clue) && ms.abs_diff(clue.ms) <= MANUAL_MS);
    if !is_manual && !found.iter().any(|who| names.has_id(*who)) {
        let failed = clues.iter().enumerate().filter_map(|(at, clue)| match clue.observation {
            Observation::Failed(who) if roles.master_of(who, names).is_none() => Some((at, who)),
            _ => None,
        });
        let failed = failed.filter(|(_, who)| found.is_empty() || !roles.has_replica(*who, names));
        let likeliest =
            failed.filter(|(_, who)| !names.is_same(*who, replica)).min_by_key(|(at, who)| {
                (
                    roles.has_replica(*who, names),
                    !stops_cluster(clues, *at),
                    clues[*at].ms.abs_diff(ms),
                )
            });
        found.extend(likeliest.map(|(_, who)| who));
    }
    let master = found.first().copied().unwrap_or_else(|| names.add_anonymous());
    for other in found {
        names.merge(master, other);
    }
    roles.pair(replica, master, names);
}

/// Whether the FAIL at index `at` made its writer stop serving.
fn stops_cluster(clues: &[Clue], at: usize) -> bool {
    let clue = &clues[at];
    let soon = clues[at + 1..].iter().take_while(|next| next.ms - clue.ms <= REACTION_MS);
    let mut own = soon.filter(|next| next.writer == clue.writer);
    own.find(|next| matches!(next.observation, Observation::Down | Observation::Failed(_)))
        .is_some_and(|next| next.observation == Observation::Down)
}
