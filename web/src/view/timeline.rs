//! The playback controls, the timeline and the branch selector.

use yew::prelude::*;

use slotscope_core::{
    sim::{ClientEvent, Forecaster, Plan, What},
    time::Instant,
};

use super::{ViewContext, app::Event, strip, versions};
use crate::{
    i18n::{format_seconds, reason},
    model::{ClockMsg, FIXED_SPEEDS, Msg, Overlay, QuickAction, Speed, TempoReason},
    platform,
    source::{
        branches::Origin,
        history::Mark,
        picture::{self, Picture},
        sim::{Sim, plan_version},
    },
    t,
};

/// The width of the timeline in drawing units.
const WIDTH: u64 = 1000;
/// Marks closer than this overlap, and the more important one is drawn on top.
const MIN_MARK_DISTANCE: u64 = 14;

/// Renders the playback controls, with undo and redo.
pub(super) fn playback_controls(cx: ViewContext<'_>) -> Html {
    let (page, w) = (cx.page, cx.messages);
    let button =
        |id: &'static str, path: &'static str, text: String, key: &'static str, msg: ClockMsg| {
            html! {
                <button
                    class="icon"
                    data-testid={id}
                    aria-label={text.clone()}
                    title={format!("{text} ({key})")}
                    onclick={cx.on(Msg::Clock(msg))}
                >{ icon(path) }</button>
            }
        };
    let playing = page.playback.playing;
    let play_text = if playing { t!(w, "pause") } else { t!(w, "play") };
    let action = |id: &'static str,
                  key: &'static str,
                  text: String,
                  action: QuickAction,
                  enabled: bool| {
        html! {
            <button class="quiet" data-testid={id} disabled={!enabled} title={format!("{text} ({key})")} onclick={cx.on(Msg::QuickAction(action))}>{ text }</button>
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
                onclick={cx.on(Msg::Clock(ClockMsg::TogglePlay))}
            >{ icon(if playing { "M6 4v12M13 4v12" } else { "M5 3v14l12-7z" }) }</button>
            { button("step", "M6 4v12l9-6z", t!(w, "step"), "→", ClockMsg::Step) }
            { button("next-interesting", "M4 4v12l9-6zM16 4v12", t!(w, "next-interesting"), ".", ClockMsg::Next) }
            { speed(cx) }
            <span class="grow" />
            if cx.run.branches.can_redo() {
                { action("action-redo", "", t!(w, "redo"), QuickAction::Redo, true) }
            }
            { action("action-undo", "Ctrl+Z", t!(w, "undo"), QuickAction::Undo, cx.run.branches.can_undo(&cx.run.sim)) }
        </div>
    }
}

/// Renders a playback icon from an SVG path.
pub(super) fn icon(path: &'static str) -> Html {
    html! {
        <svg class="sign" viewBox="0 0 20 20" width="20" height="20" aria-hidden="true"><path d={path} /></svg>
    }
}

fn speed(cx: ViewContext<'_>) -> Html {
    let chosen = cx.page.playback.speed;
    let onchange = cx.link.batch_callback(|e: yew::Event| {
        let speed = Speed::from_id(&platform::value_of(&e))?;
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
    let mut auto = t!(cx.messages, "speed-auto");
    let now =
        FIXED_SPEEDS.iter().find(|(_, speed)| (speed - cx.page.playback.tempo.speed).abs() < 0.001);
    if let (Speed::Auto, Some((id, _))) = (chosen, now.filter(|(id, _)| *id != "1")) {
        auto.push_str(&format!(" {}", name(id)));
    }
    html! {
        <select data-testid="speed" aria-label={t!(cx.messages, "speed")} title={describe_auto_speed(cx)} {onchange}>
            { option("auto", auto) }
            { for FIXED_SPEEDS.iter().map(|(id, _)| option(id, name(id))) }
        </select>
    }
}

/// Describes the current automatic speed and the reason for it.
fn describe_auto_speed(cx: ViewContext<'_>) -> String {
    let (tempo, w) = (cx.page.playback.tempo, cx.messages);
    let speed = match FIXED_SPEEDS.iter().find(|f| (f.1 - tempo.speed).abs() < 0.001) {
        Some(("0.05", _)) => "1⁄20".to_string(),
        Some(("0.5", _)) => "½".to_string(),
        Some((id, _)) => (*id).to_string(),
        None => format!("{}", tempo.speed),
    };
    match tempo.why {
        TempoReason::Normal => String::new(),
        TempoReason::Decisive => t!(w, "tempo-decisive", speed = speed),
        TempoReason::Election => t!(w, "tempo-election", speed = speed),
        TempoReason::Agreement => t!(w, "tempo-agreement", speed = speed),
        TempoReason::Manager => t!(w, "tempo-program", speed = speed),
        TempoReason::NodeTimeout(ms) => {
            t!(w, "tempo-timeout", seconds = format_seconds(ms), speed = speed)
        }
    }
}

/// Renders one button per branch of the run.
pub(super) fn branch_selector(cx: ViewContext<'_>) -> Html {
    let mut all = cx.run.branches.all(&cx.run.sim);
    let beside = cx.run.other().filter(|_| cx.run.twin().is_none());
    all.extend(beside.map(|beside| (beside.branches.current.clone(), &beside.sim)));
    all.sort_by_key(|(origin, _)| origin.id);
    if all.len() < 2 {
        return Html::default();
    }
    let here = cx.run.branches.current.id;
    let there = beside.map(|beside| beside.branches.current.id);
    let differences =
        BranchDifferences::from_branches(all.iter().map(|(origin, sim)| (origin, *sim)));
    let chips = all.iter().map(|(origin, sim)| {
        let text = branch_label(cx, sim, origin, differences);
        let is_here = origin.id == here || Some(origin.id) == there;
        let title = t!(
            cx.messages,
            "future-since",
            what = text.clone(),
            seconds = origin.forked_at.to_string()
        );
        html! {
            <button
                key={origin.id.to_string()}
                data-testid="branch"
                data-branch={origin.id.to_string()}
                aria-pressed={is_here.to_string()}
                {title}
                onclick={cx.on(Msg::SelectBranch(origin.id))}
            ><span>{ text }</span></button>
        }
    });
    let other = all.iter().rev().find(|(origin, _)| origin.id != here).map(|(origin, _)| origin.id);
    html! {
        <div class="branch-list" role="group" aria-label={t!(cx.messages, "futures")}>
            { for chips }
            if there.is_none() {
                <button class="quiet" data-testid="compare" onclick={cx.on(Msg::CompareBranch(other))}>{ t!(cx.messages, "compare") }</button>
            }
        </div>
    }
}

/// The ways in which a set of branches differ, which determine their labels.
#[derive(Clone, Copy)]
pub(super) struct BranchDifferences {
    /// The clusters have different sizes.
    pub has_mixed_sizes: bool,
    /// Some branch has a rule disabled.
    pub has_disabled_rule: bool,
    /// Some branch omits an action, so the first branch is the original run.
    pub has_omitted_action: bool,
    /// The branches simulate different server versions.
    pub has_mixed_versions: bool,
}

impl BranchDifferences {
    pub(super) fn from_branches<'s>(all: impl Iterator<Item = (&'s Origin, &'s Sim)>) -> Self {
        let all: Vec<(&Origin, &Sim)> = all.collect();
        let plans: Vec<&Plan> = all.iter().map(|(_, sim)| sim.world().plan()).collect();
        Self {
            has_mixed_sizes: plans.windows(2).any(|two| two[0].nodes.len() != two[1].nodes.len()),
            has_mixed_versions: plans
                .windows(2)
                .any(|two| plan_version(two[0]) != plan_version(two[1])),
            has_omitted_action: all.iter().any(|(origin, _)| origin.omitted.is_some()),
            has_disabled_rule: plans
                .into_iter()
                .any(|plan| picture::disabled_guard(plan).is_some()),
        }
    }
}

/// Returns a label that distinguishes a branch from the others.
pub(super) fn branch_label(
    cx: ViewContext<'_>,
    sim: &Sim,
    origin: &Origin,
    differences: BranchDifferences,
) -> String {
    let what = describe_branch(cx, sim, origin, differences);
    if !differences.has_mixed_versions {
        return what;
    }
    format!("{} · {what}", versions::display_name(cx, plan_version(sim.world().plan())))
}

/// Returns a branch's label without the version.
fn describe_branch(
    cx: ViewContext<'_>,
    sim: &Sim,
    origin: &Origin,
    differences: BranchDifferences,
) -> String {
    let BranchDifferences {
        has_mixed_sizes: sized,
        has_disabled_rule: ruled,
        has_omitted_action: changed,
        ..
    } = differences;
    if changed && origin.forked_at == Instant::ZERO {
        return t!(cx.messages, "future-first");
    }
    // Branches that the user forked later are still named after their action.
    if ruled && origin.forked_at == Instant::ZERO {
        return match picture::disabled_guard(sim.world().plan()) {
            Some(guard) => t!(
                cx.messages,
                "future-no-rule",
                rule = reason::describe_guard(cx.messages, &guard)
            ),
            None => t!(cx.messages, "future-rules"),
        };
    }
    // Host indices are specific to each branch.
    let describe =
        |action| reason::describe_action(cx.messages, &Picture::from_world(sim.world()), action);
    let without = origin.omitted.as_ref();
    let without = without.map(|action| t!(cx.messages, "future-without", what = describe(action)));
    let forked_at = origin.forked_at;
    let action = without.or_else(|| sim.first_change_since(forked_at, origin.shared).map(describe));
    let masters = sim.world().plan().nodes.iter().filter(|node| !node.slots.is_empty()).count();
    let w = cx.messages;
    let size = (sized && masters > 0).then(|| t!(w, "future-size", n = masters));
    let action = action.or_else(|| {
        size.is_none().then(|| match forked_at.as_millis() {
            0 => t!(w, "future-untouched"),
            ms => t!(w, "future-plain", seconds = format_seconds(ms)),
        })
    });
    let lost: u64 = (0..sim.world().apps()).filter_map(|n| Some(sim.world().ledger(n)?.lost)).sum();
    let lost = (lost > 0).then(|| t!(w, "app-lost", n = lost));
    // The distinguishing part comes first, because long labels are truncated.
    action.into_iter().chain(lost).chain(size).collect::<Vec<_>>().join(" · ")
}

/// Renders the timeline below the stage, as wide as the slot bar. Writes, marks, lanes and the
/// playhead share one scale.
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
    let marks = marks(cx, from, to, &place).into_iter().map(|(mark, covered)| {
        let what = cx.run.sim.history().record(mark.seq);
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
        // The playhead label hides nearby tick labels. That depends on pixels, so CSS decides.
        let style = format!("{};--apart:{}", left(x), x.abs_diff(place(now)));
        html! { <i {style}>{ text }</i> }
    });
    let zoom = |id: &'static str, sign: &'static str, closer: bool| {
        let text = w.format(id, &[]);
        html! {
            <button class="icon" data-testid={id} aria-label={text.clone()} title={text} onclick={cx.on(Msg::Clock(ClockMsg::Zoom { closer }))}>{ sign }</button>
        }
    };
    let x = place(now).min(WIDTH);
    let label = format!("left:clamp(8px,{}.{}%,calc(100% - 16px))", x / 10, x % 10);
    html! {
        <footer class={classes!("time", page.has_lanes().then_some("with-lanes"))} aria-label={t!(w, "timeline")}>
            if page.has_lanes() { { strip::strip(cx, from, to) } }
            <div class="line">
                <svg viewBox="0 0 1000 16" preserveAspectRatio="none" aria-hidden="true">
                    { forecast(cx.run.forecast.unrepaired.as_ref(), "alone", &place) }
                    { forecast(cx.run.forecast.repaired.as_ref(), "helped", &place) }
                    { writes(cx, from, to, &place) }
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
                    <b>{ format_seconds(now.as_millis()) }</b>{ " " }{ t!(w, "unit-s") }
                </span>
            </div>
            <div class="zoom">
                { zoom("zoom-in", "+", true) }
                { zoom("zoom-out", "−", false) }
                <button class="icon" data-testid="signs" aria-label={t!(w, "signs")} title={t!(w, "signs")} onclick={cx.on(Msg::SetOverlay(Some(Overlay::TimelineLegend)))}>{ "?" }</button>
                <button class="icon" data-testid="lanes" aria-pressed={page.settings.lanes.to_string()} aria-label={t!(w, "lanes")} title={format!("{} (T)", t!(w, "lanes"))} onclick={cx.on(Msg::ToggleLanes)}>{ "≡" }</button>
            </div>
        </footer>
    }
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
    let within = |mark: &&Mark| (from..=to).contains(&mark.at.as_millis());
    let mut marks: Vec<(Mark, bool)> =
        cx.run.sim.history().marks().iter().filter(within).map(|mark| (*mark, false)).collect();
    let rank = |mark: &Mark| (mark.is_key_event, mark.kind.priority(), mark.seq);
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
