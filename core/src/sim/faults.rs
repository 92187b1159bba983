//! Random fault schedules, generated from a seed. Each ends with everything repaired.
//!
//! Each fault comes with its repair, and several may overlap. A schedule is a list of actions like
//! any journal, so a failing seed can be replayed, shortened and inspected like any other run.

mod moving;
mod sentinel;

use alloc::{string::ToString, vec::Vec};

use super::{Action, ClientPlan, HostIdx, NetPlan, Plan, TimedAction};
use crate::{
    rng::{Rng, Seed},
    slot::{Slot, key_slot},
    time::Instant,
};

pub use moving::{moving_plan, moving_schedule};
pub use sentinel::{watched_plan, watched_schedule};

/// When faults begin: a restored cluster serves after two seconds.
const START_MS: u64 = 4000;

/// The kinds of faults and their weights. Kills weigh most, since most of the protocol responds to
/// them.
const WEIGHTS: [(Fault, u32); 12] = [
    (Fault::Kill, 30),
    (Fault::Freeze, 14),
    (Fault::Partition, 14),
    (Fault::OneWay, 12),
    (Fault::Latency, 8),
    (Fault::Swizzle, 8),
    (Fault::ClockStep, 5),
    (Fault::DiskFull, 5),
    (Fault::QuickRestart, 4),
    (Fault::Move, 14),
    (Fault::Manual, 10),
    (Fault::Leave, 4),
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Fault {
    /// `kill -9`, and a restart some time later.
    Kill,
    /// SIGSTOP, and SIGCONT later.
    Freeze,
    /// A partition into two groups.
    Partition,
    /// A link is cut in one direction.
    OneWay,
    /// A slow link between two machines.
    Latency,
    /// All links of one machine are cut one by one, and restored in another order.
    Swizzle,
    /// The wall clock jumps.
    ClockStep,
    /// A full disk. A process that then writes dies, and is restarted.
    DiskFull,
    /// A process that a supervisor brings back at once.
    QuickRestart,
    /// A slot is migrated with its keys.
    Move,
    /// A manual failover, in one of three ways.
    Manual,
    /// A replica leaves the cluster and comes back as a new node.
    Leave,
    /// An operator sends `SENTINEL FAILOVER`.
    SentinelFailover,
}

/// Builds a random schedule.
struct ScheduleBuilder {
    rng: Rng,
    hosts: u16,
    /// The possible faults and their weights.
    kinds: &'static [(Fault, u32)],
    /// How long it takes to detect a silent node.
    node_timeout_ms: u64,
    sentinels: Vec<HostIdx>,
    actions: Vec<TimedAction>,
}

/// The plan of a seed: six nodes or nine, timings drawn within legal ranges, one busy application.
#[must_use]
pub fn plan(seed: u64, masters: u16, replicas: u16) -> Plan {
    let mut rng = Rng::new(Seed::from_u64(seed ^ 0x0050_4C41_4E00));
    let mut plan = Plan::cluster(seed, masters, replicas);
    let timeout = [1000, 1500, 2000, 3000][rng.index(4)];
    plan.config = [
        ("cluster-node-timeout", timeout.to_string()),
        // Shorter than the default minute, so that half-open links show within a run.
        ("repl-timeout", "10".to_string()),
        ("repl-ping-replica-period", (1 + rng.below(5)).to_string()),
        ("cluster-require-full-coverage", if rng.chance(750) { "yes" } else { "no" }.to_string()),
    ]
    .map(|(name, value)| (name.to_string(), value))
    .to_vec();
    plan.net = NetPlan {
        latency_us: [200, 1000, 5000][rng.index(3)],
        jitter_us: [0, 500, 5000][rng.index(3)],
    };
    plan.clients = alloc::vec![ClientPlan { every_us: 50_000, keys: 40, timeout_ms: 500 }];
    // Half of the plans use an append only file.
    if let Some(policy) = ["always", "everysec"].get(rng.index(4)) {
        for (name, value) in [("appendonly", "yes"), ("appendfsync", policy)] {
            plan.config.push((name.into(), value.into()));
        }
    }
    plan.merging_images()
}

/// Generates faults for `plan`, starting at four seconds and lasting `length_ms`. After the last
/// action, all machines, disks and links are healthy.
#[must_use]
pub fn schedule(plan: &Plan, seed: u64, length_ms: u64) -> Vec<TimedAction> {
    let mut builder = ScheduleBuilder::new(plan, seed, &WEIGHTS);
    builder.add_faults_until(START_MS + length_ms);
    builder.with_fix()
}

/// When the last repair of a schedule is done.
#[must_use]
pub fn ends_at(schedule: &[TimedAction]) -> Instant {
    schedule.last().map_or(Instant::ZERO, |entry| entry.at)
}

impl ScheduleBuilder {
    /// An empty schedule for a cluster.
    fn new(plan: &Plan, seed: u64, kinds: &'static [(Fault, u32)]) -> Self {
        let timeout = plan.config.iter().find(|(name, _)| name == "cluster-node-timeout");
        Self {
            rng: Rng::new(Seed::from_u64(seed ^ 0x0046_4155_4C54)),
            hosts: u16::try_from(plan.nodes.len()).unwrap_or(u16::MAX),
            kinds,
            node_timeout_ms: timeout.and_then(|(_, ms)| ms.parse().ok()).unwrap_or(15_000),
            sentinels: Vec::new(),
            actions: Vec::new(),
        }
    }

    /// Ends the schedule with a `fix`, which closes slots that crashes have left open.
    fn with_fix(mut self) -> Vec<TimedAction> {
        let at = ends_at(&self.actions);
        self.actions.push(TimedAction { at, action: Action::Fix });
        self.actions
    }

    /// Adds faults up to `end`, and their repair.
    fn add_faults_until(&mut self, end: u64) {
        let mut at = START_MS;
        while at < end {
            let host = self.host();
            self.add_fault(host, at);
            at += self.between(200, 2 * self.node_timeout_ms + 2000);
        }
        self.finish_at(end);
    }

    /// Drops actions from `end` on, and repairs everything at that time.
    fn finish_at(&mut self, end: u64) {
        self.actions.retain(|entry| entry.at < Instant::from_millis(end));
        self.actions.sort_by_key(|entry| entry.at);
        self.repair(end);
    }

    fn between(&mut self, from: u64, to: u64) -> u64 {
        let span = u32::try_from(to.saturating_sub(from)).unwrap_or(u32::MAX);
        from + u64::from(self.rng.below(span.saturating_add(1)))
    }

    fn host(&mut self) -> HostIdx {
        HostIdx(u16::try_from(self.rng.below(u32::from(self.hosts))).unwrap_or(0))
    }

    fn other_host(&mut self, except: HostIdx) -> HostIdx {
        let step = 1 + self.rng.below(u32::from(self.hosts.saturating_sub(1)).max(1));
        let sum = u32::from(except.0) + step;
        HostIdx(u16::try_from(sum % u32::from(self.hosts.max(1))).unwrap_or(0))
    }

    fn add(&mut self, at_ms: u64, action: Action) {
        // Not all on the millisecond: ties between actions and node timers would be too regular.
        let us = at_ms * 1000 + u64::from(self.rng.below(1000));
        self.actions.push(TimedAction { at: Instant::from_micros(us), action });
    }

    /// How long a fault lasts: around the node timeout, sometimes far beyond it.
    fn duration(&mut self) -> u64 {
        let timeout_ms = self.node_timeout_ms;
        match self.rng.below(10) {
            0..=2 => self.between(50, timeout_ms),
            3..=7 => self.between(timeout_ms, 4 * timeout_ms),
            _ => self.between(4 * timeout_ms, 10 * timeout_ms),
        }
    }

    fn kind(&mut self) -> Fault {
        let mut drawn = self.rng.below(self.kinds.iter().map(|(_, weight)| weight).sum());
        for (fault, weight) in self.kinds {
            if drawn < *weight {
                return *fault;
            }
            drawn -= weight;
        }
        Fault::Kill
    }

    fn add_fault(&mut self, host: HostIdx, at: u64) {
        let end = at + self.duration();
        match self.kind() {
            Fault::Kill => {
                self.add(at, Action::Kill(host));
                self.add(end, Action::Restart(host));
            }
            Fault::QuickRestart => {
                self.add(at, Action::Kill(host));
                let restart_at = at + self.between(1, 300);
                self.add(restart_at, Action::Restart(host));
            }
            Fault::Freeze => {
                self.add(at, Action::Freeze(host));
                self.add(end, Action::Thaw(host));
            }
            Fault::Partition => {
                let count = 1 + self.rng.below(u32::from(self.hosts / 2).max(1));
                let mut group: Vec<HostIdx> = (0..count).map(|_| self.host()).collect();
                group.sort_unstable();
                group.dedup();
                let rest = (0..self.hosts).map(HostIdx).filter(|h| !group.contains(h)).collect();
                // Applications are in the first group, so put either side first.
                let sides = [group, rest];
                let sides =
                    if self.rng.chance(500) { sides } else { [sides[1].clone(), sides[0].clone()] };
                self.add(at, Action::Partition(sides.to_vec()));
                self.add(end, Action::Partition(Vec::new()));
            }
            Fault::OneWay => {
                let other = self.other_host(host);
                self.add(at, Action::Cut(host, other));
                self.add(end, Action::Join(host, other));
            }
            Fault::Latency => {
                let other = self.other_host(host);
                let us = u32::try_from(self.between(20_000, 400_000)).unwrap_or(0);
                self.add(at, Action::Latency(host, other, us));
                let usual = u32::try_from(self.between(200, 2000)).unwrap_or(0);
                self.add(end, Action::Latency(host, other, usual));
            }
            Fault::Swizzle => self.swizzle(host, at, end),
            Fault::ClockStep => {
                let ahead = i64::try_from(self.between(1, 20_000)).unwrap_or(0);
                let by = if self.rng.chance(500) { ahead } else { -ahead };
                self.add(at, Action::ClockStep(host, by));
            }
            Fault::Move => {
                // Half of the moves affect a slot that the application writes to.
                let key = alloc::format!("key:{}", self.rng.below(40));
                let any = u16::try_from(self.rng.below(16_384)).unwrap_or(0);
                let busy = self.rng.chance(500);
                let slot = if busy { Some(key_slot(key.as_bytes())) } else { Slot::new(any) };
                if let Some(slot) = slot {
                    self.add(at, Action::Move(slot, host));
                }
            }
            Fault::Manual => {
                let mode = match self.rng.below(10) {
                    0..=6 => None,
                    7..=8 => Some("FORCE"),
                    _ => Some("TAKEOVER"),
                };
                let args = ["CLUSTER", "FAILOVER"].into_iter().chain(mode);
                // Masters refuse it; one of the two machines of a shard is a replica.
                for host in [host, HostIdx((host.0 + self.hosts / 2) % self.hosts.max(1))] {
                    self.add_command(at, host, args.clone());
                }
            }
            Fault::Leave => {
                let away = u32::try_from(self.between(100, 20_000)).unwrap_or(0);
                let follows = self.rng.chance(700);
                self.add(at, Action::Leave(host, away, follows));
            }
            Fault::SentinelFailover => {
                let sentinel = self.sentinels[self.rng.index(self.sentinels.len())];
                let args = ["SENTINEL", "FAILOVER", super::MASTER_NAME];
                self.add_command(at, sentinel, args.into_iter());
            }
            Fault::DiskFull => {
                self.add(at, Action::DiskFull(host, true));
                self.add(end, Action::DiskFull(host, false));
                let restart_at = end + self.between(1, 2000);
                self.add(restart_at, Action::Restart(host));
            }
        }
    }

    fn add_command<'w>(&mut self, at: u64, host: HostIdx, args: impl Iterator<Item = &'w str>) {
        let args = args.map(ToString::to_string).collect();
        self.add(at, Action::Command(host, args));
    }

    fn swizzle(&mut self, host: HostIdx, at: u64, end: u64) {
        let others: Vec<HostIdx> = (0..self.hosts).map(HostIdx).filter(|h| *h != host).collect();
        for other in others {
            for (from, to) in [(host, other), (other, host)] {
                let cut = self.between(at, end);
                let join = self.between(cut, end + 2000);
                self.add(cut, Action::Cut(from, to));
                self.add(join, Action::Join(from, to));
            }
        }
    }

    /// Repairs everything, including clocks, since the times in gossip are wall times.
    fn repair(&mut self, at_ms: u64) {
        let at = Instant::from_millis(at_ms);
        self.actions.push(TimedAction { at, action: Action::Heal });
        for host in (0..self.hosts).map(HostIdx) {
            let stepped = |entry: &TimedAction| match entry.action {
                Action::ClockStep(of, ms) if of == host => ms,
                _ => 0,
            };
            let off_ms: i64 = self.actions.iter().map(stepped).sum();
            for action in [
                Action::ClockStep(host, -off_ms),
                Action::DiskFull(host, false),
                Action::Thaw(host),
                Action::Restart(host),
            ] {
                self.actions.push(TimedAction { at, action });
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_schedule_is_the_same_for_the_same_seed_and_ends_repaired() {
        let plan = plan(5, 3, 1);
        let one = schedule(&plan, 5, 60_000);
        assert_eq!(one, schedule(&plan, 5, 60_000));
        assert_ne!(one, schedule(&plan, 6, 60_000));
        assert!(one.is_sorted_by_key(|entry| entry.at));
        assert!(one.len() > 20, "{}", one.len());
        let tail: Vec<&Action> = one.iter().rev().take(26).map(|entry| &entry.action).collect();
        assert!(tail.contains(&&Action::Heal));
        for host in (0..6).map(HostIdx) {
            assert!(tail.contains(&&Action::Restart(host)) && tail.contains(&&Action::Thaw(host)));
        }
    }
}
