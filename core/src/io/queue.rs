//! The queue that holds effects back until the disk has caught up. Every driver uses it.
//!
//! Effects enter in the order in which the node produced them, and pass two barriers in turn:
//!
//! 1. **`nodes.conf`.** Nothing passes an [`Effect::Persist`] before its image is as durable as it asks:
//!    no frame, no log line. So a vote waits for the disk, and no restart can give it twice. Commands are
//!    still executed meanwhile; only their effects wait.
//! 2. **The append only file.** Nothing reaches a client until earlier appends are as durable as
//!    `appendfsync` requires: all of them with `always`, and those older than two seconds with
//!    `everysec`.
//!
//! Disk requests for the dataset bypass both barriers, since the second one waits for them.
//!
//! The queue does no I/O and reads no clock. The driver performs the released effects and reports
//! finished writes: see `native/src/server/driver.rs` and `sim/host.rs`.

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
    awaiting_config: VecDeque<Leaving<R>>,
    /// An image is being written, so the first barrier is closed.
    is_persisting: bool,
    /// Each with the number of the last append before it.
    awaiting_aof: VecDeque<(u64, Leaving<R>)>,
    aof: Appends,
    disabled_guard: DisabledGuard,
    /// Whether only the newest of several queued images is written. See
    /// [`Queue::writing_each_image`].
    merges: bool,
}

/// An item that the queue has released to the driver.
#[derive(Clone, Debug, PartialEq)]
pub enum Leaving<R> {
    /// Perform this effect. After a `Persist`, later effects wait for [`Queue::persisted`].
    Effect(Effect),
    /// Send these replies, which were given to [`Queue::take_with`].
    Replies(R),
}

/// What the replies to a batch of requests wait for. While they wait, their client's next requests do, too.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wait {
    /// The append only file. The replies precede any messages that the same requests push to
    /// clients.
    Log,
    /// All effects so far, and so `nodes.conf`; then the append only file.
    File,
}

/// Tracks which appends are durable.
#[derive(Clone, Debug)]
struct Appends {
    fsync: Fsync,
    /// Appends are numbered from 1.
    issued: u64,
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
            awaiting_config: VecDeque::new(),
            is_persisting: false,
            awaiting_aof: VecDeque::new(),
            aof: Appends { fsync: Fsync::No, issued: 0, durable: 0, is_failing: false, ages },
            disabled_guard: DisabledGuard::Nothing,
            merges: true,
        }
    }
}

impl<R> Queue<R> {
    /// Creates a queue that writes every image in turn, which is equally safe but slower. See
    /// `Plan::merging_images`.
    #[cfg(feature = "sim")]
    pub(crate) fn writing_each_image() -> Self {
        Self { merges: false, ..Self::default() }
    }

    /// Applies `appendfsync` and `slotscope-break`. Call it at startup, and when the disk writer
    /// adopts a change.
    pub const fn follow(&mut self, config: &Config) {
        self.aof.fsync = config.appendfsync;
        self.disabled_guard = config.broken;
    }

    /// Decides what this turn's replies must wait for. `None` means that they are sent immediately,
    /// before its effects. `after_persist` is whether a request ended with
    /// [`crate::server::command::Outcome::AfterPersist`].
    pub fn judge(&self, now: Instant, out: &mut Outbox, after_persist: bool) -> Option<Wait> {
        let shows_data =
            out.take_touched() && self.disabled_guard.enforces(DisabledGuard::NoWriteFirst);
        let is_due = || self.aof.is_behind(now) || self.aof.fsync == Fsync::Always && out.appends();
        if after_persist { Some(Wait::File) } else { (shows_data && is_due()).then_some(Wait::Log) }
    }

    /// Takes the effects of a turn out of `out`.
    pub fn take(&mut self, out: &mut Outbox) {
        out.take_touched();
        let mut late = None;
        for effect in out.drain() {
            match effect {
                Effect::Disk(order) => self.orders.push_back(order),
                Effect::Persist { .. } if self.disabled_guard == DisabledGuard::NoBarrier => {
                    late = Some(effect);
                }
                effect => self.push(effect),
            }
        }
        self.awaiting_config.extend(late.map(Leaving::Effect));
    }

    /// Like [`Queue::take`], but also queues replies that [`Queue::judge`] has held back.
    pub fn take_with(&mut self, out: &mut Outbox, wait: Wait, replies: R) {
        self.take(out);
        match wait {
            Wait::File => self.awaiting_config.push_back(Leaving::Replies(replies)),
            Wait::Log => {
                self.awaiting_aof.push_back((self.last_append(), Leaving::Replies(replies)));
            }
        }
    }

    /// Appends an effect of the driver's own.
    pub fn push(&mut self, effect: Effect) {
        self.awaiting_config.push_back(Leaving::Effect(effect));
    }

    /// Returns the next disk request. Handle all of them before calling [`Queue::next`]. After an
    /// `Append`, [`Queue::appended`] gives its sequence number.
    pub fn next_order(&mut self, now: Instant) -> Option<DiskOrder> {
        let order = self.orders.pop_front()?;
        if matches!(order, DiskOrder::Append { .. }) {
            self.aof.issue(now);
        }
        Some(order)
    }

    /// The sequence number of the last `Append` released.
    #[must_use]
    pub const fn appended(&self) -> u64 {
        self.aof.issued
    }

    /// Returns the next item that no barrier holds back.
    pub fn next(&mut self, now: Instant) -> Option<Leaving<R>> {
        loop {
            let aof = &self.aof;
            let is_free = |(after, _): &mut (u64, _)| *after <= aof.durable || !aof.is_behind(now);
            if let Some((_, free)) = self.awaiting_aof.pop_front_if(is_free) {
                return Some(free);
            }
            if self.is_persisting {
                return None;
            }
            match self.awaiting_config.pop_front()? {
                Leaving::Effect(Effect::Persist { image, durability }) => {
                    self.is_persisting = true;
                    return Some(Leaving::Effect(self.merge_images(image, durability)));
                }
                next if next.is_for_client() && self.must_hold(now) => {
                    self.awaiting_aof.push_back((self.aof.issued, next));
                }
                next => return Some(next),
            }
        }
    }

    /// Reports that the image has the requested durability. If the write fails, the driver must
    /// exit instead, so that nothing that depends on it is sent.
    pub const fn persisted(&mut self) {
        self.is_persisting = false;
    }

    /// Reports that appends up to this number are as durable as `appendfsync` requires.
    pub fn synced(&mut self, append: u64) {
        self.aof.mark_durable(append);
    }

    /// Reports that appending has started to fail, or works again.
    pub const fn set_failing(&mut self, is_failing: bool) {
        self.aof.is_failing = is_failing;
    }

    /// How many effects and replies wait.
    #[must_use]
    pub fn len(&self) -> usize {
        self.orders.len() + self.awaiting_config.len() + self.awaiting_aof.len()
    }

    /// Whether nothing waits.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Whether output for a client must wait, for the disk or to stay in order.
    fn must_hold(&self, now: Instant) -> bool {
        self.disabled_guard.enforces(DisabledGuard::NoWriteFirst)
            && (!self.awaiting_aof.is_empty() || self.aof.is_behind(now))
    }

    /// The sequence number of the last append, including those not released yet.
    fn last_append(&self) -> u64 {
        let is_append = |order: &&DiskOrder| matches!(order, DiskOrder::Append { .. });
        self.aof.issued + self.orders.iter().filter(is_append).count() as u64
    }

    /// Merges all queued images into one write: the newest image with the highest durability.
    /// Effects that wait for any of them get at least the state and durability that they need.
    fn merge_images(&mut self, mut image: super::Image, mut durability: Durability) -> Effect {
        self.awaiting_config.retain(|waiting| match waiting {
            Leaving::Effect(Effect::Persist { image: later, durability: later_durability })
                if self.merges =>
            {
                (image, durability) = (later.clone(), durability.max(*later_durability));
                false
            }
            Leaving::Effect(_) | Leaving::Replies(_) => true,
        });
        Effect::Persist { image, durability }
    }
}

impl<R> Leaving<R> {
    /// Whether this item could show a client data that is not durable yet.
    const fn is_for_client(&self) -> bool {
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
    fn issue(&mut self, now: Instant) {
        self.issued += 1;
        if self.fsync == Fsync::No {
            return self.mark_durable(self.issued);
        }
        match self.ages.back_mut() {
            // The entry keeps the time of its oldest append.
            Some((last, since)) if now.ms_since(*since) < AGE_STEP_MS => *last = self.issued,
            _ => self.ages.push_back((self.issued, now)),
        }
    }

    fn mark_durable(&mut self, append: u64) {
        self.durable = self.durable.max(append);
        while self.ages.pop_front_if(|(last, _)| *last <= append).is_some() {}
    }

    /// Whether replies must wait for appends to become durable.
    fn is_behind(&self, now: Instant) -> bool {
        match self.fsync {
            Fsync::Always => self.issued > self.durable,
            // While appending fails nothing new is written, and readers must not wait for disk
            // space.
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
