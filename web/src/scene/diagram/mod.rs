//! A printable sequence diagram of a run: a lane for each server, with time running down and
//! messages as arrows.
//!
//! To fit on one page, it shows the last failover by default, and only decisions and the messages
//! that led to them. Other heartbeats are only counted. This module selects the content, and
//! `sheet` lays it out and draws it.

mod sheet;

pub use sheet::draw;

use slotscope_core::{
    explain::{Reason, VoteRefusal},
    sim::{FlightKind, HostIdx, What},
    time::Instant,
};

use crate::source::history::{History, Hop, Mark, MarkKind};

/// The maximum number of events in a diagram.
const EVENTS_MAX: usize = 60;
/// The maximum number of events to choose from.
const CANDIDATES_MAX: usize = 2000;
/// The maximum number of lanes.
const LANES_MAX: usize = 8;
/// The time after an election in which all nodes learn its result.
const PROPAGATION_MS: u64 = 1500;
/// An action at most this long before a server fell silent counts as the cause.
const CAUSE_MS: u64 = 10_000;
/// A message is related to a decision within this time.
const NEAR_MS: u64 = 120;

/// The content of a diagram: events, messages and lanes.
#[derive(Clone, Debug, Default)]
pub struct SequenceDiagram {
    /// The start time.
    pub from: Instant,
    /// The end time.
    pub to: Instant,
    /// Decisions and actions, oldest first.
    pub events: Vec<Event>,
    /// Messages, oldest first.
    pub hops: Vec<Hop>,
    /// The servers that have a lane.
    pub lanes: Vec<HostIdx>,
    /// The number of omitted heartbeats.
    pub omitted_heartbeats: usize,
    /// The numbers of servers and of events that were omitted for lack of space.
    pub left_out: (usize, usize),
}

/// A decision or an action.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Event {
    /// Its mark in the history.
    pub mark: Mark,
    /// The server; `None` for an application or the network.
    pub host: Option<HostIdx>,
}

/// The time span of the last failover up to `now`: from the action that caused it until all nodes
/// know the new master.
#[must_use]
pub fn last_failover(history: &History, now: Instant) -> Option<(Instant, Instant)> {
    let marks = history.marks();
    let past = |until: Instant| marks[..marks.partition_point(|m| m.at <= until)].iter().rev();
    let won = past(now).find(|mark| mark.kind == MarkKind::Elected)?;
    let replaced = match history.decision(won.seq) {
        Some((_, Reason::Elected { replaced, .. })) => Some(*replaced),
        _ => None,
    };
    let suspected = past(won.at).find(|mark| mark.suspect.is_some() && mark.suspect == replaced);
    let silent = suspected.and_then(|mark| match history.decision(mark.seq)? {
        (_, Reason::Suspected { silent_ms, .. }) => Some(mark.at.minus_ms(*silent_ms)),
        _ => None,
    });
    // In a manual failover, the old master is never silent.
    let began = silent.unwrap_or(won.at);
    let cause = past(began).find(|mark| mark.kind == MarkKind::Action);
    let cause = cause.map(|mark| mark.at).filter(|at| began.ms_since(*at) < CAUSE_MS);
    Some((cause.unwrap_or(began), won.at.plus_ms(PROPAGATION_MS).min(now)))
}

/// The priority of an event when not all of them fit.
const fn weight(kind: MarkKind) -> u8 {
    match kind {
        MarkKind::Serving | MarkKind::Process => 0,
        MarkKind::Client | MarkKind::Epoch => 1,
        MarkKind::Pfail | MarkKind::Election | MarkKind::Vote | MarkKind::Demoted => 2,
        MarkKind::Action | MarkKind::Fail | MarkKind::Lost => 3,
        MarkKind::Elected | MarkKind::Violation => 4,
    }
}

impl SequenceDiagram {
    /// Selects the content for a time span.
    #[must_use]
    pub fn new(history: &History, (from, to): (Instant, Instant), hosts: &[HostIdx]) -> Self {
        // Omit the suspicions and vote refusals of replicas, which do not count.
        let counts = |mark: &&Mark| {
            (from..=to).contains(&mark.at)
                && match history.decision(mark.seq) {
                    Some((_, Reason::Suspected { .. })) => mark.is_key_event,
                    Some((_, Reason::Vote(vote))) => vote.refused != Some(VoteRefusal::NotVoter),
                    _ => true,
                }
        };
        let mut events: Vec<Event> = history
            .marks()
            .iter()
            .filter(counts)
            .map(|mark| Event { mark: *mark, host: host_of(history, mark) })
            .collect();
        // In a very long run, keep the end.
        events.drain(..events.len().saturating_sub(CANDIDATES_MAX));
        let mut diagram = Self { from, to, events, lanes: hosts.to_vec(), ..Self::default() };
        while diagram.events.len() > EVENTS_MAX {
            diagram.drop_event();
        }
        while diagram.lanes.len() > LANES_MAX {
            diagram.drop_lane();
        }
        diagram.choose_hops(history);
        diagram
    }

    /// Drops one event. Returns false if only one is left.
    fn thin_out(&mut self, history: &History) -> bool {
        if self.events.len() < 2 {
            return false;
        }
        self.drop_event();
        self.choose_hops(history);
        true
    }

    /// Drops the least important event.
    fn drop_event(&mut self) {
        let events = self.events.iter().enumerate().rev();
        if let Some((at, _)) = events.min_by_key(|(_, m)| weight(m.mark.kind)) {
            self.events.remove(at);
            self.left_out.1 += 1;
        }
    }

    /// Drops the lane with the least important events.
    fn drop_lane(&mut self) {
        let share = |host: &HostIdx| -> u32 {
            let here = self.events.iter().filter(|m| m.host == Some(*host));
            here.map(|m| 1 << (3 * u32::from(weight(m.mark.kind)))).sum()
        };
        let lanes = self.lanes.iter().enumerate().rev();
        if let Some((at, _)) = lanes.min_by_key(|(_, host)| share(host)) {
            self.lanes.remove(at);
            self.left_out.0 += 1;
        }
    }

    /// Selects the relevant messages between servers that have a lane.
    fn choose_hops(&mut self, history: &History) {
        let hops = history.hops();
        let first = hops.partition_point(|hop| hop.sent_at < self.from);
        let last = hops.partition_point(|hop| hop.sent_at <= self.to);
        let within = &hops[first..last.max(first)];
        let has_lane = |hop: &Hop| self.lanes.contains(&hop.from) && self.lanes.contains(&hop.to);
        let selected = |hop: &&Hop| has_lane(hop) && self.is_relevant(history, hop);
        let chosen: Vec<Hop> = within.iter().filter(selected).copied().collect();
        let is_heartbeat = |hop: &&Hop| matches!(hop.kind, FlightKind::Ping | FlightKind::Pong);
        let selected = chosen.iter().filter(is_heartbeat).count();
        self.omitted_heartbeats = within.iter().filter(is_heartbeat).count() - selected;
        self.hops = chosen;
    }

    /// Whether a message is relevant to the selected events.
    fn is_relevant(&self, history: &History, hop: &Hop) -> bool {
        let is_near = |m: &Event| {
            m.mark.at.ms_since(hop.sent_at).max(hop.sent_at.ms_since(m.mark.at)) < NEAR_MS
        };
        if !self.events.iter().any(is_near) {
            return false;
        }
        match hop.kind {
            FlightKind::Fail
            | FlightKind::AuthRequest
            | FlightKind::AuthAck
            | FlightKind::Update
            | FlightKind::MfStart
            | FlightKind::Meet => true,
            // A heartbeat is relevant if it caused a selected event, or brought a failure report to
            // the node that declared FAIL.
            FlightKind::Ping | FlightKind::Pong => hop.end.is_some_and(|(end, at, _)| {
                let items = history.records();
                let after = &items[items.partition_point(|record| record.seq < end)..];
                let mut led = after.iter().take_while(|record| record.at == at);
                led.any(|record| {
                    let reports = matches!(record.what, What::Decided(Reason::Reported { .. }));
                    let mut events = self.events.iter();
                    record.cause == Some(end)
                        && events.any(|m| {
                            let agrees = m.mark.kind == MarkKind::Fail && m.mark.at >= at;
                            m.mark.seq == record.seq || reports && agrees && m.host == Some(hop.to)
                        })
                })
            }),
            FlightKind::Publish
            | FlightKind::Module
            | FlightKind::Migration
            | FlightKind::Replication => false,
        }
    }
}

/// The server on which an event happened.
fn host_of(history: &History, mark: &Mark) -> Option<HostIdx> {
    let record = history.record(mark.seq)?;
    match &record.what {
        What::Did(action) => Some(action.hosts()).filter(|hosts| hosts.len() == 1)?.pop(),
        _ => record.host,
    }
}

#[cfg(test)]
mod tests;
