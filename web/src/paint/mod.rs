//! Draws the messages in flight, on a 2D canvas or as SVG.

mod canvas;

use web_sys::HtmlCanvasElement;

use slotscope_core::sim::FlightKind;

use crate::{
    model::{Page, Route, Run, Theme},
    scene::{
        FreeSpace, NodeGlyph, Rect,
        geometry::as_f64,
        layout::is_crowded,
        message_animations::{Dot, DotKind, is_foreground, name},
        pen::{Area, Pen, Point, Stroke, SvgWriter, TextStyle},
        reader_client::Packet,
    },
};

/// Colours that the canvas needs; the rest is in the style sheets.
struct Colours {
    ink: &'static str,
    faint: &'static str,
    crimson: &'static str,
    stage: &'static str,
}

const LIGHT: Colours =
    Colours { ink: "#161B26", faint: "#667085", crimson: "#D0103A", stage: "#FFFFFF" };
const DARK: Colours =
    Colours { ink: "#E8ECF4", faint: "#8792A5", crimson: "#FF5A6E", stage: "#10141D" };

/// Replication traffic.
const REPLICATION: DotKind = DotKind::Message(FlightKind::Replication);
/// With more messages, their arrows and names would hide the servers.
const ANNOTATED_MAX: usize = 8;
/// Length of the tail that shows a message's direction in a still picture.
const TAIL: f64 = 22.0;

/// Paints the `dots` of a run. If they are `still`, the lab adds an arrow and a name to each.
pub fn paint(canvas: &HtmlCanvasElement, dots: &[Dot], still: bool, page: &Page, run: &Run) {
    let Some(mut surface) = canvas::prepare(canvas, run.scene.frame.size) else { return };
    let colours = match page.settings.theme {
        Theme::Light => &LIGHT,
        Theme::Dark => &DARK,
    };
    draw(&mut surface, dots, still, page, run, colours);
}

/// The size of a stage's canvas in CSS pixels; `None` while it is hidden.
pub fn size_of(canvas: &HtmlCanvasElement) -> Option<(u16, u16)> {
    let length = |pixels: i32| u16::try_from(pixels).ok().filter(|pixels| *pixels > 0);
    length(canvas.client_width()).zip(length(canvas.client_height()))
}

/// Draws the `dots` as SVG in the light theme, for export.
pub fn to_svg(dots: &[Dot], page: &Page) -> String {
    let mut sketch = SvgWriter::default();
    draw(&mut sketch, dots, true, page, &page.run, &LIGHT);
    sketch.svg
}

fn draw(pen: &mut dyn Pen, dots: &[Dot], still: bool, page: &Page, run: &Run, colours: &Colours) {
    let settings = &page.settings;
    let in_lab = matches!(page.route, Route::Lab { .. });
    let is_annotated = still && in_lab && dots.len() <= ANNOTATED_MAX;
    // A paused message in a lesson is the subject of the text, so it is larger.
    let size = if settings.is_projected() || (still && !in_lab) { 9.0 } else { 5.0 };
    let width = if settings.is_projected() { 3.0 } else { 1.75 };
    // Heartbeats are labelled only if they are too few to overlap.
    let all_named = dots.len() <= 4;
    let mut space = FreeSpace::new(run.scene.frame.bounds());
    run.scene.nodes.iter().for_each(|node| space.take(node.position.bounds()));
    let (background, dots): (Vec<&Dot>, Vec<&Dot>) =
        dots.iter().partition(|dot| in_lab && is_background(dot, run));
    if run.selected.is_none() && !background.is_empty() {
        // One path for all of them is much cheaper than a symbol for each.
        let specks: Vec<_> =
            background.iter().map(|dot| ((dot.x - 1.5, dot.y), (dot.x + 1.5, dot.y))).collect();
        pen.lines(&specks, Stroke { alpha: 0.45, ..Stroke::solid(colours.faint, 3.0) });
    }
    for dot in dots {
        let stroke = Stroke::solid(colour(dot, colours), width);
        if let Some(machines) = run.scene.two_machines.filter(|_| dot.kind == REPLICATION) {
            let past = run.sim.history().until(run.sim.now());
            let payload =
                dot.flight.and_then(|(from, to, at)| machines.payload_label(past, (from, to), at));
            if let Some(payload) = payload {
                draw_replication(pen, dot, &payload, page, run, colours);
            }
            continue;
        }
        if let Some(left) = dot.lost_opacity {
            draw_cross(pen, dot, size, Stroke { alpha: left.clamp(0.0, 1.0), ..stroke });
        } else if is_annotated {
            draw_arrow(pen, dot, stroke);
            draw_symbol(pen, dot, size, stroke, colours);
            let DotKind::Message(kind) = dot.kind else { continue };
            if let Some(name) = name(kind).filter(|_| all_named || is_foreground(kind)) {
                let name = if kind == FlightKind::Migration && is_atomic_migration(dot, run) {
                    "SYNCSLOTS"
                } else {
                    name
                };
                let size = (size * 2.4).max(11.0);
                let around = Some(colours.stage);
                let style = TextStyle { colour: stroke.colour, size, weight: 600, outline: around };
                let centre = (dot.x, dot.y - size * 0.67 - 8.0);
                let place = Rect::centred(centre, (as_f64(name.len()) * size * 0.7, size));
                if space.place([place]).is_some() {
                    pen.centred_text(centre, name, style);
                }
            }
        } else if !(still && overlaps_node(dot, run)) {
            draw_tail(pen, dot, stroke);
            draw_symbol(pen, dot, size, stroke, colours);
        }
    }
    if let Some(packet) = page.client_packet() {
        draw_client_packet(pen, &packet, run, colours);
    }
}

/// Whether a dot is a heartbeat of a large cluster that does not concern the selected server.
fn is_background(dot: &Dot, run: &Run) -> bool {
    is_crowded(run.scene.nodes.len())
        && matches!(dot.kind, DotKind::Message(FlightKind::Ping | FlightKind::Pong))
        && dot.flight.is_none_or(|(from, to, _)| ![Some(from), Some(to)].contains(&run.selected))
}

/// Draws a replicated write or its acknowledgement in the two-machine layout.
fn draw_replication(
    pen: &mut dyn Pen,
    dot: &Dot,
    payload: &str,
    page: &Page,
    run: &Run,
    colours: &Colours,
) {
    let size = (run.scene.frame.font_size * 0.9).max(14.0);
    let key = page.staging.key().filter(|_| !page.staging.sparse && payload != "✓");
    let text = key.map_or_else(|| payload.into(), |key| format!("{key} = {payload}"));
    let ink = if dot.lost_opacity.is_some() { colours.crimson } else { colours.ink };
    draw_label(pen, (dot.x, dot.y), &text, (size, ink, colours.stage));
    if dot.lost_opacity.is_some() {
        let (x, y, r) = (dot.x, dot.y, size);
        let lines = [((x - r, y - r), (x + r, y + r)), ((x + r, y - r), (x - r, y + r))];
        pen.lines(&lines, Stroke::solid(ink, size * 0.18));
    }
}

/// Draws a command of the reader's client, or its reply.
fn draw_client_packet(pen: &mut dyn Pen, packet: &Packet, run: &Run, colours: &Colours) {
    let size = (run.scene.frame.font_size * 0.8).max(13.0);
    let (ink, background) =
        if packet.is_reply { (colours.stage, colours.ink) } else { (colours.ink, colours.stage) };
    if packet.text.is_empty() {
        let edge = Some(Stroke::solid(colours.ink, 2.0));
        return pen.area(Area::Disc(packet.at, size * 0.5), background, edge);
    }
    // Keep the label inside the stage.
    let chars = f64::from(u32::try_from(packet.text.chars().count()).unwrap_or(0));
    let half = chars * size * 0.325 + size * 0.5 + 2.0;
    let x = packet.at.0.min(run.scene.frame.size.0 - half).max(half);
    draw_label(pen, (x, packet.at.1), &packet.text, (size, ink, background));
}

/// Draws text in a box, centred on a point.
fn draw_label(
    pen: &mut dyn Pen,
    (x, y): Point,
    text: &str,
    (size, ink, background): (f64, &str, &str),
) {
    let chars = f64::from(u32::try_from(text.chars().count()).unwrap_or(0));
    let (half, half_height, cut) = (chars * size * 0.325 + size * 0.5, size * 0.9, size * 0.3);
    let corners = [
        (x - half + cut, y - half_height),
        (x + half - cut, y - half_height),
        (x + half, y - half_height + cut),
        (x + half, y + half_height - cut),
        (x + half - cut, y + half_height),
        (x - half + cut, y + half_height),
        (x - half, y + half_height - cut),
        (x - half, y - half_height + cut),
    ];
    pen.area(Area::Polygon(&corners), background, Some(Stroke::solid(ink, 2.0)));
    pen.centred_text(
        (x, y + size * 0.05),
        text,
        TextStyle { colour: ink, size, weight: 600, outline: None },
    );
}

/// Whether the sender is in an atomic slot migration, which does not use MIGRATE.
fn is_atomic_migration(dot: &Dot, run: &Run) -> bool {
    let view = dot.flight.and_then(|(from, ..)| run.picture.view(from));
    view.is_some_and(|view| !view.moves.is_empty())
}

/// In a still picture, a message that overlaps a server looks like a glitch.
fn overlaps_node(dot: &Dot, run: &Run) -> bool {
    let covers =
        |n: &NodeGlyph| (dot.x - n.position.x).hypot(dot.y - n.position.y) < n.position.r + 6.0;
    run.scene.nodes.iter().any(covers)
}

fn draw_tail(pen: &mut dyn Pen, dot: &Dot, stroke: Stroke<'_>) {
    let (dx, dy) = (dot.from.0 - dot.x, dot.from.1 - dot.y);
    let part = (TAIL / dx.hypot(dy).max(1.0)).min(1.0);
    let end = (dot.x + dx * part, dot.y + dy * part);
    pen.lines(&[((dot.x, dot.y), end)], Stroke { alpha: 0.3, ..stroke });
}

fn colour(dot: &Dot, colours: &Colours) -> &'static str {
    match dot.kind {
        DotKind::Request | DotKind::Ack => colours.faint,
        DotKind::Refusal | DotKind::Message(FlightKind::Fail) => colours.crimson,
        DotKind::Message(FlightKind::Replication) => colours.faint,
        DotKind::Message(_) => colours.ink,
    }
}

/// Draws the symbol for the message's type.
fn draw_symbol(pen: &mut dyn Pen, dot: &Dot, size: f64, edge: Stroke<'_>, colours: &Colours) {
    let (x, y, ink, background) = (dot.x, dot.y, edge.colour, colours.stage);
    let disc = |r: f64| Area::Disc((x, y), size * r);
    let square = |half: f64| {
        let half = size * half;
        [(x - half, y - half), (x + half, y - half), (x + half, y + half), (x - half, y + half)]
    };
    let mut fill = |area: Area<'_>| pen.area(area, ink, None);
    let DotKind::Message(kind) = dot.kind else { return fill(disc(0.55)) };
    match kind {
        FlightKind::Ping => fill(disc(0.9)),
        FlightKind::Replication => fill(Area::Polygon(&square(0.4))),
        FlightKind::Migration => fill(Area::Polygon(&square(0.9))),
        FlightKind::Fail => {
            let r = size * 1.6;
            fill(Area::Polygon(&[(x, y - r), (x + r, y), (x, y + r), (x - r, y)]));
        }
        FlightKind::Update => {
            let r = size * 1.6;
            fill(Area::Polygon(&[(x, y - r), (x + r, y + r * 0.8), (x - r, y + r * 0.8)]));
        }
        FlightKind::Pong => pen.area(disc(0.9), background, Some(edge)),
        FlightKind::Meet => {
            pen.area(disc(1.3), background, Some(edge));
            draw_glyph(pen, (x, y), "+", size, ink);
        }
        FlightKind::Publish => {
            pen.area(disc(1.3), background, Some(edge));
            pen.area(disc(0.5), ink, None);
        }
        FlightKind::AuthRequest => {
            pen.area(Area::Polygon(&square(1.55)), background, Some(edge));
            draw_glyph(pen, (x, y), "?", size * 1.2, ink);
        }
        FlightKind::AuthAck => {
            fill(Area::Polygon(&square(1.55)));
            draw_glyph(pen, (x, y), "✓", size * 1.2, background);
        }
        FlightKind::MfStart | FlightKind::Module => {
            pen.area(Area::Polygon(&square(1.3)), background, Some(edge));
            draw_glyph(pen, (x, y), "⧗", size, ink);
        }
    }
}

fn draw_glyph(pen: &mut dyn Pen, (x, y): Point, text: &str, size: f64, ink: &str) {
    pen.centred_text(
        (x, y + 0.5),
        text,
        TextStyle { colour: ink, size: size * 2.0, weight: 700, outline: None },
    );
}

/// Marks the point at which a message was lost.
fn draw_cross(pen: &mut dyn Pen, dot: &Dot, size: f64, stroke: Stroke<'_>) {
    let (x, y, r) = (dot.x, dot.y, size * 0.9);
    pen.lines(&[((x - r, y - r), (x + r, y + r)), ((x + r, y - r), (x - r, y + r))], stroke);
}

/// Draws the path of a paused message as an arrow.
fn draw_arrow(pen: &mut dyn Pen, dot: &Dot, stroke: Stroke<'_>) {
    let angle = (dot.to.1 - dot.from.1).atan2(dot.to.0 - dot.from.0);
    let head = |turn: f64| {
        let (x, y) = (8.0 * (angle + turn).cos(), 8.0 * (angle + turn).sin());
        (dot.to, (dot.to.0 + x, dot.to.1 + y))
    };
    let dashes = (dot.kind != DotKind::Message(FlightKind::Fail)).then_some((2.0, 4.0));
    let stroke = Stroke { dashes, alpha: 0.55, ..stroke };
    pen.lines(&[(dot.from, dot.to), head(2.7), head(-2.7)], stroke);
}
