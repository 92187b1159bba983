//! Parses the arguments of MIGRATESLOTS and ESTABLISH, and encodes SYNCSLOTS messages.

use alloc::vec::Vec;

use super::MigrationError;
use crate::{
    cluster::state::{ClusterState, PeerIdx},
    id::NodeId,
    server::{command::Args, repl::wire, resp::parse_i64},
    slot::{Slot, SlotSet},
};

/// The arguments of ESTABLISH.
pub(super) struct Establish {
    pub source: Option<NodeId>,
    pub name: NodeId,
    pub slots: SlotSet,
}

/// Builds `CLUSTER SYNCSLOTS` followed by the space-separated `subcommand`.
pub(super) fn command(subcommand: &str) -> Vec<&[u8]> {
    ["CLUSTER", "SYNCSLOTS"].into_iter().chain(subcommand.split(' ')).map(str::as_bytes).collect()
}

/// Like [`command`], encoded as RESP.
pub(super) fn message(subcommand: &str) -> Vec<u8> {
    wire::encode_to_vec(&command(subcommand))
}

/// Consumes the keyword `name` if it is the next argument.
pub(super) fn take_keyword(args: &mut Args<'_>, name: &str) -> bool {
    // `valkey-cli` 9.1 sends SLOTSRANGE with a trailing NUL.
    let first = args.first().map(|arg| arg.strip_suffix(b"\0").unwrap_or(arg));
    let found = first.is_some_and(|arg| arg.eq_ignore_ascii_case(name.as_bytes()));
    *args = &args[usize::from(found)..];
    found
}

/// Consumes pairs of slots up to the first argument that is not a number.
pub(super) fn parse_ranges(args: &mut Args<'_>) -> Result<SlotSet, MigrationError> {
    let slot = |arg: &[u8]| {
        let number = parse_i64(arg).and_then(|n| u16::try_from(n).ok());
        number.and_then(Slot::new).ok_or(MigrationError::InvalidSlot)
    };
    let mut slots = SlotSet::new();
    while let Some(first) = args.first().filter(|arg| parse_i64(arg).is_some()) {
        let first = slot(first)?;
        let last = slot(args.get(1).ok_or(MigrationError::MissingEndSlot)?)?;
        if first > last {
            return Err(MigrationError::ReversedRange(first, last));
        }
        if !Slot::range(first, last).all(|slot| slots.insert(slot)) {
            return Err(MigrationError::OverlappingRange(first, last));
        }
        *args = &args[2..];
    }
    if slots.is_empty() { Err(MigrationError::NoRanges) } else { Ok(slots) }
}

/// The node that owns all of `slots`.
pub(super) fn owner(
    cluster: &ClusterState,
    slots: &SlotSet,
) -> Result<Option<PeerIdx>, MigrationError> {
    let mut found = None;
    for slot in slots.iter() {
        let owner = cluster.owner(slot).ok_or(MigrationError::UnassignedSlot(slot))?;
        if *found.get_or_insert(owner) != owner {
            return Err(MigrationError::MultipleShards);
        }
    }
    Ok(found)
}

/// Parses `SOURCE id NAME name SLOTSRANGE first last …`, in any order.
pub(super) fn parse_establish(mut args: Args<'_>) -> Result<Establish, MigrationError> {
    let (mut source, mut name, mut slots) = (None, None, None);
    while !args.is_empty() {
        let field = if take_keyword(&mut args, "SLOTSRANGE") {
            slots = Some(parse_ranges(&mut args)?);
            continue;
        } else if take_keyword(&mut args, "SOURCE") {
            &mut source
        } else if take_keyword(&mut args, "NAME") {
            &mut name
        } else {
            return Err(MigrationError::Syntax);
        };
        let (id, rest) = args.split_first().ok_or(MigrationError::Syntax)?;
        *field = Some(NodeId::from_bytes(id).ok_or(MigrationError::Syntax)?);
        args = rest;
    }
    Ok(Establish {
        source,
        name: name.ok_or(MigrationError::Syntax)?,
        slots: slots.ok_or(MigrationError::Syntax)?,
    })
}
