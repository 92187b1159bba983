//! Atomic slot migrations, which Valkey 9 reports only in `CLUSTER GETSLOTMIGRATIONS`.

use serde_json::json;
use slotscope_core::{client::Value, id::NodeId};

use crate::client::connection::Connection;
use crate::client::node_query::NoReply;

/// A node keeps a thousand finished jobs, newest first. Fewer than this many finish between two
/// polls.
const JOBS_MAX: usize = 100;

/// A migration job, as its source or target reports it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Migration {
    pub name: String,
    /// The other master.
    pub peer: NodeId,
    pub is_export: bool,
    pub slots: Vec<(u16, u16)>,
    /// The state as the server names it.
    pub state: String,
}

impl Migration {
    /// Returns `None` for a job that a replica tracks for its master, which names no node.
    fn parse(job: &Value) -> Option<Self> {
        let field = |name: &str| job.field(name);
        let range = |text: &str| {
            let (first, last) = text.split_once('-')?;
            Some((first.parse().ok()?, last.parse().ok()?)).filter(|(first, last)| first <= last)
        };
        let is_export = field("operation")? == "EXPORT";
        Some(Self {
            name: field("name")?.into(),
            peer: field(if is_export { "target_node" } else { "source_node" })?.parse().ok()?,
            is_export,
            slots: field("slot_ranges")?.split(' ').map(range).collect::<Option<_>>()?,
            state: field("state")?.into(),
        })
    }

    pub(super) fn is_finished(&self) -> bool {
        matches!(self.state.as_str(), "success" | "failed" | "cancelled")
    }

    pub(super) fn slot_count(&self) -> u64 {
        self.slots.iter().map(|(first, last)| u64::from(last - first) + 1).sum()
    }

    pub(super) fn to_json(&self) -> serde_json::Value {
        let slots = self.slots.iter().map(|(first, last)| json!({ "first": first, "last": last }));
        json!({
            "with": self.peer.as_str(),
            "is_export": self.is_export,
            "slots": slots.collect::<Vec<_>>(),
            "state": self.state,
        })
    }
}

/// Fetches a node's jobs, newest first. `None` if the command is unknown or not permitted.
pub(super) fn fetch(node: &mut Connection) -> Result<Option<Vec<Migration>>, NoReply> {
    let reply = node.request(&["CLUSTER", "GETSLOTMIGRATIONS"])?;
    let parse = |jobs: &[Value]| {
        let all = jobs.iter().filter_map(Migration::parse).enumerate();
        all.filter(|(index, job)| *index < JOBS_MAX || !job.is_finished())
            .map(|(_, job)| job)
            .collect()
    };
    Ok(reply.as_array().map(parse))
}
