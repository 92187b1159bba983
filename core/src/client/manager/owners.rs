//! `--cluster-search-multiple-owners`: checks each slot on each master.
//!
//! A master with keys in a slot counts as an owner. Such keys are invisible to clients, which go to
//! the node that claims the slot. `fix` assigns the slot to the node with the most keys, and moves
//! the other keys there.
//!
//! Differs from redis-cli, which fails to move these keys because their node also redirects
//! MIGRATE.

use alloc::{format, sync::Arc, vec::Vec};

use super::{
    Task,
    conversation::{Conversation, TaskResult},
    fix::{count_keys, import_late, make_owner, release_slot, with_most_keys},
    hidden_keys,
    move_slot::Move,
    options::Options,
    survey::{Member, Survey},
    uncovered_slots::SLOTS_PER_TASK,
    versions,
};
use crate::{endpoint::Addr, slot::SLOTS};

/// The state of the search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Search {
    next: u16,
    with_keys: Vec<Addr>,
    repair: bool,
    found: bool,
}

/// Starts the search. With `repair`, it also fixes the slots that it finds.
pub(super) fn search(
    io: &mut Conversation<'_>,
    options: &Options,
    entry: Addr,
    repair: bool,
) -> TaskResult<Vec<Task>> {
    let mut survey = Survey::load_quietly(io, entry)?;
    versions::detect(io, options, &mut survey)?;
    let with_keys = survey.masters_with_keys(io)?;
    io.println(">>> Check for multiple slot owners...");
    let mut found = false;
    // A check changes nothing, so it cannot make a node show these keys.
    for member in survey.masters().filter(|member| member.hides_keys && !repair) {
        io.println(&format!(
            "[WARNING] Node {} may have keys of slots that it neither owns nor imports. It hides them, \
             so they cannot be checked.",
            member.addr()
        ));
        found = true;
    }
    let search = Search { next: 0, with_keys, repair, found };
    Ok(alloc::vec![Task::Search(Arc::new(survey), search)])
}

/// Continues after a slot was fixed. If that moved the last hidden keys, the other slots take less time.
pub(super) fn resume(
    io: &mut Conversation<'_>,
    options: &Options,
    survey: &Survey,
    search: &Search,
) -> TaskResult<Vec<Task>> {
    let mut survey = survey.clone();
    versions::detect(io, options, &mut survey)?;
    Ok(alloc::vec![Task::Search(Arc::new(survey), search.clone())])
}

/// Checks the next slots.
pub(super) fn run(
    io: &mut Conversation<'_>,
    survey: &Arc<Survey>,
    search: &Search,
) -> TaskResult<Vec<Task>> {
    let mut rest = search.clone();
    for slot in (search.next..SLOTS).take(SLOTS_PER_TASK) {
        rest.next = slot + 1;
        let mut owners: Vec<(i64, &Member)> = Vec::new();
        for member in survey.masters() {
            let has_keys = search.with_keys.contains(&member.addr());
            let keys = match (has_keys, search.repair) {
                (false, _) => 0,
                (true, false) => count_keys(io, member.addr(), slot)?,
                (true, true) => hidden_keys::count(io, member, slot)?,
            };
            if keys > 0 || member.owns(slot) {
                owners.push((keys, member));
            }
        }
        if owners.len() < 2 {
            continue;
        }
        io.println(&format!("[WARNING] Slot {slot} has {} owners:", owners.len()));
        for (_, owner) in &owners {
            io.println(&format!("    {}", owner.addr()));
        }
        rest.found |= !search.repair;
        if search.repair {
            let mut tasks = repair_slot(io, survey, slot, &owners)?;
            tasks.push(Task::ResumeSearch(Arc::clone(survey), rest));
            return Ok(tasks);
        }
    }
    if rest.next < SLOTS {
        return Ok(alloc::vec![Task::Search(Arc::clone(survey), rest)]);
    }
    if rest.found {
        return Ok(alloc::vec![Task::Fail]);
    }
    io.println("[OK] No multiple owners found.");
    Ok(Vec::new())
}

fn repair_slot(
    io: &mut Conversation<'_>,
    survey: &Survey,
    slot: u16,
    owners: &[(i64, &Member)],
) -> TaskResult<Vec<Task>> {
    io.println(&format!(">>> Fixing multiple owners for slot {slot}..."));
    let Some(owner) = with_most_keys(owners.iter().copied()) else { return Ok(Vec::new()) };
    io.println(&format!(">>> Setting slot {slot} owner: {}", owner.addr()));
    let (mut tasks, mut sources) = (Vec::new(), Vec::new());
    for (keys, other) in owners.iter().filter(|(_, other)| other.id != owner.id) {
        release_slot(io, other, slot, &owner.id)?;
        sources.push(*other);
        if *keys > 0 {
            tasks.push(Task::Move(Move::keys_only(survey, slot, other, owner)));
        }
        tasks.push(Task::SetStableQuietly(other.addr(), slot));
    }
    make_owner(io, owner, &[slot])?;
    import_late(io, &sources, slot, &owner.id)?;
    let others = survey.masters().filter(|member| member.id != owner.id).map(Member::addr);
    tasks.push(Task::AnnounceOwner(others.collect(), slot, owner.id.clone()));
    Ok(tasks)
}
