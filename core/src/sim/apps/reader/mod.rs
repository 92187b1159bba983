//! An application that writes a key and reads it back, and counts its stale reads.
//!
//! It sets its key to `v1`, `v2` and so on, one command at a time. A read is stale if it returns
//! nil or an older value than the last acknowledged write. A lost write therefore makes reads from
//! a master stale too. The count assumes that nobody else changes the key, so a reader stops any
//! other reader of the same key.
//!
//! ```text
//! reader start R [key K] [from SOURCE] [wait N] [every 500ms]   writes and reads until it is stopped
//! reader open R [key K]                                         does only what the next lines say
//! reader write R                                                SET
//! reader wait R N                                               WAIT N, on the connection of the SET
//! reader read R [from SOURCE] [readonly no]                     GET
//! ```
//!
//! The key is `item:R` by default. A source is `replicas` (the default), `master` or a port. With
//! `wait N`, the application reads from the master whenever fewer than N replicas have confirmed.

mod operation;
mod view;

use alloc::{
    collections::{BTreeMap, VecDeque},
    format,
    string::{String, ToString},
    vec::Vec,
};

pub use operation::{ReadSource, ReaderOperation};
pub use view::{
    KeyCopy, ReaderCounts, ReaderEvent, ReaderOutcome, ReaderStep, ReaderView, ReplicaLink,
};

use super::{AppId, AppKind, AppRefusal, Application, Context, Input, Request, Response, Target};
use crate::{
    client::Value,
    sim::{
        Event,
        world_state::{State, Turn},
    },
    slot::key_slot,
};

/// How many finished commands a reader remembers, for the figure.
const HISTORY_MAX: usize = 16;

/// How many commands may wait for their turn. Further ones are refused.
pub const QUEUED_MAX: usize = 32;

/// The timeout of `WAIT`. A replica needs up to a second to reconnect after a repair.
const WAIT_MS: u64 = 2000;

/// All readers of a world.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct ReaderState {
    readers: BTreeMap<AppId, Reader>,
}

#[derive(Clone, Copy, Debug)]
enum Command {
    Write,
    Wait(u8),
    Read { from: ReadSource, is_readonly: bool },
}

/// What a reader repeats by itself.
#[derive(Clone, Copy, Debug)]
struct Cycle {
    from: ReadSource,
    wait: u8,
    every_ms: u64,
}

#[derive(Clone, Debug, Default)]
struct Reader {
    key: String,
    cycle: Option<Cycle>,
    in_flight: Option<Command>,
    queued: VecDeque<Command>,
    /// The version of the last write that was sent.
    written: u64,
    /// The version of the last acknowledged write.
    acked: Option<u64>,
    /// The connection of the last write.
    write_connection: Option<Target>,
    /// Whether a `WAIT` has fallen short since the last write.
    is_unconfirmed: bool,
    /// The newest version that a read has returned.
    newest_read: Option<u64>,
    counts: ReaderCounts,
    history: VecDeque<ReaderStep>,
}

impl Application for ReaderState {
    fn of(state: &mut State) -> &mut Self {
        &mut state.reader
    }

    fn handle(&mut self, cx: &mut Context<'_, '_>, input: Input) {
        let Some(reader) = self.readers.get_mut(&cx.id()) else { return };
        match input {
            Input::Timer(_) => reader.start_cycle(cx),
            Input::Response(response) => reader.on_response(cx, &response),
            Input::Push { .. }
            | Input::Disconnected { .. }
            | Input::Paused
            | Input::Resumed
            | Input::Stopped => {}
        }
    }
}

impl Reader {
    /// Starts the next cycle, unless the last one is still running.
    fn start_cycle(&mut self, cx: &mut Context<'_, '_>) {
        let Some(Cycle { from, wait, every_ms }) = self.cycle else { return };
        cx.set_timer(0, every_ms);
        if self.in_flight.is_none() {
            self.queued.push_back(Command::Write);
            self.queued.extend((wait > 0).then_some(Command::Wait(wait)));
            self.queued.push_back(Command::Read { from, is_readonly: true });
            self.send_next(cx);
        }
    }

    fn send_next(&mut self, cx: &mut Context<'_, '_>) {
        if self.in_flight.is_some() {
            return;
        }
        let Some(command) = self.queued.pop_front() else { return };
        self.in_flight = Some(command);
        let slot = key_slot(self.key.as_bytes());
        let master = Target::Master(slot);
        let get = |target| Request::new(target, &["GET", &self.key]);
        let request = match command {
            Command::Write => {
                self.written += 1;
                Request::new(master, &["SET", &self.key, &format!("v{}", self.written)])
            }
            Command::Wait(replicas) => {
                let args = ["WAIT", &replicas.to_string(), &WAIT_MS.to_string()];
                Request::new(self.write_connection.unwrap_or(master), &args).timeout_ms(2 * WAIT_MS)
            }
            Command::Read { .. } if self.cycle.is_some() && self.is_unconfirmed => get(master),
            Command::Read { from, is_readonly } => match from {
                ReadSource::Master => get(master),
                ReadSource::Replicas => get(Target::Replicas(slot)),
                ReadSource::Server(server) if is_readonly => get(Target::Server(server)).readonly(),
                ReadSource::Server(server) => get(Target::Server(server)),
            },
        };
        cx.send(0, request);
    }

    fn on_response(&mut self, cx: &mut Context<'_, '_>, response: &Response) {
        let Some(command) = self.in_flight.take() else { return };
        let outcome = match (&response.result, command) {
            (Err(failure), _) => ReaderOutcome::Failed(*failure),
            (Ok(Value::Error(text)), _) => {
                ReaderOutcome::Rejected { code: text.split(' ').next().unwrap_or_default().into() }
            }
            (Ok(_), Command::Write) => {
                self.acked = Some(self.written);
                self.write_connection = Some(response.same_connection());
                self.is_unconfirmed = false;
                self.counts.writes += 1;
                ReaderOutcome::Written { version: self.written }
            }
            (Ok(reply), Command::Wait(wanted)) => {
                let replicas = reply.as_int().and_then(|n| n.try_into().ok()).unwrap_or(0);
                ReaderOutcome::Confirmed { wanted, replicas }
            }
            (Ok(reply), Command::Read { .. }) => self.count_read(reply),
        };
        if let Command::Wait(wanted) = command {
            self.is_unconfirmed =
                !matches!(outcome, ReaderOutcome::Confirmed { replicas, .. } if replicas >= wanted);
        }
        let is_error = matches!(outcome, ReaderOutcome::Failed(_) | ReaderOutcome::Rejected { .. });
        self.counts.errors += u64::from(is_error);
        let number = self.history.back().map_or(1, |step| step.number + 1);
        let step = ReaderStep { number, server: response.server, outcome };
        let app = cx.name();
        cx.record(Some(step.server), || Event::Reader(ReaderEvent { app, step: step.clone() }));
        if self.history.len() == HISTORY_MAX {
            self.history.pop_front();
        }
        self.history.push_back(step);
        self.send_next(cx);
    }

    fn count_read(&mut self, reply: &Value) -> ReaderOutcome {
        let value = reply.as_bytes().map(view::shortened);
        let is_stale = is_older(value.as_deref(), self.acked);
        self.counts.reads += 1;
        self.counts.stale += u64::from(is_stale);
        self.counts.backwards += u64::from(is_older(value.as_deref(), self.newest_read));
        let own = value.as_deref().and_then(version_of).filter(|version| *version <= self.written);
        self.newest_read = self.newest_read.max(own);
        ReaderOutcome::Read { value, is_stale }
    }
}

fn version_of(value: &str) -> Option<u64> {
    value.strip_prefix('v')?.parse().ok()
}

/// Whether a value is from before `version`. One that no reader wrote has no known age.
fn is_older(value: Option<&str>, version: Option<u64>) -> bool {
    let Some(version) = version else { return false };
    value.is_none_or(|value| version_of(value).is_some_and(|found| found < version))
}

impl Turn<'_> {
    pub(in crate::sim) fn apply_reader(&mut self, operation: &ReaderOperation) {
        match *operation {
            ReaderOperation::Start { ref app, ref key, from, wait, every_ms } => {
                self.start_reader(app, key, Some(Cycle { from, wait, every_ms }));
            }
            ReaderOperation::Open { ref app, ref key } => self.start_reader(app, key, None),
            ReaderOperation::Write { ref app } => self.queue_for_reader(app, Command::Write),
            ReaderOperation::Wait { ref app, replicas } => {
                self.queue_for_reader(app, Command::Wait(replicas));
            }
            ReaderOperation::Read { ref app, from, is_readonly } => {
                self.queue_for_reader(app, Command::Read { from, is_readonly });
            }
        }
    }

    fn start_reader(&mut self, name: &str, key: &str, cycle: Option<Cycle>) {
        let Some(id) = self.start_application(name, AppKind::Reader) else { return };
        let earlier = self.state.reader.readers.iter().filter(|(_, reader)| reader.key == key);
        // Continue their numbers, or a value that they left on a replica would look new.
        let written = earlier.clone().map(|(_, reader)| reader.written).max().unwrap_or(0);
        let others: Vec<AppId> = earlier.map(|(other, _)| *other).filter(|it| *it != id).collect();
        for other in others {
            self.stop_application(other);
        }
        self.with_application(id, |state: &mut ReaderState, cx| {
            let mut reader = Reader { key: key.into(), cycle, written, ..Reader::default() };
            reader.start_cycle(cx);
            state.readers.insert(id, reader);
        });
    }

    fn queue_for_reader(&mut self, name: &str, command: Command) {
        let Some(id) = self.find_application(name, AppKind::Reader) else { return };
        self.with_application(id, |state: &mut ReaderState, cx| {
            let Some(reader) = state.readers.get_mut(&id) else { return };
            if reader.queued.len() < QUEUED_MAX {
                reader.queued.push_back(command);
                reader.send_next(cx);
            } else {
                cx.turn.refuse_application(name, AppRefusal::Busy);
            }
        });
    }
}
