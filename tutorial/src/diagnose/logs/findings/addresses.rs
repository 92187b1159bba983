//! Findings about servers whose addresses have changed.

use std::collections::BTreeMap;

use super::{
    Analysis, Cause, Finding, Severity,
    absence::{DETECTION_MS, REACTION_MS},
    has_no_link, is_member, partition,
};
use crate::diagnose::{
    logs::timeline::{End, EpisodeKind, Line, Node, Process, Timeline},
    status::State,
};

/// A server is seen at another address.
struct Move<'t> {
    node: Node<'t>,
    address: &'t str,
    line: Line,
    /// The end of its previous process, or else the same line.
    left: Line,
}

pub(super) fn find(analysis: &mut Analysis<'_>) {
    let moves = moves(analysis);
    if find_swap(analysis, &moves) {
        return;
    }
    let move_lines: Vec<Line> = moves.iter().map(|it| it.line).collect();
    let partition = partition::find(analysis, &move_lines);
    // While the masters cannot reach each other, a broken replication link is only a symptom.
    if partition != Some(State::Down) {
        find_stale_replica(analysis, &moves);
    }
    if partition.is_none() {
        find_move(analysis, &moves);
    }
}

/// The latest changes of address, each once.
fn moves<'t>(analysis: &Analysis<'t>) -> Vec<Move<'t>> {
    let timeline = analysis.timeline;
    let Some(last) = timeline.all("bus.address-changed").next_back() else { return Vec::new() };
    let mut first: BTreeMap<Node<'_>, Move<'_>> = BTreeMap::new();
    for line in timeline.during(timeline.ms(last) - DETECTION_MS..=i64::MAX, "bus.address-changed")
    {
        let Some((id, address)) = timeline.subject(line).zip(timeline.value(line, "addr")) else {
            continue;
        };
        let node = timeline.directory.with_id(id);
        let absence =
            analysis.absences.iter().rfind(|it| it.node == node && it.has_ended && it.first < line);
        let left = absence.map_or(line, |it| it.first);
        // Gossip can bring the old address back for a moment.
        if timeline.directory.seen_at(address, left) != Some(node) {
            first.entry(node).or_insert(Move { node, address, line, left });
        }
    }
    let mut moves: Vec<_> = first.into_values().collect();
    moves.sort_by_key(|it| it.line);
    moves
}

/// The process that each server is still running.
fn running<'t>(timeline: &'t Timeline<'t>) -> impl Iterator<Item = &'t Process> {
    let last = (0..timeline.servers.len()).filter_map(|it| timeline.process_at(it, Line::MAX));
    last.filter(|it| it.end == End::NotLogged && is_member(timeline, it))
}

/// The failure of a replica's last attempt to sync, and the address that it had dialled.
fn last_failure<'t>(timeline: &'t Timeline<'t>, replica: &'t Process) -> Option<(Line, &'t str)> {
    let sync =
        timeline.episodes_of(replica, EpisodeKind::Sync).rfind(|it| it.failure().is_some())?;
    let failure = sync.failure().filter(|_| has_no_link(timeline, replica))?;
    let is_last = !timeline.lines(replica, "replica.synced|replica.resumed").any(|it| it > failure);
    is_last.then_some((failure, timeline.value(sync.first(), "addr")?))
}

/// Reports servers that have swapped addresses. Returns whether there is such a finding.
fn find_swap<'t>(analysis: &mut Analysis<'t>, moves: &[Move<'t>]) -> bool {
    let timeline = analysis.timeline;
    let since = moves.iter().map(|it| it.left).min().unwrap_or_default();
    let took_other_address = |own: &&Move<'_>| {
        let before = timeline.directory.seen_at(own.address, since);
        moves.iter().any(|other| other.node != own.node && Some(other.node) == before)
            || connects_to_itself(timeline, own.node)
    };
    let swapped: Vec<&Move<'_>> = moves.iter().filter(took_other_address).collect();
    let follows_itself = running(timeline).find_map(|replica| {
        let (failure, address) = last_failure(timeline, replica)?;
        let own = moves
            .iter()
            .find(|it| it.node == Node::Logged(replica.server) && it.address == address)?;
        Some((own, failure))
    });
    let nodes: Vec<Node<'_>> = moves.iter().map(|it| it.node).collect();
    let finding = match (follows_itself, swapped.first()) {
        (Some((own, failure)), _) => {
            let finding =
                Finding::new("follows-itself", failure, Cause::new("own-address", [own.line]));
            let finding =
                finding.with("who", analysis.writer(failure)).with("address", own.address);
            finding.state(State::Degraded)
        }
        (None, Some(first)) => {
            let cause = Cause::new("swapped", swapped.iter().take(2).map(|it| it.line));
            let finding = Finding::new("addresses.swapped", first.line, cause);
            if nodes.len() < 2 {
                return false;
            }
            let names = if swapped.len() > 1 {
                swapped.iter().map(|it| it.node).collect()
            } else {
                nodes.clone()
            };
            finding.with("all", analysis.names(names)).state(state_after_swap(timeline, &swapped))
        }
        (None, None) => return false,
    };
    let (is_over, is_known) = (finding.state == State::Up, finding.state != State::Unknown);
    analysis.findings.push(finding.advise([if is_over { "check-swap" } else { "meet" }]));
    let last = moves.last().map_or(since, |it| it.line);
    analysis.mark_reported(&(timeline.ms(since)..=timeline.ms(last) + DETECTION_MS), &nodes);
    let settling = timeline.ms(last)..=timeline.ms(last) + DETECTION_MS;
    let end = timeline.during(settling, "bus.address-changed|serving.ok").next_back();
    analysis.mark_explained(since, end.filter(|_| is_over || !is_known));
    true
}

/// Whether a server that has just started dials another one, and reaches itself.
fn connects_to_itself(timeline: &Timeline<'_>, node: Node<'_>) -> bool {
    let process = node.logged().and_then(|server| timeline.process_at(server, Line::MAX));
    process.and_then(|it| Some((it, it.start?))).is_some_and(|(process, start)| {
        timeline.lines(process, "bus.address-changed").any(|line| {
            timeline.ms(line) - timeline.ms(process.ready.unwrap_or(start)) <= 2 * REACTION_MS
                && timeline.subject(line).and_then(|id| timeline.directory.logged(id))
                    == node.logged()
        })
    })
}

/// The state after a swap. On Redis the two servers can end up without an address for each other,
/// and log nothing about it. They are connected if each has logged the other's address.
fn state_after_swap(timeline: &Timeline<'_>, swapped: &[&Move<'_>]) -> State {
    let process =
        |it: &Move<'_>| it.node.logged().and_then(|server| timeline.process_at(server, Line::MAX));
    let processes = swapped.iter().map(|it| process(it)).collect::<Option<Vec<_>>>();
    let Some(processes) = processes.filter(|it| it.len() > 1) else {
        return State::Unknown;
    };
    let knows = |own: &Process, other: &Process| {
        let mut lines = timeline.lines(own, "bus.address-changed|follow.slots-lost");
        let is_other = |id| timeline.directory.with_id(id) == Node::Logged(other.server);
        own.server == other.server || lines.any(|line| timeline.subject(line).is_some_and(is_other))
    };
    let is_master = |it: &&Process| timeline.role(it, it.last()) == Some('M');
    if processes.iter().all(|own| processes.iter().all(|other| knows(own, other))) {
        State::Up
    } else if processes.iter().all(is_master) {
        State::Down
    } else {
        State::Unknown
    }
}

/// A replica keeps dialling the address that its master had before a restart.
fn find_stale_replica(analysis: &mut Analysis<'_>, moves: &[Move<'_>]) {
    let timeline = analysis.timeline;
    let stale = running(timeline).find_map(|replica| {
        let (failure, address) = last_failure(timeline, replica)?;
        let master = timeline.directory.seen_at(address, failure)?;
        let moved = moves.iter().find(|it| it.node == master && it.address != address)?;
        let is_late = timeline.ms(failure) > timeline.ms(moved.line) + 2 * REACTION_MS;
        is_late.then_some((failure, address, moved))
    });
    if let Some((failure, address, moved)) = stale {
        let finding =
            Finding::new("stale-replica", failure, Cause::new("master-moved", [moved.line]));
        let finding = finding.with("replica", analysis.writer(failure)).with("old", address);
        let finding = finding.with("who", analysis.name(moved.node)).with("address", moved.address);
        analysis.findings.push(finding.advise(["repoint"]).state(State::Degraded));
        analysis.explained.extend(timeline.lines(timeline.process(failure), "replica.*"));
    }
}

/// Servers were restarted at other addresses, and the cluster has followed them.
fn find_move<'t>(analysis: &mut Analysis<'t>, moves: &[Move<'t>]) {
    let restarted: Vec<&Move<'_>> = moves.iter().filter(|it| it.left != it.line).collect();
    let Some(last) = restarted.last() else { return };
    let cause = Cause::new("moved", restarted.iter().map(|it| it.left).take(1));
    let finding = Finding::new("addresses.changed", last.line, cause).advise(["check-links"]);
    let finding = finding.with("all", analysis.names(restarted.iter().map(|it| it.node)));
    analysis.findings.push(finding.severity(Severity::Incident));
}
