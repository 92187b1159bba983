//! The keyspace: keys and values, grouped by slot.
//!
//! Each slot has a map of its own, so that counting, listing, moving and deleting a slot are
//! cheap, and a slot without keys costs nothing. Maps are in insertion order (removal moves the
//! last key into the gap), so nothing that is observable depends on hash values: the same commands
//! give the same order in debug, release and wasm.
//!
//! Expiry is a wall-clock time per key. Reads that take the current time *hide* an expired key, and
//! the caller deletes it, because a master must propagate the DEL and a replica must wait for it.
//!
//! Errors and replies are in `command`, and serialization formats in `formats`.

mod by_slot;
mod databases;
mod debug_digest;
mod entry;
mod frequency;
mod hash;
mod key;
mod list;
mod pack;
mod scan;
mod serialization;
mod set;
mod slot_export;
mod slot_map;
#[cfg(test)]
mod tests;
mod tree;
mod value;
mod zset;

use alloc::{collections::BTreeSet, sync::Arc, vec::Vec};

pub(crate) use crate::types::glob::glob;
use by_slot::SlotTable;
pub(crate) use databases::{Databases, parse_db_index};
pub(crate) use debug_digest::DebugDigest;
pub(crate) use entry::Entry;
use frequency::Frequencies;
pub(crate) use hash::Hash;
pub(crate) use key::Key;
pub(crate) use list::{End, List};
pub(crate) use set::Member;
pub(crate) use set::Set;
pub(crate) use slot_export::SlotExport;
use slot_map::SlotMap;
pub(crate) use value::{Collection, Str, Value, ValueType};
pub(crate) use zset::ZSet;

use crate::{config::Packing, rng::Rng, slot::Slot, time::UnixMillis};

/// The estimated overhead of a key: map entry, index and allocations. It is a constant so that all
/// platforms agree.
const OVERHEAD: u64 = 96;

/// The keys of one database.
#[derive(Clone, Debug, Default)]
pub(crate) struct Keyspace {
    slots: SlotTable,
    /// Every key with an expiry, soonest first.
    ///
    /// Invariant: exactly the keys whose entry has `expire`, with that time. Shared between clones
    /// until one of them changes it.
    expiring: Arc<BTreeSet<(UnixMillis, Slot, Key)>>,
    len: usize,
    bytes: u64,
    dirty: u64,
    /// Keys created since the last [`Self::take_new_keys`]; `None` unless tracking is enabled.
    new_keys: Option<Vec<Key>>,
    /// Limits for packed collections, if ever other than the default.
    packing: Option<Packing>,
    /// Invariant: only existing keys have a counter.
    pub frequencies: Frequencies,
}

impl Keyspace {
    /// Number of keys, expired ones included until they are deleted (as `DBSIZE` counts).
    pub fn len(&self) -> usize {
        self.len
    }

    /// Whether there is no key at all.
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Number of keys with an expiry.
    pub fn expiring_len(&self) -> usize {
        self.expiring.len()
    }

    /// Changes since the start; it only grows.
    pub fn dirty(&self) -> u64 {
        self.dirty
    }

    /// Overrides the change counter, for commands that Redis counts differently.
    pub fn set_dirty(&mut self, dirty: u64) {
        self.dirty = dirty;
    }

    /// Estimated memory in bytes, the same on every platform.
    pub fn memory(&self) -> u64 {
        self.bytes
    }

    /// Estimated memory of one key.
    pub fn memory_of(&self, slot: Slot, key: &[u8]) -> Option<u64> {
        self.slots.get(slot)?.get(key).map(|entry| cost(key, entry.value()))
    }

    /// Sets the encoding limits for collections written from now on.
    pub fn set_packing(&mut self, packing: Packing) {
        if self.packing.is_some() || packing != Packing::DEFAULT {
            self.packing = Some(packing);
        }
    }

    /// The limits for collections, if not the default.
    pub fn packing(&self) -> Option<&Packing> {
        self.packing.as_ref()
    }

    /// Enables or disables the tracking of new keys.
    pub fn track_new_keys(&mut self, enabled: bool) {
        self.new_keys = enabled.then(Vec::new);
    }

    /// The keys created since the last call, in order.
    pub fn take_new_keys(&mut self) -> Vec<Key> {
        self.new_keys.as_mut().map(core::mem::take).unwrap_or_default()
    }

    /// Deletes everything.
    pub fn clear(&mut self) {
        self.dirty += self.len as u64;
        self.slots = SlotTable::default();
        self.expiring = Arc::default();
        self.frequencies = Frequencies::default();
        self.len = 0;
        self.bytes = 0;
    }

    /// Replaces the contents with those of `other`.
    pub fn replace_with(&mut self, other: Self) {
        let dirty = self.dirty + self.len as u64 + other.dirty;
        let (new_keys, packing) = (self.new_keys.take(), self.packing);
        *self = Self { dirty, new_keys, packing, ..other };
    }

    /// A point-in-time copy. It omits the expiry index and the access counters, so that the next
    /// command does not have to clone them.
    pub fn freeze(&self) -> Self {
        Self { expiring: Arc::default(), frequencies: Frequencies::default(), ..self.clone() }
    }

    /// The entry of a key, expired or not.
    pub fn entry(&self, slot: Slot, key: &[u8]) -> Option<&Entry> {
        self.slots.get(slot)?.get(key)
    }

    /// The entry of a key, hidden if it expired by `now`.
    pub fn live_entry(&self, slot: Slot, key: &[u8], now: UnixMillis) -> Option<&Entry> {
        self.entry(slot, key).filter(|entry| !entry.is_expired(now))
    }

    /// The value of a key, hidden if it expired by `now`.
    pub fn get(&self, slot: Slot, key: &[u8], now: UnixMillis) -> Option<&Value> {
        self.live_entry(slot, key, now).map(Entry::value)
    }

    /// Whether the key is there but has expired.
    pub fn is_expired(&self, slot: Slot, key: &[u8], now: UnixMillis) -> bool {
        // Most datasets have few expiries, so one comparison usually avoids the lookup.
        self.next_expiry().is_some_and(|soonest| soonest < now)
            && self.entry(slot, key).is_some_and(|entry| entry.is_expired(now))
    }

    /// Sets a key, replacing value and expiry.
    pub fn insert(&mut self, slot: Slot, key: &[u8], mut value: Value, expire: Option<UnixMillis>) {
        if let Some(packing) = &self.packing {
            value.apply_limits(packing);
        }
        self.dirty += 1;
        self.bytes += cost(key, &value);
        let map = self.slots.get_or_insert(slot);
        if let Some((name, entry)) = map.get_mut(key) {
            self.bytes -= cost(name, entry.value());
            *entry.value_mut() = value;
            if entry.expire() != expire {
                let name = Key::clone(name);
                let old = entry.replace_expire(expire);
                self.update_expiry_index(slot, &name, old, expire);
            }
            return;
        }
        let name = Key::from(key);
        if let Some(at) = expire {
            Arc::make_mut(&mut self.expiring).insert((at, slot, Key::clone(&name)));
        }
        if let Some(new_keys) = &mut self.new_keys {
            new_keys.push(Key::clone(&name));
        }
        map.append(name, Entry::new(value, expire));
        self.len += 1;
    }

    /// Changes a value in place, keeping its expiry. `None` when the key is not there.
    pub fn modify<R>(
        &mut self,
        slot: Slot,
        key: &[u8],
        change: impl FnOnce(&mut Value) -> R,
    ) -> Option<R> {
        let (_, entry) = self.slots.get_mut(slot)?.get_mut(key)?;
        self.bytes -= entry.value().size();
        let result = change(entry.value_mut());
        self.bytes += entry.value().size();
        self.dirty += 1;
        Some(result)
    }

    /// Sets or clears the expiry of a key. Returns `false` if the key does not exist.
    pub fn set_expiry(&mut self, slot: Slot, key: &[u8], expire: Option<UnixMillis>) -> bool {
        let found = self.slots.get_mut(slot).and_then(|map| map.get_mut(key));
        let Some((name, entry)) = found else { return false };
        let name = Key::clone(name);
        let old = entry.replace_expire(expire);
        self.update_expiry_index(slot, &name, old, expire);
        self.dirty += 1;
        true
    }

    /// Deletes a key and returns its entry.
    pub fn remove(&mut self, slot: Slot, key: &[u8]) -> Option<Entry> {
        let map = self.slots.get_mut(slot)?;
        let (name, entry) = map.swap_remove(key)?;
        if map.is_empty() {
            self.slots.remove(slot);
        }
        self.update_expiry_index(slot, &name, entry.expire(), None);
        self.account_removal(&name, &entry);
        Some(entry)
    }

    /// Deletes all keys of a slot and returns their number.
    pub fn remove_slot(&mut self, slot: Slot) -> usize {
        let Some(map) = self.slots.remove(slot) else { return 0 };
        for (name, entry) in map.iter() {
            self.update_expiry_index(slot, name, entry.expire(), None);
            self.account_removal(name, entry);
        }
        map.len()
    }

    /// Number of keys of a slot.
    pub fn count_in_slot(&self, slot: Slot) -> usize {
        self.slots.get(slot).map_or(0, SlotMap::len)
    }

    /// Up to `max` keys of a slot.
    pub fn keys_in_slot(&self, slot: Slot, max: usize) -> Vec<Key> {
        let keys = self.slots.get(slot).into_iter().flat_map(SlotMap::iter).map(|(key, _)| key);
        keys.take(max).cloned().collect()
    }

    /// The slots that hold keys, ascending.
    pub fn slots_with_keys(&self) -> impl Iterator<Item = Slot> + '_ {
        self.slots.iter().map(|(slot, _)| slot)
    }

    /// All keys: slots ascending, within a slot in the order of its map.
    pub fn iter(&self) -> impl Iterator<Item = (&Key, &Value, Option<UnixMillis>)> + '_ {
        self.slots
            .iter()
            .flat_map(|(_, map)| map.iter())
            .map(|(name, entry)| (name, entry.value(), entry.expire()))
    }

    /// A uniformly random key, which may be expired.
    pub fn random(&self, rng: &mut Rng) -> Option<(Slot, &Key)> {
        if self.is_empty() {
            return None;
        }
        let mut at = rng.index(self.len);
        for (slot, map) in self.slots.iter() {
            match map.get_index(at) {
                Some((name, _)) => return Some((slot, name)),
                None => at -= map.len(),
            }
        }
        None
    }

    /// The earliest expiry time of any key.
    pub fn next_expiry(&self) -> Option<UnixMillis> {
        self.expiring.first().map(|(at, _, _)| *at)
    }

    /// Deletes up to `budget` expired keys, earliest first, and returns them for propagation. Only
    /// masters call this.
    pub fn expire_some(&mut self, now: UnixMillis, budget: usize) -> Vec<(Slot, Key)> {
        let mut expired = Vec::new();
        while expired.len() < budget {
            let due = self.expiring.first().filter(|(at, _, _)| *at < now);
            let Some((_, slot, name)) = due.cloned() else { break };
            self.remove(slot, &name);
            expired.push((slot, name));
        }
        expired
    }

    /// Mean time to live of the keys that expire, in ms (`avg_ttl` of INFO).
    pub fn mean_ttl(&self, now: UnixMillis) -> u64 {
        let sum: u64 = self.expiring.iter().map(|(at, _, _)| at.0.saturating_sub(now.0)).sum();
        sum.checked_div(self.expiring.len() as u64).unwrap_or(0)
    }

    /// A hash of all keys, values and expiries that is independent of insertion order and platform.
    pub fn digest(&self) -> u64 {
        self.iter().fold(0, |sum: u64, (name, value, expire)| {
            let mut hash = Digest::new();
            hash.bytes(name);
            value.hash_into(&mut hash);
            hash.number(expire.map_or(u64::MAX, |at| at.0));
            sum.wrapping_add(hash.finish())
        })
    }

    fn update_expiry_index(
        &mut self,
        slot: Slot,
        name: &Key,
        old: Option<UnixMillis>,
        new: Option<UnixMillis>,
    ) {
        if old == new {
            return;
        }
        let expiring = Arc::make_mut(&mut self.expiring);
        if let Some(at) = old {
            expiring.remove(&(at, slot, Key::clone(name)));
        }
        if let Some(at) = new {
            expiring.insert((at, slot, Key::clone(name)));
        }
    }

    fn account_removal(&mut self, name: &[u8], entry: &Entry) {
        self.frequencies.remove(name);
        self.len -= 1;
        self.bytes -= cost(name, entry.value());
        self.dirty += 1;
    }
}

fn cost(key: &[u8], value: &Value) -> u64 {
    OVERHEAD + key.len() as u64 + value.size()
}

/// FNV-1a with a final mix. Unlike a hash map's hasher, its output is stable.
#[derive(Debug)]
struct Digest(u64);

impl Digest {
    const fn new() -> Self {
        Self(0xCBF2_9CE4_8422_2325)
    }

    fn bytes(&mut self, bytes: &[u8]) {
        self.number(bytes.len() as u64);
        for byte in bytes {
            self.0 = (self.0 ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01B3);
        }
    }

    fn number(&mut self, n: u64) {
        for byte in n.to_le_bytes() {
            self.0 = (self.0 ^ u64::from(byte)).wrapping_mul(0x0100_0000_01B3);
        }
    }

    /// Mixes the bits, so that differences do not cancel in the sum over all keys.
    const fn finish(&self) -> u64 {
        let mut x = self.0;
        x = (x ^ (x >> 30)).wrapping_mul(0xBF58_476D_1CE4_E5B9);
        x = (x ^ (x >> 27)).wrapping_mul(0x94D0_49BB_1331_11EB);
        x ^ (x >> 31)
    }
}
