//! Draws the Sentinel side of the Sentinel and Cluster comparison: headings, the unsharded keyspace
//! and the sentinels.

use slotscope_core::sim::Action;
use slotscope_tutorial::{Highlight, Layer};
use yew::prelude::*;

use super::ViewContext;
use crate::{
    scene::{NodeGlyph, Role, SentinelSide},
    t,
};

/// Width-to-height ratio of a sentinel's eye shape.
pub(super) const EYE_ASPECT_RATIO: f64 = 2.0;

/// Whether a node has a shard letter. In the comparison, only cluster nodes do.
pub(super) fn shows_shard_letter(cx: ViewContext<'_>, n: &NodeGlyph) -> bool {
    let host = cx.run.picture.hosts.get(usize::from(n.host.0));
    cx.run.scene.sentinel_side.is_none() || host.is_some_and(|host| host.runs.is_node())
}

/// Draws both headings, and the Sentinel side's keyspace as a ruler with a single range.
pub(super) fn sentinel_side(cx: ViewContext<'_>, half: &SentinelSide) -> Html {
    let (page, w) = (cx.page, cx.messages);
    let cluster = cx.run.scene.frame.ruler;
    let (x, y, width, height) = half.frame.ruler;
    let name = |(x, y, ..): (f64, f64, f64, f64), text: String| {
        let y = y - half.frame.font_size * 0.4;
        html! { <text class="half-name" x={x.to_string()} y={y.to_string()}>{ text }</text> }
    };
    let master = half.master.and_then(|master| cx.run.scene.node(master));
    let served = master.is_some_and(|master| master.up);
    let port = master.map_or_else(String::new, |master| master.port.to_string());
    let class = classes!(
        "piece",
        ViewContext::shard_class(master.and_then(|master| master.shard)),
        (!served).then_some("orphaned")
    );
    html! {
        <>
        if page.staging.shows(&Layer::App) && page.staging.has_room(Highlight::App) {
            <g class={classes!(page.staging.dim_class(Highlight::App))}>{ for half.apps.iter().filter_map(|app| discovery_link(cx, half, *app)) }</g>
        }
        <g class={classes!("ruler", page.staging.dim_class(Highlight::Ruler))}>
            { name(half.frame.ruler, t!(w, "half-sentinel")) }
            { name(cluster, t!(w, "half-cluster")) }
            if page.staging.shows(&Layer::Owners) {
                <g {class} data-testid="all-keys" data-owner={port.clone()} data-served={served.to_string()}>
                    <rect class="band" x={x.to_string()} y={y.to_string()} width={width.to_string()} height={height.to_string()} rx="4" />
                    <text class="band-name" x={(x + width / 2.0).to_string()} y={(y + height / 2.0).to_string()} text-anchor="middle">
                        { t!(w, "all-keys", port = port) }
                    </text>
                </g>
            }
        </g>
        </>
    }
}

/// Draws a line from an application to the sentinel that it asks for the master's address: the
/// first running one in its list.
fn discovery_link(cx: ViewContext<'_>, half: &SentinelSide, app: u16) -> Option<Html> {
    let (world, scene) = (cx.run.sim.world(), &cx.run.scene);
    let added_index = usize::from(app).checked_sub(world.plan().clients.len())?;
    let mut apps = world.journal().iter().filter_map(|entry| match &entry.action {
        Action::PlainApp(_, seeds) => Some(seeds.as_slice()),
        Action::App(_) => Some(&[][..]),
        _ => None,
    });
    let known = apps.nth(added_index)?.iter().filter_map(|host| scene.node(*host));
    let sentinel = known.into_iter().find(|node| node.role == Role::Sentinel && node.up)?;
    let (_, x, _) = scene.apps.iter().find(|(of, ..)| *of == app)?;
    let d = format!(
        "M{x} {}L{:.1} {:.1}",
        half.frame.app_row.0, sentinel.position.x, sentinel.position.y
    );
    Some(html! { <path class="wire asks" {d} /> })
}

/// Draws a sentinel as an empty eye, because it monitors and stores no data.
pub(super) fn eye(n: &NodeGlyph) -> Html {
    html! { <path class="body" d={eye_path(n.position.r)} /> }
}

/// Draws a sentinel's eye-shaped highlight ring.
pub(super) fn ring(n: &NodeGlyph) -> Html {
    html! { <path class="ring" d={eye_path(n.position.r * 1.3)} /> }
}

/// Returns the SVG path of an eye shape.
fn eye_path(half_height: f64) -> String {
    // A quadratic curve peaks halfway to its control point.
    let (half_width, control_y) = (half_height * EYE_ASPECT_RATIO, half_height * 2.0);
    format!(
        "M-{half_width:.1} 0Q0 -{control_y:.1} {half_width:.1} 0Q0 {control_y:.1} -{half_width:.1} 0Z"
    )
}
