//! The sentences about a pasted `CLUSTER NODES`, for both the page and the terminal.
//!
//! The core parses the text and returns remarks or an error. This module translates them.

use slotscope_core::{
    cluster::nodes_conf::{
        copied::{NODES_MAX, Remark, Trouble, name},
        syntax::{ImageError, NodeLine},
    },
    node::Health,
};

use super::messages::MESSAGES;
use crate::{Lang, i18n::Args};

/// Describes each remark, then warns about masters that have no working replica.
#[must_use]
pub fn describe_remarks(lang: Lang, nodes: &[NodeLine], remarks: &[Remark]) -> Vec<String> {
    let healthy = || nodes.iter().filter(|node| Health::of(node) == Health::Ok);
    let has_replica = |master: &NodeLine| healthy().any(|node| node.master == Some(master.id));
    let unprotected: Vec<&NodeLine> =
        healthy().filter(|node| node.has_slots() && !has_replica(node)).collect();
    // In a partial output, the replicas may be on the missing lines.
    let is_partial = remarks
        .iter()
        .any(|it| matches!(it, Remark::NoMyself | Remark::Headless(_) | Remark::Uncovered(_)));
    let warning = unprotected.first().filter(|_| !is_partial).map(|first| {
        let id = if unprotected.len() == 1 { "summary-no-replica" } else { "summary-no-replicas" };
        MESSAGES.format(lang, id, &[("n", &unprotected.len()), ("who", &name(first))])
    });
    remarks.iter().map(|remark| describe_remark(lang, remark)).chain(warning).collect()
}

fn describe_remark(lang: Lang, remark: &Remark) -> String {
    let format = |id, args: &Args<'_>| MESSAGES.format(lang, id, args);
    match remark {
        Remark::Several { answers, line, whose: Some(who) } => {
            format("summary-view-of", &[("n", answers), ("line", line), ("who", who)])
        }
        Remark::Several { answers, line, whose: None } => {
            format("summary-view-at", &[("n", answers), ("line", line)])
        }
        Remark::Differs { line, about } => {
            format("summary-differs", &[("line", line), ("who", about)])
        }
        Remark::Ghosts(n) => format("summary-old-ids", &[("n", n)]),
        Remark::Handshakes(n) => format("summary-handshakes", &[("n", n)]),
        Remark::Masterless(who) => format("summary-unknown-master", &[("who", who)]),
        Remark::Headless(line) => format("summary-truncated-node", &[("line", line)]),
        Remark::NoMyself => format("summary-no-myself", &[]),
        Remark::Uncovered(n) => format("summary-uncovered", &[("n", n)]),
    }
}

/// Explains why the text could not be parsed, and what to paste instead.
#[must_use]
pub fn describe_error(lang: Lang, error: &Trouble) -> String {
    let format = |id, args: &Args<'_>| MESSAGES.format(lang, id, args);
    match error {
        Trouble::Line(ImageError { line, what }) => {
            format("summary-unreadable-line", &[("line", line), ("error", what)])
        }
        Trouble::NoMaster { line, replica } => {
            format("summary-no-master", &[("line", line), ("who", replica)])
        }
        Trouble::TooMuch => format("summary-too-large", &[("n", &NODES_MAX)]),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_summary_message_is_translated() {
        let is_summary = |id: &&String| id.starts_with("summary") || id.starts_with("table");
        for id in MESSAGES.ids().iter().filter(is_summary) {
            assert_ne!(MESSAGES.text(Lang::En, id), MESSAGES.text(Lang::Zh, id));
        }
    }
}
