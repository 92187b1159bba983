//! Whole slots taken out of a keyspace, and read in small steps.
//!
//! Taking them costs a pointer for each slot. Reading can stop after any command, also within a key,
//! so that no client waits for a huge one.

use alloc::{borrow::Cow, sync::Arc, vec::Vec};

use super::{Key, Keyspace, SlotMap, Value};
use crate::{server::resp::write_double, slot::Slot};

/// Elements in one command at most, as in Redis.
const BATCH: usize = 64;
/// A longer string is made of SET and several APPEND.
const TEXT_BYTES: usize = 64 << 10;

/// The keys of some slots at one moment, and how far they were read.
#[derive(Clone, Debug, Default)]
pub(crate) struct SlotExport {
    /// None is empty.
    maps: Vec<Arc<SlotMap>>,
    map: usize,
    key: usize,
    /// Elements, or bytes of a string.
    within: usize,
}

impl Keyspace {
    /// These slots as they are now.
    pub fn copy_of(&self, slots: impl Iterator<Item = Slot>) -> SlotExport {
        let maps = slots.filter_map(|slot| self.slots.shared(slot)).collect();
        SlotExport { maps, ..SlotExport::default() }
    }

    /// Deletes the keys of a slot here, and adds them to `into`.
    pub fn cut(&mut self, slot: Slot, into: &mut SlotExport) {
        into.maps.extend(self.slots.shared(slot));
        self.remove_slot(slot);
    }
}

impl SlotExport {
    /// Whether all was read.
    pub const fn is_read(&self) -> bool {
        self.map >= self.maps.len()
    }

    /// The name of the next key.
    pub fn next_key(&mut self) -> Option<Key> {
        let (key, _) = self.maps.get(self.map)?.at(self.key)?;
        let key = Key::clone(key);
        self.pass_key();
        Some(key)
    }

    /// Gives `write` the next command of those that make these keys again; with a key's last one, its expiry.
    pub fn next_command(&mut self, write: &mut dyn FnMut(&[&[u8]])) {
        let Some((key, entry)) = self.maps.get(self.map).and_then(|map| map.at(self.key)) else {
            return;
        };
        match entry.value().part(key, self.within, write) {
            Some(next) => self.within = next,
            None => {
                if let Some(at) = entry.expire() {
                    write(&[b"PEXPIREAT", key, itoa::Buffer::new().format(at.0).as_bytes()]);
                }
                self.pass_key();
            }
        }
    }

    fn pass_key(&mut self) {
        (self.key, self.within) = (self.key + 1, 0);
        if self.maps.get(self.map).is_none_or(|map| self.key >= map.len()) {
            (self.map, self.key) = (self.map + 1, 0);
        }
    }
}

impl Value {
    /// Gives `write` the command that adds what stands from `from` on; where the next one begins, if more is left.
    pub fn part(&self, key: &[u8], from: usize, write: &mut dyn FnMut(&[&[u8]])) -> Option<usize> {
        let mut words: Vec<Cow<'_, [u8]>> = Vec::new();
        let to = from + BATCH;
        let (name, len): (&[u8], usize) = match self {
            Self::Str(text) => {
                let mut room = itoa::Buffer::new();
                let text = text.view(&mut room);
                let to = text.len().min(from + TEXT_BYTES);
                write(&[if from == 0 { b"SET" } else { b"APPEND" }, key, &text[from..to]]);
                return (to < text.len()).then_some(to);
            }
            Self::Hash(hash) => {
                for (field, value) in (from..to).map_while(|at| hash.at(at)) {
                    words.extend([field.into(), value.into()]);
                }
                (b"HMSET", hash.len())
            }
            Self::List(list) => {
                words.extend(list.range(from, to).map(Cow::from));
                (b"RPUSH", list.len())
            }
            Self::Set(set) => {
                words.extend(
                    (from..to).map_while(|at| set.at(at)).map(|member| member.to_vec().into()),
                );
                (b"SADD", set.len())
            }
            Self::ZSet(zset) => {
                for (member, score) in zset.range(from, to) {
                    let mut text = Vec::new();
                    write_double(&mut text, score);
                    words.extend([text.into(), member.into()]);
                }
                (b"ZADD", zset.len())
            }
        };
        let mut command = alloc::vec![name, key];
        command.extend(words.iter().map(|word| &**word));
        write(&command);
        (to < len).then_some(to)
    }
}
