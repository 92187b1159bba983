//! Clients blocked on keys by BLPOP and similar commands.
//!
//! The clients of each key are served first come, first served.

use alloc::{collections::BTreeMap, sync::Arc, vec::Vec};

use crate::{fnv::Fnv, id::ClientId, time::Instant};

/// The request of a blocked client.
#[derive(Clone, Debug)]
pub(crate) struct BlockedRequest {
    /// The command, which is retried when a key becomes ready.
    pub args: Vec<Vec<u8>>,
    pub keys: Vec<Arc<[u8]>>,
    pub database: u32,
    /// The deadline; [`Instant::NEVER`] without a timeout.
    pub until: Instant,
    /// The reply is suppressed by CLIENT REPLY.
    pub skip_reply: bool,
}

/// All clients that wait for keys.
#[derive(Clone, Debug, Default)]
pub(crate) struct Blocked {
    clients: BTreeMap<ClientId, BlockedRequest>,
    queues: BTreeMap<Arc<[u8]>, Vec<ClientId>>,
    /// Keys with blocked clients that have been written, in order, each with its database.
    ready: Vec<(u32, Arc<[u8]>)>,
}

impl Blocked {
    pub fn is_empty(&self) -> bool {
        self.clients.is_empty()
    }

    /// The number of blocked clients.
    pub fn len(&self) -> usize {
        self.clients.len()
    }

    /// Blocks a client, at the back of the queue of each key.
    pub fn add(&mut self, client: ClientId, request: BlockedRequest) {
        self.remove(client);
        for key in &request.keys {
            let queue = self.queues.entry(Arc::clone(key)).or_default();
            if !queue.contains(&client) {
                queue.push(client);
            }
        }
        self.clients.insert(client, request);
    }

    /// Unblocks a client.
    pub fn remove(&mut self, client: ClientId) -> Option<BlockedRequest> {
        if self.is_empty() {
            return None;
        }
        let request = self.clients.remove(&client)?;
        for key in &request.keys {
            if let Some(queue) = self.queues.get_mut(key) {
                queue.retain(|other| *other != client);
                if queue.is_empty() {
                    self.queues.remove(key);
                }
            }
        }
        Some(request)
    }

    /// Marks a written key as ready, if any client is blocked on it.
    pub fn signal_ready(&mut self, database: u32, key: &[u8]) {
        if !self.is_empty()
            && self.queues.contains_key(key)
            && !self.ready.iter().any(|ready| ready.0 == database && *ready.1 == *key)
        {
            self.ready.push((database, Arc::from(key)));
        }
    }

    /// The keys of `database` on which clients are blocked.
    pub fn keys_of(&self, database: u32) -> Vec<Arc<[u8]>> {
        let requests = self.clients.values().filter(|request| request.database == database);
        requests.flat_map(|request| request.keys.iter().cloned()).collect()
    }

    /// Whether any key is ready.
    pub fn has_ready(&self) -> bool {
        !self.ready.is_empty()
    }

    /// The keys that were written since the last call, in order.
    pub fn take_ready(&mut self) -> Vec<(u32, Arc<[u8]>)> {
        core::mem::take(&mut self.ready)
    }

    /// The clients blocked on a key, in order.
    pub fn clients_on(&self, database: u32, key: &[u8]) -> Vec<ClientId> {
        let in_database = |client: &&ClientId| {
            self.clients.get(client).is_some_and(|request| request.database == database)
        };
        self.queues.get(key).into_iter().flatten().filter(in_database).copied().collect()
    }

    pub fn get(&self, client: ClientId) -> Option<&BlockedRequest> {
        self.clients.get(&client)
    }

    pub fn iter(&self) -> impl Iterator<Item = (ClientId, &BlockedRequest)> {
        self.clients.iter().map(|(client, request)| (*client, request))
    }

    /// The number of blocked clients that have a timeout.
    pub fn count_with_timeout(&self) -> usize {
        self.clients.values().filter(|request| request.until != Instant::NEVER).count()
    }

    /// The earliest deadline.
    pub fn deadline(&self) -> Instant {
        if self.is_empty() {
            return Instant::NEVER;
        }
        self.clients.values().map(|request| request.until).min().unwrap_or(Instant::NEVER)
    }

    /// Adds this state to the node's digest.
    pub fn hash_into(&self, hash: &mut Fnv) {
        for (client, request) in &self.clients {
            hash.u64(client.0);
            hash.u64(request.until.as_micros());
            request.args.iter().for_each(|arg| hash.bytes(arg));
        }
        for client in self.queues.values().flatten() {
            hash.u64(client.0);
        }
    }
}
