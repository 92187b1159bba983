//! What the page understood of a pasted cluster, and what it chose, left out or missed; or what is wrong with
//! the text.

use slotscope_core::{
    cluster::nodes_conf::copied::{self, Copied},
    node::Health,
    sim::{NodePlan, Runs, machines},
};
use slotscope_tutorial::diagnose::cluster_summary;

use super::Messages;
use crate::t;

/// The sentences about a text that can be understood, or else those about what is wrong with it.
///
/// # Errors
/// The second ones.
pub fn understood(w: &Messages, text: &str) -> Result<String, String> {
    let Copied { nodes, remarks } =
        copied::find(text).map_err(|why| cluster_summary::trouble(w.lang(), &why))?;
    let mut more = cluster_summary::remarks(w.lang(), &nodes, &remarks);
    if nodes.iter().any(|node| Health::of(node) == Health::Pfail) {
        more.insert(0, t!(w, "own-suspected"));
    }
    let nodes = machines(nodes);
    if nodes.is_empty() {
        return Err(t!(w, "own-nothing"));
    }
    let replicas = nodes.iter().filter(|node| node.master.is_some()).count();
    let ranges = nodes.iter().flat_map(|node| &node.slots);
    let slots: u64 = ranges.map(|(from, to)| u64::from(to.get() - from.get()) + 1).sum();
    let (masters, slots) = (nodes.len() - replicas, w.number(slots));
    let mut said = t!(w, "own-found", masters = masters, replicas = replicas, slots = slots);
    let is_down = |node: &&NodePlan| matches!(&node.runs, Runs::Known(known) if known.is_down());
    let name =
        |node: &NodePlan| node.runs.own_name().map_or_else(|| node.port.to_string(), Into::into);
    let down: Vec<String> = nodes.iter().filter(is_down).map(name).collect();
    if !down.is_empty() {
        said.push_str(&t!(w, "and"));
        said.push_str(&t!(w, "own-down", n = down.len(), ports = down.join(&t!(w, "list"))));
    }
    let stop = t!(w, "stop");
    said.push_str(stop.trim_end());
    for sentence in &more {
        said.push_str(&stop[stop.trim_end().len()..]);
        said.push_str(sentence);
    }
    Ok(said)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::i18n::Lang;

    const NODES: &str = include_str!("../../../core/tests/cluster-nodes/redis-7.0-failed.txt");

    #[test]
    fn a_text_is_answered_with_what_it_says() {
        let [en, zh] = [Lang::En, Lang::Zh].map(Messages::new);
        let said = "3 masters, 3 replicas, 16,384 slots; 7002 is down.";
        assert_eq!(understood(&en, NODES), Ok(said.into()));
        let said = "3 个主节点，3 个副本，16384 个槽；其中 1 台停了：7002。";
        assert_eq!(understood(&zh, NODES), Ok(said.into()));
        assert_eq!(understood(&en, "cluster_state:ok"), Err(t!(en, "own-nothing")));
        let wrong = understood(&en, &NODES.replace("5461-10922", "5461-10922x")).unwrap_err();
        assert!(wrong.starts_with("Line 1 cannot be read."), "{wrong}");
        assert!(wrong.ends_with("('5461-10922x' is no slot)"), "{wrong}");
    }

    #[test]
    fn nothing_is_left_out_without_a_word() {
        let en = Messages::new(Lang::ALL[0]);
        let ghost =
            understood(&en, include_str!("../../../core/tests/copied-nodes/ghost.txt")).unwrap();
        assert!(ghost.starts_with("3 masters, 1 replica, 16,384 slots. Old node IDs"), "{ghost}");
        let part = include_str!("../../../core/tests/copied-nodes/master-not-in-the-text.txt");
        let wrong = understood(&en, part).unwrap_err();
        assert!(
            wrong.starts_with("The master of 10.0.0.4:7000 (line 3) is not in this text."),
            "{wrong}"
        );
        let twice = understood(&en, &NODES.repeat(2)).unwrap();
        assert!(
            twice.contains("2 answers. This is the view of 127.0.70.1:7000, from line 1."),
            "{twice}"
        );
    }
}
