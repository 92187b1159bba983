//! The records of a run, as tabs of the terminal panel. Only the open tab is built.

use yew::prelude::*;

use crate::{
    i18n::{format_seconds, reason},
    model::{ClockMsg, Msg, Tab},
    t,
    view::{ViewContext, log, matrix, terminal, versions, writes},
};

const TABS: [(Tab, &str); 5] = [
    (Tab::Console, "tab-console"),
    (Tab::Events, "tab-events"),
    (Tab::Log, "tab-log"),
    (Tab::Writes, "tab-writes"),
    (Tab::Matrix, "tab-matrix"),
];
/// The maximum number of events shown. Rewinding the clock reveals earlier ones.
const MAX_EVENTS: usize = 50;

/// Renders the terminal with its tabs.
pub(super) fn records(cx: ViewContext<'_>) -> Html {
    let tab = |(tab, id): (Tab, &'static str)| {
        html! {
            <button role="tab" data-testid={id} aria-selected={(cx.page.tab == tab).to_string()} onclick={cx.on(Msg::SelectTab(tab))}>
                { cx.messages.format(id, &[]) }
            </button>
        }
    };
    let tabs = html! { <div class="lab-tabs" role="tablist" aria-label={t!(cx.messages, "lab-records")}>{ for TABS.map(tab) }</div> };
    let render = match cx.page.tab {
        Tab::Console => return terminal::terminal_with_tabs(cx, tabs, None),
        Tab::Events => events,
        Tab::Log => log::log,
        Tab::Writes => writes::writes,
        Tab::Matrix => matrix::matrix,
    };
    let sides = [cx.run].into_iter().chain(cx.run.twin()).map(|run| {
        html! {
            <div>
                if cx.run.twin().is_some() { <b>{ versions::display_name(cx, run.version()) }</b> }
                { render(ViewContext { run, ..cx }) }
            </div>
        }
    });
    terminal::terminal_with_tabs(
        cx,
        tabs,
        Some(html! { <div class="lab-records">{ for sides }</div> }),
    )
}

/// Lists the key events, newest first. Clicking one rewinds to it and explains it.
fn events(cx: ViewContext<'_>) -> Html {
    let history = cx.run.sim.history();
    let all = history.key_events();
    let past = &all[..all.partition_point(|mark| mark.at <= cx.run.now())];
    if past.is_empty() {
        return html! { <p class="hint">{ t!(cx.messages, "lab-no-events") }</p> };
    }
    let rows = past.iter().rev().take(MAX_EVENTS).filter_map(|mark| {
        let record = history.record(mark.seq)?;
        Some(html! {
            <li key={mark.seq.to_string()}>
                <button data-testid="event" onclick={cx.on(Msg::Clock(ClockMsg::ToRecord(mark.seq, mark.at)))}>
                    <small>{ t!(cx.messages, "n-seconds", n = format_seconds(mark.at.as_millis())) }</small>
                    { reason::describe_record(cx.messages, &cx.run.picture, record) }
                </button>
            </li>
        })
    });
    html! { <ol class="lab-events" aria-label={t!(cx.messages, "news")}>{ for rows }</ol> }
}
