//! Pub/Sub subscriptions to channels, patterns and shard channels.
//!
//! Names are sorted, so that no listing depends on hash order. Shard channels are grouped by slot,
//! so that the subscribers of a migrated slot are found without a scan.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
    vec::Vec,
};

use super::add_client;
use crate::{
    id::ClientId,
    slot::{Slot, key_slot},
};

/// The three kinds of subscription.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Kind {
    /// SUBSCRIBE.
    Channel,
    /// PSUBSCRIBE.
    Pattern,
    /// SSUBSCRIBE.
    Shard,
}

type Name = Arc<[u8]>;
type Subscribers = BTreeMap<Name, BTreeSet<ClientId>>;

/// All subscriptions of a node's clients.
#[derive(Clone, Debug, Default)]
pub(crate) struct PubSub {
    channels: Subscribers,
    patterns: Subscribers,
    shards: BTreeMap<Slot, Subscribers>,
    clients: BTreeMap<ClientId, Subscriptions>,
}

/// The subscriptions of one client.
#[derive(Clone, Debug, Default)]
struct Subscriptions {
    channels: BTreeSet<Name>,
    patterns: BTreeSet<Name>,
    shards: BTreeSet<Name>,
}

impl Subscriptions {
    const fn names(&mut self, kind: Kind) -> &mut BTreeSet<Name> {
        match kind {
            Kind::Channel => &mut self.channels,
            Kind::Pattern => &mut self.patterns,
            Kind::Shard => &mut self.shards,
        }
    }
}

impl PubSub {
    fn subscribers_mut(&mut self, kind: Kind, name: &[u8]) -> &mut Subscribers {
        match kind {
            Kind::Channel => &mut self.channels,
            Kind::Pattern => &mut self.patterns,
            Kind::Shard => self.shards.entry(key_slot(name)).or_default(),
        }
    }

    /// Subscribes a client, unless it is already subscribed.
    pub fn subscribe(&mut self, client: ClientId, kind: Kind, name: &[u8]) {
        let shared = add_client(self.subscribers_mut(kind, name), name, client);
        self.clients.entry(client).or_default().names(kind).insert(shared);
    }

    /// Unsubscribes a client. Returns `false` if it was not subscribed.
    pub fn unsubscribe(&mut self, client: ClientId, kind: Kind, name: &[u8]) -> bool {
        let Some(subs) = self.clients.get_mut(&client) else { return false };
        if !subs.names(kind).remove(name) {
            return false;
        }
        if subs.channels.is_empty() && subs.patterns.is_empty() && subs.shards.is_empty() {
            self.clients.remove(&client);
        }
        let subscribers = self.subscribers_mut(kind, name);
        if let Some(set) = subscribers.get_mut(name) {
            set.remove(&client);
            if set.is_empty() {
                subscribers.remove(name);
            }
        }
        if kind == Kind::Shard && self.subscribers_mut(kind, name).is_empty() {
            self.shards.remove(&key_slot(name));
        }
        true
    }

    /// Removes all subscriptions of a client.
    pub fn remove_client(&mut self, client: ClientId) {
        for kind in [Kind::Channel, Kind::Pattern, Kind::Shard] {
            for name in self.subscriptions(client, kind) {
                self.unsubscribe(client, kind, &name);
            }
        }
    }

    /// A client's subscriptions of one kind, sorted.
    pub fn subscriptions(&self, client: ClientId, kind: Kind) -> Vec<Arc<[u8]>> {
        let Some(subs) = self.clients.get(&client) else { return Vec::new() };
        let names = match kind {
            Kind::Channel => &subs.channels,
            Kind::Pattern => &subs.patterns,
            Kind::Shard => &subs.shards,
        };
        names.iter().cloned().collect()
    }

    /// A client's numbers of channel, pattern and shard channel subscriptions.
    pub fn counts(&self, client: ClientId) -> (usize, usize, usize) {
        self.clients
            .get(&client)
            .map_or((0, 0, 0), |subs| (subs.channels.len(), subs.patterns.len(), subs.shards.len()))
    }

    /// The subscribers of a channel, excluding pattern subscribers.
    pub fn channel_subscribers(&self, name: &[u8]) -> Vec<ClientId> {
        self.channels.get(name).into_iter().flatten().copied().collect()
    }

    /// The subscribers of a shard channel.
    pub fn shard_subscribers(&self, name: &[u8]) -> Vec<ClientId> {
        let subscribers = self.shards.get(&key_slot(name)).and_then(|names| names.get(name));
        subscribers.into_iter().flatten().copied().collect()
    }

    /// All patterns with their subscribers.
    pub fn patterns(&self) -> impl Iterator<Item = (&Arc<[u8]>, &BTreeSet<ClientId>)> {
        self.patterns.iter()
    }

    /// The number of patterns with subscribers.
    pub fn pattern_count(&self) -> usize {
        self.patterns.len()
    }

    /// The number of channels with subscribers.
    pub fn channel_count(&self) -> usize {
        self.channels.len()
    }

    /// The number of shard channels with subscribers.
    pub fn shard_count(&self) -> usize {
        self.shards.values().map(BTreeMap::len).sum()
    }

    /// The channels with subscribers.
    pub fn channels(&self) -> impl Iterator<Item = &Arc<[u8]>> {
        self.channels.keys()
    }

    /// The shard channels with subscribers.
    pub fn shard_channels(&self) -> impl Iterator<Item = &Arc<[u8]>> {
        self.shards.values().flat_map(BTreeMap::keys)
    }

    /// The number of subscribers of a channel.
    pub fn numsub(&self, name: &[u8]) -> usize {
        self.channels.get(name).map_or(0, BTreeSet::len)
    }

    /// The number of subscribers of a shard channel.
    pub fn shard_numsub(&self, name: &[u8]) -> usize {
        self.shards.get(&key_slot(name)).and_then(|names| names.get(name)).map_or(0, BTreeSet::len)
    }

    /// All shard channel subscriptions in a slot, sorted.
    pub fn slot_subscriptions(&self, slot: Slot) -> Vec<(Arc<[u8]>, ClientId)> {
        let subscribers = self.shards.get(&slot).into_iter().flatten();
        subscribers
            .flat_map(|(name, set)| set.iter().map(|client| (Arc::clone(name), *client)))
            .collect()
    }
}
