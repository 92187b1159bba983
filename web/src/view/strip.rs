//! The sequence diagram above the timeline: one lane per node, with the messages that had an
//! effect.

use yew::prelude::*;

use slotscope_core::sim::FlightKind;

use super::ViewContext;
use crate::{
    model::{ClockMsg, Msg},
    scene::strip::{self, MessageLine},
    t,
};

/// The maximum number of lane labels.
const MAX_LABELS: usize = 10;

/// Renders the lanes for the time range `from..=to`, in milliseconds.
pub(super) fn strip(cx: ViewContext<'_>, from: u64, to: u64) -> Html {
    let lanes = cx.run.picture.hosts.len().max(1);
    let strip = strip::build(cx.run.sim.history(), cx.run.picture.now, lanes, (from, to));
    let step = 100.0 / f64::from(u32::try_from(lanes).unwrap_or(1));
    let y = |lane: usize| (f64::from(u32::try_from(lane).unwrap_or(0)) + 0.5) * step;
    // Extend the lanes past the current time only if the run has been rewound.
    let reach = if cx.run.sim.end() > cx.run.picture.now { 1000 } else { strip.now_x }.to_string();
    let lane_lines = (0..lanes).map(|lane| {
        let (y, hue) = (y(lane).to_string(), lane_class(cx, lane));
        html! { <line class={classes!("lane", hue)} x1="0" x2={reach.clone()} y1={y.clone()} y2={y} /> }
    });
    let gaps = strip.downtimes.iter().map(|gap| {
        let y = y(gap.lane).to_string();
        let class = if gap.frozen { "gap frozen" } else { "gap" };
        html! {
            <line {class} x1={gap.x1.to_string()} x2={gap.x2.max(gap.x1 + 1).to_string()} y1={y.clone()} y2={y} />
        }
    });
    let slants = strip.lines.iter().map(|slant| {
        html! {
            <line
                class={classes!("slant", message_class(slant), slant.ahead.then_some("ahead"))}
                x1={slant.x1.to_string()} x2={slant.x2.to_string()}
                y1={y(slant.from).to_string()} y2={y(slant.to).to_string()}
            />
        }
    });
    let dots = strip.marks.iter().map(|(lane, x, mark)| {
        let style = format!("left:{:.2}%;top:{:.2}%", f64::from(*x) / 10.0, y(*lane));
        let msg = ClockMsg::ToRecord(mark.seq, mark.at);
        html! {
            <button
                class={classes!("moment", mark.kind.id(), (mark.at > cx.run.picture.now).then_some("ahead"))}
                {style}
                tabindex="-1"
                aria-hidden="true"
                onclick={cx.on(Msg::Clock(msg))}
            />
        }
    });
    // With many lanes, label only every nth one.
    let one_in = lanes.div_ceil(MAX_LABELS);
    let named = cx.run.picture.hosts.iter().enumerate().step_by(one_in);
    let labels = named.map(|(n, host)| {
        html! { <span style={format!("top:{:.2}%", y(n))}>{ host.port }</span> }
    });
    let now = format!("left:{:.2}%", f64::from(strip.now_x) / 10.0);
    html! {
        <div class="strip" role="group" aria-label={t!(cx.messages, "strip")}>
            <div class="strip-labels">{ for labels }</div>
            <div class="strip-field">
                <svg viewBox="0 0 1000 100" preserveAspectRatio="none" aria-hidden="true">
                    { for lane_lines }{ for gaps }{ for slants }
                </svg>
                { for dots }
                <i class="strip-now" style={now} />
            </div>
        </div>
    }
}

fn lane_class(cx: ViewContext<'_>, lane: usize) -> String {
    ViewContext::shard_class(cx.run.scene.nodes.get(lane).and_then(|n| n.shard))
}

const fn message_class(slant: &MessageLine) -> &'static str {
    if slant.lost {
        return "lost";
    }
    match slant.kind {
        FlightKind::Fail => "failing",
        FlightKind::AuthRequest
        | FlightKind::AuthAck
        | FlightKind::Update
        | FlightKind::MfStart => "decisive",
        FlightKind::Ping
        | FlightKind::Pong
        | FlightKind::Meet
        | FlightKind::Publish
        | FlightKind::Module
        | FlightKind::Migration
        | FlightKind::Replication => "plain",
    }
}
