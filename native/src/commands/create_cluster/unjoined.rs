//! Finds empty nodes that run beside a cluster without being members. `start` with more nodes than before leaves
//! them, and only the user can say what role they get.

use slotscope_core::cluster::nodes_conf::syntax::NodeLine;

use super::survey::{NodeReply, NodeStatus};
use crate::{lang::t, processes::labels::listed};

/// Whether it knows nobody and has nothing to lose.
pub(super) fn is_new(said: &NodeReply) -> bool {
    let has_slots = said.itself().is_some_and(NodeLine::has_slots);
    said.lines.len() < 2 && !has_slots && said.keys == Some(0)
}

/// Those who are new, if the others are a cluster.
pub(super) fn newcomers(all: &[NodeStatus]) -> Vec<u16> {
    let said = all.iter().filter_map(|seen| Some((seen.port, seen.said.as_ref()?)));
    let (new, members): (Vec<_>, Vec<_>) = said.partition(|(_, said)| is_new(said));
    if members.iter().any(|(_, said)| said.lines.len() > 1) {
        return new.into_iter().map(|(port, _)| port).collect();
    }
    Vec::new()
}

/// What to type so that they become members: a line, or none.
pub(super) fn invitation(all: &[NodeStatus]) -> Option<String> {
    let new = newcomers(all);
    let first = new.first()?;
    let is_member = |seen: &&NodeStatus| seen.said.is_some() && !new.contains(&seen.port);
    let member = all.iter().find(is_member)?.port;
    let ports = listed(new.iter().copied());
    Some(t!("cluster-unjoined-nodes", ports, first, member))
}

#[cfg(test)]
mod tests {
    use slotscope_core::cluster::nodes_conf::syntax::answer;

    use super::{super::survey::State, *};

    #[test]
    fn only_beside_a_cluster_is_somebody_new() {
        let seen = |port: u16, lines: &str| {
            let lines = answer(lines).collect();
            let said = Some(NodeReply { lines, keys: Some(0), ..NodeReply::default() });
            NodeStatus { port, state: State::Runs, said }
        };
        let alone = |port: u16| {
            seen(port, &format!("{port} 127.0.0.1:{port}@1 myself,master - 0 0 0 connected"))
        };
        assert_eq!(invitation(&[alone(7000), alone(7001)]), None);
        let member = seen(
            7000,
            "a 127.0.0.1:7000@1 myself,master - 0 0 1 connected 0-16383\nb 127.0.0.1:7001@1 slave a 0 0 1 connected",
        );
        let told = invitation(&[member, alone(7006), alone(7007)]).unwrap();
        assert!(told.starts_with("Not in the cluster yet: 7006, 7007."), "{told}");
        assert!(told.contains("add-node 127.0.0.1:7006 127.0.0.1:7000"), "{told}");
    }
}
