//! Masters that shut down or hand over, and replicas that get invalid commands.

use alloc::vec::Vec;

use super::rig::Rig;
use crate::{
    id::ClientId,
    io::{Exit, Input, Signal},
    server::command::Outcome,
};

const SHUTDOWN_ERROR: &[u8] = b"-ERR Errors trying to SHUTDOWN. Check logs.\r\n";

/// A master and a replica that has not yet acknowledged the last write.
fn with_lagging_replica() -> Rig {
    let mut rig = Rig::new(2);
    rig.replicaof(1, 0);
    rig.execute(0, &["CONFIG", "SET", "save", ""]);
    rig.execute(0, &["SET", "a", "1"]);
    rig.take_log(0);
    rig
}

#[test]
fn shutdown_waits_for_replicas_to_catch_up() {
    let mut rig = with_lagging_replica();
    assert_eq!(rig.execute_as(0, ClientId(7), &["SHUTDOWN"]).1, Outcome::Blocked);
    let postponed = rig.execute_as(0, ClientId(8), &["SET", "b", "1"]).1;
    assert_eq!(postponed, Outcome::Postponed, "the write would be lost");
    assert_eq!(rig.exits, []);
    rig.advance_ms(1500);
    assert_eq!(rig.exits, [(0, Exit::Shutdown)]);
    assert_eq!(
        rig.take_log(0),
        [
            "User requested shutdown...",
            "Waiting for replicas before shutting down.",
            "1 of 1 replicas are in sync when shutting down.",
        ]
    );
}

#[test]
fn shutdown_timeout_limits_the_wait_for_replicas() {
    for (args, wait_ms, seconds) in
        [(&["SHUTDOWN"][..], 3100, "3"), (&["SHUTDOWN", "NOW"], 0, "3"), (&["SHUTDOWN"], 0, "0")]
    {
        let mut rig = with_lagging_replica();
        rig.execute(0, &["CONFIG", "SET", "shutdown-timeout", seconds]);
        rig.dead.push(1);
        rig.execute_as(0, ClientId(7), args);
        if wait_ms > 0 {
            rig.advance_ms(wait_ms - 300);
            assert_eq!(rig.exits, []);
        }
        rig.advance_ms(300);
        assert_eq!(rig.exits, [(0, Exit::Shutdown)], "{args:?}");
        let log = rig.take_log(0);
        assert_eq!(log.last().unwrap(), "0 of 1 replicas are in sync when shutting down.");
        assert!(log.iter().any(|line| line.starts_with("Lagging replica 127.0.0.1:7001")));
    }
}

#[test]
fn shutdown_abort_replies_to_all_blocked_clients() {
    let mut rig = with_lagging_replica();
    rig.dead.push(1);
    rig.input(0, Input::Terminate(Signal::Term));
    rig.run_effects(0);
    for client in [7, 8] {
        assert_eq!(rig.execute_as(0, ClientId(client), &["SHUTDOWN"]).1, Outcome::Blocked);
    }
    assert_eq!(rig.execute(0, &["SHUTDOWN", "ABORT"]), b"+OK\r\n");
    let replies: Vec<_> =
        rig.replies.iter().map(|(_, client, bytes)| (client.0, &**bytes)).collect();
    assert_eq!(replies, [(7, SHUTDOWN_ERROR), (8, SHUTDOWN_ERROR)]);
    assert_eq!(rig.execute(0, &["SHUTDOWN", "ABORT"]), b"-ERR No shutdown in progress.\r\n");
    assert_eq!(rig.execute(0, &["SET", "b", "1"]), b"+OK\r\n");
    rig.advance_ms(20_000);
    assert_eq!(rig.exits, []);
}

#[test]
fn invalid_replicated_commands_are_logged_counted_and_skipped() {
    let mut rig = Rig::new(2);
    rig.replicaof(1, 0);
    rig.take_log(1);
    let link = rig.nodes[1].server.repl.upstream.as_ref().unwrap().link.unwrap();
    let stream = b"*2\r\n$3\r\nFOO\r\n$1\r\nx\r\n*3\r\n$3\r\nSET\r\n$1\r\na\r\n$1\r\nx\r\n\
        *2\r\n$4\r\nINCR\r\n$1\r\na\r\n*1\r\n$5\r\nMULTI\r\n*3\r\n$3\r\nSET\r\n$1\r\nb\r\n$1\r\n1\r\n\
        *2\r\n$3\r\nSET\r\n$1\r\nc\r\n*1\r\n$4\r\nEXEC\r\n";
    let before = rig.offset(1);
    rig.input(1, Input::Stream { link, bytes: stream });
    rig.run_effects(1);
    assert_eq!(rig.offset(1), before + stream.len() as u64);
    assert_eq!((rig.get(1, "a"), rig.get(1, "b")), ("x".into(), "".into()));
    let log_line = |error: &str, command: &str| {
        alloc::format!(
            "== CRITICAL == This replica is sending an error to its master: '{error}' after \
             processing the command '{command}'"
        )
    };
    assert_eq!(
        rig.take_log(1),
        [
            log_line("unknown command 'FOO', with args beginning with: 'x' ", "<unknown>"),
            log_line("value is not an integer or out of range", "incr"),
            log_line("wrong number of arguments for 'set' command", "<unknown>"),
            log_line("-EXECABORT Transaction discarded because of previous errors.", "exec"),
        ]
    );
    assert_eq!(rig.nodes[1].server.stats.unexpected_errors, 4);
    rig.execute(1, &["CONFIG", "SET", "propagation-error-behavior", "panic-on-replicas"]);
    rig.input(1, Input::Stream { link, bytes: b"*1\r\n$3\r\nFOO\r\n" });
    rig.run_effects(1);
    assert_eq!(rig.exits, [(1, Exit::Fatal)]);
}

#[test]
fn failover_promotes_a_synced_replica() {
    let mut rig = with_lagging_replica();
    assert_eq!(rig.execute(0, &["FAILOVER"]), b"+OK\r\n");
    assert_eq!(rig.info(0, "master_failover_state"), "waiting-for-sync");
    assert_eq!(rig.execute(0, &["FAILOVER"]), b"-ERR FAILOVER already in progress.\r\n");
    assert_eq!(rig.execute_as(0, ClientId(8), &["SET", "b", "1"]).1, Outcome::Postponed);
    rig.advance_ms(3000);
    assert_eq!((&*rig.info(0, "role"), &*rig.info(1, "role")), ("slave", "master"));
    assert_eq!(rig.info(0, "master_failover_state"), "no-failover");
    assert_eq!(rig.nodes[1].server.stats.sync_full, 0, "nothing has to be copied");
    rig.execute(1, &["SET", "b", "2"]);
    rig.assert_same(0, 1);
}

#[test]
fn failover_aborts_on_timeout_or_rejection() {
    let mut rig = with_lagging_replica();
    rig.dead.push(1);
    assert_eq!(rig.execute(0, &["FAILOVER", "TIMEOUT", "500"]), b"+OK\r\n");
    rig.advance_ms(700);
    assert_eq!(rig.info(0, "role"), "master");
    assert_eq!(rig.execute(0, &["SET", "b", "1"]), b"+OK\r\n");
    assert_eq!(
        rig.take_log(0),
        [
            "FAILOVER requested to any replica.",
            "FAILOVER to any replica aborted: Replica never caught up before timeout",
        ]
    );
    // With FORCE the master sends PSYNC anyway, and a target that is a master rejects it.
    let mut rig = with_lagging_replica();
    let late = ["FAILOVER", "TO", "127.0.0.1", "7001", "TIMEOUT", "500", "FORCE"];
    rig.dead.push(1);
    assert_eq!(rig.execute(0, &late), b"+OK\r\n");
    rig.advance_ms(700);
    assert_eq!(rig.info(0, "master_failover_state"), "failover-in-progress");
    rig.dead.clear();
    rig.execute(1, &["REPLICAOF", "NO", "ONE"]);
    rig.advance_ms(2000);
    assert_eq!(rig.info(0, "role"), "master");
    let log = rig.take_log(0);
    let reason = "FAILOVER to 127.0.0.1:7001 aborted: Failover target rejected psync request";
    assert!(log.iter().any(|line| line == reason), "{log:?}");
}
