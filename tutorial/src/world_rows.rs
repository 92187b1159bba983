//! The rows of a `plan.txt` that make a world: the same for lessons, situations and drills.

use slotscope_core::sim::{ClientPlan, NetPlan, NodePlan, Plan, Runs, syntax::parse_slot_ranges};

use crate::action::{self, micros};

/// A world before its first row.
pub(crate) const fn empty() -> Plan {
    Plan {
        seed: 0,
        nodes: Vec::new(),
        config: Vec::new(),
        net: NetPlan { latency_us: 1000, jitter_us: 500 },
        clients: Vec::new(),
    }
}

/// Adds what a row says; `None` if it is none of these.
pub(crate) fn read(plan: &mut Plan, words: &[&str]) -> Option<()> {
    match words {
        ["seed", n] => plan.seed = n.parse().ok()?,
        ["config", directive, value @ ..] if !value.is_empty() => {
            plan.config.push(((*directive).into(), value.join(" ")));
        }
        ["latency", time] => plan.net.latency_us = micros(time)?,
        ["jitter", time] => plan.net.jitter_us = micros(time)?,
        ["cluster", masters, replicas] => {
            let made = Plan::cluster(0, masters.parse().ok()?, replicas.parse().ok()?);
            plan.nodes = made.nodes;
        }
        ["node", port, "slots", ranges] => {
            let slots = parse_slot_ranges(ranges)?;
            let port = port.parse().ok()?;
            plan.nodes.push(NodePlan { port, slots, master: None, runs: Runs::Member });
        }
        ["node", port, "replicates", of] => {
            let master = Some(action::host(plan, of.parse().ok()?)?);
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
        ["node", port, "copies", of] => {
            let master = Some(action::host(plan, of.parse().ok()?)?);
            let (port, slots) = (port.parse().ok()?, Vec::new());
            plan.nodes.push(NodePlan { port, slots, master, runs: Runs::Single });
        }
        ["sentinel", port, "watches", of, "quorum", quorum] => {
            let master = Some(action::host(plan, of.parse().ok()?)?);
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
