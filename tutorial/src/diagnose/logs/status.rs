//! Decides whether the cluster is down, degraded or up at the end of its logs.

use super::{
    findings::{Analysis, failed_saves, has_no_link, is_member, outages},
    render::Renderer,
    timeline::{End, Episode, EpisodeKind, Line, Node, Outcome, Process, Timeline},
};
use crate::diagnose::status::{State, Status};

pub(super) fn at_end(renderer: &Renderer<'_>, analysis: &Analysis<'_>) -> Status {
    let timeline = renderer.timeline;
    let is_cluster = timeline.processes.iter().any(|it| is_member(timeline, it));
    let (state, reason) =
        if is_cluster { cluster_state(analysis) } else { standalone_state(timeline) };

    let at = timeline.events.iter().rev().map(|event| event.at.as_str()).find(|at| !at.is_empty());
    let id = if at.is_some() { "status-line-at" } else { "status-line" };
    let (word, at, reason) =
        (state.text(renderer.lang), at.unwrap_or_default(), renderer.text(reason));
    Status {
        state,
        text: renderer.format(id, &[("state", &word), ("at", &at), ("reason", &reason)]),
    }
}

/// The state, and the ID of the message that gives the reason.
fn cluster_state(analysis: &Analysis<'_>) -> (State, &'static str) {
    let timeline = analysis.timeline;
    let away = || analysis.absences.iter().filter(|it| it.back.is_none());
    let is_present = |process: &&Process| {
        process.end == End::NotLogged && away().all(|it| it.node != Node::Logged(process.server))
    };
    let present: Vec<&Process> = last_processes(timeline).filter(is_present).collect();
    let is_present = |line| present.iter().any(|it| it.first() == timeline.process(line).first());
    let has_finding = |state| analysis.findings.iter().any(|it| it.state == state);
    let last_ok = timeline.all("serving.ok").rfind(|&line| is_present(line));
    let open = outages(timeline).filter(|it| it.outcome == Outcome::Open && is_present(it.first()));
    let open: Vec<Line> = open.map(Episode::first).collect();
    let last_open = open.last().copied();
    let has_all_logs = timeline.servers.len() >= 3;
    let is_alone = open.len() == 1 && present.len() >= 3 && away().next().is_none();
    if is_alone && !has_finding(State::Down) {
        (State::Unknown, "status-one-not-serving")
    } else if last_open.is_some() && last_open > last_ok {
        (State::Down, "status-not-serving")
    } else if present.is_empty() && !has_all_logs {
        (State::Unknown, "status-stopped")
    } else if has_finding(State::Down)
        || away().any(|it| it.is_master == Some(true) && it.successor.is_none())
    {
        (State::Down, "status-no-master")
    } else if present.iter().any(|it| rejects_writes(timeline, it)) {
        (State::Down, "status-no-writes")
    } else if away().next().is_some() || last_open.is_some() {
        (State::Degraded, "status-server-missing")
    } else if present.iter().any(|it| has_no_link(timeline, it)) {
        (State::Degraded, "status-no-link")
    } else if present.iter().any(|it| cannot_save(timeline, it)) {
        (State::Degraded, "status-cannot-save")
    } else if has_finding(State::Degraded) {
        (State::Degraded, "status-server-missing")
    } else if has_finding(State::Unknown) || last_ok.is_none() {
        (State::Unknown, "status-unknown")
    } else {
        (State::Up, if has_all_logs { "status-up" } else { "status-up-here" })
    }
}

/// The same for servers that are not in a cluster, or whose lines do not say so.
fn standalone_state(timeline: &Timeline<'_>) -> (State, &'static str) {
    let last = |server| timeline.processes_of(server).next_back();
    let all: Vec<&Process> = (0..timeline.servers.len()).filter_map(last).collect();
    let (sentinels, servers): (Vec<&Process>, Vec<_>) =
        all.iter().partition(|it| timeline.servers[it.server].is_sentinel);
    let running = || servers.iter().filter(|it| it.end == End::NotLogged);
    let misses_master = |sentinel: &&Process| {
        timeline.episodes_of(sentinel, EpisodeKind::Outage).any(|it| it.outcome == Outcome::Open)
    };
    let is_new_node = |it: &&&Process| timeline.lines(it, "myself.new").next().is_some();
    if !sentinels.is_empty() && sentinels.iter().all(misses_master) {
        (State::Down, "status-sentinel-master")
    } else if !all.is_empty() && all.iter().all(|it| it.end != End::NotLogged) {
        (State::Down, "status-not-running")
    } else if running().any(|it| rejects_writes(timeline, it)) {
        (State::Down, "status-no-writes")
    } else if running().any(|it| has_no_link(timeline, it)) {
        (State::Degraded, "status-no-link")
    } else if running().any(|it| cannot_save(timeline, it)) {
        (State::Degraded, "status-cannot-save")
    } else if all.iter().any(|it| it.end != End::NotLogged) {
        (State::Degraded, "status-not-running")
    } else if running().next().is_some()
        && running().all(|it| it.ready.is_some() && !is_new_node(&it))
    {
        (State::Up, "status-running")
    } else {
        (State::Unknown, "status-unknown")
    }
}

/// The latest process of each server that got as far as running.
fn last_processes<'t>(timeline: &'t Timeline<'t>) -> impl Iterator<Item = &'t Process> {
    (0..timeline.servers.len()).filter_map(|server| timeline.process_at(server, usize::MAX))
}

fn cannot_save(timeline: &Timeline<'_>, process: &Process) -> bool {
    let last = |ids| timeline.lines(process, ids).next_back();
    last("save.failed|save.no-fork|save.killed") > last("save.done")
        || last("aof.unwritable") > last("aof.writable")
}

fn rejects_writes(timeline: &Timeline<'_>, process: &Process) -> bool {
    failed_saves(timeline, process).iter().any(|(_, end)| end.is_none())
}
