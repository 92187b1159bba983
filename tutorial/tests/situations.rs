//! Without intervention, each ready situation ends as its `ends` and `beside` rows predict.

#![cfg(feature = "parse")]
#![allow(clippy::unwrap_used, clippy::panic, reason = "this file is a test")]

use std::path::Path;

use slotscope_core::sim::World;
use slotscope_tutorial::{course, holds, load_situations, snapshot::ClusterSnapshot};

#[test]
fn each_situation_ends_as_predicted() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("situations");
    let all = load_situations(&folder).unwrap();
    assert!(all.len() >= 10, "a shelf has at least ten");
    let mut problems = Vec::new();
    for loaded in &all {
        let (_, situation) = &loaded.translations[0];
        assert!(
            loaded.translations.iter().any(|(lang, _)| lang == "zh"),
            "{}: no Chinese",
            situation.id
        );
        let mut world =
            World::replay_operations(situation.plan.clone(), &situation.journal, situation.at)
                .unwrap();
        let id = &situation.id;
        assert_eq!(situation.snapshot, ClusterSnapshot::capture(&world), "{id}");
        assert!(situation.topic.is_some() && !situation.title.is_empty(), "{id}");
        assert!(situation.lesson.as_deref().and_then(course::number).is_some(), "{id}");
        let (at, predicate) = &loaded.ends;
        world.seek(*at);
        let is_met = predicate.as_ref().is_none_or(|predicate| holds(predicate, &world).unwrap());
        if !is_met || !world.violations().is_empty() {
            problems.push(format!("{}: not `{predicate:?}` at {at}", situation.id));
        }
        let Some(version) = &situation.compared_version else { continue };
        let mut plan = situation.plan.clone();
        plan.config.push(("slotscope-like".into(), version.clone()));
        let other = World::replay_operations(plan, &situation.journal, *at).unwrap();
        let other_predicate = loaded
            .compared_outcome
            .as_ref()
            .expect("what is compared says how the other side ends");
        if !holds(other_predicate, &other).unwrap() || !other.violations().is_empty() {
            problems
                .push(format!("{}: under {version} not `{other_predicate}` at {at}", situation.id));
        }
        if holds(other_predicate, &world).unwrap() {
            problems.push(format!("{}: `{other_predicate}` holds on both sides", situation.id));
        }
    }
    assert!(problems.is_empty(), "{problems:#?}");
}
