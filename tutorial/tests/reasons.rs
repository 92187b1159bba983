//! Every refusal or delay that a node can report occurs in a lesson or situation, and each one that
//! a situation demonstrates has a counterfactual.

#![cfg(feature = "parse")]
#![allow(clippy::unwrap_used, reason = "this file is a test")]

use std::{collections::BTreeSet, path::Path, rc::Rc};

use slotscope_core::{
    explain::{REASON_IDS, Reason, Why},
    node::Snapshot,
    sim::{Change, HostIdx, Search, What, World},
};
use slotscope_tutorial::{FeaturedDecision, Player, Press, StopContent, load_dir, load_situations};

/// The id prefixes of refusals and delays.
const REFUSAL_PREFIXES: &[&str] = &[
    "claim.stale",
    "election.waits.",
    "failure.not-",
    "meet.banned",
    "migration.waits.",
    "serving.fail",
    "serving.waits",
    "vote.refused.",
];
/// A replica without a master comes from a `nodes.conf` that was written by hand.
const NEEDS_EDITED_CONFIG: &str = "election.waits.no-master";
/// These have no counterfactual: no decision is the opposite of a FORGET ban, and a healthy master
/// is only marked as failed if something breaks it.
const WITHOUT_COUNTERFACTUAL: [&str; 2] = ["25-heard-by-one", "26-forgotten-for-a-minute"];

type Ids = BTreeSet<&'static str>;

fn folder(name: &str) -> std::path::PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(name)
}

/// All that a node can be asked about itself and the others.
fn questions(view: &Snapshot) -> Vec<Why> {
    let others = view.peers.iter().filter(|peer| peer.id != view.id);
    let about = others.map(|peer| Why::NotFailed(peer.id));
    [Why::NotElected, Why::Serving].into_iter().chain(about).collect()
}

/// Collects the ids of all decisions so far, and of each node's current answers.
fn collect_reasons(world: &World, seen: &mut Ids) {
    for record in world.records(0) {
        if let What::Decided(reason) = &record.what {
            seen.insert(reason.card().id);
        }
    }
    for host in (0_u16..).zip(world.hosts()).map(|(n, _)| HostIdx(n)) {
        let asked = world.snapshot(host).map(|view| questions(&view)).unwrap_or_default();
        let answers = asked.into_iter().filter_map(|why| world.why(host, why));
        seen.extend(answers.map(|reason| reason.card().id));
    }
}

/// Plays a lesson with the first choice of each quiz and the last value of each input.
fn walk(mut player: Player, seen: &mut Ids) {
    loop {
        let screen = player.screen(player.current_stop()).clone();
        let button = screen.buttons.iter().position(|button| button.task.is_none());
        let next = match (player.current_stop().content, button) {
            // After the wrong column, pick the other one.
            (StopContent::Asked(_), _) => {
                Press::Answer(usize::from(player.current_stop().is_missorted))
            }
            (_, None) => Press::Next,
            (_, Some(at)) => {
                let blanks = screen.buttons[at].inputs.iter();
                let fill = |name: &String, values: &[String]| {
                    (name.clone(), values.last().cloned().unwrap_or_default())
                };
                Press::Button(at, blanks.map(|input| fill(&input.name, &input.values)).collect())
            }
        };
        if player.current_stop().screen + 1 == player.lesson().screens.len()
            || player.press(&next).is_err()
        {
            break;
        }
    }
    for stop in player.stops() {
        let mut world = player.world(stop);
        world.seek(stop.at);
        collect_reasons(&world, seen);
    }
}

#[test]
fn every_refusal_occurs_in_a_lesson_or_situation() {
    let mut seen = Ids::new();
    for (lang, lesson) in load_dir(&folder("lessons")).unwrap() {
        if lang == "en" {
            walk(Player::open(Rc::new(lesson)).unwrap(), &mut seen);
        }
    }
    for loaded in load_situations(&folder("situations")).unwrap() {
        let (_, situation) = &loaded.translations[0];
        let (plan, journal) = (situation.plan.clone(), &situation.journal);
        let mut world = World::replay_operations(plan, journal, situation.at).unwrap();
        while world.now() < loaded.ends.0 {
            collect_reasons(&world, &mut seen);
            world.seek(world.now().plus_ms(1000));
        }
    }
    let is_refusal = |id: &&&str| {
        REFUSAL_PREFIXES.iter().any(|refusal| id.starts_with(refusal))
            && **id != NEEDS_EDITED_CONFIG
    };
    let missing: Vec<&&str> =
        REASON_IDS.iter().filter(is_refusal).filter(|id| !seen.contains(**id)).collect();
    assert!(missing.is_empty(), "nowhere to be met: {missing:?}");
}

/// The hosts and links that are faulty.
fn faults(world: &World) -> BTreeSet<String> {
    let machines =
        world.hosts().into_iter().filter(|host| !host.up || host.frozen || host.disk_full);
    let (partitions, cuts) = world.walls();
    let links = cuts.iter().map(|cut| format!("{cut:?}"));
    let partitions = partitions.iter().map(|partition| format!("{partition:?}"));
    machines.map(|host| host.port.to_string()).chain(links).chain(partitions).collect()
}

/// No candidate of a counterfactual search adds a fault, for any question to any node in any
/// situation.
#[test]
fn no_counterfactual_adds_a_fault() {
    let (mut tried, mut problems) = (0, Vec::new());
    for loaded in load_situations(&folder("situations")).unwrap() {
        let (_, situation) = &loaded.translations[0];
        let (plan, journal) = (situation.plan.clone(), &situation.journal);
        let world = World::replay_operations(plan, journal, situation.at).unwrap();
        let before = faults(&world);
        let mut changes: Vec<Change> = Vec::new();
        for host in (0_u16..).zip(world.hosts()).map(|(n, _)| HostIdx(n)) {
            let asked = world.snapshot(host).map(|view| questions(&view)).unwrap_or_default();
            let answers = asked.into_iter().filter_map(|why| world.why(host, why));
            for search in
                answers.filter_map(|refusal| Search::new(&world, host, &refusal, situation.at))
            {
                let new = search.ahead().iter().filter(|change| !changes.contains(change));
                let new: Vec<Change> = new.cloned().collect();
                changes.extend(new);
            }
        }
        for change in changes {
            let mut other = world.clone();
            other.change(&change);
            other.seek(situation.at.plus_ms(1));
            tried += 1;
            if !faults(&other).is_subset(&before) {
                problems.push(format!("{}: {change:?}", situation.id));
            }
        }
    }
    println!("{tried} changes");
    assert!(tried > 100, "only {tried}");
    assert!(problems.is_empty(), "{problems:#?}");
}

/// The change that the page offers next to a card really reverses the decision.
#[test]
fn each_demonstrated_decision_has_a_counterfactual() {
    let (mut refusals, mut problems) = (0, Vec::new());
    for loaded in load_situations(&folder("situations")).unwrap() {
        let (_, situation) = &loaded.translations[0];
        let Some(about) = situation.about else { continue };
        let (plan, journal) = (situation.plan.clone(), &situation.journal);
        let world = World::replay_operations(plan, journal, situation.at).unwrap();
        let (host, reason): (HostIdx, Reason) = match about {
            FeaturedDecision::Asked(host, why) => (host, world.why(host, why).unwrap()),
            FeaturedDecision::Decided(seq) => {
                let record = world.records(seq).first().unwrap();
                let What::Decided(reason) = &record.what else { unreachable!("{record:?}") };
                (record.host.unwrap(), reason.clone())
            }
        };
        let id = reason.card().id;
        refusals += u32::from(id.starts_with("vote.refused."));
        let mut search = Search::new(&world, host, &reason, situation.at);
        while let Some(search) = search.as_mut().filter(|search| !search.is_over()) {
            search.go_on(u32::MAX);
        }
        let found = search.as_ref().and_then(Search::found);
        println!("{}: {id}: {:?}", situation.id, found.map(|found| (&found.change, found.at)));
        if found.is_none() != WITHOUT_COUNTERFACTUAL.contains(&situation.id.as_str()) {
            problems.push(situation.id.clone());
        }
    }
    assert_eq!(refusals, 9, "each refusal of a vote has its situation");
    assert!(problems.is_empty(), "{problems:?}");
}
