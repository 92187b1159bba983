//! Findings about a server that lost its identity, by starting without its `nodes.conf` or by a
//! reset.

use super::{
    Analysis, Cause, Finding,
    absence::{PROMOTION, new_identity},
    is_member,
};
use crate::diagnose::{logs::timeline::Node, status::State};

pub(super) fn find(analysis: &mut Analysis<'_>) {
    let timeline = analysis.timeline;
    for index in 0..analysis.absences.len() {
        let absence = analysis.absences[index].clone();
        let Some(process) = absence.process.filter(|_| absence.has_ended) else { continue };
        let reset = absence.began.filter(|&line| timeline.is(line, "cluster.reset"));
        let Some(line) = reset.or_else(|| new_identity(timeline, timeline.next(process)?)) else {
            continue;
        };
        let all = timeline.processes_of(process.server);
        let joined = all.flat_map(|it| timeline.lines(it, "serving.ok")).find(|&it| it > line);
        // On Redis the old ID is never marked FAIL, so an operator has to intervene.
        let is_master = absence.is_master == Some(true);
        let (advice, state) = match (is_master && absence.successor.is_none(), joined) {
            (true, _) if absence.replicas.is_empty() => ("check-old-id", State::Unknown),
            (true, _) => ("replace-old-id", State::Down),
            (false, None) => ("rejoin", State::Degraded),
            (false, Some(_)) => ("forget-old-id", State::Up),
        };
        let old = timeline.lines(process, "myself.new|myself.loaded").next();
        let (id, cause) = match (reset, state) {
            (Some(_), State::Down) => ("reset.master", Cause::new("reset-command", [])),
            (Some(_), _) => ("reset", Cause::new("reset-command", [])),
            (None, State::Down) => ("new-id.master", Cause::new("no-nodes-conf", old)),
            (None, _) => ("new-id", Cause::new("no-nodes-conf", old)),
        };
        let finding = Finding::new(id, line, cause).advise([advice]);
        let finding = finding.quote(absence.successor.map(|(_, won)| won));
        analysis.findings.push(finding.with("who", analysis.name(absence.node)).state(state));
        analysis.absences[index].is_reported = true;
        analysis.absences[index].back = joined.filter(|_| state == State::Up);
        analysis.mark_explained(
            absence.first,
            absence.successor.map(|it| it.1.max(line)).or((!is_master).then_some(line)),
        );
    }
    find_without_old_log(analysis);
}

/// The old log was lost with the volume: a new node starts, and another ID answers at a member's address.
fn find_without_old_log(analysis: &mut Analysis<'_>) {
    let timeline = analysis.timeline;
    let new_nodes = timeline.processes.iter().filter(|it| {
        timeline.previous(it).is_none() && !is_member(timeline, it) && timeline.next(it).is_none()
    });
    for new_node in new_nodes {
        let Some(line) = timeline.lines(new_node, "myself.new").next() else { continue };
        // Without a MEET, only members that already know the address connect to a new node.
        let is_met = timeline.lines(new_node, "meet.*").next().is_some();
        let called = timeline.lines(new_node, "master.asked").next();
        let other_id = timeline.all("bus.other-id").find(|&it| it > line);
        let Some(proof) = called.or(other_id).filter(|_| !is_met) else { continue };
        let won = timeline.all(PROMOTION).find(|&it| it > line);
        let is_down = called.is_some() && won.is_none();
        let (id, advice, state) = if is_down {
            ("new-id.master", "replace-old-id", State::Down)
        } else {
            ("new-id", "rejoin", State::Degraded)
        };
        let finding = Finding::new(id, line, Cause::new("no-nodes-conf", [proof])).advise([advice]);
        let name = analysis.name(Node::Logged(new_node.server));
        analysis.findings.push(finding.with("who", name).state(state));
        for absence in
            analysis.absences.iter_mut().filter(|it| it.process.is_none() && it.first <= proof)
        {
            absence.is_reported |= absence.back.is_none_or(|back| back > line);
        }
        analysis.mark_explained(line, won);
    }
}
