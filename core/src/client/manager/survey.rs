//! Loads the state of a cluster from its nodes.
//!
//! The entry node provides the list of nodes. Each node's role and slots come from that node
//! itself, since the views of others may be stale.

use alloc::{
    format,
    string::{String, ToString as _},
    vec::Vec,
};

use super::{
    conversation::{Conversation, TaskResult},
    create::custom_bus_port,
    options::CallTargets,
};
use crate::{
    client::Value,
    cluster::{
        bus::NodeFlags,
        nodes_conf::syntax::{NodeLine, answer},
    },
    endpoint::Addr,
    id::NodeId,
    slot::{SLOTS, Slot, SlotSet},
};

/// A node, as it describes itself in its line of `CLUSTER NODES`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Member {
    pub addr: Option<Addr>,
    /// Its bus port, if it is not the default.
    pub bus: Option<u16>,
    pub id: String,
    /// Its master's ID.
    pub master: Option<String>,
    pub slots: Vec<(u16, u16)>,
    /// Open slots, with the ID of the other side.
    pub migrating: Vec<(u16, String)>,
    pub importing: Vec<(u16, String)>,
    /// This node's slot map.
    pub map: Vec<(NodeId, Vec<(Slot, Slot)>)>,
    /// Whether it may have hidden keys. Set by `versions::detect`.
    pub hides_keys: bool,
    /// Whether it takes an importing slot, with a new epoch, as soon as the source stops claiming
    /// it. Set by `versions::detect`.
    pub finishes_imports: bool,
}

/// A cluster, as its nodes describe it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Survey {
    pub members: Vec<Member>,
    pub unreachable_masters: usize,
}

impl Member {
    /// Parses the `CLUSTER NODES` reply of the node at `at`.
    fn parse(text: &str, at: Addr) -> Option<Self> {
        let mut lines: Vec<NodeLine> = answer(text).collect();
        lines.sort_by_key(|line| line.id);
        let me = lines.iter().find(|line| line.is_myself())?;
        let open = |marks: &[(Slot, NodeId)]| {
            marks.iter().map(|(slot, id)| (slot.get(), id.to_string())).collect()
        };
        let owners = lines.iter().filter(|line| line.has_slots());
        Some(Self {
            addr: Some(at),
            bus: custom_bus_port(me),
            id: me.id.to_string(),
            // A replica with an unknown master must still not count as a master.
            master: me
                .is_replica()
                .then(|| me.master.map_or_else(|| "-".into(), |id| id.to_string())),
            slots: me.slots.iter().map(|(first, last)| (first.get(), last.get())).collect(),
            migrating: open(&me.migrating),
            importing: open(&me.importing),
            map: owners.map(|line| (line.id, line.slots.clone())).collect(),
            hides_keys: false,
            finishes_imports: false,
        })
    }

    /// The address at which the node was reached.
    pub(super) fn addr(&self) -> Addr {
        self.addr.unwrap_or(Addr { ip: core::net::Ipv4Addr::LOCALHOST.into(), port: 0 })
    }

    pub(super) fn is_master(&self) -> bool {
        self.master.is_none()
    }

    pub(super) fn owns(&self, slot: u16) -> bool {
        self.slots.iter().any(|(first, last)| (*first..=*last).contains(&slot))
    }

    pub(super) fn slot_count(&self) -> usize {
        self.slots.iter().map(|(first, last)| usize::from(last - first) + 1).sum()
    }

    pub(super) fn each_slot(&self) -> impl Iterator<Item = u16> + '_ {
        self.slots.iter().flat_map(|(first, last)| *first..=*last)
    }

    /// The slots that have an owner in this node's view.
    pub(super) fn assigned(&self) -> SlotSet {
        let mut assigned = SlotSet::new();
        let ranges = self.map.iter().flat_map(|(_, slots)| slots);
        for slot in ranges.flat_map(|(first, last)| Slot::range(*first, *last)) {
            assigned.insert(slot);
        }
        assigned
    }

    /// The start of its ID, for display.
    pub(super) fn short_id(&self) -> &str {
        self.id.get(..8).unwrap_or(&self.id)
    }
}

impl Survey {
    /// Asks the node at `entry` for the others, and each of them about itself.
    pub(super) fn load(io: &mut Conversation<'_>, entry: Addr) -> TaskResult<Self> {
        Self::load_with(io, entry, true)
    }

    /// Like `load`, without printing the same warnings again.
    pub(super) fn load_quietly(io: &mut Conversation<'_>, entry: Addr) -> TaskResult<Self> {
        Self::load_with(io, entry, false)
    }

    fn load_with(io: &mut Conversation<'_>, entry: Addr, verbose: bool) -> TaskResult<Self> {
        let Some(first) = io.query(entry, &["CLUSTER", "NODES"])? else {
            return io.fail(&connect_error(entry));
        };
        let first = if let Value::Error(_) = first { None } else { first.as_str() };
        let Some((first, member)) =
            first.and_then(|text| Some((text, Member::parse(text, entry)?)))
        else {
            return not_a_cluster_node(io, entry);
        };
        let mut survey = Self { members: alloc::vec![member], unreachable_masters: 0 };
        for line in answer(first).filter(|line| !line.is_myself()) {
            // A node without an address may still have slots and keys, so it counts as unreachable.
            let answer = match line.endpoint.data() {
                Some(addr) if !line.is(NodeFlags::NOADDR) => {
                    let reply = io.query(addr, &["CLUSTER", "NODES"])?;
                    let member =
                        reply.and_then(Value::as_str).and_then(|text| Member::parse(text, addr));
                    if reply.is_none() && verbose {
                        io.println(&connect_error(addr));
                    } else if member.is_none() && verbose {
                        io.println(&format!("[ERR] Unable to load info for node {addr}"));
                    }
                    member
                }
                _ => None,
            };
            match answer {
                // During a handshake a node may be listed twice.
                Some(member) if survey.by_id(&member.id).is_some() => {}
                Some(member) => survey.members.push(member),
                None => survey.unreachable_masters += usize::from(!line.is_replica()),
            }
        }
        for member in survey.members.iter().filter(|_| verbose) {
            if let Some(master) = member.master.as_ref().filter(|id| survey.by_id(id).is_none()) {
                io.println(&format!(
                    "*** WARNING: {} claims to be slave of unknown node ID {master}.",
                    member.addr()
                ));
            }
        }
        Ok(survey)
    }

    pub(super) fn by_id(&self, id: &str) -> Option<&Member> {
        self.members.iter().find(|member| member.id == id)
    }

    /// The node that a user names: by its ID, or by its port.
    pub(super) fn find(&self, name: &str) -> Option<&Member> {
        let port: Option<u16> = name.rsplit(':').next().and_then(|port| port.parse().ok());
        let at_port = |member: &&Member| Some(member.addr().port) == port;
        self.by_id(name).or_else(|| self.members.iter().find(at_port))
    }

    pub(super) fn masters(&self) -> impl Iterator<Item = &Member> {
        self.members.iter().filter(|member| member.is_master())
    }

    /// The masters that have any keys. Only these need to be queried for each slot.
    pub(super) fn masters_with_keys(&self, io: &mut Conversation<'_>) -> TaskResult<Vec<Addr>> {
        let mut found = Vec::new();
        for addr in self.masters().map(Member::addr) {
            match io.query(addr, &["DBSIZE"])?.and_then(Value::as_int) {
                Some(0) => {}
                Some(_) => found.push(addr),
                None => return io.fail_node(addr, "no answer"),
            }
        }
        Ok(found)
    }

    pub(super) fn only(&self, only: Option<CallTargets>) -> impl Iterator<Item = &Member> {
        self.members.iter().filter(move |member| match only {
            None => true,
            Some(CallTargets::Masters) => member.is_master(),
            Some(CallTargets::Replicas) => !member.is_master(),
        })
    }

    pub(super) fn replica_count(&self, id: &str) -> usize {
        self.members.iter().filter(|member| member.master.as_deref() == Some(id)).count()
    }

    /// The master with slots that has the fewest replicas, other than `except`.
    pub(super) fn least_replicated_master(&self, except: &str) -> Option<&Member> {
        let others = self.masters().filter(|member| member.id != except && member.slot_count() > 0);
        others.min_by_key(|member| self.replica_count(&member.id))
    }

    /// Whether all nodes have the same map of slots.
    pub(super) fn agrees(&self) -> bool {
        self.members.windows(2).all(|pair| pair[0].map == pair[1].map)
    }

    /// The slots that no node claims.
    pub(super) fn uncovered(&self) -> Vec<u16> {
        let mut owned = alloc::vec![false; usize::from(SLOTS)];
        for slot in self.members.iter().flat_map(Member::each_slot) {
            if let Some(owned) = owned.get_mut(usize::from(slot)) {
                *owned = true;
            }
        }
        (0..SLOTS).filter(|slot| !owned[usize::from(*slot)]).collect()
    }

    /// Slots that are migrating or importing somewhere, ascending.
    pub(super) fn open_slots(&self) -> Vec<u16> {
        let open = self.members.iter().flat_map(|m| m.migrating.iter().chain(&m.importing));
        let mut slots: Vec<u16> = open.map(|(slot, _)| *slot).collect();
        slots.sort_unstable();
        slots.dedup();
        slots
    }

    /// Formats a node for the manager's listing, with `indent` before each line.
    pub(super) fn describe(&self, member: &Member, indent: &str) -> String {
        let mark = if member.is_master() { 'M' } else { 'S' };
        let mut text = format!("{indent}{mark}: {} {}\n", member.id, member.addr());
        let role = if member.is_master() { "master" } else { "slave" };
        let slots = format_ranges(&member.slots);
        let count = member.slot_count();
        text.push_str(&format!("{indent}   slots:{slots} ({count} slots) {role}\n"));
        if let Some(master) = &member.master {
            text.push_str(&format!("{indent}   replicates {master}\n"));
        }
        let replicas = self.replica_count(&member.id);
        if replicas > 0 {
            text.push_str(&format!("{indent}   {replicas} additional replica(s)\n"));
        }
        text
    }
}

/// `[0-11],[5461-10922]`
pub(super) fn format_ranges(slots: &[(u16, u16)]) -> String {
    let one = |(first, last): &(u16, u16)| {
        if first == last { format!("[{first}]") } else { format!("[{first}-{last}]") }
    };
    slots.iter().map(one).collect::<Vec<_>>().join(",")
}

fn connect_error(node: Addr) -> String {
    format!("Could not connect to Redis at {node}: Connection refused")
}

/// Ends with an error: the server is not a cluster node.
pub(super) fn not_a_cluster_node<T>(io: &mut Conversation<'_>, node: Addr) -> TaskResult<T> {
    io.fail(&format!("[ERR] Node {node} is not configured as a cluster node."))
}
