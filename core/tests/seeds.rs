//! Random faults violate no invariant, unless a guard is disabled.

#![allow(clippy::unwrap_used, clippy::panic, reason = "helpers of tests are tests")]

use std::{collections::BTreeSet, fs, path::PathBuf};

use slotscope_core::{
    config::Version,
    sim::{
        MARKS, Plan, SeedReport, TimedAction, faults, moving_seed_run, seed_run, sweep, sweep_seed,
        watched_seed_run,
    },
};

/// Seeds run in a plain test; `slotscope sim --seeds 1..1000` runs them all.
const SEEDS: u64 = 24;

/// Every seed keeps the invariants, and together they walk the interesting paths.
#[test]
fn seeds_hold_the_invariants() {
    let mut seen = std::collections::BTreeMap::<String, u32>::new();
    for seed in 1..=SEEDS {
        let report = sweep_seed(seed);
        assert!(report.is_good(), "seed {seed}: {:#?}", report.failures);
        for (name, times) in report.seen {
            *seen.entry(name).or_default() += times;
        }
    }
    for path in [
        "failure.suspected",
        "failure.trusted",
        "failure.quorum",
        "failure.heard",
        "failure.forgiven",
        "serving.fail",
        "serving.ok",
        "candidacy.delayed",
        "candidacy.asked",
        "candidacy.expired",
        "vote.granted",
        "vote.refused",
        "promote.won",
        "claim.stale",
        "claim.update-heard",
        "epoch.adopted",
        "follow.demoted",
        "repl.synced",
        "route.moved",
        "route.cluster-down",
    ] {
        assert!(seen.contains_key(path), "no seed takes {path}: {seen:?}");
    }
}

/// The same under the rules of each other version; `slotscope sim --like` runs more of them.
#[test]
fn seeds_hold_in_every_version() {
    for version in [Version::Redis7, Version::Redis8, Version::Valkey9] {
        for seed in 1..=6 {
            let (mut plan, actions) = seed_run(seed);
            plan.config.push(("slotscope-like".into(), version.name().into()));
            let report = sweep(seed, plan, &actions);
            assert!(report.is_good(), "seed {seed}, {version:?}: {:#?}", report.failures);
        }
    }
}

/// The same for a master that sentinels watch.
#[test]
fn seeds_with_sentinels_hold_the_invariants() {
    let mut seen = BTreeSet::new();
    // The extra seeds have concurrent failovers, which must not end with two masters.
    for seed in (1..=SEEDS).chain([112, 329, 347]) {
        let (plan, actions) = watched_seed_run(seed);
        let report = sweep(seed, plan, &actions);
        assert!(report.is_good(), "seed {seed}: {:#?}", report.failures);
        seen.extend(report.seen.into_iter().map(|(name, _)| name));
    }
    for path in ["sentinel.leads", "sentinel.gives-up", "sentinel.switched", "sentinel.corrects"] {
        assert!(seen.contains(path), "no seed takes {path}: {seen:?}");
    }
}

/// The same with frequent slot migrations. A source that accepts writes again after its pause is
/// detected.
#[test]
fn seeds_with_migrations_hold_only_with_their_guard() {
    let run = |seed, guard: &str| {
        let (mut plan, actions) = moving_seed_run(seed);
        plan.config.push(("slotscope-break".into(), guard.into()));
        sweep(seed, plan, &actions).failures
    };
    for seed in 1..=2 * SEEDS {
        assert_eq!(run(seed, "nothing"), [""; 0], "seed {seed}");
    }
    let loses = |seed| run(seed, "no-move-doubt").iter().any(|what| what.contains("moved at once"));
    assert!((2..=400).step_by(2).any(loses));
}

/// Every kind of decision happens: in a seed, or in a scenario file, which then shows it.
#[test]
fn every_kind_of_decision_happens() {
    let mut seen: BTreeSet<String> =
        (1..=8).flat_map(|seed| sweep_seed(seed).seen).map(|s| s.0).collect();
    let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/scenarios");
    for entry in fs::read_dir(folder).unwrap() {
        let text = fs::read_to_string(entry.unwrap().path()).unwrap();
        let after =
            text.split("because ").skip(1).filter_map(|rest| rest.split_whitespace().next());
        seen.extend(after.map(str::to_owned));
    }
    let missing: Vec<&&str> = MARKS.iter().filter(|mark| !seen.contains(**mark)).collect();
    assert!(missing.is_empty(), "never seen: {missing:?}");
}

/// Three masters with three replicas each, so that several candidates compete for votes.
fn contested_run(seed: u64, disable_guard: bool) -> SeedReport {
    let mut plan: Plan = faults::plan(seed, 3, 3);
    if disable_guard {
        plan.config.push(("slotscope-break".into(), "no-last-vote-epoch".into()));
    }
    let actions: Vec<TimedAction> = faults::schedule(&plan, seed, 90_000);
    sweep(seed, plan, &actions)
}

/// Without the last vote epoch, nothing on disk prevents a second vote. The checker detects the
/// first unsaved vote.
#[test]
fn a_core_without_last_vote_epoch_is_caught() {
    let caught = (1..=60).find(|seed| {
        contested_run(*seed, true)
            .failures
            .iter()
            .any(|failure| failure.contains("before it was synced to disk"))
    });
    let Some(seed) = caught else { panic!("no seed sees a vote that nothing remembers") };
    let guarded = contested_run(seed, false);
    assert!(guarded.is_good(), "seed {seed} with all guards: {:#?}", guarded.failures);
}
