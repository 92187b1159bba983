//! Finds when a cluster node was unavailable, and which node replaced it.
//!
//! There are three kinds of evidence: its process ended or was reset, other nodes marked it FAIL,
//! or it stopped logging while its peers could not reach it. All evidence about one server at one
//! time is merged into one absence.

use super::{has_served, is_member, outages};
use crate::diagnose::logs::timeline::{End, Episode, Line, Node, Process, Timeline, exactly_one};

/// Only this many of the latest absences are examined for each kind of evidence.
const RECENT_MAX: usize = 60;
/// An upper bound for common values of cluster-node-timeout.
pub(super) const DETECTION_MS: i64 = 120_000;
/// One server reacts to another within this time.
pub(super) const REACTION_MS: i64 = 1500;
/// A replica starts its election within this time of a FAIL.
const ELECTION_MS: i64 = 15_000;
pub(super) const PROMOTION: &str = "election.won|manual.asked.takeover";
const FAIL: &str = "failure.failed|failure.heard";
const CANDIDACY: &str =
    "election.delayed|election.first-in-line|election.waits.data-age|election.won";

/// A period in which a server was unavailable.
#[derive(Clone, Debug)]
pub(in crate::diagnose::logs) struct Absence<'t> {
    pub node: Node<'t>,
    /// The server's process, if its log is present.
    pub(super) process: Option<&'t Process>,
    /// Whether that process ended or was reset, rather than fell silent.
    pub(super) has_ended: bool,
    /// The first line that shows the absence.
    pub first: Line,
    /// The moment at which the server stopped answering, if a line shows that.
    pub began: Option<Line>,
    /// The line at which a replica finds the server's port closed.
    pub(super) refused: Option<Line>,
    /// The first FAIL.
    pub marked_fail: Option<Line>,
    pub back: Option<Line>,
    pub successor: Option<(Node<'t>, Line)>,
    /// `None` if no line shows the role.
    pub is_master: Option<bool>,
    /// The latest process of each of the server's replicas.
    pub(super) replicas: Vec<&'t Process>,
    /// Whether a finding already covers this absence.
    pub(super) is_reported: bool,
}

impl<'t> Absence<'t> {
    fn new(node: Node<'t>, process: Option<&'t Process>, first: Line) -> Self {
        Self {
            node,
            process,
            has_ended: false,
            first,
            began: None,
            refused: None,
            marked_fail: None,
            back: None,
            successor: None,
            is_master: None,
            replicas: Vec::new(),
            is_reported: false,
        }
    }

    pub fn covers(&self, line: Line) -> bool {
        self.first <= line && self.back.is_none_or(|back| line <= back)
    }

    /// The line from which the server's slots had a master again.
    pub fn recovery_line(&self) -> Option<Line> {
        self.successor.map(|(_, line)| line).or(self.back)
    }
}

/// All absences, in the order of their first lines.
pub(super) fn find<'t>(timeline: &'t Timeline<'t>) -> Vec<Absence<'t>> {
    let mut absences = ended_processes(timeline);
    absences.extend(resets(timeline));
    for (id, marked_fail, cleared) in fail_marks(timeline) {
        add_fail_mark(timeline, &mut absences, id, marked_fail, cleared);
    }
    add_unreachable_masters(timeline, &mut absences);
    add_silent_masters(timeline, &mut absences);
    for absence in &mut absences {
        add_replicas(timeline, absence);
        add_link_loss(timeline, absence);
    }
    let mut taken = Vec::new();
    for absence in &mut absences {
        absence.successor = successor(timeline, absence, &taken);
        taken.extend(absence.successor.map(|(_, line)| line));
        absence.is_master = was_master(timeline, absence);
    }
    absences.sort_by_key(|absence| absence.first);
    absences
}

/// The lines at which replicas became masters.
pub(in crate::diagnose::logs) fn promotions<'t>(
    timeline: &'t Timeline<'t>,
) -> impl Iterator<Item = Line> {
    timeline.all(PROMOTION)
}

/// The line at which a process got a node ID that its predecessor did not have.
pub(super) fn new_identity(timeline: &Timeline<'_>, process: &Process) -> Option<Line> {
    let is_second =
        timeline.previous(process).is_some_and(|it| it.start.is_none() || is_member(timeline, it));
    timeline.lines(process, "myself.new").next().filter(|_| is_second)
}

fn ended_processes<'t>(timeline: &'t Timeline<'t>) -> Vec<Absence<'t>> {
    // The remainder of a rotated log may have no line about the cluster.
    let is_cluster = timeline.processes.iter().any(|it| is_member(timeline, it));
    let is_rotated =
        |it: &Process| is_cluster && it.start.is_none() && !timeline.servers[it.server].is_sentinel;
    let ended = timeline
        .processes
        .iter()
        .filter(|it| !it.never_ran() && (is_member(timeline, it) || is_rotated(it)));
    let absences = ended.rev().filter_map(|process| {
        let (first, began) = match process.end {
            End::NotLogged => return None,
            End::Killed(restart) => (restart, None),
            End::Shutdown(line) => (line, timeline.lines(process, "stop.*").next_back()),
            End::Crash(line) | End::Fatal(line) => (line, Some(line)),
        };
        let next = timeline.next(process).filter(|next| new_identity(timeline, next).is_none());
        let absence = Absence::new(Node::Logged(process.server), Some(process), first);
        let back =
            next.and_then(|next| next.ready.or(is_member(timeline, next).then(|| next.last())));
        Some(Absence { has_ended: true, began, back, ..absence })
    });
    absences.filter(|it| it.first >= timeline.complete_from).take(RECENT_MAX).collect()
}

/// A member that is reset keeps running, but has left the cluster. After a FORGET that is on purpose.
fn resets<'t>(timeline: &'t Timeline<'t>) -> Vec<Absence<'t>> {
    let mut absences: Vec<Absence<'_>> = Vec::new();
    for line in timeline.all("cluster.reset").filter(|&line| has_served(timeline, line)) {
        let (process, ms) = (timeline.process(line), timeline.ms(line));
        let node = Node::Logged(process.server);
        let is_removed = timeline.during(ms - DETECTION_MS..=ms, "cluster.forget").next().is_some();
        let is_away =
            absences.iter().rev().take(RECENT_MAX).any(|it| it.node == node && it.covers(line));
        if !is_removed && !is_away {
            let later = timeline.processes_of(process.server);
            let back = later.flat_map(|it| timeline.lines(it, "serving.ok")).find(|&it| it > line);
            // A replica becomes a master before it logs the reset.
            let detaches = "replica.link-lost|replica.cached|history.renamed|cluster.reset";
            let before = process.lines.iter().rfind(|&&it| it < line && !timeline.is(it, detaches));
            let is_master =
                before.and_then(|&it| timeline.role(process, it)).map(|role| role == 'M');
            let absence = Absence::new(node, Some(process), line);
            absences.push(Absence {
                has_ended: true,
                began: Some(line),
                back,
                is_master,
                ..absence
            });
        }
    }
    absences.split_off(absences.len().saturating_sub(RECENT_MAX))
}

/// Each node ID that was marked FAIL, with the lines that first set and first clear the flag.
fn fail_marks<'t>(timeline: &'t Timeline<'t>) -> Vec<(&'t str, Line, Option<Line>)> {
    let mut marks: Vec<(&str, Line, Option<Line>)> = Vec::new();
    for line in timeline.all("failure.failed|failure.heard|failure.forgiven.*") {
        let Some(id) = timeline.subject(line) else { continue };
        let latest = marks.iter_mut().rev().take(RECENT_MAX).find(|mark| mark.0 == id);
        let is_open = |mark: &&mut (_, _, Option<Line>)| mark.2.is_none();
        match (timeline.is(line, FAIL), latest.filter(is_open)) {
            (true, None) => marks.push((id, line, None)),
            (false, Some(mark)) => mark.2 = Some(line),
            (true, Some(_)) | (false, None) => {}
        }
    }
    marks.split_off(marks.len().saturating_sub(RECENT_MAX))
}

fn add_fail_mark<'t>(
    timeline: &'t Timeline<'t>,
    absences: &mut Vec<Absence<'t>>,
    id: &'t str,
    marked_fail: Line,
    cleared: Option<Line>,
) {
    let node = identify(timeline, absences, id, marked_fail, cleared);
    let is_same = |absence: &&mut Absence<'_>| {
        let Some(process) = absence.process.filter(|_| absence.node == node) else { return false };
        // A master that has just started may be marked before its first answer arrives.
        let is_away = absence
            .back
            .is_none_or(|back| timeline.ms(marked_fail) <= timeline.ms(back) + REACTION_MS);
        absence.has_ended
            && absence.marked_fail.is_none()
            && absence.began.unwrap_or(process.last()) < marked_fail
            && is_away
    };
    if let Some(absence) = absences.iter_mut().find(is_same) {
        (absence.marked_fail, absence.first) = (Some(marked_fail), absence.first.min(marked_fail));
        return;
    }
    let process = node.logged().and_then(|server| timeline.process_at(server, marked_fail));
    let demotion =
        process.and_then(|it| timeline.lines(it, "follow.slots-lost").find(|&at| at > marked_fail));
    let back = cleared.into_iter().chain(demotion).min();
    absences.push(Absence {
        marked_fail: Some(marked_fail),
        back,
        ..Absence::new(node, process, marked_fail)
    });
}

/// Identifies the server that a FAIL is about. A rotated log lacks its server's node ID. In that
/// case this is the master of the replica that starts an election, or the only server without a
/// known ID that has just ended or is later demoted.
fn identify<'t>(
    timeline: &'t Timeline<'t>,
    absences: &[Absence<'t>],
    id: &'t str,
    marked_fail: Line,
    cleared: Option<Line>,
) -> Node<'t> {
    let (node, ms) = (timeline.directory.with_id(id), timeline.ms(marked_fail));
    let mut marks = timeline.during(ms - ELECTION_MS..=ms + ELECTION_MS, FAIL);
    if matches!(node, Node::Logged(_)) || marks.any(|line| timeline.subject(line) != Some(id)) {
        return node;
    }
    let masters = timeline
        .during(ms..=ms + ELECTION_MS, CANDIDACY)
        .filter_map(|line| timeline.directory.master_of(timeline, timeline.process(line), line));
    let ended = absences.iter().filter(|it| {
        let process = it.process.filter(|own| own.last() < marked_fail);
        let is_near = |line: Line| (timeline.ms(line) - ms).abs() <= DETECTION_MS;
        process.is_some() && is_near(it.first) && it.back.is_none_or(|back| back > marked_fail)
    });
    let until = cleared.map_or(ms + DETECTION_MS, |line| timeline.ms(line) + REACTION_MS);
    let demoted = timeline.during(ms..=until, "follow.slots-lost");
    let demoted = demoted.filter(|&line| timeline.events[line].role == Some('M'));
    let is_unknown =
        |node: &Node<'_>| matches!(*node, Node::Logged(it) if !timeline.directory.has_id(it));
    let guess = masters.into_iter().find(is_unknown);
    let guess = guess.or_else(|| exactly_one(ended.map(|it| it.node).filter(is_unknown)));
    let demoted = demoted.map(|line| Node::Logged(timeline.server(line)));
    guess.or_else(|| exactly_one(demoted.filter(is_unknown))).unwrap_or(node)
}

/// Adds masters without a FAIL whose replica finds their port closed, or reports that its own data
/// is too old.
fn add_unreachable_masters<'t>(timeline: &'t Timeline<'t>, absences: &mut Vec<Absence<'t>>) {
    let signs = timeline.all("replica.link-lost|election.waits.data-age").rev().take(RECENT_MAX);
    for line in signs.collect::<Vec<_>>().into_iter().rev() {
        let replica = timeline.process(line);
        let is_sign = !timeline.is(line, "replica.link-lost") || refusal(timeline, line).is_some();
        let node = timeline.directory.master_of(timeline, replica, line);
        let node = node.unwrap_or(Node::Unnamed);
        let synced = timeline
            .processes_of(replica.server)
            .flat_map(|it| timeline.lines(it, "replica.synced|replica.resumed"))
            .find(|&it| it > line);
        let is_known = absences.iter().any(|it| {
            let is_comparable = it.node.logged().is_some() && node.logged().is_some();
            (it.node == node || !is_comparable && it.marked_fail.is_some())
                && it.back.is_none_or(|back| back > line)
                && synced.is_none_or(|end| it.first < end)
        });
        let process = node.logged().and_then(|server| timeline.process_at(server, line));
        let is_silent = process.is_none_or(|it| timeline.ms(it.last()) <= timeline.ms(line));
        let is_cluster = timeline.processes_of(replica.server).any(|it| is_member(timeline, it));
        if is_sign && is_silent && is_cluster && !is_known {
            let absence = Absence::new(node, process, line);
            let (is_master, replicas) = (Some(true), vec![replica]);
            absences.push(Absence { back: synced, is_master, replicas, ..absence });
        }
    }
}

/// Adds masters that stopped logging. Without a majority no node is marked FAIL, but the remaining
/// servers log that they stop serving. A master that does not log this is not running.
fn add_silent_masters<'t>(timeline: &'t Timeline<'t>, absences: &mut Vec<Absence<'t>>) {
    let is_unexplained = |line: Line| {
        let is_marked = |it: &Absence<'_>| {
            it.marked_fail.is_some_and(|mark| timeline.ms(mark) <= timeline.ms(line) + DETECTION_MS)
                && it.back.is_none_or(|back| back > line)
                && (it.first <= line || it.node == Node::Logged(timeline.server(line)))
        };
        !absences.iter().any(is_marked)
    };
    let latest: Vec<_> = outages(timeline).collect();
    let latest = latest.iter().rev().take(RECENT_MAX).filter(|it| is_unexplained(it.first()));
    let latest: Vec<_> = latest.collect();
    let Some(last) = latest.first() else { return };
    let together = latest.iter().filter(|it| it.success().is_none_or(|end| end > last.first()));
    let together: Vec<_> = together.collect();
    let (Some(first), 2..) = (together.iter().map(|it| it.first()).min(), together.len()) else {
        return;
    };
    let end = together.iter().filter_map(|it| it.success()).min();
    for server in 0..timeline.servers.len() {
        let Some(process) = timeline.process_at(server, first) else { continue };
        let (node, ms) = (Node::Logged(server), timeline.ms(first));
        let next =
            process.lines.iter().copied().find(|&line| timeline.ms(line) >= ms - REACTION_MS);
        let is_silent = next.is_none_or(|line| {
            end.is_some_and(|end| timeline.ms(line) >= timeline.ms(end) - ELECTION_MS)
                && timeline.ms(line) > timeline.ms(last.first()) + REACTION_MS
        });
        let is_known =
            absences.iter().any(|it| it.node == node && it.back.is_none_or(|at| at > first));
        let is_master = timeline.role(process, first) == Some('M') && is_member(timeline, process);
        if is_silent && is_master && !is_known {
            let back = next.or(end.filter(|_| next.is_some()));
            absences.push(Absence { back, ..Absence::new(node, Some(process), first) });
        }
    }
}

/// The line at which a replica finds the port closed, right after it has lost its link.
fn refusal(timeline: &Timeline<'_>, lost: Line) -> Option<Line> {
    let ms = timeline.ms(lost);
    timeline.during(ms..=ms + 2 * REACTION_MS, "replica.unreachable").find(|&line| {
        line > lost
            && timeline.is_same_process(line, lost)
            && timeline.events[line].line.contains("refused")
    })
}

/// Finds the replicas of the absent server.
fn add_replicas<'t>(timeline: &'t Timeline<'t>, absence: &mut Absence<'t>) {
    let moment = absence.marked_fail.unwrap_or(absence.first);
    let ms = timeline.ms(moment);
    for server in (0..timeline.servers.len()).filter(|&it| Node::Logged(it) != absence.node) {
        let Some(process) = timeline.process_at(server, moment) else { continue };
        let master = timeline.directory.master_of(timeline, process, moment);
        // Without a majority the FAIL comes only after somebody has promoted a replica.
        let last =
            absence.process.and_then(|it| it.lines.iter().copied().rfind(|&line| line < moment));
        let has_taken_over = || {
            timeline.lines(process, PROMOTION).any(|it| {
                last.is_some_and(|last| last < it)
                    && it < moment
                    && ms - timeline.ms(it) <= DETECTION_MS
            })
        };
        let follows = master == Some(absence.node)
            && (timeline.role(process, moment) == Some('S') || has_taken_over());
        // If the names do not match, a replica's election shows which master it had.
        let is_candidate = || {
            let is_near = |line: &Line| (timeline.ms(*line) - ms).abs() <= ELECTION_MS;
            let id = absence.marked_fail.and_then(|line| timeline.subject(line));
            !matches!((master, absence.node), (Some(Node::Logged(_)), Node::Logged(_)))
                && id.is_some()
                && timeline
                    .lines(process, FAIL)
                    .filter(is_near)
                    .all(|it| timeline.subject(it) == id)
                && timeline.lines(process, CANDIDACY).any(|it| it >= moment && is_near(&it))
        };
        if (follows || is_candidate()) && !absence.replicas.iter().any(|it| it.server == server) {
            absence.replicas.push(process);
        }
    }
}

/// Finds the moment at which a replica or the master of the absent server lost its connection.
fn add_link_loss(timeline: &Timeline<'_>, absence: &mut Absence<'_>) {
    let directory = &timeline.directory;
    let moment = absence.marked_fail.unwrap_or(absence.first);
    let ms = timeline.ms(moment);
    // The server was still available when it wrote its last line.
    let own = absence.process.and_then(|it| it.lines.iter().copied().rfind(|&line| line < moment));
    let own = absence.began.filter(|_| absence.has_ended).or(own).map(|line| timeline.ms(line));
    let since = own.unwrap_or(ms - DETECTION_MS);
    let master = absence.process.and_then(|it| directory.master_of(timeline, it, moment));
    let is_by_replica = |line: Line| {
        absence.replicas.iter().any(|it| it.server == timeline.server(line))
            && timeline.events[line].role != Some('M')
            && !timeline
                .lines(timeline.process(line), "replica.synced|replica.resumed")
                .any(|it| line < it && it < moment)
    };
    let is_by_master =
        |line: Line| match timeline.value(line, "who").map(|it| directory.at(it, line)) {
            Some(Node::Logged(server)) => Node::Logged(server) == absence.node,
            Some(Node::Id(_) | Node::Address(_) | Node::Unnamed) | None => {
                master == Some(Node::Logged(timeline.server(line)))
            }
        };
    let lines = |ids| timeline.during(since..=ms, ids).filter(|&line| line <= moment);
    let is_refusal = |line: Line| timeline.events[line].line.contains("refused");
    let lost = lines("replica.link-lost").rfind(|&line| is_by_replica(line));
    let refused =
        lines("replica.unreachable").find(|&line| is_by_replica(line) && is_refusal(line));
    absence.refused = refused.or_else(|| refusal(timeline, lost?));
    // A link that broke earlier does not show when the server ended.
    let lost =
        lost.filter(|&it| refused.is_none_or(|refused| refusal(timeline, it) == Some(refused)));
    let link_loss =
        lost.or(refused).or_else(|| lines("master.link-lost").rfind(|&line| is_by_master(line)));
    absence.began = absence.began.or(link_loss);
    let is_by_replica =
        |line: &Line| absence.replicas.iter().any(|it| it.server == timeline.server(*line));
    let link_loss = link_loss.or_else(|| lines(PROMOTION).find(is_by_replica));
    absence.first = absence.first.min(link_loss.unwrap_or(Line::MAX));
}

/// The replica that took over. The evidence is that replica's log, a vote, the old master's log, or
/// the slots being served again during the absence.
fn successor<'t>(
    timeline: &'t Timeline<'t>,
    absence: &Absence<'t>,
    taken: &[Line],
) -> Option<(Node<'t>, Line)> {
    let until = absence.back.map_or(i64::MAX, |back| timeline.ms(back) + REACTION_MS);
    let window = timeline.ms(absence.first)..=until;
    let is_replica =
        |line: Line| absence.replicas.iter().any(|it| it.server == timeline.server(line));
    let mut wins = timeline.during(window.clone(), PROMOTION);
    if let Some(line) = wins.find(|line| !taken.contains(line) && is_replica(*line)) {
        return Some((Node::Logged(timeline.server(line)), line));
    }
    let named = |line: Line| Some(timeline.directory.with_id(timeline.subject(line)?));
    let was_replica = absence.process.and_then(|it| timeline.role(it, absence.first)) == Some('S');
    let served = outage_of(timeline, absence).filter(|_| !was_replica).and_then(Episode::success);
    let served = served.filter(|&ok| absence.back.is_none_or(|back| ok < back));
    let voted = served.and_then(|ok| {
        let ms = timeline.ms(ok);
        let vote = timeline
            .during(ms - 2 * REACTION_MS..=ms, "vote.granted")
            .rfind(|&it| it > absence.first);
        named(vote?)
    });
    let demotion = absence.back.and_then(|back| {
        let ms = timeline.ms(back);
        let mut lines = timeline.during(ms - REACTION_MS..=ms + ELECTION_MS, "follow.slots-lost");
        let line = lines.find(|&it| Node::Logged(timeline.server(it)) == absence.node)?;
        // The server may also have returned as the master, and handed over later.
        let has_served = timeline
            .lines(timeline.process(line), "serving.ok|manual.requested")
            .any(|it| back < it && it < line);
        (timeline.events[line].role != Some('S') && !has_served).then_some(line)
    });
    let name = voted.or_else(|| named(demotion?)).unwrap_or(Node::Unnamed);
    Some((name, served.or(demotion)?))
}

/// The outage that the FAIL caused. A server stops serving as soon as it learns of the FAIL.
fn outage_of<'t>(timeline: &'t Timeline<'t>, absence: &Absence<'_>) -> Option<&'t Episode> {
    let marked_fail = absence.marked_fail?;
    let ms = timeline.ms(marked_fail);
    let mut stops = timeline.during(ms..=ms + REACTION_MS, "serving.fail");
    timeline.episode(stops.find(|&line| {
        let mark = timeline.lines(timeline.process(line), FAIL).rfind(|&it| it < line);
        mark.is_some_and(|it| {
            it >= marked_fail && timeline.subject(it) == timeline.subject(marked_fail)
        })
    })?)
}

fn was_master(timeline: &Timeline<'_>, absence: &Absence<'_>) -> Option<bool> {
    if let Some(known) = absence.successor.map(|_| true).or(absence.is_master) {
        return Some(known);
    }
    if let Some(role) = absence
        .process
        .and_then(|it| timeline.role(it, absence.marked_fail.unwrap_or(absence.first)))
    {
        return Some(role == 'M');
    }
    let cleared = absence.back.map(|line| timeline.events[line].id.as_str());
    let stops_serving = outage_of(timeline, absence).is_some();
    if stops_serving
        || !absence.replicas.is_empty()
        || cleared == Some("failure.forgiven.nobody-served")
    {
        Some(true)
    } else {
        (cleared == Some("failure.forgiven.replica")).then_some(false)
    }
}
