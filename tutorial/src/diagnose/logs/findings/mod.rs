//! Detects incidents that span several servers, or several runs of one.
//!
//! Findings are based on the processes and episodes of the [`Timeline`], not on lines that happen
//! to be close. `absence` finds when a server was unavailable, and `cause` why. Each other module
//! detects one kind of incident. They run causes first, and later modules and the rules skip the
//! lines that are already explained. The IDs refer to `tutorial/logs/rules/findings.toml`.

mod absence;
mod addresses;
mod cause;
mod data_loss;
mod demotion;
mod failover;
mod new_id;
mod no_failover;
mod partition;
mod replication;

use std::{collections::BTreeSet, ops::RangeInclusive};

pub(super) use absence::Absence;

use super::{
    Answer, Sentence,
    render::Renderer,
    rule_set::{RULE_MESSAGES, RULE_SET},
    timeline::{End, Episode, EpisodeKind, Line, Node, Outcome, Process, Timeline},
};
use crate::diagnose::status::State;

/// The events that accompany any failure or failover.
const CONSEQUENCES: &str = "failure.*|serving.*|vote.*|election.*|follow.*|claim.*|role.replica\
    |role.master|stop.signal|stop.asked|stop.done|server.starting|manual.on-shutdown\
    |replica.link-lost|replica.connecting|replica.unreachable|replica.no-answer\
    |replica.cut-off|replica.master-not-ready|replica.master-silent|replica.cached|master.link-lost\
    |master.replica-silent|master.transfer-failed|sync.full.*|bus.other-id|bus.address-changed\
    |shard.diverges|aof.created|aof.truncated|slot.moved|slot.last-gone";
/// Consequences follow within this time: the servers agree, and replicas sync.
const SETTLE_MS: i64 = 10_000;
/// The lines of one event are at most this far apart, even in the logs of different servers.
const SAME_EVENT_MS: i64 = 1000;
/// Each ping from a master to its replicas advances the replication offset by this many bytes.
const PING_BYTES: u32 = 14;

/// How much a finding matters, most first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Severity {
    /// Keys are gone, or are about to be.
    DataLoss,
    /// Clients have noticed it, or will.
    Incident,
    /// Something failed, and no client has noticed it.
    Minor,
    /// Somebody changed roles on purpose, and it went well.
    Routine,
    /// A replica was restarted on purpose.
    Trivial,
}

/// The ID of a cause in the rule set, and the lines that show it.
#[derive(Clone, Debug)]
pub(super) struct Cause {
    id: &'static str,
    proof: Vec<Line>,
}

/// An incident, with the IDs and values of its messages.
#[derive(Clone, Debug)]
pub(super) struct Finding {
    id: &'static str,
    /// Never empty.
    proof: Vec<Line>,
    cause: Cause,
    values: Vec<(&'static str, String)>,
    advice: Vec<&'static str>,
    pub(super) severity: Severity,
    /// The state in which the incident leaves the cluster at the end of the log.
    pub(super) state: State,
}

/// All findings about one log.
#[derive(Debug)]
pub(super) struct Analysis<'t> {
    renderer: &'t Renderer<'t>,
    pub(super) timeline: &'t Timeline<'t>,
    pub(super) absences: Vec<Absence<'t>>,
    pub(super) findings: Vec<Finding>,
    /// The lines that the findings account for.
    pub(super) explained: BTreeSet<Line>,
}

impl Cause {
    fn new(id: &'static str, proof: impl IntoIterator<Item = Line>) -> Self {
        Self { id, proof: proof.into_iter().collect() }
    }
}

impl Finding {
    /// An incident that is over.
    fn new(id: &'static str, line: Line, cause: Cause) -> Self {
        let (values, advice) = (Vec::new(), Vec::new());
        let (severity, state) = (Severity::Incident, State::Up);
        Self { id, proof: vec![line], cause, values, advice, severity, state }
    }

    fn quote(mut self, lines: impl IntoIterator<Item = Line>) -> Self {
        self.proof.extend(lines);
        self
    }

    fn with(mut self, variable: &'static str, value: impl Into<String>) -> Self {
        self.values.push((variable, value.into()));
        self
    }

    fn advise(mut self, advice: impl IntoIterator<Item = &'static str>) -> Self {
        self.advice.extend(advice);
        self
    }

    fn severity(self, severity: Severity) -> Self {
        Self { severity, ..self }
    }

    fn state(self, state: State) -> Self {
        Self { state, ..self }
    }

    /// The first and the last quoted line.
    pub(super) fn span(&self) -> (Line, Line) {
        let lines = || self.proof.iter().copied();
        (lines().min().unwrap_or_default(), lines().max().unwrap_or_default())
    }

    /// The finding in words, or `None` if a message or a value is missing.
    pub(super) fn answer(&self, renderer: &Renderer<'_>) -> Option<Answer> {
        let kind = RULE_SET.findings.iter().find(|it| it.id == self.id)?;
        let cause = RULE_SET.finding_causes.iter().find(|it| it.id == self.cause.id)?;
        let value = |variable: &str| self.value(renderer, variable);
        let advice = self.advice.iter().map(|id| format!("advice-{id}")).collect();
        let mut answer = renderer.cause(cause, &format!("cause-{}", cause.id), advice, &value)?;
        let mut cause_lines = self.cause.proof.clone();
        cause_lines.retain(|line| !self.proof.contains(line));
        answer.why.proof = renderer.quotes(&cause_lines);
        let text =
            renderer.sentence(&RULE_MESSAGES, &format!("{}.what", kind.message()), &value)?;
        Some(Answer {
            id: format!("{}/{}", kind.id, cause.id),
            what: Sentence { text, proof: renderer.quotes(&self.proof) },
            lesson: kind.lesson.clone(),
            ..answer
        })
    }

    /// The value of a variable: one that was set with [`Self::with`], or else a capture of the cause's lines.
    /// `who-as-master` is `who` with that role in front.
    fn value(&self, renderer: &Renderer<'_>, variable: &str) -> Option<String> {
        if let Some((variable, role)) = variable.split_once("-as-") {
            return Some(renderer.with_role(role, &self.value(renderer, variable)?));
        }
        if let Some((_, value)) = self.values.iter().find(|(name, _)| *name == variable) {
            return Some(value.clone());
        }
        let captured =
            self.cause.proof.iter().find_map(|&it| renderer.timeline.value(it, variable));
        captured.map(|value| renderer.value(value))
    }
}

impl<'t> Analysis<'t> {
    pub(super) fn new(renderer: &'t Renderer<'t>) -> Self {
        let timeline = renderer.timeline;
        let (absences, findings) = (absence::find(timeline), Vec::new());
        let mut analysis =
            Self { renderer, timeline, absences, findings, explained: BTreeSet::new() };
        analysis.mark_startups_explained();
        data_loss::find(&mut analysis);
        demotion::find_merge(&mut analysis);
        new_id::find(&mut analysis);
        addresses::find(&mut analysis);
        failover::find(&mut analysis);
        demotion::find(&mut analysis);
        replication::find(&mut analysis);
        analysis
    }

    /// The display name of a server.
    pub(super) fn name(&self, node: Node<'_>) -> String {
        match node {
            Node::Logged(server) => {
                let first = self.timeline.processes_of(server).next().map(Process::first);
                let name = first.and_then(|line| self.renderer.writer(line));
                name.unwrap_or_else(|| self.renderer.text("unnamed-server"))
            }
            Node::Id(name) | Node::Address(name) => self.renderer.value(name),
            Node::Unnamed => self.renderer.text("unnamed-master"),
        }
    }

    fn writer(&self, line: Line) -> String {
        self.renderer.writer_or_role(line)
    }

    fn names(&self, nodes: impl IntoIterator<Item = Node<'t>>) -> String {
        let nodes: BTreeSet<Node<'_>> = nodes.into_iter().collect();
        let mut names: Vec<String> = nodes.into_iter().map(|node| self.name(node)).collect();
        names.sort();
        self.renderer.list(names)
    }

    /// Marks the usual consequences from `from` until shortly after `to` as explained. Without
    /// `to`, this applies to the rest of the log.
    fn mark_explained(&mut self, from: Line, to: Option<Line>) {
        let timeline = self.timeline;
        let end = to.map_or(i64::MAX, |to| timeline.ms(to).saturating_add(SETTLE_MS));
        // A problem that begins later and lasts to the end of the log is a separate one.
        let is_lasting = |line: Line| {
            let is_open = timeline.episode(line).is_some_and(|it| {
                it.outcome == Outcome::Open
                    && it.kind == EpisodeKind::Outage
                    && Some(it.first()) > to
            });
            let is_unlinked =
                || timeline.is(line, "replica.*") && has_no_link(timeline, timeline.process(line));
            to.is_some_and(|to| line > to) && (is_open || is_unlinked())
        };
        let lines = timeline.during(timeline.ms(from)..=end, CONSEQUENCES);
        self.explained.extend(lines.filter(|&line| !is_lasting(line)));
    }

    /// Marks as explained the lines that a server and its peers write during an absence and just
    /// after it.
    fn mark_absence_explained(&mut self, absence: &Absence<'_>) {
        let timeline = self.timeline;
        let end = absence.back.map_or(i64::MAX, |back| timeline.ms(back).saturating_add(SETTLE_MS));
        let ms = timeline.ms(absence.first);
        let is_own = |line: &Line| {
            let is_lasting = Some(*line) > absence.back
                && timeline.is(*line, "replica.*")
                && has_no_link(timeline, timeline.process(*line));
            Node::Logged(timeline.server(*line)) == absence.node && !is_lasting
        };
        let own = "stop.signal|stop.asked|stop.done|server.starting|aof.truncated|replica.link-lost\
                   |replica.connecting|replica.unreachable|replica.no-answer|replica.master-silent\
                   |replica.cut-off|master.link-lost|master.replica-silent|serving.*|failure.*|follow.*";
        let own = timeline.during(ms..=end, own).filter(is_own);
        // A server that is cut off notices it before the others do.
        let earlier = timeline.during(ms - SETTLE_MS..=ms, "serving.*|failure.*").filter(is_own);
        let about = timeline.during(ms - SETTLE_MS..=end, "failure.*").filter(|&line| {
            timeline.subject(line).is_some_and(|id| {
                timeline.directory.with_id(id) == absence.node
                    || absence.marked_fail.and_then(|it| timeline.subject(it)) == Some(id)
            })
        });
        let until = absence.back.map_or(ms + SETTLE_MS, |_| end);
        let peers = timeline.during(
            ms - SAME_EVENT_MS..=until,
            "master.link-lost|master.replica-silent|sync.full.*",
        );
        let peers = peers.filter(|&line| {
            let replica = timeline.value(line, "who").map(|it| timeline.directory.at(it, line));
            replica.is_none_or(|it| it == absence.node || it.logged().is_none())
        });
        self.explained.extend(own.chain(earlier).chain(about).chain(peers));
    }

    /// Marks normal startup lines as explained. A new node has no slots at first, and its replicas
    /// begin with a full sync.
    fn mark_startups_explained(&mut self) {
        let timeline = self.timeline;
        for process in &timeline.processes {
            // Valkey reports a damaged nodes.conf with a whole bug report.
            if timeline.lines(process, "nodes-conf.corrupt").next().is_some() {
                self.explained.extend(timeline.lines(process, "crash.*|trace.*"));
            }
            let Some(ok) = timeline.lines(process, "serving.ok").next() else { continue };
            let is_first_run = timeline.previous(process).is_none();
            if is_first_run && timeline.lines(process, "myself.new").next().is_some() {
                let until = timeline.ms(ok) + 3 * SETTLE_MS;
                let syncs = timeline.lines(process, "sync.full.other-history|shard.diverges");
                self.explained.extend(syncs.filter(|&line| timeline.ms(line) <= until));
            }
            let waiting = timeline.lines(process, "serving.minority|serving.uncovered");
            self.explained.extend(waiting.filter(|&line| line < ok && process.start.is_some()));
        }
    }

    /// The answer for the logs of a whole cluster in which nothing has failed.
    pub(super) fn no_failure(&self) -> Option<Finding> {
        let timeline = self.timeline;
        let serving: BTreeSet<usize> =
            timeline.all("serving.ok").map(|it| timeline.server(it)).collect();
        let last = timeline.all("serving.ok").next_back().filter(|_| serving.len() >= 3)?;
        let finding = Finding::new("no-failure", last, Cause::new("nothing-logged", []));
        Some(finding.severity(Severity::Routine))
    }

    /// Marks absences that begin in this period as reported, if they are over or concern one of
    /// `nodes`.
    fn mark_reported(&mut self, ms: &RangeInclusive<i64>, nodes: &[Node<'_>]) {
        for absence in &mut self.absences {
            let is_part = absence.back.is_some() || nodes.contains(&absence.node);
            absence.is_reported |= is_part && ms.contains(&self.timeline.ms(absence.first));
        }
    }
}

/// Whether a process is a member of a cluster, as far as its lines show.
pub(super) fn is_member(timeline: &Timeline<'_>, process: &Process) -> bool {
    let has = |ids| timeline.lines(process, ids).next().is_some();
    has("myself.loaded|serving.ok|serving.fail|failure.*|election.*|vote.*|follow.*|manual.*")
}

/// The periods in which a server did not serve clients, except while a new node waits for its
/// slots.
pub(super) fn outages<'t>(timeline: &'t Timeline<'t>) -> impl Iterator<Item = &'t Episode> {
    timeline.episodes.iter().filter(|episode| {
        let process = timeline.process(episode.first());
        let before = |ids| timeline.lines(process, ids).any(|line| line < episode.first());
        episode.kind == EpisodeKind::Outage
            && episode.first() >= timeline.complete_from
            && (before("serving.ok") || !before("myself.new"))
    })
}

/// The periods in which a master rejected writes because it could not save. A failed snapshot has
/// that effect only if snapshots are configured, which is the default. A snapshot for a replica
/// does not prove that they are.
pub(super) fn failed_saves(
    timeline: &Timeline<'_>,
    process: &Process,
) -> Vec<(Line, Option<Line>)> {
    let has = |ids| timeline.lines(process, ids).next().is_some();
    let is_scheduled = has("save.due") || !has("master.snapshot-failed");
    let kinds = [
        ("aof.unwritable", "aof.writable", true),
        ("save.failed|save.killed", "save.done", is_scheduled),
    ];
    let mut times: Vec<(Line, Option<Line>)> = Vec::new();
    for (failure, success, _) in kinds.into_iter().filter(|kind| kind.2) {
        let mut since = None;
        for &line in &process.lines {
            if timeline.is(line, failure) && timeline.events[line].role != Some('S') {
                since.get_or_insert(line);
            } else if timeline.is(line, success) {
                times.extend(since.take().map(|since| (since, Some(line))));
            }
        }
        let end = (process.end != End::NotLogged).then(|| process.last());
        times.extend(since.map(|since| (since, end)));
    }
    times
}

/// Whether a process ends as a replica whose link is down.
pub(super) fn has_no_link(timeline: &Timeline<'_>, process: &Process) -> bool {
    let ids = "replica.synced|replica.resumed|replica.link-lost|replica.connecting|election.won\
               |manual.asked.takeover|role.told-master|history.renamed";
    let last = timeline.lines(process, ids).next_back();
    last.is_some_and(|line| timeline.is(line, "replica.link-lost|replica.connecting"))
}

/// Whether the process that wrote a line had served clients before it, or may have.
pub(super) fn has_served(timeline: &Timeline<'_>, line: Line) -> bool {
    let process = timeline.process(line);
    process.start.is_none() || timeline.lines(process, "serving.ok").any(|it| it < line)
}
