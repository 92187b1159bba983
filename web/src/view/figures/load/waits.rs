//! How long the reads of each server waited, over the last seconds.

use slotscope_core::sim::{
    HostIdx,
    apps::load::{LoadView, WAIT_HISTORY_MS, WAIT_STEP_MS},
};
use yew::prelude::*;

use super::{hue, server_label, servers};
use crate::{t, view::ViewContext};

/// The scale is fixed up to this wait, so that short waits look short.
const SCALE_MS_MIN: u64 = 500;

/// Even the shortest wait gets a visible column.
const HEIGHT_PERCENT_MIN: u64 = 4;

pub(super) fn timeline(cx: ViewContext<'_>, load: &LoadView) -> Html {
    let (now, w) = (cx.run.sim.world().now(), cx.messages);
    let scale_ms = load.waits.iter().map(|sample| sample.wait_ms).fold(SCALE_MS_MIN, u64::max);
    let row = |at: HostIdx| {
        let columns = load.waits.iter().filter(|sample| sample.server == at).filter_map(|sample| {
            let x = WAIT_HISTORY_MS.checked_sub(now.ms_since(sample.at))?;
            let height = (sample.wait_ms * 100 / scale_ms).max(HEIGHT_PERCENT_MIN);
            Some(format!("M{x} 100v-{height}h{}V100z", WAIT_STEP_MS * 3 / 4))
        });
        html! {
            <li class={hue(cx, Some(at))}>
                { server_label(cx, at) }
                <svg viewBox={format!("0 0 {WAIT_HISTORY_MS} 100")} preserveAspectRatio="none" aria-hidden="true">
                    <path d={columns.collect::<String>()} />
                </svg>
                <b>{ t!(w, "load-ms", ms = load.recent_wait_ms(at)) }</b>
            </li>
        }
    };
    html! {
        <>
            <h3>{ t!(w, "load-waits-title") }</h3>
            <ul class="load-rows load-waits">
                { for servers(cx, load).into_iter().map(row) }
                <li>
                    <span />
                    <span class="load-axis">
                        <span>{ t!(w, "load-ago", seconds = WAIT_HISTORY_MS / 1000) }</span>
                        <span>{ t!(w, "load-now") }</span>
                    </span>
                </li>
            </ul>
            <p>{ t!(w, "load-waits-note") }</p>
        </>
    }
}
