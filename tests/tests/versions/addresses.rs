//! Another node answers at a known address: one that has lost its `nodes.conf`, or two that have swapped.

use std::{collections::BTreeSet, fs, process::Command, thread, time::Duration};

use slotscope_tests::{
    ports,
    process::{Process, wait_for},
    server::{ServerKind, redis_cli},
};
use tempfile::TempDir;

use super::rig::{LONG, Rig, SHORT, VERSIONS, compare};

const DEADLINE: Duration = Duration::from_secs(90);

/// Row: "another ID at a node's address".
#[test]
fn only_valkey_fails_a_master_that_returns_with_a_new_id() {
    compare((3, &[Some(0)]), returns_with_a_new_id, &[false, false, true]);
}

/// Whether the old ID is failed. If it is, the replica has to take over with its key.
fn returns_with_a_new_id(rig: &mut Rig) -> (bool, BTreeSet<String>) {
    let (master, voter, replica) = (0, 1, 3);
    let key = rig.write(master, &[replica]);
    rig.timeout(LONG);
    // A full sync from the empty server would race the election. With a password, it cannot start.
    rig.order(replica, "CONFIG SET masterauth unused");
    rig.servers[master].kill();
    fs::remove_file(rig.servers[master].folder.join("nodes.conf")).unwrap();
    rig.servers[master].restart();
    rig.until("the old ID has no address", |rig| (1..4).all(|n| rig.has_flag(n, master, "noaddr")));
    if !rig.has_flag(voter, master, "fail") {
        return (false, BTreeSet::new());
    }
    rig.order(replica, "CONFIG SET cluster-replica-no-failover no");
    rig.until("the replica serves the key", |rig| {
        rig.ask(replica, &format!("GET {key}")) == "kept"
    });
    (true, rig.wording(&[(voter, "mismatching sender ID")]))
}

/// Rows: "another ID at a node's address", "an address from gossip". Also `bind-source-addr`: without it,
/// these nodes would never join.
#[test]
fn two_masters_swap_their_addresses() {
    swap_on_all_versions(1);
}

#[test]
fn a_master_and_its_replica_swap_their_addresses() {
    swap_on_all_versions(REPLICA);
}

fn swap_on_all_versions(other: usize) {
    thread::scope(|scope| {
        for (make, like) in VERSIONS {
            for (server, like) in [(make, None), (ServerKind::Slotscope, Some(like))] {
                let name = format!("{server:?} {}", like.unwrap_or_default());
                let run = move || swap(Hosts::new(server, like, make == ServerKind::Valkey), other);
                thread::Builder::new().name(name).spawn_scoped(scope, run).unwrap();
            }
        }
    });
}

/// Node 0 and `other` restart, each with its own files at the other's address.
fn swap(mut hosts: Hosts, other: usize) {
    let ids: Vec<String> = (0..NODES).map(|host| hosts.ask(host, "CLUSTER MYID")).collect();
    let moves = [(0, other), (other, 0)];
    for (node, _) in moves {
        hosts.processes[node].kill();
    }
    for (node, host) in moves {
        hosts.processes[node] = hosts.start(node, host);
    }
    for (node, host) in moves {
        let own_line = format!("{} {}:{}@", ids[node], ip(host), hosts.port);
        hosts.wait_until(host, "CLUSTER NODES", |nodes| nodes.contains(&own_line));
        if !hosts.is_valkey {
            // The node that was at this address before.
            let lost = |line: &str| line.starts_with(&ids[host]) && line.contains("noaddr");
            hosts.wait_until(host, "CLUSTER NODES", |nodes| nodes.lines().any(lost));
        }
    }
    if hosts.is_valkey {
        hosts.wait_until_healthy();
    }
}

/// Three masters, and a replica of the first.
const NODES: usize = 4;
const REPLICA: usize = 3;

/// A cluster whose nodes have the same port and an IP address each.
struct Hosts {
    processes: Vec<Process>,
    make: ServerKind,
    like: Option<&'static str>,
    is_valkey: bool,
    port: u16,
    folder: TempDir,
}

fn ip(host: usize) -> String {
    format!("127.0.0.{}", 10 + host)
}

impl Hosts {
    fn new(make: ServerKind, like: Option<&'static str>, is_valkey: bool) -> Self {
        let (port, folder) = (ports::free(), TempDir::new().unwrap());
        let mut hosts = Self { processes: Vec::new(), make, like, is_valkey, port, folder };
        for (n, slots) in ["0 5460", "5461 10922", "10923 16383", ""].into_iter().enumerate() {
            hosts.processes.push(hosts.start(n, n));
            hosts.order(n, &format!("CLUSTER SET-CONFIG-EPOCH {}", n + 1));
            if n != REPLICA {
                hosts.order(n, &format!("CLUSTER ADDSLOTSRANGE {slots}"));
            }
            for known in 0..n {
                hosts.order(n, &format!("CLUSTER MEET {} {port}", ip(known)));
            }
        }
        let replicate = format!("CLUSTER REPLICATE {}", hosts.ask(0, "CLUSTER MYID"));
        hosts.wait_until(REPLICA, &replicate, |reply| reply == "OK");
        hosts.wait_until_healthy();
        for host in 0..NODES {
            hosts.order(host, "CLUSTER SAVECONFIG");
        }
        hosts
    }

    fn start(&self, node: usize, host: usize) -> Process {
        let folder = self.folder.path().join(node.to_string());
        fs::create_dir_all(&folder).unwrap();
        // Redis must not suspect a node while it restarts. Valkey clears FAIL only after two timeouts.
        let timeout = if self.is_valkey { SHORT } else { LONG };
        let (ip, port) = (ip(host), self.port);
        let words = format!(
            "--port {port} --bind {ip} --bind-source-addr {ip} --protected-mode no --cluster-enabled yes \
             --cluster-node-timeout {timeout} --repl-diskless-sync-delay 0"
        );
        let mut command = Command::new(self.make.program());
        command.args(self.like.into_iter().flat_map(|like| ["server", "--slotscope-like", like]));
        command.args(words.split(' ')).current_dir(&folder);
        let process = Process::spawn(&format!("{:?}-{node}", self.make), &mut command, &folder);
        self.wait_until(host, "PING", |reply| reply == "PONG");
        process
    }

    fn ask(&self, host: usize, line: &str) -> String {
        let line = format!("-h {} -p {} {line}", ip(host), self.port);
        redis_cli(&line.split(' ').collect::<Vec<_>>()).trim().to_owned()
    }

    fn order(&self, host: usize, line: &str) {
        assert_eq!(self.ask(host, line), "OK", "{line}");
    }

    fn wait_until(&self, host: usize, line: &str, holds: impl Fn(&str) -> bool) {
        let what = format!("the expected reply to {line} at {}", ip(host));
        wait_for(&what, DEADLINE, || holds(&self.ask(host, line)).then_some(()));
    }

    /// Every node has a link to every other one and suspects none, and the replica is in sync.
    fn wait_until_healthy(&self) {
        for host in 0..NODES {
            self.wait_until(host, "CLUSTER NODES", |nodes| {
                nodes.matches(" connected").count() == NODES
                    && nodes.matches("slave").count() == 1
                    && !["fail", "noaddr", "handshake"].iter().any(|flag| nodes.contains(flag))
            });
        }
        wait_for("the replica is in sync", DEADLINE, || {
            let is_up = |host| self.ask(host, "INFO replication").contains("master_link_status:up");
            (0..NODES).any(is_up).then_some(())
        });
    }
}
