//! Draws cluster bus links, replication links and cut links.

use slotscope_core::{node::MasterLink, sim::HostIdx};
use slotscope_tutorial::{Highlight, Layer};
use yew::prelude::*;

use super::{MARKER_RADIUS, ViewContext, beliefs, find_marker_position, link_midpoint};
use crate::{
    scene::{FreeSpace, NodeGlyph, Rect, arc, id_of},
    t,
};

/// The largest number of nodes for which the bus mesh is drawn. A denser mesh is unreadable.
const MESH_MAX: usize = 12;

/// Draws a line between each pair of nodes of which at least one knows the other.
pub(super) fn bus_links(
    cx: ViewContext<'_>,
    nodes: &[&NodeGlyph],
    space: &mut FreeSpace,
) -> Vec<Html> {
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
                space.avoid_line(a.position.centre(), b.position.centre());
                lines.push(line(
                    "bus-line",
                    format!("{}-{}", a.port, b.port),
                    a.position.centre(),
                    b.position.centre(),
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
pub(super) fn replication_link(
    cx: ViewContext<'_>,
    node: &NodeGlyph,
    space: &mut FreeSpace,
) -> Option<Html> {
    let master = cx.run.scene.node(node.master?).filter(|master| master.is_shown())?;
    let side = |of: &NodeGlyph| cx.run.scene.sides.get(usize::from(of.host.0));
    let class = match node.repl.map(|r| r.link) {
        // A partition breaks the link before either node notices.
        _ if side(master) != side(node) => "link down",
        Some(MasterLink::Up) => "link",
        Some(MasterLink::Syncing) => "link syncing",
        Some(MasterLink::Down(_) | MasterLink::None) | None => "link down",
    };
    let (from, to) = (master.position.centre(), node.position.centre());
    let bypass = bypass(cx, master, node);
    if bypass.is_none() {
        space.avoid_line(from, to);
    }
    let tone = cx.page.staging.dim_class(Highlight::Node(node.port));
    Some(html! {
        <g key={format!("link-{}", node.port)} class={classes!(ViewContext::shard_class(node.shard), tone)}>
            if let Some(d) = bypass { <path {class} {d} /> } else { { line(class, node.port.to_string(), from, to) } }
        </g>
    })
}

/// The path of a link that passes above the servers between its ends, if there are any in its row.
fn bypass(cx: ViewContext<'_>, a: &NodeGlyph, b: &NodeGlyph) -> Option<String> {
    let (layout, y) = (&cx.run.scene.layout, a.position.y);
    let (left, right) = (a.position.x.min(b.position.x), a.position.x.max(b.position.x));
    let is_blocked = y == b.position.y
        && layout.places.iter().any(|(_, at)| at.1 == y && left < at.0 && at.0 < right);
    let (lane, bend) = (y - layout.radius * 1.16, layout.radius * 0.9);
    is_blocked.then(|| {
        let [up, from, to, down] = [left + bend, left + 2.0 * bend, right - 2.0 * bend, right - bend];
        format!("M{left:.1} {y:.1}Q{up:.1} {lane:.1} {from:.1} {lane:.1}H{to:.1}Q{down:.1} {lane:.1} {right:.1} {y:.1}")
    })
}

/// Draws the cut from `a` to `b`. Returns the line, layered below the nodes, and the scissors icon,
/// layered above them.
pub(super) fn cut_link(
    s: ViewContext<'_>,
    a: HostIdx,
    b: HostIdx,
    space: &mut FreeSpace,
) -> Option<(Html, Html)> {
    // A two-way cut gets a single marker.
    let both = s.run.scene.cuts.contains(&(b, a));
    if both && a > b {
        return None;
    }
    let (a, b) = (s.run.scene.node(a)?, s.run.scene.node(b)?);
    if !a.is_shown() || !b.is_shown() {
        return None;
    }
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
    let ((x1, y1), (x2, y2)) = (a.position.centre(), b.position.centre());
    let (dx, dy) = (x2 - x1, y2 - y1);
    // Curve around any third node, or the link would appear to end there.
    let detour = arc::detour(&s.run.scene, a, b).filter(|_| needs_line);
    let (d, (x, y)) = detour.unwrap_or_else(|| {
        let mark = if is_replication && bypass(s, a, b).is_none() {
            link_midpoint(a, b)
        } else {
            find_marker_position(s, a, b, &[])
        };
        (format!("M{x1:.1} {y1:.1}L{x2:.1} {y2:.1}"), mark)
    });
    let line = html! { if needs_line { <path class={if both { "bus-line off" } else { "bus-line" }} {d} /> } };
    space.take(Rect::centred((x, y), (MARKER_RADIUS * 1.5, MARKER_RADIUS * 1.5)));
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
