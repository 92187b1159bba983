//! Assigns the slots that have no owner, for `--cluster fix`.
//!
//! There are three cases, and the user confirms each. Slots without keys go to the masters with the
//! fewest slots, in contiguous runs so that the map stays short. A slot with keys on one node goes
//! to that node. A slot with keys on several goes to the node with the most, and the other keys are
//! moved there.

use alloc::{format, sync::Arc, vec::Vec};

use super::{
    Task,
    check::check_coverage,
    conversation::{Conversation, TaskResult},
    fix::{import_late, make_owner, release_slot, require_all_masters},
    hidden_keys,
    move_slot::Move,
    options::Options,
    survey::{Member, Survey, format_ranges},
    versions,
};
use crate::endpoint::Addr;

/// Slots without an owner, sorted by where their keys are.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct UncoveredSlots {
    /// Slots not checked yet, in reverse order.
    unchecked: Vec<u16>,
    /// The masters that have any keys.
    with_keys: Vec<Addr>,
    without_keys: Vec<u16>,
    on_one_node: Vec<(u16, Addr)>,
    /// Slots with keys on several nodes. The first node has the most.
    on_several_nodes: Vec<(u16, Vec<Addr>)>,
}

/// Slots checked per task. Kept small, because a task runs again from the start after each reply.
pub(super) const SLOTS_PER_TASK: usize = 16;

/// Looks for uncovered slots, and starts fixing them.
pub(super) fn cover(
    io: &mut Conversation<'_>,
    options: &Options,
    entry: Addr,
) -> TaskResult<Vec<Task>> {
    let mut survey = Survey::load_quietly(io, entry)?;
    let mut unchecked = check_coverage(io, &survey);
    if unchecked.is_empty() {
        return Ok(Vec::new());
    }
    require_all_masters(io, options, &survey, "slots coverage")?;
    io.println(">>> Fixing slots coverage...");
    versions::detect(io, options, &mut survey)?;
    let with_keys = survey.masters_with_keys(io)?;
    unchecked.reverse();
    let uncovered = UncoveredSlots { unchecked, with_keys, ..UncoveredSlots::default() };
    Ok(alloc::vec![Task::ClassifyUncovered(Arc::new(survey), uncovered)])
}

/// Finds the nodes with keys of slots without an owner, and assigns the slots.
pub(super) fn classify(
    io: &mut Conversation<'_>,
    options: &Options,
    survey: &Arc<Survey>,
    uncovered: &UncoveredSlots,
) -> TaskResult<Vec<Task>> {
    if uncovered.unchecked.is_empty() {
        return plan_assignments(io, options, survey, uncovered);
    }
    let next_slots = uncovered.unchecked.iter().rev();
    // If no master has keys, no queries are needed.
    let limit =
        if uncovered.with_keys.is_empty() { uncovered.unchecked.len() } else { SLOTS_PER_TASK };
    let mut found = Vec::new();
    for slot in next_slots.take(limit) {
        let mut holders = Vec::new();
        for member in survey.masters().filter(|member| uncovered.with_keys.contains(&member.addr()))
        {
            let keys = hidden_keys::count(io, member, *slot)?;
            if keys > 0 {
                holders.push((keys, member.addr()));
            }
        }
        holders.sort_by_key(|(keys, _)| core::cmp::Reverse(*keys));
        found.push((*slot, holders));
    }
    let mut uncovered = uncovered.clone();
    uncovered.unchecked.truncate(uncovered.unchecked.len() - found.len());
    for (slot, holders) in found {
        match holders.as_slice() {
            [] => uncovered.without_keys.push(slot),
            [(_, node)] => uncovered.on_one_node.push((slot, *node)),
            _ => uncovered
                .on_several_nodes
                .push((slot, holders.into_iter().map(|(_, node)| node).collect())),
        }
    }
    Ok(alloc::vec![Task::ClassifyUncovered(Arc::clone(survey), uncovered)])
}

fn confirm(
    io: &mut Conversation<'_>,
    options: &Options,
    what: &str,
    slots: &[u16],
    how: &str,
) -> TaskResult<bool> {
    if slots.is_empty() {
        return Ok(false);
    }
    io.println(&format!(
        "The following uncovered slots have {what}:\n{}",
        format_ranges(&to_ranges(slots))
    ));
    let question = format!("Fix these slots by {how}? (type 'yes' to accept): ");
    Ok(options.yes || io.prompt(&question)? == "yes")
}

/// Slots in ascending order, as ranges.
fn to_ranges(slots: &[u16]) -> Vec<(u16, u16)> {
    let mut joined: Vec<(u16, u16)> = Vec::new();
    for slot in slots {
        match joined.last_mut() {
            Some((_, last)) if *last + 1 == *slot => *last = *slot,
            _ => joined.push((*slot, *slot)),
        }
    }
    joined
}

fn plan_assignments(
    io: &mut Conversation<'_>,
    options: &Options,
    survey: &Arc<Survey>,
    uncovered: &UncoveredSlots,
) -> TaskResult<Vec<Task>> {
    let mut tasks = Vec::new();
    let mut give = |to: Addr, slots: Vec<u16>| {
        tasks.push(Task::Assign(Arc::clone(survey), to, slots));
    };
    if confirm(
        io,
        options,
        "no keys across the cluster",
        &uncovered.without_keys,
        "covering with a random node",
    )? {
        let mut slots = uncovered.without_keys.iter().copied();
        for (to, share) in shares(survey, uncovered.without_keys.len()) {
            give(to, slots.by_ref().take(share).collect());
        }
    }
    let one: Vec<u16> = uncovered.on_one_node.iter().map(|(slot, _)| *slot).collect();
    if confirm(io, options, "keys in just one node", &one, "covering with those nodes")? {
        for node in &uncovered.with_keys {
            let node_slots =
                uncovered.on_one_node.iter().filter(|(_, to)| to == node).map(|(slot, _)| *slot);
            let node_slots: Vec<u16> = node_slots.collect();
            if !node_slots.is_empty() {
                give(*node, node_slots);
            }
        }
    }
    let several: Vec<u16> = uncovered.on_several_nodes.iter().map(|(slot, _)| *slot).collect();
    if confirm(io, options, "keys in multiple nodes", &several, "moving keys into a single node")? {
        let gather = |(slot, holders): &(u16, Vec<Addr>)| {
            Task::Consolidate(Arc::clone(survey), *slot, holders.clone())
        };
        tasks.extend(uncovered.on_several_nodes.iter().map(gather));
    }
    Ok(tasks)
}

/// Divides a number of slots among the masters, favouring those with the fewest.
fn shares(survey: &Survey, slots: usize) -> Vec<(Addr, usize)> {
    let mut masters: Vec<(usize, Addr, usize)> =
        survey.masters().map(|member| (member.slot_count(), member.addr(), 0)).collect();
    for _ in 0..slots {
        if let Some((has, _, share)) = masters.iter_mut().min_by_key(|(has, ..)| *has) {
            *has += 1;
            *share += 1;
        }
    }
    masters.into_iter().filter(|(.., share)| *share > 0).map(|(_, at, share)| (at, share)).collect()
}

fn member_at<'s>(
    io: &mut Conversation<'_>,
    survey: &'s Survey,
    addr: Addr,
) -> TaskResult<&'s Member> {
    match survey.masters().find(|member| member.addr() == addr) {
        Some(member) => Ok(member),
        None => io.fail_node(addr, "no answer"),
    }
}

/// Assigns uncovered slots to a node.
pub(super) fn assign(
    io: &mut Conversation<'_>,
    survey: &Survey,
    to: Addr,
    slots: &[u16],
) -> TaskResult<Vec<Task>> {
    for slot in slots {
        io.println(&format!(">>> Covering slot {slot} with {to}"));
    }
    let to = member_at(io, survey, to)?;
    make_owner(io, to, slots)?;
    Ok(Vec::new())
}

/// Assigns an uncovered slot to the first of `holders`, and moves the others' keys there.
pub(super) fn consolidate(
    io: &mut Conversation<'_>,
    survey: &Survey,
    slot: u16,
    holders: &[Addr],
) -> TaskResult<Vec<Task>> {
    let [to, others @ ..] = holders else { return Ok(Vec::new()) };
    io.println(&format!(">>> Covering slot {slot} moving keys to {to}"));
    let to = member_at(io, survey, *to)?;
    let mut tasks = Vec::new();
    let others: Vec<&Member> =
        others.iter().map(|at| member_at(io, survey, *at)).collect::<TaskResult<_>>()?;
    for from in &others {
        release_slot(io, from, slot, &to.id)?;
        tasks.push(Task::Move(Move::keys_only(survey, slot, from, to)));
        tasks.push(Task::SetStableQuietly(from.addr(), slot));
    }
    make_owner(io, to, &[slot])?;
    import_late(io, &others, slot, &to.id)?;
    Ok(tasks)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn empty_slots_go_to_the_masters_with_the_fewest() {
        assert_eq!(to_ranges(&[1, 2, 3, 7, 9, 10]), [(1, 3), (7, 7), (9, 10)]);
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
