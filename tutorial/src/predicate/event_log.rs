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
        let (records, app_events) = (world.records(self.next), world.events(self.next));
        if records.is_empty() && app_events.is_empty() {
            return false;
        }
        let known = self.events.len();
        with_ports(world, |ports| {
            let wanted = records.iter().filter(|record| may_matter(&self.names, &record.what));
            let events = wanted
                .filter_map(|record| ports.event(record))
                .chain(app_events.iter().filter_map(|record| ports.app_event(record)));
            self.events.extend(events.filter(|event| self.names.contains(&event.name)));
        });
        self.events[known..].sort_by_key(|event| event.seq);
        self.next = world.next_seq();
        true
    }

    /// Drops the events that a rewind or fork has undone. Returns the last remaining event.
    pub(crate) fn reconcile(&mut self, world: &World) -> Option<&Event> {
        with_ports(world, |ports| {
            let happened = |event: &Event| match (world.records(event.seq), world.events(event.seq))
            {
                ([record, ..], _) if record.seq == event.seq => {
                    ports.event(record).as_ref() == Some(event)
                }
                (_, [record, ..]) if record.seq == event.seq => {
                    ports.app_event(record).as_ref() == Some(event)
                }
                // The world drops old records. Their events cannot be compared, and are kept.
                _ => event.seq < world.next_seq(),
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
        Some(record) if record.seq == tail.seq => record == tail,
        Some(_) => world.events(tail.seq).first().is_none_or(|event| event.seq != tail.seq),
        None => false,
    }
}
