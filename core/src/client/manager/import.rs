//! `--cluster import`: moves the keys of a standalone server into a cluster.
//!
//! Differs from redis-cli: a key whose type the cluster does not support is skipped and listed at
//! the end. redis-cli stops there, leaving all later keys too.

use alloc::{
    format,
    string::{String, ToString as _},
    vec::Vec,
};

use super::{
    Task,
    check::check_cluster,
    conversation::{Conversation, Stop, TaskResult},
    options::{Options, parse_address},
    survey::{Member, Survey},
};
use crate::{
    client::{Value, router::SlotMap},
    endpoint::Addr,
    slot::{Slot, key_slot},
};

/// Keys sent per task. Kept small, because a task runs again from the start after each reply.
const KEYS_PER_TASK: usize = 10;
/// The COUNT of each SCAN.
const SCAN_COUNT: &str = "1000";

/// The state of an import.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Import {
    from: Addr,
    owners: SlotMap,
    /// Keys that were listed and not sent yet.
    keys: Vec<Vec<u8>>,
    /// The SCAN cursor, or `None` once the scan is complete.
    cursor: Option<String>,
    /// Keys whose type the cluster does not support.
    skipped: Vec<String>,
}

/// `--cluster import`: checks the cluster and the source server, then starts the import.
pub(super) fn command(io: &mut Conversation<'_>, options: &Options) -> TaskResult<Vec<Task>> {
    let entry = options.entry();
    let Some(from) = options.from.as_deref().and_then(parse_address) else {
        return io.fail("[ERR] Option '--cluster-from' is required for subcommand 'import'.");
    };
    io.println(&format!(">>> Importing data from {from} to cluster {entry}"));
    let survey = Survey::load(io, entry)?;
    if !check_cluster(io, &survey, true).is_ok() {
        return Err(Stop::End { good: false });
    }
    authenticate(io, options, from)?;
    let Some(info) = io.query(from, &["INFO"])? else {
        return io.fail(&format!("Could not connect to Redis at {from}: Connection refused."));
    };
    if let Some(error) = info.as_error() {
        return fail_source(io, from, error);
    }
    if info.as_str().is_some_and(|info| info.contains("cluster_enabled:1")) {
        return io.fail("[ERR] The source node should not be a cluster node.");
    }
    let size = io.query(from, &["DBSIZE"])?.and_then(Value::as_int).unwrap_or(0);
    io.println(&format!("*** Importing {size} keys from DB 0"));
    let owned = |member: &Member| {
        let addr = member.addr();
        let range =
            |(first, last): &(u16, u16)| Some((Slot::new(*first)?, Slot::new(*last)?, addr));
        member.slots.iter().filter_map(range).collect::<Vec<_>>()
    };
    let owners = SlotMap::of(survey.masters().flat_map(owned).collect());
    let (keys, cursor, skipped) = (Vec::new(), Some("0".into()), Vec::new());
    Ok(alloc::vec![Task::Import(Import { from, owners, keys, cursor, skipped })])
}

/// Authenticates with the source server, if it has its own password.
fn authenticate(io: &mut Conversation<'_>, options: &Options, from: Addr) -> TaskResult<()> {
    let pass = match &options.from_pass {
        _ if options.from_askpass => io.prompt("Please input import source node password: ")?,
        Some(pass) => pass,
        None => return Ok(()),
    };
    let args = ["AUTH"].into_iter().chain(options.from_user.as_deref()).chain([pass]);
    match io.query(from, &args.collect::<Vec<_>>())? {
        Some(Value::Error(error)) => io.fail(&format!("AUTH failed: {error}")),
        // The next command detects an unreachable server.
        Some(_) | None => Ok(()),
    }
}

/// Sends some keys, or lists the next ones.
pub(super) fn run(
    io: &mut Conversation<'_>,
    options: &Options,
    job: &Import,
) -> TaskResult<Vec<Task>> {
    let mut rest = job.clone();
    if job.keys.is_empty() {
        let Some(cursor) = &job.cursor else { return report_skipped(io, job) };
        let reply = io.query(job.from, &["SCAN", cursor, "COUNT", SCAN_COUNT])?;
        let Some([next, keys]) = reply.and_then(Value::as_array) else {
            let error = reply.and_then(Value::as_error).unwrap_or("no answer");
            return fail_source(io, job.from, error);
        };
        rest.cursor = next.as_str().filter(|next| *next != "0").map(Into::into);
        let bytes = |key: &Value| if let Value::Bulk(key) = key { Some(key.clone()) } else { None };
        rest.keys = keys.as_array().unwrap_or_default().iter().filter_map(bytes).collect();
        return Ok(alloc::vec![Task::Import(rest)]);
    }
    for key in rest.keys.drain(..KEYS_PER_TASK.min(job.keys.len())) {
        if !send(io, options, job, &key)? {
            rest.skipped.push(String::from_utf8_lossy(&key).into_owned());
        }
    }
    Ok(alloc::vec![Task::Import(rest)])
}

/// Sends one key to its owner; false if the owner does not know its type.
fn send(
    io: &mut Conversation<'_>,
    options: &Options,
    job: &Import,
    key: &[u8],
) -> TaskResult<bool> {
    let Some(to) = job.owners.owner(key_slot(key)) else {
        return io.fail("[ERR] Not all slots are covered.");
    };
    let name = String::from_utf8_lossy(key);
    io.print(&format!("Migrating {name} to {to}: "));
    let (host, port) = (to.ip.to_string(), to.port.to_string());
    let timeout = options.timeout_ms.to_string();
    let mut args: Vec<&[u8]> =
        alloc::vec![b"MIGRATE", host.as_bytes(), port.as_bytes(), key, b"0", timeout.as_bytes()];
    args.extend(options.copy.then_some(&b"COPY"[..]));
    args.extend(options.replace.then_some(&b"REPLACE"[..]));
    args.extend(options.auth_args.iter().map(String::as_bytes));
    let reply = io.query_bytes(job.from, &args)?;
    match reply.and_then(Value::as_str) {
        Some("OK" | "NOKEY") => io.println("OK"),
        Some(error) if error.contains("Bad data format") => {
            io.println("left behind, the cluster does not have its type");
            return Ok(false);
        }
        error => return fail_source(io, job.from, error.unwrap_or("no answer")),
    }
    Ok(true)
}

fn fail_source<T>(io: &mut Conversation<'_>, from: Addr, error: &str) -> TaskResult<T> {
    io.fail(&format!("Source {from} replied with error:\n{error}"))
}

fn report_skipped(io: &mut Conversation<'_>, job: &Import) -> TaskResult<Vec<Task>> {
    if job.skipped.is_empty() {
        return Ok(Vec::new());
    }
    io.fail(&format!(
        "[WARNING] {} keys are still at {} only: {}",
        job.skipped.len(),
        job.from,
        job.skipped.join(", ")
    ))
}
