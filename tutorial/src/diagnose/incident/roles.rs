//! Who was a master before the incident, and who followed whom?
//!
//! Replication lines say it outright. Where they are missing the failover itself tells: only a replica
//! stands for election, only a master votes, and the server that was found to be down just before is the
//! master of the one that stands.

use super::{
    clues::{Clue, Sign},
    episode::Episode,
    names::{Names, ServerName},
};

/// A server stops serving in the same turn in which it learns that a master is down.
const TURN_MS: i64 = 200;
/// A manual failover is over by then.
const MANUAL_MS: u64 = 5000;

/// The roles that the logs show.
#[derive(Debug, Default)]
pub(super) struct Roles {
    /// Replicas with their masters.
    pub pairs: Vec<(ServerName, ServerName)>,
    /// Masters, each perhaps several times.
    pub masters: Vec<ServerName>,
    /// Replicas whose master no line names.
    pub strays: Vec<ServerName>,
}

impl Roles {
    pub(super) fn master_of(&self, who: ServerName, names: &Names) -> Option<ServerName> {
        self.pairs.iter().find(|(replica, _)| names.same(*replica, who)).map(|(_, master)| *master)
    }

    fn leads(&self, who: ServerName, names: &Names) -> bool {
        self.pairs.iter().any(|(_, master)| names.same(*master, who))
    }

    fn free(&mut self, who: ServerName, names: &Names) {
        self.pairs.retain(|(replica, _)| !names.same(*replica, who));
    }

    fn pair(&mut self, replica: ServerName, master: ServerName, names: &Names) {
        if names.same(replica, master) {
            return;
        }
        self.free(replica, names);
        self.free(master, names);
        // Those that followed it go with it.
        for pair in self.pairs.iter_mut().filter(|(_, old)| names.same(*old, replica)) {
            pair.1 = master;
        }
        self.pairs.push((replica, master));
    }

    fn hear(&mut self, clue: &Clue, names: &Names) {
        match clue.sign {
            Sign::Follows(master) | Sign::Yields(master) => self.pair(clue.by, master, names),
            Sign::Serves(replica) | Sign::Paused(replica) => self.pair(replica, clue.by, names),
            Sign::Pair(replica, master) => self.pair(replica, master, names),
            Sign::Won(_) => self.promote(clue.by, names),
            Sign::Rose(who) => self.promote(who, names),
            _ => {}
        }
    }

    /// The old master is left out until a line shows that it is back.
    fn promote(&mut self, who: ServerName, names: &Names) {
        let Some(old) = self.master_of(who, names) else { return };
        self.free(who, names);
        for pair in self.pairs.iter_mut().filter(|(_, master)| names.same(*master, old)) {
            pair.1 = who;
        }
    }
}

/// The roles before the episode. What it shows to be one server is joined in `names`.
pub(super) fn before(episode: &Episode<'_>, names: &mut Names) -> Roles {
    let mut roles = Roles::default();
    let changes = |clue: &Clue| matches!(clue.sign, Sign::Won(_) | Sign::Rose(_) | Sign::Yields(_));
    let calm = episode.clues.iter().position(changes).unwrap_or(episode.clues.len());
    for clue in episode.before.iter().chain(&episode.clues[..calm]) {
        roles.hear(clue, names);
    }
    for clue in episode.clues {
        let replica = match clue.sign {
            Sign::Stands | Sign::Asks(_) | Sign::Needs(_) | Sign::Won(_) | Sign::Told(_) => clue.by,
            Sign::Refused => clue.by,
            Sign::Votes(who, _) | Sign::Denies(who) | Sign::Paused(who) => who,
            _ => continue,
        };
        // A master that stands has lost its slots within the episode, and wants them back.
        if !roles.leads(replica, names) {
            find_master(replica, clue.ms, episode.clues, &mut roles, names);
        }
    }
    for (at, clue) in episode.clues.iter().enumerate() {
        let knows = |roles: &Roles, who: ServerName| {
            let mut listed = roles.masters.iter().chain(&roles.strays);
            listed.any(|one| names.same(*one, who))
                || roles.leads(who, names)
                || roles.master_of(who, names).is_some()
        };
        if let Sign::Failed(who) = clue.sign
            && !knows(&roles, who)
            && stops_cluster(episode.clues, at)
        {
            roles.masters.push(who);
        }
        match (clue.sign, clue.role) {
            _ if knows(&roles, clue.by) => {}
            (Sign::Votes(..) | Sign::Denies(_), _) => roles.masters.push(clue.by),
            // Every server is a master until it has read its file.
            (Sign::Started, _) => {}
            (Sign::Failed(_) | Sign::Down, Some('M')) => roles.masters.push(clue.by),
            (Sign::Failed(_) | Sign::Down, Some('S')) => roles.strays.push(clue.by),
            _ => {}
        }
    }
    roles
}

/// Pairs a replica that stands at `ms` with its master, under all names that the master has.
fn find_master(replica: ServerName, ms: i64, clues: &[Clue], roles: &mut Roles, names: &mut Names) {
    let told = |clue: &Clue| match clue.sign {
        Sign::Won(old) if names.same(clue.by, replica) => old,
        Sign::Yields(to) if clue.role == Some('M') && names.same(to, replica) => Some(clue.by),
        _ => None,
    };
    let mut found: Vec<ServerName> = roles.master_of(replica, names).into_iter().collect();
    found.extend(clues.iter().find_map(told));
    let is_asked = |clue: &Clue| matches!(clue.sign, Sign::Told(None) | Sign::Paused(_));
    let is_manual = clues.iter().any(|clue| is_asked(clue) && ms.abs_diff(clue.ms) <= MANUAL_MS);
    if !is_manual && !found.iter().any(|who| names.has_id(*who)) {
        let failed = clues.iter().enumerate().filter_map(|(at, clue)| match clue.sign {
            Sign::Failed(who) if roles.master_of(who, names).is_none() => Some((at, who)),
            _ => None,
        });
        let failed = failed.filter(|(_, who)| found.is_empty() || !roles.leads(*who, names));
        let likeliest =
            failed.filter(|(_, who)| !names.same(*who, replica)).min_by_key(|(at, who)| {
                (roles.leads(*who, names), !stops_cluster(clues, *at), clues[*at].ms.abs_diff(ms))
            });
        found.extend(likeliest.map(|(_, who)| who));
    }
    let master = found.first().copied().unwrap_or_else(|| names.nameless());
    for other in found {
        names.join(master, other);
    }
    roles.pair(replica, master, names);
}

/// Whether the writer of the clue at `at` stopped serving for it.
fn stops_cluster(clues: &[Clue], at: usize) -> bool {
    let clue = &clues[at];
    let soon = clues[at + 1..].iter().take_while(|next| next.ms - clue.ms <= TURN_MS);
    let mut own = soon.filter(|next| next.by == clue.by);
    own.find(|next| matches!(next.sign, Sign::Down | Sign::Failed(_)))
        .is_some_and(|next| next.sign == Sign::Down)
}
