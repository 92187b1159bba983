//! Inspects a run: the selected node, the observer, the Why card, and the events in its history.

use core::fmt::Write as _;

use slotscope_core::{
    explain::Why,
    sim::{ClientEvent, HostIdx, What},
    time::Instant,
};

use super::Run;
use crate::{model::WhyQuestion, scene::id_of, source::history::Mark};

impl Run {
    /// The node that gets commands: the selected one, or else the first one that is running.
    #[must_use]
    pub fn console_node(&self) -> Option<HostIdx> {
        let running = || self.picture.each().find(|host| self.picture.is_up(*host));
        self.selected.or_else(running).or_else(|| self.picture.each().next())
    }

    /// The reply since record `seq`, if there is one yet. Some replies wait for the disk, or never
    /// come.
    pub(in crate::model) fn answer_since(&self, seq: u64) -> Option<String> {
        let items = self.sim.history().items();
        items[items.partition_point(|record| record.seq < seq)..].iter().rev().find_map(|record| {
            match &record.what {
                What::Answer(text) => Some(text.clone()),
                _ => None,
            }
        })
    }

    /// The most important timeline mark at the current time.
    #[must_use]
    pub fn mark_here(&self) -> Option<Mark> {
        let marks = self.sim.history().marks();
        let now = self.now();
        let first = marks.partition_point(|m| m.at < now);
        let last = marks.partition_point(|m| m.at <= now);
        marks[first..last].iter().max_by_key(|m| m.kind.weight()).copied()
    }

    /// The node that the number key `n + 1` selects.
    #[must_use]
    pub fn nth(&self, n: usize) -> Option<HostIdx> {
        self.picture.here().nth(n)
    }

    /// The card for a record. A lost write gets a card that stays valid in other branches.
    pub(in crate::model) fn card_of(&self, seq: u64) -> WhyQuestion {
        match self.sim.history().item(seq).map(|record| &record.what) {
            Some(What::Client { client, event: ClientEvent::LostWrite { write, .. } }) => {
                WhyQuestion::Loss(*client, *write)
            }
            _ => WhyQuestion::Record(seq),
        }
    }

    /// Explains the selected node's last decision, or on a second press its current state.
    pub(in crate::model) fn ask_about_selection(&mut self) {
        let Some(host) = self.selected else {
            self.asked = self.mark_here().map(|m| self.card_of(m.seq)).or(self.asked);
            return;
        };
        let now = self.picture.now;
        let past = self.sim.history().marks();
        let upto = past.partition_point(|m| m.at <= now);
        let last = past[..upto].iter().rev().find(|m| m.host == Some(host));
        let record = last.map(|m| self.card_of(m.seq));
        if record.is_some() && self.asked != record {
            self.asked = record;
            return;
        }
        let replica = self.scene.node(host).is_some_and(|n| n.master.is_some());
        if self.picture.view(host).is_some() {
            let why = if replica { Why::NotElected } else { Why::Serving };
            self.asked = Some(WhyQuestion::Question(host, why));
        } else if let (Some(id), Some(observer)) = (
            id_of(&self.picture, host),
            self.picture.each().find(|h| self.picture.view(*h).is_some()),
        ) {
            self.asked = Some(WhyQuestion::Question(observer, Why::NotFailed(id)));
        }
    }

    pub(in crate::model) fn turn_eyes(&mut self, reset: bool) {
        let running: Vec<HostIdx> =
            self.picture.each().filter(|h| self.picture.view(*h).is_some()).collect();
        self.eyes = match (reset, self.eyes) {
            (true, _) => None,
            (false, None) => running.first().copied(),
            (false, Some(now)) => running.iter().copied().find(|h| *h > now),
        };
    }

    /// Seeks to the next notable event in either of the two compared runs. Returns false if there
    /// is none.
    pub(in crate::model) fn next_in_both(&mut self) -> bool {
        let now = self.sim.now();
        let found = self.sim.next_interesting().then(|| self.sim.now());
        let beside = self.beside.as_mut().filter(|beside| beside.later_us == 0);
        let other = beside.map(|beside| &mut beside.run.sim);
        let other = other.and_then(|sim| sim.next_interesting().then(|| sim.now()));
        let first = found.into_iter().chain(other).min();
        self.sim.seek(first.unwrap_or(now));
        first.is_some()
    }

    /// The end of a situation that compares two runs, if it lies ahead. Playback pauses there.
    pub(in crate::model) fn last_line(&self) -> Option<Instant> {
        let situation = self.situation.as_ref();
        let situation =
            situation.filter(|situation| situation.rule.is_some() || situation.beside.is_some())?;
        (self.beside.is_some() && self.sim.now() < situation.ends).then_some(situation.ends)
    }

    /// What all servers of this run have logged so far.
    pub(in crate::model) fn whole_log(&self) -> String {
        let mut log = String::new();
        for record in self.sim.history().until(self.picture.now) {
            if let (What::Log { line, .. }, Some(host)) = (&record.what, record.host) {
                let (s, port) = (record.at.as_millis() / 1000, self.picture.port(host));
                // Writing to a string cannot fail.
                let _infallible = writeln!(log, "{}:{:02} {port} * {line}", s / 60, s % 60);
            }
        }
        log
    }
}
