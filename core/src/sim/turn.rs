//! The state of a world, and the handling of one event.
//!
//! [`State`] is all that a run consists of at one moment, so a clone of it is a checkpoint; a
//! [`Turn`] borrows it together with what is *not* part of the run: the records for the viewer, and
//! the outbox.

use alloc::vec::Vec;

use litemap::LiteMap;

use super::{
    HostIdx, Plan, What,
    check::Checks,
    digest::Digest,
    host::Host,
    net::Net,
    operator::Operator,
    queue::{Event, Queue},
    replicated_writes::Copies,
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
    pub operator: Operator,
    /// The running cluster manager.
    pub program: Option<Program>,
    pub programs: u32,
    pub copies: Copies,
    pub checks: Checks,
    /// The machine that has, or last had, each node ID.
    pub names: LiteMap<NodeId, HostIdx>,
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
    pub s: &'a mut State,
    pub rec: &'a mut Recorder,
    pub out: &'a mut Outbox,
    /// The record that caused the current event.
    pub cause: Option<u64>,
    /// The message being handled has led to a decision.
    pub carrying: bool,
}

impl Turn<'_> {
    /// Carries out one event; false if it turned out to be outdated.
    pub(super) fn happen(&mut self, event: Event) -> bool {
        match event {
            Event::Wake { host, life: generation } => self.wake(host, generation),
            Event::Arrive { conn, lane, parcel: packet } => self.arrive(conn, lane, packet),
            Event::DialAgain { conn, attempt } => {
                self.dial_again(conn, attempt);
                false
            }
            Event::Synced { host, life: generation } => self.synced(host, generation),
            Event::Wrote { host, life: generation } => self.wrote(host, generation),
            Event::Job { n } => self.go_on_with(n),
            Event::AppTick { app } => {
                self.app_tick(app);
                true
            }
            Event::AppTimeout { app, request } => self.app_timeout(app, request),
            Event::Program { turn: wait_id } => self.program_wakes(wait_id),
        }
    }

    /// Adds a record if recording is on, and returns its sequence number.
    pub(super) fn record(
        &mut self,
        host: Option<HostIdx>,
        what: impl FnOnce() -> What,
    ) -> Option<u64> {
        self.rec.push(self.s.now, host, self.cause, what)
    }
}
