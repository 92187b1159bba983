//! Transaction state: commands queued since MULTI, and watched keys.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
    vec::Vec,
};

use super::add_client;
use crate::id::ClientId;

/// An open transaction.
#[derive(Clone, Debug, Default)]
pub(crate) struct Transaction {
    /// The arguments of each queued command.
    pub queue: Vec<Vec<Vec<u8>>>,
    /// A command was refused: EXEC will run nothing.
    pub failed: bool,
    /// The union of the commands' flags.
    pub any_flags: u32,
    /// The intersection of the commands' flags; meaningless while the queue is empty.
    pub all_flags: u32,
    /// The total size of the arguments, which is limited.
    pub bytes: usize,
}

impl Transaction {
    /// Appends a command that has these flags.
    pub fn push(&mut self, flags: u32, args: &[&[u8]]) {
        self.any_flags |= flags;
        self.all_flags = if self.queue.is_empty() { flags } else { self.all_flags & flags };
        self.bytes += args.iter().map(|arg| arg.len()).sum::<usize>();
        self.queue.push(args.iter().map(|arg| arg.to_vec()).collect());
    }
}

/// A key that a client watches.
#[derive(Clone, Debug)]
pub(crate) struct Watch {
    pub key: Arc<[u8]>,
    pub database: u32,
    pub initial: KeyState,
}

/// The state of a key at the time of WATCH.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum KeyState {
    /// Missing: only its creation is a change.
    Absent,
    Live,
    /// Expired but not yet deleted: its deletion is not a change.
    Expired,
}

/// The clients that watch each key.
#[derive(Clone, Debug, Default)]
pub(crate) struct Watchers {
    keys: BTreeMap<Arc<[u8]>, BTreeSet<ClientId>>,
}

impl Watchers {
    pub fn is_empty(&self) -> bool {
        self.keys.is_empty()
    }

    /// Adds a watcher. Returns the key name, which all its watchers share.
    pub fn add(&mut self, key: &[u8], client: ClientId) -> Arc<[u8]> {
        add_client(&mut self.keys, key, client)
    }

    /// Removes a watcher.
    pub fn remove(&mut self, key: &[u8], client: ClientId) {
        let Some(clients) = self.keys.get_mut(key) else { return };
        clients.remove(&client);
        if clients.is_empty() {
            self.keys.remove(key);
        }
    }

    /// The clients that watch `key`.
    pub fn clients_on(&self, key: &[u8]) -> Vec<ClientId> {
        self.keys.get(key).into_iter().flatten().copied().collect()
    }

    /// All watching clients, once per watched key.
    pub fn clients(&self) -> Vec<ClientId> {
        self.keys.values().flatten().copied().collect()
    }
}
