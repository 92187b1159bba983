//! Slots that move at once: what each of the two masters is doing, and how long writes wait for it.

use slotscope_core::{
    node::{MoveStage, MoveView},
    sim::{ClientEvent, HostIdx, What},
    time::Instant,
};
use slotscope_tutorial::{Highlight, Layer};
use yew::prelude::*;

use super::{ViewContext, programs::HALF};
use crate::{i18n::seconds, t};

/// So much time fits into an application's row.
const ROW_MS: u32 = 4000;
/// Longer waits are told in seconds: a phone has no room for their digits.
const SECONDS_FROM_MS: u64 = 2000;
/// The end of a bar: a write without any wait is still to be seen.
const TIP: f64 = 1.25;

/// The moves of a server, as far as the eyes of the stage know them.
fn of(s: ViewContext<'_>, host: HostIdx) -> &[MoveView] {
    let is_known = s.run.scene.eyes.is_none_or(|eyes| eyes == host);
    s.run.picture.view(host).filter(|_| is_known).map_or(&[], |view| &view.moves)
}

/// Whether a master gets a copy of this slot, which it shows to no client.
pub(super) fn hides(s: ViewContext<'_>, host: HostIdx, slot: u16) -> bool {
    let has = |one: &MoveView| one.slots.iter().any(|(a, b)| (a.get()..=b.get()).contains(&slot));
    of(s, host).iter().any(|one| !one.is_export && one.with.is_some() && has(one))
}

/// The words below a master: how far it has got, and whether its writes wait.
pub(super) fn lines(s: ViewContext<'_>, host: HostIdx) -> impl Iterator<Item = Html> {
    let (w, moves) = (s.words, of(s, host));
    let furthest = moves.iter().filter(|one| one.with.is_some()).max_by_key(|one| one.stage);
    let step = furthest.and_then(|one| match (one.is_export, one.stage) {
        (true, MoveStage::Granted) => Some(t!(w, "move-granted")),
        (true, MoveStage::Paused) | (_, MoveStage::CleaningUp) => None,
        (true, _) => Some(t!(w, "move-copies")),
        (false, _) => Some(t!(w, "move-hides")),
    });
    let pause = moves.iter().any(|one| one.pauses).then(|| t!(w, "move-pauses"));
    let lines = [(pause, "unit trouble"), (step, "unit")].into_iter();
    lines.filter_map(|(text, class)| {
        let text = text?;
        Some(html! { <tspan {class} data-testid="move">{ text }</tspan> })
    })
}

/// An application whose waits are the subject: each write is a bar from its sending to its answer.
pub(super) fn waits(s: ViewContext<'_>, n: u16, x: f64, wide: f64) -> Html {
    let (w, staging, now) = (s.words, &s.page.staging, s.run.picture.now);
    let Some(ledger) = s.run.picture.ledgers.get(usize::from(n)) else { return Html::default() };
    let middle = s.run.scene.frame_of(n).foot.0;
    let is_small = wide < 15.0 * s.run.scene.frame.text;
    let side = if is_small { 10.0 } else { 20.0 };
    let (from, to) = (x - wide / 2.0 + side, x + wide / 2.0 - side);
    let place = |at: Instant| {
        let ago = u32::try_from(now.ms_since(at)).unwrap_or(ROW_MS).min(ROW_MS);
        to - (to - from) * f64::from(ago) / f64::from(ROW_MS)
    };
    let (mut bars, mut errors, y) = (String::new(), String::new(), middle + 12.0);
    // From the newest back. One write is under way at a time: one without an answer is still waiting.
    let mut answered = now;
    for record in s.run.sim.history().until(now).iter().rev() {
        let What::Client { client, event } = &record.what else { continue };
        let is_old = now.ms_since(record.at) >= u64::from(ROW_MS);
        match event {
            _ if *client != n => {}
            ClientEvent::Acked { .. } | ClientEvent::Error { .. } if is_old => break,
            ClientEvent::Acked { .. } => answered = record.at,
            ClientEvent::Error { .. } => {
                answered = record.at;
                errors.push_str(&format!("M{:.1} {}v18", place(answered), y - 9.0));
            }
            ClientEvent::Sent { .. } => {
                let (left, right) = (place(record.at), place(answered) + TIP);
                bars.push_str(&format!("M{left:.1} {y}H{right:.1}"));
            }
            ClientEvent::Copied { .. }
            | ClientEvent::Moved { .. }
            | ClientEvent::LostWrite { .. }
            | ClientEvent::Stale { .. }
            | ClientEvent::MapLoaded(_) => {}
        }
    }
    let name = match ledger.only.map(|slot| slot.to_string()) {
        Some(slot) if is_small => t!(w, "slot", n = slot),
        Some(slot) => t!(w, "application-of", slot = slot),
        None => t!(w, "application"),
    };
    // What is worst is told.
    let lost = if staging.shows(&Layer::Lost) { ledger.lost } else { 0 };
    let slowest = ledger.slowest_ms;
    let count = match (lost, ledger.errors) {
        (0, 0) if slowest < SECONDS_FROM_MS => t!(w, "app-slowest", ms = slowest.to_string()),
        (0, 0) => t!(w, "app-slowest-seconds", seconds = seconds(slowest)),
        (0, errors) => t!(w, "app-errors", n = errors),
        (lost, _) => t!(w, "app-lost", n = lost),
    };
    let class = classes!("app", ledger.failing.then_some("failing"), staging.tone(Highlight::App));
    let top = (middle - 4.0).to_string();
    html! {
        <g {class} data-testid="application" data-errors={ledger.errors.to_string()} data-lost={ledger.lost.to_string()}>
            <rect class="program" x={(x - wide / 2.0).to_string()} y={(middle - HALF).to_string()} width={wide.to_string()} height="48" rx="12" />
            <text class={if is_small { "count" } else { "name" }} x={from.to_string()} y={top.clone()}>{ name }</text>
            <text class={classes!("count", (lost + ledger.errors > 0).then_some("trouble"))} x={to.to_string()} y={top} text-anchor="end">{ count }</text>
            <path class="write took" d={bars} />
            <path class="write error" d={errors} />
        </g>
    }
}
