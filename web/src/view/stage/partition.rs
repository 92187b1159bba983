//! Draws a network partition: its line, and which side has the majority of the masters.

use slotscope_tutorial::Layer;
use yew::prelude::*;

use super::{
    ViewContext,
    text::{self, Line, Style},
};
use crate::{
    model::{Side, Tool},
    scene::{
        FreeSpace, NodeGlyph, PartitionLine, Rect, Role, Scene, geometry::Point, group_outline,
    },
    t,
};

/// The side that the applications are on.
const APP_SIDE: u8 = 1;

/// The distance of an outline from the centres of its servers, in radii.
const OUTLINE_REACH: f64 = 1.4;

/// A partition that exists, or that is about to be made.
pub(super) struct Partition {
    /// Without a line, the far side gets an outline.
    line: Option<PartitionLine>,
    /// The centres of the servers on the far side.
    far_servers: Vec<Point>,
    /// The side of each host.
    sides: Vec<u8>,
    /// The largest side above the line. Servers of further sides get a box each.
    far_side: u8,
    is_planned: bool,
}

impl Partition {
    /// The partition to show, if any.
    pub fn find(cx: ViewContext<'_>, nodes: &[&NodeGlyph]) -> Option<Self> {
        let (scene, staging) = (&cx.run.scene, &cx.page.staging);
        let side = |is_far: bool| APP_SIDE + u8::from(is_far);
        let (sides, is_planned): (Vec<u8>, bool) = match &cx.run.tool {
            // This layer presents a partition as a closed bus port.
            _ if staging.shows(&Layer::Ports) => return None,
            Tool::Partition(chosen) => {
                (chosen.iter().map(|one| side(*one == Side::Far)).collect(), true)
            }
            _ if scene.is_partitioned() => (scene.sides.clone(), false),
            _ => {
                let room = staging.room()?;
                (scene.nodes.iter().map(|node| side(!room.contains(&node.port))).collect(), true)
            }
        };
        let size = |side: &u8| sides.iter().filter(|other| *other == side).count();
        let far_side = sides.iter().copied().filter(|side| *side != APP_SIDE).max_by_key(size)?;
        let servers: Vec<_> =
            nodes.iter().map(|n| (n.position.centre(), side_of(&sides, n) == APP_SIDE)).collect();
        let mut frame = scene.frame;
        if let Some(half) = &scene.sentinel_side {
            frame.servers = Rect::between((0.0, half.frame.servers.y), (frame.size.0, frame.floor));
        }
        let line = PartitionLine::new(&frame, scene.layout.radius, &servers);
        let far_servers = nodes
            .iter()
            .filter(|n| side_of(&sides, n) == far_side)
            .map(|n| n.position.centre())
            .collect();
        Some(Self { line, far_servers, sides, far_side, is_planned })
    }

    /// The masters on a side that can vote. While an old master does not know that it was replaced,
    /// the vote of its shard counts where it was when the network split.
    fn votes(&self, scene: &Scene, side: u8) -> usize {
        let is_here = |voter: &&NodeGlyph| {
            let old = scene.nodes.iter().find(|n| n.is_stale_master && n.shard == voter.shard);
            side_of(&self.sides, old.unwrap_or(voter)) == side
        };
        scene.nodes.iter().filter(|n| n.role == Role::Voter).filter(is_here).count()
    }

    /// Whether the votes of the cluster's masters matter here.
    fn counts_votes(&self, scene: &Scene) -> bool {
        !self.is_planned && scene.voters > 0 && scene.sentinel_side.is_none()
    }

    fn is_minority(&self, scene: &Scene, side: u8) -> bool {
        self.counts_votes(scene) && self.votes(scene, side) < scene.majority
    }

    /// Draws the line, and tints each side that has no majority.
    fn draw_line(&self, scene: &Scene, line: &PartitionLine, space: &mut FreeSpace) -> Html {
        let d = line.path();
        line.segments().for_each(|(from, to)| space.avoid_line(from, to));
        let tints = [(APP_SIDE, scene.frame.size.1), (self.far_side, scene.frame.ceiling + 2.0)]
            .into_iter()
            .filter(|(side, _)| self.is_minority(scene, *side))
            .map(|(_, edge)| html! { <path class="partition-minority" d={format!("{d}V{edge}H0Z")} /> });
        html! { <>{ for tints }<path class="partition-line" d={d.clone()} /></> }
    }

    /// Draws an outline around the far side: a wide stroke, with a narrower one on top.
    fn draw_outline(&self, scene: &Scene, nodes: &[&NodeGlyph]) -> Html {
        let centres = nodes.iter().map(|n| n.position.centre());
        let others: Vec<Point> = centres.filter(|at| !self.far_servers.contains(at)).collect();
        let reach = scene.layout.radius * OUTLINE_REACH;
        let parts = group_outline(&self.far_servers, &others, reach + scene.layout.radius * 0.8);
        let segment =
            |((x1, y1), (x2, y2)): (Point, Point)| format!("M{x1:.1} {y1:.1}L{x2:.1} {y2:.1}");
        let d: String = parts.into_iter().map(segment).collect();
        let inside = classes!(
            "partition-inside",
            self.is_minority(scene, self.far_side).then_some("partition-tinted")
        );
        html! {
            <g class="partition-outline">
                <path d={d.clone()} stroke-width={(2.0 * reach + 5.0).to_string()} />
                <path class={inside} {d} stroke-width={(2.0 * reach).to_string()} />
            </g>
        }
    }

    /// Draws what divides the sides.
    pub fn draw(&self, cx: ViewContext<'_>, nodes: &[&NodeGlyph], space: &mut FreeSpace) -> Html {
        let divider = match &self.line {
            Some(line) => self.draw_line(&cx.run.scene, line, space),
            None => self.draw_outline(&cx.run.scene, nodes),
        };
        let boxes = nodes.iter().filter(|n| self.further_side(n).is_some()).map(|n| {
            let Rect { x, y, width, height } = n.position.bounds().grown(n.position.r * 0.2);
            space.take(Rect { x, y, width, height });
            html! { <path class="partition-line" d={format!("M{x:.1} {y:.1}h{width:.1}v{height:.1}H{x:.1}Z")} /> }
        });
        html! {
            <g class={classes!("partition", self.is_planned.then_some("partition-planned"))} data-testid="wall">
                { divider }{ for boxes }
            </g>
        }
    }

    /// The side of a server that is on neither of the two that the line separates.
    pub fn further_side(&self, node: &NodeGlyph) -> Option<u8> {
        Some(side_of(&self.sides, node)).filter(|side| ![APP_SIDE, self.far_side].contains(side))
    }

    /// Draws the name of the line and of both sides.
    pub fn labels(&self, cx: ViewContext<'_>, space: &mut FreeSpace) -> Html {
        html! {
            <g>
                if !self.is_planned { { for self.name(cx, space) } }
                if self.counts_votes(&cx.run.scene) {
                    { for [APP_SIDE, self.far_side].into_iter().filter_map(|side| self.side_label(cx, side, space)) }
                }
            </g>
        }
    }

    /// Draws "Partition" on the line, as far to the right as there is room.
    fn name(&self, cx: ViewContext<'_>, space: &mut FreeSpace) -> Option<Html> {
        let (frame, name) = (&cx.run.scene.frame, t!(cx.messages, "stage-partition"));
        let font = frame.label_size();
        let size = (Style::Strong.width(frame, &name) + font * 1.6, font * 1.6);
        let along =
            self.line.iter().flat_map(PartitionLine::segments).rev().flat_map(|(from, to)| {
                (1..10).map(move |step| {
                    let part = f64::from(step) / 10.0;
                    (to.0 + (from.0 - to.0) * part, to.1 + (from.1 - to.1) * part)
                })
            });
        let candidates = [0.0, -0.45, 0.45].into_iter();
        let along: Vec<_> = along.collect();
        let candidates = candidates.flat_map(|shift| {
            along.iter().map(move |(x, y)| Rect::centred((*x, y + shift * size.1), size))
        });
        let candidates = candidates.chain(self.beside_outline(&cx.run.scene, space, size));
        let place = space.place_first(candidates.clone()).or_else(|| space.force(candidates))?;
        let [x, y, width, height, rx] =
            [place.x, place.y, size.0, size.1, size.1 / 2.0].map(|n| format!("{n:.1}"));
        let (text_x, text_y) = place.centre();
        Some(html! {
            <g class="partition-name" data-testid="partition-name">
                <rect {x} {y} {width} {height} {rx} />
                <text x={format!("{text_x:.1}")} y={format!("{:.1}", text_y + font * 0.36)}>{ name }</text>
            </g>
        })
    }

    /// Places for a label at the outline, if there is one.
    fn beside_outline(&self, scene: &Scene, space: &FreeSpace, size: (f64, f64)) -> Vec<Rect> {
        let side = 2.0 * scene.layout.radius * OUTLINE_REACH;
        let servers = self.far_servers.iter().filter(|_| self.line.is_none());
        servers.flat_map(|at| space.around(Rect::centred(*at, (side, side)), size)).collect()
    }

    /// Says whether a side has the majority, near the left end of the line.
    fn side_label(&self, cx: ViewContext<'_>, side: u8, space: &mut FreeSpace) -> Option<Html> {
        let (scene, frame, w) = (&cx.run.scene, &cx.run.scene.frame, cx.messages);
        let votes = self.votes(scene, side);
        let title = match (2 * votes).cmp(&scene.voters) {
            std::cmp::Ordering::Greater => Line::new(Style::Strong, t!(w, "stage-majority-side")),
            std::cmp::Ordering::Equal => Line::new(Style::Alarm, t!(w, "stage-no-majority")),
            std::cmp::Ordering::Less => Line::new(Style::Alarm, t!(w, "stage-minority-side")),
        };
        let count = t!(w, "stage-side-votes", n = votes, of = scene.voters);
        let forms = [
            vec![title.clone(), Line::plain(count.clone())],
            vec![title.clone().then(Style::Plain, format!("· {count}"))],
            title.wrap(frame, 0.0),
        ];
        let draw = |lines: &[Line], place| {
            html! {
                <g class="partition-side" data-testid="partition-side" data-votes={votes.to_string()}>{ text::draw(frame, lines, place, 0.0) }</g>
            }
        };
        let is_below = side == APP_SIDE;
        // The stage keeps room free above the servers, and left of the application.
        let reserved = |size: (f64, f64)| {
            let y = if is_below { frame.app_row.0 - size.1 / 2.0 } else { frame.ceiling + 4.0 };
            Rect::new((frame.ruler.0.max(12.0), y), size)
        };
        let Some(line) = &self.line else {
            let location = if is_below {
                t!(w, "stage-outside-outline")
            } else {
                t!(w, "stage-inside-outline")
            };
            let located = [
                vec![Line::plain(location.clone()), title, Line::plain(count.clone())],
                vec![Line::plain(location).then(Style::Strong, count)],
            ];
            return located.iter().chain(&forms).find_map(|lines| {
                let size = text::size(frame, lines);
                let first = reserved(size);
                let candidates = [first].into_iter().chain(space.near(first.centre(), size));
                Some(draw(lines, space.place_first(candidates)?))
            });
        };
        let start = *line.points.first()?;
        let is_on_side = |rect: &Rect| {
            line.is_below(rect.centre()) == is_below && !line.crosses(&rect.grown(2.0))
        };
        let at_edge = |size: (f64, f64)| {
            let beside_line = if is_below { start.1 + 8.0 } else { start.1 - size.1 - 8.0 };
            vec![Rect { y: beside_line, ..reserved(size) }, reserved(size)]
        };
        let attempts =
            [true, false].into_iter().flat_map(|edge| forms.iter().map(move |form| (edge, form)));
        attempts.into_iter().find_map(|(is_at_edge, lines)| {
            let size = text::size(frame, lines);
            let candidates = if is_at_edge { at_edge(size) } else { space.near(start, size) };
            let place = space.place_first(candidates.into_iter().filter(is_on_side))?;
            Some(draw(lines, place))
        })
    }
}

fn side_of(sides: &[u8], node: &NodeGlyph) -> u8 {
    sides.get(usize::from(node.host.0)).copied().unwrap_or(APP_SIDE)
}
