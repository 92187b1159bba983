//! `--cluster create` on several hosts, and after an attempt that was interrupted.

use slotscope_tests::{
    cluster::{Cluster, nodes},
    ports,
    server::{
        Server,
        ServerKind::{Redis, Slotscope},
    },
};

use super::{PATIENCE, ours, theirs};

const TRYING: &str = ">>> Trying to optimize slaves allocation for anti-affinity";
const PERFECT: &str = "[OK] Perfect anti-affinity obtained!";
const WITH_MASTER: &str = "[WARNING] Some slaves are in the same host as their master";
const TOGETHER: &str = "[WARNING] Some slaves of the same master are in the same host";

#[test]
fn anti_affinity_is_reported_as_by_redis_cli() {
    let folder = tempfile::tempdir().unwrap();
    let words =
        ["--cluster-enabled", "yes", "--bind", "127.0.0.1", "127.0.0.2", "127.0.0.3", "127.0.0.4"];
    let start = |port| Server::start(Redis, port, folder.path(), &words);
    let servers: Vec<Server> = ports::free_many(9).into_iter().map(start).collect();
    // A digit is a node on that host.
    for (hosts, replicas, expected) in [
        ("111222", "1", &[][..]),
        ("123123", "1", &[]),
        ("111", "0", &[]),
        ("111111", "1", &[TRYING, WITH_MASTER]),
        ("111122", "1", &[TRYING, WITH_MASTER]),
        ("123312", "1", &[]),
        ("112334", "1", &[]),
        ("112233444", "2", &[TRYING, PERFECT]),
        ("111122222", "2", &[TRYING, TOGETHER]),
        ("123444444", "2", &[TRYING, TOGETHER]),
    ] {
        let at = |(host, server): (char, &Server)| format!("127.0.0.{host}:{}", server.port);
        let addresses: Vec<String> = hosts.chars().zip(&servers).map(at).collect();
        let mut words = vec!["create"];
        words.extend(addresses.iter().map(String::as_str).chain(["--cluster-replicas", replicas]));
        // Neither gets a "yes", so the nodes stay empty.
        for (tool, output) in [("redis-cli", theirs(&words)), ("ours", ours(&words, &["no"]))] {
            assert!(output.contains("Can I set the above configuration?"), "{output}");
            let is_report = |line: &&str| line.contains("affinity") || line.contains("same host");
            let report: Vec<&str> = output.lines().filter(is_report).collect();
            assert_eq!(report, expected, "{tool}, hosts {hosts}:\n{output}");
        }
    }
}

/// The slots are those of the same command, of another order of the nodes, or on what is to be a replica.
#[test]
fn an_interrupted_create_can_be_run_again() {
    let thirds = [["0", "5460"], ["5461", "10922"], ["10923", "16383"]];
    for (make, owners) in [(Slotscope, [0, 1, 2]), (Redis, [0, 1, 2]), (Redis, [1, 5, 0])] {
        let mut cluster = Cluster::start(&[make; 6], 5000);
        for (owner, [first, last]) in owners.into_iter().zip(thirds) {
            let added = cluster.servers[owner].cli(&["CLUSTER", "ADDSLOTSRANGE", first, last]);
            assert_eq!(added.trim(), "OK");
        }
        let at = |server: &Server| format!("127.0.0.1:{}", server.port);
        let addresses: Vec<String> = cluster.servers.iter().map(at).collect();
        let mut words = vec!["create", "--cluster-replicas", "1", "--cluster-yes"];
        words.extend(addresses.iter().map(String::as_str));
        let output = ours(&words, &[]);
        assert!(output.ends_with("[OK] All 16384 slots covered.\n"), "{output}");
        cluster.await_agreement(PATIENCE);
        let lines = nodes(&cluster.servers[0]);
        for (server, range) in cluster.servers.iter().zip(thirds) {
            let line = lines.iter().find(|line| line.port == server.port).unwrap();
            assert_eq!(line.slots, [range.join("-")], "{output}");
        }
        assert_eq!(lines.iter().filter(|line| line.has_flag("slave")).count(), 3, "{output}");
    }
}
