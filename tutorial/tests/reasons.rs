//! Each "no" and each "not yet" that a node can say is met in some lesson or ready situation, and
//! each of those that a situation is about can be turned.

#![cfg(feature = "parse")]
#![allow(clippy::unwrap_used, reason = "this file is a test")]

use std::{collections::BTreeSet, path::Path, rc::Rc};

use slotscope_core::{
    explain::{REASON_IDS, Reason, Why},
    node::Snapshot,
    sim::{Change, HostIdx, Search, What, World},
};
use slotscope_tutorial::{About, Player, Press, StopContent, load_dir, load_situations};

/// How the ids of refusals begin.
const NO: &[&str] = &[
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
const BY_HAND: &str = "election.waits.no-master";
/// Nothing turns these: nobody says the opposite of "forgotten for a minute", and a healthy master does not
/// count as down unless somebody breaks it.
const STAYS: [&str; 2] = ["25-heard-by-one", "26-forgotten-for-a-minute"];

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

/// What was decided so far, and what each node answers now.
fn hear(world: &World, seen: &mut Ids) {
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

/// The main way through a lesson: first answers, last picks.
fn walk(mut player: Player, seen: &mut Ids) {
    loop {
        let screen = player.screen(player.last()).clone();
        let deed = screen.deeds.iter().position(|deed| deed.task.is_none());
        let next = match (player.last().face, deed) {
            // A fact that stood in the wrong column belongs to the other one.
            (StopContent::Asked(_), _) => Press::Answer(usize::from(player.last().missed)),
            (_, None) => Press::On,
            (_, Some(at)) => {
                let blanks = screen.deeds[at].blanks.iter();
                let fill = |name: &String, values: &[String]| {
                    (name.clone(), values.last().cloned().unwrap_or_default())
                };
                Press::Deed(at, blanks.map(|blank| fill(&blank.name, &blank.values)).collect())
            }
        };
        if player.last().screen + 1 == player.lesson().screens.len() || player.press(&next).is_err()
        {
            break;
        }
    }
    for stop in player.stops() {
        let mut world = player.world(stop);
        world.seek(stop.at);
        hear(&world, seen);
    }
}

#[test]
fn each_no_and_each_not_yet_can_be_met() {
    let mut seen = Ids::new();
    for (lang, lesson) in load_dir(&folder("lessons")).unwrap() {
        if lang == "en" {
            walk(Player::open(Rc::new(lesson)).unwrap(), &mut seen);
        }
    }
    for one in load_situations(&folder("situations")).unwrap() {
        let (_, situation) = &one.langs[0];
        let (plan, journal) = (situation.plan.clone(), &situation.journal);
        let mut world = World::replay(plan, journal, situation.at).unwrap();
        while world.now() < one.ends.0 {
            hear(&world, &mut seen);
            world.seek(world.now().plus_ms(1000));
        }
    }
    let is_no = |id: &&&str| NO.iter().any(|no| id.starts_with(no)) && **id != BY_HAND;
    let missing: Vec<&&str> =
        REASON_IDS.iter().filter(is_no).filter(|id| !seen.contains(**id)).collect();
    assert!(missing.is_empty(), "nowhere to be met: {missing:?}");
}

/// What does not work: machines, and ways between them.
fn broken(world: &World) -> BTreeSet<String> {
    let machines =
        world.hosts().into_iter().filter(|host| !host.up || host.frozen || host.disk_full);
    let (walls, cuts) = world.walls();
    let ways = cuts.iter().map(|cut| format!("{cut:?}"));
    let walls = walls.iter().map(|wall| format!("{wall:?}"));
    machines.map(|host| host.port.to_string()).chain(ways).chain(walls).collect()
}

/// Whatever is asked of whom in a ready situation: no change that is tried breaks what works.
#[test]
fn no_advice_breaks_what_works() {
    let (mut tried, mut wrong) = (0, Vec::new());
    for one in load_situations(&folder("situations")).unwrap() {
        let (_, situation) = &one.langs[0];
        let (plan, journal) = (situation.plan.clone(), &situation.journal);
        let world = World::replay(plan, journal, situation.at).unwrap();
        let before = broken(&world);
        let mut changes: Vec<Change> = Vec::new();
        for host in (0_u16..).zip(world.hosts()).map(|(n, _)| HostIdx(n)) {
            let asked = world.snapshot(host).map(|view| questions(&view)).unwrap_or_default();
            let answers = asked.into_iter().filter_map(|why| world.why(host, why));
            for search in answers.filter_map(|no| Search::new(&world, host, &no, situation.at)) {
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
            if !broken(&other).is_subset(&before) {
                wrong.push(format!("{}: {change:?}", situation.id));
            }
        }
    }
    println!("{tried} changes");
    assert!(tried > 100, "only {tried}");
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// The change that the page offers beside a card does turn the decision.
#[test]
fn what_a_situation_is_about_can_be_turned() {
    let (mut refusals, mut wrong) = (0, Vec::new());
    for one in load_situations(&folder("situations")).unwrap() {
        let (_, situation) = &one.langs[0];
        let Some(about) = situation.about else { continue };
        let (plan, journal) = (situation.plan.clone(), &situation.journal);
        let world = World::replay(plan, journal, situation.at).unwrap();
        let (host, reason): (HostIdx, Reason) = match about {
            About::Asked(host, why) => (host, world.why(host, why).unwrap()),
            About::Decided(seq) => {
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
        if found.is_none() != STAYS.contains(&situation.id.as_str()) {
            wrong.push(situation.id.clone());
        }
    }
    assert_eq!(refusals, 9, "each refusal of a vote has its situation");
    assert!(wrong.is_empty(), "{wrong:?}");
}
