//! Rebuilds an incident from its logs, so that the Lab can replay it.
//!
//! The events of a [`Report`] become `clues`. `names` works out which file names, node IDs and
//! addresses belong to the same server. One `episode` is chosen; `roles` finds the masters and
//! replicas before it, and `faults` what happened to them. `topology` adds the servers that no log
//! mentions, which gives the [`Incident`]. `replay` turns that into a situation for the Lab, with a
//! list of known and guessed facts.
//!
//! Anything that the logs do not show is marked [`Provenance::Guessed`]. The servers' clocks are
//! assumed to agree.

mod clues;
mod episode;
mod faults;
mod names;
mod replay;
mod roles;
mod topology;

pub use replay::{Fact, Replay};

use crate::diagnose::logs::Report;

/// Where a fact comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Provenance {
    /// Lines of the logs show it.
    Known,
    /// It is the likeliest thing that fits them.
    Guessed,
}

/// A cluster, and what happened to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Incident {
    /// The masters, then the replicas, with their roles before the incident.
    pub servers: Vec<Server>,
    /// In chronological order; never empty.
    pub faults: Vec<Fault>,
    /// The index of each promoted server, with the time of day of its promotion.
    pub winners: Vec<(usize, String)>,
    /// How long after a server's end the others agreed that it was down, if both are in the logs.
    pub noticed_ms: Option<u64>,
    /// The `cluster-node-timeout` that fits this. No server logs its own.
    pub timeout_ms: u64,
    /// How many other incidents the same logs have.
    pub others: usize,
}

/// A member of the cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Server {
    /// The name in the logs, an address or an abbreviated node ID. Empty if there is none.
    pub name: String,
    /// Its node ID.
    pub id: Option<String>,
    /// The client port.
    pub port: Option<u16>,
    /// The index of its master.
    pub master: Option<usize>,
    /// Whether the logs show its role and, for a replica, its master.
    pub is_role_known: bool,
}

/// A failure of a server, or a manual failover.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    /// The index of the server.
    pub server: usize,
    /// What happened to the server.
    pub kind: FaultKind,
    /// Whether the logs show that it was this kind.
    pub provenance: Provenance,
    /// The time since the first fault.
    pub after_ms: u64,
    /// The time of day of the first line about the fault, or empty.
    pub time_of_day: String,
    /// The time from the fault until the server returned.
    pub back_ms: Option<u64>,
}

/// The kinds of fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultKind {
    /// The process ended without logging a shutdown.
    Killed,
    /// The server was shut down.
    Shutdown,
    /// The server was running, but could not reach the others.
    Isolated,
    /// The process was paused.
    Frozen,
    /// The server received `CLUSTER FAILOVER`, optionally with `FORCE` or `TAKEOVER`.
    ManualFailover(Option<&'static str>),
}

impl Incident {
    /// The latest incident in which a server was found to be down, or else the latest failover. `None`
    /// if the logs have neither, or are not those of a cluster.
    #[must_use]
    pub fn from_report(report: &Report) -> Option<Self> {
        let (clues, mut names) = clues::read(report);
        names.merge_aliases(&clues);
        let episode = episode::choose(&clues)?;
        let roles = roles::before(&episode, &mut names);
        let pending = faults::find(&episode, &roles, &names);
        topology::complete(&episode, &roles, &names, &pending)
    }
}

#[cfg(test)]
mod tests;
