//! Three Slotscope nodes and three real ones in one cluster, replicating each other, through reshards and failovers
//! under load and a restart of all. The real ones are Redis 7.0, Redis 8.8 and Valkey 9.1.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

use std::{
    collections::BTreeMap,
    fmt::Write as _,
    time::{Duration, Instant},
};

use redis::{Client, Connection};
use slotscope_tests::{
    cluster::{Cluster, NodeLine, nodes},
    contents,
    counting::{Ack, CounterWorkload},
    process::wait_for,
    server::{Server, ServerKind, redis_cli},
};

const NODE_TIMEOUT_MS: u32 = 2000;
const PATIENCE: Duration = Duration::from_secs(60);
/// On one machine the replication lag is a few milliseconds; this allows for a busy one.
const LAG: Duration = Duration::from_millis(500);
/// Slots of one reshard.
const SLOTS: &str = "60";

/// Masters first, then the replica of each, of the other make.
fn mixed(theirs: ServerKind) -> Cluster {
    let ours = ServerKind::under_test();
    let server_kinds = [ours, theirs, ours, theirs, ours, theirs];
    let mut cluster = Cluster::start(&server_kinds, NODE_TIMEOUT_MS);
    let address: Vec<String> =
        cluster.servers.iter().map(|server| format!("127.0.0.1:{}", server.port)).collect();
    let printed =
        redis_cli(&["--cluster", "create", &address[0], &address[1], &address[2], "--cluster-yes"]);
    assert!(printed.contains("[OK] All 16384 slots covered."), "{printed}");
    for n in 0..3 {
        let master = cluster.servers[n].cli(&["CLUSTER", "MYID"]);
        let printed = redis_cli(&[
            "--cluster",
            "add-node",
            &address[n + 3],
            &address[0],
            "--cluster-slave",
            "--cluster-master-id",
            master.trim(),
        ]);
        assert!(printed.contains("[OK] New node added correctly."), "{printed}");
    }
    assert_check_passes(&mut cluster, "created");
    cluster
}

/// `redis-cli --cluster check` finds nothing, from a node of either make.
fn assert_check_passes(cluster: &mut Cluster, step: &str) {
    cluster.await_agreement(PATIENCE);
    for n in 0..2 {
        let address = format!("127.0.0.1:{}", cluster.servers[n].port);
        let printed = redis_cli(&["--cluster", "check", &address]);
        for line in
            ["[OK] All nodes agree about slots configuration.", "[OK] All 16384 slots covered."]
        {
            assert!(printed.contains(line), "{step}, from {address}:\n{printed}");
        }
        for bad in ["[ERR]", "[WARNING]", "ERR "] {
            assert!(!printed.contains(bad), "{step}, from {address}:\n{printed}");
        }
    }
}

/// Writes values of all five types, small and large, some with an expiry.
fn fill(cluster: &Cluster) {
    let mut script = String::new();
    for n in 0..400_u32 {
        writeln!(script, "SET s:{n} {}", "ab".repeat(usize::try_from(n % 60).unwrap() + 1))
            .unwrap();
        writeln!(script, "SET n:{n} {} PX 900000", u64::from(n) * 1_000_003).unwrap();
        writeln!(script, "RPUSH l:{n} {n} two {}", "x".repeat(80)).unwrap();
        writeln!(script, "HSET h:{n} a {n} b {}", "y".repeat(usize::try_from(n % 90).unwrap() + 1))
            .unwrap();
        writeln!(script, "SADD i:{n} {n} 1 2 3 70000").unwrap();
        writeln!(script, "SADD m:{n} {n} one two").unwrap();
        writeln!(script, "ZADD z:{n} {n}.5 a -1 b 1e9 c").unwrap();
    }
    // Large ones, which no compact encoding holds.
    for n in 0..600_u32 {
        writeln!(script, "RPUSH big:l {n}-{}", "v".repeat(40)).unwrap();
        writeln!(script, "HSET big:h field-{n} {n}").unwrap();
        writeln!(script, "SADD big:s member-{n}").unwrap();
        writeln!(script, "ZADD big:z {n}.25 member-{n}").unwrap();
    }
    let output = cluster.servers[0].cli_script_cluster(&script);
    let errors: Vec<&str> = output.lines().filter(|line| line.contains("ERR")).collect();
    assert!(errors.is_empty(), "{errors:?}");
}

/// Every master and its replicas hold the same.
fn same_everywhere(cluster: &mut Cluster, step: &str) {
    let lines = nodes(&cluster.servers[0]);
    let mut pairs = 0;
    for replica in &lines {
        let Some(master) = &replica.master else { continue };
        let master = lines.iter().find(|line| line.id == *master).unwrap();
        let at = |port: u16| cluster.servers.iter().find(|server| server.port == port).unwrap();
        let (master, replica) = (at(master.port), at(replica.port));
        let is_mixed = master.kind != replica.kind || ServerKind::under_test() == ServerKind::Redis;
        assert!(is_mixed, "each make replicates the other: {lines:#?}");
        let keys = contents::assert_same(master, replica, PATIENCE);
        println!("{step}: {:?} and {:?} agree on {keys} keys", master.kind, replica.kind);
        pairs += 1;
    }
    assert_eq!(pairs, 3, "{lines:#?}");
}

fn make(cluster: &mut Cluster, port: u16) -> ServerKind {
    cluster.server(port).kind
}

fn line_of(cluster: &Cluster, port: u16) -> NodeLine {
    let lines = nodes(&cluster.servers[0]);
    let line = lines.iter().find(|line| line.port == port).cloned();
    line.unwrap_or_else(|| panic!("{port} is unknown: {lines:#?}"))
}

fn app(cluster: &Cluster) -> CounterWorkload {
    let ports = cluster.servers.iter().map(|server| server.port).collect();
    let app = CounterWorkload::start(ports, Duration::from_millis(1));
    wait_for("the application counts", PATIENCE, || (app.acks() > 500).then_some(()));
    app
}

/// Moves slots with everything in them from one node to another, and nobody notices.
fn reshard(cluster: &mut Cluster, from: u16, to: u16) {
    let app = app(cluster);
    let step = format!("reshard from {:?} to {:?}", make(cluster, from), make(cluster, to));
    let (source, target) = (line_of(cluster, from).id, line_of(cluster, to).id);
    let address = format!("127.0.0.1:{}", cluster.servers[0].port);
    let started = Instant::now();
    let printed = redis_cli(&[
        "--cluster",
        "reshard",
        &address,
        "--cluster-from",
        &source,
        "--cluster-to",
        &target,
        "--cluster-slots",
        SLOTS,
        "--cluster-yes",
    ]);
    println!("{step}: {SLOTS} slots in {:.1} s", started.elapsed().as_secs_f32());
    // The plan names each slot once, and so does the move.
    let moves = printed.lines().filter(|line| {
        line.starts_with("Moving slot ") && line.contains(&format!("127.0.0.1:{to}"))
    });
    assert_eq!(moves.count().to_string(), SLOTS, "{step}:\n{printed}");
    assert!(!printed.contains("ERR"), "{step}:\n{printed}");
    assert_check_passes(cluster, &step);
    let (tally, lost) = app.stop();
    assert!(tally.errors.is_empty(), "{step}: {:?}", tally.errors);
    assert!(lost.is_empty(), "{step} lost {lost:?}");
    same_everywhere(cluster, &step);
}

/// Only writes within the replication lag of the kill may be lost.
fn assert_lost_within_lag(lost: &[Ack], killed_at: Instant, step: &str) {
    for ack in lost {
        let age = killed_at.checked_duration_since(ack.at);
        assert!(age.is_some_and(|age| age < LAG), "{step} lost {ack:?}, {age:?} before the kill");
    }
}

/// Kills a master. Its replica, of the other implementation, takes over, and the old master returns
/// as a replica.
fn fail_over(cluster: &mut Cluster, master: u16, successor: u16) {
    let step = format!("{:?} succeeds {:?}", make(cluster, successor), make(cluster, master));
    let app = app(cluster);
    let killed_at = Instant::now();
    cluster.server(master).kill();
    cluster.await_promotion(successor, PATIENCE);
    println!("{step}: after {:.2} s", killed_at.elapsed().as_secs_f32());
    let acks = app.acks();
    wait_for("the application goes on", PATIENCE, || (app.acks() > acks + 200).then_some(()));
    cluster.server(master).restart();
    assert_check_passes(cluster, &step);
    let heir_id = line_of(cluster, successor).id;
    assert_eq!(line_of(cluster, master).master, Some(heir_id));
    let (tally, lost) = app.stop();
    assert!(!tally.errors.is_empty(), "{step}: nobody noticed");
    assert_lost_within_lag(&lost, killed_at, &step);
    same_everywhere(cluster, &step);
}

/// A manual failover loses nothing. Other nodes may briefly answer CLUSTERDOWN.
fn hand_over(cluster: &mut Cluster, master: u16, successor: u16) {
    let step = format!("{:?} is handed to {:?}", make(cluster, master), make(cluster, successor));
    let app = app(cluster);
    cluster.await_replica_in_sync(successor, PATIENCE);
    let started = Instant::now();
    assert_eq!(cluster.server(successor).cli(&["CLUSTER", "FAILOVER"]).trim(), "OK");
    cluster.await_promotion(successor, PATIENCE);
    println!("{step}: within {:.2} s", started.elapsed().as_secs_f32());
    assert_check_passes(cluster, &step);
    let (tally, lost) = app.stop();
    assert!(tally.unexplained_errors().is_empty(), "{step}: {:?}", tally.errors);
    assert!(lost.is_empty(), "{step} lost {lost:?}");
    same_everywhere(cluster, &step);
}

/// A PUBLISH between two Valkey nodes gets lost if it is the first message on their link since they met:
/// the receiver closes the link, and the next one gets through. That is theirs; ours have to be heard
/// at once.
fn warm_up_theirs(cluster: &Cluster) {
    let theirs: Vec<&Server> =
        cluster.servers.iter().filter(|server| server.kind == ServerKind::Valkey).collect();
    let open = |server: &Server| contents::reader(server);
    for from in &theirs {
        for to in theirs.iter().filter(|to| to.port != from.port) {
            let what = format!("{} hears {} at all", to.port, from.port);
            wait_for(&what, PATIENCE, || {
                let (mut speaker, mut listener) = (open(from), open(to));
                let mut heard = listener.as_pubsub();
                heard.set_read_timeout(Some(Duration::from_secs(1))).unwrap();
                heard.subscribe("warm-up").unwrap();
                redis::cmd("PUBLISH").arg("warm-up").arg(1).exec(&mut speaker).unwrap();
                heard.get_message().ok()
            });
        }
    }
}

/// What is published at any node is heard at every node.
fn check_pubsub(cluster: &mut Cluster) {
    warm_up_theirs(cluster);
    let clients: Vec<Client> = cluster
        .servers
        .iter()
        .map(|server| Client::open(format!("redis://127.0.0.1:{}/", server.port)).unwrap())
        .collect();
    let mut listeners: Vec<Connection> =
        clients.iter().map(|client| client.get_connection().unwrap()).collect();
    let mut heard: Vec<_> = listeners.iter_mut().map(Connection::as_pubsub).collect();
    for listener in &mut heard {
        listener.set_read_timeout(Some(PATIENCE)).unwrap();
        listener.subscribe("news").unwrap();
    }
    for (from, client) in clients.iter().enumerate() {
        let mut speaker = client.get_connection().unwrap();
        redis::cmd("PUBLISH").arg("news").arg(from).exec(&mut speaker).unwrap();
        for (at, listener) in heard.iter_mut().enumerate() {
            let message = listener.get_message();
            let message = message.unwrap_or_else(|error| panic!("{from} to {at}: {error}"));
            assert_eq!(message.get_payload::<usize>(), Ok(from), "at {at}");
        }
    }
    println!("published at each node, heard at each");
}

/// A shard as `CLUSTER SHARDS` has it: slots, masters, replicas.
type Shard = (Vec<u16>, Vec<String>, Vec<String>);

fn shards(server: &Server) -> Vec<Shard> {
    type Fields = BTreeMap<String, redis::Value>;
    let mut at = contents::reader(server);
    let told: Vec<Fields> = redis::cmd("CLUSTER").arg("SHARDS").query(&mut at).unwrap();
    let read = |shard: &Fields| {
        let slots = redis::from_redis_value_ref(&shard["slots"]).unwrap();
        let nodes: Vec<Fields> = redis::from_redis_value_ref(&shard["nodes"]).unwrap();
        let of = |role: &str| {
            let word = |node: &Fields, name: &str| -> String {
                redis::from_redis_value_ref(&node[name]).unwrap()
            };
            let those = nodes.iter().filter(|node| word(node, "role") == role);
            let mut ids: Vec<String> = those.map(|node| word(node, "id")).collect();
            ids.sort();
            ids
        };
        (slots, of("master"), of("replica"))
    };
    let mut shards: Vec<Shard> = told.iter().map(read).collect();
    shards.sort();
    shards
}

/// All nodes name the same shards, and those that know names of shards the same name for each.
fn same_shards(cluster: &mut Cluster, step: &str) {
    let first = wait_for(&format!("{step}: one CLUSTER SHARDS"), PATIENCE, || {
        let views: Vec<Vec<Shard>> = cluster.servers.iter().map(shards).collect();
        views.iter().all(|view| *view == views[0]).then(|| views[0].clone())
    });
    assert_eq!(first.len(), 3, "{step}: {first:?}");
    assert!(first.iter().all(|(_, masters, replicas)| (masters.len(), replicas.len()) == (1, 1)));
    let lines = nodes(&cluster.servers[0]);
    for replica in lines.iter().filter(|line| line.master.is_some()) {
        let master = lines.iter().find(|line| Some(&line.id) == replica.master.as_ref()).unwrap();
        wait_for(
            &format!("{step}: {} and {} are one shard", master.id, replica.id),
            PATIENCE,
            || {
                let named = [master.port, replica.port].map(|port| {
                    let server = cluster.server(port);
                    let is_old = server.kind == ServerKind::Redis;
                    (!is_old).then(|| server.cli(&["CLUSTER", "MYSHARDID"]).trim().to_owned())
                });
                assert!(named.iter().flatten().all(|name| name.len() == 40), "{named:?}");
                let [Some(one), Some(other)] = &named else { return Some(()) };
                (one == other).then_some(())
            },
        );
    }
}

/// All end at once and come back, each with what it wrote itself.
fn restart_all(cluster: &mut Cluster) {
    let keys = |cluster: &Cluster| -> usize {
        let of_masters =
            nodes(&cluster.servers[0]).into_iter().filter(|line| line.has_flag("master"));
        let at = |port| cluster.servers.iter().find(|server| server.port == port).unwrap();
        of_masters.map(|line| contents::contents(at(line.port)).len()).sum()
    };
    let before = keys(cluster);
    for server in &cluster.servers {
        assert_eq!(server.cli(&["SAVE"]).trim(), "OK");
    }
    cluster.servers.iter_mut().for_each(Server::kill);
    cluster.servers.iter_mut().for_each(Server::restart);
    assert_check_passes(cluster, "restarted");
    same_everywhere(cluster, "restarted");
    assert_eq!(keys(cluster), before, "keys after the restart");
}

/// Everything, in a cluster with three nodes of `theirs`.
fn run_with(theirs: ServerKind) {
    let mut cluster = mixed(theirs);
    same_shards(&mut cluster, "created");
    check_pubsub(&mut cluster);
    fill(&cluster);
    same_everywhere(&mut cluster, "filled");
    let port: Vec<u16> = cluster.servers.iter().map(|server| server.port).collect();
    // Theirs to ours, ours to theirs, ours to ours.
    reshard(&mut cluster, port[1], port[0]);
    reshard(&mut cluster, port[2], port[1]);
    reshard(&mut cluster, port[0], port[2]);
    // Ours dies and theirs takes over; theirs dies and ours takes over.
    fail_over(&mut cluster, port[0], port[3]);
    fail_over(&mut cluster, port[1], port[4]);
    // Now masters are theirs (3), ours (4) and ours (2): by hand, in both directions.
    hand_over(&mut cluster, port[3], port[0]);
    hand_over(&mut cluster, port[4], port[1]);
    hand_over(&mut cluster, port[2], port[5]);
    // And slots move between makes once more, with the roles exchanged.
    reshard(&mut cluster, port[5], port[0]);
    reshard(&mut cluster, port[0], port[1]);
    same_shards(&mut cluster, "after all that");
    restart_all(&mut cluster);
    same_shards(&mut cluster, "restarted");
    check_pubsub(&mut cluster);
}

#[test]
fn three_of_ours_and_three_of_redis_7() {
    run_with(ServerKind::Redis);
}

#[test]
fn three_of_ours_and_three_of_redis_8() {
    run_with(ServerKind::Redis8);
}

#[test]
fn three_of_ours_and_three_of_valkey_9() {
    run_with(ServerKind::Valkey);
}
