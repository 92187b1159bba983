//! Findings about running masters that cannot reach each other.
//!
//! Most masters stop serving, and none is marked FAIL. Either the cluster bus is blocked, or the
//! servers were restarted at new addresses.

use std::collections::BTreeSet;

use super::{
    Absence, Analysis, Cause, Finding, SETTLE_MS,
    absence::{DETECTION_MS, REACTION_MS},
    has_served, is_member, outages,
};
use crate::diagnose::{
    logs::timeline::{Episode, Line, Node, Process, Timeline},
    status::State,
};

/// All servers notice a partition within this time of each other.
const TOGETHER_MS: i64 = 10_000;

/// Outages that began together on a majority of the masters.
struct Partition<'t> {
    timeline: &'t Timeline<'t>,
    /// The first line at which any server stopped serving.
    first: Line,
    /// The lines at which masters stopped serving, in order. There are at least two.
    masters: Vec<Line>,
    /// The startup lines of those masters that had just been restarted.
    restarts: Vec<Line>,
}

/// Reports the latest partition, if there is one, and returns the state in which it leaves the cluster.
/// `moves` are the lines that show changed addresses.
pub(super) fn find(analysis: &mut Analysis<'_>, moves: &[Line]) -> Option<State> {
    let timeline = analysis.timeline;
    let partition = Partition::detect(analysis)?;
    let (cause, advice) = partition.cause_and_advice(moves);
    let end = partition.end();
    let finding = Finding::new("apart", partition.masters[0], cause)
        .quote(partition.masters.iter().copied().take(3))
        .quote(end)
        .with("all", analysis.names(partition.nodes()));
    let finding = match end {
        Some(_) => finding.advise(["over", "check-links"]),
        None => finding.advise([advice]).state(State::Down),
    };
    let state = finding.state;
    analysis.findings.push(finding);

    let from = partition.start_with_shutdown(&analysis.absences);
    let until = end.map_or(i64::MAX, |line| timeline.ms(line) + SETTLE_MS);
    analysis.mark_reported(&(timeline.ms(from)..=until), &[]);
    analysis.mark_explained(from, end);
    Some(state)
}

impl<'t> Partition<'t> {
    fn detect(analysis: &Analysis<'t>) -> Option<Self> {
        let timeline = analysis.timeline;
        let unexplained = outages(timeline).filter(|outage| is_unexplained(analysis, outage));
        let mut stops: Vec<Line> = unexplained.map(Episode::first).collect();
        let is_master = |&line: &Line| timeline.events[line].role == Some('M');
        let last = stops.iter().copied().rfind(is_master)?;
        stops.retain(|&line| (timeline.ms(line) - timeline.ms(last)).abs() <= TOGETHER_MS);

        let first = stops[0];
        let masters: Vec<Line> = stops.into_iter().filter(is_master).collect();
        let restarts = masters
            .iter()
            .filter_map(|&line| timeline.lines(timeline.process(line), "myself.loaded").next())
            .filter(|&start| timeline.ms(first) - timeline.ms(start) <= DETECTION_MS)
            .collect();
        let partition = Self { timeline, first, masters, restarts };

        let affected = partition.nodes().len();
        let all = partition.processes_with_role('M').filter(|it| is_member(timeline, it)).count();
        (affected >= 2 && affected * 2 > all).then_some(partition)
    }

    fn cause_and_advice(&self, moves: &[Line]) -> (Cause, &'static str) {
        let (timeline, start) = (self.timeline, self.start());
        let last = self.masters[self.masters.len() - 1];
        let period = timeline.ms(self.first) - REACTION_MS..=timeline.ms(last) + TOGETHER_MS;
        let unreachable = timeline
            .during(period, "replica.unreachable|replica.no-answer|replica.no-address")
            .next();
        let moved = moves.iter().copied().find(|&line| line > start);
        let has_replica = self.processes_with_role('S').next().is_some();
        match (self.follows_restart(), unreachable, moved) {
            (true, _, Some(line)) => (Cause::new("moved-all", [start, line]), "meet"),
            (true, Some(line), None) => (Cause::new("old-addresses", [start, line]), "meet"),
            (true, None, None) => (Cause::new("apart", [start]), "meet-or-open"),
            // Replication still works, so the client ports are reachable.
            (false, None, _) if has_replica => (Cause::new("bus-blocked", []), "open-bus"),
            (false, ..) => (Cause::new("apart", unreachable), "meet-or-open"),
        }
    }

    /// Whether all affected masters had just been restarted.
    const fn follows_restart(&self) -> bool {
        self.restarts.len() == self.masters.len()
    }

    /// The first restart, or else the first outage.
    fn start(&self) -> Line {
        self.restarts.iter().copied().min().unwrap_or(self.first)
    }

    /// Like [`Self::start`], but a restart of all affected masters begins with its first shutdown.
    fn start_with_shutdown(&self, absences: &[Absence<'_>]) -> Line {
        let (timeline, start) = (self.timeline, self.start());
        let shutdown = absences.iter().find(|it| {
            timeline.ms(it.first) >= timeline.ms(start) - DETECTION_MS && it.back >= Some(start)
        });
        shutdown.filter(|_| self.follows_restart()).map_or(start, |it| it.first.min(start))
    }

    /// The line from which all affected masters were serving again.
    fn end(&self) -> Option<Line> {
        let recoveries = self.masters.iter().map(|&line| self.timeline.episode(line)?.success());
        recoveries.collect::<Option<Vec<Line>>>()?.into_iter().max()
    }

    fn nodes(&self) -> BTreeSet<Node<'t>> {
        self.masters.iter().map(|&line| Node::Logged(self.timeline.server(line))).collect()
    }

    fn processes_with_role(&self, role: char) -> impl Iterator<Item = &Process> {
        (0..self.timeline.servers.len())
            .filter_map(|server| self.timeline.process_at(server, self.first))
            .filter(move |process| self.timeline.role(process, self.first) == Some(role))
    }
}

/// Whether a cluster's outage is explained neither by an absent master, nor by unassigned slots,
/// nor by another finding.
fn is_unexplained(analysis: &Analysis<'_>, outage: &Episode) -> bool {
    let (timeline, line) = (analysis.timeline, outage.first());
    let ms = timeline.ms(line);
    let is_absent_master = |it: &Absence<'_>| {
        it.is_master != Some(false)
            && timeline.ms(it.first) <= ms
            && it.successor.is_none_or(|(_, won)| won > line)
            && it.back.is_none_or(|back| {
                back > line || it.marked_fail.is_some() && ms < timeline.ms(back) + REACTION_MS
            })
    };
    let is_uncovered = outage
        .find(timeline, "serving.uncovered")
        .is_some_and(|it| timeline.ms(it) - ms < REACTION_MS);
    timeline.is(line, "serving.*")
        && !is_uncovered
        && !analysis.explained.contains(&line)
        && has_served(timeline, line)
        && !analysis.absences.iter().any(is_absent_master)
}
