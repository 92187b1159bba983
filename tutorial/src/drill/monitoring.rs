//! What monitoring would have kept of a run: the logs, and the result of each write.

use std::{
    collections::{BTreeMap, BTreeSet},
    rc::Rc,
};

use slotscope_core::{
    node::Snapshot,
    sim::{ClientEvent, HostIdx, What, World},
    slot::{Slot, key_slot},
    time::Instant,
};

use super::{ClientImpact, LogLine};

/// A write that is missed for no longer than this was never lost.
const MOMENT_MS: u64 = 200;

/// The writes of one second.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Second {
    /// So many were confirmed.
    pub ok: u16,
    /// So many failed.
    pub failed: u16,
}

/// A run as the application lived it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct WriteTimeline {
    /// Each second from 00:00:00 on.
    pub seconds: Vec<Second>,
    /// When the writes that are gone had been confirmed, ascending. Empty until the judge has asked for them.
    pub lost: Vec<Instant>,
}

/// A write that was confirmed.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct AckedWrite {
    pub at: Instant,
    key: Rc<str>,
    write: u64,
}

impl AckedWrite {
    /// Whether some running server has it, be it one that nobody asks.
    pub(super) fn is_anywhere(&self, world: &World) -> bool {
        let (slot, value) = (key_slot(self.key.as_bytes()), Some(self.write.to_string()));
        let hosts = (0..).map(HostIdx).take(world.plan().nodes.len());
        hosts
            .flat_map(|host| world.keys_in(host, slot))
            .any(|(key, found)| *key == *self.key && found == value)
    }
}

/// All that was seen of a run.
#[derive(Clone, Debug, Default)]
pub(super) struct Monitoring {
    next: u64,
    pub log: Vec<LogLine>,
    /// Each write: when it ended, and its error.
    writes: Vec<(Instant, Option<Rc<str>>)>,
    /// The key of each write, by application.
    keys: BTreeMap<u16, Vec<Rc<str>>>,
    /// The last confirmed write of each key.
    kept: BTreeMap<Rc<str>, AckedWrite>,
    /// What an application has missed, and when.
    missed: Vec<(Instant, AckedWrite)>,
    stale: Vec<Instant>,
    /// When a process began, and which.
    pub starts: Vec<(Instant, HostIdx)>,
    /// What the cluster manager has printed since this was last taken.
    pub printed: String,
    /// Whether it was content when it last ended.
    pub ended_well: bool,
    /// The reply to the last command.
    pub answer: Option<String>,
}

impl Monitoring {
    /// Takes in what is new.
    pub(super) fn read(&mut self, world: &World) {
        for record in world.records(self.next) {
            let at = record.at;
            match (&record.what, record.host) {
                (What::Log { level, role, line }, Some(host)) => {
                    let port =
                        world.plan().nodes.get(usize::from(host.0)).map_or(0, |node| node.port);
                    let text = format!("{} {line}", level.mark()).into();
                    self.log.push(LogLine { at, port, role: *role, text });
                }
                (What::Process { up: true }, Some(host)) => self.starts.push((at, host)),
                (What::Answer(text), _) => self.answer = Some(text.clone()),
                (What::Printed(text), _) => self.printed += text,
                (What::Ended { good }, _) => self.ended_well = *good,
                (What::Client { client, event }, _) => self.note(at, *client, event),
                _ => {}
            }
        }
        self.next = world.next_seq();
        // While keys are carried to their owner, a read can miss one that is there a moment later.
        let recent = self.missed.partition_point(|(at, _)| world.now().ms_since(*at) > MOMENT_MS);
        for (at, one) in self.missed.split_off(recent) {
            let slot = key_slot(one.key.as_bytes());
            let is_there = |owner| world.has_write(owner, &one.key, slot, one.write);
            if self.kept.get(&one.key) != Some(&one) || !world.owner_of(slot).is_some_and(is_there)
            {
                self.missed.push((at, one));
            }
        }
    }

    fn note(&mut self, at: Instant, app: u16, event: &ClientEvent) {
        let keys = self.keys.entry(app).or_default();
        // Writes are counted from 1.
        let promise = |write: u64, at| {
            let key = keys.get(usize::try_from(write).ok()?.checked_sub(1)?)?;
            Some(AckedWrite { at, key: Rc::clone(key), write })
        };
        match event {
            ClientEvent::Sent { key, .. } => keys.push(key.as_str().into()),
            ClientEvent::Acked { write } => {
                self.writes.push((at, None));
                self.kept.extend(promise(*write, at).map(|one| (Rc::clone(&one.key), one)));
            }
            ClientEvent::Error { text, .. } => self.writes.push((at, Some(text.as_str().into()))),
            ClientEvent::LostWrite { write, acked_at } => {
                self.missed.extend(promise(*write, *acked_at).map(|one| (at, one)));
            }
            ClientEvent::Stale { .. } => self.stale.push(at),
            ClientEvent::Copied { .. } | ClientEvent::Moved { .. } | ClientEvent::MapLoaded(_) => {}
        }
    }

    /// The writes that ended at this moment or later, each with its error.
    pub(super) fn writes(&self, since: Instant) -> &[(Instant, Option<Rc<str>>)] {
        &self.writes[self.writes.partition_point(|(at, _)| *at < since)..]
    }

    /// The errors among them.
    pub(super) fn errors(&self, since: Instant) -> impl Iterator<Item = (Instant, &str)> {
        self.writes(since).iter().filter_map(|(at, error)| Some((*at, error.as_deref()?)))
    }

    /// What users have felt since a moment; as lost counts what an application has missed.
    pub(super) fn impact(&self, since: Instant) -> ClientImpact {
        ClientImpact {
            lost: self.missed.iter().filter(|(at, _)| *at >= since).count() as u64,
            stale: self.stale.iter().filter(|at| **at >= since).count() as u64,
            ..ClientImpact::of_errors(self.errors(since).map(|(at, _)| at))
        }
    }

    /// The confirmed writes that are gone, oldest first: an application has missed it since that moment, or its
    /// slot is served without it now. One that was missed and is there again is not gone.
    pub(super) fn gone(&self, world: &World, since: Instant) -> BTreeSet<AckedWrite> {
        let hosts = (0..).map(HostIdx).take(world.plan().nodes.len());
        let views: Vec<_> = hosts.filter_map(|host| Some((host, world.snapshot(host)?))).collect();
        // All keys of an application may be in one slot: each slot is read once.
        let mut slots = BTreeMap::new();
        let mut is_there = |AckedWrite { key, write, .. }: &AckedWrite| {
            let slot = key_slot(key.as_bytes());
            let stored =
                slots.entry(slot).or_insert_with(|| stored(world, &views, slot)).as_ref()?;
            Some(stored.get(&**key).is_some_and(|found| found >= write))
        };
        let mut gone: Vec<&AckedWrite> =
            self.kept.values().filter(|one| is_there(one) == Some(false)).collect();
        let mut is_back =
            |one: &AckedWrite| self.kept.get(&one.key) == Some(one) && is_there(one) == Some(true);
        gone.extend(
            self.missed
                .iter()
                .filter(|(at, one)| *at >= since && !is_back(one))
                .map(|(_, one)| one),
        );
        gone.into_iter().cloned().collect()
    }

    /// The slots in which a write was confirmed.
    pub(super) fn written_slots(&self) -> BTreeSet<Slot> {
        self.kept.keys().map(|key| key_slot(key.as_bytes())).collect()
    }

    pub(super) fn strip(&self, now: Instant) -> WriteTimeline {
        let second = |at: Instant| usize::try_from(at.as_millis() / 1000).unwrap_or(0);
        let mut seconds = vec![Second::default(); second(now) + 1];
        for (at, error) in &self.writes {
            if let Some(Second { ok, failed }) = seconds.get_mut(second(*at)) {
                let count = if error.is_some() { failed } else { ok };
                *count = count.saturating_add(1);
            }
        }
        WriteTimeline { seconds, lost: Vec::new() }
    }
}

/// The number that a client would find for each key of a slot; `None` if no running server owns it.
fn stored(
    world: &World,
    views: &[(HostIdx, Snapshot)],
    slot: Slot,
) -> Option<BTreeMap<String, u64>> {
    let owner = world.owner_of(slot)?;
    let (_, view) = views.iter().find(|(host, _)| *host == owner)?;
    let targets = view.migrating.iter().filter(|(open, _)| *open == slot);
    let asked = targets.filter_map(|(_, to)| world.host_of(*to)).chain([owner]);
    let keys = asked.flat_map(|host| world.keys_in(host, slot));
    Some(keys.filter_map(|(key, value)| Some((key, value?.parse().ok()?))).collect())
}
