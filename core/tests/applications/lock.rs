//! How a lock gets two holders, and what WAIT, renewal, Redlock and fencing change about that.

use slotscope_core::{
    rng::{Rng, Seed},
    sim::{
        HostIdx, NodePlan, Operation, OperationError, Plan, Runs, TimedOperation, World,
        apps::lock::{HolderStatus, LockCounters, LockFailure, LockOperation, LockOptions},
        faults,
    },
    time::Instant,
};

use super::{apply, assert_replays, cluster, parse, run, start};

const VERSIONS: [&str; 3] = ["redis-7.0", "redis-8", "valkey-9"];
const REDLOCK: &str = "lease 60s redlock 7000,7001,7002,7003,7004";

/// Applies lines, 100 ms apart. A number lets that many seconds pass.
#[track_caller]
fn play(world: &mut World, script: &str) {
    for line in script.split("; ") {
        if let Ok(seconds) = line.parse::<u64>() {
            run(world, seconds * 1000);
        } else {
            apply(world, line);
            run(world, 100);
        }
    }
}

fn with_holders(mut world: World, options: &str) -> World {
    for app in ["A", "B"] {
        apply(&mut world, &format!("lock start {app} manual yes {options}"));
    }
    world
}

fn cluster_like(version: &str) -> World {
    let mut plan = Plan::cluster(1, 3, 1);
    plan.config.push(("slotscope-like".into(), version.into()));
    start(plan)
}

fn five_servers(config: &[(&str, &str)]) -> World {
    let single = |port| NodePlan { port, slots: Vec::new(), master: None, runs: Runs::Single };
    start(Plan {
        nodes: (7000..7005).map(single).collect(),
        config: config.iter().map(|&(name, value)| (name.into(), value.into())).collect(),
        ..Plan::cluster(1, 3, 0)
    })
}

fn status(world: &World, app: &str) -> HolderStatus {
    world.lock().holders.iter().find(|holder| holder.name == app).unwrap().status
}

fn value_on_7002(world: &World) -> Option<String> {
    world.lock_servers().into_iter().find(|server| server.host == HostIdx(2)).unwrap().value
}

#[test]
fn without_faults_holders_take_turns_and_history_stays_bounded() {
    let worlds = VERSIONS.map(|version| (cluster_like(version), "wait 1 fencing incr"));
    for (mut world, options) in worlds.into_iter().chain([(five_servers(&[]), REDLOCK)]) {
        for app in ["A", "B"] {
            apply(&mut world, &format!("lock start {app} work 10ms retry 50ms {options}"));
        }
        run(&mut world, 15_000);
        let lock = world.lock();
        assert!(lock.counters.acquired > lock.holds.len() as u64, "{:?}", lock.counters);
        assert!(lock.holds.iter().any(|hold| hold.app != lock.holds[0].app));
        assert_eq!((lock.counters.double_holders, lock.counters.refused), (0, 0));
        assert_replays(&world);
    }
}

#[test]
fn a_failover_grants_the_lock_again_only_if_the_replica_missed_it() {
    for (link, double_holders) in [("cut 7002 7005", 1), ("heal", 0)] {
        let mut world = with_holders(cluster(1), "lease 60s");
        play(&mut world, &format!("{link}; lock acquire A; kill 7002; 12; lock acquire B"));
        assert_eq!(world.lock().counters.double_holders, double_holders, "{link}");
    }
}

#[test]
fn the_lock_of_a_dead_holder_lasts_until_its_lease_ends() {
    let mut world = with_holders(cluster(1), "lease 2s");
    play(&mut world, "lock acquire A; stop A; lock acquire B");
    assert_eq!(status(&world, "B"), HolderStatus::Failed(LockFailure::Taken));
    play(&mut world, "2; lock acquire B");
    let counters = world.lock().counters;
    assert_eq!((counters.acquired, counters.holders, counters.double_holders), (2, 1, 0));
}

#[test]
fn an_unconfirmed_lock_is_released_without_being_used() {
    let mut world = with_holders(cluster(1), "wait 1");
    play(&mut world, "cut 7002 7005; lock acquire A");
    assert_eq!(value_on_7002(&world).as_deref(), Some("A:1"));
    play(&mut world, "2; lock write A");
    assert_eq!(status(&world, "A"), HolderStatus::Failed(LockFailure::Unconfirmed));
    assert_eq!((value_on_7002(&world), world.lock().counters.accepted), (None, 0));
}

#[test]
fn a_lock_that_is_granted_after_its_lease_is_not_used() {
    let mut world = with_holders(cluster(1), "lease 500ms");
    play(&mut world, "freeze 7002; lock acquire A; 1; thaw 7002");
    assert_eq!(status(&world, "A"), HolderStatus::Failed(LockFailure::TooSlow));
}

#[test]
fn only_a_plain_del_removes_the_lock_of_the_next_holder() {
    for version in VERSIONS {
        for (release, left) in [("del", None), ("compare", Some("B:1"))] {
            let mut world =
                with_holders(cluster_like(version), &format!("lease 1s release {release}"));
            play(&mut world, "lock acquire A; 1; lock acquire B; lock release A");
            assert_eq!(value_on_7002(&world).as_deref(), left, "{version} {release}");
        }
    }
}

#[test]
fn renewal_helps_a_slow_holder_but_not_a_paused_one() {
    for version in VERSIONS {
        let mut world = with_holders(cluster_like(version), "lease 1s renew yes");
        play(&mut world, "lock acquire A; 3; lock acquire B");
        assert_eq!(status(&world, "B"), HolderStatus::Failed(LockFailure::Taken), "{version}");
        play(&mut world, "pause A; lock write A; 2; lock acquire B; lock write B; resume A");
        assert_eq!(world.lock().counters.late_accepted, 1, "{version}");
        assert_eq!(status(&world, "A"), HolderStatus::Failed(LockFailure::Lost), "{version}");
        assert_eq!(value_on_7002(&world).as_deref(), Some("B:2"), "{version}");
    }
}

#[test]
fn redlock_needs_servers_that_keep_the_lock_across_a_restart() {
    let durable = [("appendonly", "yes"), ("appendfsync", "always")];
    for (config, expected) in [
        (&[][..], HolderStatus::Holding { token: None, servers: 3 }),
        (&durable[..], HolderStatus::Failed(LockFailure::NoMajority { granted: 2 })),
    ] {
        let mut world = with_holders(five_servers(config), REDLOCK);
        play(&mut world, "kill 7003; kill 7004; lock acquire A; restart 7003; restart 7004");
        assert_eq!(status(&world, "A"), HolderStatus::Holding { token: None, servers: 3 });
        play(&mut world, "kill 7002; restart 7002; 1; lock acquire B");
        assert_eq!(status(&world, "B"), expected);
    }
}

#[test]
fn redlock_gets_no_majority_from_the_masters_of_a_cluster() {
    let mut world = with_holders(cluster(1), "redlock 7000,7001,7002");
    play(&mut world, "lock acquire A");
    assert_eq!(status(&world, "A"), HolderStatus::Failed(LockFailure::NoMajority { granted: 1 }));
    assert_eq!(value_on_7002(&world), None);
}

#[test]
fn only_external_tokens_stop_a_late_write_after_a_failover() {
    for (fencing, late) in [("no", (1, 0)), ("incr", (1, 0)), ("external", (0, 1))] {
        let mut world = with_holders(cluster(1), &format!("lease 60s fencing {fencing}"));
        play(&mut world, "cut 7002 7005; lock acquire A; kill 7002; 12; lock acquire B");
        // The first write of A is accepted in each case, since B has not written yet.
        play(&mut world, "lock write A; lock write B; lock write A");
        let counters = world.lock().counters;
        assert_eq!((counters.late_accepted, counters.late_refused), late, "{fencing}");
        assert_eq!(counters.accepted - counters.late_accepted, 2, "{fencing}");
    }
}

#[test]
fn absurd_options_are_refused_in_lines_and_in_links() {
    let mut world = cluster(1);
    for (options, message) in [
        ("lease 0ms", "lease must be from 100ms to 10min"),
        ("work 11min", "work must be from 10ms to 10min"),
        ("retry 1ms", "retry must be from 50ms to 1min"),
        ("wait 300", "wait must be from 0 to 9"),
        ("redlock 7000", "redlock must be from 3 to 9"),
        ("redlock 7000,7001,9999", "there is no server 9999"),
        ("redlock 7000,7000,7000", "usage"),
        ("redlock 7000,7001,7002 fencing incr", "usage"),
    ] {
        let error = parse(&world, &format!("lock start A {options}")).unwrap_err();
        assert!(error.to_string().starts_with(message), "{options}: {error}");
    }
    let mut options = LockOptions::default();
    options.retry_ms = 0;
    let result = world.apply(Operation::Lock(LockOperation::Start { app: "A".into(), options }));
    assert!(matches!(result, Err(OperationError::Limit { what: "retry", .. })));
}

/// Runs three applications through the faults of a seed, and pauses them at random.
fn under_random_faults(seed: u64, fencing: &str) -> LockCounters {
    let plan = Plan { clients: Vec::new(), ..faults::plan(seed, 3, 1) };
    let faults = faults::schedule(&plan, seed, 10_000);
    let mut operations: Vec<TimedOperation> = faults.into_iter().map(Into::into).collect();
    let mut world = World::new(plan).unwrap();
    let mut rng = Rng::new(Seed::from_u64(seed));
    for app in ["A", "B", "C"] {
        let start = format!("lock start {app} lease 1s work 600ms retry 200ms fencing {fencing}");
        let pause = format!("pause {app} {}ms", 500 + rng.below(6000));
        for (ms, line) in [(2000, start), (2500 + rng.below(9000), pause)] {
            let operation = parse(&world, &line).unwrap().remove(0);
            operations.push(TimedOperation::new(Instant::from_millis(ms.into()), operation));
        }
    }
    world.schedule(&operations);
    run(&mut world, 18_000);
    world.lock().counters
}

/// `SLOTSCOPE_SEEDS=1..1000` runs more seeds. Both ends are included.
#[test]
fn under_random_faults_external_tokens_stop_every_late_write() {
    let seeds = std::env::var("SLOTSCOPE_SEEDS").unwrap_or_else(|_| "1..20".into());
    let (first, last) = seeds.split_once("..").unwrap();
    let (mut damaged_seeds, mut refused, mut acquired) = (0, 0, 0);
    for seed in first.parse::<u64>().unwrap()..=last.parse().unwrap() {
        let [plain, fenced] = ["no", "external"].map(|fencing| under_random_faults(seed, fencing));
        assert_eq!(fenced.late_accepted, 0, "seed {seed}");
        // Fencing refuses exactly the late writes, and does not prevent two holders.
        assert_eq!(fenced.refused, plain.late_accepted, "seed {seed}");
        assert_eq!(fenced.double_holders, plain.double_holders, "seed {seed}");
        damaged_seeds += u64::from(plain.late_accepted > 0);
        refused += fenced.refused;
        acquired += fenced.acquired;
    }
    println!("{acquired} holds; without fencing, {refused} late writes in {damaged_seeds} seeds");
    assert!(damaged_seeds > 0, "no seed of {seeds} had a late write");
}
