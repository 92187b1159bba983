//! Findings about a master that gave up its slots without being marked FAIL.
//!
//! The same log line has three possible causes: its replica took over, its last slot was migrated,
//! or it met a master of another cluster that claims the same slots.

use std::collections::{BTreeMap, BTreeSet};

use super::{Analysis, Cause, Finding, SAME_EVENT_MS, Severity, absence::PROMOTION, has_served};
use crate::diagnose::logs::timeline::{Episode, Line, Node, Timeline};

/// Two clusters have sorted out their claims after this time.
const MERGE_MS: i64 = 30_000;
/// A reshard seldom takes longer.
const RESHARD_MS: i64 = 3_600_000;
/// A master steps down within this time of a request for a manual failover, which times out after five seconds.
const MANUAL_FAILOVER_MS: i64 = 15_000;
/// An outage that begins this shortly before the first demotion belongs to the merge.
const MERGE_LEAD_MS: i64 = 3000;
const DEMOTION: &str = "follow.slots-lost|slot.last-gone";
const MOVES: &str = "slot.migrating|slot.importing|slot.job-begun|slot.job-done";

/// Reports two clusters that were merged.
pub(super) fn find_merge(analysis: &mut Analysis<'_>) {
    let timeline = analysis.timeline;
    let unexplained: Vec<Line> = demotions(analysis)
        .filter(|&it| !is_replica(timeline, it) && new_master(timeline, it) != NewMaster::Promoted)
        .collect();
    let Some(&last) = unexplained.last() else { return };
    let ms = timeline.ms(last);
    let together: Vec<Line> =
        unexplained.into_iter().filter(|&it| ms - timeline.ms(it) <= MERGE_MS).collect();
    let first = together[0];
    let before = timeline.ms(first) - MERGE_MS..=timeline.ms(first);
    let nodes: BTreeSet<_> =
        together.iter().map(|&line| Node::Logged(timeline.server(line))).collect();
    let winners = together.iter().filter(|&&it| new_master(timeline, it) == NewMaster::Old);
    let winners: BTreeSet<_> = winners.filter_map(|&line| timeline.subject(line)).collect();

    let met = timeline
        .during(before, "meet.introduced|meet.done")
        .find(|&line| has_served(timeline, line));
    let is_moving = |&line: &Line| last_move(timeline, line).is_some();
    let cause = match (duplicate_initial_epoch(timeline, first), met) {
        (_, None) | (None, _) if together.iter().all(is_moving) => return,
        (Some(lines), _) => Cause::new("two-clusters", lines.into_iter().chain(met)),
        (None, Some(line)) if winners.len() > 1 || nodes.len() > 1 => Cause::new("met", [line]),
        (None, None) if winners.len() > 1 => Cause::new("met", []),
        (None, _) => return,
    };
    let finding = Finding::new("merged", first, cause).quote(together.iter().copied().take(4));
    let finding = finding.with("all", analysis.names(nodes)).advise(["after-merge"]);
    analysis.findings.push(finding.severity(Severity::DataLoss));
    let from = timeline.during(timeline.ms(first) - MERGE_LEAD_MS..=ms, "serving.fail").next();
    analysis.mark_explained(from.map_or(first, |it| it.min(first)), Some(last));
}

/// The latest master that stepped down for a reason that no other finding has.
pub(super) fn find(analysis: &mut Analysis<'_>) {
    let timeline = analysis.timeline;
    let is_unexplained = |&line: &Line| new_master(timeline, line) != NewMaster::Promoted;
    let lines: Vec<Line> = demotions(analysis).filter(is_unexplained).collect();
    let by_master = lines.iter().rfind(|&&line| !is_replica(timeline, line));
    let Some(&line) = by_master.or(lines.last()) else { return };
    let (ms, cause) = (timeline.ms(line), find_cause(timeline, line));
    let severity = if cause.id == "planned" { Severity::Routine } else { Severity::Incident };
    let winner = timeline.subject(line).map(|id| timeline.directory.with_id(id));
    let from = cause.proof.iter().copied().filter(|&it| ms - timeline.ms(it) <= MERGE_MS).min();
    let finding =
        Finding::new(if is_replica(timeline, line) { "repointed" } else { "demoted" }, line, cause)
            .with("who", analysis.writer(line));
    let finding = finding.with("new", winner.map(|it| analysis.name(it)).unwrap_or_default());
    analysis.findings.push(finding.severity(severity));
    analysis.mark_explained(from.map_or(line, |it| it.min(line)), Some(line));
}

/// The cause of the demotion at `line`. The strongest evidence is tried first.
fn find_cause(timeline: &Timeline<'_>, line: Line) -> Cause {
    let recent = |ids, within_ms| preceding(timeline, line, ids, within_ms);
    if let Some(request) = recent("manual.requested", MANUAL_FAILOVER_MS) {
        Cause::new("planned", [request])
    } else if let Some(moved) = last_move(timeline, line) {
        Cause::new("last-slot", [moved].into_iter().chain(recent("slot.moved", SAME_EVENT_MS)))
    } else if let Some(start) = recent("myself.loaded", MERGE_MS)
        && !has_served(timeline, line)
    {
        Cause::new("replaced-meanwhile", [start])
    } else if let Some(start) = isolation_start(timeline, line) {
        Cause::new("replaced-cut-off", [start])
    } else if let Some(late) = recent("vote.refused.master-up", SAME_EVENT_MS)
        && timeline.subject(late) == timeline.subject(line)
    {
        Cause::new("replaced-paused", [late])
    } else if let Some(import) = last_import(timeline, line) {
        Cause::new("last-slot-likely", [import])
    } else if new_master(timeline, line) == NewMaster::Old {
        Cause::new("no-election-held", [])
    } else {
        Cause::new("newer-claim", [])
    }
}

/// The same process's latest line with one of these IDs, at most `within_ms` before `line`.
fn preceding(timeline: &Timeline<'_>, line: Line, ids: &str, within_ms: i64) -> Option<Line> {
    timeline
        .lines(timeline.process(line), ids)
        .rfind(|&it| it < line && timeline.ms(line) - timeline.ms(it) <= within_ms)
}

/// The start of an outage without a FAIL that lasted until the demotion: the master was isolated.
fn isolation_start(timeline: &Timeline<'_>, line: Line) -> Option<Line> {
    let start = preceding(timeline, line, "serving.minority|serving.fail", RESHARD_MS)?;
    let end = timeline.episode(start).and_then(Episode::success);
    let duration_ms = timeline.ms(line) - timeline.ms(start);
    let fail =
        preceding(timeline, line, "failure.failed|failure.heard", duration_ms + SAME_EVENT_MS);
    let was_isolated = !is_replica(timeline, line)
        && duration_ms > SAME_EVENT_MS
        && end.is_none_or(|end| timeline.ms(end) >= timeline.ms(line) - SAME_EVENT_MS)
        && fail.is_none()
        && new_master(timeline, line) == NewMaster::Unknown;
    was_isolated.then_some(start)
}

/// The line at which the new master last bumped its epoch after importing a slot.
fn last_import(timeline: &Timeline<'_>, line: Line) -> Option<Line> {
    let winner = timeline.directory.logged(timeline.subject(line)?)?;
    let ms = timeline.ms(line);
    timeline
        .during(ms - RESHARD_MS..=ms + SAME_EVENT_MS, "epoch.bumped")
        .rfind(|&it| timeline.value(it, "slot").is_some() && timeline.server(it) == winner)
}

/// The line at which a master that has just lost its last slot was told to move one, or the new owner to take it.
fn last_move(timeline: &Timeline<'_>, line: Line) -> Option<Line> {
    let winner = timeline.subject(line).map(|id| timeline.directory.with_id(id));
    let ms = timeline.ms(line);
    let moves = timeline.during(ms - MERGE_MS..=ms, MOVES);
    moves.into_iter().rfind(|&it| {
        let other = timeline.subject(it).map(|id| timeline.directory.with_id(id));
        if timeline.is_same_process(it, line) {
            !timeline.is(it, "slot.importing") && (other.is_none() || other == winner)
        } else {
            Some(Node::Logged(timeline.server(it))) == winner
                && other == Some(Node::Logged(timeline.server(line)))
        }
    })
}

/// What the logs show of the master that has the slots now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum NewMaster {
    /// That master won an election.
    Promoted,
    /// That master was a master all along.
    Old,
    Unknown,
}

fn new_master(timeline: &Timeline<'_>, line: Line) -> NewMaster {
    let Some(Node::Logged(server)) =
        timeline.subject(line).map(|it| timeline.directory.with_id(it))
    else {
        return NewMaster::Unknown;
    };
    let own = if is_replica(timeline, line) {
        timeline.directory.master_of(timeline, timeline.process(line), line)
    } else {
        Some(Node::Logged(timeline.server(line)))
    };
    // An election counts if it was in this shard, and this server has not been the winner since.
    let since =
        timeline.processes_of(timeline.server(line)).flat_map(|it| timeline.lines(it, PROMOTION));
    let since = since.into_iter().rfind(|&it| it < line);
    let mut won = timeline.processes_of(server).flat_map(|it| timeline.lines(it, PROMOTION));
    let replaces = |won: Line| {
        let old = timeline.directory.master_of(timeline, timeline.process(won), won);
        old == own || !matches!(old, Some(Node::Logged(_)))
    };
    if won.any(|it| {
        Some(it) > since && timeline.ms(it) <= timeline.ms(line) + SAME_EVENT_MS && replaces(it)
    }) {
        NewMaster::Promoted
    } else if timeline
        .process_at(server, line)
        .is_some_and(|it| timeline.role(it, line) == Some('M'))
    {
        NewMaster::Old
    } else {
        NewMaster::Unknown
    }
}

/// The lines at which a master gives up its last slot, and that no failover or absence explains.
fn demotions<'a>(analysis: &'a Analysis<'_>) -> impl DoubleEndedIterator<Item = Line> + 'a {
    /// Only this many of the latest demotions are examined.
    const RECENT_MAX: usize = 100;
    let timeline = analysis.timeline;
    let lines: Vec<Line> = timeline.all(DEMOTION).rev().take(RECENT_MAX).collect();
    lines.into_iter().rev().filter(move |&line| {
        let node = Node::Logged(timeline.server(line));
        let was_replaced = analysis.absences.iter().any(|it| {
            it.node == node
                && it.successor.is_some()
                && it.first < line
                && it.back.is_none_or(|back| timeline.ms(line) - timeline.ms(back) <= MERGE_MS)
        });
        !was_replaced && !analysis.explained.contains(&line)
    })
}

/// `--cluster create` numbers its servers from 1, so one number on two servers means two clusters.
fn duplicate_initial_epoch(timeline: &Timeline<'_>, before: Line) -> Option<[Line; 2]> {
    let mut latest = BTreeMap::new();
    for line in (0..before).filter(|&line| timeline.is(line, "meet.numbered")) {
        latest.insert(timeline.server(line), line);
    }
    let mut numbered = BTreeMap::new();
    latest
        .into_values()
        .find_map(|line| Some([numbered.insert(timeline.value(line, "epoch"), line)?, line]))
}

fn is_replica(timeline: &Timeline<'_>, line: Line) -> bool {
    timeline.events[line].role == Some('S')
}
