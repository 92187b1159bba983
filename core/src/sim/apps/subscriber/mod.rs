//! Publishers of numbered messages, and subscribers that reconnect and count what they missed.
//!
//! ```text
//! subscriber start S [channel foo] [sharded yes] [server PORT] [retry 1s]   subscribes
//! subscriber publisher P [channel foo] [sharded yes] [server PORT] [every TIME]
//! subscriber publish P                                                      sends one message
//! ```
//!
//! Without a `server`, both use the master of the channel's slot. Without `every`, a publisher sends
//! only when it is told to. A subscriber checks its connection with `PING` every `retry`, and
//! subscribes again if it was lost.

mod deliveries;
mod operation;
mod view;

use alloc::{collections::BTreeMap, string::ToString as _};

pub use deliveries::Delivery;
pub use operation::{Channel, SubscriberOperation};
pub use view::{BusTraffic, PubSubView, SubscriberEvent, SubscriberView};

use self::deliveries::Deliveries;
use super::{AppId, AppKind, Application, Context, Input, Request, Response, Target};
use crate::{
    client::Value,
    cluster::bus::Kind,
    sim::{
        Event, HostIdx,
        world_state::{State, Turn},
    },
};

/// The tags of a subscriber's requests.
const SUBSCRIBE: u64 = 0;
const PING: u64 = 1;

/// All publishers and subscribers of a world.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct SubscriberState {
    publishers: BTreeMap<AppId, Publisher>,
    subscribers: BTreeMap<AppId, Subscriber>,
    /// The number of the last message of any publisher.
    last_number: u64,
    plain: BusTraffic,
    sharded: BusTraffic,
}

#[derive(Clone, Debug)]
struct Publisher {
    channel: Channel,
    every_ms: Option<u64>,
}

#[derive(Clone, Debug)]
struct Subscriber {
    channel: Channel,
    retry_ms: u64,
    /// The server and the connection of the subscription.
    subscription: Option<(HostIdx, Target)>,
    awaits_reply: bool,
    /// From its first subscription until it stops, it expects every message.
    expects_messages: bool,
    deliveries: Deliveries,
}

impl Application for SubscriberState {
    fn of(state: &mut State) -> &mut Self {
        &mut state.subscriber
    }

    fn handle(&mut self, cx: &mut Context<'_, '_>, input: Input) {
        if let Some(subscriber) = self.subscribers.get_mut(&cx.id()) {
            subscriber.handle(cx, input);
        } else if let Input::Timer(_) = input {
            self.publish(cx);
            self.schedule_message(cx);
        } else if let Input::Response(response) = input {
            self.on_published(cx, &response);
        }
    }
}

impl SubscriberState {
    /// Counts a bus message if it carries a published message.
    pub(in crate::sim) fn count_frame(&mut self, kind: Option<Kind>, bytes: usize) {
        if matches!(kind, Some(Kind::Publish | Kind::PublishShard)) {
            let traffic =
                if kind == Some(Kind::Publish) { &mut self.plain } else { &mut self.sharded };
            traffic.messages += 1;
            traffic.bytes += bytes as u64;
        }
    }

    fn schedule_message(&self, cx: &mut Context<'_, '_>) {
        if let Some(every_ms) = self.publishers.get(&cx.id()).and_then(|it| it.every_ms) {
            cx.set_timer(0, every_ms);
        }
    }

    fn publish(&mut self, cx: &mut Context<'_, '_>) {
        let Some(Publisher { channel, .. }) = self.publishers.get(&cx.id()) else { return };
        self.last_number += 1;
        for subscriber in self.subscribers.values_mut() {
            if subscriber.expects_messages && subscriber.channel.is_same(channel) {
                subscriber.deliveries.expect(self.last_number, cx.id());
            }
        }
        let command = if channel.is_sharded { "SPUBLISH" } else { "PUBLISH" };
        let args = [command, &channel.name, &self.last_number.to_string()];
        cx.send(self.last_number, Request::new(channel.target(), &args));
    }

    fn on_published(&mut self, cx: &mut Context<'_, '_>, response: &Response) {
        let receivers = response.result.as_ref().ok().and_then(Value::as_int);
        for subscriber in self.subscribers.values_mut() {
            subscriber.deliveries.on_published(response.tag, receivers.is_some());
        }
        let event = SubscriberEvent::Published { app: cx.name(), number: response.tag, receivers };
        record(cx, response.server, event);
    }
}

impl Subscriber {
    fn handle(&mut self, cx: &mut Context<'_, '_>, input: Input) {
        match input {
            Input::Timer(_) => self.keep_subscribed(cx),
            Input::Response(response) => {
                self.awaits_reply = false;
                if response.tag == SUBSCRIBE && matches!(response.result, Ok(Value::Array(_))) {
                    let (app, server) = (cx.name(), response.server);
                    self.subscription = Some((server, response.same_connection()));
                    self.expects_messages = true;
                    record(cx, server, SubscriberEvent::Subscribed { app, server });
                } else if response.result.is_err() {
                    self.on_disconnect(cx, response.server);
                }
            }
            Input::Push { server, items } => self.on_push(cx, server, &items),
            Input::Disconnected { server } => self.on_disconnect(cx, server),
            Input::Stopped => (self.subscription, self.expects_messages) = (None, false),
            Input::Paused | Input::Resumed => {}
        }
    }

    fn keep_subscribed(&mut self, cx: &mut Context<'_, '_>) {
        cx.set_timer(0, self.retry_ms);
        if core::mem::replace(&mut self.awaits_reply, true) {
            return;
        }
        let command = if self.channel.is_sharded { "SSUBSCRIBE" } else { "SUBSCRIBE" };
        let (tag, request) = match self.subscription {
            Some((_, connection)) => (PING, Request::new(connection, &["PING"])),
            None => {
                (SUBSCRIBE, Request::new(self.channel.target(), &[command, &self.channel.name]))
            }
        };
        cx.send(tag, request.subscription());
    }

    fn on_push(&mut self, cx: &mut Context<'_, '_>, server: HostIdx, items: &[Value]) {
        if items.first().and_then(Value::as_str) == Some("sunsubscribe") {
            return self.on_disconnect(cx, server);
        }
        // Other clients can publish anything on the channel.
        let Some(number) = items.last().and_then(|it| it.as_str()?.parse().ok()) else { return };
        let count = self.deliveries.on_received(number);
        if count > 0 {
            record(cx, server, SubscriberEvent::Missed { app: cx.name(), count });
        }
        record(cx, server, SubscriberEvent::Received { app: cx.name(), number });
    }

    fn on_disconnect(&mut self, cx: &mut Context<'_, '_>, server: HostIdx) {
        if self.subscription.take_if(|(host, _)| *host == server).is_some() {
            cx.close_subscriptions();
            record(cx, server, SubscriberEvent::Disconnected { app: cx.name(), server });
        }
    }
}

fn record(cx: &mut Context<'_, '_>, server: HostIdx, event: SubscriberEvent) {
    cx.record(Some(server), || Event::Subscriber(event));
}

impl Turn<'_> {
    pub(in crate::sim) fn apply_subscriber(&mut self, operation: &SubscriberOperation) {
        let id = match operation {
            SubscriberOperation::Start { app, .. } | SubscriberOperation::Publisher { app, .. } => {
                self.start_application(app, AppKind::Subscriber)
            }
            SubscriberOperation::Publish { app } => self.find_application(app, AppKind::Subscriber),
        };
        let Some(id) = id else { return };
        self.with_application(id, |state: &mut SubscriberState, cx| match operation.clone() {
            SubscriberOperation::Start { channel, retry_ms, .. } => {
                let mut subscriber = Subscriber {
                    channel,
                    retry_ms,
                    subscription: None,
                    awaits_reply: false,
                    expects_messages: false,
                    deliveries: Deliveries::default(),
                };
                subscriber.keep_subscribed(cx);
                state.publishers.remove(&id);
                state.subscribers.insert(id, subscriber);
            }
            SubscriberOperation::Publisher { channel, every_ms, .. } => {
                state.subscribers.remove(&id);
                state.publishers.insert(id, Publisher { channel, every_ms });
                state.schedule_message(cx);
            }
            SubscriberOperation::Publish { .. } => state.publish(cx),
        });
    }
}
