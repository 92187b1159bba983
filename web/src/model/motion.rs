//! The way from one stop of a lesson to the next, as the screen shows it.
//!
//! Half a minute of waiting may lead to a vote of fifty milliseconds, and the vote is what there is to see. So
//! the moments in which somebody decides get most of the time on the screen, however short they are.
//!
//! A question of the reader's own client and its answer take no time at all in the world. While one of them
//! travels on the screen, the world stands.

use slotscope_core::{
    sim::{FlightKind, Record, What, World},
    time::Instant,
};
use slotscope_tutorial::{Layer, Stop};

use crate::{
    scene::{
        CommandExchange,
        staging::talks,
        two_machines::{Ends, load},
    },
    source::picture::host,
};

/// The part of the time on the screen that belongs to decisions.
const FOCUS: f64 = 0.7;
/// Decisions so close to each other are one moment.
const PAUSE_MS: u64 = 50;
/// A question travels so long, and so does its answer.
const TRAVELS_MS: f64 = 900.0;
/// All questions and answers of one way together travel no longer than this.
const TRAVEL_MAX_MS: f64 = 4000.0;
/// The least part of a stretch that is left to the world where questions travel.
const REST: f64 = 0.3;
/// A typed command and its answer are on the screen for so long before the next.
const TALK_MS: f64 = 600.0;
/// Many of them together take no longer than this.
const TALKS_MS: f64 = 4000.0;
/// Commands take no time in the world: a shorter stretch in which some were typed holds nothing else.
const TYPED_MS: u64 = 60;
/// No message arrives within so short a stretch: there is nothing to watch.
const FLIGHT_MS: u64 = 5;

/// A part of the way, at one speed.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Leg {
    to: Instant,
    lasts_ms: f64,
    /// The world stands, and this travels.
    travels: Option<RequestAnimation>,
}

/// A question of the reader's client on its way to a server, or the answer on its way back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RequestAnimation {
    /// Which of the commands that were typed on this way.
    pub talk: usize,
    /// It is the answer.
    pub back: bool,
}

/// A stretch of the run on its way over the screen.
#[derive(Clone, Debug, PartialEq)]
pub struct Motion {
    /// The stop that it leads to.
    pub(super) stop: usize,
    pub(super) from: Instant,
    pub(super) to: Instant,
    pub(super) lasts_ms: f64,
    pub(super) gone_ms: f64,
    legs: Vec<Leg>,
    /// What was typed on it.
    talks: Vec<CommandExchange>,
}

impl Motion {
    /// The way to this stop, as long as the lesson says, with time for what these layers show.
    pub(super) fn to(at: usize, stop: &Stop, world: &World, shown: &[&Layer]) -> Self {
        // Where the reader's client is shown, so are its questions on their way.
        let asks = shown.contains(&&Layer::You);
        let nodes = &world.plan().nodes;
        let host = |port| nodes.iter().position(|node| node.port == port).map(host);
        let pair = shown.iter().find_map(|layer| match layer {
            Layer::Between(from, to) => host(*from).zip(host(*to)),
            _ => None,
        });
        // The run is known already: what happens on the way says where to take time.
        let records = world.records(0);
        let mut typed = talks(records, stop.from);
        typed.retain(|talk| talk.asked_at <= stop.at);
        let asks = asks && typed.iter().any(|talk| !talk.is_admin());
        let passes = stop.at.ms_since(stop.from);
        let is_instant = !asks && passes < if typed.is_empty() { FLIGHT_MS } else { TYPED_MS };
        let lasts_ms = if is_instant {
            let count = u32::try_from(typed.len().max(1)).unwrap_or(u32::MAX);
            (f64::from(count) * TALK_MS).min(TALKS_MS)
        } else {
            #[expect(clippy::cast_precision_loss, reason = "a few seconds")]
            let over = stop.over_ms as f64;
            over
        };
        let typed = if asks { typed } else { Vec::new() };
        let moments = moments(records, (stop.from, stop.at), pair);
        Self::new(at, (stop.from, stop.at), lasts_ms, moments, typed)
    }

    /// The way to this stop, with most time for these moments, and with what the reader's client will ask.
    fn new(
        stop: usize,
        (from, to): (Instant, Instant),
        lasts_ms: f64,
        mut moments: Vec<(Instant, Instant)>,
        talks: Vec<CommandExchange>,
    ) -> Self {
        let travels = travels(&talks, from, to);
        let (each_ms, rest_ms) = shares(travels.len(), lasts_ms, to.ms_since(from));
        let matters: f64 = moments.iter().map(|(begins, ends)| as_ms(*begins, *ends)).sum();
        let whole = as_ms(from, to);
        if matters >= whole * FOCUS {
            moments.clear();
        }
        // Screen time per world time, in such a moment and between them.
        let (slow, quick) = if moments.is_empty() {
            (rest_ms / whole, rest_ms / whole)
        } else {
            (rest_ms * FOCUS / matters, rest_ms * (1.0 - FOCUS) / (whole - matters))
        };
        let (mut at, mut legs) = (from, Vec::new());
        let mut travels = travels.into_iter().peekable();
        let ways = moments.into_iter().flat_map(|(begins, ends)| [(begins, quick), (ends, slow)]);
        for (to, pace) in ways.chain([(to, quick)]) {
            let go = |at: &mut Instant, to: Instant, legs: &mut Vec<Leg>| {
                if *at < to {
                    legs.push(Leg { to, lasts_ms: as_ms(*at, to) * pace, travels: None });
                    *at = to;
                }
            };
            while let Some((when, one)) = travels.next_if(|(when, _)| *when <= to) {
                go(&mut at, when, &mut legs);
                legs.push(Leg { to: at, lasts_ms: each_ms, travels: Some(one) });
            }
            go(&mut at, to, &mut legs);
        }
        let lasts_ms = legs.iter().map(|leg| leg.lasts_ms).sum();
        Self { stop, from, to, lasts_ms, gone_ms: 0.0, legs, talks }
    }

    /// The part of the way that is being shown: its place, where it begins, and how much of it is over.
    fn leg(&self) -> Option<(usize, Instant, f64)> {
        let (mut from, mut gone_ms) = (self.from, self.gone_ms);
        let last = self.legs.len().checked_sub(1)?;
        for (at, leg) in self.legs[..last].iter().enumerate() {
            if gone_ms < leg.lasts_ms {
                return Some((at, from, gone_ms));
            }
            (from, gone_ms) = (leg.to, gone_ms - leg.lasts_ms);
        }
        Some((last, from, gone_ms))
    }

    /// World time per screen time, now; while the world stands, as soon as it goes on.
    #[must_use]
    pub fn speed(&self) -> f64 {
        let Some((now, ..)) = self.leg() else { return 1.0 };
        let pace = |at: usize| {
            let from = at.checked_sub(1).map_or(self.from, |before| self.legs[before].to);
            let leg = &self.legs[at];
            (from < leg.to).then(|| as_ms(from, leg.to) / leg.lasts_ms)
        };
        (now..self.legs.len())
            .find_map(pace)
            .or_else(|| (0..now).rev().find_map(pace))
            .unwrap_or(1.0)
    }

    /// Where the world is now.
    #[must_use]
    pub fn at(&self) -> Instant {
        let Some((at, from, gone_ms)) = self.leg().filter(|_| self.gone_ms < self.lasts_ms) else {
            return self.to;
        };
        let leg = &self.legs[at];
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a part of it")]
        let gone_us = (as_ms(from, leg.to) * 1000.0 * gone_ms / leg.lasts_ms).round() as u64;
        Instant::from_micros(from.as_micros() + gone_us).min(self.to)
    }

    /// The question or answer that travels now, and which part of its way is over.
    #[must_use]
    pub fn travelling(&self) -> Option<(&CommandExchange, bool, f64)> {
        let (at, _, gone_ms) = self.leg().filter(|_| self.gone_ms < self.lasts_ms)?;
        let leg = &self.legs[at];
        let one = leg.travels?;
        Some((self.talks.get(one.talk)?, one.back, (gone_ms / leg.lasts_ms).clamp(0.0, 1.0)))
    }

    /// Whether so many questions travel that none can be read on its way.
    #[must_use]
    pub fn is_busy(&self) -> bool {
        self.legs.iter().filter(|leg| leg.travels.is_some()).count() > 6
    }

    /// Takes out of these commands and answers what has not reached its end on the screen yet.
    pub(super) fn hide_travelling(&self, talks: &mut Vec<CommandExchange>) {
        let Some((now, ..)) = self.leg() else { return };
        let ahead = |back: bool| {
            let mut ahead = self.legs[now..].iter().filter_map(|leg| leg.travels);
            ahead.find(|one| one.back == back).map_or(usize::MAX, |one| one.talk)
        };
        talks.truncate(ahead(false));
        for talk in talks.iter_mut().skip(ahead(true)) {
            (talk.answer, talk.answered_at) = (None, None);
        }
    }

    /// When the last question was asked of which the client has got the answer by now.
    pub(super) fn heard(&self) -> Option<Instant> {
        let (now, ..) = self.leg()?;
        let mut past = self.legs[..now].iter().rev().filter_map(|leg| leg.travels);
        let one = past.find(|one| one.back)?;
        self.talks.get(one.talk).map(|talk| talk.asked_at)
    }
}

/// When each question sets out, and each answer. The server has not heard a question that is on its way.
fn travels(
    talks: &[CommandExchange],
    from: Instant,
    to: Instant,
) -> Vec<(Instant, RequestAnimation)> {
    let mut travels = Vec::new();
    let mut last = from;
    for (talk, one) in talks.iter().enumerate().filter(|(_, talk)| !talk.is_admin()) {
        let before = Instant::from_micros(one.asked_at.as_micros().saturating_sub(1));
        let ways = [(Some(before), false), (one.answered_at, true)];
        for (at, back) in ways.into_iter().filter_map(|(at, back)| Some((at?, back))) {
            last = last.max(at).min(to);
            travels.push((last, RequestAnimation { talk, back }));
        }
    }
    travels
}

/// How long each of so many questions and answers travels, and how long the world gets.
fn shares(travels: usize, lasts_ms: f64, passes: u64) -> (f64, f64) {
    if travels == 0 {
        return (0.0, lasts_ms);
    }
    let count = f64::from(u32::try_from(travels).unwrap_or(u32::MAX));
    let each_ms = TRAVELS_MS.min(TRAVEL_MAX_MS / count);
    let rest_ms =
        if passes < FLIGHT_MS { 1.0 } else { (lasts_ms - each_ms * count).max(lasts_ms * REST) };
    (each_ms, rest_ms)
}

/// When votes are asked for and given, and verdicts told; where two servers stand apart, when a write is on
/// its way between them.
fn moments(
    records: &[Record],
    (from, to): (Instant, Instant),
    pair: Option<Ends>,
) -> Vec<(Instant, Instant)> {
    let mut moments: Vec<(Instant, Instant)> = Vec::new();
    for record in records.iter().take_while(|record| record.at < to) {
        let What::Sent(flight) = &record.what else { continue };
        let matters = match pair {
            None => flight.sent_at >= from && decides(flight.kind),
            Some(pair) => {
                let ends = (flight.from, flight.to);
                flight.kind == FlightKind::Replication
                    && flight.arrives_at > from
                    && load(records, pair, ends, flight.sent_at).is_some()
            }
        };
        if !matters {
            continue;
        }
        let (leaves, lands) = (flight.sent_at.max(from), flight.arrives_at.min(to));
        match moments.last_mut() {
            Some(last) if leaves.ms_since(last.1) < PAUSE_MS => last.1 = last.1.max(lands),
            _ => moments.push((leaves, lands)),
        }
    }
    moments
}

const fn decides(kind: FlightKind) -> bool {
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

    /// A vote is over within 56 ms of the world, and is what the lesson is about.
    #[test]
    fn votes_can_be_watched() {
        let mut page = at_lesson("09", None);
        page.settings.still = true;
        let deed = || Press::Deed(0, Vec::new());
        for one in [deed(), deed(), Press::On, Press::Answer(0), Press::On] {
            press(&mut page, one);
        }
        page.settings.still = false;
        assert_eq!(screen(&page), "votes");
        press(&mut page, Press::Answer(1));
        play(&mut page, 3);
        assert!(page.lesson.motion.is_some());
        play(&mut page, 2);
        assert!(page.lesson.motion.is_none());
    }

    /// The question goes out, the refusal comes back, and only then the client knows more. It goes to the
    /// owner by itself.
    #[test]
    fn moved_travels() {
        let mut page = at_lesson("04", None);
        press(&mut page, Press::On);
        press(&mut page, Press::Answer(2));
        let notes = |page: &Page| page.staging.you.as_ref().unwrap().map.ranges().len();
        let mut seen = Vec::new();
        while page.lesson.motion.is_some() {
            play_ms(&mut page, 50);
            let Some(parcel) = page.parcel() else { continue };
            let known = (parcel.text, page.run.details.talks.len(), notes(&page));
            if seen.last() != Some(&known) {
                seen.push(known);
            }
        }
        let known = |text: &str, talks, notes| (text.to_owned(), talks, notes);
        let expected = [known("SET foo bar", 0, 0), known("MOVED 12182 → 7002", 1, 0)];
        assert_eq!(seen, expected);
        assert_eq!(notes(&page), 1);
        // With a map of one slot, another key takes a detour of its own: both ways are seen.
        press(&mut page, Press::Deed(0, Vec::new()));
        page.update(Msg::Lesson(LessonMsg::Skipped));
        press(&mut page, Press::On);
        press(&mut page, Press::Answer(1));
        let mut seen: Vec<String> = Vec::new();
        while page.lesson.motion.is_some() {
            play_ms(&mut page, 50);
            let Some(parcel) = page.parcel() else { continue };
            if seen.last() != Some(&parcel.text) {
                seen.push(parcel.text);
            }
        }
        assert_eq!(seen, ["SET hello world", "MOVED 866 → 7000", "SET hello world", "OK"]);
    }

    /// Frames of the screen for so long.
    fn play_ms(page: &mut Page, ms: u32) {
        for _ in 0..ms / 10 {
            page.frame(0.0, 10.0, 200.0, || true);
        }
    }

    /// Two votes of fifty milliseconds, twenty seconds apart: each can be watched.
    #[test]
    fn what_is_decided_gets_the_time() {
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
        let mut motion = Motion::new(0, way, 4000.0, moments(&records, way, None), Vec::new());
        let mut watched = 0;
        for frame in 0..=400 {
            motion.gone_ms = f64::from(frame) * 10.0;
            let at = motion.at();
            watched += u32::from((ms(1000)..ms(1050)).contains(&at));
            // Also at the end: what leaves then has to move.
            assert!(motion.speed() > 0.0);
        }
        assert!((135..=145).contains(&watched), "{watched}");
        assert_eq!(motion.at(), ms(22_000));
    }
}
