//! The records of a run so far, for the timeline, the logs and the Why cards.
//!
//! Seeking back keeps the later records until the user acts, because the same plan and journal
//! reproduce them exactly.

use std::collections::BTreeMap;

use slotscope_core::{
    explain::Reason,
    id::NodeId,
    sim::{ClientEvent, FlightKind, HostIdx, Record, What},
    time::Instant,
};

use super::mark;

/// The maximum number of messages that are kept for the space-time strip.
const HOPS_MAX: usize = 60_000;
/// How many other records are remembered.
const ITEMS_MAX: usize = 120_000;

/// Errors of an application that are closer than this belong to one outage. Only some keys fail, so
/// there are successes in between.
const OUTAGE_GAP_MS: u64 = 3000;

/// Marks that are closer than this count as one key event.
const MERGE_MS: u64 = 300;

/// A message between two nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Hop {
    /// The message's ID, which is unique in the run.
    pub flight: u64,
    /// The sequence number of the record of its departure.
    pub seq: u64,
    /// The sender.
    pub from: HostIdx,
    /// The receiver.
    pub to: HostIdx,
    /// The message type.
    pub kind: FlightKind,
    /// When it left.
    pub sent_at: Instant,
    /// When it is (or was) due.
    pub arrives_at: Instant,
    /// The sequence number, time and kind of its end.
    pub end: Option<(u64, Instant, HopEnd)>,
}

/// How a message ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HopEnd {
    /// It arrived and changed nothing.
    Delivered,
    /// It arrived and led to a decision.
    CausedDecision,
    /// It was lost in transit.
    Lost,
}

/// Kinds of interesting moments.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum MarkKind {
    /// An action changed the cluster.
    Action,
    /// A process exited or started by itself.
    Process,
    /// A first suspicion.
    Pfail,
    /// A majority agreed.
    Fail,
    /// A replica scheduled an election or asked for votes.
    Election,
    /// A voter answered.
    Vote,
    /// A replica won.
    Elected,
    /// A node started or stopped serving clients.
    Serving,
    /// Epochs collided, or a node bumped its epoch.
    Epoch,
    /// An application got the first error of an outage.
    Client,
    /// An acknowledged write is gone.
    Lost,
    /// A node follows another master now.
    Demoted,
    /// An invariant was violated.
    Violation,
}

impl MarkKind {
    /// The stable name that tests and style sheets use.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Action => "action",
            Self::Process => "process",
            Self::Pfail => "pfail",
            Self::Fail => "fail",
            Self::Election => "election",
            Self::Vote => "vote",
            Self::Elected => "elected",
            Self::Serving => "serving",
            Self::Epoch => "epoch",
            Self::Client => "client",
            Self::Lost => "lost",
            Self::Demoted => "demoted",
            Self::Violation => "broken",
        }
    }
}

impl MarkKind {
    /// Whether marks of this kind are key events, at which navigation stops.
    #[must_use]
    pub const fn is_key_event(self) -> bool {
        match self {
            Self::Action
            | Self::Pfail
            | Self::Fail
            | Self::Elected
            | Self::Serving
            | Self::Client
            | Self::Lost
            | Self::Demoted
            | Self::Violation => true,
            Self::Process | Self::Election | Self::Vote | Self::Epoch => false,
        }
    }

    /// The priority among simultaneous marks. The highest is shown.
    #[must_use]
    pub const fn priority(self) -> u8 {
        match self {
            Self::Client | Self::Process => 0,
            Self::Serving => 1,
            Self::Action => 2,
            Self::Epoch => 3,
            Self::Demoted => 4,
            Self::Election => 5,
            Self::Pfail => 6,
            Self::Lost => 7,
            Self::Vote => 8,
            Self::Fail => 9,
            Self::Elected => 10,
            Self::Violation => 11,
        }
    }
}

/// An interesting moment on the timeline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mark {
    /// The sequence number of the record.
    pub seq: u64,
    /// The time.
    pub at: Instant,
    /// The kind of event.
    pub kind: MarkKind,
    /// The host on which it happened.
    pub host: Option<HostIdx>,
    /// Whether it is a key event.
    pub is_key_event: bool,
    /// For a suspicion, the suspected node.
    pub suspect: Option<NodeId>,
}

/// The stored records of a run.
#[derive(Clone, Debug, Default)]
pub struct History {
    records: Vec<Record>,
    hops: Vec<Hop>,
    in_flight: BTreeMap<u64, usize>,
    marks: Vec<Mark>,
    instants: Vec<Instant>,
    next_seq: u64,
    last_error: Vec<Option<Instant>>,
}

fn as_decision(record: &Record) -> Option<(&Record, &Reason)> {
    match &record.what {
        What::Decided(reason) => Some((record, reason)),
        _ => None,
    }
}

impl History {
    /// The first record number that is not known yet.
    #[must_use]
    pub const fn next_seq(&self) -> u64 {
        self.next_seq
    }

    /// Records other than messages, oldest first; those ahead of the present included.
    #[must_use]
    pub fn records(&self) -> &[Record] {
        &self.records
    }

    /// Records other than messages up to `now`.
    #[must_use]
    pub fn until(&self, now: Instant) -> &[Record] {
        &self.records[..self.records.partition_point(|r| r.at <= now)]
    }

    /// The record with this number, unless it was a message.
    #[must_use]
    pub fn record(&self, seq: u64) -> Option<&Record> {
        let at = self.records.partition_point(|r| r.seq < seq);
        self.records.get(at).filter(|r| r.seq == seq)
    }

    /// The decision with this number, or the one that printed the log line with this number.
    #[must_use]
    pub fn decision(&self, seq: u64) -> Option<(&Record, &Reason)> {
        let at = self.records.partition_point(|r| r.seq < seq);
        let record = self.records.get(at).filter(|r| r.seq == seq)?;
        let What::Log { line, .. } = &record.what else {
            return as_decision(record);
        };
        // A log line can lag its decision by two disk writes: one in progress, then its own.
        let near = self.records[..at].iter().rev().take_while(|r| record.at.ms_since(r.at) <= 1);
        near.filter(|r| r.host == record.host)
            .filter_map(as_decision)
            .find(|(_, reason)| reason.is_told_by(line))
    }

    /// The log line of this decision. Its text depends on the emulated version.
    #[must_use]
    pub fn log_line(&self, decision: &Record) -> Option<&String> {
        let (_, reason) = as_decision(decision)?;
        let after = &self.records[self.records.partition_point(|r| r.seq < decision.seq)..];
        let near = after.iter().take_while(|r| r.at.ms_since(decision.at) <= 1);
        near.filter(|r| r.host == decision.host).find_map(|r| match &r.what {
            What::Log { line, .. } if reason.is_told_by(line) => Some(line),
            _ => None,
        })
    }

    /// Messages, oldest first.
    #[must_use]
    pub fn hops(&self) -> &[Hop] {
        &self.hops
    }

    /// Messages that left since record `seq`.
    #[must_use]
    pub fn hops_since(&self, seq: u64) -> &[Hop] {
        &self.hops[self.hops.partition_point(|h| h.seq < seq)..]
    }

    /// The message whose arrival is the record `seq`.
    #[must_use]
    pub fn arrival(&self, seq: u64) -> Option<&Hop> {
        // Arrivals are not quite in the order of departures, so search linearly from the newest.
        self.hops.iter().rev().find(|h| h.end.is_some_and(|(end, ..)| end == seq))
    }

    /// Interesting moments, oldest first; those ahead of the present included.
    #[must_use]
    pub fn marks(&self) -> &[Mark] {
        &self.marks
    }

    /// The last instant at which something is known to have happened.
    #[must_use]
    pub fn end(&self) -> Instant {
        self.instants.last().copied().unwrap_or(Instant::ZERO)
    }

    /// The last instant before `now` at which something happened.
    #[must_use]
    pub fn instant_before(&self, now: Instant) -> Option<Instant> {
        let at = self.instants.partition_point(|t| *t < now);
        at.checked_sub(1).map(|i| self.instants[i])
    }

    /// The first known mark after `now`.
    #[must_use]
    pub fn mark_after(&self, now: Instant) -> Option<Mark> {
        self.marks.get(self.marks.partition_point(|m| m.at <= now)).copied()
    }

    /// The first known key event after `now`.
    #[must_use]
    pub fn key_event_after(&self, now: Instant) -> Option<Mark> {
        self.key_events().into_iter().find(|mark| mark.at > now)
    }

    /// The last key event before `now`.
    #[must_use]
    pub fn key_event_before(&self, now: Instant) -> Option<Mark> {
        self.key_events().into_iter().rev().find(|mark| mark.at < now)
    }

    /// The key events. Marks at nearly the same time, and repeated marks of one kind, are merged.
    #[must_use]
    pub fn key_events(&self) -> Vec<Mark> {
        let mut events: Vec<Mark> = Vec::new();
        let mut marks = self.marks.iter().filter(|mark| mark.is_key_event).peekable();
        // Skip the marks of servers that start serving after boot.
        while marks.next_if(|mark| mark.kind == MarkKind::Serving).is_some() {}
        for mark in marks {
            let Some(last) = events.last_mut() else {
                events.push(*mark);
                continue;
            };
            let since = mark.at.ms_since(last.at);
            let is_action = last.kind == MarkKind::Action || mark.kind == MarkKind::Action;
            if since < MERGE_MS && !is_action && last.kind != MarkKind::Election {
                if mark.kind.priority() > last.kind.priority() {
                    *last = *mark;
                }
            } else if (last.kind, last.suspect) != (mark.kind, mark.suspect)
                || mark.kind == MarkKind::Action
                || since >= OUTAGE_GAP_MS
            {
                events.push(*mark);
            }
        }
        events
    }

    /// The last mark before `now`.
    #[must_use]
    pub fn mark_before(&self, now: Instant) -> Option<Mark> {
        let at = self.marks.partition_point(|m| m.at < now);
        at.checked_sub(1).map(|i| self.marks[i])
    }

    /// Adds the records that are new. `is_voter` returns whether a host is a voting master.
    pub fn extend(&mut self, records: &[Record], is_voter: impl Fn(HostIdx) -> bool) {
        for record in records {
            if record.seq < self.next_seq {
                continue;
            }
            self.next_seq = record.seq + 1;
            if self.instants.last() != Some(&record.at) {
                self.instants.push(record.at);
            }
            self.add(record, &is_voter);
        }
        self.trim();
    }

    fn add(&mut self, record: &Record, is_voter: &dyn Fn(HostIdx) -> bool) {
        match &record.what {
            What::Sent(flight) => {
                self.in_flight.insert(flight.id, self.hops.len());
                self.hops.push(Hop {
                    flight: flight.id,
                    seq: record.seq,
                    from: flight.from,
                    to: flight.to,
                    kind: flight.kind,
                    sent_at: flight.sent_at,
                    arrives_at: flight.arrives_at,
                    end: None,
                });
            }
            What::Arrived { flight, carrying } => {
                let how = if *carrying { HopEnd::CausedDecision } else { HopEnd::Delivered };
                self.end_flight(*flight, record, how);
            }
            What::Lost { flight } => self.end_flight(*flight, record, HopEnd::Lost),
            What::Decided(_)
            | What::Log { .. }
            | What::Client { .. }
            | What::Process { .. }
            | What::Did(_)
            | What::Answer(_)
            | What::Printed(_)
            | What::Ended { .. }
            | What::Violation(..) => {
                if let Some(kind) = self.mark_kind(record) {
                    let (seq, at, host) = (record.seq, record.at, record.host);
                    // A replica's suspicion does not count towards FAIL.
                    let counts = kind != MarkKind::Pfail || host.is_some_and(is_voter);
                    let asks = matches!(record.what, What::Decided(Reason::VotesAsked { .. }));
                    let is_news = kind.is_key_event() && counts || asks;
                    let about = match &record.what {
                        What::Decided(Reason::Suspected { about, .. }) => Some(*about),
                        _ => None,
                    };
                    self.marks.push(Mark {
                        seq,
                        at,
                        kind,
                        host,
                        is_key_event: is_news,
                        suspect: about,
                    });
                }
                self.records.push(record.clone());
            }
        }
    }

    fn end_flight(&mut self, flight: u64, record: &Record, end: HopEnd) {
        if let Some(hop) = self.in_flight.remove(&flight).and_then(|i| self.hops.get_mut(i)) {
            hop.end = Some((record.seq, record.at, end));
        }
    }

    /// The kind of mark that a record gets, if any.
    fn mark_kind(&mut self, record: &Record) -> Option<MarkKind> {
        match &record.what {
            What::Did(action) => action.is_mutating().then_some(MarkKind::Action),
            What::Decided(reason) => mark::from_reason(reason),
            What::Violation(..) => Some(MarkKind::Violation),
            What::Client { client, event } => {
                self.client_mark_kind(usize::from(*client), event, record.at)
            }
            What::Process { .. }
            | What::Log { .. }
            | What::Answer(_)
            | What::Printed(_)
            | What::Ended { .. }
            | What::Sent(_)
            | What::Arrived { .. }
            | What::Lost { .. } => None,
        }
    }

    /// Marks each lost write, but only the first error of an outage.
    fn client_mark_kind(
        &mut self,
        client: usize,
        event: &ClientEvent,
        at: Instant,
    ) -> Option<MarkKind> {
        match event {
            ClientEvent::LostWrite { .. } => Some(MarkKind::Lost),
            ClientEvent::Error { .. } => {
                if self.last_error.len() <= client {
                    self.last_error.resize(client + 1, None);
                }
                let before = self.last_error[client].replace(at);
                let same = before.is_some_and(|b| at.ms_since(b) < OUTAGE_GAP_MS);
                (!same).then_some(MarkKind::Client)
            }
            ClientEvent::Acked { .. }
            | ClientEvent::Sent { .. }
            | ClientEvent::Copied { .. }
            | ClientEvent::Moved { .. }
            | ClientEvent::Stale { .. }
            | ClientEvent::MapLoaded(_) => None,
        }
    }

    /// The last outage of an application up to `now`: from its first error to its last.
    #[must_use]
    pub fn outage(&self, client: u16, now: Instant) -> Option<(Instant, Instant)> {
        let errors = self.until(now).iter().rev().filter(|r| {
            matches!(&r.what, What::Client { client: of, event: ClientEvent::Error { .. } }
                if *of == client)
        });
        let mut outage: Option<(Instant, Instant)> = None;
        for record in errors {
            match &mut outage {
                None => outage = Some((record.at, record.at)),
                Some((first, _)) if first.ms_since(record.at) < OUTAGE_GAP_MS => *first = record.at,
                Some(_) => break,
            }
        }
        outage
    }

    /// Drops all records from `seq` on, because a new branch starts.
    pub fn truncate(&mut self, seq: u64, now: Instant) {
        if seq >= self.next_seq {
            return;
        }
        self.next_seq = seq;
        self.records.retain(|r| r.seq < seq);
        self.marks.retain(|m| m.seq < seq);
        self.hops.retain(|h| h.seq < seq);
        self.instants.retain(|t| *t <= now);
        self.in_flight.clear();
        for (i, hop) in self.hops.iter_mut().enumerate() {
            if hop.end.is_some_and(|(end, ..)| end >= seq) {
                hop.end = None;
            }
            if hop.end.is_none() {
                self.in_flight.insert(hop.flight, i);
            }
        }
        self.last_error.clear();
    }

    /// Keeps memory bounded on a page that is left running.
    fn trim(&mut self) {
        if self.hops.len() > HOPS_MAX {
            self.hops.drain(..HOPS_MAX / 4);
            self.in_flight.clear();
            for (i, hop) in self.hops.iter().enumerate().filter(|(_, hop)| hop.end.is_none()) {
                self.in_flight.insert(hop.flight, i);
            }
        }
        if self.records.len() > ITEMS_MAX {
            self.records.drain(..ITEMS_MAX / 4);
        }
    }
}

/// The last subcommand in a command line of the cluster manager.
#[must_use]
pub fn manager_subcommand(args: &[String]) -> &str {
    let last = args.rsplit(|word| word == "&&").next();
    last.and_then(|args| args.first()).map_or("", String::as_str)
}

#[cfg(test)]
mod tests {
    use super::*;
    use slotscope_core::sim::{Action, Flight};

    fn record(seq: u64, ms: u64, what: What) -> Record {
        Record { seq, at: Instant::from_millis(ms), host: Some(HostIdx(0)), cause: None, what }
    }

    fn sent(seq: u64, ms: u64, id: u64) -> Record {
        let flight = Flight {
            id,
            from: HostIdx(0),
            to: HostIdx(1),
            kind: FlightKind::Ping,
            sent_at: Instant::from_millis(ms),
            arrives_at: Instant::from_millis(ms + 5),
        };
        record(seq, ms, What::Sent(flight))
    }

    /// Records that come a second time, after a step back, change nothing.
    #[test]
    fn replayed_records_are_not_added_twice() {
        let run = [
            sent(0, 1, 7),
            record(1, 6, What::Arrived { flight: 7, carrying: true }),
            record(2, 9, What::Did(Action::Kill(HostIdx(2)))),
        ];
        let mut history = History::default();
        history.extend(&run, |_| true);
        history.extend(&run, |_| true);
        assert_eq!(history.hops().len(), 1);
        assert_eq!(history.records().len(), 1);
        assert_eq!(history.marks().len(), 1);
        assert_eq!(history.end(), Instant::from_millis(9));
        assert_eq!(history.instant_before(Instant::from_millis(9)), Some(Instant::from_millis(6)));
    }

    /// An action in the past drops the later records, and a message that was in flight can end
    /// differently.
    #[test]
    fn truncating_reopens_messages_in_flight() {
        let mut history = History::default();
        history.extend(
            &[
                sent(0, 1, 7),
                record(1, 6, What::Arrived { flight: 7, carrying: false }),
                record(2, 9, What::Did(Action::Heal)),
            ],
            |_| true,
        );
        history.truncate(1, Instant::from_millis(3));
        assert_eq!(history.next_seq(), 1);
        assert!(history.marks().is_empty());
        assert_eq!(history.hops()[0].end, None);
        history.extend(&[record(1, 6, What::Lost { flight: 7 })], |_| true);
        assert_eq!(history.hops()[0].end, Some((1, Instant::from_millis(6), HopEnd::Lost)));
    }
}
