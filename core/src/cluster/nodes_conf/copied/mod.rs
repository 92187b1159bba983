//! Extracts a cluster from text copied from a terminal, a file or a ticket.
//!
//! Among other things, the text may contain several *listings*: replies to `CLUSTER NODES` of any
//! version, or a nodes.conf. `tokens` strips markup, `lines` finds the nodes, `syntax` parses each
//! of them, and this module chooses one listing. Nothing is dropped silently: anything omitted or
//! missing gives a [`Remark`], and a text that would give a wrong cluster is rejected with a
//! [`Trouble`].

mod lines;
mod tokens;

use alloc::{format, string::String, vec::Vec};

use self::lines::Found;
use super::syntax::{ImageError, NodeLine, SyntaxError};
use crate::{
    cluster::bus::NodeFlags,
    id::NodeId,
    slot::{SLOTS, Slot, SlotSet},
};

/// The longest accepted text. Enough for ten listings of a cluster with fully scattered slots.
pub const BYTES_MAX: usize = 1 << 20;
/// The most nodes accepted. The page cannot animate a larger cluster.
pub const NODES_MAX: usize = 200;

/// The cluster in a text.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Copied {
    /// The nodes, as one server sees them. Empty if the text has no node lines.
    pub nodes: Vec<NodeLine>,
    /// Warnings for the user.
    pub remarks: Vec<Remark>,
}

/// A warning about something chosen, omitted or missing. Nodes are named by address, and lines
/// count from 1.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Remark {
    /// The text has several listings.
    Several {
        /// The number of listings.
        answers: usize,
        /// The first line of the chosen listing.
        line: usize,
        /// The server that produced it, if a line has the `myself` flag.
        whose: Option<String>,
    },
    /// Another listing disagrees with the chosen one.
    Differs {
        /// The first line of that listing.
        line: usize,
        /// The first node on which they disagree.
        about: String,
    },
    /// This many entries were omitted because they have no slots, and no address or role. They are
    /// left over from nodes that came back with new IDs.
    Ghosts(usize),
    /// This many nodes in handshake were omitted.
    Handshakes(usize),
    /// A replica whose master the server itself does not know is left out.
    Masterless(String),
    /// This line has the end of a node's line without its start.
    Headless(usize),
    /// No line has the `myself` flag, so other lines may be missing too.
    NoMyself,
    /// This many slots have no owner, either in the cluster or only in the text.
    Uncovered(u16),
}

/// Why a text was rejected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Trouble {
    /// A line cannot be parsed, or contradicts another line of its listing.
    Line(ImageError),
    /// A replica's master has no line.
    NoMaster {
        /// The replica's line.
        line: usize,
        /// Its address.
        replica: String,
    },
    /// More than [`BYTES_MAX`] bytes or [`NODES_MAX`] nodes.
    TooMuch,
}

impl From<Trouble> for ImageError {
    fn from(trouble: Trouble) -> Self {
        match trouble {
            Trouble::Line(error) => error,
            Trouble::NoMaster { line, replica } => {
                Self { line, what: format!("the master of {replica} has no line") }
            }
            Trouble::TooMuch => {
                Self { line: NODES_MAX + 1, what: format!("more than {NODES_MAX} nodes, or 1 MB") }
            }
        }
    }
}

/// Returns all nodes of the chosen listing, including those that [`find`] omits.
///
/// # Errors
/// The first line that cannot be read.
pub fn read(text: &str) -> Result<Vec<NodeLine>, ImageError> {
    Ok(choose_listing(text, &mut Vec::new())?.into_iter().map(|found| found.node).collect())
}

/// Finds the cluster in a text.
///
/// # Errors
/// The text is too large, or would give a wrong cluster.
pub fn find(text: &str) -> Result<Copied, Trouble> {
    let mut remarks = Vec::new();
    let all = choose_listing(text, &mut remarks)?;
    if let Some(Found { line, node, .. }) = all.iter().find(|one| is_orphan(one, &all)) {
        return Err(Trouble::NoMaster { line: *line, replica: name(node) });
    }
    let (mut nodes, mut ghosts, mut handshakes) = (Vec::new(), 0, 0);
    for Found { node, .. } in &all {
        let is_needed =
            node.has_slots() || all.iter().any(|other| other.node.master == Some(node.id));
        let has_role = node.flags.intersects(NodeFlags::MASTER | NodeFlags::REPLICA);
        if node.is(NodeFlags::HANDSHAKE) && !is_needed {
            handshakes += 1;
        } else if (node.is(NodeFlags::NOADDR) || !has_role) && !is_needed {
            ghosts += 1;
        } else if node.is_replica() && node.master.is_none() && !is_needed {
            remarks.push(Remark::Masterless(name(node)));
        } else {
            nodes.push(node.clone());
        }
    }
    remarks.extend((ghosts > 0).then_some(Remark::Ghosts(ghosts)));
    remarks.extend((handshakes > 0).then_some(Remark::Handshakes(handshakes)));
    if !all.is_empty() {
        remarks.extend((!all.iter().any(|one| one.node.is_myself())).then_some(Remark::NoMyself));
        let uncovered = SLOTS - count_covered(&all).unwrap_or(0);
        remarks.extend((uncovered > 0).then_some(Remark::Uncovered(uncovered)));
    }
    Ok(Copied { nodes, remarks })
}

/// Chooses the best listing in the text.
fn choose_listing(text: &str, remarks: &mut Vec<Remark>) -> Result<Vec<Found>, Trouble> {
    if text.len() > BYTES_MAX {
        return Err(Trouble::TooMuch);
    }
    let plain = tokens::strip_markup(text);
    let words = tokens::split(&plain);
    let mut scan = lines::Scan::new(&words);
    // A line break may have split a slot number. Try both readings, and keep the one that gives
    // more slots exactly one owner.
    let [apart, joined] =
        [false, true].map(|join_wrapped| split_listings(scan.nodes(join_wrapped)));
    let score = |listings: &[Vec<Found>]| {
        listings.iter().map(|one| count_covered(one).map_or(0, usize::from)).sum::<usize>()
    };
    let mut listings = if score(&joined) > score(&apart) { joined } else { apart };
    if listings.iter().any(|one| one.len() > NODES_MAX) {
        return Err(Trouble::TooMuch);
    }
    let rank = |one: &[Found]| {
        (count_covered(one).is_ok(), !one.iter().any(|node| is_orphan(node, one)), one.len())
    };
    let best = (0..listings.len()).rev().max_by_key(|at| rank(&listings[*at]));
    let chosen = best.map(|at| listings.remove(at)).unwrap_or_default();
    // Ignore a malformed line if the chosen listing has that node intact.
    scan.damaged.retain(|(id, _)| !chosen.iter().any(|one| one.node.id == *id));
    if let Some((_, error)) = scan.damaged.into_iter().next() {
        return Err(Trouble::Line(error));
    }
    count_covered(&chosen).map_err(Trouble::Line)?;
    if let Some(first) = chosen.first().filter(|_| !listings.is_empty()) {
        let whose = chosen.iter().find(|one| one.node.is_myself()).map(|one| name(&one.node));
        remarks.push(Remark::Several { answers: listings.len() + 1, line: first.line, whose });
        remarks.extend(listings.iter().find_map(|other| first_difference(&chosen, other)));
    } else {
        remarks.extend(scan.headless.filter(|_| !chosen.is_empty()).map(Remark::Headless));
    }
    Ok(chosen)
}

/// Splits nodes into listings. A new one starts where a node, a slot or the `myself` flag repeats.
fn split_listings(all: Vec<Found>) -> Vec<Vec<Found>> {
    let mut listings: Vec<Vec<Found>> = Vec::new();
    let mut open: Vec<Found> = Vec::new();
    for found in all {
        let (new, has_gap) = (&found.node, |at: usize| {
            open[at + 1..].iter().chain([&found]).any(|one| one.follows_gap)
        });
        // Two owners of a slot are an error within one listing. After other text, they mean that
        // another cluster starts.
        let overlaps = |old: &NodeLine| {
            old.slots.iter().any(|a| new.slots.iter().any(|b| a.0 <= b.1 && b.0 <= a.1))
        };
        let repeats = |(at, old): (usize, &Found)| {
            old.node.id == new.id
                || old.node.is_myself() && new.is_myself()
                || has_gap(at) && overlaps(&old.node)
        };
        if let Some(first) = open.iter().enumerate().rposition(repeats) {
            // The new listing may have started at the last gap, with nodes that the previous one
            // lacks.
            let gap = (first + 1..open.len()).rfind(|at| open[*at].follows_gap);
            let begun = open.split_off(gap.filter(|_| !found.follows_gap).unwrap_or(open.len()));
            listings.push(core::mem::replace(&mut open, begun));
        }
        open.push(found);
        if open.len() > NODES_MAX {
            break;
        }
    }
    listings.extend((!open.is_empty()).then_some(open));
    // The output of `cluster nodes | grep myself` on each server counts as one listing.
    let is_own_line = |one: &Vec<Found>| matches!(&one[..], [only] if only.node.is_myself());
    if listings.len() > 1 && listings.len() <= NODES_MAX && listings.iter().all(is_own_line) {
        let mut together = listings.concat();
        let is_unique =
            |one: &Found| together.iter().filter(|other| other.node.id == one.node.id).count() == 1;
        if together.iter().all(is_unique) && count_covered(&together).is_ok_and(|slots| slots > 0) {
            for one in &mut together[1..] {
                one.node.flags = one.node.flags.without(NodeFlags::MYSELF);
            }
            listings = alloc::vec![together];
        }
    }
    for one in &mut listings {
        lines::resolve_short_names(one);
        lines::rename_hidden_hosts(one);
    }
    listings
}

/// How many slots have an owner; an error if one has two, or a replica has any.
fn count_covered(listing: &[Found]) -> Result<u16, ImageError> {
    let mut owned = SlotSet::new();
    for Found { line, node, .. } in listing {
        node.validate().map_err(|error| error.at_line(*line))?;
        let mut slots = node.slots.iter().flat_map(|(first, last)| Slot::range(*first, *last));
        if let Some(slot) = slots.find(|slot| !owned.insert(*slot)) {
            return Err(SyntaxError::TwoOwners(slot).at_line(*line));
        }
    }
    Ok(owned.len())
}

fn is_orphan(one: &Found, listing: &[Found]) -> bool {
    let has_line = |id: NodeId| listing.iter().any(|other| other.node.id == id);
    one.node.master.is_some_and(|master| !has_line(master))
}

/// Finds the first node on which two listings disagree, or that only one of them has.
fn first_difference(chosen: &[Found], other: &[Found]) -> Option<Remark> {
    let health = |node: &NodeLine| (node.is(NodeFlags::FAIL), node.is(NodeFlags::PFAIL));
    let agrees = |a: &NodeLine, b: &NodeLine| {
        (a.id, a.master, &a.slots, health(a)) == (b.id, b.master, &b.slots, health(b))
    };
    let theirs = other.iter().find(|one| !chosen.iter().any(|ours| agrees(&ours.node, &one.node)));
    // A listing without `myself` is partial, so missing nodes prove nothing.
    let is_whole = other.iter().any(|one| one.node.is_myself());
    let lacks = |ours: &&Found| is_whole && !other.iter().any(|one| one.node.id == ours.node.id);
    let about = theirs.or_else(|| chosen.iter().find(lacks))?;
    Some(Remark::Differs { line: other.first()?.line, about: name(&about.node) })
}

/// The display name of a node: its address, or else the start of its ID.
#[must_use]
pub fn name(node: &NodeLine) -> String {
    let at = &node.endpoint;
    match at.data() {
        Some(addr) => format!("{addr}"),
        None if at.hostname.is_empty() => node.id.as_str().chars().take(8).collect(),
        None => format!("{}:{}", at.hostname, at.port),
    }
}
