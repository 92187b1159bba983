//! What happened to a cluster, as its logs tell it, and how can that be seen?
//!
//! The events of a [`Report`] become `clues`. Logs call one server by a file's name, a node ID and an
//! address, and `names` finds out which of them are the same. Of all trouble in the logs one `episode`
//! is chosen; `roles` says who followed whom before it, and `faults` what was done to whom. `topology`
//! fills up what no log mentions to a whole cluster: that is the [`Incident`]. `replay` makes a
//! situation for the Lab of it, and the sentences that tell what is known and what is guessed.
//!
//! Nothing is invented silently: whatever no line shows is [`Provenance::Guessed`]. The clocks of the servers
//! are taken to agree.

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
    /// The masters, then the replicas, as they were before.
    pub servers: Vec<Server>,
    /// What was done to them, in the order of time; never empty.
    pub faults: Vec<Fault>,
    /// Which servers became masters, by their places, each with the time of day of that.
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
    /// What the logs call it: a name, an address or the beginning of its ID. Empty if they don't.
    pub name: String,
    /// Its node ID.
    pub id: Option<String>,
    /// The port of its clients.
    pub port: Option<u16>,
    /// The place of its master.
    pub master: Option<usize>,
    /// Whether the logs show its role and, for a replica, its master.
    pub is_placed: bool,
}

/// Something that was done to a server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    /// The place of the server.
    pub server: usize,
    /// What it was.
    pub kind: Kind,
    /// Whether the logs show that it was this kind.
    pub sure: Provenance,
    /// So long after the first fault.
    pub after_ms: u64,
    /// The time of day of the first line that tells of it, or nothing.
    pub shown: String,
    /// So much later the server was back.
    pub back_ms: Option<u64>,
}

/// What can be done to a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Its process ended without a word.
    Died,
    /// It was shut down.
    Stopped,
    /// It was running, and could not reach the others.
    CutOff,
    /// It did nothing for a while.
    Froze,
    /// It was sent `CLUSTER FAILOVER`, with `FORCE`, `TAKEOVER` or nothing behind it.
    Asked(Option<&'static str>),
}

impl Incident {
    /// The latest incident in which a server was found to be down, or else the latest failover. `None`
    /// if the logs have neither, or are not those of a cluster.
    #[must_use]
    pub fn of(report: &Report) -> Option<Self> {
        let (clues, mut names) = clues::read(report);
        names.recognise(&clues);
        let episode = episode::choose(&clues)?;
        let roles = roles::before(&episode, &mut names);
        let struck = faults::find(&episode, &roles, &names);
        topology::seat(&episode, &roles, &names, &struck)
    }
}

#[cfg(test)]
mod tests;
