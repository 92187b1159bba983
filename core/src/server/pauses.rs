//! Client pauses, key locks, and the requests that they postpone.
//!
//! A postponed request has no effect, and the driver retries it after
//! [`crate::io::Effect::Resume`]. Requests are postponed by a pause (such as `CLIENT PAUSE`, or a
//! manual failover on the master), and by `MIGRATE`, which locks its keys against writes until the
//! target replies.
//!
//! Spec: Redis 7.0, `CLIENT PAUSE`; Redis Cluster specification, manual failover.

use alloc::{
    collections::{BTreeSet, VecDeque},
    vec::Vec,
};

use crate::{fnv::Fnv, id::ClientId, server::store::Key, time::Instant};

/// The requests that a pause affects, ordered by strictness.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Scope {
    /// Commands that may write or be replicated.
    Writes,
    /// Every request.
    All,
}

/// The reason for a pause. Pauses with different purposes are independent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Purpose {
    /// `CLIENT PAUSE`.
    Client,
    /// A manual failover: the master pauses until its replica has caught up.
    Failover,
    /// A shutdown: the last snapshot is being written, and later writes would be lost.
    Shutdown,
    /// An atomic slot migration: the target is about to take over.
    SlotMigration,
}

#[derive(Clone, Copy, Debug)]
struct Pause {
    scope: Scope,
    until: Instant,
}

/// Active pauses, locked keys and postponed clients.
#[derive(Clone, Debug, Default)]
pub(crate) struct Pauses {
    /// By [`Purpose`].
    pauses: [Option<Pause>; 4],
    locked_keys: BTreeSet<Key>,
    /// Postponed clients, which are resumed in order of arrival.
    postponed: VecDeque<ClientId>,
    /// A pause or lock has ended, so postponed clients may retry.
    lifted: bool,
}

impl Pauses {
    /// Starts a pause. As in Redis, an existing pause for the same purpose is never shortened or
    /// weakened.
    pub fn pause(&mut self, purpose: Purpose, scope: Scope, until: Instant) {
        let slot = &mut self.pauses[purpose as usize];
        *slot = Some(match *slot {
            None => Pause { scope, until },
            Some(old) => Pause { scope: old.scope.max(scope), until: old.until.max(until) },
        });
    }

    /// Ends a pause.
    pub fn unpause(&mut self, purpose: Purpose) {
        self.lifted |= self.pauses[purpose as usize].take().is_some();
    }

    /// Ends the pauses that have expired.
    pub fn expire(&mut self, now: Instant) {
        for pause in &mut self.pauses {
            if pause.is_some_and(|pause| pause.until <= now) {
                *pause = None;
                self.lifted = true;
            }
        }
    }

    /// The strictest scope that is paused at `now`.
    pub fn paused(&self, now: Instant) -> Option<Scope> {
        self.pauses.iter().flatten().filter(|pause| pause.until > now).map(|p| p.scope).max()
    }

    /// Whether there is a pause for this purpose.
    pub const fn has(&self, purpose: Purpose) -> bool {
        self.pauses[purpose as usize].is_some()
    }

    /// Whether there are no pauses and no locked keys. This is the only check on the hot path.
    pub fn is_idle(&self) -> bool {
        self.pauses.iter().all(Option::is_none) && self.locked_keys.is_empty()
    }

    /// Locks keys while MIGRATE transfers them.
    pub fn lock(&mut self, keys: impl IntoIterator<Item = Key>) {
        self.locked_keys.extend(keys);
    }

    /// Unlocks keys after their transfer has succeeded or failed.
    pub fn unlock<'k>(&mut self, keys: impl IntoIterator<Item = &'k Key>) {
        for key in keys {
            self.lifted |= self.locked_keys.remove(key);
        }
    }

    /// Whether MIGRATE has locked `key`.
    pub fn is_locked(&self, key: &[u8]) -> bool {
        self.locked_keys.contains(key)
    }

    /// Whether MIGRATE has locked any key.
    pub fn has_locked_keys(&self) -> bool {
        !self.locked_keys.is_empty()
    }

    /// Postpones a client's request. A client has at most one, since its later input is not read.
    pub fn postpone(&mut self, client: ClientId) {
        if !self.postponed.contains(&client) {
            self.postponed.push_back(client);
        }
    }

    /// Removes a client that has disconnected or resumed.
    pub fn remove_client(&mut self, client: ClientId) {
        self.postponed.retain(|other| *other != client);
    }

    /// Whether this client's request is postponed.
    pub fn is_postponed(&self, client: ClientId) -> bool {
        self.postponed.contains(&client)
    }

    /// The number of postponed clients, which `blocked_clients` includes.
    pub fn postponed(&self) -> usize {
        self.postponed.len()
    }

    /// The clients that may try again, if something has ended since the last call.
    pub fn take_ready(&mut self) -> Vec<ClientId> {
        if !core::mem::take(&mut self.lifted) {
            return Vec::new();
        }
        self.postponed.drain(..).collect()
    }

    /// When the first pause ends.
    pub fn next_deadline(&self) -> Instant {
        self.pauses.iter().flatten().map(|pause| pause.until).min().unwrap_or(Instant::NEVER)
    }

    /// Adds this state to the node's digest.
    pub fn hash_into(&self, hash: &mut Fnv) {
        // The slot migration pause is derived from the jobs, which are hashed separately.
        for pause in &self.pauses[..Purpose::SlotMigration as usize] {
            hash.u64(
                pause.map_or(u64::MAX, |p| p.until.as_micros() << 1 | u64::from(p.scope as u8)),
            );
        }
        for key in &self.locked_keys {
            hash.bytes(key);
        }
        for client in &self.postponed {
            hash.u64(client.0);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(ms: u64) -> Instant {
        Instant::from_micros(ms * 1000)
    }

    #[test]
    fn strictest_pause_applies_and_pauses_end_independently() {
        let mut pauses = Pauses::default();
        assert!(pauses.is_idle());
        pauses.pause(Purpose::Failover, Scope::Writes, at(100));
        pauses.pause(Purpose::Client, Scope::All, at(50));
        assert_eq!(pauses.paused(at(10)), Some(Scope::All));
        assert_eq!(pauses.paused(at(50)), Some(Scope::Writes));
        assert_eq!(pauses.next_deadline(), at(50));
        pauses.expire(at(50));
        assert_eq!(pauses.next_deadline(), at(100));
        pauses.unpause(Purpose::Failover);
        assert!(pauses.is_idle());
        assert_eq!(pauses.next_deadline(), Instant::NEVER);
    }

    #[test]
    fn second_pause_does_not_shorten_or_weaken_the_first() {
        let mut pauses = Pauses::default();
        pauses.pause(Purpose::Client, Scope::All, at(100));
        pauses.pause(Purpose::Client, Scope::Writes, at(50));
        assert_eq!(pauses.paused(at(99)), Some(Scope::All));
    }

    #[test]
    fn postponed_clients_resume_in_order_after_unlock() {
        let mut pauses = Pauses::default();
        let key = Key::from(&b"k"[..]);
        pauses.lock([Key::clone(&key)]);
        assert!(pauses.is_locked(b"k") && !pauses.is_idle());
        for client in [3, 1, 2, 1] {
            pauses.postpone(ClientId(client));
        }
        pauses.remove_client(ClientId(2));
        assert_eq!(pauses.take_ready(), []);
        pauses.unlock([&key]);
        assert_eq!(pauses.take_ready(), [ClientId(3), ClientId(1)]);
        assert_eq!((pauses.postponed(), pauses.has_locked_keys()), (0, false));
    }
}
