//! Draws client requests: an arrow to the node, and one back for a redirect. Nodes never forward
//! requests, so no arrow connects two nodes.

use slotscope_tutorial::{Highlight, Layer};
use yew::prelude::*;

use super::{
    ViewContext, applications, marks, node, node_labels,
    text::{self, Line, Style},
    transcript::{format_command, truncate_reply},
};
use crate::{
    model::Transition,
    scene::{
        CommandExchange, FreeSpace, NodeGlyph, Rect,
        geometry::Point,
        reader_client::{self, ARROWS_MAX, SIDE_OFFSET},
    },
};

/// The requests that the reader's client has sent to one node since the last button press.
pub(super) struct Requests<'a> {
    node: &'a NodeGlyph,
    exchanges: Vec<&'a CommandExchange>,
    /// There are too many requests to read, so they are only counted.
    is_summary: bool,
    /// How long after the press they appear.
    delay_ms: usize,
}

impl<'a> Requests<'a> {
    /// Groups the requests by node, without the nodes that have since stopped.
    pub fn collect(cx: ViewContext<'a>) -> Vec<Self> {
        if applications::reader(cx).is_none() {
            return Vec::new();
        }
        let sent = cx.run.details.exchanges.iter().filter(|exchange| !exchange.is_admin());
        let sent = sent.filter_map(|exchange| Some((exchange, cx.run.scene.node(exchange.host)?)));
        let sent: Vec<_> = sent.filter(|(_, node)| node.up && node.is_shown()).collect();
        let motion = cx.page.lesson.transition.as_ref();
        let is_summary = sent.len() > ARROWS_MAX || motion.is_some_and(Transition::is_crowded);
        let mut all: Vec<Self> = Vec::new();
        for (exchange, node) in sent {
            // During playback, each request appears when it arrives and needs no extra delay.
            let delay_ms = if motion.is_some() || is_summary { 0 } else { all.len() * 600 };
            match all.iter_mut().find(|known| known.node.host == node.host) {
                Some(known) => known.exchanges.push(exchange),
                None => all.push(Self { node, exchanges: vec![exchange], is_summary, delay_ms }),
            }
        }
        all
    }

    /// The ends of an arrow from the client to the node, `offset` to the right of its centre.
    fn ends(&self, cx: ViewContext<'_>, offset: f64) -> (Point, Point) {
        let (client, (x, y)) =
            (reader_client::client_box(&cx.run.scene.frame), self.node.position.centre());
        let exit =
            reader_client::exit_x((client.x + SIDE_OFFSET, client.width - 2.0 * SIDE_OFFSET), x);
        // Inside a machine, the room below the server belongs to its labels.
        let pair = cx.run.scene.two_machines.as_ref();
        let bottom =
            match pair.filter(|it| it.has_machines && cx.page.staging.shows(&Layer::Machines)) {
                Some(pair) => pair.to.outline.1 + pair.to.outline.3,
                None => y + marks::outer_radius(cx, self.node),
            };
        ((exit + offset, client.y), (x + offset, bottom + 6.0))
    }

    pub fn arrows(&self, cx: ViewContext<'_>, space: &mut FreeSpace) -> Html {
        let ((from, to), (back_to, back_from)) =
            (self.ends(cx, SIDE_OFFSET), self.ends(cx, -SIDE_OFFSET));
        let any = |test: fn(&CommandExchange) -> bool| {
            !self.is_summary && self.exchanges.iter().copied().any(test)
        };
        let is_once = any(|exchange| exchange.args.iter().any(|word| word == "ASKING"));
        space.avoid_line(from, to);
        space.avoid_line(back_from, back_to);
        self.fade_in(cx, html! {
            <>
                { arrow(if is_once { "arrow thin once" } else { "arrow thin" }, from, to) }
                if any(|exchange| exchange.redirection().is_some()) { { arrow("arrow", back_from, back_to) } }
            </>
        })
    }

    /// Draws the commands and their replies beside the node or its arrow.
    pub fn label(&self, cx: ViewContext<'_>, space: &mut FreeSpace) -> Option<Html> {
        let (frame, centre) = (&cx.run.scene.frame, self.node.position.centre());
        let (from, to) = self.ends(cx, 0.0);
        // The part of the arrows next to the node.
        let shaft = Rect::new(
            (to.0 - SIDE_OFFSET - 4.0, to.1),
            (2.0 * SIDE_OFFSET + 8.0, (from.1 - to.1).min(80.0)),
        );
        let lines = self.lines(cx);
        let forms = [24.0, 13.0, 9.0, 6.0].map(|ems| {
            lines
                .iter()
                .flat_map(|line| line.wrap(frame, ems * frame.code_size()))
                .collect::<Vec<_>>()
        });
        let mut subjects = [shaft, node::extent(cx, self.node)];
        // On a small stage, a label beside the arrow would seem to belong to another server.
        if cx.page.staging.sparse {
            subjects.reverse();
        }
        let beside = forms.iter().find_map(|form| {
            let size = text::size(frame, form);
            let candidates = subjects.map(|subject| space.around(subject, size));
            let is_clear = |place: &Rect| !place.grown(SIDE_OFFSET).is_crossed_by(from, to);
            Some((space.place(candidates.into_iter().flatten().filter(is_clear))?, form))
        });
        let (place, form) = beside.or_else(|| {
            Some((space.force(space.near(centre, text::size(frame, &forms[2])))?, &forms[2]))
        })?;
        let leader = node_labels::leader_line(cx, self.node, place);
        Some(
            self.fade_in(
                cx,
                html! { <>{ for leader }{ text::draw(frame, form, place, centre.0) }</> },
            ),
        )
    }

    fn lines(&self, cx: ViewContext<'_>) -> Vec<Line> {
        if self.is_summary {
            return vec![Line::new(Style::Number, format!("{}×", self.exchanges.len()))];
        }
        let max_chars = if cx.page.staging.sparse { 18 } else { 38 };
        let mut lines = Vec::new();
        for exchange in &self.exchanges {
            lines.push(Line::new(Style::Command, format_command(cx, exchange)));
            let reply = exchange.answer.as_ref().map(|reply| truncate_reply(cx, reply, max_chars));
            lines.extend(reply.map(|reply| Line::new(Style::Chip, reply)));
        }
        lines
    }

    fn fade_in(&self, cx: ViewContext<'_>, content: Html) -> Html {
        let class = classes!("question", cx.page.staging.dim_class(Highlight::You));
        html! { <g {class} style={format!("animation-delay:{}ms", self.delay_ms)} data-testid="request">{ content }</g> }
    }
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
