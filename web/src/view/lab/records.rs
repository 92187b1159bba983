//! The records of a run, as tabs of the terminal panel. Only the open tab is built.

use std::cmp::Reverse;

use slotscope_core::time::Instant;
use yew::prelude::*;

use crate::{
    i18n::{applications, format_seconds, reason},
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
/// The maximum number of events shown, of servers and of applications each.
/// Rewinding the clock reveals earlier ones.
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

/// A line of the Events tab.
struct EventRow {
    seq: u64,
    at: Instant,
    text: String,
    on_click: ClockMsg,
}

/// Lists the key events, newest first. Clicking one rewinds to it, and explains a server's decision.
fn events(cx: ViewContext<'_>) -> Html {
    let mut rows: Vec<EventRow> = server_events(cx).chain(application_events(cx)).collect();
    if rows.is_empty() {
        return html! { <p class="hint">{ t!(cx.messages, "lab-no-events") }</p> };
    }
    rows.sort_by_key(|row| Reverse(row.seq));
    let rows = rows.into_iter().map(|row| html! {
        <li key={row.seq.to_string()}>
            <button data-testid="event" onclick={cx.on(Msg::Clock(row.on_click))}>
                <small>{ t!(cx.messages, "n-seconds", n = format_seconds(row.at.as_millis())) }</small>
                { row.text }
            </button>
        </li>
    });
    html! { <ol class="lab-events" aria-label={t!(cx.messages, "news")}>{ for rows }</ol> }
}

fn server_events(cx: ViewContext<'_>) -> impl Iterator<Item = EventRow> {
    let history = cx.run.sim.history();
    let past = history.key_events().into_iter().rev().filter(move |mark| mark.at <= cx.run.now());
    past.take(MAX_EVENTS).filter_map(move |mark| {
        let text = reason::describe_record(cx.messages, &cx.run.picture, history.record(mark.seq)?);
        Some(EventRow {
            seq: mark.seq,
            at: mark.at,
            text,
            on_click: ClockMsg::ToRecord(mark.seq, mark.at),
        })
    })
}

fn application_events(cx: ViewContext<'_>) -> impl Iterator<Item = EventRow> {
    let rows = cx.run.sim.notable_events().iter().rev().filter_map(move |record| {
        let text = applications::describe_event(cx.messages, &cx.run.picture, &record.event)?;
        Some(EventRow { seq: record.seq, at: record.at, text, on_click: ClockMsg::To(record.at) })
    });
    rows.take(MAX_EVENTS)
}
