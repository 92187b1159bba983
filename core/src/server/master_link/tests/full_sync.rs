//! Snapshot transfers in progress, and writable replicas.

use alloc::{format, string::String};

use super::rig::Rig;
use crate::{id::ClientId, node::MasterLink, server::command::Outcome};

/// A replica whose snapshot has not left its master yet.
fn with_held_snapshot(framing: &str) -> Rig {
    let mut rig = Rig::new(2);
    rig.execute(0, &["CONFIG", "SET", "repl-diskless-sync", framing]);
    for key in ["a", "b", "c"] {
        rig.execute(0, &["SET", key, &"x".repeat(500)]);
    }
    rig.hold_snapshots = true;
    rig.replicaof(1, 0);
    rig
}

#[test]
fn concurrent_writes_follow_the_snapshot() {
    for framing in ["yes", "no"] {
        let mut rig = with_held_snapshot(framing);
        assert!(rig.info(0, "slave0").contains("state=send_bulk"), "{framing}");
        rig.execute(0, &["SET", "a", "new"]);
        rig.execute(0, &["DEL", "b"]);
        // The transfer takes longer than `repl-timeout`, but data keeps arriving.
        rig.advance_ms(50_000);
        rig.send_snapshot(100);
        rig.advance_ms(20_000);
        assert_eq!((rig.link(1) == MasterLink::Up, rig.get(1, "a")), (false, "".into()));
        let client = ClientId(999);
        rig.execute_as(0, client, &["SET", "d", "1"]);
        let (_, outcome) = rig.execute_as(0, client, &["WAIT", "1", "0"]);
        assert_eq!(outcome, Outcome::Blocked, "{framing}: no replica has the write yet");

        rig.send_snapshot(usize::MAX);
        rig.run_effects(0);
        rig.advance_ms(2000);
        assert_eq!(rig.link(1), MasterLink::Up);
        assert_eq!((rig.get(1, "a"), rig.get(1, "b")), ("new".into(), "".into()));
        assert!(rig.info(0, "slave0").contains("state=online"), "{framing}");
        assert_eq!(rig.replies.pop().map(|(.., reply)| reply), Some(b":1\r\n".to_vec()));
        rig.assert_same(0, 1);
    }
}

#[test]
fn replica_over_the_output_buffer_limit_is_disconnected() {
    let mut rig = with_held_snapshot("yes");
    rig.execute(0, &["CONFIG", "SET", "client-output-buffer-limit", "replica 20000 0 0"]);
    rig.execute(0, &["CONFIG", "SET", "repl-backlog-size", "16kb"]);
    rig.execute(0, &["SET", "d", &"x".repeat(10_000)]);
    assert_eq!(rig.info(0, "connected_slaves"), "1");
    rig.execute(0, &["SET", "e", &"x".repeat(10_000)]);
    assert_eq!(rig.info(0, "connected_slaves"), "0");
    let log = rig.take_log(0).join("\n");
    assert!(log.contains("overcoming of output buffer limits"), "{log}");
}

#[test]
fn loading_replica_reports_loading_and_offset_zero() {
    let mut rig = Rig::new(2);
    rig.execute(0, &["CONFIG", "SET", "rdbcompression", "no"]);
    rig.execute(0, &["SET", "a", "1"]);
    rig.replicaof(1, 0);
    rig.execute(0, &["SET", "a", "2"]);
    assert!(rig.nodes[1].server.repl.offset() > 0);
    // Force a full resync by overflowing the master's backlog.
    rig.execute(0, &["CONFIG", "SET", "repl-backlog-size", "1"]);
    rig.kill(0);
    rig.execute(0, &["SET", "a", &"x".repeat(40_000)]);
    rig.hold_snapshots = true;
    rig.dead.clear();
    rig.advance_ms(2000);
    rig.send_snapshot(300);
    let modes = [("disabled", "0", "0"), ("on-empty-db", "1", "0"), ("swapdb", "0", "1")];
    for (mode, loading, async_loading) in modes {
        rig.execute(1, &["CONFIG", "SET", "repl-diskless-load", mode]);
        let info = String::from_utf8(rig.execute(1, &["INFO", "persistence"])).unwrap();
        let expected = format!("\r\nloading:{loading}\r\nasync_loading:{async_loading}\r\n");
        assert!(info.contains(&expected), "{mode}: {info}");
    }
    assert_eq!((rig.nodes[1].server.repl.offset(), rig.get(1, "a")), (0, "2".into()));
    rig.send_snapshot(usize::MAX);
    rig.advance_ms(2000);
    assert!(!rig.nodes[1].server.repl.is_loading());
    assert_eq!(rig.nodes[1].server.repl.offset(), rig.offset(0));
}

#[test]
fn writable_replica_expires_locally_written_keys() {
    let mut rig = Rig::new(2);
    rig.replicaof(1, 0);
    rig.execute(1, &["CONFIG", "SET", "replica-read-only", "no"]);
    rig.execute(0, &["DEBUG", "SET-ACTIVE-EXPIRE", "0"]);
    rig.execute(0, &["SET", "theirs", "1", "PX", "50"]);
    rig.execute(0, &["SET", "written", "1", "PX", "50"]);
    rig.execute(1, &["SET", "own", "1", "PX", "50"]);
    rig.execute(1, &["SET", "stays", "1", "PX", "50"]);
    rig.execute(1, &["PERSIST", "stays"]);
    assert_eq!(rig.execute(1, &["DBSIZE"]), b":4\r\n");
    rig.advance_ms(1000);
    assert_eq!(rig.execute(1, &["DBSIZE"]), b":3\r\n", "only the master expires replicated keys");
    assert_eq!((rig.get(1, "theirs"), rig.get(1, "stays")), ("".into(), "1".into()));
    // The expired value is gone: INCR starts from 0.
    assert_eq!(rig.execute(1, &["INCR", "written"]), b":1\r\n");
    assert_eq!(rig.execute(1, &["TTL", "written"]), b":-1\r\n");
}
