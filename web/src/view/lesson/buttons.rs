//! The buttons that act on a lesson's cluster, with their fields and the order in which they were pressed.

use slotscope_tutorial::{ActionButton, ButtonInput, Press, Screen, action::Inputs, plain_text};
use yew::prelude::*;

use super::controls::main_button;
use crate::{
    i18n::format_seconds,
    model::{ClockMsg, LessonMsg, Msg},
    platform, t,
    view::{ViewContext, app::Event, lab_actions},
};

/// A button has room for the numbers of its latest presses only.
const MAX_ORDER_NUMBERS: usize = 2;

/// Renders the buttons that stay on their screen, and the tools of free play.
pub(super) fn task_buttons(cx: ViewContext<'_>, screen: &Screen) -> Html {
    let staying =
        screen.buttons.iter().enumerate().filter(|(_, it)| it.task.is_some() && !it.is_reset());
    let buttons: Vec<Html> = staying
        .map(|(at, button)| {
            picker(cx, at, button).unwrap_or_else(|| {
                let inputs = cx.page.lesson.inputs(at, button);
                html! { <>{ fields(cx, at, button) }{ action_button(cx, at, button, inputs, None) }</> }
            })
        })
        .collect();
    html! {
        <>
            if !buttons.is_empty() { <div class="lesson-actions">{ for buttons }</div> }
            if screen.plan.is_free_play { { free_play_controls(cx) } }
        </>
    }
}

/// Renders the screen's own button to the next screen, if it has one.
pub(super) fn leading_button(
    cx: ViewContext<'_>,
    screen: &Screen,
    class: &'static str,
) -> Option<Html> {
    let (at, button) = screen.buttons.iter().enumerate().find(|(_, it)| it.task.is_none())?;
    let class = if button.is_destructive() && class.is_empty() { "breaks" } else { class };
    let msg = LessonMsg::Pressed(cx.page.lesson.press_of(at, button));
    Some(picker(cx, at, button).unwrap_or_else(|| {
        html! { <>{ fields(cx, at, button) }{ main_button(cx, class, plain_text(&button.label), msg) }</> }
    }))
}

/// Renders one button for each value, if the action offers values to pick from.
fn picker(cx: ViewContext<'_>, at: usize, button: &ActionButton) -> Option<Html> {
    let ButtonInput { name, values, .. } = button.inputs.first().filter(|input| input.is_picker)?;
    let pick = |value: &String| {
        action_button(cx, at, button, vec![(name.clone(), value.clone())], Some(value))
    };
    Some(html! {
        <fieldset class="lesson-picker">
            <legend>{ plain_text(&button.label) }</legend>
            <div>{ for values.iter().map(pick) }</div>
        </fieldset>
    })
}

/// Renders a task's button, or the button for the value `pick`. A disabled button keeps the focus.
fn action_button(
    cx: ViewContext<'_>,
    at: usize,
    button: &ActionButton,
    inputs: Inputs,
    pick: Option<&String>,
) -> Html {
    let (lesson, w) = (&cx.page.lesson, cx.messages);
    let down = cx.page.stopped_target(button, &inputs);
    let order = lesson.press_order(at, pick.map(|_| &inputs));
    let latest = order.iter().skip(order.len().saturating_sub(MAX_ORDER_NUMBERS));
    let numbers = latest.map(usize::to_string).collect::<Vec<_>>().join(", ");
    let has_fields = pick.is_none() && !inputs.is_empty();
    let is_reviewing = lesson.is_reviewing() && lesson.target_stop().is_none();
    let is_disabled = down.is_some() || is_reviewing;
    let press = Msg::Lesson(LessonMsg::Pressed(Press::Button(at, inputs)));
    html! {
        <button
            class={classes!("lesson-action", (has_fields || button.task.is_none()).then_some("is-main"))}
            data-testid={if pick.is_some() { "lesson-pick" } else { "lesson-action" }}
            data-action={at.to_string()}
            data-value={pick.cloned()}
            aria-disabled={is_disabled.then_some("true")}
            title={is_reviewing.then(|| t!(w, "lesson-reviewing"))}
            onclick={(!is_disabled).then(|| cx.on(press))}
        >
            { pick.cloned().unwrap_or_else(|| plain_text(&button.label)) }
            if let Some(port) = down { <small>{ t!(w, "lesson-target-down", port = port.to_string()) }</small> }
            if !order.is_empty() && !has_fields {
                <span class="lesson-order" data-testid="press-order" data-steps={numbers.clone()}>{ t!(w, "lesson-press-number", n = numbers.as_str()) }</span>
            }
        </button>
    }
}

/// Renders the text fields of a button. Enter in a field presses the button.
fn fields(cx: ViewContext<'_>, at: usize, button: &ActionButton) -> Html {
    let press = Msg::Lesson(LessonMsg::Pressed(cx.page.lesson.press_of(at, button)));
    let onkeydown = cx.link.batch_callback(move |e: KeyboardEvent| {
        (e.key() == "Enter" && !e.is_composing()).then(|| Event::Page(press.clone()))
    });
    let field = |(n, (_, value)): (usize, (String, String))| {
        let oninput = cx.link.callback(move |e: InputEvent| {
            Event::Page(Msg::Lesson(LessonMsg::SetField(at, n, platform::value_of_input(&e))))
        });
        html! {
            <input
                class="field"
                data-testid="lesson-field"
                aria-label={format!("{} {}", plain_text(&button.label), n + 1)}
                autocomplete="off"
                autocapitalize="off"
                spellcheck="false"
                {value}
                {oninput}
                onkeydown={onkeydown.clone()}
            />
        }
    };
    cx.page.lesson.inputs(at, button).into_iter().enumerate().map(field).collect()
}

/// Renders the node actions and clock controls of a free-play screen.
fn free_play_controls(cx: ViewContext<'_>) -> Html {
    let (w, playing) = (cx.messages, cx.page.playback.playing);
    html! {
        <>
            <div class="by-hand">{ lab_actions::basic_action_panel(cx) }</div>
            <div class="clock-row">
                <button data-testid="play" aria-pressed={playing.to_string()} onclick={cx.on(Msg::Clock(ClockMsg::TogglePlay))}>
                    { if playing { t!(w, "pause") } else { t!(w, "play") } }
                </button>
                <span class="clock" data-testid="clock">{ t!(w, "n-seconds", n = format_seconds(cx.run.now().as_millis())) }</span>
            </div>
        </>
    }
}
