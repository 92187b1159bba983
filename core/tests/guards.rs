//! Shows that every guard is needed, by disabling each in turn.
//!
//! A disabled guard must change the output of a scenario file, or violate an invariant under random
//! faults. The test prints which.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

use std::{fs, path::PathBuf, thread};

use slotscope_core::{
    config::{GUARDS, MOVE_GUARDS, SENTINEL_GUARDS},
    sim::{faults, play_with, sweep},
};

/// Seeds tried for a guard that no scenario detects.
const SEEDS: u64 = 3;

/// The scenario file to try first, by prefix of the guard's name. The others are tried afterwards.
const FILES: &[(&str, &str)] = &[
    ("no-move-one", "at-once"),
    ("no-move-pong", "at-once"),
    ("no-move-outbid", "at-once-failures"),
    ("no-move", "at-once-doubt"),
    ("no-vote", "guards-vote"),
    ("no-last", "guards-vote"),
    ("no-quorum", "disk-full"),
    ("no-count-epoch", "guards-count"),
    ("no-count", "guards-vote"),
    ("no-election", "disk-full"),
    ("no-claim", "guards-claim"),
    ("no-clean", "guards-claim"),
    ("no-grand", "guards-claim"),
    ("no-bump", "guards-claim"),
    ("no-barrier", "failover"),
    ("no-follow", "failover"),
    ("no-update", "freeze"),
    ("no-epoch", "collision"),
    ("no-config", "collision"),
    ("no-collision", "collision"),
    ("sentinel-no-vote", "sentinel-votes"),
    ("sentinel", "sentinel-split-vote"),
];

fn scenarios(guard: &str) -> Vec<PathBuf> {
    let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/scenarios");
    let mut files: Vec<PathBuf> =
        fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).collect();
    let first = FILES.iter().find(|(name, _)| guard.starts_with(name)).map(|(_, file)| *file);
    files.sort_by_key(|path| {
        let name = path.file_stem().unwrap().to_string_lossy().into_owned();
        (Some(name.as_str()) != first, name)
    });
    files
}

/// The first scenario that differs without the guard, and its first differing line.
fn detect_by_scenario(guard: &str) -> Option<String> {
    scenarios(guard).into_iter().find_map(|path| {
        let expected = fs::read_to_string(&path).unwrap();
        let name = path.file_name().unwrap().to_string_lossy().into_owned();
        let actual = play_with(&expected, &[("slotscope-break", guard)]).unwrap();
        let differs = expected.lines().zip(actual.lines()).find(|(before, after)| before != after);
        differs.map(|(_, line)| format!("{name}: {line}"))
    })
}

/// The seed in which an invariant breaks without the guard.
fn detect_by_seed(guard: &str) -> Option<String> {
    let is_sentinel_guard = SENTINEL_GUARDS.contains(&guard);
    (1..=SEEDS).find_map(|seed| {
        let mut plan =
            if is_sentinel_guard { faults::watched_plan(seed) } else { faults::plan(seed, 3, 3) };
        plan.config.push(("slotscope-break".into(), guard.into()));
        let draw = if is_sentinel_guard { faults::watched_schedule } else { faults::schedule };
        let actions = draw(&plan, seed, 60_000);
        let failures = sweep(seed, plan, &actions).failures;
        failures.first().map(|failure| format!("seed {seed}: {failure}"))
    })
}

/// Disabling any guard is detected.
#[test]
fn every_guard_is_needed() {
    let guards = GUARDS
        .iter()
        .chain(SENTINEL_GUARDS)
        .chain(MOVE_GUARDS)
        .filter(|guard| **guard != "nothing");
    let workers: Vec<_> = guards
        .map(|guard| {
            (guard, thread::spawn(|| detect_by_scenario(guard).or_else(|| detect_by_seed(guard))))
        })
        .collect();
    let mut undetected = Vec::new();
    for (guard, worker) in workers {
        match worker.join().unwrap() {
            Some(by) => println!("{guard}: {by}"),
            None => undetected.push(*guard),
        }
    }
    assert!(undetected.is_empty(), "nothing misses {undetected:?}");
}
