//! The core's example of a custom `Host` takes a slot from real servers, and serves it to a real
//! client.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

// The example itself, but for its `main`: it sees only what is public here, too.
#[path = "../../core/examples/own_map/map.rs"]
mod map;
#[path = "../../core/examples/own_map/sockets.rs"]
mod sockets;

use std::{thread, time::Duration};

use slotscope_tests::{
    ports,
    process::wait_for,
    server::{Server, ServerKind, redis_cli},
};

const PATIENCE: Duration = Duration::from_secs(90);
/// Its slot is 0, the first one that a reshard moves.
const KEY: &str = "{06S}greeting";

#[test]
fn a_map_of_ones_own_takes_a_slot_from_redis() {
    let folder = tempfile::tempdir().unwrap();
    let redis = Server::cluster_member(ServerKind::Redis, ports::free(), folder.path(), 15_000);
    let (port, file) = (ports::free(), folder.path().join("own.conf"));
    let kept = file.clone();
    thread::spawn(move || sockets::serve(port, &kept).unwrap());
    let (own, theirs) = (port.to_string(), format!("127.0.0.1:{}", redis.port));
    let ask = |words: &[&str]| redis_cli(&[&["-p", &own], words].concat()).trim().to_owned();
    let until =
        |what: &str, holds: &dyn Fn() -> bool| wait_for(what, PATIENCE, || holds().then_some(()));

    assert_eq!(redis.cli(&["CLUSTER", "KEYSLOT", KEY]).trim(), "0");
    assert_eq!(redis.cli(&["CLUSTER", "SET-CONFIG-EPOCH", "1"]).trim(), "OK");
    assert_eq!(redis.cli(&["CLUSTER", "ADDSLOTSRANGE", "0", "16383"]).trim(), "OK");
    until("redis serves", &|| redis.cli(&["SET", KEY, "hello"]).trim() == "OK");
    until("the map listens", &|| ask(&["PING"]) == "PONG");
    assert_eq!(redis.cli(&["CLUSTER", "MEET", "127.0.0.1", &own]).trim(), "OK");
    let (id, from) = (ask(&["CLUSTER", "MYID"]), redis.cli(&["CLUSTER", "MYID"]));
    until("the map knows the owner", &|| ask(&["GET", KEY]) == format!("MOVED 0 {theirs}"));
    until("redis knows the map", &|| redis.cli(&["CLUSTER", "NODES"]).contains(&id));

    let how = [
        "--cluster-from",
        from.trim(),
        "--cluster-to",
        &id,
        "--cluster-slots",
        "1",
        "--cluster-yes",
    ];
    let output = redis_cli(&[&["--cluster", "reshard", &theirs], &how[..]].concat());
    assert!(output.contains("Moving slot 0") && !output.contains("ERR"), "{output}");

    until("redis has given it up", &|| {
        redis.cli(&["GET", KEY]).trim() == format!("MOVED 0 127.0.0.1:{own}")
    });
    assert_eq!(redis.cli_cluster(&["GET", KEY]).trim(), "hello");
    assert_eq!(redis.cli_cluster(&["SET", KEY, "again"]).trim(), "OK");
    assert_eq!((ask(&["GET", KEY]).as_str(), redis.cli(&["DBSIZE"]).trim()), ("again", "0"));
    assert!(ask(&["GET", "foo"]).starts_with("MOVED 12182"));
    let remembered = std::fs::read_to_string(file).unwrap();
    assert!(
        remembered.lines().any(|line| line.starts_with(&id) && line.ends_with(" connected 0")),
        "{remembered}"
    );
}
