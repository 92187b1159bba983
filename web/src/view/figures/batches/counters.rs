//! A column for each counter, with its stored value, and a row for each attempt to send a batch.

use slotscope_core::sim::apps::pipeline::{Attempt, CommandOutcome, CounterView, PipelineView};
use yew::prelude::*;

use super::server_name;
use crate::{
    i18n::Messages,
    t,
    view::{ViewContext, figures::legend},
};

const ROWS: usize = 3;

pub(super) fn figure(cx: ViewContext<'_>, app: &PipelineView) -> Html {
    let (w, counts) = (cx.messages, app.counts);
    let recent = &app.history[app.history.len().saturating_sub(ROWS)..];
    html! {
        <>
            <h3>{ t!(w, "batches-title", app = app.name.as_str()) }</h3>
            <table class="batches-table">
                <thead><tr>
                    <td class="batches-labels">
                        <span>{ t!(w, "batches-master") }</span>
                        <span>{ t!(w, "batches-key") }</span>
                        <span>{ t!(w, "batches-value") }</span>
                    </td>
                    { for app.counters.iter().map(|counter| heading(cx, counter)) }
                </tr></thead>
                <tbody>{ for (0..ROWS).map(|n| row(w, app.counters.len(), recent.get(n))) }</tbody>
            </table>
            { legend([
                ("batches-done", t!(w, "batches-done-count", count = counts.done)),
                ("batches-refused", t!(w, "batches-refused-count", count = counts.refused)),
                ("batches-unknown", t!(w, "batches-unknown-count", count = counts.unknown)),
            ]) }
        </>
    }
}

fn heading(cx: ViewContext<'_>, counter: &CounterView) -> Html {
    let excess = counter.excess();
    html! {
        <th scope="col">
            <div class={classes!("batches-counter", (excess > 0).then_some("batches-too-high"))}>
                <span>{ counter.master.map(|master| server_name(cx, master)) }</span>
                <span title={counter.key.clone()}>{ &counter.key }</span>
                <b>{ counter.value.map_or_else(|| "–".into(), |value| value.to_string()) }</b>
                if excess > 0 {
                    <span class="batches-fault">{ t!(cx.messages, "batches-excess", count = excess) }</span>
                }
            </div>
        </th>
    }
}

/// A row without an attempt keeps the height of the figure constant.
fn row(w: &Messages, columns: usize, attempt: Option<&Attempt>) -> Html {
    let Some(attempt) = attempt else {
        return html! { <tr aria-hidden="true">{ for (0..=columns).map(|_| html! { <td /> }) }</tr> };
    };
    let label = match (attempt.number, attempt.is_transaction) {
        (1, false) => t!(w, "batches-first"),
        (1, true) => "MULTI".into(),
        (number, _) => t!(w, "batches-retry", number = number - 1),
    };
    html! {
        <tr>
            <th scope="row">{ label }</th>
            { for attempt.outcomes.iter().map(|outcome| cell(w, outcome)) }
        </tr>
    }
}

fn cell(w: &Messages, outcome: &CommandOutcome) -> Html {
    let (class, text) = match outcome {
        CommandOutcome::Skipped => ("batches-skipped", t!(w, "batches-skipped")),
        CommandOutcome::Waiting => ("", "INCR …".into()),
        CommandOutcome::Done(value) => ("batches-done", format!("INCR → {value}")),
        CommandOutcome::Refused(Some(code)) => ("batches-refused", code.clone()),
        CommandOutcome::Refused(None) => ("batches-refused", t!(w, "batches-refused")),
        _ => ("batches-unknown", t!(w, "batches-unknown")),
    };
    html! { <td><span class={classes!("batches-command", class)} title={text.clone()}>{ text }</span></td> }
}
