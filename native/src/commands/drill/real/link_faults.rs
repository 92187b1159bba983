//! Cuts the link between a replica and its master, without privileges.
//!
//! Our servers have a directive for it. Any other master stops listening (`bind ""`, since Redis 7.0): those who
//! are connected stay so, and a replica that loses its link is refused each time that it comes back. The bus
//! between the two goes on there, and no new client gets in. So this is only for what happens before the alert.

use std::time::Instant;

use anyhow::{Result, bail};
use slotscope_core::sim::{HostIdx, Plan};

use super::clock::ms_since;
use crate::{client::connection::Connection, processes::instance::Instance};

const CUT: &str = "slotscope-cut";

/// The lines that are cut.
#[derive(Debug, Default)]
pub(super) struct CutLinks(Vec<Cut>);

#[derive(Debug)]
struct Cut {
    replica: u16,
    since: Instant,
    /// Whom to tell that it is over, and with which directive: a master that does not listen has no other door.
    ends: Vec<(Connection, [&'static str; 2])>,
}

/// Master and replica, if that is what these two are in the plan.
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
        let (mut here, mut there) = (master.door().open()?, replica.door().open()?);
        let ends = if set(&mut here, [CUT, &replica.port.to_string()]).is_ok() {
            set(&mut there, [CUT, &master.port.to_string()])?;
            vec![(here, [CUT, ""]), (there, [CUT, ""])]
        } else {
            set(&mut here, ["bind", ""])?;
            there.ask(&["CLIENT", "KILL", "TYPE", "master"])?;
            vec![(here, ["bind", "127.0.0.1"])]
        };
        self.0.push(Cut { replica: replica.port, since: Instant::now(), ends });
        Ok(())
    }

    /// Mends the line of this replica, or all.
    pub(super) fn mend(&mut self, replica: Option<u16>) {
        let mended = self.0.extract_if(.., |cut| replica.is_none_or(|port| port == cut.replica));
        for (mut server, directive) in mended.flat_map(|cut| cut.ends) {
            // One that has died meanwhile has forgotten it.
            drop(set(&mut server, directive));
        }
    }

    /// For how long the last one has been cut.
    pub(super) fn age_ms(&self) -> Option<u64> {
        self.0.last().map(|cut| ms_since(cut.since))
    }
}

fn set(server: &mut Connection, [name, value]: [&str; 2]) -> Result<()> {
    match server.ask(&["CONFIG", "SET", name, value])?.as_error() {
        Some(error) => bail!("CONFIG SET {name}: {error}"),
        None => Ok(()),
    }
}
