//! Transactions, WATCH, Pub/Sub and blocking commands.

use super::{Fixture, check, in_cluster, render};
use crate::{
    cluster::state::Peer, config::Config, id::NodeId, io::Effect, server::Ctx, slot::key_slot,
    time::Instant,
};

#[test]
fn a_transaction_runs_what_was_queued() {
    check(
        "
        EXEC -> -ERR EXEC without MULTI
        DISCARD -> -ERR DISCARD without MULTI
        MULTI -> OK
        SET a 1 -> QUEUED
        INCR a -> QUEUED
        GETSET a x -> QUEUED
        INCR a -> QUEUED
        GET b -> QUEUED
        MULTI -> -ERR MULTI calls can not be nested
        WATCH a -> -ERR WATCH inside MULTI is not allowed
        EXEC -> [OK :2 \"2\" -ERR value is not an integer or out of range nil]
        = MULTI ; SET a 1 ; INCR a ; SET a x ; EXEC
        MULTI -> OK
        EXEC -> []
        MULTI -> OK
        SET a 2 -> QUEUED
        DISCARD -> OK
        GET a -> \"x\"
        =
        MULTI -> OK
        SET a 3 -> QUEUED
        EXEC -> [OK]
        = SET a 3
        ",
    );
}

#[test]
fn queueing_error_aborts_the_transaction() {
    check(
        "
        MULTI -> OK
        SET a 1 -> QUEUED
        NOSUCH -> -ERR unknown command 'NOSUCH', with args beginning with:
        EXEC -> -EXECABORT Transaction discarded because of previous errors.
        MULTI -> OK
        GET -> -ERR wrong number of arguments for 'get' command
        EXEC -> -EXECABORT Transaction discarded because of previous errors.
        MULTI -> OK
        SHUTDOWN -> -ERR Command not allowed inside a transaction
        EXEC -> -EXECABORT Transaction discarded because of previous errors.
        MULTI -> OK
        EXEC x -> -EXECABORT Transaction discarded because of: wrong number of arguments for 'exec' command
        GET a -> nil
        MULTI -> OK
        RESET -> RESET
        EXEC -> -ERR EXEC without MULTI
        =
        ",
    );
}

#[test]
fn lazy_expiry_is_propagated_with_its_command() {
    check(
        "
        SET a 1 PX 5 -> OK
        + 6
        = SET a 1 PXAT 1700000000005
        SET a 2 -> OK
        = MULTI ; DEL a ; SET a 2 ; EXEC
        SET a 1 PX 5 -> OK
        + 6
        GET a -> nil
        = SET a 1 PXAT 1700000000011 ; DEL a
        ",
    );
}

/// Each case has another client's command between WATCH and EXEC, and whether EXEC then runs.
#[test]
fn exec_does_nothing_when_a_watched_key_has_changed() {
    for (before, between, runs) in [
        ("SET k 1", "GET k", true),
        ("SET k 1", "SET other 2", true),
        ("SET k 1", "SET k 1", false),
        ("SET k 1", "DEL k", false),
        ("SET k 1", "EXPIRE k 100", false),
        ("SET k 1", "PERSIST k", true),
        ("SET k 1", "RENAME k other", false),
        ("SET k 1", "FLUSHALL", false),
        ("DEL k", "FLUSHALL", true),
        ("DEL k", "SET k 1", false),
        ("DEL k", "DEL k", true),
        ("SET k 1 PX 50", "PING", true),
    ] {
        let mut fixture = Fixture::new(Config::default());
        fixture.execute(before);
        fixture.execute("WATCH k other2");
        fixture.execute_as(8, between);
        fixture.execute("MULTI");
        fixture.execute("PING");
        let reply = fixture.execute("EXEC");
        assert_eq!(reply, if runs { "[PONG]" } else { "nil" }, "{before}; {between}");
        assert!(fixture.state.watchers.is_empty(), "EXEC ends WATCH");
        fixture.execute("MULTI");
        assert_eq!(fixture.execute("EXEC"), "[]", "and the next one runs");
    }
}

#[test]
fn a_watched_key_that_expires_has_changed_unless_it_had_expired_before() {
    let mut fixture = Fixture::new(Config::default());
    fixture.check("SET k 1 PX 5 -> OK\nWATCH k -> OK\n+ 6\nMULTI -> OK\nEXEC -> nil");
    fixture.check("SET k 1 PX 5 -> OK\n+ 6\nWATCH k -> OK\nMULTI -> OK");
    // Deleting it is no change: for clients it was already gone.
    fixture.execute_as(8, "GET k");
    fixture.check("EXEC -> []");
    fixture.check("SET k 1 PX 5 -> OK\n+ 6\nWATCH k -> OK\nMULTI -> OK");
    fixture.execute_as(8, "SET k 2");
    fixture.check("EXEC -> nil");
    fixture.check("WATCH k -> OK\nUNWATCH -> OK\nSET k 3 -> OK\nMULTI -> OK\nEXEC -> []");
}

#[test]
fn slots_are_checked_when_queued_and_at_exec() {
    let mut fixture = Fixture::new(in_cluster());
    fixture.check(
        "
        MULTI -> OK
        SET a 1 -> QUEUED
        SET b 1 -> QUEUED
        EXEC -> -CROSSSLOT Keys in request don't hash to the same slot
        EXEC -> -ERR EXEC without MULTI
        WATCH a b -> -CROSSSLOT Keys in request don't hash to the same slot
        MULTI -> OK
        MSET a 1 b 2 -> -CROSSSLOT Keys in request don't hash to the same slot
        EXEC -> -EXECABORT Transaction discarded because of previous errors.
        MULTI -> OK
        SET {a}1 1 -> QUEUED
        SET {a}2 1 -> QUEUED
        EXEC -> [OK OK]
        MULTI -> OK
        SET a 1 -> QUEUED
        ",
    );
    fixture.cluster.unassign(key_slot(b"a"));
    fixture.check(
        "
        EXEC -> -CLUSTERDOWN Hash slot not served
        EXEC -> -ERR EXEC without MULTI
        MULTI -> OK
        GET a -> -CLUSTERDOWN Hash slot not served
        EXEC -> -EXECABORT Transaction discarded because of previous errors.
        ",
    );
}

#[test]
fn a_replica_refuses_a_transaction_that_writes() {
    let mut fixture = Fixture::new(Config::default());
    fixture.check("MULTI -> OK\nSET a 1 -> QUEUED");
    fixture.state.repl.is_replica = true;
    fixture.state.repl.upstream = Some(crate::server::repl::Upstream::new(
        crate::endpoint::Target::new("127.0.0.1", 1),
        Instant::ZERO,
    ));
    fixture.check(
        "EXEC -> -EXECABORT Transaction discarded because of: READONLY You can't write against a \
         read only replica.\nMULTI -> OK\nGET a -> QUEUED\nEXEC -> [nil]",
    );
}

#[test]
fn messages_reach_channels_and_patterns() {
    let mut fixture = Fixture::new(Config::default());
    assert_eq!(
        fixture.execute_as(8, "SUBSCRIBE news sport"),
        "[\"subscribe\" \"news\" :1] | [\"subscribe\" \"sport\" :2]"
    );
    assert_eq!(fixture.execute_as(9, "PSUBSCRIBE n*"), "[\"psubscribe\" \"n*\" :1]");
    fixture.check(
        "
        PUBLISH news hello -> :2
        PUBLISH weather rain -> :0
        PUBSUB CHANNELS -> [\"news\" \"sport\"]
        PUBSUB CHANNELS n* -> [\"news\"]
        PUBSUB NUMSUB news x -> [\"news\" :1 \"x\" :0]
        PUBSUB NUMPAT -> :1
        = PUBLISH news hello ; PUBLISH weather rain
        ",
    );
    assert_eq!(
        fixture.take_pushes(),
        ["8 [\"message\" \"news\" \"hello\"]", "9 [\"pmessage\" \"n*\" \"news\" \"hello\"]"]
    );
    assert!(
        fixture.execute_as(8, "GET a").starts_with("-ERR Can't execute 'get': only (P|S)SUBSCRIBE")
    );
    assert_eq!(fixture.execute_as(8, "PING"), "[\"pong\" \"\"]");
    assert_eq!(
        fixture.execute_as(8, "UNSUBSCRIBE"),
        "[\"unsubscribe\" \"news\" :1] | [\"unsubscribe\" \"sport\" :0]"
    );
    assert_eq!(fixture.execute_as(8, "UNSUBSCRIBE"), "[\"unsubscribe\" nil :0]");
    assert_eq!(fixture.execute_as(8, "PING"), "PONG");
    // With RESP3 a subscriber may run any command, and gets its own message before the reply.
    fixture.execute_as(8, "HELLO 3");
    fixture.execute_as(8, "SUBSCRIBE me");
    assert_eq!(fixture.execute_as(8, "PUBLISH me x"), "[\"message\" \"me\" \"x\"] | :1");
}

#[test]
fn losing_a_slot_unsubscribes_its_shard_channels() {
    let mut fixture = Fixture::new(in_cluster());
    let other = fixture
        .cluster
        .peers
        .add(Peer::new(NodeId::from_bytes(&[b'b'; 40]).unwrap(), Instant::ZERO));
    assert_eq!(
        fixture.execute_as(8, "SSUBSCRIBE {a}1 {a}2"),
        "[\"ssubscribe\" \"{a}1\" :1] | [\"ssubscribe\" \"{a}2\" :2]"
    );
    assert_eq!(
        fixture.execute_as(8, "SSUBSCRIBE a b"),
        "-CROSSSLOT Keys in request don't hash to the same slot"
    );
    fixture.check("SPUBLISH {a}1 x -> :1\nPUBSUB SHARDCHANNELS -> [\"{a}1\" \"{a}2\"]");
    fixture.take_pushes();
    fixture.cluster.assign(key_slot(b"a"), other.unwrap());
    let mut ctx = Ctx { now: fixture.now(), state: &mut fixture.state, out: &mut fixture.out };
    let lost = core::mem::take(&mut fixture.cluster.lost_slots);
    crate::server::handlers::publish::unsubscribe_slots(&mut ctx, &lost);
    assert_eq!(
        fixture.take_pushes(),
        ["8 [\"sunsubscribe\" \"{a}1\" :1]", "8 [\"sunsubscribe\" \"{a}2\" :0]"]
    );
    assert_eq!(fixture.cluster.owner(key_slot(b"a")), other);
    assert_eq!(fixture.execute_as(8, "PING"), "PONG", "it listens to nothing any more");
}

#[test]
fn client_reply_suppresses_replies() {
    let mut fixture = Fixture::new(Config::default());
    for (line, reply) in [
        ("CLIENT REPLY SKIP", ""),
        ("PING", ""),
        ("PING", "PONG"),
        ("CLIENT REPLY OFF", ""),
        ("PING", ""),
        ("CLIENT REPLY SKIP", ""),
        ("PING", ""),
        ("CLIENT REPLY ON", "OK"),
        ("PING", "PONG"),
        ("CLIENT REPLY maybe", "-ERR syntax error"),
    ] {
        assert_eq!(fixture.execute_as(8, line), reply, "{line}");
    }
}

/// Takes the replies to unblocked clients, each as `<client> <reply>`.
fn take_replies(fixture: &mut Fixture) -> alloc::vec::Vec<alloc::string::String> {
    fixture
        .out
        .drain()
        .filter_map(|effect| match effect {
            Effect::Reply { client, bytes } => {
                Some(alloc::format!("{} {}", client.0, render(&mut &*bytes)))
            }
            _ => None,
        })
        .collect()
}

#[test]
fn blocked_clients_are_served_in_order() {
    let mut fixture = Fixture::new(Config::default());
    assert_eq!(fixture.execute_as(8, "BLPOP a b 0"), "");
    assert_eq!(fixture.execute_as(9, "BRPOP a 0"), "");
    assert_eq!(fixture.execute_as(10, "BLMOVE a c LEFT RIGHT 0"), "");
    assert_eq!(fixture.execute_as(11, "BLPOP c 0"), "");
    assert_eq!(fixture.execute_as(12, "BZPOPMIN a 0"), "", "waits for another type");
    fixture.check("SET b x -> OK");
    assert_eq!(take_replies(&mut fixture), [""; 0], "no list");
    fixture.check("DEL b -> :1\nRPUSH a 1 2 3 4 -> :4");
    assert_eq!(
        take_replies(&mut fixture),
        ["8 [\"a\" \"1\"]", "9 [\"a\" \"4\"]", "10 \"2\"", "11 [\"c\" \"2\"]"]
    );
    fixture.check(
        "
        = SET b x ; DEL b ; RPUSH a 1 2 3 4 ; LPOP a ; RPOP a ; LMOVE a c LEFT RIGHT ; LPOP c
        LRANGE a 0 -1 -> [\"3\"]
        MULTI -> OK
        BLPOP x 0 -> QUEUED
        BLMOVE x y LEFT LEFT 0 -> QUEUED
        BLPOP a 0 -> QUEUED
        ZADD a 1.5 m -> QUEUED
        EXEC -> [nil nil [\"a\" \"3\"] :1]
        ",
    );
    assert_eq!(take_replies(&mut fixture), ["12 [\"a\" \"m\" \"1.5\"]"]);
    assert!(fixture.state.blocked.is_empty());
}

#[test]
fn timeout_unblock_and_slot_loss_end_blocking() {
    let mut fixture = Fixture::new(in_cluster());
    for (client, line) in [
        (8, "BLPOP a 0.0101"),
        (9, "BLPOP a 0"),
        (10, "BZMPOP 0 1 a MIN"),
        (11, "BLPOP b 0"),
        (12, "BLPOP b 0"),
    ] {
        assert_eq!(fixture.execute_as(client, line), "", "{line}");
    }
    let due = Instant::from_millis(11);
    assert_eq!(fixture.state.blocked.deadline(), due, "rounded up to milliseconds");
    fixture.ms = 11;
    let now = fixture.now();
    crate::server::command::expire_blocked_clients(&mut Ctx {
        now,
        state: &mut fixture.state,
        out: &mut fixture.out,
    });
    assert_eq!(take_replies(&mut fixture), ["8 nil"]);
    fixture.check("CLIENT UNBLOCK 9 -> :1\nCLIENT UNBLOCK 10 ERROR -> :1\nCLIENT UNBLOCK 9 -> :0");
    assert_eq!(
        take_replies(&mut fixture),
        ["9 nil", "10 -UNBLOCKED client unblocked via CLIENT UNBLOCK"]
    );
    fixture.cluster.unassign(key_slot(b"b"));
    let ctx = &mut Ctx { now, state: &mut fixture.state, out: &mut fixture.out };
    crate::server::command::redirect_blocked_clients(ctx, &fixture.cluster);
    assert_eq!(
        take_replies(&mut fixture),
        ["11 -CLUSTERDOWN Hash slot not served", "12 -CLUSTERDOWN Hash slot not served"]
    );
    assert_eq!(fixture.execute_as(8, "BLPOP a 0"), "");
    fixture.cluster.serving.last.ok = false;
    let ctx = &mut Ctx { now, state: &mut fixture.state, out: &mut fixture.out };
    crate::server::command::redirect_blocked_clients(ctx, &fixture.cluster);
    assert_eq!(take_replies(&mut fixture), ["8 -CLUSTERDOWN The cluster is down"]);
}

#[test]
fn timeouts_parse_like_redis() {
    check(
        "
        BLPOP a x -> -ERR timeout is not a float or out of range
        BLPOP a nan -> -ERR timeout is not a float or out of range
        BLPOP a -1 -> -ERR timeout is negative
        BLPOP a inf -> -ERR timeout is negative
        BLMOVE a b LEFT up 0 -> -ERR syntax error
        BLMPOP 0 0 a LEFT -> -ERR numkeys should be greater than 0
        BLMPOP x 1 a LEFT -> -ERR timeout is not a float or out of range
        SET s x -> OK
        BLPOP a s 0 -> -WRONGTYPE Operation against a key holding the wrong kind of value
        ",
    );
}
