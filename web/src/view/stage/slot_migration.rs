//! Draws atomic slot migration: the progress on both masters, and how long writes are delayed.

use slotscope_core::{
    node::{MoveStage, MoveView},
    sim::{ClientEvent, HostIdx, What},
    time::Instant,
};
use slotscope_tutorial::{Highlight, Layer};
use yew::prelude::*;

use super::{
    ViewContext,
    text::{Line, Style},
};
use crate::{i18n::format_seconds, scene::frame::APP_HALF_HEIGHT, t};

/// The time span that an application's row shows.
const ROW_MS: u32 = 4000;
/// Latencies from this value up are shown in seconds, because a phone has no room for more digits.
const SECONDS_FROM_MS: u64 = 2000;
/// Added to each bar's length, so that a write with no latency is still visible.
const MIN_BAR_WIDTH: f64 = 1.25;

/// Returns a node's migrations, or none if the stage shows another node's view.
fn visible_migrations(cx: ViewContext<'_>, host: HostIdx) -> &[MoveView] {
    let is_known = cx.run.scene.viewpoint.is_none_or(|eyes| eyes == host);
    cx.run.picture.view(host).filter(|_| is_known).map_or(&[], |view| &view.moves)
}

/// Whether a master is importing a copy of `slot` that clients cannot see yet.
pub(super) fn is_importing_hidden(cx: ViewContext<'_>, host: HostIdx, slot: u16) -> bool {
    let has = |migration: &MoveView| {
        migration.slots.iter().any(|(a, b)| (a.get()..=b.get()).contains(&slot))
    };
    visible_migrations(cx, host)
        .iter()
        .any(|migration| !migration.is_export && migration.with.is_some() && has(migration))
}

/// Returns a master's label lines for migration progress and paused writes.
pub(super) fn label_lines(cx: ViewContext<'_>, host: HostIdx) -> impl Iterator<Item = Line> {
    let (w, moves) = (cx.messages, visible_migrations(cx, host));
    let furthest = moves
        .iter()
        .filter(|migration| migration.with.is_some())
        .max_by_key(|migration| migration.stage);
    let step = furthest.and_then(|migration| match (migration.is_export, migration.stage) {
        (true, MoveStage::Granted) => Some(t!(w, "move-granted")),
        (true, MoveStage::Paused) | (_, MoveStage::CleaningUp) => None,
        (true, _) => Some(t!(w, "move-copies")),
        (false, _) => Some(t!(w, "move-hides")),
    });
    let pause = moves.iter().any(|migration| migration.pauses).then(|| t!(w, "move-pauses"));
    let lines = [(pause, Style::Alarm), (step, Style::Plain)].into_iter();
    lines.filter_map(|(text, style)| Some(Line::new(style, text?).with_test_id("move")))
}

/// Draws an application's write latencies: one bar per write, from request to reply.
pub(super) fn latency_bars(cx: ViewContext<'_>, n: u16, x: f64, width: f64) -> Html {
    let (w, staging, now) = (cx.messages, &cx.page.staging, cx.run.picture.now);
    let Some(stats) = cx.run.picture.ledgers.get(usize::from(n)) else { return Html::default() };
    let middle = cx.run.scene.frame_of(n).app_row.0;
    let is_small = width < 17.0 * cx.run.scene.frame.font_size;
    let padding = if is_small { 10.0 } else { 20.0 };
    let (from, to) = (x - width / 2.0 + padding, x + width / 2.0 - padding);
    let x_at = |at: Instant| {
        let ago = u32::try_from(now.ms_since(at)).unwrap_or(ROW_MS).min(ROW_MS);
        to - (to - from) * f64::from(ago) / f64::from(ROW_MS)
    };
    let (mut bars, mut errors, y) = (String::new(), String::new(), middle + 12.0);
    // Go from newest to oldest. Only one write is in flight at a time, so a write without a reply
    // is still pending.
    let mut answered = now;
    for record in cx.run.sim.history().until(now).iter().rev() {
        let What::Client { client, event } = &record.what else { continue };
        let is_old = now.ms_since(record.at) >= u64::from(ROW_MS);
        match event {
            _ if *client != n => {}
            ClientEvent::Acked { .. } | ClientEvent::Error { .. } if is_old => break,
            ClientEvent::Acked { .. } => answered = record.at,
            ClientEvent::Error { .. } => {
                answered = record.at;
                errors.push_str(&format!("M{:.1} {}v18", x_at(answered), y - 9.0));
            }
            ClientEvent::Sent { .. } => {
                let (left, right) = (x_at(record.at), x_at(answered) + MIN_BAR_WIDTH);
                bars.push_str(&format!("M{left:.1} {y}H{right:.1}"));
            }
            ClientEvent::Copied { .. }
            | ClientEvent::Moved { .. }
            | ClientEvent::LostWrite { .. }
            | ClientEvent::Stale { .. }
            | ClientEvent::MapLoaded(_) => {}
        }
    }
    let name = match stats.only.map(|slot| slot.to_string()) {
        Some(slot) if is_small => t!(w, "slot", n = slot),
        Some(slot) => t!(w, "application-of", slot = slot),
        None => t!(w, "application"),
    };
    // Show only the most severe counter.
    let lost = if staging.shows(&Layer::Lost) { stats.lost } else { 0 };
    let slowest = stats.slowest_ms;
    let count = match (lost, stats.errors) {
        (0, 0) if slowest < SECONDS_FROM_MS => t!(w, "app-slowest", ms = slowest.to_string()),
        (0, 0) => t!(w, "app-slowest-seconds", seconds = format_seconds(slowest)),
        (0, errors) => t!(w, "app-errors", n = errors),
        (lost, _) => t!(w, "app-lost", n = lost),
    };
    let class =
        classes!("app", stats.failing.then_some("failing"), staging.dim_class(Highlight::App));
    let top = (middle - 4.0).to_string();
    html! {
        <g {class} data-testid="application" data-errors={stats.errors.to_string()} data-lost={stats.lost.to_string()}>
            <rect class="program" x={(x - width / 2.0).to_string()} y={(middle - APP_HALF_HEIGHT).to_string()} width={width.to_string()} height="48" rx="12" />
            <text class={if is_small { "count" } else { "name" }} x={from.to_string()} y={top.clone()}>{ name }</text>
            <text class={classes!("count", (lost + stats.errors > 0).then_some("trouble"))} x={to.to_string()} y={top} text-anchor="end">{ count }</text>
            <path class="write took" d={bars} />
            <path class="write error" d={errors} />
        </g>
    }
}
