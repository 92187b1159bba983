//! Draws client requests: an arrow to the node, and one back for a redirect. Nodes never forward
//! requests, so no arrow connects two nodes.

use yew::prelude::*;

use super::{ViewContext, applications, marks, node_position};
use crate::{
    model::Transition,
    scene::{
        CommandExchange, NodeGlyph,
        reader_client::{self, ARROWS_MAX, SIDE_OFFSET},
    },
};

/// The client's box: left, top and width.
pub(super) type ClientBox = (f64, f64, f64);

/// Draws the requests sent since the last button press.
pub(super) fn requests(
    cx: ViewContext<'_>,
    exchanges: &[&CommandExchange],
    client: ClientBox,
) -> Html {
    let scene = &cx.run.scene;
    // Skip requests to nodes that have since stopped.
    let sent =
        exchanges.iter().filter_map(|exchange| Some((*exchange, scene.node(exchange.host)?)));
    let sent: Vec<(&CommandExchange, &NodeGlyph)> = sent.filter(|(_, node)| node.up).collect();
    let motion = cx.page.lesson.transition.as_ref();
    if sent.len() > ARROWS_MAX || motion.is_some_and(Transition::is_crowded) {
        return summary_arrows(cx, &sent, client.1);
    }
    // During playback, each request appears when it arrives and needs no extra delay.
    let is_playing = motion.is_some();
    let is_asking = |exchange: &CommandExchange| exchange.args.iter().any(|word| word == "ASKING");
    let arrows = sent.iter().enumerate().map(|(n, (exchange, node))| {
        let same_node = |(_, other): &&(&CommandExchange, &NodeGlyph)| other.port == node.port;
        let (rank, after) =
            (sent[..n].iter().filter(same_node).count(), sent[n + 1..].iter().filter(same_node).count());
        let has_asking = sent.iter().filter(same_node).any(|(exchange, _)| is_asking(exchange));
        let ((x, y), (back_x, back_y)) = (arrow_endpoint(cx, node, SIDE_OFFSET), arrow_endpoint(cx, node, -SIDE_OFFSET));
        let (left, top, width) = client;
        let client_x = |x: f64| reader_client::exit_x((left, width), x);
        let class = if has_asking { "arrow thin once" } else { "arrow thin" };
        let style = format!("animation-delay:{}ms", if is_playing { 0 } else { n * 600 });
        let arrows = html! {
            <g class="question" style={style.clone()}>
                if rank == 0 { { arrow(class, (client_x(x), top), (x, y)) } }
                if exchange.redirection().is_some() {
                    { arrow("arrow", (back_x, back_y), (client_x(back_x).min(client_x(x) - 28.0), top)) }
                }
            </g>
        };
        (arrows, html! { <g class="question" {style}>{ exchange_label(cx, exchange, node, client, (rank, after)) }</g> })
    });
    // Draw all labels above all arrows.
    let (arrows, labels): (Vec<Html>, Vec<Html>) = arrows.unzip();
    html! { <>{ for arrows }{ for labels }</> }
}

/// Returns an arrow endpoint below a node and its label, `offset_x` from its center.
fn arrow_endpoint(cx: ViewContext<'_>, node: &NodeGlyph, offset_x: f64) -> (f64, f64) {
    let ((x, y), text) = (node_position(cx, node), cx.run.scene.frame.font_size);
    let has_line = cx.run.details.values.iter().any(|(host, _)| *host == node.host);
    (
        x + offset_x,
        y + marks::outer_radius(cx, node) + if has_line { text * 1.7 } else { 0.0 } + 8.0,
    )
}

fn arrow(class: &'static str, from: (f64, f64), to: (f64, f64)) -> Html {
    let (dx, dy) = (to.0 - from.0, to.1 - from.1);
    let length = dx.hypot(dy).max(1.0);
    let (x, y) = (to.0 - dx / length * 12.0, to.1 - dy / length * 12.0);
    let place =
        format!("translate({:.1} {:.1}) rotate({:.1})", to.0, to.1, dy.atan2(dx).to_degrees());
    html! {
        <>
            <path {class} d={format!("M{:.1} {:.1}L{x:.1} {y:.1}", from.0, from.1)} />
            <path class="head" transform={place} d="M0 0L-14-7V7Z" />
        </>
    }
}

/// Draws a request and its reply beside the node. Several requests to one node are stacked.
fn exchange_label(
    cx: ViewContext<'_>,
    exchange: &CommandExchange,
    node: &NodeGlyph,
    (left, top, width): ClientBox,
    (before, after): (usize, usize),
) -> Html {
    let (x, y) = node_position(cx, node);
    let size = cx.run.scene.frame.font_size;
    let row = size * 1.05;
    let rows = |count: usize| f64::from(u32::try_from(count).unwrap_or(0)) * row * 2.1;
    // The position beside the client, as low as fits.
    let side = (top + row).min(cx.run.scene.frame.size.1 - rows(before + after + 1) + row * 0.6);
    let last = top - row * 1.75 - rows(after);
    // The two-machine layout needs the space between the machines for other things.
    let is_high =
        arrow_endpoint(cx, node, 0.0).1 < top - size * 7.0 && cx.run.scene.two_machines.is_none();
    let (text_x, text_y, anchor) = if is_high {
        let beside = x + marks::outer_radius(cx, node) + size * 0.7;
        (beside, y - row * 0.2 + rows(before) - rows(before + after) / 2.0, "start")
    } else if x < left {
        (left - 16.0, side + rows(before), "end")
    } else if x > left + width {
        (left + width + 16.0, side + rows(before), "start")
    } else if !cx.page.settings.narrow
        && exchange.redirection().is_some()
        && x < cx.run.scene.frame.centre.0
    {
        // The redirect arrow is to the left of the request arrow, so its label is too.
        (x - 30.0, last, "end")
    } else if cx.run.scene.two_machines.is_some() && x > cx.run.scene.frame.centre.0 {
        // A phone has no room to the right of the rightmost node.
        (x - size * 0.5, last, "end")
    } else {
        // Keep clear of the node's own label.
        let has_line = cx.run.details.values.iter().any(|(host, _)| *host == node.host);
        (x + size * if has_line || before + after > 0 { 2.75 } else { 1.5 }, last, "start")
    };
    let text_x = text_x.to_string();
    html! {
        <>
            <text class="code" x={text_x.clone()} y={text_y.to_string()} text-anchor={anchor}>{ applications::format_command(cx, exchange) }</text>
            if let Some(answer) = &exchange.answer {
                <text class="code new" x={text_x} y={(text_y + row).to_string()} text-anchor={anchor}>{ applications::truncate_reply(cx, answer, if cx.page.staging.sparse { 18 } else { 38 }) }</text>
            }
        </>
    }
}

/// Summarizes many requests as one arrow per node, with a count.
fn summary_arrows(cx: ViewContext<'_>, sent: &[(&CommandExchange, &NodeGlyph)], top: f64) -> Html {
    let mut nodes: Vec<(&NodeGlyph, usize)> = Vec::new();
    for (_, node) in sent {
        match nodes.iter_mut().find(|(known, _)| known.port == node.port) {
            Some((_, count)) => *count += 1,
            None => nodes.push((node, 1)),
        }
    }
    let centre = cx.run.scene.frame.centre.0;
    let arrows = nodes.iter().map(|(node, count)| {
        let (x, y) = node_position(cx, node);
        let (dx, dy) = (x - centre, y - top);
        let part = 1.0 - (node.position.r + 10.0) / dx.hypot(dy).max(1.0);
        html! {
            <g class="question">
                { arrow("arrow thin", (centre, top), (centre + dx * part, top + dy * part)) }
                <text class="number" text-anchor="middle" x={(centre + dx * 0.4).to_string()} y={(top + dy * 0.4 + 6.0).to_string()}>{ format!("{count}×") }</text>
            </g>
        }
    });
    html! { <>{ for arrows }</> }
}
