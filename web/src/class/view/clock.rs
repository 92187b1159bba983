//! The countdown, and the speaker's stopwatch.

use gloo_timers::callback::Interval;
use yew::prelude::*;

use crate::class::{browser::unix_ms, format::format_clock};

/// Short enough that no second is skipped.
const TICK_MS: u32 = 250;
/// How long a finished countdown keeps showing 0:00.
const LINGER_MS: u64 = 5000;

#[derive(PartialEq, Properties)]
pub(super) struct CountdownProps {
    pub end_ms: u64,
}

#[function_component]
pub(super) fn Countdown(&CountdownProps { end_ms }: &CountdownProps) -> Html {
    let now_ms = use_unix_ms();
    html! {
        if now_ms.saturating_sub(end_ms) <= LINGER_MS {
            <b class="countdown" data-testid="class-countdown">{ format_clock(end_ms.saturating_sub(now_ms)) }</b>
        }
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct StopwatchProps {
    pub start_ms: u64,
}

#[function_component]
pub(super) fn Stopwatch(props: &StopwatchProps) -> Html {
    let elapsed_ms = use_unix_ms().saturating_sub(props.start_ms);
    html! { <b data-testid="notes-clock">{ format_clock(elapsed_ms) }</b> }
}

/// Returns the time, and renders the component again as it passes.
#[hook]
fn use_unix_ms() -> u64 {
    let trigger = use_force_update();
    use_effect_with((), move |()| {
        let interval = Interval::new(TICK_MS, move || trigger.force_update());
        move || drop(interval)
    });
    unix_ms()
}
