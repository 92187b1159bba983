//! How does one slot move? The target imports, the owner migrates, the keys go over in small parts,
//! then everybody is told the new owner.
//!
//! The target comes first: it raises its epoch with the claim. Otherwise a node that heard the old
//! owner give the slot away would know no owner at all.
//!
//! A key that the target has, too, is replaced only if both have the same value, or if the person said
//! `--cluster-replace`. Else the move ends there, and both keep theirs.
//! Spec: Redis Cluster specification, "Cluster live reconfiguration".

use alloc::{
    format,
    string::{String, ToString as _},
    vec::Vec,
};

use super::{
    Task,
    conversation::{Conversation, Go},
    options::Options,
    survey::{Member, Survey},
};
use crate::{client::Value, endpoint::Addr};

/// Parts of keys sent before the task restarts: a task runs again after each answer.
const PARTS: u32 = 16;

/// What a node answers when it has become a replica with its last slot: then it knows the new owner.
pub(super) const GONE: &str = "ERR Please use SETSLOT only with masters.";

/// How much is printed of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Style {
    /// `Moving slot 5 from … to …: ...`, a dot for each key.
    Line,
    /// `#`
    Mark,
}

/// One end of the way.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct End {
    pub at: Addr,
    pub id: String,
}

impl End {
    pub(super) fn of(member: &Member) -> Self {
        Self { at: member.at(), id: member.id.clone() }
    }
}

/// A slot on its way.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Move {
    pub slot: u16,
    pub from: End,
    pub to: End,
    /// The other masters, notified at the end.
    pub others: Vec<Addr>,
    pub style: Style,
    /// Both sides know of it: only keys are left to be sent.
    pub opened: bool,
    /// Only the keys go: the target owns the slot already.
    pub keys_only: bool,
}

impl Move {
    pub(super) fn new(survey: &Survey, slot: u16, from: &Member, to: &Member) -> Self {
        let others = survey.masters().filter(|member| member.id != from.id && member.id != to.id);
        Self {
            slot,
            from: End::of(from),
            to: End::of(to),
            others: others.map(Member::at).collect(),
            style: Style::Line,
            opened: false,
            keys_only: false,
        }
    }

    /// Keys that lie at the wrong node go to the owner of their slot.
    pub(super) fn keys_only(survey: &Survey, slot: u16, from: &Member, to: &Member) -> Self {
        Self { keys_only: true, ..Self::new(survey, slot, from, to) }
    }
}

/// Moves a slot, or the next part of it.
pub(super) fn go(talk: &mut Conversation<'_>, options: &Options, job: &Move) -> Go<Vec<Task>> {
    let (slot, from, to) = (job.slot.to_string(), &job.from, &job.to);
    if !job.opened {
        if job.style == Style::Line {
            talk.print(&format!("Moving slot {slot} from {} to {}: ", from.at, to.at));
        }
        if !job.keys_only {
            talk.order(to.at, &["CLUSTER", "SETSLOT", &slot, "IMPORTING", &from.id])?;
            talk.order(from.at, &["CLUSTER", "SETSLOT", &slot, "MIGRATING", &to.id])?;
        }
    }
    for _ in 0..PARTS {
        if !send_keys(talk, options, job, &slot)? {
            return close(talk, job, &slot);
        }
    }
    Ok(alloc::vec![Task::Move(Move { opened: true, ..job.clone() })])
}

/// Sends some keys on; false when there are none left.
fn send_keys(talk: &mut Conversation<'_>, options: &Options, job: &Move, slot: &str) -> Go<bool> {
    let from = job.from.at;
    let count = options.pipeline.to_string();
    let reply = talk.ask(from, &["CLUSTER", "GETKEYSINSLOT", slot, &count])?;
    let Some(keys) = reply.and_then(Value::as_array) else {
        let why = reply.and_then(Value::as_error).unwrap_or("no answer");
        return talk.refused(from, why);
    };
    // The name of a key may be any bytes.
    let keys: Vec<&[u8]> = keys.iter().filter_map(Value::as_bytes).collect();
    if keys.is_empty() {
        return Ok(false);
    }
    match migrate(talk, options, job, &keys, false)? {
        Some("OK" | "NOKEY") => {}
        Some(why) if why.contains("BUSYKEY") => {
            talk.say("\n*** Target key exists");
            if !options.replace {
                talk.say("*** Checking key values on both nodes...");
                compare(talk, job, &keys)?;
            }
            talk.say("*** Replacing target keys...");
            match migrate(talk, options, job, &keys, true)? {
                Some("OK" | "NOKEY") => {}
                why => return not_sent(talk, from, why),
            }
        }
        why => return not_sent(talk, from, why),
    }
    if job.style == Style::Line {
        talk.print(&".".repeat(keys.len()));
    }
    Ok(true)
}

/// Ends the move, on a line of its own.
fn not_sent(talk: &mut Conversation<'_>, from: Addr, why: Option<&str>) -> Go<bool> {
    talk.print("\n");
    talk.refused(from, why.unwrap_or("no answer"))
}

/// Has the source send these keys; its answer, if there is one.
fn migrate<'a>(
    talk: &mut Conversation<'a>,
    options: &Options,
    job: &Move,
    keys: &[&[u8]],
    replaces: bool,
) -> Go<Option<&'a str>> {
    let (host, port) = (job.to.at.ip.to_string(), job.to.at.port.to_string());
    let timeout = options.timeout_ms.to_string();
    let mut words = alloc::vec!["MIGRATE", &host, &port, "", "0", &timeout];
    words.extend(replaces.then_some("REPLACE"));
    words.extend(options.sign_in.iter().map(String::as_str));
    words.push("KEYS");
    let mut words: Vec<&[u8]> = words.into_iter().map(str::as_bytes).collect();
    words.extend(keys);
    Ok(talk.ask_bytes(job.from.at, &words)?.and_then(Value::as_str))
}

/// Ends the move if one of these keys has another value at the target.
fn compare(talk: &mut Conversation<'_>, job: &Move, keys: &[&[u8]]) -> Go<()> {
    let mut words: Vec<&[u8]> = alloc::vec![&b"DEBUG"[..], b"DIGEST-VALUE"];
    words.extend(keys);
    let mut values = Vec::new();
    for node in [job.from.at, job.to.at] {
        let reply = talk.ask_bytes(node, &words)?;
        match reply.and_then(Value::as_array) {
            Some(digests) if digests.len() == keys.len() => values.push(digests),
            _ => {
                let why = reply.and_then(Value::as_error).unwrap_or("no answer");
                talk.say(&format!("Node {node} replied with error:\n{why}"));
                return talk.fail("*** Value check failed!\n");
            }
        }
    }
    let [here, there] = values.as_slice() else { return Ok(()) };
    // The digest of a key that does not exist.
    let exists = |digest: &Value| digest.as_str().is_some_and(|hex| hex.bytes().any(|b| b != b'0'));
    let pairs = here.iter().zip(there.iter());
    let differ = |(here, there): (&Value, &Value)| exists(here) && exists(there) && here != there;
    let is_different: Vec<bool> = pairs.map(differ).collect();
    let different = keys.iter().zip(&is_different).filter(|(_, differs)| **differs);
    let names: Vec<String> =
        different.map(|(key, _)| format!("    - {}\n", String::from_utf8_lossy(key))).collect();
    if names.is_empty() {
        return Ok(());
    }
    talk.fail(&format!(
        "*** Found {} key(s) in both source node and target node having different values.\n    \
         Source node: {}\n    Target node: {}\n    Keys(s):\n{}Please fix the above key(s) manually \
         and try again or relaunch the command \nwith --cluster-replace option to force key \
         overriding.\n",
        names.len(),
        job.from.at,
        job.to.at,
        names.concat()
    ))
}

fn close(talk: &mut Conversation<'_>, job: &Move, slot: &str) -> Go<Vec<Task>> {
    if !job.keys_only {
        let words = ["CLUSTER", "SETSLOT", slot, "NODE", &job.to.id];
        talk.order(job.to.at, &words)?;
        let reply = talk.ask(job.from.at, &words)?.and_then(Value::as_str);
        if !matches!(reply, Some("OK" | GONE)) {
            return talk.refused(job.from.at, reply.unwrap_or("no answer"));
        }
        for other in &job.others {
            // Gossip reaches them, too: a node that does not answer now is no problem.
            let _told = talk.ask(*other, &words)?;
        }
    }
    talk.print(match job.style {
        Style::Line => "\n",
        Style::Mark => "#",
    });
    Ok(Vec::new())
}
