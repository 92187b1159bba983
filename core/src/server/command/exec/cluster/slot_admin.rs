//! Manual slot assignment: ADDSLOTS, DELSLOTS, FLUSHSLOTS and SETSLOT.
//!
//! These commands change only this node's slot table. The logic of SETSLOT is in
//! `cluster/rules/slot_orders.rs`.

use alloc::{string::String, vec::Vec};

use super::{arg_at, ok_after_save, slot_at};
use crate::{
    cluster::{Refused, SlotOrder, rules::slot_orders, state::PeerIdx},
    id::NodeId,
    server::{Ctx, command::Call},
    slot::{Slot, SlotSet},
};

/// `CLUSTER ADDSLOTS slot [slot ...]`
pub(crate) fn addslots(_: &mut Ctx<'_>, call: &mut Call<'_>) {
    if let Some(slots) = parse_slots(call) {
        add(call, &slots);
    }
}

/// `CLUSTER ADDSLOTSRANGE start end [start end ...]`
pub(crate) fn addslotsrange(_: &mut Ctx<'_>, call: &mut Call<'_>) {
    if let Some(slots) = parse_slot_ranges(call) {
        add(call, &slots);
    }
}

/// `CLUSTER DELSLOTS slot [slot ...]`
pub(crate) fn delslots(_: &mut Ctx<'_>, call: &mut Call<'_>) {
    if let Some(slots) = parse_slots(call) {
        delete(call, &slots);
    }
}

/// `CLUSTER DELSLOTSRANGE start end [start end ...]`
pub(crate) fn delslotsrange(_: &mut Ctx<'_>, call: &mut Call<'_>) {
    if let Some(slots) = parse_slot_ranges(call) {
        delete(call, &slots);
    }
}

/// `CLUSTER FLUSHSLOTS`
pub(crate) fn flushslots(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    if !ctx.state.store.is_empty() {
        return call.reply.error("ERR DB must be empty to perform CLUSTER FLUSHSLOTS.");
    }
    call.cluster.unassign_all(PeerIdx::ME);
    call.cluster.pending.serving = true;
    ok_after_save(call);
}

/// Parses a list of slots.
fn parse_slots(call: &mut Call<'_>) -> Option<Vec<Slot>> {
    (2..call.args.len()).map(|n| slot_at(call, n)).collect()
}

/// Parses a list of slot ranges.
fn parse_slot_ranges(call: &mut Call<'_>) -> Option<Vec<Slot>> {
    if call.args.len() % 2 == 1 {
        let name = call.command.name;
        call.reply
            .error_fmt(format_args!("ERR wrong number of arguments for 'cluster|{name}' command"));
        return None;
    }
    let mut slots = Vec::new();
    for n in (2..call.args.len()).step_by(2) {
        let (from, to) = (slot_at(call, n)?, slot_at(call, n + 1)?);
        if from > to {
            call.reply.error_fmt(format_args!(
                "ERR start slot number {from} is greater than end slot number {to}"
            ));
            return None;
        }
        slots.extend(Slot::range(from, to));
    }
    Some(slots)
}

/// Validates all slots, so that a failing command changes nothing.
fn check(call: &mut Call<'_>, slots: &[Slot], assigned: bool) -> bool {
    let mut seen = SlotSet::new();
    for slot in slots {
        if call.cluster.owner(*slot).is_some() != assigned {
            let state = if assigned { "unassigned" } else { "busy" };
            call.reply.error_fmt(format_args!("ERR Slot {slot} is already {state}"));
            return false;
        }
        if !seen.insert(*slot) {
            call.reply.error_fmt(format_args!("ERR Slot {slot} specified multiple times"));
            return false;
        }
    }
    true
}

/// Differs from Redis: a replica refuses. In Redis it takes the slots but cannot announce them (its
/// header shows its master's), so no other node learns of it.
fn add(call: &mut Call<'_>, slots: &[Slot]) {
    if !check(call, slots, false) {
        return;
    }
    if !call.cluster.is_master() {
        return call.reply.error("ERR Only a master can be given slots. This node is a replica.");
    }
    for slot in slots {
        call.cluster.owners.importing.remove(slot);
        call.cluster.assign(*slot, PeerIdx::ME);
    }
    call.cluster.pending.serving = true;
    ok_after_save(call);
}

fn delete(call: &mut Call<'_>, slots: &[Slot]) {
    if !check(call, slots, true) {
        return;
    }
    for slot in slots {
        call.cluster.owners.importing.remove(slot);
        call.cluster.unassign(*slot);
    }
    call.cluster.pending.serving = true;
    ok_after_save(call);
}

/// `CLUSTER SETSLOT slot MIGRATING id | IMPORTING id | STABLE | NODE id`
pub(crate) fn setslot(ctx: &mut Ctx<'_>, call: &mut Call<'_>) {
    const REPLICA: &str = "ERR Please use SETSLOT only with masters.";
    if !call.cluster.is_master() {
        return call.reply.error(REPLICA);
    }
    if let Some(job) = ctx.state.jobs.active.first() {
        let operation = if job.is_export { "export" } else { "import" };
        return call.reply.error_fmt(format_args!("ERR Slot {operation} in progress."));
    }
    let Some(slot) = slot_at(call, 2) else { return };
    let name = arg_at(call, 4);
    // Map a malformed ID to one that no node has, so that it is reported as unknown.
    let other = NodeId::from_bytes(name).or_else(|| NodeId::from_bytes(&[b'z'; 40]));
    let is = |action: &[u8], arg_count| {
        arg_at(call, 3).eq_ignore_ascii_case(action) && call.args.len() == arg_count
    };
    let order = match other {
        Some(to) if is(b"migrating", 5) => SlotOrder::Migrating(to),
        Some(from) if is(b"importing", 5) => SlotOrder::Importing(from),
        Some(to) if is(b"node", 5) => SlotOrder::Node(to),
        _ if is(b"stable", 4) => SlotOrder::Stable,
        _ => {
            let text =
                "ERR Invalid CLUSTER SETSLOT action or number of arguments. Try CLUSTER HELP";
            return call.reply.error(text);
        }
    };
    let has_keys = ctx.state.store.count_in_slot(slot) > 0;
    let Err(reason) = slot_orders::apply(&mut ctx.with(call.cluster), slot, order, has_keys) else {
        return ok_after_save(call);
    };
    let (reply, name) = (&mut *call.reply, String::from_utf8_lossy(name));
    match reason {
        Refused::Replica => reply.error(REPLICA),
        Refused::NotMine => reply.error_fmt(format_args!("ERR I'm not the owner of hash slot {slot}")),
        Refused::Mine => reply.error_fmt(format_args!("ERR I'm already the owner of hash slot {slot}")),
        Refused::Unknown if matches!(order, SlotOrder::Node(_)) => {
            reply.error_fmt(format_args!("ERR Unknown node {name}"));
        }
        Refused::Unknown => reply.error_fmt(format_args!("ERR I don't know about node {name}")),
        Refused::NoMaster => reply.error("ERR Target node is not a master"),
        Refused::HasKeys => reply.error_fmt(format_args!(
            "ERR Can't assign hashslot {slot} to a different node while I still hold keys for this hash slot."
        )),
    }
}
