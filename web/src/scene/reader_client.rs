//! The reader's client at the bottom of the stage, and the paths of its commands and replies.
//! Servers do not forward commands, so no path leads from one server to another.

use super::{CommandExchange, Device, Frame, Rect, Scene};

/// The maximum number of commands that are drawn individually. More are only counted.
pub const ARROWS_MAX: usize = 3;
/// The offset from a server's centre at which a command arrives. The reply leaves on the other
/// side.
pub const SIDE_OFFSET: f64 = 14.0;
/// The maximum length of a moving label, in characters.
const LABEL_CHARS_MAX: usize = 22;

/// A command or reply in flight.
#[derive(Clone, Debug, PartialEq)]
pub struct Packet {
    /// Its centre.
    pub at: (f64, f64),
    /// Its label; empty if there are too many to read.
    pub text: String,
    /// Whether it is a reply.
    pub is_reply: bool,
}

/// The box of the client.
#[must_use]
pub fn client_box(frame: &Frame) -> Rect {
    let (width, height, lift) = match frame.device {
        Device::Projector => (480.0, 76.0, 4.0),
        Device::Desk if frame.is_tall() => (360.0, 76.0, 24.0),
        Device::Desk | Device::Phone => (340.0, 52.0, 4.0),
    };
    Rect::new((frame.centre.0 - width / 2.0, frame.size.1 - height - lift), (width, height))
}

/// The x coordinate at which a command leaves the client for a server at `x`.
#[must_use]
pub fn exit_x((left, width): (f64, f64), x: f64) -> f64 {
    x.clamp(left + 20.0, left + width - 20.0)
}

/// The packet of a command or reply that has travelled this fraction of its path.
#[must_use]
pub fn packet_at(
    scene: &Scene,
    (exchange, is_reply, progress): (&CommandExchange, bool, f64),
    is_busy: bool,
) -> Option<Packet> {
    let node = scene.node(exchange.host).filter(|node| node.is_shown())?;
    let Rect { x: left, y: top, width, .. } = client_box(&scene.frame);
    let (x, y) = node.position.centre();
    let server_end = if is_busy {
        (x, y)
    } else {
        (x + if is_reply { -SIDE_OFFSET } else { SIDE_OFFSET }, y + node.position.r + 8.0)
    };
    let client_x = if is_busy { left + width / 2.0 } else { exit_x((left, width), server_end.0) };
    // Ease in and out, so that the label can be read at both ends.
    let eased = progress * progress * (3.0 - 2.0 * progress);
    let fraction = if is_reply { 1.0 - eased } else { eased };
    let at =
        (client_x + (server_end.0 - client_x) * fraction, top + (server_end.1 - top) * fraction);
    let text = match (is_busy, is_reply) {
        (true, _) => String::new(),
        (false, false) => truncate(&exchange.args.join(" ")),
        (false, true) => truncate(&reply_label(exchange.answer.as_deref()?)),
    };
    Some(Packet { at, text, is_reply })
}

/// Shortens a reply for its label. The full address of a redirection is shown beside the server
/// afterwards.
fn reply_label(answer: &str) -> String {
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

fn truncate(text: &str) -> String {
    if text.chars().count() <= LABEL_CHARS_MAX {
        return text.into();
    }
    text.chars().take(LABEL_CHARS_MAX - 1).chain(['…']).collect()
}
