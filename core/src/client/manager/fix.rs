//! `--cluster fix`: closes open slots, and assigns slots that have no owner.
//!
//! `open_slots`, `uncovered_slots` and `owners` each handle one kind of problem, using the node
//! operations in this file. While a master is unreachable nothing is done unless the user insists,
//! since that master may own the slots and store their keys. If one slot cannot be closed, the
//! remaining open slots are skipped, and uncovered slots come next.

use alloc::{
    format,
    string::{String, ToString},
    sync::Arc,
    vec::Vec,
};

use super::{
    Task,
    check::{check_nodes, print_summary},
    conversation::{Conversation, Stop, TaskResult},
    options::Options,
    survey::{Member, Survey},
    versions,
};
use crate::{client::Value, endpoint::Addr, slot::Slot};

/// `--cluster fix`
pub(super) fn command(io: &mut Conversation<'_>, options: &Options) -> TaskResult<Vec<Task>> {
    let entry = options.entry();
    let mut survey = Survey::load(io, entry)?;
    print_summary(io, &survey)?;
    check_nodes(io, &survey, true);
    let open = survey.open_slots();
    if !open.is_empty() {
        require_all_masters(io, options, &survey, "open slots")?;
        versions::detect(io, options, &mut survey)?;
    }
    let is_done = open.is_empty() && survey.uncovered().is_empty();
    let disagrees = is_done && !survey.agrees();
    let survey = Arc::new(survey);
    let close = |slot| Task::Close(Arc::clone(&survey), slot);
    let mut tasks: Vec<Task> = open.into_iter().map(close).collect();
    tasks.push(Task::Cover(entry));
    if options.search_owners {
        tasks.push(Task::FixOwners(entry));
    } else if disagrees {
        // The nodes disagree, and there is nothing to fix. Gossip settles conflicting claims.
        tasks.push(Task::Fail);
    }
    Ok(tasks)
}

/// Ends the run if a master is unreachable, unless the user insists.
pub(super) fn require_all_masters(
    io: &mut Conversation<'_>,
    options: &Options,
    survey: &Survey,
    what: &str,
) -> TaskResult<()> {
    let unreachable = survey.unreachable_masters;
    if unreachable == 0 || options.with_unreachable {
        return Ok(());
    }
    io.println(&format!(
        "*** Fixing {what} with {unreachable} unreachable masters is dangerous: redis-cli will assume that \
         slots about masters that are not reachable are not covered, and will try to reassign them to \
         the reachable nodes. This can cause data loss and is rarely what you want to do. If you \
         really want to proceed use the --cluster-fix-with-unreachable-masters option."
    ));
    Err(Stop::End { good: false })
}

/// Counts a node's visible keys in a slot. Fails without a reply, which must not be mistaken for
/// zero keys.
pub(super) fn count_keys(io: &mut Conversation<'_>, node: Addr, slot: u16) -> TaskResult<i64> {
    let reply = io.query(node, &["CLUSTER", "COUNTKEYSINSLOT", &slot.to_string()])?;
    match reply {
        Some(Value::Integer(keys)) => Ok(*keys),
        reply => {
            let error = reply.and_then(Value::as_error).unwrap_or("no answer");
            io.fail_node(node, error)
        }
    }
}

/// The node with the most keys, or the first one in a tie.
pub(super) fn with_most_keys<T: Copy>(nodes: impl Iterator<Item = (i64, T)>) -> Option<T> {
    nodes.reduce(|best, next| if next.0 > best.0 { next } else { best }).map(|(_, node)| node)
}

/// Clears a slot's migrating or importing mark on a node.
pub(super) fn set_stable(
    io: &mut Conversation<'_>,
    node: Addr,
    slot: u16,
    verbose: bool,
) -> TaskResult<Vec<Task>> {
    if verbose {
        io.println(&format!(">>> Setting {slot} as STABLE in {node}"));
    }
    io.execute(node, &["CLUSTER", "SETSLOT", &slot.to_string(), "STABLE"])?;
    Ok(Vec::new())
}

/// Makes a node accept `owner` as the owner of a slot, while keeping its keys so that they can be
/// moved.
///
/// Call this before `owner` takes the slot, because a node that receives a newer claim to its own
/// slot deletes the keys. Call [`import_late`] afterwards.
pub(super) fn release_slot(
    io: &mut Conversation<'_>,
    member: &Member,
    slot: u16,
    owner: &str,
) -> TaskResult<()> {
    let (node, slot) = (member.addr(), slot.to_string());
    io.try_execute(node, &["CLUSTER", "DELSLOTS", &slot])?;
    io.execute(node, &["CLUSTER", "SETSLOT", &slot, "NODE", owner])?;
    if member.finishes_imports {
        return Ok(());
    }
    // Without this mark the node would redirect MIGRATE to the owner.
    io.execute(node, &["CLUSTER", "SETSLOT", &slot, "IMPORTING", owner])
}

/// Sets the IMPORTING mark that [`release_slot`] left out on Valkey.
///
/// Any earlier, a heartbeat in which the owner does not claim the slot yet would make Valkey take it. The owner
/// would then lose the slot and delete its keys.
pub(super) fn import_late(
    io: &mut Conversation<'_>,
    others: &[&Member],
    slot: u16,
    owner: &str,
) -> TaskResult<()> {
    for member in others.iter().filter(|member| member.finishes_imports) {
        io.execute(member.addr(), &["CLUSTER", "SETSLOT", &slot.to_string(), "IMPORTING", owner])?;
    }
    Ok(())
}

/// Makes a node the owner of slots, with an epoch that wins.
pub(super) fn make_owner(
    io: &mut Conversation<'_>,
    node: &Member,
    slots: &[u16],
) -> TaskResult<()> {
    if !try_assign_all(io, node, slots)? {
        // The node's slot map has changed since the survey.
        for slot in slots {
            let (addr, slot) = (node.addr(), slot.to_string());
            io.try_execute(addr, &["CLUSTER", "DELSLOTS", &slot])?;
            io.execute(addr, &["CLUSTER", "ADDSLOTS", &slot])?;
        }
    }
    io.try_execute(node.addr(), &["CLUSTER", "BUMPEPOCH"])
}

/// Assigns all slots with at most two commands. Returns false if the node rejects one.
fn try_assign_all(io: &mut Conversation<'_>, node: &Member, slots: &[u16]) -> TaskResult<bool> {
    let assigned = node.assigned();
    let is_assigned = |slot: &&u16| Slot::new(**slot).is_some_and(|slot| assigned.contains(slot));
    let taken: Vec<u16> = slots.iter().filter(is_assigned).copied().collect();
    for (subcommand, slots) in [("DELSLOTS", taken.as_slice()), ("ADDSLOTS", slots)] {
        if slots.is_empty() {
            continue;
        }
        let slots: Vec<String> = slots.iter().map(ToString::to_string).collect();
        let mut args = alloc::vec!["CLUSTER", subcommand];
        args.extend(slots.iter().map(String::as_str));
        match io.query(node.addr(), &args)? {
            Some(Value::Error(_)) => return Ok(false),
            Some(_) => {}
            None => return io.fail_node(node.addr(), "no answer"),
        }
    }
    Ok(true)
}

/// Notifies masters of a slot's owner. Failures are ignored, since gossip reaches those nodes too.
pub(super) fn announce_owner(
    io: &mut Conversation<'_>,
    nodes: &[Addr],
    slot: u16,
    owner: &str,
) -> TaskResult<Vec<Task>> {
    for node in nodes {
        let _reply = io.query(*node, &["CLUSTER", "SETSLOT", &slot.to_string(), "NODE", owner])?;
    }
    Ok(Vec::new())
}
