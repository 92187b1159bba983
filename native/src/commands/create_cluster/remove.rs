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
    lang::worded,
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
        bail!(worded!(
            "{port} was not started in this folder, so it stays. `slotscope cli --cluster del-node` takes any server out; for one that is gone, see slotscope repairs forget-node",
            "{port} 不是在这个文件夹里启动的，所以没有动它。任何服务器都可以用 slotscope cli --cluster del-node 撤掉；已经不在的，见 slotscope repairs forget-node"
        ));
    }
    let replicas = members.replicas_of(line.id);
    if answers && line.has_slots() {
        give_slots_away(&mut members, &line)?;
    } else {
        await_heir(&mut members, &line)?;
    }
    if members.entry.port == port {
        bail!(worded!(
            "{port} is the last server of this folder that runs",
            "{port} 是这个文件夹里最后一台运行中的服务器"
        ));
    }
    processes::stop(std::slice::from_ref(&place))?;
    forget(&mut members, &line)?;
    clean(&place)?;
    say(&worded!(
        "{port} has left the cluster, and its files are removed.",
        "{port} 已离开集群，它的文件也删掉了。"
    ));
    for replica in replicas
        .into_iter()
        .filter(|replica| members.at(*replica).is_ok_and(|one| one.is_replica()))
    {
        let remove = next(args, "remove");
        say(&worded!(
            "Its replica {replica} copies another master now. To take it out, too: {remove} {replica}",
            "它的副本 {replica} 已改跟别的主节点。要把它也撤掉，请运行 {remove} {replica}"
        ));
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
        bail!(worded!(
            "{port} is still running, and `replace` is for a server whose machine is gone. `{kill} {port}` plays that",
            "{port} 还在运行，而 replace 用于机器已经没有了的情况。可以先用 {kill} {port} 模拟"
        ));
    }
    if !is_free(port) || !is_free(port.saturating_add(BUS_DISTANCE)) {
        let [remove, add] = ["remove", "add"].map(|action| next(args, action));
        bail!(worded!(
            "another program has the port of {port} now. `{remove} {port}`, then `{add} --of` and a master take another one",
            "{port} 的端口已被别的程序占用。请先运行 {remove} {port}，再用 {add} --of 加一个副本"
        ));
    }
    // A program that is not there would show only when the old server is forgotten.
    if let Some(program) = program.filter(|program| !processes::can_run(program)) {
        bail!(worded!(
            "there is no program {program}, so nothing was changed",
            "找不到程序 {program}，什么都没有改"
        ));
    }
    let program = program.cloned().or_else(|| place.program());
    await_heir(&mut members, &line)?;
    forget(&mut members, &line)?;
    clean(&place)?;
    say(&worded!(
        "The old {port} is forgotten, and its files are removed. A new, empty server takes its port.",
        "集群已忘掉原来的 {port}，它的文件也删掉了。一台空的新服务器接着用这个端口。"
    ));
    let own = members.owners().find(|master| Some(master.id) == line.master).cloned();
    let master = own.map_or_else(|| members.neediest(), Ok)?;
    add_replica(&mut members, &place, &master, program.as_ref())?;
    let status = next(args, "status");
    say(&worded!("Next: {status}", "下一步：{status}"));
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
            || worded!("First run `{add}`", "请先运行 {add}"),
            |replica| worded!(
                "First let its replica take over: `slotscope cli -p {replica} CLUSTER FAILOVER`",
                "请先让它的副本接替：slotscope cli -p {replica} CLUSTER FAILOVER"
            ),
        );
        bail!(worded!(
            "without {port} fewer than three masters would be left, too few to vote when one fails. {way}",
            "撤掉 {port} 以后主节点不到三个，再停一个就凑不够票了。{way}"
        ));
    }
    let mut left: usize =
        line.slots.iter().map(|(from, to)| usize::from(to.get() - from.get()) + 1).sum();
    for (given, other) in others.iter().enumerate() {
        let (count, to) = (left / (others.len() - given), other.endpoint.port);
        if count > 0 {
            say(&worded!(
                "Moving {count} slots to {to}, with their keys.",
                "正在把 {count} 个槽连同键迁到 {to}。"
            ));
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
        say(&worded!("Waiting until a replica has taken over.", "正在等副本接替。"));
        let what = worded!("no replica has taken over", "没有副本接替");
        members.until(&what, |members| !depends(members) || !obstacles(members).is_empty())?;
    }
    if depends(members) {
        let why = obstacles(members).join("\n");
        bail!(worded!(
            "no running master has the keys of {port}, so nothing was changed.\n{why}",
            "{port} 的键不在任何运行中的主节点上，所以什么都没有改。\n{why}"
        ));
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
        say(&worded!(
            "Not told, because they do not answer: {absent}. If one of them comes back, run: {call} CLUSTER FORGET {id}",
            "{absent} 没有回答，所以没通知到。如果它回来了，请运行 {call} CLUSTER FORGET {id}"
        ));
    }
    members.look_again()
}

/// Who plays that a machine is gone may have removed its folder.
fn clean(place: &Instance) -> anyhow::Result<()> {
    if place.folder.exists() {
        let (kept, folder) = (place.clean()?.join(", "), place.folder.display());
        if !kept.is_empty() {
            say(&worded!(
                "Not from a server, so it stays in {folder}: {kept}",
                "{folder} 里还留着不属于服务器的文件：{kept}"
            ));
        }
    }
    Ok(())
}
