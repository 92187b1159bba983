//! `--cluster rebalance`: moves slots from masters with too many to masters with too few.

use alloc::{format, vec::Vec};

use super::{
    Task,
    atomic_migration::AtomicMigration,
    check::check_cluster,
    conversation::{Conversation, TaskResult},
    move_slot::{Move, Style},
    options::{ONE, Options},
    reshard::select_slots,
    survey::{Member, Survey},
};
use crate::slot::SLOTS;

/// A master and its surplus of slots, which may be negative.
struct Share<'s> {
    member: &'s Member,
    balance: i64,
    /// The number of slots that it has already given away.
    given: usize,
}

/// `--cluster rebalance`
pub(super) fn command(io: &mut Conversation<'_>, options: &Options) -> TaskResult<Vec<Task>> {
    let survey = Survey::load(io, options.entry())?;
    let mut weights = Vec::new();
    for (name, weight) in &options.weights {
        let by_prefix = survey.masters().find(|member| member.id.starts_with(name.as_str()));
        match by_prefix.or_else(|| survey.find(name).filter(|member| member.is_master())) {
            Some(member) => weights.push((&member.id, *weight)),
            None => return io.fail(&format!("*** No such master node {name}")),
        }
    }
    if !check_cluster(io, &survey, false).is_ok() {
        return io.fail("*** Please fix your cluster problems before rebalancing");
    }
    let weight_of = |member: &Member| {
        let given = weights.iter().rev().find(|(id, _)| **id == member.id);
        let default = if member.slot_count() > 0 || options.use_empty { ONE } else { 0 };
        given.map_or(default, |(_, weight)| if default == 0 { 0 } else { *weight })
    };
    let total: u64 = survey.masters().map(weight_of).sum();
    let involved =
        || survey.masters().filter(|member| weight_of(member) > 0 || member.slot_count() > 0);
    if total == 0 {
        return io.fail("*** No master has a weight: there is nobody to give slots to.");
    }
    let mut shares: Vec<Share<'_>> = involved()
        .map(|member| Share {
            member,
            balance: surplus(member, weight_of(member), total),
            given: 0,
        })
        .collect();
    if !shares.iter().any(|share| exceeds_threshold(share, options.threshold)) {
        let (whole, part) = (options.threshold / ONE, options.threshold % ONE / (ONE / 100));
        io.println(&format!(
            "*** No rebalancing needed! All nodes are within the {whole}.{part:02}% threshold."
        ));
        return Ok(Vec::new());
    }
    let hundredths = total / (ONE / 100);
    io.println(&format!(
        ">>> Rebalancing across {} nodes. Total weight = {}.{:02}",
        shares.len(),
        hundredths / 100,
        hundredths % 100
    ));
    Ok(plan_moves(&survey, options, &mut shares))
}

fn surplus(member: &Member, weight: u64, total: u64) -> i64 {
    let expected = u64::from(SLOTS) * weight / total;
    i64::try_from(member.slot_count()).unwrap_or(0) - i64::try_from(expected).unwrap_or(0)
}

/// Whether a master is further from its share than the threshold (in percent of what it has). With a
/// threshold of 0 none is, as in redis-cli.
fn exceeds_threshold(share: &Share<'_>, threshold: u64) -> bool {
    if threshold == 0 {
        return false;
    }
    let (has, off) = (share.member.slot_count() as u64, share.balance.unsigned_abs());
    if has == 0 { off > 1 } else { off * 100 * ONE > threshold * has }
}

fn plan_moves(survey: &Survey, options: &Options, shares: &mut [Share<'_>]) -> Vec<Task> {
    // Shares are rounded down. The remainder goes to masters without a surplus.
    let mut rest: i64 = shares.iter().map(|share| share.balance).sum();
    while rest > 0 {
        for share in shares.iter_mut().filter(|share| share.balance <= 0) {
            if rest > 0 {
                share.balance -= 1;
                rest -= 1;
            }
        }
        if shares.iter().all(|share| share.balance > 0) {
            break;
        }
    }
    shares.sort_by_key(|share| share.balance);
    let mut tasks = Vec::new();
    let (mut to, mut from) = (0, shares.len().saturating_sub(1));
    while to < from {
        let count = (-shares[to].balance).min(shares[from].balance);
        if let Some(slots) = usize::try_from(count).ok().filter(|slots| *slots > 0) {
            let (source, target) = (shares[from].member, shares[to].member);
            tasks.push(Task::Print(format!(
                "Moving {slots} slots from {} to {}\n",
                source.addr(),
                target.addr()
            )));
            let given = shares[from].given;
            let all = select_slots(&[source], given + slots).into_iter().skip(given);
            if options.simulate {
                tasks.push(Task::Print("#".repeat(slots)));
            } else if options.atomic {
                let all: Vec<_> = all.collect();
                tasks.extend(
                    AtomicMigration::new(&all, source, target, Style::Mark)
                        .map(Task::MigrateAtomically),
                );
            } else {
                tasks.extend(all.map(|(slot, _)| {
                    let slot = Move::new(survey, slot, source, target);
                    Task::Move(Move { style: Style::Mark, ..slot })
                }));
            }
            tasks.push(Task::Print("\n".into()));
            shares[from].given += slots;
        }
        shares[to].balance += count;
        shares[from].balance -= count;
        if shares[to].balance == 0 {
            to += 1;
        }
        if shares[from].balance == 0 {
            from = from.saturating_sub(1);
        }
        if count <= 0 {
            break;
        }
    }
    tasks
}
