//! Publishers and subscribers, as a viewer sees them.

use alloc::{string::String, vec::Vec};

use super::{Channel, Delivery};
use crate::sim::{HostIdx, World};

/// How many messages of each subscriber a view lists.
const LATEST_MAX: usize = 16;

/// What a publisher or a subscriber has seen. `app` is its name.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
#[expect(missing_docs, reason = "the variants describe their fields")]
pub enum SubscriberEvent {
    /// A publisher got its reply: the number of receivers on that server, or `None` if it failed.
    Published { app: String, number: u64, receivers: Option<i64> },
    /// A server has confirmed a subscription.
    Subscribed { app: String, server: HostIdx },
    /// A subscription on this server has ended.
    Disconnected { app: String, server: HostIdx },
    /// The message with this number has arrived.
    Received { app: String, number: u64 },
    /// So many messages are missing before the one that has just arrived.
    Missed { app: String, count: u64 },
}

/// What published messages have cost on the cluster bus.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct BusTraffic {
    /// The number of bus messages.
    pub messages: u64,
    /// Their total size.
    pub bytes: u64,
}

/// One subscriber.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct SubscriberView {
    /// Its name.
    pub name: String,
    /// Its channel.
    pub channel: Channel,
    /// The server on which it believes that it is subscribed.
    pub server: Option<HostIdx>,
    /// How many messages have arrived.
    pub received: u64,
    /// How many messages it has [missed](Delivery::Missed).
    pub missed: u64,
    /// The latest messages by number, the oldest first.
    pub latest: Vec<(u64, Delivery)>,
}

/// Publish and subscribe in one world.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct PubSubView {
    /// The subscribers, including stopped ones.
    pub subscribers: Vec<SubscriberView>,
    /// The traffic of `PUBLISH`, by any client.
    pub plain: BusTraffic,
    /// The traffic of `SPUBLISH`, by any client.
    pub sharded: BusTraffic,
}

impl World {
    /// The subscribers, and the bus traffic of published messages.
    #[must_use]
    pub fn pub_sub(&self) -> PubSubView {
        let (applications, state) = (&self.state().applications, &self.state().subscriber);
        let subscribers = state.subscribers.iter().map(|(id, subscriber)| SubscriberView {
            name: applications.get(*id).name.clone(),
            channel: subscriber.channel.clone(),
            server: subscriber.subscription.map(|(server, _)| server),
            received: subscriber.deliveries.received,
            missed: subscriber.deliveries.missed(),
            latest: subscriber.deliveries.latest(LATEST_MAX).collect(),
        });
        PubSubView {
            subscribers: subscribers.collect(),
            plain: state.plain,
            sharded: state.sharded,
        }
    }
}
