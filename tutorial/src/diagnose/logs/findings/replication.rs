//! Findings about repeated full syncs, and about unfinished slot migrations.

use std::collections::BTreeMap;

use super::{Analysis, Cause, Finding, has_no_link};
use crate::diagnose::{
    logs::timeline::{End, Episode, EpisodeKind, Line, Outcome, Timeline},
    status::State,
};

/// This many full syncs in a row are a loop.
const LOOP_SYNCS_MIN: usize = 3;
/// The next sync of a loop begins within this time, however much data there is.
const LOOP_INTERVAL_MS: i64 = 600_000;
/// Events that state why a sync failed. The rules explain these.
const EXPLICIT_FAILURES: &str =
    "replica.load-failed|replica.store-failed|replica.rejected|replica.aborted";

pub(super) fn find(analysis: &mut Analysis<'_>) {
    find_loop(analysis);
    find_open_slot(analysis);
}

/// The latest series of at least [`LOOP_SYNCS_MIN`] full syncs of one replica.
fn latest_loop<'t>(analysis: &Analysis<'t>) -> Option<Vec<&'t Episode>> {
    let timeline = analysis.timeline;
    let mut runs: BTreeMap<(Line, Option<&str>), Vec<&Episode>> = BTreeMap::new();
    for sync in &timeline.episodes {
        let process = timeline.process(sync.first());
        let replica = match sync.kind {
            EpisodeKind::Sync if sync.find(timeline, "replica.full-sync").is_some() => None,
            EpisodeKind::ServeSync if sync.find(timeline, "master.sending").is_some() => {
                // Prefer the replica's own log, if it is present.
                let address = timeline.value(sync.first(), "who");
                let node = address.map(|it| timeline.directory.at(it, sync.first()));
                if node.is_none_or(|it| it.logged().is_some()) {
                    continue;
                }
                address
            }
            _ => continue,
        };
        let run = runs.entry((process.first(), replica)).or_default();
        let is_next = run.last().is_none_or(|last| {
            let between = timeline.ms(last.last())..=timeline.ms(sync.first());
            let mut changes =
                timeline.during(between.clone(), "follow.*|role.told-*|migration.moves");
            between.end() - between.start() <= LOOP_INTERVAL_MS
                && !changes.any(|line| timeline.is_same_process(line, sync.first()))
        });
        if !is_next
            || analysis.explained.contains(&sync.first())
                && sync.success().is_some()
                && run.len() < LOOP_SYNCS_MIN - 1
        {
            run.clear();
        }
        run.push(sync);
    }
    runs.into_values()
        .filter(|it| it.len() >= LOOP_SYNCS_MIN)
        .max_by_key(|it| it[it.len() - 1].last())
}

fn find_loop(analysis: &mut Analysis<'_>) {
    let timeline = analysis.timeline;
    let Some(run) = latest_loop(analysis) else { return };
    let (first, last) = (run[0], run[run.len() - 1]);
    if run.iter().any(|it| it.find(timeline, EXPLICIT_FAILURES).is_some()) {
        return;
    }
    let is_over = match last.kind {
        EpisodeKind::Sync => !has_no_link(timeline, timeline.process(last.first())),
        _ => last.success().is_some(),
    };
    let replica = match timeline.value(last.first(), "who") {
        Some(address) => address.into(),
        None => analysis.writer(last.first()),
    };
    let starts = run
        .iter()
        .rev()
        .take(LOOP_SYNCS_MIN)
        .filter_map(|it| it.find(timeline, "replica.full-sync|master.sending"));
    let finding =
        Finding::new("sync-loop", last.last(), loop_cause(timeline, first.first(), last.last()));
    let finding = finding.quote(starts).with("replica", replica).with("n", run.len().to_string());
    let (advice, state) =
        if is_over { ("loop-over", State::Up) } else { ("loop", State::Degraded) };
    analysis.findings.push(finding.advise([advice]).state(state));
    analysis.mark_explained(first.first(), is_over.then(|| last.last()));
    let ids = "client.buffer|replica.copy-timeout";
    analysis.explained.extend(
        timeline
            .during(timeline.ms(first.first()) - LOOP_INTERVAL_MS..=i64::MAX, ids)
            .filter(|&it| !timeline.is(it, "client.buffer") || is_replica_buffer(timeline, it)),
    );
}

fn is_replica_buffer(timeline: &Timeline<'_>, line: Line) -> bool {
    let text = &timeline.events[line].line;
    ["flags=S", "cmd=sync", "cmd=psync", "cmd=replconf"].iter().any(|sign| text.contains(sign))
}

fn loop_cause(timeline: &Timeline<'_>, first: Line, last: Line) -> Cause {
    let during = |ids| timeline.during(timeline.ms(first)..=timeline.ms(last), ids);
    let found = |id, line: Option<Line>| line.map(|line| Cause::new(id, [line]));
    found("buffer-limit", during("client.buffer").rfind(|&it| is_replica_buffer(timeline, it)))
        .or_else(|| {
            found(
                "repl-timeout",
                during("replica.copy-timeout|master.replica-silent")
                    .rfind(|&it| !timeline.events[it].line.contains("streaming")),
            )
        })
        .or_else(|| {
            found(
                "snapshot-failed",
                during("master.snapshot-failed|save.error|save.no-fork|save.killed").next_back(),
            )
        })
        .or_else(|| found("backlog", during("sync.full.outside-backlog").next_back()))
        .unwrap_or_else(|| Cause::new("loop-unexplained", []))
}

/// Valkey logs when a slot is marked as migrating, and when the mark is removed.
fn find_open_slot(analysis: &mut Analysis<'_>) {
    let timeline = analysis.timeline;
    let mut closed: BTreeMap<&str, Line> = BTreeMap::new();
    for line in timeline.all("slot.assigned|slot.closed|slot.moved") {
        closed.extend(timeline.value(line, "slot").map(|slot| (slot, line)));
    }
    let gap = timeline.all("slot.*").rfind(|&line| timeline.events[line].is_after_gap);
    let open = timeline.episodes.iter().rev().find_map(|episode| {
        let slot = timeline.value(episode.first(), "slot")?;
        let is_open = episode.kind == EpisodeKind::Migration
            && matches!(episode.outcome, Outcome::Open | Outcome::Interrupted)
            && Some(episode.first()) > gap
            && closed.get(slot).is_none_or(|&line| line < episode.first());
        is_open.then_some((episode.first(), slot))
    });
    if let Some((line, slot)) = open {
        let end = match timeline.process(line).end {
            End::Shutdown(end) | End::Crash(end) | End::Killed(end) => Some(end),
            End::Fatal(_) | End::NotLogged => None,
        };
        let finding = Finding::new("slot-open", line, Cause::new("move-unfinished", end));
        let finding = finding.with("slot", slot).with("who", analysis.writer(line));
        analysis.findings.push(finding.advise(["close-slot"]).state(State::Unknown));
    }
}
