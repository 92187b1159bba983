//! Selects the notable [`Event`]s, and writes them as lines of a trace.

use alloc::{format, string::String};

use super::{
    Event, EventRecord, World,
    apps::{
        AppEvent,
        load::LoadEvent,
        lock::{LockEvent, LockFailure},
        pipeline::{CommandOutcome, PipelineEvent},
        reader::ReaderOutcome,
        subscriber::SubscriberEvent,
    },
    sync::SyncEvent,
};

impl Event {
    /// Whether it belongs in a summary of the run. Ordinary requests and replies do not.
    #[must_use]
    pub fn is_notable(&self) -> bool {
        self.describe(&[]).is_some()
    }

    /// Whether it says that a valid operation had no effect.
    #[must_use]
    pub const fn is_refusal(&self) -> bool {
        matches!(self, Self::App(AppEvent::Refused { .. }) | Self::Load(LoadEvent::FillRefused))
    }

    fn describe(&self, ports: &[u16]) -> Option<String> {
        Some(match self {
            Self::Applied(operation) => format!("do {}", operation.to_line(ports)),
            Self::App(AppEvent::Started { app }) => format!("{app} starts"),
            Self::App(AppEvent::Paused { app }) => format!("{app} pauses"),
            Self::App(AppEvent::Resumed { app }) => format!("{app} resumes"),
            Self::App(AppEvent::Stopped { app }) => format!("{app} stops"),
            Self::App(AppEvent::Refused { app, reason }) => format!("{app} refuses: {reason:?}"),
            Self::Lock(event) => describe_lock(event)?,
            Self::Reader(event) => {
                let ReaderOutcome::Read { is_stale: true, value } = &event.step.outcome else {
                    return None;
                };
                let value = value.as_deref().unwrap_or("nil");
                format!("{} reads stale {value} from {}", event.app, event.step.server)
            }
            Self::Load(LoadEvent::Filled { written, failed }) => {
                format!("fill ends: written={written} failed={failed}")
            }
            Self::Load(LoadEvent::FillRefused) => "fill refused: too much data".into(),
            Self::Pipeline(event) => describe_pipeline(event)?,
            Self::Subscriber(event) => describe_subscriber(event)?,
            Self::Sync(SyncEvent::Started { master, replica, is_full, bytes }) => {
                let kind = if *is_full { "full" } else { "partial" };
                format!("{replica} starts a {kind} resync from {master}: bytes={bytes}")
            }
            Self::Sync(SyncEvent::Ended { master, replica, outcome, .. }) => {
                format!("{replica} ends its resync from {master}: {outcome:?}")
            }
        })
    }
}

fn describe_lock(event: &LockEvent) -> Option<String> {
    Some(match event {
        LockEvent::Acquired { app, .. } => format!("{app} acquires the lock"),
        LockEvent::DoubleHolder { app, other } => format!("{app} and {other} both hold the lock"),
        LockEvent::Released { app } => format!("{app} releases the lock"),
        LockEvent::Failed { app, reason: LockFailure::Lost } => format!("{app} has lost the lock"),
        LockEvent::Wrote(write) if write.is_late => {
            format!("{} writes late: accepted={}", write.app, write.is_accepted)
        }
        LockEvent::Replied(_) | LockEvent::Failed { .. } | LockEvent::Wrote(_) => return None,
    })
}

fn describe_pipeline(event: &PipelineEvent) -> Option<String> {
    Some(match event {
        PipelineEvent::Result { app, key, server, outcome: CommandOutcome::Refused(_) } => {
            format!("{app} cannot increment {key} on {server}")
        }
        PipelineEvent::Result { app, key, server, outcome: CommandOutcome::Unknown } => {
            format!("{app} gets no reply about {key} from {server}")
        }
        PipelineEvent::Result { .. } => return None,
        PipelineEvent::ScanEnded { app, scan } => format!(
            "{app} ends its scan of {}: {:?} found={}",
            scan.server, scan.status, scan.found
        ),
    })
}

fn describe_subscriber(event: &SubscriberEvent) -> Option<String> {
    Some(match event {
        SubscriberEvent::Subscribed { app, server } => format!("{app} subscribes on {server}"),
        SubscriberEvent::Disconnected { app, server } => {
            format!("{app} loses its subscription on {server}")
        }
        SubscriberEvent::Missed { app, count } => format!("{app} has missed {count} messages"),
        SubscriberEvent::Published { .. } | SubscriberEvent::Received { .. } => return None,
    })
}

impl World {
    /// The line for an event, if it is notable. See [`World::line`].
    #[must_use]
    pub fn event_line(&self, record: &EventRecord) -> Option<String> {
        Some(format!("{} {}", record.at, record.event.describe(&self.ports())?))
    }
}
