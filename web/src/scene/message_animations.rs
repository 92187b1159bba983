//! Messages on the screen: when each is drawn, and where.
//!
//! A real flight may be shorter than a frame. On the screen it lasts at least 90 ms, so the eye
//! can follow; what the core decided is never reordered by that, only drawn a little later.

use std::collections::VecDeque;

use slotscope_core::{
    sim::{ClientEvent, Flight, FlightKind, HostIdx, Record, What},
    time::Instant,
};

use super::{Scene, frame::APP_HALF_HEIGHT};
use crate::source::history::{Hop, HopEnd};

/// A flight is never shorter than this on the screen.
const SHORTEST_MS: f64 = 90.0;
/// The limit of heartbeats drawn per second of screen time, as a factor of the squared number of
/// servers. So a larger cluster looks busier.
const HEARTBEAT_RATE_FACTOR: usize = 2;
/// How long the marker of a lost message stays visible.
const FADE_MS: f64 = 1000.0;
/// The interval between two animated attempts to connect to a closed port.
const RETRY_MS: f64 = 900.0;
/// The maximum number of simultaneous animations.
const ANIMATIONS_MAX: usize = 400;

/// Whether a message is a protocol event, as opposed to a heartbeat or replication traffic.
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

/// The short label of a message. Replication traffic has none.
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

/// The kind of message that a dot represents.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum DotKind {
    /// An application's command on its way to a node.
    Request,
    /// A successful reply.
    Ack,
    /// An error reply or a timeout.
    Refusal,
    /// A message between nodes.
    Message(FlightKind),
}

/// An end of a path.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Endpoint {
    /// A machine.
    Node(HostIdx),
    /// An application, by its number.
    App(u16),
}

#[derive(Clone, Copy, Debug)]
struct Animation {
    kind: DotKind,
    from: Endpoint,
    to: Endpoint,
    start_ms: f64,
    duration_ms: f64,
    is_lost: bool,
    /// Whether it is a connection attempt that ends at a closed port.
    is_refused: bool,
    /// For a message between servers, the simulated time at which it was sent.
    sent_at: Option<Instant>,
}

/// A message at its position in the current frame.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Dot {
    /// The kind of message.
    pub kind: DotKind,
    /// The x coordinate.
    pub x: f64,
    /// The y coordinate.
    pub y: f64,
    /// The start of its path.
    pub from: (f64, f64),
    /// The end of its path.
    pub to: (f64, f64),
    /// If it was lost here, the opacity of its marker, which fades from 1 to 0.
    pub lost_opacity: Option<f64>,
    /// For a message between servers, the sender, the receiver and the send time.
    pub flight: Option<(HostIdx, HostIdx, Instant)>,
}

/// The running animations.
#[derive(Debug, Default)]
pub struct MessageAnimations {
    animations: Vec<Animation>,
    recent_heartbeats: VecDeque<f64>,
    /// Heartbeats so far, drawn or not.
    heartbeat_count: usize,
    /// The number of servers, as inferred from heartbeats.
    servers: usize,
}

impl MessageAnimations {
    /// Removes all animations.
    pub fn clear(&mut self) {
        self.animations.clear();
        self.recent_heartbeats.clear();
        self.servers = 0;
    }

    /// Delays all animations by the screen time for which the world was paused.
    pub fn delay(&mut self, ms: f64) {
        self.animations.iter_mut().for_each(|animation| animation.start_ms += ms);
    }

    /// Animates the messages that were sent since the last frame, or were in flight when playback
    /// began. `speed` is world time per screen time.
    pub fn add_messages(&mut self, hops: &[Hop], now: Instant, screen_ms: f64, speed: f64) {
        while self.recent_heartbeats.front().is_some_and(|t| *t < screen_ms - 1000.0) {
            self.recent_heartbeats.pop_front();
        }
        for hop in hops {
            let heartbeat = matches!(hop.kind, FlightKind::Ping | FlightKind::Pong);
            let carrying = hop.end.is_some_and(|(.., how)| how != HopEnd::Delivered);
            if heartbeat {
                self.recent_heartbeats.push_back(screen_ms);
                self.heartbeat_count += 1;
                self.servers = self.servers.max(usize::from(hop.from.0.max(hop.to.0)) + 1);
                // Above the limit, draw only a sample, which still looks busy.
                let one_in = self
                    .recent_heartbeats
                    .len()
                    .div_ceil(HEARTBEAT_RATE_FACTOR * self.servers * self.servers);
                if !self.heartbeat_count.is_multiple_of(one_in) && !carrying {
                    continue;
                }
            }
            let real = hop.arrives_at.as_micros().saturating_sub(hop.sent_at.as_micros());
            let duration_ms = (micros_to_ms(real) / speed).max(SHORTEST_MS);
            // A message that was already in flight continues from its position.
            let elapsed = now.as_micros().saturating_sub(hop.sent_at.as_micros());
            let progress =
                if elapsed < real { micros_to_ms(elapsed) / micros_to_ms(real) } else { 0.0 };
            self.add(Animation {
                kind: DotKind::Message(hop.kind),
                from: Endpoint::Node(hop.from),
                to: Endpoint::Node(hop.to),
                start_ms: screen_ms - duration_ms * progress,
                duration_ms,
                is_lost: hop.end.is_some_and(|(.., how)| how == HopEnd::Lost),
                is_refused: false,
                sent_at: Some(hop.sent_at),
            });
        }
    }

    /// Animates an attempt to connect to a closed port, unless one is still running.
    pub fn add_refused_connection(&mut self, from: HostIdx, to: HostIdx, screen_ms: f64) {
        let (from, to) = (Endpoint::Node(from), Endpoint::Node(to));
        let is_same = |animation: &Animation| {
            animation.is_refused && (animation.from, animation.to) == (from, to)
        };
        if self
            .animations
            .iter()
            .any(|animation| is_same(animation) && screen_ms < animation.start_ms + RETRY_MS)
        {
            return;
        }
        let kind = DotKind::Message(FlightKind::Meet);
        let (start_ms, duration_ms) = (screen_ms, RETRY_MS * 0.8);
        self.add(Animation {
            kind,
            from,
            to,
            start_ms,
            duration_ms,
            is_lost: true,
            is_refused: true,
            sent_at: None,
        });
    }

    /// Animates the commands that applications sent since the last frame.
    pub fn add_requests(&mut self, records: &[Record], screen_ms: f64, fast: bool) {
        if fast {
            return;
        }
        for record in records {
            let What::Client { event, client } = &record.what else { continue };
            let app = Endpoint::App(*client);
            let (kind, from, to) = match event {
                ClientEvent::Sent { to, .. } => (DotKind::Request, app, Endpoint::Node(*to)),
                ClientEvent::Moved { to, .. } => (DotKind::Request, app, Endpoint::Node(*to)),
                ClientEvent::Acked { .. }
                | ClientEvent::Copied { .. }
                | ClientEvent::Error { .. }
                | ClientEvent::LostWrite { .. }
                | ClientEvent::Stale { .. }
                | ClientEvent::MapLoaded(_) => continue,
            };
            let (start_ms, duration_ms) = (screen_ms, 260.0);
            let (is_lost, is_refused) = (false, false);
            self.add(Animation {
                kind,
                from,
                to,
                start_ms,
                duration_ms,
                is_lost,
                is_refused,
                sent_at: None,
            });
        }
    }

    fn add(&mut self, animation: Animation) {
        if self.animations.len() < ANIMATIONS_MAX {
            self.animations.push(animation);
        }
    }

    /// Removes the finished animations.
    pub fn remove_finished(&mut self, screen_ms: f64) {
        self.animations.retain(|s| {
            screen_ms < s.start_ms + s.duration_ms + if s.is_lost { FADE_MS } else { 0.0 }
        });
    }

    /// Whether no animation is running.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.animations.is_empty()
    }

    /// The dots at this screen time, sorted by kind.
    #[must_use]
    pub fn dots(&self, scene: &Scene, screen_ms: f64) -> Vec<Dot> {
        let mut dots: Vec<Dot> = self
            .animations
            .iter()
            .filter_map(|s| {
                let progress = (screen_ms - s.start_ms) / s.duration_ms;
                // A lost message ends at the partition, or just before a dead host.
                let last = match (s.is_lost, s.is_refused) {
                    (false, _) => 1.0,
                    (true, true) => 0.96,
                    (true, false) => loss_point(scene, s.from, s.to),
                };
                let dead = s.is_lost && progress >= last;
                let opacity = (s.start_ms + s.duration_ms + FADE_MS - screen_ms) / FADE_MS;
                let progress = progress.clamp(0.0, last);
                dot(scene, s.kind, (s.from, s.to), progress, (dead.then_some(opacity), s.sent_at))
            })
            .collect();
        dots.sort_by_key(|d| d.kind);
        dots
    }
}

/// The dots of a paused world, at their exact positions.
#[must_use]
pub fn paused_dots(scene: &Scene, flights: &[Flight], now: Instant) -> Vec<Dot> {
    let mut dots: Vec<Dot> = flights
        .iter()
        // Omit overdue messages, which a cut link is holding back.
        .filter(|f| f.arrives_at >= now)
        .filter_map(|f| {
            let whole = f.arrives_at.as_micros().saturating_sub(f.sent_at.as_micros()).max(1);
            let elapsed = now.as_micros().saturating_sub(f.sent_at.as_micros());
            let progress = (micros_to_ms(elapsed) / micros_to_ms(whole)).clamp(0.0, 1.0);
            let ends = (Endpoint::Node(f.from), Endpoint::Node(f.to));
            dot(scene, DotKind::Message(f.kind), ends, progress, (None, Some(f.sent_at)))
        })
        .collect();
    dots.sort_by_key(|d| d.kind);
    dots
}

fn dot(
    scene: &Scene,
    kind: DotKind,
    ends: (Endpoint, Endpoint),
    progress: f64,
    (dead, sent_at): (Option<f64>, Option<Instant>),
) -> Option<Dot> {
    let (from, to) = path(scene, ends.0, ends.1)?;
    let flight = match ends {
        (Endpoint::Node(from), Endpoint::Node(to)) => sent_at.map(|at| (from, to, at)),
        _ => None,
    };
    Some(Dot {
        kind,
        x: from.0 + (to.0 - from.0) * progress,
        y: from.1 + (to.1 - from.1) * progress,
        from,
        to,
        lost_opacity: dead,
        flight,
    })
}

/// The path between the edges of two glyphs. Each direction keeps to its right, so that they do not
/// overlap.
fn path(scene: &Scene, from: Endpoint, to: Endpoint) -> Option<((f64, f64), (f64, f64))> {
    let end = |end: Endpoint| match end {
        // From the point of its upper edge that is nearest to the server.
        Endpoint::App(n) => {
            let (_, x, width) = scene.apps.iter().find(|(of, ..)| *of == n)?;
            let ((Endpoint::Node(host), _) | (_, Endpoint::Node(host))) = (from, to) else {
                return None;
            };
            let reach = (width / 2.0 - APP_HALF_HEIGHT).max(0.0);
            let x = scene.node(host)?.position.x.clamp(x - reach, x + reach);
            Some((x, scene.frame_of(n).app_row.0 - APP_HALF_HEIGHT, 2.0))
        }
        Endpoint::Node(h) => scene
            .node(h)
            .filter(|n| n.is_shown())
            .map(|n| (n.position.x, n.position.y, n.position.r)),
    };
    let ((x1, y1, r1), (x2, y2, r2)) = (end(from)?, end(to)?);
    if let Some(apart) = scene.two_machines.as_ref().filter(|apart| apart.has_machines)
        && let (Endpoint::Node(a), Endpoint::Node(b)) = (from, to)
        && apart.contains(a)
        && apart.contains(b)
    {
        // A sent message starts in the operating system's buffer.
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

/// The fraction of its path that a lost message travels.
fn loss_point(scene: &Scene, from: Endpoint, to: Endpoint) -> f64 {
    let (Endpoint::Node(a), Endpoint::Node(b)) = (from, to) else { return 0.9 };
    if scene.two_machines.is_some_and(|apart| apart.contains(a) && apart.contains(b)) {
        // Without power, nothing leaves the machine. Otherwise the message gets as far as the cut.
        let has_power = scene.node(a).is_some_and(|node| node.up);
        let way = path(scene, from, to).filter(|_| has_power);
        let middle = scene.frame.size.0 / 2.0;
        return way.map_or(0.0, |((from, _), (to, _))| (middle - from) / (to - from));
    }
    let side = |h: HostIdx| scene.sides.get(usize::from(h.0)).copied().unwrap_or(0);
    match (side(a) == side(b), scene.cuts.contains(&(a, b))) {
        // Stop before the scissors symbol.
        (true, true) => 0.3,
        (true, false) => 0.94,
        (false, _) => 0.5,
    }
}

fn micros_to_ms(us: u64) -> f64 {
    // Flights last seconds at most: no precision is lost.
    #[expect(clippy::cast_precision_loss, reason = "a length of time for drawing")]
    let ms = us as f64 / 1000.0;
    ms
}
