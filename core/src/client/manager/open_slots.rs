//! Decides who owns a half-moved slot, for `--cluster fix`.
//!
//! Who has keys of a slot counts as an owner of it, whatever it says. If there are several, the one with
//! most keys gets the slot, and the others become sources. Then only four cases are left: one gives and
//! one takes; nobody gives, so the keys of all others go to the owner; one gives and several take, of
//! which it names one; one gives and nobody takes.
//!
//! Differs from redis-cli: the others give the slot up before one gets it (see [`renounce`]), and a node
//! that says it gives a slot away which it neither has nor knows a key of is corrected, not a reason to
//! stop.

use alloc::{
    format,
    string::{String, ToString as _},
    sync::Arc,
    vec::Vec,
};

use super::{
    Task,
    conversation::{Conversation, Go},
    fix::{import_late, own, renounce, richest},
    hidden_keys,
    move_slot::Move,
    survey::{Member, Survey},
};

/// A master, and what it has to do with the slot.
#[derive(Clone, Copy, Debug)]
struct Part<'s> {
    member: &'s Member,
    keys: i64,
    side: Side,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Side {
    Gives,
    Takes,
    None,
}

/// Closes one open slot.
pub(super) fn close(talk: &mut Conversation<'_>, survey: &Arc<Survey>, slot: u16) -> Go<Vec<Task>> {
    talk.say(&format!(">>> Fixing open slot {slot}"));
    let mut parts = Vec::new();
    for member in survey.masters() {
        let keys = hidden_keys::count(talk, member, slot)?;
        let is_open = |slots: &[(u16, String)]| slots.iter().any(|(open, _)| *open == slot);
        let side = match () {
            () if is_open(&member.migrating) => Side::Gives,
            () if is_open(&member.importing) => Side::Takes,
            () => Side::None,
        };
        parts.push(Part { member, keys, side });
    }
    let owner = the_owner(talk, &mut parts, slot)?;
    let mut tasks = Vec::new();
    for part in &mut parts {
        if part.side == Side::Gives && part.member.id != owner.id {
            // It has neither the slot nor a key of it.
            part.side = Side::None;
            tasks.push(Task::Stable(part.member.at(), slot));
        }
    }
    tasks.extend(cases(talk, survey, &parts, slot, owner));
    Ok(tasks)
}

/// Who has the slot from now on? All others that had it or keys of it are then ready to give those.
fn the_owner<'s>(talk: &mut Conversation<'_>, parts: &mut [Part<'s>], slot: u16) -> Go<&'s Member> {
    let holds = |part: &Part<'_>| part.member.owns(slot) || part.keys > 0;
    for part in parts.iter().filter(|part| part.keys > 0 && !part.member.owns(slot)) {
        let at = part.member.at();
        talk.say(&format!("*** Found keys about slot {slot} in non-owner node {at}!"));
    }
    let mut holders = parts.iter().filter(|part| holds(part));
    let sole = holders.next().filter(|_| holders.next().is_none());
    // A source that has lost the slot cannot give it away before it owns it again.
    let sole = sole.filter(|part| part.side != Side::Gives || part.member.owns(slot));
    let sole = sole.map(|part| part.member);
    for part in parts.iter_mut().filter(|part| part.side == Side::None && part.keys > 0) {
        if sole.is_none_or(|owner| owner.id != part.member.id) {
            let at = part.member.at();
            talk.say(&format!("*** Found keys about slot {slot} in node {at}!"));
            part.side = Side::Takes;
        }
    }
    for (what, side) in [("migrating", Side::Gives), ("importing", Side::Takes)] {
        let open = parts.iter().filter(|part| part.side == side);
        let names: Vec<String> = open.map(|part| part.member.at().to_string()).collect();
        if !names.is_empty() {
            talk.say(&format!("Set as {what} in: {}", names.join(",")));
        }
    }
    if let Some(owner) = sole {
        return Ok(owner);
    }
    talk.say(">>> No single clear owner for the slot, selecting an owner by # of keys...");
    let Some(owner) = richest(parts.iter().map(|part| (part.keys, part.member))) else {
        return talk.fail("[ERR] Can't select a slot owner. Impossible to fix.");
    };
    talk.say(&format!("*** Configuring {} as the slot owner", owner.at()));
    // Valkey would take the slot when its source gives it up.
    for part in parts.iter().filter(|part| part.side == Side::Takes && part.member.finishes_imports)
    {
        talk.order(part.member.at(), &["CLUSTER", "SETSLOT", &slot.to_string(), "STABLE"])?;
    }
    let mut others = Vec::new();
    for part in parts.iter_mut() {
        if part.member.id == owner.id {
            part.side = Side::None;
        } else if holds(part) {
            renounce(talk, part.member, slot, &owner.id)?;
            others.push(part.member);
            part.side = Side::Takes;
        }
    }
    talk.order(owner.at(), &["CLUSTER", "SETSLOT", &slot.to_string(), "STABLE"])?;
    own(talk, owner, &[slot])?;
    import_late(talk, &others, slot, &owner.id)?;
    Ok(owner)
}

fn cases(
    talk: &mut Conversation<'_>,
    survey: &Survey,
    parts: &[Part<'_>],
    slot: u16,
    owner: &Member,
) -> Vec<Task> {
    let gives = parts.iter().any(|part| part.side == Side::Gives);
    let takes: Vec<&Member> =
        parts.iter().filter(|part| part.side == Side::Takes).map(|part| part.member).collect();
    let at = owner.at();
    match (gives, takes.as_slice()) {
        (true, [to]) => {
            talk.say(&format!(">>> Case 1: Moving slot {slot} from {at} to {}", to.at()));
            alloc::vec![Task::Move(Move::new(survey, slot, owner, to))]
        }
        (false, []) => Vec::new(),
        (false, others) => {
            talk.say(&format!(">>> Case 2: Moving all the {slot} slot keys to its owner {at}"));
            let mut tasks = Vec::new();
            for other in others.iter().filter(|other| other.id != owner.id) {
                tasks.push(Task::Move(Move::keys_only(survey, slot, other, owner)));
                tasks.push(Task::Stable(other.at(), slot));
            }
            let masters = parts.iter().map(|part| part.member);
            let others = masters.filter(|member| member.id != owner.id).map(Member::at);
            tasks.push(Task::Tell(others.collect(), slot, owner.id.clone()));
            tasks
        }
        (true, []) => {
            talk.say(&format!(">>> Case 4: Closing slot {slot} on {at}"));
            alloc::vec![Task::Unmark(at, slot)]
        }
        (true, several) => {
            let named = owner.migrating.iter().find(|(open, _)| *open == slot).map(|(_, id)| id);
            let to = several.iter().find(|member| Some(&member.id) == named);
            let mut tasks = Vec::new();
            if let Some(to) = to {
                talk.say(&format!(
                    ">>> Case 3: Moving slot {slot} from {at} to {} and closing it on all the other \
                     importing nodes.",
                    to.at()
                ));
                tasks.push(Task::Move(Move::new(survey, slot, owner, to)));
            } else {
                talk.say(&format!(
                    ">>> Case 3: Closing slot {slot} on both migrating and importing nodes."
                ));
                tasks.push(Task::Unmark(at, slot));
            }
            let others = several.iter().filter(|other| to.is_none_or(|to| to.id != other.id));
            tasks.extend(others.map(|other| Task::Unmark(other.at(), slot)));
            tasks
        }
    }
}
