//! The timeline below the stage: writes, events with their labels, and the playhead.

mod branches;
mod controls;

pub(super) use branches::{BranchDifferences, branch_label, branch_selector};
pub(super) use controls::{icon, playback_controls};

use std::collections::BTreeMap;

use slotscope_core::{
    sim::{Action, ClientEvent, Forecaster, What},
    time::Instant,
};
use yew::prelude::*;

use super::{ViewContext, app::Event, strip};
use crate::{
    i18n::{format_seconds, reason},
    model::{ClockMsg, Msg},
    platform,
    source::history::{Mark, MarkKind},
    t,
};

/// The distance between the ticks of writes.
const WRITE_SPACING: u64 = 8;
/// The room for one label, as in `timeline.css`.
const LABEL_WIDTH: u64 = 290;
/// The width of the timeline in drawing units.
const WIDTH: u64 = 1000;
/// Marks closer than this overlap, and the more important one is drawn on top.
const MIN_MARK_DISTANCE: u64 = 14;

/// Renders the timeline. Writes, marks, lanes and the playhead share one scale.
pub(super) fn timeline(cx: ViewContext<'_>) -> Html {
    let (page, w) = (cx.page, cx.messages);
    let now = cx.run.picture.now;
    let (from, to) = page.playback.window(now, cx.run.sim.end());
    let oninput = cx.link.callback(|e: InputEvent| {
        let ms = platform::value_of_input(&e).parse().unwrap_or(0);
        Event::Page(Msg::Clock(ClockMsg::Dragged(Instant::from_millis(ms))))
    });
    let span = (to - from).max(1);
    let place = |at: Instant| {
        let us = at.as_micros().saturating_sub(from * 1000);
        us * WIDTH / (span * 1000)
    };
    let left = |x: u64| format!("left:{}.{}%", x / 10, x % 10);
    let marks = marks(cx, from, to, &place);
    let labels = labels(cx, &marks, &place).into_iter();
    let labels = labels.map(|(x, text)| html! { <span style={left(x)}>{ text }</span> });
    let marks = marks.into_iter().map(|(mark, covered)| {
        let what = cx.run.sim.history().record(mark.seq).filter(|_| !covered);
        let title = what.map(|r| reason::describe_record(w, &cx.run.picture, r)).unwrap_or_default();
        let title = format!("{} · {title}", t!(w, "n-seconds", n = mark.at.to_string()));
        let ahead = mark.at > now;
        html! {
            <button
                class={classes!("mark", mark.kind.id(), ahead.then_some("ahead"), covered.then_some("covered"))}
                style={left(place(mark.at))}
                tabindex="-1"
                aria-label={title.clone()}
                {title}
                data-testid="mark"
                data-kind={mark.kind.id()}
                data-time-us={mark.at.as_micros().to_string()}
                onclick={cx.on(Msg::Clock(ClockMsg::ToRecord(mark.seq, mark.at)))}
            />
        }
    });
    let step = tick_interval_ms(span);
    let ticks = (from.div_ceil(step)..=to / step).map(|n| {
        let ms = n * step;
        let x = (ms - from) * WIDTH / span;
        let text = if n % 2 == 0 || span / step <= 5 { format_seconds(ms) } else { String::new() };
        html! { <i style={left(x)}>{ text }</i> }
    });
    html! {
        <div role="group" class={classes!("time", page.has_lanes().then_some("with-lanes"))} aria-label={t!(w, "timeline")}>
            if page.has_lanes() { { strip::strip(cx, from, to) } }
            <div class="line">
                <svg viewBox="0 0 1000 16" preserveAspectRatio="none" aria-hidden="true">
                    { forecast(cx.run.forecast.unrepaired.as_ref(), "alone", &place) }
                    { forecast(cx.run.forecast.repaired.as_ref(), "helped", &place) }
                    { writes(cx, from, to, &place) }
                </svg>
                <div class="time-labels" aria-hidden="true">{ for labels }</div>
                <div class="scale" aria-hidden="true">if page.playback.zoom_s > 0 { { for ticks } }</div>
                <input
                    type="range"
                    min={from.to_string()}
                    max={to.to_string()}
                    step="1"
                    value={now.as_millis().to_string()}
                    data-testid="time-slider"
                    aria-label={t!(w, "time")}
                    aria-valuetext={t!(w, "n-seconds", n = now.to_string())}
                    {oninput}
                />
                <div class="marks">{ for marks }</div>
            </div>
            <span class="present" data-testid="clock">
                <b>{ format!("{}.{}", now.as_millis() / 1000, now.as_millis() % 1000 / 100) }</b>{ " " }{ t!(w, "unit-s") }
            </span>
        </div>
    }
}

/// Returns the centres and texts of the labels that fit. Later events win.
fn labels(
    cx: ViewContext<'_>,
    marks: &[(Mark, bool)],
    place: &dyn Fn(Instant) -> u64,
) -> Vec<(u64, String)> {
    let mut labels: Vec<(u64, String)> = Vec::new();
    let mut marks: Vec<&Mark> = marks.iter().map(|(mark, _)| mark).collect();
    marks.sort_by_key(|mark| mark.seq);
    for mark in marks.into_iter().rev() {
        // A label moves left to make room, but not so far that it seems to name another mark.
        let free = labels.last().map_or(WIDTH, |(x, _)| x.saturating_sub(LABEL_WIDTH));
        let x = place(mark.at).min(free);
        if x > 0 && place(mark.at) - x < LABEL_WIDTH / 8 {
            labels.extend(label(cx, mark).map(|text| (x, text)));
        }
    }
    labels
}

fn label(cx: ViewContext<'_>, mark: &Mark) -> Option<String> {
    let (id, host) = match cx.run.sim.history().record(mark.seq)?.what {
        What::Did(Action::Kill(host)) => ("timeline-killed", host),
        What::Did(Action::Restart(host)) => ("timeline-restarted", host),
        What::Did(Action::Freeze(host)) => ("timeline-frozen", host),
        What::Did(Action::Partition(_)) => return Some(t!(cx.messages, "action-wall")),
        What::Did(Action::Heal) => return Some(t!(cx.messages, "timeline-repaired")),
        _ if mark.kind == MarkKind::Elected => ("timeline-elected", mark.host?),
        _ => return None,
    };
    Some(t!(cx.messages, id, port = cx.run.scene.node(host)?.port.to_string()))
}

/// Returns a round tick interval in milliseconds that gives at most about ten ticks.
fn tick_interval_ms(span: u64) -> u64 {
    const STEPS: [u64; 12] =
        [100, 200, 500, 1000, 2000, 5000, 10_000, 20_000, 30_000, 60_000, 120_000, 300_000];
    STEPS.into_iter().find(|step| span / step <= 10).unwrap_or(600_000)
}

/// Returns the marks in range, each with whether a more important mark covers it.
fn marks(
    cx: ViewContext<'_>,
    from: u64,
    to: u64,
    place: &dyn Fn(Instant) -> u64,
) -> Vec<(Mark, bool)> {
    // That the servers of a new cluster begin to serve is not worth a mark.
    let all = cx.run.sim.history().marks().iter().skip_while(|mark| mark.kind == MarkKind::Serving);
    let within = |mark: &&Mark| (from..=to).contains(&mark.at.as_millis());
    let rank = |mark: &Mark| (mark.is_key_event, mark.kind.priority(), mark.seq);
    // Moving slots leaves thousands of marks, so keep one of each kind for each place.
    let mut best = BTreeMap::new();
    for mark in all.filter(within) {
        let kept = best.entry((place(mark.at) / MIN_MARK_DISTANCE, mark.kind)).or_insert(mark);
        if rank(mark) > rank(kept) {
            *kept = mark;
        }
    }
    let mut marks: Vec<(Mark, bool)> = best.into_values().map(|mark| (*mark, false)).collect();
    marks.sort_by_key(|(mark, _)| mark.seq);
    for at in 0..marks.len() {
        let x = place(marks[at].0.at);
        let near = |other: &(Mark, bool)| place(other.0.at).abs_diff(x) < MIN_MARK_DISTANCE;
        let low = marks[..at].iter().rev().take_while(|m| near(m));
        let high = marks[at + 1..].iter().take_while(|m| near(m));
        marks[at].1 = low.chain(high).any(|(other, _)| rank(other) > rank(&marks[at].0));
    }
    // Draw uncovered marks last, so that they are on top.
    marks.sort_by_key(|(mark, covered)| (!covered, mark.seq));
    marks
}

/// Plots the fraction of sampled futures that end badly. Full height means all of them.
fn forecast(
    forecaster: Option<&Forecaster>,
    class: &'static str,
    place: &dyn Fn(Instant) -> u64,
) -> Html {
    let odds = forecaster.map(Forecaster::odds).unwrap_or_default();
    let Some((first, last)) = odds.first().zip(odds.last()) else { return Html::default() };
    let top = odds.iter().map(|one| format!("L{} {}", place(one.at), 16 - 16 * one.bad / one.of));
    let path = format!("M{} 16{}V16z", place(first.at), top.collect::<String>());
    let until = last.at.as_millis().to_string();
    html! { <path class={classes!("risk-curve", class)} d={path} data-testid="doomed" data-until-ms={until} /> }
}

/// Draws a tick for each client write. Failed writes get longer ticks.
fn writes(cx: ViewContext<'_>, from: u64, to: u64, place: &dyn Fn(Instant) -> u64) -> Html {
    let items = cx.run.sim.history().records();
    let first = items.partition_point(|record| record.at.as_millis() < from);
    let last = items.partition_point(|record| record.at.as_millis() <= to);
    // Keep only the worst outcome at each x position.
    let mut worst = vec![0_u8; usize::try_from(WIDTH).unwrap_or(0) + 1];
    for record in &items[first..last.max(first)] {
        let What::Client { event, .. } = &record.what else { continue };
        let rank = match event {
            ClientEvent::Acked { .. } => 1,
            ClientEvent::Error { .. } => 2,
            ClientEvent::Sent { .. }
            | ClientEvent::Copied { .. }
            | ClientEvent::Moved { .. }
            | ClientEvent::LostWrite { .. }
            | ClientEvent::Stale { .. }
            | ClientEvent::MapLoaded(_) => continue,
        };
        if let Some(here) = usize::try_from(place(record.at) / WRITE_SPACING * WRITE_SPACING)
            .ok()
            .and_then(|x| worst.get_mut(x))
        {
            *here = (*here).max(rank);
        }
    }
    let path = |rank: u8, y: u8, height: u8| -> String {
        let at = worst.iter().enumerate().filter(|(_, here)| **here == rank);
        at.map(|(x, _)| format!("M{x} {y}v{height}")).collect()
    };
    html! { <><path class="write" d={path(1, 3, 10)} /><path class="write error" d={path(2, 0, 16)} /></> }
}
