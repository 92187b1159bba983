//! The events of a run that somebody asks for, read as they come.

use slotscope_core::sim::{HostIdx, Record, What, World};

use super::{Event, Ports};

/// Events of some names since one record of the run.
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

    /// Takes in what is new; true if there was anything.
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

    /// Forgets what did not happen in `world`; the last event that is left.
    pub(crate) fn reconcile(&mut self, world: &World) -> Option<&Event> {
        with_ports(world, |ports| {
            let happened = |event: &Event| match world.records(event.seq).first() {
                // Records so old that they are not kept cannot be compared; they did happen.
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

    /// What was seen, ascending.
    pub(crate) fn events(&self) -> &[Event] {
        &self.events
    }
}

fn with_ports<R>(world: &World, then: impl FnOnce(Ports<'_>) -> R) -> R {
    let host = |host: HostIdx| port_of(world, host);
    let id = |id| port_of(world, world.host_of(id)?);
    then(Ports { of_host: &host, of_id: &id })
}

fn port_of(world: &World, host: HostIdx) -> Option<u16> {
    world.plan().nodes.get(usize::from(host.0)).map(|node| node.port)
}

/// Most records are messages, log lines and what applications see: those are made into events
/// only when somebody asks for them.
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

/// The last record, to notice another way that the run took.
pub(crate) fn is_there(world: &World, tail: &Record) -> bool {
    match world.records(tail.seq).first() {
        Some(record) => record.seq != tail.seq || record == tail,
        None => false,
    }
}
