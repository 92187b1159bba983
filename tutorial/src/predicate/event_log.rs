//! Collects selected events of a run incrementally.

use slotscope_core::sim::{HostIdx, Record, What, World};

use super::{Event, Ports};

/// The events with certain names, from a given record on.
#[derive(Clone, Debug, Default)]
pub(crate) struct EventLog {
    names: Vec<&'static str>,
    events: Vec<Event>,
    /// The next record to read.
    next: u64,
}

impl EventLog {
    /// Events of these names from record `from` on.
    pub(crate) fn new(mut names: Vec<&'static str>, from: u64) -> Self {
        names.sort_unstable();
        names.dedup();
        Self { names, events: Vec::new(), next: from }
    }

    /// Reads the new records. Returns true if there were any.
    pub(crate) fn read(&mut self, world: &World) -> bool {
        let fresh = world.records(self.next);
        let Some(last) = fresh.last() else { return false };
        let next = last.seq + 1;
        with_ports(world, |ports| {
            let wanted = fresh.iter().filter(|record| may_matter(&self.names, &record.what));
            let events = wanted.filter_map(|record| ports.event(record));
            self.events.extend(events.filter(|event| self.names.contains(&event.name)));
        });
        self.next = next;
        true
    }

    /// Drops the events that a rewind or fork has undone. Returns the last remaining event.
    pub(crate) fn reconcile(&mut self, world: &World) -> Option<&Event> {
        with_ports(world, |ports| {
            let happened = |event: &Event| match world.records(event.seq).first() {
                // The world drops old records. Their events cannot be compared, and are kept.
                Some(record) => {
                    record.seq != event.seq || ports.event(record).as_ref() == Some(event)
                }
                None => false,
            };
            while self.events.last().is_some_and(|last| !happened(last)) {
                self.events.pop();
            }
        });
        self.next = self.events.last().map_or(0, |last| last.seq + 1);
        self.events.last()
    }

    /// The collected events, oldest first.
    pub(crate) fn events(&self) -> &[Event] {
        &self.events
    }
}

fn with_ports<R>(world: &World, then: impl FnOnce(Ports<'_>) -> R) -> R {
    let host = |host: HostIdx| port_of(world, host);
    let id = |id| port_of(world, world.host_of(id)?);
    then(Ports { host_port: &host, node_port: &id })
}

fn port_of(world: &World, host: HostIdx) -> Option<u16> {
    world.plan().nodes.get(usize::from(host.0)).map(|node| node.port)
}

/// Most records are messages and log lines, so they are converted only if a predicate names them.
fn may_matter(names: &[&str], what: &What) -> bool {
    match what {
        What::Sent(_) => names.contains(&"Message"),
        What::Log { .. } => names.contains(&"Log"),
        What::Arrived { .. } | What::Lost { .. } => false,
        What::Client { .. }
        | What::Decided(_)
        | What::Process { .. }
        | What::Did(_)
        | What::Answer(_)
        | What::Violation(..)
        | What::Printed(_)
        | What::Ended { .. } => true,
    }
}

/// Whether `tail` is still part of the world's history. A record too old to compare counts as
/// present.
pub(crate) fn is_in_history(world: &World, tail: &Record) -> bool {
    match world.records(tail.seq).first() {
        Some(record) => record.seq != tail.seq || record == tail,
        None => false,
    }
}
