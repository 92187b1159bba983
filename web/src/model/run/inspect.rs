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
        let running = || self.picture.all_hosts().find(|host| self.picture.is_up(*host));
        self.selected.or_else(running).or_else(|| self.picture.all_hosts().next())
    }

    /// The most important timeline mark at the current time.
    #[must_use]
    pub fn current_mark(&self) -> Option<Mark> {
        let marks = self.sim.history().marks();
        let now = self.now();
        let first = marks.partition_point(|m| m.at < now);
        let last = marks.partition_point(|m| m.at <= now);
        marks[first..last].iter().max_by_key(|m| m.kind.priority()).copied()
    }

    /// The node that the number key `n + 1` selects.
    #[must_use]
    pub fn nth_node(&self, n: usize) -> Option<HostIdx> {
        self.picture.present_hosts().nth(n)
    }

    /// The card for a record. A lost write gets a card that stays valid in other branches.
    pub(in crate::model) fn card_for(&self, seq: u64) -> WhyQuestion {
        match self.sim.history().record(seq).map(|record| &record.what) {
            Some(What::Client { client, event: ClientEvent::LostWrite { write, .. } }) => {
                WhyQuestion::LostWrite(*client, *write)
            }
            _ => WhyQuestion::Record(seq),
        }
    }

    /// Explains the selected node's last decision, or on a second press its current state.
    pub(in crate::model) fn ask_about_selection(&mut self) {
        let Some(host) = self.selected else {
            self.question = self.current_mark().map(|m| self.card_for(m.seq)).or(self.question);
            return;
        };
        let now = self.picture.now;
        let past = self.sim.history().marks();
        let upto = past.partition_point(|m| m.at <= now);
        let last = past[..upto].iter().rev().find(|m| m.host == Some(host));
        let record = last.map(|m| self.card_for(m.seq));
        if record.is_some() && self.question != record {
            self.question = record;
            return;
        }
        let replica = self.scene.node(host).is_some_and(|n| n.master.is_some());
        if self.picture.view(host).is_some() {
            let why = if replica { Why::NotElected } else { Why::Serving };
            self.question = Some(WhyQuestion::Question(host, why));
        } else if let (Some(id), Some(observer)) = (
            id_of(&self.picture, host),
            self.picture.all_hosts().find(|h| self.picture.view(*h).is_some()),
        ) {
            self.question = Some(WhyQuestion::Question(observer, Why::NotFailed(id)));
        }
    }

    pub(in crate::model) fn next_observer(&mut self, reset: bool) {
        let running: Vec<HostIdx> =
            self.picture.all_hosts().filter(|h| self.picture.view(*h).is_some()).collect();
        self.observer = match (reset, self.observer) {
            (true, _) => None,
            (false, None) => running.first().copied(),
            (false, Some(now)) => running.iter().copied().find(|h| *h > now),
        };
    }

    /// Seeks to the next notable event in either of the two compared runs. Returns false if there
    /// is none.
    pub(in crate::model) fn seek_next_event(&mut self) -> bool {
        let now = self.sim.now();
        let found = self.sim.next_interesting().then(|| self.sim.now());
        let beside = self.beside.as_mut().filter(|beside| beside.offset_us == 0);
        let other = beside.map(|beside| &mut beside.run.sim);
        let other = other.and_then(|sim| sim.next_interesting().then(|| sim.now()));
        let first = found.into_iter().chain(other).min();
        self.sim.seek(first.unwrap_or(now));
        first.is_some()
    }

    /// The end of a situation that compares two runs, if it lies ahead. Playback pauses there.
    pub(in crate::model) fn situation_end(&self) -> Option<Instant> {
        let situation = self.situation.as_ref();
        let situation = situation.filter(|situation| {
            situation.guard_demo.is_some() || situation.compared_version.is_some()
        })?;
        (self.beside.is_some() && self.sim.now() < situation.ends_at).then_some(situation.ends_at)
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
