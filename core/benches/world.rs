//! Measures the simulator's speed, as the ratio of virtual to real time.

use std::time::Instant as Clock;

use slotscope_core::{
    sim::{Plan, Watch, World, sweep_seed},
    time::Instant,
};

/// Runs `plan` for `virtual_s` seconds and prints how much faster than real time that was.
fn ratio(name: &str, plan: Plan, watch: Watch, virtual_s: u64) {
    let mut world = World::watched(plan, watch).expect("the plan is a good one");
    world.seek(Instant::from_millis(5000));
    let from = Clock::now();
    world.seek(Instant::from_millis(5000 + virtual_s * 1000));
    let elapsed = from.elapsed().as_secs_f64();
    let speedup = f64::from(u32::try_from(virtual_s).unwrap_or(u32::MAX)) / elapsed;
    println!("{name}: {speedup:.0} x real time");
}

/// An idle cluster of this many nodes, half of them replicas.
fn idle(nodes: u16, timeout_ms: u32) -> Plan {
    let config = vec![("cluster-node-timeout".into(), timeout_ms.to_string())];
    Plan { clients: Vec::new(), config, ..Plan::cluster(1, nodes / 2, 1) }
}

fn main() {
    // The first argument filters the cases: `cargo bench -p slotscope-core --bench world -- 60`.
    let filter = std::env::args().skip(1).find(|word| !word.starts_with('-'));
    let wanted = |name: &str| filter.as_ref().is_none_or(|word| name.contains(word.as_str()));
    for (nodes, timeout_s, virtual_s) in
        [(6, 5, 2000), (30, 5, 200), (60, 5, 100), (100, 15, 100), (200, 15, 20)]
    {
        let name = format!("{nodes} idle nodes, node timeout {timeout_s} s");
        if wanted(&name) {
            ratio(&name, idle(nodes, timeout_s * 1000), Watch::Nobody, virtual_s);
        }
    }
    for (name, plan, virtual_s) in [
        ("6 nodes, recorded with reasons", idle(6, 5000), 1000),
        ("6 nodes with one application, recorded", Plan::cluster(1, 3, 1), 500),
    ] {
        if wanted(name) {
            ratio(name, plan, Watch::Full, virtual_s);
        }
    }
    if !wanted("random faults") {
        return;
    }
    let from = Clock::now();
    let seeds = 20;
    let failed = (1..=seeds).filter(|seed| !sweep_seed(*seed).is_good()).count();
    let each = from.elapsed().as_secs_f64() / 20.0;
    println!("random faults: {each:.3} s a seed, {failed} of {seeds} failed");
}
