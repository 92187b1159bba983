//! The cluster diagram ("stage"): slots at the top, nodes in the middle, clients at the bottom, and
//! a canvas for animations. The intro, the lessons and the lab share it, so there is only one
//! notation to learn.

mod applications;
mod beliefs;
mod lines;
mod marks;
mod node;
mod requests;
mod ruler;
mod sentinels;
mod slot_detail;
mod slot_migration;
mod two_machines;

use slotscope_core::config::DisabledGuard;
use slotscope_tutorial::{Highlight, Layer};
use yew::prelude::*;

use super::{ViewContext, app::Event};
use crate::{
    model::{Msg, Route},
    platform,
    scene::{NodeGlyph, Role, layout::is_crowded, message_animations},
    t,
};

pub(super) use node::health_id;

/// Half the size of a marker on a link.
const MARKER_RADIUS: f64 = 18.0;

/// Renders the whole stage.
pub(super) fn stage(cx: ViewContext<'_>, canvas: &NodeRef) -> Html {
    let (page, w) = (cx.page, cx.messages);
    let staging = &page.staging;
    let (width, height) = cx.run.scene.frame.size;
    let shown: Vec<&NodeGlyph> = cx.run.scene.nodes.iter().filter(|n| is_shown(cx, n)).collect();
    let on = |layer: Layer| staging.shows(&layer);
    // A projector shows the slots only when they are the topic, which they always are until
    // replicas are introduced.
    let about_slots =
        on(Layer::Needle) || staging.slot().is_some() || !on(Layer::Nodes) || !on(Layer::Copies);
    let is_pair = cx.run.scene.sentinel_side.is_some();
    let shows_ruler = !page.settings.is_projected()
        || about_slots
        || is_pair
        || staging.highlights.contains(&Highlight::Ruler);
    let (cuts, scissors): (Vec<Html>, Vec<Html>) =
        cx.run.scene.cuts.iter().filter_map(|(a, b)| lines::cut_link(cx, *a, *b)).unzip();
    html! {
        <section class={classes!("stage", staging.is_test.then_some("test"))} data-testid="stage" onclick={cx.on(Msg::Dismiss)} aria-label={t!(w, "stage")}>
            <svg class={classes!(is_crowded(cx.run.scene.nodes.len()).then_some("crowd"), is_pair.then_some("pair"))} viewBox={format!("0 0 {width} {height}")} role="group" aria-label={t!(w, "stage-nodes")}>
                { defs(cx) }
                if on(Layer::Ruler) && shows_ruler { { ruler::ruler(cx) } }
                if let Some(half) = &cx.run.scene.sentinel_side { { sentinels::sentinel_side(cx, half) } }
                if let Some(slot) = staging.slot() { { slot_detail::slot_detail(cx, slot) } }
                if !on(Layer::Ports) { { lines::partition_boundaries(cx) } }
                if on(Layer::Bus) && staging.layers.is_some() { <g class="bus">{ for lines::bus_links(cx, &shown) }</g> }
                if on(Layer::App) && staging.has_room(Highlight::App) { { applications::connections(cx, &shown) } }
                if on(Layer::Copies) { <g>{ for shown.iter().filter_map(|n| lines::replication_link(cx, n)) }</g> }
                { for cx.run.scene.two_machines.iter().map(|pair| two_machines::machines(cx, pair)) }
                <g>{ for cuts }</g>
                if on(Layer::Ballot) { <g>{ for shown.iter().filter_map(|n| marks::votes(cx, n)) }</g> }
                <g>{ for shown.iter().map(|n| node::node(cx, n)) }</g>
                <g>{ for scissors }</g>
                { applications::clients(cx) }
                { super::start::legend(cx) }
            </svg>
            <canvas ref={canvas.clone()} aria-hidden="true" />
            { observer_control(cx) }
            { banner(cx) }
        </section>
    }
}

/// Whether to draw a node. A lesson hides the nodes that it has not introduced.
fn is_shown(cx: ViewContext<'_>, node: &NodeGlyph) -> bool {
    let staging = &cx.page.staging;
    staging.shows(&Layer::Nodes)
        && !node.is_removed
        && cx.run.scene.two_machines.is_none_or(|pair| pair.contains(node.host))
        && !staging.shows(&Layer::Absent(node.port))
        && (node.role != Role::Replica || staging.shows(&Layer::Copies))
}

/// Returns a node's current position.
fn node_position(cx: ViewContext<'_>, node: &NodeGlyph) -> (f64, f64) {
    if cx.page.staging.shows(&Layer::Ports) {
        return (node.position.x, node.position.y);
    }
    let (dx, dy) = message_animations::partition_offset(&cx.run.scene, node.host);
    (node.position.x + dx, node.position.y + dy)
}

/// Returns the midpoint of the visible part of the line between two nodes.
fn link_midpoint(cx: ViewContext<'_>, a: &NodeGlyph, b: &NodeGlyph) -> (f64, f64) {
    let ((x1, y1), (x2, y2)) = (node_position(cx, a), node_position(cx, b));
    let length = (x2 - x1).hypot(y2 - y1).max(1.0);
    let part = (a.position.r + (length - a.position.r - b.position.r) / 2.0) / length;
    (x1 + (x2 - x1) * part, y1 + (y2 - y1) * part)
}

/// Finds a point near the middle of the line between two nodes where a marker covers no node and no
/// other marker. Falls back to the midpoint.
fn find_marker_position(
    cx: ViewContext<'_>,
    a: &NodeGlyph,
    b: &NodeGlyph,
    taken: &[(f64, f64)],
) -> (f64, f64) {
    let (from, to) = (node_position(cx, a), node_position(cx, b));
    let point = |part: f64| (from.0 + (to.0 - from.0) * part, from.1 + (to.1 - from.1) * part);
    let is_clear = |(x, y): (f64, f64)| {
        let far = |n: &NodeGlyph| {
            let (at_x, at_y) = node_position(cx, n);
            (x - at_x).hypot(y - at_y) > n.position.r + MARKER_RADIUS
        };
        let apart = |(at_x, at_y): &(f64, f64)| (x - at_x).hypot(y - at_y) > 2.0 * MARKER_RADIUS;
        cx.run.scene.nodes.iter().all(far) && taken.iter().all(apart)
    };
    let parts = [0.5, 0.42, 0.58, 0.34, 0.66, 0.27, 0.73];
    // In a row of three nodes, also try between the first two.
    let beside = cx.run.scene.sentinel_side.as_ref().map(|_| 0.25);
    parts
        .into_iter()
        .chain(beside)
        .map(point)
        .find(|at| is_clear(*at))
        .unwrap_or_else(|| link_midpoint(cx, a, b))
}

fn defs(cx: ViewContext<'_>) -> Html {
    let half = cx.run.scene.frame.replica;
    let side = (2.0 * half).to_string();
    let (width, height) = cx.run.scene.frame.size;
    html! {
        <defs>
            <pattern
                id="hatch" width="7" height="7" patternUnits="userSpaceOnUse"
                patternTransform="rotate(45)"
            ><rect width="7" height="7" class="plate" /><path d="M0 0v7" class="hatch-line" /></pattern>
            <clipPath id="sheet"><rect width={width.to_string()} height={height.to_string()} /></clipPath>
            <clipPath id="vessel">
                <rect x={(-half).to_string()} y={(-half).to_string()} width={side.clone()} height={side} rx={(half * 0.31).to_string()} />
            </clipPath>
        </defs>
    }
}

/// Shows whose view the stage displays: a selector in the lab, a label in a lesson.
fn observer_control(cx: ViewContext<'_>) -> Html {
    let (picture, w) = (&cx.run.picture, cx.messages);
    let name = |host| t!(w, "eyes-of", port = picture.port(host).to_string());
    let observer = cx.run.scene.viewpoint;
    if !cx.page.route.shows_all() {
        let mut config = cx.run.sim.world().plan().config.iter();
        if let Some((_, guard)) = config.find(|(directive, _)| directive == "slotscope-break") {
            // Disabling this guard makes a node behave more like the real server.
            let is_real = guard == DisabledGuard::NoMoveDoubt.name();
            let text = if is_real { t!(w, "rule-as-valkey") } else { t!(w, "rule-off") };
            return html! { <p class="eyes on" data-testid="rule-off">{ text }</p> };
        }
        if cx.page.staging.is_test {
            return html! { <p class="eyes on" data-testid="test-cluster">{ t!(w, "test-cluster") }</p> };
        }
        return observer.map_or_else(Html::default, |host| {
            html! { <p class="eyes on" data-testid="eyes">{ name(host) }</p> }
        });
    }
    let onchange = cx.link.callback(|e: yew::Event| {
        let port = platform::value_of(&e).parse().ok();
        Event::Page(Msg::SetObserver(port))
    });
    let running = picture.present_hosts().filter(|host| picture.view(*host).is_some());
    let options = running.map(|host| {
        let port = picture.port(host).to_string();
        html! { <option value={port} selected={observer == Some(host)}>{ name(host) }</option> }
    });
    html! {
        <select
            class={classes!("eyes", observer.map(|_| "on"))}
            data-testid="eyes"
            aria-label={t!(w, "eyes-title")}
            title={t!(w, "eyes-title")}
            {onchange}
            onclick={|e: MouseEvent| e.stop_propagation()}
        >
            <option value="" selected={observer.is_none()}>
                // An attached cluster has no ground truth, only the merged views of its nodes.
                if cx.page.route == Route::Attach { { t!(w, "eyes-together") } } else { { t!(w, "eyes-god") } }
            </option>
            { for options }
        </select>
    }
}

/// Renders a banner for an invariant violation or, in the projector lab, a cluster-wide outage.
/// Other views describe outages in their own text.
fn banner(cx: ViewContext<'_>) -> Html {
    let (page, w) = (cx.page, cx.messages);
    if let (Some(violation), None) =
        (cx.run.picture.violations.first(), &cx.run.picture.disabled_guard)
    {
        let text = t!(w, "violation", what = violation.as_str());
        return html! { <p class="banner" data-testid="violation">{ text }</p> };
    }
    if !matches!(page.route, Route::Lab { .. }) || !page.settings.is_projected() {
        return Html::default();
    }
    let closed = cx.run.scene.nodes.iter().filter(|n| n.refuses_clients).count();
    let running = cx.run.scene.nodes.iter().filter(|n| n.up).count();
    let text = if cx.run.scene.is_cluster_down() && cx.run.scene.voters_up < cx.run.scene.majority {
        t!(w, "banner-minority")
    } else if cx.run.scene.uncovered > 0 {
        t!(w, "banner-uncovered", n = w.format_number(u64::from(cx.run.scene.uncovered)))
    } else if closed == 0 || running == 0 {
        return Html::default();
    } else if cx.run.scene.is_cluster_down() {
        t!(w, "banner-all")
    } else {
        t!(w, "banner-some", n = closed, of = running)
    };
    html! { <p class="banner" data-testid="banner">{ text }</p> }
}
