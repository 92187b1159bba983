//! `create-cluster remove` and `replace`: a server leaves for good, of its own accord or because its machine is
//! gone.
//!
//! Its files go last, and only when another server answers for its keys.

use anyhow::bail;
use slotscope_core::cluster::nodes_conf::syntax::NodeLine;

use super::{
    add::add_replica,
    down_reason::missing,
    members::Members,
    next,
    options::ClusterArgs,
    row::rows,
    start::{BUS_DISTANCE, MASTERS_MIN},
    survey::State,
};
use crate::{
    lang::t,
    platform::net::is_free,
    processes::{self, instance::Instance, labels::listed},
    terminal::say,
};

/// Takes a server out; a master gives its slots to the others first.
pub(super) fn remove(args: &ClusterArgs, port: u16) -> anyhow::Result<()> {
    let mut members = Members::find(args, Some(port))?;
    let (line, place) = (members.at(port)?, Instance::new(&args.dir, port));
    let answers = !members.silent().any(|silent| silent == port);
    if answers && place.pid().is_none() {
        bail!(t!("cluster-remove-foreign-node", port));
    }
    let replicas = members.replicas_of(line.id);
    if answers && line.has_slots() {
        give_slots_away(&mut members, &line)?;
    } else {
        await_heir(&mut members, &line)?;
    }
    if members.entry.port == port {
        bail!(t!("cluster-remove-last-node", port));
    }
    processes::stop(std::slice::from_ref(&place))?;
    forget(&mut members, &line)?;
    clean(&place)?;
    say(&t!("cluster-remove-done", port));
    for replica in replicas
        .into_iter()
        .filter(|replica| members.at(*replica).is_ok_and(|one| one.is_replica()))
    {
        let remove = next(args, "remove");
        say(&t!("cluster-remove-replica-moved", replica, remove));
    }
    Ok(())
}

/// Puts an empty server in the place of one that will not come back.
pub(super) fn replace(
    args: &ClusterArgs,
    port: u16,
    program: Option<&String>,
) -> anyhow::Result<()> {
    let mut members = Members::find(args, Some(port))?;
    let (line, place) = (members.at(port)?, Instance::new(&args.dir, port));
    if members.seen.iter().any(|seen| seen.port == port && seen.state != State::Down)
        || place.pid().is_some()
    {
        let kill = next(args, "kill");
        bail!(t!("cluster-replace-still-running", port, kill));
    }
    if !is_free(port) || !is_free(port.saturating_add(BUS_DISTANCE)) {
        let [remove, add] = ["remove", "add"].map(|action| next(args, action));
        bail!(t!("cluster-replace-port-taken", port, remove, add));
    }
    // A program that is not there would show only when the old server is forgotten.
    if let Some(program) = program.filter(|program| !processes::can_run(program)) {
        bail!(t!("cluster-replace-no-program", program));
    }
    let program = program.cloned().or_else(|| place.program());
    await_heir(&mut members, &line)?;
    forget(&mut members, &line)?;
    clean(&place)?;
    say(&t!("cluster-replace-forgotten", port));
    let own = members.owners().find(|master| Some(master.id) == line.master).cloned();
    let master = own.map_or_else(|| members.neediest(), Ok)?;
    add_replica(&mut members, &place, &master, program.as_ref())?;
    let status = next(args, "status");
    say(&t!("cluster-next-step", status));
    Ok(())
}

/// Each of the other masters gets the same number.
fn give_slots_away(members: &mut Members<'_>, line: &NodeLine) -> anyhow::Result<()> {
    let port = line.endpoint.port;
    members.need_all()?;
    let others: Vec<NodeLine> =
        members.owners().filter(|other| other.id != line.id).cloned().collect();
    if others.len() < MASTERS_MIN {
        let add = next(members.args, "add");
        let way = members.replicas_of(line.id).first().map_or_else(
            || t!("cluster-remove-add-first", add),
            |replica| t!("cluster-remove-failover-first", replica),
        );
        bail!(t!("cluster-remove-too-few-masters", port, advice = way));
    }
    let mut left: usize =
        line.slots.iter().map(|(from, to)| usize::from(to.get() - from.get()) + 1).sum();
    for (given, other) in others.iter().enumerate() {
        let (count, to) = (left / (others.len() - given), other.endpoint.port);
        if count > 0 {
            say(&t!("cluster-moving-slots", count, to));
            let moved = members.move_slots(count, &line.id.to_string(), other);
            // With the last slot its replicas leave, too. Valkey 9.1 then misses them, and answers NOREPLICAS
            // to an order that is not needed any more.
            if moved.is_err() && !(count == left && is_emptied(members, port)) {
                return moved;
            }
        }
        left -= count;
    }
    Ok(())
}

fn is_emptied(members: &mut Members<'_>, port: u16) -> bool {
    let is_open = |line: &NodeLine| !line.migrating.is_empty() || !line.importing.is_empty();
    members.agree().is_ok()
        && members.at(port).is_ok_and(|line| !line.has_slots())
        && !members.lines.iter().any(is_open)
}

/// Waits until nothing depends on this server: a replica has taken over its slots, or its master runs.
fn await_heir(members: &mut Members<'_>, line: &NodeLine) -> anyhow::Result<()> {
    let port = line.endpoint.port;
    // A replica whose master is silent, too, may have the only copy.
    let depends = |members: &Members<'_>| {
        let is_shard = |one: &NodeLine| one.id == line.id || Some(one.id) == line.master;
        let is_silent = |one: &NodeLine| members.silent().any(|port| port == one.endpoint.port);
        let lines = members.running().flat_map(|(_, said)| &said.lines);
        lines.filter(|one| is_shard(one) && one.has_slots()).any(is_silent)
    };
    if !depends(members) {
        return Ok(());
    }
    let obstacles = |members: &Members<'_>| missing(&members.seen, &rows(&members.seen));
    if obstacles(members).is_empty() {
        say(&t!("cluster-remove-awaiting-failover"));
        let what = t!("cluster-remove-no-failover");
        members.until(&what, |members| !depends(members) || !obstacles(members).is_empty())?;
    }
    if depends(members) {
        let why = obstacles(members).join("\n");
        bail!(t!("cluster-remove-only-copy", port, reasons = why));
    }
    Ok(())
}

/// Tells all at once: for a minute each of them does not believe those that still speak of it.
fn forget(members: &mut Members<'_>, line: &NodeLine) -> anyhow::Result<()> {
    let (port, id) = (line.endpoint.port, line.id.to_string());
    members.look_again()?;
    // No server forgets its own master.
    for replica in members.replicas_of(line.id) {
        members.order(replica, &["CLUSTER", "REPLICATE", &members.neediest()?.id.to_string()])?;
    }
    let knowing =
        members.running().filter(|(_, said)| said.lines.iter().any(|known| known.id == line.id));
    for (member, _) in knowing {
        let forgotten = members.order(member.endpoint.port, &["CLUSTER", "FORGET", &id]);
        // Since Redis 7.2 the first one tells the others.
        if !forgotten.as_ref().is_err_and(|error| error.to_string().contains("Unknown node")) {
            forgotten?;
        }
    }
    let absent = listed(members.silent().filter(|silent| *silent != port));
    if !absent.is_empty() {
        let call = next(members.args, "call");
        say(&t!("cluster-remove-forget-incomplete", ports = absent, call, id));
    }
    members.look_again()
}

/// Who plays that a machine is gone may have removed its folder.
fn clean(place: &Instance) -> anyhow::Result<()> {
    if place.folder.exists() {
        let (kept, folder) = (place.clean()?.join(", "), place.folder.display());
        if !kept.is_empty() {
            say(&t!("cluster-remove-files-kept", folder, files = kept));
        }
    }
    Ok(())
}
