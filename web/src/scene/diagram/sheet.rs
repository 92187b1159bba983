//! Where things stand on the sheet, in black and white: lines and words tell what colours tell elsewhere.
//!
//! Time runs down and is not to scale. A failover is five seconds of silence and a tenth of a second in
//! which everything happens, so a long wait is a cut in the paper, and a sentence pushes what follows down.

use slotscope_core::{
    explain::Reason,
    sim::{FlightKind, HostIdx, What},
    time::Instant,
};

use super::{
    super::{
        message_animations, owners,
        pen::{Point, Sketch},
        strip,
    },
    Moment, SequenceDiagram,
};
use crate::{
    i18n::{Messages, reason, seconds},
    source::{
        history::{History, Hop, HopEnd, MarkKind},
        picture::Picture,
    },
    t,
};

/// A sheet of A4 or Letter without its margins, in quarters of a millimetre. What is short takes less.
const SHEET: Point = (720.0, 1000.0);
/// Room for what stands below the lines.
const FOOT: f64 = 60.0;
/// Below the names of the servers.
const TOP: f64 = 126.0;
/// The first server's line.
const LEFT: f64 = 40.0;
/// Between a line of a sentence and the next.
const LINE: f64 = 13.0;
/// A wait of more than this is a cut in the paper.
const WAIT_MS: f64 = 400.0;
/// So high is a cut.
const CUT: f64 = 24.0;
/// Nothing else moves time down by more than this.
const STEP_MAX: f64 = 24.0;
/// What all do within so short a time is one sentence.
const TOGETHER_MS: u64 = 500;

/// Lines: who owns slots, who owns none, who does not run, who stands still.
const OWNS: &str = "stroke=\"#000\" stroke-width=\"4\"";
const PLAIN: &str = "stroke=\"#000\"";
const STOPPED: &str = "stroke=\"#000\" stroke-dasharray=\"1 5\"";
const FROZEN: &str = "stroke=\"#000\" stroke-dasharray=\"7 4\"";
/// Letters.
const SMALL: &str = "font-size=\"9\" text-anchor=\"middle\"";
const PROSE: &str = "font-size=\"11\"";
const STRONG: &str = "font-size=\"11\" font-weight=\"700\"";

/// Where everything stands.
#[derive(Debug, Default)]
struct Places {
    /// How far down each instant is, oldest first.
    times: Vec<(Instant, f64)>,
    /// Where each sentence begins.
    rows: Vec<f64>,
    /// Cuts, with what they left out in ms.
    cuts: Vec<(f64, u64)>,
    /// Below everything.
    end: f64,
}

impl Places {
    /// `scale`: so much of the sheet is a millisecond.
    fn of(tale: &SequenceDiagram, rows: &[Vec<String>], scale: f64) -> Self {
        let hops = tale.hops.iter().flat_map(|hop| [hop.sent_at, ended(hop)]);
        let mut instants: Vec<Instant> =
            tale.moments.iter().map(|m| m.mark.at).chain(hops).collect();
        instants.sort_unstable();
        instants.dedup();
        let mut moments = tale.moments.iter().zip(rows).peekable();
        let mut places = Self::default();
        let (mut y, mut free, mut last) = (TOP, TOP, instants.first().copied().unwrap_or_default());
        for at in instants {
            let wait = at.ms_since(last);
            let ms = f64::from(u32::try_from(wait).unwrap_or(u32::MAX));
            if ms > WAIT_MS {
                y = y.max(free - 4.0);
                places.cuts.push((y + CUT / 2.0, wait));
                y += CUT;
            } else {
                y += (ms * scale).min(STEP_MAX);
            }
            if moments.peek().is_some_and(|(moment, _)| moment.mark.at == at) {
                y = y.max(free);
                free = y;
            }
            while let Some((_, lines)) = moments.next_if(|(moment, _)| moment.mark.at == at) {
                places.rows.push(free);
                // What was told with another moment needs no room.
                free = lines.iter().fold(free, |y, _| y + LINE);
                free += if lines.is_empty() { 0.0 } else { 5.0 };
            }
            places.times.push((at, y));
            last = at;
        }
        places.end = y.max(free) + 8.0;
        places
    }

    fn y(&self, at: Instant) -> f64 {
        let n = self.times.partition_point(|(time, _)| *time < at);
        self.times.get(n).map_or(self.end, |(_, y)| *y)
    }
}

fn ended(hop: &Hop) -> Instant {
    hop.end.map_or(hop.arrives_at, |(_, at, _)| at)
}

/// What lies on top of what.
#[derive(Clone, Copy, Debug)]
enum Layer {
    Ways,
    Names,
    Heads,
}

/// All that the drawing is made from.
struct Drawing<'a> {
    history: &'a History,
    tale: &'a SequenceDiagram,
    places: &'a Places,
    /// Between the lines of two servers.
    apart: f64,
    /// Beside the last of them.
    right: f64,
    w: &'a Messages,
    sketch: Sketch,
}

/// The tale as an SVG file. `before`: the cluster as it begins; `picture`: as it is.
#[must_use]
pub fn draw(
    history: &History,
    mut tale: SequenceDiagram,
    before: &Picture,
    picture: &Picture,
    w: &Messages,
) -> String {
    let lanes = tale.lanes.iter().fold(0.0_f64, |n, _| n + 1.0);
    let apart = (440.0 / lanes).min(64.0);
    let right = LEFT + apart * lanes - 24.0;
    let words_x = right + 68.0;
    let mut scale = 1.2;
    let (rows, places) = loop {
        let told = |m: &Moment| told(w, picture, history, &tale, m);
        let rows: Vec<Vec<String>> =
            tale.moments.iter().map(|m| broken(&told(m), SHEET.0 - words_x)).collect();
        let places = Places::of(&tale, &rows, scale);
        // First time passes faster, then less is told.
        if places.end < SHEET.1 - FOOT || scale < 0.3 && !tale.thin_out(history) {
            break (rows, places);
        }
        scale = (scale * 0.8).max(0.29);
    };
    let sketch = Sketch::default();
    let mut drawing = Drawing { history, tale: &tale, places: &places, apart, right, w, sketch };
    drawing.head(before, picture);
    drawing.lanes(before, picture);
    drawing.arrows();
    drawing.tags();
    for ((moment, lines), y) in tale.moments.iter().zip(&rows).zip(&places.rows) {
        let mut y = y + 4.0;
        let is_strong = matches!(moment.mark.kind, MarkKind::Action | MarkKind::Elected);
        for (n, line) in lines.iter().enumerate() {
            if n == 0 {
                let time = moment.mark.at.to_string();
                drawing.sketch.text((words_x - 24.0, y), SMALL, &time);
            }
            drawing.sketch.text((words_x, y), if is_strong { STRONG } else { PROSE }, line);
            y += LINE;
        }
    }
    drawing.foot();
    let (wide, high) = (SHEET.0, places.end + FOOT);
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{}mm\" height=\"{:.1}mm\" viewBox=\"0 0 {wide} {high:.1}\" font-family=\"Helvetica, Arial, PingFang SC, Microsoft YaHei, Noto Sans SC, Noto Sans CJK SC, sans-serif\"><rect width=\"100%\" height=\"100%\" fill=\"#fff\"/>{}</svg>",
        wide / 4.0,
        high / 4.0,
        drawing.sketch.svg
    )
}

impl Drawing<'_> {
    fn x(&self, host: HostIdx) -> f64 {
        let before = self.tale.lanes.iter().take_while(|lane| **lane != host);
        before.fold(LEFT, |x, _| x + self.apart)
    }

    /// What this is, and who the servers are.
    fn head(&mut self, before: &Picture, picture: &Picture) {
        let (w, tale) = (self.w, self.tale);
        let won = tale.moments.iter().rev().find(|m| m.mark.kind == MarkKind::Elected);
        let won = won.and_then(|m| self.history.item(m.mark.seq));
        let title = won.map_or_else(|| t!(w, "files-diagram"), |r| reason::record(w, picture, r));
        self.sketch.text((12.0, 24.0), "font-size=\"18\" font-weight=\"700\"", &title);
        let second = |at: Instant| seconds(at.as_millis());
        let about = t!(w, "drawn-about", from = second(tale.from), to = second(tale.to));
        self.sketch.text((12.0, 44.0), PROSE, &about);
        let slots = owners::segments(before, None);
        for host in &tale.lanes {
            let x = self.x(*host);
            let port = picture.port(*host).to_string();
            let letters = "font-size=\"15\" font-weight=\"700\" text-anchor=\"middle\"";
            self.sketch.text((x, 76.0), letters, &port);
            let mut own = slots.iter().filter(|segment| segment.owner == Some(*host));
            let about = match (own.next(), own.next()) {
                (Some(only), None) => format!("{}–{}", only.from, only.to),
                (Some(_), Some(_)) => t!(w, "drawn-owns"),
                (None, _) => {
                    let master = before.view(*host).and_then(|view| view.myself().master);
                    let copies = |id| t!(w, "drawn-copies", port = before.name(id));
                    master.map_or_else(String::new, copies)
                }
            };
            self.sketch.text((x, 92.0), "font-size=\"8\" text-anchor=\"middle\"", &about);
        }
    }

    /// The lives of the servers: thick as long as one owns slots, interrupted while it does not run.
    fn lanes(&mut self, before: &Picture, picture: &Picture) {
        let (top, end) = (TOP - 20.0, self.places.end);
        let slots = owners::segments(before, None);
        let y = |at: Instant| {
            #[expect(clippy::cast_possible_truncation, reason = "a sheet is a thousand high")]
            let y = self.places.y(at) as i32;
            // What has not ended goes on below.
            match at {
                _ if at < self.tale.from => 0,
                _ if at >= self.tale.to => i32::MAX,
                _ => y,
            }
        };
        let gaps = strip::gaps(self.history, self.tale.to, picture.hosts.len(), &y);
        for host in &self.tale.lanes {
            let x = self.x(*host);
            let mut owns = slots.iter().any(|segment| segment.owner == Some(*host));
            let mut from = top;
            for moment in self.tale.moments.iter().filter(|m| m.host == Some(*host)) {
                let then = match moment.mark.kind {
                    MarkKind::Elected => true,
                    MarkKind::Demoted => false,
                    _ => continue,
                };
                let to = self.places.y(moment.mark.at);
                self.sketch.ways(&[((x, from), (x, to))], if owns { OWNS } else { PLAIN });
                (from, owns) = (to, then);
            }
            self.sketch.ways(&[((x, from), (x, end))], if owns { OWNS } else { PLAIN });
            for gap in gaps.iter().filter(|gap| gap.lane == usize::from(host.0)) {
                let line = [((x, f64::from(gap.x1).max(top)), (x, f64::from(gap.x2).min(end)))];
                self.sketch.ways(&line, "stroke=\"#fff\" stroke-width=\"6\"");
                self.sketch.ways(&line, if gap.frozen { FROZEN } else { STOPPED });
            }
        }
        for (y, ms) in &self.places.cuts {
            let cut = [((8.0, y + 3.0), (self.right, y - 3.0))];
            self.sketch.ways(&cut, "stroke=\"#fff\" stroke-width=\"5\"");
            let later = t!(self.w, "drawn-later", seconds = seconds(*ms));
            self.sketch.text((self.right + 38.0, y + 3.0), SMALL, &later);
        }
    }

    /// Messages: their ways, then their names, and their heads on top.
    fn arrows(&mut self) {
        for layer in [Layer::Ways, Layer::Names, Layer::Heads] {
            for hop in &self.tale.hops {
                self.arrow(hop, layer);
            }
        }
    }

    fn arrow(&mut self, hop: &Hop, layer: Layer) {
        let (x, y) = (self.x(hop.from), self.places.y(hop.sent_at));
        let (dx, dy) = (self.x(hop.to) - x, self.places.y(ended(hop)) - y);
        let long = dx.hypot(dy).max(1.0);
        let (ux, uy) = (dx / long, dy / long);
        // A point on the way, and one beside it.
        let point = |far: f64, side: f64| (x + ux * far - uy * side, y + uy * far + ux * side);
        let is_lost = matches!(hop.end, Some((_, _, HopEnd::Lost)));
        let end = if is_lost { long * 0.6 } else { long - 2.0 };
        match layer {
            Layer::Ways => {
                let look = match hop.kind {
                    FlightKind::Fail => "stroke=\"#000\" stroke-width=\"1.8\"",
                    FlightKind::AuthRequest => "stroke=\"#000\" stroke-dasharray=\"5 3\"",
                    FlightKind::Ping | FlightKind::Pong => {
                        "stroke=\"#000\" stroke-dasharray=\"1.5 2.5\""
                    }
                    _ => PLAIN,
                };
                self.sketch.ways(&[((x, y), point(end - 6.0, 0.0))], look);
            }
            Layer::Heads if is_lost => {
                let cross = [
                    (point(end - 4.0, -4.0), point(end + 4.0, 4.0)),
                    (point(end - 4.0, 4.0), point(end + 4.0, -4.0)),
                ];
                self.sketch.ways(&cross, PLAIN);
            }
            Layer::Heads => {
                let head = [point(end, 0.0), point(end - 8.0, 3.0), point(end - 8.0, -3.0)];
                self.sketch.corners(&head, "");
            }
            Layer::Names => {
                // What is told to several at once is named once, on its shortest way.
                let way = |hop: &Hop| (hop.to.0.abs_diff(hop.from.0), hop.seq);
                let same = |other: &&Hop| {
                    (other.kind, other.from, other.sent_at) == (hop.kind, hop.from, hop.sent_at)
                };
                let mut all = self.tale.hops.iter().filter(same);
                let Some(name) = message_animations::name(hop.kind)
                    .filter(|_| all.all(|it| way(it) >= way(hop)))
                else {
                    return;
                };
                // Before the next line: names of several that come together stay apart.
                let at = point(long * 0.55 * self.apart / dx.abs().max(1.0), 0.0);
                let letters = "font-size=\"8\" font-weight=\"700\" text-anchor=\"middle\"";
                self.boxed(at, name, "fill=\"#fff\"", letters);
            }
        }
    }

    /// A word in a box around a point.
    fn boxed(&mut self, (x, y): Point, word: &str, about: &str, letters: &str) {
        let half = wide(word) * 4.5 + 3.0;
        let corners =
            [(x - half, y - 6.5), (x + half, y - 6.5), (x + half, y + 6.5), (x - half, y + 6.5)];
        self.sketch.corners(&corners, about);
        self.sketch.text((x, y + 3.2), letters, word);
    }

    /// On a server's line, in a word: what it decided. A dot is something without a word.
    fn tags(&mut self) {
        // Words lie on top.
        for worded in [false, true] {
            for moment in &self.tale.moments {
                let Some(host) = moment.host else { continue };
                let at = (self.x(host), self.places.y(moment.mark.at));
                // A server without a line is told of in words alone.
                if at.0 > self.right {
                    continue;
                }
                let tag = tag(self.w, self.history, moment);
                if tag.is_empty() == worded {
                    continue;
                }
                // What is settled is white on black.
                match moment.mark.kind {
                    _ if !worded => self.sketch.disc(at, 4.0, ""),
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

    /// What lines mean, and what is not there.
    fn foot(&mut self) {
        let (w, y) = (self.w, self.places.end + 26.0);
        let signs = [
            ("drawn-owns", OWNS),
            ("drawn-owns-none", PLAIN),
            ("caption-stopped", STOPPED),
            ("caption-frozen", FROZEN),
        ];
        let mut x = 12.0;
        for (key, look) in signs {
            let text = w.say(key, &[]);
            self.sketch.ways(&[((x, y), (x + 26.0, y))], look);
            self.sketch.text((x + 32.0, y + 3.5), PROSE, &text);
            x += 52.0 + wide(&text) * 11.0;
        }
        let mut idle = t!(w, "drawn-idle", n = self.tale.idle);
        let (servers, moments) = self.tale.left_out;
        if servers + moments > 0 {
            idle.push_str(&t!(w, "drawn-less", servers = servers, moments = moments));
        }
        self.sketch.text((12.0, y + 22.0), PROSE, &idle);
    }
}

/// What a moment is, in a sentence; nothing if it was told with another one.
fn told(
    w: &Messages,
    picture: &Picture,
    history: &History,
    tale: &SequenceDiagram,
    moment: &Moment,
) -> String {
    let Some(record) = history.item(moment.mark.seq) else { return String::new() };
    let mut text = reason::record(w, picture, record);
    match &record.what {
        // Who has won takes slots, under a number that all will compare.
        What::Decided(Reason::Elected { epoch, slots, .. }) => {
            text.push_str(&t!(w, "and"));
            let slots = w.number(u64::from(*slots));
            text.push_str(&t!(w, "drawn-takes", slots = slots, epoch = epoch.0));
        }
        // Servers open and close together.
        What::Decided(Reason::Serving(verdict)) => {
            let (mut before, mut after) = (false, false);
            for other in &tale.moments {
                let (seq, at) = (other.mark.seq, other.mark.at);
                let apart = at.ms_since(record.at).max(record.at.ms_since(at));
                if let Some((_, Reason::Serving(same))) = history.decision(seq)
                    && same.ok == verdict.ok
                    && apart < TOGETHER_MS
                {
                    before |= seq < record.seq;
                    after |= seq > record.seq;
                }
            }
            if before {
                text.clear();
            } else if after {
                text.push_str(&t!(w, "drawn-others"));
            }
        }
        _ => {}
    }
    text
}

/// The same in a word.
fn tag(w: &Messages, history: &History, moment: &Moment) -> String {
    let epoch = |n: u64| format!("{} {n}", t!(w, "epoch"));
    match history.decision(moment.mark.seq) {
        Some((_, Reason::Suspected { .. })) => "PFAIL".into(),
        Some((_, Reason::Fail(_))) => "FAIL".into(),
        Some((_, Reason::VotesAsked { epoch: new, .. } | Reason::EpochBumped { new, .. })) => {
            epoch(new.0)
        }
        Some((_, Reason::Vote(vote))) => {
            if vote.refused.is_none() {
                t!(w, "drawn-yes")
            } else {
                t!(w, "drawn-no")
            }
        }
        Some((_, Reason::Elected { .. })) => t!(w, "drawn-master"),
        _ => String::new(),
    }
}

/// About how wide a text is, in its own height.
fn wide(text: &str) -> f64 {
    let em = |c| match c {
        '\u{2e80}'.. => 1.0,
        'A'..='Z' => 0.7,
        _ => 0.52,
    };
    text.chars().map(em).sum()
}

/// A text in lines of at most so many units of the sheet.
fn broken(text: &str, room: f64) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for piece in text.split_inclusive(|c| c == ' ' || c >= '\u{2e80}') {
        // No line begins with a full stop.
        let stays = piece.starts_with(['，', '。', '：', '；', '）', '」']);
        match lines.last_mut() {
            Some(line) if stays || (wide(line) + wide(piece)) * 11.0 < room => line.push_str(piece),
            _ => lines.push(piece.into()),
        }
    }
    lines
}
