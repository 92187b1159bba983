//! The playback controls, the timeline and the branch selector.

use yew::prelude::*;

use slotscope_core::{
    sim::{ClientEvent, Forecaster, Plan, What},
    time::Instant,
};

use super::{ViewContext, app::Event, strip, versions};
use crate::{
    i18n::{reason, seconds},
    model::{ClockMsg, FIXED, Msg, Overlay, QuickAction, Speed, TempoWhy},
    platform,
    source::{
        branches::Origin,
        history::Mark,
        picture::{self, Picture},
        sim::{Sim, like_of},
    },
    t,
};

/// The width of the timeline in drawing units.
const WIDE: u64 = 1000;
/// Marks closer than this overlap, and the more important one is drawn on top.
const SIDE_BY_SIDE: u64 = 14;

/// Renders the playback controls, with undo and redo.
pub(super) fn transport(s: ViewContext<'_>) -> Html {
    let (page, w) = (s.page, s.words);
    let button =
        |id: &'static str, path: &'static str, text: String, key: &'static str, msg: ClockMsg| {
            html! {
                <button
                    class="icon"
                    data-testid={id}
                    aria-label={text.clone()}
                    title={format!("{text} ({key})")}
                    onclick={s.on(Msg::Clock(msg))}
                >{ icon(path) }</button>
            }
        };
    let playing = page.play.playing;
    let play_text = if playing { t!(w, "pause") } else { t!(w, "play") };
    let action = |id: &'static str,
                  key: &'static str,
                  text: String,
                  action: QuickAction,
                  enabled: bool| {
        html! {
            <button class="quiet" data-testid={id} disabled={!enabled} title={format!("{text} ({key})")} onclick={s.on(Msg::Did(action))}>{ text }</button>
        }
    };
    html! {
        <div class="transport">
            { button("to-start", "M4 4v12M16 4v12l-9-6z", t!(w, "to-start"), "Home", ClockMsg::ToStart) }
            { button("step-back", "M14 4v12l-9-6z", t!(w, "step-back"), "←", ClockMsg::StepBack) }
            <button
                class="icon play"
                data-testid="play"
                aria-pressed={playing.to_string()}
                aria-label={play_text.clone()}
                title={format!("{play_text} (Space)")}
                onclick={s.on(Msg::Clock(ClockMsg::Play))}
            >{ icon(if playing { "M6 4v12M13 4v12" } else { "M5 3v14l12-7z" }) }</button>
            { button("step", "M6 4v12l9-6z", t!(w, "step"), "→", ClockMsg::Step) }
            { button("next-interesting", "M4 4v12l9-6zM16 4v12", t!(w, "next-interesting"), ".", ClockMsg::Next) }
            { speed(s) }
            <span class="grow" />
            if s.run.branches.can_redo() {
                { action("action-redo", "", t!(w, "redo"), QuickAction::Redo, true) }
            }
            { action("action-undo", "Ctrl+Z", t!(w, "undo"), QuickAction::Undo, s.run.branches.can_undo(&s.run.sim)) }
        </div>
    }
}

/// Renders a playback icon from an SVG path.
pub(super) fn icon(path: &'static str) -> Html {
    html! {
        <svg class="sign" viewBox="0 0 20 20" width="20" height="20" aria-hidden="true"><path d={path} /></svg>
    }
}

fn speed(s: ViewContext<'_>) -> Html {
    let chosen = s.page.play.speed;
    let onchange = s.link.batch_callback(|e: yew::Event| {
        let speed = Speed::of_id(&platform::value_of(&e))?;
        Some(Event::Page(Msg::Clock(ClockMsg::Speed(speed))))
    });
    let option = |value: &'static str, text: String| {
        html! { <option {value} selected={chosen.id() == value}>{ text }</option> }
    };
    let name = |id: &'static str| match id {
        "0.05" => "1⁄20×".to_string(),
        "0.1" => "1⁄10×".to_string(),
        "0.25" => "¼×".to_string(),
        "0.5" => "½×".to_string(),
        _ => format!("{id}×"),
    };
    // The automatic option's label includes its current speed.
    let mut auto = t!(s.words, "speed-auto");
    let now = FIXED.iter().find(|(_, speed)| (speed - s.page.play.tempo.speed).abs() < 0.001);
    if let (Speed::Auto, Some((id, _))) = (chosen, now.filter(|(id, _)| *id != "1")) {
        auto.push_str(&format!(" {}", name(id)));
    }
    html! {
        <select data-testid="speed" aria-label={t!(s.words, "speed")} title={tempo(s)} {onchange}>
            { option("auto", auto) }
            { for FIXED.iter().map(|(id, _)| option(id, name(id))) }
        </select>
    }
}

/// Describes the current automatic speed and the reason for it.
fn tempo(s: ViewContext<'_>) -> String {
    let (tempo, w) = (s.page.play.tempo, s.words);
    let speed = match FIXED.iter().find(|f| (f.1 - tempo.speed).abs() < 0.001) {
        Some(("0.05", _)) => "1⁄20".to_string(),
        Some(("0.5", _)) => "½".to_string(),
        Some((id, _)) => (*id).to_string(),
        None => format!("{}", tempo.speed),
    };
    match tempo.why {
        TempoWhy::Plain => String::new(),
        TempoWhy::Decisive => t!(w, "tempo-decisive", speed = speed),
        TempoWhy::Election => t!(w, "tempo-election", speed = speed),
        TempoWhy::Agreement => t!(w, "tempo-agreement", speed = speed),
        TempoWhy::Program => t!(w, "tempo-program", speed = speed),
        TempoWhy::NodeTimeout(ms) => {
            t!(w, "tempo-timeout", seconds = seconds(ms), speed = speed)
        }
    }
}

/// Renders one button per branch of the run.
pub(super) fn futures(s: ViewContext<'_>) -> Html {
    let mut all = s.run.branches.all(&s.run.sim);
    let beside = s.run.other().filter(|_| s.run.twin().is_none());
    all.extend(beside.map(|beside| (beside.branches.here.clone(), &beside.sim)));
    all.sort_by_key(|(origin, _)| origin.id);
    if all.len() < 2 {
        return Html::default();
    }
    let here = s.run.branches.here.id;
    let there = beside.map(|beside| beside.branches.here.id);
    let differences = Apart::of(all.iter().map(|(origin, sim)| (origin, *sim)));
    let chips = all.iter().map(|(origin, sim)| {
        let text = name(s, sim, origin, differences);
        let is_here = origin.id == here || Some(origin.id) == there;
        let title =
            t!(s.words, "future-since", what = text.clone(), seconds = origin.parted.to_string());
        html! {
            <button
                key={origin.id.to_string()}
                data-testid="branch"
                data-branch={origin.id.to_string()}
                aria-pressed={is_here.to_string()}
                {title}
                onclick={s.on(Msg::BranchChosen(origin.id))}
            ><span>{ text }</span></button>
        }
    });
    let other = all.iter().rev().find(|(origin, _)| origin.id != here).map(|(origin, _)| origin.id);
    html! {
        <div class="branch-list" role="group" aria-label={t!(s.words, "futures")}>
            { for chips }
            if there.is_none() {
                <button class="quiet" data-testid="compare" onclick={s.on(Msg::Compared(other))}>{ t!(s.words, "compare") }</button>
            }
        </div>
    }
}

/// The ways in which a set of branches differ, which determine their labels.
#[derive(Clone, Copy)]
pub(super) struct Apart {
    /// The clusters have different sizes.
    pub sized: bool,
    /// Some branch has a rule disabled.
    pub ruled: bool,
    /// Some branch omits an action, so the first branch is the original run.
    pub changed: bool,
    /// The branches simulate different server versions.
    pub versioned: bool,
}

impl Apart {
    pub(super) fn of<'s>(all: impl Iterator<Item = (&'s Origin, &'s Sim)>) -> Self {
        let all: Vec<(&Origin, &Sim)> = all.collect();
        let plans: Vec<&Plan> = all.iter().map(|(_, sim)| sim.world().plan()).collect();
        Self {
            sized: plans.windows(2).any(|two| two[0].nodes.len() != two[1].nodes.len()),
            versioned: plans.windows(2).any(|two| like_of(two[0]) != like_of(two[1])),
            changed: all.iter().any(|(origin, _)| origin.without.is_some()),
            ruled: plans.into_iter().any(|plan| picture::without(plan).is_some()),
        }
    }
}

/// Returns a label that distinguishes a branch from the others.
pub(super) fn name(s: ViewContext<'_>, sim: &Sim, origin: &Origin, differences: Apart) -> String {
    let what = what_of(s, sim, origin, differences);
    if !differences.versioned {
        return what;
    }
    format!("{} · {what}", versions::name(s, like_of(sim.world().plan())))
}

/// Returns a branch's label without the version.
fn what_of(s: ViewContext<'_>, sim: &Sim, origin: &Origin, differences: Apart) -> String {
    let Apart { sized, ruled, changed, .. } = differences;
    if changed && origin.parted == Instant::ZERO {
        return t!(s.words, "future-first");
    }
    // Branches that the user forked later are still named after their action.
    if ruled && origin.parted == Instant::ZERO {
        return match picture::without(sim.world().plan()) {
            Some(guard) => t!(s.words, "future-no-rule", rule = reason::rule(s.words, &guard)),
            None => t!(s.words, "future-rules"),
        };
    }
    // Host indices are specific to each branch.
    let describe = |action| reason::act(s.words, &Picture::of(sim.world()), action);
    let without = origin.without.as_ref();
    let without = without.map(|action| t!(s.words, "future-without", what = describe(action)));
    let forked_at = origin.parted;
    let action = without.or_else(|| sim.first_deed_since(forked_at, origin.shared).map(describe));
    let masters = sim.world().plan().nodes.iter().filter(|node| !node.slots.is_empty()).count();
    let w = s.words;
    let size = (sized && masters > 0).then(|| t!(w, "future-size", n = masters));
    let action = action.or_else(|| {
        size.is_none().then(|| match forked_at.as_millis() {
            0 => t!(w, "future-untouched"),
            ms => t!(w, "future-plain", seconds = seconds(ms)),
        })
    });
    let lost: u64 = (0..sim.world().apps()).filter_map(|n| Some(sim.world().ledger(n)?.lost)).sum();
    let lost = (lost > 0).then(|| t!(w, "app-lost", n = lost));
    // The distinguishing part comes first, because long labels are truncated.
    action.into_iter().chain(lost).chain(size).collect::<Vec<_>>().join(" · ")
}

/// Renders the timeline below the stage, as wide as the slot bar. Writes, marks, lanes and the
/// playhead share one scale.
pub(super) fn timeline(s: ViewContext<'_>) -> Html {
    let (page, w) = (s.page, s.words);
    let now = s.run.picture.now;
    let (from, to) = page.play.window(now, s.run.sim.end());
    let oninput = s.link.callback(|e: InputEvent| {
        let ms = platform::value_of_input(&e).parse().unwrap_or(0);
        Event::Page(Msg::Clock(ClockMsg::Dragged(Instant::from_millis(ms))))
    });
    let span = (to - from).max(1);
    let place = |at: Instant| {
        let us = at.as_micros().saturating_sub(from * 1000);
        us * WIDE / (span * 1000)
    };
    let left = |x: u64| format!("left:{}.{}%", x / 10, x % 10);
    let marks = marks(s, from, to, &place).into_iter().map(|(mark, covered)| {
        let what = s.run.sim.history().item(mark.seq);
        let title = what.map(|r| reason::record(w, &s.run.picture, r)).unwrap_or_default();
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
                onclick={s.on(Msg::Clock(ClockMsg::ToRecord(mark.seq, mark.at)))}
            />
        }
    });
    let step = step(span);
    let ticks = (from.div_ceil(step)..=to / step).map(|n| {
        let ms = n * step;
        let x = (ms - from) * WIDE / span;
        let text = if n % 2 == 0 || span / step <= 5 { seconds(ms) } else { String::new() };
        // The playhead label hides nearby tick labels. That depends on pixels, so CSS decides.
        let style = format!("{};--apart:{}", left(x), x.abs_diff(place(now)));
        html! { <i {style}>{ text }</i> }
    });
    let zoom = |id: &'static str, sign: &'static str, closer: bool| {
        let text = w.say(id, &[]);
        html! {
            <button class="icon" data-testid={id} aria-label={text.clone()} title={text} onclick={s.on(Msg::Clock(ClockMsg::Zoomed { closer }))}>{ sign }</button>
        }
    };
    let x = place(now).min(WIDE);
    let label = format!("left:clamp(8px,{}.{}%,calc(100% - 16px))", x / 10, x % 10);
    html! {
        <footer class={classes!("time", page.has_lanes().then_some("with-lanes"))} aria-label={t!(w, "timeline")}>
            if page.has_lanes() { { strip::strip(s, from, to) } }
            <div class="line">
                <svg viewBox="0 0 1000 16" preserveAspectRatio="none" aria-hidden="true">
                    { forecast(s.run.forecast.alone.as_ref(), "alone", &place) }
                    { forecast(s.run.forecast.helped.as_ref(), "helped", &place) }
                    { writes(s, from, to, &place) }
                </svg>
                <div class="scale" aria-hidden="true">{ for ticks }</div>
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
                <span class="present" style={label} data-testid="clock">
                    <b>{ seconds(now.as_millis()) }</b>{ " " }{ t!(w, "unit-s") }
                </span>
            </div>
            <div class="zoom">
                { zoom("zoom-in", "+", true) }
                { zoom("zoom-out", "−", false) }
                <button class="icon" data-testid="signs" aria-label={t!(w, "signs")} title={t!(w, "signs")} onclick={s.on(Msg::Overlaid(Some(Overlay::Signs)))}>{ "?" }</button>
                <button class="icon" data-testid="lanes" aria-pressed={page.settings.lanes.to_string()} aria-label={t!(w, "lanes")} title={format!("{} (T)", t!(w, "lanes"))} onclick={s.on(Msg::LanesFlipped)}>{ "≡" }</button>
            </div>
        </footer>
    }
}

/// Returns a round tick interval in milliseconds that gives at most about ten ticks.
fn step(span: u64) -> u64 {
    const STEPS: [u64; 12] =
        [100, 200, 500, 1000, 2000, 5000, 10_000, 20_000, 30_000, 60_000, 120_000, 300_000];
    STEPS.into_iter().find(|step| span / step <= 10).unwrap_or(600_000)
}

/// Returns the marks in range, each with whether a more important mark covers it.
fn marks(
    s: ViewContext<'_>,
    from: u64,
    to: u64,
    place: &dyn Fn(Instant) -> u64,
) -> Vec<(Mark, bool)> {
    let within = |mark: &&Mark| (from..=to).contains(&mark.at.as_millis());
    let mut marks: Vec<(Mark, bool)> =
        s.run.sim.history().marks().iter().filter(within).map(|mark| (*mark, false)).collect();
    let rank = |mark: &Mark| (mark.is_news, mark.kind.weight(), mark.seq);
    for at in 0..marks.len() {
        let x = place(marks[at].0.at);
        let near = |other: &(Mark, bool)| place(other.0.at).abs_diff(x) < SIDE_BY_SIDE;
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
fn writes(s: ViewContext<'_>, from: u64, to: u64, place: &dyn Fn(Instant) -> u64) -> Html {
    let items = s.run.sim.history().items();
    let first = items.partition_point(|record| record.at.as_millis() < from);
    let last = items.partition_point(|record| record.at.as_millis() <= to);
    // Keep only the worst outcome at each x position.
    let mut worst = vec![0_u8; usize::try_from(WIDE).unwrap_or(0) + 1];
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
        if let Some(here) = usize::try_from(place(record.at)).ok().and_then(|x| worst.get_mut(x)) {
            *here = (*here).max(rank);
        }
    }
    let path = |rank: u8, y: u8, height: u8| -> String {
        let at = worst.iter().enumerate().filter(|(_, here)| **here == rank);
        at.map(|(x, _)| format!("M{x} {y}v{height}")).collect()
    };
    html! { <><path class="write" d={path(1, 6, 10)} /><path class="write error" d={path(2, 0, 16)} /></> }
}
