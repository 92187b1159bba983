//! Lays out a sequence diagram and draws it as SVG. It is black and white, so line styles and
//! labels replace colours.
//!
//! Time runs down and is not to scale. A failover is five seconds of silence and a tenth of a
//! second of activity, so a long wait is drawn as a break in the axis, and each caption pushes
//! later events down.

use slotscope_core::{
    explain::Reason,
    sim::{FlightKind, HostIdx, What},
    time::Instant,
};

use super::{
    super::{
        message_animations, owners,
        pen::{Point, SvgWriter},
        strip,
    },
    Event, SequenceDiagram,
};
use crate::{
    i18n::{Messages, format_seconds, reason},
    source::{
        history::{History, Hop, HopEnd, MarkKind},
        picture::Picture,
    },
    t,
};

/// An A4 or Letter page without margins, in quarters of a millimetre. A short diagram uses less.
const SHEET: Point = (720.0, 1000.0);
/// The height of the legend.
const LEGEND_HEIGHT: f64 = 60.0;
/// The y coordinate of the first event, below the server names.
const TOP: f64 = 126.0;
/// The x coordinate of the first lane.
const LEFT: f64 = 40.0;
/// The line height of captions.
const LINE_HEIGHT: f64 = 13.0;
/// A longer wait is drawn as a break in the time axis.
const WAIT_MS: f64 = 400.0;
/// The height of a break.
const BREAK_HEIGHT: f64 = 24.0;
/// The maximum height of a wait that is not a break.
const STEP_MAX: f64 = 24.0;
/// Servers that start or stop serving within this time share one caption.
const TOGETHER_MS: u64 = 500;

/// Lane styles: owns slots, owns none, not running, frozen.
const OWNS: &str = "stroke=\"#000\" stroke-width=\"4\"";
const PLAIN: &str = "stroke=\"#000\"";
const STOPPED: &str = "stroke=\"#000\" stroke-dasharray=\"1 5\"";
const FROZEN: &str = "stroke=\"#000\" stroke-dasharray=\"7 4\"";
/// Text styles.
const SMALL: &str = "font-size=\"9\" text-anchor=\"middle\"";
const PROSE: &str = "font-size=\"11\"";
const STRONG: &str = "font-size=\"11\" font-weight=\"700\"";

/// The vertical layout.
#[derive(Debug, Default)]
struct Layout {
    /// The y coordinate of each instant, oldest first.
    times: Vec<(Instant, f64)>,
    /// The y coordinate of each caption.
    rows: Vec<f64>,
    /// The y coordinate of each break, and the milliseconds that it skips.
    breaks: Vec<(f64, u64)>,
    /// The bottom of the lanes.
    end: f64,
}

impl Layout {
    /// `scale` is the height of one millisecond.
    fn new(diagram: &SequenceDiagram, rows: &[Vec<String>], scale: f64) -> Self {
        let hops = diagram.hops.iter().flat_map(|hop| [hop.sent_at, end_time(hop)]);
        let mut instants: Vec<Instant> =
            diagram.events.iter().map(|m| m.mark.at).chain(hops).collect();
        instants.sort_unstable();
        instants.dedup();
        let mut moments = diagram.events.iter().zip(rows).peekable();
        let mut layout = Self::default();
        let (mut y, mut free, mut last) = (TOP, TOP, instants.first().copied().unwrap_or_default());
        for at in instants {
            let wait = at.ms_since(last);
            let ms = f64::from(u32::try_from(wait).unwrap_or(u32::MAX));
            if ms > WAIT_MS {
                y = y.max(free - 4.0);
                layout.breaks.push((y + BREAK_HEIGHT / 2.0, wait));
                y += BREAK_HEIGHT;
            } else {
                y += (ms * scale).min(STEP_MAX);
            }
            if moments.peek().is_some_and(|(event, _)| event.mark.at == at) {
                y = y.max(free);
                free = y;
            }
            while let Some((_, lines)) = moments.next_if(|(event, _)| event.mark.at == at) {
                layout.rows.push(free);
                // An event that shares an earlier caption takes no space.
                free = lines.iter().fold(free, |y, _| y + LINE_HEIGHT);
                free += if lines.is_empty() { 0.0 } else { 5.0 };
            }
            layout.times.push((at, y));
            last = at;
        }
        layout.end = y.max(free) + 8.0;
        layout
    }

    fn y(&self, at: Instant) -> f64 {
        let n = self.times.partition_point(|(time, _)| *time < at);
        self.times.get(n).map_or(self.end, |(_, y)| *y)
    }
}

fn end_time(hop: &Hop) -> Instant {
    hop.end.map_or(hop.arrives_at, |(_, at, _)| at)
}

/// The drawing passes for arrows, from bottom to top.
#[derive(Clone, Copy, Debug)]
enum Layer {
    Lines,
    Labels,
    Heads,
}

/// A diagram that is being drawn.
struct Drawing<'a> {
    history: &'a History,
    diagram: &'a SequenceDiagram,
    layout: &'a Layout,
    /// The distance between two lanes.
    lane_spacing: f64,
    /// The right edge of the lanes.
    right: f64,
    messages: &'a Messages,
    sketch: SvgWriter,
}

/// Draws a diagram as an SVG file. `before` is the cluster at its start, and `picture` the current
/// one.
#[must_use]
pub fn draw(
    history: &History,
    mut diagram: SequenceDiagram,
    before: &Picture,
    picture: &Picture,
    messages: &Messages,
) -> String {
    let lanes = diagram.lanes.iter().fold(0.0_f64, |n, _| n + 1.0);
    let lane_spacing = (440.0 / lanes).min(64.0);
    let right = LEFT + lane_spacing * lanes - 24.0;
    let caption_x = right + 68.0;
    let mut scale = 1.2;
    let (rows, layout) = loop {
        let caption = |m: &Event| caption(messages, picture, history, &diagram, m);
        let rows: Vec<Vec<String>> =
            diagram.events.iter().map(|m| wrap(&caption(m), SHEET.0 - caption_x)).collect();
        let layout = Layout::new(&diagram, &rows, scale);
        // To make it fit, first compress time, then drop events.
        if layout.end < SHEET.1 - LEGEND_HEIGHT || scale < 0.3 && !diagram.thin_out(history) {
            break (rows, layout);
        }
        scale = (scale * 0.8).max(0.29);
    };
    let sketch = SvgWriter::default();
    let mut drawing = Drawing {
        history,
        diagram: &diagram,
        layout: &layout,
        lane_spacing,
        right,
        messages,
        sketch,
    };
    drawing.header(before, picture);
    drawing.lanes(before, picture);
    drawing.arrows();
    drawing.tags();
    for ((event, lines), y) in diagram.events.iter().zip(&rows).zip(&layout.rows) {
        let mut y = y + 4.0;
        let is_strong = matches!(event.mark.kind, MarkKind::Action | MarkKind::Elected);
        for (n, line) in lines.iter().enumerate() {
            if n == 0 {
                let time = event.mark.at.to_string();
                drawing.sketch.text((caption_x - 24.0, y), SMALL, &time);
            }
            drawing.sketch.text((caption_x, y), if is_strong { STRONG } else { PROSE }, line);
            y += LINE_HEIGHT;
        }
    }
    drawing.legend();
    let (width, height) = (SHEET.0, layout.end + LEGEND_HEIGHT);
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{}mm\" height=\"{:.1}mm\" viewBox=\"0 0 {width} {height:.1}\" font-family=\"Helvetica, Arial, PingFang SC, Microsoft YaHei, Noto Sans SC, Noto Sans CJK SC, sans-serif\"><rect width=\"100%\" height=\"100%\" fill=\"#fff\"/>{}</svg>",
        width / 4.0,
        height / 4.0,
        drawing.sketch.svg
    )
}

impl Drawing<'_> {
    fn x(&self, host: HostIdx) -> f64 {
        let before = self.diagram.lanes.iter().take_while(|lane| **lane != host);
        before.fold(LEFT, |x, _| x + self.lane_spacing)
    }

    /// Draws the title and the server names.
    fn header(&mut self, before: &Picture, picture: &Picture) {
        let (messages, diagram) = (self.messages, self.diagram);
        let won = diagram.events.iter().rev().find(|m| m.mark.kind == MarkKind::Elected);
        let won = won.and_then(|m| self.history.record(m.mark.seq));
        let title = won.map_or_else(
            || t!(messages, "files-diagram"),
            |r| reason::describe_record(messages, picture, r),
        );
        self.sketch.text((12.0, 24.0), "font-size=\"18\" font-weight=\"700\"", &title);
        let second = |at: Instant| format_seconds(at.as_millis());
        let subtitle =
            t!(messages, "drawn-about", from = second(diagram.from), to = second(diagram.to));
        self.sketch.text((12.0, 44.0), PROSE, &subtitle);
        let slots = owners::segments(before, None);
        for host in &diagram.lanes {
            let x = self.x(*host);
            let port = picture.port(*host).to_string();
            let text_style = "font-size=\"15\" font-weight=\"700\" text-anchor=\"middle\"";
            self.sketch.text((x, 76.0), text_style, &port);
            let mut own = slots.iter().filter(|segment| segment.owner == Some(*host));
            let subtitle = match (own.next(), own.next()) {
                (Some(only), None) => format!("{}–{}", only.from, only.to),
                (Some(_), Some(_)) => t!(messages, "drawn-owns"),
                (None, _) => {
                    let master = before.view(*host).and_then(|view| view.myself().master);
                    let copies = |id| t!(messages, "drawn-copies", port = before.name(id));
                    master.map_or_else(String::new, copies)
                }
            };
            self.sketch.text((x, 92.0), "font-size=\"8\" text-anchor=\"middle\"", &subtitle);
        }
    }

    /// Draws the lanes: thick while a server owns slots, dashed while it is down or frozen.
    fn lanes(&mut self, before: &Picture, picture: &Picture) {
        let (top, end) = (TOP - 20.0, self.layout.end);
        let slots = owners::segments(before, None);
        let y = |at: Instant| {
            #[expect(clippy::cast_possible_truncation, reason = "a sheet is a thousand high")]
            let y = self.layout.y(at) as i32;
            // Downtime outside the time span extends to the edge.
            match at {
                _ if at < self.diagram.from => 0,
                _ if at >= self.diagram.to => i32::MAX,
                _ => y,
            }
        };
        let gaps = strip::gaps(self.history, self.diagram.to, picture.hosts.len(), &y);
        for host in &self.diagram.lanes {
            let x = self.x(*host);
            let mut owns = slots.iter().any(|segment| segment.owner == Some(*host));
            let mut from = top;
            for event in self.diagram.events.iter().filter(|m| m.host == Some(*host)) {
                let then = match event.mark.kind {
                    MarkKind::Elected => true,
                    MarkKind::Demoted => false,
                    _ => continue,
                };
                let to = self.layout.y(event.mark.at);
                self.sketch.path(&[((x, from), (x, to))], if owns { OWNS } else { PLAIN });
                (from, owns) = (to, then);
            }
            self.sketch.path(&[((x, from), (x, end))], if owns { OWNS } else { PLAIN });
            for gap in gaps.iter().filter(|gap| gap.lane == usize::from(host.0)) {
                let line = [((x, f64::from(gap.x1).max(top)), (x, f64::from(gap.x2).min(end)))];
                self.sketch.path(&line, "stroke=\"#fff\" stroke-width=\"6\"");
                self.sketch.path(&line, if gap.frozen { FROZEN } else { STOPPED });
            }
        }
        for (y, ms) in &self.layout.breaks {
            let cut = [((8.0, y + 3.0), (self.right, y - 3.0))];
            self.sketch.path(&cut, "stroke=\"#fff\" stroke-width=\"5\"");
            let later = t!(self.messages, "drawn-later", seconds = format_seconds(*ms));
            self.sketch.text((self.right + 38.0, y + 3.0), SMALL, &later);
        }
    }

    /// Draws the messages: lines first, then labels, then arrowheads.
    fn arrows(&mut self) {
        for layer in [Layer::Lines, Layer::Labels, Layer::Heads] {
            for hop in &self.diagram.hops {
                self.arrow(hop, layer);
            }
        }
    }

    fn arrow(&mut self, hop: &Hop, layer: Layer) {
        let (x, y) = (self.x(hop.from), self.layout.y(hop.sent_at));
        let (dx, dy) = (self.x(hop.to) - x, self.layout.y(end_time(hop)) - y);
        let length = dx.hypot(dy).max(1.0);
        let (ux, uy) = (dx / length, dy / length);
        // A point at a distance along the arrow, with a sideways offset.
        let point = |far: f64, side: f64| (x + ux * far - uy * side, y + uy * far + ux * side);
        let is_lost = matches!(hop.end, Some((_, _, HopEnd::Lost)));
        let end = if is_lost { length * 0.6 } else { length - 2.0 };
        match layer {
            Layer::Lines => {
                let style = match hop.kind {
                    FlightKind::Fail => "stroke=\"#000\" stroke-width=\"1.8\"",
                    FlightKind::AuthRequest => "stroke=\"#000\" stroke-dasharray=\"5 3\"",
                    FlightKind::Ping | FlightKind::Pong => {
                        "stroke=\"#000\" stroke-dasharray=\"1.5 2.5\""
                    }
                    _ => PLAIN,
                };
                self.sketch.path(&[((x, y), point(end - 6.0, 0.0))], style);
            }
            Layer::Heads if is_lost => {
                let cross = [
                    (point(end - 4.0, -4.0), point(end + 4.0, 4.0)),
                    (point(end - 4.0, 4.0), point(end + 4.0, -4.0)),
                ];
                self.sketch.path(&cross, PLAIN);
            }
            Layer::Heads => {
                let head = [point(end, 0.0), point(end - 8.0, 3.0), point(end - 8.0, -3.0)];
                self.sketch.polygon(&head, "");
            }
            Layer::Labels => {
                // A broadcast is labelled once, on its shortest arrow.
                let distance = |hop: &Hop| (hop.to.0.abs_diff(hop.from.0), hop.seq);
                let same = |other: &&Hop| {
                    (other.kind, other.from, other.sent_at) == (hop.kind, hop.from, hop.sent_at)
                };
                let mut all = self.diagram.hops.iter().filter(same);
                let Some(name) = message_animations::name(hop.kind)
                    .filter(|_| all.all(|other| distance(other) >= distance(hop)))
                else {
                    return;
                };
                // Stay near the sender, so that the labels of converging arrows do not overlap.
                let at = point(length * 0.55 * self.lane_spacing / dx.abs().max(1.0), 0.0);
                let text_style = "font-size=\"8\" font-weight=\"700\" text-anchor=\"middle\"";
                self.boxed(at, name, "fill=\"#fff\"", text_style);
            }
        }
    }

    /// A word in a box around a point.
    fn boxed(&mut self, (x, y): Point, word: &str, box_style: &str, text_style: &str) {
        let half = text_width(word) * 4.5 + 3.0;
        let corners =
            [(x - half, y - 6.5), (x + half, y - 6.5), (x + half, y + 6.5), (x - half, y + 6.5)];
        self.sketch.polygon(&corners, box_style);
        self.sketch.text((x, y + 3.2), text_style, word);
    }

    /// Draws a short tag on the lane for each event, or a dot if it has none.
    fn tags(&mut self) {
        // Tags are drawn over dots.
        for has_tag in [false, true] {
            for event in &self.diagram.events {
                let Some(host) = event.host else { continue };
                let at = (self.x(host), self.layout.y(event.mark.at));
                // A server without a lane appears only in the captions.
                if at.0 > self.right {
                    continue;
                }
                let tag = tag(self.messages, self.history, event);
                if tag.is_empty() == has_tag {
                    continue;
                }
                // Final decisions are white on black.
                match event.mark.kind {
                    _ if !has_tag => self.sketch.disc(at, 4.0, ""),
                    MarkKind::Fail | MarkKind::Elected => self.boxed(
                        at,
                        &tag,
                        PLAIN,
                        "fill=\"#fff\" font-size=\"9\" font-weight=\"700\" text-anchor=\"middle\"",
                    ),
                    _ => self.boxed(at, &tag, "fill=\"#fff\" stroke=\"#000\"", SMALL),
                }
            }
        }
    }

    /// Draws the legend and the note about omissions.
    fn legend(&mut self) {
        let (messages, y) = (self.messages, self.layout.end + 26.0);
        let entries = [
            ("drawn-owns", OWNS),
            ("drawn-owns-none", PLAIN),
            ("caption-stopped", STOPPED),
            ("caption-frozen", FROZEN),
        ];
        let mut x = 12.0;
        for (key, style) in entries {
            let text = messages.format(key, &[]);
            self.sketch.path(&[((x, y), (x + 26.0, y))], style);
            self.sketch.text((x + 32.0, y + 3.5), PROSE, &text);
            x += 52.0 + text_width(&text) * 11.0;
        }
        let mut idle = t!(messages, "drawn-idle", n = self.diagram.omitted_heartbeats);
        let (servers, moments) = self.diagram.left_out;
        if servers + moments > 0 {
            idle.push_str(&t!(messages, "drawn-less", servers = servers, moments = moments));
        }
        self.sketch.text((12.0, y + 22.0), PROSE, &idle);
    }
}

/// The caption of an event; empty if it shares an earlier one.
fn caption(
    messages: &Messages,
    picture: &Picture,
    history: &History,
    diagram: &SequenceDiagram,
    event: &Event,
) -> String {
    let Some(record) = history.record(event.mark.seq) else { return String::new() };
    let mut text = reason::describe_record(messages, picture, record);
    match &record.what {
        // Add the winner's slots and its new epoch.
        What::Decided(Reason::Elected { epoch, slots, .. }) => {
            text.push_str(&t!(messages, "and"));
            let slots = messages.format_number(u64::from(*slots));
            text.push_str(&t!(messages, "drawn-takes", slots = slots, epoch = epoch.0));
        }
        // Servers start and stop serving together.
        What::Decided(Reason::Serving(verdict)) => {
            let (mut before, mut after) = (false, false);
            for other in &diagram.events {
                let (seq, at) = (other.mark.seq, other.mark.at);
                let distance_ms = at.ms_since(record.at).max(record.at.ms_since(at));
                if let Some((_, Reason::Serving(same))) = history.decision(seq)
                    && same.ok == verdict.ok
                    && distance_ms < TOGETHER_MS
                {
                    before |= seq < record.seq;
                    after |= seq > record.seq;
                }
            }
            if before {
                text.clear();
            } else if after {
                text.push_str(&t!(messages, "drawn-others"));
            }
        }
        _ => {}
    }
    text
}

/// The short tag of an event.
fn tag(messages: &Messages, history: &History, event: &Event) -> String {
    let epoch = |n: u64| format!("{} {n}", t!(messages, "epoch"));
    match history.decision(event.mark.seq) {
        Some((_, Reason::Suspected { .. })) => "PFAIL".into(),
        Some((_, Reason::Fail(_))) => "FAIL".into(),
        Some((_, Reason::VotesAsked { epoch: new, .. } | Reason::EpochBumped { new, .. })) => {
            epoch(new.0)
        }
        Some((_, Reason::Vote(vote))) => {
            if vote.refused.is_none() {
                t!(messages, "drawn-yes")
            } else {
                t!(messages, "drawn-no")
            }
        }
        Some((_, Reason::Elected { .. })) => t!(messages, "drawn-master"),
        _ => String::new(),
    }
}

/// Estimates the width of a text in em.
fn text_width(text: &str) -> f64 {
    let em = |c| match c {
        '\u{2e80}'.. => 1.0,
        'A'..='Z' => 0.7,
        _ => 0.52,
    };
    text.chars().map(em).sum()
}

/// Wraps a text into lines of at most this width.
fn wrap(text: &str, max_width: f64) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for piece in text.split_inclusive(|c| c == ' ' || c >= '\u{2e80}') {
        // A line must not begin with closing punctuation.
        let stays = piece.starts_with(['，', '。', '：', '；', '）', '」']);
        match lines.last_mut() {
            Some(line) if stays || (text_width(line) + text_width(piece)) * 11.0 < max_width => {
                line.push_str(piece);
            }
            _ => lines.push(piece.into()),
        }
    }
    lines
}
