//! Detects whether a successful run was a gamble, by replaying its lines in other simulations.
//!
//! These have different node IDs and timing, or another cause behind the same alert. The run was a
//! gamble if its lines end badly in a simulation that looks the same to the user up to their last
//! change. Ending badly means losing writes that the model solution keeps, or far more than the
//! actual run lost. The remaining simulations run only for a gamble, to count its odds.

use std::rc::Rc;

use slotscope_core::{
    cluster::nodes_conf::syntax::{self, NodeLine},
    id::NodeId,
    sim::HostIdx,
};

use super::{
    Drill, DrillSession, Messages, Outcome, Step, Variant, outcome::close_alert,
    session::SessionState, shell::ID_PREFIX_MIN, world::DrillWorld,
};

/// The number of seeds per cause, including the drill's own. If node IDs decide the result, as in
/// an epoch collision, one of five other seeds is very likely to show it.
const SEEDS: u64 = 6;
/// Losing up to this many more writes than the model solution is noise.
const NOISE_LOST: u64 = 5;
/// "Far more" lost writes means twice as many, plus this margin.
const FAR_MORE_LOST: u64 = 50;

/// A simulation with another cause or seed.
#[derive(Clone, Debug, PartialEq, Eq)]
struct AlternateWorld {
    twist: Option<String>,
    /// The offset from the plan's seed.
    seed: u64,
}

/// The result of the user's lines in an [`AlternateWorld`].
#[derive(Clone, Copy, Debug)]
struct Replay {
    /// The number of lost writes, if the replay ended badly.
    bad_loss: Option<u64>,
    /// Whether the user would have seen the same output.
    looks_the_same: bool,
}

/// The finished and the pending replays.
#[derive(Clone, Debug, Default)]
pub(super) struct GambleCheck {
    own_twist: Option<String>,
    finished: Vec<(AlternateWorld, Replay)>,
    /// A stack: the last element runs next.
    pending: Vec<AlternateWorld>,
}

impl GambleCheck {
    /// Plans the replays. There are none for a run that changed nothing or went badly.
    pub(super) fn new(session: &DrillSession, own: &Outcome) -> Self {
        let Drill { script, variant, .. } = session.drill();
        let has_succeeded =
            own.findings.failing.is_none() && own.findings.impact.lost <= script.rules.lost_max;
        if session.checkpoints.is_empty() || !has_succeeded {
            return Self::default();
        }
        let twists = [None].into_iter().chain(script.twists.iter().cloned().map(Some));
        let worlds = twists.flat_map(|twist| {
            (0..SEEDS).map(move |seed| AlternateWorld { twist: twist.clone(), seed })
        });
        let (own, mut pending): (Vec<_>, Vec<_>) =
            worlds.partition(|world| world.twist == variant.twist && world.seed == 0);
        // The replays that can reveal a gamble run first. The others only refine the odds.
        pending.sort_by_key(|world| world.twist == variant.twist || world.seed == 0);
        let won = Replay { bad_loss: None, looks_the_same: true };
        let finished = own.into_iter().map(|world| (world, won)).collect();
        Self { own_twist: variant.twist.clone(), finished, pending }
    }

    pub(super) fn is_done(&self) -> bool {
        self.pending.last().is_none_or(|next| {
            next.twist != self.own_twist && next.seed > 0 && !self.has_unforeseeable_loss()
        })
    }

    /// Whether the run was a gamble, and its odds are complete.
    pub(super) fn is_gamble(&self) -> bool {
        self.pending.is_empty() && self.has_unforeseeable_loss()
    }

    fn has_unforeseeable_loss(&self) -> bool {
        self.finished.iter().any(|(_, replay)| replay.looks_the_same && replay.bad_loss.is_some())
    }

    /// Runs the next replay.
    pub(super) fn advance(&mut self, session: &DrillSession, outcome: &Outcome) {
        if let Some(world) = self.pending.pop() {
            self.finished.extend(world.replay(session, outcome).map(|replay| (world, replay)));
        }
    }

    /// Describes the odds of a gamble: in total, and by cause if there are several.
    pub(super) fn sentences(&self, messages: Messages) -> Vec<String> {
        if !self.is_gamble() {
            return Vec::new();
        }
        let describe = |id: &str, filter: &dyn Fn(&AlternateWorld) -> bool| {
            let losses = self.finished.iter().filter(|(world, _)| filter(world));
            let losses: Vec<_> = losses.map(|(_, replay)| replay.bad_loss).collect();
            let won = losses.iter().filter(|loss| loss.is_none()).count();
            let worst = losses.iter().flatten().max().copied().unwrap_or_default();
            messages.format(id, &[("won", &won), ("runs", &losses.len()), ("n", &worst)])
        };
        let mut twists = vec![&self.own_twist];
        for (AlternateWorld { twist, .. }, _) in &self.finished {
            twists.extend((!twists.contains(&twist)).then_some(twist));
        }
        let by_cause = twists.iter().map(|twist| {
            let is_own = **twist == self.own_twist;
            let id = if is_own { "gamble-this-cause" } else { "gamble-other-cause" };
            describe(id, &|world| world.twist == **twist)
        });
        let by_cause = (twists.len() > 1).then(|| {
            messages.format("gamble-causes", &[("odds", &messages.join_phrases(by_cause))])
        });
        [describe("gamble", &|_| true)].into_iter().chain(by_cause).collect()
    }
}

impl AlternateWorld {
    /// The drill in this world. Only lost writes matter here, so it has no second fault.
    fn drill(&self, own: &Drill) -> Option<Drill> {
        let mut drill = if self.twist == own.variant.twist {
            own.clone()
        } else {
            let variant = Variant { twist: self.twist.clone(), ..own.variant.clone() };
            Drill::load(own.folder.as_deref()?, &variant, own.messages.0).ok()?
        };
        drill.script.plan.seed = drill.script.plan.seed.wrapping_add(self.seed);
        drill.script.rules.second_fault.clear();
        Some(drill)
    }

    /// Returns `None` if the servers have other roles at the alert, because the lines would then
    /// mean something else.
    fn replay(&self, session: &DrillSession, outcome: &Outcome) -> Option<Replay> {
        let start = DrillSession::start(Rc::new(self.drill(session.drill())?)).ok()?;
        let (alternate, original) = (&start.initial.drill_world, &session.initial.drill_world);
        let is_same_cause = self.twist == session.drill().variant.twist;
        if is_same_cause && masters(alternate) != masters(original) {
            return None;
        }
        let alert = |drill: &Drill| (drill.story.alert.clone(), drill.story.context.clone());
        let mut has_seen_the_same = alert(start.drill()) == alert(session.drill());
        let last_change = session.checkpoints.last().map_or(0, |(entry, _)| *entry);
        let ids: Vec<_> = node_ids(original).into_iter().zip(node_ids(alternate)).collect();
        let mut state = SessionState::clone(&start.initial);
        for (n, entry) in session.entries().iter().enumerate() {
            state.drill_world.advance_to(entry.at);
            let outcome = state.execute(&match &entry.step {
                Step::Line(line) => Step::Line(with_ids(line, &ids)),
                other => other.clone(),
            });
            let differs = entry.step == Step::Stage
                || without_digits(&outcome.output) != without_digits(&entry.output);
            has_seen_the_same &= n >= last_change || !differs;
        }
        state.drill_world.advance_to(outcome.closed_at);
        let lost = close_alert(&mut state.drill_world, true).findings.impact.lost;
        let lost_by_good_run = || {
            let mut drill_world = start.replay(&start.drill().solution).state.drill_world;
            close_alert(&mut drill_world, true).findings.impact.lost
        };
        let is_bad = lost > 2 * outcome.findings.impact.lost + FAR_MORE_LOST
            || lost > start.drill().script.rules.lost_max && lost > lost_by_good_run() + NOISE_LOST;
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

/// A line with the node IDs of the other world, whole or abbreviated.
fn with_ids(line: &str, ids: &[(Option<NodeId>, Option<NodeId>)]) -> String {
    let pairs = ids.iter().filter_map(|(own, other)| own.zip(*other));
    pairs.fold(line.to_owned(), |line, (own, other)| {
        let (own, other) = (own.as_str(), other.as_str());
        (ID_PREFIX_MIN..=own.len()).rev().fold(line, |line, n| line.replace(&own[..n], &other[..n]))
    })
}

/// Removes the digits from output, because times and offsets vary at random.
fn without_digits(output: &str) -> String {
    output.replace(|ch: char| ch.is_ascii_digit(), "")
}
