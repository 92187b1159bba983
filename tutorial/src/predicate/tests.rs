//! Tests of the predicate parser and evaluator.

use slotscope_core::{
    epoch::Epoch,
    explain::{DelayedElection, FailVerdict, Reason, VoteRefusal, VoteVerdict},
    id::NodeId,
    sim::{Action, ClientEvent, HostIdx, Operation, Plan, Record, What, World},
    slot::Slot,
    time::Instant,
};

use super::*;

fn id(n: u16) -> NodeId {
    NodeId::from_bytes(format!("{n:040}").as_bytes()).unwrap()
}

/// Events of made-up records: node *n* has the ID and the machine *n*, and the port 7000 + *n*.
fn events(happened: &[(u64, Option<u16>, What)]) -> Vec<Event> {
    let host = |host: HostIdx| Some(7000 + host.0);
    let node_port = |name: NodeId| (0..7).find(|n| id(*n) == name).map(|n| 7000 + n);
    let ports = Ports { host_port: &host, node_port: &node_port };
    let record = |(seq, (at, host, what)): (u64, &(u64, Option<u16>, What))| Record {
        seq,
        at: Instant::from_millis(*at),
        host: host.map(HostIdx),
        cause: None,
        what: what.clone(),
    };
    (0..).zip(happened).map(record).filter_map(|record| ports.event(&record)).collect()
}

fn votes_requested(epoch: u64) -> What {
    What::Decided(Reason::VotesAsked { epoch: Epoch(epoch), master: id(2) })
}

fn vote_counted(from: u16, have: u32, epoch: u64) -> What {
    let from = id(from);
    What::Decided(Reason::VoteCounted { from, have, needed: 2, epoch: Epoch(epoch) })
}

fn failover_events() -> Vec<Event> {
    let fail = FailVerdict {
        about: id(2),
        pfail_here: true,
        reporters: vec![id(1)],
        own: 1,
        needed: 2,
        size: 3,
        failed: true,
    };
    let refused = VoteVerdict {
        candidate: id(6),
        master: Some(id(2)),
        request_epoch: Epoch(9),
        current_epoch: Epoch(9),
        last_vote_epoch: Epoch(8),
        master_failed: true,
        master_pfail: false,
        reports: 2,
        needed: 2,
        forced: false,
        pauses: true,
        refused: Some(VoteRefusal::TooSoon { wait_ms: 9_000 }),
    };
    let delay = DelayedElection {
        fixed_ms: 500,
        random_ms: 83,
        rank: 1,
        master_rank: 0,
        step_ms: 500,
        offset: 960,
    };
    let slot = Slot::new(12182).unwrap();
    events(&[
        (1_000, None, What::Did(Action::Kill(HostIdx(2)))),
        (6_500, Some(0), What::Decided(Reason::Fail(fail))),
        (6_600, Some(6), What::Decided(Reason::ElectionDelayed(delay))),
        (7_200, Some(5), votes_requested(8)),
        (7_203, Some(5), vote_counted(0, 1, 8)),
        (7_210, Some(6), votes_requested(9)),
        (7_211, Some(0), What::Decided(Reason::Vote(refused))),
        (7_212, Some(5), vote_counted(1, 2, 8)),
        (7_300, None, What::Client { client: 0, event: ClientEvent::Acked { write: 118 } }),
        (7_400, Some(0), What::Decided(Reason::Moved { slot, to: id(5) })),
        (
            8_000,
            None,
            What::Did(Action::Command(HostIdx(5), vec!["CLUSTER".into(), "FAILOVER".into()])),
        ),
    ])
}

fn evaluate(text: &str, env: &Env) -> Evaluation {
    let (facts, events) = (WorldState::default(), failover_events());
    let predicate = Predicate::parse(text).unwrap();
    let scope =
        Scope { facts: &facts, events: &events, from: Instant::ZERO, until: Instant::NEVER };
    scope.eval(&predicate.expr, env)
}

#[track_caller]
fn holds(text: &str) {
    assert!(evaluate(text, &Env::default()).holds(), "{text}");
}

#[track_caller]
fn assert_fails(text: &str, seen: &str, wanted: &str) {
    let evaluation = evaluate(text, &Env::default());
    assert!(!evaluation.holds(), "{text}");
    assert_eq!(
        (evaluation.actual.as_str(), evaluation.expected.as_str()),
        (seen, wanted),
        "{text}"
    );
}

#[test]
fn a_chain_matches_events_in_order() {
    holds("T: saw Fail{7002} before AuthRequest{epoch:8} before AuthAck{count>=2}");
    holds("T: Fail{about:7002} < AuthRequest{from:7005}");
    holds("T: Fail{count>=2, needed:2} & !Fail{about:7001}");
    holds("T: AuthRequest{from:7004} | AuthRequest{from:7006}");
    assert_fails(
        "T: saw AuthRequest{epoch:8} before Fail{7002}",
        "AuthRequest{from:7005, epoch:8, master:7002} at 7.200, then none",
        "Fail{7002}",
    );
    assert_fails("T: saw Elected{}", "none", "Elected{}");
}

#[test]
fn events_are_counted_and_filtered() {
    holds("T: count(Moved{slot:12182}) == 1");
    holds("T: count(AuthRequest) in 1..2");
    holds("T: distinct(AuthRequest.from) >= 2");
    holds("T: Refused{to:7006, reason:too_soon}");
    holds("T: ElectionDelayed{node:7006, rank:1, delay_ms>=1500ms}");
    holds("A: count(kill) <= 1 & count(kill{7002}) == 1");
    holds("A: used(\"CLUSTER FAILOVER\") on 7005");
    assert_fails(
        "A: used(\"CLUSTER FAILOVER\") on 7006",
        "none",
        "used(\"CLUSTER FAILOVER\") on 7006",
    );
    assert_fails("A: count(kill) == 0", "1", "== 0");
}

#[test]
fn a_variable_keeps_its_binding() {
    // 7006 also requested votes, but got none, so only one set of bindings is left.
    let evaluation = evaluate(
        "T: saw AuthRequest{from:w, epoch:e} before AuthAck{to:w, epoch:e, count>=2}",
        &Env::default(),
    );
    assert_eq!(evaluation.envs.len(), 1);
    assert!(evaluate("T: AuthAck{to:w, epoch:e}", &evaluation.envs[0]).holds());
    assert!(!evaluate("T: Refused{to:w}", &evaluation.envs[0]).holds());
    assert_eq!(evaluation.nearest.map(|nearest| nearest.at), Some(Instant::from_millis(7_212)));
}

#[test]
fn a_span_of_time_limits_what_counts() {
    let (facts, events) = (WorldState::default(), failover_events());
    let predicate =
        Predicate::parse("T: eventually AuthAck{count>=2} within 6s since kill{7002}").unwrap();
    let until = |ms| Scope {
        facts: &facts,
        events: &events,
        from: Instant::from_millis(1_000),
        until: Instant::from_millis(ms),
    };
    assert!(!until(7_000).eval(&predicate.expr, &Env::default()).holds());
    assert!(until(7_212).eval(&predicate.expr, &Env::default()).holds());
}

#[test]
fn the_predicates_of_the_course_can_be_read() {
    for text in [
        "S: cluster.covered == 16384",
        "S: node(7005).role == master",
        "S: view(7001).of(7002).flags has FAIL",
        "S: view(7000).of(7002) == PFAIL",
        "S: slots(7000).count in 6400..6500",
        "S: slots(7000) == 0-5460,5470",
        "S: for all a, b: view(a).knows(b) & view(a).of(b).health == ok",
        "S: node(7002).role == replica of w",
        "S: stable voters == 3 & cluster.epochs_distinct == yes for 5s",
        "S: always node(7001).link == up since kill{7002}",
        "S: replicas_ok(7001) >= 1",
        "T: never Fail{about:7001}",
        "T: never Fail{} for 20s since cut{from:7000, to:7002}",
        "T: count(Moved{slot:12182}) == 1",
        "T: eventually Fail{7002} within 30s",
        "L: lost == 0 & errors <= 600",
        "A: count(restart) == 6",
    ] {
        let parsed = Predicate::parse(text).unwrap_or_else(|error| panic!("{error}"));
        assert_eq!(parsed.text(), text);
    }
}

#[test]
fn an_error_has_its_column_and_cause() {
    for (text, column, cause) in [
        ("covered == 1", 1, "begins with S:"),
        ("S: cluster.coverd == 1", 12, "unknown field"),
        ("T: Fial{7002}", 4, "unknown event"),
        ("T: Fail{abuot:7002}", 9, "unknown field"),
        ("T: Fail{7002", 13, "`,` expected"),
        ("T: heal{7002}", 9, "no fields"),
        ("L: lost == ", 12, "a value expected"),
        ("L: lost == 0 0", 14, "nothing more expected"),
        ("T: always Fail{7002}", 21, "does not fit"),
        ("S: stable voters == 3", 22, "does not fit"),
        ("S: slots(7000) == 0-16384", 21, "below 16384"),
        ("S: node(7000).role == 12x", 23, "stands alone"),
        ("S: node(7000).role == \"x", 23, "no end"),
        ("S: node(7000) § 3", 15, "no meaning"),
        ("L: 99999999999999999999 == lost", 4, "too large"),
    ] {
        let error = Predicate::parse(text).expect_err(text);
        assert!(error.cause.to_string().contains(cause), "{error}");
        assert_eq!(error.column, column, "{error}");
    }
    let deep = format!("S: {}voters == 3", "(".repeat(10_000));
    assert!(Predicate::parse(&deep).unwrap_err().cause.to_string().contains("deeply"));
    let deep = format!("S: {}voters == 3", "!".repeat(10_000));
    assert!(Predicate::parse(&deep).unwrap_err().cause.to_string().contains("deeply"));
}

/// Lessons can refer to these actions in predicates.
#[test]
fn actions_of_random_faults_are_events_too() {
    let actions = [Action::Fix, Action::Leave(HostIdx(4), 5_000, true)].map(What::Did);
    let happened: Vec<_> = actions.into_iter().map(|action| (1_000, None, action)).collect();
    let printed: Vec<String> = events(&happened).iter().map(ToString::to_string).collect();
    assert_eq!(printed, ["fix{}", "leave{node:7004, away_ms:5s, role:replica}"]);
}

#[test]
fn every_event_has_one_name_and_fields_of_its_own() {
    for (at, (name, fields)) in schema::events().enumerate() {
        assert!(schema::events().take(at).all(|(other, _)| other != name), "{name} stands twice");
        for (at, field) in fields.iter().enumerate() {
            assert!(!fields[..at].contains(field), "{name}.{field} stands twice");
        }
    }
}

#[test]
fn operations_are_ordered_among_the_other_events() {
    let mut world = World::new(Plan::cluster(1, 3, 1)).unwrap();
    for line in ["lock start A", "kill 7003", "pause A"] {
        world.seek(world.now().plus_ms(3000));
        let args: Vec<&str> = line.split(' ').collect();
        world.apply(Operation::parse(&args, &world.ports()).unwrap().remove(0)).unwrap();
    }
    for (text, expected) in [
        (r#"A: used("pause A")"#, true),
        (r#"A: used("pause B")"#, false),
        ("A: count(operation) == 2", true),
        ("T: saw LockAcquired before kill before AppPaused", true),
        ("T: saw kill before LockAcquired", false),
        ("L: lock.double_holders == 0", true),
    ] {
        let mut watcher = Watcher::new(Predicate::parse(text).unwrap(), 0);
        assert_eq!(watcher.evaluate(&world).holds(), expected, "{text}");
    }
    assert!(Predicate::parse("L: lock.doubles == 0").is_err());
}
