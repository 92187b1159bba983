//! `--cluster add-node` and `del-node`.

use alloc::{format, vec::Vec};

use super::{
    Task,
    check::check_cluster,
    conversation::{Conversation, Stop, TaskResult},
    create::{know_each_other, meet, require_empty_node},
    options::Options,
    survey::{Member, Survey},
};
use crate::{client::Value, endpoint::Addr};

/// How many seconds a new node may take to join.
const JOIN_TIMEOUT_S: u32 = 60;

/// `--cluster add-node`
pub(super) fn add(io: &mut Conversation<'_>, options: &Options) -> TaskResult<Vec<Task>> {
    let [new, entry] = options.nodes.as_slice() else { return Ok(Vec::new()) };
    io.println(&format!(">>> Adding node {new} to cluster {entry}"));
    let survey = Survey::load(io, *entry)?;
    if !check_cluster(io, &survey, true).is_ok() {
        return Err(Stop::End { good: false });
    }
    let master = match (&options.master_id, options.slave) {
        (Some(name), true) => match survey.find(name).filter(|member| member.is_master()) {
            Some(member) => Some(member),
            None => return io.fail(&format!("[ERR] No such master ID {name}")),
        },
        (None, true) => {
            let master = survey.least_replicated_master("");
            if let Some(master) = master {
                io.println(&format!("Automatically selected master {}", master.addr()));
            }
            master
        }
        (_, false) => None,
    };
    if io.query(*new, &["PING"])?.is_none() {
        io.println(&format!("Could not connect to Redis at {new}: Connection refused"));
        return io.fail(&format!("[ERR] Sorry, can't connect to node {new}"));
    }
    require_empty_node(io, *new)?;
    if master.is_none() {
        copy_functions(io, *entry, *new)?;
    }
    io.println(&format!(">>> Send CLUSTER MEET to node {new} to make it join the cluster."));
    let bus = survey.members.iter().find(|one| one.addr == Some(*entry)).and_then(|one| one.bus);
    meet(io, *new, *entry, bus)?;
    if let Some(master) = master {
        attach_replica(io, &survey, *new, master)?;
    }
    io.println("[OK] New node added correctly.");
    Ok(Vec::new())
}

/// A new master needs the functions that clients call on any master.
fn copy_functions(io: &mut Conversation<'_>, from: Addr, to: Addr) -> TaskResult<()> {
    io.println(">>> Getting functions from cluster");
    let functions = match io.query(from, &["FUNCTION", "DUMP"])? {
        Some(Value::Bulk(bytes)) => bytes.clone(),
        reply => {
            let error = reply.and_then(Value::as_error).unwrap_or("no answer");
            io.println(&format!(
                ">>> Failed retrieving Functions from the cluster, skip this step as Redis version \
                 do not support function command (error = '{error}')"
            ));
            return Ok(());
        }
    };
    io.println(&format!(">>> Send FUNCTION LIST to {to} to verify there is no functions in it"));
    let list = io.query(to, &["FUNCTION", "LIST"])?.and_then(Value::as_array).unwrap_or_default();
    if !list.is_empty() {
        return io.fail(&format!(
            "[ERR] The new node {to} already has functions. Delete them there first (FUNCTION FLUSH)."
        ));
    }
    io.println(&format!(">>> Send FUNCTION RESTORE to {to}"));
    io.execute_bytes(to, &[b"FUNCTION", b"RESTORE", &functions])
}

fn attach_replica(
    io: &mut Conversation<'_>,
    survey: &Survey,
    new: Addr,
    master: &Member,
) -> TaskResult<()> {
    io.println("Waiting for the cluster to join");
    let all: Vec<Addr> = survey.members.iter().map(Member::addr).chain([new]).collect();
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
    io.println(&format!("\n>>> Configure node as replica of {}.", master.addr()));
    io.execute(new, &["CLUSTER", "REPLICATE", &master.id])
}

/// `--cluster del-node`
pub(super) fn delete(io: &mut Conversation<'_>, options: &Options) -> TaskResult<Vec<Task>> {
    let (entry, name) = (options.entry(), options.args.first().cloned().unwrap_or_default());
    io.println(&format!(">>> Removing node {name} from cluster {entry}"));
    let survey = Survey::load(io, entry)?;
    let Some(node) = survey.find(&name) else {
        return io.fail(&format!("[ERR] No such node ID {name}"));
    };
    if node.slot_count() > 0 {
        let addr = node.addr();
        return io
            .fail(&format!("[ERR] Node {addr} is not empty! Reshard data away and try again."));
    }
    if node.is_master()
        && let Some(keys @ 1..) = io.query(node.addr(), &["DBSIZE"])?.and_then(Value::as_int)
    {
        // The node would reject the reset, after all others had already forgotten it.
        return io.fail(&format!(
            "[ERR] Node {} has {keys} keys of slots that others have: `--cluster fix \
             --cluster-search-multiple-owners` gives them back. By hand: slotscope repairs close-slot",
            node.addr()
        ));
    }
    io.println(">>> Sending CLUSTER FORGET messages to the cluster...");
    for other in survey.members.iter().filter(|other| other.id != node.id) {
        if other.master.as_ref() == Some(&node.id)
            && let Some(master) = survey.least_replicated_master(&node.id)
        {
            io.println(&format!(">>> {} as replica of {}", other.addr(), master.addr()));
            io.execute(other.addr(), &["CLUSTER", "REPLICATE", &master.id])?;
        }
        io.execute(other.addr(), &["CLUSTER", "FORGET", &node.id])?;
    }
    io.println(">>> Sending CLUSTER RESET SOFT to the deleted node.");
    io.execute(node.addr(), &["CLUSTER", "RESET", "SOFT"])?;
    Ok(Vec::new())
}
