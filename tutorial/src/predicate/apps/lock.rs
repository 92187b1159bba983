//! The counters and events of the lock. `lock(7002).value` is the lock's value on a server, or `nil`.

use slotscope_core::sim::{
    World,
    apps::lock::{HolderStatus, LockEvent, LockFailure},
};

use super::{Counters, Ports, RawEvent, Topic, Value};

pub(super) const TOPIC: Topic = Topic {
    name: "lock",
    fields: &[
        "holders",
        "acquired",
        "double_holders",
        "accepted",
        "refused",
        "late_accepted",
        "late_refused",
        "holding",
        "token",
        "value",
    ],
    events: &[
        ("LockReply", &["app", "server", "command", "text"]),
        ("LockAcquired", &["app", "token", "servers"]),
        ("LockFailed", &["app", "reason"]),
        ("LockReleased", &["app"]),
        ("DoubleHolder", &["app", "other"]),
        ("StoreWrite", &["app", "token", "accepted", "late"]),
    ],
    capture,
};

fn capture(world: &World) -> Vec<Counters> {
    let lock = world.lock();
    let totals = [
        ("holders", lock.counters.holders),
        ("acquired", lock.counters.acquired),
        ("double_holders", lock.counters.double_holders),
        ("accepted", lock.counters.accepted),
        ("refused", lock.counters.refused),
        ("late_accepted", lock.counters.late_accepted),
        ("late_refused", lock.counters.late_refused),
    ];
    let values = totals.map(|(name, count)| (name, Value::count(count))).into();
    let mut all = vec![Counters { subject: None, values }];
    if lock.holders.is_empty() {
        return all;
    }
    all.extend(lock.holders.iter().map(|holder| Counters {
        subject: Some(text(holder.name)),
        values: if let HolderStatus::Holding { token, .. } = holder.status {
            vec![("holding", Value::flag(true)), ("token", token_value(token))]
        } else {
            vec![("holding", Value::flag(false))]
        },
    }));
    let ports = world.ports();
    all.extend(world.lock_servers().iter().map(|server| Counters {
        subject: Some(Value::port(ports.get(usize::from(server.host.0)).copied())),
        values: vec![("value", text(server.value.as_deref().unwrap_or("nil")))],
    }));
    all
}

pub(super) fn event(event: &LockEvent, ports: Ports<'_>) -> Option<RawEvent> {
    Some(match event {
        LockEvent::Replied(exchange) => {
            let command = Value::Text(exchange.args.join(" "));
            let reply =
                exchange.result.as_ref().map_or(Value::Unknown, |it| Value::Text(it.to_text()));
            ("LockReply", vec![text(&exchange.app), ports.host(exchange.server), command, reply])
        }
        LockEvent::Acquired { app, token, servers } => {
            ("LockAcquired", vec![text(app), token_value(*token), Value::count(*servers as u64)])
        }
        LockEvent::Failed { app, reason } => ("LockFailed", vec![text(app), failure(*reason)]),
        LockEvent::Released { app } => ("LockReleased", vec![text(app)]),
        LockEvent::DoubleHolder { app, other } => ("DoubleHolder", vec![text(app), text(other)]),
        LockEvent::Wrote(write) => {
            let [accepted, late] = [write.is_accepted, write.is_late].map(Value::flag);
            ("StoreWrite", vec![text(&write.app), token_value(write.token), accepted, late])
        }
        _ => return None,
    })
}

fn text(text: &str) -> Value {
    Value::Text(text.to_owned())
}

fn token_value(token: Option<u64>) -> Value {
    token.map_or(Value::Unknown, Value::count)
}

const fn failure(reason: LockFailure) -> Value {
    Value::Word(match reason {
        LockFailure::Taken => "taken",
        LockFailure::Unavailable => "unavailable",
        LockFailure::Unconfirmed => "unconfirmed",
        LockFailure::NoMajority { .. } => "no_majority",
        LockFailure::TooSlow => "too_slow",
        LockFailure::Lost => "lost",
        _ => return Value::Unknown,
    })
}
