//! [`Event`]: what named applications and resyncs report.
//!
//! Events are kept beside the [`Record`](super::Record)s of a run. Both take their numbers from one
//! sequence, so they can be merged in order.

use super::{
    HostIdx, Operation,
    apps::{
        AppEvent, load::LoadEvent, lock::LockEvent, pipeline::PipelineEvent, reader::ReaderEvent,
        subscriber::SubscriberEvent,
    },
    sync::SyncEvent,
};
use crate::time::Instant;

/// Something that happened, for which [`What`](super::What) has no kind.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Event {
    /// An operation other than an [`Action`](super::Action) was carried out.
    Applied(Operation),
    /// An application of any kind started, paused, resumed or stopped.
    App(AppEvent),
    /// An event of a lock.
    Lock(LockEvent),
    /// An event of a replica reader.
    Reader(ReaderEvent),
    /// An event of an uneven load.
    Load(LoadEvent),
    /// An event of a pipeline.
    Pipeline(PipelineEvent),
    /// An event of a subscriber or a publisher.
    Subscriber(SubscriberEvent),
    /// An event of a resync.
    Sync(SyncEvent),
}

/// An [`Event`] with its time and place.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct EventRecord {
    /// Its position among all records and events of the run.
    pub seq: u64,
    /// World time.
    pub at: Instant,
    /// The machine, if the event concerns one.
    pub host: Option<HostIdx>,
    /// The event.
    pub event: Event,
}
