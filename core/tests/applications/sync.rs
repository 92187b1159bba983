//! Resyncs over slow links: the backlog, the output buffer and `repl-timeout`.

use slotscope_core::sim::{
    Action, HostIdx, World,
    sync::{SyncCounts, SyncOperation, SyncOutcome},
};

use super::{apply, assert_replays, cluster, parse, run};

const MASTER: HostIdx = HostIdx(2);
const REPLICA: HostIdx = HostIdx(5);

fn set(world: &mut World, host: HostIdx, name: &str, value: &str) {
    let reply = world.ask(host, ["CONFIG", "SET", name, value].map(Into::into).into());
    assert_eq!(reply.unwrap().to_text().trim(), "OK");
}

/// A full sync takes 8 s, in which 80 KB are written. The backlog covers 5 s.
fn busy(limit: &str) -> World {
    let mut world = cluster(24);
    apply(&mut world, "sync write W rate 100kb keys 400");
    run(&mut world, 5000);
    apply(&mut world, "sync write W rate 10kb keys 400");
    apply(&mut world, "sync speed 50kb");
    set(&mut world, MASTER, "repl-backlog-size", "50kb");
    set(&mut world, MASTER, "client-output-buffer-limit", &format!("replica {limit}"));
    run(&mut world, 1000);
    world
}

fn after_long_break(limit: &str) -> World {
    let mut world = busy(limit);
    apply(&mut world, "sync disconnect 7005 7s");
    run(&mut world, 35_000);
    world
}

fn counts(world: &World) -> SyncCounts {
    world.sync().unwrap().counts
}

#[track_caller]
fn assert_caught_up(world: &mut World) {
    apply(world, "stop W");
    run(world, 500);
    assert_eq!(world.dataset_digest(MASTER), world.dataset_digest(REPLICA));
    assert_replays(world);
}

#[test]
fn the_offset_grows_at_the_writers_rate() {
    let mut world = busy("0 0 0");
    let before = world.hosts()[2].offset;
    run(&mut world, 10_000);
    let kb = (world.hosts()[2].offset - before) / 1024;
    assert!((98..=102).contains(&kb), "{kb}");
}

#[test]
fn the_backlog_decides_between_partial_and_full() {
    for (time, expected) in [("3s", (1, 0)), ("7s", (0, 1))] {
        let mut world = busy("0 0 0");
        apply(&mut world, &format!("sync disconnect 7005 {time}"));
        run(&mut world, 20_000);
        assert_eq!((counts(&world).partial, counts(&world).full), expected);
        assert_caught_up(&mut world);
    }
}

#[test]
fn a_snapshot_takes_its_size_divided_by_the_speed() {
    let world = after_long_break("0 0 0");
    let attempt = world.sync().unwrap().attempts[0];
    let ms = attempt.end.unwrap().0.ms_since(counts(&world).last_full_at.unwrap());
    assert!((7700..8500).contains(&ms), "{ms}");
}

#[test]
fn a_small_buffer_repeats_the_sync_until_the_limit_or_the_backlog_grows() {
    for (name, value) in
        [("client-output-buffer-limit", "replica 1mb 0 0"), ("repl-backlog-size", "1mb")]
    {
        let mut world = after_long_break("60kb 0 0");
        assert!(counts(&world).overflows >= 3);
        set(&mut world, MASTER, name, value);
        run(&mut world, 13_000);
        assert_caught_up(&mut world);
    }
}

#[test]
fn the_soft_limit_counts_only_after_its_time() {
    assert!(counts(&after_long_break("1mb 20kb 3")).overflows >= 3);
    assert_eq!(counts(&after_long_break("1mb 20kb 10")).overflows, 0);
}

#[test]
fn a_connected_replica_can_overflow_too() {
    for (limit, full) in [("60kb 0 0", 1), ("1mb 0 0", 0)] {
        let mut world = busy(limit);
        apply(&mut world, "sync stall 7005 8s");
        run(&mut world, 10_000);
        assert_eq!(counts(&world).full, full);
    }
}

#[test]
fn only_silence_counts_towards_the_timeout() {
    for (stall, outcome) in [("1s", SyncOutcome::Done), ("6s", SyncOutcome::Interrupted)] {
        let mut world = busy("0 0 0");
        set(&mut world, REPLICA, "repl-timeout", "3");
        apply(&mut world, "sync disconnect 7005 7s");
        run(&mut world, 10_000);
        apply(&mut world, &format!("sync stall 7005 {stall}"));
        run(&mut world, 25_000);
        assert_eq!(world.sync().unwrap().attempts[0].end.unwrap().1, outcome);
        assert_caught_up(&mut world);
    }
}

#[test]
fn a_crash_of_either_server_interrupts_the_sync() {
    for host in [MASTER, REPLICA] {
        let mut world = busy("0 0 0");
        apply(&mut world, "sync disconnect 7005 7s");
        run(&mut world, 10_000);
        world.act(Action::Kill(host));
        run(&mut world, 10_000);
        assert_eq!(world.sync().unwrap().attempts[0].end.unwrap().1, SyncOutcome::Interrupted);
    }
}

#[test]
fn absurd_values_are_refused_with_the_limit() {
    let world = cluster(1);
    for (line, error) in [
        ("sync write W rate 4gb", "rate must be from 1kb to 100kb"),
        ("sync write W keys 0", "keys must be from 1 to 1000"),
        ("sync speed 0", "speed must be from 1kb to 100mb"),
        ("sync stall 7009 1s", "there is no server 7009"),
    ] {
        assert_eq!(parse(&world, line).unwrap_err().to_string(), error);
    }
    assert!(SyncOperation::Speed(Some(0)).validate().is_err());
}
