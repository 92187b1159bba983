//! The named applications in the Lab's column: what went wrong for them, and their buttons.

use slotscope_core::sim::apps::{AppKind, AppView, lock::HolderStatus};
use yew::prelude::*;

use super::summary::{fact, fact_list};
use crate::{
    model::{AppControl, LabMsg, Msg},
    source::app_counts::AppCounts,
    t,
    view::ViewContext,
};

/// Renders the counters and the running applications. The counters stay after a stop.
pub(super) fn applications(cx: ViewContext<'_>) -> Option<Html> {
    let AppCounts { double_holders, stale_reads, missed_messages } = cx.run.picture.app_counts;
    let counts = [
        ("lab-fact-double-holders", double_holders),
        ("lab-fact-stale-reads", stale_reads),
        ("lab-fact-missed-messages", missed_messages),
    ];
    let facts: Vec<_> = counts
        .into_iter()
        .filter_map(|(label, count)| count.map(|n| fact(label, &n, n > 0)))
        .collect();
    let running = cx.run.picture.applications.iter().enumerate().filter(|(_, app)| !app.is_stopped);
    let rows: Vec<_> = running.map(|(index, app)| row(cx, index, app)).collect();
    (!facts.is_empty() || !rows.is_empty()).then(|| {
        html! {
            <section class="lab-apps" aria-label={t!(cx.messages, "lab-apps")}>
                if !facts.is_empty() { { fact_list(cx, facts) } }
                <ul>{ for rows }</ul>
            </section>
        }
    })
}

fn row(cx: ViewContext<'_>, index: usize, app: &AppView) -> Html {
    let w = cx.messages;
    let button = |id: &'static str, control| {
        html! {
            <button data-testid={id} aria-label={format!("{} {}", t!(w, id), app.name)} onclick={cx.on(Msg::Lab(LabMsg::ControlApp(index, control)))}>
                { t!(w, id) }
            </button>
        }
    };
    let status = status_id(cx, app);
    let (text, toggle) = if app.is_paused {
        (
            t!(w, "lab-app-paused", status = t!(w, status)),
            button("lab-app-resume", AppControl::Resume),
        )
    } else {
        (t!(w, status), button("lab-app-pause", AppControl::Pause))
    };
    html! {
        <li key={index} data-testid="lab-app" data-name={app.name.clone()} data-status={status.trim_start_matches("lab-app-")}>
            <b>{ &app.name }</b><span>{ text }</span>{ toggle }{ button("lab-app-stop", AppControl::Stop) }
        </li>
    }
}

fn status_id(cx: ViewContext<'_>, app: &AppView) -> &'static str {
    let holds_lock = || {
        let mut holders = cx.run.sim.world().lock().holders.into_iter();
        holders.any(|it| it.name == app.name && matches!(it.status, HolderStatus::Holding { .. }))
    };
    match app.kind {
        AppKind::Lock if holds_lock() => "lab-app-holding",
        AppKind::Lock => "lab-app-waiting",
        AppKind::Reader => "action-reader",
        AppKind::Load => "action-load",
        AppKind::Pipeline => "action-pipeline",
        AppKind::Subscriber => "action-subscriber",
        AppKind::Writer => "action-writer",
        _ => "application",
    }
}
