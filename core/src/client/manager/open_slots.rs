//! Decides who owns a half-moved slot, for `--cluster fix`.
//!
//! Any master with keys in the slot counts as an owner. If there are several, the one with the most
//! keys gets the slot, and the others are treated as importing. That leaves redis-cli's four cases:
//!
//! 1. One node is migrating and one importing: finish the migration.
//! 2. No node is migrating: move all keys to the owner.
//! 3. One is migrating and several importing: finish the migration to its target, if that is one of
//!    them, and close the slot elsewhere.
//! 4. One is migrating and none importing: close the slot.
//!
//! Differs from redis-cli: the other nodes release the slot before one takes it (see
//! [`release_slot`]). A migrating mark on a node that has neither the slot nor its keys is cleared
//! instead of stopping the run.

use alloc::{
    format,
    string::{String, ToString as _},
    sync::Arc,
    vec::Vec,
};

use super::{
    Task,
    conversation::{Conversation, TaskResult},
    fix::{import_late, make_owner, release_slot, with_most_keys},
    hidden_keys,
    move_slot::Move,
    survey::{Member, Survey},
};

/// A master's keys and mark for the slot.
#[derive(Clone, Copy, Debug)]
struct SlotState<'s> {
    member: &'s Member,
    keys: i64,
    mark: Mark,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Mark {
    Migrating,
    Importing,
    None,
}

/// Closes one open slot.
pub(super) fn close(
    io: &mut Conversation<'_>,
    survey: &Arc<Survey>,
    slot: u16,
) -> TaskResult<Vec<Task>> {
    io.println(&format!(">>> Fixing open slot {slot}"));
    let mut states = Vec::new();
    for member in survey.masters() {
        let keys = hidden_keys::count(io, member, slot)?;
        let is_open = |slots: &[(u16, String)]| slots.iter().any(|(open, _)| *open == slot);
        let mark = match () {
            () if is_open(&member.migrating) => Mark::Migrating,
            () if is_open(&member.importing) => Mark::Importing,
            () => Mark::None,
        };
        states.push(SlotState { member, keys, mark });
    }
    let owner = choose_owner(io, &mut states, slot)?;
    let mut tasks = Vec::new();
    for state in &mut states {
        if state.mark == Mark::Migrating && state.member.id != owner.id {
            // It has neither the slot nor a key of it.
            state.mark = Mark::None;
            tasks.push(Task::SetStable(state.member.addr(), slot));
        }
    }
    tasks.extend(plan_repair(io, survey, &states, slot, owner));
    Ok(tasks)
}

/// Chooses the slot's owner, and prepares all other holders to hand over their keys.
fn choose_owner<'s>(
    io: &mut Conversation<'_>,
    states: &mut [SlotState<'s>],
    slot: u16,
) -> TaskResult<&'s Member> {
    let holds = |state: &SlotState<'_>| state.member.owns(slot) || state.keys > 0;
    for state in states.iter().filter(|state| state.keys > 0 && !state.member.owns(slot)) {
        let addr = state.member.addr();
        io.println(&format!("*** Found keys about slot {slot} in non-owner node {addr}!"));
    }
    let mut holders = states.iter().filter(|state| holds(state));
    let sole = holders.next().filter(|_| holders.next().is_none());
    // A source that has lost the slot cannot give it away before it owns it again.
    let sole = sole.filter(|state| state.mark != Mark::Migrating || state.member.owns(slot));
    let sole = sole.map(|state| state.member);
    for state in states.iter_mut().filter(|state| state.mark == Mark::None && state.keys > 0) {
        if sole.is_none_or(|owner| owner.id != state.member.id) {
            let addr = state.member.addr();
            io.println(&format!("*** Found keys about slot {slot} in node {addr}!"));
            state.mark = Mark::Importing;
        }
    }
    for (what, mark) in [("migrating", Mark::Migrating), ("importing", Mark::Importing)] {
        let open = states.iter().filter(|state| state.mark == mark);
        let names: Vec<String> = open.map(|state| state.member.addr().to_string()).collect();
        if !names.is_empty() {
            io.println(&format!("Set as {what} in: {}", names.join(",")));
        }
    }
    if let Some(owner) = sole {
        return Ok(owner);
    }
    io.println(">>> No single clear owner for the slot, selecting an owner by # of keys...");
    let Some(owner) = with_most_keys(states.iter().map(|state| (state.keys, state.member))) else {
        return io.fail("[ERR] Can't select a slot owner. Impossible to fix.");
    };
    io.println(&format!("*** Configuring {} as the slot owner", owner.addr()));
    // Valkey would take the slot when its source gives it up.
    for state in
        states.iter().filter(|state| state.mark == Mark::Importing && state.member.finishes_imports)
    {
        io.execute(state.member.addr(), &["CLUSTER", "SETSLOT", &slot.to_string(), "STABLE"])?;
    }
    let mut others = Vec::new();
    for state in states.iter_mut() {
        if state.member.id == owner.id {
            state.mark = Mark::None;
        } else if holds(state) {
            release_slot(io, state.member, slot, &owner.id)?;
            others.push(state.member);
            state.mark = Mark::Importing;
        }
    }
    io.execute(owner.addr(), &["CLUSTER", "SETSLOT", &slot.to_string(), "STABLE"])?;
    make_owner(io, owner, &[slot])?;
    import_late(io, &others, slot, &owner.id)?;
    Ok(owner)
}

fn plan_repair(
    io: &mut Conversation<'_>,
    survey: &Survey,
    states: &[SlotState<'_>],
    slot: u16,
    owner: &Member,
) -> Vec<Task> {
    let is_migrating = states.iter().any(|state| state.mark == Mark::Migrating);
    let importers: Vec<&Member> = states
        .iter()
        .filter(|state| state.mark == Mark::Importing)
        .map(|state| state.member)
        .collect();
    let addr = owner.addr();
    match (is_migrating, importers.as_slice()) {
        (true, [to]) => {
            io.println(&format!(">>> Case 1: Moving slot {slot} from {addr} to {}", to.addr()));
            alloc::vec![Task::Move(Move::new(survey, slot, owner, to))]
        }
        (false, []) => Vec::new(),
        (false, others) => {
            io.println(&format!(">>> Case 2: Moving all the {slot} slot keys to its owner {addr}"));
            let mut tasks = Vec::new();
            for other in others.iter().filter(|other| other.id != owner.id) {
                tasks.push(Task::Move(Move::keys_only(survey, slot, other, owner)));
                tasks.push(Task::SetStable(other.addr(), slot));
            }
            let masters = states.iter().map(|state| state.member);
            let others = masters.filter(|member| member.id != owner.id).map(Member::addr);
            tasks.push(Task::AnnounceOwner(others.collect(), slot, owner.id.clone()));
            tasks
        }
        (true, []) => {
            io.println(&format!(">>> Case 4: Closing slot {slot} on {addr}"));
            alloc::vec![Task::SetStableQuietly(addr, slot)]
        }
        (true, several) => {
            let named = owner.migrating.iter().find(|(open, _)| *open == slot).map(|(_, id)| id);
            let to = several.iter().find(|member| Some(&member.id) == named);
            let mut tasks = Vec::new();
            if let Some(to) = to {
                io.println(&format!(
                    ">>> Case 3: Moving slot {slot} from {addr} to {} and closing it on all the other \
                     importing nodes.",
                    to.addr()
                ));
                tasks.push(Task::Move(Move::new(survey, slot, owner, to)));
            } else {
                io.println(&format!(
                    ">>> Case 3: Closing slot {slot} on both migrating and importing nodes."
                ));
                tasks.push(Task::SetStableQuietly(addr, slot));
            }
            let others = several.iter().filter(|other| to.is_none_or(|to| to.id != other.id));
            tasks.extend(others.map(|other| Task::SetStableQuietly(other.addr(), slot)));
            tasks
        }
    }
}
