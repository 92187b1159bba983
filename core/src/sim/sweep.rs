//! Runs one seed: injects faults for a minute or two, waits for the cluster to settle, and reports.

use alloc::{format, string::String, vec::Vec};

use super::{Plan, RunEnd, TimedAction, Watch, World, faults};
use crate::time::Instant;

/// How long a cluster may take to settle after the last fault. FAIL is cleared after two node
/// timeouts, an election may be retried after four, and silent links are detected after
/// `repl-timeout`.
const SETTLE_MS: u64 = 45_000;
/// The same limit for sentinels. One that was frozen stays in TILT mode for half a minute, and a
/// failed election is retried after twice the `failover-timeout`.
const SENTINEL_SETTLE_MS: u64 = 150_000;
/// The interval between checks while waiting.
const POLL_MS: u64 = 500;

/// The result of a seed.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct SeedReport {
    /// The seed.
    pub seed: u64,
    /// Violated invariants, and problems that remained at the end. Empty on success.
    pub failures: Vec<String>,
    /// World time at the end.
    pub ended_at: Instant,
    /// How long the cluster took to settle after the last repair, in ms.
    pub rest_ms: u64,
    /// Writes acknowledged.
    pub acked: u64,
    /// Commands that ended in an error.
    pub errors: u64,
    /// Acknowledged writes that a later read did not find.
    pub lost: u64,
    /// Writes lost because a master restarted without its data.
    pub lost_by_restart: u64,
    /// Writes lost because the new master never had them.
    pub lost_by_failover: u64,
    /// Writes lost while their slot was being migrated.
    pub lost_by_move: u64,
    /// Which kinds of decisions occurred, and how often.
    pub seen: Vec<(String, u32)>,
    /// The world's final digest.
    pub digest: u64,
}

impl SeedReport {
    /// Whether everything held.
    #[must_use]
    pub const fn is_good(&self) -> bool {
        self.failures.is_empty()
    }
}

/// The plan and the faults of a seed: what `World::replay` needs to see the same run.
#[must_use]
pub fn seed_run(seed: u64) -> (Plan, Vec<TimedAction>) {
    let plan = faults::plan(seed, 3, 1);
    let actions = faults::schedule(&plan, seed, length_ms(seed));
    (plan, actions)
}

/// Like [`seed_run`], for a master that sentinels monitor.
#[must_use]
pub fn watched_seed_run(seed: u64) -> (Plan, Vec<TimedAction>) {
    let plan = faults::watched_plan(seed);
    let actions = faults::watched_schedule(&plan, seed, length_ms(seed));
    (plan, actions)
}

/// Like [`seed_run`], for a cluster that keeps migrating slots.
#[must_use]
pub fn moving_seed_run(seed: u64) -> (Plan, Vec<TimedAction>) {
    let plan = faults::moving_plan(seed);
    let actions = faults::moving_schedule(&plan, seed, length_ms(seed) / 2);
    (plan, actions)
}

/// For how long there are faults: 60 to 120 seconds.
const fn length_ms(seed: u64) -> u64 {
    60_000 + (seed.wrapping_mul(0x9E37_79B9_7F4A_7C15) >> 32) % 60_001
}

/// Runs a seed: three masters with one replica each, under random faults.
#[must_use]
pub fn sweep_seed(seed: u64) -> SeedReport {
    let (plan, actions) = seed_run(seed);
    sweep(seed, plan, &actions)
}

/// Runs a plan with the given faults until it settles or times out.
#[must_use]
pub fn sweep(seed: u64, plan: Plan, actions: &[TimedAction]) -> SeedReport {
    let mut report = SeedReport {
        seed,
        failures: Vec::new(),
        ended_at: Instant::ZERO,
        rest_ms: 0,
        acked: 0,
        errors: 0,
        lost: 0,
        lost_by_restart: 0,
        lost_by_failover: 0,
        lost_by_move: 0,
        seen: Vec::new(),
        digest: 0,
    };
    let mut world = match World::watched(plan, Watch::Marks) {
        Ok(world) => world,
        Err(error) => {
            report.failures.push(error);
            return report;
        }
    };
    world.expect(actions);
    let repaired = faults::ends_at(actions);
    run_to(&mut world, repaired);
    if world.violations().is_empty() {
        settle(&mut world, repaired, &mut report);
    }
    report.failures.extend_from_slice(world.violations());
    report.ended_at = world.now();
    for ledger in (0..).map_while(|n| world.ledger(n)) {
        report.acked += ledger.acked;
        report.errors += ledger.errors;
        report.lost += ledger.lost;
    }
    let losses = world.losses();
    (report.lost_by_restart, report.lost_by_failover) = (losses.restart, losses.failover);
    report.lost_by_move = losses.moving;
    report.seen = world.seen().map(|(name, times)| (name.into(), times)).collect();
    report.digest = world.digest();
    report
}

fn run_to(world: &mut World, until: Instant) {
    // A quarter of a million events is more than nine nodes need for a hundred seconds; if time
    // stopped, events would go on without end.
    while world.run_until(until, 250_000) == RunEnd::Budget {}
}

fn settle(world: &mut World, repaired: Instant, report: &mut SeedReport) {
    // Let applications write for a while, so that there is something to replicate. Then stop them,
    // or the offsets would never match.
    run_to(world, repaired.plus_ms(5000));
    world.stop_applications();
    let is_cluster = world.hosts().iter().any(|host| host.runs.is_node());
    let rest_ms = if is_cluster { SETTLE_MS } else { SENTINEL_SETTLE_MS };
    let until = repaired.plus_ms(rest_ms);
    while world.violations().is_empty() {
        let problems = world.unsettled();
        report.rest_ms = world.now().ms_since(repaired);
        if problems.is_empty() {
            return;
        }
        if world.now() >= until {
            report.failures.extend(
                problems
                    .iter()
                    .map(|problem| format!("{rest_ms} ms after the last repair: {problem}")),
            );
            return;
        }
        let next = world.now().plus_ms(POLL_MS);
        run_to(world, next);
    }
}
