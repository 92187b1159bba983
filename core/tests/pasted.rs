//! A pasted cluster starts in the state that its server printed, and behaves normally from there.
//!
//! `cluster-nodes/` has replies of `redis-server` 7.0 and 8.2 and `valkey-server` 9.1 while
//! healthy, resharding and failing over, and published replies of older versions.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

use std::{fs, path::PathBuf};

use slotscope_core::{
    client::Value,
    cluster::{
        bus::NodeFlags,
        nodes_conf::{copied, syntax::NodeLine},
    },
    sim::{Action, HostIdx, Plan, Runs, World, pasted},
    time::Instant,
};

fn sample(name: &str) -> String {
    let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/cluster-nodes");
    fs::read_to_string(folder.join(name)).unwrap()
}

fn samples() -> Vec<String> {
    let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/cluster-nodes");
    let names = fs::read_dir(folder).unwrap();
    let mut names: Vec<String> =
        names.map(|entry| entry.unwrap().file_name().into_string().unwrap()).collect();
    names.sort();
    assert!(names.len() >= 12, "only {} samples", names.len());
    names
}

fn world(text: &str) -> World {
    let plan = Plan { nodes: pasted(text).unwrap(), ..Plan::cluster(7, 3, 1) };
    World::new(plan).unwrap()
}

fn at(seconds: u64) -> Instant {
    Instant::from_millis(seconds * 1000)
}

fn by_port(world: &World, port: u16) -> HostIdx {
    let at = world.hosts().iter().position(|host| host.port == port).unwrap();
    HostIdx(u16::try_from(at).unwrap())
}

/// A machine's reply to `CLUSTER NODES`.
fn cluster_nodes(world: &mut World, host: HostIdx) -> Vec<NodeLine> {
    let args = ["CLUSTER", "NODES"].map(String::from).to_vec();
    let Some(Value::Bulk(text)) = world.ask(host, args) else { panic!("no answer") };
    copied::read(&String::from_utf8(text).unwrap()).unwrap()
}

/// The fields that must match. Addresses and times differ in the simulator.
fn comparable(mut lines: Vec<NodeLine>) -> Vec<String> {
    let epochs: Vec<_> = lines.iter().map(|line| (line.id, line.config_epoch)).collect();
    for line in &mut lines {
        // Redis before 6 printed a replica's own epoch, which means nothing.
        if let Some((_, epoch)) = epochs.iter().find(|(id, _)| Some(*id) == line.master) {
            line.config_epoch = *epoch;
        }
        line.endpoint = Default::default();
        (line.ping_sent_ms, line.pong_recv_ms, line.connected) = (0, 0, true);
    }
    let mut comparable: Vec<String> = lines.iter().map(|line| format!("{line:?}")).collect();
    comparable.sort();
    comparable
}

/// The first answer in the world is the one that was pasted, open slots included.
#[test]
fn a_cluster_starts_as_it_was_printed() {
    for name in samples() {
        let text = sample(&name);
        let lines = copied::read(&text).unwrap();
        let asked = lines.iter().find(|line| line.flags.contains(NodeFlags::MYSELF)).unwrap().id;
        let mut world = world(&text);
        let host = world.host_of(asked).unwrap();
        assert_eq!(comparable(cluster_nodes(&mut world, host)), comparable(lines), "{name}");
    }
}

/// A killed master is replaced, if it has a running replica.
#[test]
fn a_master_that_dies_is_replaced() {
    for name in samples() {
        let mut world = world(&sample(&name));
        world.seek(at(20));
        let nodes = world.plan().nodes.clone();
        let up = |host: HostIdx| world.hosts()[usize::from(host.0)].up;
        let copied = nodes
            .iter()
            .enumerate()
            .filter_map(|(at, node)| Some((node.master?, HostIdx(u16::try_from(at).unwrap()))));
        let (master, _) =
            copied.filter(|(master, replica)| up(*master) && up(*replica)).min().unwrap();
        let slots = nodes[usize::from(master.0)].slots.clone();
        world.act(Action::Kill(master));
        world.seek(at(60));
        let new_master =
            (0..nodes.len()).map(|n| HostIdx(u16::try_from(n).unwrap())).find(|host| {
                let view = world.snapshot(*host);
                view.is_some_and(|view| !slots.is_empty() && view.myself().slots == slots)
            });
        assert!(
            new_master.is_some_and(|new_master| new_master != master),
            "{name}: nobody took over from {master:?}"
        );
        assert!(world.violations().is_empty(), "{name}: {:?}", world.violations());
    }
}

/// The text was printed between the failure and the election, so the replica's data is fresh and it
/// takes over. The same holds if the master is only suspected so far.
#[test]
fn a_failover_in_progress_completes() {
    for name in ["redis-7.0-failed.txt", "redis-7.0-suspected.txt"] {
        let mut world = world(&sample(name));
        assert!(!world.hosts()[usize::from(by_port(&world, 7002).0)].up);
        world.seek(at(15));
        let new_master = world.snapshot(by_port(&world, 7004)).unwrap();
        assert_eq!(new_master.myself().slots.len(), 1, "{name}");
    }
}

/// If a master failed long ago without being replaced, its replicas' data is too old.
#[test]
fn a_stale_replica_does_not_take_over() {
    let text = sample("redis-7.0-failed.txt").replace("1797966231000 3 dis", "1797965231000 3 dis");
    let mut world = world(&text);
    world.seek(at(30));
    let replica = world.snapshot(by_port(&world, 7004)).unwrap();
    assert!(replica.myself().is_replica && replica.myself().slots.is_empty());
}

/// A master that was replaced comes back as the replica of its successor.
#[test]
fn an_old_master_that_starts_again_follows_the_new_one() {
    let mut world = world(&sample("redis-7.0-replaced.txt"));
    world.seek(at(5));
    let (old, new) = (by_port(&world, 7002), by_port(&world, 7004));
    world.act(Action::Restart(old));
    world.seek(at(15));
    assert_eq!(world.snapshot(old).unwrap().myself().master, Some(world.snapshot(new).unwrap().id));
}

/// One port on many hosts: each machine gets a port of its own, and keeps its name.
#[test]
fn many_hosts_with_one_port_keep_their_names() {
    let names = |text: &str| -> Vec<(u16, String)> {
        let nodes = pasted(&sample(text)).unwrap().into_iter();
        let named = nodes.map(|node| {
            let Runs::Known(known) = node.runs else { panic!("not known") };
            (node.port, known.name)
        });
        named.collect()
    };
    let named = |(port, name): (u16, &str)| (port, name.to_owned());
    let hosts = [(7000, "127.0.82.11"), (7001, "127.0.82.12")].map(named);
    assert_eq!(names("redis-8.2-hosts.txt")[..2], hosts);
    assert_eq!(names("redis-8.2-names.conf")[..1], [(7000, "redis-0")].map(named));
    assert_eq!(names("redis-4.0-replaced.txt")[..1], [(7000, "172.16.10.154:6379")].map(named));
    // Redis 3 did not say the port of the server that was asked.
    assert_eq!(names("redis-3.0.txt")[0], named((7000, "")));
}

/// A text without nodes gives an empty cluster. A malformed one gives an error with its line.
#[test]
fn errors_name_their_line() {
    for nothing in ["", "hello", "(error) ERR This instance has cluster support disabled"] {
        assert_eq!(pasted(nothing), Ok(Vec::new()));
    }
    let text = sample("redis-7.0.txt");
    let refused = |text: &str| pasted(text).unwrap_err().line;
    assert_eq!(refused(&text.replace(" 1797966211720 1 connected", "")), 2);
    assert_eq!(refused(&text.replace("5461-10922", "5461-109222")), 1);
    let quoted = format!("\"{}\"", text.replace('\n', "\\n"));
    let prompt = format!("$ redis-cli -p 7000 cluster nodes\n{text}127.0.0.1:7000> ");
    for same in [quoted, prompt, format!("{text}\n{text}")] {
        assert_eq!(pasted(&same), pasted(&text));
    }
}

/// A truncated or corrupted paste is rejected or gives a smaller cluster.
#[test]
fn corrupt_text_never_panics() {
    let text = sample("redis-7.0-reshard.txt");
    for index in 0..text.len() {
        for other in [&text[..index], &format!("{}-{}", &text[..index], &text[index + 1..])] {
            if let Ok(nodes) = pasted(other) {
                drop(World::new(Plan { nodes, ..Plan::cluster(7, 3, 1) }));
            }
        }
    }
}
