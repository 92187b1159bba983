//! Finds empty nodes that run beside a cluster without being members. `start` with more nodes than before leaves
//! them, and only the user can say what role they get.

use slotscope_core::cluster::nodes_conf::syntax::NodeLine;

use super::survey::{NodeReply, NodeStatus};
use crate::{lang::t, processes::labels::list_ports};

/// Whether the node has no peers, slots or keys.
pub(super) fn is_blank(reply: &NodeReply) -> bool {
    let has_slots = reply.myself().is_some_and(NodeLine::has_slots);
    reply.lines.len() < 2 && !has_slots && reply.keys == Some(0)
}

/// The ports of empty nodes, if the other nodes form a cluster.
pub(super) fn unjoined_ports(nodes: &[NodeStatus]) -> Vec<u16> {
    let replies = nodes.iter().filter_map(|node| Some((node.port, node.reply.as_ref()?)));
    let (new, members): (Vec<_>, Vec<_>) = replies.partition(|(_, reply)| is_blank(reply));
    if members.iter().any(|(_, reply)| reply.lines.len() > 1) {
        return new.into_iter().map(|(port, _)| port).collect();
    }
    Vec::new()
}

/// Advice on adding the unjoined nodes, if there are any.
pub(super) fn join_advice(nodes: &[NodeStatus]) -> Option<String> {
    let new = unjoined_ports(nodes);
    let first = new.first()?;
    let is_member = |node: &&NodeStatus| node.reply.is_some() && !new.contains(&node.port);
    let member = nodes.iter().find(is_member)?.port;
    let ports = list_ports(new.iter().copied());
    Some(t!("cluster-unjoined-nodes", ports, first, member))
}

#[cfg(test)]
mod tests {
    use slotscope_core::cluster::nodes_conf::syntax::answer;

    use super::{super::survey::State, *};

    #[test]
    fn nodes_are_unjoined_only_beside_a_cluster() {
        let node = |port: u16, lines: &str| {
            let lines = answer(lines).collect();
            let reply = Some(NodeReply { lines, keys: Some(0), ..NodeReply::default() });
            NodeStatus { port, state: State::Running, reply }
        };
        let alone = |port: u16| {
            node(port, &format!("{port} 127.0.0.1:{port}@1 myself,master - 0 0 0 connected"))
        };
        assert_eq!(join_advice(&[alone(7000), alone(7001)]), None);
        let member = node(
            7000,
            "a 127.0.0.1:7000@1 myself,master - 0 0 1 connected 0-16383\nb 127.0.0.1:7001@1 slave a 0 0 1 connected",
        );
        let advice = join_advice(&[member, alone(7006), alone(7007)]).unwrap();
        assert!(advice.starts_with("Not in the cluster yet: 7006, 7007."), "{advice}");
        assert!(advice.contains("add-node 127.0.0.1:7006 127.0.0.1:7000"), "{advice}");
    }
}
