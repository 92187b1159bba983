//! The counters and events of publishers and subscribers.
//!
//! ```text
//! L: subscriber.missed == 2         L: subscriber("S").received > 0
//! L: subscriber.bus_messages == 5   (of PUBLISH; those of SPUBLISH are sharded_bus_messages)
//! T: saw Published{number:1, receivers:0} before Received{app:"S", number:1}
//! ```

use slotscope_core::sim::{
    World,
    apps::subscriber::{SubscriberEvent, SubscriberView},
};

use super::{Counters, Ports, RawEvent, Topic, Value};

pub(super) const TOPIC: Topic = Topic {
    name: "subscriber",
    fields: &["received", "missed", "bus_messages", "sharded_bus_messages"],
    events: &[
        ("Published", &["app", "number", "receivers"]),
        ("Subscribed", &["app", "node"]),
        ("Unsubscribed", &["app", "node"]),
        ("Received", &["app", "number"]),
    ],
    capture,
};

fn capture(world: &World) -> Vec<Counters> {
    let view = world.pub_sub();
    let sums = |subject, all: &[SubscriberView]| {
        let values = vec![
            ("received", Value::count(all.iter().map(|it| it.received).sum())),
            ("missed", Value::count(all.iter().map(|it| it.missed).sum())),
            ("bus_messages", Value::count(view.plain.messages)),
            ("sharded_bus_messages", Value::count(view.sharded.messages)),
        ];
        Counters { subject, values }
    };
    let each =
        view.subscribers.chunks(1).map(|one| sums(Some(Value::Text(one[0].name.clone())), one));
    each.chain([sums(None, &view.subscribers)]).collect()
}

pub(super) fn event(event: &SubscriberEvent, ports: Ports<'_>) -> Option<RawEvent> {
    Some(match event.clone() {
        SubscriberEvent::Published { app, number, receivers } => {
            ("Published", vec![Value::Text(app), Value::count(number), Value::Int(receivers?)])
        }
        SubscriberEvent::Subscribed { app, server } => {
            ("Subscribed", vec![Value::Text(app), ports.host(server)])
        }
        SubscriberEvent::Disconnected { app, server } => {
            ("Unsubscribed", vec![Value::Text(app), ports.host(server)])
        }
        SubscriberEvent::Received { app, number } => {
            ("Received", vec![Value::Text(app), Value::count(number)])
        }
        _ => return None,
    })
}
