//! Was a run that lost nothing needlessly skill, or a gamble? Its lines are typed again in other worlds.
//!
//! Those have other node IDs and timing, or another cause behind the same alert. It was a gamble if the lines end
//! badly in a world that the person could not have told from their own by what they had seen before their last
//! change. Badly means that they lose writes that a good run keeps, or far more than they did here. Only then are
//! all worlds played, for the odds.

use std::rc::Rc;

use slotscope_core::{
    cluster::nodes_conf::syntax::{self, NodeLine},
    id::NodeId,
    sim::HostIdx,
};

use super::{
    Drill, DrillSession, Messages, Outcome, Step, Variant, aftermath::try_out,
    session::SessionState, world::DrillWorld,
};

/// Each cause is played with so many seeds, the drill's own among them. If node IDs decide, as in a tie of
/// epochs, one of five others is very likely to show it.
const SEEDS: u64 = 6;
/// So many writes more than in a good run are chance.
const CHANCE_LOST: u64 = 5;
/// Far more lost writes are twice as many, and so many on top.
const FAR_MORE_LOST: u64 = 50;

/// One other world.
#[derive(Clone, Debug, PartialEq, Eq)]
struct AlternateWorld {
    twist: Option<String>,
    /// Is added to the seed of the plan.
    seed: u64,
}

/// How the lines ended in it.
#[derive(Clone, Copy, Debug)]
struct Replay {
    /// The writes that they lost, if they ended badly.
    bad_loss: Option<u64>,
    /// Whether the person would have seen the same.
    looks_the_same: bool,
}

/// The worlds that were played, and those that are left.
#[derive(Clone, Debug, Default)]
pub(super) struct Odds {
    own_twist: Option<String>,
    played: Vec<(AlternateWorld, Replay)>,
    /// The last comes first.
    left: Vec<AlternateWorld>,
}

impl Odds {
    /// Nothing is to be played for a run that changed nothing, or has not gone well.
    pub(super) fn new(session: &DrillSession, own: &Outcome) -> Self {
        let Drill { script, variant, .. } = session.drill();
        let has_gone_well =
            own.findings.failing.is_none() && own.findings.impact.lost <= script.rules.lost_max;
        if session.before.is_empty() || !has_gone_well {
            return Self::default();
        }
        let twists = [None].into_iter().chain(script.twists.iter().cloned().map(Some));
        let worlds = twists.flat_map(|twist| {
            (0..SEEDS).map(move |seed| AlternateWorld { twist: twist.clone(), seed })
        });
        let (own, mut left): (Vec<_>, Vec<_>) =
            worlds.partition(|it| it.twist == variant.twist && it.seed == 0);
        // What can show a gamble comes first; the rest only counts the odds.
        left.sort_by_key(|it| it.twist == variant.twist || it.seed == 0);
        let won = Replay { bad_loss: None, looks_the_same: true };
        let played = own.into_iter().map(|world| (world, won)).collect();
        Self { own_twist: variant.twist.clone(), played, left }
    }

    pub(super) fn is_done(&self) -> bool {
        self.left.last().is_none_or(|next| {
            next.twist != self.own_twist && next.seed > 0 && !self.has_lost_blindly()
        })
    }

    /// Whether it is known to be a gamble, with its odds.
    pub(super) fn is_gamble(&self) -> bool {
        self.left.is_empty() && self.has_lost_blindly()
    }

    fn has_lost_blindly(&self) -> bool {
        self.played.iter().any(|(_, it)| it.looks_the_same && it.bad_loss.is_some())
    }

    /// Plays one more world.
    pub(super) fn advance(&mut self, session: &DrillSession, own: &Outcome) {
        if let Some(world) = self.left.pop() {
            self.played.extend(world.replay(session, own).map(|replay| (world, replay)));
        }
    }

    /// That it was a gamble, and its odds: all in all, and for each cause if there are several.
    pub(super) fn sentences(&self, words: Messages) -> Vec<String> {
        if !self.is_gamble() {
            return Vec::new();
        }
        let say = |id: &str, is_meant: &dyn Fn(&AlternateWorld) -> bool| {
            let losses = self.played.iter().filter(|(world, _)| is_meant(world));
            let losses: Vec<_> = losses.map(|(_, it)| it.bad_loss).collect();
            let won = losses.iter().filter(|loss| loss.is_none()).count();
            let worst = losses.iter().flatten().max().copied().unwrap_or_default();
            words.with(id, &[("won", &won), ("runs", &losses.len()), ("n", &worst)])
        };
        let mut twists = vec![&self.own_twist];
        for (AlternateWorld { twist, .. }, _) in &self.played {
            twists.extend((!twists.contains(&twist)).then_some(twist));
        }
        let by_cause = twists.iter().map(|twist| {
            let is_own = **twist == self.own_twist;
            let id = if is_own { "gamble-this-cause" } else { "gamble-other-cause" };
            say(id, &|world| world.twist == **twist)
        });
        let by_cause = (twists.len() > 1)
            .then(|| words.with("gamble-causes", &[("odds", &words.list(by_cause))]));
        [say("gamble", &|_| true)].into_iter().chain(by_cause).collect()
    }
}

impl AlternateWorld {
    /// The drill in this world. Only its losses are asked for, so it is not hit a second time.
    fn drill(&self, own: &Drill) -> Option<Drill> {
        let mut drill = if self.twist == own.variant.twist {
            own.clone()
        } else {
            let variant = Variant { twist: self.twist.clone(), ..own.variant.clone() };
            Drill::read(own.folder.as_deref()?, &variant, own.words.0).ok()?
        };
        drill.script.plan.seed = drill.script.plan.seed.wrapping_add(self.seed);
        drill.script.rules.again.clear();
        Some(drill)
    }

    /// `None` if this seed has dealt other roles by the time of the alert: the lines would mean something else.
    fn replay(&self, session: &DrillSession, own: &Outcome) -> Option<Replay> {
        let start = DrillSession::begin(Rc::new(self.drill(session.drill())?)).ok()?;
        let (there, here) = (&start.first.drill_world, &session.first.drill_world);
        let is_same_cause = self.twist == session.drill().variant.twist;
        if is_same_cause && masters(there) != masters(here) {
            return None;
        }
        let alert = |drill: &Drill| (drill.story.alert.clone(), drill.story.context.clone());
        let mut has_seen_the_same = alert(start.drill()) == alert(session.drill());
        let last_deed = session.before.last().map_or(0, |(entry, _)| *entry);
        let ids: Vec<_> = node_ids(here).into_iter().zip(node_ids(there)).collect();
        let mut desk = SessionState::clone(&start.first);
        for (n, entry) in session.entries().iter().enumerate() {
            desk.drill_world.go_to(entry.at);
            let said = desk.take(&match &entry.step {
                Step::Line(line) => Step::Line(with_ids(line, &ids)),
                other => other.clone(),
            });
            let tells = entry.step == Step::Stage || wording(&said) != wording(&entry.said);
            has_seen_the_same &= n >= last_deed || !tells;
        }
        desk.drill_world.go_to(own.left_at);
        let lost = try_out(&mut desk.drill_world, true).findings.impact.lost;
        let lost_by_good_run = || {
            let mut drill_world = start.with(&start.drill().good).desk.drill_world;
            try_out(&mut drill_world, true).findings.impact.lost
        };
        let is_bad = lost > 2 * own.findings.impact.lost + FAR_MORE_LOST
            || lost > start.drill().script.rules.lost_max
                && lost > lost_by_good_run() + CHANCE_LOST;
        Some(Replay {
            bad_loss: is_bad.then_some(lost),
            looks_the_same: is_same_cause || self.seed == 0 && has_seen_the_same,
        })
    }
}

fn hosts(drill_world: &DrillWorld) -> impl Iterator<Item = HostIdx> {
    (0..).map(HostIdx).take(drill_world.drill.script.plan.nodes.len())
}

/// For each server whether it is a master; `None` while it is not running.
fn masters(drill_world: &DrillWorld) -> Vec<Option<bool>> {
    hosts(drill_world)
        .map(|host| Some(!drill_world.world.snapshot(host)?.myself().is_replica))
        .collect()
}

/// The node ID of each server, from its `nodes.conf`: it may not be running.
fn node_ids(drill_world: &DrillWorld) -> Vec<Option<NodeId>> {
    let id = |host| syntax::answer(drill_world.world.image(host)?).find(NodeLine::is_myself);
    hosts(drill_world).map(|host| id(host).map(|line| line.id)).collect()
}

/// A line with the node IDs of the other world.
fn with_ids(line: &str, ids: &[(Option<NodeId>, Option<NodeId>)]) -> String {
    let pairs = ids.iter().filter_map(|(own, other)| own.zip(*other));
    pairs.fold(line.to_owned(), |line, (own, other)| line.replace(own.as_str(), other.as_str()))
}

/// An answer without its numbers: times and offsets differ by chance.
fn wording(said: &str) -> String {
    said.replace(|sign: char| sign.is_ascii_digit(), "")
}
