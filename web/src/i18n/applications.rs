//! Sentences about the operations and events of named applications and resyncs.

use slotscope_core::sim::{
    Event, HostIdx, Operation,
    apps::{
        AppEvent, AppOperation,
        lock::LockEvent,
        pipeline::{CommandOutcome, PipelineEvent},
        subscriber::SubscriberEvent,
    },
    sync::{SyncEvent, SyncOutcome},
};

use super::{Messages, reason::describe_action};
use crate::{source::picture::Picture, t};

/// Describes an operation in a few words, or else by the beginning of its terminal line.
#[must_use]
pub fn describe_operation(w: &Messages, picture: &Picture, operation: &Operation) -> String {
    match operation {
        Operation::Action(action) => describe_action(w, picture, action),
        Operation::App(AppOperation::Pause { app, .. }) => about(w, "app-event-paused", app),
        Operation::App(AppOperation::Resume { app }) => about(w, "app-event-resumed", app),
        Operation::App(AppOperation::Stop { app }) => about(w, "app-event-stopped", app),
        _ => {
            let ports: Vec<u16> = picture.hosts.iter().map(|host| host.port).collect();
            let line = operation.to_line(&ports);
            let words = if matches!(operation, Operation::Load(_)) { 2 } else { 3 };
            line.split(' ').take(words).collect::<Vec<_>>().join(" ")
        }
    }
}

/// Describes a notable event, if the Events tab lists its kind.
#[must_use]
pub fn describe_event(w: &Messages, picture: &Picture, event: &Event) -> Option<String> {
    let port = |host: &HostIdx| picture.port(*host).to_string();
    Some(match event {
        Event::App(AppEvent::Started { app }) => about(w, "app-event-started", app),
        Event::App(AppEvent::Paused { app }) => about(w, "app-event-paused", app),
        Event::App(AppEvent::Resumed { app }) => about(w, "app-event-resumed", app),
        Event::App(AppEvent::Stopped { app }) => about(w, "app-event-stopped", app),
        Event::Lock(LockEvent::Acquired { app, .. }) => about(w, "app-event-acquired", app),
        Event::Lock(LockEvent::Released { app }) => about(w, "app-event-released", app),
        Event::Lock(LockEvent::Failed { app, .. }) => about(w, "app-event-lock-lost", app),
        Event::Lock(LockEvent::DoubleHolder { app, other }) => {
            t!(w, "app-event-double-holder", app = app.as_str(), other = other.as_str())
        }
        Event::Lock(LockEvent::Wrote(write)) => {
            let id = if write.is_accepted {
                "app-event-late-accepted"
            } else {
                "app-event-late-refused"
            };
            about(w, id, &write.app)
        }
        Event::Reader(read) => {
            t!(w, "app-event-stale", app = read.app.as_str(), port = port(&read.step.server))
        }
        Event::Pipeline(PipelineEvent::Result { app, server, outcome, .. }) => {
            let is_unknown = *outcome == CommandOutcome::Unknown;
            let id = if is_unknown { "app-event-unknown" } else { "app-event-not-run" };
            t!(w, id, app = app.as_str(), port = port(server))
        }
        Event::Subscriber(SubscriberEvent::Subscribed { app, server }) => {
            t!(w, "app-event-subscribed", app = app.as_str(), port = port(server))
        }
        Event::Subscriber(SubscriberEvent::Disconnected { app, server }) => {
            t!(w, "app-event-disconnected", app = app.as_str(), port = port(server))
        }
        Event::Subscriber(SubscriberEvent::Missed { app, count }) => {
            t!(w, "app-event-missed", app = app.as_str(), n = *count)
        }
        Event::Sync(SyncEvent::Started { master, replica, is_full, .. }) => {
            let id = if *is_full { "app-event-full-resync" } else { "app-event-partial-resync" };
            t!(w, id, master = port(master), replica = port(replica))
        }
        Event::Sync(SyncEvent::Ended { master, replica, outcome, .. }) => {
            let id = match outcome {
                SyncOutcome::Done => "app-event-resync-done",
                SyncOutcome::Overflow => "app-event-resync-overflow",
                _ => "app-event-resync-interrupted",
            };
            t!(w, id, master = port(master), replica = port(replica))
        }
        _ => return None,
    })
}

fn about(w: &Messages, id: &str, app: &str) -> String {
    t!(w, id, app = app)
}
