//! The first line for a running cluster, of which every node has been asked.

use slotscope_core::{client::told::Told, cluster::nodes_conf::syntax};

use super::{
    diagnose::diagnose,
    evidence::{Evidence, status_of},
    info::InfoParser,
    rules::Finding,
    scanner::Place,
    view::{NODES_LIMIT, Server, View, list},
};
use crate::{
    Lang,
    status::{State, Status},
};

/// What a node said last.
#[derive(Clone, Copy, Debug)]
pub struct LiveNode<'a> {
    /// Its answers.
    pub told: &'a Told,
    /// False if it has stopped answering since.
    pub is_answering: bool,
}

/// The state of a running cluster, in no language yet.
#[derive(Clone, Debug)]
pub struct LiveStatus(Finding);

impl LiveStatus {
    /// Judges by the same rules as for a paste of all these answers.
    #[must_use]
    pub fn of(nodes: &[LiveNode<'_>]) -> Self {
        let (mut evidence, mut silent) = (Evidence::default(), Vec::new());
        for node in nodes {
            let lines = syntax::answer(&node.told.nodes).take(NODES_LIMIT);
            let view = View::of_nodes(lines.map(|line| Server::of(&line)).collect());
            if !node.is_answering {
                silent.push(view.seen_by);
                continue;
            }
            // The `cluster_state` of a node that is cut off says nothing about the others.
            let is_isolated = diagnose(&view).iter().any(|it| it.rule.has_flag("isolated"));
            let info = if is_isolated { "" } else { &node.told.info };
            let mut parser = InfoParser::default();
            for line in info.lines().chain(node.told.replication.lines()) {
                parser.line(line, Place { server: &view.seen_by, ..Place::default() });
            }
            // A master without slots needs no replica, and only the views show which one that is.
            let is_needed = |it: &Finding| it.rule.id != "master.no-replica";
            evidence.fields.extend(parser.finish().into_iter().filter(is_needed));
            evidence.views.push(view);
        }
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

    /// The line.
    #[must_use]
    pub fn status(&self, lang: Lang) -> Status {
        status_of(&self.0, lang)
    }
}
