//! The Lab on a projector: the cluster, one sentence, and one button for a clicker.

use slotscope_core::sim::{Action, Record, What};
use yew::prelude::*;

use super::{ViewContext, sentence, stage, status, timeline};
use crate::{
    i18n::{reason, seconds},
    model::{ClockMsg, Msg, NextPress},
    source::history::{Mark, MarkKind},
    t,
};

/// Renders the projector screen.
pub(super) fn wall(s: ViewContext<'_>, canvas: &NodeRef) -> Html {
    let (lead, headline) = says(s);
    html! {
        <>
            <main class="text-column wall">
                <div class="narration" aria-live="polite">
                    <h1 class="say" data-testid="now">{ sentence(s, &headline) }</h1>
                    { for lead.map(|text| html! { <p class="aside">{ sentence(s, &text) }</p> }) }
                </div>
                <div class="action-area">{ press(s) }</div>
            </main>
            { stage::stage(s, canvas) }
            { timeline::timeline(s) }
        </>
    }
}

/// Returns the optional secondary sentence and the headline for the current time.
pub(super) fn says(s: ViewContext<'_>) -> (Option<String>, String) {
    let history = s.run.sim.history();
    let here = |mark: &Mark| mark.at == s.run.now() && mark.kind != MarkKind::Serving;
    let mark = history.news().into_iter().find(here);
    let event_text = mark.and_then(|mark| Some(tell(s, mark.kind, history.item(mark.seq)?)));
    let cluster_status = || status::of_cluster(s);
    // Once the cluster has settled, its status becomes the headline.
    let is_over = matches!(&s.run.coming, Some(NextPress::Deed(_)));
    let is_calm = matches!(&s.run.coming, Some(NextPress::Deed(Action::Kill(_))));
    let cost = if is_calm { summary(s) } else { None };
    match (cost, event_text, &s.run.situation) {
        (Some(cost), ..) => (Some(cost), cluster_status()),
        (None, Some((news, _)), _) if is_over => (Some(news), cluster_status()),
        (None, Some((news, note)), _) => (Some(note.unwrap_or_else(cluster_status)), news),
        (None, None, Some(one)) => (Some(one.story.clone()), one.question.clone()),
        (None, None, None) => (None, cluster_status()),
    }
}

/// Returns a short headline for an event, and an optional note on its consequences.
fn tell(s: ViewContext<'_>, kind: MarkKind, record: &Record) -> (String, Option<String>) {
    let (w, picture) = (s.words, &s.run.picture);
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
        w.has(&key).then(|| w.say(&key, &args))
    };
    (text("wall-say").unwrap_or_else(|| reason::record(w, picture, record)), text("wall"))
}

/// Summarises the duration and lost writes of a finished outage.
fn summary(s: ViewContext<'_>) -> Option<String> {
    let (first, last) = s.run.sim.history().outage(0, s.run.now())?;
    let lost: u64 = s.run.picture.ledgers.iter().map(|app| app.lost).sum();
    Some(t!(s.words, "wall-summary", seconds = seconds(last.ms_since(first)), lost = lost))
}

/// Renders the button that shows what the clicker's forward key will do.
fn press(s: ViewContext<'_>) -> Html {
    let page = s.page;
    let text = page.main_button_label(s.words).unwrap_or_default();
    let breaks = matches!(s.run.coming, Some(NextPress::Deed(Action::Kill(_))));
    let class = classes!("main", breaks.then_some("breaks"), page.play.playing.then_some("quiet"));
    html! { <button {class} data-testid="click-on" onclick={s.on(Msg::Clock(ClockMsg::On))}>{ text }</button> }
}
