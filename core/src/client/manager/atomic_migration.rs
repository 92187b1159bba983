//! Moves slots for `--cluster-use-atomic-slot-migration`: sends one command for each pair of masters, then polls
//! the source until the job ends.
//!
//! The option and its output match `valkey-cli` 9.1.

use alloc::{format, string::String, vec, vec::Vec};

use super::{
    Task,
    conversation::{Conversation, TaskResult},
    move_slot::{NodeRef, Style},
    survey::Member,
};
use crate::{
    client::Value,
    slot::{Slot, SlotSet},
};

/// The interval between two polls.
const POLL_MS: u64 = 20;

/// An atomic migration between two masters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct AtomicMigration {
    /// `0-4 6-6`
    pub ranges: String,
    count: usize,
    from: NodeRef,
    to: NodeRef,
    style: Style,
    is_started: bool,
}

impl AtomicMigration {
    /// The migration of the slots in `moves` whose source is `from`, if there are any.
    pub(super) fn new(
        moves: &[(u16, &Member)],
        from: &Member,
        to: &Member,
        style: Style,
    ) -> Option<Self> {
        let from_source = moves.iter().filter(|(_, source)| source.id == from.id);
        let slots: SlotSet = from_source.filter_map(|(slot, _)| Slot::new(*slot)).collect();
        let ranges: Vec<String> = slots.ranges().map(|(a, b)| format!("{a}-{b}")).collect();
        (!slots.is_empty()).then(|| Self {
            ranges: ranges.join(" "),
            count: usize::from(slots.len()),
            from: NodeRef::new(from),
            to: NodeRef::new(to),
            style,
            is_started: false,
        })
    }
}

/// Starts the migration, or polls its state.
pub(super) fn run(io: &mut Conversation<'_>, job: &AtomicMigration) -> TaskResult<Vec<Task>> {
    let AtomicMigration { ranges, from, to, .. } = job;
    let poll_again =
        || Ok(vec![Task::MigrateAtomically(AtomicMigration { is_started: true, ..job.clone() })]);
    if !job.is_started {
        let mut args = vec!["CLUSTER", "MIGRATESLOTS", "SLOTSRANGE"];
        args.extend(ranges.split([' ', '-']).chain(["NODE", &to.id]));
        let error = io.query(from.addr, &args)?.and_then(Value::as_str).unwrap_or("no answer");
        if error.contains("unknown subcommand") {
            return io.fail_node(from.addr, &format!("{error}\n{NEEDS_VALKEY}"));
        } else if error != "OK" {
            return io.fail_node(from.addr, error);
        }
        if job.style == Style::Line {
            let (from, to) = (from.addr, to.addr);
            io.print(&format!(
                "Moving slot range {ranges} from {from} to {to} via atomic slot migration"
            ));
        }
        return poll_again();
    }
    io.wait_ms(POLL_MS)?;
    let all = io.query(from.addr, &["CLUSTER", "GETSLOTMIGRATIONS"])?.and_then(Value::as_array);
    let is_this_job = |entry: &&Value| {
        field(entry, "slot_ranges") == ranges && field(entry, "target_node") == to.id
    };
    let Some(entry) = all.into_iter().flatten().find(is_this_job) else {
        return io.fail(&format!(
            "\n*** Node {} does not tell what became of the migration. Run --cluster check.",
            from.addr
        ));
    };
    match field(entry, "state") {
        "success" => {
            let end = if job.style == Style::Line { "\n" } else { "" };
            Ok(vec![Task::Print("#".repeat(job.count) + end)])
        }
        state @ ("failed" | "cancelled") => {
            let error = field(entry, "message");
            let hint = if error.contains("unknown subcommand") { NEEDS_VALKEY } else { "" };
            io.fail(format!("\n*** Slot migration {state}. {error}\n{hint}").trim_end())
        }
        _ => poll_again(),
    }
}

const NEEDS_VALKEY: &str =
    "*** Both masters must be Valkey 9 or later. Leave out --cluster-use-atomic-slot-migration.";

fn field<'v>(entry: &'v Value, name: &str) -> &'v str {
    entry.field(name).unwrap_or("")
}
