//! Our cluster manager prints and does the same as `redis-cli --cluster`.
//!
//! Both run against the same nodes, one after the other, and their output is compared. Changes are
//! undone in between. `states` covers `fix`.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

mod create;
mod states;

use std::{
    collections::{BTreeMap, btree_map::Entry},
    io::{Read as _, Write as _},
    net::TcpStream,
    thread,
    time::Duration,
};

use slotscope_core::{
    client::{
        Value, encode_command,
        manager::{Answer, Manager, Step},
    },
    endpoint::Addr,
};
use slotscope_tests::{
    cluster::{Cluster, nodes},
    ports,
    server::{
        Server,
        ServerKind::{Redis, Slotscope},
        redis_cli,
    },
};

const PATIENCE: Duration = Duration::from_secs(30);

/// Runs our manager over TCP; the person answers each question with the next of `answers`.
fn ours(words: &[&str], answers: &[&str]) -> String {
    let mut manager = match Manager::new(words) {
        Ok(manager) => manager,
        Err(why) => return why + "\n",
    };
    let mut connections: BTreeMap<Addr, TcpStream> = BTreeMap::new();
    let mut answers = answers.iter();
    let (mut text, mut answer) = (String::new(), Answer::Done);
    loop {
        answer = match manager.next(answer) {
            Step::Send { to, command } => {
                let connection = match connections.entry(to) {
                    Entry::Occupied(open) => Some(open.into_mut()),
                    Entry::Vacant(place) => {
                        let fresh = TcpStream::connect((to.ip, to.port)).ok();
                        fresh.map(|fresh| place.insert(fresh))
                    }
                };
                connection.map_or(Answer::Unreachable, |connection| {
                    connection.write_all(&encode_command(&command)).unwrap();
                    Answer::Reply(reply(connection))
                })
            }
            Step::WaitMs(ms) => {
                thread::sleep(Duration::from_millis(ms));
                Answer::Done
            }
            Step::Say(more) => {
                text.push_str(&more);
                Answer::Done
            }
            Step::Ask(question) => {
                text.push_str(&question);
                Answer::Line((*answers.next().unwrap()).into())
            }
            Step::End { .. } => return text,
        };
    }
}

fn reply(from: &mut TcpStream) -> Value {
    let (mut bytes, mut piece) = (Vec::new(), [0; 1 << 16]);
    loop {
        if let Ok((value, _)) = Value::parse(&bytes) {
            return value;
        }
        let n = from.read(&mut piece).unwrap();
        assert!(n > 0, "the node hung up");
        bytes.extend_from_slice(&piece[..n]);
    }
}

/// What the real one prints, without colours.
fn theirs(words: &[&str]) -> String {
    plain(&redis_cli(&[&["--cluster"], words].concat()))
}

fn plain(text: &str) -> String {
    let mut plain = String::new();
    let mut parts = text.split("\x1b[");
    plain.push_str(parts.next().unwrap_or_default());
    for part in parts {
        plain.push_str(part.split_once('m').map_or(part, |(_, rest)| rest));
    }
    plain
}

fn assert_same(what: &str, theirs: &str, ours: &str) {
    let lines = |text: &str| -> Vec<String> {
        text.lines().map(str::trim_end).filter(|line| !line.is_empty()).map(Into::into).collect()
    };
    assert_eq!(lines(ours), lines(theirs), "{what}\ntheirs:\n{theirs}\nours:\n{ours}");
}

/// Removes what is random: node IDs, the order of nodes, and the masters that `create` assigns to
/// replicas.
fn normalize(text: &str) -> Vec<String> {
    let is_id = |word: &str| word.len() == 40 && word.bytes().all(|b| b.is_ascii_hexdigit());
    let word = |word: &str| if is_id(word) { "<id>".to_owned() } else { word.to_owned() };
    let line = |line: &str| line.split(' ').map(word).collect::<Vec<_>>().join(" ");
    let lines = text.lines().filter(|line| !line.trim_matches('.').is_empty());
    let mut lines: Vec<String> = lines.map(line).collect();
    lines.sort();
    lines
}

fn assert_alike(theirs: &str, ours: &str) {
    let (a, b) = (normalize(theirs), normalize(ours));
    assert!(a == b, "theirs:\n{theirs}\nours:\n{ours}");
}

#[test]
fn the_manager_says_and_does_what_redis_cli_does() {
    let mut cluster = Cluster::start(&[Slotscope; 7], 5000);
    let ports: Vec<u16> = cluster.servers.iter().map(|server| server.port).collect();
    let at: Vec<String> = ports.iter().map(|port| format!("127.0.0.1:{port}")).collect();
    let at: Vec<&str> = at.iter().map(String::as_str).collect();

    // Create, twice.
    let options = ["--cluster-replicas", "1", "--cluster-yes"];
    let create = [&["create"], &at[..6], &options].concat();
    let first = theirs(&create);
    assert!(first.contains("[OK] All 16384 slots covered."), "{first}");
    for server in &cluster.servers {
        drop(server.cli(&["CLUSTER", "RESET", "HARD"]));
    }
    let second = ours(&create, &[]);
    assert_alike(&first, &second);
    let mut stranger = cluster.servers.pop().unwrap();
    cluster.await_agreement(PATIENCE);

    for n in 0..200 {
        drop(cluster.servers[0].cli_cluster(&["SET", &format!("key:{n}"), "x"]));
    }
    let id = |n: usize| cluster.servers[n].cli(&["CLUSTER", "MYID"]).trim().to_owned();
    let ids: Vec<String> = (0..6).map(id).collect();
    let ids: Vec<&str> = ids.iter().map(String::as_str).collect();
    let same = |words: &[&str]| assert_same(&words.join(" "), &theirs(words), &ours(words, &[]));

    // What changes nothing.
    same(&["check", at[1]]);
    same(&["info", at[0]]);
    same(&["call", at[0], "dbsize"]);
    same(&["rebalance", at[0]]);
    same(&["check", "127.0.0.1:1"]);
    same(&["nosuch", at[0]]);
    same(&["check"]);
    same(&["del-node", at[0], ids[1]]);
    same(&["del-node", at[0], "nobody"]);
    same(&["add-node", at[3], at[0]]);
    same(&["reshard", at[0], "--cluster-to", "nobody", "--cluster-slots", "1"]);
    same(&[
        "rebalance",
        at[0],
        "--cluster-weight",
        &format!("{}=1.5", ids[0]),
        "--cluster-simulate",
    ]);

    // Slots go there, back, and there again.
    let reshard = |from: &str, to: &str| -> Vec<String> {
        let words = ["reshard", at[0], "--cluster-slots", "300", "--cluster-yes"];
        let more = ["--cluster-from", from, "--cluster-to", to];
        words.iter().chain(&more).map(ToString::to_string).collect()
    };
    let run = |by: &dyn Fn(&[&str]) -> String, words: &[String]| {
        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        by(&words)
    };
    let there = run(&theirs, &reshard(ids[0], ids[1]));
    settle(&cluster);
    drop(run(&theirs, &reshard(ids[1], ids[0])));
    settle(&cluster);
    assert_same("reshard", &there, &run(&|words| ours(words, &[]), &reshard(ids[0], ids[1])));
    settle(&cluster);

    // An open slot with keys: closed the same way.
    let key = (0..200).map(|n| format!("key:{n}")).find_map(|key| {
        let slot: u16 =
            cluster.servers[0].cli(&["CLUSTER", "KEYSLOT", &key]).trim().parse().ok()?;
        (1000..5000).contains(&slot).then(|| slot.to_string())
    });
    let slot = key.unwrap();
    let open = |from: usize, to: usize| {
        drop(cluster.servers[to].cli(&["CLUSTER", "SETSLOT", &slot, "IMPORTING", ids[from]]));
        drop(cluster.servers[from].cli(&["CLUSTER", "SETSLOT", &slot, "MIGRATING", ids[to]]));
    };
    open(0, 1);
    same(&["check", at[0]]);
    let fixed = theirs(&["fix", at[0]]);
    settle(&cluster);
    open(1, 0);
    drop(theirs(&["fix", at[0]]));
    settle(&cluster);
    open(0, 1);
    assert_same("fix", &fixed, &ours(&["fix", at[0]], &[]));
    settle(&cluster);

    // A node joins and leaves.
    let add = ["add-node", at[6], at[0], "--cluster-slave", "--cluster-master-id", ids[2]];
    let added = theirs(&add);
    let name = stranger.cli(&["CLUSTER", "MYID"]).trim().to_owned();
    await_known(&cluster, 7);
    let left = theirs(&["del-node", at[0], &name]);
    drop(stranger.cli(&["CLUSTER", "RESET", "HARD"]));
    assert_alike(&added, &ours(&add, &[]));
    await_known(&cluster, 7);
    let name = stranger.cli(&["CLUSTER", "MYID"]).trim().to_owned();
    assert_alike(&left, &ours(&["del-node", at[0], &name], &[]));
    assert_eq!(nodes(&stranger).len(), 1);
    stranger.kill();

    // Nothing was lost on all these ways.
    let held = ours(&["info", at[0]], &[]);
    assert!(held.contains("[OK] 200 keys in 3 masters."), "{held}");
}

/// The keys of a server of its own move in. `redis-cli` stops at the first key of an unknown type.
#[test]
fn an_import_goes_on_and_names_what_it_leaves() {
    let mut cluster = Cluster::start(&[Slotscope; 3], 5000);
    let folder = tempfile::tempdir().unwrap();
    let source = Server::start(Redis, ports::free(), folder.path(), &[]);
    let at = |server: &Server| format!("127.0.0.1:{}", server.port);
    let (entry, from) = (at(&cluster.servers[0]), at(&source));
    let all: Vec<String> = cluster.servers.iter().map(at).collect();
    let all: Vec<&str> = all.iter().map(String::as_str).collect();
    drop(theirs(&[&["create"], all.as_slice(), &["--cluster-yes"]].concat()));
    cluster.await_agreement(PATIENCE);
    let keys: String = (0..50).map(|n| format!("SET key:{n} {n}\n")).collect();
    drop(source.cli_script(&keys));

    let copy = ["import", &entry, "--cluster-from", &from, "--cluster-copy", "--cluster-replace"];
    assert_same("import", &theirs(&copy), &ours(&copy, &[]));
    drop(source.cli(&["XADD", "log:1", "*", "what", "a stream"]));
    let text = ours(&copy, &[]);
    assert_eq!(text.lines().filter(|line| line.ends_with(": OK")).count(), 50, "{text}");
    assert!(text.ends_with(&format!("1 keys are still at {from} only: log:1\n")), "{text}");
    let held = ours(&["info", &entry], &[]);
    assert!(held.contains("[OK] 50 keys in 3 masters."), "{held}");
    for wrong in [&["import", &entry][..], &["import", &entry, "--cluster-from", all[1]]] {
        assert_same("import", &theirs(wrong), &ours(wrong, &[]));
    }
}

/// Both sides of a comparison begin when all nodes agree.
fn settle(cluster: &Cluster) {
    let entry = format!("127.0.0.1:{}", cluster.servers[0].port);
    slotscope_tests::process::wait_for("all nodes agree", PATIENCE, || {
        let text = ours(&["check", &entry], &[]);
        text.contains("[OK] All nodes agree").then_some(())
    });
}

/// All nodes know so many, themselves included.
fn await_known(cluster: &Cluster, count: usize) {
    slotscope_tests::process::wait_for("all nodes know the new one", PATIENCE, || {
        cluster.servers.iter().all(|server| nodes(server).len() == count).then_some(())
    });
}
