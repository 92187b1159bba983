//! A world in this tab, with the history that the page keeps of it.

use slotscope_core::{
    config::Version,
    sim::{Action, Change, NetPlan, Plan, RunEnd, TimedAction, World},
    time::Instant,
};

use super::{history::History, picture::Picture, shard_letters::ShardLetters};

/// Events between two looks at the clock; some tens of microseconds of work.
const SLICE: u32 = 256;
/// Less than this between the present and the last moment seen is no future worth keeping.
const FUTURE_MS: u64 = 100;
/// Records are looked at before the world lets go of them.
const LOOK_MS: u64 = 500;
/// How far "next interesting" looks ahead before it gives up and pauses there.
const LOOK_AHEAD_MS: u64 = 60_000;

/// A run: the world and what was seen of it.
#[derive(Clone, Debug)]
pub struct Sim {
    world: World,
    history: History,
    letters: ShardLetters,
    /// The furthest moment that was seen of this future.
    reached: Instant,
    /// What is still done when its time comes, whatever the reader has done before.
    bound: Vec<TimedAction>,
}

/// The plan of the lab: three masters with a replica each, and one application. Messages take
/// long enough to be seen.
#[must_use]
pub fn lab_plan(seed: u64) -> Plan {
    lab_plan_of(seed, 3, 1)
}

/// The same with another number of masters, and of replicas for each.
#[must_use]
pub fn lab_plan_of(seed: u64, masters: u16, replicas: u16) -> Plan {
    let mut plan = Plan::cluster(seed, masters, replicas);
    plan.net = NetPlan { latency_us: 20_000, jitter_us: 10_000 };
    // As in everybody's first redis.conf of a cluster: who starts again has its data.
    plan.config.push(("appendonly".into(), "yes".into()));
    plan
}

/// The directive that says which server a world behaves like.
const LIKE: &str = "slotscope-like";

/// The server that a plan behaves like.
#[must_use]
pub fn like_of(plan: &Plan) -> Version {
    let line = plan.config.iter().rev().find(|(name, _)| name == LIKE);
    line.and_then(|(_, name)| Version::named(name)).unwrap_or_default()
}

/// The same plan, behaving like another server. Its other lines stay as they are, and in their order.
#[must_use]
pub fn like(mut plan: Plan, version: Version) -> Plan {
    let last = plan.config.iter().rposition(|(name, _)| name == LIKE);
    match last {
        Some(at) if version == Version::Slotscope => drop(plan.config.remove(at)),
        Some(at) => plan.config[at].1 = version.name().into(),
        None if version == Version::Slotscope => {}
        None => plan.config.push((LIKE.into(), version.name().into())),
    }
    plan
}

impl Sim {
    /// Starts a run.
    ///
    /// # Errors
    /// As [`World::new`].
    pub fn new(plan: Plan) -> Result<Self, String> {
        Self::open(plan, &[], Instant::ZERO)
    }

    /// Rebuilds a run and goes to a moment of it.
    ///
    /// # Errors
    /// As [`World::new`].
    pub fn open(plan: Plan, journal: &[TimedAction], at: Instant) -> Result<Self, String> {
        World::replay(plan, journal, at).map(Self::of)
    }

    /// The same deeds, those still to come included, up to the same moment under another version.
    ///
    /// # Errors
    /// As [`World::new`].
    pub fn under(&self, version: Version) -> Result<Self, String> {
        let plan = like(self.world.plan().clone(), version);
        let mut sim = Self::open(plan, self.world.journal(), Instant::ZERO)?;
        sim.bound.clone_from(&self.bound);
        // The line of time stays as long as it was.
        sim.seek(self.reached);
        sim.seek(self.now());
        Ok(sim)
    }

    /// Takes over a world as it stands.
    #[must_use]
    pub fn of(world: World) -> Self {
        let letters = ShardLetters::of(world.plan());
        let (history, reached) = (History::default(), Instant::ZERO);
        let mut sim = Self { world, history, letters, reached, bound: Vec::new() };
        sim.look();
        sim
    }

    /// The world, to read.
    #[must_use]
    pub const fn world(&self) -> &World {
        &self.world
    }

    /// What was seen so far.
    #[must_use]
    pub const fn history(&self) -> &History {
        &self.history
    }

    /// World time.
    #[must_use]
    pub fn now(&self) -> Instant {
        self.world.now()
    }

    /// The latest moment that is known: the present, or what lies ahead after a step back.
    #[must_use]
    pub fn end(&self) -> Instant {
        let planned = self.world.journal().last().map_or(Instant::ZERO, |a| a.at);
        self.reached.max(planned)
    }

    /// The present moment as data.
    #[must_use]
    pub fn picture(&mut self) -> Picture {
        let mut picture = Picture::of(&self.world);
        self.letters.follow(&picture, &self.history);
        picture.letters = self.letters.each().to_vec();
        picture
    }

    /// Runs to `until` as long as `has_time` says so.
    pub fn advance(&mut self, until: Instant, mut has_time: impl FnMut() -> bool) {
        loop {
            let end = self.world.run_until(until, SLICE);
            if end != RunEnd::Budget || !has_time() {
                break;
            }
        }
        // A slice can end between two events of one instant, and no seek or link could return there.
        while self.world.run_until(self.now(), u32::MAX) != RunEnd::Reached {}
        self.look();
    }

    /// Runs to the next instant at which something can be seen to happen.
    pub fn step(&mut self) {
        let before = self.world.next_seq();
        let limit = self.now().plus_ms(LOOK_AHEAD_MS);
        while self.world.next_seq() == before {
            let next = self.world.next_event_at();
            if next > limit {
                break;
            }
            self.world.run_until(next, u32::MAX);
        }
        self.look();
    }

    /// Goes to the last instant at which something happened, or to the start.
    pub fn step_back(&mut self) {
        let to = self.history.instant_before(self.now()).unwrap_or(Instant::ZERO);
        self.seek(to);
    }

    /// Runs to the next interesting moment; false, and no step further, when there is none within
    /// a minute.
    pub fn next_interesting(&mut self) -> bool {
        let start = self.now();
        if let Some(mark) = self.history.news_after(start) {
            self.seek(mark.at);
            return true;
        }
        let limit = start.plus_ms(LOOK_AHEAD_MS);
        while self.now() < limit {
            self.seek(self.now().plus_ms(LOOK_MS));
            if let Some(mark) = self.history.news_after(start) {
                self.seek(mark.at);
                return true;
            }
        }
        self.seek(start);
        false
    }

    /// Goes to a moment, back or ahead.
    pub fn seek(&mut self, at: Instant) {
        // What was seen before need not be looked at again.
        if at <= self.reached {
            return self.world.seek(at);
        }
        while self.now().plus_ms(LOOK_MS) < at {
            self.world.seek(self.now().plus_ms(LOOK_MS));
            self.look();
        }
        self.world.seek(at);
        self.look();
    }

    /// Does something to the world now; another future begins.
    pub fn act(&mut self, action: Action) {
        let mut ahead = self.ahead();
        ahead.retain(|entry| self.bound.contains(entry));
        self.act_before(action, &ahead);
    }

    /// From now on, what is planned stays planned when something else is done before it.
    pub fn bind(&mut self) {
        self.bound = self.ahead();
    }

    /// Whether something was done in this very instant, and all that lies ahead would come after any deed.
    /// Several things that are done at once then begin one future, not one each.
    #[must_use]
    pub fn has_just_parted(&self) -> bool {
        let now = self.now();
        let mut since = self.world.journal().iter().filter(|entry| entry.at >= now);
        let is_new = |entry: &TimedAction| entry.at == now && entry.action.is_deed();
        self.reached <= now
            && since.clone().any(|entry| is_new(entry) && !self.bound.contains(entry))
            && since.all(|entry| entry.at == now || self.bound.contains(entry))
    }

    fn ahead(&self) -> Vec<TimedAction> {
        self.world.journal().iter().filter(|entry| entry.at > self.now()).cloned().collect()
    }

    fn act_before(&mut self, action: Action, ahead: &[TimedAction]) {
        self.history.forget_from(self.world.next_seq(), self.now());
        self.reached = self.now();
        self.world.act(action);
        self.world.expect(ahead);
        self.look();
    }

    /// Asks something now; what is known to be done later is still done.
    pub fn ask(&mut self, action: Action) {
        self.act_before(action, &self.ahead());
    }

    /// One thing otherwise: another future begins just before it.
    pub fn change(&mut self, change: &Change) {
        self.world.change(change);
        self.history.forget_from(self.world.next_seq(), self.now());
        self.reached = self.now();
    }

    /// Whether something is known to lie ahead of the present.
    #[must_use]
    pub fn has_future(&self) -> bool {
        self.end().ms_since(self.now()) >= FUTURE_MS
    }

    /// What lies ahead will not happen, unless it happens by itself.
    pub fn forget_future(&mut self) {
        self.history.forget_from(self.world.next_seq(), self.now());
        self.reached = self.now();
        // What comes next is what is being taken back, even if it was bound to happen.
        let mut ahead = self.ahead();
        let next = ahead.first().map(|entry| entry.at);
        ahead.retain(|entry| Some(entry.at) != next && self.bound.contains(entry));
        self.world.expect(&ahead);
    }

    /// The first thing done to the cluster since then, and after so many others.
    #[must_use]
    pub fn first_deed_since(&self, since: Instant, others: usize) -> Option<&Action> {
        let journal = self.world.journal();
        let first = journal.partition_point(|entry| entry.at < since).max(others);
        let later = journal.get(first..).unwrap_or_default();
        later.iter().map(|entry| &entry.action).find(|action| action.is_deed())
    }

    fn look(&mut self) {
        let from = self.history.next_seq();
        // A replica's opinion counts for nothing.
        let votes = |host| {
            let view = self.world.snapshot(host);
            view.is_some_and(|view| {
                view.myself().master.is_none() && !view.myself().slots.is_empty()
            })
        };
        self.history.absorb(self.world.records(from), votes);
        self.reached = self.reached.max(self.world.now());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// On a slow machine every frame runs out of time.
    #[test]
    fn a_frame_that_runs_out_of_time_stops_where_a_seek_can_return() {
        let mut sim = Sim::new(lab_plan(7)).unwrap();
        let until = Instant::ZERO.plus_ms(30_000);
        while sim.now() < until {
            sim.advance(until, || false);
            let mut world = sim.world().fork();
            world.seek(sim.now());
            assert_eq!(world.digest(), sim.world().digest(), "at {}", sim.now());
        }
    }
}
