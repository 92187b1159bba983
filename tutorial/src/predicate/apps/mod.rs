//! The counters and events of named applications and of resyncs, one module for each topic.
//!
//! ```text
//! L: lock.double_holders > 0       a counter of the whole topic (`S:` works too)
//! L: reader("A").stale == 0        a counter of one application; a port selects a server
//! T: saw LockAcquired{app:"B"}     an event
//! A: count(operation{"pause A"}) == 1      the operations whose line contains this text
//! ```
//!
//! Each module has a `TOPIC`, and a function `event` that returns the name of an event and its
//! values, in the order of [`Topic::events`].

mod hashing;
mod load;
mod lock;
mod pipeline;
mod reader;
mod subscriber;
mod sync;

use slotscope_core::sim::{Event, World, apps::AppEvent};

use super::{Ports, Value, trace::RawEvent};

/// What predicates can ask about one topic.
pub(super) struct Topic {
    /// The first word of its paths.
    pub name: &'static str,
    /// The names of all its counters.
    pub fields: &'static [&'static str],
    /// The name and the fields of each event.
    pub events: &'static [(&'static str, &'static [&'static str])],
    /// Reads the counters. It runs after every step of every lesson, so it has to be cheap.
    pub capture: fn(&World) -> Vec<Counters>,
}

/// The counters of one subject. A field that is left out is unknown.
#[derive(Clone, Debug)]
pub(super) struct Counters {
    /// An application's name as text, a server's port, or `None` for the whole topic.
    pub subject: Option<Value>,
    pub values: Vec<(&'static str, Value)>,
}

pub(super) const TOPICS: &[Topic] = &[
    hashing::TOPIC,
    lock::TOPIC,
    reader::TOPIC,
    load::TOPIC,
    pipeline::TOPIC,
    subscriber::TOPIC,
    sync::TOPIC,
];

/// Converts an event, if predicates have a name for it.
pub(super) fn event(event: &Event, ports: Ports<'_>) -> Option<RawEvent> {
    match event {
        Event::Applied(operation) => {
            Some(("operation", vec![Value::Text(operation.to_line(&ports.all()))]))
        }
        Event::App(event) => app_event(event),
        Event::Lock(event) => lock::event(event, ports),
        Event::Reader(event) => reader::event(event, ports),
        Event::Load(event) => load::event(event, ports),
        Event::Pipeline(event) => pipeline::event(event, ports),
        Event::Subscriber(event) => subscriber::event(event, ports),
        Event::Sync(event) => sync::event(event, ports),
        _ => None,
    }
}

fn app_event(event: &AppEvent) -> Option<RawEvent> {
    let (name, app) = match event {
        AppEvent::Started { app, .. } => ("AppStarted", app),
        AppEvent::Paused { app, .. } => ("AppPaused", app),
        AppEvent::Resumed { app, .. } => ("AppResumed", app),
        AppEvent::Stopped { app, .. } => ("AppStopped", app),
        _ => return None,
    };
    Some((name, vec![Value::Text(app.clone())]))
}
