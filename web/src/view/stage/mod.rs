//! The cluster diagram ("stage"): slots at the top, nodes in the middle, clients at the bottom, and
//! a canvas for animations. The intro, the lessons and the lab share it, so there is only one
//! notation to learn.

mod applications;
mod beliefs;
mod countdown;
mod lines;
mod marks;
mod named_applications;
mod node;
mod node_labels;
mod partition;
mod requests;
mod ruler;
mod sentinels;
mod slot_detail;
mod slot_formula;
mod slot_migration;
mod text;
mod transcript;
mod two_machines;

use slotscope_core::config::DisabledGuard;
use slotscope_tutorial::{Highlight, Layer};
use yew::prelude::*;

use self::{
    partition::Partition,
    requests::Requests,
    text::{Line, Style},
};
use super::{ViewContext, app::Event};
use crate::{
    model::{Msg, Route},
    platform,
    scene::{FreeSpace, NodeGlyph, Rect, layout::REPLICA_SCALE},
    t,
};

pub(super) use node::health_id;
pub(super) use transcript::latest_commands;

/// Half the size of a marker on a link.
const MARKER_RADIUS: f64 = 18.0;

/// Renders the whole stage.
pub(super) fn stage(cx: ViewContext<'_>, canvas: &NodeRef) -> Html {
    let (scene, w) = (&cx.run.scene, cx.messages);
    let (frame, (width, height)) = (&scene.frame, scene.frame.size);
    // Labels are placed by their size, so the style sheet takes its font sizes from here.
    let style = format!(
        "--needed-height:{}px;--stage-number:{}px;--stage-label:{}px;--stage-code:{}px;--stage-port:{}px;--stage-letter:{}px;--stage-icon:{:.2}",
        scene.layout.phone_height,
        frame.font_size,
        frame.label_size(),
        frame.code_size(),
        node::port_size(scene),
        node::letter_size(scene),
        (scene.layout.radius / 46.0).max(0.55),
    );
    // A new element keeps the servers from sliding to their first measured places.
    let key = if cx.page.settings.stage_size.is_some() { "measured" } else { "assumed" };
    html! {
        <section class={classes!("stage", cx.page.staging.is_test.then_some("test"), scene.layout.has_rows.then_some("stage-rows"))} {style} data-testid="stage" onclick={cx.on(Msg::Dismiss)} aria-label={t!(w, "stage")}>
            <svg {key} viewBox={format!("0 0 {width} {height}")} role="group" aria-label={t!(w, "stage-nodes")}>
                { defs(cx) }
                { drawing(cx) }
            </svg>
            <canvas ref={canvas.clone()} aria-hidden="true" />
            if cx.page.route == Route::Attach { { observer_select(cx) } }
            { for violation_banner(cx) }
        </section>
    }
}

/// Draws the shapes from back to front, and then the labels in the space that is left, the most
/// important first.
fn drawing(cx: ViewContext<'_>) -> Html {
    let (scene, staging) = (&cx.run.scene, &cx.page.staging);
    let shown: Vec<&NodeGlyph> = scene.nodes.iter().filter(|n| n.is_shown()).collect();
    let on = |layer: Layer| staging.shows(&layer);
    let space = &mut free_space(cx, &shown);
    let (partition, requests) = (Partition::find(cx, &shown), Requests::collect(cx));
    let (cuts, scissors): (Vec<Html>, Vec<Html>) =
        scene.cuts.iter().filter_map(|(a, b)| lines::cut_link(cx, *a, *b, space)).unzip();
    html! {
        <>
            if let Some(partition) = &partition { { partition.draw(cx, &shown, space) } }
            if on(Layer::Ruler) && !cx.run.has_only_independent_servers() { { ruler::ruler(cx) } }
            if let Some(half) = &scene.sentinel_side { { sentinels::sentinel_side(cx, half) } }
            if let Some(slot) = staging.slot() { { slot_detail::slot_detail(cx, slot) } }
            if on(Layer::Formula) { { slot_formula::slot_formula(cx) } }
            { for countdown::countdown(cx) }
            if on(Layer::Bus) && staging.layers.is_some() { <g class="bus">{ for lines::bus_links(cx, &shown, space) }</g> }
            if on(Layer::App) && staging.has_room(Highlight::App) { { applications::connections(cx, &shown, space) } }
            <g>{ named_applications::draw(cx, space) }</g>
            if on(Layer::Copies) { <g>{ for shown.iter().filter_map(|n| lines::replication_link(cx, n, space)) }</g> }
            if let Some(pair) = &scene.two_machines { { two_machines::machines(cx, pair, space) } }
            <g>{ for cuts }</g>
            if on(Layer::Ballot) { <g>{ for shown.iter().filter_map(|n| marks::votes(cx, n, space)) }</g> }
            <g>{ for requests.iter().map(|sent| sent.arrows(cx, space)) }</g>
            <g>{ for shown.iter().map(|n| node::node(cx, n)) }</g>
            <g>{ for scissors }</g>
            { applications::clients(cx, space) }
            <g>{ for shown.iter().filter_map(|n| node_labels::labels(cx, n, partition.as_ref(), space)) }</g>
            <g>{ for requests.iter().filter_map(|sent| sent.label(cx, space)) }</g>
            if let Some(partition) = &partition { { partition.labels(cx, space) } }
            <g>{ for note(cx, space) }</g>
            <g>{ for transcript::transcript(cx, space) }</g>
            <g>{ for shown.iter().filter_map(|n| node_labels::role_label(cx, n, space)) }</g>
            <g>{ for applications::tick_legend(cx, space) }</g>
            { super::start::legend(cx) }
        </>
    }
}

/// The space that the slots, the lesson's figure and the servers leave for labels.
fn free_space(cx: ViewContext<'_>, shown: &[&NodeGlyph]) -> FreeSpace {
    let scene = &cx.run.scene;
    let mut space = FreeSpace::new(scene.frame.bounds());
    for frame in scene.sentinel_side.iter().map(|half| &half.frame).chain([&scene.frame]) {
        let (left, top, width, _) = frame.ruler;
        space.take(Rect::between(
            (left, top - frame.font_size * 1.4),
            (left + width, frame.ceiling),
        ));
    }
    if let Some(figure) = scene.frame.figure {
        space.take(figure);
    }
    for node in shown {
        if cx.page.staging.slot().is_some() {
            // The enlarged slot is connected to its servers from the left.
            space.avoid_line(
                (node.position.x - node.position.r * 2.0, node.position.y),
                node.position.centre(),
            );
        }
        // A label may use the corners that a ring leaves free.
        let extent = node::extent(cx, node);
        space.take(node.position.bounds());
        space.take(Rect::centred(extent.centre(), (extent.width, extent.height * 0.7)));
        space.take(Rect::centred(extent.centre(), (extent.width * 0.7, extent.height)));
    }
    space
}

/// Returns the midpoint of the visible part of the line between two nodes.
fn link_midpoint(a: &NodeGlyph, b: &NodeGlyph) -> (f64, f64) {
    let ((x1, y1), (x2, y2)) = (a.position.centre(), b.position.centre());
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
    let (from, to) = (a.position.centre(), b.position.centre());
    let point = |part: f64| (from.0 + (to.0 - from.0) * part, from.1 + (to.1 - from.1) * part);
    let is_clear = |(x, y): (f64, f64)| {
        let far = |n: &NodeGlyph| {
            let (at_x, at_y) = n.position.centre();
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
        .unwrap_or_else(|| link_midpoint(a, b))
}

fn defs(cx: ViewContext<'_>) -> Html {
    let half = cx.run.scene.layout.radius * REPLICA_SCALE;
    let side = (2.0 * half).to_string();
    html! {
        <defs>
            <pattern
                id="hatch" width="7" height="7" patternUnits="userSpaceOnUse"
                patternTransform="rotate(45)"
            ><rect width="7" height="7" class="plate" /><path d="M0 0v7" class="hatch-line" /></pattern>
            <clipPath id="vessel">
                <rect x={(-half).to_string()} y={(-half).to_string()} width={side.clone()} height={side} rx={(half * 0.31).to_string()} />
            </clipPath>
        </defs>
    }
}

/// Draws a note if a lesson shows an experiment, a test cluster, an earlier run or the view of one server.
fn note(cx: ViewContext<'_>, space: &mut FreeSpace) -> Option<Html> {
    let (frame, w) = (&cx.run.scene.frame, cx.messages);
    let (id, text) = if cx.page.route.shows_all() {
        return None;
    } else if let Some(guard) = &cx.run.picture.disabled_guard {
        // Disabling this guard makes a node behave more like the real server.
        let is_real = guard == DisabledGuard::NoMoveDoubt.name();
        ("rule-off", if is_real { t!(w, "rule-as-valkey") } else { t!(w, "rule-off") })
    } else if cx.page.staging.is_test {
        ("test-cluster", t!(w, "test-cluster"))
    } else if cx.run.scene.viewpoint.is_none()
        && cx.page.route.is_lesson()
        && cx.page.lesson.has_returned_to_run()
    {
        ("earlier-run", t!(w, "stage-earlier-run"))
    } else {
        let port = cx.run.picture.port(cx.run.scene.viewpoint?);
        let names_slots = cx.page.staging.shows(&Layer::Ruler) && !cx.page.staging.sparse;
        let id = if names_slots { "stage-slots-seen-by" } else { "stage-seen-by" };
        ("eyes", t!(w, id, port = port.to_string()))
    };
    let (line, right) = (Line::new(Style::Strong, text), frame.ruler.0 + frame.ruler.2);
    let size = text::size(frame, std::slice::from_ref(&line));
    let corner = Rect::new((right - size.0, frame.ceiling + 7.0), size);
    let (place, lines) = match space.place([corner]) {
        Some(place) => (place, vec![line]),
        None => {
            let lines = line.wrap(frame, frame.size.0 * 0.3);
            (space.force(space.near(corner.centre(), text::size(frame, &lines)))?, lines)
        }
    };
    Some(html! { <g data-testid={id}>{ text::draw(frame, &lines, place, frame.size.0) }</g> })
}

/// Lets the reader choose whose view of an attached cluster is shown.
fn observer_select(cx: ViewContext<'_>) -> Html {
    let (picture, w) = (&cx.run.picture, cx.messages);
    let name = |host| t!(w, "eyes-of", port = picture.port(host).to_string());
    let observer = cx.run.scene.viewpoint;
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
                { t!(w, "eyes-together") }
            </option>
            { for options }
        </select>
    }
}

/// Renders a banner if an invariant is violated although no rule was turned off.
fn violation_banner(cx: ViewContext<'_>) -> Option<Html> {
    let picture = &cx.run.picture;
    let violation = picture.violations.first().filter(|_| picture.disabled_guard.is_none())?;
    let text = t!(cx.messages, "violation", what = violation.as_str());
    Some(html! { <p class="banner" data-testid="violation">{ text }</p> })
}
