//! Finds the problems in one server's view of the cluster.
//!
//! DOWN: a slot has no owner, or its owner is marked `fail`, `fail?` or `noaddr`. DEGRADED: another server is so
//! marked, or a master is `disconnected` or has no replica that could take over. Otherwise UP, but only by
//! `CLUSTER NODES`: `CLUSTER SHARDS` hides suspicion, and `CLUSTER SLOTS` lists failed masters like any other.

use std::collections::BTreeSet;

use slotscope_core::cluster::bus::NodeFlags;

use super::{
    rules::{Finding, Flag},
    view::{Command, Server, View, list, merge_slots, ranges, slot_count},
};

/// The most lines that are quoted for one finding.
const PROOF_MAX: usize = 3;

/// All findings of a view, the most severe first. Never empty.
pub(super) fn diagnose(view: &View) -> Vec<Finding> {
    let mut findings = unserved(view);
    // An isolated server also sees the replicas as failed, which adds no information.
    if !findings.first().is_some_and(|first| first.rule.has_flag(Flag::Isolated)) {
        findings.extend(degraded(view));
    }
    let open = view.servers.iter().find(|server| !server.open_slots.is_empty());
    if let Some(server) = open.filter(|_| !view.is_partial) {
        let slots = list(server.open_slots.iter().map(ToString::to_string));
        findings.push(finding_about("nodes.open-slot", &[server]).with("open", &slots));
    }
    if findings.is_empty() {
        findings.push(Finding::new(match view.command {
            _ if view.is_partial => "nodes.partial",
            Command::Nodes => "nodes.healthy",
            Command::Shards => "shards.nothing-failed",
            Command::Slots => "slots.covered",
        }));
    }
    let joining: Vec<&Server> =
        view.servers.iter().filter(|server| server.is(NodeFlags::HANDSHAKE)).collect();
    if !joining.is_empty() && !view.is_partial {
        findings.push(finding_about("nodes.handshake", &joining));
    }
    let marked = merge_slots(view.servers.iter().filter(|server| server.is_marked()));
    let unowned = if view.is_partial { 0 } else { slot_count(&view.unowned()) };
    let total = slot_count(&marked) + unowned;
    let complete = |finding: Finding| Finding {
        seen_by: view.seen_by.clone(),
        ..finding.with("command", view.command.name()).with("unserved", &total)
    };
    findings.into_iter().map(complete).collect()
}

/// Findings about slots that are not served.
fn unserved(view: &View) -> Vec<Finding> {
    let owners: Vec<&Server> = view.servers.iter().filter(|it| !it.slots.is_empty()).collect();
    if owners.is_empty() && !view.is_partial {
        let is_alone = view.servers.iter().filter(|it| !it.is(NodeFlags::HANDSHAKE)).count() <= 1;
        return vec![Finding::new(if is_alone { "nodes.alone" } else { "nodes.no-slots" })];
    }
    let is_silent = |server: &Server| server.is(NodeFlags::FAIL) || server.is(NodeFlags::PFAIL);
    let silent: Vec<&Server> = owners.iter().copied().filter(|it| is_silent(it)).collect();
    let has_majority = (owners.len() - silent.len()) * 2 > owners.len();
    let mut findings = Vec::new();
    if !has_majority && !view.is_partial && (owners.len() > 1 || view.command == Command::Nodes) {
        let mut peers = view
            .servers
            .iter()
            .filter(|server| !server.is(NodeFlags::MYSELF) && !server.is(NodeFlags::HANDSHAKE));
        let is_isolated = view.myself().is_some()
            && silent.iter().any(|server| server.is(NodeFlags::PFAIL))
            && peers.all(Server::is_marked);
        let id = if is_isolated { "nodes.hears-nobody" } else { "nodes.no-majority" };
        let finding = finding_about(id, &silent).with("silent", &silent.len());
        findings.push(finding.with("masters", &owners.len()));
    } else {
        let protected = protected(view);
        let id_of = |owner: &Server| match owner {
            _ if owner.is(NodeFlags::NOADDR) => None,
            _ if owner.is(NodeFlags::PFAIL) => Some("nodes.suspected"),
            _ if protected.contains(owner.id.as_str()) || view.is_partial => {
                Some("nodes.not-replaced")
            }
            _ => Some("nodes.dead-shard"),
        };
        for id in ["nodes.dead-shard", "nodes.not-replaced", "nodes.suspected"] {
            findings.extend(finding_if_any(
                id,
                silent.iter().copied().filter(|it| id_of(it) == Some(id)),
            ));
        }
    }
    findings.extend(finding_if_any(
        "nodes.no-address",
        owners.into_iter().filter(|it| it.is(NodeFlags::NOADDR)),
    ));
    if let Some(dead) = findings.iter_mut().find(|it| it.rule.id == "nodes.dead-shard") {
        let failed: BTreeSet<&str> = silent.iter().map(|master| master.id.as_str()).collect();
        let follows = |it: &&Server| it.master.as_deref().is_some_and(|id| failed.contains(id));
        let replicas = view.servers.iter().filter(follows);
        dead.proof.extend(replicas.filter_map(|replica| replica.proof.clone()).take(PROOF_MAX));
    }
    let unowned = view.unowned();
    if !unowned.is_empty() && !view.is_partial {
        let finding = Finding::new("nodes.unowned").with("n", &slot_count(&unowned));
        findings.push(finding.with("ranges", &ranges(&unowned)));
    }
    findings
}

/// Findings about missing servers and links, where slots are still served.
fn degraded(view: &View) -> Vec<Finding> {
    let protected = protected(view);
    // The replicas of a dead shard are part of that finding.
    let lost: BTreeSet<&str> = (view.servers.iter())
        .filter(|it| it.is(NodeFlags::FAIL) && !it.slots.is_empty() && !protected.contains(&*it.id))
        .map(|server| server.id.as_str())
        .collect();
    let others = view.servers.iter().filter(|server| {
        server.slots.is_empty()
            && server.is_marked()
            && !server.is(NodeFlags::HANDSHAKE)
            && !server.master.as_deref().is_some_and(|master| lost.contains(master))
    });
    let working = view.servers.iter().filter(|it| !it.slots.is_empty() && !it.is_marked());
    let addressed = others.clone().filter(|server| !server.is(NodeFlags::NOADDR));
    let mut findings: Vec<Finding> = [
        finding_if_any("nodes.disconnected", working.clone().filter(|server| !server.is_connected)),
        finding_if_any(
            "nodes.replica-failed",
            addressed.clone().filter(|server| server.is_replica()),
        ),
        finding_if_any("nodes.old-master", addressed.filter(|server| !server.is_replica())),
        finding_if_any("nodes.old-id", others.filter(|server| server.is(NodeFlags::NOADDR))),
    ]
    .into_iter()
    .flatten()
    .collect();
    // With nothing failed, the other commands cannot rule out that the cluster is down.
    if !view.is_partial && (view.command == Command::Nodes || !findings.is_empty()) {
        let alone = working.filter(|server| !protected.contains(server.id.as_str()));
        findings.extend(finding_if_any("nodes.no-replica", alone));
    }
    findings
}

/// The IDs of the masters that have a replica that could take over.
fn protected(view: &View) -> BTreeSet<&str> {
    let usable = view.servers.iter().filter(|it| !it.is_marked() && !it.is(NodeFlags::NOFAILOVER));
    usable.filter_map(|server| server.master.as_deref()).collect()
}

fn finding_if_any<'a>(id: &str, servers: impl Iterator<Item = &'a Server>) -> Option<Finding> {
    let servers: Vec<&Server> = servers.collect();
    (!servers.is_empty()).then(|| finding_about(id, &servers))
}

fn finding_about(id: &str, servers: &[&Server]) -> Finding {
    let slots = merge_slots(servers.iter().copied());
    let proof = servers.iter().filter_map(|server| server.proof.clone()).take(PROOF_MAX).collect();
    Finding { proof, ..Finding::new(id) }
        .with("who", &list(servers.iter().map(|server| server.name.clone())))
        .with("n", &slot_count(&slots))
        .with("ranges", &ranges(&slots))
        .with("slot", &slots.first().map_or(0, |(first, _)| *first))
}
