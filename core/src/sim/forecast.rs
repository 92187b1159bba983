//! Finds the moment at which a bad outcome became inevitable. It plays many futures of each moment with other
//! random numbers, and samples most densely where the share of bad outcomes changes.
//!
//! Luck is what a run draws from its seed: how long messages take, who gossips with whom, how long
//! a replica waits before it asks for votes.

use alloc::{string::String, vec::Vec};

use super::{Action, HostIdx, RunEnd, World};
use crate::{
    rng::{Rng, Seed},
    slot::Slot,
    time::Instant,
};

/// The number of moments, evenly spread, to test first.
const FIRST: u64 = 5;
/// The number of moments in all.
const MOMENTS: usize = 20;
/// The smallest distance between two moments.
const NEAR_US: u64 = 1000;
/// Node timeouts without any action: enough for a failover, and for a second try.
const ALONE_TIMEOUTS: u64 = 4;
/// A repaired cluster comes to rest within this time.
const REST_MS: u64 = 45_000;
const LOOK_MS: u64 = 500;

/// What may end badly.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ForecastTarget {
    /// A key holds this number, or a later one, once all is repaired.
    Write(String, Slot, u64),
    /// This replica has a living master, or is one itself, by then.
    Election(HostIdx, Instant),
}

impl ForecastTarget {
    /// Futures of one moment. A write is tested twice, `helped` and not.
    const fn each(&self) -> u32 {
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
    /// Bad ones.
    pub bad: u32,
    /// In total.
    pub of: u32,
}

/// Computes the odds of moments in a range, as far as there is time.
#[derive(Clone, Debug)]
pub struct Forecaster {
    /// The run, at the moment that is looked at.
    here: World,
    stake: ForecastTarget,
    between: (Instant, Instant),
    /// Whether all faults are repaired at once. Otherwise there are no more actions.
    helped: bool,
    odds: Vec<Odds>,
    looking: Option<Odds>,
    future: Option<Future>,
}

/// One of the futures.
#[derive(Clone, Debug)]
struct Future {
    world: World,
    until: Instant,
    /// When it has to be at rest, once it is repaired.
    rest: Option<Instant>,
}

impl Forecaster {
    /// Begins to look.
    #[must_use]
    pub fn new(
        world: &World,
        stake: ForecastTarget,
        between: (Instant, Instant),
        helped: bool,
    ) -> Self {
        let here = world.unwatched();
        let mut new =
            Self { here, stake, between, helped, odds: Vec::new(), looking: None, future: None };
        new.next_moment();
        new
    }

    /// What is known so far, in the order of time.
    #[must_use]
    pub fn odds(&self) -> &[Odds] {
        &self.odds
    }

    /// Whether all is known.
    #[must_use]
    pub const fn is_over(&self) -> bool {
        self.looking.is_none()
    }

    /// Since when all futures end badly.
    #[must_use]
    pub fn inevitable(&self) -> Option<Instant> {
        let sure = self.odds.iter().rev().take_while(|odds| odds.bad == odds.of);
        sure.last().map(|odds| odds.at)
    }

    /// Plays this many events.
    pub fn go_on(&mut self, events: u32) {
        let Some(odds) = &mut self.looking else { return };
        let (here, helped) = (&self.here, self.helped);
        let future = self.future.get_or_insert_with(|| Future::of(here, odds.of, helped));
        let Some(is_bad) = future.go_on(&self.stake, events) else { return };
        self.future = None;
        odds.of += 1;
        odds.bad += u32::from(is_bad);
        if odds.of == self.stake.each() {
            let after = self.odds.partition_point(|other| other.at < odds.at);
            self.odds.insert(after, *odds);
            self.next_moment();
        }
    }

    fn next_moment(&mut self) {
        let next = if self.odds.len() < MOMENTS { self.unsure() } else { None };
        self.looking = next.map(|at| Odds { at, bad: 0, of: 0 });
        if let Some(at) = next {
            self.here.seek(at);
        }
    }

    /// The moment that would tell most.
    fn unsure(&self) -> Option<Instant> {
        let (from, to) = (self.between.0.as_micros(), self.between.1.as_micros());
        let known = self.odds.len() as u64;
        if known < FIRST {
            return Some(Instant::from_micros(
                from + to.saturating_sub(from) * known / (FIRST - 1),
            ));
        }
        let gap = |pair: &[Odds]| pair[1].at.as_micros() - pair[0].at.as_micros();
        let differ = self.odds.windows(2).filter(|pair| pair[0].bad != pair[1].bad);
        let widest = differ
            .filter(|pair| gap(pair) > NEAR_US)
            .max_by_key(|pair| (pair[0].bad.abs_diff(pair[1].bad), gap(pair)))?;
        Some(Instant::from_micros(widest[0].at.as_micros() + gap(widest) / 2))
    }
}

impl Future {
    /// The `n`th future of a moment.
    fn of(here: &World, n: u32, helped: bool) -> Self {
        let mut world = here.clone();
        let mut luck = Rng::new(Seed::from_u64(here.plan().seed ^ u64::from(n + 1) << 32));
        world.reseed(&mut luck);
        world.expect(&[]);
        world.rest_applications();
        let until = world.now().plus_ms(ALONE_TIMEOUTS * world.node_timeout_ms());
        let mut future = Self { world, until, rest: None };
        if helped {
            future.repair();
        }
        future
    }

    /// Runs on; returns whether it ends badly, once known.
    fn go_on(&mut self, stake: &ForecastTarget, events: u32) -> Option<bool> {
        let until = match stake {
            ForecastTarget::Write(..) => self.until,
            ForecastTarget::Election(_, until) => *until,
        };
        if self.world.run_until(until, events) != RunEnd::Reached {
            return None;
        }
        match (stake, self.rest) {
            (ForecastTarget::Election(replica, _), _) => Some(!has_master(&self.world, *replica)),
            (ForecastTarget::Write(..), None) => {
                self.repair();
                None
            }
            (ForecastTarget::Write(key, slot, number), Some(rest)) => {
                self.until = self.world.now().plus_ms(LOOK_MS);
                let is_over = self.world.now() >= rest || self.world.unsettled().is_empty();
                let has = |owner| self.world.has_write(owner, key, *slot, *number);
                is_over.then(|| !self.world.owner_of(*slot).is_some_and(has))
            }
        }
    }

    /// From now on every machine runs and reaches every other.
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
        self.rest = Some(self.until.plus_ms(REST_MS));
    }
}

impl World {
    /// The machine that owns a slot now: of those that run, the one with the newest claim.
    #[must_use]
    pub fn owner_of(&self, slot: Slot) -> Option<HostIdx> {
        let all = (0_u16..).map(HostIdx).zip(self.hosts());
        let (owner, _) = all
            .filter_map(|(host, _)| Some((host, self.snapshot(host)?)))
            .filter(|(_, view)| view.myself().slots.iter().any(|(a, b)| (*a..=*b).contains(&slot)))
            .max_by_key(|(_, view)| view.myself().config_epoch)?;
        Some(owner)
    }

    /// Whether a machine has this number for a key of a slot, or a later one.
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
