//! `--cluster import`: how do the keys of a server that is in no cluster get into one?
//!
//! Differs from redis-cli: a key of a type that the cluster does not have is left where it is and
//! named at the end; there the program stops, with all keys behind it.

use alloc::{
    format,
    string::{String, ToString as _},
    vec::Vec,
};

use super::{
    Task,
    check::look,
    conversation::{Conversation, Go, Stop},
    options::{Options, address},
    survey::{Member, Survey},
};
use crate::{
    client::{Value, router::SlotMap},
    endpoint::Addr,
    slot::{Slot, key_slot},
};

/// Keys that one task sends: it begins anew after each answer, so it must not have many.
const AT_ONCE: usize = 10;
/// Keys asked for at a time.
const SCANNED: &str = "1000";

/// The rest of an import.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Import {
    from: Addr,
    owners: SlotMap,
    /// Keys that were listed and not sent yet.
    keys: Vec<Vec<u8>>,
    /// Where the list goes on; `None`: it is over.
    cursor: Option<String>,
    /// Keys of types that the cluster does not have.
    left: Vec<String>,
}

/// The subcommand: looks at the cluster and at the server first.
pub(super) fn command(talk: &mut Conversation<'_>, options: &Options) -> Go<Vec<Task>> {
    let entry = options.entry();
    let Some(from) = options.from.as_deref().and_then(address) else {
        return talk.fail("[ERR] Option '--cluster-from' is required for subcommand 'import'.");
    };
    talk.say(&format!(">>> Importing data from {from} to cluster {entry}"));
    let survey = Survey::load(talk, entry)?;
    if !look(talk, &survey, true).is_fine() {
        return Err(Stop::End { good: false });
    }
    sign_in(talk, options, from)?;
    let Some(info) = talk.ask(from, &["INFO"])? else {
        return talk.fail(&format!("Could not connect to Redis at {from}: Connection refused."));
    };
    if let Some(why) = info.as_error() {
        return refused(talk, from, why);
    }
    if info.as_str().is_some_and(|info| info.contains("cluster_enabled:1")) {
        return talk.fail("[ERR] The source node should not be a cluster node.");
    }
    let size = talk.ask(from, &["DBSIZE"])?.and_then(Value::as_int).unwrap_or(0);
    talk.say(&format!("*** Importing {size} keys from DB 0"));
    let owned = |member: &Member| {
        let at = member.at();
        let range = |(first, last): &(u16, u16)| Some((Slot::new(*first)?, Slot::new(*last)?, at));
        member.slots.iter().filter_map(range).collect::<Vec<_>>()
    };
    let owners = SlotMap::of(survey.masters().flat_map(owned).collect());
    let (keys, cursor, left) = (Vec::new(), Some("0".into()), Vec::new());
    Ok(alloc::vec![Task::Import(Import { from, owners, keys, cursor, left })])
}

/// Says who reads the keys, if their server has a password of its own.
fn sign_in(talk: &mut Conversation<'_>, options: &Options, from: Addr) -> Go<()> {
    let pass = match &options.from_pass {
        _ if options.from_asks => talk.question("Please input import source node password: ")?,
        Some(pass) => pass,
        None => return Ok(()),
    };
    let words = ["AUTH"].into_iter().chain(options.from_user.as_deref()).chain([pass]);
    match talk.ask(from, &words.collect::<Vec<_>>())? {
        Some(Value::Error(why)) => talk.fail(&format!("AUTH failed: {why}")),
        // Whether it answers at all is seen next.
        Some(_) | None => Ok(()),
    }
}

/// Sends some keys, or lists the next ones.
pub(super) fn go(talk: &mut Conversation<'_>, options: &Options, job: &Import) -> Go<Vec<Task>> {
    let mut rest = job.clone();
    if job.keys.is_empty() {
        let Some(cursor) = &job.cursor else { return end(talk, job) };
        let reply = talk.ask(job.from, &["SCAN", cursor, "COUNT", SCANNED])?;
        let Some([next, keys]) = reply.and_then(Value::as_array) else {
            let why = reply.and_then(Value::as_error).unwrap_or("no answer");
            return refused(talk, job.from, why);
        };
        rest.cursor = next.as_str().filter(|next| *next != "0").map(Into::into);
        let bytes = |key: &Value| if let Value::Bulk(key) = key { Some(key.clone()) } else { None };
        rest.keys = keys.as_array().unwrap_or_default().iter().filter_map(bytes).collect();
        return Ok(alloc::vec![Task::Import(rest)]);
    }
    for key in rest.keys.drain(..AT_ONCE.min(job.keys.len())) {
        if !send(talk, options, job, &key)? {
            rest.left.push(String::from_utf8_lossy(&key).into_owned());
        }
    }
    Ok(alloc::vec![Task::Import(rest)])
}

/// Sends one key to its owner; false if the owner does not know its type.
fn send(talk: &mut Conversation<'_>, options: &Options, job: &Import, key: &[u8]) -> Go<bool> {
    let Some(to) = job.owners.owner(key_slot(key)) else {
        return talk.fail("[ERR] Not all slots are covered.");
    };
    let name = String::from_utf8_lossy(key);
    talk.print(&format!("Migrating {name} to {to}: "));
    let (host, port) = (to.ip.to_string(), to.port.to_string());
    let timeout = options.timeout_ms.to_string();
    let mut words: Vec<&[u8]> =
        alloc::vec![b"MIGRATE", host.as_bytes(), port.as_bytes(), key, b"0", timeout.as_bytes()];
    words.extend(options.copy.then_some(&b"COPY"[..]));
    words.extend(options.replace.then_some(&b"REPLACE"[..]));
    words.extend(options.sign_in.iter().map(String::as_bytes));
    let reply = talk.ask_bytes(job.from, &words)?;
    match reply.and_then(Value::as_str) {
        Some("OK" | "NOKEY") => talk.say("OK"),
        Some(why) if why.contains("Bad data format") => {
            talk.say("left behind, the cluster does not have its type");
            return Ok(false);
        }
        why => return refused(talk, job.from, why.unwrap_or("no answer")),
    }
    Ok(true)
}

fn refused<T>(talk: &mut Conversation<'_>, from: Addr, why: &str) -> Go<T> {
    talk.fail(&format!("Source {from} replied with error:\n{why}"))
}

fn end(talk: &mut Conversation<'_>, job: &Import) -> Go<Vec<Task>> {
    if job.left.is_empty() {
        return Ok(Vec::new());
    }
    talk.fail(&format!(
        "[WARNING] {} keys are still at {} only: {}",
        job.left.len(),
        job.from,
        job.left.join(", ")
    ))
}
