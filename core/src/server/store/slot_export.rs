//! A snapshot of whole slots that can be read incrementally.
//!
//! Taking the snapshot copies one pointer per slot. Reading can pause after any command, even
//! within a key, so that a huge value does not block clients.

use alloc::{borrow::Cow, sync::Arc, vec::Vec};

use super::{Key, Keyspace, SlotMap, Value};
use crate::{server::resp::write_double, slot::Slot};

/// The maximum number of elements per command, as in Redis.
const BATCH: usize = 64;
/// A longer string is sent as SET followed by APPENDs.
const STRING_CHUNK_BYTES: usize = 64 << 10;

/// The keys of some slots at one moment, and a read position.
#[derive(Clone, Debug, Default)]
pub(crate) struct SlotExport {
    /// Invariant: no map is empty.
    maps: Vec<Arc<SlotMap>>,
    map: usize,
    key: usize,
    /// The position within the current value, in elements or string bytes.
    position: usize,
}

impl Keyspace {
    /// Takes a snapshot of `slots`.
    pub fn snapshot_slots(&self, slots: impl Iterator<Item = Slot>) -> SlotExport {
        let maps = slots.filter_map(|slot| self.slots.shared(slot)).collect();
        SlotExport { maps, ..SlotExport::default() }
    }

    /// Deletes the keys of a slot here, and adds them to `into`.
    pub fn take_slot(&mut self, slot: Slot, into: &mut SlotExport) {
        into.maps.extend(self.slots.shared(slot));
        self.remove_slot(slot);
    }
}

impl SlotExport {
    /// Whether all keys have been read.
    pub const fn is_done(&self) -> bool {
        self.map >= self.maps.len()
    }

    /// The name of the next key.
    pub fn next_key(&mut self) -> Option<Key> {
        let (key, _) = self.maps.get(self.map)?.get_index(self.key)?;
        let key = Key::clone(key);
        self.advance_key();
        Some(key)
    }

    /// Passes the next command that recreates these keys to `write`. A key's expiry follows its
    /// last command.
    pub fn next_command(&mut self, write: &mut dyn FnMut(&[&[u8]])) {
        let Some((key, entry)) = self.maps.get(self.map).and_then(|map| map.get_index(self.key))
        else {
            return;
        };
        match entry.value().rewrite_chunk(key, self.position, write) {
            Some(next) => self.position = next,
            None => {
                if let Some(at) = entry.expire() {
                    write(&[b"PEXPIREAT", key, itoa::Buffer::new().format(at.0).as_bytes()]);
                }
                self.advance_key();
            }
        }
    }

    fn advance_key(&mut self) {
        (self.key, self.position) = (self.key + 1, 0);
        if self.maps.get(self.map).is_none_or(|map| self.key >= map.len()) {
            (self.map, self.key) = (self.map + 1, 0);
        }
    }
}

impl Value {
    /// Passes `write` the command that adds the elements starting at `from`. Returns the next
    /// position, if any remain.
    pub fn rewrite_chunk(
        &self,
        key: &[u8],
        from: usize,
        write: &mut dyn FnMut(&[&[u8]]),
    ) -> Option<usize> {
        let mut args: Vec<Cow<'_, [u8]>> = Vec::new();
        let to = from + BATCH;
        let (name, len): (&[u8], usize) = match self {
            Self::Str(text) => {
                let mut buf = itoa::Buffer::new();
                let text = text.as_bytes(&mut buf);
                let to = text.len().min(from + STRING_CHUNK_BYTES);
                write(&[if from == 0 { b"SET" } else { b"APPEND" }, key, &text[from..to]]);
                return (to < text.len()).then_some(to);
            }
            Self::Hash(hash) => {
                for (field, value) in (from..to).map_while(|at| hash.get_index(at)) {
                    args.extend([field.into(), value.into()]);
                }
                (b"HMSET", hash.len())
            }
            Self::List(list) => {
                args.extend(list.range(from, to).map(Cow::from));
                (b"RPUSH", list.len())
            }
            Self::Set(set) => {
                args.extend(
                    (from..to)
                        .map_while(|at| set.get_index(at))
                        .map(|member| member.to_vec().into()),
                );
                (b"SADD", set.len())
            }
            Self::ZSet(zset) => {
                for (member, score) in zset.range(from, to) {
                    let mut text = Vec::new();
                    write_double(&mut text, score);
                    args.extend([text.into(), member.into()]);
                }
                (b"ZADD", zset.len())
            }
        };
        let mut command = alloc::vec![name, key];
        command.extend(args.iter().map(|arg| &**arg));
        write(&command);
        (to < len).then_some(to)
    }
}
