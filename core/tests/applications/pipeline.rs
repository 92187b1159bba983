//! Batches that partly fail, what repeating them does, and scans.

use slotscope_core::sim::{
    World,
    apps::pipeline::{
        CommandOutcome::{self, Done, Refused, Skipped, Unknown},
        CounterView, PipelineView, ScanStatus,
    },
};

use super::{apply, assert_replays, cluster, events, parse, run};

const FAILOVER_MS: u64 = 12_000;

fn view(world: &World) -> PipelineView {
    world.pipelines().remove(0)
}

fn outcomes(world: &World) -> Vec<CommandOutcome> {
    view(world).history.pop().unwrap().outcomes
}

fn values(world: &World) -> Vec<i64> {
    view(world).counters.iter().map(|counter| counter.value.unwrap()).collect()
}

fn play(world: &mut World, lines: &[&str], ms: u64) {
    for line in lines {
        apply(world, line);
    }
    run(world, ms);
}

#[test]
fn resending_a_whole_pipeline_counts_twice() {
    for (line, replies, stored) in [
        ("pipeline resend P all", [Done(2), Done(2), Done(1)], [2, 2, 1]),
        ("pipeline resend P refused", [Skipped, Skipped, Done(1)], [1, 1, 1]),
    ] {
        let mut world = cluster(1);
        play(&mut world, &["pipeline open P", "kill 7002", "pipeline send P"], FAILOVER_MS);
        assert_eq!(outcomes(&world), [Done(1), Done(1), Refused(None)]);
        play(&mut world, &[line], 500);
        assert_eq!(outcomes(&world), replies);
        assert_eq!(values(&world), stored);
        assert_replays(&world);
    }
}

#[test]
fn a_command_that_timed_out_can_still_run_and_is_not_resent() {
    let mut world = cluster(1);
    play(&mut world, &["pipeline open P", "pipeline send P"], 500);
    play(&mut world, &["freeze 7002", "pipeline send P"], 2500);
    assert_eq!(outcomes(&world), [Done(2), Done(2), Unknown]);
    assert_eq!(values(&world), [2, 2, 1]);
    play(&mut world, &["thaw 7002", "pipeline resend P refused"], 500);
    assert_eq!(outcomes(&world), [Skipped, Skipped, Skipped]);
    assert_eq!(values(&world), [2, 2, 2]);
}

#[test]
fn a_transaction_needs_one_slot_and_is_not_rolled_back() {
    let mut world = cluster(1);
    play(&mut world, &["pipeline open P keys hello,bar", "pipeline send P multi yes"], 500);
    assert_eq!(outcomes(&world), vec![Refused(Some("CROSSSLOT".into())); 2]);
    assert_eq!(values(&world), [0, 0]);
    apply(&mut world, "command 7000 SET {hello}:a text");
    play(&mut world, &["pipeline open P keys {hello}:a,hello", "pipeline send P multi yes"], 500);
    assert_eq!(outcomes(&world), [Refused(Some("ERR".into())), Done(1)]);
}

#[test]
fn only_resending_everything_leaves_counters_too_high_after_a_failover() {
    for seed in 0..5 {
        for which in ["all", "refused"] {
            let mut world = cluster(seed);
            play(&mut world, &[&format!("pipeline start P every 200ms resend {which}")], 1100);
            play(&mut world, &["kill 7002"], FAILOVER_MS);
            let app = view(&world);
            let excess: u64 = app.counters.iter().map(CounterView::excess).sum();
            assert_eq!(excess > 0, which == "all", "{seed}: {app:?}");
            assert!(app.counts.refused > 0 && app.counts.batches > 10, "{seed}: {app:?}");
            assert_eq!(app.history.len(), 8);
        }
    }
}

#[test]
fn an_application_that_starts_during_an_outage_expects_the_old_values() {
    let mut world = cluster(1);
    play(&mut world, &["pipeline open P", "pipeline send P"], 5000);
    play(&mut world, &["kill 7002", "pipeline open P"], 1);
    assert!(view(&world).counters.iter().all(|counter| counter.expected == 1));
}

#[test]
fn a_scan_finds_only_the_keys_of_its_server() {
    let mut world = cluster(1);
    play(&mut world, &["load fill 300", "pipeline open P", "kill 7003"], 100);
    for port in 7000..=7003 {
        play(&mut world, &[&format!("pipeline scan P {port} count 10")], 1000);
    }
    let scans: Vec<_> = view(&world).scans.iter().map(|scan| (scan.found, scan.status)).collect();
    assert_eq!(scans[..3], [101, 92, 107].map(|found| (found, ScanStatus::Complete)));
    assert_eq!(scans[3], (0, ScanStatus::Failed));
}

#[test]
fn a_second_batch_is_refused_until_the_first_has_its_results() {
    let mut world = cluster(1);
    play(&mut world, &["pipeline open P", "pipeline send P", "pipeline send P"], 500);
    assert_eq!(events(&world).filter(|event| event.is_refusal()).count(), 1);
    assert_eq!(values(&world), [1, 1, 1]);
}

#[test]
fn bad_lines_are_refused_with_the_limit() {
    let world = cluster(1);
    for (line, expected) in [
        ("pipeline start P every 1ms", "every must be from 20ms to 1min"),
        ("pipeline open P keys a,b,c,d,e", "keys must be from 1 to 4"),
        ("pipeline open P keys a,", "key must be from 1 to 32"),
        ("pipeline open P keys a,a", "KEY1 ≠ KEY2"),
        ("pipeline scan P 7000 count 0", "count must be from 10 to 1000"),
        ("pipeline scan P 9000", "there is no server 9000"),
        ("pipeline resend P some", "all|refused"),
    ] {
        let error = parse(&world, line).unwrap_err().to_string();
        assert!(error.contains(expected), "{line}: {error}");
    }
}
