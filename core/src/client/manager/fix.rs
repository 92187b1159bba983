//! What was left open or lost? `--cluster fix` closes open slots and gives slots without an owner
//! to a node.
//!
//! `open_slots` closes a slot, `uncovered_slots` fills gaps, `owners` looks for slots that several have; what they do
//! to a node stands here. While a master does not answer, nothing is done unless the person insists:
//! it may have the slots, and their keys. If a slot cannot be closed, the other open ones stay as
//! they are, too, and the gaps come next.

use alloc::{
    format,
    string::{String, ToString},
    sync::Arc,
    vec::Vec,
};

use super::{
    Task,
    check::{look_at_nodes, summary},
    conversation::{Conversation, Go, Stop},
    options::Options,
    survey::{Member, Survey},
    versions,
};
use crate::{client::Value, endpoint::Addr, slot::Slot};

/// `--cluster fix`
pub(super) fn command(talk: &mut Conversation<'_>, options: &Options) -> Go<Vec<Task>> {
    let entry = options.entry();
    let mut survey = Survey::load(talk, entry)?;
    summary(talk, &survey)?;
    look_at_nodes(talk, &survey, true);
    let open = survey.open_slots();
    if !open.is_empty() {
        needs_all_masters(talk, options, &survey, "open slots")?;
        versions::detect(talk, options, &mut survey)?;
    }
    let is_done = open.is_empty() && survey.uncovered().is_empty();
    let disagrees = is_done && !survey.agrees();
    let survey = Arc::new(survey);
    let close = |slot| Task::Close(Arc::clone(&survey), slot);
    let mut tasks: Vec<Task> = open.into_iter().map(close).collect();
    tasks.push(Task::Cover(entry));
    if options.search_owners {
        tasks.push(Task::Owners(entry));
    } else if disagrees {
        // Gossip decides who has a slot that two claim, and there was nothing else to do.
        tasks.push(Task::Fail);
    }
    Ok(tasks)
}

/// Ends the run while a master does not answer, unless the person insists.
pub(super) fn needs_all_masters(
    talk: &mut Conversation<'_>,
    options: &Options,
    survey: &Survey,
    what: &str,
) -> Go<()> {
    let gone = survey.unreachable_masters;
    if gone == 0 || options.with_unreachable {
        return Ok(());
    }
    talk.say(&format!(
        "*** Fixing {what} with {gone} unreachable masters is dangerous: redis-cli will assume that \
         slots about masters that are not reachable are not covered, and will try to reassign them to \
         the reachable nodes. This can cause data loss and is rarely what you want to do. If you \
         really want to proceed use the --cluster-fix-with-unreachable-masters option."
    ));
    Err(Stop::End { good: false })
}

/// How many keys of a slot a node shows. Without an answer there is no going on: they would be taken for
/// none.
pub(super) fn count_keys(talk: &mut Conversation<'_>, node: Addr, slot: u16) -> Go<i64> {
    let reply = talk.ask(node, &["CLUSTER", "COUNTKEYSINSLOT", &slot.to_string()])?;
    match reply {
        Some(Value::Integer(keys)) => Ok(*keys),
        reply => {
            let why = reply.and_then(Value::as_error).unwrap_or("no answer");
            talk.refused(node, why)
        }
    }
}

/// Of several nodes the one with most keys; of equal ones the first.
pub(super) fn richest<T: Copy>(nodes: impl Iterator<Item = (i64, T)>) -> Option<T> {
    nodes.reduce(|best, next| if next.0 > best.0 { next } else { best }).map(|(_, node)| node)
}

/// Takes the mark of an open slot off a node.
pub(super) fn stable(
    talk: &mut Conversation<'_>,
    node: Addr,
    slot: u16,
    says: bool,
) -> Go<Vec<Task>> {
    if says {
        talk.say(&format!(">>> Setting {slot} as STABLE in {node}"));
    }
    talk.order(node, &["CLUSTER", "SETSLOT", &slot.to_string(), "STABLE"])?;
    Ok(Vec::new())
}

/// Has a node believe that another one has a slot, although it has keys of it: those are kept until they
/// are moved.
///
/// This comes before the other one is made the owner. A node that hears a newer claim to a slot of its own
/// deletes the keys of it. [`import_late`] has to follow once the other one is the owner.
pub(super) fn renounce(
    talk: &mut Conversation<'_>,
    member: &Member,
    slot: u16,
    owner: &str,
) -> Go<()> {
    let (node, slot) = (member.at(), slot.to_string());
    talk.suggest(node, &["CLUSTER", "DELSLOTS", &slot])?;
    talk.order(node, &["CLUSTER", "SETSLOT", &slot, "NODE", owner])?;
    if member.finishes_imports {
        return Ok(());
    }
    // Without this mark it would send MIGRATE to the owner.
    talk.order(node, &["CLUSTER", "SETSLOT", &slot, "IMPORTING", owner])
}

/// Sets the IMPORTING mark that [`renounce`] left out on Valkey.
///
/// Any earlier, a heartbeat in which the owner does not claim the slot yet would make Valkey take it. The owner
/// would then lose the slot and delete its keys.
pub(super) fn import_late(
    talk: &mut Conversation<'_>,
    others: &[&Member],
    slot: u16,
    owner: &str,
) -> Go<()> {
    for member in others.iter().filter(|member| member.finishes_imports) {
        talk.order(member.at(), &["CLUSTER", "SETSLOT", &slot.to_string(), "IMPORTING", owner])?;
    }
    Ok(())
}

/// Makes a node the owner of slots, with an epoch that wins.
pub(super) fn own(talk: &mut Conversation<'_>, node: &Member, slots: &[u16]) -> Go<()> {
    if !try_own(talk, node, slots)? {
        // Its map has changed since it was asked.
        for slot in slots {
            let (at, slot) = (node.at(), slot.to_string());
            talk.suggest(at, &["CLUSTER", "DELSLOTS", &slot])?;
            talk.order(at, &["CLUSTER", "ADDSLOTS", &slot])?;
        }
    }
    talk.suggest(node.at(), &["CLUSTER", "BUMPEPOCH"])
}

/// The same with two commands for all of them; false if the node refuses.
fn try_own(talk: &mut Conversation<'_>, node: &Member, slots: &[u16]) -> Go<bool> {
    let assigned = node.assigned();
    let is_assigned = |slot: &&u16| Slot::new(**slot).is_some_and(|slot| assigned.contains(slot));
    let taken: Vec<u16> = slots.iter().filter(is_assigned).copied().collect();
    for (order, slots) in [("DELSLOTS", taken.as_slice()), ("ADDSLOTS", slots)] {
        if slots.is_empty() {
            continue;
        }
        let slots: Vec<String> = slots.iter().map(ToString::to_string).collect();
        let mut words = alloc::vec!["CLUSTER", order];
        words.extend(slots.iter().map(String::as_str));
        match talk.ask(node.at(), &words)? {
            Some(Value::Error(_)) => return Ok(false),
            Some(_) => {}
            None => return talk.refused(node.at(), "no answer"),
        }
    }
    Ok(true)
}

/// Tells masters who has a slot. Gossip reaches them, too: one that does not answer now is no problem.
pub(super) fn tell(
    talk: &mut Conversation<'_>,
    nodes: &[Addr],
    slot: u16,
    owner: &str,
) -> Go<Vec<Task>> {
    for node in nodes {
        let _told = talk.ask(*node, &["CLUSTER", "SETSLOT", &slot.to_string(), "NODE", owner])?;
    }
    Ok(Vec::new())
}
