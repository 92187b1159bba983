//! Calculates how long clients were not served.
//!
//! A shard is unavailable from the moment its master stops answering, which is one node timeout
//! before any server says CLUSTERDOWN. Both periods count, as does a master that cannot save.
//! Overlapping periods are one outage.

use super::{
    Sentence,
    findings::{Absence, Analysis, failed_saves, has_served, outages},
    render::{Renderer, fix_spacing},
    timeline::{Line, Node, Outcome, Timeline},
};

/// Outages with less time between them are merged.
const MERGE_MS: i64 = 1000;

#[derive(Clone, Copy, Debug)]
struct Outage {
    from: Line,
    /// `None` if the outage lasts to the end of the log.
    to: Option<Line>,
    /// Whether the outage began before `from`, because the failure first had to be detected.
    began_earlier: bool,
}

/// The outage that has not ended, or else the longest.
pub(super) fn longest(renderer: &Renderer<'_>, analysis: &Analysis<'_>) -> Option<Sentence> {
    let timeline = renderer.timeline;
    let all = merge_outages(timeline, analysis);
    let last = timeline.events.len().checked_sub(1)?;
    let length = |it: &Outage| timeline.elapsed_ms(it.from, it.to.unwrap_or(last));
    let outage = all.iter().max_by_key(|it| (it.to.is_none(), length(it)))?;
    let (ms, at) = (length(outage)?, |line: Line| timeline.events[line].at.as_str());
    let message_id = match outage.to {
        Some(_) if outage.began_earlier => "outage-at-least",
        Some(_) => "outage-over",
        None if ms < MERGE_MS => "outage-begun",
        None => "outage-open",
    };
    let duration = renderer.duration(ms);
    let (from, to) = (at(outage.from), at(outage.to.unwrap_or(last)));
    let mut parts =
        vec![renderer.format(message_id, &[("from", &from), ("to", &to), ("duration", &duration)])];
    parts.extend(outage.began_earlier.then(|| renderer.text("outage-earlier")));
    parts.extend((all.len() > 1).then(|| renderer.format("outage-others", &[("n", &all.len())])));
    let lines: Vec<Line> = [outage.from].into_iter().chain(outage.to).collect();
    Some(Sentence { text: fix_spacing(&parts.join(" ")), proof: renderer.quotes(&lines) })
}

fn merge_outages(timeline: &Timeline<'_>, analysis: &Analysis<'_>) -> Vec<Outage> {
    let masters = analysis.absences.iter().filter(|it| it.is_master == Some(true));
    let mut all: Vec<Outage> = masters.map(|it| master_outage(timeline, it)).collect();
    for episode in outages(timeline) {
        let (from, process) = (episode.first(), timeline.process(episode.first()));
        // The cluster state that an isolated or newly started server reports applies only to that
        // server.
        let is_own = |it: &Absence<'_>| {
            it.node == Node::Logged(process.server)
                && it.back.is_none_or(|back| back > from)
                && episode.success().is_none_or(|end| it.first < end)
        };

        let to = match episode.outcome {
            Outcome::Succeeded(line) => Some(line),
            Outcome::Open => None,
            Outcome::Failed(_) | Outcome::Interrupted | Outcome::Unknown => continue,
        };
        if has_served(timeline, from) && !analysis.absences.iter().any(is_own) {
            // A log that ends early does not make the outage last.
            let to = to.or_else(|| {
                timeline.all("serving.ok|sentinel.switched").find(|&it| it > process.last())
            });
            all.push(Outage { from, to, began_earlier: true });
        }
    }
    let saves = timeline.processes.iter().flat_map(|it| failed_saves(timeline, it));
    all.extend(saves.map(|(from, to)| Outage { from, to, began_earlier: false }));
    all.sort_by_key(|it| it.from);
    all.dedup_by(|next, own| {
        let is_joined =
            own.to.is_none_or(|to| timeline.ms(next.from) - timeline.ms(to) <= MERGE_MS);
        if is_joined {
            own.to = own.to.zip(next.to).map(|(a, b)| a.max(b));
        }
        is_joined
    });
    all
}

fn master_outage(timeline: &Timeline<'_>, absence: &Absence<'_>) -> Outage {
    // A master that has just started waits a moment before it accepts writes.
    let serves = |back: Line| {
        let own = timeline.lines(timeline.process(back), "serving.ok").find(|&line| line > back);
        own.filter(|_| timeline.is(back, "server.ready")).unwrap_or(back)
    };
    let to = absence.successor.map(|(_, line)| line).or(absence.back.map(serves));
    Outage {
        from: absence.began.unwrap_or(absence.first),
        to,
        began_earlier: absence.began.is_none(),
    }
}
