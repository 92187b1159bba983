//! Summarizes pasted `CLUSTER NODES` output, including any parts that were ignored or are missing.

use slotscope_core::{
    cluster::nodes_conf::copied::{self, Copied},
    node::Health,
    sim::{NodePlan, Runs, machines},
};
use slotscope_tutorial::diagnose::cluster_summary;

use super::Messages;
use crate::t;

/// Why pasted text does not describe a cluster. Displays as a translated message.
#[derive(Debug, thiserror::Error)]
pub enum PasteError<'a> {
    /// The text cannot be parsed.
    #[error("{}", cluster_summary::describe_error(.0.lang(), .1))]
    Malformed(&'a Messages, copied::Trouble),
    /// The text lists no nodes.
    #[error("{}", .0.format("own-nothing", &[]))]
    NoNodes(&'a Messages),
}

/// Summarizes the cluster in `text`.
///
/// # Errors
/// The text does not describe a cluster.
pub fn summarize<'a>(messages: &'a Messages, text: &str) -> Result<String, PasteError<'a>> {
    let Copied { nodes, remarks } =
        copied::find(text).map_err(|error| PasteError::Malformed(messages, error))?;
    let mut notes = cluster_summary::describe_remarks(messages.lang(), &nodes, &remarks);
    if nodes.iter().any(|node| Health::of(node) == Health::Pfail) {
        notes.insert(0, t!(messages, "own-suspected"));
    }
    let nodes = machines(nodes);
    if nodes.is_empty() {
        return Err(PasteError::NoNodes(messages));
    }
    let replicas = nodes.iter().filter(|node| node.master.is_some()).count();
    let ranges = nodes.iter().flat_map(|node| &node.slots);
    let slots: u64 = ranges.map(|(from, to)| u64::from(to.get() - from.get()) + 1).sum();
    let (masters, slots) = (nodes.len() - replicas, messages.format_number(slots));
    let mut summary =
        t!(messages, "own-found", masters = masters, replicas = replicas, slots = slots);
    let is_down = |node: &&NodePlan| matches!(&node.runs, Runs::Known(known) if known.is_down());
    let name =
        |node: &NodePlan| node.runs.own_name().map_or_else(|| node.port.to_string(), Into::into);
    let down: Vec<String> = nodes.iter().filter(is_down).map(name).collect();
    if !down.is_empty() {
        summary.push_str(&t!(messages, "and"));
        summary.push_str(&t!(
            messages,
            "own-down",
            n = down.len(),
            ports = down.join(&t!(messages, "list"))
        ));
    }
    let full_stop = t!(messages, "stop");
    summary.push_str(full_stop.trim_end());
    for sentence in &notes {
        summary.push_str(&full_stop[full_stop.trim_end().len()..]);
        summary.push_str(sentence);
    }
    Ok(summary)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::i18n::Lang;

    const NODES: &str = include_str!("../../../core/tests/cluster-nodes/redis-7.0-failed.txt");

    #[test]
    fn a_paste_is_summarized_or_its_error_explained() {
        let [en, zh] = [Lang::En, Lang::Zh].map(Messages::new);
        let summary = "3 masters, 3 replicas, 16,384 slots; 7002 is down.";
        assert_eq!(summarize(&en, NODES).unwrap(), summary);
        let summary = "3 个主节点，3 个从节点，16384 个槽；其中 1 台宕机：7002。";
        assert_eq!(summarize(&zh, NODES).unwrap(), summary);
        assert_eq!(
            summarize(&en, "cluster_state:ok").unwrap_err().to_string(),
            t!(en, "own-nothing")
        );
        let error =
            summarize(&en, &NODES.replace("5461-10922", "5461-10922x")).unwrap_err().to_string();
        assert!(error.starts_with("Line 1 cannot be read."), "{error}");
        assert!(error.ends_with("('5461-10922x' is no slot)"), "{error}");
    }

    #[test]
    fn ignored_and_missing_nodes_are_mentioned() {
        let en = Messages::new(Lang::ALL[0]);
        let ghost =
            summarize(&en, include_str!("../../../core/tests/copied-nodes/ghost.txt")).unwrap();
        assert!(ghost.starts_with("3 masters, 1 replica, 16,384 slots. Old node IDs"), "{ghost}");
        let part = include_str!("../../../core/tests/copied-nodes/master-not-in-the-text.txt");
        let error = summarize(&en, part).unwrap_err().to_string();
        assert!(
            error.starts_with("The master of 10.0.0.4:7000 (line 3) is not in this text."),
            "{error}"
        );
        let twice = summarize(&en, &NODES.repeat(2)).unwrap();
        assert!(
            twice.contains("2 outputs. This is the view of 127.0.70.1:7000, from line 1."),
            "{twice}"
        );
    }
}
