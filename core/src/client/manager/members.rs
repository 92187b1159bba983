//! Who joins, who leaves? `--cluster add-node` and `del-node`.

use alloc::{format, vec::Vec};

use super::{
    Task,
    check::look,
    conversation::{Conversation, Go, Stop},
    create::{empty_node, know_each_other, meet},
    options::Options,
    survey::{Member, Survey},
};
use crate::{client::Value, endpoint::Addr};

/// After this many seconds a node will not find the others any more.
const JOIN_S: u32 = 60;

/// `--cluster add-node`
pub(super) fn add(talk: &mut Conversation<'_>, options: &Options) -> Go<Vec<Task>> {
    let [new, entry] = options.nodes.as_slice() else { return Ok(Vec::new()) };
    talk.say(&format!(">>> Adding node {new} to cluster {entry}"));
    let survey = Survey::load(talk, *entry)?;
    if !look(talk, &survey, true).is_fine() {
        return Err(Stop::End { good: false });
    }
    let master = match (&options.master_id, options.slave) {
        (Some(name), true) => match survey.find(name).filter(|member| member.is_master()) {
            Some(member) => Some(member),
            None => return talk.fail(&format!("[ERR] No such master ID {name}")),
        },
        (None, true) => {
            let master = survey.lonely_master("");
            if let Some(master) = master {
                talk.say(&format!("Automatically selected master {}", master.at()));
            }
            master
        }
        (_, false) => None,
    };
    if talk.ask(*new, &["PING"])?.is_none() {
        talk.say(&format!("Could not connect to Redis at {new}: Connection refused"));
        return talk.fail(&format!("[ERR] Sorry, can't connect to node {new}"));
    }
    empty_node(talk, *new)?;
    if master.is_none() {
        copy_functions(talk, *entry, *new)?;
    }
    talk.say(&format!(">>> Send CLUSTER MEET to node {new} to make it join the cluster."));
    let bus = survey.members.iter().find(|one| one.addr == Some(*entry)).and_then(|one| one.bus);
    meet(talk, *new, *entry, bus)?;
    if let Some(master) = master {
        follow(talk, &survey, *new, master)?;
    }
    talk.say("[OK] New node added correctly.");
    Ok(Vec::new())
}

/// A new master needs the functions that clients call on any master.
fn copy_functions(talk: &mut Conversation<'_>, from: Addr, to: Addr) -> Go<()> {
    talk.say(">>> Getting functions from cluster");
    let functions = match talk.ask(from, &["FUNCTION", "DUMP"])? {
        Some(Value::Bulk(bytes)) => bytes.clone(),
        reply => {
            let why = reply.and_then(Value::as_error).unwrap_or("no answer");
            talk.say(&format!(
                ">>> Failed retrieving Functions from the cluster, skip this step as Redis version \
                 do not support function command (error = '{why}')"
            ));
            return Ok(());
        }
    };
    talk.say(&format!(">>> Send FUNCTION LIST to {to} to verify there is no functions in it"));
    let list = talk.ask(to, &["FUNCTION", "LIST"])?.and_then(Value::as_array).unwrap_or_default();
    if !list.is_empty() {
        return talk.fail(&format!(
            "[ERR] The new node {to} already has functions. Delete them there first (FUNCTION FLUSH)."
        ));
    }
    talk.say(&format!(">>> Send FUNCTION RESTORE to {to}"));
    talk.order_bytes(to, &[b"FUNCTION", b"RESTORE", &functions])
}

fn follow(talk: &mut Conversation<'_>, survey: &Survey, new: Addr, master: &Member) -> Go<()> {
    talk.say("Waiting for the cluster to join");
    let all: Vec<Addr> = survey.members.iter().map(Member::at).chain([new]).collect();
    for round in 0.. {
        talk.wait_ms(1000)?;
        if know_each_other(talk, &all, false)? {
            break;
        }
        if round >= JOIN_S {
            return talk
                .fail("\n[ERR] The new node does not find the others: are their bus ports open?");
        }
        talk.print(".");
    }
    talk.say(&format!("\n>>> Configure node as replica of {}.", master.at()));
    talk.order(new, &["CLUSTER", "REPLICATE", &master.id])
}

/// `--cluster del-node`
pub(super) fn delete(talk: &mut Conversation<'_>, options: &Options) -> Go<Vec<Task>> {
    let (entry, name) = (options.entry(), options.words.first().cloned().unwrap_or_default());
    talk.say(&format!(">>> Removing node {name} from cluster {entry}"));
    let survey = Survey::load(talk, entry)?;
    let Some(gone) = survey.find(&name) else {
        return talk.fail(&format!("[ERR] No such node ID {name}"));
    };
    if gone.slot_count() > 0 {
        let at = gone.at();
        return talk
            .fail(&format!("[ERR] Node {at} is not empty! Reshard data away and try again."));
    }
    if gone.is_master()
        && let Some(keys @ 1..) = talk.ask(gone.at(), &["DBSIZE"])?.and_then(Value::as_int)
    {
        // It would refuse to be reset, after all others have forgotten it.
        return talk.fail(&format!(
            "[ERR] Node {} has {keys} keys of slots that others have: `--cluster fix \
             --cluster-search-multiple-owners` gives them back. By hand: slotscope repairs close-slot",
            gone.at()
        ));
    }
    talk.say(">>> Sending CLUSTER FORGET messages to the cluster...");
    for other in survey.members.iter().filter(|other| other.id != gone.id) {
        if other.master.as_ref() == Some(&gone.id)
            && let Some(master) = survey.lonely_master(&gone.id)
        {
            talk.say(&format!(">>> {} as replica of {}", other.at(), master.at()));
            talk.order(other.at(), &["CLUSTER", "REPLICATE", &master.id])?;
        }
        talk.order(other.at(), &["CLUSTER", "FORGET", &gone.id])?;
    }
    talk.say(">>> Sending CLUSTER RESET SOFT to the deleted node.");
    talk.order(gone.at(), &["CLUSTER", "RESET", "SOFT"])?;
    Ok(Vec::new())
}
