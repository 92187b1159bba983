//! `--cluster check` and `info`: lists the nodes, and reports disagreement, open slots and
//! uncovered slots.

use alloc::{format, string::ToString as _, vec::Vec};

use super::{
    Task,
    conversation::{Conversation, Stop, TaskResult},
    options::Options,
    owners,
    survey::Survey,
};
use crate::{client::Value, endpoint::Addr, slot::SLOTS};

/// What a check found.
pub(super) struct CheckResult {
    pub open: Vec<u16>,
    pub uncovered: Vec<u16>,
    pub agrees: bool,
}

impl CheckResult {
    pub(super) fn is_ok(&self) -> bool {
        self.agrees && self.open.is_empty() && self.uncovered.is_empty()
    }
}

/// `--cluster check`
pub(super) fn command(io: &mut Conversation<'_>, options: &Options) -> TaskResult<Vec<Task>> {
    let survey = Survey::load(io, options.entry())?;
    print_summary(io, &survey)?;
    let mut tasks = Vec::new();
    if !check_cluster(io, &survey, true).is_ok() {
        tasks.push(Task::Fail);
    }
    if options.search_owners {
        let search = owners::search(io, options, options.entry(), false)?;
        tasks.splice(0..0, search);
    }
    Ok(tasks)
}

/// `--cluster info`
pub(super) fn info(io: &mut Conversation<'_>, options: &Options) -> TaskResult<Vec<Task>> {
    let survey = Survey::load(io, options.entry())?;
    print_summary(io, &survey)?;
    Ok(Vec::new())
}

/// The check at the end of a create.
pub(super) fn after_create(io: &mut Conversation<'_>, node: Addr) -> TaskResult<Vec<Task>> {
    let survey = Survey::load(io, node)?;
    if !check_cluster(io, &survey, true).is_ok() {
        return Err(Stop::End { good: false });
    }
    Ok(Vec::new())
}

/// Prints the number of keys, slots and replicas of each master.
pub(super) fn print_summary(io: &mut Conversation<'_>, survey: &Survey) -> TaskResult<()> {
    let (mut masters, mut all_keys) = (0, 0);
    for member in survey.masters() {
        let keys = io.query(member.addr(), &["DBSIZE"])?.and_then(Value::as_int).unwrap_or(0);
        let (slots, replicas) = (member.slot_count(), survey.replica_count(&member.id));
        io.println(&format!(
            "{} ({}...) -> {keys} keys | {slots} slots | {replicas} slaves.",
            member.addr(),
            member.short_id()
        ));
        masters += 1;
        all_keys += keys;
    }
    io.println(&format!("[OK] {all_keys} keys in {masters} masters."));
    let hundredths = (all_keys * 100 + i64::from(SLOTS) / 2) / i64::from(SLOTS);
    let (whole, part) = (hundredths / 100, hundredths % 100);
    io.println(&format!("{whole}.{part:02} keys per slot on average."));
    Ok(())
}

/// Runs all checks and prints the results. With `list_nodes`, also prints each node.
pub(super) fn check_cluster(
    io: &mut Conversation<'_>,
    survey: &Survey,
    list_nodes: bool,
) -> CheckResult {
    check_nodes(io, survey, list_nodes);
    let uncovered = check_coverage(io, survey);
    CheckResult { open: survey.open_slots(), uncovered, agrees: survey.agrees() }
}

/// Reports whether the nodes agree, and which slots are open.
pub(super) fn check_nodes(io: &mut Conversation<'_>, survey: &Survey, list_nodes: bool) {
    let entry = survey.members.first().map(|member| member.addr().to_string()).unwrap_or_default();
    io.println(&format!(">>> Performing Cluster Check (using node {entry})"));
    for member in survey.members.iter().filter(|_| list_nodes) {
        io.print(&survey.describe(member, ""));
    }
    io.println(if survey.agrees() {
        "[OK] All nodes agree about slots configuration."
    } else {
        "[ERR] Nodes don't agree about configuration!"
    });
    io.println(">>> Check for open slots...");
    for member in &survey.members {
        for (state, slots) in [("migrating", &member.migrating), ("importing", &member.importing)] {
            if !slots.is_empty() {
                let slots = format_slots(slots.iter().map(|(slot, _)| *slot));
                io.println(&format!(
                    "[WARNING] Node {} has slots in {state} state {slots}.",
                    member.addr()
                ));
            }
        }
    }
    let open = survey.open_slots();
    if !open.is_empty() {
        let slots = format_slots(open.iter().copied());
        io.println(&format!("[WARNING] The following slots are open: {slots}."));
    }
}

/// Reports and returns the slots without an owner.
pub(super) fn check_coverage(io: &mut Conversation<'_>, survey: &Survey) -> Vec<u16> {
    io.println(">>> Check slots coverage...");
    let uncovered = survey.uncovered();
    if uncovered.is_empty() {
        io.println(&format!("[OK] All {SLOTS} slots covered."));
    } else {
        io.println(&format!("[ERR] Not all {SLOTS} slots are covered by nodes.\n"));
    }
    uncovered
}

/// `3000,3001`
fn format_slots(slots: impl Iterator<Item = u16>) -> alloc::string::String {
    slots.map(|slot| slot.to_string()).collect::<Vec<_>>().join(",")
}
