//! The reader's own client at the foot of the stage, and the way of its questions: out to a server, and
//! back with the answer. Servers pass nothing on, so no way leads from one to another.

use super::{CommandExchange, Frame, Scene, message_animations};

/// Questions that are drawn one by one; of more only their number.
pub const ARROWS_MAX: usize = 3;
/// So far beside the middle of a server a question arrives, and the answer leaves at the other side.
pub const ASIDE: f64 = 14.0;
/// Letters of a question or an answer that can be read on the way.
const LETTERS_MAX: usize = 22;

/// Something that travels, with the place at which it is now.
#[derive(Clone, Debug, PartialEq)]
pub struct Packet {
    /// Its middle.
    pub at: (f64, f64),
    /// What it says; empty where there are too many to read.
    pub text: String,
    /// It is an answer.
    pub back: bool,
}

/// The box of the client: left, top, width, height.
#[must_use]
pub fn client(frame: &Frame, narrow: bool, on_wall: bool) -> (f64, f64, f64, f64) {
    let (high, wide, lift) = match (narrow, on_wall) {
        (true, _) => (52.0, 340.0, 4.0),
        (false, true) => (100.0, 480.0, 0.0),
        (false, false) => (84.0, 360.0, 40.0),
    };
    (frame.centre.0 - wide / 2.0, frame.foot.0 + 24.0 - high - lift, wide, high)
}

/// Where a question leaves the client for a server at `x`.
#[must_use]
pub fn door((left, wide): (f64, f64), x: f64) -> f64 {
    x.clamp(left + 20.0, left + wide - 20.0)
}

/// The place of a question or an answer of which this part of the way is over.
#[must_use]
pub fn parcel(
    scene: &Scene,
    (left, top, wide): (f64, f64, f64),
    (talk, back, part): (&CommandExchange, bool, f64),
    below: f64,
    is_busy: bool,
) -> Option<Packet> {
    let node = scene.node(talk.host)?;
    let (dx, dy) = message_animations::shift(scene, talk.host);
    let (x, y) = (node.place.x + dx, node.place.y + dy);
    let there = if is_busy {
        (x, y)
    } else {
        (x + if back { -ASIDE } else { ASIDE }, y + node.place.r + below)
    };
    let here = if is_busy { left + wide / 2.0 } else { door((left, wide), there.0) };
    // Slowly at both ends, where there is something to read.
    let eased = part * part * (3.0 - 2.0 * part);
    let gone = if back { 1.0 - eased } else { eased };
    let at = (here + (there.0 - here) * gone, top + (there.1 - top) * gone);
    let text = match (is_busy, back) {
        (true, _) => String::new(),
        (false, false) => cut(&talk.words.join(" ")),
        (false, true) => cut(&answer(talk.answer.as_deref()?)),
    };
    Some(Packet { at, text, back })
}

/// `MOVED 12182` is enough on the way; the address stands beside the server afterwards.
fn answer(answer: &str) -> String {
    let answer = answer.strip_prefix("(error) ").unwrap_or(answer);
    if answer.lines().count() > 1 {
        return "0–16383".into();
    }
    let redirects = answer.starts_with("MOVED ") || answer.starts_with("ASK ");
    match answer.rsplit_once(' ').filter(|_| redirects) {
        Some((front, address)) => {
            let port = address.rsplit_once(':').map_or(address, |(_, port)| port);
            format!("{front} → {port}")
        }
        None => answer.into(),
    }
}

fn cut(text: &str) -> String {
    if text.chars().count() <= LETTERS_MAX {
        return text.into();
    }
    text.chars().take(LETTERS_MAX - 1).chain(['…']).collect()
}
