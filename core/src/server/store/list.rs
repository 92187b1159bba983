//! Lists, stored like a Redis quicklist.
//!
//! A list is a deque of packed nodes of about [`NODE_BYTES`] bytes. Push and pop touch one node,
//! and indexing walks the nodes from the nearer end. Clones share nodes until they are modified.

use alloc::{boxed::Box, collections::VecDeque, sync::Arc};

use super::{Digest, pack::Pack};
use crate::config::Packing;

/// The size of a node: the Redis default (`list-max-listpack-size -2`), small enough to shift
/// quickly.
const NODE_BYTES: usize = 8192;
/// The estimated overhead of a node.
const NODE_OVERHEAD: u64 = 48;

/// Elements in order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct List {
    /// Invariant: no node is empty.
    nodes: VecDeque<Arc<Pack>>,
    len: usize,
    bytes: u64,
}

/// An end of a list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum End {
    /// The first element's side (LEFT).
    Head,
    /// The last element's side (RIGHT).
    Tail,
}

impl List {
    /// Does nothing, because lists have only one encoding.
    pub const fn set_limits(&mut self, _: &Packing) {}

    pub const fn len(&self) -> usize {
        self.len
    }

    pub const fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// The number of nodes.
    pub fn nodes(&self) -> usize {
        self.nodes.len()
    }

    /// The estimated memory usage in bytes.
    pub fn size(&self) -> u64 {
        self.bytes + NODE_OVERHEAD * self.nodes.len() as u64
    }

    /// Adds an element at one end.
    pub fn push(&mut self, end: End, item: &[u8]) {
        let need = Pack::encoded_size(item.len());
        let node = match end {
            End::Head => self.nodes.front_mut(),
            End::Tail => self.nodes.back_mut(),
        };
        match (node, end) {
            (Some(node), End::Head) if node.size() + need <= NODE_BYTES => {
                Arc::make_mut(node).insert(0, item);
            }
            (Some(node), End::Tail) if node.size() + need <= NODE_BYTES => {
                Arc::make_mut(node).push(item);
            }
            (_, End::Head) => self.nodes.push_front(single_node(item)),
            (_, End::Tail) => self.nodes.push_back(single_node(item)),
        }
        self.len += 1;
        self.bytes += need as u64;
    }

    /// Takes the element at one end.
    pub fn pop(&mut self, end: End) -> Option<Box<[u8]>> {
        let node = match end {
            End::Head => self.nodes.front_mut(),
            End::Tail => self.nodes.back_mut(),
        }?;
        let item = match end {
            End::Head => node.iter().next(),
            End::Tail => node.iter().next_back(),
        }?;
        let (from, to, bytes) = (item.from, item.to, Box::from(item.bytes));
        if node.len() == 1 {
            match end {
                End::Head => self.nodes.pop_front(),
                End::Tail => self.nodes.pop_back(),
            };
        } else {
            Arc::make_mut(node).remove(from, to, 1);
        }
        self.len -= 1;
        self.bytes -= (to - from) as u64;
        Some(bytes)
    }

    /// Element number `index`, from 0.
    pub fn get(&self, index: usize) -> Option<&[u8]> {
        self.range(index, index.checked_add(1)?).next()
    }

    /// Replaces the element at `index`. Returns `false` if it is out of range.
    pub fn set(&mut self, index: usize, item: &[u8]) -> bool {
        if index >= self.len {
            return false;
        }
        let (at, within) = self.locate(index);
        let node = Arc::make_mut(&mut self.nodes[at]);
        let old = node.size();
        let from = node.offset_of(within);
        let to = node.offset_of(within + 1);
        node.replace(from, to, item);
        self.bytes = self.bytes - old as u64 + node.size() as u64;
        self.split_if_full(at);
        true
    }

    /// Inserts an element before `index`, or at the end.
    pub fn insert(&mut self, index: usize, item: &[u8]) {
        if index == 0 {
            return self.push(End::Head, item);
        }
        if index >= self.len {
            return self.push(End::Tail, item);
        }
        let (at, within) = self.locate(index);
        let node = Arc::make_mut(&mut self.nodes[at]);
        let offset = node.offset_of(within);
        node.insert(offset, item);
        self.len += 1;
        self.bytes += Pack::encoded_size(item.len()) as u64;
        self.split_if_full(at);
    }

    /// Removes up to `max` elements equal to `item`, starting at `end`. Returns the number removed.
    pub fn remove(&mut self, item: &[u8], max: usize, end: End) -> usize {
        let mut total = 0;
        for step in 0..self.nodes.len() {
            let at = match end {
                End::Head => step,
                End::Tail => self.nodes.len() - 1 - step,
            };
            if !self.nodes[at].iter().any(|entry| entry.bytes == item) {
                continue;
            }
            let node = Arc::make_mut(&mut self.nodes[at]);
            let (retained, removed) = without(node, item, max - total, end);
            self.bytes -= (node.size() - retained.size()) as u64;
            total += removed;
            *node = retained;
            if total == max {
                break;
            }
        }
        self.nodes.retain(|node| node.len() > 0);
        self.len -= total;
        total
    }

    /// Keeps only the elements in `from..to`.
    pub fn trim(&mut self, from: usize, to: usize) {
        let to = to.min(self.len);
        if from >= to {
            *self = Self::default();
            return;
        }
        self.remove_from_end(End::Tail, self.len - to);
        self.remove_from_end(End::Head, from);
    }

    /// All elements, first to last.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &[u8]> + '_ {
        self.nodes.iter().flat_map(|node| node.iter()).map(|item| item.bytes)
    }

    /// The elements in `from..to`.
    pub fn range(&self, from: usize, to: usize) -> impl Iterator<Item = &[u8]> + '_ {
        let to = to.min(self.len);
        let from = from.min(to);
        let (at, within) = if from < self.len { self.locate(from) } else { (0, 0) };
        let nodes = self.nodes.range(at.min(self.nodes.len())..);
        nodes.flat_map(|node| node.iter()).map(|item| item.bytes).skip(within).take(to - from)
    }

    /// Hashes the contents.
    pub(super) fn hash_into(&self, hash: &mut Digest) {
        hash.number(1);
        for item in self.iter() {
            hash.bytes(item);
        }
    }

    /// The node that holds the element at `index`, which must exist, and the position in that node.
    fn locate(&self, index: usize) -> (usize, usize) {
        if index <= self.len / 2 {
            let mut rest = index;
            for (at, node) in self.nodes.iter().enumerate() {
                if rest < node.len() {
                    return (at, rest);
                }
                rest -= node.len();
            }
        }
        let mut after = self.len.saturating_sub(index);
        for (at, node) in self.nodes.iter().enumerate().rev() {
            if after <= node.len() {
                return (at, node.len() - after);
            }
            after -= node.len();
        }
        (0, 0)
    }

    /// Splits a node in half if it is too large.
    fn split_if_full(&mut self, at: usize) {
        let node = &mut self.nodes[at];
        if node.size() <= NODE_BYTES || node.len() == 1 {
            return;
        }
        let half = node.len() / 2;
        let tail = Arc::make_mut(node).split_off(half);
        self.nodes.insert(at + 1, Arc::new(tail));
    }

    fn remove_from_end(&mut self, end: End, count: usize) {
        let mut left = count;
        while left > 0 {
            let node = match end {
                End::Head => self.nodes.front_mut(),
                End::Tail => self.nodes.back_mut(),
            };
            let Some(node) = node else { break };
            let (size, items) = (node.size(), node.len());
            if items <= left {
                match end {
                    End::Head => self.nodes.pop_front(),
                    End::Tail => self.nodes.pop_back(),
                };
                left -= items;
                self.len -= items;
                self.bytes -= size as u64;
                continue;
            }
            let node = Arc::make_mut(node);
            match end {
                End::Head => *node = node.split_off(left),
                End::Tail => drop(node.split_off(items - left)),
            }
            self.len -= left;
            self.bytes -= (size - node.size()) as u64;
            left = 0;
        }
    }
}

fn single_node(item: &[u8]) -> Arc<Pack> {
    let mut node = Pack::default();
    node.push(item);
    Arc::new(node)
}

/// Copies a node without up to `max` elements equal to `item`. Also returns the number removed.
fn without(node: &Pack, item: &[u8], max: usize, end: End) -> (Pack, usize) {
    let matches = node.iter().filter(|entry| entry.bytes == item).count();
    let (skip, removed) = match end {
        End::Head => (0, matches.min(max)),
        End::Tail => (matches.saturating_sub(max), matches.min(max)),
    };
    let (mut retained, mut seen) = (Pack::default(), 0);
    for entry in node.iter() {
        if entry.bytes == item {
            seen += 1;
            if seen > skip && seen <= skip + removed {
                continue;
            }
        }
        retained.push(entry.bytes);
    }
    (retained, removed)
}
