//! Which slots are moving at once? Valkey 9 tells it in `CLUSTER GETSLOTMIGRATIONS`, and nowhere else.

use serde_json::json;
use slotscope_core::{client::Value, id::NodeId};

use crate::client::connection::Connection;
use crate::client::node_query::NoReply;

/// A node keeps a thousand jobs that have ended, newest first; so many do not end between two looks.
const JOBS_MAX: usize = 100;

/// One job, as one of its two masters tells it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Move {
    pub name: String,
    /// The other master.
    pub with: NodeId,
    pub is_export: bool,
    pub slots: Vec<(u16, u16)>,
    /// In the server's own word.
    pub state: String,
}

impl Move {
    /// `None` for what a replica has heard from its master: that names no node.
    fn read(job: &Value) -> Option<Self> {
        let field = |name: &str| job.field(name);
        let range = |text: &str| {
            let (first, last) = text.split_once('-')?;
            Some((first.parse().ok()?, last.parse().ok()?)).filter(|(first, last)| first <= last)
        };
        let is_export = field("operation")? == "EXPORT";
        Some(Self {
            name: field("name")?.into(),
            with: field(if is_export { "target_node" } else { "source_node" })?.parse().ok()?,
            is_export,
            slots: field("slot_ranges")?.split(' ').map(range).collect::<Option<_>>()?,
            state: field("state")?.into(),
        })
    }

    pub(super) fn is_over(&self) -> bool {
        matches!(self.state.as_str(), "success" | "failed" | "cancelled")
    }

    pub(super) fn count(&self) -> u64 {
        self.slots.iter().map(|(first, last)| u64::from(last - first) + 1).sum()
    }

    /// For the page.
    pub(super) fn told(&self) -> serde_json::Value {
        let slots = self.slots.iter().map(|(first, last)| json!({ "first": first, "last": last }));
        json!({
            "with": self.with.as_str(),
            "is_export": self.is_export,
            "slots": slots.collect::<Vec<_>>(),
            "state": self.state,
        })
    }
}

/// The jobs of a node, newest first; `None` if it does not know the question, or the user may not ask it.
pub(super) fn ask(node: &mut Connection) -> Result<Option<Vec<Move>>, NoReply> {
    let answer = node.ask(&["CLUSTER", "GETSLOTMIGRATIONS"])?;
    let read = |jobs: &[Value]| {
        let all = jobs.iter().filter_map(Move::read).enumerate();
        all.filter(|(at, job)| *at < JOBS_MAX || !job.is_over()).map(|(_, job)| job).collect()
    };
    Ok(answer.as_array().map(read))
}
