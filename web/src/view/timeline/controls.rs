//! The playback controls: play, rewind, skip and speed.

use yew::prelude::*;

use crate::{
    i18n::format_seconds,
    model::{ClockMsg, FIXED_SPEEDS, Msg, Speed, TempoReason},
    platform, t,
    view::{ViewContext, app::Event},
};

/// How far one press rewinds: the Lab's node timeout.
const REWIND_MS: u64 = 5000;

/// Renders the playback controls.
pub(in crate::view) fn playback_controls(cx: ViewContext<'_>) -> Html {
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
    // Where there is a View menu, the steps are in it.
    let has_steps = cx.run.twin().is_none() && (page.settings.embedded || cx.run.beside.is_some());
    let rewind = ClockMsg::Dragged(cx.run.now().minus_ms(REWIND_MS));
    html! {
        <div class="transport">
            <button
                class="icon play"
                data-testid="play"
                aria-pressed={playing.to_string()}
                aria-label={play_text.clone()}
                title={format!("{play_text} (Space)")}
                onclick={cx.on(Msg::Clock(ClockMsg::TogglePlay))}
            >{ icon(if playing { "M6 4v12M13 4v12" } else { "M5 3v14l12-7z" }) }</button>
            { button("to-start", "M4 4v12M16 4v12l-9-6z", t!(w, "to-start"), "Home", ClockMsg::ToStart) }
            if has_steps {
                { button("step-back", "M14 4v12l-9-6z", t!(w, "step-back"), "←", ClockMsg::StepBack) }
                { button("step", "M6 4v12l9-6z", t!(w, "step"), "→", ClockMsg::Step) }
            } else {
                <button class="quiet" data-testid="rewind" onclick={cx.on(Msg::Clock(rewind))}>{ t!(w, "lab-rewind", seconds = REWIND_MS / 1000) }</button>
            }
            { button("next-interesting", "M4 4v12l9-6zM16 4v12", t!(w, "next-interesting"), ".", ClockMsg::Next) }
            { speed(cx) }
        </div>
    }
}

/// Renders a playback icon from an SVG path.
pub(in crate::view) fn icon(path: &'static str) -> Html {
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
        auto = t!(cx.messages, "speed-auto-at", speed = name(id));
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
