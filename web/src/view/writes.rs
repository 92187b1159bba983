//! The Writes tab: whether each client write was acknowledged, replicated or lost.

use slotscope_core::{sim::HostIdx, time::Instant};
use yew::prelude::*;

use super::{ViewContext, shard_letter, why};
use crate::{
    i18n::{format_seconds, reason},
    model::{ClockMsg, Msg},
    source::ledger::{self, LossCause, Write, WriteState},
    t,
};

/// The number of recent writes shown. Lost writes are shown regardless of age.
const MAX_ROWS: usize = 30;

/// Renders the Writes tab.
pub(super) fn writes(cx: ViewContext<'_>) -> Html {
    let w = cx.messages;
    let writes = ledger::writes(cx.run.sim.history(), cx.run.now(), MAX_ROWS);
    if writes.is_empty() {
        return html! { <p class="hint">{ t!(w, "writes-none") }</p> };
    }
    let sums = cx.run.picture.ledgers.iter().enumerate().map(|(n, app)| {
        let name = if n == 0 { t!(w, "application") } else { t!(w, "application-n", n = n + 1) };
        html! { <p><b>{ name }</b>{ " " }{ t!(w, "writes-sum", sent = app.sent, acked = app.acked, errors = app.errors, lost = app.lost) }</p> }
    });
    let several = cx.run.picture.ledgers.len() > 1;
    html! {
        <div class="writes">
            { for sums }
            if cx.run.picture.ledgers.iter().any(|app| app.errors + app.lost > 0) { <p>{ t!(w, "writes-when") }</p> }
            <table>
                <thead><tr>
                    <th scope="col">{ t!(w, "write-sent") }</th>
                    <th scope="col">{ t!(w, "write-key") }</th>
                    <th scope="col">{ t!(w, "write-fate") }</th>
                </tr></thead>
                <tbody>{ for writes.iter().map(|write| row(cx, write, several)) }</tbody>
            </table>
        </div>
    }
}

fn row(cx: ViewContext<'_>, write: &Write, several: bool) -> Html {
    let w = cx.messages;
    let owner = cx.run.picture.letter(write.to);
    let port = |host| cx.run.picture.port(host).to_string();
    let is_lost = matches!(write.state, WriteState::Lost { .. });
    // Why cards belong to the run of the page, not to its twin.
    let has_card = is_lost && core::ptr::eq(cx.run, &cx.page.run);
    let fate = match (&write.state, write.replicated) {
        (WriteState::Sent, _) => t!(w, "fate-sent", port = port(write.to)),
        (WriteState::Failed(why), _) => why.clone(),
        (WriteState::Lost { .. }, _) => t!(w, "fate-lost"),
        (WriteState::Acked, None) => t!(w, "fate-confirmed", port = port(write.to)),
        (WriteState::Acked, Some((_, to))) => {
            t!(w, "fate-copied", port = port(write.to), copy = port(to))
        }
    };
    let msg = if has_card {
        Msg::ExplainLostWrite(write.app, write.number)
    } else {
        Msg::Clock(ClockMsg::To(write.sent))
    };
    html! {
        <tr
            key={format!("{}-{}", write.app, write.number)}
            class={classes!(write.state.id(), ViewContext::shard_class(owner))}
            data-testid="write"
            data-write={write.number.to_string()}
            data-fate={write.state.id()}
            data-copied={write.replicated.is_some().to_string()}
        >
            <td><button class="link" onclick={cx.on(msg.clone())}>{ format_seconds(write.sent.as_millis()) }</button></td>
            <td><code>{ format!("{} = {}", write.key, write.number) }</code>
                if several { <small>{ format!(" #{}", write.app + 1) }</small> }
            </td>
            <td><span class="unseen">{ shard_letter(owner) }</span>
                if has_card { <button class="link" data-testid="why-lost" onclick={cx.on(msg)}>{ fate }</button> } else { { fate } }
            </td>
        </tr>
    }
}

/// Reports whether a write is safe yet, in a branch where it has not been lost.
fn rescue_card(cx: ViewContext<'_>, app: u16, number: u64) -> Html {
    let w = cx.messages;
    let all = ledger::writes(cx.run.sim.history(), cx.run.now(), usize::MAX);
    let Some(write) = all.into_iter().find(|write| (write.app, write.number) == (app, number))
    else {
        return html! { <p class="hint">{ t!(w, "why-gone") }</p> };
    };
    let world = cx.run.sim.world();
    let has = |host: &HostIdx| world.has_write(*host, &write.key, write.slot, number);
    let owner = world.owner_of(write.slot);
    let port = owner.map(|host| cx.run.picture.port(host).to_string()).unwrap_or_default();
    let copies = cx.run.picture.present_hosts().filter(has).count();
    let (state, text) = match owner {
        Some(owner) if has(&owner) && copies > 1 => ("saved", t!(w, "rescue-saved", port = port)),
        Some(owner) if has(&owner) => ("alone", t!(w, "rescue-alone", port = port)),
        Some(_) => ("missing", t!(w, "rescue-missing", port = port)),
        None => ("missing", t!(w, "rescue-nobody")),
    };
    html! {
        <article class="why-card" data-testid="rescue" data-state={state}>
            <header><h3>{ t!(w, "rescue-title", key = write.key, write = number) }</h3></header>
            <p class="summary">{ text }</p>
            if state != "saved" { <p class="hint">{ t!(w, "rescue-hint") }</p> }
        </article>
    }
}

/// Renders the history of a lost write, including the point after which it could not be saved.
pub(super) fn lost_write_card(cx: ViewContext<'_>, app: u16, number: u64) -> Html {
    let w = cx.messages;
    let history = cx.run.sim.history();
    // Search to the end of the run, because the loss may be detected after the current time.
    let all = ledger::writes(history, cx.run.sim.end(), 0);
    let Some(write) = all.iter().find(|write| (write.app, write.number) == (app, number)) else {
        return rescue_card(cx, app, number);
    };
    let port = |host| cx.run.picture.port(host).to_string();
    let step = |at: Option<Instant>, text: String, class: &'static str| {
        let sign = match class {
            "held" => "✓",
            "failed" => "✗",
            _ => "·",
        };
        let when = at.map(|at| t!(w, "n-seconds", n = at.to_string())).unwrap_or_default();
        let text = match at {
            Some(at) => {
                html! { <button class="link" onclick={cx.on(Msg::Clock(ClockMsg::To(at)))}>{ text }</button> }
            }
            None => html! { { text } },
        };
        html! { <li {class}><span class="sign">{ sign }</span><span class="guard-text">{ text }</span><span class="numbers">{ when }</span></li> }
    };
    let loss_cause = ledger::loss_cause(history, &cx.run.picture, write);
    let copied =
        write.replicated.filter(|(at, _)| loss_cause.is_none_or(|(lost_at, ..)| *at < lost_at));
    let fault = copied.is_none().then(|| ledger::last_network_fault(history, write)).flatten();
    let cause = fault.map(|(at, action)| {
        step(Some(at), reason::describe_action(w, &cx.run.picture, action), "not-reached")
    });
    // The write may reach the replica before the client receives `OK`.
    let (early, late) = match copied {
        None => (None, Some(step(None, t!(w, "loss-not-copied"), "not-reached"))),
        Some((at, to)) => {
            let step = step(Some(at), t!(w, "loss-copied", port = port(to)), "held");
            let is_early = write.acked_at.is_some_and(|ok| at < ok);
            if is_early { (Some(step), None) } else { (None, Some(step)) }
        }
    };
    let why = loss_cause.map(|(at, _, loss_cause)| {
        let text = match loss_cause {
            LossCause::Died(host) => t!(w, "loss-ended", port = port(host)),
            LossCause::Replaced(_, new) => t!(w, "loss-replaced", new = port(new)),
            LossCause::RestartedEmpty(host) => t!(w, "loss-empty", port = port(host)),
            LossCause::StaleMaster(old, new) => {
                t!(w, "loss-too-late", new = port(new), port = port(old))
            }
        };
        step(Some(at), text, "failed")
    });
    let seen = match write.state {
        WriteState::Lost { seen } => Some(seen),
        WriteState::Sent | WriteState::Failed(_) | WriteState::Acked => None,
    };
    html! {
        <article class="why-card" data-testid="loss" data-write={number.to_string()}>
            <header>
                <h3>{ t!(w, "loss-title", key = write.key.clone(), write = number) }</h3>
            </header>
            if cx.run.retried_loss.is_some() && cx.run.retried_loss == cx.run.question {
                <p class="summary" data-testid="rescue" data-state="lost">{ t!(w, "rescue-lost") }</p>
            }
            { why::forecast_summary(cx) }
            <ol class="guards">
                { step(Some(write.sent), t!(w, "loss-sent", port = port(write.to)), "held") }
                { for early }
                { step(write.acked_at, t!(w, "loss-ok"), "held") }
                { for late }
                { for cause }
                { for why }
                { step(seen, t!(w, "loss-seen"), "not-reached") }
            </ol>
        </article>
    }
}
