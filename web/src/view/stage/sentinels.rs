//! What stands beside a cluster: the names of both systems, all keys in one place, and sentinels.

use slotscope_core::sim::Action;
use slotscope_tutorial::{Highlight, Layer};
use yew::prelude::*;

use super::ViewContext;
use crate::{
    scene::{NodeGlyph, Role, SentinelSide},
    t,
};

/// So much wider than high is an eye.
const WIDE: f64 = 2.0;

/// Whether a server has the letter of its shard in it. Beside another system only where there is room; and
/// whoever has all keys needs none.
pub(super) fn is_lettered(s: ViewContext<'_>, n: &NodeGlyph) -> bool {
    let scene = &s.run.scene;
    let host = s.run.picture.hosts.get(usize::from(n.host.0));
    let has_room = n.place.r > scene.frame.text * 1.5;
    scene.watched.is_none() || (has_room && host.is_some_and(|host| host.runs.is_node()))
}

/// The names of both halves, and where the keys of the left one are: a ruler of one piece.
pub(super) fn half(s: ViewContext<'_>, half: &SentinelSide) -> Html {
    let (page, w) = (s.page, s.words);
    let cluster = s.run.scene.frame.ruler;
    let (x, y, wide, high) = half.frame.ruler;
    let name = |(x, y, ..): (f64, f64, f64, f64), text: String| {
        let y = y - half.frame.text * 0.5;
        html! { <text class="half-name" x={x.to_string()} y={y.to_string()}>{ text }</text> }
    };
    let master = half.master.and_then(|master| s.run.scene.node(master));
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
            <g class={classes!(page.staging.tone(Highlight::App))}>{ for half.programs.iter().filter_map(|app| question(s, half, *app)) }</g>
        }
        <g class={classes!("ruler", page.staging.tone(Highlight::Ruler))}>
            { name(half.frame.ruler, t!(w, "half-sentinel")) }
            { name(cluster, t!(w, "half-cluster")) }
            if page.staging.shows(&Layer::Owners) {
                <g {class} data-testid="all-keys" data-owner={port.clone()} data-served={served.to_string()}>
                    <rect class="band" x={x.to_string()} y={y.to_string()} width={wide.to_string()} height={high.to_string()} rx="4" />
                    <text class="band-name" x={(x + wide / 2.0).to_string()} y={(y + high / 2.0).to_string()} text-anchor="middle">
                        { t!(w, "all-keys", port = port) }
                    </text>
                </g>
            }
        </g>
        </>
    }
}

/// From an application to the sentinel that it asks for its master: of those that it knows, the first one
/// that runs.
fn question(s: ViewContext<'_>, half: &SentinelSide, app: u16) -> Option<Html> {
    let (world, scene) = (s.run.sim.world(), &s.run.scene);
    let later = usize::from(app).checked_sub(world.plan().clients.len())?;
    let mut apps = world.journal().iter().filter_map(|entry| match &entry.action {
        Action::PlainApp(_, knows) => Some(knows.as_slice()),
        Action::App(_) => Some(&[][..]),
        _ => None,
    });
    let known = apps.nth(later)?.iter().filter_map(|host| scene.node(*host));
    let asked = known.into_iter().find(|node| node.role == Role::Watcher && node.up)?;
    let (_, x, _) = scene.programs.iter().find(|(of, ..)| *of == app)?;
    let d = format!("M{x} {}L{:.1} {:.1}", half.frame.foot.0, asked.place.x, asked.place.y);
    Some(html! { <path class="wire asks" {d} /> })
}

/// A sentinel watches and keeps nothing: an open eye.
pub(super) fn eye(n: &NodeGlyph) -> Html {
    html! { <path class="body" d={lids(n.place.r)} /> }
}

/// What the words speak of is ringed; an eye by lids of its own.
pub(super) fn ring(n: &NodeGlyph) -> Html {
    html! { <path class="ring" d={lids(n.place.r * 1.3)} /> }
}

/// The outline of an eye, so high above and below its middle.
fn lids(high: f64) -> String {
    // A curve reaches half as far as the point that pulls it.
    let (wide, pull) = (high * WIDE, high * 2.0);
    format!("M-{wide:.1} 0Q0 -{pull:.1} {wide:.1} 0Q0 {pull:.1} -{wide:.1} 0Z")
}
