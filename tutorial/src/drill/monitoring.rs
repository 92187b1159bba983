//! What monitoring would have kept of a run: the logs, and the result of each write.

use std::{
    collections::{BTreeMap, BTreeSet},
    rc::Rc,
};

use slotscope_core::{
    node::Snapshot,
    sim::{ClientEvent, HostIdx, Record, What, World},
    slot::{Slot, key_slot},
    time::Instant,
};

use super::{ClientImpact, LogLine};

/// A write that reappears within this time does not count as lost.
const REAPPEAR_MS: u64 = 200;

/// The writes of one second.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct WriteCounts {
    /// The number of acknowledged writes.
    pub ok: u16,
    /// The number of failed writes.
    pub failed: u16,
}

/// The results of the applications' writes over time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct WriteTimeline {
    /// Each second from 00:00:00 on.
    pub seconds: Vec<WriteCounts>,
    /// The times at which the lost writes were acknowledged, in ascending order. Empty until the
    /// run is judged.
    pub lost: Vec<Instant>,
}

/// An acknowledged write.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct AckedWrite {
    pub at: Instant,
    key: Rc<str>,
    write: u64,
}

impl AckedWrite {
    /// Whether any running server stores this write, even one that does not own the slot.
    pub(super) fn is_stored_anywhere(&self, world: &World) -> bool {
        let (slot, value) = (key_slot(self.key.as_bytes()), Some(self.write.to_string()));
        let hosts = (0..).map(HostIdx).take(world.plan().nodes.len());
        hosts
            .flat_map(|host| world.keys_in(host, slot))
            .any(|(key, found)| *key == *self.key && found == value)
    }
}

/// Everything that was recorded during a run.
#[derive(Clone, Debug, Default)]
pub(super) struct Monitoring {
    next: u64,
    pub log: Vec<LogLine>,
    /// Each write: when it ended, and its error.
    writes: Vec<(Instant, Option<Rc<str>>)>,
    /// The key of each write, by application.
    keys: BTreeMap<u16, Vec<Rc<str>>>,
    /// The last acknowledged write of each key.
    last_acked: BTreeMap<Rc<str>, AckedWrite>,
    /// The acknowledged writes that a read did not find, with the time of the read.
    missed: Vec<(Instant, AckedWrite)>,
    stale: Vec<Instant>,
    /// The time and host of each process start.
    pub starts: Vec<(Instant, HostIdx)>,
    /// The cluster manager's output that has not been shown yet.
    pub printed: String,
    /// Whether the cluster manager's last command succeeded.
    pub manager_succeeded: bool,
    /// The reply to the last command.
    pub answer: Option<String>,
}

impl Monitoring {
    /// Processes the simulator's new records.
    pub(super) fn update(&mut self, world: &World) {
        self.read(world.records(self.next), world);
    }

    /// Processes records that end at the world's present.
    pub(super) fn read(&mut self, records: &[Record], world: &World) {
        for record in records {
            let at = record.at;
            match (&record.what, record.host) {
                (What::Log { level, role, line }, Some(host)) => {
                    let index = usize::from(host.0);
                    let added = || world.hosts().get(index).map_or(0, |host| host.port);
                    let port = world.plan().nodes.get(index).map_or_else(added, |node| node.port);
                    let text = format!("{} {line}", level.mark()).into();
                    self.log.push(LogLine { at, port, role: *role, text });
                }
                (What::Process { up: true }, Some(host)) => self.starts.push((at, host)),
                (What::Answer(text), _) => self.answer = Some(text.clone()),
                (What::Printed(text), _) => self.printed += text,
                (What::Ended { good }, _) => self.manager_succeeded = *good,
                (What::Client { client, event }, _) => self.record_client_event(at, *client, event),
                _ => {}
            }
        }
        self.next = world.next_seq();
        // During a migration, a read can miss a key that arrives a moment later.
        let recent = self.missed.partition_point(|(at, _)| world.now().ms_since(*at) > REAPPEAR_MS);
        for (at, acked) in self.missed.split_off(recent) {
            let slot = key_slot(acked.key.as_bytes());
            let is_stored = |owner| world.has_write(owner, &acked.key, slot, acked.write);
            if self.last_acked.get(&acked.key) != Some(&acked)
                || !world.owner_of(slot).is_some_and(is_stored)
            {
                self.missed.push((at, acked));
            }
        }
    }

    fn record_client_event(&mut self, at: Instant, app: u16, event: &ClientEvent) {
        let keys = self.keys.entry(app).or_default();
        // Writes are counted from 1.
        let acked_write = |write: u64, at| {
            let key = keys.get(usize::try_from(write).ok()?.checked_sub(1)?)?;
            Some(AckedWrite { at, key: Rc::clone(key), write })
        };
        match event {
            ClientEvent::Sent { key, .. } => keys.push(key.as_str().into()),
            ClientEvent::Acked { write } => {
                self.writes.push((at, None));
                self.last_acked
                    .extend(acked_write(*write, at).map(|acked| (Rc::clone(&acked.key), acked)));
            }
            ClientEvent::Error { text, .. } => self.writes.push((at, Some(text.as_str().into()))),
            ClientEvent::LostWrite { write, acked_at } => {
                self.missed.extend(acked_write(*write, *acked_at).map(|acked| (at, acked)));
            }
            ClientEvent::Stale { .. } => self.stale.push(at),
            ClientEvent::Copied { .. } | ClientEvent::Moved { .. } | ClientEvent::MapLoaded(_) => {}
        }
    }

    /// The writes that ended at this moment or later, each with its error.
    pub(super) fn writes(&self, since: Instant) -> &[(Instant, Option<Rc<str>>)] {
        &self.writes[self.writes.partition_point(|(at, _)| *at < since)..]
    }

    /// The writes that failed at this time or later.
    pub(super) fn errors(&self, since: Instant) -> impl Iterator<Item = (Instant, &str)> {
        self.writes(since).iter().filter_map(|(at, error)| Some((*at, error.as_deref()?)))
    }

    /// The impact since a time. Only writes that a read has missed count as lost.
    pub(super) fn impact(&self, since: Instant) -> ClientImpact {
        ClientImpact {
            lost: self.missed.iter().filter(|(at, _)| *at >= since).count() as u64,
            stale: self.stale.iter().filter(|at| **at >= since).count() as u64,
            ..ClientImpact::from_errors(self.errors(since).map(|(at, _)| at))
        }
    }

    /// See [`super::ObservedCluster::lost_writes`].
    pub(super) fn lost_writes(&self, world: &World, since: Instant) -> BTreeSet<AckedWrite> {
        let hosts = (0..).map(HostIdx).take(world.plan().nodes.len());
        let views: Vec<_> = hosts.filter_map(|host| Some((host, world.snapshot(host)?))).collect();
        // All keys of an application may be in one slot: each slot is read once.
        let mut slots = BTreeMap::new();
        let mut is_stored = |AckedWrite { key, write, .. }: &AckedWrite| {
            let slot = key_slot(key.as_bytes());
            let stored =
                slots.entry(slot).or_insert_with(|| stored(world, &views, slot)).as_ref()?;
            Some(stored.get(&**key).is_some_and(|found| found >= write))
        };
        let mut lost: Vec<&AckedWrite> =
            self.last_acked.values().filter(|acked| is_stored(acked) == Some(false)).collect();
        let mut is_back = |acked: &AckedWrite| {
            self.last_acked.get(&acked.key) == Some(acked) && is_stored(acked) == Some(true)
        };
        lost.extend(
            self.missed
                .iter()
                .filter(|(at, acked)| *at >= since && !is_back(acked))
                .map(|(_, acked)| acked),
        );
        lost.into_iter().cloned().collect()
    }

    /// The slots with an acknowledged write.
    pub(super) fn written_slots(&self) -> BTreeSet<Slot> {
        self.last_acked.keys().map(|key| key_slot(key.as_bytes())).collect()
    }

    pub(super) fn timeline(&self, now: Instant) -> WriteTimeline {
        let second = |at: Instant| usize::try_from(at.as_millis() / 1000).unwrap_or(0);
        let mut seconds = vec![WriteCounts::default(); second(now) + 1];
        for (at, error) in &self.writes {
            if let Some(WriteCounts { ok, failed }) = seconds.get_mut(second(*at)) {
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
    let hosts = targets.filter_map(|(_, to)| world.host_of(*to)).chain([owner]);
    let keys = hosts.flat_map(|host| world.keys_in(host, slot));
    Some(keys.filter_map(|(key, value)| Some((key, value?.parse().ok()?))).collect())
}
