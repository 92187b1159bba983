//! How are ranges of slots read, in MIGRATESLOTS and in ESTABLISH? Refusals are worded as by Valkey 9.1.

use alloc::{format, string::String, vec::Vec};

use crate::{
    cluster::state::{ClusterState, PeerIdx},
    id::NodeId,
    server::{command::Args, repl::wire, resp::parse_i64},
    slot::{Slot, SlotSet},
};

pub(super) const SYNTAX: &str = "syntax error";

/// What stands behind ESTABLISH.
pub(super) struct Mark {
    pub source: Option<NodeId>,
    pub name: NodeId,
    pub slots: SlotSet,
}

/// `CLUSTER SYNCSLOTS` and these words.
pub(super) fn command(what: &str) -> Vec<&[u8]> {
    ["CLUSTER", "SYNCSLOTS"].into_iter().chain(what.split(' ')).map(str::as_bytes).collect()
}

/// The same, encoded.
pub(super) fn message(what: &str) -> Vec<u8> {
    wire::encoded(&command(what))
}

/// Takes a keyword off the front, if it stands there.
pub(super) fn keyword(words: &mut Args<'_>, name: &str) -> bool {
    // `valkey-cli` 9.1 sends SLOTSRANGE with the zero that ends it in C.
    let first = words.first().map(|word| word.strip_suffix(b"\0").unwrap_or(word));
    let is_there = first.is_some_and(|word| word.eq_ignore_ascii_case(name.as_bytes()));
    *words = &words[usize::from(is_there)..];
    is_there
}

/// Takes pairs of slots off the front, up to a word that is no number.
pub(super) fn ranges(words: &mut Args<'_>) -> Result<SlotSet, String> {
    let slot = |word: &[u8]| {
        let number = parse_i64(word).and_then(|n| u16::try_from(n).ok());
        number.and_then(Slot::new).ok_or("Invalid or out of range slot")
    };
    let mut slots = SlotSet::new();
    while let Some(first) = words.first().filter(|word| parse_i64(word).is_some()) {
        let first = slot(first)?;
        let last = slot(words.get(1).ok_or("No end slot for final slot range")?)?;
        if first > last {
            return Err(format!(
                "Start slot number {first} is greater than end slot number {last}."
            ));
        }
        if !Slot::range(first, last).all(|slot| slots.insert(slot)) {
            return Err(format!("Slot range {first}-{last} overlaps with a previous range."));
        }
        *words = &words[2..];
    }
    if slots.is_empty() { Err("No slot ranges specified".into()) } else { Ok(slots) }
}

/// The one owner of some slots.
pub(super) fn owner(cluster: &ClusterState, slots: &SlotSet) -> Result<Option<PeerIdx>, String> {
    let mut found = None;
    for slot in slots.iter() {
        let owner =
            cluster.owner(slot).ok_or_else(|| format!("Slot {slot} has no node served."))?;
        if *found.get_or_insert(owner) != owner {
            return Err("Requested slots span multiple shards".into());
        }
    }
    Ok(found)
}

/// `SOURCE id NAME name SLOTSRANGE first last …`, in any order.
pub(super) fn mark(mut words: Args<'_>) -> Result<Mark, String> {
    let (mut source, mut name, mut slots) = (None, None, None);
    while !words.is_empty() {
        let field = if keyword(&mut words, "SLOTSRANGE") {
            slots = Some(ranges(&mut words)?);
            continue;
        } else if keyword(&mut words, "SOURCE") {
            &mut source
        } else if keyword(&mut words, "NAME") {
            &mut name
        } else {
            return Err(SYNTAX.into());
        };
        let (id, rest) = words.split_first().ok_or(SYNTAX)?;
        *field = Some(NodeId::from_bytes(id).ok_or(SYNTAX)?);
        words = rest;
    }
    Ok(Mark { source, name: name.ok_or(SYNTAX)?, slots: slots.ok_or(SYNTAX)? })
}
