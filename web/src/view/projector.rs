//! The Lab on a projector: the cluster, one sentence, and one button for a clicker.

use slotscope_core::sim::{Action, Record, What};
use yew::prelude::*;

use super::{ViewContext, sentence, stage, status, timeline};
use crate::{
    i18n::{format_seconds, reason},
    model::{ClockMsg, Msg, NextPress},
    source::history::{Mark, MarkKind},
    t,
};

/// Renders the projector screen.
pub(super) fn projector_screen(cx: ViewContext<'_>, canvas: &NodeRef) -> Html {
    let (lead, headline) = captions(cx);
    html! {
        <>
            <main class="text-column wall">
                <div class="narration" aria-live="polite">
                    <h1 class="say" data-testid="now">{ sentence(cx, &headline) }</h1>
                    { for lead.map(|text| html! { <p class="aside">{ sentence(cx, &text) }</p> }) }
                </div>
                <div class="action-area">{ next_button(cx) }</div>
            </main>
            <div class="workspace">{ stage::stage(cx, canvas) }</div>
            { timeline::timeline(cx) }
        </>
    }
}

/// Returns the optional secondary sentence and the headline for the current time.
pub(super) fn captions(cx: ViewContext<'_>) -> (Option<String>, String) {
    let history = cx.run.sim.history();
    let here = |mark: &Mark| mark.at == cx.run.now() && mark.kind != MarkKind::Serving;
    let mark = history.key_events().into_iter().find(here);
    let event_text =
        mark.and_then(|mark| Some(describe_event(cx, mark.kind, history.record(mark.seq)?)));
    let cluster_status = || status::describe_cluster(cx);
    // Once the cluster has settled, its status becomes the headline.
    let is_over = matches!(&cx.run.next_press, Some(NextPress::Apply(_)));
    let is_calm = matches!(&cx.run.next_press, Some(NextPress::Apply(Action::Kill(_))));
    let cost = if is_calm { outage_summary(cx) } else { None };
    match (cost, event_text, &cx.run.situation) {
        (Some(cost), ..) => (Some(cost), cluster_status()),
        (None, Some((news, _)), _) if is_over => (Some(news), cluster_status()),
        (None, Some((news, note)), _) => (Some(note.unwrap_or_else(cluster_status)), news),
        (None, None, Some(one)) => (Some(one.story.clone()), one.question.clone()),
        (None, None, None) => (None, cluster_status()),
    }
}

/// Returns a short headline for an event, and an optional note on its consequences.
fn describe_event(
    cx: ViewContext<'_>,
    kind: MarkKind,
    record: &Record,
) -> (String, Option<String>) {
    let (w, picture) = (cx.messages, &cx.run.picture);
    let id = match &record.what {
        What::Did(Action::Kill(_)) => "kill",
        What::Did(Action::Restart(_)) => "restart",
        _ => kind.id(),
    };
    let (who, subject) = match &record.what {
        What::Did(Action::Kill(host) | Action::Restart(host)) => (Some(*host), None),
        What::Decided(reason) => (record.host, reason.card().subject),
        _ => (record.host, None),
    };
    let who = who.map(|host| picture.port(host).to_string()).unwrap_or_default();
    let subject = subject.map(|id| picture.name(id)).unwrap_or_default();
    let args = [("who", who.into()), ("subject", subject.into())];
    let text = |prefix: &str| {
        let key = format!("{prefix}-{id}");
        w.contains(&key).then(|| w.format(&key, &args))
    };
    (text("wall-say").unwrap_or_else(|| reason::describe_record(w, picture, record)), text("wall"))
}

/// Summarises the duration and lost writes of a finished outage.
fn outage_summary(cx: ViewContext<'_>) -> Option<String> {
    let (first, last) = cx.run.sim.history().outage(0, cx.run.now())?;
    let lost: u64 = cx.run.picture.ledgers.iter().map(|app| app.lost).sum();
    Some(t!(
        cx.messages,
        "wall-summary",
        seconds = format_seconds(last.ms_since(first)),
        lost = lost
    ))
}

/// Renders the button that shows what the clicker's forward key will do.
fn next_button(cx: ViewContext<'_>) -> Html {
    let page = cx.page;
    let text = page.main_button_label(cx.messages).unwrap_or_default();
    let breaks = matches!(cx.run.next_press, Some(NextPress::Apply(Action::Kill(_))));
    let class =
        classes!("main", breaks.then_some("breaks"), page.playback.playing.then_some("quiet"));
    html! { <button {class} data-testid="click-on" onclick={cx.on(Msg::Clock(ClockMsg::ClickerForward))}>{ text }</button> }
}
