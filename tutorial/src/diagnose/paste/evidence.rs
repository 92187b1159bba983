//! Ranks the findings of a paste, and makes the status line from the first.
//!
//! The worst finding decides, with two exceptions. If one server gave two outputs of `CLUSTER
//! NODES`, the later one counts. And an isolated server does not outvote one that still reaches a
//! majority.

use std::collections::BTreeSet;

use slotscope_core::cluster::nodes_conf::copied::Trouble;

use super::{
    diagnose::diagnose,
    rules::{Finding, Flag},
    view::{Command, View},
};
use crate::{
    Lang,
    diagnose::{
        messages::MESSAGES,
        status::{State, Status},
    },
};

/// The results of the scanner.
#[derive(Debug, Default)]
pub(super) struct Evidence {
    pub views: Vec<View>,
    /// The findings of `CLUSTER INFO` and `INFO`.
    pub fields: Vec<Finding>,
    pub errors: Vec<Finding>,
    /// Why an output of `CLUSTER NODES` could not be read.
    pub nodes_error: Option<Trouble>,
    pub is_over_limit: bool,
    /// Whether a view comes from a nodes.conf.
    pub has_saved_file: bool,
    /// Whether there were lines with the stamp of a server's log.
    pub has_log: bool,
}

impl Evidence {
    /// The findings about the state, the deciding one first, and the view with the most severe
    /// finding.
    pub fn state(&self) -> (Vec<Finding>, Option<&View>) {
        let mut seen_servers = BTreeSet::new();
        let latest = self
            .views
            .iter()
            .rev()
            .filter(|view| view.myself().is_none_or(|it| seen_servers.insert(&it.id)));
        let mut diagnosed: Vec<(&View, Vec<Finding>)> =
            latest.map(|view| (view, diagnose(view))).collect();
        diagnosed.reverse();
        let is_isolated = |finding: &Finding| finding.rule.has_flag(Flag::Isolated);
        let has_majority = diagnosed.iter().any(|(view, findings)| {
            view.command == Command::Nodes && !view.is_partial && !findings.iter().any(is_isolated)
        });
        let outvoted = |finding: &Finding| has_majority && is_isolated(finding);
        diagnosed.sort_by_key(|(view, findings)| {
            (findings.first().map(|it| (outvoted(it), it.state())), view.command != Command::Nodes)
        });
        let shown = diagnosed.first().map(|(view, _)| *view);
        let from_views = diagnosed.into_iter().flat_map(|(_, findings)| findings);
        let mut findings: Vec<Finding> = from_views.chain(self.fields.iter().cloned()).collect();
        if let Some(isolated) = findings.iter().find(|it| outvoted(it)) {
            let who = if isolated.seen_by.is_empty() { "CLUSTER INFO" } else { &isolated.seen_by };
            findings.push(Finding::new("views.disagree").with("who", who));
        }
        findings.sort_by_key(|finding| (outvoted(finding), finding.state()));
        // A healthy output is not worth mentioning next to an unhealthy one, and a count from
        // `CLUSTER INFO` adds nothing to the names in `CLUSTER NODES`.
        let mut reported = BTreeSet::new();
        let first_view_state =
            findings.iter().find(|it| it.value("command").is_some()).map(Finding::state);
        findings.retain(|it| {
            let is_repeated = it.rule.has_flag(Flag::Summary)
                && first_view_state.is_some_and(|state| state <= it.state());
            !is_repeated
                && (reported.is_empty() || !it.rule.has_flag(Flag::Healthy))
                && reported.insert(&it.rule.id)
        });
        (findings, shown)
    }
}

/// The status line for a finding.
pub(super) fn status_line(finding: &Finding, lang: Lang) -> Status {
    let state = finding.state();
    let message = match finding {
        _ if state == State::Unknown => "paste-status-unknown",
        _ if !finding.rule.patterns.is_empty() => "paste-status-error",
        _ if finding.seen_by.is_empty() => "paste-status",
        _ => "paste-status-seen-by",
    };
    let reason = finding.reason(lang).unwrap_or_else(|| MESSAGES.text(lang, "paste-error-alone"));
    let mut text = MESSAGES.format(
        lang,
        message,
        &[("state", &state.text(lang)), ("who", &finding.seen_by), ("reason", &reason)],
    );
    if let (State::Down, Some(own), Some(all)) =
        (state, finding.value("n"), finding.value("unserved"))
        && own != all
    {
        text = MESSAGES.format(lang, "paste-in-all", &[("line", &text), ("n", &all)]);
    }
    Status { state, text }
}
