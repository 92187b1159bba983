//! Lines between servers: who knows whom, who copies whom, what is cut, where a wall stands.

use slotscope_core::{node::MasterLink, sim::HostIdx};
use slotscope_tutorial::{Highlight, Layer};
use yew::prelude::*;

use super::{ViewContext, at, beliefs, clear_point, middle};
use crate::{
    model::{Side, Tool},
    scene::{NodeGlyph, arc, id_of},
    t,
};

/// More lines than this only make the stage grey.
const MESH_MAX: usize = 12;

/// A line between any two that know each other.
pub(super) fn bus(s: ViewContext<'_>, nodes: &[&NodeGlyph]) -> Vec<Html> {
    if nodes.len() > MESH_MAX {
        return Vec::new();
    }
    let picture = &s.run.picture;
    let knows = |a: &NodeGlyph, b: &NodeGlyph| {
        let peer = id_of(picture, b.host).and_then(|id| picture.view(a.host)?.peer(id));
        peer.is_some_and(|peer| !peer.handshake)
    };
    let mut lines = Vec::new();
    for (i, a) in nodes.iter().enumerate() {
        for b in nodes[..i].iter().filter(|b| knows(a, b) || knows(b, a)) {
            // A line on which nothing passes is drawn with its cut.
            let cuts = &s.run.scene.cuts;
            let is_cut = cuts.contains(&(a.host, b.host)) && cuts.contains(&(b.host, a.host));
            if !is_cut {
                lines.push(line("bus-line", format!("{}-{}", a.port, b.port), at(s, a), at(s, b)));
            }
        }
    }
    lines
}

/// A line that glides with its ends where the browser can do that.
///
/// The key ties it to its ends, so that it never glides into the place of another line.
fn line(class: &'static str, key: String, from: (f64, f64), to: (f64, f64)) -> Html {
    let d = format!("M{:.1} {:.1}L{:.1} {:.1}", from.0, from.1, to.0, to.1);
    let style = format!("d:path(\"{d}\")");
    html! { <path {key} {class} {d} {style} /> }
}

/// From a master to its replica.
pub(super) fn copy(s: ViewContext<'_>, node: &NodeGlyph) -> Option<Html> {
    let master = s.run.scene.node(node.master?)?;
    let side = |of: &NodeGlyph| s.run.scene.sides.get(usize::from(of.host.0));
    let class = match node.repl.map(|r| r.link) {
        // The ends have not noticed yet.
        _ if side(master) != side(node) => "link down",
        Some(MasterLink::Up) => "link",
        Some(MasterLink::Syncing) => "link syncing",
        Some(MasterLink::Down(_) | MasterLink::None) | None => "link down",
    };
    let tone = s.page.staging.tone(Highlight::Node(node.port));
    Some(html! {
        <g key={format!("link-{}", node.port)} class={classes!(ViewContext::shard_class(node.shard), tone)}>
            { line(class, node.port.to_string(), at(s, master), at(s, node)) }
        </g>
    })
}

/// A direction in which nothing passes: its line, which lies below the servers, and the scissors above them.
pub(super) fn cut(s: ViewContext<'_>, a: HostIdx, b: HostIdx) -> Option<(Html, Html)> {
    // Both directions at once: one mark.
    let both = s.run.scene.cuts.contains(&(b, a));
    if both && a > b {
        return None;
    }
    let (a, b) = (s.run.scene.node(a)?, s.run.scene.node(b)?);
    // Who hears nobody has a text of its own, instead of a mark on every line.
    if beliefs::is_deaf(s, b.host) || (both && beliefs::is_deaf(s, a.host)) {
        return None;
    }
    // A machine without power sends nothing, though its link is whole.
    if s.run.scene.apart.is_some() && !a.up {
        return None;
    }
    // Where no line is drawn, the cut brings its own.
    let is_copy = a.master == Some(b.host) || b.master == Some(a.host);
    let has_lines = s.page.staging.layers.is_some() && s.page.staging.shows(&Layer::Bus);
    let is_bare = !is_copy && (both || !has_lines);
    let ((x1, y1), (x2, y2)) = (at(s, a), at(s, b));
    let (dx, dy) = (x2 - x1, y2 - y1);
    // A line behind a third server would seem to be a link of that one.
    let round = arc::round(&s.run.scene, a, b).filter(|_| is_bare);
    let (d, (x, y)) = round.unwrap_or_else(|| {
        let mark = if is_copy { middle(s, a, b) } else { clear_point(s, a, b, &[]) };
        (format!("M{x1:.1} {y1:.1}L{x2:.1} {y2:.1}"), mark)
    });
    let line = html! { if is_bare { <path class={if both { "bus-line off" } else { "bus-line" }} {d} /> } };
    let place = format!("translate({x:.1} {y:.1})");
    let scissors = html! {
        <g key={format!("cut-{}-{}", a.port, b.port)} data-testid="cut">
            <g class="cut" transform={place}>
                <circle class="cut-ground" r="15" />
                <path d="M-9 -6L8 5M-9 6L8 -5" /><circle cx="-9" cy="-8" r="3.4" /><circle cx="-9" cy="8" r="3.4" />
                if !both {
                    // The way in which nothing passes.
                    <title>{ t!(s.words, "cut-one-way", from = a.port.to_string(), to = b.port.to_string()) }</title>
                    <path transform={format!("rotate({:.0})", dy.atan2(dx).to_degrees())} d="M15 0h11M21 -5l6 5l-6 5" />
                }
            </g>
        </g>
    };
    Some((line, scissors))
}

/// A wall: a band round every side but the first. A room of a lesson stands before anything is cut.
pub(super) fn fences(s: ViewContext<'_>) -> Html {
    let (scene, staging) = (&s.run.scene, &s.page.staging);
    let chosen: Option<Vec<u8>> = match &s.run.tool {
        Tool::Wall(sides) => {
            Some(sides.iter().map(|side| if *side == Side::Far { 2 } else { 1 }).collect())
        }
        Tool::None | Tool::Link(_) | Tool::Aim(_) => None,
    };
    let is_up = scene.sides.iter().any(|side| *side > 0);
    let room = staging.room().filter(|_| chosen.is_none() && !is_up).map(|ports| {
        let side = |node: &NodeGlyph| if ports.contains(&node.port) { 1 } else { 2 };
        scene.nodes.iter().map(side).collect::<Vec<u8>>()
    });
    let class = if chosen.is_some() || room.is_some() { "fence planned" } else { "fence" };
    let sides = chosen.as_ref().or(room.as_ref()).unwrap_or(&scene.sides);
    let mut groups: Vec<u8> = sides.iter().copied().filter(|side| *side > 1).collect();
    groups.sort_unstable();
    groups.dedup();
    // Whoever stands with the application has the smaller room: then that one is fenced.
    let count = |group: u8| sides.iter().filter(|side| **side == group).count();
    let in_lesson = chosen.is_none() && staging.layers.is_some();
    if in_lesson && groups.len() == 1 && count(1) < count(groups[0]) {
        groups = vec![1];
    }
    let fences = groups.iter().map(|group| {
        let beyond = scene.nodes.iter().zip(sides).filter(|(_, side)| *side == group);
        let mut mates: Vec<&NodeGlyph> = beyond.map(|(node, _)| node).collect();
        mates.sort_by(|a, b| a.place.angle.total_cmp(&b.place.angle));
        let with_app = *group == 1 && staging.shows(&Layer::App);
        let (servers, program) = outline(s, &mates, with_app);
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
                { layer("fence-rim") }{ layer("fence-band") }{ layer("fence-inside") }
            </g>
        }
    });
    html! { <>{ for fences }</> }
}

/// Through the middles of the servers of a room, and from there to its application.
fn outline(s: ViewContext<'_>, mates: &[&NodeGlyph], with_app: bool) -> (String, Option<String>) {
    let mut servers = String::new();
    for (n, node) in mates.iter().enumerate() {
        let (x, y) = at(s, node);
        servers.push_str(&format!("{}{x:.1} {y:.1}", if n == 0 { "M" } else { "L" }));
    }
    if mates.len() == 1 {
        servers.push_str("h0.1");
    }
    let program = with_app.then(|| {
        let frame = &s.run.scene.frame;
        let ((x, y), half) = ((frame.centre.0, frame.foot.0), (frame.foot.1 / 2.0 - 24.0).max(0.0));
        format!("{servers}L{x} {y}ZM{} {y}H{}", x - half, x + half)
    });
    (servers, program)
}
