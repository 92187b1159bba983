//! Assigns the slots that have no owner, for `--cluster fix`.
//!
//! Whoever has keys of a slot; of several the one with most, and the others give it theirs. Slots without
//! keys go to the masters with the fewest slots, in one piece each, so that the map stays short. For each
//! of these three the person is asked.

use alloc::{format, sync::Arc, vec::Vec};

use super::{
    Task,
    check::look_for_holes,
    conversation::{Conversation, Go},
    fix::{import_late, needs_all_masters, own, renounce},
    hidden_keys,
    move_slot::Move,
    options::Options,
    survey::{Member, Survey, ranges},
    versions,
};
use crate::endpoint::Addr;

/// Slots without an owner, sorted by where their keys are.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct UncoveredSlots {
    /// Not looked at yet, the last one first.
    left: Vec<u16>,
    /// The masters that have any keys.
    with_keys: Vec<Addr>,
    none: Vec<u16>,
    one: Vec<(u16, Addr)>,
    /// The first has most of the keys.
    several: Vec<(u16, Vec<Addr>)>,
}

/// Slots checked before the task begins anew: it runs again after each answer.
pub(super) const LOOKS: usize = 16;

/// Looks for slots that nobody has.
pub(super) fn cover(talk: &mut Conversation<'_>, options: &Options, entry: Addr) -> Go<Vec<Task>> {
    let mut survey = Survey::load_again(talk, entry)?;
    let mut left = look_for_holes(talk, &survey);
    if left.is_empty() {
        return Ok(Vec::new());
    }
    needs_all_masters(talk, options, &survey, "slots coverage")?;
    talk.say(">>> Fixing slots coverage...");
    versions::detect(talk, options, &mut survey)?;
    let with_keys = survey.with_keys(talk)?;
    left.reverse();
    let holes = UncoveredSlots { left, with_keys, ..UncoveredSlots::default() };
    Ok(alloc::vec![Task::Holes(Arc::new(survey), holes)])
}

/// Finds the nodes with keys of slots without an owner, and assigns the slots.
pub(super) fn fill(
    talk: &mut Conversation<'_>,
    options: &Options,
    survey: &Arc<Survey>,
    holes: &UncoveredSlots,
) -> Go<Vec<Task>> {
    if holes.left.is_empty() {
        return share_out(talk, options, survey, holes);
    }
    let looked_at = holes.left.iter().rev();
    // Without any keys there is nobody to ask.
    let looks = if holes.with_keys.is_empty() { holes.left.len() } else { LOOKS };
    let mut found = Vec::new();
    for slot in looked_at.take(looks) {
        let mut holders = Vec::new();
        for member in survey.masters().filter(|member| holes.with_keys.contains(&member.at())) {
            let keys = hidden_keys::count(talk, member, *slot)?;
            if keys > 0 {
                holders.push((keys, member.at()));
            }
        }
        holders.sort_by_key(|(keys, _)| core::cmp::Reverse(*keys));
        found.push((*slot, holders));
    }
    let mut holes = holes.clone();
    holes.left.truncate(holes.left.len() - found.len());
    for (slot, holders) in found {
        match holders.as_slice() {
            [] => holes.none.push(slot),
            [(_, node)] => holes.one.push((slot, *node)),
            _ => holes.several.push((slot, holders.into_iter().map(|(_, node)| node).collect())),
        }
    }
    Ok(alloc::vec![Task::Holes(Arc::clone(survey), holes)])
}

fn agreed(
    talk: &mut Conversation<'_>,
    options: &Options,
    what: &str,
    slots: &[u16],
    how: &str,
) -> Go<bool> {
    if slots.is_empty() {
        return Ok(false);
    }
    talk.say(&format!("The following uncovered slots have {what}:\n{}", ranges(&joined(slots))));
    let question = format!("Fix these slots by {how}? (type 'yes' to accept): ");
    Ok(options.yes || talk.question(&question)? == "yes")
}

/// Slots in ascending order, as ranges.
fn joined(slots: &[u16]) -> Vec<(u16, u16)> {
    let mut joined: Vec<(u16, u16)> = Vec::new();
    for slot in slots {
        match joined.last_mut() {
            Some((_, last)) if *last + 1 == *slot => *last = *slot,
            _ => joined.push((*slot, *slot)),
        }
    }
    joined
}

fn share_out(
    talk: &mut Conversation<'_>,
    options: &Options,
    survey: &Arc<Survey>,
    holes: &UncoveredSlots,
) -> Go<Vec<Task>> {
    let mut tasks = Vec::new();
    let mut give = |to: Addr, slots: Vec<u16>| {
        tasks.push(Task::Give(Arc::clone(survey), to, slots));
    };
    if agreed(
        talk,
        options,
        "no keys across the cluster",
        &holes.none,
        "covering with a random node",
    )? {
        let mut slots = holes.none.iter().copied();
        for (to, share) in shares(survey, holes.none.len()) {
            give(to, slots.by_ref().take(share).collect());
        }
    }
    let one: Vec<u16> = holes.one.iter().map(|(slot, _)| *slot).collect();
    if agreed(talk, options, "keys in just one node", &one, "covering with those nodes")? {
        for node in &holes.with_keys {
            let theirs = holes.one.iter().filter(|(_, to)| to == node).map(|(slot, _)| *slot);
            let theirs: Vec<u16> = theirs.collect();
            if !theirs.is_empty() {
                give(*node, theirs);
            }
        }
    }
    let several: Vec<u16> = holes.several.iter().map(|(slot, _)| *slot).collect();
    if agreed(talk, options, "keys in multiple nodes", &several, "moving keys into a single node")?
    {
        let gather = |(slot, holders): &(u16, Vec<Addr>)| {
            Task::Gather(Arc::clone(survey), *slot, holders.clone())
        };
        tasks.extend(holes.several.iter().map(gather));
    }
    Ok(tasks)
}

/// How many of so many slots each master gets, so that those with the fewest catch up first.
fn shares(survey: &Survey, slots: usize) -> Vec<(Addr, usize)> {
    let mut masters: Vec<(usize, Addr, usize)> =
        survey.masters().map(|member| (member.slot_count(), member.at(), 0)).collect();
    for _ in 0..slots {
        if let Some((has, _, share)) = masters.iter_mut().min_by_key(|(has, ..)| *has) {
            *has += 1;
            *share += 1;
        }
    }
    masters.into_iter().filter(|(.., share)| *share > 0).map(|(_, at, share)| (at, share)).collect()
}

fn member_at<'s>(talk: &mut Conversation<'_>, survey: &'s Survey, at: Addr) -> Go<&'s Member> {
    match survey.masters().find(|member| member.at() == at) {
        Some(member) => Ok(member),
        None => talk.refused(at, "no answer"),
    }
}

/// Gives slots that nobody has to a node.
pub(super) fn give(
    talk: &mut Conversation<'_>,
    survey: &Survey,
    to: Addr,
    slots: &[u16],
) -> Go<Vec<Task>> {
    for slot in slots {
        talk.say(&format!(">>> Covering slot {slot} with {to}"));
    }
    let to = member_at(talk, survey, to)?;
    own(talk, to, slots)?;
    Ok(Vec::new())
}

/// Gives a slot that nobody has to the first of these nodes, and the keys of the others, too.
pub(super) fn gather(
    talk: &mut Conversation<'_>,
    survey: &Survey,
    slot: u16,
    holders: &[Addr],
) -> Go<Vec<Task>> {
    let [to, others @ ..] = holders else { return Ok(Vec::new()) };
    talk.say(&format!(">>> Covering slot {slot} moving keys to {to}"));
    let to = member_at(talk, survey, *to)?;
    let mut tasks = Vec::new();
    let others: Vec<&Member> =
        others.iter().map(|at| member_at(talk, survey, *at)).collect::<Go<_>>()?;
    for from in &others {
        renounce(talk, from, slot, &to.id)?;
        tasks.push(Task::Move(Move::keys_only(survey, slot, from, to)));
        tasks.push(Task::Unmark(from.at(), slot));
    }
    own(talk, to, &[slot])?;
    import_late(talk, &others, slot, &to.id)?;
    Ok(tasks)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slots_without_keys_go_in_one_piece_to_those_with_the_fewest() {
        assert_eq!(joined(&[1, 2, 3, 7, 9, 10]), [(1, 3), (7, 7), (9, 10)]);
        let master = |port: u16, slots: (u16, u16)| Member {
            addr: Some(Addr { ip: core::net::Ipv4Addr::LOCALHOST.into(), port }),
            slots: alloc::vec![slots],
            ..Member::default()
        };
        let members = alloc::vec![master(1, (0, 99)), master(2, (100, 109)), master(3, (110, 119))];
        let survey = Survey { members, unreachable_masters: 0 };
        let share = |slots| shares(&survey, slots).iter().map(|(at, n)| (at.port, *n)).collect();
        let one: Vec<(u16, usize)> = share(1);
        assert_eq!(one, [(2, 1)]);
        let many: Vec<(u16, usize)> = share(180 + 3);
        assert_eq!(many, [(1, 1), (2, 91), (3, 91)]);
    }
}
