//! Draws node decorations: highlight and failure rings, the election timer, votes and labels.

use std::f64::consts::TAU;

use slotscope_tutorial::{Highlight, Layer, Screen as Lesson};
use yew::prelude::*;

use super::{
    ViewContext, applications, beliefs, find_marker_position, node_position, sentinels,
    slot_migration,
};
use crate::{
    model::{Route, has_no_peers},
    scene::{
        Ballot, ElectionWait, Halo, NodeGlyph, Role, VoteState, id_of,
        layout::{Circle, DESKTOP, Frame, is_crowded},
    },
    t,
};

/// The delay that a full circle of the election timer represents.
const FULL_CIRCLE_MS: f64 = 2000.0;

/// Shorter election delays get no label: the replica was told to start at once.
const WAIT_MIN_MS: u64 = 50;

/// Draws all decorations of a node.
pub(super) fn marks(cx: ViewContext<'_>, n: &NodeGlyph, selected: bool) -> Html {
    let staging = &cx.page.staging;
    // Lessons are about masters failing masters, so a failure ring on a replica would mislead.
    let shows_failure_ring = staging.layers.is_none() || n.role != Role::Replica;
    let halo = n.halo.as_ref().filter(|_| shows_failure_ring && staging.shows(&Layer::Halo));
    let wait = n.wait.as_ref().filter(|_| staging.shows(&Layer::Wait));
    // A highlight ring would look like one more pong-age dial.
    let shows_rings = staging.ringed && staging.clocks_of().is_none();
    let highlighted = shows_rings && staging.highlights.contains(&Highlight::Node(n.port));
    let ring = if n.role == Role::Replica { n.position.r * 1.53 } else { n.position.r * 1.2 };
    // Leave room for the failure ring.
    let ring = if halo.is_some() { ring + 10.0 } else { ring };
    html! {
        <>
            if n.role == Role::Sentinel {
                if highlighted || selected { { sentinels::ring(n) } }
            } else if (highlighted || selected) && wait.is_none() { <circle class="ring" r={ring.to_string()} /> }
            if let Some(halo) = halo { { failure_ring(n, halo) } }
            if let Some(wait) = wait { { election_timer(n, wait, &cx.run.scene.frame) } }
            { for beliefs::pong_age_dial(cx, n) }
            { node_labels(cx, n, wait) }
        </>
    }
}

/// Returns a node's radius, including any highlight ring or dial.
pub(super) fn outer_radius(cx: ViewContext<'_>, n: &NodeGlyph) -> f64 {
    let staging = &cx.page.staging;
    let clocked = n.wait.is_some() && staging.shows(&Layer::Wait);
    let ringed = staging.ringed && staging.highlights.contains(&Highlight::Node(n.port));
    match (clocked || ringed || staging.clocks_of().is_some(), n.role) {
        (true, Role::Replica) => n.position.r * 1.53,
        (true, _) => n.position.r * 1.2,
        (false, _) => n.position.r,
    }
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
    let r = n.position.r * 1.18;
    let of = f64::from(u32::try_from(halo.segments.len().max(1)).unwrap_or(1));
    let pieces = (0_u32..).zip(&halo.segments).map(|(i, (_, filled))| {
        let (from, to) = (f64::from(i) / of + 0.02, (f64::from(i) + 1.0) / of - 0.02);
        html! { <path class={if *filled { "failure-ring" } else { "failure-ring open" }} d={arc(r, from, to)} /> }
    });
    let badge = n.position.r * 0.85;
    // A replaced master on the left has its successor and that node's reply at its upper right, so
    // mirror the badge.
    let is_left = n.position.circle == Circle::Outer && n.position.angle.cos() < -0.3;
    let badge_x = if is_left { -badge } else { badge };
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
                <circle class="failure-ring" r={r.to_string()} />
                <g class="badge" transform={format!("translate({badge_x:.1} {:.1})", -badge)}>
                    <circle r="13" /><path d="M-4.5-4.5l9 9M4.5-4.5l-9 9" />
                </g>
            } else {
                { for pieces }
            }
        </g>
    }
}

/// Draws a replica's election delay as a dial, with a vote request icon at the end.
fn election_timer(n: &NodeGlyph, wait: &ElectionWait, frame: &Frame) -> Html {
    let r = n.position.r * 1.53;
    let ms = |ms: u64| f64::from(u32::try_from(ms).unwrap_or(u32::MAX));
    let total = (ms(wait.total_ms) / FULL_CIRCLE_MS).min(0.98);
    let elapsed = (ms(wait.total_ms - wait.left_ms.min(wait.total_ms)) / FULL_CIRCLE_MS).min(total);
    // With no delay the icon is at twelve o'clock. Move it aside if it would overlap the slot
    // ruler.
    let (_, top, _, height) = frame.ruler;
    let overlaps_ruler = n.position.y - r - 22.0 < top + height;
    let angle = (if overlaps_ruler { total.max(0.17) } else { total } - 0.25) * TAU;
    let (x, y) = (r * angle.cos(), r * angle.sin());
    // Scale with the font, or on a phone the icon covers the next replica's labels.
    let size = (frame.font_size / DESKTOP.font_size).min(1.0);
    html! {
        <g data-testid="wait" data-node={n.port.to_string()} data-total-ms={wait.total_ms.to_string()}>
            <path class="clock" d={arc(r, 0.0, total)} />
            if elapsed > 0.001 { <path class="clock gone" d={arc(r, 0.0, elapsed)} /> }
            <g
                class={if wait.asked { "vote-request" } else { "vote-request later" }}
                transform={format!("translate({x:.1} {y:.1}) scale({size:.2})")}
            ><rect x="-13" y="-13" width="26" height="26" rx="4" /><text y="5.5">{ "?" }</text></g>
        </g>
    }
}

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
    // A restarted master resets its offset, so the replica's lag is unknown.
    if n.repl.is_some_and(|repl| !repl.comparable) {
        let is_empty =
            n.master.and_then(|host| cx.run.picture.view(host)).is_some_and(|view| view.keys == 0);
        return if is_empty { 1.0 } else { 0.5 };
    }
    let max_offset = shard.filter_map(offset_of).max().filter(|max_offset| *max_offset > 0);
    let Some((have, max_offset)) = offset_of(n).zip(max_offset) else { return 1.0 };
    let ratio = |n: u64| f64::from(u32::try_from(n).unwrap_or(u32::MAX));
    ratio(have) / ratio(max_offset)
}

/// Returns a replica's offset if the replica is highlighted and some replica in its shard lags.
fn displayed_offset(cx: ViewContext<'_>, n: &NodeGlyph) -> Option<u64> {
    let (scene, staging) = (&cx.run.scene, &cx.page.staging);
    let lags = |peer: &NodeGlyph| {
        peer.shard == n.shard && peer.repl.is_some() && replicated_fraction(cx, peer) < 0.98
    };
    // An offset is only meaningful next to another one.
    let is_compared = |peer: &NodeGlyph| {
        let is_highlighted = staging.highlights.contains(&Highlight::Node(peer.port));
        peer.host != n.host && peer.shard == n.shard && peer.repl.is_some() && is_highlighted
    };
    let is_shown = staging.highlights.contains(&Highlight::Node(n.port))
        && scene.nodes.iter().any(is_compared)
        && staging.key().is_none()
        && staging.shows(&Layer::App)
        && !staging.shows(&Layer::Lost)
        && !beliefs::is_inbound_cut(cx, n.host)
        // In the Sentinel comparison, only a large stage has room for the label.
        && !(staging.sparse && scene.sentinel_side.is_some());
    n.repl.filter(|_| is_shown && scene.nodes.iter().any(lags)).map(|repl| repl.offset)
}

/// The ports of the nodes that this one knows, if there are any.
fn known_peers_label(cx: ViewContext<'_>, n: &NodeGlyph) -> Option<Html> {
    let picture = &cx.run.picture;
    let id = id_of(picture, n.host);
    let peers = &picture.view(n.host)?.peers;
    let others = peers.iter().filter(|peer| Some(peer.id) != id && !peer.handshake);
    let mut ports: Vec<String> = others.map(|peer| picture.name(peer.id)).collect();
    ports.sort_unstable();
    let text = t!(cx.messages, "knows", ports = ports.join(" "));
    (!ports.is_empty()).then(|| html! { <tspan class="unit">{ text }</tspan> })
}

/// Draws a node's labels, stacked below or beside it.
fn node_labels(cx: ViewContext<'_>, n: &NodeGlyph, wait: Option<&ElectionWait>) -> Html {
    let (page, staging, w) = (cx.page, &cx.page.staging, cx.messages);
    let mut lines: Vec<Html> = Vec::new();
    let number = |n: String, unit: String| {
        html! { <><tspan class="number">{ n }</tspan><tspan class="unit" dx="5">{ unit }</tspan></> }
    };
    if let Some(wait) = wait.filter(|wait| wait.total_ms >= WAIT_MIN_MS) {
        lines.push(number(wait.total_ms.to_string(), t!(w, "ms")));
    } else if let Some(offset) = displayed_offset(cx, n) {
        lines.push(number(offset.to_string(), t!(w, "bytes")));
    }
    if staging.shows(&Layer::Ports) {
        let locked = cx.run.scene.sides.get(usize::from(n.host.0)).is_some_and(|side| *side > 1);
        lines.push(html! {
            <>
                <tspan class="unit">{ t!(w, "bus-port") }{ " " }</tspan>
                <tspan class={if locked { "number trouble" } else { "number" }}>{ n.port + 10_000 }</tspan>
                if locked { <tspan class="trouble">{ " " }{ t!(w, "closed") }</tspan> }
            </>
        });
    }
    if staging.shows(&Layer::Names) {
        lines.extend(known_peers_label(cx, n));
    }
    lines.extend(slot_migration::label_lines(cx, n.host));
    lines.extend(version_label(cx, n));
    lines.extend(key_count(cx, n).map(|(n, unit)| number(n, unit)));
    if let Some((_, value)) = cx.run.details.values.iter().find(|(host, _)| *host == n.host) {
        let key = staging.key().unwrap_or_default();
        lines.push(html! {
            <><tspan class="unit">{ key }{ " = " }</tspan><tspan class="number">{ value }</tspan></>
        });
    }
    let leads = n.role == Role::Sentinel && n.ballot.as_ref().is_some_and(|ballot| ballot.won);
    if leads && staging.shows(&Layer::Ballot) && !staging.sparse {
        lines.push(html! { <tspan class="unit">{ t!(w, "leader") }</tspan> });
    }
    let beliefs = beliefs::label_lines(cx, n);
    let has_view_labels = !beliefs.is_empty();
    let names = address_lines(cx, n);
    lines.extend(beliefs);
    if let Some(seen) = beliefs::observer_labels(cx, n) {
        lines.extend(seen);
    } else if page.route.shows_all() {
        let texts = names.iter().cloned().chain(caption(cx, n));
        lines.extend(texts.map(|text| html! { <tspan class="unit">{ text }</tspan> }));
    } else if !n.up && has_room_below(cx, n) {
        // Without this label, a stopped node looks like a dimmed one.
        lines.push(html! { <tspan class="unit">{ down_label(cx) }</tspan> });
    }
    let size = cx.run.scene.frame.font_size;
    // Leave room for a failure ring, selection ring or dial.
    let is_ringed = (n.halo.is_some() && staging.shows(&Layer::Halo))
        || cx.run.selected == Some(n.host)
        || staging.clocks_of().is_some();
    let from = outer_radius(cx, n) + size * if is_ringed && wait.is_none() { 1.9 } else { 1.25 };
    // A node above a master has no room below, so its labels go to the side.
    let is_above = n.position.circle == Circle::Outer && n.position.angle.sin() < -0.5;
    let in_lab = page.route.shows_all();
    // The same goes for a node just above the clients.
    let overlaps_clients =
        n.position.y + from > cx.run.scene.frame.app_row.0 - applications::HALF_HEIGHT;
    // On a projector, the top master's labels would overlap a cut link and crowd another master.
    let is_top = has_view_labels && page.settings.is_projected() && n.position.angle.sin() < -0.9;
    if overlaps_clients || is_top || (is_above && (in_lab || n.master.is_some())) {
        let margin = if wait.is_some() || is_ringed { 1.2 } else { 0.5 };
        let (x, y) = (outer_radius(cx, n) + size * margin, size * 0.3);
        // Place the labels toward the center, so that the window does not clip them.
        let (x, align) = if overlaps_clients && n.position.angle.cos() > 0.0 {
            (-x, "left")
        } else {
            (x, "beside")
        };
        let lines = (0_u32..).zip(lines).map(|(at, line)| {
            html! { <text class={classes!("below", align)} x={x.to_string()} y={(y + f64::from(at) * size * 1.15).to_string()}>{ line }</text> }
        });
        return html! { <>{ for lines }</> };
    }
    // A master at the side has its replica below it, so shift its labels toward the center.
    let (side, low) = (n.position.angle.cos(), n.position.angle.sin());
    let is_long = has_view_labels || !names.is_empty();
    let is_obscured = caption(cx, n).is_some_and(|text| is_covered(cx, n, from, &text));
    let is_shifted = n.position.circle == Circle::Inner
        && low > 0.3
        && (is_obscured || (side.abs() > 0.3 && is_long));
    let (x, align) = match (is_shifted, side < 0.0) {
        (false, _) => (0.0, ""),
        (true, true) => (-n.position.r * 0.4, "right"),
        (true, false) => (n.position.r * 0.4, "left"),
    };
    let lines = (0_u32..).zip(lines).map(|(at, line)| {
        html! { <text class={classes!("below", align)} x={x.to_string()} y={(from + f64::from(at) * size * 1.15).to_string()}>{ line }</text> }
    });
    html! { <>{ for lines }</> }
}

/// Whether a lesson has room for another label below a node. A cut marker may be in the way.
fn has_room_below(cx: ViewContext<'_>, n: &NodeGlyph) -> bool {
    let (scene, staging) = (&cx.run.scene, &cx.page.staging);
    (!staging.sparse || staging.shows(&Layer::Names))
        && scene.two_machines.is_none()
        && scene.sentinel_side.is_none()
        && scene.cuts.iter().all(|(from, to)| ![*from, *to].contains(&n.host))
}

/// Whether another node would cover `text` centered below `n`.
fn is_covered(cx: ViewContext<'_>, n: &NodeGlyph, below: f64, text: &str) -> bool {
    let letters = text.chars().map(|letter| if letter.is_ascii() { 0.21 } else { 0.38 });
    let half = letters.sum::<f64>() * cx.run.scene.frame.font_size;
    cx.run.scene.nodes.iter().any(|other| {
        let reach = other.position.r * 1.18;
        other.host != n.host
            && (other.position.x - n.position.x).abs() < reach + half
            && (other.position.y - n.position.y - below).abs() < reach
    })
}

/// Returns the software version label, which goes up by one with each restart.
fn version_label(cx: ViewContext<'_>, n: &NodeGlyph) -> Option<Html> {
    let (_, restarts) = cx.run.details.restarts.iter().find(|(host, _)| *host == n.host)?;
    let class = if *restarts > 0 { "number new" } else { "number" };
    Some(html! {
        <>
            <tspan class="unit">{ t!(cx.messages, "version") }{ " " }</tspan>
            <tspan {class}>{ restarts + 1 }</tspan>
        </>
    })
}

/// Returns a node's key count and the localized unit.
fn key_count(cx: ViewContext<'_>, n: &NodeGlyph) -> Option<(String, String)> {
    let view =
        cx.run.picture.view(n.host).filter(|_| n.up && cx.page.staging.shows(&Layer::Keys))?;
    Some((view.keys.to_string(), t!(cx.messages, "keys-unit", n = view.keys)))
}

/// Returns the user's own address for a node, if any, as separate host and port lines.
fn address_lines(cx: ViewContext<'_>, n: &NodeGlyph) -> Vec<String> {
    // A crowded stage has no room. The node's card still shows the address.
    let host = cx.run.picture.hosts.get(usize::from(n.host.0));
    let host = host.filter(|_| !is_crowded(cx.run.scene.nodes.len()));
    let name = host.and_then(|host| host.runs.own_name());
    name.map(|name| name.splitn(2, ':').map(Into::into).collect()).unwrap_or_default()
}

/// Returns the label for a node that is down. In an attached cluster, a stopped node cannot be
/// distinguished from an unreachable one.
pub(super) fn down_label(cx: ViewContext<'_>) -> String {
    match cx.page.route {
        Route::Attach => t!(cx.messages, "caption-silent"),
        _ => t!(cx.messages, "caption-stopped"),
    }
}

/// Returns a short status label for a node in the lab, unless the node is working normally.
fn caption(cx: ViewContext<'_>, n: &NodeGlyph) -> Option<String> {
    let (page, w) = (cx.page, cx.messages);
    if !n.up {
        Some(down_label(cx))
    } else if n.frozen {
        Some(t!(w, "caption-frozen"))
    } else if n.refuses_clients
        && n.role == Role::Voter
        && !page.settings.is_projected()
        // On a phone, the status line reports this once for all nodes.
        && !(page.settings.narrow && cx.run.scene.is_cluster_down())
    {
        Some(t!(w, "caption-lid"))
    } else if n.role == Role::Empty && cx.run.scene.voters > 0 {
        let outside = has_no_peers(&cx.run.picture, n.host);
        Some(if outside { t!(w, "caption-outside") } else { t!(w, "caption-empty") })
    } else {
        None
    }
}

/// Whether a node covers the midpoint of two points.
fn is_between(cx: ViewContext<'_>, from: (f64, f64), to: (f64, f64)) -> bool {
    let middle = (f64::midpoint(from.0, to.0), f64::midpoint(from.1, to.1));
    cx.run.scene.nodes.iter().any(|n| {
        let (x, y) = node_position(cx, n);
        (x - middle.0).hypot(y - middle.1) < n.position.r
    })
}

/// Draws the replies to a candidate's vote request: a line with a marker from each voter.
pub(super) fn votes(cx: ViewContext<'_>, n: &NodeGlyph) -> Option<Html> {
    let tries = |screen: &Lesson| screen.checks.iter().any(|check| check.album);
    let again = cx.page.lesson.screen().is_some_and(tries) && cx.page.staging.layers.is_some();
    let is_new = |ballot: &&Ballot| !again || ballot.asked > cx.page.staging.since;
    let ballot = n.ballot.as_ref().filter(is_new)?;
    let (x, y) = node_position(cx, n);
    // Marker positions so far, to avoid overlaps.
    let mut taken: Vec<(f64, f64)> = Vec::new();
    let answers = ballot.boxes.iter().filter_map(|(voter, answer)| {
        let voter = cx.run.scene.node(*voter).filter(|voter| voter.up)?;
        let (from_x, from_y) = node_position(cx, voter);
        let straight = format!("M{from_x:.1} {from_y:.1}L{x:.1} {y:.1}");
        let (vote_path, (mark_x, mark_y)) = if n.role == Role::Sentinel {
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
        let detour =
            crate::scene::arc::detour(&cx.run.scene, voter, n).filter(|_| n.role != Role::Sentinel);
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
