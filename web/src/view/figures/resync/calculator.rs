//! Sliders that multiply a write rate by a time, for the sizes of the backlog and the output buffer.

use yew::prelude::*;

use super::{bar, row, share};
use crate::{platform, t, view::ViewContext};

/// In megabytes per second.
const RATE_MAX: u32 = 20;
const SECONDS_MAX: u32 = 120;
/// The defaults of Redis, in megabytes.
const BACKLOG_DEFAULT: u32 = 1;
const HARD_LIMIT_DEFAULT: u32 = 256;

#[derive(PartialEq, Properties)]
struct Labels {
    rate: AttrValue,
    break_time: AttrValue,
    sync_time: AttrValue,
    backlog: AttrValue,
    buffer: AttrValue,
    default: AttrValue,
    seconds: AttrValue,
}

pub(super) fn calculator(cx: ViewContext<'_>) -> Html {
    let w = cx.messages;
    html! {
        <>
            <h3>{ t!(w, "resync-sizes") }</h3>
            <Calculator
                rate={t!(w, "resync-rate")}
                break_time={t!(w, "resync-break-time")}
                sync_time={t!(w, "resync-sync-time")}
                backlog={t!(w, "resync-backlog-needs")}
                buffer={t!(w, "resync-buffer-needs")}
                default={t!(w, "resync-default")}
                seconds={t!(w, "resync-seconds")}
            />
        </>
    }
}

#[function_component]
fn Calculator(labels: &Labels) -> Html {
    let rate = use_state(|| 10_u32);
    let break_s = use_state(|| 30_u32);
    let sync_s = use_state(|| 80_u32);
    let product = |label: &AttrValue, class: &'static str, seconds: u32, default: u32| {
        let place = |mb: u32| share(mb.into(), (RATE_MAX * SECONDS_MAX).into());
        let needed = *rate * seconds;
        let bars = html! {
            <>{ bar(class, 0.0, place(needed)) }{ bar("resync-default", place(default), place(default)) }</>
        };
        html! {
            <>
                { row(label, &format!("{} × {seconds} = {needed} MB", *rate), bars) }
                <p class="resync-default" style={format!("margin-left:{:.1}%", place(default))}>
                    { format!("{} {default} MB", labels.default) }
                </p>
            </>
        }
    };
    html! {
        <>
            { slider(&labels.rate, &rate, RATE_MAX, &format!("MB/{}", labels.seconds)) }
            { slider(&labels.break_time, &break_s, SECONDS_MAX, &labels.seconds) }
            { slider(&labels.sync_time, &sync_s, SECONDS_MAX, &labels.seconds) }
            <div class="resync-products" aria-live="polite">
                { product(&labels.backlog, "resync-backlog", *break_s, BACKLOG_DEFAULT) }
                { product(&labels.buffer, "resync-waiting", *sync_s, HARD_LIMIT_DEFAULT) }
            </div>
        </>
    }
}

fn slider(label: &str, state: &UseStateHandle<u32>, max: u32, unit: &str) -> Html {
    let (value, setter) = (**state, state.setter());
    let oninput = move |event: InputEvent| {
        if let Ok(value) = platform::value_of_input(&event).parse() {
            setter.set(value);
        }
    };
    html! {
        <label class="resync-slider">
            { label }
            <input type="range" min="1" max={max.to_string()} value={value.to_string()} {oninput} />
            <b>{ format!("{value} {unit}") }</b>
        </label>
    }
}
