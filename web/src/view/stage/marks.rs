//! Draws node decorations: highlight and failure rings, the election timer and votes.

use std::f64::consts::TAU;

use slotscope_core::sim::HostIdx;
use slotscope_tutorial::{Highlight, Layer, Screen as Lesson};
use yew::prelude::*;

use super::{MARKER_RADIUS, ViewContext, beliefs, find_marker_position, sentinels};
use crate::scene::{
    Ballot, ElectionWait, FreeSpace, Halo, NodeGlyph, Rect, Role, VoteState, layout::is_crowded,
};

/// The delay that a full circle of the election timer represents.
const FULL_CIRCLE_MS: f64 = 2000.0;

/// Draws all decorations of a node.
pub(super) fn marks(cx: ViewContext<'_>, n: &NodeGlyph, selected: bool) -> Html {
    let staging = &cx.page.staging;
    let halo = visible_halo(cx, n);
    let wait = n.wait.as_ref().filter(|_| staging.shows(&Layer::Wait));
    // A highlight ring would look like one more pong-age dial.
    let shows_rings = staging.ringed && staging.clocks_of().is_none();
    let highlighted = shows_rings && staging.highlights.contains(&Highlight::Node(n.port));
    let ring = outer_radius(cx, n);
    html! {
        <>
            if n.role == Role::Sentinel {
                if highlighted || selected { { sentinels::ring(n) } }
            } else if (highlighted || selected) && wait.is_none() { <circle class="ring" r={ring.to_string()} /> }
            if let Some(halo) = halo { { failure_ring(n, halo) } }
            if let Some(wait) = wait { { election_timer(n, wait) } }
            { for beliefs::pong_age_dial(cx, n) }
        </>
    }
}

/// The failure reports about a node, if they get a ring.
fn visible_halo<'n>(cx: ViewContext<'_>, n: &'n NodeGlyph) -> Option<&'n Halo> {
    let (scene, staging) = (&cx.run.scene, &cx.page.staging);
    let halo = n.halo.as_ref().filter(|_| staging.shows(&Layer::Halo))?;
    if staging.layers.is_some() {
        // Lessons are about masters failing masters, so a failure ring on a replica would mislead.
        return (n.role != Role::Replica).then_some(halo);
    }
    // A minority suspects everybody on the other side, and nothing ever follows from that.
    let is_near = |voter: &HostIdx| {
        scene.sides.get(usize::from(voter.0)) == scene.sides.get(usize::from(n.host.0))
    };
    let mut near = halo.segments.iter().filter(|(voter, _)| is_near(voter));
    let is_harmless = near.clone().count() >= halo.needed && near.all(|(_, reports)| !reports);
    (halo.closed || scene.viewpoint.is_some() || !is_harmless).then_some(halo)
}

/// Returns a node's radius, including any highlight ring or dial.
pub(super) fn outer_radius(cx: ViewContext<'_>, n: &NodeGlyph) -> f64 {
    let staging = &cx.page.staging;
    let clocked = n.wait.is_some() && staging.shows(&Layer::Wait);
    let ringed = staging.ringed && staging.highlights.contains(&Highlight::Node(n.port));
    let has_ring =
        clocked || ringed || staging.clocks_of().is_some() || cx.run.selected == Some(n.host);
    let has_halo = visible_halo(cx, n).is_some();
    match (has_ring, has_halo) {
        (true, true) => ring_radius(n) + n.position.r * 0.16,
        (false, false) => n.position.r,
        _ => ring_radius(n),
    }
}

/// The radius of a ring that clears a node's outline.
fn ring_radius(n: &NodeGlyph) -> f64 {
    n.position.r * if n.role == Role::Replica { 1.45 } else { 1.19 }
}

/// Returns the SVG path of a clockwise arc. `from` and `to` are fractions of a turn from twelve
/// o'clock.
pub(super) fn arc(r: f64, from: f64, to: f64) -> String {
    let point = |part: f64| {
        let angle = (part - 0.25) * TAU;
        (r * angle.cos(), r * angle.sin())
    };
    let ((x1, y1), (x2, y2)) = (point(from), point(to));
    let large = u8::from(to - from > 0.5);
    format!("M{x1:.2} {y1:.2}A{r:.2} {r:.2} 0 {large} 1 {x2:.2} {y2:.2}")
}

/// Draws the failure ring: one segment per voter, filled if that voter suspects the node. The ring
/// closes on FAIL.
fn failure_ring(n: &NodeGlyph, halo: &Halo) -> Html {
    let r = ring_radius(n);
    let of = f64::from(u32::try_from(halo.segments.len().max(1)).unwrap_or(1));
    let pieces = (0_u32..).zip(&halo.segments).map(|(i, (_, filled))| {
        let (from, to) = ((f64::from(i) + 0.06) / of, (f64::from(i) + 0.94) / of);
        html! { <path class={if *filled { "failure-ring" } else { "failure-ring open" }} d={arc(r, from, to)} /> }
    });
    let badge = r * 0.72;
    // The closed ring follows the node's outline.
    let half = n.position.r * 1.19;
    let corner = if n.role == Role::Replica { half * 0.4 } else { half };
    html! {
        <g
            data-testid="halo"
            data-node={n.port.to_string()}
            data-filled={halo.filled().to_string()}
            data-of={halo.segments.len().to_string()}
            data-needed={halo.needed.to_string()}
            data-closed={halo.closed.to_string()}
        >
            if halo.closed {
                <rect class="failure-ring" x={(-half).to_string()} y={(-half).to_string()} width={(2.0 * half).to_string()} height={(2.0 * half).to_string()} rx={corner.to_string()} />
                <g class="badge" transform={format!("translate({badge:.1} {:.1})", -badge)}>
                    <circle r="13" /><path d="M-4.5-4.5l9 9M4.5-4.5l-9 9" />
                </g>
            } else {
                { for pieces }
            }
        </g>
    }
}

/// Draws a replica's election delay as a dial, with a vote request icon at the end.
fn election_timer(n: &NodeGlyph, wait: &ElectionWait) -> Html {
    let r = ring_radius(n);
    let ms = |ms: u64| f64::from(u32::try_from(ms).unwrap_or(u32::MAX));
    let total = (ms(wait.total_ms) / FULL_CIRCLE_MS).min(0.98);
    let elapsed = (ms(wait.total_ms - wait.left_ms.min(wait.total_ms)) / FULL_CIRCLE_MS).min(total);
    let angle = (total - 0.25) * TAU;
    let (x, y) = (r * angle.cos(), r * angle.sin());
    let size = (n.position.r / 43.0).max(0.75);
    html! {
        <g data-testid="wait" data-node={n.port.to_string()} data-total-ms={wait.total_ms.to_string()}>
            <path class="clock" d={arc(r, 0.0, total)} />
            if elapsed > 0.001 { <path class="clock gone" d={arc(r, 0.0, elapsed)} /> }
            <g
                class={if wait.asked { "vote-request" } else { "vote-request later" }}
                transform={format!("translate({x:.1} {y:.1}) scale({size:.2})")}
            ><rect x="-13" y="-13" width="26" height="26" rx="4" /><text dy="0.35em">{ "?" }</text></g>
        </g>
    }
}

/// The size of a PING in the replication stream. A replica that lags by no more has all the data.
const REPLICATED_PING_BYTES: u64 = 14;

/// Returns a replica's offset as a fraction of the highest offset in its shard, including stopped
/// nodes.
pub(super) fn replicated_fraction(cx: ViewContext<'_>, n: &NodeGlyph) -> f64 {
    let offset_of =
        |n: &NodeGlyph| cx.run.picture.hosts.get(usize::from(n.host.0)).map(|h| h.offset);
    let shard = cx.run.scene.nodes.iter().filter(|peer| peer.shard == n.shard);
    // Without writes, only heartbeats are replicated, so a lagging replica lacks no data.
    let has_keys =
        |peer: &NodeGlyph| cx.run.picture.view(peer.host).is_some_and(|view| view.keys > 0);
    if !shard.clone().any(has_keys) {
        return 1.0;
    }
    if n.up && !has_keys(n) {
        return 0.0;
    }
    // A restarted master resets its offset, so the replica's lag is unknown.
    if n.repl.is_some_and(|repl| !repl.comparable) {
        let is_empty =
            n.master.and_then(|host| cx.run.picture.view(host)).is_some_and(|view| view.keys == 0);
        return if is_empty { 1.0 } else { 0.5 };
    }
    let max_offset = shard.filter_map(offset_of).max().filter(|max_offset| *max_offset > 0);
    let Some((have, max_offset)) = offset_of(n).zip(max_offset) else { return 1.0 };
    if max_offset.saturating_sub(have) <= REPLICATED_PING_BYTES {
        return 1.0;
    }
    let ratio = |n: u64| f64::from(u32::try_from(n).unwrap_or(u32::MAX));
    ratio(have) / ratio(max_offset)
}

/// Whether a node covers the midpoint of two points.
fn is_between(cx: ViewContext<'_>, from: (f64, f64), to: (f64, f64)) -> bool {
    let middle = (f64::midpoint(from.0, to.0), f64::midpoint(from.1, to.1));
    cx.run.scene.nodes.iter().any(|n| {
        let (x, y) = n.position.centre();
        (x - middle.0).hypot(y - middle.1) < n.position.r
    })
}

/// Draws the replies to a candidate's vote request: a line with a marker from each voter.
pub(super) fn votes(cx: ViewContext<'_>, n: &NodeGlyph, space: &mut FreeSpace) -> Option<Html> {
    let tries = |screen: &Lesson| screen.checks.iter().any(|check| check.album);
    let again = cx.page.lesson.screen().is_some_and(tries) && cx.page.staging.layers.is_some();
    let is_new = |ballot: &&Ballot| !again || ballot.asked > cx.page.staging.since;
    let ballot = n.ballot.as_ref().filter(is_new)?;
    let (x, y) = n.position.centre();
    let is_crowd = is_crowded(cx.run.scene.nodes.len());
    // Marker positions so far, to avoid overlaps.
    let mut taken: Vec<(f64, f64)> = Vec::new();
    let answers = ballot.boxes.iter().filter_map(|(voter, answer)| {
        let voter = cx.run.scene.node(*voter).filter(|voter| voter.up && voter.is_shown())?;
        let (from_x, from_y) = voter.position.centre();
        let straight = format!("M{from_x:.1} {from_y:.1}L{x:.1} {y:.1}");
        let (vote_path, (mark_x, mark_y)) = if is_crowd {
            // So many lines would hide the servers, so the answer is shown at the voter.
            (String::new(), (from_x + voter.position.r * 1.2, from_y - voter.position.r * 0.9))
        } else if n.role == Role::Sentinel {
            // Keep the marker near the voter. At the midpoint it would overlap the links between
            // servers.
            (straight, (from_x + (x - from_x) * 0.3, from_y + (y - from_y) * 0.3))
        } else if cx.run.scene.sentinel_side.is_some() && is_between(cx, (from_x, from_y), (x, y)) {
            // In a row of three, arc over the middle node, or the vote would appear to be for that
            // node.
            let (middle, top) = ((from_x + x) / 2.0, from_y.min(y) - (x - from_x).abs() * 0.4);
            let vote_path = format!("M{from_x:.1} {from_y:.1}Q{middle:.1} {top:.1} {x:.1} {y:.1}");
            (vote_path, (from_x + (x - from_x) * 0.25, from_y + (top - from_y) * 0.375))
        } else {
            (straight, find_marker_position(cx, voter, n, &taken))
        };
        // Curve around a failed master, or the vote would appear to come from it.
        let may_curve = !is_crowd && n.role != Role::Sentinel;
        let detour =
            may_curve.then(|| crate::scene::arc::detour(&cx.run.scene, voter, n)).flatten();
        let (vote_path, (mark_x, mark_y)) = detour.unwrap_or((vote_path, (mark_x, mark_y)));
        let (mark, class) = match answer {
            VoteState::Open | VoteState::Silent => return None,
            // The winner stops counting, but the remaining votes were still granted.
            VoteState::Given if n.role == Role::Voter => ("M-7 1l5 5L8-7", "vote"),
            VoteState::Given => ("M-7 1l5 5L8-7", "vote given"),
            VoteState::Counted => ("M-7 1l5 5L8-7", "vote"),
            // A master refuses by not replying. A sentinel replies with the candidate it voted for.
            VoteState::Refused(_) if n.role != Role::Sentinel => {
                ("M-7 0h.1M0 0h.1M7 0h.1", "vote silent")
            }
            VoteState::Refused(_) => ("M-6 -6l12 12M6 -6l-12 12", "vote refused"),
        };
        taken.push((mark_x, mark_y));
        if !is_crowd {
            space.avoid_line((from_x, from_y), (mark_x, mark_y));
            space.avoid_line((mark_x, mark_y), (x, y));
        }
        space.take(Rect::centred((mark_x, mark_y), (MARKER_RADIUS * 1.5, MARKER_RADIUS * 1.5)));
        Some(html! {
            <g {class}>
                <path class="vote-line" d={vote_path} />
                <g transform={format!("translate({:.1} {:.1})", mark_x, mark_y)}>
                    <rect x="-15" y="-15" width="30" height="30" rx="6" /><path d={mark} />
                </g>
            </g>
        })
    });
    Some(html! {
        <g
            class="ballot"
            data-testid="ballot"
            data-node={n.port.to_string()}
            data-votes={ballot.votes().to_string()}
            data-of={ballot.boxes.len().to_string()}
            data-needed={ballot.needed.to_string()}
            data-epoch={ballot.epoch.to_string()}
        >{ for answers }</g>
    })
}
