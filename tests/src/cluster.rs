//! Starts a cluster of processes, and reads each node's view of it.

use std::{path::Path, time::Duration};

use tempfile::TempDir;

use crate::{
    ports,
    process::wait_for,
    server::{Server, ServerKind, redis_cli},
    wire,
};

/// Servers in one temporary folder.
#[derive(Debug)]
pub struct Cluster {
    /// In the order in which they were started.
    pub servers: Vec<Server>,
    /// Dropped after the servers: fields are dropped in this order.
    folder: TempDir,
}

/// A line of `CLUSTER NODES`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct NodeLine {
    /// The node ID.
    pub id: String,
    /// Its data port.
    pub port: u16,
    /// Flags, without `myself`.
    pub flags: Vec<String>,
    /// The master's node ID, for a replica.
    pub master: Option<String>,
    /// Its config epoch.
    pub epoch: u64,
    /// Slot ranges as printed.
    pub slots: Vec<String>,
}

impl NodeLine {
    /// Whether the flag is set.
    #[must_use]
    pub fn has_flag(&self, flag: &str) -> bool {
        self.flags.iter().any(|set| set == flag)
    }

    /// Reads one line; `None` for something else.
    #[must_use]
    pub fn parse(line: &str) -> Option<Self> {
        let words: Vec<&str> = line.split_whitespace().collect();
        let [id, addr, flags, master, _, _, epoch, _, slots @ ..] = words.as_slice() else {
            return None;
        };
        let port = addr.split_once('@')?.0.rsplit_once(':')?.1.parse().ok()?;
        Some(Self {
            id: (*id).to_owned(),
            port,
            flags: flags.split(',').filter(|&f| f != "myself").map(str::to_owned).collect(),
            master: (*master != "-").then(|| (*master).to_owned()),
            epoch: epoch.parse().ok()?,
            slots: slots.iter().map(|&slot| slot.to_owned()).collect(),
        })
    }
}

impl Cluster {
    /// Starts nodes of these kinds that do not know each other yet.
    #[must_use]
    pub fn start(kinds: &[ServerKind], node_timeout_ms: u32) -> Self {
        let folder = TempDir::new().unwrap();
        let ports = ports::free_many(kinds.len());
        let servers = kinds
            .iter()
            .zip(ports)
            .map(|(&make, port)| Server::cluster_member(make, port, folder.path(), node_timeout_ms))
            .collect();
        Self { servers, folder }
    }

    /// Creates three masters with a replica each, using the real `redis-cli --cluster create`. Also
    /// returns its output.
    #[must_use]
    pub fn create(make: ServerKind, node_timeout_ms: u32) -> (Self, String) {
        let cluster = Self::start(&[make; 6], node_timeout_ms);
        let addresses: Vec<String> =
            cluster.servers.iter().map(|server| format!("127.0.0.1:{}", server.port)).collect();
        let addresses: Vec<&str> = addresses.iter().map(String::as_str).collect();
        let words = [
            &["--cluster", "create"],
            addresses.as_slice(),
            &["--cluster-replicas", "1", "--cluster-yes"],
        ];
        let printed = redis_cli(&words.concat());
        assert!(
            printed.contains("[OK] All 16384 slots covered."),
            "redis-cli --cluster create with {make:?} printed:\n{printed}"
        );
        let mut cluster = cluster;
        cluster.await_agreement(Duration::from_secs(30));
        (cluster, printed)
    }

    /// The folder that holds the nodes' folders.
    #[must_use]
    pub fn folder(&self) -> &Path {
        self.folder.path()
    }

    /// The server at `port`.
    pub fn server(&mut self, port: u16) -> &mut Server {
        self.servers.iter_mut().find(|server| server.port == port).unwrap()
    }

    /// The servers that are running.
    pub fn running(&mut self) -> impl Iterator<Item = &mut Server> {
        self.servers.iter_mut().filter_map(|server| {
            let runs = server.process().exit_status().is_none();
            runs.then_some(server)
        })
    }

    /// Waits until all running nodes have the same view, flag no failure, and report
    /// `cluster_state:ok`.
    pub fn await_agreement(&mut self, deadline: Duration) {
        let count = self.servers.len();
        let mut last = String::new();
        let check = || {
            let mut views = Vec::new();
            last.clear();
            for server in self.running() {
                let lines = nodes(server);
                let state = wire::query_once(server.port, &["CLUSTER", "INFO"]);
                let is_ok = state.contains("cluster_state:ok");
                last.push_str(&format!("{} ok={is_ok}: {lines:#?}\n", server.port));
                let has_no_failure = lines
                    .iter()
                    .all(|line| line.flags.iter().all(|flag| flag == "master" || flag == "slave"));
                if !is_ok || !has_no_failure || lines.len() != count {
                    return None;
                }
                views.push(lines);
            }
            let ports: Vec<u16> = self.running().map(|server| server.port).collect();
            (views.windows(2).all(|pair| pair[0] == pair[1]) && are_linked(&ports)).then_some(())
        };
        let mut check = check;
        let until = std::time::Instant::now() + deadline;
        // Not `wait_for`, because a failure should print the views.
        loop {
            if check().is_some() {
                return;
            }
            if std::time::Instant::now() > until {
                break;
            }
            std::thread::sleep(Duration::from_millis(50));
        }
        panic!("the nodes do not agree within {deadline:?}; the last views:\n{last}");
    }

    /// Waits until the replica at `port` has its master's whole stream.
    pub fn await_replica_in_sync(&mut self, port: u16, deadline: Duration) {
        wait_for(&format!("replica {port} is in sync"), deadline, || {
            let replica = self.server(port);
            let is_up = replica.info("master_link_status")? == "up";
            let master: u16 = replica.info("master_port")?.parse().ok()?;
            // Read the master's offset first: under load, it would otherwise always be ahead.
            let theirs: u64 = self.server(master).info("master_repl_offset")?.parse().ok()?;
            let mine: u64 = self.server(port).info("slave_repl_offset")?.parse().ok()?;
            (is_up && mine >= theirs).then_some(())
        });
    }

    /// Waits until every running node says that `port` is a master with slots and that the
    /// cluster serves again.
    pub fn await_promotion(&mut self, port: u16, deadline: Duration) {
        wait_for(&format!("all see {port} as the master"), deadline, || {
            let all = self.running().all(|server| {
                let lines = nodes(server);
                let is_master = lines.iter().any(|line| {
                    line.port == port && line.has_flag("master") && !line.slots.is_empty()
                });
                is_master
                    && wire::query_once(server.port, &["CLUSTER", "INFO"])
                        .contains("cluster_state:ok")
            });
            all.then_some(())
        });
    }
}

/// The `CLUSTER NODES` of `server`, sorted by node ID.
#[must_use]
pub fn nodes(server: &Server) -> Vec<NodeLine> {
    let mut lines: Vec<NodeLine> = wire::query_once(server.port, &["CLUSTER", "NODES"])
        .lines()
        .filter_map(NodeLine::parse)
        .collect();
    lines.sort();
    lines
}

/// Whether each node at `ports` has a link to each of the others, and an answer to its last ping.
///
/// Just after a restart all views agree before that is so, and a vote that finds no link is lost.
#[must_use]
pub fn are_linked(ports: &[u16]) -> bool {
    ports.iter().all(|port| has_links(&wire::query_once(*port, &["CLUSTER", "NODES"]), ports))
}

/// Link state is not part of [`NodeLine`], because it differs from node to node.
fn has_links(view: &str, ports: &[u16]) -> bool {
    let is_linked = |line: &str| {
        let words: Vec<&str> = line.split(' ').collect();
        matches!(words[..], [_, _, _, _, "0", _, _, "connected", ..])
    };
    ports.iter().all(|port| {
        let has_port = |line: &&str| NodeLine::parse(line).is_some_and(|node| node.port == *port);
        let lines: Vec<&str> = view.lines().filter(has_port).collect();
        !lines.is_empty() && lines.into_iter().all(is_linked)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A line as Redis 7.0 prints it is read, a slot in migration included.
    #[test]
    fn reads_a_line() {
        let line = "07c37dfeb235213a872192d90877d0cd55635b91 127.0.0.1:30004@31004,host \
                    myself,slave e7d1eecce10fd6bb5eb35b9f99a514335d9ba9ca 0 1426238317239 4 \
                    connected";
        let node = NodeLine::parse(line).unwrap();
        assert_eq!((node.port, node.epoch), (30004, 4));
        assert!(node.has_flag("slave") && !node.has_flag("myself") && node.slots.is_empty());
        assert!(node.master.is_some());
        let line = "67ed2db8d677e59ec4a4cefb06858cf2a1a89fa1 127.0.0.1:30002@31002 master - 0 \
                    1426238316232 2 connected 5461-10922 [5461->-07c37dfe]";
        let node = NodeLine::parse(line).unwrap();
        assert_eq!(node.slots, ["5461-10922", "[5461->-07c37dfe]"]);
        assert_eq!(node.master, None);
        assert_eq!(NodeLine::parse("ERR This instance has cluster support disabled"), None);
    }

    #[test]
    fn only_an_answered_link_counts() {
        let line = |ping, link| format!("a 127.0.0.1:7001@17001 master - {ping} 9 1 {link}\n");
        assert!(has_links(&line(0, "connected"), &[7001]));
        assert!(!has_links("", &[7001]));
        assert!(!has_links(&line(0, "connected"), &[7001, 7002]));
        assert!(!has_links(&line(8, "connected"), &[7001]));
        assert!(!has_links(&line(0, "disconnected"), &[7001]));
    }
}
