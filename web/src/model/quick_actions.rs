//! The one-click actions and tools of the Lab, and the shell commands that do the same.

use slotscope_core::sim::{Action, HostIdx};

use crate::{
    scene::{NodeGlyph, id_of},
    source::picture::Picture,
};

/// An action without a form. It applies to the selected node or to the whole cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuickAction {
    /// Kill the process.
    Kill,
    /// Start it again.
    Restart,
    /// Freeze the process (SIGSTOP), or unfreeze it.
    Freeze,
    /// Fill its disk.
    FillDisk,
    /// Add a server without peers to the cluster.
    Join,
    /// Start a master and a replica, and move slots to them.
    AddShard,
    /// Finish interrupted slot migrations.
    Fix,
    /// Stop the cluster manager.
    Stop,
    /// Make room on its full disk.
    FreeDisk,
    /// Start or cancel choosing the sides of a partition.
    Partition,
    /// Cut or restore the link to the node that is selected next.
    Link,
    /// End the partition and restore all links.
    Heal,
    /// Create a cluster from nodes that have no peers.
    Create,
    /// Rebalance the slots.
    Rebalance,
    /// Kill and restart all nodes.
    RestartAll,
    /// Remove a node that is not in any cluster.
    Remove,
    /// Stop the application that was started last.
    StopApp,
    /// Undo the last action.
    Undo,
    /// Redo the action that was undone.
    Redo,
}

impl QuickAction {
    /// The name in message ids and test ids, when it is applied to `server`.
    #[must_use]
    pub fn id(self, server: Option<&NodeGlyph>) -> &'static str {
        match self {
            Self::Kill => "kill",
            Self::Restart => "restart",
            Self::Freeze if server.is_some_and(|node| node.frozen) => "thaw",
            Self::Freeze => "freeze",
            Self::FillDisk => "fill-disk",
            Self::Join => "meet",
            Self::AddShard => "add-shard",
            Self::Fix => "fix",
            Self::Stop => "stop",
            Self::FreeDisk => "free-disk",
            Self::Partition => "wall",
            Self::Link => "link",
            Self::Heal => "heal",
            Self::Create => "create",
            Self::Rebalance => "balance",
            Self::RestartAll => "restart-all",
            Self::Remove => "off",
            Self::StopApp => "program-ends",
            Self::Undo => "undo",
            Self::Redo => "redo",
        }
    }
}

/// A side of a partition.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Side {
    /// The servers that stay.
    #[default]
    Near,
    /// The servers that are cut off.
    Far,
}

/// An action that is waiting for the reader to click nodes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Tool {
    /// None.
    #[default]
    None,
    /// An action for the node that is clicked next.
    PickNode(QuickAction),
    /// A partition, with the side of each node.
    Partition(Vec<Side>),
    /// A link that starts at this node.
    Link(HostIdx),
}

impl Tool {
    /// The nodes on the near and on the far side of the partition; `None` while a side is empty.
    #[must_use]
    pub fn groups(&self) -> Option<Vec<Vec<HostIdx>>> {
        let Self::Partition(sides) = self else { return None };
        let side = |wanted: Side| -> Vec<HostIdx> {
            let with = sides.iter().enumerate().filter(|(_, s)| **s == wanted);
            with.map(|(n, _)| crate::source::picture::host(n)).collect()
        };
        let groups = vec![side(Side::Near), side(Side::Far)];
        groups.iter().all(|g| !g.is_empty()).then_some(groups)
    }
}

/// The address of a simulated node.
#[must_use]
pub fn address(port: u16) -> String {
    format!("127.0.0.1:{port}")
}

/// The shell command that does the same to real processes.
#[must_use]
pub fn command_for(action: &Action, picture: &Picture) -> Option<String> {
    let port = |h: &HostIdx| picture.port(*h);
    let ports = |group: &[HostIdx]| -> String {
        group.iter().map(|h| port(h).to_string()).collect::<Vec<_>>().join(",")
    };
    Some(match action {
        Action::Kill(h) => format!("kill -9 $(pgrep -f ':{} \\[cluster\\]')", port(h)),
        Action::Restart(h) => format!("redis-server ./{0}/redis.conf --port {0}", port(h)),
        Action::Freeze(h) => format!("kill -STOP $(pgrep -f ':{} \\[cluster\\]')", port(h)),
        Action::Thaw(h) => format!("kill -CONT $(pgrep -f ':{} \\[cluster\\]')", port(h)),
        Action::Cut(a, b) => {
            format!("iptables -A INPUT -s host-{} -j DROP # host-{}", port(a), port(b))
        }
        Action::Join(a, b) => {
            format!("iptables -D INPUT -s host-{} -j DROP # host-{}", port(a), port(b))
        }
        Action::Partition(groups) => {
            let sides: Vec<String> = groups.iter().map(|g| ports(g)).collect();
            format!("# block all traffic between {}", sides.join(" and "))
        }
        Action::Heal => "# delete the iptables and tc rules that you added, one by one".into(),
        Action::Move(slot, h) => {
            format!("# slot {slot} to {0}: redis-cli --cluster reshard 127.0.0.1:{0} …", port(h))
        }
        Action::Fix => format!("redis-cli --cluster fix 127.0.0.1:{}", port(&HostIdx(0))),
        Action::Leave(h, ..) => format!("redis-cli --cluster del-node 127.0.0.1:{} …", port(h)),
        Action::Command(h, args) => {
            let args: Vec<String> =
                args.iter().map(|word| expand_node_ref(picture, word)).collect();
            format!("redis-cli -p {} {}", port(h), args.join(" "))
        }
        Action::Add(port) => {
            format!("redis-server --port {port} --cluster-enabled yes --dir ./{port}")
        }
        Action::Remove(h) => format!("redis-cli -p {} SHUTDOWN", port(h)),
        Action::Latency(a, b, us) => {
            format!("tc qdisc add … netem delay {}ms  # {} ↔ {}", us / 1000, port(a), port(b))
        }
        Action::Loss(a, b, permille) => {
            format!("tc qdisc add … netem loss {}%  # {} ↔ {}", permille / 10, port(a), port(b))
        }
        Action::Manage(args) => manager_line(picture, args),
        Action::Type(_)
        | Action::Interrupt
        | Action::App(_)
        | Action::PlainApp(..)
        | Action::AppWith(..)
        | Action::AppEnds(_)
        | Action::DiskFull(..)
        | Action::ClockStep(..) => return None,
    })
}

/// Expands a reference such as `@n2` to the ID of that node. Other words are unchanged.
#[must_use]
pub fn expand_node_ref(picture: &Picture, word: &str) -> String {
    let host = word.strip_prefix("@n").and_then(|n| n.parse().ok()).map(HostIdx);
    let id = host.and_then(|host| id_of(picture, host));
    id.map_or_else(|| word.into(), |id| id.to_string())
}

/// The `redis-cli --cluster` line for these arguments. The simulated manager accepts ports where
/// the real one needs node IDs.
#[must_use]
pub fn manager_line(picture: &Picture, args: &[String]) -> String {
    // Only Valkey's tool has this option.
    let is_valkeys = args.iter().any(|word| word == "--cluster-use-atomic-slot-migration");
    let mut line = String::from(if is_valkeys { "valkey-cli" } else { "redis-cli" }) + " --cluster";
    let mut previous = "";
    let mut subcommand = "";
    for word in args {
        let is_node_id =
            matches!(previous, "--cluster-from" | "--cluster-to" | "--cluster-master-id")
                || (subcommand == "del-node" && !word.contains(':') && !word.starts_with('-'));
        let host = word.parse().ok().filter(|_| is_node_id).and_then(|port| picture.by_port(port));
        let id = host.and_then(|host| id_of(picture, host));
        if previous == "&&" || subcommand.is_empty() {
            subcommand = word;
        }
        line.push(' ');
        match id {
            Some(id) => line.push_str(id.as_str()),
            None => line.push_str(word),
        }
        if word == "&&" {
            line.push_str(" redis-cli --cluster");
        }
        previous = word;
    }
    line
}
