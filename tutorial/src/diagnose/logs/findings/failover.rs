//! Findings about servers that were unavailable, and about failovers.

use super::{
    Absence, Analysis, Cause, Finding, PING_BYTES, Severity,
    absence::{DETECTION_MS, REACTION_MS, promotions},
    cause, no_failover, outages,
};
use crate::diagnose::{
    logs::timeline::{End, Episode, EpisodeKind, Line, Loaded, Node, Process, Timeline},
    status::State,
};

/// Overlapping absences that begin within this time are reported together.
const TOGETHER_MS: i64 = 10_000;
/// Only this many of the latest failovers without a failure are reported.
const RECENT_MAX: usize = 20;
/// An election that starts within this time of a failed one is its retry.
const RETRY_MS: i64 = 60_000;

pub(super) fn find(analysis: &mut Analysis<'_>) {
    find_whole_restart(analysis);
    for group in groups(analysis).into_iter().rev() {
        let (masters, others): (Vec<_>, Vec<_>) =
            group.iter().cloned().partition(|it| it.is_master == Some(true));
        let findings = match group_finding(analysis, &group, &masters) {
            Some(finding) => vec![finding],
            None => masters
                .iter()
                .chain(&others)
                .flat_map(|it| absence_findings(analysis, it))
                .collect(),
        };
        analysis.findings.extend(findings);
        for absence in &masters {
            analysis.mark_explained(absence.first, absence.recovery_line());
        }
    }
    for absence in analysis.absences.clone() {
        analysis.mark_absence_explained(&absence);
        if let Some(back) = absence.back.filter(|_| absence.is_master == Some(true)) {
            analysis.mark_explained(back, Some(back));
        }
    }
    // Shutdowns that are too old to be reported count as explained, too.
    let timeline = analysis.timeline;
    let has_absence = |it: &&Process| {
        analysis.absences.iter().any(|own| own.has_ended && own.node == Node::Logged(it.server))
    };
    let stopped = timeline
        .processes
        .iter()
        .filter(|it| matches!(it.end, End::Shutdown(_)))
        .filter(has_absence);
    let stops: Vec<Line> =
        stopped.flat_map(|it| timeline.lines(it, "stop.signal|stop.asked|stop.done")).collect();
    analysis.explained.extend(stops);
    find_promotions(analysis);
}

/// Groups the unreported absences that began together.
fn groups<'t>(analysis: &Analysis<'t>) -> Vec<Vec<Absence<'t>>> {
    let timeline = analysis.timeline;
    let mut groups: Vec<Vec<Absence<'_>>> = Vec::new();
    for absence in analysis.absences.iter().filter(|it| !it.is_reported) {
        let joins = |other: &Absence<'_>| {
            let noticed = other.marked_fail.unwrap_or(other.first);
            other.node != absence.node
                && other.covers(absence.first)
                && other.successor.is_none_or(|(_, line)| absence.first < line)
                && timeline.ms(absence.first) - timeline.ms(noticed) <= TOGETHER_MS
        };
        match groups.last_mut().filter(|group| group.iter().any(joins)) {
            Some(group) => group.push(absence.clone()),
            None => groups.push(vec![absence.clone()]),
        }
    }
    groups
}

/// Reports that all servers were down at once: each had stopped before the first one returned.
fn find_whole_restart(analysis: &mut Analysis<'_>) {
    let timeline = analysis.timeline;
    let is_master = |it: &&Absence<'_>| it.is_master == Some(true);
    let Some(all) = ended(analysis)
        .rev()
        .filter(is_master)
        .find_map(|master| all_stopped_with(analysis, master))
    else {
        return;
    };
    let firsts: Vec<Line> = all.iter().map(|it| it.first).collect();
    let Some(first) = all.iter().min_by_key(|it| it.first) else { return };
    let away: Vec<_> = all.iter().filter(|it| it.back.is_none()).collect();
    let back = all.iter().filter_map(|it| it.back).max().filter(|_| away.is_empty());
    let finding = Finding::new("restart.all", first.first, cause::find(timeline, first));
    let finding = finding.with("who", analysis.name(first.node)).with("n", all.len().to_string());
    let finding = if away.is_empty() {
        finding.quote(back).advise(["check-keys"])
    } else {
        let is_down = away.iter().any(|it| it.is_master == Some(true) && it.successor.is_none());
        let finding = Finding { id: "stopped.all", ..finding }.advise(["start-all"]);
        let finding = finding.with("all", analysis.names(away.iter().map(|it| it.node)));
        finding.state(if is_down { State::Down } else { State::Degraded })
    };
    let from = first.first;
    let until = back.map_or(i64::MAX, |line| timeline.ms(line));
    analysis.findings.push(finding);
    analysis.mark_reported(&(timeline.ms(from)..=until), &[]);
    analysis.absences.iter_mut().for_each(|it| it.is_reported |= firsts.contains(&it.first));
    analysis.mark_explained(from, back);
}

/// The unreported absences in which a process ended.
fn ended<'a, 't>(analysis: &'a Analysis<'t>) -> impl DoubleEndedIterator<Item = &'a Absence<'t>> {
    analysis.absences.iter().filter(|it| it.has_ended && !it.is_reported)
}

/// The absence of each server, if all of them (at least three) were down together with `master`.
fn all_stopped_with<'a, 't>(
    analysis: &'a Analysis<'t>,
    master: &Absence<'_>,
) -> Option<Vec<&'a Absence<'t>>> {
    let timeline = analysis.timeline;
    let ms = timeline.ms(master.first);
    let absence_of = |server| {
        ended(analysis).find(|it| {
            it.node == Node::Logged(server)
                && it.back.is_none_or(|back| timeline.ms(back) + REACTION_MS > ms)
        })
    };
    let servers = (0..timeline.servers.len()).filter(|&it| !timeline.servers[it].is_sentinel);
    let all: Vec<&Absence<'_>> = servers.map(absence_of).collect::<Option<_>>()?;
    let first_back =
        all.iter().filter_map(|it| it.back).min().map_or(i64::MAX, |it| timeline.ms(it));
    let has_stopped = |it: &&Absence<'_>| {
        let last = it.process.map_or(it.first, Process::last);
        timeline.ms(it.first.min(last)) - REACTION_MS <= first_back
            && (timeline.ms(it.first) - ms).abs() <= DETECTION_MS
    };
    (all.len() >= 3 && all.iter().all(has_stopped)).then_some(all)
}

/// One finding for several masters, or several servers of unknown role, that were away at once.
fn group_finding(
    analysis: &Analysis<'_>,
    group: &[Absence<'_>],
    masters: &[Absence<'_>],
) -> Option<Finding> {
    let timeline = analysis.timeline;
    let unknown: Vec<_> = group.iter().filter(|it| it.is_master.is_none()).cloned().collect();
    let several = [masters, &unknown].into_iter().find(|it| it.len() > 1)?;
    let stuck = several.iter().any(|it| it.recovery_line().is_none());
    let first = &several[0];
    let is_unmarked = several.iter().all(|it| it.marked_fail.is_none() && it.successor.is_none());
    let outage = outages(timeline).map(Episode::first).find(|&line| first.covers(line));
    let marks = several.iter().filter_map(|it| it.marked_fail);
    let finding = Finding::new("several", first.first, cause::find(timeline, first));
    let finding = finding.with("who", analysis.name(first.node));
    let finding = finding.with("all", analysis.names(several.iter().map(|it| it.node)));
    match (outage.filter(|_| is_unmarked), stuck) {
        (Some(line), true) => {
            let finding = Finding { id: "majority-lost", ..finding }.quote([line]);
            Some(finding.state(State::Down).advise(["restore-majority"]))
        }
        (Some(line), false) => Some(
            Finding { id: "majority-lost", ..finding }.quote([line]).advise(["over", "common"]),
        ),
        // Reported separately, because each shard has its own reason for not failing over.
        (None, true) if first.is_master == Some(true) => None,
        (None, _) => {
            let is_back = several.iter().all(|it| it.back.is_some());
            let (advice, state) =
                if is_back { ("over", State::Up) } else { ("check-all", State::Degraded) };
            let won = several.iter().filter_map(|it| it.successor).map(|(_, line)| line);
            Some(
                finding
                    .quote(marks.take(3))
                    .quote(won.take(3))
                    .advise([advice, "common"])
                    .state(state),
            )
        }
    }
}

/// The findings about one absence.
fn absence_findings(analysis: &Analysis<'_>, absence: &Absence<'_>) -> Vec<Finding> {
    let timeline = analysis.timeline;
    let cause = cause::find(timeline, absence);
    let (is_stopped, is_planned) =
        (cause::is_stopped(&cause), matches!(cause.id, "signal" | "shutdown"));
    let bring_back = if is_stopped { "start" } else { "reach" };
    let noticed = absence.marked_fail.unwrap_or(absence.first);
    let finding =
        |id| Finding::new(id, noticed, cause.clone()).with("who", analysis.name(absence.node));
    let away = |id| finding(id).advise([bring_back]).state(State::Degraded);
    let finding = match (absence.is_master, absence.successor, absence.back) {
        (Some(true), Some((successor, won)), back) => {
            let finding = match back {
                Some(_) => finding("failover").advise(["back-as-replica"]),
                None => away("failover").advise(["no-replica-now"]),
            };
            let lost = lost_writes(timeline, won);
            let finding = finding.quote([won]).quote(lost).advise(lost.map(|_| "writes-lost"));
            let name = if successor == Node::Unnamed {
                analysis.renderer.text("unnamed-successor")
            } else {
                analysis.name(successor)
            };
            finding.with("new", name).advise(was_late(timeline, won).then_some("late"))
        }
        (Some(true), None, None) => away("master.down").state(State::Down),
        (Some(true), None, Some(back)) => {
            let is_empty = timeline.is(back, "server.ready")
                && timeline.process(back).loaded == Loaded::Nothing;
            finding("master.returned").quote([back]).advise([if is_empty {
                "back-empty"
            } else {
                "over"
            }])
        }
        (Some(false), _, None) => away("replica.down"),
        (None, _, None) => away("server.down"),
        (Some(false), _, Some(back)) if is_planned => {
            finding("replica.returned").quote([back]).advise(["over"]).severity(Severity::Trivial)
        }
        (Some(false), _, Some(back)) => {
            finding("replica.returned").quote([back]).advise(["over"]).severity(Severity::Minor)
        }
        (None, _, Some(back)) => finding("server.returned").quote([back]).advise(["over"]),
    };
    no_failover::find(analysis, absence).into_iter().chain([finding]).collect()
}

/// Failovers that no absence explains.
fn find_promotions(analysis: &mut Analysis<'_>) {
    let timeline = analysis.timeline;
    let has_absence = |line: &Line| {
        analysis.absences.iter().any(|it| it.successor.is_some_and(|it| it.1 == *line))
    };
    let lines = promotions(timeline).filter(|it| !has_absence(it));
    let mut lines: Vec<Line> = lines.collect();
    let mut unexplained = Vec::new();
    for won in lines.split_off(lines.len().saturating_sub(RECENT_MAX)) {
        let first = timeline.episode(won).map_or(won, Episode::first);
        let finding = |id| {
            Finding::new("failover.manual", won, Cause::new(id, [first]))
                .with("new", analysis.writer(won))
        };
        let lost = lost_writes(timeline, won);
        let finding = match timeline.events[first].id.as_str() {
            "manual.asked.default" => finding("planned").severity(Severity::Routine),
            "manual.asked.force" => finding("forced").quote(lost),
            "manual.asked.takeover" => finding("takeover").quote(lost),
            _ => {
                unexplained.extend((!analysis.explained.contains(&won)).then_some(won));
                continue;
            }
        };
        analysis.findings.push(finding.advise(lost.map(|_| "writes-lost")));
        analysis.mark_explained(first, Some(won));
    }
    for won in promotions(timeline) {
        let asked = timeline.episode(won).map_or(won, Episode::first);
        let ms = timeline.ms(asked) - REACTION_MS..=timeline.ms(won);
        analysis.explained.extend(timeline.during(ms, "manual.asked.*|manual.requested"));
    }
    if let Some(&last) = unexplained.last() {
        let first = timeline.episode(last).map_or(last, Episode::first);
        let winners = unexplained.iter().map(|&line| Node::Logged(timeline.server(line)));
        let is_several = winners.clone().any(|it| it != Node::Logged(timeline.server(last)));
        let (id, name) = if is_several {
            ("failover.several", analysis.names(winners))
        } else {
            ("failover.won", analysis.writer(last))
        };
        let finding = Finding::new(id, last, Cause::new("no-trigger", []));
        analysis
            .findings
            .push(finding.quote(unexplained.iter().rev().take(3).copied()).with("new", name));
        analysis.mark_explained(first, Some(last));
    }
}

/// The new master finds that a server had writes beyond the point at which it took over.
fn lost_writes(timeline: &Timeline<'_>, won: Line) -> Option<Line> {
    // A difference that is a whole number of pings does not prove a write.
    let number = |line: Line, capture| {
        timeline.value(line, capture)?.trim_end_matches('.').parse::<u64>().ok()
    };
    let mut lines = timeline.lines(timeline.process(won), "sync.full.lost-writes");
    lines.find(|&line| line > won).filter(|&line| {
        let ahead = number(line, "asked").zip(number(line, "end"));
        ahead.is_some_and(|(asked, end)| asked.saturating_sub(end) % u64::from(PING_BYTES) != 0)
    })
}

/// Whether an earlier election of the same replica had just failed.
fn was_late(timeline: &Timeline<'_>, won: Line) -> bool {
    let mut elections = timeline.episodes_of(timeline.process(won), EpisodeKind::Election).rev();
    let earlier = elections.find(|it| it.last() < won);
    let first = timeline.episode(won).map_or(won, Episode::first);
    earlier.and_then(Episode::failure).is_some_and(|line| {
        timeline.is(line, "election.*") && timeline.ms(first) - timeline.ms(line) <= RETRY_MS
    })
}
