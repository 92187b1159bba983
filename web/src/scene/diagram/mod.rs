//! A run on a sheet of paper: a line for each server, time runs down, messages are arrows.
//!
//! A sheet has little room, so it has to choose: the last failover rather than the whole run, and of that
//! what somebody decided, with the messages that led there. Heartbeats that changed nothing are counted and
//! left out. `sheet` says where things stand and draws them.

mod sheet;

pub use sheet::draw;

use slotscope_core::{
    explain::{Reason, VoteRefusal},
    sim::{FlightKind, HostIdx, What},
    time::Instant,
};

use crate::source::history::{History, Hop, Mark, MarkKind};

/// More moments than these find no room on a sheet.
const MOMENTS_MAX: usize = 60;
/// No more than these are looked at.
const LOOKED_AT_MAX: usize = 2000;
/// More servers than these cannot have a line each.
const LANES_MAX: usize = 8;
/// A failover is over when everybody has heard of it.
const HEARD_MS: u64 = 1500;
/// What was done to the cluster so long before a server fell silent led to that.
const CAUSE_MS: u64 = 10_000;
/// A message belongs to a decision that is so near.
const NEAR_MS: u64 = 120;

/// What a sheet shows: moments, messages, and for whom there is a line.
#[derive(Clone, Debug, Default)]
pub struct SequenceDiagram {
    /// From when on.
    pub from: Instant,
    /// Until when.
    pub to: Instant,
    /// Decisions and deeds, oldest first.
    pub moments: Vec<Moment>,
    /// Messages, oldest first.
    pub hops: Vec<Hop>,
    /// The servers that have a line.
    pub lanes: Vec<HostIdx>,
    /// Heartbeats that led to none of this.
    pub idle: usize,
    /// How many servers have no line, and how many moments are not told: others matter more.
    pub left_out: (usize, usize),
}

/// A decision, or something that was done.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Moment {
    /// Its mark in the history.
    pub mark: Mark,
    /// At which server; none: an application, or the network.
    pub host: Option<HostIdx>,
}

/// The last failover up to `now`: from what was done to the old master until all have heard of the new one.
#[must_use]
pub fn last_failover(history: &History, now: Instant) -> Option<(Instant, Instant)> {
    let marks = history.marks();
    let past = |until: Instant| marks[..marks.partition_point(|m| m.at <= until)].iter().rev();
    let won = past(now).find(|mark| mark.kind == MarkKind::Elected)?;
    let replaced = match history.decision(won.seq) {
        Some((_, Reason::Elected { replaced, .. })) => Some(*replaced),
        _ => None,
    };
    let suspected = past(won.at).find(|mark| mark.about.is_some() && mark.about == replaced);
    let silent = suspected.and_then(|mark| match history.decision(mark.seq)? {
        (_, Reason::Suspected { silent_ms, .. }) => Some(mark.at.minus_ms(*silent_ms)),
        _ => None,
    });
    // Who is told to take over is not silent before.
    let began = silent.unwrap_or(won.at);
    let deed = past(began).find(|mark| mark.kind == MarkKind::Action);
    let deed = deed.map(|mark| mark.at).filter(|at| began.ms_since(*at) < CAUSE_MS);
    Some((deed.unwrap_or(began), won.at.plus_ms(HEARD_MS).min(now)))
}

/// How much a moment matters when there is no room for all.
const fn weight(kind: MarkKind) -> u8 {
    match kind {
        MarkKind::Serving | MarkKind::Process => 0,
        MarkKind::Client | MarkKind::Epoch => 1,
        MarkKind::Pfail | MarkKind::Election | MarkKind::Vote | MarkKind::Demoted => 2,
        MarkKind::Action | MarkKind::Fail | MarkKind::Lost => 3,
        MarkKind::Elected | MarkKind::Broken => 4,
    }
}

impl SequenceDiagram {
    /// What happened between two moments, as far as it can be told on a sheet.
    #[must_use]
    pub fn of(history: &History, (from, to): (Instant, Instant), hosts: &[HostIdx]) -> Self {
        // What a replica thinks of others counts for nothing, and it has no vote.
        let counts = |mark: &&Mark| {
            (from..=to).contains(&mark.at)
                && match history.decision(mark.seq) {
                    Some((_, Reason::Suspected { .. })) => mark.is_news,
                    Some((_, Reason::Vote(vote))) => vote.refused != Some(VoteRefusal::NotVoter),
                    _ => true,
                }
        };
        let mut moments: Vec<Moment> = history
            .marks()
            .iter()
            .filter(counts)
            .map(|mark| Moment { mark: *mark, host: host_of(history, mark) })
            .collect();
        // Of a very long run its end.
        moments.drain(..moments.len().saturating_sub(LOOKED_AT_MAX));
        let mut tale = Self { from, to, moments, lanes: hosts.to_vec(), ..Self::default() };
        while tale.moments.len() > MOMENTS_MAX {
            tale.forget_one();
        }
        while tale.lanes.len() > LANES_MAX {
            tale.forget_server();
        }
        tale.choose_hops(history);
        tale
    }

    /// Tells less; false when nothing can be spared.
    fn thin_out(&mut self, history: &History) -> bool {
        if self.moments.len() < 2 {
            return false;
        }
        self.forget_one();
        self.choose_hops(history);
        true
    }

    /// Forgets the moment that matters least.
    fn forget_one(&mut self) {
        let moments = self.moments.iter().enumerate().rev();
        if let Some((at, _)) = moments.min_by_key(|(_, m)| weight(m.mark.kind)) {
            self.moments.remove(at);
            self.left_out.1 += 1;
        }
    }

    /// Forgets the server to which least happened.
    fn forget_server(&mut self) {
        let share = |host: &HostIdx| -> u32 {
            let here = self.moments.iter().filter(|m| m.host == Some(*host));
            here.map(|m| 1 << (3 * u32::from(weight(m.mark.kind)))).sum()
        };
        let lanes = self.lanes.iter().enumerate().rev();
        if let Some((at, _)) = lanes.min_by_key(|(_, host)| share(host)) {
            self.lanes.remove(at);
            self.left_out.0 += 1;
        }
    }

    /// Messages near the moments that are told, between servers that have a line.
    fn choose_hops(&mut self, history: &History) {
        let hops = history.hops();
        let first = hops.partition_point(|hop| hop.sent_at < self.from);
        let last = hops.partition_point(|hop| hop.sent_at <= self.to);
        let within = &hops[first..last.max(first)];
        let has_lane = |hop: &Hop| self.lanes.contains(&hop.from) && self.lanes.contains(&hop.to);
        let told = |hop: &&Hop| has_lane(hop) && self.tells(history, hop);
        let chosen: Vec<Hop> = within.iter().filter(told).copied().collect();
        let is_beat = |hop: &&Hop| matches!(hop.kind, FlightKind::Ping | FlightKind::Pong);
        let told = chosen.iter().filter(is_beat).count();
        self.idle = within.iter().filter(is_beat).count() - told;
        self.hops = chosen;
    }

    /// Whether a message belongs to what is told.
    fn tells(&self, history: &History, hop: &Hop) -> bool {
        let is_near = |m: &Moment| {
            m.mark.at.ms_since(hop.sent_at).max(hop.sent_at.ms_since(m.mark.at)) < NEAR_MS
        };
        if !self.moments.iter().any(is_near) {
            return false;
        }
        match hop.kind {
            FlightKind::Fail
            | FlightKind::AuthRequest
            | FlightKind::AuthAck
            | FlightKind::Update
            | FlightKind::MfStart
            | FlightKind::Meet => true,
            // Those that led to something that is told, or brought a report to whoever counted them.
            FlightKind::Ping | FlightKind::Pong => hop.end.is_some_and(|(end, at, _)| {
                let items = history.items();
                let after = &items[items.partition_point(|record| record.seq < end)..];
                let mut led = after.iter().take_while(|record| record.at == at);
                led.any(|record| {
                    let reports = matches!(record.what, What::Decided(Reason::Reported { .. }));
                    let mut moments = self.moments.iter();
                    record.cause == Some(end)
                        && moments.any(|m| {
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

/// Where something happened.
fn host_of(history: &History, mark: &Mark) -> Option<HostIdx> {
    let record = history.item(mark.seq)?;
    match &record.what {
        What::Did(action) => Some(action.hosts()).filter(|hosts| hosts.len() == 1)?.pop(),
        _ => record.host,
    }
}

#[cfg(test)]
mod tests;
