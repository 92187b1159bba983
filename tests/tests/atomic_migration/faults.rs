//! Atomic migration with a peer that dies, misbehaves, is full or is late.
//! `core/tests/scenarios/at-once*.txt` simulates the other failures.

use std::{
    io::{Read as _, Write as _},
    net::{Ipv4Addr, Shutdown, TcpListener, TcpStream},
    sync::{Arc, Mutex},
    thread,
};

use slotscope_tests::{
    ports,
    process::wait_for,
    server::{
        Server,
        ServerKind::{self, Redis, Redis8, Slotscope, Valkey},
    },
    slot_migration::{self, TIMEOUT, Writer, await_state, id, key, node, start_migration},
    wire::Wire,
};
use tempfile::TempDir;

use super::{ask, assert_whole, pair};

/// A pause of four seconds.
const SHORT: [&str; 2] = ["--cluster-manual-failover-timeout", "2000"];

/// Two masters, and a third for a majority. The source reaches the target's data port only through
/// `proxy`.
struct ProxiedCluster {
    source: Server,
    target: Server,
    proxy: TcpListener,
    _third: Server,
    _folder: TempDir,
}

fn proxied_cluster(server_kinds: [ServerKind; 2]) -> ProxiedCluster {
    let (folder, port) = (TempDir::new().unwrap(), ports::free());
    let proxy = TcpListener::bind((Ipv4Addr::LOCALHOST, port)).unwrap();
    let start = |make, more: &[&str]| {
        let like = if make == Slotscope { &["--slotscope-like", "valkey-9"][..] } else { &[] };
        node(make, folder.path(), &[like, &SHORT, more].concat())
    };
    let source = start(server_kinds[0], &[]);
    let target = start(server_kinds[1], &["--cluster-announce-port", &port.to_string()]);
    let third = start(Slotscope, &[]);
    slot_migration::join(&[&target, &source, &third]);
    // The target has greeted the others, so its announced port is known from the start.
    ProxiedCluster { source, target, proxy, _third: third, _folder: folder }
}

/// Forwards the proxy's connections. The go-ahead and everything after it wait for the returned
/// lock.
fn relay(proxy: &TcpListener, to: u16) -> Arc<Mutex<()>> {
    let (proxy, gate) = (proxy.try_clone().unwrap(), Arc::new(Mutex::new(())));
    let pump = |mut from: TcpStream, mut into: TcpStream, gate: Arc<Mutex<()>>| {
        let mut part = vec![0; 1 << 16];
        while let Ok(count @ 1..) = from.read(&mut part) {
            if part[..count].windows(16).any(|word| word == b"FAILOVER-GRANTED") {
                drop(gate.lock());
            }
            drop(into.write_all(&part[..count]));
        }
        drop(into.shutdown(Shutdown::Write));
    };
    let shared = Arc::clone(&gate);
    thread::spawn(move || {
        for outer in proxy.incoming().flatten() {
            let Ok(inner) = TcpStream::connect((Ipv4Addr::LOCALHOST, to)) else { continue };
            for (from, into) in [(&outer, &inner), (&inner, &outer)] {
                let (from, into) = (from.try_clone().unwrap(), into.try_clone().unwrap());
                let gate = Arc::clone(&shared);
                thread::spawn(move || pump(from, into, gate));
            }
        }
    });
    gate
}

/// Slots of the second master.
const SLOTS: std::ops::RangeInclusive<u16> = 16_000..=16_009;

/// Valkey alone loses writes here. It is enough that one of the two is ours.
fn a_late_go_ahead_loses_no_write(server_kinds: [ServerKind; 2]) {
    let ProxiedCluster { source, target, proxy, .. } = &proxied_cluster(server_kinds);
    let gate = relay(proxy, target.port);
    let held = gate.lock();
    let writer = Writer::start(source.port, SLOTS, "counter");
    assert_eq!(start_migration(source, &id(target), &SLOTS), "+OK");
    await_state(source, "failover-granted");
    // Other slots are served again when the pause is over.
    assert_eq!(ask(source, &format!("SET {} 1", key(16_100, "other"))), "+OK");
    writer.await_writes(50);
    drop(held);
    let (state, owner) =
        if server_kinds[1] == Valkey { ("success", target) } else { ("failed", source) };
    await_state(target, state);
    await_state(source, state);
    writer.await_writes(50);
    writer.stop().assert_kept(owner.port, &["MOVED", "CLUSTERDOWN"]);
    assert_whole(source);
}

#[test]
fn our_source_waits_for_a_late_valkey() {
    a_late_go_ahead_loses_no_write([Slotscope, Valkey]);
}

#[test]
fn our_target_refuses_a_late_valkey() {
    a_late_go_ahead_loses_no_write([Valkey, Slotscope]);
}

#[test]
fn the_source_keeps_the_slots_of_a_target_that_dies_after_the_go_ahead() {
    let ProxiedCluster { source, target, proxy, .. } = &mut proxied_cluster([Slotscope, Valkey]);
    let gate = relay(proxy, target.port);
    let _held = gate.lock();
    let writer = Writer::start(source.port, SLOTS, "counter");
    // The dead master's own slots are not what this is about.
    assert_eq!(ask(source, "CONFIG SET cluster-require-full-coverage no"), "+OK");
    assert_eq!(start_migration(source, &id(target), &SLOTS), "+OK");
    await_state(source, "failover-granted");
    assert!(ask(source, "CLUSTER CANCELSLOTMIGRATIONS").starts_with("-ERR Too late"));
    target.kill();
    assert!(await_state(source, "failed").contains("target is gone"));
    writer.await_writes(50);
    writer.stop().assert_kept(source.port, &["CLUSTERDOWN"]);
}

#[test]
fn a_target_that_lies_ends_the_job_and_gets_no_slots() {
    let ProxiedCluster { source, target, proxy, .. } = &proxied_cluster([Slotscope, Slotscope]);
    let writer = Writer::start(source.port, SLOTS, "counter");
    let word = |word: &str| {
        format!("*3\r\n$7\r\nCLUSTER\r\n$9\r\nSYNCSLOTS\r\n${}\r\n{word}\r\n", word.len())
    };
    for (lie, message) in [
        ("HTTP/1.1 400 Bad Request\r\n".to_owned(), "during handshake"),
        (format!("+OK\r\n{}", word("REQUEST-FAILOVER")), "Unexpected"),
        (format!("+OK\r\n{}", word("FAILOVER-GRANTED")), "Unexpected"),
        ("+OK\r\n*1\r\n$8\r\nFLUSHALL\r\n".into(), "Unexpected"),
        ("+OK\r\n*x\r\n".into(), "Unexpected"),
        (format!("+OK\r\n{}", "x".repeat(100_000)), "Unexpected"),
        ("+OK\r\n-OOM no room\r\n".into(), "OOM no room"),
    ] {
        assert_eq!(start_migration(source, &id(target), &SLOTS), "+OK");
        assert_eq!(
            start_migration(source, &id(target), &(16_009..=16_010)),
            "-ERR I am already migrating slot 16009."
        );
        let (mut stream, _) = proxy.accept().unwrap();
        assert!(Wire::new(stream.try_clone().unwrap()).read_reply().unwrap().contains("ESTABLISH"));
        stream.write_all(lie.as_bytes()).unwrap();
        let output = await_state(source, "failed");
        assert!(output.contains(message), "{output}");
    }
    // A target that asks for the pause and then goes silent blocks writes until the pause ends.
    assert_eq!(start_migration(source, &id(target), &SLOTS), "+OK");
    let (mut stream, _) = proxy.accept().unwrap();
    let mut wire = Wire::new(stream.try_clone().unwrap());
    wire.read_reply().unwrap();
    stream.write_all(b"+OK\r\n").unwrap();
    while !wire.read_reply().unwrap().ends_with("SNAPSHOT-EOF") {}
    stream.write_all(word("REQUEST-PAUSE").as_bytes()).unwrap();
    assert!(await_state(source, "failed").starts_with("Timed out"));
    writer.await_writes(10);
    writer.stop().assert_kept(source.port, &[]);
}

/// Valkey's source takes writes again at the first of such claims, and loses them.
#[test]
fn the_source_waits_for_a_target_that_claims_the_slots_one_by_one() {
    let folder = TempDir::new().unwrap();
    let source = node(Slotscope, folder.path(), &[]);
    let target = node(Slotscope, folder.path(), &["--slotscope-break", "no-move-one-claim"]);
    slot_migration::join(&[&source, &target]);
    let writer = Writer::start(source.port, 0..=99, "counter");
    slot_migration::migrate_atomically(&source, &target, &(0..=99));
    writer.await_writes(100);
    writer.stop().assert_kept(target.port, &["MOVED"]);
}

#[test]
fn a_forged_source_can_write_nothing_but_the_slots_it_offers() {
    let (owner, target, _folder) = pair([Slotscope, Slotscope], &[]);
    let (own, arriving) = (key(16_100, "own"), key(5, "arriving"));
    assert_eq!(ask(&target, &format!("SET {own} 1")), "+OK");
    for word in ["ACK", "PAUSED", "FAILOVER-GRANTED", "FINISH STATE success"] {
        assert!(ask(&target, &format!("CLUSTER SYNCSLOTS {word}")).contains("should only be used"));
    }
    for (n, forged) in [
        "CLUSTER SYNCSLOTS FAILOVER-GRANTED",
        "CLUSTER SYNCSLOTS PAUSED",
        "CLUSTER SYNCSLOTS NONSENSE",
        "CLUSTER RESET",
        "FLUSHALL",
        "SELECT 1",
        "XADD s * a b",
        &format!("DEL {own}"),
        &format!("RENAME {arriving} {own}"),
        &format!("LPUSH {arriving} wrong-type"),
    ]
    .iter()
    .enumerate()
    {
        let mut wire = Wire::open(target.port);
        let begin = format!(
            "CLUSTER SYNCSLOTS ESTABLISH SOURCE {} NAME {n:040} SLOTSRANGE 5 5",
            id(&owner)
        );
        assert_eq!(wire.query(&begin.split(' ').collect::<Vec<_>>()), "+OK");
        for line in ["CLUSTER SYNCSLOTS ACK", &format!("SET {arriving} 1"), forged] {
            wire.queue(&line.split(' ').collect::<Vec<_>>());
        }
        wire.send().unwrap();
        await_state(&target, "failed");
        let left = [ask(&target, "CLUSTER COUNTKEYSINSLOT 5"), ask(&target, &format!("GET {own}"))];
        assert_eq!(left, [":0", "1"], "{forged}");
    }
    assert_whole(&owner);
}

#[test]
fn a_full_target_ends_the_job_and_the_source_keeps_everything() {
    for server_kinds in [[Slotscope, Valkey], [Valkey, Slotscope]] {
        let (source, target, _folder) = pair(server_kinds, &[]);
        slot_migration::fill(source.port, 0..=99, 400);
        let used: u64 = target.info("used_memory").unwrap().parse().unwrap();
        assert_eq!(ask(&target, &format!("CONFIG SET maxmemory {}", used + 1_000_000)), "+OK");
        assert_eq!(start_migration(&source, &id(&target), &(0..=99)), "+OK");
        await_state(&source, "failed");
        assert!(await_state(&target, "failed").contains("OOM"), "{server_kinds:?}");
        assert_eq!(
            [ask(&source, "DBSIZE"), ask(&target, "CLUSTER COUNTKEYSINSLOT 0")],
            [":40000", ":0"]
        );
    }
}

/// The row "MIGRATE stops the server" of the versions. No answer can overtake that of a MIGRATE to a silent target.
#[test]
fn every_version_lets_all_clients_wait_for_migrate() {
    let folder = TempDir::new().unwrap();
    let silent = TcpListener::bind((Ipv4Addr::LOCALHOST, ports::free())).unwrap();
    let port = silent.local_addr().unwrap().port().to_string();
    for (make, like) in [(Redis, "redis-7.0"), (Redis8, "redis-8"), (Valkey, "valkey-9")] {
        for (make, directives) in [(make, &[][..]), (Slotscope, &["--slotscope-like", like])] {
            let server = Server::start(make, ports::free(), folder.path(), directives);
            let (mut mover, mut other) = (Wire::open(server.port), Wire::open(server.port));
            assert_eq!(other.query(&["SET", "big", "1"]), "+OK");
            mover.queue(&["MIGRATE", "127.0.0.1", &port, "big", "0", "60000"]);
            mover.send().unwrap();
            let (mut stream, _) = silent.accept().unwrap();
            other.queue(&["DBSIZE"]);
            other.send().unwrap();
            let mut wire = Wire::new(stream.try_clone().unwrap());
            wait_for("the key comes", TIMEOUT, || {
                wire.read_reply().unwrap().contains("RESTORE").then_some(())
            });
            stream.write_all(b"+OK\r\n+OK\r\n").unwrap();
            assert_eq!(
                other.read_reply().unwrap(),
                ":0",
                "{make:?} as {like} answered before the key had left"
            );
        }
    }
}
