//! The state of a world, and the handling of one event.
//!
//! [`State`] is all that a run consists of at one moment, so a clone of it is a checkpoint; a
//! [`Turn`] borrows it together with what is *not* part of the run: the records for the viewer, and
//! the outbox.

use alloc::vec::Vec;

use litemap::LiteMap;

use super::{
    HostIdx, Plan, What,
    apps::{
        Applications, load::LoadState, lock::LockState, pipeline::PipelineState,
        reader::ReaderState, subscriber::SubscriberState,
    },
    check::Checks,
    digest::Digest,
    host::Host,
    net::Net,
    operator::Operator,
    queue::{Event, Queue},
    replicated_writes::PendingWrites,
    sync::SyncState,
    terminal::Program,
    time_travel::Recorder,
    workload::App,
};
use crate::{config::Config, id::NodeId, io::Outbox, time::Instant};

/// A world at one moment.
#[derive(Clone, Debug)]
pub(super) struct State {
    pub now: Instant,
    pub queue: Queue,
    pub hosts: Vec<Host>,
    pub net: Net,
    pub apps: Vec<App>,
    /// The connections and timers of the named applications.
    pub applications: Applications,
    pub lock: LockState,
    pub reader: ReaderState,
    pub load: LoadState,
    pub pipeline: PipelineState,
    pub subscriber: SubscriberState,
    pub sync: SyncState,
    pub operator: Operator,
    /// The running cluster manager.
    pub program: Option<Program>,
    /// Increases whenever a program ends or starts to wait, so that outdated events are recognised.
    pub last_wait_id: u32,
    pub pending_writes: PendingWrites,
    pub checks: Checks,
    /// The machine that has, or last had, each node ID.
    pub hosts_by_id: LiteMap<NodeId, HostIdx>,
    /// Everything that went into nodes and came out of them, as a running hash.
    pub trace: Digest,
    /// Entries of the journal that have been carried out.
    pub applied: usize,
}

impl State {
    pub(super) fn digest(&self) -> u64 {
        let mut digest = self.trace;
        digest.word(self.now.as_micros());
        self.queue.digest(&mut digest);
        for host in &self.hosts {
            host.digest(&mut digest);
        }
        self.net.digest(&mut digest);
        for app in &self.apps {
            app.digest(&mut digest);
        }
        self.applications.digest(&mut digest);
        self.sync.digest(&mut digest);
        self.operator.digest(&mut digest);
        if let Some(program) = &self.program {
            program.digest(&mut digest);
        }
        digest.finish()
    }
}

/// The state that one event may change.
pub(super) struct Turn<'a> {
    pub plan: &'a Plan,
    pub config: &'a Config,
    pub state: &'a mut State,
    pub recorder: &'a mut Recorder,
    pub out: &'a mut Outbox,
    /// The record that caused the current event.
    pub cause: Option<u64>,
    /// The message being handled has led to a decision.
    pub has_changed_view: bool,
}

impl Turn<'_> {
    /// Carries out one event; false if it turned out to be outdated.
    pub(super) fn handle(&mut self, event: Event) -> bool {
        match event {
            Event::Wake { host, generation } => self.wake(host, generation),
            Event::Arrive { conn, lane, packet } => self.arrive(conn, lane, packet),
            Event::DialAgain { conn, attempt } => {
                self.dial_again(conn, attempt);
                false
            }
            Event::ImageWritten { host, generation } => self.on_image_written(host, generation),
            Event::DataWritten { host, generation } => self.on_data_written(host, generation),
            Event::Transfer { conn } => self.on_transfer_due(conn),
            Event::Job { n } => self.step_job(n),
            Event::AppTick { app } => {
                self.app_tick(app);
                true
            }
            Event::AppTimeout { app, request } => self.app_timeout(app, request),
            Event::Program { wait_id } => self.wake_program(wait_id),
            Event::ServerFree { host } => self.on_server_free(host),
            Event::Application { app, generation, due } => {
                self.on_application_due(app, generation, due)
            }
        }
    }

    /// Adds an event if recording is on.
    pub(super) fn record_event(
        &mut self,
        host: Option<HostIdx>,
        event: impl FnOnce() -> super::Event,
    ) {
        self.recorder.push_event(self.state.now, host, event);
    }

    /// Adds a record if recording is on, and returns its sequence number.
    pub(super) fn record(
        &mut self,
        host: Option<HostIdx>,
        what: impl FnOnce() -> What,
    ) -> Option<u64> {
        self.recorder.push(self.state.now, host, self.cause, what)
    }
}
