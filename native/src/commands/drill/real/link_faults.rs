//! Cuts the link between a replica and its master, without privileges.
//!
//! Slotscope's servers have a directive for this. Any other master is told to stop listening (`bind
//! ""`, since Redis 7.0): open connections survive, and the replica cannot reconnect. The cluster
//! bus keeps working, but new clients are refused too, so this is used only before the alert.

use std::time::Instant;

use anyhow::{Result, bail};
use slotscope_core::sim::{HostIdx, Plan};

use super::clock::ms_since;
use crate::{client::connection::Connection, processes::instance::Instance};

const CUT: &str = "slotscope-cut";

/// The links that are currently cut.
#[derive(Debug, Default)]
pub(super) struct CutLinks(Vec<Cut>);

#[derive(Debug)]
struct Cut {
    replica: u16,
    since: Instant,
    /// The connections and directives that restore the link. They stay open, because the master may
    /// not be listening.
    undo: Vec<(Connection, [&'static str; 2])>,
}

/// Orders two hosts as master and replica, if the plan pairs them.
pub(super) fn pair(plan: &Plan, one: HostIdx, other: HostIdx) -> Option<(HostIdx, HostIdx)> {
    let follows = |(master, replica): &(HostIdx, HostIdx)| {
        plan.nodes.get(usize::from(replica.0)).is_some_and(|node| node.master == Some(*master))
    };
    [(one, other), (other, one)].into_iter().find(follows)
}

impl CutLinks {
    pub(super) fn cut(&mut self, master: &Instance, replica: &Instance) -> Result<()> {
        if self.0.iter().any(|cut| cut.replica == replica.port) {
            return Ok(());
        }
        let (mut to_master, mut to_replica) = (master.login().open()?, replica.login().open()?);
        let undo = if set(&mut to_master, [CUT, &replica.port.to_string()]).is_ok() {
            set(&mut to_replica, [CUT, &master.port.to_string()])?;
            vec![(to_master, [CUT, ""]), (to_replica, [CUT, ""])]
        } else {
            set(&mut to_master, ["bind", ""])?;
            to_replica.request(&["CLIENT", "KILL", "TYPE", "master"])?;
            vec![(to_master, ["bind", "127.0.0.1"])]
        };
        self.0.push(Cut { replica: replica.port, since: Instant::now(), undo });
        Ok(())
    }

    /// Restores the link of this replica, or all links.
    pub(super) fn restore(&mut self, replica: Option<u16>) {
        let restored = self.0.extract_if(.., |cut| replica.is_none_or(|port| port == cut.replica));
        for (mut server, directive) in restored.flat_map(|cut| cut.undo) {
            // A server that has died meanwhile has lost the setting anyway.
            drop(set(&mut server, directive));
        }
    }

    /// The real time since the latest cut.
    pub(super) fn age_ms(&self) -> Option<u64> {
        self.0.last().map(|cut| ms_since(cut.since))
    }
}

fn set(server: &mut Connection, [name, value]: [&str; 2]) -> Result<()> {
    match server.request(&["CONFIG", "SET", name, value])?.as_error() {
        Some(error) => bail!("CONFIG SET {name}: {error}"),
        None => Ok(()),
    }
}
