//! The space-time strip: a lane for each node, messages as slanting lines.

use slotscope_core::{
    sim::{Action, FlightKind, HostIdx, What},
    time::Instant,
};

use super::message_animations::is_foreground;
use crate::source::history::{History, HopEnd, Mark};

/// The maximum number of lines. The newest are drawn.
const LINES_MAX: usize = 240;

/// A message on the strip; `x` in thousandths of the window.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessageLine {
    /// The message type.
    pub kind: FlightKind,
    /// The sender's lane.
    pub from: usize,
    /// The receiver's lane.
    pub to: usize,
    /// When it leaves.
    pub x1: i32,
    /// When it ends.
    pub x2: i32,
    /// Whether it was lost in transit.
    pub lost: bool,
    /// Whether it is sent after the present.
    pub ahead: bool,
}

/// A stretch of a lane during which its process was down or stopped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Downtime {
    /// The lane.
    pub lane: usize,
    /// The start.
    pub x1: i32,
    /// The end.
    pub x2: i32,
    /// Whether the process was frozen instead of dead.
    pub frozen: bool,
}

/// The strip at one moment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Strip {
    /// The present.
    pub now_x: i32,
    /// Messages.
    pub lines: Vec<MessageLine>,
    /// Down times.
    pub downtimes: Vec<Downtime>,
    /// Decisions.
    pub marks: Vec<(usize, i32, Mark)>,
}

/// Lays out the strip for `lanes` nodes and a time window in milliseconds.
#[must_use]
pub fn build(history: &History, now: Instant, lanes: usize, (from, to): (u64, u64)) -> Strip {
    let span = to - from;
    let (from, to) = (Instant::from_millis(from), Instant::from_millis(to));
    let x = |at: Instant| thousandth(at, from, span);
    let lane = |h: HostIdx| usize::from(h.0).min(lanes.saturating_sub(1));
    let hops = history.hops();
    let first = hops.partition_point(|h| h.sent_at < from.minus_ms(1000));
    let last = hops.partition_point(|h| h.sent_at <= to);
    let mut slants: Vec<MessageLine> = hops[first..last.max(first)]
        .iter()
        .rev()
        .filter(|hop| match hop.end {
            Some((_, _, HopEnd::CausedDecision)) => hop.kind != FlightKind::Replication,
            Some((_, _, HopEnd::Delivered | HopEnd::Lost)) | None => is_foreground(hop.kind),
        })
        .take(LINES_MAX)
        .map(|hop| MessageLine {
            kind: hop.kind,
            from: lane(hop.from),
            to: lane(hop.to),
            x1: x(hop.sent_at),
            x2: x(hop.end.map_or(hop.arrives_at, |(_, at, _)| at)),
            lost: hop.end.is_some_and(|(.., how)| how == HopEnd::Lost),
            ahead: hop.sent_at > now,
        })
        .collect();
    slants.reverse();
    let marks = history
        .marks()
        .iter()
        .filter(|m| m.at >= from && m.at <= to)
        .filter_map(|m| m.host.map(|h| (lane(h), x(m.at), *m)))
        .collect();
    Strip { now_x: x(now), lines: slants, downtimes: gaps(history, now, lanes, &x), marks }
}

pub(super) fn gaps(
    history: &History,
    now: Instant,
    lanes: usize,
    x: &dyn Fn(Instant) -> i32,
) -> Vec<Downtime> {
    let mut down: Vec<Option<(Instant, bool)>> = vec![None; lanes];
    let mut gaps = Vec::new();
    let mut close = |lane: usize, open: &mut Option<(Instant, bool)>, at: Instant| {
        if let Some((since, frozen)) = open.take() {
            gaps.push(Downtime { lane, x1: x(since).max(0), x2: x(at), frozen });
        }
    };
    for record in history.until(now) {
        let (host, state) = match &record.what {
            What::Process { up } => (record.host, (!*up).then_some(false)),
            What::Did(Action::Freeze(h)) => (Some(*h), Some(true)),
            What::Did(Action::Thaw(h)) => (Some(*h), None),
            What::Did(_)
            | What::Sent(_)
            | What::Arrived { .. }
            | What::Lost { .. }
            | What::Decided(_)
            | What::Log { .. }
            | What::Client { .. }
            | What::Answer(_)
            | What::Printed(_)
            | What::Ended { .. }
            | What::Violation(..) => continue,
        };
        let Some(lane) = host.map(|h| usize::from(h.0)) else { continue };
        let Some(open) = down.get_mut(lane) else { continue };
        close(lane, open, record.at);
        *open = state.map(|frozen| (record.at, frozen));
    }
    for (lane, open) in down.iter_mut().enumerate() {
        close(lane, open, now);
    }
    gaps.retain(|g| g.x2 > 0);
    gaps
}

/// Thousandths of the window since its beginning; may lie outside of it.
fn thousandth(at: Instant, from: Instant, span: u64) -> i32 {
    let us = i128::from(at.as_micros()) - i128::from(from.as_micros());
    i32::try_from(us / i128::from(span.max(1))).unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_strip_has_the_scale_of_the_timeline() {
        let now =
            |window| build(&History::default(), Instant::from_millis(15_000), 6, window).now_x;
        assert_eq!(now((0, 20_000)), 750);
        assert_eq!(now((10_000, 20_000)), 500);
    }
}
