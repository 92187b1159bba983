//! How long were clients not served?
//!
//! A shard is out from the moment its master stops answering, which is one node timeout before any server
//! says CLUSTERDOWN. Both count, as does a master that cannot save, and times that overlap are one outage.

use super::{
    Sentence,
    findings::{Absence, Analysis, failed_saves, has_served, outages},
    render::{Renderer, fix_spacing},
    timeline::{Line, Node, Outcome, Timeline},
};

/// Outages with less time between them are one.
const JOINED_MS: i64 = 1000;

#[derive(Clone, Copy, Debug)]
struct Outage {
    from: Line,
    /// Nothing, if it lasts to the end of the log.
    to: Option<Line>,
    /// Whether it began before its first line, because a server had first to be missed.
    began_earlier: bool,
}

/// The outage that has not ended, or else the longest.
pub(super) fn longest(renderer: &Renderer<'_>, analysis: &Analysis<'_>) -> Option<Sentence> {
    let timeline = renderer.timeline;
    let all = merged(timeline, analysis);
    let last = timeline.events.len().checked_sub(1)?;
    let length = |it: &Outage| timeline.elapsed_ms(it.from, it.to.unwrap_or(last));
    let outage = all.iter().max_by_key(|it| (it.to.is_none(), length(it)))?;
    let (ms, at) = (length(outage)?, |line: Line| timeline.events[line].at.as_str());
    let phrase = match outage.to {
        Some(_) if outage.began_earlier => "outage-at-least",
        Some(_) => "outage-over",
        None if ms < JOINED_MS => "outage-begun",
        None => "outage-open",
    };
    let duration = renderer.duration(ms);
    let (from, to) = (at(outage.from), at(outage.to.unwrap_or(last)));
    let mut parts =
        vec![renderer.format(phrase, &[("from", &from), ("to", &to), ("duration", &duration)])];
    parts.extend(outage.began_earlier.then(|| renderer.text("outage-earlier")));
    parts.extend((all.len() > 1).then(|| renderer.format("outage-others", &[("n", &all.len())])));
    let lines: Vec<Line> = [outage.from].into_iter().chain(outage.to).collect();
    Some(Sentence { text: fix_spacing(&parts.join(" ")), proof: renderer.quotes(&lines) })
}

fn merged(timeline: &Timeline<'_>, analysis: &Analysis<'_>) -> Vec<Outage> {
    let masters = analysis.absences.iter().filter(|it| it.is_master == Some(true));
    let mut all: Vec<Outage> = masters.map(|it| of_master(timeline, it)).collect();
    for episode in outages(timeline) {
        let (from, process) = (episode.first(), timeline.process(episode.first()));
        // What a server that is cut off or has only just started says of the cluster is about itself.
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
            own.to.is_none_or(|to| timeline.ms(next.from) - timeline.ms(to) <= JOINED_MS);
        if is_joined {
            own.to = own.to.zip(next.to).map(|(a, b)| a.max(b));
        }
        is_joined
    });
    all
}

fn of_master(timeline: &Timeline<'_>, absence: &Absence<'_>) -> Outage {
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
