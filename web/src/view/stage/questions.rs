//! What was asked and answered: an arrow to whoever was asked, and one back if the answer sends the
//! client elsewhere. Servers pass nothing on, so no arrow leads from one to another.

use yew::prelude::*;

use super::{ViewContext, at, marks, programs};
use crate::{
    model::Motion,
    scene::{
        CommandExchange, NodeGlyph,
        reader_client::{self, ARROWS_MAX, ASIDE},
    },
};

/// The box of the client: its left edge, its top, its width.
pub(super) type Client = (f64, f64, f64);

/// The questions since the last press.
pub(super) fn questions(s: ViewContext<'_>, talks: &[&CommandExchange], client: Client) -> Html {
    let scene = &s.run.scene;
    // Whoever has died since has nothing to say any more.
    let asked = talks.iter().filter_map(|talk| Some((*talk, scene.node(talk.host)?)));
    let asked: Vec<(&CommandExchange, &NodeGlyph)> = asked.filter(|(_, node)| node.up).collect();
    let motion = s.page.lesson.motion.as_ref();
    if asked.len() > ARROWS_MAX || motion.is_some_and(Motion::is_busy) {
        return ways(s, &asked, client.1);
    }
    // On the way each one comes when it has arrived.
    let moves = motion.is_some();
    let is_asking = |talk: &CommandExchange| talk.words.iter().any(|word| word == "ASKING");
    let arrows = asked.iter().enumerate().map(|(n, (talk, node))| {
        let here = |(_, other): &&(&CommandExchange, &NodeGlyph)| other.port == node.port;
        let (rank, after) =
            (asked[..n].iter().filter(here).count(), asked[n + 1..].iter().filter(here).count());
        let once = asked.iter().filter(here).any(|(talk, _)| is_asking(talk));
        let ((x, y), (back_x, back_y)) = (rim(s, node, ASIDE), rim(s, node, -ASIDE));
        let (left, top, wide) = client;
        let foot = |x: f64| reader_client::door((left, wide), x);
        let class = if once { "arrow thin once" } else { "arrow thin" };
        let style = format!("animation-delay:{}ms", if moves { 0 } else { n * 600 });
        let arrows = html! {
            <g class="question" style={style.clone()}>
                if rank == 0 { { arrow(class, (foot(x), top), (x, y)) } }
                if talk.redirected().is_some() {
                    { arrow("arrow", (back_x, back_y), (foot(back_x).min(foot(x) - 28.0), top)) }
                }
            </g>
        };
        (arrows, html! { <g class="question" {style}>{ words(s, talk, node, client, (rank, after)) }</g> })
    });
    // Words lie above the arrows of others.
    let (arrows, words): (Vec<Html>, Vec<Html>) = arrows.unzip();
    html! { <>{ for arrows }{ for words }</> }
}

/// Below a server and what is written there, so far from its middle.
fn rim(s: ViewContext<'_>, node: &NodeGlyph, aside: f64) -> (f64, f64) {
    let ((x, y), text) = (at(s, node), s.run.scene.frame.text);
    let has_line = s.run.details.values.iter().any(|(host, _)| *host == node.host);
    (x + aside, y + marks::rim(s, node) + if has_line { text * 1.7 } else { 0.0 } + 8.0)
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

/// Question and answer stand beside the server that was asked, several below one another.
fn words(
    s: ViewContext<'_>,
    talk: &CommandExchange,
    node: &NodeGlyph,
    (left, top, wide): Client,
    (before, after): (usize, usize),
) -> Html {
    let (x, y) = at(s, node);
    let size = s.run.scene.frame.text;
    let row = size * 1.05;
    let rows = |talks: usize| f64::from(u32::try_from(talks).unwrap_or(0)) * row * 2.1;
    // Beside the client, as far down as there is room.
    let side = (top + row).min(s.run.scene.frame.size.1 - rows(before + after + 1) + row * 0.6);
    let last = top - row * 1.75 - rows(after);
    // Between two machines there is something else to see.
    let is_high = rim(s, node, 0.0).1 < top - size * 7.0 && s.run.scene.apart.is_none();
    let (text_x, text_y, anchor) = if is_high {
        let beside = x + marks::rim(s, node) + size * 0.7;
        (beside, y - row * 0.2 + rows(before) - rows(before + after) / 2.0, "start")
    } else if x < left {
        (left - 16.0, side + rows(before), "end")
    } else if x > left + wide {
        (left + wide + 16.0, side + rows(before), "start")
    } else if !s.page.settings.narrow
        && talk.redirected().is_some()
        && x < s.run.scene.frame.centre.0
    {
        // The way back lies at the left of the question, so do its words.
        (x - 30.0, last, "end")
    } else if s.run.scene.apart.is_some() && x > s.run.scene.frame.centre.0 {
        // On a phone there is no room at the right of the right server.
        (x - size * 0.5, last, "end")
    } else {
        // What stands below the server keeps free.
        let has_line = s.run.details.values.iter().any(|(host, _)| *host == node.host);
        (x + size * if has_line || before + after > 0 { 2.75 } else { 1.5 }, last, "start")
    };
    let text_x = text_x.to_string();
    html! {
        <>
            <text class="code" x={text_x.clone()} y={text_y.to_string()} text-anchor={anchor}>{ programs::line(s, talk) }</text>
            if let Some(answer) = &talk.answer {
                <text class="code new" x={text_x} y={(text_y + row).to_string()} text-anchor={anchor}>{ programs::short(s, answer, if s.page.staging.sparse { 18 } else { 38 }) }</text>
            }
        </>
    }
}

/// Many questions: one way to each server, with their number.
fn ways(s: ViewContext<'_>, asked: &[(&CommandExchange, &NodeGlyph)], top: f64) -> Html {
    let mut nodes: Vec<(&NodeGlyph, usize)> = Vec::new();
    for (_, node) in asked {
        match nodes.iter_mut().find(|(known, _)| known.port == node.port) {
            Some((_, count)) => *count += 1,
            None => nodes.push((node, 1)),
        }
    }
    let centre = s.run.scene.frame.centre.0;
    let ways = nodes.iter().map(|(node, count)| {
        let (x, y) = at(s, node);
        let (dx, dy) = (x - centre, y - top);
        let part = 1.0 - (node.place.r + 10.0) / dx.hypot(dy).max(1.0);
        html! {
            <g class="question">
                { arrow("arrow thin", (centre, top), (centre + dx * part, top + dy * part)) }
                <text class="number" text-anchor="middle" x={(centre + dx * 0.4).to_string()} y={(top + dy * 0.4 + 6.0).to_string()}>{ format!("{count}×") }</text>
            </g>
        }
    });
    html! { <>{ for ways }</> }
}
