//! Draws cluster bus links, replication links, cut links and partition boundaries.

use slotscope_core::{node::MasterLink, sim::HostIdx};
use slotscope_tutorial::{Highlight, Layer};
use yew::prelude::*;

use super::{ViewContext, beliefs, find_marker_position, link_midpoint, node_position};
use crate::{
    model::{Side, Tool},
    scene::{NodeGlyph, arc, id_of},
    t,
};

/// The largest number of nodes for which the bus mesh is drawn. A denser mesh is unreadable.
const MESH_MAX: usize = 12;

/// Draws a line between each pair of nodes of which at least one knows the other.
pub(super) fn bus_links(cx: ViewContext<'_>, nodes: &[&NodeGlyph]) -> Vec<Html> {
    if nodes.len() > MESH_MAX {
        return Vec::new();
    }
    let picture = &cx.run.picture;
    let knows = |a: &NodeGlyph, b: &NodeGlyph| {
        let peer = id_of(picture, b.host).and_then(|id| picture.view(a.host)?.peer(id));
        peer.is_some_and(|peer| !peer.handshake)
    };
    let mut lines = Vec::new();
    for (i, a) in nodes.iter().enumerate() {
        for b in nodes[..i].iter().filter(|b| knows(a, b) || knows(b, a)) {
            // A link that is cut in both directions is drawn with the cut marker instead.
            let cuts = &cx.run.scene.cuts;
            let is_cut = cuts.contains(&(a.host, b.host)) && cuts.contains(&(b.host, a.host));
            if !is_cut {
                lines.push(line(
                    "bus-line",
                    format!("{}-{}", a.port, b.port),
                    node_position(cx, a),
                    node_position(cx, b),
                ));
            }
        }
    }
    lines
}

/// Draws a line that animates with its endpoints in browsers that support it.
///
/// `key` identifies the endpoints, so that one line never animates into the position of another.
fn line(class: &'static str, key: String, from: (f64, f64), to: (f64, f64)) -> Html {
    let d = format!("M{:.1} {:.1}L{:.1} {:.1}", from.0, from.1, to.0, to.1);
    let style = format!("d:path(\"{d}\")");
    html! { <path {key} {class} {d} {style} /> }
}

/// Draws the replication link from a replica's master to the replica.
pub(super) fn replication_link(cx: ViewContext<'_>, node: &NodeGlyph) -> Option<Html> {
    let master = cx.run.scene.node(node.master?)?;
    let side = |of: &NodeGlyph| cx.run.scene.sides.get(usize::from(of.host.0));
    let class = match node.repl.map(|r| r.link) {
        // A partition breaks the link before either node notices.
        _ if side(master) != side(node) => "link down",
        Some(MasterLink::Up) => "link",
        Some(MasterLink::Syncing) => "link syncing",
        Some(MasterLink::Down(_) | MasterLink::None) | None => "link down",
    };
    let tone = cx.page.staging.dim_class(Highlight::Node(node.port));
    Some(html! {
        <g key={format!("link-{}", node.port)} class={classes!(ViewContext::shard_class(node.shard), tone)}>
            { line(class, node.port.to_string(), node_position(cx, master), node_position(cx, node)) }
        </g>
    })
}

/// Draws the cut from `a` to `b`. Returns the line, layered below the nodes, and the scissors icon,
/// layered above them.
pub(super) fn cut_link(s: ViewContext<'_>, a: HostIdx, b: HostIdx) -> Option<(Html, Html)> {
    // A two-way cut gets a single marker.
    let both = s.run.scene.cuts.contains(&(b, a));
    if both && a > b {
        return None;
    }
    let (a, b) = (s.run.scene.node(a)?, s.run.scene.node(b)?);
    // A node with all inbound links cut gets one label instead of a marker on every link.
    if beliefs::is_inbound_cut(s, b.host) || (both && beliefs::is_inbound_cut(s, a.host)) {
        return None;
    }
    // A power failure is modeled as a cut, but the link itself is intact.
    if s.run.scene.two_machines.is_some() && !a.up {
        return None;
    }
    // Draw a line for the cut unless there already is one.
    let is_replication = a.master == Some(b.host) || b.master == Some(a.host);
    let has_lines = s.page.staging.layers.is_some() && s.page.staging.shows(&Layer::Bus);
    let needs_line = !is_replication && (both || !has_lines);
    let ((x1, y1), (x2, y2)) = (node_position(s, a), node_position(s, b));
    let (dx, dy) = (x2 - x1, y2 - y1);
    // Curve around any third node, or the link would appear to end there.
    let detour = arc::detour(&s.run.scene, a, b).filter(|_| needs_line);
    let (d, (x, y)) = detour.unwrap_or_else(|| {
        let mark = if is_replication {
            link_midpoint(s, a, b)
        } else {
            find_marker_position(s, a, b, &[])
        };
        (format!("M{x1:.1} {y1:.1}L{x2:.1} {y2:.1}"), mark)
    });
    let line = html! { if needs_line { <path class={if both { "bus-line off" } else { "bus-line" }} {d} /> } };
    let place = format!("translate({x:.1} {y:.1})");
    let scissors = html! {
        <g key={format!("cut-{}-{}", a.port, b.port)} data-testid="cut">
            <g class="cut" transform={place}>
                <circle class="cut-backdrop" r="15" />
                <path d="M-9 -6L8 5M-9 6L8 -5" /><circle cx="-9" cy="-8" r="3.4" /><circle cx="-9" cy="8" r="3.4" />
                if !both {
                    // The arrow shows the blocked direction.
                    <title>{ t!(s.messages, "cut-one-way", from = a.port.to_string(), to = b.port.to_string()) }</title>
                    <path transform={format!("rotate({:.0})", dy.atan2(dx).to_degrees())} d="M15 0h11M21 -5l6 5l-6 5" />
                }
            </g>
        </g>
    };
    Some((line, scissors))
}

/// Draws a partition as a band around every group but the first. A lesson can outline a group
/// before the partition starts.
pub(super) fn partition_boundaries(cx: ViewContext<'_>) -> Html {
    let (scene, staging) = (&cx.run.scene, &cx.page.staging);
    let chosen: Option<Vec<u8>> = match &cx.run.tool {
        Tool::Partition(sides) => {
            Some(sides.iter().map(|side| if *side == Side::Far { 2 } else { 1 }).collect())
        }
        Tool::None | Tool::Link(_) | Tool::PickNode(_) => None,
    };
    let is_partitioned = scene.sides.iter().any(|side| *side > 0);
    let planned = staging.room().filter(|_| chosen.is_none() && !is_partitioned).map(|ports| {
        let side = |node: &NodeGlyph| if ports.contains(&node.port) { 1 } else { 2 };
        scene.nodes.iter().map(side).collect::<Vec<u8>>()
    });
    let class = if chosen.is_some() || planned.is_some() {
        "partition-outline planned"
    } else {
        "partition-outline"
    };
    let sides = chosen.as_ref().or(planned.as_ref()).unwrap_or(&scene.sides);
    let mut groups: Vec<u8> = sides.iter().copied().filter(|side| *side > 1).collect();
    groups.sort_unstable();
    groups.dedup();
    // In a lesson, outline the application's group instead if it is the smaller one.
    let count = |group: u8| sides.iter().filter(|side| **side == group).count();
    let in_lesson = chosen.is_none() && staging.layers.is_some();
    if in_lesson && groups.len() == 1 && count(1) < count(groups[0]) {
        groups = vec![1];
    }
    let boundaries = groups.iter().map(|group| {
        let in_group = scene.nodes.iter().zip(sides).filter(|(_, side)| *side == group);
        let mut members: Vec<&NodeGlyph> = in_group.map(|(node, _)| node).collect();
        members.sort_by(|a, b| a.position.angle.total_cmp(&b.position.angle));
        let with_app = *group == 1 && staging.shows(&Layer::App);
        let (servers, program) = outline(cx, &members, with_app);
        let layer = |class: &'static str| {
            html! {
                <g {class}>
                    <path d={servers.clone()} />
                    if let Some(d) = program.clone() { <path class="narrow" {d} /> }
                </g>
            }
        };
        html! {
            <g {class} data-testid="wall" clip-path="url(#sheet)">
                { layer("partition-edge") }{ layer("partition-band") }{ layer("partition-inside") }
            </g>
        }
    });
    html! { <>{ for boundaries }</> }
}

/// Returns an SVG path through the centers of a group's nodes and, if `with_app`, a second one that
/// extends to the application.
fn outline(
    cx: ViewContext<'_>,
    members: &[&NodeGlyph],
    with_app: bool,
) -> (String, Option<String>) {
    let mut servers = String::new();
    for (n, node) in members.iter().enumerate() {
        let (x, y) = node_position(cx, node);
        servers.push_str(&format!("{}{x:.1} {y:.1}", if n == 0 { "M" } else { "L" }));
    }
    if members.len() == 1 {
        servers.push_str("h0.1");
    }
    let program = with_app.then(|| {
        let frame = &cx.run.scene.frame;
        let ((x, y), half) =
            ((frame.centre.0, frame.app_row.0), (frame.app_row.1 / 2.0 - 24.0).max(0.0));
        format!("{servers}L{x} {y}ZM{} {y}H{}", x - half, x + half)
    });
    (servers, program)
}
