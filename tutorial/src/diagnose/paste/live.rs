//! The status line for a running cluster, from the replies of all its nodes.

use std::collections::BTreeMap;

use slotscope_core::{client::remote_snapshot::RemoteSnapshot, cluster::nodes_conf::syntax};

use super::{
    diagnose::diagnose,
    evidence::{Evidence, status_line},
    info::InfoParser,
    rules::{Finding, Flag},
    scanner::LineLocation,
    view::{NODES_LIMIT, Server, View, list},
};
use crate::{
    Lang,
    diagnose::status::{State, Status},
};

/// The views of n nodes have n² lines, and are diagnosed twice a second. Views are therefore read
/// only up to this many lines in total, which covers 40 nodes. At least [`VIEWS_MIN`] are read, so
/// that an isolated node is outvoted.
const LINES_MAX: usize = 1600;
const VIEWS_MIN: usize = 3;

/// The latest replies of a node.
#[derive(Clone, Copy, Debug)]
pub struct LiveNode<'a> {
    /// Its node ID.
    pub id: &'a str,
    /// Its answers.
    pub snapshot: &'a RemoteSnapshot,
    /// False if it has stopped answering since.
    pub is_answering: bool,
}

/// The state of a running cluster, not yet translated.
#[derive(Clone, Debug)]
pub struct LiveStatus(Finding);

impl LiveStatus {
    /// Applies the same rules as for a paste of all these replies.
    #[must_use]
    pub fn from_nodes(nodes: &[LiveNode<'_>]) -> Self {
        let mut evidence = Evidence::default();
        let mut names: BTreeMap<String, String> = BTreeMap::new();
        let mut lines_read = 0;
        for node in nodes.iter().filter(|node| node.is_answering) {
            let mut info = "";
            if evidence.views.len() < VIEWS_MIN || lines_read < LINES_MAX {
                let lines = syntax::answer(&node.snapshot.nodes).take(NODES_LIMIT);
                let view = View::from_nodes(lines.map(|line| Server::from_line(&line)).collect());
                lines_read += view.servers.len();
                names.extend(view.servers.iter().map(|it| (it.id.clone(), it.name.clone())));
                // The `cluster_state` of a node that is cut off says nothing about the others.
                if !diagnose(&view).iter().any(|it| it.rule.has_flag(Flag::Isolated)) {
                    info = &node.snapshot.info;
                }
                evidence.views.push(view);
            }
            let server = names.get(node.id).map_or(node.id, String::as_str);
            let mut parser = InfoParser::default();
            for line in info.lines().chain(node.snapshot.replication.lines()) {
                parser.line(line, LineLocation { server, ..LineLocation::default() });
            }
            // A master without slots needs no replica, and only the views show which one that is.
            let is_needed = |it: &Finding| it.rule.id != "master.no-replica";
            evidence.fields.extend(parser.finish().into_iter().filter(is_needed));
        }
        let silent = nodes.iter().filter(|node| !node.is_answering);
        let silent: Vec<String> = silent.filter_map(|node| names.get(node.id).cloned()).collect();
        Self(match evidence.state().0.into_iter().next() {
            None => Finding::new("live.nobody"),
            Some(first) if first.state() >= State::Up && !silent.is_empty() => {
                Finding::new("live.silent").with("who", &list(silent.into_iter()))
            }
            Some(first) => first,
        })
    }

    /// Down, degraded, up or unknown.
    #[must_use]
    pub fn state(&self) -> State {
        self.0.state()
    }

    /// The status line.
    #[must_use]
    pub fn status(&self, lang: Lang) -> Status {
        status_line(&self.0, lang)
    }
}
