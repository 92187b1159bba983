//! The rows of `plan.txt` that describe a world. Lessons, situations and drills share them.

use slotscope_core::sim::{ClientPlan, NetPlan, NodePlan, Plan, Runs, syntax::parse_slot_ranges};

use crate::action::{self, micros};

/// The plan that the rows start from.
pub(crate) const fn empty_plan() -> Plan {
    Plan {
        seed: 0,
        nodes: Vec::new(),
        config: Vec::new(),
        net: NetPlan { latency_us: 1000, jitter_us: 500 },
        clients: Vec::new(),
    }
}

/// Applies a row to the plan. Returns `None` if the row is unknown or malformed.
pub(crate) fn parse_row(plan: &mut Plan, args: &[&str]) -> Option<()> {
    match args {
        ["seed", n] => plan.seed = n.parse().ok()?,
        ["config", directive, value @ ..] if !value.is_empty() => {
            plan.config.push(((*directive).into(), value.join(" ")));
        }
        ["latency", time] => plan.net.latency_us = micros(time)?,
        ["jitter", time] => plan.net.jitter_us = micros(time)?,
        ["cluster", masters, replicas] => {
            let cluster = Plan::cluster(0, masters.parse().ok()?, replicas.parse().ok()?);
            plan.nodes = cluster.nodes;
        }
        ["node", port, "slots", ranges] => {
            let slots = parse_slot_ranges(ranges)?;
            let port = port.parse().ok()?;
            plan.nodes.push(NodePlan { port, slots, master: None, runs: Runs::Member });
        }
        ["node", port, "replicates", master_port] => {
            let master = Some(action::host_by_port(plan, master_port.parse().ok()?)?);
            let port = port.parse().ok()?;
            plan.nodes.push(NodePlan { port, slots: Vec::new(), master, runs: Runs::Member });
        }
        ["node", port, "alone"] => {
            let port = port.parse().ok()?;
            let (slots, master) = (Vec::new(), None);
            plan.nodes.push(NodePlan { port, slots, master, runs: Runs::Stranger });
        }
        ["node", port, "single"] => {
            let (port, slots) = (port.parse().ok()?, Vec::new());
            plan.nodes.push(NodePlan { port, slots, master: None, runs: Runs::Single });
        }
        ["node", port, "copies", master_port] => {
            let master = Some(action::host_by_port(plan, master_port.parse().ok()?)?);
            let (port, slots) = (port.parse().ok()?, Vec::new());
            plan.nodes.push(NodePlan { port, slots, master, runs: Runs::Single });
        }
        ["sentinel", port, "watches", master_port, "quorum", quorum] => {
            let master = Some(action::host_by_port(plan, master_port.parse().ok()?)?);
            let (port, slots) = (port.parse().ok()?, Vec::new());
            let runs = Runs::Sentinel { quorum: quorum.parse().ok()? };
            plan.nodes.push(NodePlan { port, slots, master, runs });
        }
        ["client", "every", every, "keys", keys, "timeout", timeout] => {
            plan.clients.push(ClientPlan {
                every_us: micros(every)?,
                keys: keys.parse().ok()?,
                timeout_ms: micros(timeout)? / 1000,
            });
        }
        _ => return None,
    }
    Some(())
}
