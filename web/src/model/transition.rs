//! The animation from one stop of a lesson to the next: a mapping from screen time to simulated
//! time.
//!
//! Half a minute of waiting may lead to a vote that takes 50 ms, and the vote is what matters. So
//! decisions get most of the screen time, however short they are.
//!
//! A request of the reader's client and its reply take no simulated time. The simulation is paused
//! while they are animated.

use slotscope_core::{
    sim::{FlightKind, Record, What, World},
    time::Instant,
};
use slotscope_tutorial::{Layer, Stop};

use crate::{
    scene::{
        CommandExchange,
        two_machines::{Ends, payload_label},
        visible_layers::command_exchanges,
    },
    source::picture::host,
};

/// The share of the screen time that decisions get.
const DECISION_SHARE: f64 = 0.7;
/// Decisions that are closer than this are merged.
const MERGE_GAP_MS: u64 = 50;
/// The screen time of one request or reply.
const REQUEST_MS: f64 = 900.0;
/// The maximum screen time of all requests and replies together.
const REQUESTS_MAX_MS: f64 = 4000.0;
/// The minimum share of the screen time that requests leave to the simulation.
const SIMULATION_SHARE_MIN: f64 = 0.3;
/// How long a command and its reply are shown before the next one.
const COMMAND_MS: f64 = 600.0;
/// The maximum for all commands together.
const COMMANDS_MAX_MS: f64 = 4000.0;
/// A shorter span that contains commands contains nothing else worth showing.
const COMMANDS_ONLY_MS: u64 = 60;
/// No message arrives within a shorter span, so there is nothing to show.
const FLIGHT_MS: u64 = 5;

/// A part of the animation with a constant speed.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Segment {
    to: Instant,
    duration_ms: f64,
    /// The request or reply that is animated while the simulation is paused.
    request: Option<RequestAnimation>,
}

/// The animation of a request of the reader's client, or of its reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RequestAnimation {
    /// The index of the command.
    pub command: usize,
    /// Whether this is the reply.
    pub is_reply: bool,
}

/// An animation between two stops.
#[derive(Clone, Debug, PartialEq)]
pub struct Transition {
    /// The stop that it leads to.
    pub(super) stop: usize,
    pub(super) from: Instant,
    pub(super) to: Instant,
    pub(super) duration_ms: f64,
    pub(super) elapsed_ms: f64,
    segments: Vec<Segment>,
    /// The commands that are sent during it.
    commands: Vec<CommandExchange>,
}

impl Transition {
    /// Plans the animation to a stop. The lesson sets its length, and the visible layers decide
    /// what gets the time.
    pub(super) fn to_stop(at: usize, stop: &Stop, world: &World, shown: &[&Layer]) -> Self {
        // Requests are animated only if the reader's client is visible.
        let shows_requests = shown.contains(&&Layer::You);
        let nodes = &world.plan().nodes;
        let host = |port| nodes.iter().position(|node| node.port == port).map(host);
        let pair = shown.iter().find_map(|layer| match layer {
            Layer::Between(from, to) => host(*from).zip(host(*to)),
            _ => None,
        });
        // The run has already been computed, so its records say where to slow down.
        let records = world.records(0);
        let mut typed = command_exchanges(records, stop.from);
        typed.retain(|command| command.asked_at <= stop.at);
        let shows_requests = shows_requests && typed.iter().any(|command| !command.is_admin());
        let simulated_ms = stop.at.ms_since(stop.from);
        let is_instant = !shows_requests
            && simulated_ms < if typed.is_empty() { FLIGHT_MS } else { COMMANDS_ONLY_MS };
        let lasts_ms = if is_instant {
            let count = u32::try_from(typed.len().max(1)).unwrap_or(u32::MAX);
            (f64::from(count) * COMMAND_MS).min(COMMANDS_MAX_MS)
        } else {
            #[expect(clippy::cast_precision_loss, reason = "a few seconds")]
            let over = stop.animation_ms as f64;
            over
        };
        let typed = if shows_requests { typed } else { Vec::new() };
        let moments = moments(records, (stop.from, stop.at), pair);
        Self::new(at, (stop.from, stop.at), lasts_ms, moments, typed)
    }

    /// Gives most of the screen time to `moments`, and inserts a pause for each request and reply.
    fn new(
        stop: usize,
        (from, to): (Instant, Instant),
        lasts_ms: f64,
        mut moments: Vec<(Instant, Instant)>,
        talks: Vec<CommandExchange>,
    ) -> Self {
        let requests = requests(&talks, from, to);
        let (each_ms, rest_ms) = split_screen_time(requests.len(), lasts_ms, to.ms_since(from));
        let matters: f64 = moments.iter().map(|(begins, ends)| as_ms(*begins, *ends)).sum();
        let whole = as_ms(from, to);
        if matters >= whole * DECISION_SHARE {
            moments.clear();
        }
        // Screen time per simulated time, during those moments and between them.
        let (slow, quick) = if moments.is_empty() {
            (rest_ms / whole, rest_ms / whole)
        } else {
            (
                rest_ms * DECISION_SHARE / matters,
                rest_ms * (1.0 - DECISION_SHARE) / (whole - matters),
            )
        };
        let (mut at, mut segments) = (from, Vec::new());
        let mut requests = requests.into_iter().peekable();
        let parts = moments.into_iter().flat_map(|(begins, ends)| [(begins, quick), (ends, slow)]);
        for (to, pace) in parts.chain([(to, quick)]) {
            let go = |at: &mut Instant, to: Instant, segments: &mut Vec<Segment>| {
                if *at < to {
                    segments.push(Segment {
                        to,
                        duration_ms: as_ms(*at, to) * pace,
                        request: None,
                    });
                    *at = to;
                }
            };
            while let Some((when, request)) = requests.next_if(|(when, _)| *when <= to) {
                go(&mut at, when, &mut segments);
                segments.push(Segment { to: at, duration_ms: each_ms, request: Some(request) });
            }
            go(&mut at, to, &mut segments);
        }
        let lasts_ms = segments.iter().map(|segment| segment.duration_ms).sum();
        Self { stop, from, to, duration_ms: lasts_ms, elapsed_ms: 0.0, segments, commands: talks }
    }

    /// The current segment: its index, its start, and its elapsed screen time.
    fn segment(&self) -> Option<(usize, Instant, f64)> {
        let (mut from, mut gone_ms) = (self.from, self.elapsed_ms);
        let last = self.segments.len().checked_sub(1)?;
        for (at, segment) in self.segments[..last].iter().enumerate() {
            if gone_ms < segment.duration_ms {
                return Some((at, from, gone_ms));
            }
            (from, gone_ms) = (segment.to, gone_ms - segment.duration_ms);
        }
        Some((last, from, gone_ms))
    }

    /// Simulated time per screen time. During a pause, this is the speed after it.
    #[must_use]
    pub fn speed(&self) -> f64 {
        let Some((now, ..)) = self.segment() else { return 1.0 };
        let pace = |at: usize| {
            let from = at.checked_sub(1).map_or(self.from, |before| self.segments[before].to);
            let segment = &self.segments[at];
            (from < segment.to).then(|| as_ms(from, segment.to) / segment.duration_ms)
        };
        (now..self.segments.len())
            .find_map(pace)
            .or_else(|| (0..now).rev().find_map(pace))
            .unwrap_or(1.0)
    }

    /// The current simulated time.
    #[must_use]
    pub fn at(&self) -> Instant {
        let Some((at, from, gone_ms)) =
            self.segment().filter(|_| self.elapsed_ms < self.duration_ms)
        else {
            return self.to;
        };
        let segment = &self.segments[at];
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a part of it")]
        let gone_us =
            (as_ms(from, segment.to) * 1000.0 * gone_ms / segment.duration_ms).round() as u64;
        Instant::from_micros(from.as_micros() + gone_us).min(self.to)
    }

    /// The command that is being animated, whether it is at its reply, and the progress from 0 to
    /// 1.
    #[must_use]
    pub fn current_request(&self) -> Option<(&CommandExchange, bool, f64)> {
        let (at, _, gone_ms) = self.segment().filter(|_| self.elapsed_ms < self.duration_ms)?;
        let segment = &self.segments[at];
        let request = segment.request?;
        Some((
            self.commands.get(request.command)?,
            request.is_reply,
            (gone_ms / segment.duration_ms).clamp(0.0, 1.0),
        ))
    }

    /// Whether there are too many requests to read them while they move.
    #[must_use]
    pub fn is_crowded(&self) -> bool {
        self.segments.iter().filter(|segment| segment.request.is_some()).count() > 6
    }

    /// Removes the commands and replies whose animation has not finished yet.
    pub(super) fn hide_pending(&self, talks: &mut Vec<CommandExchange>) {
        let Some((now, ..)) = self.segment() else { return };
        let ahead = |is_reply: bool| {
            let mut ahead = self.segments[now..].iter().filter_map(|segment| segment.request);
            ahead
                .find(|request| request.is_reply == is_reply)
                .map_or(usize::MAX, |request| request.command)
        };
        talks.truncate(ahead(false));
        for command in talks.iter_mut().skip(ahead(true)) {
            (command.answer, command.answered_at) = (None, None);
        }
    }

    /// The send time of the last request whose reply has been animated.
    pub(super) fn last_reply(&self) -> Option<Instant> {
        let (now, ..) = self.segment()?;
        let mut past = self.segments[..now].iter().rev().filter_map(|segment| segment.request);
        let request = past.find(|request| request.is_reply)?;
        self.commands.get(request.command).map(|command| command.asked_at)
    }
}

/// The simulated time of each request and reply. A request is animated just before the server
/// receives it.
fn requests(
    talks: &[CommandExchange],
    from: Instant,
    to: Instant,
) -> Vec<(Instant, RequestAnimation)> {
    let mut requests = Vec::new();
    let mut last = from;
    for (command, request) in talks.iter().enumerate().filter(|(_, command)| !command.is_admin()) {
        let before = Instant::from_micros(request.asked_at.as_micros().saturating_sub(1));
        let parts = [(Some(before), false), (request.answered_at, true)];
        for (at, is_reply) in parts.into_iter().filter_map(|(at, is_reply)| Some((at?, is_reply))) {
            last = last.max(at).min(to);
            requests.push((last, RequestAnimation { command, is_reply }));
        }
    }
    requests
}

/// The screen time of each request or reply, and the screen time left for the simulation.
fn split_screen_time(requests: usize, lasts_ms: f64, simulated_ms: u64) -> (f64, f64) {
    if requests == 0 {
        return (0.0, lasts_ms);
    }
    let count = f64::from(u32::try_from(requests).unwrap_or(u32::MAX));
    let each_ms = REQUEST_MS.min(REQUESTS_MAX_MS / count);
    let rest_ms = if simulated_ms < FLIGHT_MS {
        1.0
    } else {
        (lasts_ms - each_ms * count).max(lasts_ms * SIMULATION_SHARE_MIN)
    };
    (each_ms, rest_ms)
}

/// The spans in which votes, FAIL or UPDATE messages are in flight. If only a pair of servers is
/// shown: the spans in which a write is replicated between them.
fn moments(
    records: &[Record],
    (from, to): (Instant, Instant),
    pair: Option<Ends>,
) -> Vec<(Instant, Instant)> {
    let mut moments: Vec<(Instant, Instant)> = Vec::new();
    for record in records.iter().take_while(|record| record.at < to) {
        let What::Sent(flight) = &record.what else { continue };
        let matters = match pair {
            None => flight.sent_at >= from && is_decision(flight.kind),
            Some(pair) => {
                let ends = (flight.from, flight.to);
                flight.kind == FlightKind::Replication
                    && flight.arrives_at > from
                    && payload_label(records, pair, ends, flight.sent_at).is_some()
            }
        };
        if !matters {
            continue;
        }
        let (leaves, lands) = (flight.sent_at.max(from), flight.arrives_at.min(to));
        match moments.last_mut() {
            Some(last) if leaves.ms_since(last.1) < MERGE_GAP_MS => last.1 = last.1.max(lands),
            _ => moments.push((leaves, lands)),
        }
    }
    moments
}

const fn is_decision(kind: FlightKind) -> bool {
    use FlightKind::{AuthAck, AuthRequest, Fail, Update};
    matches!(kind, AuthRequest | AuthAck | Fail | Update)
}

fn as_ms(from: Instant, to: Instant) -> f64 {
    #[expect(clippy::cast_precision_loss, reason = "a length of time for drawing")]
    let us = to.as_micros().saturating_sub(from.as_micros()) as f64;
    us / 1000.0
}

#[cfg(test)]
mod tests {
    use slotscope_core::sim::{Flight, HostIdx};
    use slotscope_tutorial::Press;

    use super::*;
    use crate::model::{
        LessonMsg, Msg, Page,
        tests::{at_lesson, play, press, screen},
    };

    fn ms(ms: u64) -> Instant {
        Instant::from_millis(ms)
    }

    /// The vote takes 56 ms of simulated time, and is the subject of the lesson.
    #[test]
    fn votes_can_be_watched() {
        let mut page = at_lesson("09", None);
        page.settings.reduced_motion = true;
        let button = || Press::Button(0, Vec::new());
        for input in [button(), button(), Press::Next, Press::Answer(0), Press::Next] {
            press(&mut page, input);
        }
        page.settings.reduced_motion = false;
        assert_eq!(screen(&page), "votes");
        press(&mut page, Press::Answer(1));
        play(&mut page, 3);
        assert!(page.lesson.transition.is_some());
        play(&mut page, 2);
        assert!(page.lesson.transition.is_none());
    }

    /// The client learns a slot's owner only when MOVED has arrived, and then follows the
    /// redirection.
    #[test]
    fn a_moved_redirection_is_animated() {
        let mut page = at_lesson("04", None);
        press(&mut page, Press::Next);
        press(&mut page, Press::Answer(2));
        let known_ranges = |page: &Page| page.staging.client.as_ref().unwrap().map.ranges().len();
        let mut seen = Vec::new();
        while page.lesson.transition.is_some() {
            play_ms(&mut page, 50);
            let Some(parcel) = page.client_packet() else { continue };
            let known = (parcel.text, page.run.details.exchanges.len(), known_ranges(&page));
            if seen.last() != Some(&known) {
                seen.push(known);
            }
        }
        let known = |text: &str, talks, known_ranges| (text.to_owned(), talks, known_ranges);
        let expected = [known("SET foo bar", 0, 0), known("MOVED 12182 → 7002", 1, 0)];
        assert_eq!(seen, expected);
        assert_eq!(known_ranges(&page), 1);
        // The client knows only one slot, so another key is redirected too. Both attempts are
        // animated.
        press(&mut page, Press::Button(0, Vec::new()));
        page.update(Msg::Lesson(LessonMsg::SkipAnimation));
        press(&mut page, Press::Next);
        press(&mut page, Press::Answer(1));
        let mut seen: Vec<String> = Vec::new();
        while page.lesson.transition.is_some() {
            play_ms(&mut page, 50);
            let Some(parcel) = page.client_packet() else { continue };
            if seen.last() != Some(&parcel.text) {
                seen.push(parcel.text);
            }
        }
        assert_eq!(seen, ["SET hello world", "MOVED 866 → 7000", "SET hello world", "OK"]);
    }

    /// Runs frames for this much screen time.
    fn play_ms(page: &mut Page, ms: u32) {
        for _ in 0..ms / 10 {
            page.frame(0.0, 10.0, 200.0, || true);
        }
    }

    /// Two votes of fifty milliseconds, twenty seconds apart: each can be watched.
    #[test]
    fn decisions_get_most_of_the_screen_time() {
        let sent = |at_ms: u64, kind| Record {
            seq: 0,
            at: ms(at_ms),
            host: None,
            cause: None,
            what: What::Sent(Flight {
                id: 0,
                from: HostIdx(0),
                to: HostIdx(1),
                kind,
                sent_at: ms(at_ms),
                arrives_at: ms(at_ms + 25),
            }),
        };
        let records = [
            sent(1000, FlightKind::AuthRequest),
            sent(1025, FlightKind::AuthAck),
            sent(9000, FlightKind::Ping),
            sent(21_000, FlightKind::AuthRequest),
            sent(21_025, FlightKind::AuthAck),
        ];
        let way = (ms(0), ms(22_000));
        let mut motion = Transition::new(0, way, 4000.0, moments(&records, way, None), Vec::new());
        let mut watched = 0;
        for frame in 0..=400 {
            motion.elapsed_ms = f64::from(frame) * 10.0;
            let at = motion.at();
            watched += u32::from((ms(1000)..ms(1050)).contains(&at));
            // The speed is positive even at the end, so that messages sent then still move.
            assert!(motion.speed() > 0.0);
        }
        assert!((135..=145).contains(&watched), "{watched}");
        assert_eq!(motion.at(), ms(22_000));
    }
}
