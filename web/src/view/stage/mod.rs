//! The cluster diagram ("stage"): slots at the top, nodes in the middle, clients at the bottom, and
//! a canvas for animations. The intro, the lessons and the lab share it, so there is only one
//! notation to learn.

mod beliefs;
mod lens;
mod lines;
mod marks;
mod moves;
mod node;
mod programs;
mod questions;
mod ruler;
mod sentinels;
mod two_machines;

use slotscope_core::config::DisabledGuard;
use slotscope_tutorial::{Highlight, Layer};
use yew::prelude::*;

use super::{ViewContext, app::Event};
use crate::{
    model::{Msg, Route},
    platform,
    scene::{NodeGlyph, Role, layout::is_crowd, message_animations},
    t,
};

pub(super) use node::health_id;

/// Half the size of a marker on a link.
const MARK: f64 = 18.0;

/// Renders the whole stage.
pub(super) fn stage(s: ViewContext<'_>, canvas: &NodeRef) -> Html {
    let (page, w) = (s.page, s.words);
    let staging = &page.staging;
    let (width, height) = s.run.scene.frame.size;
    let shown: Vec<&NodeGlyph> = s.run.scene.nodes.iter().filter(|n| is_shown(s, n)).collect();
    let on = |layer: Layer| staging.shows(&layer);
    // A projector shows the slots only when they are the topic, which they always are until
    // replicas are introduced.
    let about_slots =
        on(Layer::Needle) || staging.slot().is_some() || !on(Layer::Nodes) || !on(Layer::Copies);
    let is_pair = s.run.scene.watched.is_some();
    let shows_ruler = !page.settings.on_wall()
        || about_slots
        || is_pair
        || staging.points.contains(&Highlight::Ruler);
    let (cuts, scissors): (Vec<Html>, Vec<Html>) =
        s.run.scene.cuts.iter().filter_map(|(a, b)| lines::cut(s, *a, *b)).unzip();
    html! {
        <section class={classes!("stage", staging.is_test.then_some("test"))} data-testid="stage" onclick={s.on(Msg::LetGo)} aria-label={t!(w, "stage")}>
            <svg class={classes!(is_crowd(s.run.scene.nodes.len()).then_some("crowd"), is_pair.then_some("pair"))} viewBox={format!("0 0 {width} {height}")} role="group" aria-label={t!(w, "stage-nodes")}>
                { defs(s) }
                if on(Layer::Ruler) && shows_ruler { { ruler::ruler(s) } }
                if let Some(half) = &s.run.scene.watched { { sentinels::half(s, half) } }
                if let Some(slot) = staging.slot() { { lens::lens(s, slot) } }
                if !on(Layer::Ports) { { lines::fences(s) } }
                if on(Layer::Bus) && staging.layers.is_some() { <g class="bus">{ for lines::bus(s, &shown) }</g> }
                if on(Layer::App) && staging.has_room(Highlight::App) { { programs::wires(s, &shown) } }
                if on(Layer::Copies) { <g>{ for shown.iter().filter_map(|n| lines::copy(s, n)) }</g> }
                { for s.run.scene.apart.iter().map(|pair| two_machines::machines(s, pair)) }
                <g>{ for cuts }</g>
                if on(Layer::Ballot) { <g>{ for shown.iter().filter_map(|n| marks::votes(s, n)) }</g> }
                <g>{ for shown.iter().map(|n| node::node(s, n)) }</g>
                <g>{ for scissors }</g>
                { programs::programs(s) }
            </svg>
            <canvas ref={canvas.clone()} aria-hidden="true" />
            { eyes(s) }
            { banner(s) }
        </section>
    }
}

/// Whether to draw a node. A lesson hides the nodes that it has not introduced.
fn is_shown(s: ViewContext<'_>, node: &NodeGlyph) -> bool {
    let staging = &s.page.staging;
    staging.shows(&Layer::Nodes)
        && !node.gone
        && s.run.scene.apart.is_none_or(|pair| pair.has(node.host))
        && !staging.shows(&Layer::Absent(node.port))
        && (node.role != Role::Replica || staging.shows(&Layer::Copies))
}

/// Returns a node's current position.
fn at(s: ViewContext<'_>, node: &NodeGlyph) -> (f64, f64) {
    if s.page.staging.shows(&Layer::Ports) {
        return (node.place.x, node.place.y);
    }
    let (dx, dy) = message_animations::shift(&s.run.scene, node.host);
    (node.place.x + dx, node.place.y + dy)
}

/// Returns the midpoint of the visible part of the line between two nodes.
fn middle(s: ViewContext<'_>, a: &NodeGlyph, b: &NodeGlyph) -> (f64, f64) {
    let ((x1, y1), (x2, y2)) = (at(s, a), at(s, b));
    let length = (x2 - x1).hypot(y2 - y1).max(1.0);
    let part = (a.place.r + (length - a.place.r - b.place.r) / 2.0) / length;
    (x1 + (x2 - x1) * part, y1 + (y2 - y1) * part)
}

/// Finds a point near the middle of the line between two nodes where a marker covers no node and no
/// other marker. Falls back to the midpoint.
fn clear_point(
    s: ViewContext<'_>,
    a: &NodeGlyph,
    b: &NodeGlyph,
    taken: &[(f64, f64)],
) -> (f64, f64) {
    let (from, to) = (at(s, a), at(s, b));
    let point = |part: f64| (from.0 + (to.0 - from.0) * part, from.1 + (to.1 - from.1) * part);
    let is_clear = |(x, y): (f64, f64)| {
        let far = |n: &NodeGlyph| {
            let (at_x, at_y) = at(s, n);
            (x - at_x).hypot(y - at_y) > n.place.r + MARK
        };
        let apart = |(at_x, at_y): &(f64, f64)| (x - at_x).hypot(y - at_y) > 2.0 * MARK;
        s.run.scene.nodes.iter().all(far) && taken.iter().all(apart)
    };
    let parts = [0.5, 0.42, 0.58, 0.34, 0.66, 0.27, 0.73];
    // In a row of three nodes, also try between the first two.
    let beside = s.run.scene.watched.as_ref().map(|_| 0.25);
    parts
        .into_iter()
        .chain(beside)
        .map(point)
        .find(|at| is_clear(*at))
        .unwrap_or_else(|| middle(s, a, b))
}

fn defs(s: ViewContext<'_>) -> Html {
    let half = s.run.scene.frame.replica;
    let side = (2.0 * half).to_string();
    let (width, height) = s.run.scene.frame.size;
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
fn eyes(s: ViewContext<'_>) -> Html {
    let (picture, w) = (&s.run.picture, s.words);
    let name = |host| t!(w, "eyes-of", port = picture.port(host).to_string());
    let observer = s.run.scene.eyes;
    if !s.page.route.shows_all() {
        let mut config = s.run.sim.world().plan().config.iter();
        if let Some((_, guard)) = config.find(|(directive, _)| directive == "slotscope-break") {
            // Disabling this guard makes a node behave more like the real server.
            let is_real = guard == DisabledGuard::NoMoveDoubt.name();
            let text = if is_real { t!(w, "rule-as-valkey") } else { t!(w, "rule-off") };
            return html! { <p class="eyes on" data-testid="rule-off">{ text }</p> };
        }
        if s.page.staging.is_test {
            return html! { <p class="eyes on" data-testid="test-cluster">{ t!(w, "test-cluster") }</p> };
        }
        return observer.map_or_else(Html::default, |host| {
            html! { <p class="eyes on" data-testid="eyes">{ name(host) }</p> }
        });
    }
    let onchange = s.link.callback(|e: yew::Event| {
        let port = platform::value_of(&e).parse().ok();
        Event::Page(Msg::EyesChosen(port))
    });
    let running = picture.here().filter(|host| picture.view(*host).is_some());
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
                if s.page.route == Route::Attach { { t!(w, "eyes-together") } } else { { t!(w, "eyes-god") } }
            </option>
            { for options }
        </select>
    }
}

/// Renders a banner for an invariant violation or, in the projector lab, a cluster-wide outage.
/// Other views describe outages in their own text.
fn banner(s: ViewContext<'_>) -> Html {
    let (page, w) = (s.page, s.words);
    if let (Some(violation), None) = (s.run.picture.violations.first(), &s.run.picture.without) {
        let text = t!(w, "violation", what = violation.as_str());
        return html! { <p class="banner" data-testid="violation">{ text }</p> };
    }
    if !matches!(page.route, Route::Lab { .. }) || !page.settings.on_wall() {
        return Html::default();
    }
    let closed = s.run.scene.nodes.iter().filter(|n| n.lid).count();
    let running = s.run.scene.nodes.iter().filter(|n| n.up).count();
    let text = if s.run.scene.is_closed() && s.run.scene.voters_up < s.run.scene.majority {
        t!(w, "banner-minority")
    } else if s.run.scene.uncovered > 0 {
        t!(w, "banner-uncovered", n = w.number(u64::from(s.run.scene.uncovered)))
    } else if closed == 0 || running == 0 {
        return Html::default();
    } else if s.run.scene.is_closed() {
        t!(w, "banner-all")
    } else {
        t!(w, "banner-some", n = closed, of = running)
    };
    html! { <p class="banner" data-testid="banner">{ text }</p> }
}
