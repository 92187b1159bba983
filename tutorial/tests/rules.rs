//! Each guard of the core has a situation that shows its purpose.

#![cfg(feature = "parse")]
#![allow(clippy::unwrap_used, reason = "this file is a test")]

use std::{collections::BTreeSet, path::Path};

use slotscope_core::{
    config::GUARDS,
    sim::{Invariant, InvariantState, Record, What, World},
    time::Instant,
};
use slotscope_tutorial::{Situation, load_situations};

/// Runs a situation to its end, optionally with a guard disabled.
fn play(situation: &Situation, ends: Instant, without: Option<&str>) -> World {
    let mut plan = situation.plan.clone();
    plan.config.extend(without.map(|guard| ("slotscope-break".into(), guard.into())));
    World::replay_operations(plan, &situation.journal, ends).unwrap()
}

/// The decisions and replies of a run, without its messages.
fn decisions(world: &World) -> impl Iterator<Item = &Record> {
    let is_relevant = |what: &What| matches!(what, What::Decided(_) | What::Answer(_));
    world.records(0).iter().filter(move |record| is_relevant(&record.what))
}

#[test]
fn each_guard_has_a_situation_that_differs_without_it() {
    let (mut seen, mut broken, mut problems) = (BTreeSet::new(), 0, Vec::new());
    for item in load_situations(&Path::new(env!("CARGO_MANIFEST_DIR")).join("situations")).unwrap()
    {
        let (_, situation) = &item.translations[0];
        let Some(rule) = &situation.guard_demo else { continue };
        let ends = item.ends.0;
        let (with, without) =
            (play(situation, ends, None), play(situation, ends, Some(&rule.guard)));
        let same = |(a, b): &(&Record, &Record)| (a.at, a.host, &a.what) == (b.at, b.host, &b.what);
        let differs = decisions(&with).zip(decisions(&without)).find(|pair| !same(pair));
        let invariant =
            Invariant::ALL.into_iter().find(|item| Some(item.id()) == rule.invariant.as_deref());
        let states = invariant.map(|invariant| (with.keeps(invariant), without.keeps(invariant)));
        let first = differs.as_ref().map(|(a, b)| (a.at, &a.what, &b.what));
        println!("{} {}: {states:?} {first:?}", situation.id, rule.guard);
        if differs.is_none()
            || states.is_some_and(|states| states != (InvariantState::Yes, InvariantState::No))
        {
            problems.push(situation.id.clone());
        }
        broken += u32::from(invariant.is_some());
        seen.insert(rule.guard.clone());
    }
    let missing: Vec<&&str> =
        GUARDS.iter().filter(|guard| **guard != "nothing" && !seen.contains(**guard)).collect();
    assert!(missing.is_empty(), "no situation for {missing:?}");
    assert!(problems.is_empty(), "{problems:?}");
    assert!(broken >= 8, "only {broken} break a promise");
}
