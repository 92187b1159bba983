//! Messages in flight: plain calls on one 2D canvas, grouped by colour; or the same in a file.

mod brush;

use web_sys::HtmlCanvasElement;

use slotscope_core::sim::FlightKind;

use crate::{
    model::{Page, Route, Run, Theme},
    scene::{
        NodeGlyph,
        message_animations::{Dot, DotKind, is_foreground, name},
        pen::{Area, Pen, Point, Sketch, Stroke, TextStyle},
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

/// What masters and replicas send each other.
const REPLICATION: DotKind = DotKind::Message(FlightKind::Replication);
/// Length of the tail that shows a message's direction in a still picture.
const TAIL: f64 = 22.0;

/// Paints the `dots` of a run. `still`: they do not move; in the lab each then has an arrow and its name.
pub fn paint(canvas: &HtmlCanvasElement, dots: &[Dot], still: bool, page: &Page, run: &Run) {
    let Some(mut brush) = brush::of(canvas, run.scene.frame.size) else { return };
    let colours = match page.settings.theme {
        Theme::Light => &LIGHT,
        Theme::Dark => &DARK,
    };
    draw(&mut brush, dots, still, page, run, colours);
}

/// The same for a file, on paper.
pub fn sketch(dots: &[Dot], page: &Page) -> String {
    let mut sketch = Sketch::default();
    draw(&mut sketch, dots, true, page, &page.run, &LIGHT);
    sketch.svg
}

fn draw(pen: &mut dyn Pen, dots: &[Dot], still: bool, page: &Page, run: &Run, colours: &Colours) {
    let settings = &page.settings;
    let explains = still && matches!(page.route, Route::Lab { .. });
    // What stands still in a lesson is what the words speak of.
    let size = if settings.on_wall() || (still && !explains) { 9.0 } else { 5.0 };
    let width = if settings.on_wall() { 3.0 } else { 1.75 };
    // Names of heartbeats only where they do not cover each other.
    let all_named = dots.len() <= 4;
    for dot in dots {
        let stroke = Stroke::plain(colour(dot, colours), width);
        if let Some(apart) = run.scene.apart.filter(|_| dot.ink == REPLICATION) {
            let past = run.sim.history().until(run.sim.now());
            let load = dot.flight.and_then(|(from, to, at)| apart.load(past, (from, to), at));
            if let Some(load) = load {
                packet(pen, dot, &load, page, run, colours);
            }
            continue;
        }
        if let Some(left) = dot.dead {
            cross(pen, dot, size, Stroke { alpha: left.clamp(0.0, 1.0), ..stroke });
        } else if explains {
            arrow(pen, dot, stroke);
            message(pen, dot, size, stroke, colours);
            let DotKind::Message(kind) = dot.ink else { continue };
            if let Some(name) = name(kind).filter(|_| all_named || is_foreground(kind)) {
                let name = if kind == FlightKind::Migration && is_at_once(dot, run) {
                    "SYNCSLOTS"
                } else {
                    name
                };
                let size = (size * 2.4).max(11.0);
                let around = Some(colours.stage);
                let letters = TextStyle { ink: stroke.ink, size, weight: 600, around };
                pen.word((dot.x, dot.y - size * 0.67 - 8.0), name, letters);
            }
        } else if !(still && has_as_good_as_arrived(dot, run)) {
            tail(pen, dot, stroke);
            message(pen, dot, size, stroke, colours);
        }
    }
    if let Some(parcel) = page.parcel() {
        travels(pen, &parcel, run, colours);
    }
}

/// A write on its way between two servers that stand apart, or the receipt for it.
fn packet(pen: &mut dyn Pen, dot: &Dot, load: &str, page: &Page, run: &Run, colours: &Colours) {
    let size = (run.scene.frame.text * 0.9).max(14.0);
    let key = page.staging.key().filter(|_| !page.staging.sparse && load != "✓");
    let text = key.map_or_else(|| load.into(), |key| format!("{key} = {load}"));
    let ink = if dot.dead.is_some() { colours.crimson } else { colours.ink };
    label(pen, (dot.x, dot.y), &text, (size, ink, colours.stage));
    if dot.dead.is_some() {
        let (x, y, r) = (dot.x, dot.y, size);
        let lines = [((x - r, y - r), (x + r, y + r)), ((x + r, y - r), (x - r, y + r))];
        pen.lines(&lines, Stroke::plain(ink, size * 0.18));
    }
}

/// A question of the reader's client, or the answer that it gets.
fn travels(pen: &mut dyn Pen, parcel: &Packet, run: &Run, colours: &Colours) {
    let size = (run.scene.frame.text * 0.8).max(13.0);
    let (ink, paper) =
        if parcel.back { (colours.stage, colours.ink) } else { (colours.ink, colours.stage) };
    if parcel.text.is_empty() {
        let edge = Some(Stroke::plain(colours.ink, 2.0));
        return pen.area(Area::Disc(parcel.at, size * 0.5), paper, edge);
    }
    // Near the edge of the stage it stays whole.
    let letters = f64::from(u32::try_from(parcel.text.chars().count()).unwrap_or(0));
    let half = letters * size * 0.325 + size * 0.5 + 2.0;
    let x = parcel.at.0.min(run.scene.frame.size.0 - half).max(half);
    label(pen, (x, parcel.at.1), &parcel.text, (size, ink, paper));
}

/// Words in a box of their own, in the middle of a place.
fn label(pen: &mut dyn Pen, (x, y): Point, text: &str, (size, ink, paper): (f64, &str, &str)) {
    let letters = f64::from(u32::try_from(text.chars().count()).unwrap_or(0));
    let (half, high, cut) = (letters * size * 0.325 + size * 0.5, size * 0.9, size * 0.3);
    let corners = [
        (x - half + cut, y - high),
        (x + half - cut, y - high),
        (x + half, y - high + cut),
        (x + half, y + high - cut),
        (x + half - cut, y + high),
        (x - half + cut, y + high),
        (x - half, y + high - cut),
        (x - half, y - high + cut),
    ];
    pen.area(Area::Corners(&corners), paper, Some(Stroke::plain(ink, 2.0)));
    pen.word((x, y + size * 0.05), text, TextStyle { ink, size, weight: 600, around: None });
}

/// Whether its sender takes part in a move of slots at once, in which nobody says MIGRATE.
fn is_at_once(dot: &Dot, run: &Run) -> bool {
    let view = dot.flight.and_then(|(from, ..)| run.picture.view(from));
    view.is_some_and(|view| !view.moves.is_empty())
}

/// In a still picture, half a message on the rim of a server looks like dirt.
fn has_as_good_as_arrived(dot: &Dot, run: &Run) -> bool {
    let covers = |n: &NodeGlyph| (dot.x - n.place.x).hypot(dot.y - n.place.y) < n.place.r + 6.0;
    run.scene.nodes.iter().any(covers)
}

fn tail(pen: &mut dyn Pen, dot: &Dot, stroke: Stroke<'_>) {
    let (dx, dy) = (dot.from.0 - dot.x, dot.from.1 - dot.y);
    let part = (TAIL / dx.hypot(dy).max(1.0)).min(1.0);
    let end = (dot.x + dx * part, dot.y + dy * part);
    pen.lines(&[((dot.x, dot.y), end)], Stroke { alpha: 0.3, ..stroke });
}

fn colour(dot: &Dot, colours: &Colours) -> &'static str {
    match dot.ink {
        DotKind::Ask | DotKind::Ack => colours.faint,
        DotKind::Refusal | DotKind::Message(FlightKind::Fail) => colours.crimson,
        DotKind::Message(FlightKind::Replication) => colours.faint,
        DotKind::Message(_) => colours.ink,
    }
}

/// Shape by type, as the notation has it.
fn message(pen: &mut dyn Pen, dot: &Dot, size: f64, edge: Stroke<'_>, colours: &Colours) {
    let (x, y, ink, paper) = (dot.x, dot.y, edge.ink, colours.stage);
    let disc = |r: f64| Area::Disc((x, y), size * r);
    let square = |half: f64| {
        let half = size * half;
        [(x - half, y - half), (x + half, y - half), (x + half, y + half), (x - half, y + half)]
    };
    let mut full = |area: Area<'_>| pen.area(area, ink, None);
    let DotKind::Message(kind) = dot.ink else { return full(disc(0.55)) };
    match kind {
        FlightKind::Ping => full(disc(0.9)),
        FlightKind::Replication => full(Area::Corners(&square(0.4))),
        FlightKind::Migration => full(Area::Corners(&square(0.9))),
        FlightKind::Fail => {
            let r = size * 1.6;
            full(Area::Corners(&[(x, y - r), (x + r, y), (x, y + r), (x - r, y)]));
        }
        FlightKind::Update => {
            let r = size * 1.6;
            full(Area::Corners(&[(x, y - r), (x + r, y + r * 0.8), (x - r, y + r * 0.8)]));
        }
        FlightKind::Pong => pen.area(disc(0.9), paper, Some(edge)),
        FlightKind::Meet => {
            pen.area(disc(1.3), paper, Some(edge));
            glyph(pen, (x, y), "+", size, ink);
        }
        FlightKind::Publish => {
            pen.area(disc(1.3), paper, Some(edge));
            pen.area(disc(0.5), ink, None);
        }
        FlightKind::AuthRequest => {
            pen.area(Area::Corners(&square(1.55)), paper, Some(edge));
            glyph(pen, (x, y), "?", size * 1.2, ink);
        }
        FlightKind::AuthAck => {
            full(Area::Corners(&square(1.55)));
            glyph(pen, (x, y), "✓", size * 1.2, paper);
        }
        FlightKind::MfStart | FlightKind::Module => {
            pen.area(Area::Corners(&square(1.3)), paper, Some(edge));
            glyph(pen, (x, y), "⧗", size, ink);
        }
    }
}

fn glyph(pen: &mut dyn Pen, (x, y): Point, text: &str, size: f64, ink: &str) {
    pen.word((x, y + 0.5), text, TextStyle { ink, size: size * 2.0, weight: 700, around: None });
}

/// Where a message died.
fn cross(pen: &mut dyn Pen, dot: &Dot, size: f64, stroke: Stroke<'_>) {
    let (x, y, r) = (dot.x, dot.y, size * 0.9);
    pen.lines(&[((x - r, y - r), (x + r, y + r)), ((x + r, y - r), (x - r, y + r))], stroke);
}

/// The way of a message that stands still, with its head.
fn arrow(pen: &mut dyn Pen, dot: &Dot, stroke: Stroke<'_>) {
    let angle = (dot.to.1 - dot.from.1).atan2(dot.to.0 - dot.from.0);
    let head = |turn: f64| {
        let (x, y) = (8.0 * (angle + turn).cos(), 8.0 * (angle + turn).sin());
        (dot.to, (dot.to.0 + x, dot.to.1 + y))
    };
    let dashes = (dot.ink != DotKind::Message(FlightKind::Fail)).then_some((2.0, 4.0));
    let stroke = Stroke { dashes, alpha: 0.55, ..stroke };
    pen.lines(&[(dot.from, dot.to), head(2.7), head(-2.7)], stroke);
}
