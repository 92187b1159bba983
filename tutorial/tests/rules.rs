//! Each rule of the core has a situation that shows what it is for.

#![cfg(feature = "parse")]
#![allow(clippy::unwrap_used, reason = "this file is a test")]

use std::{collections::BTreeSet, path::Path};

use slotscope_core::{
    config::GUARDS,
    sim::{Invariant, InvariantState, Record, What, World},
    time::Instant,
};
use slotscope_tutorial::{Situation, load_situations};

/// The situation at its end; without the rule that it is for, if told so.
fn play(situation: &Situation, ends: Instant, without: Option<&str>) -> World {
    let mut plan = situation.plan.clone();
    plan.config.extend(without.map(|guard| ("slotscope-break".into(), guard.into())));
    World::replay(plan, &situation.journal, ends).unwrap()
}

/// What somebody decided or answered; messages come and go.
fn decided(world: &World) -> impl Iterator<Item = &Record> {
    let told = |what: &What| matches!(what, What::Decided(_) | What::Answer(_));
    world.records(0).iter().filter(move |record| told(&record.what))
}

#[test]
fn each_rule_has_a_situation_that_goes_otherwise_without_it() {
    let (mut seen, mut broken, mut wrong) = (BTreeSet::new(), 0, Vec::new());
    for one in load_situations(&Path::new(env!("CARGO_MANIFEST_DIR")).join("situations")).unwrap() {
        let (_, situation) = &one.langs[0];
        let Some(rule) = &situation.rule else { continue };
        let ends = one.ends.0;
        let (with, without) =
            (play(situation, ends, None), play(situation, ends, Some(&rule.guard)));
        let same = |(a, b): &(&Record, &Record)| (a.at, a.host, &a.what) == (b.at, b.host, &b.what);
        let differs = decided(&with).zip(decided(&without)).find(|pair| !same(pair));
        let promise =
            Invariant::ALL.into_iter().find(|one| Some(one.id()) == rule.promise.as_deref());
        let kept = promise.map(|promise| (with.keeps(promise), without.keeps(promise)));
        let first = differs.as_ref().map(|(a, b)| (a.at, &a.what, &b.what));
        println!("{} {}: {kept:?} {first:?}", situation.id, rule.guard);
        if differs.is_none()
            || kept.is_some_and(|kept| kept != (InvariantState::Yes, InvariantState::No))
        {
            wrong.push(situation.id.clone());
        }
        broken += u32::from(promise.is_some());
        seen.insert(rule.guard.clone());
    }
    let missing: Vec<&&str> =
        GUARDS.iter().filter(|guard| **guard != "nothing" && !seen.contains(**guard)).collect();
    assert!(missing.is_empty(), "no situation for {missing:?}");
    assert!(wrong.is_empty(), "{wrong:?}");
    assert!(broken >= 8, "only {broken} break a promise");
}
