//! Blocks that accompany lesson text: signs, commands, the closing timeline, and the model's limitations.

use slotscope_tutorial::{Screen as Step, Stop, lesson::TaskState};
use yew::prelude::*;

use super::{ViewContext, icon::Icon, prose::spans};
use crate::{i18n::format_seconds, t};

/// Renders a circle that is empty, or has a cross or a tick. It always comes with a word.
pub(super) fn sign(state: TaskState) -> Html {
    let icon = match state {
        TaskState::Open => None,
        TaskState::Failed => Some(Icon::Close),
        TaskState::Passed => Some(Icon::Check),
    };
    html! { <span class="lesson-sign">{ for icon.map(Icon::view) }</span> }
}

/// Renders the screen's commands, which go below the headline.
pub(super) fn command(step: &Step) -> Html {
    // A line must not break at the hyphen of an option, or between an option and its value.
    let word =
        |words: &[&str]| html! { <>{ " " }<span class="typed-word">{ words.join(" ") }</span></> };
    let lines = step.command.iter().map(|line| {
        let (first, rest) = line.split_once(' ').unwrap_or((line, ""));
        let words: Vec<&str> = rest.split(' ').collect();
        let groups = words.chunk_by(|one, next| one.starts_with('-') && !next.starts_with('-'));
        html! { <>{ first.to_owned() }{ for groups.map(word) }{ "\n" }</> }
    });
    html! { if !step.command.is_empty() { <pre class="command"><code>{ for lines }</code></pre> } }
}

/// Renders the model's limitations, which the last screen lists.
pub(super) fn limitations(cx: ViewContext<'_>, step: &Step, stop: &Stop) -> Html {
    if step.simplifications.is_empty() {
        return Html::default();
    }
    html! { <p class="left-out">{ spans(cx, stop, &step.simplifications) }</p> }
}

/// Renders one row per event: its time since the first event, and a bar for the time since the
/// previous one.
pub(super) fn event_timeline(cx: ViewContext<'_>, step: &Step, stop: &Stop) -> Html {
    let at = |ask: &String| stop.value(ask).and_then(|value| value.parse::<u32>().ok());
    let times: Vec<u32> = step.timeline.iter().filter_map(|beat| at(&beat.query)).collect();
    // Show nothing unless all the events occurred in this run.
    let Some((first, last)) = times.first().zip(times.last()) else { return Html::default() };
    if times.len() < step.timeline.len() || last <= first {
        return Html::default();
    }
    let percent = |ms: u32| f64::from(ms) / f64::from(last - first) * 100.0;
    let mut before = *first;
    let rows = step.timeline.iter().zip(&times).map(|(beat, at)| {
        let (from, took) = (before - first, at.saturating_sub(before));
        before = *at;
        let bar = format!("left:{:.2}%;width:{:.2}%", percent(from), percent(took));
        let passed = format_seconds(u64::from(at - first));
        html! {
            <li data-ms={(at - first).to_string()}>
                <b>{ t!(cx.messages, "n-seconds", n = passed) }</b><span>{ spans(cx, stop, &beat.text) }</span><i style={bar} />
            </li>
        }
    });
    html! { <ol class="beats" data-testid="beats">{ for rows }</ol> }
}
