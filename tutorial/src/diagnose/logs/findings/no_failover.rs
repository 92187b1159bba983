//! Determines why no replica took over from a master that was marked FAIL.

use std::ops::RangeInclusive;

use super::{Absence, Analysis, Cause, Finding, absence::REACTION_MS};
use crate::diagnose::{
    logs::timeline::{End, EpisodeKind, Line, Node, Process, Timeline},
    status::State,
};

/// An eligible replica starts its election within this time.
const ELECTION_START_MS: i64 = 3000;

pub(super) fn find(analysis: &Analysis<'_>, absence: &Absence<'_>) -> Option<Finding> {
    let timeline = analysis.timeline;
    let too_old = |replica: &&Process| {
        timeline.lines(replica, "election.waits.data-age").any(|line| absence.covers(line))
    };
    let noticed =
        absence.marked_fail.or(absence.replicas.iter().any(too_old).then_some(absence.first))?;
    let is_manual =
        absence.successor.and_then(|(_, won)| timeline.episode(won)).is_some_and(|it| {
            timeline.is(it.first(), "manual.asked.*")
                && timeline.ms(it.first()) - timeline.ms(noticed) > ELECTION_START_MS
        });
    if absence.is_master != Some(true) || absence.successor.is_some() && !is_manual {
        return None;
    }
    let end = absence.recovery_line().unwrap_or(timeline.events.len() - 1);
    let running =
        absence.replicas.iter().filter_map(|it| running_process(analysis, it, noticed, end));
    let running: Vec<&Process> = running.collect();
    let reasons =
        running.iter().filter_map(|it| Some((reason(timeline, absence, it, noticed, end)?, *it)));
    let (cause, replica) = match (reasons.into_iter().next(), absence.replicas.first()) {
        (Some((cause, replica)), _) => (cause, analysis.writer(replica.last())),
        (None, Some(replica)) if running.is_empty() => {
            let node = Node::Logged(replica.server);
            let own = analysis.absences.iter().rfind(|it| it.node == node && it.first <= end);
            let proof = own.map_or(replica.last(), |it| it.marked_fail.unwrap_or(it.first));
            (Cause::new("replica-down", [proof]), analysis.name(node))
        }
        (None, None) if absence.recovery_line().is_none() && absence.process.is_some() => {
            (Cause::new("no-replica", []), String::new())
        }
        (None, _) => return None,
    };
    let advice = match (absence.recovery_line(), cause.id) {
        (Some(_), _) => "over",
        (None, "replica-down" | "no-replica") => "start-shard",
        (None, "votes-blocked" | "votes-refused") => "start-or-votes",
        (None, "no-votes") => "start-or-takeover",
        (None, _) => "start-or-force",
    };
    let finding = Finding::new("no-failover", noticed, cause).advise([advice]);
    let finding = finding.with("who", analysis.name(absence.node)).with("replica", replica);
    Some(finding.state(if absence.recovery_line().is_some() { State::Up } else { State::Down }))
}

/// The replica's process, if it was available while its master was away.
fn running_process<'t>(
    analysis: &Analysis<'t>,
    replica: &Process,
    noticed: Line,
    end: Line,
) -> Option<&'t Process> {
    let timeline = analysis.timeline;
    let process = timeline.process_at(replica.server, end)?;
    let node = Node::Logged(replica.server);
    let is_away = |it: &Absence<'_>| {
        it.node == node
            && it.first <= end
            && it.back.is_none_or(|back| timeline.ms(back) + ELECTION_START_MS > timeline.ms(end))
    };
    let had_ended = process.end != End::NotLogged && process.last() < noticed;
    (!had_ended && !analysis.absences.iter().any(is_away)).then_some(process)
}

/// Why a running replica did not take over. `None` if the log ends too early to know.
fn reason(
    timeline: &Timeline<'_>,
    absence: &Absence<'_>,
    replica: &Process,
    noticed: Line,
    end: Line,
) -> Option<Cause> {
    let own = |ids| timeline.lines(replica, ids).filter(move |line| (noticed..=end).contains(line));
    let mut syncs = timeline.episodes_of(replica, EpisodeKind::Sync);
    let never_synced =
        replica.start.filter(|_| !syncs.any(|it| it.success().is_some_and(|at| at < end)));
    if let Some(line) = own("election.waits.data-age").next() {
        let id = if never_synced.is_some() { "never-synced" } else { "too-old" };
        return Some(Cause::new(id, never_synced.into_iter().chain([line])));
    }
    if let Some(asked) = own("election.votes-asked").next() {
        return election_failure(timeline, absence, replica, asked, noticed..=end);
    }
    if own("election.*").next().is_some()
        || timeline.ms(end) - timeline.ms(noticed) < ELECTION_START_MS
    {
        return None;
    }
    // Redis says that the data is too old only some seconds after it has decided so.
    if let Some(start) = never_synced {
        return Some(Cause::new("never-synced-likely", [start]));
    }
    let fail_line = own("failure.failed|failure.heard").next()?;
    let lost = timeline.lines(replica, "replica.link-lost|replica.synced|replica.resumed");
    let lost = lost
        .into_iter()
        .rfind(|&it| it < noticed)
        .filter(|&it| timeline.is(it, "replica.link-lost"));
    let was_behind = lost
        .zip(absence.began)
        .is_some_and(|(lost, began)| timeline.ms(began) - timeline.ms(lost) > ELECTION_START_MS);
    let is_behind = was_behind || lost.is_some() && absence.began.is_none();
    Some(Cause::new(if is_behind { "no-election-behind" } else { "no-election" }, [fail_line]))
}

/// Why a replica that asked for votes at `asked` did not win during `period`.
fn election_failure(
    timeline: &Timeline<'_>,
    absence: &Absence<'_>,
    replica: &Process,
    asked: Line,
    period: RangeInclusive<Line>,
) -> Option<Cause> {
    let (noticed, end) = (*period.start(), *period.end());
    let own = |ids| timeline.lines(replica, ids).filter(|line| period.contains(line));
    let failed = own("election.waits.expired|election.hopeless").next();
    let waits = failed.or(own("election.count|election.waits.votes").next_back())?;
    let answers = |ids| timeline.during(timeline.ms(asked)..=timeline.ms(end), ids);
    let refused =
        answers("vote.refused.*").find(|&it| Node::Logged(timeline.server(it)) != absence.node);
    let voters: Vec<usize> = answers("vote.*").map(|line| timeline.server(line)).collect();
    // A master that logs the FAIL is running.
    let ms = timeline.ms(noticed);
    let non_voter =
        timeline.during(ms..=ms + REACTION_MS, "failure.failed|failure.heard").find(|&it| {
            timeline.events[it].role == Some('M') && !voters.contains(&timeline.server(it))
        });
    let is_over = failed.is_some() || timeline.ms(end) - timeline.ms(asked) > ELECTION_START_MS;
    is_over.then(|| match (refused, non_voter) {
        (Some(refused), _) => Cause::new("votes-refused", [asked, refused]),
        (None, Some(_)) => Cause::new("votes-blocked", [asked, waits]),
        (None, None) => Cause::new("no-votes", [asked, waits]),
    })
}
