//! What stands beside the sentences of a lesson: commands, the line of time at the end of a story, drawn to
//! scale, and what the model leaves out.

use slotscope_tutorial::{Screen as Step, Stop};
use yew::prelude::*;

use super::{ViewContext, prose::spans, terminal};
use crate::{i18n::seconds, t};

/// Commands, below the large line.
pub(super) fn command(step: &Step) -> Html {
    let lines = step.command.iter().map(|line| {
        let (first, rest) = line.split_once(' ').unwrap_or((line, ""));
        html! { <>{ first.to_owned() }{ for rest.split(' ').map(terminal::whole) }{ "\n" }</> }
    });
    html! { if !step.command.is_empty() { <pre class="command"><code>{ for lines }</code></pre> } }
}

/// What this model leaves out, on the last screen.
pub(super) fn leaves_out(s: ViewContext<'_>, step: &Step, stop: &Stop) -> Html {
    if step.leaves_out.is_empty() {
        return Html::default();
    }
    html! { <p class="left-out">{ spans(s, stop, &step.leaves_out) }</p> }
}

/// One row a moment: when it was, counted from the first, and a bar as long as what led to it.
pub(super) fn beats(s: ViewContext<'_>, step: &Step, stop: &Stop) -> Html {
    let at = |ask: &String| stop.number(ask).and_then(|said| said.parse::<u32>().ok());
    let times: Vec<u32> = step.beats.iter().filter_map(|beat| at(&beat.ask)).collect();
    // A run in which one of them never came has another story.
    let Some((first, last)) = times.first().zip(times.last()) else { return Html::default() };
    if times.len() < step.beats.len() || last <= first {
        return Html::default();
    }
    let part = |ms: u32| f64::from(ms) / f64::from(last - first) * 100.0;
    let mut before = *first;
    let rows = step.beats.iter().zip(&times).map(|(beat, at)| {
        let (from, took) = (before - first, at.saturating_sub(before));
        before = *at;
        let bar = format!("left:{:.2}%;width:{:.2}%", part(from), part(took));
        let passed = seconds(u64::from(at - first));
        html! {
            <li data-ms={(at - first).to_string()}>
                <b>{ t!(s.words, "n-seconds", n = passed) }</b><span>{ spans(s, stop, &beat.text) }</span><i style={bar} />
            </li>
        }
    });
    html! { <ol class="beats" data-testid="beats">{ for rows }</ol> }
}
