//! Chooses the labels of each server, and draws them where there is room.

use slotscope_tutorial::{Highlight, Layer};
use yew::prelude::*;

use super::{
    ViewContext, beliefs,
    marks::replicated_fraction,
    node,
    partition::Partition,
    slot_migration,
    text::{self, Line, Style},
};
use crate::{
    model::{Route, has_no_peers},
    scene::{FreeSpace, NodeGlyph, Rect, Role, id_of, layout::is_crowded},
    t,
};

/// Shorter election delays get no label: the replica was told to start at once.
const WAIT_MIN_MS: u64 = 50;

/// Draws the labels of a server. If they do not fit, they are wrapped, and then the status is left
/// out, which the server's shape and title show too.
pub(super) fn labels(
    cx: ViewContext<'_>,
    n: &NodeGlyph,
    partition: Option<&Partition>,
    space: &mut FreeSpace,
) -> Option<Html> {
    let frame = &cx.run.scene.frame;
    let mut lines = lesson_lines(cx, n);
    let is_optional = cx.page.route.shows_all() || is_crowded(cx.run.scene.nodes.len());
    let required = if is_optional { 0 } else { lines.len() };
    let side = partition.and_then(|partition| partition.further_side(n));
    lines.extend(
        side.map(|side| {
            Line::new(Style::Alarm, t!(cx.messages, "stage-side", n = usize::from(side)))
        }),
    );
    lines.extend(status_lines(cx, n));
    let (subject, centre) = (node::extent(cx, n), n.position.centre());
    let wrapped = |count: usize, ems: f64| -> Vec<Line> {
        lines[..count].iter().flat_map(|line| line.wrap(frame, ems * frame.label_size())).collect()
    };
    // A label that is nearer to another server would seem to describe that one.
    let is_unambiguous = |place: &Rect| {
        let distance = |point| place.distance_to(point);
        let mut others = cx.run.scene.layout.places.iter();
        others.all(|(_, at)| {
            distance(*at) > distance(centre) * if cx.run.scene.layout.has_rows { 0.8 } else { 0.95 }
        })
    };
    let mut forms = (required.max(1)..=lines.len())
        .rev()
        .flat_map(|count| [14.0, 7.5, 4.0].map(|ems| (count, ems)));
    let fitting = forms.find_map(|(count, ems)| {
        let form = wrapped(count, ems);
        let candidates = space.around(subject, text::size(frame, &form));
        Some((space.place(candidates.into_iter().filter(is_unambiguous))?, form))
    });
    let (place, form) = fitting.or_else(|| {
        let form = Some(wrapped(required, 7.5)).filter(|form| !form.is_empty())?;
        Some((space.force(space.around(subject, text::size(frame, &form)))?, form))
    })?;
    Some(html! {
        <g key={n.port} class={classes!(node::dim_class(cx, n))} data-testid="node-label" data-port={n.port.to_string()}>
            { for leader_line(cx, n, place) }
            { text::draw(frame, &form, place, centre.0) }
        </g>
    })
}

/// Joins a label to its server if another server is about as near.
pub(super) fn leader_line(cx: ViewContext<'_>, n: &NodeGlyph, label: Rect) -> Option<Html> {
    let gap = |node: &NodeGlyph| label.distance_to(node.position.centre()) - node.position.r;
    let mut others =
        cx.run.scene.nodes.iter().filter(|other| other.host != n.host && other.is_shown());
    if !others.any(|other| gap(other) < gap(n) + n.position.r * 0.6) {
        return None;
    }
    let (x, y) = n.position.centre();
    let (from_x, from_y) = label.nearest_to((x, y));
    let part = n.position.r * 0.85 / label.distance_to((x, y)).max(1.0);
    let (to_x, to_y) = (x + (from_x - x) * part, y + (from_y - y) * part);
    Some(
        html! { <path class="stage-leader" d={format!("M{from_x:.1} {from_y:.1}L{to_x:.1} {to_y:.1}")} /> },
    )
}

/// In the Lab, says "master" or "replica" next to a server that has no other label, if there is room.
pub(super) fn role_label(
    cx: ViewContext<'_>,
    n: &NodeGlyph,
    space: &mut FreeSpace,
) -> Option<Html> {
    let scene = &cx.run.scene;
    let is_wanted = cx.page.route.shows_all() && !is_crowded(scene.nodes.len());
    if !is_wanted || !status_lines(cx, n).is_empty() || !lesson_lines(cx, n).is_empty() {
        return None;
    }
    let lines = [Line::plain(match n.role {
        Role::Voter | Role::Standalone => t!(cx.messages, "figure-master"),
        Role::Replica => t!(cx.messages, "figure-replica"),
        Role::Empty | Role::Sentinel => return None,
    })];
    // In rows, only the place below a server clearly belongs to it.
    let sides = if scene.layout.has_rows { 1 } else { 4 };
    let candidates = space.around(node::extent(cx, n), text::size(&scene.frame, &lines));
    let place = space.place(candidates.into_iter().take(sides))?;
    Some(html! { <g key={n.port}>{ text::draw(&scene.frame, &lines, place, n.position.x) }</g> })
}

/// The values that the visible layers show for a server.
fn lesson_lines(cx: ViewContext<'_>, n: &NodeGlyph) -> Vec<Line> {
    let (staging, details, w) = (&cx.page.staging, &cx.run.details, cx.messages);
    let mut lines = Vec::new();
    let amount = |n: String, unit: String| Line::new(Style::Number, n).then(Style::Plain, unit);
    let is_decided = cx.run.scene.nodes.iter().any(|other| {
        other.shard == n.shard && other.ballot.as_ref().is_some_and(|ballot| ballot.won)
    });
    if let Some(wait) = n
        .wait
        .filter(|wait| staging.shows(&Layer::Wait) && wait.total_ms >= WAIT_MIN_MS && !is_decided)
    {
        lines.push(amount(wait.total_ms.to_string(), t!(w, "ms")));
        lines.extend((!staging.sparse).then(|| Line::plain(t!(w, "stage-election-delay"))));
    } else if let Some(offset) = displayed_offset(cx, n) {
        lines.push(Line::plain(t!(w, "stage-offset")).then(Style::Number, offset));
    }
    if staging.shows(&Layer::Ports) {
        let is_closed = cx.run.scene.sides.get(usize::from(n.host.0)).is_some_and(|side| *side > 1);
        let port = Line::plain(t!(w, "bus-port")).then(Style::Number, u32::from(n.port) + 10_000);
        lines.push(if is_closed { port.then(Style::Alarm, t!(w, "closed")) } else { port });
    }
    if staging.shows(&Layer::Names) {
        lines.extend(known_peers(cx, n));
    }
    lines.extend(slot_migration::label_lines(cx, n.host));
    // The software version goes up by one with each restart.
    if let Some((_, restarts)) = details.restarts.iter().find(|(host, _)| *host == n.host) {
        lines.push(Line::plain(t!(w, "version")).then(Style::Number, restarts + 1));
    }
    if let Some(view) = cx.run.picture.view(n.host).filter(|_| n.up && staging.shows(&Layer::Keys))
    {
        lines.push(amount(view.keys.to_string(), t!(w, "keys-unit", n = view.keys)));
    }
    if let Some((_, value)) = details.values.iter().find(|(host, _)| *host == n.host) {
        let key = staging.key().unwrap_or_default();
        lines.push(Line::plain(format!("{key} =")).then(Style::Number, value));
    }
    lines.extend(beliefs::label_lines(cx, n));
    lines
}

/// What is special about a server, the most important first.
fn status_lines(cx: ViewContext<'_>, n: &NodeGlyph) -> Vec<Line> {
    let (scene, staging, w) = (&cx.run.scene, &cx.page.staging, cx.messages);
    if let Some(seen) = beliefs::observer_labels(cx, n) {
        return seen;
    }
    let mut lines = Vec::new();
    let in_lab = cx.page.route.shows_all();
    if !n.up {
        // The start page and the picture of two machines say this themselves.
        if scene.two_machines.is_none() && cx.page.route != Route::Start {
            lines.push(Line::plain(down_label(cx)));
        }
    } else if n.frozen {
        lines.push(Line::plain(t!(w, "caption-frozen")));
    } else if n.is_new_master {
        lines.push(Line::new(Style::Strong, t!(w, "stage-new-master")));
    } else if n.is_stale_master {
        lines.push(Line::new(Style::Alarm, t!(w, "stage-old-master")));
    } else if in_lab && n.role == Role::Empty && scene.voters > 0 {
        let is_outside = has_no_peers(&cx.run.picture, n.host);
        lines.push(Line::plain(if is_outside {
            t!(w, "caption-outside")
        } else {
            t!(w, "caption-empty")
        }));
    }
    // If the whole cluster is down, the Lab's headline says so once.
    let is_repetitive = scene.is_cluster_down() && (scene.layout.has_rows || staging.sparse);
    let shows_refusal = staging.shows(&Layer::Lids) || (in_lab && !is_repetitive);
    if shows_refusal && n.up && n.refuses_clients && (n.role == Role::Voter || n.is_stale_master) {
        lines.push(Line::plain(t!(w, "caption-lid")));
    }
    let owns = |slot| {
        scene
            .ruler
            .iter()
            .any(|range| range.owner == Some(n.host) && (range.from..=range.to).contains(&slot))
    };
    if staging.slot().is_some_and(owns) && !staging.sparse {
        lines.push(Line::new(Style::Strong, t!(w, "stage-owns-slot")));
    }
    let leads = n.role == Role::Sentinel && n.ballot.as_ref().is_some_and(|ballot| ballot.won);
    if leads && staging.shows(&Layer::Ballot) {
        lines.push(Line::plain(t!(w, "leader")));
    }
    if in_lab {
        lines.extend(address_lines(cx, n).into_iter().map(Line::plain));
    }
    lines
}

/// The ports of the nodes that this one knows, if there are any.
fn known_peers(cx: ViewContext<'_>, n: &NodeGlyph) -> Option<Line> {
    let picture = &cx.run.picture;
    let id = id_of(picture, n.host);
    let peers = &picture.view(n.host)?.peers;
    let others = peers.iter().filter(|peer| Some(peer.id) != id && !peer.handshake);
    let mut ports: Vec<String> = others.map(|peer| picture.name(peer.id)).collect();
    ports.sort_unstable();
    (!ports.is_empty()).then(|| Line::plain(t!(cx.messages, "knows", ports = ports.join(" "))))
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
