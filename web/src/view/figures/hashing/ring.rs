//! Draws a hash ring, and each server's share of it.

use std::f64::consts::TAU;

use slotscope_tutorial::hashing::{RING_SIZE, Ring, RingArc, SERVERS, percent, port};
use yew::prelude::*;

use crate::{t, view::ViewContext};

const RADIUS: f64 = 60.0;
const LABEL_RADIUS: f64 = 90.0;

pub(super) fn ring(cx: ViewContext<'_>, servers: u8, points: u16) -> Html {
    let (w, has_grown) = (cx.messages, servers > SERVERS);
    let (before, ring) = (Ring::new(SERVERS, points), Ring::new(servers, points));
    let share = |ring: &Ring, server| percent(ring.owned_by(server), RING_SIZE);
    let arcs = |server| {
        let d: String = ring.arcs.iter().filter(|arc| arc.server == server).map(path).collect();
        html! { <path class={classes!("hashing-arc", ViewContext::shard_class(Some(server)))} {d} /> }
    };
    let row = |server| {
        let (old, new) = (share(&before, server), share(&ring, server));
        let label = if old == new { format!("{new}%") } else { format!("{old} → {new}%") };
        // The bar is full at a share of 50 percent.
        let (class, style) = (
            classes!(ViewContext::shard_class(Some(server))),
            format!("width:{}%", (new * 2).min(100)),
        );
        html! { <><b>{ port(server) }</b><i {class} {style} /><span>{ label }</span></> }
    };
    html! {
        <>
            <h3>{ t!(w, "hashing-ring", n = points) }</h3>
            <div class="hashing-ring">
                <svg viewBox="-110 -98 220 196" aria-hidden="true">
                    { for (0..servers).map(arcs) }
                    if points == 1 { { for ring.arcs.iter().map(server_point) } }
                    <path class="hashing-direction" d="M-21-21A30 30 0 1 1 0 30m7-6-7 6 7 5" />
                </svg>
                <div class="hashing-shares">{ for (0..servers).map(row) }</div>
            </div>
            if has_grown {
                <p class="hashing-total">{ t!(w, "hashing-share-moved", percent = share(&ring, SERVERS)) }</p>
            } else {
                <p>{ t!(w, "hashing-arcs") }</p>
            }
        </>
    }
}

fn server_point(arc: &RingArc) -> Html {
    let ([cx, cy], [x, y]) = (coordinates(arc.end, RADIUS), coordinates(arc.end, LABEL_RADIUS));
    html! {
        <g class={classes!(ViewContext::shard_class(Some(arc.server)))}>
            <circle {cx} {cy} r="10" />
            <text {x} {y} dy="0.35em">{ port(arc.server) }</text>
        </g>
    }
}

fn path(arc: &RingArc) -> String {
    let [x1, y1] = coordinates(arc.end.wrapping_sub(arc.length), RADIUS);
    let [x2, y2] = coordinates(arc.end, RADIUS);
    let is_large = u8::from(arc.length > u32::MAX / 2);
    format!("M{x1} {y1}A{RADIUS} {RADIUS} 0 {is_large} 1 {x2} {y2}")
}

/// Position 0 is at the top, and positions grow clockwise.
fn coordinates(position: u32, radius: f64) -> [String; 2] {
    let angle = f64::from(position) / f64::from(u32::MAX) * TAU;
    [angle.sin(), -angle.cos()].map(|unit| format!("{:.2}", unit * radius))
}
