//! What leaves a node after what? The one queue behind the disk, used by every driver.
//!
//! Effects go in as the node asked for them; out comes what may be done now. There are two gates, one
//! behind the other:
//!
//! 1. **`nodes.conf`.** Nothing passes an [`Effect::Persist`] before its image is as durable as it asks:
//!    no frame, no log line. So a vote waits for the disk, and no restart can give it twice. Commands are
//!    still executed meanwhile; only their effects wait.
//! 2. **The append only file.** Nothing reaches a client before what was appended until then is as durable
//!    as `appendfsync` asks: with `always` all of it, with `everysec` all that is older than two seconds.
//!
//! Orders for the dataset on disk pass both at once: they are what the second gate waits for.
//!
//! The queue does no I/O and reads no clock. A driver carries out what comes out, and tells when a file is
//! written: `native/src/server/driver.rs` on sockets, `sim/host.rs` in a world.

use alloc::collections::VecDeque;

use super::{DiskOrder, Durability, Effect, Outbox};
use crate::{
    config::{Config, DisabledGuard, Fsync},
    time::Instant,
};

/// With `everysec`, clients wait when something older than this is not durable: Redis promises two seconds.
const LAG_MAX_MS: u64 = 1800;
/// Ages are known to this precision, so that a busy second takes twenty entries and not a million.
const AGE_STEP_MS: u64 = 50;

/// Effects, and a driver's replies of type `R`, on their way out of a node.
#[derive(Clone, Debug)]
pub struct Queue<R> {
    orders: VecDeque<DiskOrder>,
    before_file: VecDeque<Leaving<R>>,
    /// An image is being written: the first gate is shut.
    is_persisting: bool,
    /// Each with the number of the last append before it.
    before_log: VecDeque<(u64, Leaving<R>)>,
    log: Appends,
    broken: DisabledGuard,
    /// Of several images that wait only the last is written; but see [`Queue::writing_each_image`].
    merges: bool,
}

/// What a driver is to do now.
#[derive(Clone, Debug, PartialEq)]
pub enum Leaving<R> {
    /// Carry it out. After a `Persist` nothing more comes until [`Queue::persisted`].
    Effect(Effect),
    /// Send these replies, which were given to [`Queue::take_with`].
    Replies(R),
}

/// What the replies to a batch of requests wait for. While they wait, their client's next requests do, too.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wait {
    /// The append only file. They come before what the same requests push to clients.
    Log,
    /// All effects so far, and so `nodes.conf`; then the append only file.
    File,
}

/// How much of what was appended is durable.
#[derive(Clone, Debug)]
struct Appends {
    fsync: Fsync,
    /// Appends are numbered from 1.
    given: u64,
    durable: u64,
    is_failing: bool,
    /// Numbers of appends that are not durable, and since when; oldest first.
    ages: VecDeque<(u64, Instant)>,
}

impl<R> Default for Queue<R> {
    fn default() -> Self {
        let ages = VecDeque::new();
        Self {
            orders: VecDeque::new(),
            before_file: VecDeque::new(),
            is_persisting: false,
            before_log: VecDeque::new(),
            log: Appends { fsync: Fsync::No, given: 0, durable: 0, is_failing: false, ages },
            broken: DisabledGuard::Nothing,
            merges: true,
        }
    }
}

impl<R> Queue<R> {
    /// One that writes every image, one after the other: as safe, and slower. See `Plan::merging_images`.
    #[cfg(feature = "sim")]
    pub(crate) fn writing_each_image() -> Self {
        Self { merges: false, ..Self::default() }
    }

    /// Takes over `appendfsync` and `slotscope-break`: at the start, and when the disk begins to follow a change.
    pub const fn follow(&mut self, config: &Config) {
        self.log.fsync = config.appendfsync;
        self.broken = config.broken;
    }

    /// What the replies of this turn wait for; `None` if they leave at once, before its effects. `promises`:
    /// a request ended with [`crate::server::command::Outcome::AfterPersist`].
    pub fn judge(&self, now: Instant, out: &mut Outbox, promises: bool) -> Option<Wait> {
        let shows_data = out.take_touched() && self.broken.stands(DisabledGuard::NoWriteFirst);
        let is_due = || self.log.holds(now) || self.log.fsync == Fsync::Always && out.appends();
        if promises { Some(Wait::File) } else { (shows_data && is_due()).then_some(Wait::Log) }
    }

    /// Takes the effects of a turn out of `out`.
    pub fn take(&mut self, out: &mut Outbox) {
        out.take_touched();
        let mut late = None;
        for effect in out.drain() {
            match effect {
                Effect::Disk(order) => self.orders.push_back(order),
                Effect::Persist { .. } if self.broken == DisabledGuard::NoBarrier => {
                    late = Some(effect);
                }
                effect => self.push(effect),
            }
        }
        self.before_file.extend(late.map(Leaving::Effect));
    }

    /// The same for a turn whose replies wait, as [`Queue::judge`] said.
    pub fn take_with(&mut self, out: &mut Outbox, wait: Wait, replies: R) {
        self.take(out);
        match wait {
            Wait::File => self.before_file.push_back(Leaving::Replies(replies)),
            Wait::Log => self.before_log.push_back((self.last_append(), Leaving::Replies(replies))),
        }
    }

    /// An effect of the driver's own, behind all so far.
    pub fn push(&mut self, effect: Effect) {
        self.before_file.push_back(Leaving::Effect(effect));
    }

    /// The next order for the dataset on disk; all of them are carried out before [`Queue::next`] is asked. An
    /// `Append` has the number [`Queue::appended`].
    pub fn next_order(&mut self, now: Instant) -> Option<DiskOrder> {
        let order = self.orders.pop_front()?;
        if matches!(order, DiskOrder::Append { .. }) {
            self.log.give(now);
        }
        Some(order)
    }

    /// The number of the last `Append` that came out.
    #[must_use]
    pub const fn appended(&self) -> u64 {
        self.log.given
    }

    /// The next thing that may be done now.
    pub fn next(&mut self, now: Instant) -> Option<Leaving<R>> {
        loop {
            let log = &self.log;
            let is_free = |(after, _): &mut (u64, _)| *after <= log.durable || !log.holds(now);
            if let Some((_, free)) = self.before_log.pop_front_if(is_free) {
                return Some(free);
            }
            if self.is_persisting {
                return None;
            }
            match self.before_file.pop_front()? {
                Leaving::Effect(Effect::Persist { image, durability }) => {
                    self.is_persisting = true;
                    return Some(Leaving::Effect(self.newest(image, durability)));
                }
                next if next.is_for_a_client() && self.keeps(now) => {
                    self.before_log.push_back((self.log.given, next));
                }
                next => return Some(next),
            }
        }
    }

    /// The image is as durable as was asked for. If it cannot be written, the driver ends the process instead:
    /// then nothing that depended on it ever leaves.
    pub const fn persisted(&mut self) {
        self.is_persisting = false;
    }

    /// Appends up to this number are as durable as `appendfsync` asks for.
    pub fn synced(&mut self, append: u64) {
        self.log.settle(append);
    }

    /// Appending fails from now on, or works again.
    pub const fn set_failing(&mut self, is_failing: bool) {
        self.log.is_failing = is_failing;
    }

    /// How many effects and replies wait.
    #[must_use]
    pub fn len(&self) -> usize {
        self.orders.len() + self.before_file.len() + self.before_log.len()
    }

    /// Whether nothing waits.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Whether something for a client has to be kept back, for the disk or to stay in order.
    fn keeps(&self, now: Instant) -> bool {
        self.broken.stands(DisabledGuard::NoWriteFirst)
            && (!self.before_log.is_empty() || self.log.holds(now))
    }

    /// The number of the last append, also if it has not come out yet.
    fn last_append(&self) -> u64 {
        let is_append = |order: &&DiskOrder| matches!(order, DiskOrder::Append { .. });
        self.log.given + self.orders.iter().filter(is_append).count() as u64
    }

    /// Images further back describe later states of the same node, so only the last of them is written, now:
    /// what waits behind any of them finds at least the state that it waited for, and no less durable.
    fn newest(&mut self, mut image: super::Image, mut durability: Durability) -> Effect {
        self.before_file.retain(|waiting| match waiting {
            Leaving::Effect(Effect::Persist { image: later, durability: firm }) if self.merges => {
                (image, durability) = (later.clone(), durability.max(*firm));
                false
            }
            Leaving::Effect(_) | Leaving::Replies(_) => true,
        });
        Effect::Persist { image, durability }
    }
}

impl<R> Leaving<R> {
    /// Whether it can show a client data that are not durable yet.
    const fn is_for_a_client(&self) -> bool {
        matches!(
            self,
            Self::Replies(_)
                | Self::Effect(
                    Effect::Reply { .. }
                        | Effect::Snapshot { .. }
                        | Effect::Push { .. }
                        | Effect::CloseClient { .. }
                )
        )
    }
}

impl Appends {
    fn give(&mut self, now: Instant) {
        self.given += 1;
        if self.fsync == Fsync::No {
            return self.settle(self.given);
        }
        match self.ages.back_mut() {
            // The older time stands for all of them.
            Some((last, since)) if now.ms_since(*since) < AGE_STEP_MS => *last = self.given,
            _ => self.ages.push_back((self.given, now)),
        }
    }

    fn settle(&mut self, append: u64) {
        self.durable = self.durable.max(append);
        while self.ages.pop_front_if(|(last, _)| *last <= append).is_some() {}
    }

    /// Whether something appended is less durable than what is answered now has to be.
    fn holds(&self, now: Instant) -> bool {
        match self.fsync {
            Fsync::Always => self.given > self.durable,
            // While appending fails nothing new is written, and readers must not wait for room on the disk.
            Fsync::EverySecond => {
                let is_old = |(_, since): &(u64, Instant)| now.ms_since(*since) > LAG_MAX_MS;
                !self.is_failing && self.ages.front().is_some_and(is_old)
            }
            Fsync::No => false,
        }
    }
}

#[cfg(test)]
mod tests;
