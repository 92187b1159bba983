//! `--cluster add-node` and `del-node`.

use alloc::{format, vec::Vec};

use super::{
    Task,
    check::look,
    conversation::{Conversation, Stop, TaskResult},
    create::{empty_node, know_each_other, meet},
    options::Options,
    survey::{Member, Survey},
};
use crate::{client::Value, endpoint::Addr};

/// How many seconds a new node may take to join.
const JOIN_TIMEOUT_S: u32 = 60;

/// `--cluster add-node`
pub(super) fn add(io: &mut Conversation<'_>, options: &Options) -> TaskResult<Vec<Task>> {
    let [new, entry] = options.nodes.as_slice() else { return Ok(Vec::new()) };
    io.say(&format!(">>> Adding node {new} to cluster {entry}"));
    let survey = Survey::load(io, *entry)?;
    if !look(io, &survey, true).is_fine() {
        return Err(Stop::End { good: false });
    }
    let master = match (&options.master_id, options.slave) {
        (Some(name), true) => match survey.find(name).filter(|member| member.is_master()) {
            Some(member) => Some(member),
            None => return io.fail(&format!("[ERR] No such master ID {name}")),
        },
        (None, true) => {
            let master = survey.lonely_master("");
            if let Some(master) = master {
                io.say(&format!("Automatically selected master {}", master.at()));
            }
            master
        }
        (_, false) => None,
    };
    if io.ask(*new, &["PING"])?.is_none() {
        io.say(&format!("Could not connect to Redis at {new}: Connection refused"));
        return io.fail(&format!("[ERR] Sorry, can't connect to node {new}"));
    }
    empty_node(io, *new)?;
    if master.is_none() {
        copy_functions(io, *entry, *new)?;
    }
    io.say(&format!(">>> Send CLUSTER MEET to node {new} to make it join the cluster."));
    let bus = survey.members.iter().find(|one| one.addr == Some(*entry)).and_then(|one| one.bus);
    meet(io, *new, *entry, bus)?;
    if let Some(master) = master {
        attach_replica(io, &survey, *new, master)?;
    }
    io.say("[OK] New node added correctly.");
    Ok(Vec::new())
}

/// A new master needs the functions that clients call on any master.
fn copy_functions(io: &mut Conversation<'_>, from: Addr, to: Addr) -> TaskResult<()> {
    io.say(">>> Getting functions from cluster");
    let functions = match io.ask(from, &["FUNCTION", "DUMP"])? {
        Some(Value::Bulk(bytes)) => bytes.clone(),
        reply => {
            let error = reply.and_then(Value::as_error).unwrap_or("no answer");
            io.say(&format!(
                ">>> Failed retrieving Functions from the cluster, skip this step as Redis version \
                 do not support function command (error = '{error}')"
            ));
            return Ok(());
        }
    };
    io.say(&format!(">>> Send FUNCTION LIST to {to} to verify there is no functions in it"));
    let list = io.ask(to, &["FUNCTION", "LIST"])?.and_then(Value::as_array).unwrap_or_default();
    if !list.is_empty() {
        return io.fail(&format!(
            "[ERR] The new node {to} already has functions. Delete them there first (FUNCTION FLUSH)."
        ));
    }
    io.say(&format!(">>> Send FUNCTION RESTORE to {to}"));
    io.order_bytes(to, &[b"FUNCTION", b"RESTORE", &functions])
}

fn attach_replica(
    io: &mut Conversation<'_>,
    survey: &Survey,
    new: Addr,
    master: &Member,
) -> TaskResult<()> {
    io.say("Waiting for the cluster to join");
    let all: Vec<Addr> = survey.members.iter().map(Member::at).chain([new]).collect();
    for round in 0.. {
        io.wait_ms(1000)?;
        if know_each_other(io, &all, false)? {
            break;
        }
        if round >= JOIN_TIMEOUT_S {
            return io
                .fail("\n[ERR] The new node does not find the others: are their bus ports open?");
        }
        io.print(".");
    }
    io.say(&format!("\n>>> Configure node as replica of {}.", master.at()));
    io.order(new, &["CLUSTER", "REPLICATE", &master.id])
}

/// `--cluster del-node`
pub(super) fn delete(io: &mut Conversation<'_>, options: &Options) -> TaskResult<Vec<Task>> {
    let (entry, name) = (options.entry(), options.words.first().cloned().unwrap_or_default());
    io.say(&format!(">>> Removing node {name} from cluster {entry}"));
    let survey = Survey::load(io, entry)?;
    let Some(node) = survey.find(&name) else {
        return io.fail(&format!("[ERR] No such node ID {name}"));
    };
    if node.slot_count() > 0 {
        let at = node.at();
        return io.fail(&format!("[ERR] Node {at} is not empty! Reshard data away and try again."));
    }
    if node.is_master()
        && let Some(keys @ 1..) = io.ask(node.at(), &["DBSIZE"])?.and_then(Value::as_int)
    {
        // The node would reject the reset, after all others had already forgotten it.
        return io.fail(&format!(
            "[ERR] Node {} has {keys} keys of slots that others have: `--cluster fix \
             --cluster-search-multiple-owners` gives them back. By hand: slotscope repairs close-slot",
            node.at()
        ));
    }
    io.say(">>> Sending CLUSTER FORGET messages to the cluster...");
    for other in survey.members.iter().filter(|other| other.id != node.id) {
        if other.master.as_ref() == Some(&node.id)
            && let Some(master) = survey.lonely_master(&node.id)
        {
            io.say(&format!(">>> {} as replica of {}", other.at(), master.at()));
            io.order(other.at(), &["CLUSTER", "REPLICATE", &master.id])?;
        }
        io.order(other.at(), &["CLUSTER", "FORGET", &node.id])?;
    }
    io.say(">>> Sending CLUSTER RESET SOFT to the deleted node.");
    io.order(node.at(), &["CLUSTER", "RESET", "SOFT"])?;
    Ok(Vec::new())
}
