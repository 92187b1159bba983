//! Messages on the screen: when each is drawn, and where.
//!
//! A real flight may be shorter than a frame. On the screen it lasts at least 90 ms, so the eye
//! can follow; what the core decided is never reordered by that, only drawn a little later.

use std::collections::VecDeque;

use slotscope_core::{
    sim::{ClientEvent, Flight, FlightKind, HostIdx, Record, What},
    time::Instant,
};

use super::Scene;
use crate::source::history::{Hop, HopEnd};

/// A flight is never shorter than this on the screen.
const SHORTEST_MS: f64 = 90.0;
/// Heartbeats are drawn one by one up to so many a second of screen time, times the square of the number of
/// servers: where thirty ask each other, one sees more than where six do.
const CROWD: usize = 2;
/// How long the mark of a message that died stays.
const GRAVE_MS: f64 = 1000.0;
/// Between two attempts to get through a closed port.
const KNOCK_MS: f64 = 900.0;
/// Never more than this many at once, whatever happens.
const MANY: usize = 400;

/// Whether a message belongs to the story rather than to the heartbeat.
#[must_use]
pub const fn is_foreground(kind: FlightKind) -> bool {
    match kind {
        FlightKind::Fail
        | FlightKind::AuthRequest
        | FlightKind::AuthAck
        | FlightKind::Update
        | FlightKind::MfStart
        | FlightKind::Meet
        | FlightKind::Publish
        | FlightKind::Migration
        | FlightKind::Module => true,
        FlightKind::Ping | FlightKind::Pong | FlightKind::Replication => false,
    }
}

/// The name of a message, short enough to stand beside it. What replicas are sent has none.
#[must_use]
pub const fn name(kind: FlightKind) -> Option<&'static str> {
    Some(match kind {
        FlightKind::Ping => "PING",
        FlightKind::Pong => "PONG",
        FlightKind::Meet => "MEET",
        FlightKind::Fail => "FAIL",
        FlightKind::Publish => "PUBLISH",
        FlightKind::AuthRequest => "AUTH_REQUEST",
        FlightKind::AuthAck => "AUTH_ACK",
        FlightKind::Update => "UPDATE",
        FlightKind::MfStart => "MFSTART",
        FlightKind::Module => "MODULE",
        FlightKind::Migration => "MIGRATE",
        FlightKind::Replication => return None,
    })
}

/// What a drawn thing is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum DotKind {
    /// An application's question on its way to a node.
    Ask,
    /// Its answer: acknowledged.
    Ack,
    /// Its answer: an error, or none.
    Refusal,
    /// A message between nodes.
    Message(FlightKind),
}

/// An end of a path.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    /// A machine.
    Node(HostIdx),
    /// A program, by its number.
    App(u16),
}

#[derive(Clone, Copy, Debug)]
struct Animation {
    ink: DotKind,
    from: End,
    to: End,
    born: f64,
    lasts: f64,
    dies: bool,
    /// It gets as far as the door of the other one, which is closed.
    knocks: bool,
    /// When it left, in the world; of a message between servers.
    sent_at: Option<Instant>,
}

/// Something to draw now.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Dot {
    /// What.
    pub ink: DotKind,
    /// Where it is.
    pub x: f64,
    /// Where it is.
    pub y: f64,
    /// Where it comes from.
    pub from: (f64, f64),
    /// Where it goes.
    pub to: (f64, f64),
    /// It died here: how much of the mark is left, 1 to 0.
    pub dead: Option<f64>,
    /// Both ends and the moment at which it left, of a message between servers.
    pub flight: Option<(HostIdx, HostIdx, Instant)>,
}

/// Everything that is drawn as moving.
#[derive(Debug, Default)]
pub struct MessageAnimations {
    sparks: Vec<Animation>,
    crowd: VecDeque<f64>,
    /// Heartbeats so far, drawn or not.
    passed: usize,
    /// So many servers, as far as heartbeats were seen.
    servers: usize,
}

impl MessageAnimations {
    /// Nothing moves any more.
    pub fn clear(&mut self) {
        self.sparks.clear();
        self.crowd.clear();
        self.servers = 0;
    }

    /// The world stands for so much screen time, and so does whatever moves in it.
    pub fn hold(&mut self, ms: f64) {
        self.sparks.iter_mut().for_each(|spark| spark.born += ms);
    }

    /// Takes in what left since the last frame, or was on its way when the motion began. `speed` is world
    /// time per screen time.
    pub fn take_off(&mut self, hops: &[Hop], now: Instant, screen_ms: f64, speed: f64) {
        while self.crowd.front().is_some_and(|t| *t < screen_ms - 1000.0) {
            self.crowd.pop_front();
        }
        for hop in hops {
            let heartbeat = matches!(hop.kind, FlightKind::Ping | FlightKind::Pong);
            let carrying = hop.end.is_some_and(|(.., how)| how != HopEnd::Plain);
            if heartbeat {
                self.crowd.push_back(screen_ms);
                self.passed += 1;
                self.servers = self.servers.max(usize::from(hop.from.0.max(hop.to.0)) + 1);
                // Of a crowd one in so many is drawn: it stays a crowd to the eye.
                let one_in = self.crowd.len().div_ceil(CROWD * self.servers * self.servers);
                if !self.passed.is_multiple_of(one_in) && !carrying {
                    continue;
                }
            }
            let real = hop.arrives_at.as_micros().saturating_sub(hop.sent_at.as_micros());
            let lasts = (micros(real) / speed).max(SHORTEST_MS);
            // It goes on from where it stood.
            let gone = now.as_micros().saturating_sub(hop.sent_at.as_micros());
            let part = if gone < real { micros(gone) / micros(real) } else { 0.0 };
            self.add(Animation {
                ink: DotKind::Message(hop.kind),
                from: End::Node(hop.from),
                to: End::Node(hop.to),
                born: screen_ms - lasts * part,
                lasts,
                dies: hop.end.is_some_and(|(.., how)| how == HopEnd::Lost),
                knocks: false,
                sent_at: Some(hop.sent_at),
            });
        }
    }

    /// One server tries to reach another one, whose port is closed: again, as soon as it has failed.
    pub fn knock(&mut self, from: HostIdx, to: HostIdx, screen_ms: f64) {
        let (from, to) = (End::Node(from), End::Node(to));
        let is_same = |spark: &Animation| spark.knocks && (spark.from, spark.to) == (from, to);
        if self.sparks.iter().any(|spark| is_same(spark) && screen_ms < spark.born + KNOCK_MS) {
            return;
        }
        let ink = DotKind::Message(FlightKind::Meet);
        let (born, lasts) = (screen_ms, KNOCK_MS * 0.8);
        self.add(Animation { ink, from, to, born, lasts, dies: true, knocks: true, sent_at: None });
    }

    /// Takes in what applications did between two frames.
    pub fn take_off_clients(&mut self, records: &[Record], screen_ms: f64, fast: bool) {
        if fast {
            return;
        }
        for record in records {
            let What::Client { event, client } = &record.what else { continue };
            let app = End::App(*client);
            let (ink, from, to) = match event {
                ClientEvent::Sent { to, .. } => (DotKind::Ask, app, End::Node(*to)),
                ClientEvent::Moved { to, .. } => (DotKind::Ask, app, End::Node(*to)),
                ClientEvent::Acked { .. }
                | ClientEvent::Copied { .. }
                | ClientEvent::Error { .. }
                | ClientEvent::LostWrite { .. }
                | ClientEvent::Stale { .. }
                | ClientEvent::MapLoaded(_) => continue,
            };
            let (born, lasts) = (screen_ms, 260.0);
            let (dies, knocks) = (false, false);
            self.add(Animation { ink, from, to, born, lasts, dies, knocks, sent_at: None });
        }
    }

    fn add(&mut self, spark: Animation) {
        if self.sparks.len() < MANY {
            self.sparks.push(spark);
        }
    }

    /// Lets go of what has landed.
    pub fn settle(&mut self, screen_ms: f64) {
        self.sparks.retain(|s| screen_ms < s.born + s.lasts + if s.dies { GRAVE_MS } else { 0.0 });
    }

    /// Whether anything moves.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.sparks.is_empty()
    }

    /// What to draw at this moment of screen time, in the order of colours.
    #[must_use]
    pub fn dots(&self, scene: &Scene, screen_ms: f64) -> Vec<Dot> {
        let mut dots: Vec<Dot> = self
            .sparks
            .iter()
            .filter_map(|s| {
                let part = (screen_ms - s.born) / s.lasts;
                // A message that dies does so at the wall, or at the door of a dead machine.
                let last = match (s.dies, s.knocks) {
                    (false, _) => 1.0,
                    (true, true) => 0.96,
                    (true, false) => death_place(scene, s.from, s.to),
                };
                let dead = s.dies && part >= last;
                let grave = (s.born + s.lasts + GRAVE_MS - screen_ms) / GRAVE_MS;
                let part = part.clamp(0.0, last);
                dot(scene, s.ink, (s.from, s.to), part, (dead.then_some(grave), s.sent_at))
            })
            .collect();
        dots.sort_by_key(|d| d.ink);
        dots
    }
}

/// Messages standing still, where they are at this moment of the world.
#[must_use]
pub fn still(scene: &Scene, flights: &[Flight], now: Instant) -> Vec<Dot> {
    let mut dots: Vec<Dot> = flights
        .iter()
        // What a cut line holds back has not arrived.
        .filter(|f| f.arrives_at >= now)
        .filter_map(|f| {
            let whole = f.arrives_at.as_micros().saturating_sub(f.sent_at.as_micros()).max(1);
            let gone = now.as_micros().saturating_sub(f.sent_at.as_micros());
            let part = (micros(gone) / micros(whole)).clamp(0.0, 1.0);
            let ends = (End::Node(f.from), End::Node(f.to));
            dot(scene, DotKind::Message(f.kind), ends, part, (None, Some(f.sent_at)))
        })
        .collect();
    dots.sort_by_key(|d| d.ink);
    dots
}

fn dot(
    scene: &Scene,
    ink: DotKind,
    ends: (End, End),
    part: f64,
    (dead, sent_at): (Option<f64>, Option<Instant>),
) -> Option<Dot> {
    let (from, to) = path(scene, ends.0, ends.1)?;
    let flight = match ends {
        (End::Node(from), End::Node(to)) => sent_at.map(|at| (from, to, at)),
        _ => None,
    };
    Some(Dot {
        ink,
        x: from.0 + (to.0 - from.0) * part,
        y: from.1 + (to.1 - from.1) * part,
        from,
        to,
        dead,
        flight,
    })
}

/// From rim to rim. The two directions keep a little to their right, so they do not collide.
fn path(scene: &Scene, from: End, to: End) -> Option<((f64, f64), (f64, f64))> {
    let end = |end: End| match end {
        // From the middle of its upper edge.
        End::App(n) => {
            let program = scene.programs.iter().find(|(of, ..)| *of == n);
            program.map(|(_, x, _)| (*x, scene.frame_of(n).foot.0 - 24.0, 2.0))
        }
        End::Node(h) => scene.node(h).map(|n| {
            let (dx, dy) = shift(scene, h);
            (n.place.x + dx, n.place.y + dy, n.place.r)
        }),
    };
    let ((x1, y1, r1), (x2, y2, r2)) = (end(from)?, end(to)?);
    if let Some(apart) = scene.apart.as_ref().filter(|apart| apart.has_machines)
        && let (End::Node(a), End::Node(b)) = (from, to)
        && apart.has(a)
        && apart.has(b)
    {
        // What left its process lies in the operating system first.
        let machine = if a == apart.from.host { apart.from } else { apart.to };
        return Some((machine.outbox(), (x2 + (x1 - x2).signum() * r2, y2)));
    }
    let (dx, dy) = (x2 - x1, y2 - y1);
    let length = dx.hypot(dy).max(1.0);
    let (ux, uy) = (dx / length, dy / length);
    let (side_x, side_y) = (-uy * 4.0, ux * 4.0);
    Some((
        (x1 + ux * r1 + side_x, y1 + uy * r1 + side_y),
        (x2 - ux * r2 + side_x, y2 - uy * r2 + side_y),
    ))
}

/// Nodes on either side of a wall stand a little apart from it.
#[must_use]
pub fn shift(scene: &Scene, host: HostIdx) -> (f64, f64) {
    let side = scene.sides.get(usize::from(host.0)).copied().unwrap_or(0);
    let Some(node) = scene.node(host).filter(|_| side > 0) else { return (0.0, 0.0) };
    // Around one alone the band is enough; it would be pushed into its own replica.
    let alone = |side: &u8| scene.sides.iter().filter(|other| *other == side).count() == 1;
    if scene.sides.iter().any(alone) {
        return (0.0, 0.0);
    }
    let mates: Vec<_> = scene
        .nodes
        .iter()
        .zip(&scene.sides)
        .filter(|(_, s)| **s == side)
        .map(|(n, _)| n.place)
        .collect();
    let count = mates.iter().map(|_| 1.0).sum::<f64>();
    let x = mates.iter().map(|p| p.x).sum::<f64>() / count - scene.frame.centre.0;
    let y = mates.iter().map(|p| p.y).sum::<f64>() / count - scene.frame.centre.1;
    let length = x.hypot(y);
    if length < 1.0 {
        return (16.0 * node.place.angle.cos(), 16.0 * node.place.angle.sin());
    }
    (x / length * 16.0, y / length * 16.0)
}

/// How far along its way a message gets that does not arrive.
fn death_place(scene: &Scene, from: End, to: End) -> f64 {
    let (End::Node(a), End::Node(b)) = (from, to) else { return 0.9 };
    if scene.apart.is_some_and(|apart| apart.has(a) && apart.has(b)) {
        // Without power nothing leaves the machine. Otherwise it gets as far as the wire is whole.
        let has_power = scene.node(a).is_some_and(|node| node.up);
        let way = path(scene, from, to).filter(|_| has_power);
        let middle = scene.frame.size.0 / 2.0;
        return way.map_or(0.0, |((from, _), (to, _))| (middle - from) / (to - from));
    }
    let side = |h: HostIdx| scene.sides.get(usize::from(h.0)).copied().unwrap_or(0);
    match (side(a) == side(b), scene.cuts.contains(&(a, b))) {
        // Short of the scissors.
        (true, true) => 0.3,
        (true, false) => 0.94,
        (false, _) => 0.5,
    }
}

fn micros(us: u64) -> f64 {
    // Flights last seconds at most: no precision is lost.
    #[expect(clippy::cast_precision_loss, reason = "a length of time for drawing")]
    let ms = us as f64 / 1000.0;
    ms
}
