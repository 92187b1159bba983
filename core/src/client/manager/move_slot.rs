//! Migrates one slot: marks it on the target and the source, moves the keys in batches, and
//! announces the new owner.
//!
//! The target comes first: it raises its epoch with the claim. Otherwise a node that heard the old
//! owner give the slot away would know no owner at all.
//!
//! A key that also exists on the target is replaced only if both values are equal, or with
//! `--cluster-replace`. Otherwise the migration stops, and both nodes keep their value. Spec: Redis
//! Cluster specification, "Cluster live reconfiguration".

use alloc::{
    format,
    string::{String, ToString as _},
    vec::Vec,
};

use super::{
    Task,
    conversation::{Conversation, TaskResult},
    options::Options,
    survey::{Member, Survey},
};
use crate::{client::Value, endpoint::Addr};

/// Batches of keys per task. Kept small, because a task runs again from the start after each reply.
const BATCHES_PER_TASK: u32 = 16;

/// The reply of a node that became a replica when it lost its last slot. It already knows the new
/// owner.
pub(super) const NOT_A_MASTER: &str = "ERR Please use SETSLOT only with masters.";

/// How progress is printed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Style {
    /// `Moving slot 5 from … to …: ...`, a dot for each key.
    Line,
    /// `#`
    Mark,
}

/// The source or target of a migration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct NodeRef {
    pub addr: Addr,
    pub id: String,
}

impl NodeRef {
    pub(super) fn new(member: &Member) -> Self {
        Self { addr: member.addr(), id: member.id.clone() }
    }
}

/// A slot migration in progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Move {
    pub slot: u16,
    pub from: NodeRef,
    pub to: NodeRef,
    /// The other masters, notified at the end.
    pub others: Vec<Addr>,
    pub style: Style,
    /// Whether the slot is already marked on both sides.
    pub opened: bool,
    /// Move only the keys, because the target already owns the slot.
    pub keys_only: bool,
}

impl Move {
    pub(super) fn new(survey: &Survey, slot: u16, from: &Member, to: &Member) -> Self {
        let others = survey.masters().filter(|member| member.id != from.id && member.id != to.id);
        Self {
            slot,
            from: NodeRef::new(from),
            to: NodeRef::new(to),
            others: others.map(Member::addr).collect(),
            style: Style::Line,
            opened: false,
            keys_only: false,
        }
    }

    /// A migration of stray keys to the owner of their slot.
    pub(super) fn keys_only(survey: &Survey, slot: u16, from: &Member, to: &Member) -> Self {
        Self { keys_only: true, ..Self::new(survey, slot, from, to) }
    }
}

/// Moves a slot, or the next part of it.
pub(super) fn run(
    io: &mut Conversation<'_>,
    options: &Options,
    job: &Move,
) -> TaskResult<Vec<Task>> {
    let (slot, from, to) = (job.slot.to_string(), &job.from, &job.to);
    if !job.opened {
        if job.style == Style::Line {
            io.print(&format!("Moving slot {slot} from {} to {}: ", from.addr, to.addr));
        }
        if !job.keys_only {
            io.execute(to.addr, &["CLUSTER", "SETSLOT", &slot, "IMPORTING", &from.id])?;
            io.execute(from.addr, &["CLUSTER", "SETSLOT", &slot, "MIGRATING", &to.id])?;
        }
    }
    for _ in 0..BATCHES_PER_TASK {
        if !send_keys(io, options, job, &slot)? {
            return close(io, job, &slot);
        }
    }
    Ok(alloc::vec![Task::Move(Move { opened: true, ..job.clone() })])
}

/// Migrates one batch of keys. Returns false if there were none left.
fn send_keys(
    io: &mut Conversation<'_>,
    options: &Options,
    job: &Move,
    slot: &str,
) -> TaskResult<bool> {
    let from = job.from.addr;
    let count = options.pipeline.to_string();
    let reply = io.query(from, &["CLUSTER", "GETKEYSINSLOT", slot, &count])?;
    let Some(keys) = reply.and_then(Value::as_array) else {
        let error = reply.and_then(Value::as_error).unwrap_or("no answer");
        return io.fail_node(from, error);
    };
    // The name of a key may be any bytes.
    let keys: Vec<&[u8]> = keys.iter().filter_map(Value::as_bytes).collect();
    if keys.is_empty() {
        return Ok(false);
    }
    match migrate(io, options, job, &keys, false)? {
        Some("OK" | "NOKEY") => {}
        Some(error) if error.contains("BUSYKEY") => {
            io.println("\n*** Target key exists");
            if !options.replace {
                io.println("*** Checking key values on both nodes...");
                compare(io, job, &keys)?;
            }
            io.println("*** Replacing target keys...");
            match migrate(io, options, job, &keys, true)? {
                Some("OK" | "NOKEY") => {}
                error => return fail_migration(io, from, error),
            }
        }
        error => return fail_migration(io, from, error),
    }
    if job.style == Style::Line {
        io.print(&".".repeat(keys.len()));
    }
    Ok(true)
}

/// Ends the progress line and fails the task.
fn fail_migration(io: &mut Conversation<'_>, from: Addr, error: Option<&str>) -> TaskResult<bool> {
    io.print("\n");
    io.fail_node(from, error.unwrap_or("no answer"))
}

/// Sends MIGRATE to the source, and returns its reply.
fn migrate<'a>(
    io: &mut Conversation<'a>,
    options: &Options,
    job: &Move,
    keys: &[&[u8]],
    replaces: bool,
) -> TaskResult<Option<&'a str>> {
    let (host, port) = (job.to.addr.ip.to_string(), job.to.addr.port.to_string());
    let timeout = options.timeout_ms.to_string();
    let mut args = alloc::vec!["MIGRATE", &host, &port, "", "0", &timeout];
    args.extend(replaces.then_some("REPLACE"));
    args.extend(options.auth_args.iter().map(String::as_str));
    args.push("KEYS");
    let mut args: Vec<&[u8]> = args.into_iter().map(str::as_bytes).collect();
    args.extend(keys);
    Ok(io.query_bytes(job.from.addr, &args)?.and_then(Value::as_str))
}

/// Fails if any of these keys has a different value on the target.
fn compare(io: &mut Conversation<'_>, job: &Move, keys: &[&[u8]]) -> TaskResult<()> {
    let mut args: Vec<&[u8]> = alloc::vec![&b"DEBUG"[..], b"DIGEST-VALUE"];
    args.extend(keys);
    let mut values = Vec::new();
    for node in [job.from.addr, job.to.addr] {
        let reply = io.query_bytes(node, &args)?;
        match reply.and_then(Value::as_array) {
            Some(digests) if digests.len() == keys.len() => values.push(digests),
            _ => {
                let error = reply.and_then(Value::as_error).unwrap_or("no answer");
                io.println(&format!("Node {node} replied with error:\n{error}"));
                return io.fail("*** Value check failed!\n");
            }
        }
    }
    let [source, target] = values.as_slice() else { return Ok(()) };
    // The digest of a missing key is all zeros.
    let exists = |digest: &Value| digest.as_str().is_some_and(|hex| hex.bytes().any(|b| b != b'0'));
    let pairs = source.iter().zip(target.iter());
    let differ =
        |(source, target): (&Value, &Value)| exists(source) && exists(target) && source != target;
    let is_different: Vec<bool> = pairs.map(differ).collect();
    let different = keys.iter().zip(&is_different).filter(|(_, differs)| **differs);
    let names: Vec<String> =
        different.map(|(key, _)| format!("    - {}\n", String::from_utf8_lossy(key))).collect();
    if names.is_empty() {
        return Ok(());
    }
    io.fail(&format!(
        "*** Found {} key(s) in both source node and target node having different values.\n    \
         Source node: {}\n    Target node: {}\n    Keys(s):\n{}Please fix the above key(s) manually \
         and try again or relaunch the command \nwith --cluster-replace option to force key \
         overriding.\n",
        names.len(),
        job.from.addr,
        job.to.addr,
        names.concat()
    ))
}

fn close(io: &mut Conversation<'_>, job: &Move, slot: &str) -> TaskResult<Vec<Task>> {
    if !job.keys_only {
        let args = ["CLUSTER", "SETSLOT", slot, "NODE", &job.to.id];
        io.execute(job.to.addr, &args)?;
        let reply = io.query(job.from.addr, &args)?.and_then(Value::as_str);
        if !matches!(reply, Some("OK" | NOT_A_MASTER)) {
            return io.fail_node(job.from.addr, reply.unwrap_or("no answer"));
        }
        for other in &job.others {
            // Failures are ignored, since gossip reaches these nodes too.
            let _reply = io.query(*other, &args)?;
        }
    }
    io.print(match job.style {
        Style::Line => "\n",
        Style::Mark => "#",
    });
    Ok(Vec::new())
}
