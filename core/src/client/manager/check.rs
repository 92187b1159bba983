//! Is the cluster whole? Who is there, do all agree, is a slot open, is one missing?

use alloc::{format, string::ToString as _, vec::Vec};

use super::{
    Task,
    conversation::{Conversation, Go, Stop},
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
pub(super) fn command(talk: &mut Conversation<'_>, options: &Options) -> Go<Vec<Task>> {
    let survey = Survey::load(talk, options.entry())?;
    summary(talk, &survey)?;
    let mut tasks = Vec::new();
    if !look(talk, &survey, true).is_fine() {
        tasks.push(Task::Fail);
    }
    if options.search_owners {
        let search = owners::search(talk, options, options.entry(), false)?;
        tasks.splice(0..0, search);
    }
    Ok(tasks)
}

/// `--cluster info`
pub(super) fn info(talk: &mut Conversation<'_>, options: &Options) -> Go<Vec<Task>> {
    let survey = Survey::load(talk, options.entry())?;
    summary(talk, &survey)?;
    Ok(Vec::new())
}

/// The check at the end of a create.
pub(super) fn after_create(talk: &mut Conversation<'_>, node: Addr) -> Go<Vec<Task>> {
    let survey = Survey::load(talk, node)?;
    if !look(talk, &survey, true).is_fine() {
        return Err(Stop::End { good: false });
    }
    Ok(Vec::new())
}

/// Keys, slots and replicas of each master.
pub(super) fn summary(talk: &mut Conversation<'_>, survey: &Survey) -> Go<()> {
    let (mut masters, mut all_keys) = (0, 0);
    for member in survey.masters() {
        let keys = talk.ask(member.at(), &["DBSIZE"])?.and_then(Value::as_int).unwrap_or(0);
        let (slots, replicas) = (member.slot_count(), survey.replicas_of(&member.id));
        talk.say(&format!(
            "{} ({}...) -> {keys} keys | {slots} slots | {replicas} slaves.",
            member.at(),
            member.short_id()
        ));
        masters += 1;
        all_keys += keys;
    }
    talk.say(&format!("[OK] {all_keys} keys in {masters} masters."));
    let hundredths = (all_keys * 100 + i64::from(SLOTS) / 2) / i64::from(SLOTS);
    let (whole, part) = (hundredths / 100, hundredths % 100);
    talk.say(&format!("{whole}.{part:02} keys per slot on average."));
    Ok(())
}

/// Looks for what is wrong and says so; the nodes are listed unless that would be too much.
pub(super) fn look(talk: &mut Conversation<'_>, survey: &Survey, lists: bool) -> CheckResult {
    look_at_nodes(talk, survey, lists);
    let uncovered = look_for_holes(talk, survey);
    CheckResult { open: survey.open_slots(), uncovered, agrees: survey.agrees() }
}

/// The first half of it: what the nodes say, and whether a slot is open.
pub(super) fn look_at_nodes(talk: &mut Conversation<'_>, survey: &Survey, lists: bool) {
    let entry = survey.members.first().map(|member| member.at().to_string()).unwrap_or_default();
    talk.say(&format!(">>> Performing Cluster Check (using node {entry})"));
    for member in survey.members.iter().filter(|_| lists) {
        talk.print(&survey.describe(member, ""));
    }
    talk.say(if survey.agrees() {
        "[OK] All nodes agree about slots configuration."
    } else {
        "[ERR] Nodes don't agree about configuration!"
    });
    talk.say(">>> Check for open slots...");
    for member in &survey.members {
        for (state, slots) in [("migrating", &member.migrating), ("importing", &member.importing)] {
            if !slots.is_empty() {
                let slots = list(slots.iter().map(|(slot, _)| *slot));
                talk.say(&format!(
                    "[WARNING] Node {} has slots in {state} state {slots}.",
                    member.at()
                ));
            }
        }
    }
    let open = survey.open_slots();
    if !open.is_empty() {
        let slots = list(open.iter().copied());
        talk.say(&format!("[WARNING] The following slots are open: {slots}."));
    }
}

/// Looks for slots that nobody has.
pub(super) fn look_for_holes(talk: &mut Conversation<'_>, survey: &Survey) -> Vec<u16> {
    talk.say(">>> Check slots coverage...");
    let uncovered = survey.uncovered();
    if uncovered.is_empty() {
        talk.say(&format!("[OK] All {SLOTS} slots covered."));
    } else {
        talk.say(&format!("[ERR] Not all {SLOTS} slots are covered by nodes.\n"));
    }
    uncovered
}

/// `3000,3001`
fn list(slots: impl Iterator<Item = u16>) -> alloc::string::String {
    slots.map(|slot| slot.to_string()).collect::<Vec<_>>().join(",")
}
