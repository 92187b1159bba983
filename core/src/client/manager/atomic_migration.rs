//! Moves slots for `--cluster-use-atomic-slot-migration`: sends one command for each pair of masters, then polls
//! the source until the job ends.
//!
//! The option and what is printed are those of `valkey-cli` 9.1.

use alloc::{format, string::String, vec, vec::Vec};

use super::{
    Task,
    conversation::{Conversation, Go},
    move_slot::{End, Style},
    survey::Member,
};
use crate::{
    client::Value,
    slot::{Slot, SlotSet},
};

/// Time between two questions.
const LOOK_MS: u64 = 20;

/// Slots on their way.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct AtomicMigration {
    /// `0-4 6-6`
    pub ranges: String,
    count: usize,
    from: End,
    to: End,
    style: Style,
    is_ordered: bool,
}

impl AtomicMigration {
    /// Those of `moves` that leave `from`, if there are some.
    pub(super) fn of(
        moves: &[(u16, &Member)],
        from: &Member,
        to: &Member,
        style: Style,
    ) -> Option<Self> {
        let theirs = moves.iter().filter(|(_, source)| source.id == from.id);
        let slots: SlotSet = theirs.filter_map(|(slot, _)| Slot::new(*slot)).collect();
        let ranges: Vec<String> = slots.ranges().map(|(a, b)| format!("{a}-{b}")).collect();
        (!slots.is_empty()).then(|| Self {
            ranges: ranges.join(" "),
            count: usize::from(slots.len()),
            from: End::of(from),
            to: End::of(to),
            style,
            is_ordered: false,
        })
    }
}

/// Gives the order, or looks what has become of it.
pub(super) fn go(talk: &mut Conversation<'_>, job: &AtomicMigration) -> Go<Vec<Task>> {
    let AtomicMigration { ranges, from, to, .. } = job;
    let again = || Ok(vec![Task::AtOnce(AtomicMigration { is_ordered: true, ..job.clone() })]);
    if !job.is_ordered {
        let mut words = vec!["CLUSTER", "MIGRATESLOTS", "SLOTSRANGE"];
        words.extend(ranges.split([' ', '-']).chain(["NODE", &to.id]));
        let why = talk.ask(from.at, &words)?.and_then(Value::as_str).unwrap_or("no answer");
        if why.contains("unknown subcommand") {
            return talk.refused(from.at, &format!("{why}\n{NEEDS_VALKEY}"));
        } else if why != "OK" {
            return talk.refused(from.at, why);
        }
        if job.style == Style::Line {
            let (from, to) = (from.at, to.at);
            talk.print(&format!(
                "Moving slot range {ranges} from {from} to {to} via atomic slot migration"
            ));
        }
        return again();
    }
    talk.wait_ms(LOOK_MS)?;
    let all = talk.ask(from.at, &["CLUSTER", "GETSLOTMIGRATIONS"])?.and_then(Value::as_array);
    let is_it = |entry: &&Value| {
        field(entry, "slot_ranges") == ranges && field(entry, "target_node") == to.id
    };
    let Some(entry) = all.into_iter().flatten().find(is_it) else {
        return talk.fail(&format!(
            "\n*** Node {} does not tell what became of the migration. Run --cluster check.",
            from.at
        ));
    };
    match field(entry, "state") {
        "success" => {
            let end = if job.style == Style::Line { "\n" } else { "" };
            Ok(vec![Task::Say("#".repeat(job.count) + end)])
        }
        state @ ("failed" | "cancelled") => {
            let why = field(entry, "message");
            let hint = if why.contains("unknown subcommand") { NEEDS_VALKEY } else { "" };
            talk.fail(format!("\n*** Slot migration {state}. {why}\n{hint}").trim_end())
        }
        _ => again(),
    }
}

const NEEDS_VALKEY: &str =
    "*** Both masters must be Valkey 9 or later. Leave out --cluster-use-atomic-slot-migration.";

fn field<'v>(entry: &'v Value, name: &str) -> &'v str {
    entry.field(name).unwrap_or("")
}
