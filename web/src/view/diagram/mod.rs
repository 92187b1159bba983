//! Draws a snapshot of a cluster as static SVG, for the figures of answers and for thumbnails.
//!
//! As on the stage, a master is a disc, a replica is a square, and the hue is the shard's.

mod layout;
pub mod svg;

pub use layout::Layout;
use slotscope_tutorial::snapshot::{ClusterSnapshot, Health, Process, Role, Server};
use svg::{circle, path, polyline, rect, text, translate};
use yew::prelude::*;

use crate::{i18n::Messages, t};

const THUMBNAIL_SIZE: svg::Point = (330, 140);
/// The number of shard hues in `tokens.css`.
const HUES: usize = 6;

/// A small decorative `<svg>` without text.
pub fn cluster_thumbnail(cluster: &ClusterSnapshot) -> Html {
    let (width, min_height) = THUMBNAIL_SIZE;
    let layout = Layout::with_column_widths(&[cluster], width, 31, 68);
    let height = layout.height().max(min_height);
    let drawing = draw(cluster, &layout, |_| Html::default());
    svg::image((width, height), None, translate((0, (height - layout.height()) / 2), drawing))
}

/// SVG elements that show each server with its state and port.
///
/// `label` draws what is below a server, with the origin at the server's lowest point.
pub fn cluster_diagram(
    cluster: &ClusterSnapshot,
    layout: &Layout,
    messages: &Messages,
    label: impl Fn(&Server) -> Html,
) -> Html {
    let radius = layout.radius;
    draw(cluster, layout, |server| {
        let is_filled = server.role == Role::Master && server.process != Process::Dead;
        html! {
            <>
                <g class={classes!("diagram-name", is_filled.then_some("diagram-on-hue"), (radius >= 30).then_some("diagram-large"))}>
                    { text("diagram-role", (0, -radius / 6), state_name(server, messages)) }
                    { text("diagram-port", (0, radius / 4 + 5), server.port.to_string()) }
                </g>
                if let Some(flag) = failure_flag(server) {
                    <g class={if server.health == Health::Fail { "diagram-fail" } else { "diagram-pfail" }}>
                        { rect("", (-radius - 2, -radius - 7), (36, 15), 7) }
                        { text("diagram-flag", (16 - radius, 4 - radius), flag) }
                    </g>
                }
                { translate((0, radius), label(server)) }
            </>
        }
    })
}

/// The word for a server's role, or for its process if that is not running.
#[must_use]
pub fn state_name(server: &Server, messages: &Messages) -> String {
    match (server.process, server.role) {
        (Process::Dead, _) => t!(messages, "figure-dead"),
        (Process::Frozen, _) => t!(messages, "figure-frozen"),
        (Process::Running, Role::Master) => t!(messages, "figure-master"),
        (Process::Running, Role::Replica) => t!(messages, "figure-replica"),
        (Process::Running, Role::Sentinel) => t!(messages, "figure-sentinel"),
    }
}

/// The flag that other servers have set for this one.
#[must_use]
pub const fn failure_flag(server: &Server) -> Option<&'static str> {
    match server.health {
        Health::Ok => None,
        Health::Pfail => Some("PFAIL"),
        Health::Fail => Some("FAIL"),
    }
}

/// The class that sets `color` to the hue of a server's shard.
#[must_use]
pub fn hue_class(server: &Server) -> String {
    server
        .shard
        .map_or_else(|| "diagram-hue-none".into(), |shard| format!("diagram-hue-{}", shard % HUES))
}

fn draw(cluster: &ClusterSnapshot, layout: &Layout, texts: impl Fn(&Server) -> Html) -> Html {
    let cluster = &simplify_cuts(cluster);
    let pairs = cluster.servers.iter().flat_map(|a| cluster.servers.iter().map(move |b| (a, b)));
    let (lines, marks): (Vec<_>, Vec<_>) = pairs
        .filter(|(a, b)| a.port < b.port)
        .filter_map(|(a, b)| link(cluster, layout, a, b))
        .unzip();
    let servers = cluster.servers.iter().filter_map(|server| {
        let content = html! {
            <g class={hue_class(server)}>{ shape(server, layout.radius) }{ texts(server) }{ process_badge(server, layout.radius) }</g>
        };
        Some(translate(layout.centre(server.port)?, content))
    });
    html! { <>{ for lines }{ for marks }{ for servers }{ partition(cluster, layout) }</> }
}

/// Gives a server whose links are all cut its own side of a partition: one line instead of many.
fn simplify_cuts(cluster: &ClusterSnapshot) -> ClusterSnapshot {
    let mut simple = cluster.clone();
    if cluster.servers.len() > 3 && cluster.partition.is_empty() {
        let ports = || cluster.servers.iter().map(|server| server.port);
        let (isolated, rest): (Vec<u16>, Vec<u16>) =
            ports().partition(|a| ports().all(|b| *a == b || cluster.is_cut(*a, b)));
        simple.cuts.retain(|(a, b)| rest.contains(a) && rest.contains(b));
        simple.partition = isolated.into_iter().map(|port| vec![port]).chain([rest]).collect();
    }
    simple
}

/// The line between two servers and the mark on it, if they replicate, move a slot or are cut.
fn link(
    cluster: &ClusterSnapshot,
    layout: &Layout,
    a: &Server,
    b: &Server,
) -> Option<(Html, Html)> {
    let directions = [(a, b), (b, a)];
    let replication = directions
        .iter()
        .find(|(from, to)| from.role == Role::Replica && from.master == Some(to.port));
    let migration = directions
        .iter()
        .find(|(from, to)| from.migrating.iter().any(|(_, port)| *port == to.port));
    let is_cut = directions.iter().any(|(from, to)| cluster.cuts.contains(&(from.port, to.port)));
    let has_dead_end = a.process == Process::Dead || b.process == Process::Dead;
    if replication.or(migration).is_none() && (!is_cut || has_dead_end) {
        return None;
    }
    let (corners, mark_at) = layout.route(a.port, b.port)?;
    let class = if has_dead_end || cluster.is_cut(a.port, b.port) {
        "diagram-link diagram-broken"
    } else {
        "diagram-link"
    };
    let line = html! { <g class={replication.map(|(replica, _)| hue_class(replica))}>{ polyline(class, &corners) }</g> };
    let mark = if is_cut {
        html! { <>{ circle("diagram-backdrop", (0, 0), 7) }{ path("diagram-fault", "M-5 6l4-12M1 6l4-12") }</> }
    } else if let Some((_, target)) = migration {
        let points_right = layout.centre(target.port)?.0 > mark_at.0;
        path("diagram-link", if points_right { "M-2-5l5 5-5 5" } else { "M2-5l-5 5 5 5" })
    } else {
        return Some((line, Html::default()));
    };
    Some((line, translate(mark_at, mark)))
}

fn partition(cluster: &ClusterSnapshot, layout: &Layout) -> Html {
    let side_of = |port| cluster.partition.iter().position(|side| side.contains(&port));
    let sides = || cluster.servers.iter().filter_map(|server| side_of(server.port));
    let largest = sides().max_by_key(|side| sides().filter(|other| other == side).count());
    let borders = layout.borders(|port| port.and_then(side_of).or(largest));
    borders.iter().map(|border| polyline("diagram-fault", border)).collect()
}

fn shape(server: &Server, radius: i32) -> Html {
    let (half, corner) = (radius * 9 / 10, radius * 3 / 5);
    let outline = |class| match server.role {
        Role::Master => circle(class, (0, 0), radius),
        Role::Replica => rect(class, (-half, -half), (2 * half, 2 * half), radius / 4),
        Role::Sentinel => path(
            class,
            format!(
                "M0-{radius}L{radius}-{corner}V{corner}L0 {radius}L-{radius} {corner}V-{corner}Z"
            ),
        ),
    };
    match (server.process, server.role) {
        (Process::Dead, _) => outline("diagram-dead"),
        (_, Role::Master) => outline("diagram-filled"),
        (_, Role::Replica | Role::Sentinel) => {
            html! { <>{ outline("diagram-backdrop") }{ outline("diagram-tinted") }</> }
        }
    }
}

fn process_badge(server: &Server, radius: i32) -> Html {
    let (class, sign) = match server.process {
        Process::Running => return Html::default(),
        Process::Frozen => ("diagram-badge", "M-2-3v6M2-3v6"),
        Process::Dead => ("diagram-badge diagram-error", "M-3-3l6 6M3-3l-6 6"),
    };
    let offset = radius * 5 / 6;
    translate(
        (offset, -offset),
        html! { <>{ circle(class, (0, 0), 9) }{ path("diagram-sign", sign) }</> },
    )
}
