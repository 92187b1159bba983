//! Does a slot have several owners? `--cluster-search-multiple-owners` looks at each slot of each master.
//!
//! A master that has keys of a slot counts as an owner of it: such keys are lost to clients, who ask the
//! one that says it has the slot. `fix` gives the slot to the one with most keys, and the keys of the
//! others, too.
//!
//! Differs from redis-cli: there the keys do not move, because their node redirects MIGRATE as well.

use alloc::{format, sync::Arc, vec::Vec};

use super::{
    Task,
    conversation::{Conversation, Go},
    fix::{count_keys, import_late, own, renounce, richest},
    hidden_keys,
    move_slot::Move,
    options::Options,
    survey::{Member, Survey},
    uncovered_slots::LOOKS,
    versions,
};
use crate::{endpoint::Addr, slot::SLOTS};

/// How far the search has come.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Search {
    next: u16,
    with_keys: Vec<Addr>,
    mends: bool,
    found: bool,
}

/// Begins the search; `mends` also puts right what it finds.
pub(super) fn search(
    talk: &mut Conversation<'_>,
    options: &Options,
    entry: Addr,
    mends: bool,
) -> Go<Vec<Task>> {
    let mut survey = Survey::load_again(talk, entry)?;
    versions::detect(talk, options, &mut survey)?;
    let with_keys = survey.with_keys(talk)?;
    talk.say(">>> Check for multiple slot owners...");
    let mut found = false;
    // A check changes nothing, so it cannot make a node show these keys.
    for member in survey.masters().filter(|member| member.hides_keys && !mends) {
        talk.say(&format!(
            "[WARNING] Node {} may have keys of slots that it neither owns nor imports. It hides them, \
             so they cannot be checked.",
            member.at()
        ));
        found = true;
    }
    let search = Search { next: 0, with_keys, mends, found };
    Ok(alloc::vec![Task::Search(Arc::new(survey), search)])
}

/// Continues after a slot was fixed. If that moved the last hidden keys, the other slots take less time.
pub(super) fn resume(
    talk: &mut Conversation<'_>,
    options: &Options,
    survey: &Survey,
    search: &Search,
) -> Go<Vec<Task>> {
    let mut survey = survey.clone();
    versions::detect(talk, options, &mut survey)?;
    Ok(alloc::vec![Task::Search(Arc::new(survey), search.clone())])
}

/// Looks at the next slots.
pub(super) fn go(
    talk: &mut Conversation<'_>,
    survey: &Arc<Survey>,
    search: &Search,
) -> Go<Vec<Task>> {
    let mut rest = search.clone();
    for slot in (search.next..SLOTS).take(LOOKS) {
        rest.next = slot + 1;
        let mut owners: Vec<(i64, &Member)> = Vec::new();
        for member in survey.masters() {
            let has_keys = search.with_keys.contains(&member.at());
            let keys = match (has_keys, search.mends) {
                (false, _) => 0,
                (true, false) => count_keys(talk, member.at(), slot)?,
                (true, true) => hidden_keys::count(talk, member, slot)?,
            };
            if keys > 0 || member.owns(slot) {
                owners.push((keys, member));
            }
        }
        if owners.len() < 2 {
            continue;
        }
        talk.say(&format!("[WARNING] Slot {slot} has {} owners:", owners.len()));
        for (_, owner) in &owners {
            talk.say(&format!("    {}", owner.at()));
        }
        rest.found |= !search.mends;
        if search.mends {
            let mut tasks = mend(talk, survey, slot, &owners)?;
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
    talk.say("[OK] No multiple owners found.");
    Ok(Vec::new())
}

fn mend(
    talk: &mut Conversation<'_>,
    survey: &Survey,
    slot: u16,
    owners: &[(i64, &Member)],
) -> Go<Vec<Task>> {
    talk.say(&format!(">>> Fixing multiple owners for slot {slot}..."));
    let Some(owner) = richest(owners.iter().copied()) else { return Ok(Vec::new()) };
    talk.say(&format!(">>> Setting slot {slot} owner: {}", owner.at()));
    let (mut tasks, mut sources) = (Vec::new(), Vec::new());
    for (keys, other) in owners.iter().filter(|(_, other)| other.id != owner.id) {
        renounce(talk, other, slot, &owner.id)?;
        sources.push(*other);
        if *keys > 0 {
            tasks.push(Task::Move(Move::keys_only(survey, slot, other, owner)));
        }
        tasks.push(Task::Unmark(other.at(), slot));
    }
    own(talk, owner, &[slot])?;
    import_late(talk, &sources, slot, &owner.id)?;
    let others = survey.masters().filter(|member| member.id != owner.id).map(Member::at);
    tasks.push(Task::Tell(others.collect(), slot, owner.id.clone()));
    Ok(tasks)
}
