//! The replica reader, and through it the client library that all named applications share.

use slotscope_core::sim::{
    Event, HostIdx, Operation, OperationError, World,
    apps::{
        APPLICATIONS_MAX, AppEvent, AppRefusal, Failure,
        reader::{
            QUEUED_MAX, ReadSource, ReaderCounts, ReaderOperation, ReaderOutcome, ReaderStep,
        },
    },
};

use super::{apply, assert_replays, cluster, events, parse, run};

/// R has written v1 to foo, which is on 7002 and its replica 7005.
fn with_reader() -> World {
    let mut world = cluster(1);
    apply(&mut world, "reader open R key foo");
    apply(&mut world, "reader write R");
    run(&mut world, 8000);
    world
}

fn counts(world: &World) -> ReaderCounts {
    world.readers()[0].counts
}

/// Applies a line, and runs until R has finished one more command.
fn step(world: &mut World, line: &str) -> ReaderStep {
    let last = |world: &World| world.readers()[0].history.last().unwrap().clone();
    let (before, deadline) = (last(world), world.now().plus_ms(10_000));
    apply(world, line);
    while last(world) == before {
        assert!(world.now() < deadline, "{line}");
        run(world, 1);
    }
    last(world)
}

fn read(value: &str, is_stale: bool) -> ReaderOutcome {
    ReaderOutcome::Read { value: Some(value.into()), is_stale }
}

fn rejected(code: &str) -> ReaderOutcome {
    ReaderOutcome::Rejected { code: code.into() }
}

#[test]
fn a_replica_answers_only_after_readonly() {
    let mut world = with_reader();
    assert_eq!(step(&mut world, "reader read R from 7005 readonly no").outcome, rejected("MOVED"));
    let answer = step(&mut world, "reader read R");
    assert_eq!((answer.server, answer.outcome), (HostIdx(5), read("v1", false)));
}

#[test]
fn a_cut_replica_is_stale_until_it_notices() {
    let mut world = with_reader();
    apply(&mut world, "command 7005 CONFIG SET replica-serve-stale-data no");
    apply(&mut world, "cut-line 7002 7005");
    step(&mut world, "reader write R");
    assert_eq!(step(&mut world, "reader read R from master").outcome, read("v2", false));
    assert_eq!(step(&mut world, "reader read R").outcome, read("v1", true));
    let copy = world.key_copy(&world.readers()[0], HostIdx(5)).unwrap();
    let link = copy.link.unwrap();
    assert!(copy.is_in_shard && copy.is_stale && link.is_cut && link.silent_ms.is_some());
    run(&mut world, 62_000);
    assert_eq!(step(&mut world, "reader read R").outcome, rejected("MASTERDOWN"));
    let ReaderCounts { reads, stale, backwards, errors, .. } = counts(&world);
    assert_eq!((reads, stale, backwards, errors), (2, 1, 1, 1));
    assert_replays(&world);
}

#[test]
fn the_master_or_wait_avoids_stale_reads() {
    for fault in ["latency 7002 7005 300ms", "cut-line 7002 7005"] {
        for (options, is_stale) in [("", true), ("from master", false), ("wait 1", false)] {
            let mut world = with_reader();
            apply(&mut world, fault);
            apply(&mut world, &format!("reader start R key foo {options}"));
            run(&mut world, 10_000);
            let ReaderCounts { reads, stale, .. } = counts(&world);
            assert!(reads >= 3, "{fault}, {options}");
            assert_eq!(stale, if is_stale { reads } else { 0 }, "{fault}, {options}");
        }
    }
}

#[test]
fn a_write_without_an_acknowledgement_makes_no_read_stale() {
    for (fault, failure) in [("kill 7002", Failure::Refused), ("freeze 7002", Failure::TimedOut)] {
        let mut world = with_reader();
        apply(&mut world, fault);
        run(&mut world, 100);
        assert_eq!(step(&mut world, "reader write R").outcome, ReaderOutcome::Failed(failure));
        assert_eq!(step(&mut world, "reader read R").outcome, read("v1", false));
        // On a new connection, WAIT would say nothing about the write.
        let outcome = step(&mut world, "reader wait R 1").outcome;
        assert_eq!(outcome, ReaderOutcome::Failed(Failure::NotConnected));
    }
}

#[test]
fn a_reader_recovers_when_the_source_of_its_map_fails() {
    for fault in ["kill 7000", "freeze 7000", "partition 7001,7002,7003,7004,7005 7000"] {
        let mut world = cluster(2);
        apply(&mut world, "reader start R key hello every 100ms");
        run(&mut world, 2000);
        apply(&mut world, fault);
        run(&mut world, 15_000);
        let before = counts(&world);
        run(&mut world, 2000);
        assert!(before.errors > 0 && counts(&world).writes > before.writes, "{fault}");
        assert_eq!(counts(&world).errors, before.errors, "{fault}");
        assert_eq!(world.applications()[0].servers, [HostIdx(3)], "{fault}");
    }
}

#[test]
fn ask_and_moved_are_followed() {
    let mut world = with_reader();
    apply(&mut world, "command 7000 CLUSTER SETSLOT 12182 IMPORTING @7002");
    apply(&mut world, "command 7002 CLUSTER SETSLOT 12182 MIGRATING @7000");
    apply(&mut world, "command 7002 MIGRATE 127.0.0.1 7000 foo 0 1000");
    run(&mut world, 500);
    let asked = step(&mut world, "reader read R from master");
    apply(&mut world, "command 7000 CLUSTER SETSLOT 12182 NODE @7000");
    apply(&mut world, "command 7002 CLUSTER SETSLOT 12182 NODE @7000");
    let moved = step(&mut world, "reader read R from master");
    for answer in [asked, moved] {
        assert_eq!((answer.server, answer.outcome), (HostIdx(0), read("v1", false)));
    }
}

#[test]
fn a_reply_that_arrives_during_a_pause_is_not_a_timeout() {
    let mut world = with_reader();
    apply(&mut world, "reader read R from 7002");
    let paused_at = world.now();
    assert_eq!(step(&mut world, "pause R 5s").outcome, read("v1", false));
    assert_eq!(world.now().ms_since(paused_at), 5000);
}

#[test]
fn a_placed_application_reaches_only_its_side() {
    let mut world = with_reader();
    apply(&mut world, "partition 7000,7001,7002,7003,7004 7005");
    let outcome = step(&mut world, "reader read R from 7005").outcome;
    assert_eq!(outcome, ReaderOutcome::Failed(Failure::NotConnected));
    apply(&mut world, "place R 7005");
    run(&mut world, 8000);
    assert_eq!(step(&mut world, "reader read R from 7005").outcome, rejected("CLUSTERDOWN"));
}

#[test]
fn a_restart_drops_the_old_timers_and_a_key_has_one_reader() {
    let mut world = cluster(1);
    for _ in 0..2 {
        apply(&mut world, "reader start R key foo every 1s");
        run(&mut world, 4500);
        assert_eq!(counts(&world).writes, 5);
    }
    apply(&mut world, "reader start S key foo");
    run(&mut world, 3000);
    assert!(world.readers()[0].is_stopped);
    assert_eq!(counts(&world).writes, 5);
}

#[test]
fn operations_without_an_effect_say_why() {
    let mut world = with_reader();
    apply(&mut world, "reader write S");
    for _ in 0..QUEUED_MAX + 2 {
        apply(&mut world, "reader write R");
    }
    for n in 0..APPLICATIONS_MAX {
        apply(&mut world, &format!("reader open R{n}"));
    }
    let reasons = events(&world).filter_map(|event| match event {
        Event::App(AppEvent::Refused { reason, .. }) => Some(*reason),
        _ => None,
    });
    assert_eq!(
        reasons.collect::<Vec<_>>(),
        [AppRefusal::NotRunning, AppRefusal::Busy, AppRefusal::TooMany]
    );
}

#[test]
fn limits_hold_for_lines_and_for_links() {
    let mut world = cluster(1);
    for line in
        ["reader start R every 1ms", "reader wait R 999", "pause R 99min", "stop a-very-long-name"]
    {
        assert!(matches!(parse(&world, line), Err(OperationError::Limit { .. })), "{line}");
    }
    let (app, key) = ("R".into(), "foo".into());
    let start = ReaderOperation::Start { app, key, from: ReadSource::Master, wait: 0, every_ms: 0 };
    assert!(world.apply(Operation::Reader(start)).is_err());
}
