//! A sequence of small elements in one allocation, like a listpack. Used by hashes, sorted sets and
//! list nodes.
//!
//! ```text
//! length  bytes …  length backwards     length  bytes …  length backwards     …
//! ```
//!
//! A length is a little-endian varint. It is repeated in reverse after the element, so that the
//! sequence can be read from either end. The *offset* of an element stays valid until an earlier
//! element changes.

use alloc::vec::Vec;

/// Elements in order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Pack {
    bytes: Vec<u8>,
    count: usize,
}

/// An element and its byte range.
#[derive(Clone, Copy, Debug)]
pub(super) struct Item<'a> {
    /// The offset of this element.
    pub from: usize,
    /// The offset of the next element.
    pub to: usize,
    pub bytes: &'a [u8],
}

impl Pack {
    /// The number of elements.
    pub const fn len(&self) -> usize {
        self.count
    }

    /// The encoded size in bytes.
    pub const fn size(&self) -> usize {
        self.bytes.len()
    }

    /// The encoded size of an element of `len` bytes.
    pub const fn encoded_size(len: usize) -> usize {
        len + 2 * header_len(len)
    }

    pub fn iter(&self) -> Items<'_> {
        Items { bytes: &self.bytes, from: 0, to: self.bytes.len() }
    }

    /// Appends an element.
    pub fn push(&mut self, item: &[u8]) {
        self.bytes.reserve(Self::encoded_size(item.len()));
        write_length(item.len(), &mut self.bytes);
        self.bytes.extend_from_slice(item);
        let start = self.bytes.len();
        write_length(item.len(), &mut self.bytes);
        self.bytes[start..].reverse();
        self.count += 1;
    }

    /// Inserts an element before the one at offset `at`, or at the end.
    pub fn insert(&mut self, at: usize, item: &[u8]) {
        if at >= self.bytes.len() {
            return self.push(item);
        }
        self.splice(at, at, item);
        self.count += 1;
    }

    /// Replaces the element in the byte range `from..to`.
    pub fn replace(&mut self, from: usize, to: usize, item: &[u8]) {
        self.splice(from, to, item);
    }

    /// Removes the byte range `from..to`, which holds `items` elements.
    pub fn remove(&mut self, from: usize, to: usize, items: usize) {
        self.bytes.drain(from..to);
        self.count -= items;
    }

    /// The offset of the element at `index`, or the end.
    pub fn offset_of(&self, index: usize) -> usize {
        // Walk from the nearer end.
        if index >= self.count {
            self.bytes.len()
        } else if index <= self.count / 2 {
            self.iter().nth(index).map_or(0, |item| item.from)
        } else {
            self.iter().rev().nth(self.count - 1 - index).map_or(0, |item| item.from)
        }
    }

    /// Splits off the elements from `index` on.
    pub fn split_off(&mut self, index: usize) -> Self {
        let at = self.offset_of(index);
        let tail = Self { bytes: self.bytes.split_off(at), count: self.count - index };
        self.count = index;
        tail
    }

    /// Replaces the byte range `from..to` with the encoded `item`.
    fn splice(&mut self, from: usize, to: usize, item: &[u8]) {
        let need = Self::encoded_size(item.len());
        let old = self.bytes.len();
        let new = old - (to - from) + need;
        if new > old {
            self.bytes.resize(new, 0);
        }
        self.bytes.copy_within(to..old, from + need);
        self.bytes.truncate(new);
        let mut head = [0; 10];
        let used = length_bytes(item.len(), &mut head);
        self.bytes[from..from + used].copy_from_slice(&head[..used]);
        self.bytes[from + used..from + used + item.len()].copy_from_slice(item);
        head[..used].reverse();
        self.bytes[from + need - used..from + need].copy_from_slice(&head[..used]);
    }
}

/// A double-ended iterator over a [`Pack`].
#[derive(Clone, Debug)]
pub(super) struct Items<'a> {
    bytes: &'a [u8],
    from: usize,
    to: usize,
}

impl<'a> Iterator for Items<'a> {
    type Item = Item<'a>;

    fn next(&mut self) -> Option<Item<'a>> {
        if self.from >= self.to {
            return None;
        }
        let len = read_length(self.bytes[self.from..].iter());
        let from = self.from;
        let start = from + header_len(len);
        self.from = from + Pack::encoded_size(len);
        Some(Item { from, to: self.from, bytes: &self.bytes[start..start + len] })
    }
}

impl DoubleEndedIterator for Items<'_> {
    fn next_back(&mut self) -> Option<Self::Item> {
        if self.from >= self.to {
            return None;
        }
        let len = read_length(self.bytes[..self.to].iter().rev());
        let to = self.to;
        let end = to - header_len(len);
        self.to = to - Pack::encoded_size(len);
        Some(Item { from: self.to, to, bytes: &self.bytes[end - len..end] })
    }
}

/// The encoded size of a length.
const fn header_len(len: usize) -> usize {
    let mut rest = len >> 7;
    let mut bytes = 1;
    while rest > 0 {
        rest >>= 7;
        bytes += 1;
    }
    bytes
}

fn read_length<'a>(bytes: impl Iterator<Item = &'a u8>) -> usize {
    let mut len = 0;
    for (at, byte) in bytes.enumerate() {
        len |= usize::from(byte & 0x7F) << (7 * at);
        if byte & 0x80 == 0 {
            break;
        }
    }
    len
}

fn length_bytes(len: usize, buf: &mut [u8; 10]) -> usize {
    let mut rest = len;
    let mut used = 0;
    loop {
        let low = rest.to_le_bytes()[0] & 0x7F;
        rest >>= 7;
        buf[used] = if rest > 0 { low | 0x80 } else { low };
        used += 1;
        if rest == 0 {
            return used;
        }
    }
}

fn write_length(len: usize, to: &mut Vec<u8>) {
    let mut buf = [0; 10];
    let used = length_bytes(len, &mut buf);
    to.extend_from_slice(&buf[..used]);
}

#[cfg(test)]
mod tests {
    use alloc::vec;

    use proptest::prelude::*;

    use super::*;

    fn content(pack: &Pack) -> Vec<Vec<u8>> {
        let forward: Vec<Vec<u8>> = pack.iter().map(|item| item.bytes.to_vec()).collect();
        let mut back: Vec<Vec<u8>> = pack.iter().rev().map(|item| item.bytes.to_vec()).collect();
        back.reverse();
        assert_eq!(forward, back);
        assert_eq!(forward.len(), pack.len());
        forward
    }

    proptest! {
        #[test]
        fn behaves_like_a_vec(
            ops in proptest::collection::vec((0..5u8, any::<usize>(), 0..400usize), 0..60),
        ) {
            let (mut pack, mut model) = (Pack::default(), Vec::<Vec<u8>>::new());
            for (op, at, len) in ops {
                let item = vec![b'x'; len];
                let at = if model.is_empty() { 0 } else { at % model.len() };
                let range = pack.iter().nth(at).map(|item| (item.from, item.to));
                match (op, range) {
                    (0, _) => {
                        pack.push(&item);
                        model.push(item);
                    }
                    (1 | 2, Some((from, _))) => {
                        prop_assert_eq!(pack.offset_of(at), from);
                        pack.insert(from, &item);
                        model.insert(at, item);
                    }
                    (3, Some((from, to))) => {
                        pack.replace(from, to, &item);
                        model[at] = item;
                    }
                    (4, Some((from, to))) => {
                        pack.remove(from, to, 1);
                        model.remove(at);
                    }
                    _ => {}
                }
                prop_assert_eq!(content(&pack), model.clone());
            }
            let half = model.len() / 2;
            let tail = pack.split_off(half);
            prop_assert_eq!(content(&pack), &model[..half]);
            prop_assert_eq!(content(&tail), &model[half..]);
        }
    }
}
