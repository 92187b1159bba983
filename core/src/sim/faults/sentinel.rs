//! Random fault schedules for a master that sentinels watch, and the plan of its world.

use alloc::{string::ToString, vec::Vec};

use super::{Fault, START_MS, ScheduleBuilder};
use crate::{
    rng::{Rng, Seed},
    sim::{
        Action, AppPlan, ClientPlan, HostIdx, MASTER_NAME, NetPlan, NodePlan, Plan, Runs,
        TimedAction,
    },
    time::Instant,
};

/// Most cluster faults, plus `SENTINEL FAILOVER`. Disks never fill up, because a simulated sentinel
/// exits if it cannot write its file, and all of them could.
const WEIGHTS: [(Fault, u32); 9] = [
    (Fault::Kill, 30),
    (Fault::Freeze, 10),
    (Fault::Partition, 16),
    (Fault::OneWay, 12),
    (Fault::Latency, 8),
    (Fault::Swizzle, 6),
    (Fault::ClockStep, 4),
    (Fault::QuickRestart, 6),
    (Fault::SentinelFailover, 8),
];

/// A master with two replicas, and three or five sentinels; timings drawn within legal ranges, one busy
/// application that asks the sentinels.
#[must_use]
pub fn watched_plan(seed: u64) -> Plan {
    let mut rng = Rng::new(Seed::from_u64(seed ^ 0x5741_5443_4845));
    let sentinels = [3, 3, 5][rng.index(3)];
    let server = |n: u16| NodePlan {
        port: 6379 + n,
        slots: Vec::new(),
        master: (n > 0).then_some(HostIdx(0)),
        runs: Runs::Single,
    };
    let quorum = 1 + u8::try_from(rng.below(u32::from(sentinels) / 2 + 1)).unwrap_or(0);
    let sentinel = |n: u16| NodePlan {
        port: 26_379 + n,
        slots: Vec::new(),
        master: Some(HostIdx(0)),
        runs: Runs::Sentinel { quorum },
    };
    let down_after = [1000, 2000, 5000][rng.index(3)];
    let directives = [
        ("repl-timeout", "10".to_string()),
        ("sentinel", alloc::format!("down-after-milliseconds {MASTER_NAME} {down_after}")),
        // Shorter than the default of three minutes, so that a second attempt falls within a run.
        ("sentinel", alloc::format!("failover-timeout {MASTER_NAME} {}", 4 * down_after)),
    ];
    Plan {
        seed,
        nodes: (0..3).map(server).chain((0..sentinels).map(sentinel)).collect(),
        config: directives.map(|(name, value)| (name.to_string(), value)).to_vec(),
        net: NetPlan {
            latency_us: [200, 1000, 5000][rng.index(3)],
            jitter_us: [0, 500, 5000][rng.index(3)],
        },
        clients: Vec::new(),
    }
    .merging_images()
}

/// Like [`super::schedule`], for a [`watched_plan`].
#[must_use]
pub fn watched_schedule(plan: &Plan, seed: u64, length_ms: u64) -> Vec<TimedAction> {
    let hosts = (0_u16..).map(HostIdx).zip(&plan.nodes);
    let sentinels: Vec<HostIdx> =
        hosts.filter(|(_, node)| node.runs != Runs::Single).map(|(host, _)| host).collect();
    let client = ClientPlan { every_us: 50_000, keys: 40, timeout_ms: 500 };
    let mut builder = ScheduleBuilder {
        rng: Rng::new(Seed::from_u64(seed ^ 0x5741_5443_4846)),
        hosts: u16::try_from(plan.nodes.len()).unwrap_or(u16::MAX),
        kinds: &WEIGHTS,
        node_timeout_ms: 3000,
        sentinels: sentinels.clone(),
        actions: Vec::new(),
    };
    builder.add_faults_until(START_MS + length_ms);
    let begins = Instant::from_millis(START_MS / 2);
    let app = TimedAction { at: begins, action: Action::PlainApp(AppPlan::of(client), sentinels) };
    builder.actions.insert(0, app);
    builder.actions
}
