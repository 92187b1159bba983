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
    pub(super) fn is_fine(&self) -> bool {
        self.agrees && self.open.is_empty() && self.uncovered.is_empty()
    }
}

/// `--cluster check`
pub(super) fn command(io: &mut Conversation<'_>, options: &Options) -> TaskResult<Vec<Task>> {
    let survey = Survey::load(io, options.entry())?;
    summary(io, &survey)?;
    let mut tasks = Vec::new();
    if !look(io, &survey, true).is_fine() {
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
    summary(io, &survey)?;
    Ok(Vec::new())
}

/// The check at the end of a create.
pub(super) fn after_create(io: &mut Conversation<'_>, node: Addr) -> TaskResult<Vec<Task>> {
    let survey = Survey::load(io, node)?;
    if !look(io, &survey, true).is_fine() {
        return Err(Stop::End { good: false });
    }
    Ok(Vec::new())
}

/// Prints the number of keys, slots and replicas of each master.
pub(super) fn summary(io: &mut Conversation<'_>, survey: &Survey) -> TaskResult<()> {
    let (mut masters, mut all_keys) = (0, 0);
    for member in survey.masters() {
        let keys = io.ask(member.at(), &["DBSIZE"])?.and_then(Value::as_int).unwrap_or(0);
        let (slots, replicas) = (member.slot_count(), survey.replicas_of(&member.id));
        io.say(&format!(
            "{} ({}...) -> {keys} keys | {slots} slots | {replicas} slaves.",
            member.at(),
            member.short_id()
        ));
        masters += 1;
        all_keys += keys;
    }
    io.say(&format!("[OK] {all_keys} keys in {masters} masters."));
    let hundredths = (all_keys * 100 + i64::from(SLOTS) / 2) / i64::from(SLOTS);
    let (whole, part) = (hundredths / 100, hundredths % 100);
    io.say(&format!("{whole}.{part:02} keys per slot on average."));
    Ok(())
}

/// Runs all checks and prints the results. With `list_nodes`, also prints each node.
pub(super) fn look(io: &mut Conversation<'_>, survey: &Survey, list_nodes: bool) -> CheckResult {
    look_at_nodes(io, survey, list_nodes);
    let uncovered = look_for_holes(io, survey);
    CheckResult { open: survey.open_slots(), uncovered, agrees: survey.agrees() }
}

/// Reports whether the nodes agree, and which slots are open.
pub(super) fn look_at_nodes(io: &mut Conversation<'_>, survey: &Survey, list_nodes: bool) {
    let entry = survey.members.first().map(|member| member.at().to_string()).unwrap_or_default();
    io.say(&format!(">>> Performing Cluster Check (using node {entry})"));
    for member in survey.members.iter().filter(|_| list_nodes) {
        io.print(&survey.describe(member, ""));
    }
    io.say(if survey.agrees() {
        "[OK] All nodes agree about slots configuration."
    } else {
        "[ERR] Nodes don't agree about configuration!"
    });
    io.say(">>> Check for open slots...");
    for member in &survey.members {
        for (state, slots) in [("migrating", &member.migrating), ("importing", &member.importing)] {
            if !slots.is_empty() {
                let slots = list(slots.iter().map(|(slot, _)| *slot));
                io.say(&format!(
                    "[WARNING] Node {} has slots in {state} state {slots}.",
                    member.at()
                ));
            }
        }
    }
    let open = survey.open_slots();
    if !open.is_empty() {
        let slots = list(open.iter().copied());
        io.say(&format!("[WARNING] The following slots are open: {slots}."));
    }
}

/// Reports and returns the slots without an owner.
pub(super) fn look_for_holes(io: &mut Conversation<'_>, survey: &Survey) -> Vec<u16> {
    io.say(">>> Check slots coverage...");
    let uncovered = survey.uncovered();
    if uncovered.is_empty() {
        io.say(&format!("[OK] All {SLOTS} slots covered."));
    } else {
        io.say(&format!("[ERR] Not all {SLOTS} slots are covered by nodes.\n"));
    }
    uncovered
}

/// `3000,3001`
fn list(slots: impl Iterator<Item = u16>) -> alloc::string::String {
    slots.map(|slot| slot.to_string()).collect::<Vec<_>>().join(",")
}
