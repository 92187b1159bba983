//! Finds the moment at which a bad outcome became inevitable. It plays many futures of each moment with other
//! random numbers, and samples most densely where the share of bad outcomes changes.
//!
//! The seed determines message latencies, the choice of gossip partners, and election delays.

use alloc::{string::String, vec::Vec};

use super::{Action, HostIdx, RunEnd, World};
use crate::{
    rng::{Rng, Seed},
    slot::Slot,
    time::Instant,
};

/// The number of moments, evenly spread, to test first.
const INITIAL_MOMENTS: u64 = 5;
/// The number of moments in all.
const MOMENTS: usize = 20;
/// The smallest distance between two moments.
const MIN_DISTANCE_US: u64 = 1000;
/// Node timeouts without any action: enough for a failover, and for a second try.
const IDLE_TIMEOUTS: u64 = 4;
/// A repaired cluster settles within this time.
const SETTLE_MS: u64 = 45_000;
const POLL_MS: u64 = 500;

/// The outcome to forecast. A future is bad if the outcome is not reached.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ForecastTarget {
    /// Once everything is repaired, this key holds this write number or a later one.
    Write(String, Slot, u64),
    /// By the given time, this replica is a master or has a running one.
    Election(HostIdx, Instant),
}

impl ForecastTarget {
    /// The number of futures per moment. Writes get half, since they are forecast with and without
    /// repair.
    const fn futures_per_moment(&self) -> u32 {
        match self {
            Self::Write(..) => 5,
            Self::Election(..) => 10,
        }
    }
}

/// How many futures of a moment end badly.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Odds {
    /// The moment.
    pub at: Instant,
    /// The number of futures that end badly.
    pub bad: u32,
    /// The number of futures played.
    pub of: u32,
}

/// Incrementally computes the odds at moments in a time range.
#[derive(Clone, Debug)]
pub struct Forecaster {
    /// The run, at the moment being sampled.
    origin: World,
    target: ForecastTarget,
    range: (Instant, Instant),
    /// Whether all faults are repaired at once. Otherwise there are no more actions.
    repair_first: bool,
    odds: Vec<Odds>,
    sampling: Option<Odds>,
    future: Option<Future>,
}

/// One of the futures.
#[derive(Clone, Debug)]
struct Future {
    world: World,
    until: Instant,
    /// The deadline for settling, set once the world is repaired.
    settle_by: Option<Instant>,
}

impl Forecaster {
    /// Starts a forecast. With `repair_first`, each future begins by repairing all faults.
    #[must_use]
    pub fn new(
        world: &World,
        target: ForecastTarget,
        range: (Instant, Instant),
        repair_first: bool,
    ) -> Self {
        let origin = world.clone_unrecorded();
        let mut new = Self {
            origin,
            target,
            range,
            repair_first,
            odds: Vec::new(),
            sampling: None,
            future: None,
        };
        new.next_moment();
        new
    }

    /// The odds computed so far, ordered by time.
    #[must_use]
    pub fn odds(&self) -> &[Odds] {
        &self.odds
    }

    /// Whether the forecast is complete.
    #[must_use]
    pub const fn is_over(&self) -> bool {
        self.sampling.is_none()
    }

    /// The moment from which all sampled futures end badly.
    #[must_use]
    pub fn inevitable(&self) -> Option<Instant> {
        let all_bad = self.odds.iter().rev().take_while(|odds| odds.bad == odds.of);
        all_bad.last().map(|odds| odds.at)
    }

    /// Continues the forecast for at most this many events.
    pub fn go_on(&mut self, events: u32) {
        let Some(odds) = &mut self.sampling else { return };
        let (origin, repair_first) = (&self.origin, self.repair_first);
        let future = self.future.get_or_insert_with(|| Future::new(origin, odds.of, repair_first));
        let Some(is_bad) = future.advance(&self.target, events) else { return };
        self.future = None;
        odds.of += 1;
        odds.bad += u32::from(is_bad);
        if odds.of == self.target.futures_per_moment() {
            let after = self.odds.partition_point(|other| other.at < odds.at);
            self.odds.insert(after, *odds);
            self.next_moment();
        }
    }

    fn next_moment(&mut self) {
        let next = if self.odds.len() < MOMENTS { self.choose_moment() } else { None };
        self.sampling = next.map(|at| Odds { at, bad: 0, of: 0 });
        if let Some(at) = next {
            self.origin.seek(at);
        }
    }

    /// Chooses the moment whose odds would add the most information.
    fn choose_moment(&self) -> Option<Instant> {
        let (from, to) = (self.range.0.as_micros(), self.range.1.as_micros());
        let known = self.odds.len() as u64;
        if known < INITIAL_MOMENTS {
            return Some(Instant::from_micros(
                from + to.saturating_sub(from) * known / (INITIAL_MOMENTS - 1),
            ));
        }
        let gap = |pair: &[Odds]| pair[1].at.as_micros() - pair[0].at.as_micros();
        let differ = self.odds.windows(2).filter(|pair| pair[0].bad != pair[1].bad);
        let widest = differ
            .filter(|pair| gap(pair) > MIN_DISTANCE_US)
            .max_by_key(|pair| (pair[0].bad.abs_diff(pair[1].bad), gap(pair)))?;
        Some(Instant::from_micros(widest[0].at.as_micros() + gap(widest) / 2))
    }
}

impl Future {
    /// The `n`th future of a moment.
    fn new(origin: &World, n: u32, repair_first: bool) -> Self {
        let mut world = origin.clone();
        let mut rng = Rng::new(Seed::from_u64(origin.plan().seed ^ u64::from(n + 1) << 32));
        world.reseed(&mut rng);
        world.expect(&[]);
        world.stop_applications();
        let until = world.now().plus_ms(IDLE_TIMEOUTS * world.node_timeout_ms());
        let mut future = Self { world, until, settle_by: None };
        if repair_first {
            future.repair();
        }
        future
    }

    /// Continues this future. Returns whether it ends badly, once that is known.
    fn advance(&mut self, target: &ForecastTarget, events: u32) -> Option<bool> {
        let until = match target {
            ForecastTarget::Write(..) => self.until,
            ForecastTarget::Election(_, until) => *until,
        };
        if self.world.run_until(until, events) != RunEnd::Reached {
            return None;
        }
        match (target, self.settle_by) {
            (ForecastTarget::Election(replica, _), _) => Some(!has_master(&self.world, *replica)),
            (ForecastTarget::Write(..), None) => {
                self.repair();
                None
            }
            (ForecastTarget::Write(key, slot, number), Some(settle_by)) => {
                self.until = self.world.now().plus_ms(POLL_MS);
                let is_over = self.world.now() >= settle_by || self.world.unsettled().is_empty();
                let has = |owner| self.world.has_write(owner, key, *slot, *number);
                is_over.then(|| !self.world.owner_of(*slot).is_some_and(has))
            }
        }
    }

    /// Repairs all machines and links.
    fn repair(&mut self) {
        let world = &mut self.world;
        world.act(Action::Heal);
        for (n, host) in (0_u16..).map(HostIdx).zip(world.hosts()) {
            if host.disk_full {
                world.act(Action::DiskFull(n, false));
            }
            if host.frozen {
                world.act(Action::Thaw(n));
            }
            if !host.up && !host.gone {
                world.act(Action::Restart(n));
            }
        }
        self.until = world.now();
        self.settle_by = Some(self.until.plus_ms(SETTLE_MS));
    }
}

impl World {
    /// The running machine with the newest claim to `slot`.
    #[must_use]
    pub fn owner_of(&self, slot: Slot) -> Option<HostIdx> {
        let all = (0_u16..).map(HostIdx).zip(self.hosts());
        let (owner, _) = all
            .filter_map(|(host, _)| Some((host, self.snapshot(host)?)))
            .filter(|(_, view)| view.myself().slots.iter().any(|(a, b)| (*a..=*b).contains(&slot)))
            .max_by_key(|(_, view)| view.myself().config_epoch)?;
        Some(owner)
    }

    /// Whether `key` on this machine holds write `number` or a later one.
    #[must_use]
    pub fn has_write(&self, host: HostIdx, key: &str, slot: Slot, number: u64) -> bool {
        let mut keys = self.keys_in(host, slot).into_iter();
        let value = keys.find(|(name, _)| name == key).and_then(|(_, value)| value);
        value.and_then(|value| value.parse::<u64>().ok()).is_some_and(|value| value >= number)
    }
}

/// Whether this machine is a master, or follows one that runs.
fn has_master(world: &World, host: HostIdx) -> bool {
    let Some(view) = world.snapshot(host) else { return false };
    let Some(master) = view.myself().master else { return true };
    let hosts = world.hosts();
    let master = world.host_of(master).and_then(|host| hosts.get(usize::from(host.0)));
    master.is_some_and(|master| master.up && !master.frozen)
}
