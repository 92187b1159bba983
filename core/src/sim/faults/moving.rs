//! Random fault schedules for a cluster that keeps migrating slots, key by key and atomically.
//!
//! An atomic migration takes about ten latencies, so a fault at a random time would hardly ever hit
//! one. Most migrations therefore get their own fault, aimed at one of their steps. With even seeds
//! no process exits and no replica takes over, so an atomic migration must not lose any
//! acknowledged write.

use alloc::{format, vec::Vec};

use super::{Fault, START_MS, ScheduleBuilder};
use crate::{
    sim::{Action, HostIdx, Plan, TimedAction},
    slot::key_slot,
};

const ROUGH: [(Fault, u32); 10] = [
    (Fault::Kill, 20),
    (Fault::QuickRestart, 10),
    (Fault::Freeze, 12),
    (Fault::Partition, 12),
    (Fault::OneWay, 12),
    (Fault::Latency, 8),
    (Fault::DiskFull, 4),
    (Fault::Move, 14),
    (Fault::Manual, 14),
    (Fault::Leave, 2),
];

const GENTLE: [(Fault, u32); 6] = [
    (Fault::Freeze, 20),
    (Fault::Partition, 20),
    (Fault::OneWay, 25),
    (Fault::Latency, 10),
    (Fault::Swizzle, 5),
    (Fault::Move, 14),
];

const fn is_gentle(seed: u64) -> bool {
    seed.is_multiple_of(2)
}

/// The plan for a seed with frequent slot migrations.
#[must_use]
pub fn moving_plan(seed: u64) -> Plan {
    let mut plan = super::plan(seed, 3, 1);
    if is_gentle(seed) {
        plan.config.push(("cluster-replica-no-failover".into(), "yes".into()));
    }
    plan
}

/// Like [`super::schedule`], for a [`moving_plan`]: migrations, faults and their repair.
#[must_use]
pub fn moving_schedule(plan: &Plan, seed: u64, length_ms: u64) -> Vec<TimedAction> {
    let mut builder =
        ScheduleBuilder::new(plan, seed, if is_gentle(seed) { &GENTLE } else { &ROUGH });
    let duration_ms = u64::from(11 * (plan.net.latency_us + plan.net.jitter_us / 2)).div_ceil(1000);
    let (mut at, end) = (START_MS, START_MS + length_ms);
    while at < end {
        let to = builder.add_atomic_migration(at);
        let fault_at = at + builder.between(0, duration_ms);
        let mut pause_ms = 500;
        match builder.rng.below(10) {
            0 | 1 => drop(builder.add_atomic_migration(fault_at)),
            2 => builder.add_command_on_all(fault_at, "CLUSTER CANCELSLOTMIGRATIONS"),
            3 => {}
            aim => {
                let host = if aim < 7 { to } else { builder.host() };
                builder.add_fault(host, fault_at);
                pause_ms = 4 * builder.node_timeout_ms;
            }
        }
        at += builder.between(100, pause_ms);
    }
    builder.finish_at(end);
    builder.with_fix()
}

impl ScheduleBuilder {
    /// Migrates some slots that the application writes to, and returns the target. The command goes
    /// to all nodes, but only the owner accepts it.
    fn add_atomic_migration(&mut self, at: u64) -> HostIdx {
        let to = if self.rng.chance(750) { HostIdx(self.host().0 % 3) } else { self.host() };
        let slot = key_slot(format!("key:{}", self.rng.below(40)).as_bytes()).get();
        let last = (slot + [0, 1, 3][self.rng.index(3)]).min(16_383);
        self.add_command_on_all(
            at,
            &format!("CLUSTER MIGRATESLOTS SLOTSRANGE {slot} {last} NODE @{to}"),
        );
        to
    }

    fn add_command_on_all(&mut self, at: u64, line: &str) {
        for host in (0..self.hosts).map(HostIdx) {
            self.add(at, Action::Command(host, line.split(' ').map(Into::into).collect()));
        }
    }
}
