//! A world in this tab, with the history that the page keeps of it.

mod annotation;

pub use annotation::{Annotation, AnnotationKind};

use slotscope_core::{
    config::Version,
    sim::{Change, EventRecord, NetPlan, Operation, Plan, RunEnd, TimedOperation, World},
    time::Instant,
};

use super::{
    history::History, notable_events::NotableEvents, picture::Picture, shard_letters::ShardLetters,
};

/// The number of events between two checks of the time budget: some tens of microseconds of work.
const EVENTS_PER_SLICE: u32 = 256;
/// A known future that is shorter than this is not kept as a branch.
const FUTURE_MIN_MS: u64 = 100;
/// The interval at which records are collected, before the world drops them.
const COLLECT_MS: u64 = 500;
/// How far to search for the next event before giving up.
const LOOK_AHEAD_MS: u64 = 60_000;

/// A simulated run: the world and its history.
#[derive(Clone, Debug)]
pub struct Sim {
    world: World,
    history: History,
    events: NotableEvents,
    letters: ShardLetters,
    /// The furthest time that this branch has reached.
    reached: Instant,
    /// The scheduled actions that still happen if the user acts before them.
    pinned: Vec<TimedOperation>,
    annotations: Vec<Annotation>,
}

/// The plan of the lab: three masters with a replica each, and one application. Messages take
/// long enough to be seen.
#[must_use]
pub fn lab_plan(seed: u64) -> Plan {
    sized_lab_plan(seed, 3, 1)
}

/// The plan of the lab with these numbers of masters and of replicas per master.
#[must_use]
pub fn sized_lab_plan(seed: u64, masters: u16, replicas: u16) -> Plan {
    let mut plan = Plan::cluster(seed, masters, replicas);
    plan.net = NetPlan { latency_us: 20_000, jitter_us: 10_000 };
    // As in the Redis cluster tutorial, so that a restarted server keeps its data.
    plan.config.push(("appendonly".into(), "yes".into()));
    plan
}

/// The directive that says which server a world behaves like.
const VERSION_DIRECTIVE: &str = "slotscope-like";

/// The server that a plan behaves like.
#[must_use]
pub fn plan_version(plan: &Plan) -> Version {
    let line = plan.config.iter().rev().find(|(name, _)| name == VERSION_DIRECTIVE);
    line.and_then(|(_, name)| Version::named(name)).unwrap_or_default()
}

/// The same plan, behaving like another server. Its other lines stay as they are, and in their order.
#[must_use]
pub fn with_version(mut plan: Plan, version: Version) -> Plan {
    let last = plan.config.iter().rposition(|(name, _)| name == VERSION_DIRECTIVE);
    match last {
        Some(at) if version == Version::Slotscope => drop(plan.config.remove(at)),
        Some(at) => plan.config[at].1 = version.name().into(),
        None if version == Version::Slotscope => {}
        None => plan.config.push((VERSION_DIRECTIVE.into(), version.name().into())),
    }
    plan
}

/// The simulator rejected a plan. The core gives the reason only as text.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct StartError(String);

impl Sim {
    /// Starts a run.
    ///
    /// # Errors
    /// As [`World::new`].
    pub fn new(plan: Plan) -> Result<Self, StartError> {
        Self::replay(plan, &[], Instant::ZERO)
    }

    /// Rebuilds a run and goes to a moment of it.
    ///
    /// # Errors
    /// As [`World::new`].
    pub fn replay(plan: Plan, journal: &[TimedOperation], at: Instant) -> Result<Self, StartError> {
        World::replay_operations(plan, journal, at).map(Self::from_world).map_err(StartError)
    }

    /// Replays the same actions, including scheduled ones, to the same time under another version.
    ///
    /// # Errors
    /// As [`World::new`].
    pub fn with_version(&self, version: Version) -> Result<Self, StartError> {
        let plan = with_version(self.world.plan().clone(), version);
        let mut sim = Self::replay(plan, self.world.operations(), Instant::ZERO)?;
        sim.pinned.clone_from(&self.pinned);
        // Keep the length of the timeline.
        sim.seek(self.reached);
        sim.seek(self.now());
        Ok(sim)
    }

    /// Wraps an existing world.
    #[must_use]
    pub fn from_world(world: World) -> Self {
        let letters = ShardLetters::from_plan(world.plan());
        let (history, reached) = (History::default(), Instant::ZERO);
        let mut sim = Self {
            world,
            history,
            events: NotableEvents::default(),
            letters,
            reached,
            pinned: Vec::new(),
            annotations: Vec::new(),
        };
        sim.collect_records();
        sim
    }

    /// The simulated world.
    #[must_use]
    pub const fn world(&self) -> &World {
        &self.world
    }

    /// The records so far.
    #[must_use]
    pub const fn history(&self) -> &History {
        &self.history
    }

    /// The notable events of applications and resyncs up to the present, oldest first.
    #[must_use]
    pub fn notable_events(&self) -> &[EventRecord] {
        self.events.before(self.world.next_seq())
    }

    /// World time.
    #[must_use]
    pub fn now(&self) -> Instant {
        self.world.now()
    }

    /// The latest moment that is known: the present, or what lies ahead after a step back.
    #[must_use]
    pub fn end(&self) -> Instant {
        let planned = self.world.operations().last().map_or(Instant::ZERO, |a| a.at);
        self.reached.max(planned)
    }

    /// The present moment as data.
    #[must_use]
    pub fn picture(&mut self) -> Picture {
        let mut picture = Picture::from_world(&self.world);
        self.letters.update(&picture, &self.history);
        picture.letters = self.letters.as_slice().to_vec();
        picture
    }

    /// Runs to `until` as long as `has_time` says so.
    pub fn advance(&mut self, until: Instant, mut has_time: impl FnMut() -> bool) {
        loop {
            let end = self.world.run_until(until, EVENTS_PER_SLICE);
            if end != RunEnd::Budget || !has_time() {
                break;
            }
        }
        // A slice can end between two events of one instant, and no seek or link could return there.
        while self.world.run_until(self.now(), u32::MAX) != RunEnd::Reached {}
        self.collect_records();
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
        self.collect_records();
    }

    /// Goes to the last instant at which something happened, or to the start.
    pub fn step_back(&mut self) {
        let to = self.history.instant_before(self.now()).unwrap_or(Instant::ZERO);
        self.seek(to);
    }

    /// Runs to the next key event. Returns false, and does not move, if there is none within a
    /// minute.
    pub fn next_interesting(&mut self) -> bool {
        let start = self.now();
        if let Some(mark) = self.history.key_event_after(start) {
            self.seek(mark.at);
            return true;
        }
        let limit = start.plus_ms(LOOK_AHEAD_MS);
        while self.now() < limit {
            self.seek(self.now().plus_ms(COLLECT_MS));
            if let Some(mark) = self.history.key_event_after(start) {
                self.seek(mark.at);
                return true;
            }
        }
        self.seek(start);
        false
    }

    /// Goes to a moment, back or ahead.
    pub fn seek(&mut self, at: Instant) {
        // The history already has the records up to there.
        if at <= self.reached {
            return self.world.seek(at);
        }
        while self.now().plus_ms(COLLECT_MS) < at {
            self.world.seek(self.now().plus_ms(COLLECT_MS));
            self.collect_records();
        }
        self.world.seek(at);
        self.collect_records();
    }

    /// Performs an action now, and drops the known future except for pinned actions.
    pub fn act(&mut self, operation: impl Into<Operation>) {
        let mut upcoming = self.scheduled();
        upcoming.retain(|entry| self.pinned.contains(entry));
        self.act_before(operation.into(), &upcoming);
    }

    /// Pins the scheduled actions, so that they survive earlier actions of the user.
    pub fn pin_scheduled(&mut self) {
        self.pinned = self.scheduled();
    }

    /// Whether the user has just made a change, and only pinned actions follow. Simultaneous
    /// actions then start one branch, not one each.
    #[must_use]
    pub fn has_just_forked(&self) -> bool {
        let now = self.now();
        let mut since = self.world.operations().iter().filter(|entry| entry.at >= now);
        let is_new = |entry: &TimedOperation| entry.at == now && entry.operation.is_mutating();
        self.reached <= now
            && since.clone().any(|entry| is_new(entry) && !self.pinned.contains(entry))
            && since.all(|entry| entry.at == now || self.pinned.contains(entry))
    }

    fn scheduled(&self) -> Vec<TimedOperation> {
        self.world.operations().iter().filter(|entry| entry.at > self.now()).cloned().collect()
    }

    fn act_before(&mut self, operation: Operation, upcoming: &[TimedOperation]) {
        self.truncate_history();
        // Forms and the terminal have already reported an invalid operation, which changes nothing.
        drop(self.world.apply(operation));
        self.world.schedule(upcoming);
        self.collect_records();
    }

    /// Performs a read-only action now, and keeps all scheduled actions.
    pub fn query(&mut self, operation: impl Into<Operation>) {
        self.act_before(operation.into(), &self.scheduled());
    }

    /// Applies a counterfactual change, and rewinds to just before it.
    pub fn change(&mut self, change: &Change) {
        self.world.change(change);
        self.truncate_history();
    }

    /// Whether the run is known beyond the present.
    #[must_use]
    pub fn has_future(&self) -> bool {
        self.end().ms_since(self.now()) >= FUTURE_MIN_MS
    }

    /// Drops the known future, for an undo.
    pub fn forget_future(&mut self) {
        self.truncate_history();
        // The next action is the one being undone, so it is dropped even if it is pinned.
        let mut upcoming = self.scheduled();
        let next = upcoming.first().map(|entry| entry.at);
        upcoming.retain(|entry| Some(entry.at) != next && self.pinned.contains(entry));
        self.world.schedule(&upcoming);
    }

    /// The first change to the cluster since a time, ignoring the first `skip` actions.
    #[must_use]
    pub fn first_change_since(&self, since: Instant, skip: usize) -> Option<&Operation> {
        let journal = self.world.operations();
        let first = journal.partition_point(|entry| entry.at < since).max(skip);
        let later = journal.get(first..).unwrap_or_default();
        later.iter().map(|entry| &entry.operation).find(|it| it.is_mutating())
    }

    /// The notes of the terminal, oldest first.
    #[must_use]
    pub fn annotations(&self) -> &[Annotation] {
        &self.annotations
    }

    /// Adds a note that covers the records since a time and a record number.
    pub fn annotate_since(&mut self, (at, seq): (Instant, u64), kind: AnnotationKind) {
        let index = self.annotations.partition_point(|note| note.at <= at);
        self.annotations
            .insert(index, Annotation { at, records: seq..self.world.next_seq(), kind });
    }

    /// The present time, and the number of the next record.
    #[must_use]
    pub fn position(&self) -> (Instant, u64) {
        (self.now(), self.world.next_seq())
    }

    /// Names the button that causes the next actions, by the id of its message.
    pub fn label_next_actions(&mut self, message_id: &str) {
        self.annotate_since(self.position(), AnnotationKind::Button(message_id.into()));
    }

    fn truncate_history(&mut self) {
        let (now, seq) = self.position();
        self.history.truncate(seq, now);
        self.events.truncate(seq);
        self.annotations.retain(|note| note.at <= now && note.records.end <= seq);
        self.reached = now;
    }

    fn collect_records(&mut self) {
        let from = self.history.next_seq();
        // Only masters with slots vote.
        let is_voter = |host| {
            let view = self.world.snapshot(host);
            view.is_some_and(|view| {
                view.myself().master.is_none() && !view.myself().slots.is_empty()
            })
        };
        self.history.extend(self.world.records(from), is_voter);
        self.events.collect(&self.world);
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
