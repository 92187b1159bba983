//! Tools of the hand, and the commands that do the same.

use slotscope_core::sim::{Action, HostIdx};

use crate::{scene::id_of, source::picture::Picture};

/// What a reader does at once, to the selected machine or to all.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuickAction {
    /// End its process.
    Kill,
    /// Start it again.
    Restart,
    /// Stop it with a signal, or let it go on.
    Freeze,
    /// Make room on its full disk.
    FreeDisk,
    /// Begin to choose sides, or put up the wall.
    Wall,
    /// Cut or join the link to the next machine that is selected.
    Link,
    /// Take down the wall and join all cuts.
    Heal,
    /// Servers that know nobody become a cluster.
    Create,
    /// Everybody gets the same share of the slots.
    Balance,
    /// All processes end and start again.
    RestartAll,
    /// A machine that belongs to no cluster is taken away.
    SwitchOff,
    /// The program that began last ends.
    EndProgram,
    /// Take back the last thing done to the cluster.
    Undo,
    /// Do it again.
    Redo,
}

/// A side of a wall that is being chosen.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Side {
    /// With the application.
    #[default]
    Near,
    /// Beyond the wall.
    Far,
}

/// A tool that waits for more.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Tool {
    /// None.
    #[default]
    None,
    /// Something to be done to the server that is chosen next.
    Aim(QuickAction),
    /// Sides of a wall, one for each machine.
    Wall(Vec<Side>),
    /// The other end of a link from here.
    Link(HostIdx),
}

impl Tool {
    /// The wall as it is drawn so far: the machines on the near side, then those beyond.
    #[must_use]
    pub fn groups(&self) -> Option<Vec<Vec<HostIdx>>> {
        let Self::Wall(sides) = self else { return None };
        let side = |wanted: Side| -> Vec<HostIdx> {
            let with = sides.iter().enumerate().filter(|(_, s)| **s == wanted);
            with.map(|(n, _)| crate::source::picture::host(n)).collect()
        };
        let groups = vec![side(Side::Near), side(Side::Far)];
        groups.iter().all(|g| !g.is_empty()).then_some(groups)
    }
}

/// Where a port of the world is.
#[must_use]
pub fn address(port: u16) -> String {
    format!("127.0.0.1:{port}")
}

/// What to type to get the same, on a machine that runs these processes.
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
            format!("# {}: iptables … -j DROP", sides.join(" | "))
        }
        Action::Heal => "iptables -F; tc qdisc del dev eth0 root".into(),
        Action::Move(slot, h) => {
            format!("# slot {slot} to {0}: redis-cli --cluster reshard 127.0.0.1:{0} …", port(h))
        }
        Action::Fix => format!("redis-cli --cluster fix 127.0.0.1:{}", port(&HostIdx(0))),
        Action::Leave(h, ..) => format!("redis-cli --cluster del-node 127.0.0.1:{} …", port(h)),
        Action::Command(h, words) => {
            let words: Vec<String> = words.iter().map(|word| spelt_out(picture, word)).collect();
            format!("redis-cli -p {} {}", port(h), words.join(" "))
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
        Action::Manage(words) => manager_line(picture, words),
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

/// `@n2` is the name of the node on that machine.
#[must_use]
pub fn spelt_out(picture: &Picture, word: &str) -> String {
    let host = word.strip_prefix("@n").and_then(|n| n.parse().ok()).map(HostIdx);
    let id = host.and_then(|host| id_of(picture, host));
    id.map_or_else(|| word.into(), |id| id.to_string())
}

/// The manager takes a port for the node at it; the real one wants the node's ID.
#[must_use]
pub fn manager_line(picture: &Picture, words: &[String]) -> String {
    // Only Valkey's tool has this option.
    let is_valkeys = words.iter().any(|word| word == "--cluster-use-atomic-slot-migration");
    let mut line = String::from(if is_valkeys { "valkey-cli" } else { "redis-cli" }) + " --cluster";
    let mut before = "";
    let mut first = "";
    for word in words {
        let is_name = matches!(before, "--cluster-from" | "--cluster-to" | "--cluster-master-id")
            || (first == "del-node" && !word.contains(':') && !word.starts_with('-'));
        let host = word.parse().ok().filter(|_| is_name).and_then(|port| picture.by_port(port));
        let id = host.and_then(|host| id_of(picture, host));
        if before == "&&" || first.is_empty() {
            first = word;
        }
        line.push(' ');
        match id {
            Some(id) => line.push_str(id.as_str()),
            None => line.push_str(word),
        }
        if word == "&&" {
            line.push_str(" redis-cli --cluster");
        }
        before = word;
    }
    line
}
